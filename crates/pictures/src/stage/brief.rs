//! Shows less when room is short: the cards get lower, and each keeps what matters most at the moment.

use faultline_kernel::sorted;
use faultline_protocols::card::{Item, Stamp};

use super::content::Piece;
use super::font::{LEAST_PIXELS, SMALL};
use super::items::{Column, GAP};
use super::needs::Cast;
use super::{Layout, statements};

/// The least zoom at which no text needs to be enlarged or cut.
pub(super) const LEAST_ZOOM: f64 = LEAST_PIXELS / SMALL;
/// The heights to which a memory or a disk can be limited: for six lines, and so on down to one.
const LIMITS: [f64; 8] = [146.0, 122.0, 98.0, 76.0, 64.0, 52.0, 40.0, 24.0];

impl Cast {
    fn limited(&self, most: f64) -> Cast {
        let mut cast = self.clone();
        for need in &mut cast.needs {
            let button = if need.has_statement { statements::HEIGHT + GAP } else { 0.0 };
            for [memory, disk] in &mut need.heights {
                (*memory, *disk) = (memory.min(most.max(button)), disk.min(most));
            }
        }
        cast
    }
}

impl Layout {
    /// Lays out the highest cards that can still be read. If the window is too narrow for that, lower cards would not help.
    pub(super) fn legible(cast: &Cast, lay_out: &dyn Fn(&Cast) -> Layout) -> Layout {
        let whole = lay_out(cast);
        if whole.zoom >= LEAST_ZOOM {
            return whole;
        }
        let limited = |most: f64| Layout { is_brief: true, ..lay_out(&cast.limited(most)) };
        let lowest = limited(LIMITS[LIMITS.len() - 1]);
        let wanted = if lowest.zoom >= LEAST_ZOOM { LEAST_ZOOM } else { 0.98 * lowest.zoom };
        let mut all =
            [Layout { is_brief: true, ..whole }].into_iter().chain(LIMITS.into_iter().map(limited));
        all.find(|layout| layout.zoom >= wanted).unwrap_or(lowest)
    }

    /// Returns the least size of a text in the drawing's units, rounded up to the tenths that SVG gets.
    pub fn least_font(&self) -> f64 {
        (10.0 * LEAST_PIXELS / self.zoom.max(0.1)).ceil() / 10.0
    }
}

impl Column<'_> {
    /// Draws as many pieces as fit into the height `room`, and returns their height. Screen readers still get all.
    pub(super) fn pieces_within(&mut self, pieces: &[Piece], room: f64) -> f64 {
        let (first, top) = (self.pen.shapes.len(), self.y);
        let height = self.whole_height(pieces);
        if height <= room {
            return height;
        }
        let spoken = self.pen.spoken.len();
        self.is_brief = true;
        let mut order: Vec<usize> = (0..pieces.len()).rev().collect();
        sorted::sort_by_key(&mut order, |nth| self.rank(pieces, *nth));
        let mut left = room;
        order.retain(|nth| {
            self.y = top;
            let height = self.whole_height(&pieces[*nth..=*nth]);
            let fits = height <= left;
            left -= if fits { height } else { 0.0 };
            fits
        });
        self.pen.shapes.truncate(first);
        self.y = top;
        let kept = (0..pieces.len()).filter(|nth| order.contains(nth));
        let height = kept.map(|nth| self.pieces(&pieces[nth..=nth])).sum();
        if order.len() < pieces.len() {
            for aside in [-5.0, 0.0, 5.0] {
                self.pen.disc("s-quiet", (self.x + self.w / 2.0 + aside, top + room), 1.3);
            }
        }
        self.pen.spoken.truncate(spoken);
        height
    }

    /// Draws pieces, and returns their height. It is infinite if one of their texts does not fit.
    fn whole_height(&mut self, pieces: &[Piece]) -> f64 {
        let (misfits, height) = (self.pen.misfits, self.pieces(pieces));
        if self.pen.misfits > misfits { f64::INFINITY } else { height }
    }

    /// Ranks the `nth` piece, the most important first. Among equals, the latest is kept.
    fn rank(&self, pieces: &[Piece], nth: usize) -> u8 {
        let is_wrong = |piece: &Piece| matches!(piece, Piece::Item(Item::Slip(slip)) if slip.stamp == Stamp::Wrong);
        match &pieces[nth] {
            Piece::Item(Item::Code(_)) => 0,
            Piece::Belief { is_wrong: true, .. }
            | Piece::Task(_, Some(_))
            | Piece::Copy(_, Some(_)) => 1,
            // A second charge is wrong only beside the first.
            Piece::Item(Item::Slip(_)) if pieces.iter().any(is_wrong) => 1,
            Piece::Item(item) | Piece::Large(item) | Piece::Unsynced(item)
                if self.guilty.iter().any(|subject| subject.is_item(item)) =>
            {
                2
            }
            Piece::More(_) | Piece::Vacant(_) => 5,
            Piece::Item(_) | Piece::Large(_) if nth > 0 => 4,
            _ => 3,
        }
    }
}
