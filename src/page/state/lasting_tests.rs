//! Tests that outdated results and notices are marked or removed, and that the user's work is kept.

use faultline_engine::BranchId;
use faultline_lab::{Command, Goal, Runner};

use super::tests::crash;
use super::*;
use crate::page::shell::scripts;

fn page() -> State {
    let mut page = State::new(Lang::En, true);
    page.act(Act::Lesson { onward: true });
    page
}

/// Runs the page's pending requests to completion, and delivers the last answer.
fn work(page: &mut State) {
    let mut runner = Runner::default();
    let mut last = None;
    for ask in page.lab.outgoing(0).collect::<Vec<_>>() {
        last = runner.ask(&ask);
    }
    while runner.is_busy() {
        last = runner.work(|| 0.0).or(last);
    }
    page.act(Act::Lab(LabAct::Answered(last.expect("an answer"))));
}

fn charges(page: &State) -> u32 {
    page.run().look().world().books().payments.iter().map(|payment| payment.times()).sum()
}

fn broken_by_the_search() -> State {
    let mut page = page();
    page.act(Act::Lab(LabAct::Ask(Command::BreakAny, None)));
    work(&mut page);
    assert_eq!((charges(&page), page.is_lab_outdated()), (2, false));
    page
}

#[test]
fn what_a_search_found_is_marked_once_the_settings_have_changed() {
    let mut page = broken_by_the_search();
    page.act(Act::Set("fencing", "on".into()));
    assert!(page.is_lab_outdated());
    page.act(Act::Lab(page.lab.back()));
    assert_eq!((charges(&page), page.is_lab_outdated()), (2, false));
    page.act(Act::Seek(2));
    assert!(!page.is_lab_outdated(), "it is the same run");
    page.act(crash(1));
    assert!(page.is_lab_outdated(), "it goes another way");
}

#[test]
fn a_search_takes_what_is_set_now() {
    let fencing = |page: &State| {
        let asked = page.lab.outgoing(0).last().expect("an ask");
        !asked.contains("set fencing off")
    };
    let mut page = broken_by_the_search();
    page.act(Act::Set("fencing", "on".into()));
    page.act(Act::Lab(LabAct::Ask(Command::Form(Goal::Break), Some(0))));
    assert!(fencing(&page) && !page.is_lab_outdated());
    page.act(Act::Set("fencing", "off".into()));
    assert!(!fencing(&page) && !page.is_lab_outdated(), "the form is about what is shown");
    page.act(Act::Lab(LabAct::Ask(Command::Search(Goal::Break), Some(0))));
    assert!(!fencing(&page));
    page.act(Act::Set("fencing", "on".into()));
    let here = page.run().clone();
    work(&mut page);
    assert!(page.run().is(&here), "whoever has gone on is not called back");
    page.act(Act::Lab(page.lab.again()));
    assert!(fencing(&page));
}

#[test]
fn a_notice_about_a_run_goes_with_it() {
    let text = "run lock/none\nat 0s submit order 42\n";
    let script = |expects: &str| {
        let opened = scripts::open(Lang::En, &format!("{text}{expects}"));
        opened.expect("it can be played")
    };
    let mut page = page();
    let (run, unmet) = script("expect order 42 charged 7 times\n");
    page.act(Act::Open(OpenRun(run)));
    page.act(Act::Notice(Some(Notice::Unmet(unmet))));
    page.act(Act::Step);
    assert!(matches!(page.notice, Some(Notice::Unmet(_))));
    page.act(Act::Open(OpenRun(script("").0)));
    assert_eq!(page.notice, None);
    page.act(Act::Follow("run-nonsense".into()));
    page.show_run(0);
    assert!(matches!(page.notice, Some(Notice::Link(_))), "it is about no run");
    page.act(Act::Notice(Some(Notice::RunsSetAside)));
    page.show_run(0);
    assert_eq!(page.notice, Some(Notice::RunsSetAside));
}

#[test]
fn what_could_not_be_done_is_told_until_something_else_is() {
    let mut page = page();
    page.act(Act::Jump { onward: true });
    page.act(Act::Give(vec![Instruction::Do(faultline_kernel::Action::Resume(NodeId(1)))], None));
    assert!(matches!(page.notice, Some(Notice::Refused(_))));
    page.act(Act::Step);
    assert_eq!(page.notice, None);
}

#[test]
fn the_end_is_first_where_a_law_breaks() {
    let mut page = page();
    page.act(Act::ToEnd);
    let broken = |page: &State| {
        let run = page.run().look();
        let steps = run.index().breaks().iter().map(|(_, step)| *step as usize);
        (steps.min(), run.position())
    };
    let (first, here) = broken(&page);
    assert_eq!((first, charges(&page)), (Some(here), 2));
    page.act(Act::ToEnd);
    assert!(broken(&page).1 > here && page.run().look().is_quiet());
    page.act(Act::ToStart);
    page.act(Act::ToEnd);
    assert_eq!(broken(&page).1, here, "also in what has been played");
}

#[test]
fn a_link_to_a_part_of_the_open_lesson_only_turns_to_it() {
    let mut page = page();
    page.act(Act::Lesson { onward: true });
    page.act(Act::Lesson { onward: true });
    page.act(crash(1));
    page.act(Act::Seek(1));
    page.act(crash(2));
    let done = page.run().look().branches().len();
    let open = page.run().clone();
    page.act(Act::Follow("lesson-the-lock-that-expired-4".into()));
    assert!(page.run().is(&open) && page.runs.len() == 1);
    assert_eq!(page.run().lesson_state().map(|it| it.number()), Some(3));
    assert!(page.run().look().branches().len() >= done);
}

#[test]
fn what_was_done_in_a_lesson_stays_when_another_one_opens() {
    let mut page = page();
    page.act(Act::OpenLesson("whose-lock-did-you-delete"));
    assert_eq!(page.runs.len(), 1, "nothing was done in the first one");
    page.act(Act::ToEnd);
    page.act(Act::Seek(3));
    page.act(crash(1));
    let done = page.run().look().fingerprint();
    page.act(Act::Follow("lesson-the-lock-that-expired-2".into()));
    assert_eq!((page.runs.len(), page.lesson_at()), (2, Some(page.at)));
    page.show_run(1);
    assert_eq!(page.run().look().fingerprint(), done);
    assert_eq!(page.run().look().current(), BranchId(1));
}

#[test]
fn what_opens_is_in_sight() {
    let mut page = broken_by_the_search();
    page.act(Act::Dialog(Some(Dialog::Lessons)));
    page.act(Act::OpenLesson("whose-lock-did-you-delete"));
    assert!(!page.lab.is_open() && page.dialog.is_none());
}
