//! What must hold between the provider's money and the shop's parcels. Both are bookings of the order, each at its
//! node.

use faultline_kernel::text::Text;

use super::{DATABASE, PROVIDER};
use crate::ledger::{Booked, Claim, Claimed, Fact, Law, Payment, Score, Verdict};

pub const LAWS: [Law; 5] = [
    Law::AN_ORDER_IS_SHIPPED_ONCE,
    Law::ONLY_A_PAID_ORDER_IS_SHIPPED,
    Law::A_PAID_ORDER_IS_SHIPPED_OR_REFUNDED,
    Law::A_STATUS_NEVER_GOES_BACK,
    Law::A_PURCHASE_IS_PAID_ONCE,
];

pub const GONE_BACK: Claim = Claim { lane: DATABASE, kind: Claimed::Breaks(3), whose: DATABASE };

impl Law {
    /// Tells whether a breach only leaves somebody waiting for an answer, with all money where it belongs.
    pub fn costs_only_time(self) -> bool {
        self.is_of_the_end && self != Law::A_PAID_ORDER_IS_SHIPPED_OR_REFUNDED
    }

    /// No order gets a second parcel.
    pub const AN_ORDER_IS_SHIPPED_ONCE: Law = Law {
        name: "an_order_is_shipped_once",
        title: Text::new("An order is shipped once", "一个订单只发一次货"),
        sentence: Text::new("No order gets a second parcel.", "任何订单都不会发出第二个包裹。"),
        breach: Text::new("shipped twice", "重复发货"),
        rests_on_clocks: false,
        is_of_the_end: false,
        facts: |score, _| each(score, |it| Fact::new(it.id, parcels(it), parcels(it) > 1)),
    };

    pub(crate) const ONLY_A_PAID_ORDER_IS_SHIPPED: Law = Law {
        name: "only_a_paid_order_is_shipped",
        title: Text::new("Only a paid order is shipped", "只给已支付的订单发货"),
        sentence: Text::new(
            "If a parcel has left, the provider has taken the money and has not given it back.",
            "只要发了货，支付平台就一定收到了钱，而且没有退款。",
        ),
        breach: Text::new("shipped, but not paid", "未支付却发了货"),
        rests_on_clocks: false,
        is_of_the_end: false,
        facts: |score, _| each(score, |it| order_fact(it, parcels(it) > 0 && !is_paid(it))),
    };

    /// In the end, a customer who has paid has a parcel or the money back.
    pub const A_PAID_ORDER_IS_SHIPPED_OR_REFUNDED: Law = Law {
        name: "a_paid_order_is_shipped_or_refunded",
        title: Text::new("A paid order is shipped or refunded", "已支付的订单最终发货或退款"),
        sentence: Text::new(
            "In the end, a customer who has paid has a parcel or the money back.",
            "最终，付了款的用户要么收到包裹，要么拿回钱。",
        ),
        breach: Text::new("paid, but no parcel and no refund", "付了款，既不发货也不退款"),
        rests_on_clocks: true,
        is_of_the_end: true,
        facts: |score, over| {
            // Once no node has anything left to send, no restart or healed link can help.
            each(score, |order| match (is_paid(order), parcels(order)) {
                (_, 0) if !over && score.under_way => {
                    Fact { verdict: Verdict::Undecided, ..order_fact(order, false) }
                }
                (is_paid, parcels) => order_fact(order, is_paid && parcels == 0),
            })
        },
    };

    pub const A_PURCHASE_IS_PAID_ONCE: Law = Law {
        name: "a_purchase_is_paid_once",
        title: Text::new("A purchase is paid once", "一次购买只付一次款"),
        sentence: Text::new(
            "A purchase is paid once, or the surplus is refunded.",
            "一次购买只付一次款，多付的必须退回。",
        ),
        breach: Text::new("paid twice", "重复支付"),
        rests_on_clocks: false,
        is_of_the_end: false,
        facts: |score, over| {
            // A refund can still come while any node has something left to send.
            let is_final = over || !score.under_way;
            each(score, |it| Fact::new(it.id, times_paid(it), times_paid(it) > 1 && is_final))
        },
    };

    /// An order goes from open, through processing, to paid or cancelled. Only a refund comes after that.
    pub const A_STATUS_NEVER_GOES_BACK: Law = Law {
        name: "a_status_never_goes_back",
        title: Text::new("An order’s status never goes back", "订单状态不会倒退"),
        sentence: Text::new(
            "An order goes from open, through processing, to paid or cancelled. Only a refund comes after that.",
            "订单从待支付经过支付中，走到已支付或已取消；之后只可能退款。",
        ),
        breach: Text::new("order’s status went backwards", "订单状态倒退"),
        rests_on_clocks: false,
        is_of_the_end: false,
        facts: |score, _| {
            let has_gone_back = score.claims.contains(&GONE_BACK);
            each(score, |it| {
                Fact::new(it.id, 2 * parcels(it).min(1) + u32::from(has_gone_back), has_gone_back)
            })
        },
    };
}

pub(super) fn is_paid(order: &Payment) -> bool {
    times_paid(order) > 0
}

pub(super) fn times_paid(order: &Payment) -> u32 {
    order.booked(Booked::Done).filter(|it| it.at == PROVIDER).count() as u32
}

pub(super) fn parcels(order: &Payment) -> u32 {
    order.booked(Booked::Done).filter(|it| it.at == DATABASE).count() as u32
}

/// Makes a fact that changes with the money, the parcels and the cancellation, so that `why` follows them all.
fn order_fact(order: &Payment, is_broken: bool) -> Fact {
    Fact::new(order.id, 2 * order.bookings.len() as u32 + u32::from(is_paid(order)), is_broken)
}

fn each(score: &Score, fact: impl Fn(&Payment) -> Fact) -> Vec<Fact> {
    score.books.payments.iter().map(fact).collect()
}
