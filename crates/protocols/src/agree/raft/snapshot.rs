//! Snapshots: section 7. Each server replaces committed entries by what they came to. A leader sends its snapshot to a
//! follower that needs one of those entries.
//!
//! A real server has the ledger and the sessions in memory, and writes a snapshot of them. Here they are computed from the
//! snapshot and the log. So sessions that are not in the snapshot are lost when it is read, not when it is taken.

use faultline_kernel::NodeId;

use super::log::{Index, Snapshot, Term};
use super::server::{Context, Server, Volatile};
use super::wire::Rpc;
use crate::agree::event;

/// After so many committed entries. Real servers wait for thousands.
const EVERY: Index = 2;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Snapshots {
    Off,
    WithSessions,
    WithoutSessions,
}

impl Server {
    pub(super) fn take_snapshot(&self, me: &Volatile, cx: &mut Context) {
        let last = me.commit_index;
        let is_due = last >= cx.disk().log.snapshot.last.index + EVERY;
        if is_due && self.options.snapshots != Snapshots::Off {
            cx.write(|disk| disk.log.compact(last, self.options.has_sessions));
            cx.sync();
            cx.happens(event::COMPACTS.of([last as u64]));
        }
    }

    /// The receiver in figure 13. If it has the last entry of the snapshot, it keeps its log.
    pub(super) fn on_install_snapshot(
        &self,
        me: &mut Volatile,
        from: NodeId,
        term: Term,
        snapshot: &Snapshot,
        cx: &mut Context,
    ) {
        let last = snapshot.last;
        let is_current = self.hears_leader(me, from, term, cx);
        if is_current && !cx.disk().log.has(last) {
            cx.write(|disk| disk.log.install(snapshot.clone()));
            cx.sync();
            self.lose_sessions(cx);
            me.commit_index = last.index;
        }
        let (term, matches) = (cx.disk().current_term, is_current.then_some(last.index));
        cx.send(from, Rpc::Appended { term, matches, read: None, lease: None });
    }

    /// Whoever reads a snapshot knows only what is in it.
    pub(super) fn lose_sessions(&self, cx: &mut Context) {
        if self.options.snapshots == Snapshots::WithoutSessions {
            cx.write(|disk| disk.log.snapshot.ledger.sessions.clear());
            cx.sync();
        }
    }
}
