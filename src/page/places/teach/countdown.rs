//! The countdown of an exercise, a break or the work in pairs.

use faultline_lessons::exercise::ExerciseKind;
use faultline_lessons::plan::Slide;
use serde::{Deserialize, Serialize};

use crate::page::state::State;

const MINUTE_MS: u64 = 60_000;
/// The time past a countdown's end after which returning to its slide restarts it.
const STALE_MS: u64 = 10 * MINUTE_MS;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Countdown {
    /// The slide's id, so that returning from another slide does not restart the countdown.
    slide: String,
    /// The end, in milliseconds on the browser's clock.
    pub(super) ends_ms: u64,
}

/// Identifies a slide, whatever its title says. Saved sessions hold these ids, so they must not change.
fn slide_id(slide: Slide) -> &'static str {
    match slide {
        Slide::Exercise(exercise) => match exercise.kind {
            ExerciseKind::Break => "Exercise: break it",
            ExerciseKind::Fix => "Exercise: fix it",
        },
        Slide::Break => "Break",
        Slide::Lunch => "Lunch",
        Slide::OwnSystem => "Your own system",
        Slide::Tomorrow => "One task each for tomorrow",
        Slide::Results => "Results of the class",
    }
}

impl State {
    /// Returns the name and the minutes of the slide, if it counts down.
    fn timed_slide(&self) -> Option<(String, usize)> {
        let slide = self.slide().filter(|slide| slide.counts_down())?;
        let name = format!("{} {} {}", self.teach.exercises.round, self.route(), slide_id(slide));
        Some((name, self.course().slide_minutes(slide)))
    }

    pub(super) fn countdown(&self) -> Option<&Countdown> {
        let (slide, _) = self.timed_slide()?;
        self.teach.countdown.as_ref().filter(|countdown| countdown.slide == slide)
    }

    /// Forgets a countdown that has long run out, when the slide changes.
    pub(crate) fn drop_stale_countdown(&mut self) {
        let now_ms = self.playback.now_ms as u64;
        self.teach.countdown.take_if(|countdown| now_ms >= countdown.ends_ms + STALE_MS);
    }

    /// Starts the shown slide's countdown, unless it has already started.
    pub(crate) fn start_countdown(&mut self) {
        let now_ms = self.playback.now_ms as u64;
        if let Some((slide, minutes)) = self.timed_slide()
            && self.countdown().is_none()
        {
            let ends_ms = now_ms + minutes as u64 * MINUTE_MS;
            self.teach.countdown = Some(Countdown { slide, ends_ms });
        }
    }

    /// Lengthens or shortens the countdown by a minute.
    pub(super) fn shift_countdown(&mut self, is_longer: bool) {
        let now_ms = self.playback.now_ms as u64;
        if let Some(Countdown { ends_ms, .. }) = &mut self.teach.countdown {
            *ends_ms = match is_longer {
                true => now_ms.max(*ends_ms) + MINUTE_MS,
                false => ends_ms.saturating_sub(MINUTE_MS).max(now_ms),
            };
        }
    }
}
