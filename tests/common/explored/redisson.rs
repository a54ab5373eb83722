//! Redisson's lock.

use faultline_arenas::lock;
use faultline_engine::explore::{Bounds, Fault, Faults};

use super::{Case, Finds, ONCE, SAFE, SETTLED, a_worker_crashes};

fn two_lost_messages() -> Bounds {
    Bounds { faults: Faults::NONE.with(Fault::Drop, 2), ..Bounds::timed(2) }
}

pub const CASES: &[Case] = &[
    Case {
        title: "a lease time that is shorter than the work charges twice without any fault",
        protocol: "redisson",
        settings: &[("fencing", "off"), ("watchdog", "off"), ("lease", "10s"), ("work", "15s")],
        bounds: || Bounds::timed(1),
        laws: ONCE,
        finds: Finds::ARunWith(0),
        counts: (22, 23),
    },
    Case {
        title: "a watchdog prevents that",
        protocol: "redisson",
        settings: &[("fencing", "off"), ("lease", "10s"), ("work", "15s")],
        bounds: || Bounds::timed(0),
        laws: &lock::LAWS,
        finds: Finds::Nothing,
        counts: (42, 42),
    },
    Case {
        title: "a lock that was taken twice and released once is renewed for ever",
        protocol: "redisson",
        settings: &[("renews-until", "count-0")],
        bounds: two_lost_messages,
        laws: SETTLED,
        finds: Finds::ARunWith(2),
        counts: (484, 500),
    },
    Case {
        title: "if nobody renews what is left of it, the order is paid after all",
        protocol: "redisson",
        settings: &[("renews-until", "unlock")],
        bounds: two_lost_messages,
        laws: SETTLED,
        finds: Finds::Nothing,
        counts: (1_299, 1_389),
    },
    Case {
        title: "a paused process renews nothing, and an RLock has no token",
        protocol: "redisson",
        settings: &[("fencing", "off")],
        bounds: || Bounds::timed(1),
        laws: ONCE,
        finds: Finds::ARunWith(1),
        counts: (2_775, 3_123),
    },
    Case {
        title: "an RFencedLock is safe from any one fault",
        protocol: "redisson",
        settings: &[],
        bounds: || Bounds::timed(1),
        laws: SAFE,
        finds: Finds::Nothing,
        counts: (12_194, 13_500),
    },
    Case {
        title: "whichever worker crashes, and whenever, the order is settled",
        protocol: "redisson",
        settings: &[],
        bounds: a_worker_crashes,
        laws: SETTLED,
        finds: Finds::Nothing,
        counts: (359, 502),
    },
];
