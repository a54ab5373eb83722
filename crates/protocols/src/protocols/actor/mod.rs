//! Actors: what runs on the nodes. A protocol is a handful of them.
//!
//! Every protocol is a [`System`] to the kernel, whatever its actors keep and say: their own types are
//! hidden behind pointers (`opaque`). So kernel, search and page are compiled once, not once a protocol,
//! and the search is as fast as a generic one.
//!
//! # Disks and clocks
//! A crash loses the latest unsynced writes first, as a log is read up to its first gap. An actor whose files can
//! contradict each other models that itself, as the write-ahead log does with its cache of pages.
//!
//! A wrong clock counts only where it is compared with another. An actor that tells others the time keeps its clock's
//! `Offset` on its disk. No other has one, so setting its clock makes no new worlds. A date that several clocks judge
//! is a `Deadline`.

mod context;
mod erased;
mod opaque;
mod source;
mod system;

use std::any::{TypeId, type_name};
use std::cell::Cell;
use std::fmt::Debug;
use std::hash::Hash;

use crate::kernel::{Clock, Dated, NodeId, Rule, Span};
use crate::ledger::Score;
use crate::protocols::Glance;
use crate::protocols::card::{Card, Machine};
use crate::protocols::wording::Timed;

pub use context::Cx;
pub use erased::AnyActor;
pub use opaque::Message;
pub use source::{Cursor, Source};
pub use system::{Member, System, score};

/// The state of all actors and of the network at one moment.
pub type World = crate::kernel::World<System>;

/// A value that a node can keep or send. The search compares and hashes it.
pub trait Data: Clone + Debug + Eq + Hash + Send + Sync + 'static {}

impl<T: Clone + Debug + Eq + Hash + Send + Sync + 'static> Data for T {}

/// The program of a node: a state machine that sees the network, the clock and the disk only
/// through its context, [`Cx`].
///
/// `self` holds its configuration and never changes. Handlers return the name of the rule that ran.
pub trait Actor: Send + Sync + Sized + 'static {
    /// The state that a crash destroys.
    type Memory: Data;
    /// The state that survives a crash, once it is synced.
    type Disk: Data + Dated;
    /// The node's timers. Those due together fire in the order of this type.
    type Timer: Data + Ord + Timed;

    /// Returns the disk before the first start. Every actor must implement this, unless it has the older [`Actor::format`].
    fn new_disk(&self) -> Self::Disk {
        // Each default calls the other. An actor with neither gets a message, not a stack overflow.
        thread_local!(static FORMATTING: Cell<Option<TypeId>> = const { Cell::new(None) });
        let (this, outer) = (Some(TypeId::of::<Self>()), FORMATTING.take());
        assert!(this != outer, "{} must implement Actor::new_disk", type_name::<Self>());
        FORMATTING.set(this);
        #[allow(deprecated)]
        let disk = self.format();
        FORMATTING.set(outer);
        disk
    }

    /// Returns the same as [`Actor::new_disk`], under its old name.
    #[deprecated(note = "use `Actor::new_disk`")]
    fn format(&self) -> Self::Disk {
        self.new_disk()
    }

    /// Starts, for the first time or after a crash.
    fn boot(&self, cx: &mut Cx<'_, '_, Self>) -> Self::Memory;

    /// Handles a message, or what somebody outside asks for, which comes from the node itself.
    fn on_message(
        &self,
        memory: &mut Self::Memory,
        from: NodeId,
        message: &Message,
        cx: &mut Cx<'_, '_, Self>,
    ) -> Rule;

    /// Handles a timer that has fired.
    fn on_timer(
        &self,
        _memory: &mut Self::Memory,
        _timer: Self::Timer,
        _cx: &mut Cx<'_, '_, Self>,
    ) -> Rule {
        Rule("ignore")
    }

    /// Chooses the clock that a timer runs on.
    fn clock(&self, _timer: &Self::Timer) -> Clock {
        Clock::Monotonic
    }

    /// Describes the node's memory and disk for display.
    fn glance(&self, _node: &Seen<'_, Self>) -> Glance {
        Glance::default()
    }

    /// Adds the node's bookings and claims to the score that the laws judge.
    fn report(&self, _node: &Seen<'_, Self>, _score: &mut Score) {}

    /// Adds the booking that a message on its way to the node will bring about. Asked only while the books do not balance.
    fn report_arriving(&self, _node: &Seen<'_, Self>, _message: &Message, _score: &mut Score) {}

    /// Lists what the stage shows of the node. By default, the first rows of its glance.
    fn card(&self, node: &Seen<'_, Self>) -> Card {
        self.glance(node).into()
    }

    /// Names the kind of machine, where the node's role does not tell it.
    fn machine(&self) -> Option<Machine> {
        None
    }

    /// Returns the SQL or Python that the node interprets, to be shown as its listing.
    fn source(&self, _node: NodeId) -> Option<Source> {
        None
    }

    /// Returns the node's place in its [`Actor::source`], while it runs that.
    fn cursor(&self, _node: &Seen<'_, Self>) -> Option<Cursor> {
        None
    }
}

/// A node at one moment.
pub struct Seen<'a, A: Actor> {
    pub id: NodeId,
    pub memory: Option<&'a A::Memory>,
    pub disk: &'a A::Disk,
    remaining: &'a dyn Fn(&A::Timer) -> Option<Span>,
    has_read_time: Cell<bool>,
}

impl<A: Actor> Seen<'_, A> {
    /// What is left of a timer by the node's own clock, if it runs.
    pub fn remaining(&self, timer: &A::Timer) -> Option<Span> {
        self.has_read_time.set(true);
        (self.remaining)(timer)
    }

    /// Tells whether a timer runs and is not due yet. In [`Actor::report`], this keeps a search much faster than
    /// [`Seen::remaining`] does.
    pub fn has_time_left(&self, timer: &A::Timer) -> bool {
        (self.remaining)(timer).is_some_and(|left| !left.is_zero())
    }
}
