//! Fix it: the learner chooses a fix, and the search attacks it. The stage first plays the fix
//! under the learner's attack, or else under the lesson's faults. Any run that breaks the fix plays
//! next, so the last picture always matches the verdict.
//!
//! Only the [`Attempts`] are stored. The run on the stage and the request to the worker are derived
//! from them, so an interrupted search restarts after a reload.

pub(crate) mod attempts;
mod class;
pub(crate) mod judging;
#[cfg(test)]
mod own_run_tests;
mod staging;
#[cfg(test)]
mod tests;
pub(crate) mod view;

use faultline_engine::Timeline;
use faultline_lessons::listings::twin::twin;
use faultline_lessons::{Lesson, LessonState, Side};
use faultline_player::base::route::Route;
use faultline_player::base::section::{Editor, Section};
use faultline_player::player::cx::PageCx;
use faultline_player::player::run::Run;
use faultline_player::player::runs::RunId;
use faultline_player::questions::comparison::compared;
use faultline_player::questions::comparison::list::RivalList;
use faultline_player::questions::why::asked_why;

use super::RunScreen;
use crate::class::lead::{FixSlide, QuestionPhase};
use crate::class::screen::Phase;
use crate::page::sections::SectionCx;
use crate::page::sections::code::CodeMessage;
use crate::page::sections::progress::Progress;
use attempts::{Attempts, OWN, Subject};

#[derive(Clone, Debug, PartialEq)]
pub enum FixMessage {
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

impl RunScreen {
    /// Returns the attempts in the current lesson, while it is at Fix it.
    pub(crate) fn attempts<'a>(&self, cx: &'a SectionCx) -> Option<&'a Attempts> {
        cx.progress.attempts_in(self.run(cx))
    }

    /// Returns whether any fix tried in `lesson` has withstood the attack.
    pub(crate) fn has_fixed(&self, cx: &SectionCx, lesson: &Lesson) -> bool {
        cx.progress.fixes.has_fixed(&Subject::new(self.run(cx).section, lesson))
    }

    pub(super) fn follow_fix(&mut self, cx: &mut SectionCx) {
        let is_covered = compared(&self.player).is_some()
            || self.player.has_panel::<RivalList>()
            || asked_why(&self.player).is_some();
        if !is_covered {
            self.follow_fix_answers(cx);
        }
        self.player.pace_as_attack(self.watches_attack(cx));
        self.judge_next(cx);
    }

    /// Tells whether the stage shows a run that the search has found.
    pub(crate) fn watches_attack(&self, cx: &SectionCx) -> bool {
        self.attempts(cx).is_some_and(|attempts| attempts.watched.is_some())
    }

    /// Updates the staged run from the verdicts: within Fix it, to the run that shows the verdict;
    /// after Fix it, to the run of a working fix.
    #[inline(never)]
    pub(crate) fn follow_fix_answers(&mut self, cx: &mut SectionCx) {
        let working = cx.working_fix(self.player.run_id(cx));
        if self
            .run(cx)
            .lesson_state()
            .is_some_and(|lesson_state| lesson_state.working_fix != working)
        {
            let changed = cx.stage_attempt(self.player.run_id(cx));
            cx.runs.keep(changed, None);
        }
        if self.player.is_playing() {
            return;
        }
        let Some(attempts) = self.attempts(cx) else { return };
        if attempts.is_attack_out_of_bounds()
            && self
                .run(cx)
                .lesson_state()
                .is_some_and(|lesson_state| lesson_state.replays_attack && lesson_state.arrived())
        {
            return self.show_attempt(cx, true);
        }
        let round = self.run(cx).lesson_state().filter(|lesson_state| lesson_state.arrived());
        let Some(round) =
            round.and_then(|lesson_state| attempts.attack_to_come(lesson_state.timeline()))
        else {
            return;
        };
        let subject = attempts.subject.clone();
        if let Some(attempts) = cx.progress.fixes.get_mut(&subject) {
            attempts.watched = Some(round);
            self.show_attempt(cx, true);
        }
    }

    /// Tells whether Next or Previous leads to Fix it, or away from it.
    pub(crate) fn passes_fix(&self, cx: &PageCx, onward: bool) -> bool {
        let lesson_state = self.lesson_at(cx).and_then(|at| cx.runs[at].lesson_state());
        cx.dialog().is_none()
            && lesson_state.is_some_and(|lesson_state| match onward {
                _ if lesson_state.is_at_fix() => !(onward && lesson_state.ends()),
                true => lesson_state.is_before_fix() && !self.player.is_under_way(cx),
                false => lesson_state.is_after_fix() && self.question != QuestionPhase::Counted,
            })
    }

    pub(crate) fn pass_fix(&mut self, cx: &mut SectionCx, onward: bool) {
        self.come_back(cx);
        if !self.run(cx).is_at_fix() {
            self.open_fix(cx);
            if onward && cx.has_audience() {
                self.show_fix_slide(cx, FixSlide::List(Phase::Open), false);
            }
            return;
        }
        self.player.run_mut(cx).teach(|lesson_state| lesson_state.turn_to(lesson_state.number()));
        self.enter(cx, QuestionPhase::Begun);
        if onward {
            self.go_on(cx, true);
        }
    }

    /// Opens the current lesson's Fix it as it was left.
    pub(crate) fn open_fix(&mut self, cx: &mut SectionCx) {
        self.player.run_mut(cx).teach(LessonState::turn_to_fix);
        if self.run(cx).is_at_fix() {
            self.question = QuestionPhase::Begun;
            self.show_attempt(cx, false);
            self.note_done(cx);
        }
    }

    pub(crate) fn update_fix(&mut self, cx: &mut SectionCx, message: FixMessage) {
        if let FixMessage::Bring(_) = message {
            self.player.make_way(cx);
        }
        let run = self.run(cx).clone();
        let Some(lesson_state) = run.lesson_state().filter(|lesson_state| lesson_state.is_at_fix())
        else {
            return;
        };
        let attempts = cx.progress.fixes.open(run.section, &lesson_state);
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
            (FixMessage::Stop, _) => return cx.jobs.cancel(self.judging.job),
            (FixMessage::Write, _) => return self.write_own(cx),
            _ => return,
        }
        self.show_attempt(cx, plays);
    }

    /// Puts the chosen fix on the stage. A run that the learner has changed there goes to the Playground.
    pub(crate) fn show_attempt(&mut self, cx: &mut SectionCx, plays: bool) {
        let (at, plays) = (self.player.run_id(cx), plays && !cx.window.reduces_motion);
        let changed = cx.stage_attempt(at);
        cx.runs.keep(changed, Some(at));
        self.come_back(cx);
        if plays {
            self.player.change(cx, |run| run.seek(0));
        }
        self.player.set_playing(plays);
        self.player.stop_at_beat(true);
        self.player.end_animation();
        self.player.show_whole_run(true);
    }

    /// Opens the lesson's program in its editor, unless the editor already has the learner's draft.
    fn write_own(&mut self, cx: &mut SectionCx) {
        let Some(lesson) =
            self.run(cx).lesson_state().map(|lesson_state| lesson_state.lesson().clone())
        else {
            return;
        };
        let Some(twin) = twin(&lesson.script.setup, cx.lang()) else { return };
        let editor = Editor::of_twin(&twin);
        if cx.lesson_edited_in(editor) == Some(self.player.run_id(cx)) {
            return cx.go(&Route::Home(Section::Code(editor)));
        }
        let subject = Subject::new(cx.section(), &lesson);
        match self.attempts(cx).and_then(|attempts| attempts.named(OWN)?.program.clone()) {
            Some(program) => cx.queue(CodeMessage::EditProgram(
                Box::new(attempts::with_program(twin, &program)),
                Some(subject),
            )),
            None => cx.queue(CodeMessage::EditProgram(twin.into(), Some(subject))),
        }
    }
}

