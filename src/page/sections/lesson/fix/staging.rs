//! Chooses the run on the stage: the learner's attack, the lesson's run or the search's.

use faultline_engine::fix::{Grade, same_run_up_to};
use faultline_engine::script::Fix;
use faultline_engine::{RunFault, Script, Timeline};
use faultline_lessons::{LessonState, Side};

use super::attempts::{Attempt, Attempts};

/// The result of the learner's attack under a fix.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum AttackResult {
    Stopped,
    /// The attack does damage. `is_like_lesson` means that it has the lesson's settings and kinds
    /// of faults, so the script's explanation applies.
    Harms {
        is_like_lesson: bool,
    },
    /// The attack's fault has no target under the fix.
    Misses,
}

impl Attempts {
    /// Returns the fix that the lesson continues with: the chosen fix if it works, or else the latest fix that works.
    pub(super) fn working(&self) -> Option<&Attempt> {
        let mut picks = self.on_stage().into_iter().chain(self.tried.iter().rev());
        picks.find(|pick| pick.works() && !self.retired.contains(&pick.name))
    }

    /// Stages the run of the lesson's working fix, or else of the chosen fix. Returns the replaced
    /// run if the learner had changed it.
    #[inline(never)]
    pub(super) fn stage(&mut self, lesson_state: &mut LessonState) -> Option<Timeline> {
        let working = lesson_state.working_fix.as_ref().and_then(|name| self.named(name));
        let attempt = working.or(self.on_stage());
        let (result, own) = match attempt {
            Some(attempt) => attempt.under_own_attack(lesson_state),
            None => (None, lesson_state.own_attack().cloned()),
        };
        let is_watched = working.is_none() && self.watched.is_some();
        lesson_state.replays_attack = own.is_some()
            && !is_watched
            && (!attempt.is_some_and(Attempt::works) || result == Some(AttackResult::Stopped));
        let run = if lesson_state.replays_attack {
            own
        } else if is_watched {
            self.watched_run().and_then(|text| Some(Script::parse(text).ok()?.play().timeline))
        } else {
            attempt.and_then(|attempt| attempt.under_lessons_faults(lesson_state))
        };
        self.own_attack = result;
        lesson_state.try_out(run)
    }

    /// Returns whether the chosen fix works but the learner's attack still does damage, because its
    /// fault is outside the search's bounds.
    pub(super) fn is_attack_out_of_bounds(&self) -> bool {
        matches!(self.own_attack, Some(AttackResult::Harms { .. }))
            && self.on_stage().is_some_and(Attempt::works)
    }

    /// Returns the round whose breaking run should play after `first`, the chosen fix's first run.
    pub(super) fn attack_to_come(&self, first: &Timeline) -> Option<usize> {
        let rounds = &self.on_stage()?.rounds;
        let last = rounds.last()?.as_ref()?;
        let tells_another_story = matches!(
            self.own_attack,
            Some(AttackResult::Stopped | AttackResult::Harms { is_like_lesson: false })
        );
        let is_needed =
            last.grade.needs_attack(first) || last.grade == Grade::Fails && tells_another_story;
        let round = rounds.len() - 1;
        (last.run.is_some() && is_needed && self.watched != Some(round)).then_some(round)
    }
}

impl Attempt {
    /// Plays the learner's attack, if they have one, up to its damage or else to its end.
    fn under_own_attack(
        &self,
        lesson_state: &LessonState,
    ) -> (Option<AttackResult>, Option<Timeline>) {
        let Some((win, fix_it)) = lesson_state.own_attack().zip(lesson_state.fix_it()) else {
            return (None, None);
        };
        let restart = lesson_state.offered_fix(&self.name).and_then(Fix::restart);
        let setup = self.applied_to(win.setup(), lesson_state);
        let Some(mut run) = setup.and_then(|setup| lesson_state.own_attack_under(setup, restart))
        else {
            return (Some(AttackResult::Misses), None);
        };
        let of_goal = run.broken().into_iter().find(|(law, _)| *law == fix_it.goal.law);
        let damage =
            of_goal.map(|(law, step)| (law, step as usize)).or(run.first_damage(run.len()));
        let Some((_, step)) = damage else { return (Some(AttackResult::Stopped), Some(run)) };
        run.seek(step);
        let told = lesson_state.rehearsed(Side::Mistake);
        let is_like_lesson = told.setup() == win.setup() && RunFault::missing(told, win).is_empty();
        (Some(AttackResult::Harms { is_like_lesson }), Some(run))
    }

    /// Plays the lesson's faults, up to their damage or else to the end.
    fn under_lessons_faults(&self, lesson_state: &LessonState) -> Option<Timeline> {
        let (lesson, fix_it) = (&lesson_state.lesson().script, lesson_state.fix_it()?);
        let terms = lesson_state.offered_fix(&self.name).map(|fix| fix.terms(lesson, fix_it).0);
        Some(same_run_up_to(
            fix_it.goal.law,
            terms.as_ref().unwrap_or(lesson),
            &self.setup(lesson_state)?,
        ))
    }
}
