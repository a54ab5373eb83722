//! Prepares the run from which a search begins, and converts a counterexample to a script.

use faultline_arenas::actor::score;
use faultline_arenas::ledger::{Law, Verdict};
use faultline_kernel::{Action, Seed, Span, Step};

use super::loss::for_good;
use super::options::keeps_deadline;
use super::{Found, Way};
use crate::catalog::Setup;
use crate::explain::minimise::minimise_among;
use crate::run::director::{Choice, Director};
use crate::run::instruction::Instruction;
use crate::run::slow::Slow;
use crate::run::timeline::{MoveError, Timeline};
use crate::script::{Expectation, Halt, Lined, Script};

/// Starts a run to search from. In a timed search, the first request has been submitted.
pub fn at_the_start(setup: &Setup, way: Way) -> Timeline {
    let setup = Setup { seed: Seed::Least, ..setup.clone() };
    let mut timeline = Timeline::new(setup, Vec::new());
    ask(&mut timeline, way);
    timeline
}

/// Plays a script with the least value of every random draw, and returns the run to search from. Rules that have not
/// triggered yet are dropped and slow wires get fast again, because the adversary decides from here on.
pub fn after_script(script: &Script, way: Way) -> Result<Timeline, Halt> {
    let setup = Setup { seed: Seed::Least, ..script.setup.clone() };
    let performance = Script { setup: setup.clone(), ..script.clone() }.play();
    if let Some(halt) = performance.error {
        return Err(halt);
    }
    let mut timeline = Timeline::new(setup, Vec::new());
    for entry in performance.timeline.branch().log() {
        let followed = follow(&mut timeline, entry.step);
        debug_assert!(followed.is_ok(), "what happened once can happen again: {followed:?}");
    }
    for wire in timeline.slow_wires() {
        let ended = follow(&mut timeline, Step::now(Slow { by: Span::ZERO, ..wire }.action()));
        debug_assert!(ended.is_ok(), "a slow wire can always end: {ended:?}");
    }
    ask(&mut timeline, way);
    Ok(timeline)
}

fn ask(timeline: &mut Timeline, way: Way) {
    let open = timeline.world().commands().into_iter().find(|command| !command.given);
    if let (Some(command), Way::Timed { .. }) = (open, way) {
        // A node that is down or paused refuses the command.
        let _ = timeline.give(Span::ZERO, &Instruction::Do(Action::Command(command.nth)), None);
    }
}

/// Appends `step` to the timeline: as an automatic step if the director would choose it, or else as an instruction.
fn follow(timeline: &mut Timeline, step: Step) -> Result<(), MoveError> {
    let mut director = Director::default();
    director.slow = timeline.branch().director(timeline.position()).slow.clone();
    let natural = director.choose(timeline.world(), Span::ZERO);
    if natural == Some(Choice::Natural(step)) {
        timeline.step().map_err(MoveError::Play)
    } else {
        timeline.give(step.wait, &Instruction::Do(step.action), None).map_err(MoveError::Refused)
    }
}

impl Found {
    /// Writes the run as a script that expects the broken laws. `from` is where the search began.
    pub fn script(&self, from: &Timeline, title: &str) -> Result<Script, MoveError> {
        let mut timeline = Timeline::new(from.setup().clone(), from.rules().to_vec());
        for one in &from.moves(from.position()) {
            timeline.make(one)?;
        }
        for step in &self.steps {
            follow(&mut timeline, *step)?;
        }
        let broken = |law: &_| Expectation::Law(*law, Verdict::Broken);
        let expectations = self.laws.iter().map(broken);
        let expectations = expectations.map(|what| Lined { line: 0, what }).collect();
        let script = Script { expectations, ..Script::of(&timeline, title) };
        Ok(script.with_line_numbers())
    }

    /// Lists all laws that the minimised run breaks, including those that the search did not check.
    pub(super) fn all_broken(&self, from: &Timeline, deadline: Option<Span>) -> Vec<Law> {
        let Some(law) = self.laws.first() else { return Vec::new() };
        let Ok(script) = self.small_script_within(from, *law, "", deadline) else {
            return Vec::new();
        };
        script.play().timeline.broken().into_iter().map(|(law, _)| law).collect()
    }

    /// Writes the run as a minimised script that still breaks `law`.
    pub fn small_script(
        &self,
        from: &Timeline,
        law: Law,
        title: &str,
    ) -> Result<Script, MoveError> {
        self.small_script_within(from, law, title, None)
    }

    /// Writes a [small script](Found::small_script) whose faults still end before the search's `deadline`, if it had
    /// one.
    pub fn small_script_within(
        &self,
        from: &Timeline,
        law: Law,
        title: &str,
        deadline: Option<Span>,
    ) -> Result<Script, MoveError> {
        let script = self.script(from, title)?;
        let deadline = deadline.map(|deadline| from.now() + deadline);
        let admits = Box::new(move |run: &Timeline, breach| {
            deadline.is_none_or(|deadline| keeps_deadline(run, law, breach, deadline))
        });
        // The minimised run breaks a law of the same name, but might only delay the money that the original run loses.
        let is_as_bad = |small: &Script| {
            for_good(law).is_none()
                || law.is_broken(&score(small.play().timeline.world().world()), || true)
        };
        // A worker that stops at a line that is not simulated must not take the place of a fault.
        let is_as_certain = |small: &Script| {
            let has_gap = |script: &Script| script.play().timeline.gap_precedes(law);
            !from.world().laws().contains(&Law::EVERY_LINE_IS_SIMULATED)
                || !has_gap(small)
                || has_gap(&script)
        };
        Ok(minimise_among(&script, law, admits)
            .map(|small| small.script)
            .filter(|small| is_as_bad(small) && is_as_certain(small))
            .unwrap_or(script))
    }
}
