//! The protocol's named phases, above a short run.
//!
//! A phase begins at the step that sends its first request. It ends with the last reply, or where the next phase begins.
//! In a run without faults the phases take the place of the key moments. Otherwise they stand below those.

use faultline_engine::words::Text;

use super::labels::{Face, Label, Rect, width};
use super::space::Space;
use super::{Plan, badges};
use crate::key_moments::KeyKind;

/// The least height of the first lane at which a name fits above its line and bars.
const HEADROOM: f64 = 36.0;
/// The most messages of a run that shows its phases.
const MOST_MESSAGES: usize = 40;

#[derive(Clone, Debug, PartialEq)]
pub struct Phase {
    /// The x coordinates of the phase's start and end.
    pub from: f64,
    pub to: f64,
    pub label: Label,
}

/// A phase's name, and its first and last step.
type PhaseSteps = (Text, usize, usize);

/// Lists the phases that have begun by the last drawn step. A long run has none.
pub(super) fn begun(plan: &Plan<'_>) -> Vec<PhaseSteps> {
    let mut phases: Vec<PhaseSteps> = Vec::new();
    if plan.track.messages > MOST_MESSAGES || plan.is_bare || plan.frame.is_strip {
        return phases;
    }
    for (_, step) in plan.track.steps() {
        let record = plan.record(step);
        let Some(name) = record.and_then(|record| record.sent.iter().find_map(|sent| sent.phase))
        else {
            continue;
        };
        let end = last_arrival(plan, step, 2).min(plan.position);
        match phases.last_mut() {
            Some((known, _, last)) if *known == name => *last = end.max(*last),
            Some((.., last)) => {
                *last = step.min(*last);
                phases.push((name, step, end));
            }
            None => phases.push((name, step, end)),
        }
    }
    phases
}

/// Finds the last step at which a message arrives that follows from `step` within `hops` messages.
fn last_arrival(plan: &Plan<'_>, step: usize, hops: u8) -> usize {
    let sent = &plan.index.messages()[plan.index.sent_between(step, step)];
    let ends = sent.iter().filter(|_| hops > 0).map(|line| match line.ended {
        Some((end, _)) => last_arrival(plan, end as usize, hops - 1),
        None => plan.position,
    });
    ends.max().unwrap_or(step)
}

/// Tells whether the phases tell the whole story, so that the key moments need no numbers.
pub(super) fn suffice(plan: &Plan<'_>, phases: &[PhaseSteps]) -> bool {
    let is_trouble =
        |kind| matches!(kind, KeyKind::Damage | KeyKind::Fault | KeyKind::Expiry | KeyKind::Repair);
    !phases.is_empty()
        && plan.numbered.is_none()
        && !plan.key_moments.iter().any(|moment| is_trouble(moment.kind))
}

/// Centres each phase's name over its steps. A phase whose name has no room is left out.
pub(super) fn label(space: &mut Space<'_>, phases: &[PhaseSteps]) -> Vec<Phase> {
    let plan = space.plan;
    let row = usize::from(!suffice(plan, phases));
    let headroom = plan.frame.lanes().next().map_or(0.0, |node| plan.frame.height_of(node));
    let span = |&(_, first, last): &PhaseSteps| {
        (plan.track.x(first).max(plan.left()), plan.track.x(last).min(plan.right()))
    };
    let wide = |text: &str| width(text, Face::Sans) + 8.0;
    let has_room =
        |phase: &PhaseSteps| wide(phase.0.say(plan.lang)) <= span(phase).1 - span(phase).0 + 16.0;
    // A phase that is still under way will grow, so it does not shorten the names of the others.
    let are_whole = phases
        .iter()
        .all(|phase| has_room(phase) || phase.2 == plan.position && !plan.frame.is_narrow());
    // Among the titles of key moments, half a name would not be recognised as a phase.
    if row > 0 && (headroom < HEADROOM || !are_whole) {
        return Vec::new();
    }
    let place = |phase: &PhaseSteps| {
        let ((from, to), whole) = (span(phase), phase.0.say(plan.lang));
        let text = if are_whole { whole } else { whole.rsplit([':', '：']).next()?.trim_start() };
        let centred = Rect::around((from.midpoint(to), badges::ROWS[row]), wide(text), 14.0);
        let rooms =
            [centred, Rect { x: from + 2.0, ..centred }, Rect { x: from + 12.0, ..centred }];
        let room = rooms.into_iter().find(|room| {
            let is_inside = room.x >= plan.left() && room.x + room.w <= plan.right();
            let is_free = space.texts.is_free(room) && space.shapes.is_free(room);
            room.w <= to - from + 24.0 && is_inside && is_free
        })?;
        Some(Phase { from, to, label: space.texts.write(text, room) })
    };
    phases.iter().filter_map(place).collect()
}
