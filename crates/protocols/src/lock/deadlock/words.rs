use faultline_arenas::lock::with_workload;
use faultline_arenas::settings::{Quantity, Range, Switch, choice, mistake};
use faultline_kernel::Span;
use faultline_kernel::text::Text;

pub(super) const GLOSS: Text = Text::new(
    "To move money between two accounts, a worker locks both. Workers lock them in different \
     orders, so each can hold what the other wants. The policy decides who gives way.",
    "在两个账户之间转账，要先锁住两个账户。worker 加锁的顺序不同，于是可能各自持有对方想要的锁。由\
     策略决定谁让步。",
);

pub(super) const SWITCHES: [Switch; 3] = [POLICY, BEGIN_ANEW, VICTIM];

pub(super) const POLICY: Switch = Switch {
    name: "policy",
    title: Text::new("Who gives way", "谁让步"),
    gloss: Text::new(
        "What happens when transactions wait for each other.",
        "事务互相等待时怎么办。",
    ),
    values: &[
        choice(
            "wait-die",
            Text::new("wait-die", "等待—死亡"),
            Text::new(
                "An older transaction waits for a younger one. A younger one restarts instead \
                 of waiting.",
                "较老的事务等待较新的；较新的不等，直接重新开始。",
            ),
        ),
        choice(
            "wound-wait",
            Text::new("wound-wait", "伤害—等待"),
            Text::new(
                "A younger transaction waits for an older one. An older one makes the younger \
                 restart.",
                "较新的事务等待较老的；较老的让较新的重新开始。",
            ),
        ),
        choice(
            "time-out",
            Text::new("time-out", "超时"),
            Text::new(
                "A transaction that has waited too long restarts, deadlock or not.",
                "等待超时的事务重新开始，不管是不是真的死锁。",
            ),
        ),
        choice(
            "detection",
            Text::new("detection", "检测"),
            Text::new(
                "A transaction that has waited for a second sends probes. It restarts if one \
                 comes back.",
                "事务等待一秒后发出探针，探针回来了就重新开始。",
            ),
        ),
        mistake(
            "none",
            Text::new("nobody", "都不让步"),
            Text::new(
                "Everybody waits. Two transactions that wait for each other wait for ever.",
                "大家都等。互相等待的两个事务会永远等下去。",
            ),
        ),
    ],
};

pub(super) const BEGIN_ANEW: Switch = Switch {
    name: "begin-anew",
    title: Text::new("A restart’s timestamp", "重新开始时的时间戳"),
    gloss: Text::new(
        "The timestamp of a transaction that restarts.",
        "重新开始的事务用哪个时间戳。",
    ),
    values: &[
        choice(
            "same-timestamp",
            Text::new("keeps the old one", "沿用原来的"),
            Text::new(
                "Sooner or later it is the oldest, and nobody can make it give way.",
                "它迟早会成为最老的事务，那时就不用再给谁让步。",
            ),
        ),
        mistake(
            "new-timestamp",
            Text::new("gets a new one", "换成新的"),
            Text::new(
                "It is always the youngest. While others keep coming, it may have to restart \
                 every time.",
                "它永远是最新的。只要不断有别的事务，它就可能一次次重来。",
            ),
        ),
    ],
};

pub(super) const VICTIM: Switch = Switch {
    name: "victim",
    title: Text::new("Victim of a deadlock", "死锁的牺牲者"),
    gloss: Text::new(
        "With the policy “detection”: whose probe gets all the way round the cycle.",
        "策略为“检测”时：谁的探针能绕循环一圈。",
    ),
    values: &[
        choice(
            "youngest",
            Text::new("the youngest", "最新的事务"),
            Text::new(
                "Transactions drop probes of older ones, so only one of them detects the \
                 deadlock and restarts.",
                "事务会丢弃比自己老的事务的探针，所以只有一个事务会发现死锁并重新开始。",
            ),
        ),
        choice(
            "initiator",
            Text::new("whoever checks", "谁检测就是谁"),
            Text::new(
                "Two that check at the same time both restart, one of them for nothing.",
                "两个同时检测的都会重新开始，其中一个是白白重来。",
            ),
        ),
    ],
};

/// The protocol's quantities. By default, `visit` is longer than the gateway waits, so the next worker
/// begins before the first has both locks. `wait-timeout` is longer still.
pub(super) const QUANTITIES: [Quantity; 8] = with_workload([VISIT, WAIT_TIMEOUT, AUDITS]);

pub(super) const VISIT: Quantity = Quantity {
    name: "visit",
    title: Text::new("Work on the first account", "第一个账户的处理时长"),
    gloss: Text::new(
        "How long a transaction works on its first account before it locks the second.",
        "事务在第一个账户上处理多久，才去锁第二个。",
    ),
    range: Range::Time { default: Span::s(12), least: Span::ms(1), most: Span::s(600) },
};

pub(super) const WAIT_TIMEOUT: Quantity = Quantity {
    name: "wait-timeout",
    title: Text::new("Lock time-out", "等锁超时"),
    gloss: Text::new(
        "With the policy “time-out”: how long a transaction waits for a lock before it \
         restarts.",
        "策略为“超时”时：事务等锁多久就重新开始。",
    ),
    range: Range::Time { default: Span::s(15), least: Span::ms(100), most: Span::s(600) },
};

pub(super) const AUDITS: Quantity = Quantity {
    name: "audits",
    title: Text::new("Audits", "对账次数"),
    gloss: Text::new(
        "How often an auditor locks both accounts to add them up, without a break in between.",
        "对账员连续多少次锁住两个账户，核对余额之和。",
    ),
    range: Range::Count { default: 0, least: 0, most: 1_000 },
};
