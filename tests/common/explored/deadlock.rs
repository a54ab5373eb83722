//! Two locks, and the policies against deadlock. The first worker holds its first account for
//! longer than the gateway waits, so the second worker starts at the other one.

use faultline_arenas::lock;
use faultline_engine::explore::{Bounds, Fault, Faults};
use faultline_kernel::NodeId;

use super::{Case, Finds, ONCE, SAFE, SETTLED};

/// One late or duplicated message, or one clock at the wrong speed. That changes who comes first,
/// but stops nobody. These locks have no lease, so nothing helps against a holder that never
/// returns.
fn one_disturbance() -> Bounds {
    let faults = Faults::NONE.with(Fault::Duplicate, 1).with(Fault::Delay, 1).with(Fault::Skew, 1);
    Bounds { faults, ..Bounds::timed(1) }
}

fn one_late_message() -> Bounds {
    Bounds { faults: one_disturbance().faults.with(Fault::Skew, 0), ..Bounds::timed(1) }
}

fn one_message_twice() -> Bounds {
    Bounds { faults: Faults::NONE.with(Fault::Duplicate, 1), ..Bounds::timed(1) }
}

fn a_crash_and_a_late_message() -> Bounds {
    let faults = Faults::NONE.with(Fault::Crash, 1).with(Fault::Delay, 1);
    Bounds { victims: Some(vec![NodeId(1)]), faults, ..Bounds::timed(2) }
}

pub const CASES: &[Case] = &[
    Case {
        title: "two locks in opposite order: each worker waits for the other for ever, without any fault",
        protocol: "deadlock",
        settings: &[("policy", "none")],
        bounds: || Bounds::timed(0),
        laws: SETTLED,
        finds: Finds::ARunWith(0),
        counts: (40, 41),
    },
    Case {
        title: "wait-die: whichever message is late, the order is settled",
        protocol: "deadlock",
        settings: &[],
        bounds: one_disturbance,
        laws: SETTLED,
        finds: Finds::Nothing,
        counts: (8_892, 11_232),
    },
    Case {
        title: "and among three, by wait-die",
        protocol: "deadlock",
        settings: &[("workers", "3")],
        bounds: one_disturbance,
        laws: SETTLED,
        finds: Finds::Nothing,
        counts: (29_880, 34_234),
    },
    Case {
        title: "wait-die is safe from any one fault",
        protocol: "deadlock",
        settings: &[],
        bounds: || Bounds::timed(1),
        laws: SAFE,
        finds: Finds::Nothing,
        counts: (21_101, 23_434),
    },
    Case {
        title: "and from any order of events in which four timers end, as wait-die",
        protocol: "deadlock",
        settings: &[],
        bounds: || Bounds::asynchronous(4),
        laws: &lock::LAWS,
        finds: Finds::Nothing,
        counts: (56_266, 200_535),
    },
    Case {
        title: "a charge can outlive its sender: no deadlock policy replaces fencing",
        protocol: "deadlock",
        settings: &[],
        bounds: a_crash_and_a_late_message,
        laws: ONCE,
        finds: Finds::ARunWith(2),
        counts: (15_529, 18_615),
    },
    Case {
        title: "wound-wait: whichever message is late, the order is settled",
        protocol: "deadlock",
        settings: &[("policy", "wound-wait")],
        bounds: one_disturbance,
        laws: SETTLED,
        finds: Finds::Nothing,
        counts: (7_038, 9_429),
    },
    Case {
        title: "and among three, by wound-wait",
        protocol: "deadlock",
        settings: &[("policy", "wound-wait"), ("workers", "3")],
        bounds: one_disturbance,
        laws: SETTLED,
        finds: Finds::Nothing,
        counts: (8_862, 11_533),
    },
    Case {
        title: "wound-wait is safe from any one fault",
        protocol: "deadlock",
        settings: &[("policy", "wound-wait")],
        bounds: || Bounds::timed(1),
        laws: SAFE,
        finds: Finds::Nothing,
        counts: (21_263, 24_063),
    },
    Case {
        title: "and from any order of events in which three timers end, as wound-wait",
        protocol: "deadlock",
        settings: &[("policy", "wound-wait")],
        bounds: || Bounds::asynchronous(3),
        laws: &lock::LAWS,
        finds: Finds::Nothing,
        counts: (16_017, 53_423),
    },
    Case {
        title: "a time-out ends a deadlock, whichever message is duplicated",
        protocol: "deadlock",
        settings: &[("policy", "time-out")],
        bounds: one_message_twice,
        laws: SETTLED,
        finds: Finds::Nothing,
        counts: (104, 112),
    },
    Case {
        title: "one late message can make two workers time out together again and again",
        protocol: "deadlock",
        settings: &[("policy", "time-out")],
        bounds: one_late_message,
        laws: SETTLED,
        finds: Finds::ARunWith(1),
        counts: (197, 199),
    },
    Case {
        title: "a time-out is safe from any one fault",
        protocol: "deadlock",
        settings: &[("policy", "time-out")],
        bounds: || Bounds::timed(1),
        laws: SAFE,
        finds: Finds::Nothing,
        counts: (22_805, 24_922),
    },
    Case {
        title: "detection: the youngest in the cycle gives up, and the order is settled whichever message is late",
        protocol: "deadlock",
        settings: &[("policy", "detection")],
        bounds: one_disturbance,
        laws: SETTLED,
        finds: Finds::Nothing,
        counts: (42_914, 50_208),
    },
    Case {
        title: "if whoever detects the deadlock gives up, both may do so again and again",
        protocol: "deadlock",
        settings: &[("policy", "detection"), ("victim", "initiator")],
        bounds: one_late_message,
        laws: SETTLED,
        finds: Finds::ARunWith(1),
        counts: (286, 288),
    },
    Case {
        title: "detection is safe from any one fault",
        protocol: "deadlock",
        settings: &[("policy", "detection")],
        bounds: || Bounds::timed(1),
        laws: SAFE,
        finds: Finds::Nothing,
        counts: (32_951, 36_558),
    },
    Case {
        title: "and from any order of events in which four timers end, as detection",
        protocol: "deadlock",
        settings: &[("policy", "detection")],
        bounds: || Bounds::asynchronous(4),
        laws: &lock::LAWS,
        finds: Finds::Nothing,
        counts: (56_885, 203_785),
    },
    Case {
        title: "with a new timestamp at each restart a payment starves, without any fault",
        protocol: "deadlock",
        settings: &[
            ("begin-anew", "new-timestamp"),
            ("visit", "2s"),
            ("audits", "10"),
            ("ask-again", "3s"),
        ],
        bounds: || Bounds::timed(0),
        laws: SETTLED,
        finds: Finds::ARunWith(0),
        counts: (224, 225),
    },
    Case {
        title: "if it keeps its timestamp it is paid, whichever message is late",
        protocol: "deadlock",
        settings: &[("visit", "2s"), ("audits", "10"), ("ask-again", "3s")],
        bounds: one_late_message,
        laws: SETTLED,
        finds: Finds::Nothing,
        counts: (10_531, 11_392),
    },
];
