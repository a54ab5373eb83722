//! The context through which an actor reads its state and causes effects while it handles an input.

use std::marker::PhantomData;

use faultline_kernel::{Context, Dated, NodeId, Span};

use super::opaque::{Message, Stored, Timer};
use super::{Actor, Data, System};
use crate::Role;
use crate::event::Happening;
use crate::wording::Worded;

/// An actor's access to the network, its timers and its disk during one step.
pub struct Cx<'a, 'w, A> {
    system: &'a System,
    context: &'a mut Context<'w, System>,
    of: PhantomData<A>,
}

impl<'a, 'w, A: Actor> Cx<'a, 'w, A> {
    pub(super) fn new(system: &'a System, context: &'a mut Context<'w, System>) -> Self {
        Cx { system, context, of: PhantomData }
    }

    /// Lends the context to an actor that this one wraps.
    pub(crate) fn for_inner<B: Actor<Disk = A::Disk, Timer = A::Timer>>(
        &mut self,
    ) -> Cx<'_, 'w, B> {
        Cx::new(self.system, self.context)
    }

    /// Returns this node's id.
    pub fn me(&self) -> NodeId {
        self.context.me()
    }

    /// Lists the nodes with this role, in order.
    pub fn nodes(&self, role: Role) -> impl Iterator<Item = NodeId> + use<'a, A> {
        let members = (0..).map(NodeId).zip(&self.system.members);
        members.filter(move |(_, member)| member.role == role).map(|(id, _)| id)
    }

    /// Returns the protocol's `n`-th server, from 0. Panics if there is none.
    pub fn server(&self, n: u8) -> NodeId {
        self.nodes(Role::Server).nth(n.into()).expect("a protocol knows its servers")
    }

    /// Sends a message. Faults may lose, delay or duplicate it.
    pub fn send(&mut self, to: NodeId, message: impl Data + Dated + Worded) {
        self.send_message(to, Message::new(message));
    }

    /// Sends a message whose type is already erased.
    pub fn send_message(&mut self, to: NodeId, message: Message) {
        self.context.send(to, message);
    }

    /// Starts or restarts a timer. It fires when the time `after` has passed on the node's own clock.
    pub fn set_timer(&mut self, timer: impl Into<A::Timer>, after: Span) {
        self.context.set_timer(Timer::new(timer.into()), after);
    }

    /// Stops a timer, if it runs.
    pub fn cancel_timer(&mut self, timer: impl Into<A::Timer>) {
        self.context.cancel_timer(&Timer::new(timer.into()));
    }

    /// Cancels a timer and returns its remaining time, or `None` if it was not running.
    pub fn take_timer(&mut self, timer: impl Into<A::Timer>) -> Option<Span> {
        let timer = Timer::new(timer.into());
        let left = self.context.remaining(&timer);
        self.context.cancel_timer(&timer);
        left
    }

    /// Tells whether a timer runs.
    pub fn is_set(&self, timer: impl Into<A::Timer>) -> bool {
        self.context.is_set(&Timer::new(timer.into()))
    }

    /// Returns the time left on a running timer, by the node's own clock.
    ///
    /// A search must then recompute this step for every distinct remaining time, so prefer [`Cx::is_set`] where that is
    /// enough.
    pub fn remaining(&self, timer: impl Into<A::Timer>) -> Option<Span> {
        self.context.remaining(&Timer::new(timer.into()))
    }

    /// Reads the disk, unsynced writes included.
    pub fn disk(&self) -> &A::Disk {
        self.context.disk().get().expect("a disk is its actor's own")
    }

    /// Writes to the disk's cache; a crash before [`Cx::sync`] can lose it.
    pub fn write(&mut self, change: impl FnOnce(&mut A::Disk)) {
        let mut disk = self.disk().clone();
        change(&mut disk);
        self.context.write(|stored| *stored = Stored::new(disk));
    }

    /// Replaces the disk's content, durably.
    pub fn save(&mut self, disk: A::Disk) {
        self.context.write(|stored| *stored = Stored::new(disk));
        self.context.sync();
    }

    /// Makes every write so far durable.
    pub fn sync(&mut self) {
        self.context.sync();
    }

    /// Draws a random span from `low` to `high`, both included. A search takes `low`.
    pub fn draw(&mut self, low: Span, high: Span) -> Span {
        self.context.draw(low, high)
    }

    /// Draws a random duration to break a tie. `of` is how many nodes compete, and `nth` is this node's index.
    pub fn draw_apart(&mut self, low: Span, high: Span, nth: u8, of: u8) -> Span {
        self.context.draw_apart(low, high, nth, of)
    }

    /// Records an event, which the diagram shows and scripts can wait for.
    pub fn happens(&mut self, what: impl Into<Happening>) {
        self.context.happens(what.into());
    }
}
