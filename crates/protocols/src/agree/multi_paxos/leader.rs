//! The leader: section 3 of Lamport's paper.

use faultline_arenas::agree::event;
use faultline_arenas::agree::wire::Request;
use faultline_kernel::{NodeId, Span, sorted};
use litemap::LiteMap;

use super::replica::{Context, Part, Replica, SILENCE, Timer, accept, answer};
use super::state::{Ballot, Command, Proposal, Proposals, Slot};
use super::wire::Packet;

const HEARTBEAT: Span = Span::ms(100);

impl Replica {
    /// Returns the replica that owns `ballot`. Replicas own ballots in turn, so no two ever use the same one.
    pub(super) fn leader(&self, ballot: Ballot) -> Option<NodeId> {
        self.workload.replicas().cycle().nth(ballot.checked_sub(1)? as usize)
    }

    /// Starts phase 1 (a). If too few answer, the next timeout asks again with the same ballot.
    pub(super) fn on_leader_silent(&self, me: &mut Part, cx: &mut Context) {
        if !matches!(me, Part::Candidate { .. }) {
            self.start_ballot(me, cx);
        }
        let (ballot, first) = (cx.disk().promised, self.first_unknown(cx));
        self.tell_others(&Packet::Prepare { ballot, first }, cx);
        self.wait_for_leader(SILENCE, cx);
    }

    /// Becomes a candidate with the next ballot that this replica owns.
    fn start_ballot(&self, me: &mut Part, cx: &mut Context) {
        let id = cx.me();
        let mut ballot = cx.disk().promised + 1;
        while self.leader(ballot) != Some(id) {
            ballot += 1;
        }
        // The ballot is on disk before it is sent, so this replica never uses it again after a restart.
        cx.write(|disk| disk.promised = ballot);
        cx.sync();
        *me = Part::Candidate { promised: vec![id], accepted: cx.disk().accepted.clone() };
        cx.happens(event::STANDS.of([ballot.into()]));
    }

    /// Returns the first slot that phase 1 asks about.
    fn first_unknown(&self, cx: &Context) -> Slot {
        // Mistake: `holes: skipped` starts after the last known decision, so phase 1 misses the holes before it.
        if self.fills_holes { cx.disk().slot_out() } else { cx.disk().last_decided() + 1 }
    }

    /// Counts a promise, and becomes the leader once a majority has promised.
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
            // The highest ballot wins: if the slot is already decided, that proposal has the decided command.
            let last = accepted.entry(*slot).or_insert(*proposal);
            *last = (*last).max(*proposal);
        }
        if promised.len() >= self.workload.majority() {
            let accepted = std::mem::take(accepted);
            self.lead(me, &accepted, cx);
        }
    }

    /// Becomes the leader, and runs phase 2 (a) for each slot that may have been decided without its knowledge. A slot
    /// in which the majority has accepted nothing cannot have been decided. It gets a no-op, so that the slots after it
    /// can be performed.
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
                // Mistake: phase 1 did not ask about this slot, so other replicas may have decided a deposit in it.
                self.learn(me, slot, Command::NoOp, cx);
            } else {
                let command = accepted.get(&slot).map_or(Command::NoOp, |it| it.command);
                self.propose(me, slot, command, cx);
            }
        }
    }

    /// Runs phase 2 (a) for one slot. The leader is the first to accept its own proposal.
    fn propose(&self, me: &mut Part, slot: Slot, command: Command, cx: &mut Context) {
        let Part::Leader(open) = me else { return };
        open.insert(slot, vec![cx.me()]);
        let ballot = cx.disk().promised;
        accept(slot, Proposal { ballot, command }, cx);
        self.tell_others(&Packet::Accept { ballot, slot, command }, cx);
    }

    /// Counts an acceptance. Once a majority has accepted, the slot is decided, and the leader tells the others.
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

    /// Sends a heartbeat, and repeats the Accept of each undecided slot in case it was lost.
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

    /// Proposes a request in the next free slot, unless it has a slot already. A follower forwards it to the leader.
    /// Without a leader nobody answers, and the client retries.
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

/// Adds a node to a set. The set stays sorted, so that equal sets compare equal.
fn add(nodes: &mut Vec<NodeId>, node: NodeId) {
    if !nodes.contains(&node) {
        nodes.push(node);
        sorted::sort(nodes);
    }
}
