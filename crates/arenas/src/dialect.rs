//! A protocol's own terms, for cases where its arena's terms would be wrong. Scripts keep the arena's names.

use faultline_kernel::NodeId;
use faultline_kernel::text::Text;

use crate::actor::{System, World};
use crate::event::Verb;
use crate::ledger::{Law, PaymentId};
use crate::simulation::{Event, Simulation};
use crate::waste::{EventLog, Waste};
use crate::wording::Phrase;

/// The words in which a protocol differs from its arena.
#[derive(Clone, Copy)]
pub struct Dialect {
    /// The verbs that replace the arena's verbs of the same name.
    pub verbs: &'static [&'static Verb],
    /// Returns a verb of the same name that says more about this event, such as "debits Alice".
    pub exact_verb: fn(&System, &Event) -> Option<&'static Verb>,
    /// Returns what users read as a node's name, with its article, if that is not its name in scripts.
    pub spoken_name: fn(&Simulation, NodeId) -> Option<Phrase>,
    /// The noun for a customer's request: `refund`.
    pub request: Option<Text>,
    /// The noun for a leader's term: `view`.
    pub term: Text,
    /// The order that workers are shown as working on, if the protocol has no lock for them to hold.
    pub unguarded: Option<PaymentId>,
    /// The event that the headline counts, and the text for the count, such as `Database reads: {}`.
    pub cost: Option<(&'static Verb, Text)>,
    /// Finds what a run has wasted.
    pub waste: fn(&EventLog<'_>) -> Option<Waste>,
    /// Returns the law with texts that describe how this world breaks it.
    pub as_broken: fn(Law, &World) -> Law,
}

impl Dialect {
    pub const PLAIN: Dialect = Dialect {
        verbs: &[],
        exact_verb: |_, _| None,
        spoken_name: |_, _| None,
        request: None,
        term: Text::new("term", "任期"),
        unguarded: None,
        cost: None,
        waste: |_| None,
        as_broken: |law, _| law,
    };

    /// Replaces the event's verb with the dialect's, if there is one.
    pub(super) fn reword(&self, system: &System, event: Event) -> Event {
        let own = self.verbs.iter().copied().find(|own| *own == event.verb);
        let verb = (self.exact_verb)(system, &event).or(own).unwrap_or(event.verb);
        Event { verb, ..event }
    }
}
