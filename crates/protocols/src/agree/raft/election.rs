//! Leader election: section 5.2, the restriction of section 5.4.1, and pre-vote (thesis 9.6).

use faultline_arenas::agree::{FIRST_REPLICA, event};
use faultline_kernel::{NodeId, Span, sorted};
use litemap::LiteMap;

use super::given::Denial;
use super::log::{Command, Entry, Position, Term};
use super::server::{Context, Leading, Part, Progress, Server, Timer, Volatile};
use super::wire::Rpc;

/// The shortest election timeout. The longest is twice as long.
pub(crate) const TIMEOUT: Span = Span::ms(300);

impl Server {
    /// Forgets the leader, and waits for the random rest of the election timeout.
    pub(super) fn on_leader_silent(&self, me: &mut Volatile, cx: &mut Context) {
        me.part = Part::Follower { leader: None };
        self.start_election_timer(Span::ZERO, cx);
    }

    /// Starts a timer for `fixed` plus the random part of the election timeout, which makes split votes rare. Only
    /// members start elections.
    pub(super) fn start_election_timer(&self, fixed: Span, cx: &mut Context) {
        if !self.members(cx.disk()).contains(&cx.me()) {
            return;
        }
        let nth = cx.me().0 - FIRST_REPLICA;
        let rest = cx.draw_apart(Span::ZERO, TIMEOUT, nth, self.workload.replicas);
        cx.set_timer(Timer::Election, fixed + rest);
    }

    /// Starts a pre-vote: asks whether a majority would vote for this server, without raising its term.
    pub(super) fn on_election_timeout(&self, me: &mut Volatile, cx: &mut Context) {
        if !self.options.pre_votes {
            // Mistake: with `pre-vote: off`, a server that is cut off raises its term again and again, and unseats a
            // healthy leader when it is back. That costs time, not safety.
            return self.start_election(me, false, cx);
        }
        me.part = Part::PreCandidate(vec![cx.me()]);
        let (term, last) = (cx.disk().current_term + 1, cx.disk().log.last());
        self.tell_others(&Rpc::PreVote { term, last }, cx);
        cx.set_timer(Timer::LeaderSilent, TIMEOUT);
    }

    /// Grants a pre-vote if the term is higher, the log is up to date, and this server knows no leader. It forgets a
    /// leader after the shortest election timeout of silence. A pre-vote promises nothing, so nothing is written.
    pub(super) fn on_pre_vote(
        &self,
        me: &Volatile,
        from: NodeId,
        term: Term,
        last: Position,
        cx: &mut Context,
    ) {
        let has_leader = matches!(me.part, Part::Follower { leader: Some(_) } | Part::Leader(_));
        let current = cx.disk().current_term;
        let denial = if has_leader {
            Some(Denial::HasLeader)
        } else if term <= current {
            Some(Denial::OldTerm)
        } else {
            (!self.is_up_to_date(last, cx)).then_some(Denial::Behind(last))
        };
        if let Some(why) = denial {
            self.tell_denial(from, term, why, cx);
        }
        cx.send(from, Rpc::PreVoted { term: current, granted: denial.is_none() });
    }

    pub(super) fn on_pre_voted(
        &self,
        me: &mut Volatile,
        from: NodeId,
        yes: bool,
        cx: &mut Context,
    ) {
        if let Part::PreCandidate(votes) = &mut me.part
            && self.wins(votes, from, yes, cx)
        {
            self.start_election(me, false, cx);
        }
    }

    /// Becomes a candidate in the next term, and votes for itself. `hands_over` is set in a leadership transfer.
    pub(super) fn start_election(&self, me: &mut Volatile, hands_over: bool, cx: &mut Context) {
        let (id, term) = (cx.me(), cx.disk().current_term + 1);
        self.save_vote(term, Some(id), cx);
        me.part = Part::Candidate(vec![id]);
        cx.happens(event::STANDS.of([term.into()]));
        let last = cx.disk().log.last();
        self.tell_others(&Rpc::RequestVote { term, last, hands_over }, cx);
        cx.set_timer(Timer::LeaderSilent, TIMEOUT);
    }

    /// Grants at most one vote a term, to the first candidate whose log is up to date.
    pub(super) fn on_request_vote(
        &self,
        from: NodeId,
        term: Term,
        last: Position,
        cx: &mut Context,
    ) {
        let current = cx.disk().current_term;
        // Any two majorities share a server, so one vote a term allows at most one leader a term.
        let is_free = cx.disk().voted_for.is_none_or(|to| to == from);
        let granted = term == current && is_free && self.is_up_to_date(last, cx);
        if granted {
            self.save_vote(term, Some(from), cx);
            self.tell_vote(from, term, last, cx);
            cx.cancel_timer(Timer::Election);
            cx.set_timer(Timer::LeaderSilent, TIMEOUT);
        } else {
            let why = match (term == current, is_free) {
                (false, _) => Denial::OldTerm,
                (true, false) => Denial::HasVoted,
                (true, true) => Denial::Behind(last),
            };
            self.tell_denial(from, term, why, cx);
        }
        cx.send(from, Rpc::Voted { term: current, granted });
    }

    /// Returns whether a log that ends at `last` is at least as up to date as this server's (section 5.4.1).
    fn is_up_to_date(&self, last: Position, cx: &Context) -> bool {
        // Positions compare by term, then by index. A committed entry is on a majority, so a candidate that lacks it
        // fails this check on too many servers to win.
        // Mistake: `up-to-date-check: off` lets such a candidate win, and overwrite the committed entry.
        !self.options.checks_logs || last >= cx.disk().log.last()
    }

    pub(super) fn on_voted(
        &self,
        me: &mut Volatile,
        from: NodeId,
        term: Term,
        granted: bool,
        cx: &mut Context,
    ) {
        // A vote counts only in its own term: in this term the voter may have chosen another candidate.
        if let Part::Candidate(votes) = &mut me.part
            && self.wins(votes, from, granted && term == cx.disk().current_term, cx)
        {
            self.lead(me, cx);
        }
    }

    /// Records a granted vote, once per server. Returns whether the votes are a majority.
    fn wins(&self, votes: &mut Vec<NodeId>, from: NodeId, granted: bool, cx: &Context) -> bool {
        if granted && !votes.contains(&from) {
            votes.push(from);
            sorted::sort(votes);
        }
        votes.len() >= self.majority(cx)
    }

    /// Becomes the leader, and appends a no-op. The entries of earlier terms are committed with that no-op, and only
    /// then does the leader know all that is committed (section 8).
    fn lead(&self, me: &mut Volatile, cx: &mut Context) {
        let next_index = cx.disk().log.last().index + 1;
        let progress = Progress { next_index, match_index: 0 };
        let followers = sorted::map(self.others(cx).map(|other| (other, progress)));
        let reads = LiteMap::new();
        me.part = Part::Leader(Leading { followers, reads, successor: None, learner: None });
        cx.cancel_timer(Timer::LeaderSilent);
        for follower in self.others(cx) {
            self.watch_follower(follower, cx);
        }
        let term = cx.disk().current_term;
        cx.happens(event::LEADS.of([term.into()]));
        if self.options.appends_no_op {
            self.append(me, Entry { term, command: Command::NoOp }, cx);
        } else {
            self.send_heartbeats(me, cx);
        }
    }

    fn tell_others(&self, rpc: &Rpc, cx: &mut Context) {
        for other in self.others(cx) {
            cx.send(other, rpc.clone());
        }
    }
}
