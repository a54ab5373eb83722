//! Phase 2, synchronisation: a quorum takes over the initial history, before anything is added to it.

use faultline_arenas::agree::event;
use faultline_kernel::NodeId;

use super::broadcast::HEARTBEAT;
use super::history::{Epoch, History};
use super::server::{Context, Leading, Memory, Part, Phase, Said, Server, Timer};
use super::wire::Packet;

impl Server {
    /// Accepts the initial history, and proposes it to the followers with NEWLEADER (step l.2.1).
    pub(super) fn propose_leader(&self, me: &mut Memory, initial: &History, cx: &mut Context) {
        accept(cx.disk().accepted_epoch, Some(initial), cx);
        if let Part::Leader(Leading { phase, followers }) = &mut me.part {
            *phase = Phase::Synchronisation;
            followers.insert(cx.me(), Said::Has(initial.last()));
        }
        self.tell(me, &self.new_leader(cx), cx);
        if !self.synchronises {
            // Mistake: with `synchronise: off`, the leader commits its history before a quorum has it.
            self.lead(me, cx);
        }
    }

    /// Builds the NEWLEADER packet.
    pub(super) fn new_leader(&self, cx: &Context) -> Packet {
        // Mistake: with `synchronise: off`, no history is sent, and followers keep their own. One that missed a deposit
        // puts the next one in its place.
        let history = self.synchronises.then(|| cx.disk().history.clone());
        Packet::NewLeader { epoch: cx.disk().current_epoch, history }
    }

    /// Accepts the new leader's history, and acknowledges it (step f.2.1).
    pub(super) fn on_new_leader(
        &self,
        me: &mut Memory,
        from: NodeId,
        epoch: Epoch,
        history: Option<&History>,
        cx: &mut Context,
    ) {
        // Only the promised epoch is accepted. Accepting an older leader would break the promise to a newer one.
        if cx.disk().accepted_epoch != epoch {
            return self.look(me, cx);
        }
        accept(epoch, history, cx);
        me.part = Part::Follower { leader: from, phase: Phase::Broadcast };
        cx.send(from, Packet::AckLeader { epoch, last: cx.disk().history.last() });
    }

    /// Commits the initial history, and starts to take requests (step l.2.2).
    pub(super) fn lead(&self, me: &mut Memory, cx: &mut Context) {
        let Part::Leader(Leading { phase, followers }) = &mut me.part else { return };
        *phase = Phase::Broadcast;
        cx.cancel_timer(Timer::LeaderSilent);
        cx.happens(event::LEADS.of([cx.disk().current_epoch.into()]));
        let last = cx.disk().history.last();
        let own = cx.me();
        // Followers that have not acknowledged NEWLEADER yet get COMMIT-LD when they do (step l.3.4).
        for (follower, _) in
            followers.iter().filter(|(it, said)| **it != own && said.has().is_some())
        {
            cx.send(*follower, Packet::CommitLeader(last));
        }
        self.deliver(me, last, cx);
        cx.set_timer(Timer::Heartbeat, HEARTBEAT);
    }
}

/// Stores an epoch and its initial history, and forces them to disk.
fn accept(epoch: Epoch, history: Option<&History>, cx: &mut Context) {
    let before = cx.disk().history.clone();
    let after = history.unwrap_or(&before);
    // Both go in one write. After a crash, the new epoch with an old history could pass for the latest in discovery,
    // and committed transactions would be lost.
    cx.write(|disk| (disk.current_epoch, disk.history) = (epoch, after.clone()));
    cx.sync();
    let (before, after) = (before.transactions(), after.transactions());
    let same = before.iter().zip(after).take_while(|(one, other)| one == other).count();
    if same < before.len() {
        cx.happens(event::OVERWRITES.of([same as u64 + 1]));
    }
    for deposit in after[same..].iter().filter_map(|it| it.deposit()) {
        cx.happens(event::APPENDS.of([deposit.into()]));
    }
}
