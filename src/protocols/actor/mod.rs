//! Actors: what runs on the nodes. A protocol is a handful of them.
//!
//! Every protocol is a [`System`] to the kernel, whatever its actors keep and say: their own types are
//! hidden behind pointers (`opaque`). So kernel, search and page are compiled once, not once a protocol.

mod context;
mod erased;
mod opaque;
mod system;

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
pub use system::{Member, System, score};

/// Every run is one of these.
pub type World = crate::kernel::World<System>;

/// What a node can keep.
pub trait Data: Clone + Debug + Eq + Hash + Send + Sync + 'static {}

impl<T: Clone + Debug + Eq + Hash + Send + Sync + 'static> Data for T {}

/// What runs on a node: a state machine that sees the network, the clock and the disk only through its
/// context.
pub trait Actor: Send + Sync + Sized + 'static {
    /// What a crash destroys.
    type Memory: Data;
    /// What it leaves.
    type Disk: Data + Dated;
    /// What the node waits for. Timers due together end in the order of this type.
    type Timer: Data + Ord + Timed;

    /// The disk before the first start.
    fn new_disk(&self) -> Self::Disk;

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

    fn on_timer(
        &self,
        _memory: &mut Self::Memory,
        _timer: Self::Timer,
        _cx: &mut Cx<'_, '_, Self>,
    ) -> Rule {
        Rule("ignore")
    }

    fn clock(&self, _timer: &Self::Timer) -> Clock {
        Clock::Monotonic
    }

    fn glance(&self, _node: &Seen<'_, Self>) -> Glance {
        Glance::default()
    }

    /// Tells what the laws are judged by.
    fn report(&self, _node: &Seen<'_, Self>, _score: &mut Score) {}

    /// Lists what the stage shows of the node. By default, the first rows of its glance.
    fn card(&self, node: &Seen<'_, Self>) -> Card {
        self.glance(node).into()
    }

    /// Names the kind of machine, where the node's role does not tell it.
    fn machine(&self) -> Option<Machine> {
        None
    }
}

/// A node at one moment.
pub struct Seen<'a, A: Actor> {
    pub id: NodeId,
    pub memory: Option<&'a A::Memory>,
    pub disk: &'a A::Disk,
    remaining: &'a dyn Fn(&A::Timer) -> Option<Span>,
}

impl<A: Actor> Seen<'_, A> {
    /// What is left of a timer by the node's own clock, if it runs.
    pub fn remaining(&self, timer: &A::Timer) -> Option<Span> {
        (self.remaining)(timer)
    }
}
