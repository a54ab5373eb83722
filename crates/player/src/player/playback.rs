//! Playback: stepping, playing and jumping within a run.

use faultline_engine::{PlayError, Timeline};
use faultline_kernel::Span;
use faultline_lessons::LessonState;

use super::Player;
use super::cx::PageCx;
use super::flow::{Hold, Leg, Pacer, Pacing};
use super::pace::SHORTEST_MS;
use super::panel::Coverage;
use super::run::{self, Opener, Run};
use crate::base::choices::DisplayMode;
use crate::base::notice::Notice;
use crate::base::section::Section;

/// The maximum playback time to a lesson's next part, for any number of steps. Showing a lease
/// expire can take additional time.
const TO_NEXT_PART_MS: f64 = 3_000.0;
/// The maximum playback time per step on the way to a lesson's next part.
const STEP_OF_PART_MS: f64 = 700.0;
/// The playback time of a message's flight in a cluster. `BUSY_FLIGHT_MS` applies while deposits stream in.
const FLIGHT_MS: f64 = 450.0;
const BUSY_FLIGHT_MS: f64 = 280.0;
/// The number of repeated steps after which a cluster fast-forwards to the end of a long fault.
pub(crate) const SEEN_REPEATS: usize = 24;
/// The playback speed while a fault's menu is open.
const SLOWED: f64 = 0.05;
/// The speed of free play while the mouse is near an envelope.
const NEARING: f64 = 0.2;
/// The maximum number of steps that a cluster plays, which is hours at normal speed. A reload has to replay them all.
const MOST_LIVE_STEPS: usize = 50_000;

/// The state of playback between two steps.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct Playback {
    motion: Motion,
    /// Whether playback stops at the end of the lesson's beat.
    stops_at_beat: bool,
    /// Whether the run reached this step by stepping or playing, rather than by a jump.
    has_stepped: bool,
    /// The playing or paused leg, and the version of the run that it was planned for.
    leg: Option<(Leg, Run)>,
    pacer: Pacer,
    hold: Option<Hold>,
    /// Whether Fix it shows a run that the search has found.
    shows_attack: bool,
    /// Whether the user has paused or is single-stepping. Playback then does not resume after a fault.
    pub(super) is_paused: bool,
    /// Whether deposits are submitted automatically.
    pub(super) streams: bool,
}

#[derive(Clone, Copy, Default, PartialEq)]
enum Motion {
    #[default]
    Stopped,
    /// The playhead is being dragged. Only the diagram updates until it rests.
    Scrubbing,
    Playing,
}

impl Player {
    pub fn is_playing(&self) -> bool {
        self.playback.motion == Motion::Playing
    }

    pub fn is_scrubbing(&self) -> bool {
        self.playback.motion == Motion::Scrubbing
    }

    pub(crate) fn has_stepped(&self) -> bool {
        self.playback.has_stepped
    }

    pub(crate) fn stops_at_beat(&self) -> bool {
        self.playback.stops_at_beat
    }

    pub fn streams(&self) -> bool {
        self.playback.streams
    }

    pub fn set_playing(&mut self, plays: bool) {
        if plays && !self.is_playing() {
            self.selection = None;
        }
        self.playback.motion = if plays { Motion::Playing } else { Motion::Stopped };
    }

    pub fn stop(&mut self) {
        self.set_playing(false);
    }

    pub fn pace_as_attack(&mut self, is_attack: bool) {
        self.playback.shows_attack = is_attack;
    }

    pub fn stop_at_beat(&mut self, stops: bool) {
        self.playback.stops_at_beat = stops;
    }

    /// Draws the present step as it is, without the motion that led there.
    pub fn end_animation(&mut self) {
        self.playback.has_stepped = false;
        if self.is_scrubbing() {
            self.stop();
        }
    }

    /// Stops playback. A lesson jumps to the step that it was playing to.
    pub fn stop_playing(&mut self, cx: &mut PageCx) {
        if self.is_under_way(cx) {
            self.run_mut(cx).teach(LessonState::arrive);
        }
        self.stop();
        self.end_animation();
    }

    /// Applies a user's change to the shown run. Playback then no longer stops at the end of the lesson's beat.
    pub fn change<T>(&mut self, cx: &mut PageCx, change: impl FnOnce(&mut Timeline) -> T) -> T {
        self.playback.stops_at_beat = false;
        self.run_mut(cx).change(change)
    }

    pub fn seek(&mut self, cx: &mut PageCx, step: usize) {
        self.end_animation();
        self.travel(cx, |run| run.seek(step));
    }

