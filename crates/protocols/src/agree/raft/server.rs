//! What a server keeps in memory, and the rules for all servers in figure 2.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::agree::wire::Request;
use faultline_arenas::agree::words::{
    BALANCE, CANDIDATE, LEADER, election_timeout, follower_silent, heartbeat, leader_silent,
};
use faultline_arenas::agree::{AMOUNT, Workload, event, items};
use faultline_arenas::card::{Card, Cell, Follower, Item};
use faultline_arenas::ledger::{Cents, Claim, Claimed, Score};
use faultline_arenas::wording::{Phrase, Timed, TimerWords};
use faultline_arenas::{Glance, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, Rule, Span, phrase, rule};
use litemap::LiteMap;

use super::given::Denial;
use super::joining::Learner;
use super::log::{Command, Entry, Index, Ledger, Persistent, Term, replica};
use super::wire::{Read, Rpc};
use super::{Options, election, lease};
use crate::agree::deposits;

#[derive(Clone, Debug)]
pub struct Server {
    pub(super) workload: Workload,
    pub(super) options: Options,
    pub(super) first_disk: Persistent,
}

/// The volatile state of figure 2.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Volatile {
    /// The last entry that this server knows to be committed. After a restart it is the snapshot's last entry, or 0.
    pub commit_index: Index,
    pub part: Part,
}

/// A server's role.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Part {
    /// A follower. `leader` is `None` until it hears from the leader of its term, and again after a long silence.
    Follower {
        leader: Option<NodeId>,
    },
    /// A server in the pre-vote round, with the servers that would vote for it. It has not raised its term yet.
    PreCandidate(Vec<NodeId>),
    /// A candidate, with the servers that have voted for it, itself included.
    Candidate(Vec<NodeId>),
    Leader(Leading),
}

/// The volatile state of a leader. Each election starts it afresh.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Leading {
    pub followers: LiteMap<NodeId, Progress>,
    /// The pending reads, each with the servers that have confirmed this leader since the read arrived.
    pub reads: LiteMap<Read, Vec<NodeId>>,
    /// The target of the latest leadership transfer, even if that transfer has timed out.
    pub successor: Option<NodeId>,
    /// The new server that is catching up before it joins.
    pub learner: Option<Learner>,
}

impl Leading {
    /// Lists the progress of the followers and of the learner, under the names of figure 2.
    fn shown_followers(&self) -> Vec<Follower> {
        let learner = self.learner.iter().map(|learner| (&learner.server, &learner.progress));
        let shown = |(node, progress): (&NodeId, &Progress)| Follower {
            node: *node,
            matched: ("matchIndex", progress.match_index as u32),
            next: ("nextIndex", progress.next_index as u32),
        };
        self.followers.iter().chain(learner).map(shown).collect()
    }
}

/// The leader's view of another server's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Progress {
    /// The next entry to send.
    pub next_index: Index,
    /// The last entry that the server has acknowledged. Its log matches the leader's up to there.
    pub match_index: Index,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The fixed part of the election timeout. When it ends, the server forgets its leader and starts `Election`.
    LeaderSilent,
    /// The random rest of the election timeout. When it ends, the server starts a pre-vote or an election.
    Election,
    /// The time that a leader waits for this follower's next reply before it tries to remove the follower.
    FollowerSilent(NodeId),
    Heartbeat,
    /// The time for which the leader counts on this follower to vote for nobody else.
    Lease(NodeId),
    /// The time limit of a leadership transfer. While it runs, the leader takes no requests.
    Transfer,
    /// The time limit for a new server to catch up with the leader's log.
    CatchUp,
}

pub type Context<'a, 'w> = Cx<'a, 'w, Server>;

