//! Searches worlds: the runs found can be played, and nothing is missed.

use crate::common::explored::{self, Case, cases, difference};
use crate::common::setup;
use faultline_arenas::ledger::Law;
use faultline_arenas::{agree, lock};
use faultline_checker::{self as checker, Why};
use faultline_engine::explore::{
    Answer, Bounds, Fault, Faults, Outcome, Question, Team, Way, after_script, at_the_start,
    explore,
};
use faultline_engine::script::Script;
use faultline_engine::{Move, Until};
use faultline_kernel::{NodeId, Seed, Span};

/// Every mistake is found, and every cure is searched through: a test for each file of cases, as that takes a
/// while.
mod all_of {
    use super::{difference, explored};

    macro_rules! all_of {
        ($($file:ident)*) => {$(
            #[test]
            #[ignore = "thorough"]
            fn $file() {
                let differences: Vec<String> =
                    explored::$file::CASES.iter().filter_map(difference).collect();
                assert!(differences.is_empty(), "{differences:#?}");
            }
        )*};
    }

    all_of!(agree cache checkout commit database deadlock etcd files peers queue redis redisson wallet zookeeper);
}

/// The quick tier's share of [`all_of`]: a mistake is found, and its cure is exhausted.
mod one_of {
    use super::{Case, difference, explored};

    fn search(cases: &[Case], titles: [&str; 2]) {
        for title in titles {
            let case = cases.iter().find(|case| case.title == title).expect(title);
            assert_eq!(difference(case), None);
        }
    }

    #[test]
    fn fencing_cures_the_redis_lock() {
        let mistake = "without fencing one pause charges twice";
        search(explored::redis::CASES, [mistake, "a fencing token does, with a watchdog too"]);
    }

    #[test]
    fn serializable_cures_the_wallet() {
        let mistake = "two servers that check the same balance overdraw it, without any fault";
        search(explored::wallet::CASES, [mistake, "serializable ends one of them"]);
    }

    #[test]
    fn a_decision_on_disk_cures_two_phase_commit() {
        let mistake = "a decision that is told before it is on disk is forgotten in a crash";
        search(explored::commit::CASES, [mistake, "one that is on disk first survives the same"]);
    }
}

/// Sleep sets skip orders of events, but no state and no verdict.
#[test]
#[ignore = "thorough"]
fn sleep_sets_come_to_the_same_in_fewer_steps() {
    let without_time = |case: &&Case| {
        matches!((case.bounds)().way, Way::Asynchronous { .. }) && case.counts.0 < 20_000
    };
    let mut searched = 0;
    for case in cases().filter(without_time) {
        let from = at_the_start(&setup(case.protocol, case.settings, 1), (case.bounds)().way);
        let [all, fewer] = [false, true].map(|sleep_sets| {
            let question = Question {
                bounds: (case.bounds)(),
                laws: case.laws.to_vec(),
                limits: checker::Bounds::NONE,
                threads: 1,
                sleep_sets,
            };
            let mut search = explore(&from, &question);
            while search.go_on() {}
            search.answer()
        });
        let (most, least) = (all.progress.statistics, fewer.progress.statistics);
        assert!(least.generated < most.generated, "{}", case.title);
        match (all.outcome, fewer.outcome) {
            (Outcome::Holds, Outcome::Holds) => {
                assert_eq!((least.distinct, least.depth), (most.distinct, most.depth));
            }
            (Outcome::Broken(one), Outcome::Broken(other)) => {
                assert_eq!((one.laws, one.steps.len()), (other.laws, other.steps.len()));
            }
            (one, other) => panic!("{}: {one:?}, {other:?}", case.title),
        }
        searched += 1;
    }
    assert!(searched > 4, "only {searched} searches without time");
}

