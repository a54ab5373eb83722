//! Envelopes: the messages in flight, and the message that has just arrived or was lost.
//!
//! An envelope's position depends on its state, not on time: no scale fits both a millisecond and a minute on one wire.

use faultline_arenas::card::Machine;
use faultline_arenas::simulation::Health;
use faultline_arenas::wording::Phrase;
use faultline_engine::Timeline;
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, stage as words};
use faultline_kernel::{Fate, InFlight, Span};

use super::pen::{FAULT, Font, Pen, Point, Shape, around, bold, countdown, plain, shared};
use super::{Icon, Layout, StageNeeds, StageState};
use crate::scene::GREY;
use crate::scene::labels::Rect;

const HEIGHT: f64 = 25.0;
const SMALL: f64 = 19.0;
/// The width at which an envelope's name is cut.
const LONGEST: f64 = 150.0;
/// The height of the remark below an envelope.
const REMARK: f64 = 14.0;
/// The font and the height of the tag with an envelope's value.
const VALUE: Font = bold(12.5);
const TAG: f64 = 15.0;
/// The most separate envelopes in one direction of a wire. Further messages are stacked on the last envelope.
const MOST_APART: u16 = 3;
/// The number of messages in flight above which each direction has only one stack.
const CROWD: usize = 5;
/// The remaining time from which an envelope shows when it is due.
const SLOW: Span = Span::ms(200);

/// The state of an envelope.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Delivery {
    Travelling,
    /// The message waits at a paused node.
    Unread,
    /// The message's wire is cut.
    Blocked,
    /// The message arrived in this step. It stays beside its receiver, so that a still picture shows cause and effect.
    Read,
    Lost(Fate),
}

#[derive(Clone, Debug, PartialEq)]
pub struct Envelope {
    /// The message's index in [`Index::messages`](faultline_engine::Index::messages).
    pub number: u32,
    pub at: InFlight,
    pub delivery: Delivery,
    pub short: String,
    pub wire: String,
    pub colour: &'static str,
    /// Whether the link delivers in order, and thus never delivers a message twice.
    pub fifo: bool,
    /// The envelope's position, as a fraction of the wire from the sender.
    pub share: f64,
    /// The number of messages in the envelope's stack.
    pub(crate) count: usize,
    pub remaining: Span,
    /// Whether the envelope is filled with its sender's colour.
    /// If the sender is grey, it is outlined in its receiver's.
    is_solid: bool,
    /// Whether the envelope is drawn without its icon and in smaller letters, for lack of room.
    is_small: bool,
    /// Whether the envelope is only a dot: it has no room, or many messages among replicas would hide the damage.
    is_minor: bool,
    /// The envelope's offset from the wire, if there is no room on the wire.
    pub aside: Point,
    /// Whether the message repeats an earlier message, as a heartbeat does.
    pub is_routine: bool,
    /// The least size of a text on the envelope's stage.
    least_font: f64,
}

