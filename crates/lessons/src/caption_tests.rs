//! The captions of the lessons' runs are one short sentence, cause first. `--nocapture` prints them, to be read.

use faultline_engine::words::narrate::{caption, has_balances, news_of_run, phrase};
use faultline_tiers::sweep;

use crate::*;

fn lesson_state(id: &str) -> LessonState {
    LessonState::new(Arc::clone(find(id).unwrap())).unwrap()
}

/// Returns the English caption of a step of a built-in script's run.
fn at(id: &str, step: usize) -> String {
    let script = faultline_engine::Script::parse(crate::scripts::find(id).unwrap().text).unwrap();
    let mut run = script.play().timeline;
    run.seek(step);
    caption(Lang::En, &run).unwrap()
}

#[track_caller]
fn begins(caption: &str, expected: &str) {
    assert!(caption.starts_with(expected), "{caption}");
}

#[test]
fn redlock_counts_its_grants_whichever_reply_comes_last() {
    let at = |step| at("the-clock-that-jumped", step);
    begins(&at(8), "worker-a gets OK from redis-1, has 1 of 5 grants, and needs 3.");
    begins(&at(11), "worker-a gets no reply in time, has 3 of 5 grants, and now believes");
    assert!(at(27).contains("has 3 of 5 grants, and now believes"), "{}", at(27));
}

#[test]
fn the_vote_that_wins_an_election_is_counted() {
    let told = at("committed-almost", 9);
    assert!(told.ends_with("has 2 of 3 votes, and is the leader of term 1."), "{told}");
}

#[test]
fn committed_almost_rests_on_the_wrong_commit() {
    let mut lesson_state = lesson_state("committed-almost");
    lesson_state.turn_to(3);
    lesson_state.arrive();
    let told = caption(Lang::En, lesson_state.timeline()).unwrap();
    assert!(told.contains("commits “deposit 1” of term 1, which a majority has"), "{told}");
}

#[test]
fn a_blocked_run_says_what_is_the_matter() {
    let matter = "bank-north and bank-south are in doubt, and the coordinator is down, so gateway gives up on transfer 7.";
    begins(&at("in-doubt-for-ever", 60), matter);
}

#[test]
fn no_cover_says_that_nothing_happens() {
    for lesson in sweep(LESSONS.iter().filter(|lesson| lesson.has_cover())) {
        let mut lesson_state = lesson_state(lesson.id);
        lesson_state.turn_to(0);
        lesson_state.arrive();
        let [en, zh] = Lang::ALL.map(|lang| caption(lang, lesson_state.timeline()).unwrap());
        println!("{} {}: {en}\n{zh}", lesson.id, lesson_state.position());
        assert!(!en.contains("changes nothing") && !en.contains("nothing more to do"), "{en}");
    }
}

#[test]
fn every_step_has_one_short_sentence_without_wire_text() {
    let (mut flawed, mut lengths) = (Vec::new(), Vec::new());
    for lesson in sweep(with_recipes()) {
        for script in std::iter::once(&lesson.script).chain(&lesson.later_runs()) {
            let mut run = script.play().timeline;
            for step in 1..=run.len().min(70) {
                run.seek(step);
                let [en, zh] = Lang::ALL.map(|lang| caption(lang, &run).unwrap());
                println!("{} {step}: {en}\n{zh}", lesson.id);
                let (words, record) = (en.split(' ').count(), run.record(step).unwrap());
                let sent = record.sent.iter().map(|sent| (&sent.text, &sent.short));
                let arrived = record.arrived.iter().map(|arrived| (&arrived.text, &arrived.short));
                let quotes_wire = sent.chain(arrived).any(|(wire, label)| {
                    *wire != phrase(Lang::En, label) && en.contains(&format!("“{wire}”"))
                });
                let is_one = !en.contains(". ") && zh.matches('。').count() == 1;
                let is_garbled = ["  ", "“”", "{"].iter().any(|flaw| en.contains(flaw))
                    || en.replace("= ", "").contains('=')
                    || zh.contains("  ")
                    || faultline_engine::words::unspaced(&zh).is_some();
                if words > 24 || !is_one || quotes_wire || is_garbled {
                    flawed.push((en, zh));
                }
                lengths.push(words);
            }
        }
    }
    assert!(flawed.is_empty(), "{flawed:#?}");
    lengths.sort_unstable();
    assert!(lengths[lengths.len() / 2] <= 16);
}

#[test]
fn a_commit_is_told_as_its_senders_deed() {
    let mut captions = (1..30).map(|step| at("shipped-twice", step));
    assert!(captions.any(|told| told.contains(" commits: order 42 is now paid")));
}

#[test]
fn alice_sees_no_balance_until_her_phone_has_one() {
    let mut run = find("the-balance-from-yesterday").unwrap().script.play().timeline;
    assert!(has_balances(&run), "a stale 0.00 is shown");
    run.seek(1);
    assert!(!has_balances(&run));
}

#[test]
fn the_witness_is_named_when_it_leaves_a_replica_out() {
    let caption = at("answered-before-it-was-copied", 20);
    assert!(caption.contains("takes replica-a for dead"), "{caption}");
}

#[test]
fn the_coordinator_is_called_by_its_role() {
    let mut run = find("in-doubt-for-ever").unwrap().script.play().timeline;
    run.seek(5);
    begins(&caption(Lang::En, &run).unwrap(), "The coordinator crashes");
    begins(&caption(Lang::Zh, &run).unwrap(), "协调者崩溃了");
}

#[test]
fn a_bank_votes_yes_as_in_the_books() {
    let caption = at("in-doubt-for-ever", 4);
    assert!(caption.ends_with("locks the account, and votes YES on transfer 7."), "{caption}");
}

/// Returns the verdict at the end of a script's run.
fn verdict(lang: Lang, script: &str) -> String {
    let run = faultline_engine::Script::parse(script).unwrap().play().timeline;
    news_of_run(lang, &run, run.broken().into_iter().map(|(law, _)| law)).0
}

#[test]
fn a_verdict_says_only_what_is_wrong_if_each_payment_looks_fine() {
    let forgotten = "run commit/two-phase\nset decision-log lazy\nat 0s submit transfer 7\n\
        when transfers commits drop transfers -> bank-north\n\
        when transfers commits drop transfers -> bank-south\n\
        when transfers commits crash transfers 1s\nplay until quiet";
    assert_eq!(verdict(Lang::En, forgotten), "Customer told “done”, but no money moved");
    assert_eq!(verdict(Lang::Zh, forgotten), "已告知用户成功，钱却没动");
    for (id, expected) in [
        ("double-spend", "Wallet overdrawn"),
        ("the-try-that-came-late", "A bank is left waiting"),
        ("the-balance-from-yesterday", "Customer saw an old balance"),
    ] {
        assert_eq!(verdict(Lang::En, crate::scripts::find(id).unwrap().text), expected);
    }
}

#[test]
fn a_booking_names_its_customer_and_its_direction() {
    for (id, expected) in [
        ("bob-has-spent-it", &["credits Bob", "reverses credit"][..]),
        ("did-the-charge-go-through", &["debits Alice", "debits Alice", "credits Bob"]),
    ] {
        let run = find(id).unwrap().script.play().timeline;
        let events = run.index().events().iter().map(|(_, event)| event);
        let bookings = events.filter(|event| ["applies", "undoes"].contains(&event.verb.name));
        assert_eq!(bookings.map(|event| event.label().en).collect::<Vec<_>>(), expected);
    }
}
