use faultline_engine::fix::Grade;
use faultline_engine::words::Lang;
use faultline_lab::{Command, Runner};
use faultline_player::base::message::PageMessage;
use faultline_player::base::section::Editor;
use faultline_player::player::{PlayerMessage, scripts};
use faultline_player::questions::sheet::panel::{JobPanel, SheetMessage};

use super::RepairMessage::{BringBack, Check, Hint, StartOver, StepThrough, UseSolution, Write};
use super::checks::CheckedProgram;
use super::view::answer::line_marks;
use super::*;
use crate::page::sections::code::CodeMessage;
use crate::page::sections::code::answer::Opened;
use crate::page::sections::learn::repair::level_route;
use crate::page::shell::saved::testing::Browser;
use crate::page::shell::saved::{restore, save};
use crate::page::shell::state::State;

impl State {
    /// Answers the latest request for checks, as the worker does.
    pub(crate) fn answer_checks(&mut self) {
        self.answer_request(&self.cx.jobs.request(Topic::Repair).unwrap());
    }

    fn answer_request(&mut self, request: &str) {
        let mut runner = Runner::default();
        let mut reports = Vec::from_iter(runner.ask(request));
        while runner.is_busy() {
            reports.extend(runner.work(|| 0.0));
        }
        reports.into_iter().for_each(|report| self.send(PageMessage::Worker(Some(report))));
    }
}

fn at(address: &str) -> State {
    let mut page = State::new(Lang::En, true);
    page.send(PageMessage::Follow(address.into()));
    page
}

fn send(page: &mut State, messages: &[RepairMessage]) {
    messages.iter().for_each(|message| page.send(message.clone()));
}

fn opened(session: &str) -> State {
    restore(session, State::new(Lang::En, true)).unwrap()
}

fn level_shown(page: &State) -> Option<&'static Level> {
    let Route::Repair(id) = page.route() else { return None };
    levels::find(&id)
}

/// Returns the program whose checks are on the screen: of a level, or beside an editor.
fn checked_program(page: &State) -> Option<&CheckedProgram> {
    match level_shown(page) {
        Some(level) => page.learn.checks.of(level.id),
        None => page.editor_shown()?.checked_program(&page.cx),
    }
}

fn text(page: &State) -> &str {
    let level = level_shown(page).unwrap();
    page.cx.progress.repairs.of(level.id).unwrap().text(level)
}

fn grade(page: &State) -> Option<Grade> {
    checked_program(page)?.report.grade
}

#[test]
fn a_pass_counts_for_the_submitted_text_after_the_learner_has_moved_on() {
    let (mut page, level) = (at("learn/repair"), &levels::all()[0]);
    send(&mut page, &[Hint, UseSolution, Check, Write("later".into())]);
    page.send(PageMessage::Follow("playground".into()));
    page.answer_checks();
    page.go(&level_route(level));
    send(&mut page, &[Hint, Hint, StartOver]);
    let mut page = opened(&save(&page));
    let work = page.cx.progress.repairs.of(level.id).unwrap();
    assert_eq!((&*work.solved, work.hints), (level.solution, 1));
    page.send(PageMessage::Follow("learn/repair".into()));
    assert_eq!(level_shown(&page), levels::all().get(1));
}

#[test]
fn a_late_pass_does_not_count_for_a_newer_text() {
    let mut page = at("learn/repair");
    send(&mut page, &[UseSolution, Check]);
    let earlier = page.cx.jobs.request(Topic::Repair).unwrap();
    send(&mut page, &[StartOver, Check]);
    page.answer_request(&earlier);
    assert_eq!(grade(&page), None);
    assert!(!page.cx.progress.repairs.has_solved(&levels::all()[0]));
}

