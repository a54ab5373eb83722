//! What must hold of a batch of top-ups.

use faultline_kernel::text::Text;

use crate::ledger::{Booked, Fact, Law, Payment, Settlement, settled};

/// The laws of a queue of top-ups, the most serious first.
pub const LAWS: [Law; 3] =
    [Law::A_TOP_UP_IS_CREDITED_ONCE, Law::NO_TOP_UP_IS_LOST, Law::EVERY_TOP_UP_IS_SETTLED];

impl Law {
    /// No top-up is credited twice, however many workers handle it.
    pub const A_TOP_UP_IS_CREDITED_ONCE: Law = Law {
        name: "a_top_up_is_credited_once",
        title: Text::new("A top-up is credited once", "一笔充值只入账一次"),
        sentence: Text::new(
            "No customer gets the same top-up twice, however many workers see to it.",
            "无论有多少 worker 处理过，同一笔充值都不会入账两次。",
        ),
        breach: Text::new("credited twice", "重复入账"),
        rests_on_clocks: false,
        is_of_the_end: false,
        facts: |score, _| {
            let fact = |it: &Payment| Fact::new(it.id, it.times(), it.times() > 1);
            score.books.payments.iter().map(fact).collect()
        },
    };

    /// A top-up that is not credited yet is in the queue, with a worker, or in a message.
    pub const NO_TOP_UP_IS_LOST: Law = Law {
        name: "no_top_up_is_lost",
        title: Text::new("No top-up is lost", "充值不会丢失"),
        sentence: Text::new(
            "A top-up that is not credited yet is in the queue, or a worker sees to it.",
            "尚未入账的充值，要么在队列里，要么有 worker 在处理。",
        ),
        breach: Text::new("top-up lost", "充值丢失"),
        rests_on_clocks: false,
        is_of_the_end: false,
        facts: |score, _| {
            let fact = |top_up: &Payment| {
                let is_open = top_up.settlement == Settlement::Open;
                let is_somewhere = top_up.booked(Booked::Pending).next().is_some();
                // A task that no node holds may still be in a message: in transit, or waiting at a paused node.
                let is_nowhere = !is_somewhere && !score.under_way;
                let value = i64::from(is_open) + 2 * i64::from(is_somewhere);
                Fact::new(top_up.id, value, is_open && is_nowhere)
            };
            score.books.payments.iter().map(fact).collect()
        },
    };

    /// In the end, every top-up that was paid for is credited.
    pub const EVERY_TOP_UP_IS_SETTLED: Law = Law {
        name: "every_top_up_is_settled",
        title: Text::new("Every top-up is settled", "每笔充值都有结果"),
        sentence: Text::new(
            "In the end every customer who has paid finds the money in the account.",
            "最终，每位付了款的用户都能在账户里看到这笔钱。",
        ),
        breach: Text::new("top-up never credited", "充值一直没有入账"),
        rests_on_clocks: true,
        is_of_the_end: true,
        facts: settled,
    };
}
