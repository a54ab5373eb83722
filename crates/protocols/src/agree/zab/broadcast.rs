//! Phase 3, broadcast: like a two-phase commit in which nobody can say no, and a quorum is enough.

use faultline_arenas::agree::event;
use faultline_arenas::agree::wire::Request;
use faultline_kernel::{NodeId, Span, sorted};

use super::election::TIMEOUT;
use super::history::{Epoch, Transaction, Zxid};
use super::server::{Context, Leading, Memory, Part, Phase, Said, Server, Timer};
use super::wire::Packet;

pub(crate) const HEARTBEAT: Span = Span::ms(100);

impl Server {
    /// Gives a request the next zxid, logs it, and proposes it to the followers (step l.3.1).
    pub(super) fn propose(
        &self,
        me: &mut Memory,
        client: NodeId,
        request: Request,
        cx: &mut Context,
    ) {
        let transaction = Transaction { zxid: cx.disk().next(), client, request };
        append(transaction, cx);
        if let Part::Leader(Leading { followers, .. }) = &mut me.part {
            followers.insert(cx.me(), Said::Has(transaction.zxid));
        }
        self.tell(me, &Packet::Propose(transaction), cx);
    }

    /// Logs a proposal, and acknowledges it (step f.3.2).
    pub(super) fn on_propose(
        &self,
        me: &mut Memory,
        from: NodeId,
        transaction: Transaction,
        cx: &mut Context,
    ) {
        if me.phase() != Phase::Broadcast {
            return;
        }
        // An ACK covers all earlier transactions, so the history must have no gap. A missing proposal means a broken
        // connection: the follower starts over, and is synchronised again.
        if transaction.zxid != cx.disk().next() {
            return self.look(me, cx);
        }
        append(transaction, cx);
        acknowledge(from, cx);
    }

    /// Records an ACK-LD or ACK, and commits what a quorum has on disk (steps l.2.2, l.3.2 and l.3.4).
    pub(super) fn on_ack(
        &self,
        me: &mut Memory,
        from: NodeId,
        epoch: Epoch,
        last: Zxid,
        cx: &mut Context,
    ) {
        let Part::Leader(Leading { phase, followers }) = &mut me.part else { return };
        let Some(said) = followers.get_mut(&from) else { return };
        // An acknowledgement from another epoch says nothing about this leader's history.
        if *phase < Phase::Synchronisation || epoch != cx.disk().current_epoch {
            return;
        }
        let is_new = said.has().is_none();
        *said = Said::Has(last);
        cx.set_timer(Timer::FollowerSilent(from), TIMEOUT);
        let mut acked: Vec<Zxid> = followers.values().filter_map(Said::has).collect();
        sorted::sort(&mut acked);
        let Some(nth) = acked.len().checked_sub(self.workload.majority()) else { return };
        if *phase == Phase::Synchronisation {
            return self.lead(me, cx);
        }
        // This is the greatest zxid that a quorum has on disk, so every later leader finds it in discovery.
        let committed = acked[nth];
        if self.deliver(me, committed, cx) {
            self.tell(me, &Packet::Commit(committed), cx);
        }
        if is_new {
            cx.send(from, Packet::CommitLeader(committed));
        }
    }

    /// Delivers the transactions that the leader has committed (steps f.2.2 and f.3.3).
    pub(super) fn on_commit(&self, me: &mut Memory, last: Zxid, cx: &mut Context) {
        if me.phase() == Phase::Broadcast {
            self.deliver(me, last, cx);
        }
    }

    pub(super) fn ping(&self, me: &Memory, cx: &mut Context) {
        self.tell(me, &Packet::Ping(cx.disk().next()), cx);
        cx.set_timer(Timer::Heartbeat, HEARTBEAT);
    }

    /// Answers a ping by acknowledging the whole history again.
    pub(super) fn on_ping(&self, me: &mut Memory, from: NodeId, next: Zxid, cx: &mut Context) {
        if me.phase() != Phase::Broadcast {
            return;
        }
        // If the last proposal was lost, no later proposal reveals the gap, but the ping does.
        if next != cx.disk().next() {
            return self.look(me, cx);
        }
        cx.set_timer(Timer::LeaderSilent, TIMEOUT);
        acknowledge(from, cx);
    }

    /// Drops a silent follower, as if closing its connection, so that it has to join again. Steps down if no quorum is
    /// left.
    pub(super) fn on_follower_silent(&self, me: &mut Memory, who: NodeId, cx: &mut Context) {
        let Part::Leader(Leading { followers, .. }) = &mut me.part else { return };
        followers.remove(&who);
        if followers.len() < self.workload.majority() {
            self.look(me, cx);
        }
    }
}

fn append(transaction: Transaction, cx: &mut Context) {
    // The transaction is forced before this server counts towards its quorum, so a commit survives crashes.
    cx.write(|disk| disk.history.push(transaction));
    cx.sync();
    if let Some(deposit) = transaction.deposit() {
        cx.happens(event::APPENDS.of([deposit.into()]));
    }
}

fn acknowledge(leader: NodeId, cx: &mut Context) {
    let (epoch, last) = cx.disk().latest();
    cx.send(leader, Packet::Ack { epoch, last });
}
