//! A batch of top-ups, worked off by a pool.

use faultline_arenas::ledger::Law;
use faultline_arenas::queue::LAWS;
use faultline_engine::explore::{Bounds, Fault, Faults};
use faultline_kernel::NodeId;

use super::{Case, Finds};

const ONCE: &[Law] = &[Law::A_TOP_UP_IS_CREDITED_ONCE];
const LOST: &[Law] = &[Law::NO_TOP_UP_IS_LOST];
const SETTLED: &[Law] = &[Law::EVERY_TOP_UP_IS_SETTLED];
const SAFE: &[Law] = &[Law::A_TOP_UP_IS_CREDITED_ONCE, Law::NO_TOP_UP_IS_LOST];

/// One of the first two workers suffers this.
fn a_worker(fault: Fault) -> Bounds {
    of_workers(1, fault)
}

/// Of the first two workers.
fn of_workers(times: u8, fault: Fault) -> Bounds {
    let workers = Some(vec![NodeId(2), NodeId(3)]);
    Bounds { victims: workers, faults: Faults::NONE.with(fault, times), ..Bounds::timed(times) }
}

fn two_crashes() -> Bounds {
    of_workers(2, Fault::Crash)
}

pub const CASES: &[Case] = &[
    Case {
        title: "a popped task dies with its worker",
        protocol: "redis-list",
        settings: &[],
        bounds: || a_worker(Fault::Crash),
        laws: LOST,
        finds: Finds::ARunWith(1),
        counts: (8, 9),
    },
    Case {
        title: "but with a key none is credited twice, whatever the fault",
        protocol: "redis-list",
        settings: &[],
        bounds: || Bounds::timed(1),
        laws: ONCE,
        finds: Finds::Nothing,
        counts: (8_292, 9_123),
    },
    Case {
        title: "a slow worker is taken for dead, and its top-up credited twice",
        protocol: "redis-reliable",
        settings: &[("effect", "unkeyed")],
        bounds: || a_worker(Fault::Pause),
        laws: ONCE,
        finds: Finds::ARunWith(1),
        counts: (3_530, 3_638),
    },
    Case {
        title: "a reliable queue with a keyed effect loses and doubles nothing",
        protocol: "redis-reliable",
        settings: &[("top-ups", "2")],
        bounds: || Bounds::timed(1),
        laws: SAFE,
        finds: Finds::Nothing,
        counts: (22_795, 24_395),
    },
    Case {
        title: "and credits everything in the end if a worker dies",
        protocol: "redis-reliable",
        settings: &[],
        bounds: || a_worker(Fault::Crash),
        laws: &LAWS,
        finds: Finds::Nothing,
        counts: (6_267, 6_540),
    },
    Case {
        title: "an account that is credited outside the job’s transaction is credited again",
        protocol: "jobs-table",
        settings: &[("effect", "outside-transaction")],
        bounds: || a_worker(Fault::Crash),
        laws: ONCE,
        finds: Finds::ARunWith(1),
        counts: (6_772, 7_007),
    },
    Case {
        title: "in one transaction nothing is lost or doubled",
        protocol: "jobs-table",
        settings: &[("top-ups", "1")],
        bounds: || Bounds::timed(1),
        laws: SAFE,
        finds: Finds::Nothing,
        counts: (47_995, 53_012),
    },
    Case {
        title: "a worker whose claim is over credits all the same",
        protocol: "claimed-jobs",
        settings: &[("end", "unconditional")],
        bounds: || a_worker(Fault::Pause),
        laws: ONCE,
        finds: Finds::ARunWith(1),
        counts: (1_461, 1_549),
    },
    Case {
        title: "one whose clock is ahead takes over what another is working on",
        protocol: "claimed-jobs",
        settings: &[("end", "unconditional"), ("clock", "worker")],
        bounds: || a_worker(Fault::Jump),
        laws: ONCE,
        finds: Finds::ARunWith(1),
        counts: (23, 24),
    },
    Case {
        title: "but not if the database reads its own clock",
        protocol: "claimed-jobs",
        settings: &[("end", "unconditional")],
        bounds: || a_worker(Fault::Jump),
        laws: ONCE,
        finds: Finds::Nothing,
        counts: (369, 396),
    },
    Case {
        title: "a job that takes longer than its claim is credited twice without any fault",
        protocol: "claimed-jobs",
        settings: &[("end", "unconditional"), ("heartbeat", "off"), ("work", "40s")],
        bounds: || Bounds::timed(0),
        laws: ONCE,
        finds: Finds::ARunWith(0),
        counts: (52, 53),
    },
    Case {
        title: "a worker that checks its claim loses and doubles nothing, whatever the clocks",
        protocol: "claimed-jobs",
        settings: &[("clock", "worker"), ("top-ups", "1")],
        bounds: || Bounds::timed(1).with(Fault::Jump, 1),
        laws: SAFE,
        finds: Finds::Nothing,
        counts: (13_679, 15_426),
    },
    Case {
        title: "an early acknowledgement loses the task of a dead worker",
        protocol: "celery",
        settings: &[("acknowledge", "early")],
        bounds: || a_worker(Fault::Crash),
        laws: LOST,
        finds: Finds::ARunWith(1),
        counts: (351, 356),
    },
    Case {
        title: "a late one still loses the task of a worker that dies before it reads it",
        protocol: "celery",
        settings: &[("top-ups", "1")],
        bounds: || a_worker(Fault::Crash),
        laws: LOST,
        finds: Finds::ARunWith(1),
        counts: (615, 641),
    },
    Case {
        title: "a late one with a keyed effect doubles nothing",
        protocol: "celery",
        settings: &[("top-ups", "1")],
        bounds: || Bounds::timed(1),
        laws: ONCE,
        finds: Finds::Nothing,
        counts: (90_452, 98_871),
    },
    Case {
        title: "a worker that has lost its lock credits all the same",
        protocol: "bullmq",
        settings: &[("effect", "unkeyed")],
        bounds: || a_worker(Fault::Pause),
        laws: ONCE,
        finds: Finds::ARunWith(1),
        counts: (410, 424),
    },
    Case {
        title: "which the bank notices by its key",
        protocol: "bullmq",
        settings: &[("top-ups", "2")],
        bounds: || Bounds::timed(1),
        laws: SAFE,
        finds: Finds::Nothing,
        counts: (15_112, 16_316),
    },
    Case {
        title: "a job that stalls twice is given up",
        protocol: "bullmq",
        settings: &[("top-ups", "1"), ("workers", "3")],
        bounds: two_crashes,
        laws: SETTLED,
        finds: Finds::ARunWith(2),
        counts: (730, 762),
    },
    Case {
        title: "unless two stalls are forgiven",
        protocol: "bullmq",
        settings: &[("top-ups", "1"), ("workers", "3"), ("max-stalled", "2")],
        bounds: two_crashes,
        laws: SETTLED,
        finds: Finds::Nothing,
        counts: (22_166, 24_430),
    },
    Case {
        title: "a stolen task is neither lost nor done twice",
        protocol: "sharing",
        settings: &[("share", "steal"), ("slower", "10")],
        bounds: || a_worker(Fault::Crash),
        laws: SAFE,
        finds: Finds::Nothing,
        counts: (8_885, 9_095),
    },
    Case {
        title: "a batch that outlasts the poll interval is credited twice",
        protocol: "kafka",
        settings: &[("effect", "unkeyed"), ("poll-interval", "60s"), ("slower", "30")],
        bounds: || Bounds::timed(0),
        laws: ONCE,
        finds: Finds::ARunWith(0),
        counts: (37, 38),
    },
    Case {
        title: "one record a poll comes in time",
        protocol: "kafka",
        settings: &[
            ("effect", "unkeyed"),
            ("poll-interval", "60s"),
            ("slower", "30"),
            ("batch", "1"),
        ],
        bounds: || Bounds::timed(0),
        laws: &LAWS,
        finds: Finds::Nothing,
        counts: (53, 54),
    },
    Case {
        title: "but a crash repeats that record",
        protocol: "kafka",
        settings: &[("effect", "unkeyed"), ("batch", "1")],
        bounds: || a_worker(Fault::Crash),
        laws: ONCE,
        finds: Finds::ARunWith(1),
        counts: (2_183, 2_275),
    },
    Case {
        title: "a crash repeats a batch, however long the poll interval",
        protocol: "kafka",
        settings: &[("effect", "unkeyed"), ("poll-interval", "600s")],
        bounds: || a_worker(Fault::Crash),
        laws: ONCE,
        finds: Finds::ARunWith(1),
        counts: (1_464, 1_540),
    },
    Case {
        title: "an offset that is committed before the work loses top-ups",
        protocol: "kafka",
        settings: &[("commit", "before-work")],
        bounds: || a_worker(Fault::Crash),
        laws: LOST,
        finds: Finds::ARunWith(1),
        counts: (1_440, 1_514),
    },
    Case {
        title: "so does an automatic commit during the work",
        protocol: "kafka",
        settings: &[("commit", "auto"), ("work", "3s")],
        bounds: || a_worker(Fault::Crash),
        laws: LOST,
        finds: Finds::ARunWith(1),
        counts: (1_775, 1_875),
    },
    Case {
        title: "a commit after the work, with a key, loses and doubles nothing",
        protocol: "kafka",
        settings: &[],
        bounds: || Bounds::timed(1),
        laws: SAFE,
        finds: Finds::Nothing,
        counts: (398_766, 408_296),
    },
    Case {
        title: "and the group credits everything although a member dies",
        protocol: "kafka",
        settings: &[],
        bounds: || a_worker(Fault::Crash),
        laws: &LAWS,
        finds: Finds::Nothing,
        counts: (2_864, 3_103),
    },
];
