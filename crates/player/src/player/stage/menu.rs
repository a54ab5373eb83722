//! Opens the menu for a machine, an envelope, a wire or a partition, and decides what dragging an
//! envelope does.

use std::rc::Rc;

use faultline_engine::Timeline;
use faultline_engine::script::TryKind;
use faultline_engine::words::Text;
use faultline_kernel::{Action, NodeId, Span};
use faultline_pictures::stage::{Envelope, Icon, Point, around};
use yew::prelude::*;

use super::hint;
use super::motion::Motion;
use super::touch::{Target, Touch};
use crate::player::PlayerMessage;
use crate::player::free_play::cluster;
use crate::player::free_play::moves::FreePlayMessage;
use crate::player::free_play::requests::RequestButton;
use crate::player::menu::content::MenuSubject;
use crate::player::menu::view::MenuView;
use crate::player::menu::{DELIVER_NOW, FaultMenu, MenuChoice};
use crate::player::selection::Selection;
use crate::widgets::context::sender;

/// The distance from its wire at which dropping an envelope loses the message.
const OFF_THE_WIRE: f64 = 40.0;
/// The side of the square around a dragged envelope that must touch the receiver to deliver the message.
const DOOR: f64 = 12.0;

const DEPOSIT: Text = Text::new("Deposit here", "向它存款");

pub fn faults(motion: &Motion) -> FaultMenu<'_> {
    FaultMenu { run: &motion.run, lang: motion.survey.lang }
}

/// Returns the default length of a fault.
pub fn a_while(motion: &Motion) -> Span {
    faults(motion).a_while(motion.survey.longest_timer())
}

/// Returns the action of a lesson's button as a menu choice, if it applies to `target` and the menu
/// does not already have it.
pub fn for_move(motion: &Motion, target: Target) -> Option<MenuChoice> {
    let lesson_state = motion
        .run
        .lesson_state()
        .filter(|lesson_state| lesson_state.try_kind() == TryKind::Next)?;
    let is_offered = matches!(lesson_state.solution()?, Action::Resume(_) | Action::Restart(_));
    let is_target = hint::your_turn(&motion.run, &motion.layout, &motion.now) == Some(target);
    let text =
        lesson_state.your_turn(motion.survey.lang)?.trim_end_matches(['.', '。']).replace('`', "");

    (is_target && !is_offered).then_some(MenuChoice::of_message(
        Icon::RESUME,
        text,
        PlayerMessage::Onward,
    ))
}

/// Tells whether free play can send a deposit to this node.
fn takes_deposit(motion: &Motion, run: &Timeline, node: NodeId) -> bool {
    let buttons = || RequestButton::all(run.setup());
    motion.run.lesson_state().is_none()
        && cluster::replicas(run.world()).contains(&node)
        && buttons().first().is_some_and(|button| button.adds() && button.press(run).is_ok())
}

/// Decides whether dropping an envelope at `to` delivers, delays or loses the message.
pub(super) fn for_pull(motion: &Motion, envelope: &Envelope, to: Point) -> MenuChoice {
    let [delay, lose, _] = faults(motion).for_message(envelope.at, a_while(motion));
    let wire = motion.layout.wire(envelope.at.from, envelope.at.to);
    let is_at_door = motion
        .layout
        .place(envelope.at.to)
        .is_some_and(|receiver| receiver.card.overlaps(&around(to, DOOR, DOOR)));
    if is_at_door {
        let deliver = MenuChoice::new(
            Icon::RESUME,
            DELIVER_NOW.say(motion.survey.lang),
            &[Action::Deliver(envelope.at)],
        );
        return match for_move(motion, Target::Message(envelope.number)) {
            Some(asked) => MenuChoice::of_message(deliver.icon, deliver.text, asked.message),
            None => deliver,
        };
    }
    if wire.is_some_and(|wire| wire.distance(to) < OFF_THE_WIRE) { delay } else { lose }
}

/// Draws the menu that is open, if its target is still there.
pub(super) fn menu(touch: &Rc<Touch>, motion: &Motion, run: &Timeline) -> Option<Html> {
    let (target, lang) = (touch.open.get()?, motion.survey.lang);
    let subject = match target {
        Target::Node(node) => MenuSubject::Selected(Selection::Node(node)),
        Target::Message(number) => MenuSubject::Selected(Selection::Message(number)),
        Target::Wire(nth) => MenuSubject::Wire(motion.layout.wires.get(nth)?.ends),
        Target::Wall(nth) => MenuSubject::Wall(motion.now.walls.get(nth)?.partition.clone()),
        Target::Turn(_) => return None,
    };
    let closed = Rc::clone(touch);
    let close = Callback::from(move |()| closed.close());
    let deposit = match target {
        Target::Node(replica) if takes_deposit(motion, run, replica) => {
            let close = close.clone();
            let onclick = sender(move |_| {
                close.emit(());
                FreePlayMessage::DepositAt(replica)
            });
            html! { <button type="button" class="request" {onclick}>{ DEPOSIT.say(lang) }</button> }
        }
        _ => Html::default(),
    };
    let anchor = touch.anchor.borrow().clone();
    Some(html! {
        <MenuView run={motion.run.clone()} {lang} {subject} {anchor} {close} is_on_stage=true
            longest_timer={motion.survey.longest_timer()} lesson_move={for_move(motion, target)}>{ deposit }</MenuView>
    })
}
