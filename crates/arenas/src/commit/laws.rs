//! The laws for a transfer between banks.

use faultline_kernel::text::Text;

use crate::ledger::{Booked, Claimed, Fact, Law, Payment, Settlement, Verdict, settled};

/// The law about declined payments, in words that also fit a credit without a debit.
pub const DECLINED_MOVES_NOTHING: Law = Law {
    title: Text::new("A declined payment moves no money", "被拒绝的付款不会动账"),
    sentence: Text::new(
        "If the customer was told that a payment is declined, no account is debited or credited for it.",
        "如果已经通知用户付款被拒绝，就不会有账户因此被扣款或入账。",
    ),
    breach: Text::new("declined, but money moved", "已拒绝，却动了账"),
    ..Law::A_DECLINED_PAYMENT_IS_NOT_CHARGED
};

/// The laws that every commit protocol should keep, for `Nodes::open`.
pub const LAWS: [Law; 7] = [
    Law::A_TRANSFER_IS_ATOMIC,
    Law::A_TRANSFER_HAPPENS_ONCE,
    Law::MONEY_IS_CONSERVED,
    Law::NO_ACCOUNT_IS_OVERDRAWN,
    Law::AN_ACKNOWLEDGED_TRANSFER_SURVIVES,
    DECLINED_MOVES_NOTHING,
    Law::EVERY_TRANSFER_IS_SETTLED,
];

/// The laws for protocols that also guarantee isolation.
pub const ISOLATED: [Law; 8] = [
    LAWS[0],
    LAWS[1],
    LAWS[2],
    LAWS[3],
    LAWS[4],
    LAWS[5],
    Law::AN_AUDITOR_NEVER_SEES_HALF,
    LAWS[6],
];

/// All of the arena's laws, including isolation and the shared limit.
pub const ALL_LAWS: [Law; 9] = [
    LAWS[0],
    LAWS[1],
    LAWS[2],
    LAWS[3],
    Law::A_SHARED_LIMIT_HOLDS,
    LAWS[4],
    LAWS[5],
    Law::AN_AUDITOR_NEVER_SEES_HALF,
    LAWS[6],
];

impl Law {
    /// The sum of the balances that share a limit never falls below zero.
    pub const A_SHARED_LIMIT_HOLDS: Law = Law {
        name: "a_shared_limit_holds",
        title: Text::new("A shared limit holds", "共用额度不会透支"),
        sentence: Text::new(
            "Of those who share a limit one may be overdrawn, but not all of them together.",
            "共用额度的人，单个账户可以透支，但余额之和不会低于零。",
        ),
        breach: Text::new("shared limit exceeded", "共用额度透支"),
        rests_on_clocks: false,
        is_of_the_end: false,
        facts: |score, _| {
            let shared = score.books.accounts.iter().filter(|it| score.books.shares_limit(it));
            let together: i64 = shared.map(|account| account.balance.0).sum();
            vec![Fact::new(0u8, together, together < 0)]
        },
    };

    /// Either every bank books a transfer, or none does. A pending booking counts as late, not as lost.
    pub const A_TRANSFER_IS_ATOMIC: Law = Law {
        name: "a_transfer_is_atomic",
        title: Text::new("A transfer is atomic", "转账要么全做，要么全不做"),
        sentence: Text::new(
            "Either every bank books a transfer, or none does.",
            "一笔转账，要么每家银行都记账，要么都不记账。",
        ),
        breach: Text::new("transfer half done", "转账只做了一半"),
        rests_on_clocks: false,
        is_of_the_end: false,
        facts: |score, over| {
            let fact = |transfer: &Payment| {
                let done = transfer.times() > 0;
                let refused = transfer.booked(Booked::Refused).next().is_some();
                // A pending booking is late, not lost.
                let pending = transfer.booked(Booked::Pending).next().is_some();
                let split = done && (refused || over && !pending && !is_whole(transfer));
                let value = i64::from(done) + 2 * i64::from(refused) + 4 * i64::from(split);
                Fact::new(transfer.id, value, split)
            };
            score.books.payments.iter().map(fact).collect()
        },
    };

