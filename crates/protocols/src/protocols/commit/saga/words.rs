use crate::protocols::Notes;
use crate::protocols::entry::notes;
use crate::protocols::settings::{Switch, choice, mistake};
use crate::text::Text;

pub(super) const ORCHESTRATED: Text = Text::new(
    "One bank after the other does its part, at once and visibly. If one refuses, the steps before it \
     are undone in reverse order.",
    "各家银行依次执行自己的部分，立即生效；如果有一家拒绝，就按相反顺序逐一补偿已完成的步骤。",
);

pub(super) const CHOREOGRAPHED: Text = Text::new(
    "A saga without a coordinator. Each bank does its part when it hears that the one before has, and \
     publishes an event for the next.",
    "没有协调者的 Saga：每家银行收到上一家的事件后执行自己的部分，再发送事件通知下一家。",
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
                "If she cannot pay, nothing has happened yet.",
                "如果她余额不足，什么都还没发生。",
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
        "转账服务把 Saga 的进度记在哪里。",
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

pub const NOTES: Notes = notes!("commit/saga");
