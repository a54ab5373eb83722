//! Balances that are read through a cache while they change.

use faultline_arenas::cache::LAWS;
use faultline_arenas::ledger::Law;
use faultline_engine::explore::{Bounds, Fault, Faults};
use faultline_kernel::NodeId;

use super::{Case, Finds};

const OVERDRAWN: &[Law] = &[Law::NO_ACCOUNT_IS_OVERDRAWN];
const SURVIVES: &[Law] = &[Law::AN_ACKNOWLEDGED_WRITE_SURVIVES];
const CATCHES_UP: &[Law] = &[Law::THE_CACHE_CATCHES_UP];
const SAFE: &[Law] = &[LAWS[0], LAWS[1], LAWS[2], LAWS[3]];
const DECLINED: &[Law] = &[Law::A_DECLINED_PAYMENT_IS_NOT_CHARGED];

const ONE_PAYMENT: (&str, &str) = ("payments", "1");
const MONEY_FOR_TWO: (&str, &str) = ("balance", "200");

/// The application server that one of two payments goes to stands still.
fn a_payer_pauses() -> Bounds {
    let faults = Faults::NONE.with(Fault::Pause, 1);
    Bounds { victims: Some(vec![NodeId(2)]), faults, ..Bounds::timed(1) }
}

fn an_app_crashes() -> Bounds {
    let apps = Some(vec![NodeId(1), NodeId(2)]);
    Bounds { victims: apps, faults: Faults::NONE.with(Fault::Crash, 1), ..Bounds::timed(1) }
}

pub const CASES: &[Case] = &[
    Case {
        title: "two payments that trust the cache spend the same money, without any fault",
        protocol: "cached-decision",
        settings: &[("decide-on", "cache")],
        bounds: || Bounds::timed(1),
        laws: OVERDRAWN,
        finds: Finds::ARunWith(0),
        counts: (16, 17),
    },
    Case {
        title: "a debit that checks the balance never does",
        protocol: "cached-decision",
        settings: &[],
        bounds: || Bounds::timed(1),
        laws: OVERDRAWN,
        finds: Finds::Nothing,
        counts: (10_321, 12_099),
    },
    Case {
        title: "who asks again after a payment is declined, because the cache has the new balance",
        protocol: "cached-decision",
        settings: &[("decide-on", "cache"), ONE_PAYMENT],
        bounds: || Bounds::timed(1),
        laws: DECLINED,
        finds: Finds::ARunWith(1),
        counts: (669, 826),
    },
    Case {
        title: "a slow reader puts the old balance back into the cache",
        protocol: "cache-aside",
        settings: &[ONE_PAYMENT],
        bounds: || Bounds::timed(1),
        laws: CATCHES_UP,
        finds: Finds::ARunWith(1),
        counts: (1_995, 2_312),
    },
    Case {
        title: "but without its lease the cache refuses it",
        protocol: "leases",
        settings: &[],
        bounds: || Bounds::timed(1),
        laws: SAFE,
        finds: Finds::Nothing,
        counts: (10_434, 12_215),
    },
    Case {
        title: "of two payments that store their balance, the slower one has the older",
        protocol: "cache-aside",
        settings: &[("on-write", "set"), MONEY_FOR_TWO],
        bounds: a_payer_pauses,
        laws: CATCHES_UP,
        finds: Finds::ARunWith(1),
        counts: (156, 170),
    },
    Case {
        title: "two that delete it may come in any order",
        protocol: "cache-aside",
        settings: &[MONEY_FOR_TWO],
        bounds: a_payer_pauses,
        laws: &LAWS,
        finds: Finds::Nothing,
        counts: (425, 482),
    },
    Case {
        title: "whoever repeats a payment and does not look after the cache leaves the old balance there",
        protocol: "cache-aside",
        settings: &[("on-retry", "answer"), ONE_PAYMENT],
        bounds: an_app_crashes,
        laws: CATCHES_UP,
        finds: Finds::ARunWith(1),
        counts: (85, 132),
    },
    Case {
        title: "and whoever does finishes the work of the dead",
        protocol: "cache-aside",
        settings: &[ONE_PAYMENT],
        bounds: an_app_crashes,
        laws: &LAWS,
        finds: Finds::Nothing,
        counts: (112, 184),
    },
    Case {
        title: "a balance that is deleted before the payment comes back, lease or not",
        protocol: "leases",
        settings: &[("order", "cache-first"), ONE_PAYMENT],
        bounds: || Bounds::asynchronous(1),
        laws: CATCHES_UP,
        finds: Finds::ARunWith(0),
        counts: (841, 1_835),
    },
    Case {
        title: "which a read shows that begins between the two",
        protocol: "leases",
        settings: &[("order", "cache-first"), ONE_PAYMENT],
        bounds: || Bounds { any_time: true, ..Bounds::timed(1) },
        laws: CATCHES_UP,
        finds: Finds::ARunWith(1),
        counts: (15_050, 18_284),
    },
    Case {
        title: "one that is deleted after it does not",
        protocol: "leases",
        settings: &[ONE_PAYMENT],
        bounds: || Bounds::asynchronous(1),
        laws: &LAWS,
        finds: Finds::Nothing,
        counts: (1_147, 2_695),
    },
    Case {
        title: "one client that renews the balance for all never stores an old one",
        protocol: "stampede",
        settings: &[ONE_PAYMENT, ("readers", "2")],
        bounds: || Bounds::timed(1),
        laws: SAFE,
        finds: Finds::Nothing,
        counts: (19_568, 22_366),
    },
    Case {
        title: "who does not know the new cache node reads an old balance on the old one",
        protocol: "several-nodes",
        settings: &[("delete-on", "own-list"), ONE_PAYMENT],
        bounds: || Bounds::timed(1),
        laws: CATCHES_UP,
        finds: Finds::ARunWith(1),
        counts: (420, 574),
    },
    Case {
        title: "unless a payment deletes it on both",
        protocol: "several-nodes",
        settings: &[ONE_PAYMENT],
        bounds: || Bounds::timed(1),
        laws: SAFE,
        finds: Finds::Nothing,
        counts: (7_643, 8_749),
    },
    Case {
        title: "which also helps when the new cache node leaves again",
        protocol: "several-nodes",
        settings: &[("third-node", "leaves-again"), ONE_PAYMENT],
        bounds: || Bounds::timed(1),
        laws: SAFE,
        finds: Finds::Nothing,
        counts: (15_242, 17_540),
    },
    Case {
        title: "a cache that writes later dies with an acknowledged payment",
        protocol: "write-through",
        settings: &[("write", "behind"), ONE_PAYMENT],
        bounds: || Bounds::timed(1),
        laws: SURVIVES,
        finds: Finds::ARunWith(1),
        counts: (3_023, 3_473),
    },
    Case {
        title: "unless it has a log",
        protocol: "write-through",
        settings: &[("write", "behind-with-log"), MONEY_FOR_TWO],
        bounds: || Bounds::timed(1),
        laws: SAFE,
        finds: Finds::Nothing,
        counts: (9_060, 10_945),
    },
    Case {
        title: "or writes before it answers",
        protocol: "write-through",
        settings: &[],
        bounds: || Bounds::timed(1),
        laws: SAFE,
        finds: Finds::Nothing,
        counts: (12_328, 14_608),
    },
];
