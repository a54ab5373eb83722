//! Tests that outdated results and notices are marked or removed, and that the user's work is kept.

use faultline_engine::words::Lang;
use faultline_engine::{BranchId, Instruction};
use faultline_kernel::NodeId;
use faultline_lab::message::Topic;
use faultline_lab::{Command, Goal, Runner};
use faultline_player::base::choices::Dialog;
use faultline_player::base::message::PageMessage;
use faultline_player::base::notice::Notice;
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_player::player::{PlayerMessage, scripts};
use faultline_player::questions::sheet::panel::{JobPanel, SheetMessage};

use super::player::crash;
use crate::page::sections::lesson::LessonMessage;
use crate::page::shell::saved::testing::show_nth_run;
use crate::page::shell::state::State;

fn page() -> State {
    let mut page = State::new(Lang::En, true);
    page.send(LessonMessage::Turn { onward: true });
    page
}

/// Runs the page's pending requests to completion, and delivers the last answer.
fn work(page: &mut State) {
    let mut runner = Runner::default();
    let mut last = None;
    let sent = page.player().panel::<JobPanel>().unwrap().question() - 1;
    for ask in page.cx.jobs.outgoing(sent) {
        last = runner.ask(&ask);
    }
    while runner.is_busy() {
        last = runner.work(|| 0.0).or(last);
    }
    page.send(PageMessage::Worker(Some(last.expect("an answer"))));
}

fn is_outdated(page: &State) -> bool {
    page.player().panel::<JobPanel>().is_some_and(|sheet| sheet.is_outdated(page.run()))
}

fn charges(page: &State) -> u32 {
    page.run().look().world().books().payments.iter().map(|payment| payment.times()).sum()
}

fn broken_by_the_search() -> State {
    let mut page = page();
    page.send(SheetMessage::Ask(Command::BreakAny, None));
    work(&mut page);
    assert_eq!((charges(&page), is_outdated(&page)), (2, false));
    page
}

#[test]
fn what_a_search_found_is_marked_once_the_settings_have_changed() {
    let mut page = broken_by_the_search();
    page.send(FreePlayMessage::Set("fencing", "on".into()));
    assert!(is_outdated(&page));
    page.send(page.player().panel::<JobPanel>().unwrap().back());
    assert_eq!((charges(&page), is_outdated(&page)), (2, false));
    page.send(PlayerMessage::Seek(2));
    assert!(!is_outdated(&page), "it is the same run");
    page.send(crash(1));
    assert!(is_outdated(&page), "it goes another way");
}

#[test]
fn a_search_takes_what_is_set_now() {
    let fencing = |page: &State| {
        let asked = page.cx.jobs.request(Topic::Sheet).expect("an ask");
        !asked.contains("set fencing off")
    };
    let mut page = broken_by_the_search();
    page.send(FreePlayMessage::Set("fencing", "on".into()));
    page.send(SheetMessage::Ask(Command::Form(Goal::Break), Some(0)));
    assert!(fencing(&page) && !is_outdated(&page));
    page.send(FreePlayMessage::Set("fencing", "off".into()));
    assert!(!fencing(&page) && !is_outdated(&page), "the form is about what is shown");
    page.send(SheetMessage::Ask(Command::Search(Goal::Break), Some(0)));
    assert!(!fencing(&page));
    page.send(FreePlayMessage::Set("fencing", "on".into()));
    let here = page.run().clone();
    work(&mut page);
    assert!(page.run().is(&here), "whoever has gone on is not called back");
    page.send(page.player().panel::<JobPanel>().unwrap().again());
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
    page.send(PlayerMessage::Open(Box::new(run)));
    page.send(PageMessage::Notice(Some(Notice::Unmet(unmet))));
    page.send(PlayerMessage::Step);
    assert!(matches!(page.cx.notice(), Some(Notice::Unmet(_))));
    page.send(PlayerMessage::Open(Box::new(script("").0)));
    assert_eq!(page.cx.notice(), None);
    page.send(PageMessage::Follow("run-nonsense".into()));
    show_nth_run(&mut page, 0);
    assert!(matches!(page.cx.notice(), Some(Notice::Link(_))), "it is about no run");
    page.send(PageMessage::Notice(Some(Notice::RunsSetAside)));
    show_nth_run(&mut page, 0);
    assert_eq!(page.cx.notice(), Some(Notice::RunsSetAside));
}

#[test]
fn what_could_not_be_done_is_told_until_something_else_is() {
    let mut page = page();
    page.send(PlayerMessage::Jump { onward: true });
    page.send(PlayerMessage::Give(
        vec![Instruction::Do(faultline_kernel::Action::Resume(NodeId(1)))],
        None,
    ));
    assert!(matches!(page.cx.notice(), Some(Notice::Refused(_))));
    page.send(PlayerMessage::Step);
    assert_eq!(page.cx.notice(), None);
}

#[test]
fn the_end_is_first_where_a_law_breaks() {
    let mut page = page();
    page.send(PlayerMessage::ToEnd);
    let broken = |page: &State| {
        let run = page.run().look();
        let steps = run.index().breaks().iter().map(|(_, step)| *step as usize);
        (steps.min(), run.position())
    };
    let (first, here) = broken(&page);
    assert_eq!((first, charges(&page)), (Some(here), 2));
    page.send(PlayerMessage::ToEnd);
    assert!(broken(&page).1 > here && page.run().look().is_quiet());
    page.send(PlayerMessage::ToStart);
    page.send(PlayerMessage::ToEnd);
    assert_eq!(broken(&page).1, here, "also in what has been played");
}

#[test]
fn a_link_to_a_part_of_the_open_lesson_only_turns_to_it() {
    let mut page = page();
    page.send(LessonMessage::Turn { onward: true });
    page.send(LessonMessage::Turn { onward: true });
    page.send(crash(1));
    page.send(PlayerMessage::Seek(1));
    page.send(crash(2));
    let done = page.run().look().branches().len();
    let open = page.run().clone();
    page.send(PageMessage::Follow("lesson-the-lock-that-expired-4".into()));
    assert!(page.run().is(&open) && page.cx.runs.count() == 1);
    assert_eq!(page.run().lesson_state().map(|it| it.number()), Some(3));
    assert!(page.run().look().branches().len() >= done);
}

#[test]
fn what_was_done_in_a_lesson_stays_when_another_one_opens() {
    let mut page = page();
    page.send(LessonMessage::Open("whose-lock-did-you-delete"));
    assert_eq!(page.cx.runs.count(), 1, "nothing was done in the first one");
    page.send(PlayerMessage::ToEnd);
    page.send(PlayerMessage::Seek(3));
    page.send(crash(1));
    let done = page.run().look().fingerprint();
    page.send(PageMessage::Follow("lesson-the-lock-that-expired-2".into()));
    assert_eq!(
        (page.cx.runs.count(), page.run_screen().lesson_at(&page.cx)),
        (2, Some(page.player().run_id(&page.cx)))
    );
    show_nth_run(&mut page, 1);
    assert_eq!(page.run().look().fingerprint(), done);
    assert_eq!(page.run().look().current(), BranchId(1));
}

#[test]
fn what_opens_is_in_sight() {
    let mut page = broken_by_the_search();
    page.send(PageMessage::Dialog(Some(Dialog::Slides)));
    page.send(LessonMessage::Open("whose-lock-did-you-delete"));
    assert!(!page.player().has_panel::<JobPanel>() && page.cx.dialog().is_none());
}
