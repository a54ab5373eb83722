//! Finds the interferences of a script's first run that its cured run omits.
//! With such omissions, the runs are not comparable.

use faultline_arenas::weakness::SpotFault;
use faultline_kernel::Action;

use super::{Script, Vocabulary};
use crate::replay::interference::{self, Interference, Source};
use crate::replay::renumber::Renumbering;
use crate::run::partition::Partition;
use crate::{By, RunFault, Timeline};

/// A fault, a request or a chosen step of the first run that the cured run lacks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Omission {
    /// The script's line that causes the interference in the first run.
    pub line: u32,
    pub made: Interference,
    /// Whether the script needs `replay faults` to repeat the interference.
    /// If `false`, the interference has no counterpart under the cure.
    pub needs_replay: bool,
}

impl Script {
    /// Lists the interferences of `first`, this script's first run, that the finished run `cured` omits.
    /// Ignores rules that are triggered by the damage, which a cure should prevent.
    pub fn omissions(&self, first: &Timeline, cured: &Timeline) -> Vec<Omission> {
        let is_replayed = self.replays_faults();
        let omission = |made: Interference, is_leak: bool| Omission {
            line: self.line_of(first, &made),
            needs_replay: !is_replayed && (is_leak || matches!(made.source, Source::Hand(..))),
            made,
        };
        let (missing, late) = (RunFault::missing(first, cured), first.aftermath());
        let mut all = Vec::new();
        for fault in RunFault::all(first) {
            let is_excused = matches!(fault.made.source, Source::Rule(_, line) if late.iter().any(|rule| rule.line == line));
            let is_missing = missing.contains(&fault);
            if !is_excused && (is_missing || leaks(&fault, first, cured)) {
                all.push(omission(fault.made, !is_missing));
            }
        }
        let is_choice = |made: &Interference| {
            matches!(made.action(), None | Some(Action::Deliver(_) | Action::Fire { .. }))
        };
        let [old, mut new] = [first, cured].map(|run| interference::list(run, run.len()));
        let [old_words, new_words] = [first, cured].map(|run| Vocabulary::of(run.setup()));
        // A cure may rightly forbid an order of steps, so it is enough that the cured run chooses any step manually.
        let mut lacks_order = !is_replayed && !new.iter().any(is_choice);
        for made in old {
            let is_missing = if made.is_request() {
                let request = old_words.say(&made.instructions[0]);
                let same =
                    new.iter().position(|other| new_words.say(&other.instructions[0]) == request);
                same.map(|at| new.remove(at)).is_none()
            } else {
                is_choice(&made) && std::mem::take(&mut lacks_order)
            };
            if is_missing && !made.is_routine() {
                all.push(omission(made, false));
            }
        }
        all
    }

    fn line_of(&self, first: &Timeline, made: &Interference) -> u32 {
        match &made.source {
            Source::Rule(_, line) => *line,
            Source::Hand(steps, _) => {
                let earlier = first.branch().log()[..steps.start - 1].iter().filter(|entry| {
                    matches!(entry.by, By::Hand { .. }) && entry.step.action != Action::Elapse
                });
                self.given_moves().nth(earlier.count()).map_or(0, |given| given.line)
            }
        }
    }
}

/// Tells whether `fault` cuts a machine off in `first`, but leaves one of its wires uncut in `cured`.
fn leaks(fault: &RunFault, first: &Timeline, cured: &Timeline) -> bool {
    if !matches!(fault.kind(first), SpotFault::CutOff(_) | SpotFault::CutOffForGood) {
        return false;
    }
    let Some(victim) = Renumbering::between(first.world(), cured.world()).node(fault.victim) else {
        return false;
    };
    let is_cut = |(from, to)| {
        cured.branch().log().iter().any(|entry| entry.step.action == Action::Cut(from, to))
    };
    let wall = Partition::around(victim, &cured.world().machines());
    !wall.cuts().all(is_cut)
}