    pub(super) fn scrub(&mut self, cx: &mut PageCx, step: usize) {
        self.seek(cx, step);
        self.playback.motion = Motion::Scrubbing;
    }

    /// Returns the milliseconds until the next step of playback. While paused, returns the duration
    /// of the last step's animation.
    pub fn pause_ms(&self, cx: &PageCx) -> u32 {
        let run = self.run(cx).look();
        let pause = cx.preferences.speed().pause_ms(run::last_wait(&run));
        match self.leg(cx).and_then(Leg::left_ms) {
            Some(left) => left,
            None if !self.has_stepped() => pause.min(SHORTEST_MS),
            None if run.is_at_news() => pause,
            None => pause * 2 / 3,
        }
    }

    pub fn leg(&self, cx: &PageCx) -> Option<&Leg> {
        self.playback.leg.as_ref().filter(|(_, run)| run == self.run(cx)).map(|(leg, _)| leg)
    }

    /// Returns the number of steps in the leg that is playing, or 0 while paused.
    pub fn steps_under_way(&self, cx: &PageCx) -> usize {
        if self.is_playing() { self.leg(cx).map_or(0, |leg| leg.steps) } else { 0 }
    }

    /// Returns the simulated time between the current step and a fault or request that is made now.
    pub fn wait_for_fault(&self, cx: &PageCx) -> Span {
        match self.leg(cx) {
            Some(leg) if !cx.window.reduces_motion => leg.wait_for_fault(cx.window.now_ms),
            _ => Span::ZERO,
        }
    }

    /// Plans the next leg if the run is playing, and sets the leg's speed. Runs after every message.
    pub fn keep_flowing(&mut self, cx: &mut PageCx) {
        if self.leg(cx).is_none() {
            let (run, pacing, most) =
                (self.run(cx).clone(), self.pacing(cx), self.steps_to_beat(cx));
            let stay_ms = self.panels().find_map(|panel| panel.stay_ms(run.look().position()));
            let leg = self.is_playing().then(|| match stay_ms {
                Some(ms) => Leg::lasting(&run.look(), ms),
                None => self.playback.pacer.leg(&run.look(), pacing, most),
            });
            self.playback.leg = leg.map(|leg| (leg, run));
        }
        let tempo = match self.playback.hold {
            _ if !self.is_playing() || cx.window.is_hidden => 0.0,
            Some(Hold::Stop) => 0.0,
            Some(Hold::Slow) => SLOWED,
            Some(Hold::Near) if self.run(cx).is_free() => NEARING,
            Some(Hold::Near) | None => cx.preferences.speed().factor(),
        };
        if let Some((leg, _)) = &mut self.playback.leg {
            leg.set_tempo(tempo, cx.window.now_ms);
        }
    }

    fn pacing(&self, cx: &PageCx) -> Pacing {
        let part = if self.stops_at_beat() { self.run(cx).lesson_state() } else { None };
        // An attack gets more time, because it is new to the learner and has no text.
        let most = if self.playback.shows_attack && self.run(cx).is_at_fix() {
            2.0 * TO_NEXT_PART_MS
        } else {
            TO_NEXT_PART_MS
        };
        match (self.beat(cx), part.map(|lesson_state| lesson_state.steps())) {
            (Some((_, steps, ms)), _) => Pacing::Timed { steps, ms },
            (_, Some(steps)) => {
                Pacing::Timed { steps, ms: most.min(STEP_OF_PART_MS * steps as f64) }
            }
            _ if !self.run(cx).is_endless() || self.run(cx).waits_for_rule() => Pacing::Watched,
            _ => Pacing::Live(if self.playback.streams { BUSY_FLIGHT_MS } else { FLIGHT_MS }),
        }
    }

    fn steps_to_beat(&self, cx: &PageCx) -> usize {
        match self.run(cx).lesson_state() {
            Some(lesson_state) if self.stops_at_beat() => {
                lesson_state.target().saturating_sub(lesson_state.position())
            }
            _ => usize::MAX,
        }
    }

    /// Returns whether the run plays on automatically after a user's action. In Wallet it does not,
    /// because the learner schedules the steps.
    pub fn is_alive(&self, cx: &PageCx) -> bool {
        (self.run(cx).is_free() || self.film(cx).is_some())
            && !self.run(cx).look().world().interleaves()
    }