/// Even with several faults, a search that is told no law distinguishes the lock from its mistakes:
/// what must happen in the end is not asked once no worker is left.
#[test]
fn what_must_happen_in_the_end_is_asked_for_while_a_worker_is_left() {
    for (acquire, holds) in [("set-nx-px", true), ("setnx-then-expire", false)] {
        let bounds = Bounds::timed(2).with(Fault::Pause, 0).with(Fault::Cut, 0);
        let from = at_the_start(&setup("redis", &[("acquire", acquire)], 1), bounds.way);
        let question = Question {
            bounds,
            laws: lock::LAWS.to_vec(),
            limits: checker::Bounds { states: 40_000, ..checker::Bounds::NONE },
            threads: 1,
            sleep_sets: false,
        };
        let team = Team::of(&from);
        let all = vec![NodeId(1), NodeId(2)];
        assert_eq!(team, Team { members: all.clone(), enough: 1 });
        let questions = question.in_turn(&team);
        let [never, in_the_end] = &questions[..] else { panic!("{questions:?}") };
        assert_eq!(in_the_end.laws, [Law::EVERY_ORDER_IS_SETTLED]);
        assert_eq!(
            (never.laws.len(), &never.bounds),
            (5, &Bounds::timed(2).with(Fault::Pause, 0).with(Fault::Cut, 0))
        );
        let of_messages = [Fault::Drop, Fault::Duplicate, Fault::Delay];
        let faults = Faults::NONE.with(Fault::Crash, 1);
        let faults = of_messages.into_iter().fold(faults, |sum, fault| sum.with(fault, 2));
        assert_eq!((in_the_end.bounds.faults, &in_the_end.bounds.victims), (faults, &Some(all)));
        let mut search = explore(&from, in_the_end);
        while search.go_on() {}
        assert_eq!(search.answer().outcome == Outcome::Holds, holds, "{acquire}");
    }
}

/// Broken if one question found a breach, else unfinished if one is.
#[test]
fn questions_that_are_asked_in_turn_have_one_answer() {
    let from = at_the_start(&setup("redis", &[], 1), Way::Timed { faults: 1 });
    let answer = |faults, law, states| {
        let question = Question {
            bounds: Bounds::timed(faults),
            laws: vec![law],
            limits: checker::Bounds { states, ..checker::Bounds::NONE },
            threads: 1,
            sleep_sets: false,
        };
        let mut search = explore(&from, &question);
        while search.go_on() {}
        search.answer()
    };
    let holds = answer(0, Law::AN_ORDER_IS_CHARGED_ONCE, u32::MAX);
    let open = answer(0, Law::AN_ORDER_IS_CHARGED_ONCE, 9);
    let broken = answer(1, Law::EVERY_ORDER_IS_SETTLED, u32::MAX);
    assert_eq!(open.outcome, Outcome::Unfinished(Why::States));
    assert!(matches!(broken.outcome, Outcome::Broken(_)));
    let together = |answers: &[&Answer]| {
        Answer::of_all(answers.iter().map(|one| (*one).clone()).collect()).expect("one at least")
    };
    assert_eq!(together(&[&holds, &holds]).outcome, Outcome::Holds);
    for answers in [[&holds, &open], [&open, &holds]] {
        assert_eq!(together(&answers).outcome, open.outcome);
    }
    for first in [&holds, &open] {
        let both = together(&[first, &broken]);
        assert_eq!(both.outcome, broken.outcome);
        assert_eq!(both.progress.faults, 1);
        let [one, other] = [first, &broken].map(|one| one.progress.statistics);
        let statistics = both.progress.statistics;
        assert_eq!(statistics.distinct, one.distinct + other.distinct);
        assert_eq!(statistics.generated, one.generated + other.generated);
        assert_eq!(statistics.depth, one.depth.max(other.depth));
    }
    assert_eq!(Answer::of_all(Vec::new()), None);
}

/// A proof says how often the thing in question has happened, on any number of threads.
#[test]
fn an_answer_counts_what_happened() {
    let from = at_the_start(&setup("paxos", &[], 1), Way::Timed { faults: 1 });
    let happened = |fault, threads| {
        let question = Question {
            bounds: Bounds { faults: Faults::NONE.with(fault, 1), ..Bounds::timed(1) },
            laws: vec![Law::REPLICAS_NEVER_DISAGREE],
            limits: checker::Bounds::NONE,
            threads,
            sleep_sets: false,
        };
        let mut search = explore(&from, &question);
        while search.go_on() {}
        search.answer().happened
    };
    let crashes = happened(Fault::Crash, 1);
    assert_eq!(crashes, happened(Fault::Crash, 2));
    assert!(crashes.restarts > 100);
    assert!(crashes.events.iter().any(|(verb, steps)| verb.name == "proposes" && *steps > 10));
    assert_eq!(happened(Fault::Drop, 1).restarts, 0);
}

