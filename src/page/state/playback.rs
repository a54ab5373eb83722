//! Playback: stepping, playing and jumping within a run.

use super::{Notice, State};
use crate::engine::{PlayError, Timeline};
use crate::page::pace::{self, SHORTEST_MS};
use crate::page::run;

/// The way to a lesson's next part lasts this long at most, however many steps it has.
const TO_NEXT_PART_MS: u32 = 2_000;

impl State {
    /// Milliseconds until the next step of playback: the time that the stage takes to show the last one.
    pub fn pause_ms(&self) -> u32 {
        let run = self.run();
        let pause = self.speed.pause_ms(run::last_wait(&run.look()));
        match run.lecture().filter(|_| self.rushes()) {
            _ if !self.stepped => pause.min(SHORTEST_MS),
            Some(lecture) => pause.min(SHORTEST_MS.max(TO_NEXT_PART_MS / lecture.steps() as u32)),
            None if self.playing => self.speed.watching_ms(&run.look()),
            None if run.look().is_at_news() => pause,
            None => pause * 2 / 3,
        }
    }

    /// Tells whether a lesson's way is played in a fixed time. An attack has no text, so it is watched step by step.
    fn rushes(&self) -> bool {
        self.to_beat && !self.watches_attack()
    }

    /// Moves within the run and stops playing.
    pub(super) fn travel(&mut self, change: impl FnOnce(&mut Timeline)) {
        self.playing = false;
        self.change(change);
    }

    pub(super) fn step(&mut self) {
        self.playing = false;
        if let Err(ended) = self.change(run::step) {
            self.notice = Some(Notice::Ended(ended));
        }
    }

    pub(super) fn go_to_end(&mut self) {
        self.playing = false;
        if !self.change(run::to_break_or_end) {
            self.notice = Some(Notice::Unending);
        }
        self.tell_if_it_goes_round();
    }

    fn tell_if_it_goes_round(&mut self) {
        // The caption explains a blocked run, and a notice would cover it.
        let goes_round = |run: &Timeline| {
            run.world().horizon().is_some() && run.is_quiet() && run.broken().is_empty()
        };
        if goes_round(&self.run().look()) {
            self.notice = Some(Notice::GoesRound);
        }
    }

    pub(super) fn toggle_play(&mut self) {
        self.playing = !self.playing;
        self.to_beat = self.to_beat && self.is_short_of_its_beat();
        let ended = {
            let run = self.run().look();
            run.position() == run.len() && run.is_quiet()
        };
        if self.playing && ended {
            self.change(|run| run.seek(0));
        }
    }

    /// Takes one step of playback, or several: through repeats, or on a long way to a lesson's next part.
    pub(super) fn tick(&mut self) {
        let way = self.run().lecture().filter(|_| self.rushes()).map(|lecture| lecture.steps());
        let Some(way) = way else { return self.hurry() };
        for _ in 0..way.div_ceil((TO_NEXT_PART_MS / SHORTEST_MS) as usize) {
            self.play_on();
        }
    }

    fn hurry(&mut self) {
        let stride = pace::stride(&self.run().look());
        for _ in 0..stride {
            self.play_on();
            let run = self.run().look();
            let (repeats, is_alone) =
                (run.index().repeats(run.position()), run.is_undisturbed_from_here());
            drop(run);
            if repeats == 0 {
                break;
            }
            if is_alone && repeats.is_multiple_of(run::MOST_STEPS_AT_ONCE) {
                (self.playing, self.notice) = (false, Some(Notice::Unending));
            }
        }
    }

    /// Advances playback, and stops it when a law breaks.
    fn play_on(&mut self) {
        if !self.playing {
            return;
        }
        if self.to_beat {
            self.approach();
            return;
        }
        match self.change(run::step) {
            Ok(()) => {
                let run = self.run().look();
                let here = run.position();
                let breaks = run.index().breaks().iter().any(|(_, step)| *step as usize == here);
                let over = here == run.len() && run.is_quiet();
                drop(run);
                self.playing = !breaks && !over;
                if over {
                    self.tell_if_it_goes_round();
                }
            }
            Err(PlayError::StandsStill) => self.playing = false,
            Err(ended) => {
                self.playing = false;
                self.notice = Some(Notice::Ended(ended));
            }
        }
    }

    pub(super) fn jump(&mut self, onward: bool) {
        self.playing = false;
        let Some(node) = self.node else {
            self.notice = Some(Notice::SelectFirst);
            return;
        };
        if !self.change(|run| run::jump(run, node, onward)) {
            self.notice = Some(Notice::NothingFurther);
        }
    }
}
