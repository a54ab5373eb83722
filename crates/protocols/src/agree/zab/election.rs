//! Phase 0: who is the prospective leader?
//!
//! A candidate sends its current epoch and last zxid to all servers. A server without a leader follows it if the
//! candidate is ahead, and otherwise becomes a candidate too. This only saves time: phase 1 finds the latest history,
//! whoever leads.

use std::cmp::Reverse;

use faultline_arenas::agree::FIRST_REPLICA;
use faultline_kernel::{NodeId, Span, sorted};

use super::history::{Epoch, Zxid};
use super::server::{Context, Leading, Memory, Part, Phase, Said, Server, Timer};
use super::wire::Packet;

/// How long a follower waits for its leader, and a leader for a follower. ZooKeeper's `syncLimit`.
pub(crate) const TIMEOUT: Span = Span::ms(300);

impl Server {
    /// Starts to look for a leader. The server that draws the shortest wait becomes a candidate first.
    pub(super) fn look(&self, me: &mut Memory, cx: &mut Context) {
        self.change_part(me, Part::Looking, cx);
        let nth = cx.me().0 - FIRST_REPLICA;
        let wait = cx.draw_apart(Span::ZERO, TIMEOUT, nth, self.workload.replicas);
        cx.set_timer(Timer::Election, wait);
    }

    /// Becomes a candidate, and tells the other servers how far its history goes.
    pub(super) fn stand(&self, me: &mut Memory, cx: &mut Context) {
        let own = (cx.me(), Said::CEpoch(cx.disk().accepted_epoch));
        let followers = sorted::map([own]);
        self.change_part(me, Part::Leader(Leading { phase: Phase::Election, followers }), cx);
        for other in self.workload.others(cx.me()) {
            cx.send(other, Packet::Looking { latest: cx.disk().latest() });
        }
        cx.set_timer(Timer::LeaderSilent, TIMEOUT);
    }

    /// Handles another server's candidacy. The later history wins, and on a tie the lower id.
    pub(super) fn on_looking(
        &self,
        me: &mut Memory,
        from: NodeId,
        latest: (Epoch, Zxid),
        cx: &mut Context,
    ) {
        let sender_wins = (latest, Reverse(from)) > (cx.disk().latest(), Reverse(cx.me()));
        match &me.part {
            Part::Leader(Leading { phase, .. }) if *phase > Phase::Election => {
                cx.send(from, Packet::Leading);
            }
            // A follower ignores other candidates. It reacts only if its own leader is a candidate again.
            Part::Follower { leader, .. } if *leader != from => {}
            _ if sender_wins => self.follow(me, from, cx),
            Part::Leader(_) => {}
            _ => self.stand(me, cx),
        }
    }

    /// Follows a server that has already won an election, if this one is still in the election phase.
    pub(super) fn on_leading(&self, me: &mut Memory, from: NodeId, cx: &mut Context) {
        if me.phase() == Phase::Election {
            self.follow(me, from, cx);
        }
    }

    /// Sends the prospective leader the last epoch that this server has promised (step f.1.1).
    fn follow(&self, me: &mut Memory, leader: NodeId, cx: &mut Context) {
        self.change_part(me, Part::Follower { leader, phase: Phase::Discovery }, cx);
        cx.send(leader, Packet::CEpoch(cx.disk().accepted_epoch));
        cx.set_timer(Timer::LeaderSilent, TIMEOUT);
    }
}
