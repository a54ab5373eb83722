//! The damage labels on the cards. No room is reserved for them, as that would reveal the damage in advance.
//!
//! A label uses free space on its card, or hangs below the card.

use faultline_engine::Timeline;
use faultline_engine::words::Text;
use faultline_kernel::NodeId;
use faultline_protocols::card::Machine;
use faultline_protocols::ledger::Claimed;
use faultline_protocols::wording::Phrase;

use super::Icon;
use super::pen::{Pen, bold};
use crate::scene::labels::Rect;

const OLD_LEADER: Text = Text::new("answered as old leader", "旧领导者曾应答");

/// The maximum distance by which a one-line label hangs below its card.
pub(super) const OVERHANG: f64 = 15.0;

/// Finds the replaced leader whose answer to a client broke a law, and labels it. By now it may look like any follower.
#[inline(never)]
pub(super) fn cause(run: &Timeline, machines: &[Machine]) -> Option<(NodeId, Phrase)> {
    let index = run.index();
    index.standing_breaks(run.position()).find_map(|&(_, step)| {
        let answer = index.arrival(step as usize)?;
        let claims = index.claims(answer.sent as usize);
        let own = claims.iter().find(|claim| [claim.lane, claim.whose] == [answer.from; 2])?;
        let Claimed::Leads(term) = own.kind else { return None };
        let was_replaced =
            claims.iter().any(|claim| matches!(claim.kind, Claimed::Leads(later) if later > term));
        (was_replaced && machines[answer.to.index()] != Machine::Replica)
            .then(|| (answer.from, OLD_LEADER.into()))
    })
}

/// Draws a label at the foot of a card: below its content, which ends at `filled`, and above the stage's `floor`.
pub(super) fn label(pen: &mut Pen, text: &str, card: Rect, filled: f64, floor: f64) {
    let is_wide = card.w > 140.0;
    let (font, inset) = if is_wide { (bold(15.0), 8.0) } else { (bold(14.0), -2.0) };
    let icon = if card.w > 100.0 { 18.0 } else { 0.0 };
    let room = card.w - 2.0 * inset - icon - 6.0;
    let lines = font.lines(text, room);
    let widest = lines.iter().map(|line| font.width(line)).fold(0.0, f64::max);
    let (w, h) = ((widest + 10.0).min(room) + icon + 6.0, font.size * lines.len() as f64 + 6.0);
    // Align left, because the tags of the card below are on the right.
    let x = card.x + if is_wide { inset } else { (card.w - w) / 2.0 };
    let y = filled.max(card.y + card.h - h - 6.0).min(floor - h);
    pen.rect("s-own s-damage", Rect { x, y, w, h }, 6.0);
    if icon > 0.0 {
        pen.icon("s-on", Icon::WARNING, (x + 12.0, y + h / 2.0), 15.0);
    }
    let spoken = pen.spoken.len();
    for (nth, line) in lines.into_iter().enumerate() {
        let middle = (x + (w + icon) / 2.0, y + 3.0 + font.size * (nth as f64 + 0.5));
        pen.text("s-on", font.centred(), middle, room, line);
    }
    pen.spoken.truncate(spoken);
}
