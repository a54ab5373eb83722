//! Draws a machine's card: head, memory and disk.
//! A paused card looks frozen; a crashed card is dark except for its disk.

use faultline_arenas::card::{Item, Machine};
use faultline_arenas::simulation::Health;
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text, stage as words};
use faultline_kernel::{NodeId, Rate, Span};

use super::brief::LEAST_ZOOM;
use super::content::Piece;
use super::font::SMALL;
use super::initials::two_lines;
use super::items::{self, Column};
use super::layout::{CardAreas, DISK_PADDING, Layout, MEMORY_PADDING};
use super::pen::{FAULT, Figure, INHERITED, Pen, Shape, WRONG, bold, countdown, plain};
use super::state::NodeState;
use super::{Icon, StageNeeds, StageState, damage};
use crate::scene::digits::decimal;
use crate::scene::labels::Rect;
use crate::scene::{GREY, duration};

const EMPTY_DISK: Text = Text::new("empty disk", "磁盘为空");
const CORNER: f64 = 13.0;

#[derive(Clone, Debug, PartialEq)]
pub struct CardDrawing {
    pub node: NodeId,
    pub class: String,
    /// Everything on the card, for screen readers and as a tooltip.
    pub spoken: String,
    /// The layers from back to front, each with its CSS class.
    pub layers: [(&'static str, Vec<Shape>); 5],
}

impl CardDrawing {
    /// Draws every card as it looks at the time `passed` after `moment`.
    pub fn all(
        survey: &StageNeeds,
        layout: &Layout,
        moment: &StageState,
        passed: Span,
    ) -> Vec<CardDrawing> {
        let draw = |place: &CardAreas| {
            let state = &moment.nodes[place.node.index()];
            let (pen, lang) = (Pen::on(layout), survey.lang);
            let filled = [place.head.centre().1 + 18.0; 2];
            Painter { pen, survey, layout, lang, place, moment, state, passed, filled }.card()
        };
        layout.places.iter().map(draw).collect()
    }
}

struct Painter<'a> {
    pen: Pen,
    survey: &'a StageNeeds,
    layout: &'a Layout,
    lang: Lang,
    place: &'a CardAreas,
    moment: &'a StageState,
    state: &'a NodeState,
    passed: Span,
    /// The bottom of what is drawn so far: below the head, and anywhere on the card.
    filled: [f64; 2],
}

impl Painter<'_> {
    fn card(mut self) -> CardDrawing {
        let CardAreas { node, is_round, .. } = *self.place;
        let health = match self.state.health {
            Health::Up if self.moment.actor == Some(node) && self.passed.is_zero() => "s-acts",
            Health::Up => "",
            Health::Paused => "s-paused",
            Health::Down => "s-down",
        };
        let mut layer = |class, draw: fn(&mut Self)| {
            draw(&mut self);
            self.pen.colour = INHERITED;
            for shape in self.pen.shapes.iter_mut().filter(|shape| shape.colour == WRONG) {
                shape.colour = self.moment.alarm();
            }
            (class, std::mem::take(&mut self.pen.shapes))
        };
        let head = layer("s-head", if is_round { Self::disc } else { Self::head });
        let tags = layer("s-tags", Self::tags);
        let memory = layer("s-memory", if is_round { Self::tally } else { Self::memory });
        let disk = layer("s-disk", Self::disk);
        let layers = [head, memory, disk, layer("s-marks", Self::damage), tags];
        let damaged = self.moment.marks(node).next().map_or("", |_| " s-damaged");
        let class = format!("s-card {} {health}{damaged}", self.survey.colour(node));
        CardDrawing { node, class, spoken: self.pen.spoken.join(", "), layers }
    }

