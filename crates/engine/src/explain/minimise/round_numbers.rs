use faultline_kernel::{Action, Jump, Rate, Span};

use super::drafts::Minimiser;
use crate::run::instruction::{Instruction, Move, Rule, Trigger};

/// Round durations that a person would choose, in milliseconds.
const SAID: [u64; 22] = [
    0, 1, 10, 100, 500, 1_000, 2_000, 3_000, 5_000, 10_000, 15_000, 20_000, 30_000, 40_000, 45_000,
    60_000, 90_000, 120_000, 180_000, 300_000, 600_000, 3_600_000,
];

/// The units to which times are rounded, in microseconds, coarsest first.
const UNITS: [u64; 7] = [60_000_000, 10_000_000, 1_000_000, 100_000, 10_000, 1_000, 100];

/// Lists round durations to try instead of `span`, in ascending order, up to the first that is at least as long.
fn durations(span: Span) -> Vec<Span> {
    let said = SAID.map(Span::ms);
    let shorter = said.iter().position(|one| *one >= span).map_or(&said[..], |at| &said[..=at]);
    shorter.iter().copied().filter(|one| *one != span).collect()
}

/// Lists times to try instead of `time`: zero, then `time` rounded down and up to each unit, coarsest first. No result
/// is more than twice `time`.
fn moments(time: Span) -> Vec<Span> {
    let us = time.as_us();
    let units = UNITS.iter().skip_while(|unit| **unit > us);
    let rounder = units.take_while(|unit| !us.is_multiple_of(**unit));
    let rounded = rounder.flat_map(|unit| {
        let down = us / unit * unit;
        [down, down + unit].map(Span::us)
    });
    let start = (us > 0).then_some(Span::ZERO);
    start.into_iter().chain(rounded).collect()
}

/// Lists round clock rates to try instead of `rate`, mildest first. A fast clock stays fast, and a slow one slow.
fn rates(rate: Rate) -> Vec<Rate> {
    let said = if rate > Rate::TRUE { [2_000, 5_000, 10_000] } else { [500, 200, 100] };
    let said = said.into_iter().filter_map(Rate::permille);
    said.take_while(|one| *one != rate).collect()
}

/// Lists simpler variants of an instruction: with rounder numbers, or with a plain crash.
fn simpler(instruction: &Instruction) -> Vec<Instruction> {
    let Instruction::Do(action) = instruction else { return Vec::new() };
    let actions: Vec<Action> = match *action {
        Action::Delay(at, by) => {
            durations(by).into_iter().map(|by| Action::Delay(at, by)).collect()
        }
        Action::Jump(node, Jump::Forward(by)) => {
            durations(by).into_iter().map(|by| Action::Jump(node, Jump::Forward(by))).collect()
        }
        Action::Jump(node, Jump::Back(by)) => {
            durations(by).into_iter().map(|by| Action::Jump(node, Jump::Back(by))).collect()
        }
        Action::Skew(node, rate) => {
            rates(rate).into_iter().map(|rate| Action::Skew(node, rate)).collect()
        }
        Action::Crash { node, keep: 1.. } | Action::CrashSending { node, .. } => {
            vec![Action::Crash { node, keep: 0 }]
        }
        _ => Vec::new(),
    };
    actions.into_iter().map(Instruction::Do).collect()
}

impl Minimiser {
    /// Makes every time as short and as round as possible. One change may allow another, so this
    /// repeats until nothing changes.
    pub(super) fn round(&mut self) {
        while self.round_each() {}
    }

    /// Tries once to simplify each rule and each manual instruction. Returns whether anything changed.
    fn round_each(&mut self) -> bool {
        let mut rounder = false;
        for at in 0..self.draft.rules.len() {
            let rule = self.draft.rules[at].clone();
            let lasts = rule.lasts.map_or(Vec::new(), durations);
            rounder |= self.first_rule(at, lasts, |rule, lasts| rule.lasts = Some(lasts));
            rounder |= self.first_rule(at, simpler(&rule.instruction), |rule, instruction| {
                rule.instruction = instruction
            });
            if let Trigger::At(time) = rule.trigger {
                rounder |= self
                    .first_rule(at, moments(time), |rule, time| rule.trigger = Trigger::At(time));
            }
        }
        for at in 0..self.draft.moves.len() {
            let Move::Give { wait, instruction, lasts } = self.draft.moves[at].clone() else {
                continue;
            };
            let ends = lasts.map_or(Vec::new(), durations);
            rounder |= self.first_given(at, ends, |(_, _, lasts), one| *lasts = Some(one));
            rounder |= self.first_given(at, simpler(&instruction), |(_, instruction, _), one| {
                *instruction = one
            });
            rounder |= self.first_given(at, moments(wait), |(wait, _, _), one| *wait = one);
        }
        rounder
    }

    /// Updates the rule at `at` with the first of `values` that still breaks the law. Returns whether there was one.
    fn first_rule<T>(&mut self, at: usize, values: Vec<T>, set: impl Fn(&mut Rule, T)) -> bool {
        values.into_iter().any(|value| {
            let mut draft = self.draft.clone();
            set(&mut draft.rules[at], value);
            self.try_draft(draft)
        })
    }

    fn first_given<T>(
        &mut self,
        at: usize,
        values: Vec<T>,
        set: impl Fn((&mut Span, &mut Instruction, &mut Option<Span>), T),
    ) -> bool {
        values.into_iter().any(|value| {
            let mut draft = self.draft.clone();
            if let Move::Give { wait, instruction, lasts } = &mut draft.moves[at] {
                set((wait, instruction, lasts), value);
            }
            self.try_draft(draft)
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_duration_is_said_by_a_shorter_one_or_the_next() {
        let of = |ms| durations(Span::ms(ms));
        assert_eq!(of(7_313).last(), Some(&Span::s(10)));
        assert_eq!(of(40_000).last(), Some(&Span::s(30)));
        assert!(of(7_313).is_sorted());
        assert!(of(0).is_empty());
    }

    #[test]
    fn a_moment_is_rounded_coarsely_first() {
        let all = moments(Span::us(5_006_726));
        assert_eq!(all[..4], [Span::ZERO, Span::s(5), Span::s(6), Span::s(5)]);
        assert_eq!(all.last(), Some(&Span::us(5_006_800)));
        assert_eq!(moments(Span::s(20)), [Span::ZERO]);
        assert!(moments(Span::ZERO).is_empty());
    }
}
