//! Membership changes, one server at a time: chapter 4 of the thesis.
//! [`joining`](super::joining) adds one.
//!
//! A leader removes a server that has been silent for too long, and its majority becomes smaller. In the thesis an
//! administrator asks for that; here the leader decides alone, as in Consul's Autopilot.
//!
//! Each server goes by the latest configuration in its log, committed or not (section 4.1). So two leaders can each
//! start from the same members, and remove different ones. Their majorities need not overlap. That is what the thesis
//! overlooked, and its author corrected in 2015 (“bug in single-server membership changes”, raft-dev): first the leader
//! commits an entry of its own term. That needs a majority of the old members, and they vote for no older log after that.

use faultline_kernel::{NodeId, Span};

use super::clients::knows_commits;
use super::log::{Command, Entry, Persistent};
use super::server::{Context, Leading, Part, Server, Timer, Volatile};
use crate::agree::event;

const SILENT: Span = Span::ms(500);

/// With fewer members, one crash more would stop the ledger.
const FEWEST: usize = 3;

/// Whether and when a leader removes a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Membership {
    Fixed,
    AfterOwnCommit,
    BeforeOwnCommit,
}

impl Server {
    /// By the latest configuration in the log, committed or not.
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

    /// A change can begin only when the one before is committed (section 4.1).
    pub(super) fn is_changing(&self, me: &Volatile, cx: &Context) -> bool {
        let mut open = cx.disk().log.entries().skip_while(|(index, _)| *index <= me.commit_index);
        open.any(|(_, entry)| entry.command.is_change())
    }

    /// A follower has answered, or the leader is new.
    pub(super) fn wait_for(&self, follower: NodeId, cx: &mut Context) {
        if self.options.membership != Membership::Fixed {
            cx.set_timer(Timer::FollowerSilent(follower), SILENT);
        }
    }

    pub(super) fn on_follower_silent(&self, me: &mut Volatile, who: NodeId, cx: &mut Context) {
        let may_change = match self.options.membership {
            Membership::Fixed => false,
            Membership::AfterOwnCommit => knows_commits(me.commit_index, cx),
            Membership::BeforeOwnCommit => true,
        };
        let is_last = cx.disk().log.changes().any(|it| matches!(it, Command::Remove(_)))
            || self.members(cx.disk()).len() <= FEWEST;
        let is_changing = self.is_changing(me, cx);
        let Part::Leader(Leading { followers, .. }) = &mut me.part else { return };
        if is_last || !followers.contains_key(&who) {
            return;
        }
        if may_change && !is_changing {
            followers.remove(&who);
            cx.happens(event::LEAVES_OUT.of([who.into()]));
            let term = cx.disk().current_term;
            self.append(me, Entry { term, command: Command::Remove(who) }, cx);
        } else {
            self.wait_for(who, cx);
        }
    }
}
