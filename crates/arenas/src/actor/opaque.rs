//! Type-erased memory, disks, messages and timers. Only the actors know the concrete types.

use std::any::{Any, type_name};
use std::cmp::Ordering;
use std::fmt::{self, Debug};
use std::hash::{Hash, Hasher};
use std::sync::Arc;

use faultline_kernel::text::Text;
use faultline_kernel::{Countdown, Dated, Jump, Rate, Shared, Span};

use super::Data;
use crate::wording::{MessageWords, Phrase, Timed, TimerWords, Worded};

/// A shared, type-erased value. `T` is a trait object of one of this module's traits.
pub struct Opaque<T: ?Sized>(Arc<T>);

/// A node's type-erased memory, which a crash destroys.
pub(super) type Memory = Opaque<dyn Value>;
/// The type-erased content of a node's disk.
pub(super) type Stored = Opaque<dyn Lasting>;
/// A message between nodes, of any type.
///
/// `message.get::<U>()` returns `Some(&U)` if the message is a `U`, and `None` otherwise. `Message::new(value)` wraps
/// a value.
pub type Message = Opaque<dyn Saying>;
/// A type-erased timer.
pub(super) type Timer = Opaque<dyn Waiting>;

pub trait Value: Any + Send + Sync {
    fn debug(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result;
    fn any(&self) -> &dyn Any;
    #[cfg(not(small))]
    fn equals(&self, other: &dyn Any) -> bool;
    fn feed(&self, hasher: &mut dyn Hasher);
}

impl<T: Data> Value for T {
    /// Formats the value in debug builds only, for tests. This keeps every state's `Debug` code out of release builds.
    fn debug(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if cfg!(debug_assertions) { self.fmt(f) } else { f.write_str("…") }
    }

    fn any(&self) -> &dyn Any {
        self
    }

    #[cfg(not(small))]
    fn equals(&self, other: &dyn Any) -> bool {
        other.downcast_ref() == Some(self)
    }

    fn feed(&self, mut hasher: &mut dyn Hasher) {
        self.hash(&mut hasher);
    }
}

pub trait Lasting: Value {
    fn dated(&self) -> bool;
    fn redated(&self, change: &mut dyn FnMut(&mut Countdown)) -> Stored;
    fn by_new_clock(&self, jump: Jump) -> Stored;
    fn later(&self, by: Span, rate: Rate) -> Stored;
    fn drifting(&self) -> bool;
}

impl<T: Data + Dated> Lasting for T {
    fn dated(&self) -> bool {
        self.is_dated()
    }

    fn redated(&self, change: &mut dyn FnMut(&mut Countdown)) -> Stored {
        let mut value = self.clone();
        value.each_date(change);
        Stored::new(value)
    }

    fn by_new_clock(&self, jump: Jump) -> Stored {
        let mut value = self.clone();
        value.set_clock(jump);
        Stored::new(value)
    }

    fn later(&self, by: Span, rate: Rate) -> Stored {
        let mut value = self.clone();
        value.pass_time(by, rate);
        Stored::new(value)
    }

    fn drifting(&self) -> bool {
        self.drifts()
    }
}

pub trait Saying: Value + Worded {
    fn kind(&self) -> &'static str;
    fn dated(&self) -> bool;
    fn redated(&self, change: &mut dyn FnMut(&mut Countdown)) -> Message;
}

impl<T: Data + Dated + Worded> Saying for T {
    fn kind(&self) -> &'static str {
        type_name::<T>()
    }

    fn dated(&self) -> bool {
        self.is_dated()
    }

    fn redated(&self, change: &mut dyn FnMut(&mut Countdown)) -> Message {
        let mut value = self.clone();
        value.each_date(change);
        Message::new(value)
    }
}

pub trait Waiting: Value + Timed {
    fn compare(&self, other: &dyn Any) -> Ordering;
}

