//! A start from [given logs](faultline_arenas::settings::GivenLogs), as in an exam question. In such a run, each vote says why.

use faultline_arenas::agree::event;
use faultline_arenas::settings::GivenLogs;
use faultline_kernel::NodeId;

use super::log::{Command, Entry, Persistent, Position, Term};
use super::server::{Context, Server};

/// Builds the disk with which a replica starts. Replicas count from 0.
pub(super) fn disk(logs: &GivenLogs, replica: u8) -> Persistent {
    let mut disk = Persistent { current_term: logs.term(), ..Persistent::default() };
    for term in logs.of(replica.into()).terms {
        disk.log.push(Entry { term, command: Command::Given });
    }
    disk
}

/// The reason why a server refuses a candidate.
#[derive(Clone, Copy)]
pub(super) enum Denial {
    OldTerm,
    HasVoted,
    HasLeader,
    /// The candidate's log, which ends at this position, is less up to date.
    Behind(Position),
}

impl Server {
    /// Reports a vote for a candidate whose log ends at `last`.
    pub(super) fn tell_vote(&self, to: NodeId, term: Term, last: Position, cx: &mut Context) {
        let mut vote = event::VOTES.of([term.into(), to.into()]);
        if self.options.has_given_logs {
            vote.numbers.extend(log_ends(last, cx));
        }
        cx.happens(vote);
    }

    /// Reports why a vote or a pre-vote is refused.
    pub(super) fn tell_denial(&self, to: NodeId, term: Term, why: Denial, cx: &mut Context) {
        if !self.options.has_given_logs {
            return;
        }
        let mut denial = event::DENIES.of([term.into(), to.into()]);
        match why {
            Denial::OldTerm => denial.numbers.push(("own-term", cx.disk().current_term.into())),
            Denial::HasVoted => denial.numbers.push(("voted-in", term.into())),
            Denial::HasLeader => {}
            Denial::Behind(last) => denial.numbers.extend(log_ends(last, cx)),
        }
        cx.happens(denial);
    }
}

/// Lists the last term and the length of the candidate's log and of the voter's, as the numbers of an event.
fn log_ends(last: Position, cx: &Context) -> [(&'static str, u64); 4] {
    let own = cx.disk().log.last();
    [
        ("last", last.term.into()),
        ("length", last.index as u64),
        ("own-last", own.term.into()),
        ("own-length", own.index as u64),
    ]
}
