//! What servers say to each other: the RPCs of figure 2, and those of the thesis.

use faultline_arenas::agree::items;
use faultline_arenas::agree::wire::Request;
use faultline_arenas::agree::words::forward;
use faultline_arenas::wording::{MessageWords, Phrase, Worded, says};
use faultline_kernel::text::Text;
use faultline_kernel::{Countdown, Dated, NodeId, phrase};

use super::log::{Entry, Index, Position, Snapshot, Term, replica};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Rpc {
    /// A question whether the receiver would vote for the sender in `term`. It changes nobody's term.
    PreVote {
        term: Term,
        last: Position,
    },
    PreVoted {
        term: Term,
        granted: bool,
    },
    RequestVote {
        term: Term,
        last: Position,
        /// A mark that the leader asked for this election, so followers vote even during a lease.
        hands_over: bool,
    },
    Voted {
        term: Term,
        granted: bool,
    },
    AppendEntries(AppendEntries),
    /// The leader's snapshot, sent in place of entries that it has compacted.
    InstallSnapshot {
        term: Term,
        snapshot: Snapshot,
    },
    /// The reply to AppendEntries or InstallSnapshot. `matches` is the index up to which the log matches the leader's,
    /// or `None` if the request's term is old or `previous` is missing. `read` and `lease` echo the request.
    Appended {
        term: Term,
        matches: Option<Index>,
        read: Option<Read>,
        lease: Option<Countdown>,
    },
    /// A customer's request, passed on to the leader.
    Forward {
        client: NodeId,
        request: Request,
    },
    /// An administrator's request for another leader, passed on to the current one.
    TransferLeadership {
        to: NodeId,
    },
    /// An administrator's request to add a server (thesis, figure 4.1).
    AddServer {
        server: NodeId,
    },
    /// The leader's order to its successor to start an election at once.
    TimeoutNow {
        term: Term,
    },
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct AppendEntries {
    pub term: Term,
    /// The paper's `prevLogIndex` and `prevLogTerm`.
    pub previous: Position,
    pub entry: Option<Entry>,
    pub leader_commit: Index,
    /// The read that this heartbeat confirms.
    pub read: Option<Read>,
    /// The time for which the receiver votes for nobody else.
    pub lease: Option<Countdown>,
}

/// A read that waits until the leader knows that it still leads.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Read {
    pub client: NodeId,
    pub number: u8,
}

impl Rpc {
    /// Returns the sender's current term, if the message has it. A PreVote does not: its term has not begun.
    pub fn term(&self) -> Option<Term> {
        match self {
            Rpc::PreVoted { term, .. }
            | Rpc::RequestVote { term, .. }
            | Rpc::Voted { term, .. }
            | Rpc::AppendEntries(AppendEntries { term, .. })
            | Rpc::InstallSnapshot { term, .. }
            | Rpc::Appended { term, .. }
            | Rpc::TimeoutNow { term } => Some(*term),
            Rpc::PreVote { .. }
            | Rpc::Forward { .. }
            | Rpc::TransferLeadership { .. }
            | Rpc::AddServer { .. } => None,
        }
    }
}

impl Dated for Rpc {
    fn is_dated(&self) -> bool {
        matches!(
            self,
            Rpc::AppendEntries(AppendEntries { lease: Some(_), .. })
                | Rpc::Appended { lease: Some(_), .. }
        )
    }

    fn each_date(&mut self, change: &mut dyn FnMut(&mut Countdown)) {
        if let Rpc::AppendEntries(AppendEntries { lease, .. }) | Rpc::Appended { lease, .. } = self
        {
            lease.iter_mut().for_each(change);
        }
    }
}

