use faultline_kernel::Span;
use faultline_kernel::text::Text;

use crate::ledger::PaymentId;
use crate::settings::{Choice, Quantity, Range, Switch, choice, mistake};
use crate::wording::TimerWords;

/// The arena's quantities: the numbers of banks and transfers, the payer's funds, and the time until the gateway asks
/// again.
pub const WORKLOAD: [Quantity; 4] = [BANKS, TRANSFERS, FUNDS, ASK_AGAIN];

pub(super) const BANKS: Quantity = Quantity {
    name: "banks",
    title: Text::new("Banks", "银行数量"),
    gloss: Text::new(
        "How many banks take part. Alice pays 100.00 to a customer of each of the others.",
        "有多少家银行参与。Alice 向其他每家银行的用户各付 100.00。",
    ),
    range: Range::Count { default: 2, least: 2, most: 7 },
};

pub(super) const TRANSFERS: Quantity = Quantity {
    name: "transfers",
    title: Text::new("Transfers at once", "同时进行的转账"),
    gloss: Text::new(
        "With 2, alice pays the same a second time, through another gateway and another transfer service. The \
         two transfers meet at the banks.",
        "设为 2 时，alice 会同时再付一次同样的钱，走另一个网关和另一个转账服务。两笔转账在银行相遇。",
    ),
    range: Range::Count { default: 1, least: 1, most: 2 },
};

pub(super) const FUNDS: Quantity = Quantity {
    name: "funds",
    title: Text::new("Alice’s balance", "alice 的余额"),
    gloss: Text::new("If it is too little, the bank refuses.", "余额不足时，银行会拒绝。"),
    range: Range::Count { default: 1_000, least: 0, most: 1_000_000 },
};

pub(super) const ASK_AGAIN: Quantity = Quantity {
    name: "ask-again",
    title: Text::new("Ask again", "重试间隔"),
    gloss: Text::new(
        "How long the gateway waits for an answer before it asks again.",
        "网关多久没收到响应，就重试。",
    ),
    range: Range::Time { default: Span::s(10), least: Span::ms(100), most: Span::s(600) },
};

/// Returns the words for a coordinator's time-out on the banks' replies.
pub fn banks_late() -> TimerWords {
    TimerWords::new(
        "banks-late",
        Text::new("time-out", "等待超时"),
        Text::new("{it} has not heard from every bank", "{it}没有收到每家银行的响应"),
    )
}

/// Returns the words for a database's time-out on an open transaction.
pub fn idle_transaction(transfer: PaymentId) -> TimerWords {
    TimerWords::new(
        "idle-in-transaction-",
        Text::new("transaction idle", "事务空闲超时"),
        Text::new(
            "{it} has waited too long for the next statement, and rolls back",
            "{it}迟迟等不到事务的下一条语句，将其回滚",
        ),
    )
    .of(transfer)
}

pub const ASK_FOR_VOTE: Text = Text::new("asks {} for its vote", "请 {} 投票");
pub const INQUIRE: Text = Text::new("asks {} what was decided", "询问 {} 决定是什么");

pub const COLLECTS_VOTES: Text = Text::new("collects votes", "收集投票");
pub const TAKES_OVER: Text = Text::new("takes over", "接管中");
pub const UNANSWERED: Text = Text::new("banks that have not answered", "未响应的银行");
pub const LOG: Text = Text::new("log record {}", "日志 {}");
pub const COLLECTING: Text = Text::new("collecting votes {}", "收集投票 {}");

pub const PUBLISHES: Text = Text::new("publishes", "发送事件");
pub const TO_PUBLISH: Text = Text::new("events to publish", "待发送的事件");
pub const OUTBOX: Text = Text::new("events in the outbox", "本地消息表中的事件");

/// The mistake of sending an event or a message from memory, once the transaction has committed.
pub const AFTER_COMMIT: Choice = mistake(
    "after-commit",
    Text::new("in memory, after the commit", "提交后放在内存"),
    Text::new(
        "A crash before it is published loses it: alice has paid, and bob gets nothing.",
        "发送之前崩溃，它就丢了：alice 付了钱，bob 却没收到。",
    ),
);

pub const PAYERS: Switch = Switch {
    name: "payers",
    title: Text::new("Who pays", "谁付款"),
    gloss: Text::new("With two transfers at once.", "两笔转账同时进行时。"),
    values: &[
        choice(
            "alice",
            Text::new("alice, twice", "alice 付两次"),
            Text::new(
                "One account pays everybody else, in both transfers.",
                "两笔转账都由同一个账户付给其他所有人。",
            ),
        ),
        choice(
            "each-other",
            Text::new("alice and bob, each other", "alice 和 bob 互相付"),
            Text::new(
                "The second transfer goes the other way. Both lock the rows in the same order, so one of them goes on.",
                "第二笔转账方向相反。但两笔都按同样的顺序加锁，所以总有一笔能继续。",
            ),
        ),
        choice(
            "shared-limit",
            Text::new("alice and bob, with a shared limit", "alice 和 bob，共用额度"),
            Text::new(
                "Alice pays carol, and bob pays dave, so there are always four banks. One account may be overdrawn if the \
                 other makes up for it.",
                "alice 付给 carol，bob 付给 dave，所以固定有四家银行。一个账户可以透支，只要另一个账户足以弥补。",
            ),
        ),
    ],
};

pub const BOOKING: Text = Text::new("booking {}", "记账 {}");
