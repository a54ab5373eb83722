//! The locks without a server. They depend on what the network promises, and on every worker being
//! up.

use faultline_arenas::lock;
use faultline_engine::explore::{Bounds, Fault, Faults};

use super::{Case, Finds, ONCE, ONE_HOLDER, SAFE, SETTLED, a_worker_crashes};

/// One node crashes, and may restart.
fn a_crash() -> Bounds {
    Bounds { faults: Faults::NONE.with(Fault::Crash, 1), ..Bounds::timed(1) }
}

/// Any order of events in which three timers end, and one node crashes.
fn any_order_and_a_crash() -> Bounds {
    Bounds::asynchronous(3).with(Fault::Crash, 1)
}

/// One fault, but no loss and no crash.
fn that_the_papers_know() -> Bounds {
    Bounds::timed(1).with(Fault::Crash, 0).with(Fault::Drop, 0)
}

/// The gateway asks the next worker while the first is still at work.
const IN_A_HURRY: (&str, &str) = ("ask-again", "500ms");

pub const CASES: &[Case] = &[
    Case {
        title: "two requests with one number: one delay, and both enter",
        protocol: "ricart-agrawala",
        settings: &[("ties", "reply-to-both")],
        bounds: || Bounds::timed(1),
        laws: ONE_HOLDER,
        finds: Finds::ARunWith(1),
        counts: (356, 384),
    },
    Case {
        title: "a worker that forgets its clock asks too early: one crash, and two enter",
        protocol: "ricart-agrawala",
        settings: &[("logical-clock", "in-memory"), ("workers", "3"), IN_A_HURRY],
        bounds: a_crash,
        laws: ONE_HOLDER,
        finds: Finds::ARunWith(1),
        counts: (1_794, 2_205),
    },
    Case {
        title: "asking everybody is safe from any one fault",
        protocol: "ricart-agrawala",
        settings: &[],
        bounds: || Bounds::timed(1),
        laws: SAFE,
        finds: Finds::Nothing,
        counts: (2_366, 2_695),
    },
    Case {
        title: "and so are three workers at once",
        protocol: "ricart-agrawala",
        settings: &[("workers", "3"), IN_A_HURRY],
        bounds: || Bounds::timed(1),
        laws: SAFE,
        finds: Finds::Nothing,
        counts: (16_760, 19_127),
    },
    Case {
        title: "without the timestamp as a token a charge outlives the worker that sent it",
        protocol: "ricart-agrawala",
        settings: &[("fencing", "off")],
        bounds: any_order_and_a_crash,
        laws: ONCE,
        finds: Finds::ARunWith(1),
        counts: (11_090, 29_786),
    },
    Case {
        title: "with it, any order of events in which three timers end and a node crashes is safe",
        protocol: "ricart-agrawala",
        settings: &[],
        bounds: any_order_and_a_crash,
        laws: &lock::LAWS,
        finds: Finds::Nothing,
        counts: (14_356, 39_011),
    },
    Case {
        title: "one crash blocks everybody",
        protocol: "ricart-agrawala",
        settings: &[],
        bounds: a_worker_crashes,
        laws: SETTLED,
        finds: Finds::ARunWith(1),
        counts: (38, 40),
    },
    Case {
        title: "an acknowledgement that overtakes a request: one delay, and two enter",
        protocol: "lamport",
        settings: &[("links", "unordered")],
        bounds: || Bounds::timed(1),
        laws: ONE_HOLDER,
        finds: Finds::ARunWith(1),
        counts: (133, 145),
    },
    Case {
        title: "without time, that needs no fault at all",
        protocol: "lamport",
        settings: &[("links", "unordered"), ("fencing", "off")],
        bounds: || Bounds::asynchronous(3),
        laws: ONCE,
        finds: Finds::ARunWith(0),
        counts: (5_156, 13_240),
    },
    Case {
        title: "over FIFO links, any order of events in which three timers end is safe",
        protocol: "lamport",
        settings: &[("fencing", "off")],
        bounds: || Bounds::asynchronous(3),
        laws: &lock::LAWS,
        finds: Finds::Nothing,
        counts: (3_283, 7_886),
    },
    Case {
        title: "and so is any one fault that the paper allows: pauses, cuts and delays",
        protocol: "lamport",
        settings: &[],
        bounds: that_the_papers_know,
        laws: SAFE,
        finds: Finds::Nothing,
        counts: (1_640, 1_847),
    },
    Case {
        title: "and three workers at once",
        protocol: "lamport",
        settings: &[("workers", "3"), IN_A_HURRY],
        bounds: that_the_papers_know,
        laws: SAFE,
        finds: Finds::Nothing,
        counts: (12_557, 13_985),
    },
    Case {
        title: "a lost request: two enter",
        protocol: "lamport",
        settings: &[],
        bounds: || Bounds { faults: Faults::NONE.with(Fault::Drop, 1), ..Bounds::timed(1) },
        laws: ONE_HOLDER,
        finds: Finds::ARunWith(1),
        counts: (18, 19),
    },
    Case {
        title: "a queue forgotten in a crash: two enter",
        protocol: "lamport",
        settings: &[IN_A_HURRY],
        bounds: a_crash,
        laws: ONE_HOLDER,
        finds: Finds::ARunWith(1),
        counts: (106, 140),
    },
    Case {
        title: "one crash blocks everybody here, too",
        protocol: "lamport",
        settings: &[],
        bounds: a_worker_crashes,
        laws: SETTLED,
        finds: Finds::ARunWith(1),
        counts: (82, 86),
    },
    Case {
        title: "quorums that share a member are safe from any one fault but a crash",
        protocol: "maekawa",
        settings: &[],
        bounds: || Bounds::timed(1).with(Fault::Crash, 0),
        laws: SAFE,
        finds: Finds::Nothing,
        counts: (1_772, 1_996),
    },
    Case {
        title: "and so are three workers at once, with quorums",
        protocol: "maekawa",
        settings: &[("workers", "3"), IN_A_HURRY],
        bounds: || Bounds::timed(1).with(Fault::Crash, 0),
        laws: SAFE,
        finds: Finds::Nothing,
        counts: (8_655, 9_771),
    },
    Case {
        title: "and any order of events in which three timers end, among three",
        protocol: "maekawa",
        settings: &[("workers", "3")],
        bounds: || Bounds::asynchronous(3),
        laws: &lock::LAWS,
        finds: Finds::Nothing,
        counts: (4_403, 11_737),
    },
    Case {
        title: "a member that forgets whom it voted for: one crash, and two enter",
        protocol: "maekawa",
        settings: &[("workers", "3"), IN_A_HURRY],
        bounds: a_crash,
        laws: ONE_HOLDER,
        finds: Finds::ARunWith(1),
        counts: (735, 889),
    },
    Case {
        title: "a worker whose member crashes waits for ever",
        protocol: "maekawa",
        settings: &[],
        bounds: a_worker_crashes,
        laws: SETTLED,
        finds: Finds::ARunWith(1),
        counts: (40, 42),
    },
];
