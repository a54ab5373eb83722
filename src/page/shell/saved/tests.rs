//! Saving and restoring a session.

use faultline_engine::words::Lang;
use faultline_engine::{BranchId, Instruction};
use faultline_kernel::{Action, NodeId};
use faultline_player::base::message::PageMessage;
use faultline_player::player::challenge::broken_at_the_end;
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_player::player::{PlayerMessage, scripts};
use faultline_tiers::by_tier;
use proptest::prelude::*;

use super::tab::{SESSION, Store};
use super::testing::{Browser, nth_run, show_nth_run, shown_index};
use super::*;
use crate::mutated::mutated;
use crate::page::sections::learn::LearnMessage;
use crate::page::sections::lesson::LessonMessage;
use crate::page::sections::progress::item::Item;

fn give(action: Action) -> PlayerMessage {
    PlayerMessage::Give(vec![Instruction::Do(action)], None)
}

const CRASH: Action = Action::Crash { node: NodeId(1), keep: 0 };
const CUT: Action = Action::Cut(NodeId(1), NodeId(2));

fn session() -> State {
    let mut page = State::new(Lang::Zh, true);
    page.send(LessonMessage::Turn { onward: true });
    for _ in 0..12 {
        page.send(PlayerMessage::Step);
    }
    page.send(PlayerMessage::NameBranch(BranchId(0), "as it was".into()));
    page.send(PlayerMessage::Seek(4));
    page.send(give(CRASH));
    page.send(PlayerMessage::Step);
    page.send(PlayerMessage::Seek(3));
    page.send(give(CUT));
    page.send(PlayerMessage::Back);
    page.send(FreePlayMessage::Set("work", "5s".into()));
    show_nth_run(&mut page, 0);
    page.send(PlayerMessage::Branch(BranchId(1)));
    page.send(PlayerMessage::Seek(5));
    page
}

#[test]
fn a_reload_comes_back_to_the_same_step_of_the_same_branch() {
    let page = session();
    let again = restore(&save(&page), State::new(Lang::En, true)).unwrap();
    assert_eq!(
        (again.cx.runs.count(), shown_index(&again), again.cx.preferences.lang()),
        (2, 0, Lang::Zh)
    );
    for ((_, one), (_, other)) in page.cx.runs.iter().zip(again.cx.runs.iter()) {
        let (one, other) = (one.look(), other.look());
        assert_eq!(one.branches().len(), other.branches().len());
        assert_eq!((one.current(), one.position()), (other.current(), other.position()));
        assert_eq!(one.fingerprint(), other.fingerprint());
        for (branch, same) in one.branches().iter().zip(other.branches()) {
            let steps = |branch: &faultline_engine::Branch| {
                branch.log().iter().map(|entry| entry.step).collect::<Vec<_>>()
            };
            assert_eq!(steps(branch), steps(same));
            assert_eq!((&branch.name, branch.parent), (&same.name, same.parent));
        }
    }
    assert_eq!(save(&page), save(&again));
}

#[test]
fn a_run_is_cured_by_its_settings_and_the_task_outlives_a_reload() {
    let script = "title Mend it\nrun lock/redis\nset fencing off\nchallenge cure\n\nat 0s submit order 42\n\
        when worker-a acquires pause worker-a 40s\n";
    let (run, _) = scripts::open(Lang::En, script).ok().unwrap();
    let mut page = State::new(Lang::En, true);
    page.send(PlayerMessage::Open(Box::new(run)));
    assert_eq!(broken_at_the_end(page.run()), Some(vec![Law::AN_ORDER_IS_CHARGED_ONCE]));
    page.send(FreePlayMessage::Set("work", "5s".into()));
    assert_ne!(
        broken_at_the_end(page.run()),
        Some(Vec::new()),
        "it is not enough to change something"
    );
    page.send(FreePlayMessage::Set("fencing", "on".into()));
    assert_eq!(broken_at_the_end(page.run()), Some(Vec::new()));
    let again = restore(&save(&page), State::new(Lang::En, true)).unwrap();
    assert!(
        again.run().script_to_cure().is_some()
            && broken_at_the_end(again.run()) == Some(Vec::new())
    );
    assert_eq!(again.run().look().setup(), page.run().look().setup());
}

