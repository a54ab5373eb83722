//! Nothing is lost: between tabs, with full storage, through a file, or by a wrong click.

mod two_tabs;

use faultline_engine::explain::weak_spots::{Spot, SpotTarget};
use faultline_engine::words::Lang;
use faultline_lessons::reading_paths::READING_PATHS;
use faultline_player::base::message::{AnyMessage, PageMessage};
use faultline_player::base::notice::Notice;
use faultline_player::base::route::find_protocol;
use faultline_player::base::section::Editor;
use faultline_player::player::PlayerMessage;
use faultline_player::player::drag::DragMessage;
use faultline_player::player::drag::held::{FaultAim, FaultSource};
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_player::questions::fixes::{FixesMessage, fix_list};

use crate::page::sections::code::CodeMessage;
use crate::page::sections::learn::LearnMessage;
use crate::page::sections::lesson::LessonMessage;
use crate::page::sections::lesson::review::ReviewMessage;
use crate::page::sections::playground::draft::DraftMessage;
use crate::page::sections::teach::TeachMessage;
use crate::page::sections::teach::homework::HomeworkMessage;
use crate::page::shell::saved::tab::{SESSION, Store};
use crate::page::shell::saved::testing::{Browser, OpenTab};
use crate::page::shell::state::State;
use crate::page::shell::tests::questions::fixes::ListedFacts;

const DRAFT: &str = "playground/lock/redis/draft";
const QUESTION: &str = "learn/the-lock-that-expired/wakes";
const GOAL: &str = "learn/in-doubt-for-ever/votes/goal";
/// The settings that fix the two mistakes of the Redis lock's draft.
const FIXES: [(&str, &str); 2] = [("fencing", "on"), ("acquire", "set-nx-px")];

fn released(name: &str) -> String {
    std::fs::read_to_string(format!("tests/data/released/ef356f5/{name}")).expect(name)
}

fn browser_with(session: &str) -> Browser {
    let browser = Browser::default();
    browser.storage.write(SESSION, &released(&format!("{session}.session")));
    browser
}

fn find(nth: usize) -> DraftMessage {
    DraftMessage::Expose(nth)
}

/// Exposes a mistake, and applies its fix under Why?. Returns `false` if that is not offered. Does not save yet.
fn try_to_fix(tab: &mut OpenTab, nth: usize) -> bool {
    let (name, value) = FIXES[nth];
    tab.send(find(nth));
    tab.send(DraftMessage::SeeWhy);
    let offered = fix_list(tab.player(), &tab.cx)
        .and_then(|list| list.setups().position(|setup| setup.settings.is(name, value)));
    offered.map(|at| tab.send(FixesMessage::Apply(at))).is_some()
}

fn fix(tab: &mut OpenTab, mistakes: &[usize]) {
    mistakes.iter().for_each(|nth| assert!(try_to_fix(tab, *nth), "fix {nth}"));
    tab.save();
}

/// Crashes the coordinator at [`GOAL`]. That wins before its decision, and misses after it.
fn try_goal(wins: bool) -> [DragMessage; 3] {
    const COORDINATOR: u8 = 1;
    let spot = Spot::new(if wins { 5 } else { 6 }, COORDINATOR, SpotTarget::Lane);
    let aim = DragMessage::Aim(FaultAim::Timeline(spot));
    [DragMessage::Take(FaultSource::Goal, 60), aim, DragMessage::Drop]
}

fn open_file(file: &str) -> PageMessage {
    PageMessage::OpenProgress(Ok(file.into()))
}

/// Returns what the draft's card says: the numbers of found and of fixed mistakes.
fn card(page: &State) -> (usize, usize) {
    let count = page.cx.progress.drafts.count(find_protocol("lock/redis").unwrap());
    count.map_or((0, 0), |count| (count.found, count.fixed))
}

fn two_drafts() -> (Browser, OpenTab, OpenTab) {
    let browser = Browser::default();
    let (mut one, mut other) = (browser.open(), browser.open());
    one.go(DRAFT);
    other.go(DRAFT);
    (browser, one, other)
}

