//! Why? names the mistake that a run shows and a replay confirms, and guesses none.

mod built_in;
mod declarations;
mod dragged;

use faultline_engine::words::Lang;
use faultline_engine::{Script, Timeline};
use faultline_lessons::scripts;

use crate::explanation::Explanation;

fn explained(run: &Timeline, lang: Lang) -> Explanation {
    Explanation::of_law(run, run.headline_law().expect("a law is broken").0, lang).unwrap()
}

fn played(script: &str) -> Timeline {
    Script::parse(script).expect("a script").play().timeline
}

fn built_in(id: &str) -> Timeline {
    played(scripts::find(id).expect("a built-in script").text)
}

/// Lists the settings that are blamed for a run's verdict, or the name of what no switch makes.
fn blamed(run: &Timeline) -> Vec<String> {
    let culprits = explained(run, Lang::En).culprits.into_iter();
    culprits
        .map(|culprit| culprit.setting(run).map_or(culprit.name, |set| set.to_string()))
        .collect()
}

const REDIS: &str = "run lock/redis\nset fencing off\nset ask-again 25s";
const PAUSED: &str =
    "at 0s submit order 42\nwhen worker-a acquires pause worker-a 40s\nplay until quiet";

#[test]
fn an_expired_lock_is_blamed_on_the_charge_that_nothing_fences() {
    let run = built_in("the-lock-that-expired");
    let english = explained(&run, Lang::En);
    assert_eq!(english.headline, "The bank accepts a charge from a worker whose lock has expired.");
    assert_eq!(
        english.culprit_lines(&run, Lang::En),
        [
            "The mistake: stale lock holder (set fencing off)",
            "Its line: `bank.charge(order, key=uuid4(),`"
        ]
    );
    assert!(english.messages.len() <= 7, "{:?}", english.messages);
}

#[test]
fn a_mistake_that_is_on_but_plays_no_part_is_not_blamed() {
    for innocent in ["acquire setnx-then-expire", "release delete"] {
        assert_eq!(blamed(&played(&format!("{REDIS}\nset {innocent}\n{PAUSED}"))), ["fencing off"]);
    }
}

#[test]
fn a_correction_that_only_hides_the_mistake_is_passed_over() {
    // Fencing would stop the second charge, but two workers would still hold the lock.
    assert_eq!(blamed(&built_in("whose-lock-did-you-delete")), ["release delete"]);
}

#[test]
fn a_mistake_is_guilty_although_its_correction_leaves_the_banks_waiting() {
    let run = played(
        "run commit/two-phase\nset in-doubt decide-alone\nat 0s submit transfer 7\n\
         play 5 steps\ncrash transfers sending 1\nplay until quiet",
    );
    assert_eq!(blamed(&run), ["in-doubt decide-alone"]);
}

#[test]
fn a_limit_is_named_only_if_the_run_shows_it() {
    assert_eq!(blamed(&built_in("in-doubt-for-ever")), ["blocking"]);
    let no_vote = played(
        "run commit/two-phase\nat 0s crash transfers\nat 0s submit transfer 7\nplay until quiet",
    );
    assert_eq!(blamed(&no_vote), ["single point of failure"]);
}

#[test]
fn only_what_a_correct_design_has_is_called_its_limit() {
    let known_as = |run: Timeline| explained(&run, Lang::En).culprits[0].known_as(Lang::En);
    assert_eq!(known_as(built_in("in-doubt-for-ever")), "A limit of this design: blocking");
    assert_eq!(known_as(built_in("double-spend")), "The mistake: check-then-act race");
    for (protocol, server, request, end) in [
        ("lock/etcd", "etcd", "order 42", "600s"),
        ("lock/zookeeper-sequential", "zookeeper", "order 42", "600s"),
        ("lock/redis-failover", "monitor", "order 42", "600s"),
        ("queue/kafka", "kafka", "top-ups", "until quiet"),
    ] {
        let run = played(&format!(
            "run {protocol}\nat 0s crash {server}\nat 0s submit {request}\nplay {end}"
        ));
        assert_eq!(known_as(run), "Solved in practice, but not modelled: single point of failure");
    }
}

#[test]
fn without_blame_the_headline_states_only_fault_and_damage() {
    let run = built_in("where-was-i");
    let explanation = Explanation::without_blame(&run, run.broken()[0].0, Lang::En).unwrap();
    assert!(!explanation.has_cause && explanation.culprits.is_empty());
    assert_eq!(
        explanation.headline,
        "replica-a crashes, and restarts 1 s later. The result: confirmed deposit lost."
    );
}

#[test]
fn a_fault_that_was_not_needed_is_not_blamed() {
    let run = played(
        "run wallet/check-then-debit\nat 0s submit payment 1\nat 200ms submit payment 2\nat 1s pause app-b 100ms\nplay until quiet\n",
    );
    let sentences = explained(&run, Lang::En).sentences;
    let excused = "app-b is paused for 100 ms. It goes wrong without this, too.";
    assert!(sentences.iter().any(|sentence| sentence.text == excused), "{sentences:?}");
}

#[test]
fn a_transfer_that_one_bank_repeats_is_not_done_twice() {
    let run = played(
        "run commit/debit-credit\nat 0s submit transfer 7\nplay 4 steps\ndrop transfers -> bank-south\nplay until quiet",
    );
    let why =
        Explanation::of_law(&run, faultline_arenas::ledger::Law::A_TRANSFER_HAPPENS_ONCE, Lang::En)
            .unwrap();
    assert!(why.sentences.last().unwrap().text.ends_with("booked twice by a bank."));
    assert_eq!(run.world().books().drift().to_string(), "-100.00");
}

#[test]
fn a_lease_that_expires_around_a_transaction_is_not_an_early_unlock() {
    let run = played(
        "run wallet/unlock-after-commit\nat 0s submit payment 1\nat 300ms submit payment 2\nplay 11 steps\npause app-a 40s\nplay until quiet",
    );
    assert_eq!(blamed(&run), ["stale lock holder"]);
}
