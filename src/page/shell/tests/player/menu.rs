//! Tests of the menu's choices, and of when the menu closes.

use faultline_engine::words::Lang;
use faultline_kernel::{NodeId, Span};
use faultline_player::base::message::PageMessage;
use faultline_player::player::PlayerMessage;
use faultline_player::player::menu::content::MenuSubject;
use faultline_player::player::menu::message::PressedMessage;
use faultline_player::player::menu::{FaultMenu, MenuChoice};
use faultline_player::player::selection::Selection;

use crate::page::shell::state::State;

/// The step in which the coordinator of two-phase commit decides.
const DECISION: usize = 6;

fn open(route: &str) -> State {
    let mut page = State::new(Lang::En, true);
    page.send(PageMessage::Follow(route.into()));
    page
}

/// Presses the arrow that ends in `step`.
fn arrow(page: &State, step: usize) -> (FaultMenu<'_>, PressedMessage) {
    let subject = MenuSubject::Selected(Selection::Step(step));
    let message = PressedMessage::of(&page.run().look(), &subject).unwrap();
    (FaultMenu { run: page.run(), lang: Lang::En }, message)
}

#[test]
fn a_vote_says_what_it_is_for_and_what_its_loss_does_and_offers_two_faults() {
    let mut page = open("playground/commit/two-phase");
    page.send(PlayerMessage::ToEnd);
    let (menu, vote) = arrow(&page, DECISION);
    assert!(menu.purpose(&vote).unwrap().starts_with("The bank promises that it can commit"));
    assert!(menu.if_lost(&vote).unwrap().starts_with("If it is lost: after"));
    let usual = menu.message_faults(&vote, Span::s(15)).usual;
    assert_eq!(Vec::from_iter(usual.iter().map(|choice| &choice.text)), ["Lose", "Delay 15 s"]);
}

#[test]
fn a_message_without_a_declared_purpose_says_what_its_sender_does() {
    let mut page = open("playground/lock/etcd");
    page.send(PlayerMessage::ToEnd);
    let (menu, order) = arrow(&page, 2);
    assert_eq!(menu.purpose(&order).unwrap(), "gateway asks worker-a to pay order 42.");
}

#[test]
fn only_a_delay_of_an_arrow_has_a_length() {
    let mut page = open("playground/commit/two-phase");
    page.send(PlayerMessage::ToEnd);
    let (menu, vote) = arrow(&page, DECISION);
    let faults = menu.message_faults(&vote, Span::s(15));
    let mut choices = [faults.usual, faults.rare].concat();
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

#[test]
fn a_machine_has_three_faults_and_its_clock_and_links_lie_two_levels_deeper() {
    let texts = |choices: Vec<MenuChoice>| Vec::from_iter(choices.into_iter().map(|it| it.text));
    for protocol in ["commit/two-phase", "agree/raft", "lock/redis"] {
        let (page, node) = (open(&format!("playground/{protocol}")), NodeId(1));
        let menu = FaultMenu { run: page.run(), lang: Lang::En };
        assert_eq!(texts(menu.for_node(node, Span::s(15))), ["Crash", "Pause 15 s", "Cut off"]);
        let usual =
            menu.content(&MenuSubject::Selected(Selection::Node(node)), Span::s(15)).unwrap().usual;
        assert!(usual.len() == 4 && usual[0].text.starts_with("See as "));
        let more = texts(menu.rare_for_node(node));
        assert!(more[0] == "Pause for good" && more.len() <= 6, "{more:?}");
        let parts = texts(menu.for_parts_of_node(node));
        assert!(parts.iter().any(|text| text == "Clock +10 s"), "{parts:?}");
        assert!(parts.iter().any(|text| text.starts_with("Cut → ")), "{parts:?}");
    }
}
