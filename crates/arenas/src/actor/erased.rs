//! Type-erased actors.

use faultline_kernel::{Clock, Context, Input, NodeId, NodeOf, Rule};

use super::opaque::{Memory, Message, Stored, Timer};
use super::{Actor, Cursor, Cx, Seen, Source, System};
use crate::Glance;
use crate::card::{Card, Machine};
use crate::ledger::Score;
use crate::remark::Remark;
use crate::simulation::StepRecord;

/// The type-erased form of [`Actor`].
pub trait AnyActor: Send + Sync {
    fn new_disk(&self) -> Stored;
    fn boot(&self, system: &System, cx: &mut Context<'_, System>) -> Memory;
    fn handle(
        &self,
        system: &System,
        memory: &mut Memory,
        input: Input<System>,
        cx: &mut Context<'_, System>,
    ) -> Rule;
    fn clock(&self, timer: &Timer) -> Clock;
    fn glance(&self, id: NodeId, node: &NodeOf<System>) -> Glance;
    fn report(&self, id: NodeId, node: &NodeOf<System>, score: &mut Score);

    /// Adds the node's part to `score`. Returns whether that part may depend on a timer's remaining time.
    fn report_by_time(&self, id: NodeId, node: &NodeOf<System>, score: &mut Score) -> bool {
        self.report(id, node, score);
        true
    }

    fn report_arriving(&self, _: NodeId, _: &NodeOf<System>, _: &Message, _: &mut Score) {}

    fn card(&self, id: NodeId, node: &NodeOf<System>) -> Card {
        self.glance(id, node).into()
    }

    fn remark(&self, _: NodeId, _: &NodeOf<System>, _: &StepRecord) -> Option<Remark> {
        None
    }

    fn machine(&self) -> Option<Machine> {
        None
    }

    fn source(&self, _: NodeId) -> Option<Source> {
        None
    }

    fn cursor(&self, _: NodeId, _: &NodeOf<System>) -> Option<Cursor> {
        None
    }
}

const OWN: &str = "an actor is handed what is its own";

impl<A: Actor> AnyActor for A {
    fn new_disk(&self) -> Stored {
        Stored::new(Actor::new_disk(self))
    }

    fn boot(&self, system: &System, cx: &mut Context<'_, System>) -> Memory {
        Memory::new(Actor::boot(self, &mut Cx::new(system, cx)))
    }

    fn handle(
        &self,
        system: &System,
        memory: &mut Memory,
        input: Input<System>,
        cx: &mut Context<'_, System>,
    ) -> Rule {
        let mut own: A::Memory = memory.get::<A::Memory>().expect(OWN).clone();
        let me = cx.me();
        let cx = &mut Cx::new(system, cx);
        let rule = match input {
            Input::Message { from, message } => self.on_message(&mut own, from, &message, cx),
            Input::Command(asked) => self.on_message(&mut own, me, &asked, cx),
            Input::Timer(timer) => {
                self.on_timer(&mut own, timer.get::<A::Timer>().expect(OWN).clone(), cx)
            }
        };
        *memory = Memory::new(own);
        rule
    }

    fn clock(&self, timer: &Timer) -> Clock {
        Actor::clock(self, timer.get().expect(OWN))
    }

    fn glance(&self, id: NodeId, node: &NodeOf<System>) -> Glance {
        with_seen(id, node, |seen| Actor::glance(self, seen))
    }

    fn report(&self, id: NodeId, node: &NodeOf<System>, score: &mut Score) {
        with_seen(id, node, |seen| Actor::report(self, seen, score));
    }

    fn report_by_time(&self, id: NodeId, node: &NodeOf<System>, score: &mut Score) -> bool {
        with_seen(id, node, |seen| {
            Actor::report(self, seen, score);
            seen.has_read_time.get()
        })
    }

    fn report_arriving(&self, id: NodeId, node: &NodeOf<System>, it: &Message, score: &mut Score) {
        with_seen(id, node, |seen| Actor::report_arriving(self, seen, it, score));
    }

    fn card(&self, id: NodeId, node: &NodeOf<System>) -> Card {
        with_seen(id, node, |seen| Actor::card(self, seen))
    }

    fn remark(&self, id: NodeId, node: &NodeOf<System>, step: &StepRecord) -> Option<Remark> {
        with_seen(id, node, |seen| Actor::remark(self, seen, step))
    }

    fn machine(&self) -> Option<Machine> {
        Actor::machine(self)
    }

    fn source(&self, id: NodeId) -> Option<Source> {
        Actor::source(self, id)
    }

    fn cursor(&self, id: NodeId, node: &NodeOf<System>) -> Option<Cursor> {
        with_seen(id, node, |seen| Actor::cursor(self, seen))
    }
}

fn with_seen<A: Actor, T>(
    id: NodeId,
    node: &NodeOf<System>,
    look: impl FnOnce(&Seen<'_, A>) -> T,
) -> T {
    let process = node.life.process();
    let remaining = |timer: &A::Timer| {
        let (_, left) = process?.timers.iter().find(|(known, _)| known.get() == Some(timer))?;
        Some(left.local())
    };
    look(&Seen {
        id,
        memory: process.map(|process| process.memory.get().expect(OWN)),
        disk: node.disk.read().get().expect(OWN),
        remaining: &remaining,
        has_read_time: false.into(),
    })
}