    /// Starts playback if the screen that has just opened plays automatically: a film, or free play without a script.
    pub fn begin_playing(&mut self, cx: &mut PageCx) {
        if cx.window.reduces_motion
            || self.cover() >= Coverage::Picture
            || cx.window.mode != DisplayMode::Whole
        {
            return;
        }
        if self.has_film_ended(cx) {
            return self.play_film(cx);
        }
        // A reload may have interrupted the film.
        let is_before_damage = |it: &LessonState| it.is_on_its_way() && it.position() < it.target();
        if self.film(cx).is_some()
            && self.run(cx).lesson_state().is_some_and(|it| is_before_damage(&it))
        {
            self.set_playing(true);
            self.stop_at_beat(true);
        }
        let run = self.run(cx).look();
        let is_played_ahead = self.run(cx).draft.is_some() && run.position() <= 1;
        let goes_on = (run.position() == run.len() || is_played_ahead) && run.broken().is_empty();
        drop(run);
        let is_bare = self.section == Section::Playground && self.run(cx).script().is_none();
        if goes_on && is_bare && self.is_alive(cx) && !self.run(cx).has_ended() {
            self.set_playing(true);
            self.stop_at_beat(false);
            self.playback.is_paused = false;
        }
    }

    /// Resumes playback after a fault or a request, unless the action broke a law.
    pub(crate) fn react(&mut self, cx: &mut PageCx) {
        self.playback.has_stepped = true;
        let is_narrated = self
            .run(cx)
            .lesson_state()
            .is_some_and(|lesson_state| lesson_state.review_task().is_none())
            && !self.run(cx).look().world().interleaves();
        let may = !cx.window.reduces_motion
            && !self.playback.is_paused
            && (is_narrated || self.is_alive(cx));
        self.stop_at_beat(false);
        self.set_playing(may && !self.run(cx).has_just_broken() && !self.run(cx).has_ended());
    }

    /// Returns to the run's last step, and plays on from there.
    pub(crate) fn go_live(&mut self, cx: &mut PageCx) {
        self.change(cx, |run| run.seek(run.len()));
        self.set_playing(!self.run(cx).has_ended());
        self.playback.is_paused = false;
    }

    /// Sets or clears the slowdown. Outside free play, a touch pauses playback instead.
    pub(crate) fn hold(&mut self, cx: &mut PageCx, hold: Option<Hold>) {
        self.playback.hold = hold;
        if !matches!(hold, None | Some(Hold::Near)) && !self.run(cx).is_free() {
            self.stop();
        }
    }

    /// Moves within the run and stops playing.
    pub(crate) fn travel(&mut self, cx: &mut PageCx, change: impl FnOnce(&mut Timeline)) {
        self.stop();
        self.change(cx, change);
    }

    pub(super) fn step(&mut self, cx: &mut PageCx) {
        self.playback.has_stepped = true;
        self.stop();
        self.playback.is_paused = true;
        if let Err(ended) = self.change(cx, run::step) {
            cx.notify(Notice::Ended(ended));
        }
    }

    pub(super) fn step_back(&mut self, cx: &mut PageCx) {
        self.playback.is_paused = true;
        self.travel(cx, run::step_back);
    }

    /// Goes to the next or previous key moment, or to the run's end or start if there is none.
    pub fn go_to_key_moment(&mut self, cx: &mut PageCx, onward: bool) {
        self.playback.is_paused = true;
        self.end_animation();
        self.close_menu();
        let seen = self.run(cx).seen();
        self.travel(cx, |run| run::to_key_moment(run, onward, seen));
    }

    pub(super) fn go_to_end(&mut self, cx: &mut PageCx) {
        self.stop();
        // A suggested run is recorded only up to its last fault, so play on from there.
        if self.run(cx).guide.task.is_some() && self.run(cx).look().index().breaks().is_empty() {
            self.change(cx, |run| run.seek(run.len()));
        }
        let mut has_arrived = self.change(cx, run::to_break_or_end);
        // Another law may break on the way to a review's goal.
        if has_arrived && self.run(cx).review_task().is_some() && !self.run(cx).breaks_review() {
            has_arrived = self.change(cx, run::to_end);
        }
        if !has_arrived {
            cx.notify(Notice::Unending);
        }
        self.warn_if_unending(cx);
    }

    fn warn_if_unending(&mut self, cx: &mut PageCx) {
        // The caption explains a blocked run, and a notice would cover it.
        let goes_round = |run: &Timeline| {
            run.world().horizon().is_some() && run.is_quiet() && run.broken().is_empty()
        };
        if goes_round(&self.run(cx).look()) {
            cx.notify(Notice::GoesRound);
        }
    }

    pub(super) fn toggle_play(&mut self, cx: &mut PageCx) {
        self.playback.is_paused = self.is_playing();
        self.set_playing(!self.is_playing());
        self.stop_at_beat(self.stops_at_beat() && self.run(cx).is_short_of_its_beat());
        if self.is_playing() && self.has_film_ended(cx) {
            self.play_film(cx);
        } else if self.is_playing() && self.run(cx).has_ended() {
            self.change(cx, |run| run.seek(0));
        }
    }