    fn head(&mut self) {
        let CardAreas { node, card, head, .. } = *self.place;
        self.pen.rect("s-shadow", Rect { y: card.y + 3.0, ..card }, CORNER);
        self.pen.rect("s-ground", card, CORNER);
        if self.state.health == Health::Paused {
            self.ice();
        }
        let (y, mut x) = (head.y + head.h / 2.0, head.x + (head.w / 16.0).min(12.0));
        let font = bold((9.5 + head.w / 26.0).min(16.0));
        // The icon gives way to a long name.
        let name = self.survey.name(node);
        if head.w > 120.0
            && font.fits(name, head.w - 50.0)
            && self.pen.fits(font, name, head.w - 47.0)
        {
            let radius = if head.w > 190.0 { 15.0 } else { 13.0 };
            let centre = (x + radius, y);
            let is_grey = self.survey.colour(node) == GREY || self.state.health == Health::Down;
            let (ground, ink) = if is_grey { ("s-soft", "s-ink") } else { ("s-own", "s-on") };
            self.pen.disc(ground, centre, radius);
            self.pen.icon(
                ink,
                Icon::of(self.survey.cast.machines[node.index()]),
                centre,
                1.2 * radius,
            );
            if let Some((timer, whole)) = &self.state.timer {
                self.pen.ring(
                    "s-timer",
                    centre,
                    radius + 3.5,
                    timer.remaining.minus(self.passed),
                    *whole,
                );
            }
            x += 2.0 * radius + 9.0;
        }
        let room = head.x + head.w - x - (head.w / 40.0).min(4.0);
        let (status, is_shown) = self.status(room);
        let is_long = !self.pen.fits(font, name, room + 2.0);
        // A name that is too long takes the status's line, too.
        if is_long && let Some((start, end)) = two_lines(name) {
            let spoken = self.pen.spoken.len();
            self.pen.text("s-ink s-name", font, (x, y - 7.5), room, start);
            self.pen.text("s-ink", font, (x, y + 9.0), room, end);
            self.pen.spoken.truncate(spoken);
            self.pen.say(name);
        } else {
            self.pen.text(
                "s-ink s-name",
                font,
                (x, if is_shown { y - 7.5 } else { y }),
                room,
                name,
            );
            if is_shown {
                return self.pen.text("s-quiet", plain(13.5), (x, y + 9.0), room, &status);
            }
        }
        if !status.is_empty() {
            self.pen.say(&status);
        }
    }

    /// Draws a cluster member as a disc with its name and status, and its role below.
    /// The rim counts down to its next time-out.
    fn disc(&mut self) {
        let CardAreas { node, head, memory, .. } = *self.place;
        let NodeState { role, status, timer, crown, health, clock, .. } = self.state;
        let ((x, y), radius, name) = (head.centre(), head.w / 2.0, self.survey.name(node));
        self.pen.disc("s-ground", (x, y), radius);
        match timer {
            _ if *health != Health::Up => {}
            Some((timer, whole)) if crown.is_none() => {
                let left = timer.remaining.minus(self.passed);
                self.pen.ring("s-patience", (x, y), radius - 3.0, left, *whole);
            }
            _ => self.pen.disc("s-patience", (x, y), radius - 3.0),
        }
        // The name's last part is large, as the grid shows only that part: the `A` of `replica-a`.
        match name.rsplit_once('-').filter(|(kind, last)| kind.len() < 10 && last.len() == 1) {
            Some((kind, _)) => {
                let initial = self.survey.initial(node);
                self.pen.text("s-own", plain(12.5).centred(), (x, y - 19.0), head.w - 26.0, kind);
                self.pen.text("s-own s-name", bold(22.0).centred(), (x, y - 2.0), head.w, initial);
            }
            None => self.name_on_disc(name),
        }
        self.pen.spoken = vec![name.to_owned()];
        let role = role.as_ref().map(|role| self.survey.role(role));
        let status = status.as_ref().map(|status| self.survey.said(status));
        // A fault's tag takes the role's place, or else the label of the damage does.
        let has_tag = *health != Health::Up || clock.set_ms != 0 || clock.rate != Rate::TRUE;
        match role {
            Some(_) if *health == Health::Down => {}
            Some(role) if has_tag || self.moment.label(node).is_some() => self.pen.say(&role),
            Some(role) => {
                let font = if crown.is_some() { bold(14.0) } else { plain(14.0) };
                self.pen.text(
                    "s-ink s-halo",
                    font.centred(),
                    memory.centre(),
                    memory.w + 16.0,
                    &role,
                );
            }
            None => {}
        }
        let status = status.unwrap_or_default();
        if self.pen.fits(plain(13.5), &status, head.w - 18.0) {
            self.pen.text("s-ink", plain(13.5).centred(), (x, y + 15.5), head.w - 21.0, &status);
        } else {
            self.pen.say(&status);
        }
        self.filled = [memory.y + if has_tag { memory.h + 3.0 } else { 0.0 }; 2];
    }

