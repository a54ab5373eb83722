//! What must hold while balances are read through a cache.

use faultline_kernel::text::Text;

use crate::ledger::{Booked, Claim, Claimed, Fact, Law, Payment, Settlement, settled};

/// The laws of a cached balance, the most serious first.
pub const LAWS: [Law; 5] = [
    Law::NO_ACCOUNT_IS_OVERDRAWN,
    Law::AN_ACKNOWLEDGED_WRITE_SURVIVES,
    Law::A_DECLINED_PAYMENT_IS_NOT_CHARGED,
    Law::THE_CACHE_CATCHES_UP,
    Law::EVERY_PAYMENT_IS_SETTLED,
];

impl Law {
    /// The database has, or will have, every payment that the customer was told is done.
    pub const AN_ACKNOWLEDGED_WRITE_SURVIVES: Law = Law {
        name: "an_acknowledged_write_survives",
        title: Text::new("An acknowledged write survives", "已确认的写入不会丢失"),
        sentence: Text::new(
            "If the customer was told that a payment is done, the database has it, or will have it.",
            "如果已经通知用户付款成功，数据库里就有这笔付款，或者最终会有。",
        ),
        breach: Text::new("confirmed payment lost", "已确认的付款丢失"),
        rests_on_clocks: false,
        is_of_the_end: false,
        facts: |score, _| {
            let fact = |payment: &Payment| {
                let told = payment.settlement == Settlement::Acknowledged;
                let kept = payment.bookings.iter().any(|it| it.state != Booked::Refused);
                Fact::new(payment.id, i64::from(told) + 2 * i64::from(kept), told && !kept)
            };
            score.books.payments.iter().map(fact).collect()
        },
    };

    /// No money is taken for a payment that the customer was told is declined.
    pub const A_DECLINED_PAYMENT_IS_NOT_CHARGED: Law = Law {
        name: "a_declined_payment_is_not_charged",
        title: Text::new("A declined payment is not charged", "被拒绝的付款不会扣款"),
        sentence: Text::new(
            "If the customer was told that a payment is declined, the money stays on the account.",
            "如果已经通知用户付款被拒绝，账户里的钱就不会少。",
        ),
        breach: Text::new("declined, but charged", "已拒绝，却扣了款"),
        rests_on_clocks: false,
        is_of_the_end: false,
        facts: |score, _| {
            let fact = |payment: &Payment| {
                let told = payment.settlement == Settlement::Declined;
                let charged = payment.times() > 0;
                let value = i64::from(told) + 2 * i64::from(charged);
                Fact::new(payment.id, value, told && charged)
            };
            score.books.payments.iter().map(fact).collect()
        },
    };

    /// Once all payments are settled and nothing is under way, nobody finds a stale balance in the cache. The law does
    /// not wait for the end of the run, because by then every copy with an expiry is gone.
    pub const THE_CACHE_CATCHES_UP: Law = Law {
        name: "the_cache_catches_up",
        title: Text::new("The cache catches up", "缓存最终与数据库一致"),
        sentence: Text::new(
            "Once all payments are settled and no message or deletion is pending, the cache has no old balance, even one that will expire.",
            "所有付款都有结果，也没有在途消息和待执行的删除之后，缓存里不能留着旧余额，即使它稍后会过期。",
        ),
        breach: Text::new("old balance in the cache", "缓存里留着旧余额"),
        rests_on_clocks: false,
        is_of_the_end: false,
        facts: |score, over| {
            let is_calm = (over || !score.under_way) && !score.books.payments.iter().any(is_open);
            let in_database = score.books.accounts.first().map(|account| account.balance);
            let fact = |claim: &Claim| match claim.kind {
                Claimed::Shows(balance) => {
                    let is_old = Some(balance) != in_database;
                    let is_read = score.looked_at.contains(&claim.lane);
                    Some(Fact::new(claim.lane, balance.0, is_calm && is_old && is_read))
                }
                _ => None,
            };
            score.claims.iter().filter_map(fact).collect()
        },
    };

    pub(crate) const EVERY_PAYMENT_IS_SETTLED: Law = Law {
        name: "every_payment_is_settled",
        title: Text::new("Every payment is settled", "每笔付款都有结果"),
        sentence: Text::new("In the end the customer has an answer.", "最终，用户得到结果。"),
        breach: Text::new("payment never finished", "付款悬而未决"),
        rests_on_clocks: true,
        is_of_the_end: true,
        facts: settled,
    };
}

/// Tells whether the customer has no answer, or the payment has yet to be written to the database.
fn is_open(payment: &Payment) -> bool {
    matches!(payment.settlement, Settlement::Open | Settlement::GivenUp)
        || payment.booked(Booked::Pending).next().is_some()
}
