//! The menu of a machine, an envelope, a wire or a wall: the usual faults. The timeline's dock has all others.

use std::rc::Rc;

use gloo::events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::hint;
use super::motion::Motion;
use super::touch::{Target, Touch};
use crate::engine::Timeline;
use crate::engine::script::TryKind;
use crate::kernel::{Action, NodeId, Refusal, Span};
use crate::page::menu::goal::GoalTarget;
use crate::page::menu::lengths::Timers;
use crate::page::menu::{FaultMenu, MenuChoice};
use crate::page::message::Message;
use crate::page::playground::{RequestButton, cluster};
use crate::page::selection::Selection;
use crate::page::state::Act;
use crate::protocols::simulation::Health;
use crate::scene::digits::tenths;
use crate::stage::{Envelope, Icon, Point, around};
use crate::words::diagram::diagram;
use crate::words::{Text, narrate, stage as words};

/// An envelope that is pulled so far from its wire is lost.
const OFF_THE_WIRE: f64 = 40.0;
/// An envelope reaches its receiver as a square of this size.
const DOOR: f64 = 12.0;

const DEPOSIT: Text = Text::new("Deposit here", "向它存款");

pub(super) fn faults(motion: &Motion) -> FaultMenu<'_> {
    FaultMenu { run: &motion.run, lang: motion.survey.lang }
}

/// Returns the length that a fault has unless another is chosen.
pub(super) fn a_while(motion: &Motion) -> Span {
    faults(motion).a_while(motion.survey.longest_timer())
}

/// Offers the step that a lesson's button stands for on its machine or envelope too, unless the menu has it anyway.
pub(super) fn for_move(motion: &Motion, target: Target) -> Option<MenuChoice> {
    let lecture = motion.run.lecture().filter(|lecture| lecture.try_kind() == TryKind::Next)?;
    let is_offered = matches!(lecture.solution()?, Action::Resume(_) | Action::Restart(_));
    let is_target = hint::your_turn(&motion.run, &motion.layout, &motion.now) == Some(target);
    let text =
        lecture.your_turn(motion.survey.lang)?.trim_end_matches(['.', '。']).replace('`', "");
    let act = Act::Lesson { onward: true };
    (is_target && !is_offered).then_some(MenuChoice { icon: Icon::RESUME, text, act })
}

/// Offers only the fault of a lesson's goal, while one is open.
fn for_goal(motion: &Motion, run: &Timeline, target: Target) -> Option<Vec<MenuChoice>> {
    let pressed = match target {
        Target::Node(node) => GoalTarget::Node(node),
        Target::Message(number) => GoalTarget::Message(motion.now.envelope(number)?.at),
        Target::Wire(nth) => GoalTarget::Wire(motion.layout.wires.get(nth)?.ends),
        Target::Turn(_) | Target::Wall(_) => return None,
    };
    faults(motion).for_goal(run.position(), pressed)
}

/// Tells whether free play can send a deposit to this node.
fn takes_deposit(motion: &Motion, run: &Timeline, node: NodeId) -> bool {
    let buttons = || RequestButton::all(run.setup());
    motion.run.lecture().is_none()
        && cluster::replicas(run.world()).contains(&node)
        && buttons().first().is_some_and(|button| button.adds() && button.press(run).is_ok())
}

/// Decides what it means to let go of an envelope there.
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
            diagram(motion.survey.lang).deliver_now,
            &[Action::Deliver(envelope.at)],
        );
        return match for_move(motion, Target::Message(envelope.number)) {
            Some(asked) => MenuChoice { act: asked.act, ..deliver },
            None => deliver,
        };
    }
    if wire.is_some_and(|wire| wire.distance(to) < OFF_THE_WIRE) { delay } else { lose }
}