impl Timed for Timer {
    fn words(&self) -> TimerWords {
        match self {
            Timer::LeaderSilent => leader_silent(),
            Timer::Election => election_timeout(),
            Timer::Heartbeat => heartbeat("heartbeat"),
            Timer::Lease(follower) => TimerWords::new(
                "lease-",
                Text::new("lease", "租约"),
                Text::new("{} may vote for somebody else again", "{} 又可以投票给别人了"),
            )
            .of(replica(*follower))
            .ends_lease(),
            Timer::Transfer => TimerWords::new(
                "transfer",
                Text::new("leadership transfer", "移交领导权"),
                Text::new(
                    "{it} still leads, and takes requests again",
                    "{it}仍是领导者，重新开始接受请求",
                ),
            ),
            Timer::CatchUp => TimerWords::new(
                "catch-up",
                Text::new("new replica catches up", "新副本追赶日志"),
                Text::new(
                    "the new replica has not caught up in time, and {it} leaves it out",
                    "新副本没有及时追上日志，{it}放弃添加",
                ),
            ),
            Timer::FollowerSilent(it) => follower_silent(replica(*it)),
        }
    }
}

impl Actor for Server {
    type Memory = Volatile;
    type Disk = Persistent;
    type Timer = Timer;

    fn new_disk(&self) -> Persistent {
        self.first_disk.clone()
    }

    fn boot(&self, cx: &mut Context) -> Volatile {
        if self.options.has_given_logs && *cx.disk() == self.first_disk {
            // This server has no leader to forget, so one timer is its whole election timeout.
            self.start_election_timer(election::TIMEOUT, cx);
        } else if cx.disk().current_term == 0 {
            self.start_election_timer(Span::ZERO, cx);
        } else {
            cx.set_timer(Timer::LeaderSilent, election::TIMEOUT);
        }
        self.lose_sessions(cx);
        let commit_index = cx.disk().log.snapshot.last.index;
        Volatile { commit_index, part: Part::Follower { leader: None } }
    }

    fn on_message(
        &self,
        me: &mut Volatile,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        if let Some(request) = message.get::<Request>() {
            return rule!(self.on_request(me, from, *request, cx));
        }
        let Some(rpc) = message.get::<Rpc>() else { return Rule("ignore") };
        // This check comes before the terms are compared: the candidate's higher term must not end a lease.
        if self.keeps_to_leader(me, rpc, cx) {
            if let Rpc::RequestVote { term, .. } = rpc {
                self.tell_denial(from, *term, Denial::HasLeader, cx);
            }
            return Rule("keep_to_leader");
        }
        // A higher term is adopted first, so every rule below sees a message of the current term or an older one.
        if let Some(term) = rpc.term().filter(|term| *term > cx.disk().current_term) {
            self.begin_term(me, term, cx);
        }
        match rpc {
            Rpc::PreVote { term, last } => rule!(self.on_pre_vote(me, from, *term, *last, cx)),
            Rpc::PreVoted { granted, .. } => rule!(self.on_pre_voted(me, from, *granted, cx)),
            Rpc::RequestVote { term, last, .. } => {
                rule!(self.on_request_vote(from, *term, *last, cx))
            }
            Rpc::Voted { term, granted } => rule!(self.on_voted(me, from, *term, *granted, cx)),
            Rpc::AppendEntries(it) => rule!(self.on_append_entries(me, from, it, cx)),
            Rpc::InstallSnapshot { term, snapshot } => {
                rule!(self.on_install_snapshot(me, from, *term, snapshot, cx))
            }
            Rpc::Appended { term, matches, read, lease } => {
                if *term == cx.disk().current_term {
                    lease::extend(from, *lease, cx);
                }
                rule!(self.on_appended(me, from, *term, *matches, *read, cx))
            }
            Rpc::Forward { client, request } => rule!(self.on_request(me, *client, *request, cx)),
            Rpc::TransferLeadership { to } => rule!(self.on_transfer_leadership(me, *to, cx)),
            Rpc::TimeoutNow { term } => rule!(self.on_timeout_now(me, *term, cx)),
            Rpc::AddServer { server } => rule!(self.on_add_server(me, *server, cx)),
        }
    }

