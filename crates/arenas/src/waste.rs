//! Waste: a cost that breaks no law, such as an idle worker or a burst of reads. Views show it in amber.

use faultline_kernel::{NodeId, Span};

use crate::event::Verb;
use crate::settings::Settings;
use crate::simulation::Event;
use crate::wording::Phrase;

/// The waste of a run so far.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Waste {
    /// The node at which the waste is shown.
    pub node: NodeId,
    /// The first and the last step of the waste.
    pub steps: (u32, u32),
    /// A description in a few words, such as `idle for 27 s`.
    pub text: Phrase,
}

/// A run's events so far, in which a protocol looks for waste. A world cannot provide them, as it keeps no history.
pub struct EventLog<'a> {
    pub settings: &'a Settings,
    /// The events so far, each with its step.
    pub events: &'a [(u32, Event)],
    /// Returns the time of a step.
    pub time: &'a dyn Fn(u32) -> Span,
}

impl EventLog<'_> {
    /// Lists the steps and the nodes of the events of one kind.
    pub fn of(&self, verb: &Verb) -> Vec<(u32, NodeId)> {
        let events = self.events.iter().filter(|(_, event)| event.verb == verb);
        events.map(|(step, event)| (*step, event.node)).collect()
    }

    pub fn between(&self, first: u32, last: u32) -> Span {
        (self.time)(last).minus((self.time)(first))
    }
}
