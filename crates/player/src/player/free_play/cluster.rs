//! A cluster in free play: its size, whether a majority is connected, and its one-click faults.

use faultline_arenas::agree::event::OVERWRITES;
use faultline_arenas::card::Machine;
use faultline_arenas::ledger::Claimed;
use faultline_arenas::settings::{Quantity, Range};
use faultline_arenas::simulation::{Health, Simulation};
use faultline_arenas::wording::Phrase;
use faultline_engine::catalog::{Entry, Setup};
use faultline_engine::run::partition::Partition;
use faultline_engine::words::{Text, narrate};
use faultline_engine::{By, Instruction, Timeline};
use faultline_kernel::{Action, NodeId, Rng, Span, Step};

const CAN_TALK: Text = Text::new("{} of {} can talk: a majority", "{}/{} 互通：过半");
const TOO_FEW: Text = Text::new("{} of {} can talk: no majority", "{}/{} 互通：未过半");
const STUCK: Text = Text::new(
    "It takes {} of {} to elect a leader or to commit. Nothing commits now.",
    "选主和提交都需要 {}/{} 个副本，现在什么都提交不了。",
);
const CUT_OFF: Text = Text::new(
    "{} still takes deposits, but reaches only {} of {}. It cannot commit them.",
    "{} 仍在接收存款，但只能连通 {}/{} 个副本，无法提交。",
);
const TWO_LEADERS: Text = Text::new(
    "{} still takes deposits, but reaches only {} of {}. Only {} can commit.",
    "{} 仍在接收存款，但只能连通 {}/{} 个副本。只有 {} 能提交。",
);
const OVERWRITTEN: Text = Text::new(
    "{}’s entries that never committed are overwritten. The gateway asks again for them.",
    "{} 上未提交的日志被覆盖。网关会重试这些存款。",
);
const REPAIRED: Text = Text::new(
    "{} is back, and {} sends it what it has missed.",
    "{} 回来了，{} 把它缺的日志补发给它。",
);
const REFUSED: Text = Text::new(
    "{} has timed out, but gets no pre-votes: the others still hear {}.",
    "{} 超时了，但拿不到预投票：其他副本仍能收到 {} 的心跳。",
);
const LEADS: Text = Text::new(
    "{} leads. An entry commits once {} of {} have it.",
    "{} 是领导者。一条日志写入 {}/{} 个副本即可提交。",
);
const NO_LEADER: Text = Text::new(
    "No leader is at work. The first replica to time out stands for election.",
    "没有在任的领导者。最先超时的副本将发起选举。",
);

/// The time for which an overwrite, a restart or a time-out stays in the caption.
const LATELY: Span = Span::ms(400);
/// The timers that must fire before a replica starts an election. The second starts when the first fires.
const TIME_OUTS: [&str; 2] = ["leader-silent", "election-timeout"];

pub fn replicas(world: &Simulation) -> Vec<NodeId> {
    of_kind(world, Machine::Replica)
}

fn of_kind(world: &Simulation, kind: Machine) -> Vec<NodeId> {
    (0..).map(NodeId).zip(world.machines()).filter(|it| it.1 == kind).map(|it| it.0).collect()
}

pub fn is_peer_lock(entry: &Entry) -> bool {
    entry.descriptor().is_peer_lock
}

/// Lists the replicas of a run, or the workers of a peer lock. Empty unless there are several.
pub fn members(run: &Timeline) -> Vec<NodeId> {
    let kind = if is_peer_lock(run.setup().entry) { Machine::Worker } else { Machine::Replica };
    Some(of_kind(run.world(), kind)).filter(|members| members.len() > 1).unwrap_or_default()
}

/// Returns the setting for a cluster's size, with its minimum and maximum.
pub fn size(setup: &Setup) -> Option<(&'static Quantity, u64, u64)> {
    let name = if is_peer_lock(setup.entry) { "workers" } else { "replicas" };
    let quantity = setup.entry.knobs.quantities.iter().find(|it| it.name == name)?;
    let Range::Count { least, most, .. } = quantity.range else { return None };
    Some((quantity, least, most))
}

/// Lists the running replicas that believe they are the leader, in ascending order of term.
fn leaders(run: &Timeline) -> Vec<NodeId> {
    let mut leaders: Vec<(u32, NodeId)> = Vec::new();
    for claim in run.index().claims(run.position()) {
        if let Claimed::Leads(term) = claim.kind
            && claim.lane == claim.whose
            && run.world().health(claim.lane) == Some(Health::Up)
        {
            leaders.insert(leaders.partition_point(|it| it.0 <= term), (term, claim.lane));
        }
    }
    leaders.into_iter().map(|(_, leader)| leader).collect()
}

/// Returns whether the protocol has leaders. Only such protocols have a timer running from the start.
pub fn has_leaders(run: &Timeline) -> bool {
    run.branch().world(0).horizon().is_some()
}

pub fn leader(run: &Timeline) -> Option<NodeId> {
    leaders(run).pop()
}

/// Returns the cuts that put the leader, or the first member if there is no leader, into a minority partition.
pub fn split(run: &Timeline) -> Vec<Instruction> {
    let mut others = members(run);
    let first = others.iter().position(|node| Some(*node) == leader(run)).unwrap_or(0);
    others.rotate_left(first);
    let minority = others.drain(..((others.len() - 1) / 2).max(1)).collect();
    let wall = Partition([minority, others]);
    wall.cuts().map(|(from, to)| Instruction::Do(Action::Cut(from, to))).collect()
}

