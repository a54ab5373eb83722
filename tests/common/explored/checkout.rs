//! A shop that must learn of a payment at its provider.

use faultline_arenas::checkout::LAWS;
use faultline_arenas::ledger::Law;
use faultline_engine::explore::{Bounds, Fault, Faults};
use faultline_kernel::NodeId;

use super::{Case, Finds};

const ONCE: &[Law] = &[Law::AN_ORDER_IS_SHIPPED_ONCE];
const FORWARD: &[Law] = &[Law::A_STATUS_NEVER_GOES_BACK];
const SHIPPED: &[Law] = &[Law::A_PAID_ORDER_IS_SHIPPED_OR_REFUNDED];
const SAFE: &[Law] = &[LAWS[0], LAWS[1], LAWS[3]];

const LATE: (&str, &str) = ("pays-after", "30m");
const TWO_EVENTS: (&str, &str) = ("events", "two");

/// A shop server crashes, or a message is lost, duplicated or late.
fn a_shop_stumbles() -> Bounds {
    let bounds = Bounds::timed(1).with(Fault::Pause, 0).with(Fault::Cut, 0);
    Bounds { victims: Some(vec![NodeId(2), NodeId(3)]), ..bounds }
}

fn two_cuts() -> Bounds {
    Bounds { faults: Faults::NONE.with(Fault::Cut, 2), ..Bounds::timed(2) }
}

pub const CASES: &[Case] = &[
    Case {
        title: "a notification that comes again ships again",
        protocol: "webhooks",
        settings: &[("duplicates", "unchecked")],
        bounds: || Bounds::timed(1),
        laws: ONCE,
        finds: Finds::ARunWith(1),
        counts: (7_315, 8_358),
    },
    Case {
        title: "one that comes late takes the status back",
        protocol: "webhooks",
        settings: &[("older", "overwrites")],
        bounds: || Bounds::timed(1),
        laws: FORWARD,
        finds: Finds::ARunWith(1),
        counts: (774, 839),
    },
    Case {
        title: "its id and allowed transitions prevent both",
        protocol: "webhooks",
        settings: &[],
        bounds: || Bounds::timed(1),
        laws: SAFE,
        finds: Finds::Nothing,
        counts: (24_315, 27_236),
    },
    Case {
        title: "so does a question to the provider, under the row's lock",
        protocol: "webhooks",
        settings: &[("older", "ask-provider")],
        bounds: || Bounds::timed(1),
        laws: SAFE,
        finds: Finds::Nothing,
        counts: (33_885, 37_396),
    },
    Case {
        title: "a second event has another id, and ships again",
        protocol: "webhooks",
        settings: &[TWO_EVENTS],
        bounds: || Bounds::timed(1),
        laws: ONCE,
        finds: Finds::ARunWith(0),
        counts: (37, 38),
    },
    Case {
        title: "a key of payment and type stops it",
        protocol: "webhooks",
        settings: &[TWO_EVENTS, ("duplicates", "object-and-type")],
        bounds: || Bounds::timed(1),
        laws: SAFE,
        finds: Finds::Nothing,
        counts: (36_301, 40_755),
    },
    Case {
        title: "so does a conditional update",
        protocol: "ask-and-reconcile",
        settings: &[TWO_EVENTS],
        bounds: || Bounds::timed(1),
        laws: SAFE,
        finds: Finds::Nothing,
        counts: (76_000, 82_702),
    },
    Case {
        title: "a 200 for an order that is not committed yet loses the payment",
        protocol: "webhooks",
        settings: &[("early", "accept-unknown")],
        bounds: a_shop_stumbles,
        laws: SHIPPED,
        finds: Finds::ARunWith(0),
        counts: (31, 32),
    },
    Case {
        title: "a 500 helps only if the commit comes",
        protocol: "webhooks",
        settings: &[("early", "fail-unknown")],
        bounds: a_shop_stumbles,
        laws: SHIPPED,
        finds: Finds::ARunWith(1),
        counts: (1_613, 1_825),
    },
    Case {
        title: "a 200 before the work loses it in a crash",
        protocol: "webhooks",
        settings: &[("answer", "first")],
        bounds: a_shop_stumbles,
        laws: SHIPPED,
        finds: Finds::ARunWith(1),
        counts: (2_241, 2_699),
    },
    Case {
        title: "with the commit first and the answer last, a paid order ships",
        protocol: "webhooks",
        settings: &[],
        bounds: a_shop_stumbles,
        laws: SHIPPED,
        finds: Finds::Nothing,
        counts: (2_404, 2_955),
    },
    Case {
        title: "an order that only the shop has cancelled can still be paid",
        protocol: "webhooks",
        settings: &[("cancel", "shop-only"), LATE],
        bounds: a_shop_stumbles,
        laws: SHIPPED,
        finds: Finds::ARunWith(0),
        counts: (37, 38),
    },
    Case {
        title: "closing it at the provider first keeps every law",
        protocol: "webhooks",
        settings: &[LATE],
        bounds: a_shop_stumbles,
        laws: LAWS.split_last().expect("there are laws").1,
        finds: Finds::Nothing,
        counts: (3_526, 4_000),
    },
    Case {
        title: "so does a refund",
        protocol: "webhooks",
        settings: &[("cancel", "refund-late"), LATE],
        bounds: a_shop_stumbles,
        laws: LAWS.split_last().expect("there are laws").1,
        finds: Finds::Nothing,
        counts: (12_104, 13_259),
    },
    Case {
        title: "notification and return both ship after a check of the status",
        protocol: "ask-and-reconcile",
        settings: &[("complete", "check-first")],
        bounds: || Bounds::timed(1),
        laws: ONCE,
        finds: Finds::ARunWith(0),
        counts: (44, 45),
    },
    Case {
        title: "of two conditional updates only one does",
        protocol: "ask-and-reconcile",
        settings: &[],
        bounds: || Bounds::timed(1),
        laws: SAFE,
        finds: Finds::Nothing,
        counts: (47_612, 52_260),
    },
    Case {
        title: "a shop that cannot be reached never learns of the payment",
        protocol: "ask-and-reconcile",
        settings: &[("recovery", "none")],
        bounds: two_cuts,
        laws: SHIPPED,
        finds: Finds::ARunWith(2),
        counts: (69_188, 80_657),
    },
    Case {
        title: "unless it reads the statement",
        protocol: "ask-and-reconcile",
        settings: &[("recovery", "reconcile")],
        bounds: two_cuts,
        laws: SHIPPED,
        finds: Finds::Nothing,
        counts: (785_688, 964_001),
    },
];
