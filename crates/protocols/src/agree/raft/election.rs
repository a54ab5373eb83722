//! Leader election: section 5.2, the restriction of section 5.4.1, and pre-vote (thesis 9.6).

use faultline_kernel::{NodeId, Span, sorted};
use litemap::LiteMap;

use super::log::{Command, Entry, Position, Term};
use super::server::{Context, Leading, Part, Progress, Server, Timer, Volatile};
use super::wire::Rpc;
use crate::agree::{FIRST_REPLICA, event};

/// The shortest election timeout. The longest is twice as long.
pub const TIMEOUT: Span = Span::ms(300);

impl Server {
    /// The leader counts as lost. Whoever draws the shortest rest of the timeout stands first.
    pub(super) fn on_leader_silent(&self, me: &mut Volatile, cx: &mut Context) {
        me.part = Part::Follower { leader: None };
        self.wait_to_stand(cx);
    }

    pub(super) fn wait_to_stand(&self, cx: &mut Context) {
        if !self.members(cx.disk()).contains(&cx.me()) {
            return;
        }
        let nth = cx.me().0 - FIRST_REPLICA;
        let rest = cx.draw_apart(Span::ZERO, TIMEOUT, nth, self.workload.replicas);
        cx.set_timer(Timer::Election, rest);
    }

    /// Asks whether a majority would vote for it. Otherwise a server that hears nobody would begin one term after
    /// the other, and unseat a good leader when it is back.
    pub(super) fn on_election_timeout(&self, me: &mut Volatile, cx: &mut Context) {
        if !self.options.pre_votes {
            return self.start_election(me, false, cx);
        }
        me.part = Part::PreCandidate(vec![cx.me()]);
        let (term, last) = (cx.disk().current_term + 1, cx.disk().log.last());
        self.tell_others(&Rpc::PreVote { term, last }, cx);
        cx.set_timer(Timer::LeaderSilent, TIMEOUT);
    }

    /// Says yes if it would vote so, and has not heard from a leader for the shortest timeout. Promises nothing.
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
        let granted = !has_leader && term > current && self.is_up_to_date(last, cx);
        cx.send(from, Rpc::PreVoted { term: current, granted });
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

    /// `hands_over`: the leader has asked for it.
    pub(super) fn start_election(&self, me: &mut Volatile, hands_over: bool, cx: &mut Context) {
        let (id, term) = (cx.me(), cx.disk().current_term + 1);
        self.vote(term, Some(id), cx);
        me.part = Part::Candidate(vec![id]);
        cx.happens(event::STANDS.of([term.into()]));
        let last = cx.disk().log.last();
        self.tell_others(&Rpc::RequestVote { term, last, hands_over }, cx);
        cx.set_timer(Timer::LeaderSilent, TIMEOUT);
    }

    /// One vote a term, first come, first served.
    pub(super) fn on_request_vote(
        &self,
        from: NodeId,
        term: Term,
        last: Position,
        cx: &mut Context,
    ) {
        let current = cx.disk().current_term;
        let is_free = cx.disk().voted_for.is_none_or(|to| to == from);
        let granted = term == current && is_free && self.is_up_to_date(last, cx);
        if granted {
            self.vote(term, Some(from), cx);
            cx.happens(event::VOTES.of([term.into(), from.into()]));
            cx.cancel_timer(Timer::Election);
            cx.set_timer(Timer::LeaderSilent, TIMEOUT);
        }
        cx.send(from, Rpc::Voted { term: current, granted });
    }

    /// The candidate's log must not be behind: then it has every committed entry (section 5.4.1).
    fn is_up_to_date(&self, last: Position, cx: &Context) -> bool {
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
        if let Part::Candidate(votes) = &mut me.part
            && self.wins(votes, from, granted && term == cx.disk().current_term, cx)
        {
            self.lead(me, cx);
        }
    }

    /// Counts a vote.
    fn wins(&self, votes: &mut Vec<NodeId>, from: NodeId, granted: bool, cx: &Context) -> bool {
        if granted && !votes.contains(&from) {
            votes.push(from);
            sorted::sort(votes);
        }
        votes.len() >= self.majority(cx)
    }

    /// Begins with an entry of its own: only that tells which older ones are committed (section 8).
    fn lead(&self, me: &mut Volatile, cx: &mut Context) {
        let next_index = cx.disk().log.last().index + 1;
        let progress = Progress { next_index, match_index: 0 };
        let followers = sorted::map(self.others(cx).map(|other| (other, progress)));
        let reads = LiteMap::new();
        me.part = Part::Leader(Leading { followers, reads, successor: None, learner: None });
        cx.cancel_timer(Timer::LeaderSilent);
        for follower in self.others(cx) {
            self.wait_for(follower, cx);
        }
        let term = cx.disk().current_term;
        cx.happens(event::LEADS.of([term.into()]));
        self.append(me, Entry { term, command: Command::NoOp }, cx);
    }

    fn tell_others(&self, rpc: &Rpc, cx: &mut Context) {
        for other in self.others(cx) {
            cx.send(other, rpc.clone());
        }
    }
}