    /// Writes an own name across a disc, in two lines if need be. It may reach over the rim, which its halo covers.
    fn name_on_disc(&mut self, name: &str) {
        let ((x, y), font) = (self.place.head.centre(), bold(13.0).centred());
        let lines = two_lines(name).filter(|_| font.width(name) > self.place.head.w - 8.0);
        let (start, end) = lines.unwrap_or(("", name));
        let room = self.place.card.w;
        self.pen.text("s-own s-halo", font, (x, y - 15.0), room, start);
        self.pen.text(
            "s-own s-name s-halo",
            font,
            (x, y - if lines.is_some() { 0.0 } else { 5.0 }),
            room,
            end,
        );
    }

    /// Draws a candidate's vote count above its disc, where the leader's crown will be.
    fn tally(&mut self) {
        let [Piece::Item(Item::Tally(tally))] = &self.state.memory[..] else { return };
        if self.state.health != Health::Down {
            let text = format!("{} {}", self.survey.said(&tally.label), items::count(tally));
            self.pen.say(&text);
            let spoken = self.pen.spoken.len();
            let text = if self.layout.zoom < LEAST_ZOOM { items::count(tally) } else { text };
            let w = self.pen.legible(bold(13.5)).width(&text);
            let centre = (self.place.head.centre().0, self.place.head.y - 2.0);
            self.pen.rect("s-tinted", Rect::around(centre, w + 14.0, 20.0), 10.0);
            self.pen.text("s-own", bold(13.5).centred(), centre, w, &text);
            self.pen.spoken.truncate(spoken);
        }
    }

    /// Says the node's role and what it does, as far as there is room. Also tells whether any of it fits.
    fn status(&self, room: f64) -> (String, bool) {
        let NodeState { role, status, timer, health, .. } = self.state;
        let role = role.as_ref().map(|role| self.survey.role(role));
        let mut status = status.as_ref().map(|status| self.survey.said(status));
        let role = role.filter(|role| !self.survey.name(self.place.node).starts_with(role));
        if *health == Health::Down {
            status = Some(words::MEMORY_LOST.say(self.lang).to_owned());
        }
        let (long, short) = match (role, status, timer) {
            (Some(role), Some(status), _) => (format!("{role} · {status}"), role),
            // The short form of a key with a value is only the value: `= a1`.
            (Some(one), ..) | (_, Some(one), _) => {
                let value = one[one.find("= ").unwrap_or(0)..].to_owned();
                (one, value)
            }
            (.., Some((timer, _))) => {
                let left = countdown(self.lang, timer.remaining.minus(self.passed));
                (
                    format!("{} · {left}", self.survey.said(&timer.title)),
                    fill(words::WAITS.say(self.lang), &[left]),
                )
            }
            _ => return (String::new(), false),
        };
        let fits = |text: &str| self.pen.fits(plain(13.5), text, room + 2.0);
        match (fits(&long), fits(&short)) {
            (false, true) => (short, true),
            (is_shown, _) => (long, is_shown),
        }
    }

