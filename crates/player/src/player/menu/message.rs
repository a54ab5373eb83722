//! The menu of a message: what it is for, what happens if it is lost, and its faults.

use std::rc::Rc;

use faultline_arenas::wording::Phrase;
use faultline_engine::explain::lost_message::LostMessage;
use faultline_engine::words::text::fill;
use faultline_engine::words::{narrate, stage as words};
use faultline_engine::{MessageLine, Timeline};
use faultline_kernel::{Action, Fate, InFlight, Span};
use faultline_lessons::{purposes, scripts};
use faultline_pictures::scene::wording::MESSAGE;
use faultline_pictures::stage::Icon;
use yew::prelude::*;

use super::content::MenuSubject;
use super::lengths::Timers;
use super::popover::Popover;
use super::view::{MenuViewProps, button, is_asked, use_length};
use super::{DELIVER_NOW, FaultMenu, MenuChoice, flight_of};
use crate::player::selection::Selection;

/// The message that a menu is about.
pub struct PressedMessage {
    line: MessageLine,
    /// The step after which the message is in flight, at `at`. Its faults strike there.
    step: usize,
    at: InFlight,
    label: Phrase,
    wire: String,
    /// The message's fate in the next step, if it was pressed as that step's arrow.
    fate: Option<Fate>,
}

impl MenuSubject {
    /// Tells whether this is a message in flight, or a step in which one arrives.
    pub(super) fn is_message(&self, run: &Timeline) -> bool {
        match self {
            MenuSubject::Selected(Selection::Message(_)) => true,
            MenuSubject::Selected(Selection::Step(step)) => run.index().arrival(*step).is_some(),
            _ => false,
        }
    }
}

impl PressedMessage {
    /// Returns `None` if `subject` is no message, or no longer exists.
    pub fn of(run: &Timeline, subject: &MenuSubject) -> Option<PressedMessage> {
        match *subject {
            MenuSubject::Selected(Selection::Message(number)) => {
                let flight = flight_of(run, number)?;
                Some(PressedMessage {
                    line: *run.index().messages().get(number as usize)?,
                    step: run.position(),
                    at: flight.at,
                    label: flight.short,
                    wire: flight.text,
                    fate: None,
                })
            }
            MenuSubject::Selected(Selection::Step(step)) => {
                let arrived = run.record(step)?.arrived.clone()?;
                Some(PressedMessage {
                    line: *run.index().arrival(step)?,
                    step: step - 1,
                    at: arrived.at,
                    label: arrived.short,
                    wire: arrived.text,
                    fate: Some(arrived.fate),
                })
            }
            _ => None,
        }
    }
}

/// The faults of a message.
pub struct MessageFaults {
    pub usual: Vec<MenuChoice>,
    /// The choices behind More.
    pub rare: Vec<MenuChoice>,
    /// The reasons why choices are missing.
    remarks: Vec<String>,
}

