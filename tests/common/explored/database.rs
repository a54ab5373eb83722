//! The locks in a database: a row, a row lock, and a version.

use faultline_arenas::ledger::Law;
use faultline_arenas::lock;
use faultline_engine::explore::{Bounds, Fault, Faults};
use faultline_kernel::NodeId;

use super::{Case, Finds, ONCE, ONE_HOLDER, SAFE, SETTLED, a_worker_crashes};

/// The laws for a lock that keeps nobody out.
const MONEY: &[Law] = &[
    Law::AN_ORDER_IS_CHARGED_ONCE,
    Law::MONEY_IS_CONSERVED,
    Law::NO_ACCOUNT_IS_OVERDRAWN,
    Law::AN_ACKNOWLEDGED_PAYMENT_SURVIVES,
];

/// One worker pauses, for a while or for ever.
fn a_worker_pauses() -> Bounds {
    let victims = Some(vec![NodeId(1), NodeId(2)]);
    let faults = Faults::NONE.with(Fault::Pause, 1);
    Bounds { victims, faults, ..Bounds::timed(1) }
}

fn a_message_is_lost() -> Bounds {
    Bounds { faults: Faults::NONE.with(Fault::Drop, 1), ..Bounds::timed(1) }
}

fn the_database_crashes() -> Bounds {
    let faults = Faults::NONE.with(Fault::Crash, 1).with(Fault::Drop, 1);
    Bounds { victims: Some(vec![NodeId(3)]), faults, ..Bounds::timed(2) }
}

