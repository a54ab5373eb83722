//! What protocols tell the people who watch.

use super::call::Passing;
use crate::ledger::PaymentId;
use crate::text::Text;

/// An event's numbers by name.
pub type Numbers<'a> = &'a dyn Fn(&str) -> Option<u64>;

/// A kind of event, with all that is said of it.
#[derive(Debug)]
pub struct Verb {
    /// In the third person, as scripts write it: `when worker-a acquires`.
    pub name: &'static str,
    /// On the diagram.
    pub label: Text,
    /// What its numbers are, in order. Those at the end may be missing. `node` is a node's.
    pub numbers: &'static [&'static str],
    /// As a clause, with `{who}` and the numbers' names in braces.
    pub says: fn(Numbers<'_>) -> Text,
}

/// Declares an arena's verbs: each with its name, its label in both languages, its numbers, and its clause in both.
macro_rules! verbs {
    ($($verb:ident $name:literal $label:literal $zh_label:literal [$($number:literal),*] $en:literal $zh:literal
        $(if $counted:literal is 1 $singular:literal)?;)+) => {
        pub(super) static VERBS: [&Verb; [$($name),+].len()] = [$(&$verb),+];
        $(#[doc(hidden)]
        #[allow(unreachable_pub, reason = "some arenas keep their events private")]
        pub static $verb: Verb = Verb {
            name: $name,
            label: Text::new($label, $zh_label),
            numbers: &[$($number),*],
            says: |_number| {
                $(if _number($counted) == Some(1) {
                    return Text::new($singular, $zh);
                })?
                Text::new($en, $zh)
            },
        };)+
    };
}
pub(super) use verbs;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event {
    pub verb: &'static Verb,
    pub numbers: Vec<(&'static str, u64)>,
}

/// All that an actor tells.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Happening {
    Event(Event),
    Call(Passing),
}

impl From<Event> for Happening {
    fn from(event: Event) -> Happening {
        Happening::Event(event)
    }
}

impl From<Passing> for Happening {
    fn from(passing: Passing) -> Happening {
        Happening::Call(passing)
    }
}

impl Verb {
    pub fn of<const N: usize>(&'static self, numbers: [u64; N]) -> Event {
        debug_assert!(N <= self.numbers.len());
        Event { verb: self, numbers: self.numbers.iter().copied().zip(numbers).collect() }
    }
}

// A verb is its name.
impl PartialEq for Verb {
    fn eq(&self, other: &Verb) -> bool {
        self.name == other.name
    }
}

impl Eq for Verb {}

impl From<PaymentId> for u64 {
    fn from(payment: PaymentId) -> u64 {
        payment.0.into()
    }
}
