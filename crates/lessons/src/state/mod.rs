//! A lesson in progress: its runs, the page that is open, what the learner has predicted.
//!
//! The lesson follows the scripted steps of each run. Whatever the learner does in between, on any
//! branch, the next page returns to the scripted steps. The learner's branches are kept.
//!
//! A part may take two screens: its text and its question.
//! Fix it is a third screen between them, and [`Interlude`]s come before or after the text.
//!
//! All runs are known from the start, so the diagram draws what has happened on the axis of the whole run.
//! If the axis is crowded, the current part gets a larger share.

mod asking;
mod dragging;
mod fixing;
mod goal;
mod holding;
mod interlude;
mod marks;
mod order;
mod own_fix;
mod own_try;
mod pages;
mod panes;
pub(super) mod review;
mod texts;
mod your_turn;

use std::sync::{Arc, OnceLock};

use faultline_engine::script::{FixIt, Halt, Omission, Part, PartNames, Show, TryKind, Variation};
use faultline_engine::{BranchId, By, Instruction, Timeline};

use crate::changes::Changes;
use crate::rehearsal::Rehearsal;
use crate::terms::FirstUses;
use crate::{Lesson, Side, cover};
pub use asking::Asked;
pub use dragging::LeaseSlider;
pub use fixing::FIX_IT;
use fixing::Tryout;
pub use goal::{FaultGoal, GoalHint, GoalRecord, GoalTry};
pub use interlude::Interlude;
use interlude::OpenInterlude;
use own_try::OwnTry;
pub use own_try::TryReport;
use pages::{Page, pages};
pub use texts::first_sentence;
pub(super) use texts::slide;

pub struct LessonState {
    lesson: Arc<Lesson>,
    /// The mistake's run, then the [later ones](Lesson::later_runs).
    stages: Vec<Timeline>,
    pub(super) rehearsals: Vec<Rehearsal>,
    pub(super) pages: Vec<Page>,
    pub(super) names: Vec<PartNames>,
    /// The script's `show` line of each part.
    shows: Vec<Option<Show>>,
    try_kinds: Vec<TryKind>,
    /// The script's variations, parsed on first use.
    variations: OnceLock<Vec<Variation>>,
    pub(super) omissions: OnceLock<Vec<Omission>>,
    pub(super) changes: Changes,
    pub(super) at: usize,
    /// Whether the damage is shown before anything is explained.
    pub(super) prologue: bool,
    /// The step that the prologue shows, unless the mistake's last part stops earlier.
    pub(super) cover: Option<usize>,
    /// Whether the page shows its question. The run is then past the fault of "Your turn", or the cured run is shown.
    is_at_question: bool,
    is_holding: bool,
    interlude: Option<OpenInterlude>,
    pub goal_record: GoalRecord,
    /// The number of `Tryout`s created so far.
    tryouts: usize,
    /// The first uses of glossary terms in each language, computed when they are first drawn.
    first_uses: [OnceLock<FirstUses>; 2],
    fix_it: Option<FixIt>,
    is_at_fix: bool,
    tryout: Option<Tryout>,
    /// Whether `tryout` has the learner's attack.
    pub replays_attack: bool,
    /// After Fix it, the name of the learner's fix that works. `tryout` has its run.
    pub working_fix: Option<String>,
    pub review: Option<review::Review>,
    own_try: Option<OwnTry>,
    /// Closed runs that the learner has changed. They stay here until the page takes them.
    pub changed_tries: Vec<Timeline>,
}

impl LessonState {
    /// Plays the lesson's runs in advance, and opens its first part.
    ///
    /// # Errors
    /// A move of the script is not possible, or the moment of a question never comes.
    pub fn new(lesson: Arc<Lesson>) -> Result<LessonState, Halt> {
        let script = &lesson.script;
        let later = lesson.later_runs();
        let mut rehearsals = vec![Rehearsal::of(script.play())?];
        for run in &later {
            rehearsals.push(Rehearsal::of(script.play_cure().unwrap_or_else(|| run.play()))?);
        }
        let stage = |rehearsal: &Rehearsal| {
            let mut run = rehearsal.timeline().clone();
            run.seek(0);
            run
        };
        let stages = rehearsals.iter().map(stage).collect();
        let pages = pages(script, &later, &mut rehearsals, lesson.is_own())?;
        let mut lesson_state = LessonState {
            cover: cover::telling_step(script, &rehearsals[0]),
            names: lesson.names(),
            shows: Show::of_script(&lesson.source, &script.task.parts),
            try_kinds: TryKind::of_script(&lesson.source, &script.task.parts),
            variations: OnceLock::new(),
            omissions: OnceLock::new(),
            changes: Changes::default(),
            first_uses: Default::default(),
            fix_it: lesson.fix_it(),
            lesson,
            stages,
            rehearsals,
            pages,
            at: 0,
            prologue: false,
            is_at_question: false,
            is_holding: false,
            interlude: None,
            goal_record: GoalRecord::default(),
            tryouts: 0,
            is_at_fix: false,
            tryout: None,
            replays_attack: false,
            working_fix: None,
            review: None,
            own_try: None,
            changed_tries: Vec::new(),
        };
        lesson_state.review = review::Review::of(&lesson_state);
        lesson_state.reset_review_run();
        lesson_state.arrive();
        Ok(lesson_state)
    }

