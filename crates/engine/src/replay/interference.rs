//! Everything that was done to a run, as a list that can be edited and played again under any setup.

use std::ops::Range;

use faultline_arenas::card::Machine;
use faultline_kernel::{Action, NodeId, Refusal, Span};

use super::fault::fault_of;
use super::renumber::Renumbering;
use super::{Lapse, cue};
use crate::catalog::Setup;
use crate::run::branch::By;
use crate::run::instruction::{Instruction, Rule, Trigger};
use crate::run::partition::{LinkChange, Partition, gesture};
use crate::run::timeline::Timeline;

/// The maximum number of faults and requests that are timed by cues. A longer list is timed by the clock, as finding
/// cues is slow.
const MOST_CUED: usize = 200;

/// A fault, a repair or a request. All link changes of one user action, such as a partition, count as one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Interference {
    pub source: Source,
    /// The instructions to execute. There is at least one.
    pub instructions: Vec<Instruction>,
    /// The time after which the fault is undone automatically.
    pub lasts: Option<Span>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Source {
    /// Rules of the script: their trigger, and the line of the first rule.
    Rule(Trigger, u32),
    /// Manual steps: their step numbers, and the wait before the first step.
    Hand(Range<usize>, Span),
}

impl Interference {
    pub fn action(&self) -> Option<Action> {
        match self.instructions[0] {
            Instruction::Do(action) => Some(action),
            Instruction::Fire { .. } => None,
        }
    }

    /// Returns whether this is a request from the script's rules, or only lets time pass.
    pub fn is_routine(&self) -> bool {
        matches!(
            (&self.source, self.action()),
            (Source::Rule(..), Some(Action::Command(_))) | (_, Some(Action::Elapse))
        )
    }

    /// Returns whether this is a fault, rather than a request, a repair or a choice of the next step.
    pub fn is_fault(&self) -> bool {
        self.action().and_then(fault_of).is_some() && !self.is_repair()
    }

    /// Returns the machine that this fault hits, or the sender on the wire that it hits. For a partition, that is a
    /// machine on its smaller side.
    pub(crate) fn victim(&self, machines: &[Machine]) -> Option<NodeId> {
        match self.action()? {
            Action::Cut(from, _) => match Partition::made_by(&self.instructions, machines) {
                Some(Partition([near, far])) if near.len() < far.len() => Some(near[0]),
                _ => Some(from),
            },
            Action::Drop(at) | Action::Duplicate(at) | Action::Delay(at, _) => Some(at.from),
            action => fault_of(action)?.1,
        }
    }

    pub fn is_request(&self) -> bool {
        matches!(self.action(), Some(Action::Command(_)))
    }

    /// Tells whether this is a second click: a request of the workload that an `earlier` entry has already made.
    pub fn repeats(&self, earlier: &[Interference]) -> bool {
        matches!(self.action(), Some(Action::Command(..Action::FIRST_FURTHER)))
            && earlier.iter().any(|entry| entry.instructions == self.instructions)
    }

    /// Returns whether this undoes a fault.
    pub fn is_repair(&self) -> bool {
        self.instructions[0].is_harmless()
            && !matches!(self.action(), Some(Action::Command(_) | Action::Elapse))
    }

    /// Returns the duration of a delay, or of a fault that can be undone. Returns `Some(None)` if the fault has no
    /// duration, and `None` if it cannot have one.
    pub fn length(&self) -> Option<Option<Span>> {
        match self.action() {
            _ if self.is_repair() => None,
            Some(Action::Delay(_, by)) => Some(Some(by)),
            _ => self.instructions[0].inverse().map(|_| self.lasts),
        }
    }

    /// Tells whether a later entry of the run's list ends this fault.
    pub fn is_repaired_by(&self, later: &[Interference]) -> bool {
        let is_given = |repair| later.iter().any(|entry| entry.instructions.contains(&repair));
        self.instructions.iter().all(|fault| fault.inverse().is_some_and(is_given))
    }