pub const CASES: &[Case] = &[
    Case {
        title: "without a primary key every INSERT succeeds",
        protocol: "row",
        settings: &[("unique-key", "off")],
        bounds: || Bounds::timed(1),
        laws: ONCE,
        finds: Finds::ARunWith(1),
        counts: (269, 315),
    },
    Case {
        title: "a row without fencing charges twice after one pause",
        protocol: "row",
        settings: &[("fencing", "off")],
        bounds: || Bounds::timed(1),
        laws: ONCE,
        finds: Finds::ARunWith(1),
        counts: (4_722, 5_234),
    },
    Case {
        title: "a row that is deleted and inserted again restarts at version 1, so its token is no newer",
        protocol: "row",
        settings: &[("take-over", "delete")],
        bounds: || Bounds::timed(1),
        laws: ONCE,
        finds: Finds::ARunWith(1),
        counts: (4_739, 5_253),
    },
    Case {
        title: "a row with conditional updates is safe from any one fault",
        protocol: "row",
        settings: &[],
        bounds: || Bounds::timed(1),
        laws: SAFE,
        finds: Finds::Nothing,
        counts: (17_444, 19_304),
    },
    Case {
        title: "and from any order of events in which three timers end, as a row",
        protocol: "row",
        settings: &[],
        bounds: || Bounds::asynchronous(3),
        laws: &lock::LAWS,
        finds: Finds::Nothing,
        counts: (6_946, 18_127),
    },
    Case {
        title: "a row whose owner crashes stays",
        protocol: "row",
        settings: &[("take-over", "off")],
        bounds: a_worker_crashes,
        laws: SETTLED,
        finds: Finds::ARunWith(1),
        counts: (372, 427),
    },
    Case {
        title: "a row released by its timestamp stays too, if the bank could not be reached",
        protocol: "row",
        settings: &[("take-over", "off"), ("release-by", "timestamp")],
        bounds: a_message_is_lost,
        laws: SETTLED,
        finds: Finds::ARunWith(1),
        counts: (317, 319),
    },
    Case {
        title: "a take-over repairs that, but late",
        protocol: "row",
        settings: &[("release-by", "timestamp")],
        bounds: a_message_is_lost,
        laws: SETTLED,
        finds: Finds::Nothing,
        counts: (284, 288),
    },
    Case {
        title: "released by its owner, nothing needs repair: settled whichever message is lost",
        protocol: "row",
        settings: &[],
        bounds: a_message_is_lost,
        laws: SETTLED,
        finds: Finds::Nothing,
        counts: (160, 164),
    },
    Case {
        title: "with a conditional UPDATE the order is settled whichever worker crashes, and whenever",
        protocol: "row",
        settings: &[],
        bounds: a_worker_crashes,
        laws: SETTLED,
        finds: Finds::Nothing,
        counts: (931, 1_212),
    },
    Case {
        title: "a watchdog that raises a version stops in the end, so the search is finite",
        protocol: "row",
        settings: &[("watchdog", "on")],
        bounds: || Bounds::timed(1),
        laws: SAFE,
        finds: Finds::Nothing,
        counts: (19_938, 21_910),
    },
    Case {
        title: "a watchdog that raises a version stops when its worker crashes",
        protocol: "row",
        settings: &[("watchdog", "on")],
        bounds: a_worker_crashes,
        laws: SETTLED,
        finds: Finds::Nothing,
        counts: (931, 1_212),
    },
    Case {
        title: "a row lock without a token charges twice after one pause",
        protocol: "pessimistic",
        settings: &[("token", "off")],
        bounds: || Bounds::timed(1),
        laws: ONCE,
        finds: Finds::ARunWith(1),
        counts: (6_648, 7_612),
    },
    Case {
        title: "a version that is rolled back is issued twice",
        protocol: "pessimistic",
        settings: &[("token", "row-version")],
        bounds: || Bounds::timed(1),
        laws: ONCE,
        finds: Finds::ARunWith(1),
        counts: (9_372, 10_627),
    },
    Case {
        title: "a row lock with a number from a sequence is safe from any one fault",
        protocol: "pessimistic",
        settings: &[],
        bounds: || Bounds::timed(1),
        laws: SAFE,
        finds: Finds::Nothing,
        counts: (20_132, 22_471),
    },
    Case {
        title: "and from any order of events in which three timers end, as a row lock",
        protocol: "pessimistic",
        settings: &[],
        bounds: || Bounds::asynchronous(3),
        laws: &lock::LAWS,
        finds: Finds::Nothing,
        counts: (26_248, 75_944),
    },
    Case {
        title: "a server that crashes forgets its row locks, and two workers hold them",
        protocol: "pessimistic",
        settings: &[],
        bounds: the_database_crashes,
        laws: ONE_HOLDER,
        finds: Finds::ARunWith(2),
        counts: (51_785, 55_806),
    },
    Case {
        title: "it does not forget the sequence, so the money is safe",
        protocol: "pessimistic",
        settings: &[],
        bounds: the_database_crashes,
        laws: MONEY,
        finds: Finds::Nothing,
        counts: (61_179, 66_202),
    },
    Case {
        title: "a session that stays open keeps its row locks when its client is gone",
        protocol: "pessimistic",
        settings: &[("idle", "kept")],
        bounds: a_worker_crashes,
        laws: SETTLED,
        finds: Finds::ARunWith(1),
        counts: (539, 737),
    },
    Case {
        title: "a session that is closed when idle lets the order be settled",
        protocol: "pessimistic",
        settings: &[],
        bounds: a_worker_crashes,
        laws: SETTLED,
        finds: Finds::Nothing,
        counts: (856, 1_245),
    },
    Case {
        title: "two rows in opposite order: one pause, and each waits for the other",
        protocol: "pessimistic",
        settings: &[("lock-order", "opposite"), ("detection", "off"), ("lock-timeout", "600s")],
        bounds: a_worker_pauses,
        laws: SETTLED,
        finds: Finds::ARunWith(1),
        counts: (103, 104),
    },
    Case {
        title: "deadlock detection ends that",
        protocol: "pessimistic",
        settings: &[("lock-order", "opposite"), ("lock-timeout", "600s")],
        bounds: a_worker_pauses,
        laws: SETTLED,
        finds: Finds::Nothing,
        counts: (2_751, 2_972),
    },
    Case {
        title: "locking in one order prevents it",
        protocol: "pessimistic",
        settings: &[("detection", "off"), ("lock-timeout", "600s")],
        bounds: a_worker_pauses,
        laws: SETTLED,
        finds: Finds::Nothing,
        counts: (2_641, 2_856),
    },
    Case {
        title: "a write that ignores the version is a lost update",
        protocol: "optimistic",
        settings: &[("check", "off")],
        bounds: || Bounds::timed(1),
        laws: ONCE,
        finds: Finds::ARunWith(1),
        counts: (968, 1_082),
    },
    Case {
        title: "a version that is checked keeps the money safe from any one fault",
        protocol: "optimistic",
        settings: &[],
        bounds: || Bounds::timed(1),
        laws: MONEY,
        finds: Finds::Nothing,
        counts: (7_126, 8_057),
    },
    Case {
        title: "and from any order of events in which three timers end, as a version",
        protocol: "optimistic",
        settings: &[],
        bounds: || Bounds::asynchronous(3),
        laws: &lock::LAWS,
        finds: Finds::Nothing,
        counts: (7_216, 18_380),
    },
    Case {
        title: "a version keeps nobody out",
        protocol: "optimistic",
        settings: &[],
        bounds: || Bounds::timed(1),
        laws: ONE_HOLDER,
        finds: Finds::ARunWith(1),
        counts: (69, 89),
    },
];
