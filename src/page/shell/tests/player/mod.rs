use faultline_engine::words::Lang;
use faultline_engine::{BranchId, Instruction};
use faultline_kernel::{Action, NodeId, Refusal};

pub(crate) mod drag;
mod first_fault;
mod goal_drag;
mod irrelevant;
mod menu;
mod naming;
pub(crate) mod run_link;
mod see_as;
mod settings;
mod stage;
mod your_turn;

use faultline_player::base::message::AnyMessage;
use faultline_player::base::notice::Notice;
use faultline_player::player::PlayerMessage;
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_player::player::preferences::PreferencesMessage;
use faultline_player::player::selection::Selection;

use crate::class::screen::Phase;
use crate::page::sections::lesson::LessonMessage;
use crate::page::sections::lesson::classroom::ClassMessage;
use crate::page::shell::saved::testing::{nth_run, shown_index};
use crate::page::shell::state::State;

/// Returns the page at the first beat of the first lesson.
fn page() -> State {
    let mut page = State::new(Lang::En, true);
    page.send(LessonMessage::Turn { onward: true });
    page
}

pub(super) fn crash(node: u8) -> PlayerMessage {
    let crash = Action::Crash { node: NodeId(node), keep: 0 };
    PlayerMessage::Give(vec![Instruction::Do(crash)], None)
}

fn position(page: &State) -> usize {
    page.run().look().position()
}

#[test]
fn stepping_and_seeking_walk_the_run() {
    let mut page = page();
    page.send(PlayerMessage::ToStart);
    page.send(PlayerMessage::Step);
    page.send(PlayerMessage::Step);
    assert_eq!(position(&page), 2);
    page.send(PlayerMessage::Back);
    assert_eq!(position(&page), 1);
    page.send(PlayerMessage::ToStart);
    page.send(PlayerMessage::Back);
    assert_eq!(position(&page), 0);
}

#[test]
fn a_playhead_is_dragged_until_it_rests_or_something_else_is_done() {
    let mut page = page();
    page.send(PlayerMessage::Step);
    page.send(PlayerMessage::Step);
    for end in [
        AnyMessage::from(PlayerMessage::Rest),
        PlayerMessage::Step.into(),
        PreferencesMessage::Lang(Lang::Zh).into(),
    ] {
        page.send(PlayerMessage::Scrub(1));
        assert!(page.player().is_scrubbing() && position(&page) == 1);
        page.send(end);
        assert!(!page.player().is_scrubbing());
    }
}

#[test]
fn a_change_makes_another_handle() {
    let mut page = page();
    let before = page.run().clone();
    page.send(PreferencesMessage::Lang(Lang::Zh));
    assert!(*page.run() == before, "the language does not change the run");
    page.send(PlayerMessage::Step);
    assert!(*page.run() != before);
}

#[test]
fn playing_stops_where_a_law_breaks() {
    let mut page = page();
    page.send(PlayerMessage::ToStart);
    page.send(PlayerMessage::TogglePlay);
    for _ in 0..500 {
        page.send(PlayerMessage::Tick);
    }
    assert!(!page.player().is_playing());
    let run = page.run().look();
    let here = run.position() as u32;
    assert!(run.index().breaks().iter().any(|(_, step)| *step == here), "at {here}");
}

#[test]
fn what_cannot_be_done_is_told_and_changes_nothing() {
    let mut page = page();
    page.send(PlayerMessage::Step);
    let fingerprint = page.run().look().fingerprint();
    page.send(PlayerMessage::Give(vec![Instruction::Do(Action::Resume(NodeId(1)))], None));
    assert_eq!(page.cx.notice(), Some(Notice::Refused(Refusal::NotPaused(NodeId(1)))));
    assert_eq!(page.run().look().fingerprint(), fingerprint);
    page.send(FreePlayMessage::Set("work", "soon".into()));
    assert!(matches!(page.cx.notice(), Some(Notice::Setting(_))));
    assert_eq!(page.cx.runs.count(), 1);
}

