//! The events that actors emit for diagrams, captions and scripts.

use faultline_kernel::text::Text;

use crate::call::Passing;
use crate::ledger::PaymentId;

/// A function that looks up one of an event's numbers by name.
pub type Numbers<'a> = &'a dyn Fn(&str) -> Option<u64>;

/// A kind of event, with the texts that describe it.
#[derive(Debug)]
pub struct Verb {
    /// The event's name in scripts, a verb in the third person: `when worker-a acquires`.
    pub name: &'static str,
    /// The event's label on the diagram.
    pub label: Text,
    /// The names of the event's numbers, in order. An event may omit trailing numbers. `node` is a node's id.
    pub numbers: &'static [&'static str],
    /// Returns a clause that describes the event. Its placeholders are `{who}` and the numbers' names in braces.
    pub says: fn(Numbers<'_>) -> Text,
}

/// Declares an arena's verbs: each with its name, its label in both languages, its numbers, and its clause in both.
#[macro_export]
macro_rules! verbs {
    ($($verb:ident $name:literal $label:literal $zh_label:literal [$($number:literal),*] $en:literal $zh:literal
        $(if $counted:literal is 1 $singular:literal)?;)+) => {
        #[allow(unreachable_pub, reason = "some arenas keep their events private")]
        pub static VERBS: [&Verb; [$($name),+].len()] = [$(&$verb),+];
        $(#[allow(unreachable_pub, reason = "some arenas keep their events private")]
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
pub use verbs;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event {
    pub verb: &'static Verb,
    pub numbers: Vec<(&'static str, u64)>,
}

/// A record that an actor emits: an event, or a call's invocation or response.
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
    /// Makes an event of this kind. `numbers` are in the order of [`Verb::numbers`].
    pub fn of<const N: usize>(&'static self, numbers: [u64; N]) -> Event {
        debug_assert!(N <= self.numbers.len());
        Event { verb: self, numbers: self.numbers.iter().copied().zip(numbers).collect() }
    }
}

// Verbs are compared by name only.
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