/// Searches with fewer faults come first, so without any, nothing is found that needs one.
#[test]
fn what_needs_a_fault_is_not_found_without() {
    let from = at_the_start(&setup("redis", &[("fencing", "off")], 1), Way::Timed { faults: 0 });
    let question = Question {
        bounds: Bounds::timed(0),
        laws: lock::LAWS.to_vec(),
        limits: checker::Bounds::NONE,
        threads: 1,
        sleep_sets: false,
    };
    let mut search = explore(&from, &question);
    while search.go_on() {}
    assert_eq!(search.answer().outcome, Outcome::Holds);
}

/// Without faults there is one run, the director's.
#[test]
fn without_faults_the_search_is_the_ordinary_run() {
    let mut from = at_the_start(&setup("redis", &[], 1), Way::Timed { faults: 0 });
    let asked = from.len();
    let question = Question {
        bounds: Bounds::timed(0),
        laws: lock::LAWS.to_vec(),
        limits: checker::Bounds::NONE,
        threads: 1,
        sleep_sets: false,
    };
    let mut search = explore(&from, &question);
    while search.go_on() {}
    from.make(&Move::Play(Until::Quiet)).expect("the run becomes quiet");
    let statistics = search.progress().statistics;
    assert_eq!(statistics.distinct as usize, from.len() - asked + 1);
    assert_eq!(statistics.generated, statistics.distinct);
}

#[test]
fn a_search_that_gives_up_says_so() {
    let from = at_the_start(&setup("redis", &[], 1), Way::Timed { faults: 1 });
    for (limits, why) in [
        (checker::Bounds { states: 100, ..checker::Bounds::NONE }, Why::States),
        (checker::Bounds { depth: 12, ..checker::Bounds::NONE }, Why::Depth),
        (checker::Bounds { bytes: 10_000, ..checker::Bounds::NONE }, Why::Memory),
    ] {
        let laws = vec![Law::AN_ORDER_IS_CHARGED_ONCE];
        let question =
            Question { bounds: Bounds::timed(1), laws, limits, threads: 1, sleep_sets: false };
        let mut search = explore(&from, &question);
        while search.go_on() {}
        assert_eq!(search.answer().outcome, Outcome::Unfinished(why));
    }
}

/// The search keeps what the script did, and always draws the least value.
#[test]
fn a_search_goes_on_from_a_script() {
    let text = "run lock/redis\nset fencing off\nseed 9\nat 0s submit order 42\n\
                when worker-a acquires pause worker-a\nplay 12s\n";
    let script = Script::parse(text).expect("a script");
    let from = after_script(&script, Way::Timed { faults: 0 }).expect("it can be played");
    assert_eq!((from.setup().seed, from.rules()), (Seed::Least, &[][..]));
    let question = Question {
        bounds: Bounds { faults: Faults::NONE.with(Fault::Crash, 1), ..Bounds::timed(0) },
        laws: vec![Law::AN_ORDER_IS_CHARGED_ONCE],
        limits: checker::Bounds::NONE,
        threads: 1,
        sleep_sets: false,
    };
    let mut search = explore(&from, &question);
    while search.go_on() {}
    let answer = search.answer();
    let Outcome::Broken(found) = answer.outcome else { panic!("the pause is all it takes") };
    assert_eq!(found.faults, Faults::NONE, "that the pause ends costs nothing");
    let script = found.script(&from, "").expect("it can be played");
    assert!(script.to_string().contains("\npause worker-a\n"), "{script}");
    assert!(script.play().unmet.is_empty(), "{script}");
}

/// Found by a search in the correct lock: a late reply was taken for the answer to the next
/// request, and the lease was counted from that request.
#[test]
fn a_late_reply_is_not_taken_for_the_answer_to_a_later_request() {
    let text = "run lock/redis\nseed least\nat 0s submit order 42\nplay until redis grants\n\
                cut redis -> worker-a\nplay until 7s\nheal redis -> worker-a\nplay until 29s\n\
                expect redis grants 1 time\nexpect worker-a acquires 0 times\n";
    let script = Script::parse(text).expect("a script");
    assert_eq!(script.play().unmet, []);
}

/// The same with a replica: after the failed attempt was undone, the old master's late reply was
/// taken for the new master's.
#[test]
fn a_late_reply_of_an_old_master_is_not_taken_for_the_new_ones() {
    let text = "run lock/redis-failover\nseed least\nat 0s submit order 42\n\
                at 6ms pause redis-1 10504500us\nplay until quiet\n\
                expect redis-1 grants 1 time\nexpect at_most_one_holder holds\n";
    let script = Script::parse(text).expect("a script");
    assert_eq!(script.play().unmet, []);
}

