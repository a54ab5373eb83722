//! Snapshots: section 7. Each server replaces committed entries by the state that they produce. A leader sends its
//! snapshot to a follower that needs one of those entries.
//!
//! A real server has the ledger and the sessions in memory, and writes a snapshot of them. Here they are computed from
//! the snapshot and the log. So a snapshot without sessions loses them when it is loaded, not when it is taken.

use faultline_arenas::agree::event;
use faultline_kernel::NodeId;

use super::log::{Index, Snapshot, Term};
use super::server::{Context, Server, Volatile};
use super::wire::Rpc;

/// The number of committed entries between two snapshots. Real servers wait for thousands.
const ENTRIES_PER_SNAPSHOT: Index = 2;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Snapshots {
    Off,
    WithSessions,
    WithoutSessions,
}

impl Server {
    pub(super) fn take_snapshot(&self, me: &Volatile, cx: &mut Context) {
        // Only committed entries go into a snapshot: the others may still be overwritten.
        let last = me.commit_index;
        let is_due = last >= cx.disk().log.snapshot.last.index + ENTRIES_PER_SNAPSHOT;
        if is_due && self.options.snapshots != Snapshots::Off {
            cx.write(|disk| disk.log.compact(last, self.options.has_sessions));
            cx.sync();
            cx.happens(event::COMPACTS.of([last as u64]));
        }
    }

    /// Handles InstallSnapshot (figure 13). A server that already has the snapshot's last entry keeps its log.
    pub(super) fn on_install_snapshot(
        &self,
        me: &mut Volatile,
        from: NodeId,
        term: Term,
        snapshot: &Snapshot,
        cx: &mut Context,
    ) {
        let last = snapshot.last;
        let is_current = self.accept_leader(me, from, term, cx);
        if is_current && !cx.disk().log.has(last) {
            cx.write(|disk| disk.log.install(snapshot.clone()));
            cx.sync();
            self.lose_sessions(cx);
            me.commit_index = last.index;
        }
        let (term, matches) = (cx.disk().current_term, is_current.then_some(last.index));
        cx.send(from, Rpc::Appended { term, matches, read: None, lease: None });
    }

    /// Drops the sessions from a snapshot that was just loaded, if snapshots are set to omit them.
    pub(super) fn lose_sessions(&self, cx: &mut Context) {
        if self.options.snapshots == Snapshots::WithoutSessions {
            // Mistake: the server forgets which deposits the snapshot includes, and credits a retry of one again.
            cx.write(|disk| disk.log.snapshot.ledger.sessions.clear());
            cx.sync();
        }
    }
}
