//! What the run says about a part: its picture, its step and its question.

use std::ops::RangeInclusive;

use faultline_engine::script::Show;
use faultline_engine::words::Lang;
use faultline_engine::words::narrate::shown_names;

use super::EditedLesson;
use crate::{Asked, LessonState, Revealed};

#[derive(Clone, Debug, PartialEq)]
pub struct PartFacts {
    /// The picture that the part names, or else the one that it gets by default.
    pub show: Show,
    /// At the end of a cure: whether the projector compares the two runs, as it does unless the part names a picture.
    pub compares: Option<bool>,
    pub step: usize,
    /// The steps that the part can move to without passing its neighbours.
    pub steps: RangeInclusive<usize>,
    /// Whether a law is broken at the step, so that Why? has something to explain.
    pub has_damage: bool,
    /// The machines, each with its name in scripts and its name on the screen.
    pub machines: Vec<(String, String)>,
    pub asked: Option<Asked>,
    /// The indices of the right choices.
    pub right: Vec<usize>,
    /// The answer to the question before, which the part shows.
    pub answer: Option<Revealed>,
}

impl EditedLesson {
    /// Plays the lesson up to a part. Returns `None` if there is no such part, or a run needs an interpreter that has
    /// not loaded.
    pub fn facts(&self, part: usize, lang: Lang) -> Option<PartFacts> {
        self.parts().get(part)?;
        let mut played = self.played().ok()?;
        played.turn_to(part + 1);
        played.arrive();
        let run = played.timeline();
        let machine_names = run.world().names().into_iter().zip(shown_names(lang, run.world()));
        Some(PartFacts {
            show: played.show(),
            compares: played.is_cured_at_end().then(|| !played.has_chosen_picture()),
            step: played.pages[part].step,
            steps: played.steps_open_to(part),
            has_damage: run.headline_law().is_some(),
            machines: machine_names.collect(),
            asked: played.asked(part, lang),
            right: played.right_choices(part),
            answer: played.answer(lang),
        })
    }
}

impl LessonState {
    pub(super) fn steps_open_to(&self, page: usize) -> RangeInclusive<usize> {
        let run = self.pages[page].run;
        let step_of = |page: Option<usize>| {
            self.pages.get(page?).filter(|other| other.run == run).map(|other| other.step)
        };
        let end = self.rehearsals[run].timeline().len();
        step_of(page.checked_sub(1)).unwrap_or(0)..=step_of(Some(page + 1)).unwrap_or(end)
    }
}