/// The same with a lock file.
#[test]
fn a_late_answer_about_a_file_is_not_taken_for_a_later_one() {
    let text = "run lock/file\nseed least\nat 0s submit order 42\n\
                when files grants cut files -> worker-a 34500ms\nplay until quiet\n\
                expect files grants\nexpect at_most_one_holder holds\n";
    let script = Script::parse(text).expect("a script");
    assert_eq!(script.play().unmet, []);
}

/// Found by a search in the correct row lock: a session counted as idle since it first was,
/// whatever it had sent since.
#[test]
fn a_session_is_idle_since_its_last_statement() {
    let text = "run lock/pessimistic\nseed least\nat 0s submit order 42\n\
                when database grants pause worker-a 29997500us\nplay until quiet\n\
                expect at_most_one_holder holds\nexpect worker-a acquires 1 time\n";
    let script = Script::parse(text).expect("a script");
    assert_eq!(script.play().unmet, []);
}

/// This search once had no end: while the bank was down, the watchdog wrote one more version, or
/// file, every ten seconds.
#[test]
fn a_watchdog_that_leaves_traces_lets_go_when_the_work_is_long_done() {
    for lock in ["row", "file"] {
        let text = format!(
            "run lock/{lock}\nset watchdog on\nseed least\nat 0s submit order 42\nat 1s crash bank\n\
             play until 900s\nexpect worker-a acquires 1 time\nexpect worker-a renews 16 times\n\
             expect worker-a releases 0 times\nexpect at_most_one_holder holds\n"
        );
        let script = Script::parse(&text).expect("a script");
        assert_eq!(script.play().unmet, [], "{lock}");
    }
}

/// However short the lease and however long the work.
#[test]
#[ignore = "thorough"]
fn a_watchdog_that_leaves_traces_keeps_the_lock_for_as_long_as_the_work_takes() {
    for (lock, lease) in [("row", "lease"), ("file", "stale-after")] {
        let text = format!(
            "run lock/{lock}\nset watchdog on\nset {lease} 1s\nset work 60s\nset fencing off\nseed least\n\
             at 0s submit order 42\nplay until quiet\nexpect worker-a acquires 1 time\n\
             expect worker-a outlives 0 times\nexpect worker-a loses 0 times\nexpect an_order_is_charged_once holds\n"
        );
        let script = Script::parse(&text).expect("a script");
        assert_eq!(script.play().unmet, [], "{lock}");
    }
}

/// Searches on from where a script ends.
fn outcome_after(text: &str, bounds: Bounds, laws: &[Law]) -> Outcome {
    let script = Script::parse(text).expect("a script");
    let from = after_script(&script, Way::Timed { faults: 1 }).expect("it can be played");
    let within = Bounds::outlasting(&script.setup);
    let question = Question {
        bounds: Bounds { within, ..bounds },
        laws: laws.to_vec(),
        limits: checker::Bounds::NONE,
        threads: 2,
        sleep_sets: false,
    };
    let mut search = explore(&from, &question);
    while search.go_on() {}
    search.answer().outcome
}

/// A search gives every command at once, when nobody leads yet. So it begins after this one.
#[test]
fn raft_hands_leadership_over_safely_under_any_one_fault() {
    let (_, safe) = agree::LAWS.split_last().expect("there are laws");
    for reads in ["read-index", "lease"] {
        let text = format!(
            "run agree/raft\nset transfers 1\nset reads {reads}\nset deposits 1\nseed least\n\
             at 50ms transfer leadership to replica-b\nplay until 50ms\n"
        );
        assert!(matches!(outcome_after(&text, Bounds::timed(1), safe), Outcome::Holds), "{reads}");
    }
}

#[test]
fn raft_takes_in_another_replica_safely_under_any_one_fault() {
    let (_, safe) = agree::LAWS.split_last().expect("there are laws");
    let text = "run agree/raft\nset joins 1\nset replicas 4\nset deposits 1\nseed least\n\
                at 50ms add replica-d\nplay until 50ms\n";
    assert!(matches!(outcome_after(text, Bounds::timed(1), safe), Outcome::Holds));
}

