use faultline_arenas::settings::{Quantity, Range, Switch, choice, mistake};
use faultline_kernel::Span;
use faultline_kernel::text::Text;

pub(super) const ORCHESTRATED: Text = Text::new(
    "One bank after the other books the transfer, at once and visibly. If one refuses, the steps before it \
     are undone in reverse order.",
    "各家银行依次记账，立即生效；如果有一家拒绝，就按相反顺序逐一补偿已完成的步骤。",
);

pub(super) const CHOREOGRAPHED: Text = Text::new(
    "A saga without a coordinator. Each bank books the transfer when it hears that the one before has, and \
     publishes an event for the next.",
    "没有协调者的 Saga：每家银行收到上一家的事件后记账，再发送事件通知下一家。",
);

pub(super) const ORDER: Switch = Switch {
    name: "order",
    title: Text::new("First step", "第一步"),
    gloss: Text::new(
        "Whether the saga debits alice first, or credits bob first.",
        "Saga 先从 alice 扣款，还是先给 bob 入账。",
    ),
    values: &[
        choice(
            "debit-first",
            Text::new("take from alice", "先从 alice 扣款"),
            Text::new(
                "If the payer cannot pay, nothing has happened yet.",
                "如果付款方余额不足，什么都还没发生。",
            ),
        ),
        mistake(
            "credit-first",
            Text::new("give to bob", "先给 bob 入账"),
            Text::new(
                "If alice cannot pay, bob has to give it back. He may have spent it.",
                "如果 alice 余额不足，bob 得把钱退回来，而他可能已经花掉了。",
            ),
        ),
    ],
};

pub(super) const SAGA_LOG: Switch = Switch {
    name: "saga-log",
    title: Text::new("Saga log", "Saga 日志"),
    gloss: Text::new(
        "Where the service keeps how far the saga has come.",
        "编排者把 Saga 的进度记在哪里。",
    ),
    values: &[
        choice(
            "durable",
            Text::new("on disk", "磁盘"),
            Text::new(
                "After a crash the saga goes on where it was.",
                "崩溃重启后，Saga 从中断处继续。",
            ),
        ),
        mistake(
            "in-memory",
            Text::new("in memory", "内存"),
            Text::new(
                "A crash leaves the transfer half done, and nobody knows.",
                "崩溃后转账只做了一半，而且没人知道。",
            ),
        ),
    ],
};

pub(super) const DEADLINE: Quantity = Quantity {
    name: "deadline",
    title: Text::new("Deadline", "超时期限"),
    gloss: Text::new(
        "When a saga that is not done gives up, and compensates. With 0 it asks for ever.",
        "Saga 多久没完成就放弃并补偿。设为 0 则一直重试。",
    ),
    range: Range::Time { default: Span::ZERO, least: Span::ZERO, most: Span::s(600) },
};

pub(super) const BARRIER: Switch = Switch {
    name: "barrier",
    title: Text::new("A step that comes after its compensation", "晚于补偿到达的步骤"),
    gloss: Text::new(
        "At its deadline a saga also compensates the step that has not answered. That step may still be on its way.",
        "到了超时期限，没有响应的那一步也要补偿，而它的请求可能还在路上。",
    ),
    values: &[
        choice(
            "on",
            Text::new("A barrier row stops it", "用子事务屏障拦住"),
            Text::new(
                "The compensation inserts the step’s row under a unique key. The late step then does nothing.",
                "补偿时先写入这一步的屏障记录（唯一键），迟到的请求就不再执行。",
            ),
        ),
        mistake(
            "off",
            Text::new("It is booked", "照常记账"),
            Text::new(
                "The saga is over, so nobody undoes it. To see it, make the deadline 1s.",
                "Saga 已经结束，没有谁再来撤销它。把超时期限设为 1s 就能看到。",
            ),
        ),
    ],
};

pub(super) const COMPENSATION: Switch = Switch {
    name: "compensation",
    title: Text::new("Compensations after the deadline", "超时后的补偿顺序"),
    gloss: Text::new(
        "Each is repeated until its bank has confirmed it.",
        "每个补偿都会重试，直到银行确认。",
    ),
    values: &[
        choice(
            "in-reverse",
            Text::new("In reverse order", "按相反顺序"),
            Text::new(
                "As in DTM. While bank-south is down, alice waits for the money.",
                "DTM 的做法。bank-south 不恢复，alice 就拿不回钱。",
            ),
        ),
        choice(
            "in-parallel",
            Text::new("All at once", "同时进行"),
            Text::new(
                "An option in Temporal. It refunds alice at once, while bob may still have the money.",
                "Temporal 的可选做法。立即给 alice 退款，而这时 bob 可能还拿着这笔钱。",
            ),
        ),
    ],
};

