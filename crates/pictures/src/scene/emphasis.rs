//! Ranks arrows by their effects: pings that change nothing are faded, and answers that cause waste stand out.

use faultline_arenas::waste::Waste;
use faultline_kernel::Fate;

use super::repeats::is_smooth;
use super::{Arrow, Plan, Rank};

/// Adjusts the ranks that arrows inherit from their steps. Arrows of key moments or in focus are left unchanged.
#[inline(never)]
pub(super) fn weigh(plan: &Plan<'_>, arrows: &mut [Arrow]) {
    let waste = plan.timeline.waste(plan.position);
    for arrow in arrows.iter_mut().filter(|arrow| arrow.rank > Rank::InFocus) {
        if waste.as_ref().is_some_and(|waste| leads_to(plan, arrow, waste)) {
            arrow.rank = Rank::Key;
        } else if !plan.track.is_zoomed && is_idle(plan, arrow) {
            (arrow.rank, arrow.is_idle) = (Rank::Background, true);
        }
    }
}

/// Returns whether an answer, such as a cache miss, makes its receiver contact the node where the waste occurs.
fn leads_to(plan: &Plan<'_>, arrow: &Arrow, waste: &Waste) -> bool {
    let next = &plan.index.messages()[plan.index.sent_between(arrow.step, arrow.step)];
    arrow.is_reply
        && arrow.from != waste.node
        && (waste.steps.0..=waste.steps.1).contains(&(arrow.step as u32))
        && next.iter().any(|line| line.to == waste.node)
}

/// Tells whether an arrow belongs to a round of pings and changes nothing: it is answered at once, or again finds nobody.
fn is_idle(plan: &Plan<'_>, arrow: &Arrow) -> bool {
    let index = plan.index;
    let asked = if arrow.is_reply { arrow.sent } else { arrow.step };
    index.sends_heartbeat(arrow.round)
        && match arrow.fate {
            Fate::Handled => {
                is_smooth(index, asked, 1)
                    && !index.makes_news(asked)
                    && !index.is_news(arrow.step)
                    && !arrow.is_late
            }
            Fate::NobodyThere => index.repeats(arrow.step) > 0,
            Fate::Dropped | Fate::AtACut => false,
        }
}