fn answer(page: &State) -> Option<&str> {
    let (_, bookmark) =
        page.cx.progress.answers.iter().find(|(id, _)| QUESTION.contains(id.as_str()))?;
    Some(&bookmark.answers.first()?.1)
}

fn undo(page: &State) -> PageMessage {
    let Some(Notice::Deleted(_, at)) = page.cx.notice() else {
        panic!("no Undo: {:?}", page.cx.notice())
    };
    PageMessage::Undelete(at)
}

fn told(page: &State) -> String {
    page.cx.progress.opened.expect("a file").expect("progress").say(Lang::En)
}

#[test]
fn a_step_in_a_second_tab_leaves_a_finished_draft_finished() {
    let (browser, mut one, mut other) = two_drafts();
    fix(&mut one, &[0, 1]);
    other.does(PlayerMessage::Step);
    let next_visit = browser.open();
    assert_eq!(card(&next_visit), (2, 2));
    assert!(next_visit.run().look().setup().settings.is("fencing", "on"));
}

#[test]
fn a_draft_that_was_begun_again_stays_so_while_another_tab_shows_its_damage() {
    let (browser, mut one, mut other) = two_drafts();
    fix(&mut one, &[0]);
    one.does(find(1));
    one.does(DraftMessage::SeeWhy);
    other.follow();
    other.does(DraftMessage::Reset);
    one.follow();
    one.save();
    assert_eq!(card(&browser.open()), (0, 0));
}

#[test]
fn two_tabs_fix_one_mistake_each_while_neither_can_save() {
    let (browser, mut one, mut other) = two_drafts();
    browser.storage.is_full.set(true);
    fix(&mut one, &[0]);
    fix(&mut other, &[1]);
    browser.storage.is_full.set(false);
    one.save();
    other.save();
    assert_eq!(card(&browser.open()), (2, 2));
}

#[test]
fn a_fix_that_was_taken_back_stays_so_against_an_older_file() {
    let (_, mut tab, _) = two_drafts();
    fix(&mut tab, &[0]);
    let file = tab.file();
    tab.does(FreePlayMessage::Undo);
    tab.does(open_file(&file));
    assert_eq!(card(&tab), (1, 0));
}

#[test]
fn work_outlives_full_storage_and_a_reload_and_the_page_warns_meanwhile() {
    let (browser, mut tab, _) = two_drafts();
    tab.does(find(0));
    browser.storage.is_full.set(true);
    fix(&mut tab, &[0, 1]);
    tab.does(CodeMessage::Write(Editor::Python, Some("typed".into())));
    tab.reload();
    tab.save();
    assert!(tab.cx.progress.is_unsaved);
    browser.storage.is_full.set(false);
    tab.save();
    let next_visit = browser.open();
    assert_eq!((card(&next_visit), next_visit.typed_in(Editor::Python)), ((2, 2), Some("typed")));
    assert!(!tab.cx.progress.is_unsaved);
}

#[test]
fn an_old_tab_does_not_revive_a_reset_draft_and_a_file_does() {
    let (browser, mut one, mut old) = two_drafts();
    old.does(find(0));
    let file = old.file();
    one.follow();
    one.does(DraftMessage::Reset);
    old.does(PlayerMessage::ToStart);
    old.reload();
    old.does(PlayerMessage::ToEnd);
    assert_eq!(card(&browser.open()), (0, 0));
    old.does(open_file(&file));
    assert_eq!(card(&browser.open()), (1, 0));
}

#[test]
fn the_latest_answer_counts_whichever_tab_saves_last() {
    let browser = Browser::default();
    let (mut one, mut other) = (browser.open(), browser.open());
    browser.storage.is_full.set(true);
    for (tab, choice) in [(&mut one, 0), (&mut other, 1)] {
        tab.go(QUESTION);
        tab.does(LessonMessage::Predict(choice));
    }
    let latest = answer(&other).expect("an answer").to_owned();
    assert_ne!(answer(&one), Some(&*latest));
    browser.storage.is_full.set(false);
    other.save();
    one.does(PlayerMessage::Step);
    one.go("learn/double-spend");
    assert_eq!(answer(&browser.open()), Some(&*latest));
}

