//! Phase 1, discovery: a new epoch, and the latest history of a quorum.

use faultline_arenas::agree::event;
use faultline_kernel::NodeId;

use super::election::TIMEOUT;
use super::history::{Epoch, Stored};
use super::server::{Context, Leading, Memory, Part, Phase, Said, Server, Timer};
use super::wire::Packet;

impl Server {
    /// Collects CEPOCH until a quorum has sent it (step l.1.1). A late follower is sent the NEWEPOCH and NEWLEADER that
    /// it has missed (step l.3.3).
    pub(super) fn on_cepoch(
        &self,
        me: &mut Memory,
        from: NodeId,
        promised: Epoch,
        cx: &mut Context,
    ) {
        let Part::Leader(Leading { phase, followers }) = &mut me.part else { return };
        // A server that has promised a later epoch can never follow. If it counted towards the quorum, a replaced
        // leader would never step down. ZooKeeper counts only followers that are in sync.
        if *phase == Phase::Election || promised <= cx.disk().accepted_epoch {
            followers.insert(from, Said::CEpoch(promised));
            cx.set_timer(Timer::FollowerSilent(from), TIMEOUT);
        }
        match phase {
            Phase::Election if followers.len() >= self.workload.majority() => {
                self.propose_epoch(me, cx);
            }
            Phase::Election => {}
            _ => {
                cx.send(from, Packet::NewEpoch(cx.disk().accepted_epoch));
                if *phase > Phase::Discovery {
                    cx.send(from, self.new_leader(cx));
                }
            }
        }
    }

    /// Proposes an epoch later than any that the servers of the quorum have promised.
    fn propose_epoch(&self, me: &mut Memory, cx: &mut Context) {
        let Part::Leader(Leading { phase, followers }) = &mut me.part else { return };
        let promised = followers.values().filter_map(|said| match said {
            Said::CEpoch(epoch) => Some(*epoch),
            _ => None,
        });
        let epoch = promised.max().unwrap_or_default() + 1;
        promise(epoch, cx);
        *phase = Phase::Discovery;
        followers.insert(cx.me(), Said::AckEpoch(cx.disk().clone()));
        cx.happens(event::STANDS.of([epoch.into()]));
        self.tell(me, &Packet::NewEpoch(epoch), cx);
    }

    /// Promises to ignore older epochs (step f.1.2).
    pub(super) fn on_new_epoch(
        &self,
        me: &mut Memory,
        from: NodeId,
        epoch: Epoch,
        cx: &mut Context,
    ) {
        let promised = cx.disk().accepted_epoch;
        if promised > epoch {
            return self.look(me, cx);
        }
        // ACK-E is sent only once for each epoch. Any two quorums share a server, so an epoch has at most one leader.
        if promised < epoch {
            promise(epoch, cx);
            cx.happens(event::VOTES.of([epoch.into(), from.into()]));
            cx.send(from, Packet::AckEpoch(cx.disk().clone()));
        }
        me.part = Part::Follower { leader: from, phase: Phase::Synchronisation };
    }

    /// Collects ACK-E from a quorum, and picks the latest history as the initial history (step l.1.2).
    pub(super) fn on_ack_epoch(
        &self,
        me: &mut Memory,
        from: NodeId,
        stored: &Stored,
        cx: &mut Context,
    ) {
        let Part::Leader(Leading { phase: Phase::Discovery, followers }) = &mut me.part else {
            return;
        };
        // An ACK-E for an earlier attempt is no promise for this epoch.
        if stored.accepted_epoch != cx.disk().accepted_epoch {
            return;
        }
        followers.insert(from, Said::AckEpoch(stored.clone()));
        let acks = followers.values().filter_map(|said| match said {
            Said::AckEpoch(stored) => Some(stored),
            _ => None,
        });
        let acks: Vec<&Stored> = acks.collect();
        // A committed transaction is on a quorum, which overlaps this one, so the latest history has it. The epoch is
        // compared before the zxid: an older epoch's history may end in proposals that were never committed.
        if acks.len() >= self.workload.majority()
            && let Some(latest) = acks.into_iter().max_by_key(|stored| stored.latest())
        {
            let history = latest.history.clone();
            self.propose_leader(me, &history, cx);
        }
    }
}

fn promise(epoch: Epoch, cx: &mut Context) {
    // The promise is forced before it is sent, so a restarted server cannot promise the same epoch again.
    cx.write(|disk| disk.accepted_epoch = epoch);
    cx.sync();
}