    fn ice(&mut self) {
        /// Each icicle's position, as a fraction of the card's width, and its length.
        const ICICLES: [(f64, f64); 7] = [
            (0.1, 9.0),
            (0.15, 15.0),
            (0.2, 7.0),
            (0.46, 7.0),
            (0.77, 7.0),
            (0.83, 14.0),
            (0.89, 8.0),
        ];
        let Rect { x, y, w, h } = self.place.card;
        for (from, to) in [(0.74, 0.84), (0.87, 0.89)] {
            let (top, bottom) = (y + 1.0, y + h - 1.0);
            self.pen.polygon(
                "s-glint",
                &[
                    (x + from * w, top),
                    (x + to * w, top),
                    (x + (to - 0.35) * w, bottom),
                    (x + (from - 0.35) * w, bottom),
                ],
            );
        }
        for (share, length) in ICICLES {
            let (x, y) = (x + share * w, y + h);
            self.pen.polygon("s-ice", &[(x - 5.0, y), (x + 5.0, y), (x, y + length)]);
        }
    }

    fn tags(&mut self) {
        let (card, NodeState { health, since, clock, crown, .. }) = (self.place.card, self.state);
        let is_round = self.place.is_round;
        if let Some(is_replaced) = crown {
            self.pen.colour = if *is_replaced { WRONG } else { "s-payment" };
            let (at, size) = match is_round {
                true => ((card.centre().0, card.y - 5.0), 32.0),
                false => ((card.x + (card.w / 8.0).min(28.0), card.y - 1.0), 26.0),
            };
            self.pen.icon("s-crown", Icon::CROWN, at, size);
        }
        let mut tags = Vec::new();
        let paused =
            Some((self.moment.time + self.passed).minus(*since)).filter(|it| it.as_ms() > 0);
        match health {
            Health::Up => {}
            Health::Paused => tags.push((
                Icon::PAUSE,
                words::PAUSED,
                paused.map(|left| countdown(self.lang, left)).unwrap_or_default(),
            )),
            Health::Down => tags.push((Icon::POWER, words::CRASHED, String::new())),
        }
        if clock.set_ms != 0 {
            let (sign, by) =
                (if clock.set_ms > 0 { '+' } else { '−' }, Span::ms(clock.set_ms.unsigned_abs()));
            tags.push((Icon::CLOCK, words::CLOCK, format!("{sign}{}", duration(self.lang, by))));
        }
        if clock.rate != Rate::TRUE {
            tags.push((
                Icon::CLOCK,
                words::CLOCK,
                format!("×{}", decimal(clock.rate.as_permille().into(), 3)),
            ));
        }
        self.pen.colour = FAULT;
        let head = self.place.head;
        let room = (head.w / tags.len() as f64).max(if is_round { 96.0 } else { 82.0 });
        // A card's name is right below its tags.
        let y = if is_round { self.place.memory.centre().1 } else { card.y - 7.0 };
        let corner = head.x + head.w - if head.w > 150.0 { 8.0 } else { 0.0 };
        let mut right = if is_round { card.x + card.w } else { corner };
        for (icon, text, value) in tags {
            let long = fill(text.say(self.lang), &[&value]);
            let is_long = value.is_empty() || self.pen.fits(bold(13.5), &long, room - 26.0);
            right -= 2.0
                + self.pen.tag(icon, if is_long { long.trim() } else { &value }, (right, y), room);
        }
        self.past_tags(if is_round { card.x + card.w + 5.0 } else { right });
    }