impl<T: Data + Ord + Timed> Waiting for T {
    fn compare(&self, other: &dyn Any) -> Ordering {
        // The timers of one node are all of one type.
        other.downcast_ref().map_or(Ordering::Equal, |other| self.cmp(other))
    }
}

impl Memory {
    pub(super) fn new(value: impl Data) -> Memory {
        Opaque(Arc::new(value))
    }

    pub(crate) fn set(&mut self, value: impl Data) {
        *self = Memory::new(value);
    }
}

impl Stored {
    pub(super) fn new(value: impl Data + Dated) -> Stored {
        Opaque(Arc::new(value))
    }
}

impl Message {
    pub fn new(value: impl Data + Dated + Worded) -> Message {
        Opaque(Arc::new(value))
    }

    /// Names the message's type, which its hash leaves out. Unlike a `TypeId`, the name is the same in every build.
    pub fn kind(&self) -> &'static str {
        self.0.kind()
    }
}

impl Timer {
    pub(super) fn new(value: impl Data + Ord + Timed) -> Timer {
        Opaque(Arc::new(value))
    }
}

impl<T: ?Sized + Value> Opaque<T> {
    /// Returns the value if its type is `U`.
    pub fn get<U: 'static>(&self) -> Option<&U> {
        self.0.any().downcast_ref()
    }
}

impl<T: ?Sized> Shared for Opaque<T> {
    fn share(&self) -> usize {
        self.0.share()
    }
}

impl<T: ?Sized> Clone for Opaque<T> {
    fn clone(&self) -> Self {
        Opaque(Arc::clone(&self.0))
    }
}

impl<T: ?Sized + Value> Debug for Opaque<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.debug(f)
    }
}

impl<T: ?Sized + Worded> Worded for Opaque<T> {
    fn words(&self) -> MessageWords {
        self.0.words()
    }

    fn short(&self) -> Phrase {
        self.0.short()
    }

    fn phase(&self) -> Option<Text> {
        self.0.phase()
    }

    fn as_vote(&self) -> Option<bool> {
        self.0.as_vote()
    }
}

impl<T: ?Sized + Timed> Timed for Opaque<T> {
    fn words(&self) -> TimerWords {
        self.0.words()
    }
}

impl<T: ?Sized + Value> PartialEq for Opaque<T> {
    #[cfg(not(small))]
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.0, &other.0) || self.0.equals(other.0.any())
    }

    /// Compares fingerprints, as the search does with whole states, so that the page needs no `eq` code for each type.
    #[cfg(small)]
    fn eq(&self, other: &Self) -> bool {
        let key =
            |value: &Self| (value.0.any().type_id(), faultline_kernel::Fingerprint::of(value));
        Arc::ptr_eq(&self.0, &other.0) || key(self) == key(other)
    }
}

impl<T: ?Sized + Value> Eq for Opaque<T> {}

impl<T: ?Sized + Value> Hash for Opaque<T> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.0.feed(hasher);
    }
}

impl PartialOrd for Timer {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Timer {
    fn cmp(&self, other: &Self) -> Ordering {
        self.0.compare(other.0.any())
    }
}

impl Dated for Stored {
    fn is_dated(&self) -> bool {
        self.0.dated()
    }

    fn each_date(&mut self, change: &mut dyn FnMut(&mut Countdown)) {
        *self = self.0.redated(change);
    }

    fn set_clock(&mut self, jump: Jump) {
        *self = self.0.by_new_clock(jump);
    }

    fn pass_time(&mut self, by: Span, rate: Rate) {
        *self = self.0.later(by, rate);
    }

    fn drifts(&self) -> bool {
        self.0.drifting()
    }
}

// The alias `Message` is avoided here: rustdoc would omit the impl, and `make compatible` would not find it.
impl Dated for Opaque<dyn Saying> {
    fn is_dated(&self) -> bool {
        self.0.dated()
    }

    fn each_date(&mut self, change: &mut dyn FnMut(&mut Countdown)) {
        *self = self.0.redated(change);
    }
}
