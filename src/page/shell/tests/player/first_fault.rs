//! A visitor makes a fault in a film of the first screen.

use faultline_engine::words::Lang;
use faultline_engine::{Instruction, RunFault};
use faultline_kernel::{Action, NodeId, Span};
use faultline_player::base::message::PageMessage;
use faultline_player::base::section::Section;
use faultline_player::player::PlayerMessage;
use faultline_player::player::free_play::moves::FreePlayMessage;

use super::run_link::shows;
use crate::page::shell::state::State;

fn node(page: &State, name: &str) -> NodeId {
    NodeId(page.run().look().world().names().iter().position(|known| known == name).unwrap() as u8)
}

fn make(page: &mut State, action: Action, lasts: Option<Span>) {
    page.send(PlayerMessage::PutFault(vec![Instruction::Do(action)], lasts));
}

fn faults(page: &State) -> usize {
    RunFault::all(&page.run().look()).len()
}

#[test]
fn a_pause_replaces_the_films_own_and_charges_twice_at_whichever_step_it_is_made() {
    for step in [1, 3, 12, usize::MAX] {
        let mut page = State::new(Lang::En, true);
        page.send(PlayerMessage::Seek(step));
        let worker = node(&page, "worker-a");
        make(&mut page, Action::Pause(worker), Some(Span::s(40)));
        assert_eq!((page.cx.section(), faults(&page)), (Section::Playground, 1), "step {step}");
        assert!(
            ["Order 42 charged twice", "Why?", "Undo", "My faults"]
                .iter()
                .all(|words| shows(&page, words))
        );
        page.send(FreePlayMessage::Undo);
        assert!(faults(&page) == 0 && shows(&page, "Order 42 charged once"));
    }
}

#[test]
fn a_fault_that_never_hurts_says_why() {
    let mut page = State::new(Lang::En, true);
    let worker = node(&page, "worker-b");
    make(&mut page, Action::Pause(worker), Some(Span::s(40)));
    assert!(faults(&page) == 1 && shows(&page, "that machine gets no work"));
}

#[test]
fn a_race_that_overdraws_by_itself_is_not_called_harmless() {
    let mut page = State::new(Lang::En, true);
    page.send(PageMessage::Follow("learn/double-spend".into()));
    let app = node(&page, "app-a");
    make(&mut page, Action::Pause(app), Some(Span::s(40)));
    assert!(shows(&page, "overdrawn") && shows(&page, "This damage needs no fault"));
}

#[test]
fn a_crash_of_the_coordinator_blocks_the_banks() {
    let mut page = State::new(Lang::En, true);
    page.send(PageMessage::Follow("learn/in-doubt-for-ever".into()));
    page.send(PlayerMessage::Seek(1));
    let coordinator = node(&page, "transfers");
    make(&mut page, Action::Crash { node: coordinator, keep: 0 }, None);
    assert!(faults(&page) == 1 && shows(&page, "blocked") && shows(&page, "when it does harm"));
}
