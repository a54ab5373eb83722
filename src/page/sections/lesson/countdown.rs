//! The countdown of an exercise, a break or the work in pairs.

use faultline_lessons::exercise::ExerciseKind;
use faultline_lessons::plan::Slide;
use serde::{Deserialize, Serialize};

use super::RunScreen;
use crate::page::sections::SectionCx;

const MINUTE_MS: u64 = 60_000;
/// The time past a countdown's end after which returning to its slide restarts it.
const STALE_MS: u64 = 10 * MINUTE_MS;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Countdown {
    /// The slide's id, so that returning from another slide does not restart the countdown.
    #[serde(rename = "slide")]
    slide: String,
    /// The end, in milliseconds on the browser's clock.
    #[serde(rename = "ends_ms")]
    pub(crate) ends_ms: u64,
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

impl RunScreen {
    /// Returns the name and the minutes of the slide, if it counts down.
    fn timed_slide(&self, cx: &SectionCx) -> Option<(String, usize)> {
        let slide = self.slide(cx).filter(|slide| slide.counts_down())?;
        let name = format!(
            "{} {} {}",
            cx.classroom.exercises.round,
            self.run(cx).route(),
            slide_id(slide)
        );
        Some((name, cx.course().slide_minutes(slide)))
    }

    pub(crate) fn countdown<'a>(&self, cx: &'a SectionCx) -> Option<&'a Countdown> {
        let (slide, _) = self.timed_slide(cx)?;
        cx.classroom.countdown.as_ref().filter(|countdown| countdown.slide == slide)
    }

    /// Starts the shown slide's countdown, unless it has already started.
    pub(crate) fn start_countdown(&mut self, cx: &mut SectionCx) {
        let now_ms = cx.window.now_ms as u64;
        if let Some((slide, minutes)) = self.timed_slide(cx)
            && self.countdown(cx).is_none()
        {
            let ends_ms = now_ms + minutes as u64 * MINUTE_MS;
            cx.classroom.countdown = Some(Countdown { slide, ends_ms });
        }
    }
}

impl SectionCx {
    /// Forgets a countdown that has long run out, when the slide changes.
    pub(crate) fn drop_stale_countdown(&mut self) {
        let now_ms = self.window.now_ms as u64;
        self.classroom.countdown.take_if(|countdown| now_ms >= countdown.ends_ms + STALE_MS);
    }

    /// Lengthens or shortens the countdown by a minute.
    pub(super) fn shift_countdown(&mut self, is_longer: bool) {
        let now_ms = self.window.now_ms as u64;
        if let Some(Countdown { ends_ms, .. }) = &mut self.classroom.countdown {
            *ends_ms = match is_longer {
                true => now_ms.max(*ends_ms) + MINUTE_MS,
                false => ends_ms.saturating_sub(MINUTE_MS).max(now_ms),
            };
        }
    }
}
