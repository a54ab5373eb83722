//! The menu of a machine, an envelope, a wire or a wall: the usual faults. The timeline's dock has all others.

use std::rc::Rc;

use gloo::events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::hint;
use super::lengths::{self, Timers};
use super::motion::Motion;
use super::touch::{Target, Touch};
use crate::engine::partition::{Cut, Partition};
use crate::engine::script::TryKind;
use crate::engine::slow::Slow;
use crate::engine::{Instruction, Timeline};
use crate::kernel::{Action, NodeId, Refusal, Span};
use crate::page::message::Message;
use crate::page::playground::{Button, cluster};
use crate::page::selection::Selection;
use crate::page::state::Act;
use crate::protocols::simulation::Health;
use crate::scene::digits::tenths;
use crate::scene::duration;
use crate::stage::{Envelope, Icon, Point, Wire, around};
use crate::words::text::fill;
use crate::words::{Lang, Text, gesture, narrate, stage as words};

/// An envelope that is pulled so far from its wire is lost.
const OFF_THE_WIRE: f64 = 40.0;

const TIME_OUT: Text = Text::new("Time out now", "立即超时");
const DEPOSIT: Text = Text::new("Deposit here", "向它存款");

pub(super) struct Choice {
    icon: Icon,
    pub(super) text: String,
    pub(super) act: Act,
}

fn choice(motion: &Motion, icon: Icon, text: Text, value: &str, actions: &[Action]) -> Choice {
    let act = Act::Give(actions.iter().copied().map(Instruction::Do).collect(), None);
    Choice { icon, text: fill(text.say(motion.survey.lang), &[value]), act }
}

/// Returns the action that a lesson waits for.
fn wanted(motion: &Motion) -> Option<Action> {
    motion.run.lecture()?.solution()
}

/// Returns the length that a fault has unless another is chosen.
pub(super) fn a_while(motion: &Motion) -> Span {
    match wanted(motion) {
        Some(Action::Delay(_, by)) => by,
        _ => lengths::outlasting(motion.survey.longest_timer()),
    }
}

/// Offers the fault that a lesson waits for, where a card has no such button: that of a clock on every card, since the
/// victim is the learner's choice; and a cut, since envelopes may cover all of a wire on a phone.
fn for_lesson(motion: &Motion, node: NodeId) -> Option<Choice> {
    let action = match wanted(motion)? {
        Action::Jump(_, jump) => Action::Jump(node, jump),
        Action::Skew(_, rate) => Action::Skew(node, rate),
        cut @ Action::Cut(from, to) if from == node => {
            return Some(choice(
                motion,
                Icon::SCISSORS,
                words::CUT_TO,
                motion.survey.name(to),
                &[cut],
            ));
        }
        _ => return None,
    };
    Some(choice(motion, Icon::CLOCK, gesture::of_clock(action), "", &[action]))
}

/// Offers the step that a lesson's button stands for on its machine or envelope too, unless the menu has it anyway.
pub(super) fn for_move(motion: &Motion, target: Target) -> Option<Choice> {
    let lecture = motion.run.lecture().filter(|lecture| lecture.try_kind() == TryKind::Next)?;
    let is_offered = matches!(lecture.solution()?, Action::Resume(_) | Action::Restart(_));
    let is_target = hint::your_turn(&motion.run, &motion.layout, &motion.now) == Some(target);
    let text =
        lecture.your_turn(motion.survey.lang)?.trim_end_matches(['.', '。']).replace('`', "");
    let act = Act::Lesson { onward: true };
    (is_target && !is_offered).then_some(Choice { icon: Icon::RESUME, text, act })
}

/// Returns the action that cuts these links, unless all are cut.
pub(super) fn cut(motion: &Motion, links: impl Iterator<Item = Cut>) -> Option<Act> {
    let whole = links.filter(|it| !motion.now.moment.cuts.contains(it));
    let cuts: Vec<_> = whole.map(|(from, to)| Instruction::Do(Action::Cut(from, to))).collect();
    (!cuts.is_empty()).then_some(Act::Give(cuts, None))
}

fn reconnect(motion: &Motion, partition: &Partition) -> Choice {
    let heals: Vec<_> = partition.cuts().map(|(from, to)| Action::Heal(from, to)).collect();
    choice(motion, Icon::TICK, words::RECONNECT, "", &heals)
}