impl Worded for Rpc {
    fn words(&self) -> MessageWords {
        match self {
            Rpc::PreVote { term, last } => says!(
                "PreVote term={term} last={last}",
                "asks {} whether it could win its vote",
                "询问 {} 是否愿意投票"
            ),
            Rpc::PreVoted { term, granted: true } => {
                says!(
                    "PreVoted true term={term}",
                    "tells {} that it would vote for it",
                    "告诉 {} 愿意投票"
                )
            }
            Rpc::PreVoted { term, granted: false } => says!(
                "PreVoted false term={term}",
                "tells {} that it would not vote for it",
                "告诉 {} 不会投票"
            ),
            Rpc::RequestVote { term, last, hands_over } => {
                let asked = if *hands_over { " transfer" } else { "" };
                says!(
                    "RequestVote term={term} last={last}{asked}",
                    "asks {} for its vote",
                    "请求 {} 投票"
                )
            }
            Rpc::Voted { term, granted: true } => {
                says!("Voted true term={term}", "gives {} its vote", "把票投给 {}")
            }
            Rpc::Voted { term, granted: false } => {
                says!("Voted false term={term}", "refuses {} its vote", "拒绝给 {} 投票")
            }
            Rpc::AppendEntries(it) => it.words(),
            Rpc::InstallSnapshot { term, snapshot: Snapshot { last, .. } } => {
                says!(
                    "InstallSnapshot term={term} last={last}",
                    "sends {} its snapshot",
                    "把快照发给 {}"
                )
            }
            Rpc::Appended { term, matches, read, .. } => {
                let read = read.map_or_else(String::new, |read| format!(" read={}", read.number));
                match matches {
                    Some(index) => says!(
                        "Appended true term={term} matches={index}{read}",
                        "tells {} that the logs match",
                        "告诉 {} 日志一致"
                    ),
                    None => says!(
                        "Appended false term={term}{read}",
                        "tells {} that the logs do not match",
                        "告诉 {} 日志不一致"
                    ),
                }
            }
            Rpc::Forward { request, .. } => forward(request),
            Rpc::TransferLeadership { to } => MessageWords::new(
                format!("transfer leadership to {}", replica(*to)),
                Text::new("asks {} to hand over its leadership", "请 {} 移交领导权"),
            ),
            Rpc::AddServer { server } => MessageWords::new(
                format!("add {}", replica(*server)),
                Text::new("asks {} to add a replica", "请 {} 添加一个副本"),
            ),
            Rpc::TimeoutNow { term } => says!(
                "TimeoutNow term={term}",
                "tells {} to stand for election at once",
                "让 {} 立即参加选举"
            ),
        }
    }

    fn short(&self) -> Phrase {
        match self {
            Rpc::PreVote { .. } => phrase!("may I stand?", "PreVote"),
            Rpc::RequestVote { .. } => phrase!("vote?", "RequestVote"),
            Rpc::PreVoted { granted: true, .. } => phrase!("yes", "可以参选"),
            Rpc::Voted { granted: true, .. } => phrase!("yes", "赞成票"),
            Rpc::PreVoted { .. } | Rpc::Voted { .. } | Rpc::Appended { matches: None, .. } => {
                phrase!("no", "拒绝")
            }
            // It is sent for the read, even if it also repeats an entry that the follower has not confirmed.
            Rpc::AppendEntries(AppendEntries { read: Some(_), .. }) => {
                phrase!("do I lead?", "ReadIndex")
            }
            Rpc::AppendEntries(AppendEntries { entry: Some(entry), .. }) => {
                items::plus(entry.command.label())
            }
            Rpc::AppendEntries(_) => items::HEARTBEAT.into(),
            Rpc::InstallSnapshot { .. } => phrase!("snapshot", "快照"),
            Rpc::Appended { .. } => phrase!("got it", "Append OK"),
            Rpc::Forward { request, .. } => request.short(),
            Rpc::TransferLeadership { .. } => phrase!("hand over", "移交领导权"),
            Rpc::AddServer { .. } => phrase!("add replica", "添加副本"),
            Rpc::TimeoutNow { .. } => phrase!("stand now", "立即参选"),
        }
    }

    fn phase(&self) -> Option<Text> {
        match self {
            Rpc::PreVote { .. } => Some(Text::new("Pre-vote", "预投票")),
            Rpc::RequestVote { .. } => Some(Text::new("Election", "选举")),
            Rpc::AppendEntries(AppendEntries { entry: Some(_), .. }) => {
                Some(Text::new("Log replication", "日志复制"))
            }
            _ => None,
        }
    }

    fn as_vote(&self) -> Option<bool> {
        matches!(self, Rpc::PreVoted { granted: true, .. } | Rpc::Voted { granted: true, .. })
            .then_some(true)
    }
}

impl AppendEntries {
    fn words(&self) -> MessageWords {
        let AppendEntries { term, previous, entry, leader_commit, read, lease } = self;
        let read = read.map_or_else(String::new, |read| format!(" read={}", read.number));
        let lease = lease.map_or_else(String::new, |lease| format!(" lease={}", lease.local()));
        let rest = format!("commit={leader_commit}{read}{lease}");
        match entry {
            Some(entry) => says!(
                "AppendEntries term={term} previous={previous} entry={entry} {rest}",
                "sends {} an entry of the log",
                "向 {} 发送一条日志"
            ),
            None => says!(
                "Heartbeat term={term} previous={previous} {rest}",
                "tells {} that it still leads",
                "告诉 {} 自己仍是领导者"
            ),
        }
    }
}
