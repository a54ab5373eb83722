//! The locks in ZooKeeper: a node, and a queue of nodes.

use faultline_arenas::lock;
use faultline_engine::explore::{Bounds, Fault, Faults};

use super::{Case, Finds, ONCE, ONE_HOLDER, SAFE, SETTLED, a_worker_crashes};

fn a_drop() -> Bounds {
    Bounds { faults: Faults::NONE.with(Fault::Drop, 1), ..Bounds::timed(1) }
}

pub const CASES: &[Case] = &[
    Case {
        title: "an ephemeral node without its zxid charges twice after one pause",
        protocol: "zookeeper-ephemeral",
        settings: &[("fencing", "off")],
        bounds: || Bounds::timed(1),
        laws: ONCE,
        finds: Finds::ARunWith(1),
        counts: (6_772, 7_346),
    },
    Case {
        title: "deleting a node by its name can delete another's",
        protocol: "zookeeper-ephemeral",
        settings: &[("delete", "any-owner")],
        bounds: || Bounds::timed(1),
        laws: ONE_HOLDER,
        finds: Finds::ARunWith(1),
        counts: (7_499, 8_093),
    },
    Case {
        title: "an ephemeral node is safe from any one fault",
        protocol: "zookeeper-ephemeral",
        settings: &[],
        bounds: || Bounds::timed(1),
        laws: SAFE,
        finds: Finds::Nothing,
        counts: (25_202, 27_307),
    },
    Case {
        title: "and from any order of events in which two timers end, as a node",
        protocol: "zookeeper-ephemeral",
        settings: &[],
        bounds: || Bounds::asynchronous(2),
        laws: &lock::LAWS,
        finds: Finds::Nothing,
        counts: (5_643, 12_525),
    },
    Case {
        title: "an ephemeral node goes with its owner: the order is settled whichever worker crashes, and whenever",
        protocol: "zookeeper-ephemeral",
        settings: &[],
        bounds: a_worker_crashes,
        laws: SETTLED,
        finds: Finds::Nothing,
        counts: (738, 1_017),
    },
    Case {
        title: "a queue without its numbers charges twice after one pause",
        protocol: "zookeeper-sequential",
        settings: &[("fencing", "off")],
        bounds: || Bounds::timed(1),
        laws: ONCE,
        finds: Finds::ARunWith(1),
        counts: (9_875, 10_654),
    },
    Case {
        title: "without a mark, a lost reply loses the node, and its owner waits for itself",
        protocol: "zookeeper-sequential",
        settings: &[("guid", "off")],
        bounds: a_drop,
        laws: SETTLED,
        finds: Finds::ARunWith(1),
        counts: (242, 243),
    },
    Case {
        title: "with a mark it is found again",
        protocol: "zookeeper-sequential",
        settings: &[],
        bounds: a_drop,
        laws: SETTLED,
        finds: Finds::Nothing,
        counts: (353, 360),
    },
    Case {
        title: "a queue is safe from any one fault",
        protocol: "zookeeper-sequential",
        settings: &[],
        bounds: || Bounds::timed(1),
        laws: SAFE,
        finds: Finds::Nothing,
        counts: (21_705, 23_608),
    },
    Case {
        title: "and from any order of events in which two timers end, as a queue",
        protocol: "zookeeper-sequential",
        settings: &[],
        bounds: || Bounds::asynchronous(2),
        laws: &lock::LAWS,
        finds: Finds::Nothing,
        counts: (25_224, 60_038),
    },
    Case {
        title: "the herd is slower, and no less safe",
        protocol: "zookeeper-sequential",
        settings: &[("watch", "parent")],
        bounds: || Bounds::timed(1),
        laws: SAFE,
        finds: Finds::Nothing,
        counts: (21_150, 23_067),
    },
    Case {
        title: "a queue moves up when its head crashes: the order is settled whichever worker crashes, and whenever",
        protocol: "zookeeper-sequential",
        settings: &[],
        bounds: a_worker_crashes,
        laws: SETTLED,
        finds: Finds::Nothing,
        counts: (671, 943),
    },
];
