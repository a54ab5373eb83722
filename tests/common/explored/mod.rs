//! What exhaustive searches find out about every protocol: each mistake breaks a law, and its cure does
//! not.

pub mod agree;
pub mod cache;
pub mod checkout;
pub mod commit;
pub mod database;
pub mod deadlock;
pub mod etcd;
pub mod files;
pub mod peers;
pub mod queue;
pub mod redis;
pub mod redisson;
pub mod wallet;
pub mod zookeeper;

use faultline_arenas::ledger::{Law, Verdict};
use faultline_checker as checker;
use faultline_engine::catalog::Setup;
use faultline_engine::explain::minimise::minimise;
use faultline_engine::explore::{
    Answer, Bounds, Fault, Faults, Outcome, Question, SearchOptions, at_the_start, explore,
    explore_with,
};
use faultline_engine::script::{Script, judge};
use faultline_kernel::NodeId;

use super::setup;

pub fn cases() -> impl Iterator<Item = &'static Case> {
    let all = [
        redis::CASES,
        redisson::CASES,
        files::CASES,
        database::CASES,
        zookeeper::CASES,
        deadlock::CASES,
        etcd::CASES,
        peers::CASES,
        commit::CASES,
        queue::CASES,
        agree::CASES,
        cache::CASES,
        wallet::CASES,
        checkout::CASES,
    ];
    all.into_iter().flatten()
}

/// A question, its answer, and the exact size of the search.
pub struct Case {
    pub title: &'static str,
    pub protocol: &'static str,
    pub settings: &'static [(&'static str, &'static str)],
    pub bounds: fn() -> Bounds,
    pub laws: &'static [Law],
    pub finds: Finds,
    /// States that were searched, and computed ones. In a timed search they depend on hashes, and so on the names of the
    /// messages' types, but not on the platform.
    pub counts: (u64, u64),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Finds {
    /// The search is complete, and every law holds.
    Nothing,
    /// The fewest faults that break a law.
    ARunWith(u8),
}

const ONCE: &[Law] = &[Law::AN_ORDER_IS_CHARGED_ONCE];
const ONE_HOLDER: &[Law] = &[Law::AT_MOST_ONE_HOLDER];
const SETTLED: &[Law] = &[Law::EVERY_ORDER_IS_SETTLED];
/// What a lock is for, and what money must not do: all but that everything is settled in the end,
/// which no lock can promise while the bank is away.
const SAFE: &[Law] = &[
    Law::AN_ORDER_IS_CHARGED_ONCE,
    Law::AT_MOST_ONE_HOLDER,
    Law::MONEY_IS_CONSERVED,
    Law::NO_ACCOUNT_IS_OVERDRAWN,
    Law::AN_ACKNOWLEDGED_PAYMENT_SURVIVES,
];

/// One worker crashes, and may restart.
fn a_worker_crashes() -> Bounds {
    let workers = Some(vec![NodeId(1), NodeId(2)]);
    let faults = Faults::NONE.with(Fault::Crash, 1);
    Bounds { victims: workers, faults, ..Bounds::timed(1) }
}

/// Faults of one node, and messages lost on any link.
fn of_node(node: u8, faults: Faults) -> Bounds {
    Bounds { victims: Some(vec![NodeId(node)]), faults, ..Bounds::timed(faults.total()) }
}

fn ask(case: &Case) -> Answer {
    let setup = setup(case.protocol, case.settings, 1);
    let bounds = (case.bounds)();
    let from = at_the_start(&setup, bounds.way);
    let laws = case.laws.to_vec();
    let bounds = Bounds { within: Bounds::outlasting(from.setup()), ..bounds };
    let question =
        Question { bounds, laws, limits: checker::Bounds::NONE, threads: 1, sleep_sets: false };
    let mut search = explore(&from, &question);
    while search.go_on() {}
    let answer = search.answer();
    if let Outcome::Broken(found) = &answer.outcome {
        let script = found.script(&from, case.title).expect("what was found can be played");
        breaks(&script, &found.laws);
        let law = found.laws[0];
        let small = minimise(&script, law).expect("it breaks the law").script;
        breaks(&small, &[law]);
    }
    answer
}

/// The printed script, played alone, must break these laws and meet its expectations.
fn breaks(script: &Script, laws: &[Law]) {
    let script = Script::parse(&script.to_string()).expect("a script is what it prints");
    let performance = script.play();
    assert!(performance.error.is_none() && performance.unmet.is_empty(), "{script}");
    for law in laws {
        let report = judge(&performance.timeline).into_iter().find(|report| report.law == *law);
        let verdict = report.map(|report| report.verdict);
        assert_eq!(verdict, Some(Verdict::Broken), "{law:?} in\n{script}");
    }
}

/// Lists the laws that the first bad run breaks. If there is none, every run was followed to its end.
pub fn broken_if_faults_end(setup: &Setup, bounds: Bounds) -> Vec<Law> {
    let from = at_the_start(setup, bounds.way);
    let bounds = Bounds { within: Bounds::outlasting(setup), ..bounds };
    let question = Question::new(bounds, from.world().laws());
    let mut search = explore_with(&from, &question, SearchOptions::FAULTS_END).raising_limits();
    while search.go_on() {}
    match search.answer().outcome {
        Outcome::Broken(found) => found.laws,
        outcome => {
            assert_eq!((outcome, search.cut_off().runs()), (Outcome::Holds, 0));
            Vec::new()
        }
    }
}

/// What the search finds instead.
pub fn difference(case: &Case) -> Option<String> {
    let answer = ask(case);
    let finds = match &answer.outcome {
        Outcome::Holds => Finds::Nothing,
        Outcome::Broken(found) => Finds::ARunWith(found.faults.total()),
        Outcome::Unfinished(why) => panic!("{}: {why:?}", case.title),
    };
    let statistics = answer.progress.statistics;
    let counts = (statistics.distinct, statistics.generated);
    let differs = (finds, counts) != (case.finds, case.counts);
    differs.then(|| format!("{}: {finds:?}, {counts:?}", case.title))
}
