//! Phase 2, synchronisation: a quorum takes over the initial history, before anything is added to it.

use faultline_kernel::NodeId;

use super::broadcast::HEARTBEAT;
use super::history::{Epoch, History};
use super::server::{Context, Leading, Memory, Part, Phase, Said, Server, Timer};
use super::wire::Packet;
use crate::agree::event;

impl Server {
    /// Step l.2.1. The leader is the first to accept its history.
    pub(super) fn propose_leader(&self, me: &mut Memory, initial: &History, cx: &mut Context) {
        accept(cx.disk().accepted_epoch, Some(initial), cx);
        if let Part::Leader(Leading { phase, followers }) = &mut me.part {
            *phase = Phase::Synchronisation;
            followers.insert(cx.me(), Said::Has(initial.last()));
        }
        self.tell(me, &self.new_leader(cx), cx);
        if !self.synchronises {
            self.lead(me, cx);
        }
    }

    /// The mistake: followers keep the history that they have.
    pub(super) fn new_leader(&self, cx: &Context) -> Packet {
        let history = self.synchronises.then(|| cx.disk().history.clone());
        Packet::NewLeader { epoch: cx.disk().current_epoch, history }
    }

    /// Step f.2.1. Whoever has promised a later epoch begins again.
    pub(super) fn on_new_leader(
        &self,
        me: &mut Memory,
        from: NodeId,
        epoch: Epoch,
        history: Option<&History>,
        cx: &mut Context,
    ) {
        if cx.disk().accepted_epoch != epoch {
            return self.look(me, cx);
        }
        accept(epoch, history, cx);
        me.part = Part::Follower { leader: from, phase: Phase::Broadcast };
        cx.send(from, Packet::AckLeader { epoch, last: cx.disk().history.last() });
    }

    /// Step l.2.2: the initial history is committed, and the leader takes requests.
    pub(super) fn lead(&self, me: &mut Memory, cx: &mut Context) {
        let Part::Leader(Leading { phase, followers }) = &mut me.part else { return };
        *phase = Phase::Broadcast;
        cx.cancel_timer(Timer::LeaderSilent);
        cx.happens(event::LEADS.of([cx.disk().current_epoch.into()]));
        let last = cx.disk().history.last();
        let own = cx.me();
        // The others hear of it when they have acknowledged (step l.3.4).
        for (follower, _) in
            followers.iter().filter(|(it, said)| **it != own && said.has().is_some())
        {
            cx.send(*follower, Packet::CommitLeader(last));
        }
        self.deliver(me, last, cx);
        cx.set_timer(Timer::Heartbeat, HEARTBEAT);
    }
}

/// Takes over an epoch and its history, both or none.
fn accept(epoch: Epoch, history: Option<&History>, cx: &mut Context) {
    let before = cx.disk().history.clone();
    let after = history.unwrap_or(&before);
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