    /// Draws a hollow tag for each past fault, to the left of `right`. A tag shows only its icon if room is short.
    fn past_tags(&mut self, mut right: f64) {
        let CardAreas { node, card, is_round, .. } = *self.place;
        let y = card.y + if is_round { 6.0 } else { -7.0 };
        let left =
            card.x + if self.state.crown.is_some() { card.w.min(224.0) / 8.0 + 12.0 } else { -4.0 };
        let tags = self.moment.past.tags(node, self.state.health);
        for (nth, (icon, text)) in tags.iter().enumerate() {
            let (text, font) = (&self.survey.said(text), self.pen.legible(bold(SMALL)));
            let room =
                (right - left - 22.0 * (tags.len() - nth) as f64 - 2.0).min(font.width(text));
            let is_spelled = !is_round && self.pen.fits(font, text, room);
            let w = if is_spelled { room + 25.0 } else { 20.0 };
            right -= w;
            self.pen.rect("s-outlined", Rect { x: right, y: y - 9.0, w, h: 18.0 }, 9.0);
            self.pen.icon("s-own", *icon, (right + 10.0, y), 12.0);
            if is_spelled {
                self.pen.text("s-own", font, (right + 18.0, y), room, text);
            } else {
                self.pen.say(text);
            }
            right -= 2.0;
        }
    }

    /// Draws the label for the card's most serious mark, or for its warning.
    fn damage(&mut self) {
        let CardAreas { node, card, memory, disk, is_round, .. } = *self.place;
        let Some((text, colour)) = self.moment.label(node) else { return };
        let text = self.survey.said(text);
        self.pen.colour = colour;
        if colour != WRONG {
            self.pen.say(&text);
        }
        // The label may use the free room below the head and the memory, or else below everything.
        let bottom =
            |area: Rect, filled: f64| Rect { y: filled, h: area.y + area.h - filled, ..area };
        let places = match disk {
            _ if is_round => {
                [Rect::around((card.centre().0, self.filled[1]), damage::BELOW_DISC.0, 0.0); 2]
            }
            Some(_) => [bottom(memory, self.filled[0]), bottom(card, self.filled[1])],
            None => [bottom(card, self.filled[1]); 2],
        };
        // A deadlock has its own label, and its arrows would cross the card's label.
        if !self.moment.waits.iter().any(|wait| wait.waiter == node && wait.is_in_cycle) {
            damage::label(&mut self.pen, &text, places, self.layout.size);
        }
        for mark in self.moment.marks(node) {
            let said = self.survey.said(&words::DAMAGE.with([mark.text.clone()]));
            if !self.pen.spoken.contains(&said) {
                self.pen.say(&said);
            }
        }
    }

    fn memory(&mut self) {
        let is_lost = self.state.health == Health::Down;
        if !self.state.memory.is_empty() && self.disk_area() == self.place.disk {
            self.pen
                .say(if is_lost { words::MEMORY_LOST } else { words::IN_MEMORY }.say(self.lang));
            let area = self.place.memory;
            self.pieces(
                Rect { h: area.h - MEMORY_PADDING + 0.5, ..area },
                &self.state.memory,
                if is_lost { Span::ZERO } else { self.passed },
            );
            self.filled[0] = self.filled[1];
        }
    }

    /// Returns the disk's area. A disk that is shown only after a crash uses the memory's area.
    fn disk_area(&self) -> Option<Rect> {
        let CardAreas { card, head, memory, .. } = *self.place;
        let y = if memory.x > head.x { card.y } else { memory.y + 2.0 };
        let instead = Rect { y, h: card.y + card.h - y, ..memory };
        self.place.disk.or((!self.state.disk.is_empty()).then_some(instead))
    }

