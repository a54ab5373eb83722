//! Replays a student's solution. Only what the replay has done is named and printed, never the text that was sent.

use std::collections::HashMap;

use serde::{Deserialize, Serialize};

use crate::engine::fix::{Trial, same_run};
use crate::engine::news::is_fault;
use crate::engine::script::Fix;
use crate::engine::{Move, Script, Timeline, Until, interference};
use crate::lessons::exercise::{Exercise, ExerciseKind};
use crate::lessons::{self, Lesson, break_it};
use crate::page::class::Both;
use crate::words::{Lang, Text, narrate};

pub(super) const MOST_BYTES: usize = 4 << 10;
/// Several times the length of any review's run.
const MOST_STEPS: usize = 1_000;
/// The faults that a group's name lists.
const MOST_NAMED: usize = 3;

const ORDER: Text = Text::new("another order, without a fault", "不用故障，只换执行顺序");
const MORE: Text = Text::new("more", "其他故障");

/// A solution that has stood its replay.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Solution {
    /// The solution's faults or fix. Solutions with the same name are a group.
    pub(super) name: Both,
    /// The script for the projector.
    pub(super) run: String,
}

#[derive(Default)]
pub(super) struct Judge {
    /// The answers by review and fix, so that each is searched once.
    fixes: HashMap<(&'static str, String), Option<Solution>>,
}

impl Judge {
    /// Judges a script that is to break the exercise's goal, or the name of a fix. `None`: it is no solution.
    pub(super) fn judge(&mut self, exercise: Exercise, text: &str) -> Option<Solution> {
        let review = lessons::find(exercise.review)?;
        match exercise.kind {
            ExerciseKind::Break => judge_run(review, text),
            ExerciseKind::Fix => {
                let fix = review.fix_it()?.fixes.into_iter().find(|fix| fix.name == text)?;
                let known = self.fixes.entry((review.id, fix.name.clone()));
                known.or_insert_with(|| judge_fix(review, &fix)).clone()
            }
        }
    }
}

fn judge_fix(review: &Lesson, fix: &Fix) -> Option<Solution> {
    let setup = fix.setup(&review.script.setup);
    let ruling = Trial::new(&review.script, &review.fix_it()?, &setup, false).finish();
    let mut run = same_run(&review.script, &setup);
    run.seek(run.len());
    let name = Both::of(|lang| fix.title.say(lang).into());
    ruling.grade().works().then(|| Solution { name, run: Script::of(&run, "").to_string() })
}

fn judge_run(review: &Lesson, text: &str) -> Option<Solution> {
    let mut run = break_it::healthy(&review.script.setup, &review.script.rules);
    run.limit(MOST_STEPS);
    for one in read_moves(&run, text)? {
        run.make(&one).ok()?;
    }
    let script = break_it::solution(&run, review.fix_it()?.goal.law)?;
    Some(Solution { name: name_faults(&run), run: script })
}

/// Reads a script as the page prints it: the setup and requests of `start`, then counted steps and gestures.
fn read_moves(start: &Timeline, text: &str) -> Option<Vec<Move>> {
    let print = |moves| Script::new(start.setup().clone(), start.rules().into(), moves).to_string();
    let own = text.strip_prefix(&print(Vec::new()))?;
    // Not even the parser may see a program.
    if !own.is_ascii() || own.to_ascii_lowercase().contains("program") {
        return None;
    }
    let moves: Vec<Move> =
        Script::parse(text).ok()?.moves.into_iter().map(|line| line.what).collect();
    let is_counted = |one: &Move| matches!(one, Move::Give { .. } | Move::Play(Until::Steps(_)));
    (moves.iter().all(is_counted) && print(moves.clone()) == text).then_some(moves)
}

/// Names a run's faults, whatever their order, moments and lengths.
fn name_faults(run: &Timeline) -> Both {
    let mut faults: Vec<Both> = interference::list(run, run.position())
        .iter()
        .filter(|gesture| gesture.action().is_some_and(is_fault) && !gesture.is_repair())
        .map(|fault| Both::of(|lang| narrate::interference(lang, run, fault)))
        .collect();
    faults.sort_by(|one, other| one.en.cmp(&other.en));
    faults.dedup();
    Both::of(|lang: Lang| {
        let mut names: Vec<&str> =
            faults.iter().take(MOST_NAMED).map(|fault| fault.say(lang)).collect();
        names.extend((faults.len() > MOST_NAMED).then_some(MORE.say(lang)));
        names.extend(faults.is_empty().then_some(ORDER.say(lang)));
        names.join(" + ")
    })
}