/// Offers to cut a node off, or to reconnect it.
fn for_links(motion: &Motion, node: NodeId) -> Choice {
    let partition = Partition::around(node, &motion.survey.cast.machines);
    match cut(motion, partition.cuts()) {
        Some(act) => Choice { act, ..choice(motion, Icon::SCISSORS, words::CUT_OFF, "", &[]) },
        None => reconnect(motion, &partition),
    }
}

/// Offers to end a replica's wait for a leader.
fn time_out(motion: &Motion, run: &Timeline, node: NodeId) -> Option<Choice> {
    let timers = cluster::time_out(run.world(), node);
    let is_up = run.world().health(node) == Some(Health::Up);
    (is_up && !timers.is_empty()).then(|| Choice {
        act: Act::Give(timers, None),
        ..choice(motion, Icon::CLOCK, TIME_OUT, "", &[])
    })
}

/// Tells whether free play can send a deposit to this node.
fn takes_deposit(motion: &Motion, run: &Timeline, node: NodeId) -> bool {
    let buttons = || Button::all(run.setup());
    motion.run.lecture().is_none()
        && cluster::replicas(run.world()).contains(&node)
        && buttons().first().is_some_and(|button| button.adds() && button.press(run).is_ok())
}

pub(super) fn for_node(motion: &Motion, node: NodeId, health: Health, lasts: Span) -> Vec<Choice> {
    let one = |icon, text, action| choice(motion, icon, text, "", &[action]);
    let crash = one(Icon::POWER, words::CRASH, Action::Crash { node, keep: 0 });
    let mut choices = match health {
        Health::Up => {
            let pause = Action::Pause(node);
            let act = Act::Give(vec![Instruction::Do(pause)], Some(lasts));
            let timed = Choice {
                act,
                ..choice(motion, Icon::CLOCK, words::PAUSE_FOR, &duration(lasts), &[])
            };
            vec![crash, one(Icon::PAUSE, words::PAUSE, pause), timed]
        }
        Health::Paused => vec![crash, one(Icon::RESUME, words::RESUME, Action::Resume(node))],
        Health::Down => vec![one(Icon::RESTART, words::RESTART, Action::Restart(node))],
    };
    choices.extend(for_lesson(motion, node));
    choices
}

pub(super) fn for_envelope(
    motion: &Motion,
    &Envelope { at, .. }: &Envelope,
    by: Span,
) -> [Choice; 3] {
    [
        choice(motion, Icon::CLOCK, words::DELAY, &duration(by), &[Action::Delay(at, by)]),
        choice(motion, Icon::CROSS, words::LOSE, "", &[Action::Drop(at)]),
        choice(motion, Icon::COPY, words::DUPLICATE, "", &[Action::Duplicate(at)]),
    ]
}

/// Decides what it means to let go of an envelope there.
pub(super) fn for_pull(motion: &Motion, envelope: &Envelope, to: Point) -> Choice {
    let [delay, lose, _] = for_envelope(motion, envelope, a_while(motion));
    let wire = motion.layout.wire(envelope.at.from, envelope.at.to);
    if wire.is_some_and(|it| it.distance(to) < OFF_THE_WIRE) { delay } else { lose }
}

pub(super) fn for_wire(motion: &Motion, wire: &Wire, by: Span) -> Vec<Choice> {
    let moment = &motion.now.moment;
    let cut = |(from, to): Cut| match moment.cuts.contains(&(from, to)) {
        true => (Icon::TICK, [words::MEND, words::MEND_TO], Action::Heal(from, to)),
        false => (Icon::SCISSORS, [words::CUT, words::CUT_TO], Action::Cut(from, to)),
    };
    let slow = |(from, to): Cut| {
        let action = |by| Slow { from, to, by }.action();
        match moment.slow_wires.iter().any(|slow| (slow.from, slow.to) == (from, to)) {
            true => (Icon::TICK, [words::FAST, words::FAST_TO], action(Span::ZERO)),
            false => (Icon::CLOCK, [words::SLOW, words::SLOW_TO], action(by)),
        }
    };
    let (directions, mut choices) = (wire.directions(), Vec::new());
    for ways @ [(icon, texts, there), (_, others, back)] in
        [directions.map(cut), directions.map(slow)]
    {
        choices
            .extend((texts == others).then(|| choice(motion, icon, texts[0], "", &[there, back])));
        for ((icon, [_, one_way], action), (_, to)) in ways.into_iter().zip(directions) {
            choices.push(choice(motion, icon, one_way, motion.survey.name(to), &[action]));
        }
    }
    choices
}

