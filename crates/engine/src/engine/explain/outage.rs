//! What if a node had come back sooner, or had failed a step earlier or later?

use super::what_if::Ending;
use crate::engine::interference::{self, Interference, Source};
use crate::engine::replay::played_out;
use crate::engine::{By, Instruction, Script, Timeline};
use crate::kernel::{Action, Span};

/// A fault is moved by at most so many steps.
const FURTHEST: isize = 6;

/// A crash or a pause.
#[derive(Clone, Debug)]
pub struct Outage {
    pub fault: Instruction,
    pub step: usize,
    /// The time until the node is back. `None`: for good.
    pub lasts: Option<Span>,
    /// Whether the fault was made with a length. Otherwise only a separate repair ends it.
    pub(super) is_timed: bool,
    /// All that was done to the run, but for that repair.
    list: Vec<Interference>,
    /// The fault's place in `list`.
    place: usize,
}

/// The run in which an outage begins some steps later, or earlier if `by` is negative.
#[derive(Clone, Debug)]
pub struct Shift {
    pub by: isize,
    pub ending: Ending,
    pub is_unsettled: bool,
    pub script: String,
    pub steps: usize,
}

/// Moves an outage by one step each way, and further until the run ends otherwise.
#[derive(Clone, Debug)]
pub struct Shifts {
    pub outage: Outage,
    /// Earliest first.
    pub found: Vec<Shift>,
    next: Option<isize>,
}

impl Outage {
    pub fn all(run: &Timeline) -> Vec<Outage> {
        let list = interference::list(run, run.len());
        (0..list.len()).filter_map(|place| Outage::at(run, &list, place)).collect()
    }

    fn at(run: &Timeline, list: &[Interference], place: usize) -> Option<Outage> {
        let made = &list[place];
        if !matches!(made.action(), Some(Action::Crash { .. } | Action::Pause(_))) {
            return None;
        }
        let (fault, step) = (made.instructions[0].clone(), step_of(run, made)?);
        let is_timed = made.lasts.is_some();
        let repairs = list.iter().enumerate().filter(|(_, other)| {
            !is_timed && other.instructions.first() == fault.inverse().as_ref()
        });
        let repairs = repairs.filter_map(|(place, other)| Some((step_of(run, other)?, place)));
        let repair = repairs.filter(|(back, _)| *back > step).min();
        let (mut list, mut place, mut lasts) = (list.to_vec(), place, made.lasts);
        if let Some((back, repair)) = repair {
            list.remove(repair);
            place -= usize::from(repair < place);
            lasts = Some(run.index().time(back).minus(run.index().time(step)));
        }
        Some(Outage { fault, step, lasts, is_timed, list, place })
    }

    /// Plays the run with the node back after another time, or never.
    pub(super) fn lasting(&self, run: &Timeline, lasts: Option<Span>) -> Timeline {
        let mut list = self.list.clone();
        list[self.place].lasts = lasts;
        played_out(run, &list, run.setup().clone()).0
    }

    /// Plays the run with the fault as another step. `None`: the run without it is too short, or refuses it there.
    fn moved(&self, run: &Timeline, step: usize) -> Option<Timeline> {
        // The steps that a later fault waits for are only in the run without it.
        let mut others = self.list.clone();
        others.remove(self.place);
        let (without, _) = played_out(run, &others, run.setup().clone());
        if !(1..=without.len() + 1).contains(&step) {
            return None;
        }
        let mut list = interference::list(&without, without.len());
        let place = list.partition_point(|other| match &other.source {
            Source::Hand(steps, _) => steps.start < step,
            Source::Rule(..) => true,
        });
        let (source, instructions) =
            (Source::Hand(step..step, Span::ZERO), vec![self.fault.clone()]);
        list.insert(place, Interference { source, instructions, lasts: self.lasts });
        let (moved, _) = played_out(&without, &list, run.setup().clone());
        let action = moved.branch().log().get(step - 1)?.step.action;
        (Instruction::Do(action) == self.fault).then_some(moved)
    }
}

/// Finds the step that a fault or a repair became. A rule may never have run.
fn step_of(run: &Timeline, made: &Interference) -> Option<usize> {
    match &made.source {
        Source::Hand(steps, _) => Some(steps.start),
        Source::Rule(_, line) => (1..).zip(run.branch().log()).find_map(|(step, entry)| {
            (entry.by == By::Rule(*line) && Some(entry.step.action) == made.action())
                .then_some(step)
        }),
    }
}

impl Shifts {
    pub fn of(outage: Outage) -> Shifts {
        Shifts { outage, found: Vec::new(), next: Some(-1) }
    }

    /// Tries one more step. The run must stand at its end. `false`: both ways were tried.
    pub fn go_on(&mut self, run: &Timeline) -> bool {
        let Some(by) = self.next else { return false };
        self.next = (by < 0).then_some(1);
        let step = self.outage.step.saturating_add_signed(by);
        let Some(moved) = self.outage.moved(run, step) else { return true };
        let ending = Ending::of(&moved);
        let is_alike = ending.is_like(&Ending::of(run), run.setup().entry.arena);
        if is_alike && by.abs() < FURTHEST {
            self.next = Some(by + by.signum());
        }
        if !is_alike || by.abs() == 1 {
            let (is_unsettled, script) = (moved.is_unsettled(), Script::of(&moved, "").to_string());
            let place = if by < 0 { 0 } else { self.found.len() };
            self.found
                .insert(place, Shift { by, ending, is_unsettled, script, steps: moved.len() });
        }
        true
    }
}
