//! The lock in etcd: a queue of keys with leases.

use faultline_arenas::lock;
use faultline_engine::explore::{Bounds, Fault, Faults};
use faultline_kernel::NodeId;

use super::{Case, Finds, ONCE, SAFE, SETTLED, a_worker_crashes};

/// One worker crashes or pauses, or one message is lost or duplicated. Cuts and a server that is
/// down are left out: clients that keep leases alive then make too many states.
fn one_fault() -> Bounds {
    let victims = Some(vec![NodeId(1), NodeId(2)]);
    Bounds { victims, ..Bounds::timed(1).with(Fault::Cut, 0).with(Fault::Delay, 0) }
}

fn a_drop() -> Bounds {
    Bounds { faults: Faults::NONE.with(Fault::Drop, 1), ..Bounds::timed(1) }
}

/// Worker B is asked late enough that its read comes before worker A's release, delayed by a lost
/// message, and its watch after it.
const BETWEEN: (&str, &str) = ("ask-again", "9999ms");

pub const CASES: &[Case] = &[
    Case {
        title: "a lease without the revision of its key charges twice after one pause",
        protocol: "etcd",
        settings: &[("fencing", "off")],
        bounds: || Bounds::timed(1),
        laws: ONCE,
        finds: Finds::ARunWith(1),
        counts: (18_531, 19_466),
    },
    Case {
        title: "a key deleted between the read and the watch is waited for for ever",
        protocol: "etcd",
        settings: &[("watch-from", "now"), BETWEEN],
        bounds: a_drop,
        laws: SETTLED,
        finds: Finds::ARunWith(1),
        counts: (173, 176),
    },
    Case {
        title: "a watch from the revision that was read reports it",
        protocol: "etcd",
        settings: &[BETWEEN],
        bounds: a_drop,
        laws: SETTLED,
        finds: Finds::Nothing,
        counts: (209, 217),
    },
    Case {
        title: "a queue of leases is safe from one fault",
        protocol: "etcd",
        settings: &[],
        bounds: one_fault,
        laws: SAFE,
        finds: Finds::Nothing,
        counts: (4_184, 4_615),
    },
    Case {
        title: "and from any order of events in which two timers end, as keys in etcd",
        protocol: "etcd",
        settings: &[],
        bounds: || Bounds::asynchronous(2),
        laws: &lock::LAWS,
        finds: Finds::Nothing,
        counts: (11_586, 28_286),
    },
    Case {
        title: "a lease ends with its owner: the order is settled whichever worker crashes, and whenever",
        protocol: "etcd",
        settings: &[],
        bounds: a_worker_crashes,
        laws: SETTLED,
        finds: Finds::Nothing,
        counts: (585, 821),
    },
];
