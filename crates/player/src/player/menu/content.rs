//! Decides what the menu offers for the thing that was pressed.

use faultline_arenas::simulation::Health;
use faultline_engine::run::partition::Partition;
use faultline_engine::words::{Text, narrate};
use faultline_kernel::{NodeId, Span};

use super::{FaultMenu, MenuChoice};
use crate::player::drag::goal::how_to_place;
use crate::player::selection::Selection;

/// The thing whose faults a menu offers.
#[derive(Clone, PartialEq)]
pub enum MenuSubject {
    Selected(Selection),
    Wire([NodeId; 2]),
    Wall(Partition),
}

/// How far the user has unfolded a menu.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Depth {
    Usual,
    More,
    /// A machine's clock, timers and single links, in place of what More has.
    Parts,
}

#[derive(Default)]
pub struct MenuContent {
    pub(super) title: String,
    pub usual: Vec<MenuChoice>,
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
    pub(super) fn goal_content(&self) -> Option<MenuContent> {
        const ONE_FAULT: Text = Text::new("You have one fault here", "本题只有一个故障可用");
        let how = how_to_place(self.run.lesson_state()?.goal_in_hand()?.fault.kind);
        let (title, remarks) = (ONE_FAULT.say(self.lang).into(), vec![how.say(self.lang).into()]);
        Some(MenuContent { title, remarks, ..MenuContent::default() })
    }

    /// Returns the menu for `subject`, or `None` if the subject no longer exists. A message has a menu of its own.
    pub fn content(&self, subject: &MenuSubject, length: Span) -> Option<MenuContent> {
        self.goal_content().or_else(|| match *subject {
            MenuSubject::Selected(Selection::Node(node)) => self.node_content(node, length),
            MenuSubject::Selected(Selection::Timer { node, ref name }) => {
                let mut content = self.node_content(node, length)?;
                content.usual.splice(..0, self.for_timers(node, Some(name)));
                Some(content)
            }
            MenuSubject::Selected(Selection::Message(_)) => None,
            MenuSubject::Selected(Selection::Step(step)) => self.step_content(step, length),
            MenuSubject::Wire(ends @ [one, other]) => Some(MenuContent {
                title: ends.map(|node| self.name(node)).join(" ↔ "),
                usual: self.for_wire([(one, other), (other, one)], length),
                waiting: ends.into(),
                ..MenuContent::default()
            }),
            MenuSubject::Wall(ref partition) => Some(MenuContent {
                title: narrate::groups(
                    self.lang,
                    &narrate::shown_names(self.lang, self.run.look().world()),
                    partition,
                ),
                usual: vec![self.reconnect(partition)],
                ..MenuContent::default()
            }),
        })
    }

    fn node_content(&self, node: NodeId, length: Span) -> Option<MenuContent> {
        let run = self.run.look();
        Some(MenuContent {
            title: narrate::shown_names(self.lang, run.world()).get(node.index())?.clone(),
            usual: self.see_as(node).into_iter().chain(self.for_node(node, length)).collect(),
            node: Some(node),
            waiting: run.world().world().node_ids().collect(),
            ..MenuContent::default()
        })
    }

    /// Lists a node's faults behind More, ending with the crashes within a step.
    pub fn rare_for_node(&self, node: NodeId) -> Vec<MenuChoice> {
        let run = self.run.look();
        // A user who sees what the node has just sent may want to crash it before the send.
        let is_up = run.world().health(node) == Some(Health::Up);
        let has_acted = is_up && run.index().node(run.position()) == Some(node);
        let mut choices =
            if has_acted { self.within_taken_step(run.position()) } else { Vec::new() };
        if choices.is_empty() {
            choices = self.within_next_step(node);
        }
        if is_up {
            choices.splice(..0, self.for_running_node(node));
        }
        choices
    }

    /// Lists the crashes within a step that was already taken. Each choice first rewinds to before that step.
    pub(super) fn within_taken_step(&self, step: usize) -> Vec<MenuChoice> {
        let crashes = self.within_step(&self.run.look(), step);
        crashes.into_iter().map(|crash| crash.after(step - 1)).collect()
    }

    /// Returns the menu for the node of a step in which no message arrives.
    fn step_content(&self, step: usize, length: Span) -> Option<MenuContent> {
        let record = self.run.look().record(step)?;
        self.node_content(record.node.or(record.moved.map(|(at, _)| at.from))?, length)
    }
}
