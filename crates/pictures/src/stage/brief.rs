//! Shows less when room is short: the cards get lower, and each keeps what matters most at the moment.

use std::slice::from_ref;

use faultline_arenas::card::{Item, Machine, Slip, Stamp};
use faultline_arenas::wording::Phrase;
use faultline_engine::words::stage as words;
use faultline_kernel::sorted;

use super::content::Piece;
use super::font::{LEAST_PIXELS, SMALL};
use super::items::{Column, GAP, count};
use super::needs::Cast;
use super::pen::{INHERITED, NEXT_LINE, WRONG, plain};
use super::{Layout, statements};

/// The least zoom at which no text needs to be enlarged or cut.
pub(super) const LEAST_ZOOM: f64 = LEAST_PIXELS / SMALL;
/// The heights to which a memory or a disk can be limited: for six lines, and so on down to two.
const LIMITS: [f64; 7] = [146.0, 122.0, 98.0, 76.0, 64.0, 52.0, TWO_LINES];
const TWO_LINES: f64 = 40.0;
const ONE_LINE: f64 = 24.0;

impl Cast {
    /// Limits each memory and disk to the height that `limit` gives for its kind of machine.
    fn limited(&self, limit: &dyn Fn(Machine) -> f64) -> Cast {
        let mut cast = self.clone();
        for (need, kind) in cast.needs.iter_mut().zip(&self.machines) {
            let most = limit(*kind);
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
        let brief = |cast: &Cast| Layout { is_brief: true, ..lay_out(cast) };
        let limited = |most: f64| brief(&cast.limited(&|_| most));
        let lowest = limited(ONE_LINE);
        let wanted = if lowest.zoom >= LEAST_ZOOM { LEAST_ZOOM } else { 0.98 * lowest.zoom };
        let mut all =
            [Layout { is_brief: true, ..whole }].into_iter().chain(LIMITS.into_iter().map(limited));
        all.find(|layout| layout.zoom >= wanted)
            .unwrap_or_else(|| lowest.with_second_lines(cast, &brief))
    }

    /// Gives a second line to each kind of machine that can have it and stay as legible, such as a low card in a row
    /// of high ones. On a narrow card, a single record takes two lines.
    fn with_second_lines(mut self, cast: &Cast, lay_out: &dyn Fn(&Cast) -> Layout) -> Layout {
        let (mut kinds, mut raised) = (cast.machines.clone(), Vec::new());
        kinds.dedup();
        let wanted = self.zoom.min(LEAST_ZOOM);
        for kind in kinds {
            let is_raised = |own: Machine| own == kind || raised.contains(&own);
            let limit = |own| if is_raised(own) { TWO_LINES } else { ONE_LINE };
            let layout = lay_out(&cast.limited(&limit));
            if layout.zoom >= wanted {
                self = layout;
                raised.push(kind);
            }
        }
        self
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
        let (foremost, mut left) = (order.first().copied(), room);
        order.retain(|nth| {
            self.y = top;
            let height = self.whole_height(&pieces[*nth..=*nth]);
            let fits = height <= left;
            left -= if fits { height } else { 0.0 };
            fits
        });
        let mut pieces = pieces.to_vec();
        if let Some(&nth) = order.first()
            && let Some(counted) = self.counted(&pieces, nth, &order)
            && self.whole_height(from_ref(&counted)) <= self.whole_height(&pieces[nth..=nth])
        {
            pieces[nth] = counted;
        }
        self.pen.shapes.truncate(first);
        self.y = top;
        let kept = (0..pieces.len()).filter(|nth| order.contains(nth));
        let mut height = kept.map(|nth| self.pieces(&pieces[nth..=nth])).sum();
        let mut shown = order.len();
        if let Some(nth) = foremost.filter(|_| shown == 0) {
            height = self.gist(&pieces[nth], matches!(self.rank(&pieces, nth), 1 | 2), room);
            shown = usize::from(height > 0.0);
        }
        if shown < pieces.len() {
            for aside in [-5.0, 0.0, 5.0] {
                self.pen.disc("s-quiet", (self.x + self.w / 2.0 + aside, top + room), 1.3);
            }
        }
        self.pen.spoken.truncate(spoken);
        height
    }

    /// Lets the `nth` piece, if it is a wrong slip, stand for the equal slips that are not `kept`: `-100.00 ×2`.
    fn counted(&self, pieces: &[Piece], nth: usize, kept: &[usize]) -> Option<Piece> {
        let Piece::Item(Item::Slip(slip)) = &pieces[nth] else { return None };
        let is_equal = |piece: &Piece| {
            matches!(piece, Piece::Item(Item::Slip(Slip { label, value, stamp: Stamp::Done | Stamp::Wrong, .. }))
            if *label == slip.label && *value == slip.value)
        };
        let hidden =
            (0..pieces.len()).filter(|at| !kept.contains(at) && is_equal(&pieces[*at])).count();
        (slip.stamp == Stamp::Wrong && hidden > 0).then(|| {
            let value = format!("{} ×{}", self.said(&slip.value), hidden + 1);
            Piece::Item(Slip::new(slip.label.clone(), value, slip.stamp).into())
        })
    }

    /// Writes a piece for which there is no room as bare words, and returns their height. If even its label and its value
    /// do not fit, the one that says more stands alone.
    fn gist(&mut self, piece: &Piece, is_wrong: bool, room: f64) -> f64 {
        let Some([label, value]) = self.label_and_value(piece) else { return 0.0 };
        let font = self.pen.legible(plain(SMALL)).centred();
        // A record's bare number would mislead: `aborted -100.00` is no debit.
        let is_number =
            |slip: &Slip| slip.left.is_none() && !matches!(slip.value, Phrase::Words(..));
        let alone = match piece {
            Piece::Item(Item::Slip(slip)) | Piece::Unsynced(Item::Slip(slip))
                if is_number(slip) =>
            {
                &label
            }
            _ => &value,
        };
        let (both, line) = (format!("{label} {value}"), font.size.max(NEXT_LINE));
        let forms: [&[&str]; 3] = [&[both.trim()], &[&label, &value], &[alone]];
        let fits = |lines: &&[&str]| {
            line * lines.len() as f64 + GAP <= room
                && lines.iter().all(|text| font.width(text) <= self.w)
        };
        let Some(lines) = forms.into_iter().find(fits) else { return 0.0 };
        self.pen.colour = if is_wrong { WRONG } else { INHERITED };
        for (nth, text) in lines.iter().enumerate() {
            let at = (self.x + self.w / 2.0, self.y + GAP + line * (nth as f64 + 0.5));
            self.pen.text(if is_wrong { "s-own" } else { "s-ink" }, font, at, self.w, text);
        }
        self.pen.colour = INHERITED;
        line * lines.len() as f64 + GAP
    }

    fn label_and_value(&self, piece: &Piece) -> Option<[String; 2]> {
        let alone = |text: &Phrase| [String::new(), self.said(text)];
        let item = match piece {
            Piece::Belief { text, .. } => return Some(alone(text)),
            Piece::Task(task, _) => return Some(alone(&words::TASK.with([task.into()]))),
            Piece::Copy(amount, _) => {
                return Some([self.said(&words::COPY.into()), amount.to_string()]);
            }
            Piece::Vacant(text) => return Some(alone(&(*text).into())),
            Piece::More(_) => return None,
            Piece::Item(item)
            | Piece::Large(item)
            | Piece::Unsynced(item)
            | Piece::Record(item, _)
            | Piece::Ballot(item, _) => item,
        };
        Some(match item {
            Item::Slip(Slip { label, left: Some(_), .. }) | Item::Thought(label) => alone(label),
            Item::Slip(Slip { label, value, .. })
            | Item::Page(Slip { label, value, .. })
            | Item::Fact(label, value) => [self.said(label), self.said(value)],
            Item::Token(label, number) => [self.said(label), format!("#{}", self.said(number))],
            Item::Amount(label, amount) => [self.said(label), amount.to_string()],
            Item::Tally(tally) => [self.said(&tally.label), count(tally)],
            Item::Plan(steps) => {
                // The actions run forwards, and their compensations backwards.
                let actions = steps.iter().map(|step| &step.action);
                let mut works = actions.chain(steps.iter().rev().map(|step| &step.compensation));
                alone(&works.rfind(|(_, stamp)| stamp.is_some())?.0)
            }
            Item::Lock(lock) => {
                let free = words::FREE.say(self.survey.lang);
                let name = lock.name.clone().unwrap_or(words::LOCK.into());
                [self.said(&name), lock.holder.map_or(free, |node| self.survey.name(node)).into()]
            }
            _ => return None,
        })
    }

    /// Draws pieces, and returns their height. It is infinite if one of their texts does not fit.
    fn whole_height(&mut self, pieces: &[Piece]) -> f64 {
        let (misfits, height) = (self.pen.misfits, self.pieces(pieces));
        if self.pen.misfits > misfits { f64::INFINITY } else { height }
    }

    /// Ranks the `nth` piece, the most important first: 1 and 2 are for what is wrong. Among equals, the latest is kept.
    fn rank(&self, pieces: &[Piece], nth: usize) -> u8 {
        let is_wrong = |piece: &Piece| matches!(piece, Piece::Item(Item::Slip(slip)) if slip.stamp == Stamp::Wrong);
        match &pieces[nth] {
            Piece::Item(Item::Code(_)) => 0,
            Piece::Belief { is_wrong: true, .. }
            | Piece::Task(_, Some(_))
            | Piece::Copy(_, Some(_)) => 1,
            // A second charge is wrong only beside the first.
            Piece::Item(Item::Slip(_)) if pieces.iter().any(is_wrong) => 1,
            // The card's label names the first thing that is wrong.
            Piece::Item(item) | Piece::Large(item)
                if self.guilty.first().is_some_and(|subject| subject.is_item(item)) =>
            {
                1
            }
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