#[test]
fn a_lesson_to_be_cured_gives_nothing_away_and_comes_back_at_its_page() {
    let script = "run lock/redis\nset fencing off\nchallenge cure\n\nat 0s submit order 42\n\
        when worker-a acquires pause worker-a 40s\n\nplay until worker-a acquires\nsay It pauses.\n\
        play until quiet\n\ncure set fencing on\nplay until quiet\nsay The bank has refused it.\n";
    let (run, _) = scripts::open(Lang::En, script).ok().unwrap();
    let mut page = State::new(Lang::En, true);
    page.send(PlayerMessage::Open(Box::new(run)));
    assert_eq!(broken_at_the_end(page.run()), None, "the lesson has not come to it");
    page.send(LessonMessage::Turn { onward: true });
    let restored = |page: &State| restore(&save(page), State::new(Lang::En, true)).unwrap();
    let again = restored(&page);
    assert_eq!(again.run().lesson_state().map(|it| it.number()), Some(2), "at the cure");
    page.send(FreePlayMessage::Set("work", "5s".into()));
    let again = restored(&page);
    assert!(again.run().lesson_state().is_none() && again.run().script_to_cure().is_some());
    assert_eq!(again.run().look().setup(), page.run().look().setup());
}

#[test]
fn a_lesson_whose_settings_have_changed_keeps_its_part_its_answers_and_the_learners_run() {
    let mut page = State::new(Lang::En, true);
    page.send(PageMessage::Follow("learn/the-lock-that-expired/expiry".into()));
    page.send(LessonMessage::Predict(1));
    let bookmark = |page: &State| page.run().lesson_state().unwrap().bookmark();
    let upgraded = |page: &State| {
        let earlier = save(page).replace("set ask-again 25s", "set ask-again 26s");
        restore(&earlier, State::new(Lang::En, true)).unwrap()
    };
    let again = upgraded(&page);
    assert_eq!((bookmark(&again), again.cx.runs.count()), (bookmark(&page), 1));
    assert_eq!(again.run().look().fingerprint(), page.run().look().fingerprint());

    page.send(PlayerMessage::Seek(4));
    page.send(give(CRASH));
    let again = upgraded(&page);
    assert_eq!((bookmark(&again), &again.cx.notice()), (bookmark(&page), &None));
    let own = &again.cx.runs[nth_run(&again, 1)];
    assert!(own.lesson_state().is_none() && own.look().branches().len() == 2);
}

#[test]
fn saving_leaves_the_run_where_it_is() {
    let page = session();
    let before = page.cx.runs.clone();
    save(&page);
    assert!(before == page.cx.runs);
    assert_eq!(page.run().look().position(), 5);
}

#[test]
fn a_challenge_is_kept_with_its_run() {
    let mut page = session();
    page.send(LearnMessage::Challenge(Some("the-lock-that-expired")));
    page.send(PlayerMessage::Step);
    page.send(give(CRASH));
    let again = restore(&save(&page), State::new(Lang::En, true)).unwrap();
    let (one, other) =
        (page.run().challenge.as_ref().unwrap(), again.run().challenge.as_ref().unwrap());
    assert_eq!((one.lesson, one.par), (other.lesson, other.par));
    assert_eq!(one.standing(&page.run().look()), other.standing(&again.run().look()));
    assert_eq!(one.standing(&page.run().look()).faults, 1);
}

#[test]
fn both_runs_of_a_lesson_are_kept() {
    let mut page = State::new(Lang::En, true);
    page.send(LessonMessage::Turn { onward: true });
    page.send(LessonMessage::Turn { onward: true });
    page.send(give(CUT));
    assert_eq!(page.cx.notice(), None);
    let branches = |page: &State| page.run().look().branches().len();
    let shows = |page: &State| page.run().lesson_state().map(|lesson_state| lesson_state.side());
    let (mistake, branched) = (shows(&page), branches(&page));
    while shows(&page) == mistake {
        page.send(LessonMessage::Turn { onward: true });
        let again = restore(&save(&page), State::new(Lang::En, true)).unwrap();
        assert_eq!(branches(&again), branches(&page), "of the run that is shown");
        assert!(again.run().lesson_state().is_some_and(|lesson_state| lesson_state.arrived()));
    }
    let mut again = restore(&save(&page), State::new(Lang::En, true)).unwrap();
    while shows(&again) != mistake {
        again.send(LessonMessage::Turn { onward: false });
    }
    assert_eq!(branches(&again), branched, "and the lesson has gone back to its own way");
    assert_eq!(save(&again), save(&restore(&save(&again), State::new(Lang::En, true)).unwrap()));
}

