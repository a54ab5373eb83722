//! Decides what the menu offers for the thing that was pressed.

use faultline_engine::run::partition::Partition;
use faultline_engine::words::text::fill;
use faultline_engine::words::{Text, narrate, stage as words};
use faultline_kernel::{Action, InFlight, NodeId, Span};
use faultline_pictures::scene::wording::MESSAGE;
use faultline_pictures::stage::Icon;
use faultline_protocols::simulation::Health;

use super::{DELIVER_NOW, FaultMenu, MenuChoice, flight_of};
use crate::page::player::drag::goal::how_to_place;
use crate::page::player::selection::Selection;

/// The thing whose faults a menu offers.
#[derive(Clone, PartialEq)]
pub(in crate::page) enum MenuSubject {
    Selected(Selection),
    Wire([NodeId; 2]),
    Wall(Partition),
}

#[derive(Default)]
pub(super) struct MenuContent {
    pub(super) title: String,
    pub(super) usual: Vec<MenuChoice>,
    /// The choices behind More.
    pub(super) rare: Vec<MenuChoice>,
    /// The node whose rare faults are also behind More. Listing them plays the run ahead, so they
    /// are listed only when More is opened.
    pub(super) node: Option<NodeId>,
    /// The reasons why usual choices are missing.
    pub(super) remarks: Vec<String>,
    /// The nodes whose timers run while a timed fault lasts.
    pub(super) waiting: Vec<NodeId>,
}

impl FaultMenu<'_> {
    /// Returns a menu that only explains how to place the goal's fault, or `None` if no such goal is open.
    fn goal_content(&self) -> Option<MenuContent> {
        const ONE_FAULT: Text = Text::new("You have one fault here", "本题只有一个故障可用");
        let how = how_to_place(self.run.lesson_state()?.goal_in_hand()?.fault.kind);
        let (title, remarks) = (ONE_FAULT.say(self.lang).into(), vec![how.say(self.lang).into()]);
        Some(MenuContent { title, remarks, ..MenuContent::default() })
    }

    /// Returns the menu for `subject`, or `None` if the subject no longer exists.
    pub(super) fn content(&self, subject: &MenuSubject, length: Span) -> Option<MenuContent> {
        self.goal_content().or_else(|| match *subject {
            MenuSubject::Selected(Selection::Node(node)) => self.node_content(node, length),
            MenuSubject::Selected(Selection::Timer { node, ref name }) => {
                let mut content = self.node_content(node, length)?;
                content.usual.splice(..0, self.for_timers(node, Some(name)));
                Some(content)
            }
            MenuSubject::Selected(Selection::Message(number)) => {
                self.flight_content(number, length)
            }
            MenuSubject::Selected(Selection::Step(step)) => self.step_content(step, length),
            MenuSubject::Wire(ends @ [one, other]) => Some(MenuContent {
                title: ends.map(|node| self.name(node)).join(" ↔ "),
                usual: self.for_wire([(one, other), (other, one)], length),
                waiting: ends.into(),
                ..MenuContent::default()
            }),
            MenuSubject::Wall(ref partition) => Some(MenuContent {
                title: narrate::groups(self.lang, &self.run.look().world().names(), partition),
                usual: vec![self.reconnect(partition)],
                ..MenuContent::default()
            }),
        })
    }

    fn node_content(&self, node: NodeId, length: Span) -> Option<MenuContent> {
        let run = self.run.look();
        Some(MenuContent {
            title: run.world().names().get(node.index())?.clone(),
            usual: self.for_node(node, length),
            node: Some(node),
            waiting: run.world().world().node_ids().collect(),
            ..MenuContent::default()
        })
    }

    /// Lists a node's faults behind More, beginning with the crashes within a step.
    pub(super) fn rare_for_node(&self, node: NodeId) -> Vec<MenuChoice> {
        let run = self.run.look();
        // A user who sees what the node has just sent may want to crash it before the send.
        let has_acted = run.index().node(run.position()) == Some(node)
            && run.world().health(node) == Some(Health::Up);
        let mut choices =
            if has_acted { self.within_taken_step(run.position()) } else { Vec::new() };
        if choices.is_empty() {
            choices = self.within_next_step(node);
        }
        choices.extend(self.more_for_node(node));
        choices
    }

    /// Lists the crashes within a step that was already taken. Each choice first rewinds to before that step.
    pub(super) fn within_taken_step(&self, step: usize) -> Vec<MenuChoice> {
        let crashes = self.within_step(&self.run.look(), step);
        crashes.into_iter().map(|crash| crash.after(step - 1)).collect()
    }

    fn flight_content(&self, number: u32, length: Span) -> Option<MenuContent> {
        let run = self.run.look();
        let flight = flight_of(&run, number)?;
        let mut content = self.message_content(flight.at, &flight.text, run.position(), length);
        let deliver = MenuChoice::new(
            Icon::RESUME,
            DELIVER_NOW.say(self.lang),
            &[Action::Deliver(flight.at)],
        );
        match flight.deliverable {
            Ok(()) => content.usual.push(deliver),
            Err(why) => {
                content.remarks.push(narrate::refusal(self.lang, &run.world().names(), &why))
            }
        }
        Some(content)
    }

    /// Returns the menu for the message that arrives in `step`, or for the step's node if no message arrives.
    fn step_content(&self, step: usize, length: Span) -> Option<MenuContent> {
        let run = self.run.look();
        let record = run.record(step)?;
        let Some(arrived) = &record.arrived else {
            return self.node_content(record.node.or(record.moved.map(|(at, _)| at.from))?, length);
        };
        let mut content = self.message_content(arrived.at, &arrived.text, step - 1, length);
        let node = arrived.at.to;
        let crash = Action::Crash { node, keep: 0 };
        for (step, text) in [(step - 1, words::CRASH_BEFORE), (step, words::CRASH_AFTER)] {
            if run.branch().world(step).world().may(&crash).is_ok() {
                let choice = self.choice(Icon::POWER, text, &self.name(node), &[crash]);
                content.usual.push(choice.after(step));
            }
        }
        content.usual.extend(self.restarts());
        content.rare = self.within_taken_step(step);
        Some(content)
    }

    /// Returns the menu for a message that is in flight after `step`.
    fn message_content(&self, at: InFlight, text: &str, step: usize, length: Span) -> MenuContent {
        let world = self.run.look().branch().world(step);
        let names = world.names();
        let [delay, lose, duplicate] = self.for_message(at, length).map(|fault| fault.after(step));
        let mut content = MenuContent {
            title: fill(
                MESSAGE.say(self.lang),
                &[&names[at.from.index()], &names[at.to.index()], text],
            ),
            usual: vec![delay, lose],
            waiting: vec![at.from, at.to],
            ..MenuContent::default()
        };
        match world.world().may(&Action::Duplicate(at)) {
            Ok(()) => content.usual.push(duplicate),
            Err(why) => content.remarks.push(narrate::refusal(self.lang, &names, &why)),
        }
        content
    }
}
