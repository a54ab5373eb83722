//! Envelopes: the messages under way, and the one that has just arrived or was lost.
//!
//! An envelope rests where its state puts it, not the clock: a millisecond and a minute would not fit on one wire.

use super::pen::{FAULT, Font, Pen, Shape, around, bold, countdown, plain};
use super::{Icon, Layout, Moment, StageNeeds};
use crate::engine::Timeline;
use crate::kernel::{Fate, InFlight, Span};
use crate::protocols::simulation::Health;
use crate::protocols::wording::Phrase;
use crate::scene::GREY;
use crate::scene::labels::Rect;
use crate::words::narrate::phrase;
use crate::words::text::fill;
use crate::words::{Lang, stage as words};

const HEIGHT: f64 = 25.0;
/// The height of the remark below an envelope.
const REMARK: f64 = 14.0;
/// The font and the height of the tag with an envelope's value.
const VALUE: Font = bold(12.5);
const TAG: f64 = 15.0;
/// Further messages in one direction of a wire join the stack of the last.
const MOST_APART: u16 = 3;
/// With more messages under way, each direction has one stack.
const CROWD: usize = 5;
/// An envelope that takes longer says when it is due.
const SLOW: Span = Span::ms(200);

/// The state of an envelope.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Post {
    Travelling,
    /// It waits at the door of a paused node.
    Unread,
    /// Its wire is cut.
    Blocked,
    /// It arrived in this step, and lies open at the door: a still picture shows cause and effect.
    Read,
    Lost(Fate),
}

#[derive(Clone, Debug, PartialEq)]
pub struct Envelope {
    /// Its place in [`Index::messages`](crate::engine::Index::messages).
    pub number: u32,
    pub at: InFlight,
    pub post: Post,
    pub short: String,
    pub wire: String,
    pub colour: &'static str,
    /// Whether its link delivers in order, and so never twice.
    pub fifo: bool,
    /// The share of its wire that is behind it.
    pub share: f64,
    /// The messages in its stack.
    pub(crate) count: usize,
    pub remaining: Span,
    /// Whether it has its sender's colour. An answer has its receiver's, as an outline.
    is_solid: bool,
    /// Whether there is no room for its text.
    is_bare: bool,
    /// Whether a viewer has seen its like before, as with a heartbeat.
    pub is_routine: bool,
}

/// Lists the envelopes after the run's current step.
pub(super) fn envelopes(run: &Timeline, survey: &StageNeeds) -> Vec<Envelope> {
    let (world, step) = (run.world(), run.position());
    let (numbers, cuts) = (run.under_way(step), world.cuts());
    let envelope = |number: u32, at: InFlight, post, short: &Phrase, wire| {
        let sent = run.index().messages().get(number as usize);
        let is_solid = survey.colour(at.from) != GREY;
        let colour = survey.colour(if is_solid { at.from } else { at.to });
        let (short, remaining) = (phrase(survey.lang, short), Span::ZERO);
        Envelope {
            number,
            at,
            post,
            short,
            wire,
            colour,
            fifo: false,
            share: 0.0,
            count: 1,
            remaining,
            is_solid,
            is_bare: false,
            is_routine: sent.is_some_and(|line| run.index().repeats(line.sent as usize) > 0),
        }
    };
    let mut all: Vec<Envelope> = Vec::new();
    let flights = world.flights();
    let is_crowded = flights.len() > CROWD;
    for flight in flights {
        let (at, remaining, fifo) = (flight.at, flight.remaining, flight.fifo);
        let post = if cuts.contains(&(at.from, at.to)) {
            Post::Blocked
        } else if remaining < SLOW && world.health(at.to) == Some(Health::Paused) {
            Post::Unread
        } else {
            Post::Travelling
        };
        // Nodes that send while they first start do so before any step.
        let number = numbers.number(at).unwrap_or(u32::MAX - all.len() as u32);
        let stacks = at.nth >= if is_crowded || post == Post::Blocked { 1 } else { MOST_APART };
        match all.last_mut().filter(|_| stacks) {
            Some(stack) => stack.count += 1,
            None => all.push(Envelope {
                remaining,
                fifo,
                ..envelope(number, at, post, &flight.short, flight.text)
            }),
        }
    }
    let arrived = run.branch().cached_record(step).and_then(|record| record.arrived.clone());
    if let (Some(it), [(_, number)]) = (arrived, run.index().arrivals_between(step, step)) {
        let post = if it.fate == Fate::Handled { Post::Read } else { Post::Lost(it.fate) };
        all.push(envelope(*number, it.at, post, &it.short, it.text));
    }
    all
}

impl Envelope {
    /// Slides each envelope of a moment along its wire to a free place. Without one it loses its text, or joins a stack.
    pub fn placed(layout: &Layout, moment: &Moment) -> Vec<Envelope> {
        let (placed, is_tidy) = Envelope::slide(layout, moment, false);
        if is_tidy { placed } else { Envelope::slide(layout, moment, true).0 }
    }

