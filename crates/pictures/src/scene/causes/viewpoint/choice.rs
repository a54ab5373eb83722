//! Chooses what the figures draw: the same steps of the machine in each, and around them what differs.

use faultline_arenas::Role;
use faultline_engine::words::narrate::is_seen_by;
use faultline_engine::{MessageLine, News, Timeline};
use faultline_kernel::{Action, NodeId, Span, sorted};

use super::{AlikeRun, Viewer};
use crate::faults::ShownFault;
use crate::key_moments::{KeyKind, KeyMoment};
use crate::scene::causes::Causes;
use crate::scene::order;
use crate::scene::plan::short_phrase;
use crate::scene::track::LONG;

/// The number of a run's latest faults and repairs that are drawn.
const MOST_FAULTS: usize = 6;
/// The number of messages to the machine that are drawn although it has not handled them.
const MOST_MISSED: usize = 2;
/// The shortest wait that is named, unless a message ends it.
const SHORTEST_TIME_OUT: Span = Span::ms(120);

/// The machine's steps that all runs have in common.
pub(super) struct OwnSteps<'a> {
    runs: &'a [AlikeRun],
    node: NodeId,
    /// The steps in each run. All lists have the same length.
    steps: Vec<Vec<usize>>,
    /// The number of steps, of any node, that the runs share from their start.
    parting: usize,
}

pub(super) struct Choice<'a> {
    pub(super) figures: Vec<Causes<'a>>,
    pub(super) viewers: Vec<Viewer>,
    /// The machine's steps that are drawn, in each run.
    pub(super) shown: Vec<Vec<usize>>,
    /// The number of its steps that are left out before each drawn one, and before “now”.
    pub(super) folded: Vec<usize>,
}

impl Choice<'_> {
    /// Tells whether a figure goes on past “now”.
    pub(super) fn goes_on(&self) -> bool {
        self.figures.iter().zip(&self.viewers).any(|(figure, viewer)| figure.last > viewer.now)
    }

    /// Returns how long the machine has waited before its `nth` drawn step, or after its last one, if that is of note.
    pub(super) fn silence_before(&self, nth: usize) -> Option<Span> {
        let step = self.shown[0].get(nth).copied().unwrap_or(self.viewers[0].now);
        let figure = &self.figures[0];
        let waited = figure.time_between(self.shown[0][nth.checked_sub(1)?], step);
        let least =
            if figure.run.index().arrival(step).is_some() { LONG } else { SHORTEST_TIME_OUT };
        (waited >= least).then_some(waited)
    }

    /// Returns the height of a lane, with room for a log that changes, or for a fault between two lanes. A pair of lanes
    /// can afford more.
    pub(super) fn lane_height(&self) -> f64 {
        let books = |figure: &Causes<'_>| {
            let mut news = figure.run.index().news().iter();
            news.any(|(step, kind)| {
                *kind == News::Money && figure.steps.contains(&(*step as usize))
            })
        };
        let has_logs = !self.figures[0].run.world().nodes_as(Role::Replica).is_empty();
        let mut outages = self.figures.iter().flat_map(|figure| &figure.outages);
        if self.figures[0].lanes.len() == 2 || has_logs && self.figures.iter().any(books) {
            76.0
        } else if outages.any(|fault| !matches!(fault.action, Action::Crash { .. })) {
            62.0
        } else {
            54.0
        }
    }
}

fn latest_faults(run: &Timeline) -> Vec<ShownFault> {
    ShownFault::up_to(run, run.len()).rev().take(MOST_FAULTS).collect()
}