impl Progress {
    fn attempts_in(&self, run: &Run) -> Option<&Attempts> {
        let lesson_state = run.lesson_state().filter(|lesson_state| lesson_state.is_at_fix())?;
        self.fixes.get(&Subject::new(run.section, lesson_state.lesson()))
    }
}

impl SectionCx {
    /// Returns the name of the learner's fix with which a built-in lesson continues after Fix it.
    /// Applies only in Learn, because a class tries all fixes.
    fn working_fix(&self, at: RunId) -> Option<String> {
        let (section, lesson_state) = (self.runs[at].section, self.runs[at].lesson_state()?);
        let is_told = !lesson_state.lesson().is_own() && lesson_state.review.is_none();
        if section != Section::Learn || !is_told || lesson_state.side() != Side::Cure {
            return None;
        }
        Some(
            self.progress
                .fixes
                .get(&Subject::new(section, lesson_state.lesson()))?
                .working()?
                .name
                .clone(),
        )
    }

    /// Stages the chosen fix in the lesson's run `at`. Returns the replaced run if the learner had changed it.
    fn stage_attempt(&mut self, at: RunId) -> Option<Timeline> {
        let working = self.working_fix(at);
        let (section, fixes) = (self.runs[at].section, &mut self.progress.fixes);
        self.page.runs[at].teach(|lesson_state| {
            lesson_state.working_fix = working;
            fixes.open(section, lesson_state).stage(lesson_state)
        })?
    }

    /// Stages the chosen fix of `subject` again, even if that lesson is not shown.
    fn reload_fix_run(&mut self, subject: &Subject) {
        let is_it = |run: &Run| {
            self.progress.attempts_in(run).is_some_and(|attempts| attempts.subject == *subject)
        };
        let changed = self.runs.find(is_it).and_then(|at| self.stage_attempt(at));
        self.runs.keep(changed, None);
    }

    /// Brings back the run of a fix after a reload. `saved` has its playhead, and the learner's changes.
    pub(crate) fn restore_attempt(&mut self, at: RunId, saved: Option<Timeline>) {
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
        self.runs.keep(displaced.flatten(), None);
    }

    /// Finds the lesson whose Fix it waits for the text of an editor.
    pub(crate) fn lesson_edited_in(&self, editor: Editor) -> Option<RunId> {
        self.runs.find(|run| {
            self.progress.attempts_in(run).is_some_and(|attempts| attempts.draft_in == Some(editor))
        })
    }
}
