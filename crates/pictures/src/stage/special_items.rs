//! Draws the items that only some protocols have: a plan of steps, payment pages, a crowd and a hash ring.

use std::f64::consts::TAU;

use faultline_arenas::HashRing;
use faultline_arenas::card::{PlanStep, Slip, Stamp};
use faultline_arenas::wording::Phrase;
use faultline_engine::words::Text;

use super::Icon;
use super::font::SMALL;
use super::items::{Column, GAP, LINE};
use super::pen::{FAULT, Figure, INHERITED, Point, around, bold, coordinates, plain};
use crate::scene::GREY;
use crate::scene::labels::Rect;

/// The colours of a hash ring's nodes. The two application servers use `of-1` and `of-2`.
pub(super) const SHARDS: [&str; 3] = ["of-3", "of-4", "of-5"];
const STAMPS: [(Stamp, Icon, Text); 3] = [
    (Stamp::Open, Icon::DOTS, Text::new("under way", "进行中")),
    (Stamp::Done, Icon::TICK, Text::new("done", "已完成")),
    (Stamp::Refused, Icon::CROSS, Text::new("failed", "失败")),
];

impl Column<'_> {
    /// Draws a row for each step, with its compensation beside it, or below it on a narrow card.
    #[inline(never)]
    pub(super) fn plan(&mut self, steps: &[PlanStep]) -> f64 {
        let (is_wide, mut y) = (self.w > 150.0, self.y);
        for (number, PlanStep { action, compensation }) in (1..).zip(steps) {
            let w = if is_wide { (0.57 * self.w).floor() } else { self.w };
            self.pen.colour = INHERITED;
            self.plan_box(
                Rect { x: self.x, y, w, h: LINE },
                &format!("{number} {}", self.said(&action.0)),
                action.1,
                None,
            );
            let indent = if is_wide { w + GAP } else { 10.0 };
            y += if is_wide { 0.0 } else { LINE + 1.0 };
            self.pen.colour = FAULT;
            let area = Rect { x: self.x + indent, y, w: self.w - indent, h: LINE };
            self.plan_box(area, &self.said(&compensation.0), compensation.1, Some(Icon::RESTART));
            y += LINE + GAP;
        }
        y - GAP - self.y
    }

    fn plan_box(&mut self, area: Rect, text: &str, stamp: Option<Stamp>, unused: Option<Icon>) {
        let (ground, ink) = match stamp {
            None => ("s-vacant", "s-quiet"),
            Some(Stamp::Open) => ("s-own", "s-on"),
            Some(Stamp::Refused) => ("s-slip", "s-quiet"),
            Some(_) => ("s-tinted", "s-own"),
        };
        let (y, style) = (area.centre().1, STAMPS.iter().find(|(known, ..)| Some(*known) == stamp));
        self.pen.rect(ground, area, 6.0);
        if let Some(icon) = style.map(|(_, icon, _)| *icon).or(unused) {
            self.pen.icon(ink, icon, (area.x + area.w - 10.0, y), 13.0);
        }
        self.pen.text(ink, plain(13.5), (area.x + 5.0, y), area.w - 21.0, text);
        style.into_iter().for_each(|(.., word)| self.pen.say(word.say(self.survey.lang)));
    }

    /// Draws a page in a browser: its title, and its button or result.
    #[inline(never)]
    pub(super) fn page(&mut self, Slip { label, value, stamp, .. }: &Slip) -> f64 {
        let (area, button) = (
            self.area(46.0),
            Rect { x: self.x + 5.0, y: self.y + 20.0, w: self.w - 10.0, h: LINE },
        );
        self.pen.colour = GREY;
        self.pen.rect("s-outlined", area, 5.0);
        self.pen.rect(
            "s-soft",
            Rect { x: area.x + 1.0, y: area.y + 1.0, w: area.w - 2.0, h: 15.0 },
            4.0,
        );
        self.centred("s-ink", plain(12.5), 1.0, &self.said(label));
        let (ground, ink) =
            if *stamp == Stamp::Open { ("s-own", "s-on") } else { ("s-soft", "s-own") };
        self.pen.colour = if *stamp == Stamp::Done { "of-2" } else { "of-1" };
        self.pen.rect(ground, button, 10.0);
        self.pen.text(
            ink,
            bold(13.5).centred(),
            button.centre(),
            button.w - 4.0,
            &self.said(value),
        );
        area.h
    }

    /// Draws a label and `count`, with a row of people below. The more people there are, the closer they stand.
    #[inline(never)]
    pub(super) fn crowd(&mut self, label: &Phrase, count: usize) -> f64 {
        const MOST: usize = 20;
        let h = self.pair("s-ink", (0.0, 0.0), &self.said(label), &count.to_string());
        let apart = ((self.w - 20.0) / (count.clamp(2, MOST) - 1) as f64).min(19.0);
        for nth in 0..count.min(MOST) {
            self.pen.icon(
                "s-own",
                Icon::PERSON,
                (self.x + 10.0 + apart * nth as f64, self.y + h + 9.0),
                22.0,
            );
        }
        h + 20.0
    }

    /// Draws the keys at their hashes, each with its node's letter.
    /// With consistent hashing, each arc has its node's colour.
    #[inline(never)]
    pub(super) fn hash_ring(&mut self, ring: &HashRing) -> f64 {
        let radius = (self.w / 2.0 - 10.0).min(38.0);
        let centre = (self.x + self.w / 2.0, self.y + radius + 8.0);
        let at = |place: u32, out: f64| -> Point {
            let (sin, cos) = (f64::from(place) / f64::from(u32::MAX) * TAU).sin_cos();
            (centre.0 + sin * (radius + out), centre.1 - cos * (radius + out))
        };
        self.pen.disc("s-vacant", centre, radius);
        let (mut arcs, mut place) = (SHARDS.map(|_| String::new()), 0u32);
        // A card that is only measured needs no arcs.
        if self.floor > 0.0 {
            for part in ring.parts.chunk_by(|one, next| one.1 == next.1) {
                let end = part.iter().fold(place, |end, (length, _)| end.saturating_add(*length));
                arcs[usize::from(part[0].1) % SHARDS.len()] +=
                    &format!("M{}", coordinates(&[at(place, 0.0), at(end, 0.0)]));
                place = end;
            }
        }
        for (colour, arcs) in SHARDS.into_iter().zip(arcs).filter(|(_, arcs)| !arcs.is_empty()) {
            self.pen.colour = colour;
            self.pen.draw("s-lease", Figure::Path(arcs));
        }
        let rule = if ring.parts.is_empty() {
            Text::new("mod n", "取模")
        } else {
            Text::new("ring", "哈希环")
        };
        self.pen.text(
            "s-quiet",
            plain(12.5).centred(),
            centre,
            1.4 * radius,
            rule.say(self.survey.lang),
        );
        let mut names: Vec<Rect> = Vec::new();
        let mut discs: Vec<Point> = Vec::new();
        for key in &ring.keys {
            let is_free =
                |(x, y): &Point| discs.iter().all(|disc| (disc.0 - x).hypot(disc.1 - y) > 13.0);
            let (x, y) = Some(at(key.place, 0.0)).filter(is_free).unwrap_or(at(key.place, -14.0));
            discs.push((x, y));
            let node = self.survey.cast.named(&ring.nodes[usize::from(key.node)]);
            let name = self.survey.renaming.apply(key.name.clone());
            self.pen.colour = SHARDS[usize::from(key.node) % SHARDS.len()];
            let w = plain(SMALL).width(&name).min(self.w / 2.0 - (x - centre.0).abs() - 5.0);
            let room = around((x + (w / 2.0 + 10.0).copysign(x - centre.0), y), w, 11.0);
            if self.pen.fits(plain(SMALL), &name, w)
                && names.iter().all(|other| !other.overlaps(&room))
            {
                self.pen.text("s-ink", plain(SMALL).centred(), room.centre(), w, &name);
                names.push(room);
            } else {
                self.pen.say(&name);
            }
            self.pen.disc("s-own", (x, y), 8.0);
            let initial = node.map_or("?", |node| self.survey.initial(node));
            self.pen.text("s-on", bold(SMALL).centred(), (x, y), 14.0, initial);
        }
        2.0 * radius + 16.0
    }
}
