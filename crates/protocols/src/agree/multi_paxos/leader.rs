//! The leader: section 3 of Lamport's paper.

use faultline_kernel::{NodeId, Span, sorted};
use litemap::LiteMap;

use super::replica::{Context, Part, Replica, SILENCE, Timer, accept, answer};
use super::state::{Ballot, Command, Proposal, Proposals, Slot};
use super::wire::Packet;
use crate::agree::event;
use crate::agree::wire::Request;

const HEARTBEAT: Span = Span::ms(100);

impl Replica {
    pub(super) fn leader(&self, ballot: Ballot) -> Option<NodeId> {
        self.workload.replicas().cycle().nth(ballot.checked_sub(1)? as usize)
    }

    /// Phase 1 (a). If too few answer, it asks again with the same ballot.
    pub(super) fn on_leader_silent(&self, me: &mut Part, cx: &mut Context) {
        if !matches!(me, Part::Candidate { .. }) {
            self.stand(me, cx);
        }
        let (ballot, first) = (cx.disk().promised, self.first_unknown(cx));
        self.tell_others(&Packet::Prepare { ballot, first }, cx);
        self.wait_for_leader(SILENCE, cx);
    }

    /// Begins the next ballot of its own.
    fn stand(&self, me: &mut Part, cx: &mut Context) {
        let id = cx.me();
        let mut ballot = cx.disk().promised + 1;
        while self.leader(ballot) != Some(id) {
            ballot += 1;
        }
        cx.write(|disk| disk.promised = ballot);
        cx.sync();
        *me = Part::Candidate { promised: vec![id], accepted: cx.disk().accepted.clone() };
        cx.happens(event::STANDS.of([ballot.into()]));
    }

    /// The first slot about which a new leader asks.
    fn first_unknown(&self, cx: &Context) -> Slot {
        if self.fills_holes { cx.disk().slot_out() } else { cx.disk().last_decided() + 1 }
    }

    pub(super) fn on_promise(
        &self,
        me: &mut Part,
        from: NodeId,
        reported: &Proposals,
        cx: &mut Context,
    ) {
        let Part::Candidate { promised, accepted } = me else { return };
        add(promised, from);
        for (slot, proposal) in reported {
            let last = accepted.entry(*slot).or_insert(*proposal);
            *last = (*last).max(*proposal);
        }
        if promised.len() >= self.workload.majority() {
            let accepted = std::mem::take(accepted);
            self.lead(me, &accepted, cx);
        }
    }

    /// Phase 2 (a) for each slot that may have been decided. Where a whole majority has accepted nothing, nothing can
    /// have been: a no-op fills the hole, so that the slots after it can be performed.
    fn lead(&self, me: &mut Part, accepted: &Proposals, cx: &mut Context) {
        *me = Part::Leader(LiteMap::new());
        cx.happens(event::LEADS.of([cx.disk().promised.into()]));
        cx.cancel_timer(Timer::LeaderSilent);
        cx.set_timer(Timer::Heartbeat, HEARTBEAT);
        let first = self.first_unknown(cx);
        let last = accepted.last().map_or(0, |(slot, _)| *slot).max(cx.disk().last_decided());
        for slot in 1..=last {
            if cx.disk().decisions.contains_key(&slot) {
                continue;
            }
            if slot < first {
                // The mistake: nobody was asked.
                self.learn(me, slot, Command::NoOp, cx);
            } else {
                let command = accepted.get(&slot).map_or(Command::NoOp, |it| it.command);
                self.propose(me, slot, command, cx);
            }
        }
    }

    /// Phase 2 (a).
    fn propose(&self, me: &mut Part, slot: Slot, command: Command, cx: &mut Context) {
        let Part::Leader(open) = me else { return };
        open.insert(slot, vec![cx.me()]);
        let ballot = cx.disk().promised;
        accept(slot, Proposal { ballot, command }, cx);
        self.tell_others(&Packet::Accept { ballot, slot, command }, cx);
    }

    /// A majority decides. The leader learns it first, and tells the others.
    pub(super) fn on_accepted(&self, me: &mut Part, from: NodeId, slot: Slot, cx: &mut Context) {
        let Part::Leader(open) = me else { return };
        let Some(accepted) = open.get_mut(&slot) else { return };
        add(accepted, from);
        if accepted.len() < self.workload.majority() {
            return;
        }
        open.remove(&slot);
        if let Some(command) = cx.disk().command(slot) {
            self.learn(me, slot, command, cx);
            self.tell_others(&Packet::Decision { slot, command }, cx);
        }
    }

    /// Also repeats what may be lost.
    pub(super) fn send_heartbeats(&self, me: &mut Part, cx: &mut Context) {
        let Part::Leader(open) = me else { return };
        let (ballot, slot_out) = (cx.disk().promised, cx.disk().slot_out());
        self.tell_others(&Packet::Heartbeat { ballot, slot_out }, cx);
        for slot in open.keys() {
            if let Some(command) = cx.disk().command(*slot) {
                self.tell_others(&Packet::Accept { ballot, slot: *slot, command }, cx);
            }
        }
        cx.set_timer(Timer::Heartbeat, HEARTBEAT);
    }

    /// The leader gives each command a slot, once. Without a leader nobody answers, and the customer asks again.
    pub(super) fn on_request(
        &self,
        me: &mut Part,
        client: NodeId,
        request: Request,
        cx: &mut Context,
    ) {
        let disk = cx.disk();
        let command = Command::Serve { client, request };
        match me {
            Part::Leader(_) => {
                let (next, slot_out) = (disk.last() + 1, disk.slot_out());
                match (1..next).find(|slot| disk.command(*slot) == Some(command)) {
                    Some(slot) if slot < slot_out => answer(client, request, slot, cx),
                    Some(_) => {}
                    None => self.propose(me, next, command, cx),
                }
            }
            Part::Follower => {
                let leader = self.leader(disk.promised).filter(|leader| *leader != cx.me());
                if let Some(leader) = leader {
                    cx.send(leader, Packet::Forward { client, request });
                }
            }
            Part::Candidate { .. } => {}
        }
    }

    fn tell_others(&self, packet: &Packet, cx: &mut Context) {
        for other in self.workload.others(cx.me()) {
            cx.send(other, packet.clone());
        }
    }
}

/// Keeps the order, so that equal sets are equal.
fn add(nodes: &mut Vec<NodeId>, node: NodeId) {
    if !nodes.contains(&node) {
        nodes.push(node);
        sorted::sort(nodes);
    }
}