/// Draws the lengths to choose from, and says what the chosen one outlasts.
fn length_choice(touch: &Rc<Touch>, lang: Lang, timers: &Timers, chosen: Span) -> Html {
    let button = |length: Span| {
        let touch = Rc::clone(touch);
        html! {
            <button type="button" aria-pressed={(length == chosen).to_string()}
                onclick={move |_| touch.choose_length(Some(length))}>{ duration(length) }</button>
        }
    };
    html! {
        <>
            <span class="lengths" role="group" aria-label={words::HOW_LONG.say(lang)}>
                <svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d={Icon::CLOCK.0} /></svg>
                { for timers.lengths().into_iter().map(button) }
            </span>
            <small class="outlasts" aria-live="polite">{ timers.compared(lang, chosen) }</small>
        </>
    }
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
    let (title, area, choices, more) = match target {
        Target::Node(node) => {
            let health = motion.now.moment.nodes.get(node.index())?.health;
            waiting.extend(run.world().world().node_ids().filter(|_| health == Health::Up));
            let mut choices = for_node(motion, node, health, length);
            choices.push(for_links(motion, node));
            choices.extend(time_out(motion, run, node));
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
                (envelope.at, Vec::from(for_envelope(motion, envelope, length)));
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
                vec![reconnect(motion, &wall.partition)],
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
                for_wire(motion, wire, length),
                None,
            )
        }
    };
    let button = |class: &'static str, Choice { icon, text, act }| {
        let touch = Rc::clone(touch);
        html! {
            <button type="button" {class} onclick={move |event: MouseEvent| touch.close(Some(act.clone()), event.detail() == 0)}>
                <svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d={icon.0} /></svg>{ text }
            </button>
        }
    };
    let more = more.map(|it| Choice {
        act: Act::Select(Some(it)),
        ..choice(motion, Icon::DOTS, words::MORE, "", &[])
    });
    let deposit = deposit.map(|replica| {
        let touch = Rc::clone(touch);
        let onclick = send.reform(move |event: MouseEvent| {
            touch.close(None, event.detail() == 0);
            Message::DepositAt(replica)
        });
        html! { <button type="button" class="request" {onclick}>{ DEPOSIT.say(survey.lang) }</button> }
    });
    let is_above = area.y > layout.size.1 - area.y - area.h;
    let at = (
        (area.x + area.w / 2.0) / layout.size.0,
        (area.y + if is_above { 0.0 } else { area.h }) / layout.size.1,
    );
    let closed = Rc::clone(touch);
    let dismiss = move |by_key| if by_key { closed.close(None, true) } else { closed.show(None) };
    Some(html! {
        <Popover title={title.clone()} {at} {is_above} {dismiss}>
            <code>{ title }</code>
            <div>{ for for_move(motion, target).into_iter().chain(choices).map(|it| button("", it)) }{ deposit }</div>
            if !waiting.is_empty() { { length_choice(touch, survey.lang, &Timers::of(run, &waiting), length) } }
            { more.map(|it| button("quiet", it)) }
            if let Some(remark) = remark { <small>{ remark }</small> }
        </Popover>
    })
}

/// Moves a menu up or down by as much as the window would cut off.
fn keep_in_window(menu: &HtmlElement) {
    let shift = |pixels| drop(menu.style().set_property("margin-top", &(tenths(pixels) + "px")));
    shift(0.0);
    let (place, window) = (menu.get_bounding_client_rect(), gloo::utils::document_element());
    shift((f64::from(window.client_height()) - place.bottom()).min(0.0) - place.top().min(0.0));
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
            let _ = menu
                .query_selector("button")
                .ok()
                .flatten()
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
        <div class={classes!("stage-menu", props.is_above.then_some("above"))} ref={place} role="group"
            aria-label={props.title.clone()} onkeydown={move |event| _ = onkeydown.emit(event)}>
            { props.children.clone() }
        </div>
    }
}