    pub fn lesson(&self) -> &Arc<Lesson> {
        &self.lesson
    }

    /// Returns the open page's number, from 1, or 0 for the prologue.
    pub fn number(&self) -> usize {
        if self.prologue { 0 } else { self.at + 1 }
    }

    pub fn count(&self) -> usize {
        self.pages.len()
    }

    pub(super) fn part(&self, page: usize) -> Option<&Part> {
        self.lesson.script.task.parts.get(self.pages.get(page)?.part?)
    }

    /// Finds the last page, from 1, that a run has reached at this step, or else its first page.
    pub fn page_at(&self, side: Side, step: usize) -> Option<usize> {
        let run = self.run_of(side);
        let reached = self.pages.iter().rposition(|page| page.run == run && page.step <= step);
        Some(reached.or_else(|| self.pages.iter().position(|page| page.run == run))? + 1)
    }

    fn climax(&self) -> usize {
        self.pages.iter().rposition(|page| page.run == 0).unwrap_or(0)
    }

    /// Tells whether the run has come to the lesson's own damage: its first broken law, or else its last part.
    pub fn shows_its_damage(&self) -> bool {
        let last = self.pages[self.climax()].step;
        let broken = self.rehearsed(Side::Mistake).index().breaks().first();
        let damage = broken.map_or(last, |(_, step)| last.min(*step as usize));
        let is_scripted = self.shown_run() == 0 && self.shown_tryout().is_none();
        // Blame could give away the answer to a question about the mistake.
        let asks = self.at < self.climax()
            && self.part(self.at).is_some_and(|part| part.question.is_some());
        is_scripted && !asks && self.position() >= damage && self.is_on_its_way()
    }

    /// Returns the side of the run that is shown. A question is shown with the run that answers it.
    pub fn side(&self) -> Side {
        if self.shown_run() == 0 { Side::Mistake } else { Side::Cure }
    }

    /// Returns the number of the run that is shown, from 0.
    pub fn shown_run(&self) -> usize {
        self.narrated_run() + usize::from(self.is_at_question && self.asks_about_cure())
    }

    /// Returns the index of the run that this page's text describes.
    pub(super) fn narrated_run(&self) -> usize {
        self.pages[self.at].run
    }

    /// Returns the index of a side's run. If there are several later runs, the narrated run counts as the cure.
    fn run_of(&self, side: Side) -> usize {
        match side {
            Side::Mistake => 0,
            Side::Cure => self.narrated_run().max(1).min(self.stages.len() - 1),
        }
    }

    pub fn narrated_mut(&mut self) -> &mut Timeline {
        &mut self.stages[self.pages[self.at].run]
    }

    /// Returns a side's scripted run, at its end.
    pub fn rehearsed(&self, side: Side) -> &Timeline {
        self.rehearsals[self.run_of(side)].timeline()
    }

    pub fn timeline(&self) -> &Timeline {
        self.shown_tryout().map_or(&self.stages[self.shown_run()], |tryout| &tryout.stage)
    }

    pub fn timeline_mut(&mut self) -> &mut Timeline {
        self.shown_mut().0
    }

    /// Returns the run that is shown, and the rehearsal that it should follow.
    fn shown_mut(&mut self) -> (&mut Timeline, &Rehearsal) {
        let (run, shows_fix) = (self.shown_run(), self.shows_fix());
        let own = self.own_try.as_mut().map(|own| &mut own.tryout);
        let between = self.interlude.as_mut().and_then(|open| open.tryout.as_mut());
        match if shows_fix { self.tryout.as_mut() } else { own.or(between) } {
            Some(tryout) => (&mut tryout.stage, &tryout.rehearsal),
            None => (&mut self.stages[run], &self.rehearsals[run]),
        }
    }

    /// Returns the run that this page's text does not describe, if the lesson has several runs.
    pub fn aside_mut(&mut self) -> Option<&mut Timeline> {
        let other = usize::from(self.narrated_run() == 0);
        self.stages.get_mut(other)
    }

    /// Takes the runs that the learner has changed. The lesson continues with fresh copies.
    pub fn take_own_runs(&mut self) -> Vec<Timeline> {
        self.close_interlude();
        let (tryout, changed) = (self.try_out(None), std::mem::take(&mut self.changed_tries));
        let runs = self.stages.iter_mut().zip(&self.rehearsals);
        let own = runs.filter(|(run, rehearsal)| rehearsal.is_left_by(run));
        own.map(|(run, rehearsal)| std::mem::replace(run, rehearsal.timeline().clone()))
            .chain(tryout)
            .chain(changed)
            .collect()
    }

    pub fn timeline_of(&self, side: Side) -> &Timeline {
        &self.stages[self.run_of(side)]
    }

    /// Returns all runs, with the learner's changes.
    pub fn timelines(&self) -> &[Timeline] {
        &self.stages
    }

