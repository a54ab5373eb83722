//! Tests of the purposes. They read the files from the working directory, so an edit needs no build.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::sync::LazyLock;

use faultline_engine::explain::lost_message::LostMessage;
use faultline_engine::words::{Lang, narrate};
use faultline_engine::{Script, catalog};
use faultline_tiers::sweep;

use super::*;
use crate::drafts::{FirstDraft, with_all_fixes};
use crate::listings::tests::{paths, runs};
use crate::{LESSONS, LessonState};

const MOST_WORDS: usize = 26;

static FILES: LazyLock<&str> = LazyLock::new(|| {
    let (protocols, mut all) = (Path::new("../protocols/src"), String::new());
    for path in paths(protocols, "purposes") {
        all += &format!("\x0c{}\n", path.strip_prefix(protocols).unwrap().display());
        all += &fs::read_to_string(&path).unwrap();
    }
    &*all.leak()
});

fn protocols() -> impl Iterator<Item = &'static Entry> {
    catalog::all().filter(|entry| !declared(*FILES, entry).is_empty())
}

/// Plays a protocol's draft, and the same with all fixes.
fn drafts(entry: &'static Entry) -> Vec<Timeline> {
    let Some(draft) = FirstDraft::of(entry) else { return Vec::new() };
    let play = |setup| {
        let mut run = Timeline::new(setup, draft.rules.clone());
        run.play_out();
        run
    };
    vec![play(draft.setup.clone()), play(with_all_fixes(&draft.setup))]
}

/// Returns the cue that fits each message of a run, or else the message's facts.
fn cues(run: &Timeline) -> Vec<Result<&'static str, String>> {
    let purposes = declared(*FILES, run.setup().entry);
    let cue = |message: &MessageLine| {
        let facts = facts(run, *message).unwrap();
        let missing = || format!("{}: {}", run.setup().entry.id, facts.join(" & "));
        find(&purposes, &facts).map(|purpose| purpose.cue).ok_or_else(missing)
    };
    run.index().messages().iter().map(cue).collect()
}

fn played(script: &str) -> Timeline {
    let mut run = Script::parse(script).unwrap().play().timeline;
    run.play_out();
    run
}

fn first(run: &Timeline, wire: &str) -> MessageLine {
    let mut messages = run.index().messages().iter().copied();
    messages.find(|message| run.sent(*message).unwrap().text.contains(wire)).expect(wire)
}

/// Says what happens if the first message with this text on the wire is lost.
fn if_lost(run: &Timeline, wire: &str) -> String {
    let (arrival, _) = first(run, wire).ended.unwrap();
    let at = run.record(arrival as usize).unwrap().arrived.as_ref().unwrap().at;
    let replay = LostMessage::replay(run, arrival as usize - 1, at).unwrap();
    narrate::if_lost(Lang::En, &replay).unwrap_or_default()
}

#[test]
fn the_written_drafts_and_the_introductions_declare_purposes() {
    let is_written =
        |entry: &&'static Entry| FirstDraft::of(entry).is_some_and(|draft| !draft.tray.is_empty());
    let mut entries = Vec::from_iter(catalog::all().filter(is_written));
    for lesson in LESSONS.iter().filter(|lesson| lesson.is_introduction()) {
        entries.push(lesson.script.setup.entry);
        entries.extend(lesson.later_runs().iter().map(|run| run.setup.entry));
    }
    for entry in entries {
        assert!(are_declared_for(entry), "{}", entry.id);
    }
}

#[test]
fn each_purpose_is_short_and_in_both_languages() {
    for Purpose { cue, sentence } in protocols().flat_map(|entry| declared(*FILES, entry)) {
        assert!(sentence.en.ends_with('.') && sentence.zh.ends_with('。'), "{cue}");
        assert!(sentence.en.split(' ').count() <= MOST_WORDS, "{cue}");
    }
}

#[test]
fn each_message_of_a_draft_has_a_purpose() {
    for run in sweep(protocols()).flat_map(drafts) {
        assert_eq!(cues(&run).into_iter().find(Result::is_err), None);
    }
}

