//! Fix it: the learner chooses a fix, and the search attacks it. The stage first plays the fix
//! under the learner's attack, or else under the lesson's faults. Any run that breaks the fix plays
//! next, so the last picture always matches the verdict.
//!
//! Only the [`Attempts`] are stored. The run on the stage and the request to the worker are derived
//! from them, so an interrupted search restarts after a reload.

mod attempts;
mod class;
mod judging;
#[cfg(test)]
mod own_run_tests;
mod staging;
#[cfg(test)]
mod tests;
pub(crate) mod view;

use faultline_engine::Timeline;
use faultline_lessons::listings::twin::twin;
use faultline_lessons::{Lesson, LessonState, Side};

use crate::page::places::teach::class::{Phase, Stage};
use crate::page::player::run::Run;
use crate::page::shell::place::{Editor, Place};
use crate::page::state::State;
pub(crate) use attempts::{Attempts, AttemptsByLesson};
use attempts::{OWN, Subject};
pub(crate) use class::FixSlide;
pub(crate) use judging::Judging;

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum FixMessage {
    /// Try the fix at this index in the list. The learner's own fix comes last.
    Choose(usize),
    /// Play the run that the search has found in this round.
    Watch(usize),
    /// Go back to the list of fixes, and to the damage.
    Back,
    /// Attack the chosen fix harder, or again if it has no answer.
    Attack,
    Stop,
    /// Go to the editor, to write a fix.
    Write,
    /// Come back from the editor, and try its program.
    Bring(String),
}

impl State {
    pub(crate) fn is_at_fix(&self) -> bool {
        self.run().lesson_state().is_some_and(|lesson_state| lesson_state.is_at_fix())
    }

    /// Returns the attempts in the current lesson, while it is at Fix it.
    pub(crate) fn attempts(&self) -> Option<&Attempts> {
        self.attempts_in(self.run())
    }

    fn attempts_in(&self, run: &Run) -> Option<&Attempts> {
        let lesson_state = run.lesson_state().filter(|lesson_state| lesson_state.is_at_fix())?;
        self.learn.fixes.get(&Subject::new(run.place, lesson_state.lesson()))
    }

    /// Returns whether any fix tried in `lesson` has withstood the attack.
    pub(crate) fn has_fixed(&self, lesson: &Lesson) -> bool {
        self.learn.fixes.has_fixed(&Subject::new(self.run().place, lesson))
    }

    /// Tells whether the stage shows a run that the search has found.
    pub(crate) fn watches_attack(&self) -> bool {
        self.attempts().is_some_and(|attempts| attempts.watched.is_some())
    }

    /// Returns the name of the learner's fix with which a built-in lesson continues after Fix it.
    /// Applies only in Learn, because a class tries all fixes.
    fn working_fix(&self, at: usize) -> Option<String> {
        let (place, lesson_state) = (self.runs[at].place, self.runs[at].lesson_state()?);
        let is_told = !lesson_state.lesson().is_own() && lesson_state.review.is_none();
        if place != Place::Learn || !is_told || lesson_state.side() != Side::Cure {
            return None;
        }
        Some(
            self.learn
                .fixes
                .get(&Subject::new(place, lesson_state.lesson()))?
                .working()?
                .name
                .clone(),
        )
    }

    /// Updates the staged run from the verdicts: within Fix it, to the run that shows the verdict;
    /// after Fix it, to the run of a working fix.
    #[inline(never)]
    pub(crate) fn follow_fix_answers(&mut self) {
        let working = self.working_fix(self.at);
        if self.run().lesson_state().is_some_and(|lesson_state| lesson_state.working_fix != working)
        {
            let changed = self.stage_attempt(self.at);
            self.runs.extend(changed.map(Run::new));
        }
        if self.playing {
            return;
        }
        let Some(attempts) = self.attempts() else { return };
        if attempts.is_attack_out_of_bounds()
            && self
                .run()
                .lesson_state()
                .is_some_and(|lesson_state| lesson_state.replays_attack && lesson_state.arrived())
        {
            return self.show_attempt(true);
        }
        let round = self.run().lesson_state().filter(|lesson_state| lesson_state.arrived());
        let Some(round) =
            round.and_then(|lesson_state| attempts.attack_to_come(lesson_state.timeline()))
        else {
            return;
        };
        let subject = attempts.subject.clone();
        if let Some(attempts) = self.learn.fixes.get_mut(&subject) {
            attempts.watched = Some(round);
            self.show_attempt(true);
        }
    }

    /// Tells whether Next or Previous leads to Fix it, or away from it.
    pub(crate) fn passes_fix(&self, onward: bool) -> bool {
        let lesson_state = self.lesson_at().and_then(|at| self.runs[at].lesson_state());
        self.dialog.is_none()
            && lesson_state.is_some_and(|lesson_state| match onward {
                _ if lesson_state.is_at_fix() => !(onward && lesson_state.ends()),
                true => lesson_state.is_before_fix() && !self.is_under_way(),
                false => lesson_state.is_after_fix() && self.stage != Stage::Counted,
            })
    }

    pub(crate) fn pass_fix(&mut self, onward: bool) {
        self.come_back();
        if !self.is_at_fix() {
            self.open_fix();
            if onward && self.has_audience() {
                self.show_fix_slide(FixSlide::List(Phase::Open), false);
            }
            return;
        }
        self.runs[self.at].teach(|lesson_state| lesson_state.turn_to(lesson_state.number()));
        self.enter(Stage::Begun);
        if onward {
            self.go_on(true);
        }
    }

