//! Actors: the programs that run on the nodes. A protocol consists of a few actors.
//!
//! The kernel sees every protocol as a [`System`], because the types of the actors' state and messages are erased (see
//! `opaque`). So the kernel, the search and the page are compiled once rather than for each protocol, and the search is
//! as fast as a generic one.
//!
//! # Disks and clocks
//! A crash loses the latest unsynced writes first, just as a log is read only up to its first gap. An actor whose files
//! can contradict each other must model that itself, as the write-ahead log does with its page cache.
//!
//! A wrong clock matters only where it is compared with another clock. An actor that sends its time to others keeps its
//! clock's `Offset` on its disk. Other actors store no offset, so setting their clocks creates no new states. A date
//! that is compared with several clocks is a `Deadline`.

mod context;
mod erased;
mod opaque;
mod source;
mod system;

use std::cell::Cell;
use std::fmt::Debug;
use std::hash::Hash;

use faultline_kernel::{Clock, Dated, NodeId, Rule, Span};

use crate::Glance;
use crate::card::{Card, Machine};
use crate::ledger::Score;
use crate::remark::Remark;
use crate::simulation::StepRecord;
use crate::wording::Timed;

pub use context::Cx;
pub use erased::AnyActor;
pub use opaque::Message;
pub use source::{Cursor, Source};
pub use system::{Member, System, score, score_with_basis};

/// The state of all actors and of the network at one moment.
pub type World = faultline_kernel::World<System>;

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
    /// The node's timers. Timers that are due at the same time fire in this type's sort order.
    type Timer: Data + Ord + Timed;

    /// Returns the disk's initial content.
    fn new_disk(&self) -> Self::Disk;

    /// Starts the node, for the first time or after a crash, and returns its initial memory.
    fn boot(&self, cx: &mut Cx<'_, '_, Self>) -> Self::Memory;

    /// Handles a message or an external command. For a command, `from` is the node itself.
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

    /// Adds the booking that a message in flight to this node will cause. Called only while the books do not balance.
    fn report_arriving(&self, _node: &Seen<'_, Self>, _message: &Message, _score: &mut Score) {}

    /// Lists what the stage shows of the node. By default, the first rows of its glance.
    fn card(&self, node: &Seen<'_, Self>) -> Card {
        self.glance(node).into()
    }

    /// Returns a remark for the pictures on what a step has found that no state records.
    /// The node is given as it is after the step.
    fn remark(&self, _node: &Seen<'_, Self>, _step: &StepRecord) -> Option<Remark> {
        None
    }

    /// Returns the kind of machine, if it differs from the default for the node's role.
    fn machine(&self) -> Option<Machine> {
        None
    }

    /// Returns the SQL or Python that the node interprets, to be shown as its listing.
    fn source(&self, _node: NodeId) -> Option<Source> {
        None
    }

    /// Returns the node's position in its [`Actor::source`], while that program is running.
    fn cursor(&self, _node: &Seen<'_, Self>) -> Option<Cursor> {
        None
    }
}

/// A read-only view of a node at one moment.
pub struct Seen<'a, A: Actor> {
    /// The id of the node that is seen.
    pub id: NodeId,
    /// The node's memory, or `None` while the node is down.
    pub memory: Option<&'a A::Memory>,
    /// The node's disk, which is there even while the node is down.
    pub disk: &'a A::Disk,
    remaining: &'a dyn Fn(&A::Timer) -> Option<Span>,
    has_read_time: Cell<bool>,
}

impl<A: Actor> Seen<'_, A> {
    /// Returns the time left on a running timer, by the node's own clock.
    pub fn remaining(&self, timer: &A::Timer) -> Option<Span> {
        self.has_read_time.set(true);
        (self.remaining)(timer)
    }

    /// Tells whether a timer is set and has not fired yet.
    pub(crate) fn is_set(&self, timer: &A::Timer) -> bool {
        (self.remaining)(timer).is_some()
    }

    /// Tells whether a timer runs and is not due yet. In [`Actor::report`], this keeps a search much faster than
    /// [`Seen::remaining`] does.
    pub fn has_time_left(&self, timer: &A::Timer) -> bool {
        (self.remaining)(timer).is_some_and(|left| !left.is_zero())
    }
}