/// Lists the envelopes after the run's current step.
pub(super) fn envelopes(run: &Timeline, survey: &StageNeeds, has_damage: bool) -> Vec<Envelope> {
    let (world, step) = (run.world(), run.position());
    let (numbers, cuts) = (run.under_way(step), world.cuts());
    let envelope = |number: u32, at: InFlight, delivery, short: &Phrase, wire| {
        let sent = run.index().messages().get(number as usize);
        let is_solid = survey.colour(at.from) != GREY;
        let colour = survey.colour(if is_solid { at.from } else { at.to });
        let (short, remaining) = (survey.said(short), Span::ZERO);
        Envelope {
            number,
            at,
            delivery,
            short,
            wire,
            colour,
            fifo: false,
            share: 0.0,
            count: 1,
            remaining,
            is_solid,
            is_small: false,
            is_minor: false,
            aside: (0.0, 0.0),
            least_font: 0.0,
            is_routine: sent.is_some_and(|line| run.index().repeats(line.sent as usize) > 0),
        }
    };
    let mut all: Vec<Envelope> = Vec::new();
    let flights = world.flights();
    let is_crowded = flights.len() > CROWD;
    for flight in flights {
        let (at, remaining, fifo) = (flight.at, flight.remaining, flight.fifo);
        let delivery = if cuts.contains(&(at.from, at.to)) {
            Delivery::Blocked
        } else if remaining < SLOW && world.health(at.to) == Some(Health::Paused) {
            Delivery::Unread
        } else {
            Delivery::Travelling
        };
        // A message sent at a node's first start precedes all steps, and has no number.
        let number = numbers.number(at).unwrap_or(u32::MAX - all.len() as u32);
        let stacks =
            at.nth >= if is_crowded || delivery == Delivery::Blocked { 1 } else { MOST_APART };
        match all.last_mut() {
            Some(stack) if stacks => stack.count += 1,
            _ => all.push(Envelope {
                remaining,
                fifo,
                ..envelope(number, at, delivery, &flight.short, flight.text)
            }),
        }
    }
    if has_damage && is_crowded {
        for envelope in all.iter_mut().filter(|envelope| envelope.is_quick()) {
            let ends = [envelope.at.from, envelope.at.to];
            envelope.is_minor = ends.iter().all(|node| survey.cast.kind(*node) == Machine::Replica);
        }
    }
    let arrived = run.branch().cached_record(step).and_then(|record| record.arrived.clone());
    if let (Some(it), [(_, number)]) = (arrived, run.index().arrivals_between(step, step)) {
        let delivery =
            if it.fate == Fate::Handled { Delivery::Read } else { Delivery::Lost(it.fate) };
        all.push(envelope(*number, it.at, delivery, &it.short, it.text));
    }
    all
}

/// Lists the offsets that move `area` just past the edges of the `taken` areas.
/// If any position is free, one of these offsets leads to a free position.
fn avoiding_offsets(area: Rect, taken: &[Rect]) -> impl Iterator<Item = Point> {
    let past = |(own, length): Point, (other, others): Point| {
        [0.0, other - own - length - 0.5, other + others - own + 0.5]
    };
    let across = taken.iter().flat_map(move |other| past((area.x, area.w), (other.x, other.w)));
    let down = taken.iter().flat_map(move |other| past((area.y, area.h), (other.y, other.h)));
    across.flat_map(move |x| down.clone().map(move |y| (x, y)))
}

impl Envelope {
    /// Slides each envelope along its wire to a free position.
    /// If there is none, the envelope shrinks, joins a stack, or moves beside its wire.
    pub fn placed(layout: &Layout, moment: &StageState) -> Vec<Envelope> {
        let placed = Envelope::slide(layout, moment, false);
        if placed.iter().all(|envelope| envelope.aside == (0.0, 0.0)) {
            placed
        } else {
            Envelope::slide(layout, moment, true)
        }
    }

