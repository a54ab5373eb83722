//! Log replication (section 5.3), and the commit rule (section 5.4.2), which is in `advance_commit_index`.

use faultline_arenas::agree::event;
use faultline_kernel::{NodeId, Span};

use super::joining::Learner;
use super::log::{Command, Entry, Index, Persistent, Term};
use super::server::{Context, Leading, Part, Progress, Server, Timer, Volatile};
use super::wire::{AppendEntries, Read, Rpc};

const HEARTBEAT: Span = Span::ms(100);

impl Server {
    /// Appends an entry to the leader's log, and starts to replicate it.
    pub(super) fn append(&self, me: &mut Volatile, entry: Entry, cx: &mut Context) {
        // The leader counts itself in every majority, so its own copy must be on disk first.
        cx.write(|disk| disk.log.push(entry));
        cx.sync();
        tell_appended(entry, cx);
        self.send_heartbeats(me, cx);
    }

    /// Sends each follower and the learner its next entry, or an empty heartbeat. Repeats after `HEARTBEAT`.
    pub(super) fn send_heartbeats(&self, me: &Volatile, cx: &mut Context) {
        if let Part::Leader(Leading { followers, learner, .. }) = &me.part {
            for (follower, progress) in followers {
                self.send_entry(me, *follower, *progress, None, cx);
            }
            if let Some(Learner { server, progress, .. }) = learner {
                self.send_entry(me, *server, *progress, None, cx);
            }
            cx.set_timer(Timer::Heartbeat, HEARTBEAT);
        }
    }

    /// Handles AppendEntries: the five steps of the receiver in figure 2.
    pub(super) fn on_append_entries(
        &self,
        me: &mut Volatile,
        from: NodeId,
        request: &AppendEntries,
        cx: &mut Context,
    ) {
        let AppendEntries { term, previous, entry, leader_commit, read, lease } = *request;
        let current = cx.disk().current_term;
        let mut matches = None;
        // Steps 1 and 2: refuse a leader of an older term, and refuse if this log lacks `previous`. Logs that share
        // that entry also share all entries before it (Log Matching).
        if self.accept_leader(me, from, term, cx) && cx.disk().log.has(previous) {
            let index = previous.index + usize::from(entry.is_some());
            if let Some(entry) = entry {
                store_entry(index, entry, cx);
            }
            matches = Some(index);
            // Step 5: a follower commits what the leader has committed, but only up to `index`. Its entries after that
            // may still differ from the leader's.
            self.commit(me, leader_commit.min(index), cx);
        }
        cx.send(from, Rpc::Appended { term: current, matches, read, lease });
    }

    /// Returns whether `term` is the current term. If so, a server that is not itself leader follows the sender.
    pub(super) fn accept_leader(
        &self,
        me: &mut Volatile,
        from: NodeId,
        term: Term,
        cx: &mut Context,
    ) -> bool {
        let is_current = term == cx.disk().current_term;
        // Figure 2 has no rule for a leader here, because a term has only one leader.
        if is_current && !matches!(me.part, Part::Leader(_)) {
            self.follow(me, Some(from), cx);
        }
        is_current
    }

    /// Handles a reply to AppendEntries or InstallSnapshot: records the sender's progress, then commits what it can.
    pub(super) fn on_appended(
        &self,
        me: &mut Volatile,
        from: NodeId,
        term: Term,
        matches: Option<Index>,
        read: Option<Read>,
        cx: &mut Context,
    ) {
        let last = cx.disk().log.last().index;
        let Part::Leader(leading) = &mut me.part else { return };
        // A reply from an older term does not count: the sender's log may have been overwritten since.
        let Some(progress) = leading.progress_of(from).filter(|_| term == cx.disk().current_term)
        else {
            return;
        };
        let before = *progress;
        match matches {
            Some(index) => {
                // Replies can overtake each other, so `match_index` never goes back.
                progress.match_index = index.max(before.match_index);
                progress.next_index = progress.match_index + 1;
            }
            // The sender lacks `previous`: try one entry earlier.
            None => progress.next_index = (before.next_index - 1).max(before.match_index + 1),
        }
        let (after, is_behind) = (*progress, progress.next_index <= last);
        if after != before && is_behind {
            self.send_entry(me, from, after, None, cx);
        }
        self.watch_follower(from, cx);
        self.advance_commit_index(me, cx);
        self.admit(me, cx);
        self.hand_over(me, cx);
        self.confirm_read(me, from, read, cx);
    }

