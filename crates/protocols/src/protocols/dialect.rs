//! A protocol's own words, where those of its arena would be untrue of it. Scripts keep the arena's names.

use super::actor::World;
use super::event::Verb;
use crate::ledger::{Law, PaymentId};
use crate::text::Text;

/// The words in which a protocol differs from its arena.
#[derive(Clone, Copy)]
pub struct Dialect {
    /// The verbs that replace the arena's of the same name.
    pub(crate) verbs: &'static [&'static Verb],
    /// The noun for a customer's request: `refund`.
    pub(crate) request: Option<Text>,
    /// The noun for a leader's term: `view`.
    pub term: Text,
    /// The order that workers just work on, where they have no lock to believe in.
    pub unguarded: Option<PaymentId>,
    /// The event that a headline counts, and its words.
    pub cost: Option<(&'static Verb, Text)>,
    /// Words a law for the way in which a world breaks it.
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
