//! Finds the moment in a new run that corresponds to a step of an old run, by time or by what had just happened.
//!
//! A fault's cue is the message that it hit, or the event before it. Time alone is not enough: if acquiring a lock now
//! takes one more round trip, a pause would come too early, and the new setup would wrongly look like a cure.

use faultline_kernel::{InFlight, NodeId, Span};

use super::renumber::Renumbering;
use crate::run::instruction::{Anchor, Instruction};
use crate::run::timeline::Timeline;

/// The number of earlier events that are tried as a cue, the latest first.
const MOST_EVENTS: usize = 3;
/// The number of extra steps, compared with the old run, to wait for a cue before giving up.
const PATIENCE: usize = 200;

/// A manual step of the old run. Its `number` may be one past the run's last step.
pub(super) struct Step<'a> {
    pub(super) old: &'a Timeline,
    pub(super) number: usize,
    pub(super) wait: Span,
}

enum Cue {
    Event(Anchor),
    /// The sending of a link's `nth` message, from 0.
    Message {
        from: NodeId,
        to: NodeId,
        nth: usize,
    },
}

impl Cue {
    /// Returns the step of `run` at which the cue occurred, and the message's index if the cue is a message.
    fn find(&self, run: &Timeline) -> Option<(usize, Option<usize>)> {
        match *self {
            Cue::Event(anchor) => {
                let mut same = run.index().events().iter().filter(|(_, event)| anchor.is(event));
                Some((same.nth(anchor.nth as usize - 1)?.0 as usize, None))
            }
            Cue::Message { from, to, nth } => {
                let all = run.index().messages().iter().enumerate();
                let (number, line) =
                    all.filter(|(_, it)| (it.from, it.to) == (from, to)).nth(nth)?;
                Some((line.sent as usize, Some(number)))
            }
        }
    }
}

impl Step<'_> {
    /// Plays `new` up to this step's moment, given that `step` of the old run corresponds to `time` in `new`. Returns
    /// the time that is left to wait.
    pub(super) fn wait_for(&self, new: &mut Timeline, (step, time): (usize, Span)) -> Span {
        let index = self.old.index();
        let own = index.time(self.number - 1) + self.wait;
        let ties = (step + 1..self.number).rev().take_while(|it| index.time(*it) == own).count();
        let moment = time + own.minus(index.time(step));
        play_up_to(new, moment, ties as u32);
        moment.minus(new.now())
    }

    /// Plays `new` up to this step's moment, using a cue: the instruction's message, or an event after the old step
    /// `since`. Returns the time that is left to wait and the message's position, or `None` if no cue occurs.
    pub(super) fn find_cue(
        &self,
        new: &mut Timeline,
        since: usize,
        instruction: &Instruction,
        numbers: &Renumbering,
    ) -> Option<(Span, Option<InFlight>)> {
        let most = new.len() + self.number.saturating_sub(since) + PATIENCE;
        let mut cues =
            self.message(instruction, numbers).into_iter().chain(self.events(since, numbers));
        let (steps, wait, message) = cues.find_map(|(step, cue)| {
            let mut scout = new.clone();
            let (came, message) = loop {
                match cue.find(&scout) {
                    Some(found) => break found,
                    None if scout.len() < most && scout.step().is_ok() => {}
                    None => return None,
                }
            };
            let time = scout.index().time(came);
            let wait = self.wait_for(&mut scout, (step, time));
            // The message may arrive sooner in the new run. Then stop just before it arrives.
            match message.and_then(|number| scout.index().messages()[number].ended) {
                Some((ended, _)) => {
                    Some(((ended as usize).checked_sub(new.len() + 1)?, Span::ZERO, message))
                }
                None => Some((scout.len() - new.len(), wait, message)),
            }
        })?;
        (0..steps).try_for_each(|_| new.step()).ok()?;
        let is_it =
            |at: &InFlight| new.index().under_way().number(*at).map(|it| it as usize) == message;
        let place =
            message.and_then(|_| new.world().flights().into_iter().map(|it| it.at).find(is_it));
        Some((wait, place))
    }

    fn message(&self, instruction: &Instruction, numbers: &Renumbering) -> Option<(usize, Cue)> {
        let at = instruction.message()?;
        let number = self.old.under_way(self.number - 1).number(at)? as usize;
        let all = self.old.index().messages();
        let nth = all[..number].iter().filter(|it| (it.from, it.to) == (at.from, at.to)).count();
        let cue = Cue::Message { from: numbers.node(at.from)?, to: numbers.node(at.to)?, nth };
        Some((all[number].sent as usize, cue))
    }

    fn events(&self, since: usize, numbers: &Renumbering) -> Vec<(usize, Cue)> {
        let events = self.old.index().events_between(1, self.number - 1);
        let latest = events.iter().enumerate().rev().take_while(|(_, it)| it.0 as usize > since);
        let cues = latest.filter_map(|(at, (step, event))| {
            let same = events[..=at]
                .iter()
                .filter(|(_, it)| (it.node, it.verb) == (event.node, event.verb));
            let anchor = Anchor {
                node: numbers.node(event.node)?,
                verb: event.verb.name,
                nth: same.count() as u32,
            };
            Some((*step as usize, Cue::Event(anchor)))
        });
        cues.take(MOST_EVENTS).collect()
    }
}

/// Plays up to `moment`, with at most `ties` steps at that very moment.
pub(super) fn play_up_to(run: &mut Timeline, moment: Span, mut ties: u32) {
    while let Some(next) = run.next_in().map(|wait| run.now() + wait) {
        if next > moment || (next == moment && ties == 0) {
            return;
        }
        if next == moment {
            ties -= 1;
        }
        if run.step().is_err() {
            return;
        }
    }
}