impl FaultMenu<'_> {
    /// Says what a message is for, or else what its sender does.
    pub fn purpose(&self, message: &PressedMessage) -> Option<String> {
        let run = self.run.look();
        if scripts::are_loaded()
            && let Some(purpose) = purposes::of(&run, message.line)
        {
            return Some(run.renamed(purpose.say(self.lang)));
        }
        Some(narrate::send_sentence(self.lang, &run, &run.sent(message.line)?))
    }

    /// Says what happens if a message is lost, unless it is lost already or the user is to find that out.
    pub fn if_lost(&self, message: &PressedMessage) -> Option<String> {
        let is_withheld = || {
            self.run.challenge.is_some()
                || self.run.lesson_state().is_some_and(|lesson| lesson.withholds_replays())
        };
        let is_lost = message.fate.is_some_and(|fate| fate != Fate::Handled);
        // The replay's code is in the program's second part, which loads with the lessons.
        if !scripts::are_loaded() || is_lost || is_withheld() {
            return None;
        }
        let replay = LostMessage::replay(&self.run.look(), message.step, message.at)?;
        narrate::if_lost(self.lang, &replay)
    }

    pub fn message_faults(&self, message: &PressedMessage, length: Span) -> MessageFaults {
        let (run, step, at) = (self.run.look(), message.step, message.at);
        let world = run.branch().world(step);
        let [delay, lose, duplicate] = self.for_message(at, length).map(|fault| fault.after(step));
        let (mut rare, mut remarks) = (Vec::new(), Vec::new());
        let mut offer = |choice, action| match world.world().may(&action) {
            Ok(()) => rare.push(choice),
            Err(why) => {
                let names = narrate::spoken_names(self.lang, &world);
                remarks.push(narrate::refusal(self.lang, &names, &why));
            }
        };
        offer(duplicate, Action::Duplicate(at));
        if message.fate.is_none() {
            let deliver = Action::Deliver(at);
            offer(self.choice(Icon::RESUME, DELIVER_NOW, "", &[deliver]), deliver);
        } else {
            rare.extend(self.around_arrival(at, step + 1));
        }
        let mut usual = vec![lose, delay];
        usual.extend(rare.extract_if(.., |choice| is_asked(self.run, choice)));
        MessageFaults { usual, rare, remarks }
    }

    /// Lists the crashes of the receiver before, after and within `step`, in which the message arrives.
    fn around_arrival(&self, at: InFlight, step: usize) -> Vec<MenuChoice> {
        let (crash, mut choices) = (Action::Crash { node: at.to, keep: 0 }, Vec::new());
        for (step, text) in [(step - 1, words::CRASH_BEFORE), (step, words::CRASH_AFTER)] {
            if self.run.look().branch().world(step).world().may(&crash).is_ok() {
                let choice = self.choice(Icon::POWER, text, &self.name(at.to), &[crash]);
                choices.push(choice.after(step));
            }
        }
        choices.extend(self.within_taken_step(step));
        choices.extend(self.restarts());
        choices
    }
}

#[component]
pub(super) fn MessageMenu(props: &MenuViewProps) -> Html {
    let (run, lang) = (props.run.look(), props.lang);
    let menu = FaultMenu { run: &props.run, lang };
    let (length, shows_rare) = (use_length(props), use_state(|| false));
    let is_expanded = *shows_rare;
    // Memoise the content, because the stage draws many frames for each step.
    let inputs = (props.run.clone(), lang, props.subject.clone());
    let told = use_memo((inputs.clone(), scripts::are_loaded()), |_| {
        let message = PressedMessage::of(&run, &props.subject)?;
        Some((menu.purpose(&message)?, menu.if_lost(&message), message))
    });
    let faults = use_memo((inputs, *length, is_expanded), |_| {
        let (.., message) = told.as_ref().as_ref()?;
        let timers = is_expanded.then(|| Timers::of(&run, &[message.at.from, message.at.to]));
        Some((menu.message_faults(message, *length), timers))
    });
    let (Some((purpose, if_lost, message)), Some((faults, timers))) = (&*told, &*faults) else {
        return Html::default();
    };
    let names = narrate::shown_names(lang, run.world());
    let [from, to] = [message.at.from, message.at.to].map(|node| names[node.index()].as_str());
    let label = run.renamed(narrate::phrase(lang, &message.label));
    let title = fill(MESSAGE.say(lang), &[from, to, label.as_str()]);
    let is_spent = Rc::default();
    let button = |choice| button(props, choice, &is_spent);
    let choose_length = length.setter();
    let choose_length = Callback::from(move |length| choose_length.set(length));
    let choices = faults.usual.len() + usize::from(is_expanded);
    html! {
        <Popover {title} description={purpose.clone()} anchor={props.anchor.clone()} {choices}
            dismiss={&props.close}>
            <p class="route"><b>{ label }</b>{ format!(" {from} → {to}") }</p>
            <p class="purpose">{ purpose }</p>
            if let Some(if_lost) = if_lost { <p class="if-lost">{ if_lost }</p> }
            if let Some(goal) = menu.goal_content() {
                <b>{ goal.title }</b>
                for remark in goal.remarks { <small>{ remark }</small> }
            } else {
                <div>
                    for choice in props.lesson_move.iter().chain(&faults.usual) { { button(choice) } }
                    <button type="button" class="link" aria-expanded={is_expanded.to_string()}
                        onclick={move |_| shows_rare.set(!is_expanded)}>{ words::MORE.say(lang) }</button>
                </div>
            }
            if let Some(timers) = timers {
                <div class="timed">{ timers.choice(lang, *length, &choose_length) }</div>
                <code>{ &message.wire }</code>
                <div class="rare">for choice in &faults.rare { { button(choice) } }</div>
                for remark in &faults.remarks { <small>{ remark }</small> }
            }
        </Popover>
    }
}
