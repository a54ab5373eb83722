//! Queries about a run's messages and steps. A message is identified by its index in the run.

use faultline_arenas::card::Machine;
use faultline_arenas::event::Verb;
use faultline_arenas::simulation::{Event, Sent};
use faultline_engine::words::{Lang, narrate};
use faultline_engine::{Index, MessageLine, Timeline};
use faultline_kernel::{Fate, NodeId};

use crate::faults::ShownFault;

/// A run, and the language in which it is explained.
pub(super) struct RunFacts<'a> {
    pub(super) run: &'a Timeline,
    pub(super) index: &'a Index,
    pub(super) lang: Lang,
    /// The nodes' names as they appear in sentences.
    pub(super) names: Vec<String>,
    pub(super) machines: Vec<Machine>,
}

impl<'a> RunFacts<'a> {
    pub(super) fn new(run: &'a Timeline, lang: Lang) -> RunFacts<'a> {
        let names = narrate::spoken_names(lang, run.world());
        RunFacts { run, index: run.index(), lang, names, machines: run.world().machines() }
    }

    pub(super) fn line(&self, message: usize) -> MessageLine {
        self.index.messages()[message]
    }

    /// Returns the step that sent a message.
    pub(super) fn sent(&self, message: usize) -> usize {
        self.line(message).sent as usize
    }

    /// Returns the step that handled a message, unless it was lost or is still under way.
    pub(super) fn handled(&self, message: usize) -> Option<usize> {
        let (step, fate) = self.line(message).ended?;
        (fate == Fate::Handled).then_some(step as usize)
    }

    /// Returns the message that arrives, or is lost, in a step.
    pub(super) fn arrival(&self, step: usize) -> Option<usize> {
        Some(self.index.arrivals_between(step, step).first()?.1 as usize)
    }

    /// Returns the text of a message. For a duplicate, returns the text of the original.
    pub(super) fn content(&self, message: usize) -> Option<Sent> {
        let step = self.sent(message);
        match self.line(message).nth_send {
            Some(nth) => self.run.record(step)?.sent.get(usize::from(nth)).cloned(),
            None => self.content(ShownFault::at(self.run, step)?.message(self.run)?),
        }
    }

    /// Finds the step that ends a lasting fault.
    pub(super) fn end_of(&self, fault: &ShownFault) -> Option<usize> {
        fault.end(self.run, fault.links.first().copied())
    }

    /// Finds a step's event among `verbs`.
    pub(super) fn event(&self, step: usize, verbs: &[&Verb]) -> Option<&'a Event> {
        let mut events = self.index.events_between(step, step).iter().map(|(_, event)| event);
        events.find(|event| verbs.contains(&event.verb))
    }

    /// Tells whether a node only sends requests or observes.
    pub(super) fn is_outside(&self, node: NodeId) -> bool {
        self.machines[node.index()].is_outside()
    }
}