    /// Splits this into one interference for each instruction, such as each cut of a partition.
    pub(crate) fn split(self) -> impl Iterator<Item = Interference> {
        let Interference { source, instructions, lasts } = self;
        instructions.into_iter().enumerate().map(move |(nth, instruction)| {
            let source = match &source {
                Source::Hand(steps, wait) => Source::Hand(
                    steps.start + nth..steps.start + nth + 1,
                    if nth == 0 { *wait } else { Span::ZERO },
                ),
                rule => rule.clone(),
            };
            Interference { source, instructions: vec![instruction], lasts }
        })
    }

    pub fn set_length(&mut self, length: Option<Span>) {
        for instruction in &mut self.instructions {
            match instruction {
                Instruction::Do(Action::Delay(_, by)) => *by = length.unwrap_or(*by),
                fault if fault.inverse().is_some() => self.lasts = length,
                _ => self.lasts = None,
            }
        }
    }
}

/// Lists the rules of a run, then its manual steps up to step `last`.
pub fn list(run: &Timeline, last: usize) -> Vec<Interference> {
    let change = |rule: &Rule| Some((LinkChange::of(&rule.instruction)?, rule.trigger, rule.lasts));
    let ruled =
        run.rules().chunk_by(|one, next| change(one).is_some() && change(one) == change(next));
    let ruled = ruled.map(|rules| Interference {
        source: Source::Rule(rules[0].trigger, rules[0].line),
        instructions: rules.iter().map(|rule| rule.instruction.clone()).collect(),
        lasts: rules[0].lasts,
    });
    let log = &run.branch().log()[..last];
    let by_hand = (1..).zip(log).filter_map(|(step, entry)| {
        let By::Hand { lasts } = entry.by else { return None };
        let steps = Some(gesture(log, step)).filter(|steps| steps.start == step)?;
        let instruction = |step: usize| run.instruction(step, &log[step - 1]);
        let instructions = steps.clone().map(instruction).collect();
        Some(Interference { source: Source::Hand(steps, entry.step.wait), instructions, lasts })
    });
    ruled.chain(by_hand).collect()
}

/// The way in which manual steps are timed when they are replayed in another run.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Timing {
    /// Each step happens at the same time as before.
    ByClock,
    /// Each step follows the same event as before. A pause that followed the grant of a lock follows it again, even if
    /// the grant now comes later.
    ByCue,
}

/// Starts a run under `setup` with the interferences in `list`, which come from `old`, and plays it up to the last
/// manual one. Also returns those that could not be applied.
pub(crate) fn play(
    old: &Timeline,
    list: &[Interference],
    setup: Setup,
    timing: Timing,
) -> (Timeline, Vec<Lapse>) {
    play_with(old, list, setup, timing, Vec::new())
}

/// Replays like [`play`], with `added` rules that are written for `setup`.
pub(crate) fn play_with(
    old: &Timeline,
    list: &[Interference],
    setup: Setup,
    timing: Timing,
    added: Vec<Rule>,
) -> (Timeline, Vec<Lapse>) {
    let mut numbers = Renumbering::between(old.world(), &setup.open());
    if timing == Timing::ByCue {
        numbers.match_servers(old.world(), &setup.open());
    }
    let (mut rules, mut lapses) = (Vec::new(), Vec::new());
    for one in list {
        let Source::Rule(trigger, line) = one.source else { continue };
        // In another arena, what a rule waits for may never happen.
        let verbs = setup.entry.arena.verbs;
        let starts =
            !matches!(trigger, Trigger::When(it) if verbs.iter().all(|verb| verb.name != it.verb));
        for instruction in numbers.instructions(&one.instructions) {
            match instruction.zip(numbers.trigger(trigger)) {
                Some((instruction, trigger)) if starts => {
                    rules.push(Rule { trigger, instruction, lasts: one.lasts, line })
                }
                _ if one.is_routine() => {}
                _ => lapses.push(missing(0)),
            }
        }
    }
    rules.extend(added);
    let mut new = Timeline::new(setup, rules);
    lapses.extend(give_by_hand((old, 0), list, &mut new, &numbers, timing));
    (new, lapses)
}

