//! Finds the faults in a user's script that have not happened. The run has not tested them, so it gets no tick.
//!
//! Built-in lessons are not checked, since the user did not write them. In free play, only an armed
//! crash can be pending.

use faultline_engine::run::undone::Undone;
use faultline_engine::script::Omission;
use faultline_engine::words::text::{fill, labelled};
use faultline_engine::words::{Lang, Text, narrate};
use faultline_engine::{Instruction, Move, Rule, Script, Timeline, Until};
use faultline_kernel::Action;
use faultline_lessons::{Lesson, Side};

use super::run::Run;
use crate::base::section::{Editor, Section};

/// The maximum number of steps that the editor plays per run after a keystroke: about 50 ms in a browser.
const MOST_STEPS_WHILE_TYPING: usize = 1_000;

const WITH_CURE: Text = Text::new("With the cure, {}", "修复后，{}");

/// A line of a script whose fault has not happened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Untested {
    pub line: usize,
    /// The line's fault, and the reason why it has not happened.
    pub what: String,
    /// Whether the fault can no longer happen.
    pub is_final: bool,
}

impl Run {
    /// Lists the faults that have not happened up to the current step.
    pub fn untested(&self, lang: Lang) -> Vec<Untested> {
        let (run, lesson_state) = (self.look(), self.lesson_state());
        let mut omissions = Vec::new();
        let (written, aftermath) = match (&lesson_state, &self.origin) {
            (Some(lesson_state), _) => {
                let lesson = lesson_state.lesson();
                if !lesson.is_own() || lesson_state.tryout_number().is_some() {
                    return Vec::new();
                }
                let is_cured =
                    lesson_state.side() == Side::Cure && lesson.script.task.cure.is_some();
                if is_cured {
                    omissions = lesson_state.omissions(lang);
                }
                let aftermath = is_cured.then(|| lesson_state.rehearsed(Side::Mistake).aftermath());
                (lesson_state.rehearsed(lesson_state.side()).rules(), aftermath)
            }
            (None, Some(origin)) => {
                let script = &origin.lesson.script;
                let is_changed = script.setup != *run.setup();
                (&script.rules[..], is_changed.then(|| origin.aftermath().to_vec()))
            }
            (None, None) if self.section == Section::Code(Editor::Script) => (run.rules(), None),
            (None, None) => return pending_crashes(lang, &run),
        };
        let mut all = list(lang, &run, written, &aftermath.unwrap_or_default());
        omissions.retain(|(line, _)| all.iter().all(|fault| fault.line != *line as usize));
        all.extend(omissions.into_iter().map(|(line, what)| Untested {
            line: line as usize,
            what,
            is_final: true,
        }));
        all
    }
}

/// Lists the crashes that the user has armed and that have not happened.
fn pending_crashes(lang: Lang, run: &Timeline) -> Vec<Untested> {
    let is_armed =
        |fault: &Undone| matches!(fault.instruction, Instruction::Do(Action::CrashSending { .. }));
    let untested = |fault: Undone| Untested {
        line: 0,
        what: narrate::undone(lang, run, &fault),
        is_final: fault.is_final(run),
    };
    run.undone().into_iter().filter(is_armed).map(untested).collect()
}

/// Lists the faults of a script that never happen, even if its runs are played on to their ends.
pub fn in_script(lang: Lang, lesson: &Lesson) -> Vec<Untested> {
    let Some(first) = played(&lesson.script) else { return Vec::new() };
    let has_cure = lesson.script.task.cure.is_some();
    let aftermath = if has_cure { first.aftermath() } else { Vec::new() };
    let mut all = list(lang, &first, first.rules(), &[]);
    for run in lesson.later_runs().iter().filter_map(played) {
        let with_cure = |fault: Untested| match has_cure {
            true => Untested { what: fill(WITH_CURE.say(lang), &[&fault.what]), ..fault },
            false => fault,
        };
        all.extend(list(lang, &run, run.rules(), &aftermath).into_iter().map(with_cure));
        if has_cure {
            all.extend(omitted(lang, &lesson.script, &first, &run));
        }
    }
    for script in lesson.script.with_other_cures() {
        let Some(run) = script.cured().as_ref().and_then(played) else { continue };
        let of_alternative =
            |fault: Untested| Untested { what: labelled(lang, "cure or", &fault.what), ..fault };
        all.extend(omitted(lang, &script, &first, &run).into_iter().map(of_alternative));
    }
    all.retain(|fault| fault.is_final);
    faultline_kernel::sorted::sort_by_key(&mut all, |fault| fault.line);
    all.dedup_by_key(|fault| fault.line);
    all
}

/// Lists the faults, requests and chosen steps of `first`, the first run of `script`, that `cured` lacks.
fn omitted(lang: Lang, script: &Script, first: &Timeline, cured: &Timeline) -> Vec<Untested> {
    let untested = |omission: Omission| Untested {
        line: omission.line as usize,
        what: narrate::omission(lang, first, &omission),
        is_final: cured.len() < MOST_STEPS_WHILE_TYPING,
    };
    script.omissions(first, cured).into_iter().map(untested).collect()
}

/// Plays a script for at most `MOST_STEPS_WHILE_TYPING` steps. Returns `None` if the script has a
/// program, whose interpreter may not be loaded yet.
fn played(script: &Script) -> Option<Timeline> {
    if script.setup.entry.knobs.language().is_some() {
        return None;
    }
    let mut run = script.timeline();
    run.limit(MOST_STEPS_WHILE_TYPING);
    let moves = script.moves.iter().map(|step| &step.what);
    // A move that fails is reported when the script is run.
    let _ = moves.chain([&Move::Play(Until::Quiet)]).try_for_each(|step| run.make(step));
    Some(run)
}

/// Lists the faults that have not happened and that `aftermath` does not excuse. `written` supplies
/// the user's line numbers, because a restored run has the line numbers of its saved script.
fn list(lang: Lang, run: &Timeline, written: &[Rule], aftermath: &[Undone]) -> Vec<Untested> {
    let untested = |fault: &Undone| {
        let mut pairs = run.rules().iter().zip(written);
        let pair = pairs.find(|(rule, as_written)| {
            fault.is_of(rule) && rule.instruction == as_written.instruction
        });
        Untested {
            line: pair.map_or(fault.line, |(_, as_written)| as_written.line) as usize,
            what: narrate::undone(lang, run, fault),
            is_final: fault.is_final(run),
        }
    };
    run.undone().iter().filter(|fault| !fault.is_excused_by(aftermath)).map(untested).collect()
}