impl<'a> OwnSteps<'a> {
    /// Matches the machine's steps from the last one backwards: it has forgotten those before a crash, so they may differ.
    pub(super) fn of(runs: &'a [AlikeRun], node: NodeId) -> OwnSteps<'a> {
        let seen = |AlikeRun { run, now }: &AlikeRun| {
            Vec::from_iter((1..=*now).filter(|step| is_seen_by(run, node, *step)))
        };
        let mut steps: Vec<_> = runs.iter().map(seen).collect();
        let outline = |nth: usize, back: usize| {
            let (index, step) = (runs[nth].run.index(), *steps[nth].iter().nth_back(back)?);
            Some((index.arrival(step).map(|line| line.from), index.sent_between(step, step).len()))
        };
        let is_common =
            |back: &usize| (1..runs.len()).all(|nth| outline(nth, *back) == outline(0, *back));
        let common = (0..steps[0].len()).take_while(is_common).count();
        steps.iter_mut().for_each(|own| *own = own.split_off(own.len() - common));
        let first = runs[0].run.branch().log();
        let shared = |other: &AlikeRun| {
            let pairs = first.iter().zip(other.run.branch().log());
            pairs.take_while(|(one, other)| one.step == other.step).count()
        };
        let fault = latest_faults(&runs[0].run).last().map_or(0, |fault| fault.step - 1);
        let parting = runs[1..].iter().map(shared).min().unwrap_or(fault).min(runs[0].now);
        OwnSteps { runs, node, steps, parting }
    }

    /// Picks at most `room` of the machine's steps, by their position among them: those whose messages a fault hits, the
    /// latest, and those around the parting.
    fn pick(&self, room: usize) -> Vec<usize> {
        let (own, mut hit) = (&self.steps[0], Vec::new());
        for (AlikeRun { run, .. }, steps) in self.runs.iter().zip(&self.steps) {
            for number in latest_faults(run).iter().filter_map(|fault| fault.message(run)) {
                let line = &run.index().messages()[number];
                let ends = [line.sent, line.ended.map_or(0, |(step, _)| step)];
                hit.extend(
                    ends.iter().filter_map(|end| steps.binary_search(&(*end as usize)).ok()),
                );
            }
        }
        let parting = own.partition_point(|step| *step <= self.parting).saturating_sub(1);
        let distance = |nth: &usize| match hit.contains(nth) {
            true => 0,
            false => (2 * (own.len() - nth) - 1).min(2 * nth.abs_diff(parting) + 2),
        };
        let is_news =
            |nth: usize| nth + room >= parting && self.runs[0].run.index().is_news(own[nth]);
        let mut picked = Vec::from_iter(0..own.len());
        picked.retain(|nth| own.len() <= room || distance(nth) <= 4 || is_news(*nth));
        sorted::sort_by_key(&mut picked, distance);
        picked.truncate(room);
        sorted::sort(&mut picked);
        picked
    }

    /// Chooses at most `room` steps of the machine, and about as many of the others in each run.
    pub(super) fn choose(&self, room: usize) -> Choice<'a> {
        let (picked, node) = (self.pick(room), self.node);
        let mut choice = Choice {
            figures: Vec::new(),
            viewers: self.runs.iter().map(|run| Viewer { node, now: run.now }).collect(),
            shown: Vec::new(),
            folded: Vec::new(),
        };
        let mut next = 0;
        for nth in picked.iter().copied().chain([self.steps[0].len()]) {
            choice.folded.push(nth - next);
            next = nth + 1;
        }
        let (mut lanes, machines) = (vec![node], self.runs[0].run.world().machines());
        for (AlikeRun { run, .. }, steps) in self.runs.iter().zip(&self.steps) {
            let shown: Vec<_> = picked.iter().map(|nth| steps[*nth]).collect();
            let mut figure = Causes { last: run.len(), ..Causes::none(run) };
            figure.add_own(&shown);
            // Customers need no lane, unless the machine talks to nobody else.
            let is_inside = |number: &usize| {
                let line = &run.index().messages()[*number];
                !machines[if line.to == node { line.from } else { line.to }.index()].is_outside()
            };
            if figure.messages.iter().any(is_inside) {
                figure.messages.retain(is_inside);
            }
            figure.steps.extend(latest_faults(run).iter().map(|fault| fault.step));
            figure.add_faults();
            let lines = figure.messages.iter().map(|number| &run.index().messages()[*number]);
            add_new(&mut lanes, lines.flat_map(|line| [line.from, line.to]).collect());
            choice.figures.push(figure);
            choice.shown.push(shown);
        }
        let mut involved = Vec::new();
        for (figure, viewer) in choice.figures.iter_mut().zip(&choice.viewers) {
            let news = figure.news_after(self.parting, *viewer, room);
            figure.steps.extend_from_slice(&news);
            involved.extend(figure.involved());
            news.into_iter().for_each(|step| figure.add_arrival(step));
        }
        let mut others = order::of_setup(self.runs[0].run.world());
        others.retain(|node| involved.contains(node));
        add_new(&mut lanes, others);
        for (nth, figure) in choice.figures.iter_mut().enumerate() {
            let start =
                choice.shown[nth].first().map_or(self.parting, |first| self.parting.min(*first));
            figure.lanes = lanes.iter().map(|node| vec![*node]).collect();
            figure.complete(start, choice.viewers[nth], &choice.shown[nth], room);
        }
        let grouped =
            |figure: &Causes<'_>| [vec![vec![node]], figure.group_alike(&lanes[1..])].concat();
        let groups = grouped(&choice.figures[0]);
        if groups.len() < lanes.len()
            && choice.figures[1..].iter().all(|figure| grouped(figure) == groups)
        {
            for figure in &mut choice.figures {
                figure.lanes.clone_from(&groups);
                figure.drop_parallels();
            }
        }
        choice
    }
}

