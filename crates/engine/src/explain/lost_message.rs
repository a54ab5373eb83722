//! What happens if one message is lost: the run from that moment on, played with the message and without it.
//!
//! The run without it is the one that the user gets by losing the message. So it has the script's later faults, but
//! not those that were made by hand.

use faultline_arenas::simulation::Sent;
use faultline_arenas::wording::{Phrase, is_choice};
use faultline_kernel::{Action, Fate, InFlight, Span};

use super::weak_spots::{Baseline, PlayOut, Reduction, SpotFault, SpotOutcome};
use crate::{By, Instruction, MessageLine, Timeline};

/// The steps that each of the two runs is played for. They are few, because a menu waits for the result.
const MOST_STEPS: usize = 400;

/// A run in which a message is lost, beside the run in which it is not.
pub struct LostMessage {
    pub(crate) lost: Timeline,
    pub(crate) delivered: Baseline,
    pub(crate) reaction: Option<Reaction>,
    /// A message with the same label that reaches the same receiver from another node.
    pub(crate) substitute: Option<MessageLine>,
    /// Whether the user's run has later manual steps, which both runs lack.
    pub(crate) lacks_later_steps: bool,
}

/// The first time-out that a loss causes.
pub(crate) struct Reaction {
    pub(crate) step: usize,
    /// The time since the message was sent.
    pub(crate) wait: Span,
    /// The label of the message or of its request, if the step sends that again.
    pub(crate) repeated: Option<Phrase>,
}

impl LostMessage {
    /// Loses the message that is at `at` after `step`. Returns `None` if there is none.
    #[inline(never)]
    pub fn replay(run: &Timeline, step: usize, at: InFlight) -> Option<LostMessage> {
        let message = *run.index().messages().get(run.under_way(step).number(at)? as usize)?;
        let (mut delivered, mut lost) = (run.until(step), run.until(step));
        lost.give(Span::ZERO, &Instruction::Do(Action::Drop(at)), None).ok()?;
        for replay in [&mut delivered, &mut lost] {
            PlayOut::begin(replay, MOST_STEPS).go_on(replay, MOST_STEPS);
        }
        let mut later = run.branch().log()[step..].iter();
        Some(LostMessage {
            reaction: reaction(&lost, &delivered, step, message),
            substitute: substitute(&lost, message),
            lacks_later_steps: later.any(|entry| {
                matches!(entry.by, By::Hand { .. }) && entry.step.action != Action::Elapse
            }),
            delivered: Baseline::new(delivered, Reduction::Nothing),
            lost,
        })
    }

    /// Tells whether the run without the message was played far enough to have a result.
    pub(crate) fn has_result(&self) -> bool {
        self.delivered.judge(SpotFault::LostMessage, &self.lost).0 != SpotOutcome::NotJudged
    }
}

/// Finds the substitute for `message` that is sent closest to it.
fn substitute(lost: &Timeline, message: MessageLine) -> Option<MessageLine> {
    /// The most steps between two answers to one broadcast.
    const NEAR: u32 = 12;
    let label = |line: MessageLine| Some(lost.sent(line)?.short);
    let (own, distance) = (label(message)?, |line: &MessageLine| line.sent.abs_diff(message.sent));
    let others = lost.index().messages().iter().copied().filter(|other| {
        (other.to == message.to && other.from != message.from && distance(other) <= NEAR)
            && matches!(other.ended, Some((_, Fate::Handled)))
            && label(*other).as_ref() == Some(&own)
    });
    others.min_by_key(distance)
}

/// Lists the steps after `step` in which a timer fires.
fn firings(run: &Timeline, step: usize) -> impl Iterator<Item = usize> {
    let later = (step + 1..).zip(&run.branch().log()[step..]);
    later
        .filter(|(_, entry)| matches!(entry.step.action, Action::Fire { .. }))
        .map(|(step, _)| step)
}

fn are_alike(one: &Sent, other: &Sent) -> bool {
    (one.at.from, one.at.to, &one.short) == (other.at.from, other.at.to, &other.short)
}

/// Finds the first timer after `step` that repeats `message` or its request, or that acts only in the run `lost`.
fn reaction(
    lost: &Timeline,
    delivered: &Timeline,
    step: usize,
    message: MessageLine,
) -> Option<Reaction> {
    let timer = |run: &Timeline, step| {
        let record = run.record(step)?;
        Some((record.node, record.fired.as_ref()?.name.clone()))
    };
    let usual = Vec::from_iter(firings(delivered, step).filter_map(|step| timer(delivered, step)));
    let earlier = [lost.sent(message), lost.answered_by(message)];
    firings(lost, step).find_map(|step| {
        let (record, timer) = (lost.record(step)?, timer(lost, step)?);
        let is_unusual = !usual.contains(&timer) && !is_choice(&timer.1);
        let repeats = |sent: &&Sent| earlier.iter().flatten().any(|first| are_alike(first, sent));
        let repeated = record.sent.iter().find(repeats).map(|sent| sent.short.clone());
        let acts = !record.sent.is_empty() || !record.events.is_empty();
        let wait = lost.index().time(step).minus(lost.index().time(message.sent as usize));
        (repeated.is_some() || is_unusual && acts).then_some(Reaction { step, wait, repeated })
    })
}