#[test]
fn a_fault_in_the_past_forks() {
    let mut page = page();
    page.send(PlayerMessage::ToEnd);
    page.send(PlayerMessage::Seek(3));
    page.send(crash(1));
    assert_eq!(page.run().look().branches().len(), 2);
    page.send(PlayerMessage::Branch(BranchId(0)));
    assert_eq!(page.run().look().current(), BranchId(0));
}

#[test]
fn another_setting_is_another_run() {
    let mut page = page();
    page.send(PlayerMessage::ToEnd);
    page.send(FreePlayMessage::Set("work", "5s".into()));
    assert_eq!((page.cx.runs.count(), shown_index(&page)), (2, 1));
    page.send(FreePlayMessage::Set("work", "5s".into()));
    assert_eq!(page.cx.runs.count(), 2, "nothing has changed");
    close(&mut page, 0);
    assert_eq!((page.cx.runs.count(), shown_index(&page)), (1, 0));
    close(&mut page, 0);
    assert_eq!(page.cx.runs.count(), 1, "the last one stays");
}

fn close(page: &mut State, at: usize) {
    page.send(PlayerMessage::Close(nth_run(page, at)));
}

#[test]
fn two_presses_that_meet_the_same_button_close_one_run() {
    let mut page = page();
    page.send(FreePlayMessage::Set("work", "5s".into()));
    page.send(FreePlayMessage::Set("work", "6s".into()));
    let pressed = PlayerMessage::Close(nth_run(&page, 1));
    page.send(pressed.clone());
    page.send(pressed);
    assert_eq!(page.cx.runs.count(), 2);
}

#[test]
fn two_presses_for_another_seed_are_two_seeds_on() {
    let mut page = page();
    let seed = |page: &State| page.run().look().setup().seed;
    let first = seed(&page);
    page.send(FreePlayMessage::NextSeed);
    page.send(FreePlayMessage::NextSeed);
    assert_eq!((seed(&page), page.cx.runs.count()), (first.next().next(), 3));
}

#[test]
fn a_node_that_is_not_there_is_not_selected() {
    let mut page = page();
    page.send(PlayerMessage::Select(Some(Selection::Node(NodeId(77)))));
    assert_eq!((page.player().selection(), page.player().node()), (None, None));
    page.send(PlayerMessage::Jump { onward: true });
    assert_eq!(page.cx.notice(), Some(Notice::SelectFirst));
}

fn beat(page: &State) -> usize {
    page.cx.runs[page.run_screen().lesson_at(&page.cx).unwrap()].lesson_state().unwrap().number()
}

fn play_out(page: &mut State) {
    for _ in 0..500 {
        page.send(PlayerMessage::Tick);
    }
    assert!(!page.player().is_playing());
}

/// Returns how often the order was charged.
fn charges(page: &State) -> u32 {
    page.run().look().world().books().payments.iter().map(|payment| payment.times()).sum()
}

#[test]
fn the_page_opens_with_the_damage() {
    for still in [false, true] {
        let page = State::new(Lang::En, still);
        assert_eq!(
            (
                page.player().is_playing(),
                page.player().shows_whole_run(),
                beat(&page),
                charges(&page)
            ),
            (false, true, 0, 2)
        );
    }
}

#[test]
fn from_the_damage_the_lesson_begins_at_its_start_and_nothing_moves() {
    for still in [false, true] {
        let mut page = State::new(Lang::En, still);
        page.send(LessonMessage::Turn { onward: true });
        assert_eq!((beat(&page), position(&page), page.player().is_playing()), (1, 0, false));
    }
}

#[test]
fn playing_goes_on_from_what_the_learner_did() {
    let mut page = State::new(Lang::En, false);
    for _ in 0..3 {
        page.send(LessonMessage::Turn { onward: true });
        play_out(&mut page);
    }
    page.send(crash(2));
    let done = (position(&page), page.run().look().fingerprint());
    page.send(PlayerMessage::Tick);
    assert_eq!(position(&page), done.0 + 1);
    page.send(PlayerMessage::Back);
    assert_eq!((position(&page), page.run().look().fingerprint()), done);
}