#[test]
fn a_reload_comes_back_to_the_damage_and_the_lesson_still_begins() {
    let page = State::new(Lang::En, true);
    let mut again = restore(&save(&page), State::new(Lang::Zh, false)).unwrap();
    let number = |page: &State| page.run().lesson_state().map(|lesson_state| lesson_state.number());
    assert_eq!(
        (number(&again), again.run().look().position()),
        (Some(0), page.run().look().position())
    );
    again.send(LessonMessage::Turn { onward: true });
    assert_eq!((number(&again), again.run().look().position()), (Some(1), 0));
}

fn fresh() -> State {
    State::new(Lang::En, true)
}

const OWN: &str = "title Mine\n# a comment\nrun lock/none\nat 0s submit order 42\n";

/// Makes a session with every kind of part. The run at 1 is shown, and comes from [`OWN`].
fn full_session() -> State {
    let mut page = session();
    page.send(PlayerMessage::Open(Box::new(scripts::open(Lang::En, OWN).ok().unwrap().0)));
    page.cx.replace_items(&[], &[Item::Done("the-herd".into())]);
    SavedProgress { plan: "the-herd".into(), ..SavedProgress::of(&page.cx) }.restore(&mut page.cx);
    page.send(CodeMessage::Write(Editor::Script, Some("半个\n\"draft\"".into())));
    page
}

fn lost(page: &State) -> Vec<Part> {
    match page.cx.notice() {
        Some(Notice::Lost { parts, .. }) => parts,
        _ => Vec::new(),
    }
}

#[test]
fn what_cannot_be_read_is_told() {
    for bad in ["", "{}", "null", "1:2\n1:0\n"] {
        assert!(matches!(restore(bad, fresh()), Err(Unreadable::Text(_))), "{bad}");
    }
    let good = save(&session());
    for newer in ["1:9\n", "{\"version\":9}", &good.replacen("\"version\":3", "\"version\":9", 1)] {
        assert_eq!(restore(newer, fresh()).err(), Some(Unreadable::Version(9)));
    }
    let page = restore(&good.replacen("run lock/redis", "run lock/gone!", 2), fresh()).unwrap();
    assert_eq!((lost(&page), page.cx.runs.count()), (vec![Part::Run(0)], 1));
    assert!(page.typed_in(Editor::Script).unwrap().contains("run lock/gone!\n"));
    let said =
        faultline_player::player::say::notice(Lang::En, &[], page.cx.notice().as_ref().unwrap());
    assert!(
        said.contains("read: run 1. The script of run 1 is under Your code › Script."),
        "{said}"
    );
}

#[test]
fn a_damaged_line_costs_only_itself() {
    let page = full_session();
    let good = save(&page);
    let records = Session::read(&good).unwrap().records;
    let parts = [Part::Contents].into_iter().chain(records.iter().map(Record::part));
    for (line, part) in good.lines().zip(parts) {
        let again = restore(&good.replace(line, &line[1..]), fresh()).unwrap();
        assert_eq!(lost(&again), [part]);
        assert_eq!(
            again.cx.progress.finished_lessons() == page.cx.progress.finished_lessons()
                && again.cx.progress.followed() == page.cx.progress.followed(),
            part != Part::Progress
        );
        assert_eq!(
            again.cx.preferences.lang() == page.cx.preferences.lang(),
            part != Part::Preferences
        );
        assert_eq!(
            again.typed_in(Editor::Script) == page.typed_in(Editor::Script),
            part != Part::Draft
        );
        let shows_own = again.run().script().is_some_and(|own| own.source == OWN);
        assert_eq!(shows_own, !matches!(part, Part::Script(_) | Part::Workspace), "{part:?}");
        assert_eq!(again.cx.runs.count(), if matches!(part, Part::Run(0 | 2)) { 2 } else { 3 });
    }
}

#[test]
fn a_truncated_session_keeps_every_whole_line() {
    let page = full_session();
    let good = save(&page);
    let parts: Vec<_> = Session::read(&good).unwrap().records.iter().map(Record::part).collect();
    for (whole, (end, _)) in good.match_indices('\n').enumerate().skip(1) {
        for cut in [end, end + 5] {
            let again = restore(&good[..cut], fresh()).unwrap();
            assert_eq!(
                (lost(&again), again.cx.progress.finished_lessons()),
                (parts[whole..].to_vec(), page.cx.progress.finished_lessons())
            );
        }
    }
}