    fn disk(&mut self) {
        let (Some(disk), pieces) = (self.disk_area(), &self.state.disk) else { return };
        let shelf = Rect { x: disk.x + 1.0, y: disk.y + 1.0, w: disk.w - 2.0, h: disk.h - 2.0 };
        self.pen.rect("s-shelf", shelf, CORNER - 1.0);
        for (paint, thick) in [("s-shelf", CORNER), ("s-rim", 1.0)] {
            let is_beside = disk.x > self.place.card.x;
            self.pen.rect(
                paint,
                if is_beside { Rect { w: thick, ..shelf } } else { Rect { h: thick, ..shelf } },
                0.0,
            );
        }
        self.pen.say(words::ON_DISK.say(self.lang));
        let (paint, remark) = match self.state.health {
            Health::Down if disk.w > 100.0 => ("s-quiet", words::DISK_STAYS.say(self.lang)),
            _ if pieces.iter().any(|it| matches!(it, Piece::Unsynced(_))) => {
                ("s-own", words::UNSYNCED.say(self.lang))
            }
            _ => ("s-quiet", ""),
        };
        let font = self.pen.legible(plain(SMALL));
        let w = if remark.is_empty() { 20.0 } else { font.width(remark) + 24.0 };
        let (x, y) = (disk.x + disk.w - w - 8.0, disk.y + 2.0);
        self.pen.colour = FAULT;
        self.pen.rect("s-tab", Rect { x, y: y - 7.0, w, h: 14.0 }, 7.0);
        self.pen.icon(paint, Icon::DISK, (x + 10.0, y), 10.0);
        self.pen.text(paint, font, (x + 18.0, y), w, remark);
        // A coordinator's disk is large and stays empty for a long time, so its icon alone does not explain the area.
        let is_down = self.state.health == Health::Down;
        if pieces.is_empty()
            && (is_down || self.survey.cast.kind(self.place.node) == Machine::Coordinator)
        {
            let text = if is_down { words::EMPTY } else { EMPTY_DISK };
            let at = (disk.x + 11.0, disk.y + 21.0);
            self.pen.text("s-quiet", plain(13.5), at, disk.w - 14.0, text.say(self.lang));
        }
        let area = Rect { y: disk.y + 11.0, h: disk.h - DISK_PADDING + 0.5, ..disk };
        self.pieces(area, pieces, self.passed);
    }

    fn pieces(&mut self, area: Rect, pieces: &[Piece], passed: Span) {
        let NodeState { clock, memory, disk, .. } = self.state;
        let has_clock = memory.iter().chain(disk).any(|it| matches!(it, Piece::Item(Item::Clock)));
        let mut column =
            Column::new(&mut self.pen, self.survey, self.place.node, (area.x, area.y), area.w);
        column.floor = area.y + area.h;
        column.is_below_head = area.x == self.place.head.x;
        column.has_button = self.state.health == Health::Up;
        column.passed = Span::us(passed.as_ms().saturating_mul(clock.rate.as_permille().into()));
        column.clock_ms =
            has_clock.then(|| self.moment.time.as_ms() as i64 + clock.set_ms + clock.gained_ms);
        column.set_ms = clock.set_ms;
        column.guilty = self.moment.marks(self.place.node).map(|mark| mark.subject).collect();
        let spare = pieces.iter().rev().take_while(|piece| **piece == Piece::Item(Item::Space));
        let pieces = &pieces[..pieces.len() - spare.count()];
        let h = if self.layout.is_brief {
            column.pieces_within(pieces, area.h)
        } else {
            column.pieces(pieces)
        };
        self.filled[1] = self.filled[1].max(area.y + h);
    }
}

/// Draws a cycle of waiting: an arrow from each waiter to the holder of its lock.
pub fn deadlock(lang: Lang, layout: &Layout, moment: &StageState) -> Vec<Shape> {
    let mut pen = Pen { colour: moment.alarm(), ..Pen::on(layout) };
    let cycle = moment.waits.iter().filter(|it| it.is_in_cycle);
    let arrows: Vec<_> = cycle.filter_map(|it| layout.detour(it.waiter, it.holder)).collect();
    for arrow in &arrows {
        pen.draw("s-cycle", Figure::Path(arrow.path()));
        pen.arrowhead(arrow.at(arrow.ends[0], 0.93), arrow.at(arrow.ends[0], 1.0));
    }
    if let Some(back) = arrows.iter().find(|it| it.ends[0] > it.ends[1]) {
        let ((x, y), text) = (back.at(back.ends[0], 0.5), words::DEADLOCK.say(lang));
        pen.tag(Icon::WARNING, text, (x + bold(13.5).width(text) / 2.0 + 15.0, y), f64::MAX);
    }
    pen.shapes
}