    /// No bank books a transfer twice, however often the customer asks.
    pub const A_TRANSFER_HAPPENS_ONCE: Law = Law {
        name: "a_transfer_happens_once",
        title: Text::new("A transfer happens once", "一笔转账只执行一次"),
        sentence: Text::new(
            "No bank books a transfer twice, however often the customer asks.",
            "无论用户请求多少次，任何银行都不会把同一笔转账执行两次。",
        ),
        breach: Text::new("transfer done twice", "转账执行了两次"),
        rests_on_clocks: false,
        is_of_the_end: false,
        facts: |score, _| {
            let fact = |it: &Payment| Fact::new(it.id, it.times(), it.times() > 1);
            score.books.payments.iter().map(fact).collect()
        },
    };

    pub(crate) const AN_ACKNOWLEDGED_TRANSFER_SURVIVES: Law = Law {
        name: "an_acknowledged_transfer_survives",
        title: Text::new("An acknowledged transfer survives", "已确认的转账不会丢失"),
        sentence: Text::new(
            "If the customer was told that a transfer is done, every bank books it.",
            "如果已经通知用户转账成功，每家银行就一定会记账。",
        ),
        breach: Text::new("customer told “done”, but no money moved", "已告知用户成功，钱却没动"),
        rests_on_clocks: false,
        is_of_the_end: false,
        facts: |score, _| {
            let fact = |transfer: &Payment| {
                let told = transfer.settlement == Settlement::Acknowledged;
                let kept = transfer.bookings.iter().any(|it| it.state != Booked::Refused);
                Fact::new(transfer.id, i64::from(told) + 2 * i64::from(kept), told && !kept)
            };
            score.books.payments.iter().map(fact).collect()
        },
    };

    /// The balances that an audit reads add up to the opening total.
    pub const AN_AUDITOR_NEVER_SEES_HALF: Law = Law {
        name: "an_auditor_never_sees_half",
        title: Text::new("An auditor never sees half", "审计员不会看到一半的转账"),
        sentence: Text::new(
            "Whoever reads all banks at once finds all the money: no transfer is half visible.",
            "同时读取所有银行的余额，总额总是对得上：看不到只做了一半的转账。",
        ),
        breach: Text::new("auditor saw half a transfer", "审计员看到一半的转账"),
        rests_on_clocks: false,
        is_of_the_end: false,
        facts: |score, _| {
            let opening = score.books.opening;
            let fact = |&(who, total): &_| Fact::new(who, total - opening.0, total != opening.0);
            score.totals.iter().map(|(who, total)| fact(&(*who, total.0))).collect()
        },
    };

    /// In the end, the customer has an answer, and no bank waits for a decision.
    pub const EVERY_TRANSFER_IS_SETTLED: Law = Law {
        name: "every_transfer_is_settled",
        title: Text::new("Every transfer is settled", "每笔转账都有结果"),
        sentence: Text::new(
            "In the end the customer has an answer, no refund is owed, and no bank is in doubt.",
            "最终，用户得到结果，没有未退的款，也没有银行未决。",
        ),
        breach: Text::new("transfer never finished", "转账悬而未决"),
        rests_on_clocks: true,
        is_of_the_end: true,
        facts: |score, over| {
            let verdict = if over { Verdict::Broken } else { Verdict::Undecided };
            let waits = [Claimed::InDoubt, Claimed::Reserved, Claimed::Undoable];
            let doubts = score.claims.iter().filter(|claim| waits.contains(&claim.kind));
            let doubt = |lane| Fact { about: 1_000 + u64::from(lane), value: 1, verdict };
            let doubts = doubts.map(|claim| doubt(claim.lane));
            settled(score, over).into_iter().chain(doubts).collect()
        },
    };
}

/// Tells whether the transfer has completed bookings, and its debits and credits sum to zero.
pub(super) fn is_whole(transfer: &Payment) -> bool {
    let done = transfer.booked(Booked::Done);
    transfer.times() > 0 && done.map(|booking| booking.amount.0).sum::<i64>() == 0
}