#[test]
fn a_missing_preference_has_its_default_and_an_unknown_one_is_skipped() {
    let again = restore(&save(&session()).replace("\"lang\"", "\"accent\""), fresh()).unwrap();
    assert_eq!((again.cx.preferences.lang(), &again.cx.notice()), (Lang::En, &None));
}

#[test]
fn a_run_that_breaks_the_page_takes_no_progress_with_it() {
    let page = full_session();
    assert_eq!(shown_script(&save(&page)).as_deref(), Some(OWN));
    for (suspects, runs) in [(Suspects::ShownRun, 2), (Suspects::AllRuns, 1)] {
        let again = restore(&without(suspects, &save(&page)).unwrap(), fresh()).unwrap();
        assert_eq!(
            (
                again.cx.progress.finished_lessons(),
                &again.typed_in(Editor::Script),
                again.cx.preferences.lang()
            ),
            (
                page.cx.progress.finished_lessons(),
                &page.typed_in(Editor::Script),
                page.cx.preferences.lang()
            )
        );
        assert_eq!((again.cx.runs.count(), &again.cx.notice()), (runs, &None));
        assert!(again.cx.runs.iter().all(|(_, run)| run.script().is_none()));
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: by_tier(32, ProptestConfig::default().cases), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn no_session_panics(text in mutated(&save(&session()))) {
        if let Ok(page) = restore(&text, State::new(Lang::En, true)) {
            save(&page);
        }
    }
}

#[test]
fn no_tab_deletes_what_another_has_saved() {
    let browser = Browser::default();
    browser.open().save();
    let (mut first, mut second) = (browser.open(), browser.open());
    let own = "title Mine\nrun lock/none\nat 0s submit order 42\nsay Look.\n";
    first.does(PlayerMessage::Open(Box::new(scripts::open(Lang::En, own).unwrap().0)));
    first.cx.replace_items(&[], &[Item::Done("the-herd".into())]);
    for text in ["a", "ab", "abc"] {
        first.does(CodeMessage::Write(Editor::Python, Some(text.into())));
        first.does(PlayerMessage::Step);
        second.does(CodeMessage::Write(Editor::Python, Some(text.to_uppercase())));
    }
    let mut third = browser.open();
    let scripts: Vec<_> =
        third.cx.runs.iter().map(|(_, run)| run.script().map(|it| it.source.to_string())).collect();
    assert_eq!(scripts, [None, Some(own.to_owned())]);
    assert_eq!(
        (third.typed_in(Editor::Python), third.cx.progress.finished_lessons()),
        (Some("ABC"), &["the-herd".to_owned()][..])
    );
    third.does(CodeMessage::TakeSpare(Editor::Python, 0));
    assert_eq!(
        (third.typed_in(Editor::Python), &third.texts()[1..]),
        (Some("abc"), &[(Editor::Python, "ABC".to_owned())][..])
    );
    let run = nth_run(&third, 1);
    third.does(PlayerMessage::Close(run));
    assert_eq!(browser.open().cx.runs.count(), 1, "what a tab closes is closed");
}

#[test]
fn answers_scores_and_fixes_outlive_a_tab_that_never_had_their_lesson() {
    let browser = Browser::default();
    browser.open().save();
    let (mut first, mut second) = (browser.open(), browser.open());
    first.go("learn/the-lock-that-expired/wakes");
    first.does(LessonMessage::Predict(0));
    let score = [Item::Score(("the-herd".into(), 1, 2))];
    first.cx.replace_items(&[], &score);
    first.does(PageMessage::Follow("learn/double-spend/fix".into()));
    first.does(LessonMessage::Predict(0));
    second.does(PageMessage::Follow("teach".into()));
    let (kept, own) = (SavedProgress::of(&browser.open().cx), SavedProgress::of(&first.cx));
    assert!(!kept.answers.is_empty() && kept.answers == own.answers && kept.scores == own.scores);
    assert!(kept.fixes.picks().eq(own.fixes.picks()) && !kept.fixes.is_empty());
    first.cx.replace_items(&score, &[]);
    first.does(PlayerMessage::Step);
    assert_eq!(SavedProgress::of(&browser.open().cx).scores, []);
}

#[test]
fn a_tab_that_has_changed_nothing_leaves_the_shared_session_as_it_is() {
    let browser = Browser::default();
    let (mut idle, mut busy) = (browser.open(), browser.open());
    idle.reload();
    idle.save();
    busy.go("learn/double-spend/fix");
    let shared = browser.storage.read(SESSION);
    idle.reload();
    idle.save();
    assert_eq!(browser.storage.read(SESSION), shared);
}
