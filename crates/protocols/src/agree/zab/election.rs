//! Phase 0: who is the prospective leader?
//!
//! A server that stands tells everybody what it has. Whoever has less, and no leader, follows it; whoever has more
//! stands itself. That only saves time: phase 1 finds the latest history whoever leads.

use std::cmp::Reverse;

use faultline_kernel::{NodeId, Span, sorted};

use super::history::{Epoch, Zxid};
use super::server::{Context, Leading, Memory, Part, Phase, Said, Server, Timer};
use super::wire::Packet;
use crate::agree::FIRST_REPLICA;

/// For how long a server waits for its leader, and a leader for a follower. ZooKeeper's `syncLimit`.
pub const TIMEOUT: Span = Span::ms(300);

impl Server {
    /// Without a leader. Whoever draws the shortest wait stands first.
    pub(super) fn look(&self, me: &mut Memory, cx: &mut Context) {
        self.change_part(me, Part::Looking, cx);
        let nth = cx.me().0 - FIRST_REPLICA;
        let wait = cx.draw_apart(Span::ZERO, TIMEOUT, nth, self.workload.replicas);
        cx.set_timer(Timer::Election, wait);
    }

    pub(super) fn stand(&self, me: &mut Memory, cx: &mut Context) {
        let own = (cx.me(), Said::CEpoch(cx.disk().accepted_epoch));
        let followers = sorted::map([own]);
        self.change_part(me, Part::Leader(Leading { phase: Phase::Election, followers }), cx);
        for other in self.workload.others(cx.me()) {
            cx.send(other, Packet::Looking { latest: cx.disk().latest() });
        }
        cx.set_timer(Timer::LeaderSilent, TIMEOUT);
    }

    /// Somebody else stands.
    pub(super) fn on_looking(
        &self,
        me: &mut Memory,
        from: NodeId,
        latest: (Epoch, Zxid),
        cx: &mut Context,
    ) {
        let has_more = (latest, Reverse(from)) > (cx.disk().latest(), Reverse(cx.me()));
        match &me.part {
            Part::Leader(Leading { phase, .. }) if *phase > Phase::Election => {
                cx.send(from, Packet::Leading);
            }
            // A follower listens to its leader only, even if that one looks for another.
            Part::Follower { leader, .. } if *leader != from => {}
            _ if has_more => self.follow(me, from, cx),
            Part::Leader(_) => {}
            _ => self.stand(me, cx),
        }
    }

    /// There is a leader already.
    pub(super) fn on_leading(&self, me: &mut Memory, from: NodeId, cx: &mut Context) {
        if me.phase() == Phase::Election {
            self.follow(me, from, cx);
        }
    }

    /// Step f.1.1: tells the prospective leader its last promise.
    fn follow(&self, me: &mut Memory, leader: NodeId, cx: &mut Context) {
        self.change_part(me, Part::Follower { leader, phase: Phase::Discovery }, cx);
        cx.send(leader, Packet::CEpoch(cx.disk().accepted_epoch));
        cx.set_timer(Timer::LeaderSilent, TIMEOUT);
    }
}