#[test]
fn a_win_and_an_unlocked_hint_outlast_their_lesson_and_reach_a_tab_and_a_file() {
    let browser = Browser::default();
    let (mut one, mut other) = (browser.open(), browser.open());
    browser.storage.is_full.set(true);
    other.go(GOAL);
    other.does_all([try_goal(false), try_goal(false)].concat());
    one.go(GOAL);
    one.does_all(try_goal(true));
    one.go("learn/double-spend");
    browser.storage.is_full.set(false);
    one.save();
    other.save();
    let mut home = Browser::default().open();
    home.does(open_file(&other.file()));
    assert!(told(&home).contains("goals tried or won: 1"), "{}", told(&home));
    one.follow();
    for mut tab in [one, other, home] {
        tab.go(GOAL);
        let lesson_state = tab.run().lesson_state().unwrap();
        assert!(lesson_state.own_attack().is_some() && lesson_state.goal_record.needs_help());
    }
}

#[test]
fn a_file_takes_a_reading_path_its_answers_hints_and_texts_along() {
    let mut office = Browser::default().open();
    office.go(&READING_PATHS[0].plan().link());
    office.go(QUESTION);
    office.does(LessonMessage::Predict(1));
    office.go("learn/review-locks/break");
    office.does(ReviewMessage::Hint);
    office.go(DRAFT);
    office.send(DraftMessage::Hint(0));
    office.does(CodeMessage::Write(Editor::Sql, Some("-- mine".into())));
    let mut home = Browser::default().open();
    home.does(open_file(&office.file()));
    assert!(
        home.cx.progress.followed == office.cx.progress.followed
            && home.cx.progress.drafts == office.cx.progress.drafts
    );
    assert_eq!((answer(&home), home.typed_in(Editor::Sql)), (answer(&office), Some("-- mine")));
    home.go("learn/review-locks/break");
    assert_eq!(home.run().lesson_state().unwrap().review.as_ref().unwrap().hints, 1);
}

#[test]
fn a_file_holds_all_that_a_trainer_of_the_last_release_had() {
    let mut home = Browser::default().open();
    let mut trainer = browser_with("trainer-course-lesson-homework").open();
    home.does(open_file(&trainer.file()));
    assert!(
        told(&home).contains("courses: 1; own lessons and slides: 2; hand-ins: 4"),
        "{}",
        told(&home)
    );
    assert!(
        home.cx.progress.planned == trainer.cx.progress.planned
            && home.cx.progress.own_lessons == trainer.cx.progress.own_lessons
    );
    assert!(home.cx.progress.marking == trainer.cx.progress.marking);
    assert!(trainer.texts().iter().all(|text| home.texts().contains(text)));
    home.does(open_file(&trainer.file()));
    assert!(told(&home).contains("already has all"));

    let mut class = browser_with("class-trainer").open();
    home.does(open_file(&class.file()));
    assert_eq!(
        (home.cx.progress.results.len(), &home.cx.progress.results),
        (7, &class.cx.progress.results)
    );
}

#[test]
fn a_course_from_a_file_never_destroys_the_planned_one() {
    let mut trainer = browser_with("trainer-course-lesson-homework").open();
    let mut home = Browser::default().open();
    home.does_all([TeachMessage::Plan(READING_PATHS[0].plan())]);
    home.does(open_file(&trainer.file()));
    assert!(home.cx.progress.planned.lessons == READING_PATHS[0].plan().lessons);
    assert!(told(&home).contains("Recently deleted"));
    let at = home.cx.progress.bin[0].at;
    home.does(PageMessage::Undelete(at));
    assert!(
        home.cx.progress.planned == trainer.cx.progress.planned && home.cx.progress.bin.len() == 1
    );
}