/// Repeats in `new` the manual steps that `old` took after `step`, a step that both runs share.
pub(crate) fn resume(old: &Timeline, step: usize, new: &mut Timeline) {
    let mut later =
        list(old, old.len()).into_iter().flat_map(Interference::split).collect::<Vec<_>>();
    later.retain(|made| matches!(&made.source, Source::Hand(steps, _) if steps.start > step));
    if !later.is_empty() {
        let numbers = Renumbering::between(old.world(), new.world());
        give_by_hand((old, step), &later, new, &numbers, Timing::ByCue);
    }
}

pub(crate) fn missing(step: usize) -> Lapse {
    Lapse { step, why: Refusal::NoSuchNode(NodeId(u8::MAX)) }
}

/// Applies the manual steps in `list` to `new`, whose current step corresponds to step `since` of `old`. Returns those
/// that were refused.
fn give_by_hand(
    (old, mut since): (&Timeline, usize),
    list: &[Interference],
    new: &mut Timeline,
    numbers: &Renumbering,
    timing: Timing,
) -> Vec<Lapse> {
    // Keep manual waits if the protocol is the same. A wait is a step, so removing it would change the random latencies
    // of all later steps.
    let (keeps_waits, mut lapses) =
        (std::ptr::eq(new.setup().entry, old.setup().entry), Vec::new());
    // Another setup may have fewer statements, or make one wait. A turn that it has no use for is not missed.
    let reorders = old.world().interleaves() && old.setup() != new.setup();
    let is_needless = |one: &Interference| reorders && !one.is_fault() && !one.is_request();
    for one in list.iter().filter(|it| keeps_waits || !it.is_routine()) {
        let Source::Hand(steps, wait) = &one.source else { continue };
        let step = cue::Step { old, number: steps.start, wait: *wait };
        let is_cued = timing == Timing::ByCue && list.len() <= MOST_CUED;
        let cued = (is_cued && wait.is_zero() && !one.is_repair())
            .then(|| step.find_cue(new, since, &one.instructions[0], numbers));
        let (mut wait, message) = cued.flatten().unwrap_or_else(|| {
            let time = if is_cued { new.now() } else { old.index().time(since) };
            (step.wait_for(new, (since, time)), None)
        });
        since = steps.end - 1;
        let mut given = Vec::new();
        for instruction in numbers.instructions(&one.instructions) {
            let instruction = instruction.ok_or(missing(steps.start).why);
            given.push(instruction.and_then(|it| new.give(wait, &it.about(message), one.lasts)));
            wait = if given.contains(&Ok(())) { Span::ZERO } else { wait };
        }
        // Report a fault only if all its instructions failed: a partition still works if some nodes are missing. A
        // repair with nothing to repair is not worth reporting.
        if let Some(Err(why)) = given.first()
            && !given.contains(&Ok(()))
            && !one.is_repair()
            && !one.is_routine()
            && !is_needless(one)
        {
            lapses.push(Lapse { step: steps.start, why: *why });
        }
    }
    lapses
}

/// Replays `old` up to its current step under a setup that differs only in offering more requests.
pub fn retrace(old: &Timeline, setup: Setup) -> (Timeline, Vec<Lapse>) {
    let list = list(old, old.position());
    let (mut new, lapses) = play(old, &list, setup, Timing::ByClock);
    let since = match list.last().map(|it| &it.source) {
        Some(Source::Hand(steps, _)) => steps.end - 1,
        _ => 0,
    };
    let next = cue::Step { old, number: old.position() + 1, wait: Span::ZERO };
    next.wait_for(&mut new, (since, old.index().time(since)));
    (new, lapses)
}
