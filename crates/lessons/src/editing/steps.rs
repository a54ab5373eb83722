//! Moves a part to another step of its run.
//!
//! The moves between the part's neighbours stay the same moves, and only change sides. A `play` that spans the new step
//! is split in two, and two that meet are joined again.

use faultline_engine::script::{Statement, Vocabulary};
use faultline_engine::{Move, Timeline, Until};

use super::lines::Patch;
use super::{EditedLesson, Refusal};
use crate::LessonState;

/// The length from which a rehearsal is that of a run that never ends. It was cut off so many steps after the last move.
const ENDLESS: usize = 10_000;

/// A line of moves, and the step at which it ends.
#[derive(Clone, PartialEq)]
struct Stretch<'s> {
    what: Move,
    end: usize,
    /// `None` for a line that the script does not have yet.
    written: Option<&'s Statement>,
}

impl<'s> Stretch<'s> {
    fn play(until: Until, end: usize) -> Stretch<'s> {
        Stretch { what: Move::Play(until), end, written: None }
    }

    fn steps(from: usize, end: usize) -> Stretch<'s> {
        Stretch::play(Until::Steps((end - from) as u32), end)
    }

    /// Returns what is left of a `play` after `step`.
    fn after(self, step: usize, run: &Timeline) -> Stretch<'s> {
        match self.what {
            Move::Play(Until::Steps(_)) => Stretch::steps(step, self.end),
            Move::Play(Until::For(_)) => {
                Stretch::play(Until::Time(run.index().time(self.end)), self.end)
            }
            _ => self,
        }
    }
}

/// Joins the stretch at `at` with the next, if one line can do for both.
fn join(stretches: &mut Vec<Stretch<'_>>, at: usize) {
    let Some([first, second]) = stretches.get(at..at + 2) else { return };
    let Move::Play(Until::Steps(steps)) = first.what else { return };
    match second.what {
        Move::Play(Until::Steps(_)) => {
            stretches[at + 1] = Stretch::steps(first.end - steps as usize, second.end)
        }
        Move::Play(Until::Happens(_) | Until::Time(_) | Until::Quiet) if second.end > first.end => {
        }
        _ => return,
    }
    stretches.remove(at);
}

impl EditedLesson {
    pub(super) fn at_step(&self, part: usize, step: usize) -> Result<EditedLesson, Refusal> {
        let played = self.played()?;
        if !played.steps_open_to(part).contains(&step) {
            return Err(Refusal::Breaks);
        }
        let patch = self.with_stop(&played, part, step).ok_or(Refusal::Breaks)?;
        let moved = self.with_same_runs(self.patched(patch, 0)?)?;
        let pages = played.pages.iter().zip(moved.played()?.pages).enumerate();
        let others_stay =
            pages.filter(|(at, _)| *at != part).all(|(_, (old, new))| old.step == new.step);
        if others_stay { Ok(moved) } else { Err(Refusal::Breaks) }
    }

    fn with_stop(&self, played: &LessonState, part: usize, mut step: usize) -> Option<Patch<'_>> {
        let (page, start) = (&played.pages[part], self.start_of(part)?);
        let run = played.rehearsals[page.run].timeline();
        let from = part.checked_sub(1).and_then(|before| self.start_of(before)).unwrap_or(0);
        let between = from..self.start_of(part + 1).unwrap_or(usize::MAX);
        let mut old = self.stretches(played, page.run);
        old.retain(|one| one.written.is_some_and(|line| between.contains(&line.own.start)));
        let is_above = |one: &Stretch<'_>| one.written.is_some_and(|line| line.own.start < start);
        let (old_before, old_after) = old.split_at(old.partition_point(is_above));

        let mut before = old.clone();
        let mut after = before.split_off(old.partition_point(|one| one.end <= step));
        let reached = before.last().map_or(*played.steps_open_to(part).start(), |one| one.end);
        match after.first().cloned() {
            _ if reached == step => {}
            // A line such as `cut a <-> b` takes two steps, and no part fits between them.
            Some(Stretch { what: Move::Give { .. }, end, .. }) => {
                step = if step > page.step { end } else { reached };
                before.extend(after.extract_if(.., |one| one.end <= step));
            }
            spanning => {
                before.push(Stretch::steps(reached, step));
                if let Some(spanning) = spanning {
                    after[0] = spanning.after(step, run);
                }
            }
        }
        let seam = before.len().saturating_sub(2);
        if before != old_before {
            join(&mut before, seam);
            join(&mut after, 0);
        }

        let words = Vocabulary::of(run.setup());
        let rewrite = |patch, old: &[Stretch<'_>], new: &[Stretch<'_>], otherwise: usize| {
            let line = |one: &Stretch<'_>| match one.written {
                Some(line) => self.source()[line.own.clone()].trim().to_owned(),
                None => words.say_move(&one.what),
            };
            let mut gone = old.iter().filter_map(|one| one.written);
            let place = gone.next().map_or(otherwise..otherwise, Statement::whole);
            let lines = Vec::from_iter(new.iter().map(line)).join("\n");
            gone.fold(Patch::replace(patch, place, &lines), Patch::remove)
        };
        let head = old_before.iter().zip(&before).take_while(|(old, new)| old == new).count();
        let patch = rewrite(self.patch(), &old_before[head..], &before[head..], start);
        let ends = old_after.iter().rev().zip(after.iter().rev());
        let tail = ends.take_while(|(old, new)| old == new).count();
        let below = old_after.first().and_then(|one| one.written).map(|line| line.own.start);
        let (old, new) = (&old_after[..old_after.len() - tail], &after[..after.len() - tail]);
        Some(rewrite(patch, old, new, below.or(self.end_of(part, &[]))?))
    }

    /// Lists the lines of a run's moves. `run` counts as in a page.
    fn stretches(&self, played: &LessonState, run: usize) -> Vec<Stretch<'_>> {
        let script = &self.lesson.script;
        let moves = match (run.checked_sub(1), &script.task.cure) {
            (None, _) => script.moves.clone(),
            (Some(_), Some(cure)) => cure.moves.clone(),
            (Some(later), None) => self.lesson.later_runs().swap_remove(later).moves,
        };
        let mut stretches: Vec<Stretch<'_>> = Vec::new();
        for (made, one) in (1..).zip(moves) {
            let written = self.statements.iter().find(|statement| statement.line == one.line);
            stretches.pop_if(|last| last.written == written);
            let end = played.rehearsals[run].stop(made);
            stretches.push(Stretch { what: one.what, end, written });
        }
        stretches
    }

    /// Returns the offset after the last move of a part's run, or 0 if that has no moves.
    pub(super) fn end_of_moves(&self, part: usize) -> Result<usize, Refusal> {
        let played = self.played()?;
        let last = self.stretches(&played, played.pages[part].run).pop();
        Ok(last.and_then(|one| one.written).map_or(0, |line| line.own.end))
    }

    /// Passes `edited` on if it plays, takes the same steps as this lesson, and meets the same expectations.
    pub(super) fn with_same_runs(&self, edited: EditedLesson) -> Result<EditedLesson, Refusal> {
        let (old, new) = (self.played()?.rehearsals, edited.played()?.rehearsals);
        let are_same = old.iter().zip(&new).all(|(old, new)| {
            let (steps, log) = (old.timeline().len(), new.timeline().branch().log());
            let common = old.in_common(log, steps);
            common >= ENDLESS || common == steps.max(log.len())
        });
        let unmet = |lesson: &EditedLesson| lesson.lesson.script.play().unmet.len();
        if are_same && unmet(&edited) <= unmet(self) { Ok(edited) } else { Err(Refusal::Breaks) }
    }
}