    fn slide(layout: &Layout, moment: &StageState, all_small: bool) -> Vec<Envelope> {
        let mut taken = moment.covered(layout);
        let (walls, cuts) = (moment.walls(layout), moment.lone_cuts());
        for wire in &layout.wires {
            taken.extend(
                wire.cut_at(&cuts).map(|(from, share)| around(wire.at(from, share), 24.0, 24.0)),
            );
        }
        let mut placed: Vec<Envelope> = Vec::new();
        let mut waiting: Vec<Envelope> = moment.mail.iter().rev().cloned().collect();
        while let Some(envelope) = waiting.pop() {
            let envelope = Envelope { least_font: layout.least_font(), ..envelope };
            let InFlight { from, to, .. } = envelope.at;
            let Some(wire) = layout.wire(from, to) else { continue };
            // Omit an opened request if its answer is on the same wire, as the answer is more informative.
            if envelope.delivery == Delivery::Read
                && placed.iter().any(|it| (it.at.from, it.at.to) == (to, from))
            {
                continue;
            }
            let scissors = wire
                .cut_at(&cuts)
                .map(|(end, share)| if end == from { share } else { 1.0 - share });
            let cut = scissors
                .or_else(|| walls.iter().find_map(|it| it.stops(wire, from)))
                .unwrap_or(0.5);
            let (wish, range) = match envelope.delivery {
                Delivery::Travelling => (0.35, 0.05..0.95),
                Delivery::Lost(Fate::Dropped) => (0.5, 0.05..0.95),
                Delivery::Blocked | Delivery::Lost(Fate::AtACut) => {
                    ((cut - 0.15).max(0.06), 0.05..cut)
                }
                Delivery::Unread | Delivery::Lost(_) => (0.94, 0.05..0.95),
                Delivery::Read => (0.94, 0.55..0.95),
            };
            let shares = (0..32).flat_map(|nth| [-0.03, 0.03].map(|by| wish + by * f64::from(nth)));
            let shares = shares.filter(|share| range.contains(share));
            let (window, rooms) = (
                Rect { x: 0.0, y: 0.0, w: layout.size.0, h: layout.size.1 },
                [false, true].map(|is_small| envelope.room(is_small)),
            );
            let area = |(share, aside, is_small): (f64, Point, bool)| {
                let ((x, y), room) = (wire.at(from, share), rooms[usize::from(is_small)]);
                Rect { x: room.x + x + aside.0, y: room.y + y + aside.1, ..room }
            };
            let is_free = |place: &(f64, Point, bool)| {
                let area = area(*place);
                shared(&area, &window) > area.w * area.h - 1.0
                    && !taken.iter().any(|other| other.overlaps(&area))
            };
            let on_wire =
                |is_small| shares.clone().map(|share| (share, (0.0, 0.0), is_small)).find(is_free);
            let stack = placed
                .last()
                .filter(|last| (last.at.from, last.at.to) == (from, to) && envelope.is_under_way());
            let place @ (share, aside, is_small) =
                match (on_wire(all_small).or_else(|| on_wire(true)), stack) {
                    (Some(found), _) => found,
                    (None, _) if envelope.delivery == Delivery::Read => continue,
                    (None, Some(stack)) => {
                        // The stack is placed anew, as its count needs room.
                        waiting.push(Envelope {
                            count: stack.count + envelope.count,
                            ..stack.clone()
                        });
                        placed.pop();
                        taken.pop();
                        continue;
                    }
                    (None, None) => {
                        let home @ (share, ..) = (wish.min(0.8), (0.0, 0.0), true);
                        let beside =
                            avoiding_offsets(area(home), &taken).map(|aside| (share, aside, true));
                        let nearest =
                            beside.filter(is_free).min_by_key(|(_, (x, y), _)| x.hypot(*y) as u32);
                        if nearest.is_none() && envelope.is_quick() && !envelope.is_minor {
                            waiting.push(Envelope { is_minor: true, ..envelope });
                            continue;
                        }
                        nearest.unwrap_or(home)
                    }
                };
            taken.push(area(place));
            placed.push(Envelope { share, aside, is_small, ..envelope.clone() });
        }
        placed
    }

    /// Returns the area that the envelope needs around the origin, including its value and its remark.
    fn room(&self, is_small: bool) -> Rect {
        if self.is_minor {
            return around((0.0, 0.0), SMALL, SMALL);
        }
        let remark =
            self.remark(Lang::En).map_or((0.0, 0.0), |remark| (plain(12.5).width(&remark), REMARK));
        let (w, h) = self.size(is_small);
        // A value's tag may reach over the edges of cards.
        let body = around((0.0, 0.0), (w + 2.0).max(self.tag().0 - 8.0).max(remark.0), h + 2.0);
        let (up, right) = if self.count > 1 { (11.0, 12.0) } else { (0.0, 0.0) };
        Rect { y: body.y - up, w: body.w + right, h: body.h + up + self.tag().1 + remark.1, ..body }
    }

    pub fn is_under_way(&self) -> bool {
        !matches!(self.delivery, Delivery::Read | Delivery::Lost(_))
    }

    pub fn is_quick(&self) -> bool {
        self.delivery == Delivery::Travelling && !self.is_slow()
    }

    fn is_slow(&self) -> bool {
        self.delivery == Delivery::Travelling && self.remaining >= SLOW
    }

    /// Splits a label such as `Accept 2b · deposit 1` into a name and a value. Also splits a label that is too long.
    fn parts(&self) -> (&str, &str) {
        let fits = |name: &str| VALUE.width(name) <= 92.0;
        let wrapped = || {
            let mut splits = [", ", " "].into_iter().filter_map(|gap| self.short.split_once(gap));
            splits.find(|(name, _)| fits(name) && !fits(&self.short))
        };
        self.short.split_once(" · ").or_else(wrapped).unwrap_or((&self.short, ""))
    }