/// It is down from the start. Then any other crash stops the ledger, if it counts.
#[test]
#[ignore = "thorough"]
fn a_replica_that_nobody_can_reach_must_not_count() {
    let outcome = |join| {
        let text = format!(
            "run agree/raft\nset join {join}\nset joins 1\nset replicas 4\nset deposits 1\nseed least\n\
             at 0s crash replica-d\nat 50ms add replica-d\nplay until 360ms\n"
        );
        let victims = Some((1..=4).map(NodeId).collect());
        let faults = Faults::NONE.with(Fault::Crash, 1);
        let bounds = Bounds { victims, faults, ..Bounds::timed(1) };
        outcome_after(&text, bounds, &[Law::EVERY_DEPOSIT_IS_SETTLED])
    };
    assert!(matches!(outcome("at-once"), Outcome::Broken(_)));
    assert!(matches!(outcome("caught-up"), Outcome::Holds));
}

/// They need more faults than a search can try from the start, so it goes on from their middle.
#[test]
#[ignore = "thorough"]
fn the_end_of_a_long_story_is_found_and_its_cure_prevents_it() {
    let figure_8 = "run agree/raft\nset commit older-terms-by-count\nset deposits 1\nseed least\n\
                    at 0s submit deposit 1\n\
                    when replica-a appends drop replica-a -> replica-b\n\
                    when replica-a appends drop replica-a -> replica-c\n\
                    when replica-a appends crash replica-a 1s\n\
                    when replica-b leads drop replica-b -> replica-c\n\
                    when replica-b leads crash replica-b 1500ms\n\
                    at 1620ms cut replica-a -> replica-c\nplay until 1621ms\n";
    let two_majorities = "run agree/raft\nset membership before-own-commit\nset replicas 4\nseed least\n\
                          when replica-a leads cut replica-b -> replica-a\n\
                          when replica-a leaves-out cut replica-a -> replica-c 900ms\n\
                          when replica-a leaves-out cut replica-a -> replica-d 900ms\n\
                          at 600ms submit deposit 2\nplay until 783ms\n";
    let search = |text: &str, fault| {
        let bounds = Bounds { faults: Faults::NONE.with(fault, 1), ..Bounds::timed(1) };
        let bounds = Bounds { victims: Some(vec![NodeId(1)]), ..bounds };
        outcome_after(text, bounds, &[Law::AN_ACKNOWLEDGED_DEPOSIT_SURVIVES])
    };
    assert!(matches!(search(figure_8, Fault::Crash), Outcome::Broken(_)));
    assert!(matches!(search(two_majorities, Fault::Cut), Outcome::Broken(_)));
    let cured = figure_8.replace("older-terms-by-count", "own-term");
    assert!(matches!(search(&cured, Fault::Crash), Outcome::Holds));
}

/// Under two cuts, two leaders of Multi-Paxos raise their ballots for ever, so no state repeats.
#[test]
#[ignore = "thorough"]
fn a_run_without_end_is_cut_off_and_counted() {
    let text = "run agree/multi-paxos\nseed least\nsubmit deposit 1\nsubmit deposit 2\nplay 1 step\n\
                cut replica-a -> replica-b\nplay 20 steps\ncut replica-b -> replica-a\n";
    let from = after_script(&Script::parse(text).expect("a script"), Way::Timed { faults: 0 });
    let bounds = Bounds { within: Span::ZERO, ..Bounds::timed(0) };
    let question = Question::new(bounds, &[Law::REPLICAS_NEVER_DISAGREE]);
    let mut search = explore(&from.expect("it can be played"), &question);
    while search.go_on() {}
    assert_eq!((search.answer().outcome, search.cut_off().endless), (Outcome::Holds, 1));
}

/// Threads take other ways, and a search that frees its tables takes longer. Neither may lose a part of the search.
#[test]
#[ignore = "thorough"]
fn threads_and_little_memory_search_about_the_same_states() {
    let from = at_the_start(&setup("row", &[], 1), Way::Timed { faults: 2 });
    let search = |threads, bytes| {
        let bounds = Bounds::timed(2).with(Fault::Pause, 0).with(Fault::Cut, 0);
        let limits = checker::Bounds { bytes, ..checker::Bounds::NONE };
        let laws = [Law::AN_ORDER_IS_CHARGED_ONCE];
        let answer =
            explore(&from, &Question { threads, limits, ..Question::new(bounds, &laws) }).finish();
        assert_eq!(answer.outcome, Outcome::Holds);
        answer.progress.statistics
    };
    let alone = search(1, u64::MAX);
    for other in [search(3, u64::MAX), search(1, alone.bytes * 3 / 4)] {
        let ratio = other.distinct as f64 / alone.distinct as f64;
        assert!((0.9..1.5).contains(&ratio), "{other:?}, {alone:?}");
    }
}
