//! Log replication: section 5.3, and which entries are committed: section 5.4.2.

use faultline_kernel::{NodeId, Span};

use super::joining::Learner;
use super::log::{Command, Entry, Index, Persistent, Term};
use super::server::{Context, Leading, Part, Progress, Server, Timer, Volatile};
use super::wire::{AppendEntries, Read, Rpc};
use crate::agree::event;

const HEARTBEAT: Span = Span::ms(100);

impl Server {
    /// The leader appends an entry to its log, and sends it to everybody.
    pub(super) fn append(&self, me: &mut Volatile, entry: Entry, cx: &mut Context) {
        cx.write(|disk| disk.log.push(entry));
        cx.sync();
        tell_appended(entry, cx);
        self.send_heartbeats(me, cx);
    }

    /// To everybody: the next entry that they miss, or none. Again after a while.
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

    /// The five steps of the receiver in figure 2.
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
        if self.hears_leader(me, from, term, cx) && cx.disk().log.has(previous) {
            let index = previous.index + usize::from(entry.is_some());
            if let Some(entry) = entry {
                copy(index, entry, cx);
            }
            matches = Some(index);
            self.commit(me, leader_commit.min(index), cx);
        }
        cx.send(from, Rpc::Appended { term: current, matches, read, lease });
    }

    /// Whether the leader of the current term is speaking. Then this server follows it.
    pub(super) fn hears_leader(
        &self,
        me: &mut Volatile,
        from: NodeId,
        term: Term,
        cx: &mut Context,
    ) -> bool {
        let is_current = term == cx.disk().current_term;
        // Figure 2 has no rule for a leader here: a term has no other.
        if is_current && !matches!(me.part, Part::Leader(_)) {
            self.follow(me, Some(from), cx);
        }
        is_current
    }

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
        let Some(progress) = leading.progress_of(from).filter(|_| term == cx.disk().current_term)
        else {
            return;
        };
        let before = *progress;
        match matches {
            Some(index) => {
                progress.match_index = index.max(before.match_index);
                progress.next_index = progress.match_index + 1;
            }
            None => progress.next_index = (before.next_index - 1).max(before.match_index + 1),
        }
        let (now, misses) = (*progress, progress.next_index <= last);
        if now != before && misses {
            self.send_entry(me, from, now, None, cx);
        }
        self.wait_for(from, cx);
        self.advance_commit_index(me, cx);
        self.admit(me, cx);
        self.hand_over(me, cx);
        self.confirm_read(me, from, read, cx);
    }

    /// An entry is committed when a majority has it. That holds only for entries of the leader's own term; older
    /// ones are committed with them (figure 8).
    fn advance_commit_index(&self, me: &mut Volatile, cx: &mut Context) {
        let Part::Leader(Leading { followers, .. }) = &me.part else { return };
        let (log, current) = (&cx.disk().log, cx.disk().current_term);
        let majority = self.majority(cx);
        let is_committed = |index: &Index| {
            let have = followers.values().filter(|progress| progress.match_index >= *index);
            let is_own = log.position(*index).term == current;
            have.count() + 1 >= majority && (is_own || !self.options.counts_own_term_only)
        };
        let newest = (me.commit_index + 1..=log.last().index).rev().find(is_committed);
        if let Some(index) = newest {
            self.commit(me, index, cx);
        }
    }

    /// Applies the entries up to `index`. The leader answers the customers.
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

    /// Sends heartbeats that a read waits for.
    pub(super) fn confirm(&self, me: &Volatile, read: Read, cx: &mut Context) {
        if let Part::Leader(Leading { followers, .. }) = &me.part {
            for (follower, progress) in followers {
                self.send_entry(me, *follower, *progress, Some(read), cx);
            }
        }
    }

    fn send_entry(
        &self,
        me: &Volatile,
        to: NodeId,
        at: Progress,
        read: Option<Read>,
        cx: &mut Context,
    ) {
        let Persistent { current_term: term, log, .. } = cx.disk();
        if at.next_index <= log.snapshot.last.index {
            let rpc = Rpc::InstallSnapshot { term: *term, snapshot: log.snapshot.clone() };
            return cx.send(to, rpc);
        }
        let rpc = Rpc::AppendEntries(AppendEntries {
            term: *term,
            previous: log.position(at.next_index - 1),
            entry: log.at(at.next_index),
            leader_commit: me.commit_index,
            read,
            lease: self.lease(),
        });
        cx.send(to, rpc);
    }
}

/// Puts the leader's entry into its place. An entry of another term there conflicts with it, and is deleted with
/// all that follow.
fn copy(index: Index, entry: Entry, cx: &mut Context) {
    let log = &cx.disk().log;
    let known = log.at(index).map(|known| known.term);
    if known == Some(entry.term) || index <= log.snapshot.last.index {
        return;
    }
    if known.is_some() {
        cx.write(|disk| disk.log.delete_from(index));
        cx.happens(event::OVERWRITES.of([index as u64]));
    }
    cx.write(|disk| disk.log.push(entry));
    cx.sync();
    tell_appended(entry, cx);
}

fn tell_appended(entry: Entry, cx: &mut Context) {
    if let Command::Deposit { deposit, .. } = entry.command {
        cx.happens(event::APPENDS.of([deposit.into()]));
    }
}