    /// Applies the commit rule (section 5.4.2). The leader commits the newest entry that is stored on a majority and is
    /// of its current term. That also commits every entry before it, whatever its term.
    fn advance_commit_index(&self, me: &mut Volatile, cx: &mut Context) {
        let Part::Leader(Leading { followers, .. }) = &me.part else { return };
        let (log, current) = (&cx.disk().log, cx.disk().current_term);
        let majority = self.majority(cx);
        let is_committed = |index: &Index| {
            // Condition 1: a majority has the entry on disk. The `+ 1` below is the leader. Learners do not count.
            let copies = followers.values().filter(|progress| progress.match_index >= *index);
            // Condition 2: the entry is of the current term. An older entry is not safe even on a majority: a server
            // that lacks it, but whose last entry has a later term, can still be elected and overwrite it (figure 8).
            let is_current_term = log.position(*index).term == current;
            // Raft requires both conditions: `counts_own_term_only` is true by default.
            // Mistake: `commit: older-terms-by-count` drops condition 2, so a committed entry can be overwritten.
            copies.count() + 1 >= majority
                && (is_current_term || !self.options.counts_own_term_only)
        };
        let newest = (me.commit_index + 1..=log.last().index).rev().find(is_committed);
        if let Some(index) = newest {
            self.commit(me, index, cx);
        }
    }

    /// Raises `commit_index` to `index`, and applies each newly committed entry in order. Never lowers it.
    fn commit(&self, me: &mut Volatile, index: Index, cx: &mut Context) {
        while me.commit_index < index {
            me.commit_index += 1;
            if let Some(Entry { command: Command::Deposit { client, deposit }, .. }) =
                cx.disk().log.at(me.commit_index)
            {
                self.apply(me, client, deposit, cx);
            }
        }
        self.take_snapshot(me, cx);
    }

    /// Sends each follower an AppendEntries tagged with `read`. The replies confirm that this server still leads.
    pub(super) fn send_read_heartbeats(&self, me: &Volatile, read: Read, cx: &mut Context) {
        if let Part::Leader(Leading { followers, .. }) = &me.part {
            for (follower, progress) in followers {
                self.send_entry(me, *follower, *progress, Some(read), cx);
            }
        }
    }

    /// Sends the entry at `next_index`, a heartbeat if there is none, or the snapshot if that has replaced the entry.
    fn send_entry(
        &self,
        me: &Volatile,
        to: NodeId,
        progress: Progress,
        read: Option<Read>,
        cx: &mut Context,
    ) {
        let Persistent { current_term: term, log, .. } = cx.disk();
        if progress.next_index <= log.snapshot.last.index {
            let rpc = Rpc::InstallSnapshot { term: *term, snapshot: log.snapshot.clone() };
            return cx.send(to, rpc);
        }
        let rpc = Rpc::AppendEntries(AppendEntries {
            term: *term,
            previous: log.position(progress.next_index - 1),
            entry: log.at(progress.next_index),
            leader_commit: me.commit_index,
            read,
            lease: self.lease(),
        });
        cx.send(to, rpc);
    }
}

/// Stores the leader's entry at `index`: steps 3 and 4 of the receiver. An entry of another term at that index
/// conflicts with it, and is deleted with all that follow.
fn store_entry(index: Index, entry: Entry, cx: &mut Context) {
    let log = &cx.disk().log;
    let known = log.at(index).map(|known| known.term);
    // A late or repeated request must not truncate the log: the entries after this one may be committed.
    if known == Some(entry.term) || index <= log.snapshot.last.index {
        return;
    }
    if known.is_some() {
        cx.write(|disk| disk.log.delete_from(index));
        cx.happens(event::OVERWRITES.of([index as u64]));
    }
    // The entry is on disk before the reply leaves, because the leader counts that reply towards a commit.
    cx.write(|disk| disk.log.push(entry));
    cx.sync();
    tell_appended(entry, cx);
}

fn tell_appended(entry: Entry, cx: &mut Context) {
    if let Command::Deposit { deposit, .. } = entry.command {
        cx.happens(event::APPENDS.of([deposit.into()]));
    }
}
