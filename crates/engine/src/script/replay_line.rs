//! `replay faults`: a cure repeats all that was done to the first run, as a change of a setting does in the Playground.
//! Without this line, a cure inherits only the rules. The same holds for variations, and for a fix that restarts nodes.
//!
//! Adding a field to the public [`Cure`] would be a breaking change. So the line is stored as the cure's last change,
//! one that adds no rules.

use faultline_kernel::Action;

use super::error::{Name, ScriptError};
use super::vocabulary::unknown;
use super::words::Words;
use super::{Change, Cure, Lined, Performance, Script};
use crate::replay::interference::{self, Interference, Timing};
use crate::{Instruction, Move, Timeline, Until};

pub(super) const LINE: &str = "replay faults";
pub(super) const MARK: Change = Change::Rules(Vec::new());

pub(super) fn read(mut line: Words<'_>) -> Result<(), ScriptError> {
    line.take();
    if line.take_if("faults") {
        return line.end();
    }
    let found = format!("replay {}", line.peek_text());
    Err(line.fail(unknown(Name::Instruction, found.trim_end(), [LINE.to_owned()].into_iter())))
}

impl Cure {
    /// Repeats `list`, which comes from `first`, under this cure. Records the run up to its last manual step, and
    /// rewinds it.
    pub(super) fn replay(&self, first: &Timeline, mut list: Vec<Interference>) -> Timeline {
        for change in &self.changes {
            let Change::Restart(after) = change else { continue };
            for made in &mut list {
                if let Some(Action::Crash { .. } | Action::CrashSending { .. }) = made.action() {
                    made.lasts = Some(*after);
                }
            }
        }
        let (setup, added) = (self.setup(first.setup()), self.rules(first.setup(), &[]));
        let (mut run, _) = interference::play_with(first, &list, setup, Timing::ByCue, added);
        run.seek(0);
        run
    }
}

impl Script {
    /// Tells whether the script has a cure and the line `replay faults`.
    pub(super) fn replays_faults(&self) -> bool {
        self.task.cure.as_ref().is_some_and(|cure| cure.changes.contains(&MARK))
    }

    /// Adds `replay faults` to the printed script of a run, if a cure would need it. Leaves a text that somebody has
    /// written, or that has a cure, as it is.
    pub fn for_editing(mut text: String) -> String {
        let Ok(script) = Script::parse(&text) else { return text };
        let mut ruled = script.rules.iter().map(|rule| &rule.instruction);
        let is_needed = script.given_moves().next().is_some()
            || ruled.any(|instruction| !instruction.is_harmless());
        if is_needed && script.task.cure.is_none() && script.to_string() == text {
            let setup = if text.starts_with("run ") { Some(0) } else { text.find("\nrun ") };
            if let Some(end) = setup.and_then(|start| Some(start + text[start..].find("\n\n")?)) {
                text.insert_str(end, &format!("\n{LINE}"));
            }
        }
        text
    }

    /// Lists the first run's moves that do more than play or wait.
    pub(super) fn given_moves(&self) -> impl Iterator<Item = &Lined<Move>> {
        self.moves.iter().filter(|line| {
            matches!(&line.what, Move::Give { instruction, .. } if *instruction != Instruction::Do(Action::Elapse))
        })
    }

    /// Plays the cured run, with one stop for each move below `cure`. Returns `None` if there is no cure.
    pub fn play_cure(&self) -> Option<Performance> {
        let (cure, cured) = (self.task.cure.as_ref()?, self.cured_by_rules()?);
        let start = if self.replays_faults() { self.replay(cure) } else { cured.timeline() };
        Some(cured.play_along(start))
    }

    /// Records the cured run up to its last manual step, and rewinds it.
    pub(super) fn replay(&self, cure: &Cure) -> Timeline {
        let first = self.play().timeline;
        cure.replay(&first, interference::list(&first, first.len()))
    }

    /// Returns the cured run of a script with `replay faults`, with the replayed steps as its own moves.
    pub(super) fn cured_by_replay(&self) -> Option<Script> {
        let Performance { timeline: run, error, .. } = self.play_cure()?;
        let written = &self.task.cure.as_ref()?.moves;
        let moves = run.moves(if error.is_some() { run.position() } else { run.len() });
        let mut cured = Script::new(run.setup().clone(), run.rules().to_vec(), moves);
        cured.title = self.title.clone();
        match (error, written.last()) {
            (Some(halt), _) => cured.moves.extend_from_slice(&written[halt.number..]),
            // A count of steps would not fit another seed or setting.
            (None, Some(last)) if last.what == Move::Play(Until::Quiet) => {
                cured.moves.pop_if(|line| matches!(line.what, Move::Play(_)));
                cured.moves.push(last.clone());
            }
            (None, _) => {}
        }
        Some(cured)
    }
}