    fn on_timer(&self, me: &mut Volatile, timer: Timer, cx: &mut Context) -> Rule {
        match timer {
            Timer::LeaderSilent => rule!(self.on_leader_silent(me, cx)),
            Timer::Election => rule!(self.on_election_timeout(me, cx)),
            Timer::Heartbeat => rule!(self.send_heartbeats(me, cx)),
            Timer::Lease(_) | Timer::Transfer => Rule("ignore"),
            Timer::CatchUp => rule!(self.give_up_learner(me)),
            Timer::FollowerSilent(who) => rule!(self.on_follower_silent(me, who, cx)),
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let Persistent { current_term, voted_for, log } = node.disk;
        let badge = node.memory.and_then(|me| match me.part {
            Part::Follower { .. } => None,
            Part::PreCandidate(_) => Some(Text::new("could it win?", "预投票").into()),
            Part::Candidate(_) => Some(CANDIDATE.into()),
            Part::Leader(_) => Some(LEADER.into()),
        });
        let memory = node.memory.into_iter().flat_map(|me| {
            let balance = self.balance(self.ledger(me.commit_index, node.disk).credited.len());
            let committed = Text::new("committed up to entry", "已提交到第几条");
            [Row::new(committed, me.commit_index), Row::new(BALANCE, balance)]
        });
        let mut disk = vec![Row::new(Text::new("current term", "当前任期"), current_term)];
        let vote = |to| {
            let to = Text::new("for {}", "投给 {}").with([replica(to).into()]);
            Row::new(Text::new("vote", "选票"), to)
        };
        disk.extend(voted_for.map(vote));
        let snapshot = Some(log.snapshot.last.index).filter(|last| *last > 0);
        let label = Text::new("snapshot up to entry", "快照包含到第几条");
        disk.extend(snapshot.map(|last| Row::new(label, last)));
        disk.extend(log.entries().map(|(index, entry)| {
            let Entry { term, command } = entry;
            let what = match command {
                Command::NoOp => {
                    Text::new("no-op (term {})", "空操作（任期 {}）").with([term.into()])
                }
                Command::Deposit { deposit, .. } => {
                    Text::new("deposit {} (term {})", "存款 #{}（任期 {}）")
                        .with([deposit.into(), term.into()])
                }
                Command::Add(server) => Text::new("with {} (term {})", "加入 {}（任期 {}）")
                    .with([replica(*server).into(), term.into()]),
                Command::Remove(server) => Text::new("without {} (term {})", "移除 {}（任期 {}）")
                    .with([replica(*server).into(), term.into()]),
                Command::Given => {
                    Text::new("command (term {})", "命令（任期 {}）").with([term.into()])
                }
            };
            Row::nth(Text::new("entry {}", "第 {} 条"), index, what)
        }));
        Glance { badge, ..Glance::of(memory, disk) }
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        let Persistent { current_term, log, .. } = node.disk;
        let leader = node.memory.and_then(|me| match me.part {
            Part::Follower { leader } => leader,
            Part::Leader(_) => Some(node.id),
            _ => None,
        });
        let kind = Claimed::Leads(*current_term);
        score.claims.extend(leader.map(|whose| Claim { lane: node.id, kind, whose }));

        // A server that is down has its log, but does not know what is committed after the snapshot.
        let replaced = log.snapshot.last.index;
        let commit_index = node.memory.map_or(replaced, |me| me.commit_index);
        let committed = log.entries().take(commit_index - replaced);
        let decided = committed.map(|(_, entry)| match entry.command {
            Command::NoOp => 0,
            Command::Deposit { deposit, .. } => deposit.0,
            Command::Remove(server) => u32::MAX - u32::from(server.0),
            Command::Add(server) => u32::MAX / 2 - u32::from(server.0),
            Command::Given => u32::MAX / 4 - entry.term,
        });
        let replaced = std::iter::repeat_n(Score::REPLACED, replaced);
        score.decided.push((node.id, replaced.chain(decided).collect()));
        let members = self.members(node.disk);
        let outside = self.workload.replicas().filter(|server| !members.contains(server));
        score.removed.extend(outside.map(|server| (node.id, server)));

        let credited = self.ledger(commit_index, node.disk).credited;
        let known = log.ledger(log.last().index, true).credited;
        deposits::book(node.id, &credited, &known, score);
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        const TERM: Text = Text::new("term {}", "任期 {}");
        let Persistent { current_term, voted_for, log } = node.disk;
        let commit_index = node.memory.map_or(0, |me| me.commit_index);
        // A snapshot keeps the places of the entries that it replaces: they are no holes.
        let compacted = (1..=log.snapshot.last.index).map(|index| Cell {
            text: phrase!("snapshot", "快照"),
            ..items::cell(index, None, true)
        });
        let cells = log.entries().map(|(index, Entry { term, command })| Cell {
            index: index as u32,
            term: Some((TERM, *term)),
            text: command.label(),
            is_payment: matches!(command, Command::Deposit { .. }),
            is_committed: index <= commit_index,
        });
        let count = |label, votes: &[NodeId]| {
            Some(items::majority(label, self.members(node.disk), &|it| votes.contains(it)))
        };
        let (role, tally) = match node.memory.map(|me| &me.part) {
            None => (None, None),
            Some(Part::Follower { .. }) => (Some(items::FOLLOWER), None),
            Some(Part::PreCandidate(votes)) => {
                (Some(items::FOLLOWER), count(Text::new("pre-votes", "预投票"), votes))
            }
            Some(Part::Candidate(votes)) => {
                (Some(CANDIDATE), count(Text::new("votes", "选票"), votes))
            }
            Some(Part::Leader(_)) => (Some(LEADER), None),
        };
        let mut disk = vec![Item::Log(compacted.chain(cells).collect())];
        disk.extend(voted_for.map(|to| Item::fact(phrase!("voted for", "投票给"), replica(to))));
        let followers = match node.memory.map(|me| &me.part) {
            Some(Part::Leader(leading)) => leading.shown_followers(),
            _ => Vec::new(),
        };
        Card { role: role.map(Phrase::from), followers, ..Card::of(tally, disk) }
            .status(TERM.with([current_term.into()]))
    }
}

impl Server {
    /// Adopts a higher term: clears the vote and becomes a follower.
    fn begin_term(&self, me: &mut Volatile, term: Term, cx: &mut Context) {
        if matches!(me.part, Part::Leader(_)) {
            cx.happens(event::STEPS_DOWN.of([term.into()]));
        }
        self.save_vote(term, None, cx);
        self.follow(me, None, cx);
    }

