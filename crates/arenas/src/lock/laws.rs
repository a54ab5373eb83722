//! What must hold when several workers pay one order.
//!
//! A worker counts as a holder only if its lease was granted, has not run out since it was *requested*, and was not
//! released. Believing that it holds the lock is not enough. The timeline's bars show both the fact and the belief.

use faultline_kernel::text::Text;

use crate::ledger::{Claimed, Fact, Law, Payment, Score, Settlement, settled};

/// The laws of the lock arena, in the order in which the page shows them.
pub const LAWS: [Law; 6] = [
    Law::AN_ORDER_IS_CHARGED_ONCE,
    Law::AT_MOST_ONE_HOLDER,
    Law::MONEY_IS_CONSERVED,
    Law::NO_ACCOUNT_IS_OVERDRAWN,
    Law::AN_ACKNOWLEDGED_PAYMENT_SURVIVES,
    Law::EVERY_ORDER_IS_SETTLED,
];

impl Law {
    /// The bank charges an order at most once, however often it is asked.
    pub const AN_ORDER_IS_CHARGED_ONCE: Law = Law {
        name: "an_order_is_charged_once",
        title: Text::new("An order is charged once", "一个订单只扣一次款"),
        sentence: Text::new(
            "The bank never charges the same order more than once, however often it is asked.",
            "无论被请求多少次，银行对同一个订单最多扣一次款。",
        ),
        breach: Text::new("order charged twice", "订单被重复扣款"),
        rests_on_clocks: false,
        is_of_the_end: false,
        facts: |score, _| {
            of_each(score, |payment| {
                let times = payment.times();
                (i64::from(times), times > 1)
            })
        },
    };

    /// Two workers never have a valid lease at once. What a worker believes does not count.
    pub const AT_MOST_ONE_HOLDER: Law = Law {
        name: "at_most_one_holder",
        title: Text::new("At most one valid lease", "最多只有一份有效租约"),
        sentence: Text::new(
            "Two workers never have a valid lease at once: one that was granted, has not expired, and \
             was not released. What a worker believes does not count.",
            "任何时刻都不会有两个 worker 同时持有有效租约：已授予、未到期、也未释放。worker 自己怎么认为不算数。",
        ),
        breach: Text::new("two workers hold the lock", "锁有两个持有者"),
        rests_on_clocks: true,
        is_of_the_end: false,
        facts: |score, _| {
            let several = Claimed::Held.among(&score.claims).count() > 1;
            let holders = Claimed::Held.among(&score.claims);
            holders.map(|claim| Fact::new(claim.lane.0, 1u8, several)).collect()
        },
    };

    /// The bank has a charge for every order that the customer was told is paid.
    pub const AN_ACKNOWLEDGED_PAYMENT_SURVIVES: Law = Law {
        name: "an_acknowledged_payment_survives",
        title: Text::new("An acknowledged payment survives", "确认过的付款不会丢失"),
        sentence: Text::new(
            "If a customer was told that an order is paid, the bank has charged it and will not \
             forget it.",
            "如果已经告诉用户订单付款成功，银行就一定扣过款，而且不会忘记。",
        ),
        breach: Text::new("confirmed payment lost", "已确认的付款丢失"),
        rests_on_clocks: false,
        is_of_the_end: false,
        facts: |score, _| {
            of_each(score, |payment| {
                let told = payment.settlement == Settlement::Acknowledged;
                let times = payment.times();
                (2 * i64::from(times) + i64::from(told), told && times == 0)
            })
        },
    };

    /// In the end, every submitted order is paid, and its customer knows it.
    pub const EVERY_ORDER_IS_SETTLED: Law = Law {
        name: "every_order_is_settled",
        title: Text::new("Every order is settled", "每个订单都有结果"),
        sentence: Text::new(
            "When nothing more happens by itself, every order that was submitted is paid and its \
             customer knows.",
            "当不会再有事情自行发生时，每个提交过的订单都已付款，用户也已得知。",
        ),
        breach: Text::new("order never finished", "订单悬而未决"),
        rests_on_clocks: true,
        is_of_the_end: true,
        facts: settled,
    };
}

/// Returns a fact for each order. `fact` computes its value, and whether it breaks the law.
fn of_each(score: &Score, fact: impl Fn(&Payment) -> (i64, bool)) -> Vec<Fact> {
    let payments = score.books.payments.iter();
    let fact = |payment: &Payment| {
        let (value, broken) = fact(payment);
        Fact::new(payment.id.0, value, broken)
    };
    payments.map(fact).collect()
}

/// The laws in words that do not mention a lock.
pub const LAWS_WITHOUT_LOCK: [Law; 6] = {
    let mut laws = LAWS;
    laws[1] = Law {
        title: Text::new("One worker at a time", "同一时刻只有一个 worker 处理"),
        sentence: Text::new(
            "Two workers never work on the same order at once.",
            "任何时刻都不会有两个 worker 同时处理同一个订单。",
        ),
        breach: Text::new("two workers on one order", "订单被同时处理"),
        ..Law::AT_MOST_ONE_HOLDER
    };
    laws
};
