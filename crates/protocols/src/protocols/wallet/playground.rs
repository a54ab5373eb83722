//! Free play with a wallet. The payments begin together, and the learner schedules their statements.

use crate::protocols::Role;
use crate::protocols::playground::{Deed, Guarantee, Playground, REQUESTS, Try, busy_workers};
use crate::text::Text;

pub(crate) static PLAYGROUND: Playground = Playground {
    arena: &super::ARENA,
    guarantees: GUARANTEES,
    weaknesses: super::weaknesses::WEAKNESSES,
    requests: &[],
    counted_as: REQUESTS,
    has_rush_hour: true,
    tries: &[
        Try {
            text: Text::new("Lose a reply from the database.", "丢弃数据库的一条响应。"),
            deed: Deed::LoseFrom,
            targets: |world| world.nodes_as(Role::Bank),
        },
        Try {
            text: Text::new("Crash a server before it commits.", "在提交之前让应用服务器崩溃。"),
            deed: Deed::Crash,
            targets: busy_workers,
        },
        Try {
            text: Text::new(
                "Pause a server between two statements.",
                "在两条语句之间让应用服务器暂停。",
            ),
            deed: Deed::Pause,
            targets: busy_workers,
        },
    ],
};

const GUARANTEES: &[Guarantee] = &[
    Guarantee::none(
        "check-then-debit",
        "two payments at once can overdraw the wallet.",
        "两笔并发付款就可能透支。",
    ),
    Guarantee::none(
        "read-check-write",
        "one payment can overwrite the other’s debit.",
        "一笔付款的扣款可能被另一笔覆盖。",
    ),
    Guarantee::of(
        "guarded-update",
        "No overdraft and no lost update, in any order of statements.",
        "语句无论怎样交错，都不会透支，也不会丢失更新。",
    ),
    Guarantee::of(
        "for-update",
        "No overdraft and no lost update; the second payment waits.",
        "不会透支，也不会丢失更新；第二笔付款需要等待。",
    ),
    Guarantee::of(
        "version-column",
        "No overdraft and no lost update; the loser of a race is declined.",
        "不会透支，也不会丢失更新；竞争失败的付款被拒绝。",
    ),
    Guarantee::of(
        "check-constraint",
        "No overdraft; the payment that would cause it gets an error.",
        "不会透支；会造成透支的付款直接报错。",
    ),
    Guarantee::none(
        "process-mutex",
        "two servers do not share a mutex.",
        "两台服务器并不共用一把互斥锁。",
    ),
    Guarantee::none(
        "ledger-sum",
        "two payments can see the same sum and overdraw.",
        "两笔付款可能算出同一个余额，导致透支。",
    ),
    Guarantee::of(
        "lock-then-sum",
        "No overdraft, as long as PostgreSQL runs at read committed.",
        "PostgreSQL 使用读已提交时，不会透支。",
    ),
    Guarantee::none(
        "one-statement",
        "two such statements at once can still overdraw.",
        "两条这样的语句并发执行，仍可能透支。",
    ),
    Guarantee::none(
        "check-then-insert",
        "a repeated request can be paid twice.",
        "重复的请求可能付款两次。",
    ),
    Guarantee::of(
        "unique-request",
        "A request is paid at most once, however often it comes.",
        "同一个请求无论来几次，最多只付一次款。",
    ),
    Guarantee::none(
        "two-refunds",
        "together the refunds can exceed the payment.",
        "两笔退款加起来可能超过付款金额。",
    ),
    Guarantee::of(
        "opposite-transfers",
        "No money is lost, but a deadlock can abort one transfer.",
        "钱不会丢，但死锁可能让其中一笔转账失败。",
    ),
    Guarantee::none(
        "unlock-before-commit",
        "the next holder can read the old balance and overdraw.",
        "下一个持锁者可能读到旧余额，导致透支。",
    ),
    Guarantee::of(
        "unlock-after-commit",
        "No overdraft, unless the lease runs out or Redis restarts.",
        "不会透支，除非租约到期或 Redis 重启。",
    ),
    Guarantee::of(
        "sql",
        "As safe as your SQL. The example has a race.",
        "是否安全取决于你的 SQL；自带的示例存在竞态。",
    ),
];