fn add_new(lanes: &mut Vec<NodeId>, nodes: Vec<NodeId>) {
    for node in nodes {
        if !lanes.contains(&node) {
            lanes.push(node);
        }
    }
}

impl Causes<'_> {
    /// Adds a step, and the message that arrives in it.
    fn add_arrival(&mut self, step: usize) {
        let arrivals = self.run.index().arrivals_between(step, step);
        self.steps.push(step);
        self.messages.extend(arrivals.iter().map(|(_, number)| *number as usize));
    }

    /// Adds the machine's steps with all their messages.
    fn add_own(&mut self, shown: &[usize]) {
        for &step in shown {
            self.add_arrival(step);
            self.messages.extend(self.run.index().sent_between(step, step));
        }
    }

    /// Lists the weightiest steps after `parting` that the machine has not seen, at most `room` of them.
    fn news_after(&self, parting: usize, viewer: Viewer, room: usize) -> Vec<usize> {
        let (index, machines) = (self.run.index(), self.run.world().machines());
        let is_hidden = |step: usize, node: NodeId| {
            !machines[node.index()].is_outside() && (node != viewer.node || step > viewer.now)
        };
        let news = |wanted: News| {
            let news = index.news().iter().rev().filter(move |(_, kind)| *kind == wanted);
            news.map(|(step, _)| *step as usize)
        };
        let moments = KeyMoment::up_to(self.run, self.last);
        let decisions = moments.iter().filter(|moment| moment.kind == KeyKind::Decision);
        let mut steps: Vec<_> = news(News::Broken).chain(news(News::Money)).collect();
        steps.extend(decisions.map(|moment| moment.step).chain(news(News::State)));
        steps.retain(|step| {
            *step > parting && index.node(*step).is_some_and(|node| is_hidden(*step, node))
        });
        steps.truncate(room);
        steps
    }

    /// Adds the other messages from `start` to “now” if they are few. Then drops what has no lane, and what would touch the
    /// machine's lane elsewhere than at the steps that are `shown`.
    fn complete(&mut self, start: usize, viewer: Viewer, shown: &[usize], room: usize) {
        self.add_own(shown);
        let (index, lanes) = (self.run.index(), self.lanes.concat());
        let lines = index.messages();
        let is_foreign = |step: usize| {
            index.node(step) == Some(viewer.node) && step <= viewer.now && !shown.contains(&step)
        };
        let fits = |number: &usize| {
            let line = &lines[*number];
            let (sent, ended) =
                (line.sent as usize, line.ended.map_or(0, |(step, _)| step as usize));
            (lanes.contains(&line.from) && lanes.contains(&line.to))
                && (line.from != viewer.node || sent > viewer.now || shown.contains(&sent))
                && !(viewer.has_handled(line) && is_foreign(ended))
        };
        let is_missed = |line: &MessageLine| line.to == viewer.node && !viewer.has_handled(line);
        let is_routine = |line: &MessageLine| {
            let request = index.arrival(line.sent as usize).unwrap_or(line);
            index.sends_heartbeat(request.sent as usize)
        };
        let arrived =
            index.arrivals_between(start, viewer.now).iter().map(|(_, number)| *number as usize);
        let mut others: Vec<_> =
            index.sent_between(start, viewer.now).chain(arrived).filter(fits).collect();
        sorted::sort(&mut others);
        others.dedup();
        others.retain(|number| !self.messages.contains(number));
        if others.len() > room || others.iter().any(|number| is_routine(&lines[*number])) {
            others.retain(|number| is_missed(&lines[*number]));
            others.truncate(MOST_MISSED);
        }
        // A retry that does not get through adds nothing.
        let words =
            |number: usize| (lines[number].from, lines[number].to, short_phrase(self.run, number));
        for number in others {
            if !is_missed(&lines[number])
                || !self
                    .messages
                    .iter()
                    .any(|drawn| is_missed(&lines[*drawn]) && words(*drawn) == words(number))
            {
                self.messages.push(number);
            }
        }
        self.messages.retain(fits);
        sorted::sort(&mut self.messages);
        self.messages.dedup();
        let ends: Vec<_> = self.messages.iter().flat_map(|number| self.ends(*number)).collect();
        self.steps.extend(ends);
        self.steps.retain(|step| (1..=self.last).contains(step));
        sorted::sort(&mut self.steps);
        self.steps.dedup();
    }
}