    /// Places the envelopes, and tells whether each has found room.
    fn slide(layout: &Layout, moment: &Moment, all_bare: bool) -> (Vec<Envelope>, bool) {
        let mut is_tidy = true;
        let mut taken = moment.covered(layout);
        let (walls, cuts) = (moment.walls(layout), moment.lone_cuts());
        for wire in &layout.wires {
            taken.extend(
                wire.cut_at(&cuts).map(|(from, share)| around(wire.at(from, share), 24.0, 24.0)),
            );
        }
        let mut placed: Vec<Envelope> = Vec::new();
        for envelope in &moment.mail {
            let InFlight { from, to, .. } = envelope.at;
            let Some(wire) = layout.wire(from, to) else { continue };
            // The answer tells more than the opened request beside it.
            if envelope.post == Post::Read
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
            let (wish, range) = match envelope.post {
                Post::Travelling => (0.35, 0.05..0.95),
                Post::Lost(Fate::Dropped) => (0.5, 0.05..0.95),
                Post::Blocked | Post::Lost(Fate::AtACut) => ((cut - 0.15).max(0.06), 0.05..cut),
                Post::Unread | Post::Lost(_) => (0.94, 0.05..0.95),
                Post::Read => (0.94, 0.55..0.95),
            };
            let area = |share, is_bare| {
                // A value's tag may reach over the edges of cards.
                let w = (envelope.width(is_bare) + 4.0).max(envelope.tag().0 - 16.0);
                let body = around(wire.at(from, share), w, HEIGHT + 3.0);
                let below = envelope.tag().1 + if envelope.is_slow() { REMARK } else { 0.0 };
                Rect { h: body.h + below, ..body }
            };
            let free = |is_bare: bool| {
                let shares =
                    (0..32).flat_map(|nth| [-0.03, 0.03].map(|by| wish + by * f64::from(nth)));
                let is_free = |it: Rect| {
                    it.x >= 0.0
                        && it.x + it.w <= layout.size.0
                        && !taken.iter().any(|other| other.overlaps(&it))
                };
                shares
                    .filter(|it| range.contains(it))
                    .find(|it| is_free(area(*it, is_bare)))
                    .map(|it| (it, is_bare))
            };
            let stack = placed
                .last_mut()
                .filter(|it| (it.at.from, it.at.to) == (from, to) && envelope.is_under_way());
            let (share, is_bare) = match (free(all_bare || envelope.post == Post::Blocked), stack) {
                (Some(found), _) => found,
                (None, _) if envelope.post == Post::Read => continue,
                (None, Some(stack)) => {
                    stack.count += envelope.count;
                    continue;
                }
                (None, None) => free(true).unwrap_or_else(|| {
                    is_tidy = false;
                    (wish.min(0.6), true)
                }),
            };
            taken.push(area(share, is_bare));
            placed.push(Envelope { share, is_bare, ..envelope.clone() });
        }
        (placed, is_tidy)
    }

    pub fn is_under_way(&self) -> bool {
        !matches!(self.post, Post::Read | Post::Lost(_))
    }

    fn is_slow(&self) -> bool {
        self.post == Post::Travelling && self.remaining >= SLOW
    }

    /// Splits a label such as `Accept 2b · deposit 1` into a name and a value. A bare envelope keeps its value.
    fn parts(&self) -> (&str, &str) {
        self.short.split_once(" · ").unwrap_or((&self.short, ""))
    }

    /// Measures the tag below the envelope, which shows its value.
    fn tag(&self) -> super::Point {
        match self.parts().1 {
            "" => (0.0, 0.0),
            value => (VALUE.width(value) + 8.0, TAG),
        }
    }

    fn width(&self, is_bare: bool) -> f64 {
        if is_bare { HEIGHT } else { bold(14.0).width(self.parts().0).min(84.0) + 32.0 }
    }

    /// Measures the envelope at a point, with its remark.
    pub fn area(&self, at: super::Point, lang: Lang) -> Rect {
        let h = HEIGHT + self.tag().1 + self.remark(lang).map_or(0.0, |_| REMARK);
        Rect { h, ..around(at, self.width(self.is_bare), HEIGHT) }
    }

    /// Says why the envelope has not arrived.
    pub fn remark(&self, lang: Lang) -> Option<String> {
        match self.post {
            Post::Unread => Some(words::UNREAD.say(lang).to_owned()),
            _ if self.is_slow() => {
                Some(fill(words::DUE_IN.say(lang), &[countdown(self.remaining)]))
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
        let mut pen = Pen { colour: self.colour, ..Pen::default() };
        let (ground, ink, icon) = match self.post {
            Post::Read => ("s-soft", "s-own", Icon::OPENED),
            Post::Lost(_) => {
                pen.colour = FAULT;
                ("s-outlined s-unsure s-askew", "s-own s-struck", Icon::CROSS)
            }
            _ if self.is_solid => ("s-own", "s-on", Icon::MAIL),
            _ => ("s-outlined", "s-own", Icon::MAIL),
        };
        let (w, (name, value), tag) = (self.width(self.is_bare), self.parts(), self.tag());
        pen.rect("s-reach", around((0.0, 0.0), w + 10.0, HEIGHT + 14.0), 10.0);
        pen.rect(ground, around((0.0, 0.0), w, HEIGHT), 7.0);
        pen.icon(ink, icon, ((HEIGHT - w) / 2.0, 0.0), 15.0);
        if !self.is_bare {
            let font = if self.post == Post::Read { plain(14.0) } else { bold(14.0) };
            pen.text(ink, font.centred(), (9.0, 0.0), w - 29.0, name);
        }
        if !value.is_empty() {
            let centre = (0.0, (HEIGHT + tag.1) / 2.0);
            pen.rect("s-outlined", around(centre, tag.0, tag.1), 5.0);
            pen.text("s-own", VALUE.centred(), centre, tag.0, value);
        }
        if self.count > 1 {
            // The text is only that of the first message.
            let (corner, count) = ((w / 2.0, -HEIGHT / 2.0), format!("+{}", self.count - 1));
            pen.rect("s-outlined", around(corner, bold(11.0).width(&count) + 9.0, 16.0), 8.0);
            pen.text("s-own", bold(11.0).centred(), corner, f64::MAX, &count);
        }
        pen.colour = FAULT;
        pen.text(
            "s-own s-halo",
            plain(12.5).centred(),
            (0.0, 20.0 + tag.1),
            f64::MAX,
            remark.unwrap_or_default(),
        );
        pen.shapes
    }
}