    /// Opens the current lesson's Fix it as it was left.
    pub(crate) fn open_fix(&mut self) {
        self.runs[self.at].teach(LessonState::turn_to_fix);
        if self.is_at_fix() {
            self.stage = Stage::Begun;
            self.show_attempt(false);
            self.note_done();
            self.judge_next();
        }
    }

    pub(crate) fn update_fix(&mut self, message: FixMessage) {
        if let FixMessage::Bring(_) = message {
            let Some(at) = self.editor_shown().and_then(|editor| self.lesson_edited_in(editor))
            else {
                return;
            };
            self.show_run(at);
            self.make_way();
        }
        let run = self.run().clone();
        let Some(lesson_state) = run.lesson_state().filter(|lesson_state| lesson_state.is_at_fix())
        else {
            return;
        };
        let attempts = self.learn.fixes.open(run.place, &lesson_state);
        let fixes = lesson_state.fix_it().map_or(&[][..], |fix_it| &fix_it.fixes);
        let mut names: Vec<String> = fixes.iter().map(|fix| fix.name.clone()).collect();
        names.extend(attempts.named(OWN).map(|own| own.name.clone()));
        drop(lesson_state);
        let plays = message != FixMessage::Back;
        self.judging.has_failed = false;
        match (message, attempts.on_stage().cloned()) {
            (FixMessage::Choose(nth), _) if nth < names.len() => attempts.choose(&names[nth], None),
            (FixMessage::Bring(program), _) => attempts.choose(OWN, Some(program)),
            (FixMessage::Watch(round), Some(chosen)) if chosen.breaking_run(round).is_some() => {
                attempts.watched = Some(round);
            }
            (FixMessage::Back, _) => {
                attempts.chosen = None;
                attempts.watched = None;
            }
            (FixMessage::Attack, Some(chosen)) if let Some(round) = chosen.next_round() => {
                return attempts.note(&chosen.name, round, None);
            }
            (FixMessage::Stop, _) => return self.judging.stop(),
            (FixMessage::Write, _) => return self.write_own(),
            _ => return,
        }
        self.show_attempt(plays);
    }

    /// Puts the chosen fix on the stage. A run that the learner has changed there goes to the Playground.
    pub(crate) fn show_attempt(&mut self, plays: bool) {
        let (at, plays) = (self.at, plays && !self.still);
        if let Some(changed) = self.stage_attempt(at) {
            self.runs.insert(at + 1, Run::new(changed));
        }
        self.come_back();
        if plays {
            self.change(|run| run.seek(0));
        }
        self.playing = plays;
        self.to_beat = true;
        self.stepped = false;
        self.fit = true;
    }

    /// Stages the chosen fix in the lesson at index `at`. Returns the replaced run if the learner had changed it.
    fn stage_attempt(&mut self, at: usize) -> Option<Timeline> {
        let working = self.working_fix(at);
        let (place, notebook) = (self.runs[at].place, &mut self.learn.fixes);
        self.runs[at].teach(|lesson_state| {
            lesson_state.working_fix = working;
            notebook.open(place, lesson_state).stage(lesson_state)
        })?
    }

    /// Stages the chosen fix of `subject` again, even if that lesson is not shown.
    fn reload_fix_run(&mut self, subject: &Subject) {
        let is_it =
            |run| self.attempts_in(run).is_some_and(|attempts| attempts.subject == *subject);
        let changed = self.runs.iter().position(is_it).and_then(|at| self.stage_attempt(at));
        self.runs.extend(changed.map(Run::new));
    }

    /// Brings back the run of a fix after a reload. `saved` has its playhead, and the learner's changes.
    pub(crate) fn restore_attempt(&mut self, at: usize, saved: Option<Timeline>) {
        if saved.is_none()
            && self.runs[at].lesson_state().is_none_or(|lesson_state| !lesson_state.is_at_fix())
        {
            return;
        }
        self.stage_attempt(at);
        let displaced =
            self.runs[at].teach(|lesson_state| match (lesson_state.tryout_mut(), saved) {
                (Some(run), Some(saved)) if run.setup() == saved.setup() => {
                    *run = saved;
                    None
                }
                // The fix has changed or is gone. The learner's own branches go to the Playground.
                (_, saved) => saved.filter(|saved| saved.branches().len() > 1),
            });
        self.runs.extend(displaced.flatten().map(Run::new));
    }

    /// Opens the lesson's program in its editor, unless the editor already has the learner's draft.
    fn write_own(&mut self) {
        let Some(lesson) =
            self.run().lesson_state().map(|lesson_state| lesson_state.lesson().clone())
        else {
            return;
        };
        let Some(twin) = twin(&lesson.script.setup, self.lang) else { return };
        let editor = Editor::of_twin(&twin);
        if self.lesson_edited_in(editor) == Some(self.at) {
            return self.go_home(Place::Code(editor));
        }
        let subject = Subject::new(self.screen.place, &lesson);
        match self.attempts().and_then(|attempts| attempts.named(OWN)?.program.clone()) {
            Some(program) => self.edit_program(&attempts::with_program(twin, &program)),
            None => self.edit_program(&twin),
        }
        if let Some(attempts) = self.learn.fixes.get_mut(&subject) {
            attempts.draft_in = Some(editor);
        }
    }

    /// Finds the lesson whose Fix it waits for the text of an editor.
    pub(crate) fn lesson_edited_in(&self, editor: Editor) -> Option<usize> {
        let draft_in = |run| self.attempts_in(run)?.draft_in;
        self.runs.iter().position(|run| draft_in(run) == Some(editor))
    }
}
