//! Each pattern is found in the run that shows it, and none is guessed.

use faultline_engine::words::Lang;
use faultline_engine::{Script, Timeline};
use faultline_lessons::scripts::BUILT_IN;

use crate::explanation::Explanation;

fn explained(run: &Timeline, lang: Lang) -> Explanation {
    Explanation::of_law(run, run.broken()[0].0, lang).expect("a law is broken")
}

fn played(script: &str) -> Timeline {
    Script::parse(script).expect("a script").play().timeline
}

fn built_in(id: &str) -> Timeline {
    played(BUILT_IN.iter().find(|script| script.id == id).expect("a built-in script").text)
}

#[test]
fn an_expired_lock_is_told_by_the_answer_that_became_old() {
    let run = built_in("the-lock-that-expired");
    let [english, chinese] = Lang::ALL.map(|lang| explained(&run, lang));
    assert_eq!(
        english.headline,
        "worker-a acted on the answer “unpaid”, which was 42 s old and no longer true."
    );
    let sentences: Vec<_> = english.sentences.iter().map(|sentence| &sentence.text).collect();
    assert_eq!(
        sentences,
        [
            "worker-a is paused for 40 s.",
            "bank answers worker-a: “unpaid”.",
            "redis deletes the lock of order 42, which nobody has renewed.",
            "Asked by worker-b, bank charges order 42.",
            "Asked by worker-a, bank charges order 42 a second time. The result: order charged twice.",
        ]
    );
    assert!(english.messages.len() <= 7, "{:?}", english.messages);
    assert_eq!((english.steps, english.messages), (chinese.steps, chinese.messages));
}

#[test]
fn each_pattern_names_its_cause() {
    for (id, headline) in [
        (
            "did-the-charge-go-through",
            "The transfer service took silence for failure, but bank-north had acted on its “charge 7-1”.",
        ),
        (
            "the-event-nobody-published",
            "The transfer service crashed before it sent “event 7” to bank-south, and nobody sent it later.",
        ),
        (
            "a-stricter-level-a-new-overdraft",
            "app-b acted on the answer “balance = 100”, which was out of date when database gave it.",
        ),
        ("slow-is-not-dead", "worker-b was given a task that worker-a still had, and both did it."),
        (
            "in-doubt-for-ever",
            "bank-north and bank-south must wait for a decision from the coordinator, which is down.",
        ),
        (
            "the-forgotten-promise",
            "bank-south said “YES” before its write was on disk, and lost that write in a crash.",
        ),
        ("bob-has-spent-it", "bank-south had to undo a credit that had already been spent."),
        (
            "the-try-that-came-late",
            "“Try” reached bank-north after “Cancel”, although it was sent first.",
        ),
        (
            "three-phases-and-a-partition",
            "Two decided differently: the coordinator committed, and bank-south aborted.",
        ),
        (
            "the-balance-from-yesterday",
            "replica-a went on as if it were in charge, after replica-b had taken over.",
        ),
        ("the-row-that-stayed", "The lock at database still belongs to worker-a, which is down."),
        ("each-has-what-the-other-wants", "Deadlock: worker-a and worker-b wait for each other."),
        (
            "the-clock-that-jumped",
            "worker-a took itself for the holder, but its lock was gone from redis-3, and worker-b got it.",
        ),
        (
            "half-a-transfer",
            "The transfer service crashed after sending “debit”, and did the same work again after its restart.",
        ),
        ("review-transactions", "bank-north got the same “Confirm” twice, and acted on both."),
        (
            "the-money-nobody-recorded",
            "replica-a forgot a payment in its crash: it was not on disk.",
        ),
        (
            "the-orphan-in-the-queue",
            "The lock at zookeeper still belongs to worker-a, which does not know that.",
        ),
    ] {
        assert_eq!(explained(&built_in(id), Lang::En).headline, headline, "{id}");
    }
}

#[test]
fn without_a_pattern_the_headline_states_only_fault_and_damage() {
    let explanation = explained(&built_in("where-was-i"), Lang::En);
    assert!(!explanation.has_cause);
    assert_eq!(
        explanation.headline,
        "replica-a crashes, and restarts 1 s later. The result: acknowledged deposit lost."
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
fn an_answer_has_no_age_if_it_was_true_when_the_node_began_to_act() {
    let run = played(
        "run wallet/unlock-before-commit\nseed 563\nat 0s submit payment 1\nat 900ms submit payment 2\nplay 16 steps\npause app-a 10s\nplay until quiet",
    );
    assert_eq!(
        explained(&run, Lang::En).headline,
        "app-b acted on the answer “balance = 100”, which was no longer true when its “COMMIT” arrived."
    );
}

#[test]
fn an_answer_that_was_given_again_is_not_old() {
    let run = played(
        "run queue/jobs-table\nseed 292\nset effect outside-transaction\nset slower 2\nat 0s submit top-ups\nplay 26 steps\ncut bank <-> worker-b 10s\nplay until quiet",
    );
    let headline = explained(&run, Lang::En).headline;
    assert!(!headline.contains("acted on the answer"), "{headline}");
}

#[test]
fn a_transfer_that_one_bank_repeats_is_not_done_twice() {
    let run = played(
        "run commit/debit-credit\nat 0s submit transfer 7\nplay 4 steps\ndrop transfers -> bank-south\nplay until quiet",
    );
    let why = Explanation::of_law(
        &run,
        faultline_protocols::ledger::Law::A_TRANSFER_HAPPENS_ONCE,
        Lang::En,
    )
    .unwrap();
    assert!(why.sentences.last().unwrap().text.ends_with("booked twice by a bank."));
    assert_eq!(run.world().books().drift().to_string(), "-100.00");
}

#[test]
fn a_lease_that_expires_around_a_transaction_is_told() {
    let run = played(
        "run wallet/unlock-after-commit\nat 0s submit payment 1\nat 300ms submit payment 2\nplay 11 steps\npause app-a 40s\nplay until quiet",
    );
    assert_eq!(
        explained(&run, Lang::En).sentences[2].text,
        "redis deletes the expired lock of app-a."
    );
}

#[test]
fn a_message_that_is_repeated_to_another_server_was_sent_again() {
    let run = played(
        "run checkout/webhooks\nset cancel shop-only\nset expiry 4s\nat 0s submit order 42\nplay 11 steps\ndrop provider -> shop-b\nplay 28 steps",
    );
    assert_eq!(
        explained(&run, Lang::En).headline,
        "“processing” from provider never reached shop-b."
    );
}
