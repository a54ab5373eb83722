//! The captions of the lessons' runs say what matters first. `--nocapture` prints them, to be read.

use super::*;
use crate::words::narrate::{caption, has_balances};

fn lecture(id: &str) -> LessonState {
    LessonState::new(Arc::clone(find(id).unwrap())).unwrap()
}

/// Returns the English caption of a step of a built-in script's run.
fn at(id: &str, step: usize) -> String {
    let script = crate::engine::Script::parse(crate::scripts::find(id).unwrap().text).unwrap();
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
    begins(&at(8), "worker-a has 1 of 5 grants, and needs 3. It got “OK” from redis-1.");
    begins(&at(11), "worker-a gets no reply in time; it has 3 of 5 grants, and now believes");
    begins(&at(27), "Two hold the lock. worker-b has 3 of 5 grants, and now believes");
}

#[test]
fn the_vote_that_wins_an_election_is_counted() {
    begins(&at("committed-almost", 9), "replica-a has 2 of 3 votes, and is the leader of term 1.");
}

#[test]
fn committed_almost_rests_on_the_wrong_commit() {
    let mut lecture = lecture("committed-almost");
    lecture.turn_to(3);
    lecture.arrive();
    let told = caption(Lang::En, lecture.timeline()).unwrap();
    begins(&told, "replica-a commits “deposit 1” of term 1, which is on 2 of 3 replicas");
}

#[test]
fn a_blocked_run_says_what_is_the_matter() {
    let matter =
        "Transfer never settled: bank-north and bank-south are in doubt; transfers is down.";
    begins(&at("in-doubt-for-ever", 60), matter);
}

#[test]
fn no_cover_says_that_nothing_happens() {
    for lesson in LESSONS.iter() {
        let mut lecture = lecture(lesson.id);
        lecture.turn_to(0);
        lecture.arrive();
        let [en, zh] = Lang::ALL.map(|lang| caption(lang, lecture.timeline()).unwrap());
        println!("{} {}: {en}\n{zh}", lesson.id, lecture.position());
        assert!(!en.contains("changes nothing") && !en.contains("nothing more to do"), "{en}");
    }
}

#[test]
fn every_step_has_a_whole_caption_in_both_languages() {
    let mut flawed = Vec::new();
    for lesson in LESSONS.iter() {
        let mut run = lesson.script.play().timeline;
        for step in 1..=run.len().min(70) {
            run.seek(step);
            let [en, zh] = Lang::ALL.map(|lang| caption(lang, &run).unwrap());
            println!("{} {step}: {en}\n{zh}", lesson.id);
            if en.contains("  ") || en.contains("“”") || crate::words::unspaced(&zh).is_some() {
                flawed.push((en, zh));
            }
        }
    }
    assert!(flawed.is_empty(), "{flawed:#?}");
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
    assert!(caption.contains("witness takes replica-a for dead"), "{caption}");
}