#[test]
fn next_and_previous_always_work() {
    let mut page = page();
    page.cx.window.reduces_motion = false;
    page.send(LessonMessage::Turn { onward: true });
    assert!(page.player().is_under_way(&page.cx));
    page.send(LessonMessage::Turn { onward: true });
    assert_eq!(
        (page.player().is_under_way(&page.cx), beat(&page)),
        (false, 2),
        "the way is cut short"
    );
    for _ in 0..50 {
        page.send(LessonMessage::Turn { onward: true });
        play_out(&mut page);
    }
    let count = page.run().lesson_state().unwrap().count();
    assert_eq!(beat(&page), count);
    for _ in 0..50 {
        page.send(LessonMessage::Turn { onward: false });
    }
    assert_eq!((beat(&page), position(&page)), (1, 0));
}

#[test]
fn a_lesson_waits_where_it_was_left() {
    let mut page = page();
    page.send(LessonMessage::Turn { onward: true });
    let there = position(&page);
    page.send(FreePlayMessage::Set("work", "5s".into()));
    page.send(PlayerMessage::Step);
    assert_ne!(page.run_screen().lesson_at(&page.cx), Some(page.player().run_id(&page.cx)));
    page.send(LessonMessage::Resume);
    assert_eq!(
        (page.run_screen().lesson_at(&page.cx), position(&page)),
        (Some(page.player().run_id(&page.cx)), there)
    );
    page.send(LessonMessage::Open("whose-lock-did-you-delete"));
    assert_eq!(page.cx.runs.iter().filter(|(_, run)| run.lesson_state().is_some()).count(), 1);
}

#[test]
fn a_prediction_is_kept_and_leads_on() {
    let mut page = page();
    while page.run().lesson_state().unwrap().question(Lang::En).is_none() {
        page.send(LessonMessage::Turn { onward: true });
    }
    let asked_at = beat(&page);
    page.send(LessonMessage::Predict(0));
    assert_eq!(beat(&page), asked_at + 1);
    assert!(page.run().lesson_state().unwrap().verdict(Lang::En).is_some());
}

#[test]
fn a_class_whose_hands_were_counted_hears_how_many_were_right() {
    let mut page = page();
    while page.run().lesson_state().unwrap().question(Lang::En).is_none() {
        page.send(LessonMessage::Turn { onward: true });
    }
    page.send(LessonMessage::Turn { onward: true });
    page.send(ClassMessage::CountHands);
    page.send(ClassMessage::Vote { choice: 99, count: 5 });
    page.send(LessonMessage::Clicker { onward: true });
    assert_eq!(page.cx.notice(), Some(Notice::Asking), "nobody has answered yet");
    for (choice, count) in [(0, 9), (1, 4), (0, 3)] {
        page.send(ClassMessage::Vote { choice, count });
    }
    page.send(LessonMessage::Clicker { onward: true });
    page.send(LessonMessage::Clicker { onward: true });
    let verdict = page.run().lesson_state().unwrap().verdict(Lang::En).expect("an answer");
    let counts: Vec<u32> = verdict.votes.iter().map(|it| it.count).collect();
    assert_eq!((verdict.predicted, &counts[..2]), (None, &[3, 4][..]));
    assert_eq!(verdict.votes.iter().filter(|it| it.right).count(), 1);
}

#[test]
fn a_class_is_led_by_one_press_after_the_other() {
    let mut page = page();
    page.send(ClassMessage::CountHands);
    let press = |page: &mut State, onward| {
        page.send(LessonMessage::Clicker { onward });
        (page.run_screen().phase(&page.cx), page.cx.notice() == Some(Notice::Asking))
    };
    while page.run_screen().phase(&page.cx) != Some(Phase::Open) {
        press(&mut page, true);
    }
    assert_eq!(press(&mut page, true), (Some(Phase::Open), true), "nobody has answered yet");
    page.send(ClassMessage::Vote { choice: 2, count: 9 });
    assert_eq!(press(&mut page, true), (Some(Phase::Counted), false));
    assert_eq!(press(&mut page, false), (Some(Phase::Open), false), "it is opened again");
    press(&mut page, true);
    assert_eq!(press(&mut page, true), (Some(Phase::Answered), false));
    let answer = page.run().lesson_state().unwrap().answer(Lang::En).expect("an answer");
    assert_eq!(answer.votes.iter().map(|it| it.count).sum::<u32>(), 9);
}
