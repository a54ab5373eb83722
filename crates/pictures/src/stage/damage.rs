//! The damage labels on the cards. No room is reserved for them, as that would reveal the damage in advance.
//!
//! A label uses free space on its card, or hangs below the card.

use faultline_arenas::card::Machine;
use faultline_arenas::ledger::Claimed;
use faultline_arenas::wording::Phrase;
use faultline_engine::Timeline;
use faultline_engine::words::Text;
use faultline_kernel::NodeId;

use super::Icon;
use super::font::SMALL;
use super::pen::{NEXT_LINE, Pen, Point, bold};
use crate::scene::labels::Rect;

const OLD_LEADER: Text = Text::new("answered as old leader", "旧领导者曾应答");

/// The distance by which a one-line label hangs below its card.
pub(super) const OVERHANG: f64 = 20.0;

/// The greatest size of a label below a disc.
pub(super) const BELOW_DISC: Point = (104.0, 36.0);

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

/// Draws a label at the foot of the first of the free `places` that holds it, or else as a tab below the last.
pub(super) fn label(pen: &mut Pen, text: &str, places: [Rect; 2], window: Point) {
    const INSET: f64 = 8.0;
    let font = pen.legible(bold(if places[1].w > 140.0 { 15.0 } else { 14.0 }));
    let (line, scale) = (font.size.max(NEXT_LINE), SMALL / pen.least_font.max(SMALL));
    // Returns the lines, the icon's width and the label's size, in at most the width `most`.
    let measure = |most: f64| {
        let icon = if font.fits(text, scale * (most - 28.0)) { 18.0 } else { 0.0 };
        let lines = font.lines(text, scale * (most - icon - 8.0));
        let widest = lines.iter().map(|text| font.width(text)).fold(0.0, f64::max);
        let size = ((widest + icon + 14.0).min(most), line * lines.len() as f64 + 6.0);
        (lines, icon, size)
    };
    let inside = places.iter().find_map(|place| {
        let label @ (.., (_, h)) = measure(place.w - 2.0 * INSET);
        (h + INSET <= place.h).then_some((label, (place.x + INSET, place.y + place.h - h - INSET)))
    });
    let ((lines, icon, (w, h)), (x, y)) = inside.unwrap_or_else(|| {
        let card = places[1];
        let label @ (.., (w, h)) = measure(card.w + 6.0);
        // Align left, because the tags of the card below are on the right.
        let x = card.x + ((card.w - w) / 2.0).min(12.0);
        (label, (x.min(window.0 - w).max(0.0), (card.y + card.h - 1.0).min(window.1 - h)))
    });
    pen.rect("s-own s-damage", Rect { x, y, w, h }, 6.0);
    if icon > 0.0 {
        pen.icon("s-on", Icon::WARNING, (x + 13.0, y + h / 2.0), 15.0);
    }
    let spoken = pen.spoken.len();
    for (nth, text) in lines.into_iter().enumerate() {
        let middle = (x + (w + icon) / 2.0, y + 3.0 + line * (nth as f64 + 0.5));
        pen.text("s-on", font.centred(), middle, w - icon - 8.0, text);
    }
    pen.spoken.truncate(spoken);
}
