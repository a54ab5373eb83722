//! Membership changes, one server at a time: chapter 4 of the thesis.
//! [`joining`](super::joining) adds one.
//!
//! A leader removes a server that has been silent for too long, and its majority becomes smaller. In the thesis an
//! administrator asks for that; here the leader decides alone, as in Consul's Autopilot.
//!
//! Each server uses the latest configuration in its log, committed or not (section 4.1). So two leaders can start from
//! the same members and remove different ones, and their majorities need not overlap. The thesis overlooked this, and
//! its author corrected it in 2015 (“bug in single-server membership changes”, raft-dev): a leader must commit an entry
//! of its own term before it changes the members. That takes a majority of the old members, who then refuse to vote for
//! an older log.

use faultline_arenas::agree::event;
use faultline_kernel::{NodeId, Span};

use super::clients::knows_commits;
use super::log::{Command, Entry, Persistent};
use super::server::{Context, Leading, Part, Server, Timer, Volatile};

/// The time without a reply after which a leader tries to remove a follower.
const MAX_SILENCE: Span = Span::ms(500);

/// The smallest cluster that a removal may leave. With fewer members, a single crash would stop the ledger.
const MIN_MEMBERS: usize = 3;

/// The setting for whether and when a leader removes a silent server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Membership {
    Fixed,
    AfterOwnCommit,
    BeforeOwnCommit,
}

impl Server {
    /// Returns the members of the latest configuration in the log, committed or not.
    pub(super) fn members(&self, disk: &Persistent) -> Vec<NodeId> {
        let mut members: Vec<NodeId> = self.workload.replicas().collect();
        members.truncate(members.len() - usize::from(self.options.joins));
        for change in disk.log.changes() {
            match change {
                Command::Add(server) => members.push(server),
                Command::Remove(server) => members.retain(|member| *member != server),
                _ => {}
            }
        }
        members
    }

    pub(super) fn others(&self, cx: &Context) -> impl Iterator<Item = NodeId> + use<> {
        let me = cx.me();
        self.members(cx.disk()).into_iter().filter(move |member| *member != me)
    }

    pub(super) fn majority(&self, cx: &Context) -> usize {
        self.members(cx.disk()).len() / 2 + 1
    }

    /// Returns whether the log has an uncommitted membership change. The next change must wait for it (section 4.1).
    pub(super) fn is_changing(&self, me: &Volatile, cx: &Context) -> bool {
        let mut open = cx.disk().log.entries().skip_while(|(index, _)| *index <= me.commit_index);
        open.any(|(_, entry)| entry.command.is_change())
    }

    /// Restarts the time after which the leader tries to remove this follower.
    pub(super) fn watch_follower(&self, follower: NodeId, cx: &mut Context) {
        if self.options.membership != Membership::Fixed {
            cx.set_timer(Timer::FollowerSilent(follower), MAX_SILENCE);
        }
    }

    /// Removes a silent follower, or waits again if a change is not allowed yet. A log holds at most one removal.
    pub(super) fn on_follower_silent(&self, me: &mut Volatile, follower: NodeId, cx: &mut Context) {
        let may_change = match self.options.membership {
            Membership::Fixed => false,
            Membership::AfterOwnCommit => knows_commits(me.commit_index, cx),
            // Mistake: an earlier leader's uncommitted change may exist on other servers. A majority of that
            // configuration need not overlap with a majority of this one, so a committed entry can be lost.
            Membership::BeforeOwnCommit => true,
        };
        let is_at_limit = cx.disk().log.changes().any(|it| matches!(it, Command::Remove(_)))
            || self.members(cx.disk()).len() <= MIN_MEMBERS;
        let is_changing = self.is_changing(me, cx);
        let Part::Leader(Leading { followers, .. }) = &mut me.part else { return };
        if is_at_limit || !followers.contains_key(&follower) {
            return;
        }
        // One change at a time: if two configurations differ by one server, their majorities always overlap.
        if may_change && !is_changing {
            followers.remove(&follower);
            cx.happens(event::LEAVES_OUT.of([follower.into()]));
            let term = cx.disk().current_term;
            self.append(me, Entry { term, command: Command::Remove(follower) }, cx);
        } else {
            self.watch_follower(follower, cx);
        }
    }
}
