//! Tests of the menu's choices, and of when the menu closes.

use super::content::MenuSubject;
use super::*;
use crate::page::base::message::PageMessage;
use crate::page::player::selection::Selection;
use crate::page::shell::state::State;

/// The step in which the coordinator of two-phase commit decides.
const DECISION: usize = 6;

fn open(route: &str) -> State {
    let mut page = State::new(Lang::En, true);
    page.send(PageMessage::Follow(route.into()));
    page
}

fn usual(page: &State, selection: Selection) -> Vec<MenuChoice> {
    let menu = FaultMenu { run: page.run(), lang: Lang::En };
    menu.content(&MenuSubject::Selected(selection), Span::s(15)).unwrap().usual
}

#[test]
fn only_a_delay_of_an_arrow_has_a_length() {
    let mut page = open("playground/commit/two-phase");
    page.send(PlayerMessage::ToEnd);
    let mut choices = usual(&page, Selection::Step(DECISION));
    choices.retain(|choice| choice.is_timed);
    assert_eq!(Vec::from_iter(choices.iter().map(|choice| &choice.text)), ["Delay 15 s"]);
}

#[test]
fn the_menu_closes_when_the_run_moves_on_and_its_node_stays_inspected() {
    let mut page = open("playground/commit/two-phase");
    for message in [
        PlayerMessage::Step,
        PlayerMessage::ToEnd,
        PlayerMessage::Back,
        PlayerMessage::Seek(2),
        PlayerMessage::TogglePlay,
    ] {
        page.send(PlayerMessage::Select(Some(Selection::Node(NodeId(1)))));
        assert!(page.player().selection().is_some());
        page.send(message);
        assert_eq!((page.player().selection(), page.player().node()), (None, Some(NodeId(1))));
    }
}