/// Returns the instructions that fire a replica's election timers. The list is empty if neither
/// timer is running.
pub fn time_out(world: &Simulation, node: NodeId) -> Vec<Instruction> {
    let mut world = world.clone();
    let fire = |name: &str| {
        let instruction = Instruction::Fire { node, timer: name.into() };
        world.advance(&Step::now(instruction.resolve(&world).ok()?), &mut Rng::Least).ok()?;
        Some(instruction)
    };
    TIME_OUTS.into_iter().filter_map(fire).collect()
}

/// The replicas of a protocol that needs a majority of them.
pub struct Quorum<'r> {
    run: &'r Timeline,
    /// The replicas, except any that most other replicas have removed or not yet added.
    members: Vec<NodeId>,
}

impl<'r> Quorum<'r> {
    pub fn of(run: &'r Timeline) -> Option<Quorum<'r>> {
        run.setup().entry.descriptor().needs_majority.then(|| {
            // Computing the score is slow, and only these settings change the cluster's membership.
            let changed = run.setup().settings.changed();
            let may_change = changed.iter().any(|set| ["joins", "membership"].contains(&set.name));
            let removed = if may_change { run.world().score().removed } else { Vec::new() };
            let mut members = replicas(run.world());
            let half = (members.len() - 1) / 2;
            members.retain(|node| removed.iter().filter(|it| it.1 == *node).count() <= half);
            Quorum { run, members }
        })
    }

    fn needed(&self) -> usize {
        self.members.len() / 2 + 1
    }

    /// Counts the running members that are connected to `node` in both directions, including
    /// `node`. Returns 0 if `node` is not running.
    fn reach(&self, node: NodeId) -> usize {
        let (world, cuts) = (self.run.world(), self.run.world().cuts());
        let talks = |other: &&NodeId| {
            [(node, **other), (**other, node)]
                .iter()
                .all(|link| world.health(link.0) == Some(Health::Up) && !cuts.contains(link))
        };
        self.members.iter().filter(talks).count()
    }

    fn most_talking(&self) -> usize {
        self.members.iter().map(|node| self.reach(*node)).max().unwrap_or(0)
    }

    pub fn has_majority(&self) -> bool {
        self.most_talking() >= self.needed()
    }

    /// Describes how many members can communicate, and whether they are a majority.
    pub fn count(&self) -> Phrase {
        let text = if self.has_majority() { CAN_TALK } else { TOO_FEW };
        text.with([self.most_talking().into(), self.members.len().into()])
    }

    /// Describes a recent overwrite, restart or failed pre-vote of a follower of `leader`, which
    /// the picture alone does not explain.
    fn news(&self, leader: NodeId) -> Option<Phrase> {
        let run = self.run;
        let name = |node: NodeId| narrate::node_name(run.world(), node);
        let first = run.index().first_after(run.now().minus(LATELY));
        let has_pre_votes =
            run.setup().settings.get("pre-vote").is_some_and(|it| it.to_string() == "on");
        (first..=run.position()).rev().find_map(|step| {
            let (entry, events) =
                (run.branch().log()[step - 1], run.index().events_between(step, step));
            let node =
                run.index().node(step).filter(|it| *it != leader && self.members.contains(it))?;
            let had_leader = || {
                run.index()
                    .claims(step)
                    .iter()
                    .any(|claim| claim.lane == leader && claim.whose == leader)
            };
            match (entry.by, entry.step.action) {
                _ if events.iter().any(|(_, event)| event.verb.name == OVERWRITES.name) => {
                    Some(OVERWRITTEN.with([name(node)]))
                }
                (_, Action::Restart(_)) => Some(REPAIRED.with([name(node), name(leader)])),
                (By::Hand { .. }, Action::Fire { .. }) if has_pre_votes && had_leader() => {
                    Some(REFUSED.with([name(node), name(leader)]))
                }
                _ => None,
            }
        })
    }

    /// Describes the cluster's state in a sentence. Returns `None` for a leaderless protocol that
    /// has a majority.
    pub fn state(&self) -> Option<Phrase> {
        let leaders = leaders(self.run);
        let name = |node: &NodeId| narrate::node_name(self.run.world(), *node);
        let (needed, all) = (Phrase::from(self.needed()), Phrase::from(self.members.len()));
        let cut_off = leaders.iter().find(|leader| self.reach(**leader) < self.needed());
        match (cut_off, leaders.last()) {
            _ if !self.has_majority() => Some(STUCK.with([needed, all])),
            (Some(old), Some(new)) if self.reach(*new) >= self.needed() => {
                Some(TWO_LEADERS.with([name(old), self.reach(*old).into(), all, name(new)]))
            }
            (Some(old), _) => Some(CUT_OFF.with([name(old), self.reach(*old).into(), all])),
            (_, Some(leader)) => {
                self.news(*leader).or_else(|| Some(LEADS.with([name(leader), needed, all])))
            }
            _ => has_leaders(self.run).then(|| NO_LEADER.into()),
        }
    }
}