#[test]
#[ignore = "thorough"]
fn under_faults_each_message_has_a_purpose_and_each_purpose_a_message() {
    let mut scripts = Vec::from_iter(runs::scripts().into_iter().map(|(_, script)| script));
    let rare = fs::read_to_string("tests/data/purposes/rare-messages.txt").unwrap();
    scripts.extend(rare.split("\n\n").map(|script| Script::parse(script).expect(script)));
    // Equal lines of two files are told apart by their address.
    let lines = FILES.lines().filter(|line| line.starts_with("message "));
    let mut unused = BTreeMap::from_iter(lines.map(|line| (line.as_ptr(), line)));
    let mut missing = BTreeSet::new();
    for entry in protocols() {
        let own = scripts.iter().filter(|script| std::ptr::eq(script.setup.entry, entry));
        let random = runs::random(entry).into_iter().map(|(_, run)| run);
        for run in own.map(|script| script.play().timeline).chain(random).chain(drafts(entry)) {
            for cue in cues(&run) {
                match cue {
                    Ok(cue) => _ = unused.remove(&cue.as_ptr()),
                    Err(facts) => _ = missing.insert(facts),
                }
            }
        }
    }
    let unused = Vec::from_iter(unused.values());
    assert!(
        missing.is_empty() && unused.is_empty(),
        "no purpose: {missing:#?}\nno message: {unused:#?}"
    );
}

#[test]
fn a_reply_is_explained_by_its_request_and_a_duplicate_like_its_original() {
    let purpose = |run: &Timeline, message| of(run, message).unwrap().en;
    let run =
        played("run lock/redis\nset fencing off\nset acquire setnx-then-expire\nsubmit order 42");
    let ones = run.index().messages().iter().copied();
    let ones = Vec::from_iter(ones.filter(|one| run.sent(*one).unwrap().text == "(integer) 1"));
    assert!(purpose(&run, ones[0]).starts_with("The worker now holds the lock"));
    assert!(purpose(&run, ones[1]).starts_with("Redis confirms that the lock has a lease"));

    let run = played("run lock/none\nsubmit order 42\nduplicate gateway -> worker-a");
    let [original, copy, ..] = *run.index().messages() else { panic!("too few messages") };
    assert_eq!((copy.nth_send, purpose(&run, copy)), (None, purpose(&run, original)));
}

#[test]
fn a_loss_is_told_by_who_reacts_and_by_how_the_run_ends() {
    let run = played("run commit/two-phase\nat 0s submit transfer 7");
    assert_eq!(
        if_lost(&run, "YES"),
        "If it is lost: after 3 s, the coordinator decides to abort transfer 7. Until then, the accounts at \
         bank-north and bank-south stay locked. In the end: Transfer 7 aborted."
    );
    let commit = if_lost(&run, "COMMIT");
    assert!(
        commit.contains("the account at bank-north stays locked. The result is the same"),
        "{commit}"
    );
    assert_eq!(
        if_lost(&run, "ACK"),
        "If it is lost: after 3 s, the coordinator sends “COMMIT” again. The result is the same."
    );
    assert!(if_lost(&run, "200 done").ends_with("The result is the same, 10 s later."));
    let run = played("run agree/raft\nat 0s submit deposit 1");
    let vote = if_lost(&run, "Voted true term=1");
    assert!(
        vote.contains("hears the same from") && vote.ends_with("so the result is the same."),
        "{vote}"
    );
}

#[test]
fn a_loss_says_that_it_leaves_out_the_later_faults_by_hand() {
    let run = played("run commit/two-phase\nsubmit transfer 7\nplay 6 steps\ncrash transfers");
    assert!(
        if_lost(&run, "PREPARE").starts_with("If it is lost, and the run is then left alone: ")
    );
}

#[test]
fn a_run_that_outlasts_the_replay_gets_no_result() {
    let run = played("run agree/raft\nat 0s submit deposit 1\nat 60s submit deposit 2");
    let told = if_lost(&run, "POST /deposits/1");
    assert_eq!(told, "If it is lost: after 500 ms, gateway-a asks replica-b for deposit 1.");
}

#[test]
fn a_lesson_withholds_replays_until_its_last_question_about_the_run() {
    let mut lesson =
        LessonState::new(crate::find("did-the-charge-go-through").unwrap().clone()).unwrap();
    assert!(lesson.withholds_replays());
    lesson.turn_to(lesson.count());
    assert!(!lesson.withholds_replays());
}
