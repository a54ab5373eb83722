use faultline_engine::fix::Grade;
use faultline_engine::words::Lang;
use faultline_lab::{Command, Runner};

use super::RepairMessage::{BringBack, Check, Hint, StartOver, StepThrough, UseSolution, Write};
use super::view::line_marks;
use super::*;
use crate::page::places::code::{CodeMessage, Opened};
use crate::page::shell::place::Editor;
use crate::page::shell::saved::testing::Browser;
use crate::page::shell::saved::{restore, save};
use crate::page::state::message::Message;
use crate::page::state::{Act, Dialog, LabAct};

impl State {
    /// Answers the latest request for checks, as the worker does.
    pub(crate) fn answer_checks(&mut self) {
        self.answer_request(&self.checks.request.clone().unwrap());
    }

    fn answer_request(&mut self, request: &str) {
        let mut runner = Runner::default();
        let mut reports = Vec::from_iter(runner.ask(request));
        while runner.is_busy() {
            reports.extend(runner.work(|| 0.0));
        }
        reports.into_iter().for_each(|report| self.act(Act::Lab(LabAct::Answered(report))));
    }
}

fn at(address: &str) -> State {
    let mut page = State::new(Lang::En, true);
    page.act(Act::Follow(address.into()));
    page
}

fn send(page: &mut State, messages: &[RepairMessage]) {
    messages.iter().for_each(|message| page.update(Message::Repair(message.clone())));
}

fn opened(session: &str) -> State {
    restore(session, State::new(Lang::En, true)).unwrap()
}

fn text(page: &State) -> &str {
    let level = page.level_shown().unwrap();
    page.learn.repairs.of(level.id).unwrap().text(level)
}

fn grade(page: &State) -> Option<Grade> {
    page.checked_program()?.report.grade
}

#[test]
fn a_pass_counts_for_the_submitted_text_after_the_learner_has_moved_on() {
    let (mut page, level) = (at("learn/repair"), &levels::all()[0]);
    send(&mut page, &[Hint, UseSolution, Check, Write("later".into())]);
    page.act(Act::Follow("playground".into()));
    page.answer_checks();
    page.go(&Route::level(level));
    send(&mut page, &[Hint, Hint, StartOver]);
    let mut page = opened(&save(&page));
    let work = page.learn.repairs.of(level.id).unwrap();
    assert_eq!((&*work.solved, work.hints), (level.solution, 1));
    page.act(Act::Follow("learn/repair".into()));
    assert_eq!(page.level_shown(), levels::all().get(1));
}

#[test]
fn a_late_pass_does_not_count_for_a_newer_text() {
    let mut page = at("learn/repair");
    send(&mut page, &[UseSolution, Check]);
    let earlier = page.checks.request.clone().unwrap();
    send(&mut page, &[StartOver, Check]);
    page.answer_request(&earlier);
    assert_eq!(grade(&page), None);
    assert!(!page.learn.repairs.has_solved(&levels::all()[0]));
}

#[test]
fn the_found_run_leads_back_to_its_level_even_after_a_reload() {
    let mut page = at("learn/repair/retry");
    send(&mut page, &[Check]);
    for _ in 0..2 {
        page.answer_checks();
        assert!(line_marks(&page, text(&page)).contains("blamed"));
        assert_eq!(line_marks(&page, "an edited text"), "");
        send(&mut page, &[StepThrough]);
        page = opened(&save(&page));
        page.act(Act::ToEnd);
        assert!(!page.run().look().broken().is_empty());
        page.act(Act::Dialog(Some(Dialog::Program)));
        assert_eq!((&*page.route().to_string(), page.runs.len()), ("learn/repair/retry", 2));
    }
}

#[test]
fn after_the_worker_fails_only_a_press_asks_again() {
    let mut page = at("learn/repair/retry");
    send(&mut page, &[Check]);
    let request = page.checks.request.clone();
    page.act(Act::Lab(LabAct::Failed));
    assert!(page.checks.request == request && page.checked_program().is_none());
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
        tab.playback.now_ms = 60_000.0;
        send(tab, &[Write("mine".into())]);
        tab.save();
    }
    elsewhere.open_progress(Ok(theirs.file()));
    elsewhere.go(&address);
    for mut page in [browser.open(), elsewhere] {
        assert!(page.learn.repairs.has_solved(&levels::all()[0]));
        assert_eq!(text(&page), "mine");
        send(&mut page, &[BringBack]);
        assert_eq!(text(&page), "theirs");
    }
}

#[test]
fn the_python_editor_checks_a_transfer_and_searches_a_lock() {
    let lock = at("code/python").text_in(Editor::Python).to_owned();
    let mut page = at("playground/commit/python");
    page.act(Act::Lab(LabAct::Ask(Command::BreakAny, None)));
    let mut page = opened(&save(&page));
    page.answer_checks();
    assert_eq!((grade(&page), page.lab.is_open()), (Some(Grade::Broken), false));
    let lock = Opened::new(Editor::Python, Lang::En, &lock, &[]).unwrap();
    page.update(Message::Code(CodeMessage::Ask(lock)));
    assert_eq!((grade(&page), page.lab.is_open()), (None, true));
}

#[test]
fn a_program_that_has_passed_can_be_brought_back() {
    let mut page = at("learn/repair/retry");
    send(&mut page, &[Write("mine".into())]);
    page.learn.repairs.entry("retry").solved = "mine".into();
    send(&mut page, &[Write("min".into()), Write("mi".into()), BringBack]);
    assert_eq!(text(&page), "mine");
}

#[test]
fn a_run_with_other_retries_is_searched_with_them() {
    let mut page = at("playground");
    let script =
        "run commit/python\nset ask-again 700ms\nat 0s submit transfer 7\nplay until quiet";
    page.open(crate::page::shell::scripts::open(Lang::En, script).unwrap().0);
    page.act(Act::Lab(LabAct::Ask(Command::BreakAny, None)));
    assert!(page.lab.is_open() && page.checked_program().is_none());
}