    pub fn position(&self) -> usize {
        self.timeline().position()
    }

    pub fn target(&self) -> usize {
        if self.review_task().is_some() {
            return self.position();
        }
        if let Some(tryout) = self.shown_tryout() {
            return tryout.end;
        }
        if self.is_holding {
            return self.pages[self.at + 1].step;
        }
        if self.shown_run() != self.narrated_run() {
            let answered = self.pages[self.at].judged.min(self.pages[self.at + 1].step);
            return self.rehearsals[self.shown_run()].premise(answered);
        }
        let faults = if self.is_at_question { self.after_faults() } else { None };
        let step = faults.unwrap_or(self.pages[self.at].step);
        if self.prologue { step.min(self.cover.unwrap_or(step)) } else { step }
    }

    /// Counts the steps from the previous page to this page. The result is at least 1.
    pub fn steps(&self) -> usize {
        if self.prologue || self.shown_tryout().is_some() {
            return self.target().max(1);
        }
        let before = self.at.checked_sub(usize::from(!self.is_holding)).map(|at| &self.pages[at]);
        let before = before.filter(|page| page.run == self.shown_run());
        self.target().saturating_sub(before.map_or(0, |page| page.step)).max(1)
    }

    /// Tells whether the run is at this page's last step, with none of the learner's changes.
    pub fn arrived(&self) -> bool {
        self.position() == self.target() && (self.is_on_its_way() || self.review_task().is_some())
    }

    /// Tells whether the shown run has taken only scripted steps up to its playhead.
    pub fn is_on_its_way(&self) -> bool {
        let log = self.timeline().branch().log();
        self.shown_rehearsal().in_common(log, self.position()) == self.position()
    }

    /// Returns all of the run that is shown, without the learner's changes.
    pub fn scripted_run(&self) -> &Timeline {
        self.shown_rehearsal().timeline()
    }

    fn shown_rehearsal(&self) -> &Rehearsal {
        self.shown_tryout().map_or(&self.rehearsals[self.shown_run()], |tryout| &tryout.rehearsal)
    }

    /// Opens the next page, and jumps to its step. Returns `false` on the last page.
    pub fn next_page(&mut self) -> bool {
        let turned = self.turn_to(self.number() + 1);
        self.arrive();
        turned
    }

    /// Opens page `number` (from 1, or 0 for the prologue) without jumping to its step.
    /// The page's run returns to the scripted branch, and [`LessonState::approach`] then moves it a step at a time.
    /// Returns `false` if there is no such page.
    pub fn turn_to(&mut self, number: usize) -> bool {
        // An introduction has no damage to open with, and a review must not show it.
        let number =
            number.max(usize::from(self.lesson.is_introduction() || self.review.is_some()));
        let had_task = self.review_task().is_some();
        let there_is = number <= self.count();
        if there_is {
            self.close_interlude();
            self.is_holding = false;
            self.prologue = number == 0;
            self.is_at_question = false;
            self.is_at_fix = false;
            self.at = number.checked_sub(1).unwrap_or_else(|| self.climax());
        }
        if had_task != self.review_task().is_some() {
            self.reset_review_run();
        }
        self.come_back();
        there_is
    }

    /// Moves one step towards this page's last step, forwards or back. Returns `false` if the run is already there.
    pub fn approach(&mut self) -> bool {
        let (here, target) = (self.position(), self.target());
        let next = if here < target { here + 1 } else { here.max(target + 1) - 1 };
        self.timeline_mut().seek(next);
        here != target
    }

    pub fn arrive(&mut self) {
        self.come_back();
        let target = self.target();
        self.timeline_mut().seek(target);
    }

    /// Switches the shown run to a branch that has exactly the scripted steps, so that none of the learner's changes
    /// lie ahead.
    fn come_back(&mut self) {
        if self.review_task().is_some() {
            return;
        }
        let (stage, rehearsal) = self.shown_mut();
        let common = |id: BranchId| {
            let log = stage.branches().get(id.0).map_or(&[][..], |branch| branch.log());
            let steps = rehearsal.in_common(log, log.len());
            (steps == log.len(), steps)
        };
        let current = stage.current();
        let all = (0..stage.branches().len()).map(BranchId);
        // Prefer a branch with only scripted steps, then the most scripted steps, then the current branch.
        let best = all.max_by_key(|id| (common(*id), *id == current)).unwrap_or(current);
        let (whole, steps) = common(best);
        stage.switch(best);
        let here = stage.position().min(steps);
        if !whole {
            stage.seek(steps);
            stage.fork();
        }
        // A saved session may have only the first scripted steps, so play the rest.
        stage.seek(steps);
        for entry in &rehearsal.timeline().branch().log()[steps..] {
            let taken = match entry.by {
                By::Hand { lasts } => {
                    let action = Instruction::Do(entry.step.action);
                    stage.give(entry.step.wait, &action, lasts).is_ok()
                }
                _ => stage.step().is_ok(),
            };
            if !taken {
                break;
            }
        }
        stage.seek(here);
    }
}
