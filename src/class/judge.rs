//! Judges a student's solution by replaying it. Names and scripts are generated from the replay,
//! never copied from the submitted text.
//!
//! Both the class's server and the page that collects homework use this module.

use faultline_arenas::ledger::Law;
use faultline_engine::fix::same_run;
use faultline_engine::replay::interference;
use faultline_engine::run::news::is_fault_or_repair;
use faultline_engine::script::Fix;
use faultline_engine::script::fix_it::Expected;
use faultline_engine::words::{Lang, Text, narrate};
use faultline_engine::{Move, Script, Timeline, Until};
use faultline_lessons::exercise::{Exercise, ExerciseKind};
use faultline_lessons::{Lesson, break_it};
use serde::{Deserialize, Serialize};

use super::exercise::Work;
use super::screen::Bilingual;

pub(crate) const MOST_BYTES: usize = 4 << 10;
/// The step limit of a replay: several times the length of any review's run.
const MOST_STEPS: usize = 1_000;
/// The maximum number of faults listed in a group's name.
const MOST_NAMED: usize = 3;

const ORDER: Text = Text::new("another order, without a fault", "不用故障，只换执行顺序");
const MORE: Text = Text::new("more", "其他故障");

/// A solution that its replay has confirmed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Solution {
    /// The solution's faults or fix. Solutions with the same name are a group.
    #[serde(rename = "name")]
    pub(crate) name: Bilingual,
    /// The script for the projector.
    #[serde(rename = "run")]
    pub(crate) run: String,
}

/// Judges `text`, which is a script that should break the exercise's goal, or the name of a fix.
/// Returns `None` if it is not a solution. `works` decides whether a fix withstands the attack.
pub(crate) fn judge(
    exercise: Exercise,
    text: &str,
    works: impl FnOnce(&Fix) -> bool,
) -> Option<Solution> {
    if text.is_empty() || text.len() > MOST_BYTES {
        return None;
    }
    let review = faultline_lessons::find(exercise.review)?;
    if exercise.kind == ExerciseKind::Break {
        return judge_run(review, exercise.fix_it()?.goal.law, text);
    }
    let fix = exercise.fixes().iter().find(|fix| fix.name == text).filter(|fix| works(fix))?;
    let mut run = same_run(&review.script, &fix.setup(&review.script.setup));
    run.seek(run.len());
    let name = Bilingual::of(|lang| fix.title.say(lang).into());
    Some(Solution { name, run: Script::of(&run, "").to_string() })
}

/// Judges without the search, which the page's own program lacks.
pub(crate) fn judge_on_page(work: &Work) -> Option<Solution> {
    judge(Exercise::with_id(&work.exercise)?, &work.solution, is_known_to_work)
}

/// Returns whether the script expects a built-in fix to work. A test checks each expectation against the search.
pub(crate) fn is_known_to_work(fix: &Fix) -> bool {
    matches!(fix.expected, Some(Expected::Holds | Expected::Remains))
}

fn judge_run(review: &Lesson, goal: Law, text: &str) -> Option<Solution> {
    let mut run = break_it::healthy(&review.script.setup, &review.script.rules);
    run.limit(MOST_STEPS);
    for one in read_moves(&run, text)? {
        run.make(&one).ok()?;
    }
    let script = break_it::solution(&run, goal)?;
    Some(Solution { name: name_faults(&run), run: script })
}

/// Reads a script as the page prints it: the setup and requests of `start`, then counted steps and gestures.
fn read_moves(start: &Timeline, text: &str) -> Option<Vec<Move>> {
    let print = |moves| Script::new(start.setup().clone(), start.rules().into(), moves).to_string();
    let own = text.strip_prefix(&print(Vec::new()))?;
    // Reject an embedded program before it reaches the parser.
    if !own.is_ascii() || own.to_ascii_lowercase().contains("program") {
        return None;
    }
    let moves: Vec<Move> =
        Script::parse(text).ok()?.moves.into_iter().map(|line| line.what).collect();
    let is_counted = |one: &Move| matches!(one, Move::Give { .. } | Move::Play(Until::Steps(_)));
    (moves.iter().all(is_counted) && print(moves.clone()) == text).then_some(moves)
}

/// Names a run's faults, ignoring their order, timing and duration.
fn name_faults(run: &Timeline) -> Bilingual {
    let mut faults: Vec<Bilingual> = interference::list(run, run.position())
        .iter()
        .filter(|gesture| gesture.action().is_some_and(is_fault_or_repair) && !gesture.is_repair())
        .map(|fault| Bilingual::of(|lang| narrate::interference(lang, run, fault)))
        .collect();
    faults.sort_by(|one, other| one.en.cmp(&other.en));
    faults.dedup();
    Bilingual::of(|lang: Lang| {
        let mut names: Vec<&str> =
            faults.iter().take(MOST_NAMED).map(|fault| fault.say(lang)).collect();
        names.extend((faults.len() > MOST_NAMED).then_some(MORE.say(lang)));
        names.extend(faults.is_empty().then_some(ORDER.say(lang)));
        names.join(" + ")
    })
}
