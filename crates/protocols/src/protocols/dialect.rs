//! A protocol's own terms, for cases where its arena's terms would be wrong. Scripts keep the arena's names.

use super::actor::World;
use super::event::Verb;
use crate::ledger::{Law, PaymentId};
use crate::text::Text;

/// The words in which a protocol differs from its arena.
#[derive(Clone, Copy)]
pub struct Dialect {
    /// The verbs that replace the arena's verbs of the same name.
    pub(crate) verbs: &'static [&'static Verb],
    /// The noun for a customer's request: `refund`.
    pub(crate) request: Option<Text>,
    /// The noun for a leader's term: `view`.
    pub term: Text,
    /// The order that workers are shown as working on, if the protocol has no lock for them to hold.
    pub unguarded: Option<PaymentId>,
    /// The event that the headline counts, and the text for the count, such as `Database reads: {}`.
    pub cost: Option<(&'static Verb, Text)>,
    /// Returns the law with texts that describe how this world breaks it.
    pub(crate) as_broken: fn(Law, &World) -> Law,
}

impl Dialect {
    pub const PLAIN: Dialect = Dialect {
        verbs: &[],
        request: None,
        term: Text::new("term", "任期"),
        unguarded: None,
        cost: None,
        as_broken: |law, _| law,
    };

    pub(super) fn verb(&self, plain: &'static Verb) -> &'static Verb {
        self.verbs.iter().copied().find(|own| *own == plain).unwrap_or(plain)
    }
}
