//! Tests of the menu's choices, and of when the menu closes.

use super::content::MenuSubject;
use super::*;
use crate::page::player::selection::Selection;
use crate::page::state::State;

/// The step in which the coordinator of two-phase commit decides.
const DECISION: usize = 6;

fn open(route: &str) -> State {
    let mut page = State::new(Lang::En, true);
    page.act(Act::Follow(route.into()));
    page
}

fn usual(page: &State, selection: Selection) -> Vec<MenuChoice> {
    let menu = FaultMenu { run: page.run(), lang: Lang::En };
    menu.content(&MenuSubject::Selected(selection), Span::s(15)).unwrap().usual
}

#[test]
fn only_a_delay_of_an_arrow_has_a_length() {
    let mut page = open("playground/commit/two-phase");
    page.act(Act::ToEnd);
    let mut choices = usual(&page, Selection::Step(DECISION));
    choices.retain(|choice| choice.is_timed);
    assert_eq!(Vec::from_iter(choices.iter().map(|choice| &choice.text)), ["Delay 15 s"]);
}

#[test]
fn the_menu_closes_when_the_run_moves_on_and_its_node_stays_inspected() {
    let mut page = open("playground/commit/two-phase");
    for act in [Act::Step, Act::ToEnd, Act::Back, Act::Seek(2), Act::TogglePlay] {
        page.act(Act::Select(Some(Selection::Node(NodeId(1)))));
        assert!(page.selected.is_some());
        page.act(act);
        assert_eq!((&page.selected, page.node), (&None, Some(NodeId(1))));
    }
}