/// Draws the menu that is open, if its target is still there.
pub(super) fn menu(
    touch: &Rc<Touch>,
    motion: &Motion,
    run: &Timeline,
    send: &Callback<Message>,
) -> Option<Html> {
    let (survey, layout, target) = (&motion.survey, &motion.layout, touch.open.get()?);
    let length = touch.length.get().unwrap_or_else(|| a_while(motion));
    // The nodes whose timers run while a fault of that length lasts.
    let (mut waiting, mut remark, mut deposit) = (Vec::new(), None, None);
    let (title, area, mut choices, mut more) = match target {
        Target::Node(node) => {
            let health = motion.now.moment.nodes.get(node.index())?.health;
            if health == Health::Up {
                waiting.extend(run.world().world().node_ids());
            }
            let choices = faults(motion).for_node(node, length);
            deposit = takes_deposit(motion, run, node).then_some(node);
            (
                survey.name(node).to_owned(),
                layout.place(node)?.card,
                choices,
                Some(Selection::Node(node)),
            )
        }
        Target::Message(number) => {
            let envelope = motion.now.envelope(number).filter(|it| it.is_under_way())?;
            let (at, mut choices) =
                (envelope.at, Vec::from(faults(motion).for_message(envelope.at, length)));
            waiting.extend([at.from, at.to]);
            if envelope.fifo {
                choices.pop();
                remark =
                    Some(narrate::refusal(survey.lang, &survey.names, &Refusal::NeverTwice(at)));
            }
            let area = around(
                layout.wire(at.from, at.to)?.at(at.from, motion.share_of(envelope)),
                0.0,
                28.0,
            );
            (envelope.wire.clone(), area, choices, Some(Selection::Message(number)))
        }
        Target::Turn(_) => return None,
        Target::Wall(nth) => {
            let wall = motion.now.walls.get(nth)?;
            let title = narrate::groups(survey.lang, &survey.names, &wall.partition);
            (
                title,
                around(wall.middle(), 0.0, 20.0),
                vec![faults(motion).reconnect(&wall.partition)],
                None,
            )
        }
        Target::Wire(nth) => {
            let wire = layout.wires.get(nth)?;
            waiting.extend(wire.ends);
            let title = wire.ends.map(|it| survey.name(it)).join(" ↔ ");
            (
                title,
                around(wire.at(wire.ends[0], 0.5), 0.0, 20.0),
                faults(motion).for_wire(wire.directions(), length),
                None,
            )
        }
    };
    if let Some(only) = for_goal(motion, run, target) {
        remark = if only.is_empty() { faults(motion).goal_remark() } else { None };
        choices = only;
        more = None;
        waiting = Vec::new();
    }
    let (chosen, timed) = (Rc::clone(touch), Rc::clone(touch));
    let choose = Callback::from(move |(act, by_key)| chosen.close(Some(act), by_key));
    let button = |choice: MenuChoice| {
        let is_asked = matches!((&choice.act, motion.run.lecture()), (Act::Give(gesture, lasts), Some(lecture)) if lecture.is_solved_by(gesture, *lasts));
        choice.button(if is_asked { "asked" } else { "" }, &choose)
    };
    let choose_length = Callback::from(move |length| timed.choose_length(Some(length)));
    let more = more.map(|it| MenuChoice {
        act: Act::Select(Some(it)),
        ..faults(motion).choice(Icon::DOTS, words::MORE, "", &[])
    });
    let deposit = deposit.map(|replica| {
        let touch = Rc::clone(touch);
        let onclick = send.reform(move |event: MouseEvent| {
            touch.close(None, event.detail() == 0);
            Message::DepositAt(replica)
        });
        html! { <button type="button" class="request" {onclick}>{ DEPOSIT.say(survey.lang) }</button> }
    });
    // Above a card, it would stand right below the name of another.
    let is_above = area.y > layout.size.1 - area.y - area.h && !matches!(target, Target::Node(_));
    let at = (
        (area.x + area.w / 2.0) / layout.size.0,
        (area.y + if is_above { 0.0 } else { area.h }) / layout.size.1,
    );
    let closed = Rc::clone(touch);
    let dismiss = move |by_key| if by_key { closed.close(None, true) } else { closed.show(None) };
    Some(html! {
        <Popover title={title.clone()} {at} {is_above} {dismiss}>
            <code>{ title }</code>
            <div>{ for for_move(motion, target).into_iter().chain(choices).map(button) }{ deposit }</div>
            if !waiting.is_empty() { { Timers::of(run, &waiting).choice(survey.lang, length, &choose_length) } }
            { more.map(|more| more.button("quiet", &choose)) }
            if let Some(remark) = remark { <small>{ remark }</small> }
        </Popover>
    })
}

/// Moves a menu up or down by as much as the window would cut off, or as it would cover of the bar.
fn keep_in_window(menu: &HtmlElement) {
    let shift = |pixels| drop(menu.style().set_property("margin-top", &(tenths(pixels) + "px")));
    shift(0.0);
    let (place, window) = (menu.get_bounding_client_rect(), gloo::utils::document_element());
    let screen = menu
        .closest(".screen")
        .ok()
        .flatten()
        .map_or(0.0, |screen| screen.get_bounding_client_rect().top().max(0.0));
    shift(
        (f64::from(window.client_height()) - place.bottom()).min(0.0)
            + (screen - place.top()).max(0.0),
    );
}

#[derive(Properties, PartialEq)]
struct PopoverProps {
    title: String,
    /// The point that it hangs from, in shares of the stage.
    at: Point,
    is_above: bool,
    /// Closes it without a choice; `true` after Escape.
    dismiss: Callback<bool>,
    children: Html,
}

#[component]
fn Popover(props: &PopoverProps) -> Html {
    let place = use_node_ref();
    let dismiss = props.dismiss.clone();
    use_effect_with((place.clone(), props.at), move |(place, at)| {
        if let Some(menu) = place.cast::<HtmlElement>() {
            // The Content-Security-Policy forbids a `style` attribute. Neither call fails for an element on the page.
            for (name, share) in [("--x", at.0), ("--y", at.1)] {
                let _ = menu.style().set_property(name, &(tenths(100.0 * share) + "%"));
            }
            keep_in_window(&menu);
            let _ = [".asked", "button"]
                .into_iter()
                .find_map(|selector| menu.query_selector(selector).ok()?)
                .map(|it| it.unchecked_into::<HtmlElement>().focus());
        }
        let elsewhere = EventListener::new(&gloo::utils::document(), "pointerdown", move |event| {
            if event
                .target_dyn_into::<Element>()
                .and_then(|it| it.closest(".stage-menu").ok()?)
                .is_none()
            {
                dismiss.emit(false);
            }
        });
        move || drop(elsewhere)
    });
    let onkeydown = props.dismiss.filter_reform(|event: KeyboardEvent| {
        (event.key() == "Escape").then(|| event.prevent_default()).map(|()| true)
    });
    html! {
        <div class={classes!("stage-menu", "fault-menu", props.is_above.then_some("above"))} ref={place} role="group"
            aria-label={props.title.clone()} onkeydown={move |event| _ = onkeydown.emit(event)}>
            { props.children.clone() }
        </div>
    }
}