    /// Takes the steps of the leg that has been shown.
    pub(super) fn tick(&mut self, cx: &mut PageCx) {
        self.playback.has_stepped = true;
        let (steps, is_hurried) = self.leg(cx).map_or((1, false), |it| (it.steps, it.is_hurried));
        let last = self.run(cx).look().position() + steps;
        while self.is_playing() {
            self.play_on(cx);
            let run = self.run(cx).look();
            let (step, repeats) = (run.position(), run.index().repeats(run.position()));
            let is_unending = is_hurried
                && repeats > 0
                && repeats.is_multiple_of(run::MOST_STEPS_AT_ONCE)
                && run.is_undisturbed_from_here();
            drop(run);
            if is_unending {
                self.stop();
                cx.notify(Notice::Unending);
            }
            if step >= last || steps == 1 || is_hurried && repeats == 0 {
                break;
            }
        }
        if self.is_playing() && self.playback.streams {
            self.stream(cx);
        }
    }

    /// Advances playback, and stops it when a law breaks, or at the outcome of a table's cell.
    fn play_on(&mut self, cx: &mut PageCx) {
        if self.stops_at_beat() {
            return self.approach(cx);
        }
        let is_too_long =
            self.run(cx).is_endless() && self.run(cx).look().position() >= MOST_LIVE_STEPS;
        match if is_too_long { Err(PlayError::TooLong) } else { self.change(cx, run::step) } {
            Ok(()) => {
                let has_ended = self.run(cx).has_ended();
                let to_outcome = match self.run(cx).opener {
                    Some(Opener::Cell(step)) => step.checked_sub(self.run(cx).look().position()),
                    _ => None,
                };
                let stops =
                    to_outcome.map_or_else(|| self.run(cx).has_just_broken(), |steps| steps == 0);
                self.set_playing(!stops && !has_ended);
                if has_ended {
                    self.warn_if_unending(cx);
                }
            }
            Err(PlayError::StandsStill) => self.stop(),
            Err(ended) => {
                self.stop();
                cx.notify(Notice::Ended(ended));
            }
        }
    }

    pub(super) fn jump(&mut self, cx: &mut PageCx, onward: bool) {
        self.stop();
        let Some(node) = self.node() else {
            cx.notify(Notice::SelectFirst);
            return;
        };
        if !self.change(cx, |run| run::jump(run, node, onward)) {
            cx.notify(Notice::NothingFurther);
        }
    }

    /// Returns whether the current run is playing to the end of the lesson's beat.
    pub fn is_under_way(&self, cx: &PageCx) -> bool {
        self.is_playing() && self.stops_at_beat() && self.run(cx).is_short_of_its_beat()
    }

    /// Takes one step towards the end of the beat.
    pub(crate) fn approach(&mut self, cx: &mut PageCx) {
        let there = self.run_mut(cx).teach(|lesson_state| {
            let stepped = lesson_state.approach();
            !stepped || lesson_state.arrived()
        });
        self.set_playing(there == Some(false));
    }

    /// Closes the learner's own try, if one is shown.
    pub fn end_own_try(&mut self, cx: &mut PageCx) {
        if self.run(cx).lesson_state().is_some_and(|lesson_state| lesson_state.shows_own_try()) {
            self.run_mut(cx).teach(LessonState::end_own_try);
            self.close_menu();
            self.stop();
        }
    }

    /// Moves the shown run to the current screen's step. Plays there if `may_play` and the motion
    /// is visible, and jumps otherwise.
    pub fn play_to_screen(&mut self, cx: &mut PageCx, may_play: bool) {
        let may_play = may_play && !cx.window.reduces_motion;
        let plays = self.run_mut(cx).teach(|lesson_state| {
            let is_hidden = lesson_state.is_cured_at_end()
                || lesson_state.is_at_figure()
                || !lesson_state.maps().is_empty();
            let plays = may_play && !is_hidden && lesson_state.position() < lesson_state.target();
            if !plays {
                lesson_state.arrive();
            }
            plays
        });
        self.close_menu();
        self.stop_at_beat(true);
        self.set_playing(plays == Some(true));
        self.note_turn(cx);
    }

    /// Updates the timeline's zoom after the lesson has moved to another part.
    pub fn note_turn(&mut self, cx: &mut PageCx) {
        self.show_whole_run(
            self.run(cx).calls_timeline()
                || self.shows_whole_run() && !self.run(cx).needs_messages_drawn(),
        );
    }
}