#[test]
fn every_delete_can_be_undone_also_after_a_reload() {
    let trainer = "trainer-course-lesson-homework";
    let lesson = browser_with(trainer).open().cx.progress.own_lessons[0];
    let follow = [QUESTION, "learn/the-lock-that-expired/advice"];
    for (session, delete) in [
        ("class-trainer", AnyMessage::from(TeachMessage::ForgetResults)),
        (trainer, HomeworkMessage::ForgetMarks.into()),
        (trainer, TeachMessage::Plan(Default::default()).into()),
        (trainer, TeachMessage::RemoveLesson(lesson).into()),
        ("draft-half", DraftMessage::Reset.into()),
        ("homework-student", LearnMessage::LeaveCourse.into()),
        ("homework-student", LearnMessage::RestartCourse.into()),
    ] {
        let mut tab = browser_with(session).open();
        if delete.get::<LearnMessage>().is_some() {
            tab.go("course-the-lock-that-expired");
            for address in follow {
                tab.go(address);
                tab.does(LessonMessage::Predict(0));
            }
        }
        let had = tab.cx.progress.items();
        tab.does(delete);
        assert!(had.iter().any(|item| !tab.cx.progress.items().contains(item)), "{session}");
        let undo = undo(&tab);
        tab.reload();
        tab.does(undo);
        let lost = had.iter().filter(|item| !tab.cx.progress.items().contains(item));
        assert_eq!(Vec::from_iter(lost.map(super::Item::key)), [""; 0], "{session}");
        assert!(tab.cx.progress.bin.is_empty(), "{session}");
    }
}

#[test]
fn a_restored_slide_returns_to_its_place_in_the_course_as_it_is_now() {
    let mut tab = browser_with("trainer-course-lesson-homework").open();
    let mut expected = tab.cx.progress.planned.toggle("the-herd");
    tab.does(TeachMessage::RemoveLesson(expected.lessons[0]));
    let (undo, longer) = (undo(&tab), tab.cx.progress.planned.toggle("the-herd"));
    expected.title = "Renamed".into();
    tab.does_all([TeachMessage::Plan(longer), TeachMessage::Title("Renamed".into())]);
    tab.does(undo);
    assert!(tab.cx.progress.planned == expected && tab.cx.progress.bin.is_empty());
}

#[test]
fn a_course_and_homework_that_others_replace_can_be_restored() {
    let mut tab = browser_with("homework-student").open();
    tab.go("course-double-spend.the-herd");
    let had = (tab.cx.progress.followed.clone(), tab.cx.progress.homework_route());
    tab.go(&READING_PATHS[0].plan().link());
    let undo = undo(&tab);
    tab.go("learn/homework/balance-fix");
    let homework = tab.cx.progress.bin[1].at;
    tab.does(undo);
    tab.does(PageMessage::Undelete(homework));
    assert!((tab.cx.progress.followed.clone(), tab.cx.progress.homework_route()) == had);
}

#[test]
fn a_half_typed_slide_outlives_a_rehearsal_and_a_reload() {
    let (mut tab, typed) = (Browser::default().open(), ["Rules", "No phones"].map(String::from));
    tab.does(TeachMessage::TypeSlide(typed.clone()));
    tab.go("teach/double-spend");
    tab.reload();
    assert_eq!(tab.teach.planner().new_slide, typed);
}

#[test]
fn the_bin_keeps_a_deletion_for_thirty_days() {
    let browser = browser_with("class-trainer");
    let mut tab = browser.open();
    tab.does(TeachMessage::ForgetResults);
    for (days, kept) in [(29.0, 1), (2.0, 0)] {
        browser.now_ms.update(|now| now + days * 86_400_000.0);
        tab.go("teach");
        assert_eq!(browser.open().cx.progress.bin.len(), kept);
    }
}

#[test]
fn a_tab_saves_its_work_again_after_the_browser_has_wiped_the_storage() {
    let (browser, mut tab, _) = two_drafts();
    tab.does(find(0));
    browser.storage.remove(SESSION);
    browser.open().go("teach");
    tab.does(PlayerMessage::Back);
    assert_eq!(card(&browser.open()), (1, 0));
}
