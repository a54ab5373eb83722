//! Stepping and playing within an explanation: only the steps that are drawn count.

use super::{OpenWhy, close_why};
use crate::player::cx::PageCx;
use crate::player::{Player, PlayerMessage};

/// The time that playback stays at a step with a sentence, and at a step without a sentence.
const SENTENCE_MS: f64 = 1_800.0;
const STEP_MS: f64 = 450.0;

/// Returns the nearest of the sorted `steps` after `here`, or before `here` if `onward` is false.
fn beside(steps: &[usize], here: usize, onward: bool) -> Option<usize> {
    let mut steps = steps.iter().copied();
    if onward { steps.find(|step| *step > here) } else { steps.rfind(|step| *step < here) }
}

impl OpenWhy {
    fn step_beside(&self, here: usize, onward: bool) -> usize {
        let next = match (self.shows_all, onward) {
            (false, _) => beside(&self.explanation.steps, here.min(self.last_drawn()), onward),
            (true, true) => (here < self.last_step).then_some(here + 1),
            (true, false) => here.checked_sub(1),
        };
        next.unwrap_or(if onward { here } else { 0 })
    }

    fn numbered_steps(&self) -> Vec<usize> {
        self.explanation.sentences.iter().map(|sentence| sentence.step).collect()
    }

    /// Returns the step of the next or the previous sentence.
    fn sentence_beside(&self, here: usize, onward: bool) -> Option<usize> {
        beside(&self.numbered_steps(), here.min(self.last_drawn()), onward)
    }

    /// Returns the time that Play stays at a step.
    #[inline(never)]
    pub(crate) fn ms_at(&self, step: usize) -> f64 {
        if self.numbered_steps().contains(&step) { SENTENCE_MS } else { STEP_MS }
    }
}

/// Performs a playback message within the open explanation. Returns `false` for any other message, or
/// if no explanation is open.
#[inline(never)]
pub(crate) fn step_in_why(player: &mut Player, cx: &mut PageCx, message: &PlayerMessage) -> bool {
    let Some(why) = &player.panel::<OpenWhy>() else { return false };
    let (here, last) = (player.run(cx).look().position(), why.last_drawn());
    let (step, plays) = match message {
        PlayerMessage::Step => (why.step_beside(here, true), false),
        PlayerMessage::Back => (why.step_beside(here, false), false),
        PlayerMessage::ToEnd => (last.max(here), false),
        PlayerMessage::Tick if player.is_playing() => (why.step_beside(here, true), true),
        PlayerMessage::TogglePlay => (if here < last { here } else { 0 }, !player.is_playing()),
        _ => return false,
    };
    player.change(cx, |run| run.seek(step));
    player.set_playing(plays && step < last);
    player.end_animation();
    true
}

/// Goes to the next or the previous sentence. After the last sentence, returns to an open
/// lesson, because a slide clicker has no Escape key.
#[inline(never)]
pub(crate) fn turn_in_why(player: &mut Player, cx: &mut PageCx, onward: bool) {
    let here = player.run(cx).look().position();
    match player.panel::<OpenWhy>().as_ref().and_then(|why| why.sentence_beside(here, onward)) {
        Some(step) => player.seek(cx, step),
        None if onward && player.run(cx).lesson_state().is_some() => close_why(player, cx),
        None => {
            player.update(cx, if onward { PlayerMessage::ToEnd } else { PlayerMessage::ToStart })
        }
    }
}
