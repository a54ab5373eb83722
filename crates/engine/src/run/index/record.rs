//! Writes the index: adds each step, judges the laws after it, and cuts the index back for a new branch.

use std::cell::LazyCell;

use faultline_arenas::ledger::Score;
use faultline_arenas::remark::Remark;
use faultline_arenas::simulation::{Health, Simulation, StepRecord};
use faultline_kernel::{NodeId, Refusal};

use super::postings::{loses_payment, postings};
use super::scorecard::{Breach, Scorecard};
use super::{Index, Misfire, UnderWay, between, since};
use crate::run::repeats::FreshSteps;
use crate::{By, Director, Instruction, News};

impl Index {
    pub fn new(world: &Simulation) -> Index {
        let score = world.score();
        Index {
            times: Vec::new(),
            nodes: Vec::new(),
            events: Vec::new(),
            remarks: Vec::new(),
            messages: Vec::new(),
            arrivals: Vec::new(),
            under_way: UnderWay::default(),
            traffic: Vec::new(),
            claims: vec![(0, score.claims.clone())],
            postings: vec![(0, postings(&score.books).into())],
            losses: Vec::new(),
            healths: vec![(0, healths(world))],
            breaks: Vec::new(),
            recoveries: Vec::new(),
            misfires: Vec::new(),
            mid_step_crashes: Vec::new(),
            news: Vec::new(),
            fresh: FreshSteps::default(),
            heartbeats: Vec::new(),
            scorecard: Scorecard::new(score),
        }
    }

    pub(in crate::run) fn misfired(&mut self, line: u32, instruction: Instruction, why: Refusal) {
        let step = self.len() as u32;
        self.misfires.push(Misfire { step, line, instruction, why });
    }

    pub(in crate::run) fn push(
        &mut self,
        by: By,
        record: &StepRecord,
        world: &Simulation,
        director: &Director,
    ) {
        self.times.push(self.time(self.len()) + record.step.wait);
        self.nodes.push(record.node);
        let step = self.len() as u32;
        self.events.extend(record.events.iter().cloned().map(|event| (step, event)));
        self.remarks.extend(Remark::on(record, world).map(|remark| (step, remark)));
        self.follow_messages(step, record);
        self.mid_step_crashes.extend(record.crashed_mid_step().map(|node| (step, node)));
        let (breaches, before) = self.scorecard.follow(world);
        let has_ended = LazyCell::new(|| world.world().is_over());
        for (law, breach) in world.laws().iter().zip(breaches) {
            // A node that is down may still recover and settle what is open, so a liveness law waits for it. A safety
            // law does not wait: nobody will do what the node has not promised by now.
            let is_at_rest = || !law.is_of_the_end && world.world().is_at_rest();
            let is_over = || {
                director.is_idle() && (*has_ended || is_at_rest()) && director.leaves_alone(world)
            };
            let was_broken = self.standing_breaks(self.len()).any(|(broken, _)| broken == law);
            if !was_broken && (breach == Breach::Certain || breach == Breach::IfOver && is_over()) {
                self.breaks.push((world.as_broken(*law), step));
            } else if was_broken && law.is_of_the_end && breach == Breach::None {
                self.recoveries.push((*law, step));
            }
        }
        let broke = self.breaks.last().is_some_and(|(_, at)| *at == step);
        let change = before.as_ref().map(|before| (before, &self.scorecard.score));
        let news = if broke { Some(News::Broken) } else { News::of(record, change) };
        // Slowing a wire is notable, but the individual delays that follow are not.
        let is_routine = by == By::Director && record.moved.is_some();
        let news = if is_routine && !broke { None } else { news };
        self.heartbeats.extend(record.sends_heartbeat().then_some(step));
        self.fresh.push(step, record, by != By::Director, news.is_some());
        self.news.extend(news.map(|news| (step, news)));
        if before.is_some() {
            self.follow_score(step, record.node);
        }
        push_changed(&mut self.healths, step, &healths(world));
    }

    /// Notes the claims and postings that a step of `node` has changed.
    fn follow_score(&mut self, step: u32, node: Option<NodeId>) {
        let score = &self.scorecard.score;
        push_changed(&mut self.claims, step, &score.claims);
        let (before, after) = (since(&self.postings, self.len()), postings(&score.books));
        if **before != *after {
            if node.is_some_and(|node| loses_payment(before, &after, node)) {
                self.losses.push(step);
            }
            self.postings.push((step, after.into()));
        }
    }

    /// Returns a copy of the index up to `step`. `under_way` and `score` must be those after that step.
    pub(in crate::run) fn until(&self, step: usize, under_way: UnderWay, score: Score) -> Index {
        let keep = |since: &u32| *since as usize <= step;
        let mut index = Index {
            times: self.times[..step].to_vec(),
            nodes: self.nodes[..step].to_vec(),
            events: self.events.iter().filter(|(at, _)| keep(at)).cloned().collect(),
            remarks: self.remarks_between(0, step).to_vec(),
            messages: self.messages.iter().filter(|line| keep(&line.sent)).copied().collect(),
            arrivals: self.arrivals.iter().filter(|(at, _)| keep(at)).copied().collect(),
            under_way,
            traffic: between(&self.traffic, 0, step, |(at, _)| *at).to_vec(),
            claims: self.claims.iter().filter(|(at, _)| keep(at)).cloned().collect(),
            postings: self.postings.iter().filter(|(at, _)| keep(at)).cloned().collect(),
            losses: self.losses.iter().copied().filter(keep).collect(),
            healths: self.healths.iter().filter(|(at, _)| keep(at)).cloned().collect(),
            breaks: self.breaks.iter().filter(|(_, at)| keep(at)).copied().collect(),
            recoveries: self.recoveries.iter().filter(|(_, at)| keep(at)).copied().collect(),
            misfires: self.misfires.iter().filter(|one| keep(&one.step)).cloned().collect(),
            mid_step_crashes: between(&self.mid_step_crashes, 0, step, |(at, _)| *at).to_vec(),
            news: self.news.iter().filter(|(at, _)| keep(at)).copied().collect(),
            fresh: self.fresh.until(step),
            heartbeats: self.heartbeats.iter().copied().filter(keep).collect(),
            scorecard: Scorecard::new(score),
        };
        for message in &mut index.messages {
            message.ended = message.ended.filter(|(at, _)| keep(at));
        }
        index
    }
}

fn push_changed<T: Clone + PartialEq>(changes: &mut Vec<(u32, T)>, step: u32, value: &T) {
    if changes.last().is_none_or(|(_, last)| last != value) {
        changes.push((step, value.clone()));
    }
}

fn healths(world: &Simulation) -> Vec<Health> {
    (0..).map_while(|id| world.health(NodeId(id))).collect()
}