    /// Writes `currentTerm` and `votedFor`.
    pub(super) fn save_vote(&self, term: Term, to: Option<NodeId>, cx: &mut Context) {
        cx.write(|disk| (disk.current_term, disk.voted_for) = (term, to));
        // Both must be on disk before any message reveals them, or a restart could undo the vote.
        // Mistake: `vote: in-memory` skips the sync. After a crash the server can vote twice in one term.
        if self.options.votes_are_forced {
            cx.sync();
        }
    }

    /// Becomes a follower of `leader`, and restarts the election timeout.
    pub(super) fn follow(&self, me: &mut Volatile, leader: Option<NodeId>, cx: &mut Context) {
        me.part = Part::Follower { leader };
        cx.cancel_timer(Timer::Heartbeat);
        cx.cancel_timer(Timer::Election);
        cx.cancel_timer(Timer::Transfer);
        cx.cancel_timer(Timer::CatchUp);
        cx.set_timer(Timer::LeaderSilent, election::TIMEOUT);
    }

    pub(super) fn ledger(&self, until: Index, disk: &Persistent) -> Ledger {
        disk.log.ledger(until, self.options.has_sessions)
    }

    pub(super) fn balance(&self, credited: usize) -> Cents {
        Cents(AMOUNT.0 * credited as i64)
    }
}