    /// Measures the tag below the envelope, which shows its value.
    fn tag(&self) -> Point {
        match self.parts().1 {
            "" => (0.0, 0.0),
            value => (VALUE.width(value) + 8.0, TAG),
        }
    }

    fn size(&self, is_small: bool) -> Point {
        let name = self.parts().0;
        let least = bold(self.least_font.max(VALUE.size)).width(name).min(LONGEST);
        if is_small {
            (least + 10.0, SMALL)
        } else {
            (bold(14.0).width(name).min(84.0).max(least) + 35.0, HEIGHT)
        }
    }

    /// Measures the envelope, with its remark, when it is drawn around a point.
    pub fn area(&self, (x, y): Point) -> Rect {
        let room = self.room(self.is_small);
        Rect { x: room.x + x, y: room.y + y, ..room }
    }

    /// Says why the envelope has not arrived.
    pub fn remark(&self, lang: Lang) -> Option<String> {
        match self.delivery {
            Delivery::Unread => Some(words::UNREAD.say(lang).to_owned()),
            _ if self.is_slow() => {
                Some(fill(words::DUE_IN.say(lang), &[countdown(lang, self.remaining)]))
            }
            _ => None,
        }
    }

    /// Draws the envelope as a dot around the origin.
    pub fn dot(&self) -> Vec<Shape> {
        let mut pen = Pen { colour: self.colour, ..Pen::default() };
        pen.disc("s-reach", (0.0, 0.0), 16.0);
        pen.disc("s-own", (0.0, 0.0), 6.0);
        pen.shapes
    }

    /// Draws the envelope around the origin, with a remark below it.
    pub fn shapes(&self, remark: Option<&str>) -> Vec<Shape> {
        if self.is_minor && remark.is_none() {
            return self.dot();
        }
        let mut pen = Pen { colour: self.colour, least_font: self.least_font, ..Pen::default() };
        let (ground, ink, icon) = match self.delivery {
            Delivery::Read => ("s-soft", "s-own", Icon::OPENED),
            Delivery::Lost(_) => {
                pen.colour = FAULT;
                ("s-outlined s-unsure s-askew", "s-own s-struck", Icon::CROSS)
            }
            _ if self.is_solid => ("s-own", "s-on", Icon::MAIL),
            _ => ("s-outlined", "s-own", Icon::MAIL),
        };
        let ((w, h), (name, value), tag) = (self.size(self.is_small), self.parts(), self.tag());
        pen.rect("s-reach", around((0.0, 0.0), w + 10.0, h + 14.0), 10.0);
        pen.rect(ground, around((0.0, 0.0), w, h), 7.0);
        let font = Font {
            is_bold: self.delivery != Delivery::Read,
            ..if self.is_small { VALUE } else { bold(14.0) }
        };
        if self.is_small {
            pen.text(ink, font.centred(), (0.0, 0.0), w - 5.0, name);
        } else {
            pen.icon(ink, icon, ((HEIGHT - w) / 2.0, 0.0), 15.0);
            pen.text(ink, font.centred(), (9.0, 0.0), w - 32.0, name);
        }
        if !value.is_empty() {
            let centre = (0.0, (h + tag.1) / 2.0);
            pen.rect("s-outlined", around(centre, tag.0, tag.1), 5.0);
            pen.text("s-own", VALUE.centred(), centre, tag.0, value);
        }
        if self.count > 1 {
            // The text is only that of the first message.
            let (corner, count) = ((w / 2.0 + 1.0, -h / 2.0 - 3.5), format!("+{}", self.count - 1));
            pen.rect("s-outlined", around(corner, VALUE.width(&count) + 7.0, 15.0), 7.5);
            pen.text("s-own", VALUE.centred(), corner, f64::MAX, &count);
        }
        pen.colour = FAULT;
        pen.text(
            "s-own s-halo",
            plain(12.5).centred(),
            (0.0, h / 2.0 + 7.5 + tag.1),
            f64::MAX,
            remark.unwrap_or_default(),
        );
        pen.shapes
    }
}
