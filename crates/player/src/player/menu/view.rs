//! Draws the menu of faults, for the stage and the timeline.

use std::cell::Cell;
use std::rc::Rc;

use faultline_engine::words::{Lang, Text, stage as words};
use faultline_kernel::Span;
use yew::prelude::*;

use super::content::{Depth, MenuContent, MenuSubject};
use super::lengths::Timers;
use super::message::MessageMenu;
use super::popover::{MenuAnchor, Popover};
use super::{FaultMenu, MenuChoice};
use crate::player::PlayerMessage;
use crate::player::run::Run;
use crate::widgets::context::send;

const PARTS: Text = Text::new("Clock, timers and links", "时钟、定时器和链路");

#[derive(Clone, Properties, PartialEq)]
pub(crate) struct MenuViewProps {
    pub(crate) run: Run,
    pub(crate) lang: Lang,
    pub(crate) subject: MenuSubject,
    pub(crate) anchor: Option<MenuAnchor>,
    /// The callback that closes the menu. It runs on dismissal, and before a choice is carried out.
    pub(crate) close: Callback<()>,
    /// The run's longest timer, if the picture knows it already.
    #[prop_or_default]
    pub(crate) longest_timer: Option<Span>,
    /// The action that a lesson asks the learner for. The menu lists it first.
    #[prop_or_default]
    pub(crate) lesson_move: Option<MenuChoice>,
    #[prop_or_default]
    pub(crate) is_on_stage: bool,
    /// Extra buttons that do not inject faults.
    #[prop_or_default]
    pub(crate) children: Html,
}

#[component]
pub(crate) fn MenuView(props: &MenuViewProps) -> Html {
    if props.subject.is_message(&props.run.look()) {
        html! { <MessageMenu ..props.clone() /> }
    } else {
        html! { <FaultsMenu ..props.clone() /> }
    }
}

/// Keeps the length that is chosen for a menu's timed faults.
#[hook]
pub(super) fn use_length(props: &MenuViewProps) -> UseStateHandle<Span> {
    use_state(|| {
        let (run, menu) = (props.run.look(), FaultMenu { run: &props.run, lang: props.lang });
        let nodes: Vec<_> = run.world().world().node_ids().collect();
        menu.a_while(props.longest_timer.unwrap_or_else(|| Timers::of(&run, &nodes).longest()))
    })
}

#[component]
fn FaultsMenu(props: &MenuViewProps) -> Html {
    let (run, lang) = (props.run.look(), props.lang);
    let menu = FaultMenu { run: &props.run, lang };
    let length = use_length(props);

    let depth = use_state(|| Depth::Usual);
    // Memoise the content, because the stage draws many frames for each step.
    let inputs = (props.run.clone(), lang, props.subject.clone(), *length, *depth);
    let known = use_memo(inputs, |_| {
        let mut content = menu.content(&props.subject, *length)?;
        match (content.node, *depth) {
            (Some(node), Depth::More) => content.rare = menu.rare_for_node(node),
            (Some(node), Depth::Parts) => content.rare = menu.for_parts_of_node(node),
            _ => {}
        }
        // A machine's pause has its other lengths behind More.
        let shows_lengths = content.node.is_none() || *depth == Depth::More || menu.awaits_pause();
        let is_timed = shows_lengths && content.usual.iter().any(|choice| choice.is_timed);
        Some((is_timed.then(|| Timers::of(&run, &content.waiting)), content))
    });
    let Some((timers, MenuContent { title, usual, rare, node, remarks, .. })) = &*known else {
        return Html::default();
    };
    let is_spent = Rc::default();
    let button = |choice| button(props, choice, &is_spent);
    let usual: Vec<_> = props.lesson_move.iter().chain(usual).collect();
    let buttons = |is_timed: bool| {
        let choices =
            usual.iter().filter(|choice| (choice.is_timed && timers.is_some()) == is_timed);
        choices.map(|choice| button(choice)).collect::<Html>()
    };
    let choose_length = length.setter();
    let mut rows = [
        html! { <div>{ buttons(false) }{ props.children.clone() }</div> },
        html! {
            if let Some(timers) = timers {
                <div class="timed">
                    { buttons(true) }
                    { timers.choice(lang, *length, &Callback::from(move |length| choose_length.set(length))) }
                </div>
            }
        },
    ];
    if usual.first().is_some_and(|choice| choice.is_timed) {
        rows.reverse();
    }
    let (is_expanded, shows_parts) = (*depth != Depth::Usual, *depth == Depth::Parts);
    let unfold = |to: Depth| {
        let depth = depth.setter();
        move |_: MouseEvent| depth.set(to)
    };
    let choices = usual.len() + if is_expanded { rare.len() } else { 0 };
    html! {
        <Popover title={title.clone()} anchor={props.anchor.clone()} {choices} dismiss={&props.close}>
            { Html::from_iter(rows) }
            for remark in remarks { <small>{ remark }</small> }
            if node.is_some() || !rare.is_empty() {
                <button type="button" class="link" aria-expanded={is_expanded.to_string()}
                    onclick={unfold(if is_expanded { Depth::Usual } else { Depth::More })}>{ words::MORE.say(lang) }</button>
            }
            <div class="rare">if is_expanded { for choice in rare { { button(choice) } } }</div>
            if is_expanded && node.is_some() {
                <button type="button" class="link parts" aria-expanded={shows_parts.to_string()}
                    onclick={unfold(if shows_parts { Depth::More } else { Depth::Parts })}>{ PARTS.say(lang) }</button>
            }
        </Popover>
    }
}

/// Draws the button of a choice. Among buttons that share `is_spent`, only the first click counts:
/// a message is identified by its queue position, which may belong to another message after that
/// click.
pub(super) fn button(
    props: &MenuViewProps,
    choice: &MenuChoice,
    is_spent: &Rc<Cell<bool>>,
) -> Html {
    let messages = choice.messages(props.run.look().position());
    let (close, is_spent) = (props.close.clone(), Rc::clone(is_spent));
    // On the timeline the user has chosen the moment, so only the stage's menu may move a fault.
    let is_on_stage = props.is_on_stage;
    let onclick = move |event: MouseEvent| {
        // Ignore the second click of a double click on More, which may land on a choice as the menu grows.
        if event.detail() != 2 && !is_spent.replace(true) {
            close.emit(());
            match (&messages[..], is_on_stage) {
                ([PlayerMessage::Give(gesture, lasts)], true) => {
                    send(PlayerMessage::PutFault(gesture.clone(), *lasts))
                }
                _ => messages.iter().for_each(|next| send(next.clone())),
            }
        }
    };
    let class = match choice.message {
        PlayerMessage::SeeAs(_) => "request whole-row",
        _ if is_asked(&props.run, choice) => "asked",
        _ => "",
    };
    choice.button(class, onclick.into())
}

/// Tells whether a choice is the fault that a lesson asks for.
pub(super) fn is_asked(run: &Run, choice: &MenuChoice) -> bool {
    match (&choice.messages(run.look().position())[..], run.lesson_state()) {
        ([PlayerMessage::Give(gesture, lasts)], Some(lesson_state)) => {
            lesson_state.is_solved_by(gesture, *lasts)
        }
        _ => false,
    }
}

impl MenuChoice {
    pub fn button(&self, class: &'static str, onclick: Callback<MouseEvent>) -> Html {
        html! {
            <button type="button" {class} {onclick}>
                <svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d={self.icon.0} /></svg>{ &self.text }
            </button>
        }
    }
}