pub(super) const CLOSED: Switch = Switch {
    name: "closed",
    title: Text::new("Closed accounts", "已注销的账户"),
    gloss: Text::new(
        "A bank refuses every booking for a closed account, however often it is asked.",
        "账户注销后，无论请求多少次，银行都拒绝记账。",
    ),
    values: &[
        choice(
            "none",
            Text::new("None", "没有"),
            Text::new("Every credit and every refund is booked.", "入账和退款都能成功。"),
        ),
        choice(
            "bob",
            Text::new("Bob’s", "bob 的"),
            Text::new("His bank refuses the credit.", "他的银行拒绝入账。"),
        ),
        choice(
            "alice",
            Text::new("Alice’s, after the debit", "alice 的，扣款之后"),
            Text::new(
                "The payer’s bank would refuse a refund.",
                "如果要退款，付款方的银行会拒绝。",
            ),
        ),
        choice(
            "both",
            Text::new("Both", "两个都注销"),
            Text::new("The credit is refused, and so is the refund.", "入账被拒绝，退款也被拒绝。"),
        ),
    ],
};

pub(super) const FAILED_UNDO: Switch = Switch {
    name: "failed-undo",
    title: Text::new("A compensation that is refused", "补偿被拒绝时"),
    gloss: Text::new(
        "What the saga does if a refund can never succeed. To see it, close both accounts.",
        "退款永远无法成功时，Saga 怎么办。把两个账户都注销就能看到。",
    ),
    values: &[
        choice(
            "escalate",
            Text::new("Record it, and call a person", "记下欠款，转人工"),
            Text::new(
                "The saga is stored as failed, with what it owes. The customer is told so, and an operator repairs it.",
                "把 Saga 记为失败并记下欠款，如实告知用户，再由值班人员修复。",
            ),
        ),
        mistake(
            "swallow",
            Text::new("Swallow the error", "吞掉错误"),
            Text::new(
                "As with Temporal’s continueWithError. The saga counts as undone, and the money is gone.",
                "相当于 Temporal 的 continueWithError。Saga 被当作已撤销，钱却不见了。",
            ),
        ),
        mistake(
            "retry",
            Text::new("Retry for ever", "一直重试"),
            Text::new(
                "As in DTM without an alert. The saga never ends, and nobody is called.",
                "相当于没有配置告警的 DTM。Saga 永远结束不了，也没有人知道。",
            ),
        ),
    ],
};

pub(super) const OUTBOX: Switch = Switch {
    name: "outbox",
    title: Text::new("Outbox", "本地消息表"),
    gloss: Text::new(
        "Whether a bank stores an event in the same transaction as the booking that it tells of.",
        "银行是否把事件和对应的记账写在同一个事务里。",
    ),
    values: &[
        choice(
            "on",
            Text::new("with the booking", "与记账同一事务"),
            Text::new(
                "After a crash the bank still publishes it.",
                "崩溃重启后，银行仍会发送该事件。",
            ),
        ),
        mistake(
            "off",
            Text::new("none", "没有"),
            Text::new(
                "A crash between booking and publishing loses the event. The next bank never hears of it.",
                "记账后、发送前崩溃，事件就丢了，下一家银行永远不会知道。",
            ),
        ),
    ],
};

pub(super) const BOB: Switch = Switch {
    name: "bob",
    title: Text::new("Bob", "收款人"),
    gloss: Text::new("What bob does with the money.", "bob 收到钱后怎么办。"),
    values: &[
        choice(
            "saves",
            Text::new("saves it", "存着"),
            Text::new("It stays in his account.", "钱留在他的账户里。"),
        ),
        choice(
            "spends",
            Text::new("spends it at once", "立刻花掉"),
            Text::new("Nothing is left to take back.", "再也没有钱可以退回。"),
        ),
    ],
};

pub(super) const SAGA: Text = Text::new("saga", "Saga 进度");
pub(super) const TO_PUBLISH: Text = Text::new("to publish, transfer {}", "转账 #{} 待发送的事件");
pub(super) const IN_OUTBOX: Text =
    Text::new("in the outbox, transfer {}", "本地消息表中，转账 #{} 的事件");
