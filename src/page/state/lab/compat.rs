//! The page's side of What if? and Side by side, which only callers of the library ask for.
#![expect(deprecated)]

use faultline_engine::BranchId;
use faultline_engine::explain::what_if::Sweep;
use faultline_lab::what_if::{DIAL, SHOWN};
use faultline_lab::{Command, Shown, compare, runner};
use faultline_lessons::Side;

use super::{Lab, LabAct, Run, Slot, State};
use crate::page::shell::scripts;

impl Lab {
    /// Puts the sliders of What if? at the run's own values.
    pub(super) fn reset_what_if(&mut self) {
        self.values.push((SHOWN.into(), String::new()));
    }
}

impl State {
    /// Updates the run if the changed field is a slider of What if?.
    pub(super) fn follow_what_if_field(&mut self, name: &str, value: &str) {
        if let Some(dial) = name.strip_prefix(DIAL) {
            self.turn_dial(dial.parse().unwrap_or(0), value.parse().unwrap_or(0));
            self.lab.values.push((SHOWN.into(), name.into()));
        }
    }

    /// Tells What if? which of its runs is shown.
    pub(super) fn note_what_if_run(&mut self, run: String) {
        if self.lab.command == Command::WhatIf {
            self.in_the_lab(LabAct::Fill(SHOWN.into(), run));
        }
    }

    /// Replays the sheet's run with slider `dial` set to `value`, and shows the whole result.
    fn turn_dial(&mut self, dial: usize, value: u64) {
        let asked = self.lab.slots.first().and_then(|slot| runner::replay(&slot.shown.script));
        let Some(asked) = asked else { return };
        let Some(sweep) = Sweep::with_returns(&asked).into_iter().nth(dial) else { return };
        let slider_run = Run::new(sweep.dial.turn(&asked, value));
        let last = self.lab.slider_run.replace(slider_run.clone());
        match last.and_then(|last| self.index_of(&last)) {
            Some(at) => {
                self.replace_run(at, slider_run);
                self.show_run(at);
            }
            None => self.open(slider_run),
        }
        self.fit = true;
    }

    /// Returns the runs to compare. At a lesson's end, its broken run comes first, and its cured run is the rival.
    pub(super) fn lay_side_by_side(&mut self, shown: Slot) -> Vec<Slot> {
        let (mut slots, others) = (self.lesson_runs().unwrap_or_default(), self.others(&shown));
        self.lab.values.push(compare::choice((!slots.is_empty()).then_some(1)));
        match slots.iter_mut().find(|slot| slot.shown.script == shown.shown.script) {
            Some(same) => same.home = shown.home,
            None => slots.push(shown),
        }
        [slots, others].concat()
    }

    /// Returns both runs of a lesson that has come to its end, without the learner's changes.
    fn lesson_runs(&self) -> Option<Vec<Slot>> {
        let lesson_state = self.run().lesson_state()?;
        let sides = [Side::Mistake, Side::Cure].into_iter().zip(lesson_state.outcomes(self.lang)?);
        let slots = sides.map(|(side, outcome)| {
            let run = lesson_state.rehearsed(side);
            let (script, step) = (scripts::whole(run), run.len() as u32);
            Slot { shown: Shown { title: outcome.label, script, step }, home: None }
        });
        Some(slots.collect())
    }

    /// Lists every branch of every open run, except `one`.
    fn others(&self, one: &Slot) -> Vec<Slot> {
        let branches = |at: usize| self.runs[at].look().branches().len();
        let all = (0..self.runs.len()).flat_map(|at| (0..branches(at)).map(move |id| (at, id)));
        let is_one = |at: usize, id| {
            let home = one.home.as_ref();
            home.is_some_and(|home| home.run.is(&self.runs[at]) && home.branch == id)
        };
        all.map(|(at, id)| (at, BranchId(id)))
            .filter(|(at, id)| !is_one(*at, *id))
            .map(|(at, id)| self.slot(at, Some(id)))
            .collect()
    }
}
