//! A fault that a visitor makes in a film. It takes the place of the film's own, in free play, at a moment when it hurts.

use faultline_arenas::wording::Phrase;
use faultline_engine::explain::weak_spots::{MOST_PLAYED, SpotOutcome};
use faultline_engine::words::{Lang, Text};
use faultline_engine::{Instruction, RunFault, Timeline};
use faultline_kernel::{Action, InFlight, Span};

use super::Player;
use super::cx::{Effect, PageCx};
use super::drag::late_fault::MovedFault;
use super::free_play::moves::{FreePlayMessage, seek_result};
use super::free_play::{begun_again, last_decisive_step};
use super::run::Run;
use crate::base::choices::DisplayMode;
use crate::base::section::Section;

const HURTS: Text = Text::new(
    "This run has only your fault, at a moment when it does harm.",
    "这次运行里只有你的故障，它被放在了会造成损害的时刻。",
);
const HARMLESS: Text = Text::new(
    "This run has only your fault. Whichever step it follows, the protocol copes with it.",
    "这次运行里只有你的故障。不论放在哪一步之后，协议都应付得了。",
);
const IDLE: Text = Text::new(
    "This run has only your fault. It does no harm, because that machine gets no work until another one fails.",
    "这次运行里只有你的故障。别的机器不出事，这台机器就没有活干，所以没有造成损害。",
);
const HARM_ANYWAY: Text = Text::new(
    "This damage needs no fault: it happens without yours, too. Yours adds none, whichever step it follows.",
    "这个损害不需要故障：没有你的故障，它照样发生。你的故障放在哪一步都不会雪上加霜。",
);
const NO_SUCH_MESSAGE: Text = Text::new(
    "Only the demo’s fault leads to that message, so your fault was added to it.",
    "只有演示里的故障才会引出这条消息，所以你的故障叠加在它之上。",
);
/// The most steps that a run is played after the fault.
const MOST_STEPS: usize = 400;

/// A fault without its moment.
struct LooseFault<'a> {
    instructions: &'a [Instruction],
    lasts: Option<Span>,
    /// The message that it hits, and its label.
    message: Option<(InFlight, Phrase)>,
}

/// A finished run with the fault, the step that made the fault, and the run's harm.
type Struck = (Timeline, usize, Option<SpotOutcome>);

impl LooseFault<'_> {
    /// Lists the ways to make the fault at the current step of `run`.
    fn ways(&self, run: &Timeline) -> Vec<Vec<Instruction>> {
        let at_once = vec![self.instructions.to_vec()];
        match (self.instructions, &self.message) {
            ([Instruction::Do(action)], Some((wire, label))) => {
                let mut flights = run.world().flights();
                flights.retain(|flight| {
                    (flight.at.from, flight.at.to) == (wire.from, wire.to) && flight.short == *label
                });
                let hit = |at| match *action {
                    Action::Delay(_, by) => Action::Delay(at, by),
                    Action::Duplicate(_) => Action::Duplicate(at),
                    _ => Action::Drop(at),
                };
                flights.iter().map(|flight| vec![Instruction::Do(hit(flight.at))]).collect()
            }
            ([Instruction::Do(Action::Crash { node, .. })], _) => {
                let next = run.position() + 1;
                let acts = next <= run.len() && run.index().node(next) == Some(*node);
                let points = if acts { run.crash_points(next) } else { Vec::new() };
                let within =
                    |sends| vec![Instruction::Do(Action::CrashSending { node: *node, sends })];
                at_once.into_iter().chain(points.into_iter().map(within)).collect()
            }
            _ => at_once,
        }
    }

    /// Makes the fault after `step` of `run`, and plays on to the end.
    fn strike(&self, run: &Timeline, step: usize, way: &[Instruction]) -> Option<Struck> {
        let mut struck = run.until(step);
        way.iter().try_for_each(|made| struck.give(Span::ZERO, made, self.lasts)).ok()?;
        let made = struck.position();
        struck.play_out_within(MOST_STEPS);
        let harm = SpotOutcome::harm_of(&struck).map(|(harm, _)| harm);
        Some((struck, made, harm))
    }

    /// Tries the fault after each step of a finished run. Chooses the middle one of the gravest results, as the first is
    /// often too early to show anything.
    fn worst_in(&self, healthy: &Timeline) -> Option<Struck> {
        let (mut scout, mut all) = (healthy.clone(), Vec::new());
        for step in 1..=last_decisive_step(healthy) {
            scout.seek(step);
            let is_plain = |way: &[Instruction]| self.message.is_some() || way == self.instructions;
            let strike =
                |way: Vec<Instruction>| Some((self.strike(healthy, step, &way)?, is_plain(&way)));
            all.extend(self.ways(&scout).into_iter().filter_map(strike));
        }
        let rank = |((.., harm), is_plain): &(Struck, bool)| (*harm, *is_plain);
        let worst = all.iter().map(rank).max()?;
        all.retain(|tried| rank(tried) == worst);
        Some(all.swap_remove(all.len() / 2).0)
    }
}

fn hits_idle_machine(struck: &Timeline, healthy: &Timeline) -> bool {
    RunFault::all(struck).iter().all(|fault| !healthy.index().takes_part(fault.victim))
}

impl Player {
    /// Opens the shown film's run in the Playground, with this fault as its only one. Undo leaves a healthy run. Returns
    /// `None` outside a film, and for a repair or a fault that is impossible.
    #[inline(never)]
    pub(super) fn make_first_fault(
        &mut self,
        cx: &mut PageCx,
        instructions: &[Instruction],
        lasts: Option<Span>,
    ) -> Option<()> {
        let first = instructions.first().filter(|first| !first.is_harmless())?;
        if self.film(cx).is_none() || cx.window.mode != DisplayMode::Whole {
            return None;
        }
        let (film, guide) = (self.run(cx).look().clone(), self.run(cx).inherited_guide());
        let hit =
            film.world().flights().into_iter().find(|flight| Some(flight.at) == first.message());
        let fault = LooseFault {
            instructions,
            lasts,
            message: hit.map(|flight| (flight.at, flight.short)),
        };
        let mut healthy = begun_again(&film);
        healthy.play_out_within(MOST_PLAYED);
        let usual = SpotOutcome::harm_of(&healthy).map(|(harm, _)| harm);
        let ((mut struck, made, _), note) = match fault.worst_in(&healthy) {
            Some(worst) if worst.2 > usual => (worst, HURTS),
            Some(worst) if usual.is_some() => (worst, HARM_ANYWAY),
            Some(worst) if hits_idle_machine(&worst.0, &healthy) => (worst, IDLE),
            Some(worst) => (worst, HARMLESS),
            None => (fault.strike(&film, film.position(), instructions)?, NO_SUCH_MESSAGE),
        };
        if cx.window.reduces_motion {
            seek_result(&mut struck);
        } else {
            struck = struck.until(made);
        }
        let note = MovedFault::new(struck.current(), Lang::ALL.map(|lang| note.say(lang).into()));
        let mut run = Run::new(healthy).revised(struck);
        (run.guide, run.moved_fault) = (guide, Some(note));
        self.close_menu();
        cx.queue(Effect::Enter(Section::Playground));
        cx.queue(FreePlayMessage::Begin(Box::new(run)));
        cx.queue(Effect::BeginPlaying);
        Some(())
    }
}