#[test]
fn the_found_run_leads_back_to_its_level_even_after_a_reload() {
    let mut page = at("learn/repair/retry");
    send(&mut page, &[Check]);
    for _ in 0..2 {
        page.answer_checks();
        assert!(line_marks(Lang::En, checked_program(&page), text(&page)).contains("blamed"));
        assert_eq!(line_marks(Lang::En, checked_program(&page), "an edited text"), "");
        send(&mut page, &[StepThrough]);
        page = opened(&save(&page));
        page.send(PlayerMessage::ToEnd);
        assert!(!page.run().look().broken().is_empty());
        page.send(PageMessage::Edit(Editor::Python));
        assert_eq!((&*page.route().to_string(), page.cx.runs.count()), ("learn/repair/retry", 2));
    }
}

#[test]
fn after_the_worker_fails_only_a_press_asks_again() {
    let mut page = at("learn/repair/retry");
    send(&mut page, &[Check]);
    let request = page.cx.jobs.request(Topic::Repair);
    page.send(PageMessage::Worker(None));
    assert!(page.cx.jobs.request(Topic::Repair) == request && checked_program(&page).is_none());
    send(&mut page, &[Check]);
    page.answer_checks();
    assert_eq!(grade(&page), Some(Grade::Broken));
}

#[test]
fn every_replaced_draft_can_be_brought_back() {
    let mut page = at("learn/repair/undo");
    send(&mut page, &[Write("a".into()), StartOver, Write("b".into()), UseSolution, StartOver]);
    send(&mut page, &[Write("c".into())]);
    for draft in ["b", "a", "c", "b"] {
        send(&mut page, &[BringBack]);
        assert_eq!(text(&page), draft);
    }
}

#[test]
fn another_tab_or_a_file_adds_its_draft_and_its_tick() {
    let (browser, address) = (Browser::default(), at("learn/repair").route().to_string());
    let [mut mine, mut theirs, mut elsewhere] =
        [browser.open(), browser.open(), Browser::default().open()];
    [&mut mine, &mut theirs, &mut elsewhere].into_iter().for_each(|tab| tab.go(&address));
    send(&mut theirs, &[UseSolution, Check, Write("theirs".into())]);
    theirs.answer_checks();
    theirs.save();
    for tab in [&mut mine, &mut elsewhere] {
        tab.cx.window.now_ms = 60_000.0;
        send(tab, &[Write("mine".into())]);
        tab.save();
    }
    State::send(&mut elsewhere, PageMessage::OpenProgress(Ok(theirs.file())));
    elsewhere.go(&address);
    for mut page in [browser.open(), elsewhere] {
        assert!(page.cx.progress.repairs.has_solved(&levels::all()[0]));
        assert_eq!(text(&page), "mine");
        send(&mut page, &[BringBack]);
        assert_eq!(text(&page), "theirs");
    }
}

#[test]
fn the_python_editor_checks_a_transfer_and_searches_a_lock() {
    let lock = at("code/python").editor_shown().unwrap().text(Lang::En).to_owned();
    let mut page = at("playground/commit/python");
    page.send(SheetMessage::Ask(Command::BreakAny, None));
    let mut page = opened(&save(&page));
    page.answer_checks();
    assert_eq!((grade(&page), page.player().has_panel::<JobPanel>()), (Some(Grade::Broken), false));
    let lock = Opened::new(Editor::Python, Lang::En, &lock, &[]).unwrap();
    page.send(CodeMessage::Ask(lock));
    assert_eq!((grade(&page), page.player().has_panel::<JobPanel>()), (None, true));
}

#[test]
fn a_program_that_has_passed_can_be_brought_back() {
    let mut page = at("learn/repair/retry");
    send(&mut page, &[Write("mine".into())]);
    page.cx.progress.repairs.entry("retry").solved = "mine".into();
    send(&mut page, &[Write("min".into()), Write("mi".into()), BringBack]);
    assert_eq!(text(&page), "mine");
}

#[test]
fn a_run_with_other_retries_is_searched_with_them() {
    let mut page = at("playground");
    let script =
        "run commit/python\nset ask-again 700ms\nat 0s submit transfer 7\nplay until quiet";
    page.send(PlayerMessage::Open(Box::new(scripts::open(Lang::En, script).unwrap().0)));
    page.send(SheetMessage::Ask(Command::BreakAny, None));
    assert!(page.player().has_panel::<JobPanel>() && checked_program(&page).is_none());
}
