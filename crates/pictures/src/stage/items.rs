//! Draws the pieces of a memory or a disk, one below the other. `StageNeeds` measures the pieces by drawing them.

use faultline_arenas::card::{Item, Slip, Stamp, Tally};
use faultline_arenas::damage::Subject;
use faultline_arenas::wording::Phrase;
use faultline_engine::words::stage as words;
use faultline_kernel::{NodeId, Span};

use super::content::Piece;
use super::font::SMALL;
use super::pen::{FAULT, Font, INHERITED, NEXT_LINE, Pen, Point, WRONG, bold, countdown, plain};
use super::{Icon, StageNeeds};
use crate::scene::GREY;
use crate::scene::labels::Rect;

/// The height of a text's first line. Each further line adds `NEXT_LINE`.
pub(super) const LINE: f64 = 21.0;
pub(super) const GAP: f64 = 3.0;
const MOST_TICKETS: usize = 8;
/// The time of day at which every run begins: noon.
const START_S: i64 = 12 * 3600;

/// The place where the next piece is drawn.
pub(super) struct Column<'a> {
    pub(super) pen: &'a mut Pen,
    pub(super) survey: &'a StageNeeds,
    pub(super) node: NodeId,
    pub(super) x: f64,
    pub(super) y: f64,
    pub(super) w: f64,
    /// The bottom of the area for all pieces, or zero while they are only measured.
    pub(super) floor: f64,
    /// The time since the step, by the node's clock.
    pub(super) passed: Span,
    /// The node's clock at the step, if its card shows it.
    pub(super) clock_ms: Option<i64>,
    /// The sum of the jumps of the node's clock.
    pub(super) set_ms: i64,
    /// The things on this card that break a law.
    pub(super) guilty: Vec<Subject>,
    /// Whether pieces take their lowest form, for lack of room.
    pub(super) is_brief: bool,
    /// Whether the card's head is above the column, and not beside it.
    pub(super) is_below_head: bool,
    /// Whether a button takes the place of a statement that is ready to run.
    pub(super) has_button: bool,
}

/// Formats the number of yes votes out of all voters.
pub(super) fn count(tally: &Tally) -> String {
    let yes = tally.votes.iter().filter(|(_, vote)| *vote == Some(true)).count();
    format!("{yes}/{}", tally.votes.len())
}

impl<'a> Column<'a> {
    pub(super) fn new(
        pen: &'a mut Pen,
        survey: &'a StageNeeds,
        node: NodeId,
        (x, y): Point,
        width: f64,
    ) -> Column<'a> {
        let margin = ((width - 22.0) / 15.0).floor().clamp(0.0, 10.0);
        let (x, w) = (x + margin, width - 2.0 * margin);
        Column {
            pen,
            survey,
            node,
            x,
            y,
            w,
            floor: 0.0,
            passed: Span::ZERO,
            clock_ms: Some(0),
            set_ms: 0,
            guilty: Vec::new(),
            is_brief: false,
            is_below_head: false,
            has_button: false,
        }
    }

    /// Draws pieces, and returns their height.
    pub(super) fn pieces(&mut self, pieces: &[Piece]) -> f64 {
        let top = self.y;
        for piece in pieces {
            self.pen.colour = INHERITED;
            self.y += self.piece(piece) + GAP;
        }
        self.pen.colour = INHERITED;
        self.y - top
    }

    fn piece(&mut self, piece: &Piece) -> f64 {
        match piece {
            Piece::Large(item) => self.item(item, !self.is_brief),
            Piece::Record(item @ Item::Lock(lock), record) if !self.is_brief => {
                self.judged(item, &|column| column.lock_record(lock, record))
            }
            Piece::Item(item) | Piece::Record(item, _) => self.item(item, false),
            Piece::Ballot(item, proposer) => {
                self.pen.colour = self.survey.colour(*proposer);
                self.item(item, false)
            }
            Piece::Unsynced(item) => {
                let h = self.item(item, false);
                self.pen.colour = FAULT;
                self.pen.rect("s-dashed", self.grown(h, 2.0), 7.0);
                h
            }
            Piece::Belief { icon, text, remark, is_wrong } => {
                let is_wrong = *is_wrong || self.guilty.contains(&Subject::Claim);
                self.pen.colour = if is_wrong { WRONG } else { INHERITED };
                self.bubble(*icon, text, remark.as_ref())
            }
            Piece::Task(task, but) => self
                .task(&words::TASK.with([self.survey.renaming.number(*task).into()]), but.as_ref()),
            Piece::Copy(amount, but) => self.copy(*amount, but.as_ref()),
            Piece::Vacant(text) => {
                let h = if self.is_brief { LINE } else { 32.0 };
                self.pen.rect("s-vacant", self.area(h), h / 2.0);
                self.centred(
                    "s-quiet",
                    plain(13.5),
                    (h - NEXT_LINE) / 2.0,
                    text.say(self.survey.lang),
                );
                h
            }
            Piece::More(count) => self.centred(
                "s-quiet",
                plain(13.5),
                0.0,
                &self.said(&words::MORE_ITEMS.with([count.into()])),
            ),
        }
    }

    fn item(&mut self, item: &Item, is_large: bool) -> f64 {
        self.judged(item, &|column| column.plain_item(item, is_large && column.w > 130.0))
    }

    /// Draws an item, in red if it breaks a law.
    fn judged(&mut self, item: &Item, draw: &dyn Fn(&mut Self) -> f64) -> f64 {
        let (first, h) = (self.pen.shapes.len(), draw(self));
        if self.guilty.iter().any(|subject| subject.is_item(item)) {
            self.pen.redden(first);
            self.pen.colour = WRONG;
            self.pen.behind(first, "s-soft", self.grown(h, 1.5), 6.0);
        }
        h
    }

    #[deny(clippy::wildcard_enum_match_arm, reason = "a new item needs its drawing")]
    fn plain_item(&mut self, item: &Item, is_large: bool) -> f64 {
        match item {
            Item::Lock(lock) if is_large => self.row_lock(lock),
            Item::Amount(label, amount) if is_large => self.wallet(label, *amount),
            Item::Lock(lock) => self.lock(lock),
            Item::Thought(text) => self.bubble(None, text, None),
            Item::Token(label, number) => self.token(label, number),
            Item::Amount(label, amount) => self.amount("s-ink", label, *amount),
            Item::Slip(slip) => self.slip(slip),
            Item::Position(text) => self.position(text),
            Item::Queue(label, tickets) => self.queue(label, tickets),
            Item::Log(cells) => self.log(cells),
            Item::Tally(tally) => self.tally(tally),
            Item::Code(code) => self.statement(code),
            Item::Table(table) => self.table(table),
            Item::Clock => {
                self.pen.icon("s-quiet", Icon::CLOCK, (self.x + 8.0, self.y + LINE / 2.0), 16.0);
                let now = self.time_of_day(self.passed.as_ms() as i64).unwrap_or_default();
                self.pair("s-ink", (20.0, 0.0), words::ITS_CLOCK.say(self.survey.lang), &now)
            }
            Item::Fact(label, value) => {
                self.pair("s-ink", (0.0, 0.0), &self.said(label), &self.said(value))
            }
            // `StageState` turns a count into a fact before drawing, so this is reached only when measuring.
            Item::Count(label, _) => self.pair("s-ink", (0.0, 0.0), &self.said(label), "000"),
            Item::Space => LINE,
            Item::Plan(steps) => self.plan(steps),
            Item::Page(page) => self.page(page),
            Item::Crowd(label, count) => self.crowd(label, *count),
            Item::Ring(ring) => self.hash_ring(ring),
            _ => 0.0,
        }
    }

    pub(super) fn said(&self, text: &Phrase) -> String {
        self.survey.said(text)
    }

    pub(super) fn area(&self, h: f64) -> Rect {
        self.grown(h, 0.0)
    }

    pub(super) fn grown(&self, h: f64, by: f64) -> Rect {
        Rect { x: self.x - by, y: self.y - by, w: self.w + 2.0 * by, h: h + 2.0 * by }
    }

    /// Draws a centred text in one or two lines, at the vertical offset `down`. Returns its height.
    pub(super) fn centred(
        &mut self,
        paint: &'static str,
        font: Font,
        down: f64,
        text: &str,
    ) -> f64 {
        let mut h = 0.0;
        for line in font.lines(text, self.w - 8.0) {
            let at = (self.x + self.w / 2.0, self.y + down + h + NEXT_LINE / 2.0);
            self.pen.text(paint, font.centred(), at, self.w - 8.0, line);
            h += NEXT_LINE;
        }
        h
    }

    /// Writes a label, and its value beside it or below it, within two margins. Returns their height.
    pub(super) fn pair(
        &mut self,
        paint: &'static str,
        margins: (f64, f64),
        label: &str,
        value: &str,
    ) -> f64 {
        let (left, right) = (self.x + margins.0, self.x + self.w - margins.1);
        let (thin, strong) = (plain(13.5), bold(13.5).right());
        let share = (right - left - 5.0) / (thin.width(label) + strong.width(value));
        let mut y = self.y + LINE / 2.0;
        if share >= SMALL / thin.size {
            self.pen.text(paint, thin, (left, y), share * thin.width(label), label);
            self.pen.text(paint, strong, (right, y), share * strong.width(value), value);
            return LINE;
        }
        // A label that has its line to itself may reach into the margin. Without a label, the value is beside the icon there.
        let for_value = if label.is_empty() { right - left } else { self.w - 2.0 * margins.1 };
        for (font, x, room, text) in
            [(thin, left, self.w - margins.0 - 1.0, label), (strong, right, for_value, value)]
        {
            for line in font.lines(text, room).into_iter().filter(|it| !it.is_empty()) {
                self.pen.text(paint, font, (x, y), room, line);
                y += NEXT_LINE;
            }
        }
        y - self.y + LINE / 2.0 - NEXT_LINE
    }

    /// Draws a node as a small disc with its initial.
    pub(super) fn initial(&mut self, node: NodeId, centre: Point, is_filled: bool) {
        let name = self.survey.name(node);
        let before = std::mem::replace(&mut self.pen.colour, self.survey.colour(node));
        let (ground, ink) = if is_filled { ("s-own", "s-on") } else { ("s-outlined", "s-own") };
        self.pen.disc(ground, centre, 8.0);
        self.pen.text(ink, bold(SMALL).centred(), centre, 14.0, self.survey.initial(node));
        self.pen.spoken.pop();
        self.pen.say(name);
        self.pen.colour = before;
    }

    /// Draws a yes vote. A tick replaces an initial that could be read as the vote, such as the N of `bank-north`.
    fn yes(&mut self, voter: NodeId, centre: Point) {
        let name = self.survey.name(voter);
        let ours = &self.survey.cast.names[voter.index()];
        if ours.rsplit('-').next().is_some_and(|last| last.len() == 1) {
            return self.initial(voter, centre, true);
        }
        let before = std::mem::replace(&mut self.pen.colour, self.survey.colour(voter));
        self.pen.disc("s-own", centre, 8.0);
        self.pen.icon("s-on", Icon::TICK, centre, 12.0);
        self.pen.say(name);
        self.pen.colour = before;
    }

    fn time_of_day(&self, after_ms: i64) -> Option<String> {
        let s = (START_S + (self.clock_ms? + after_ms).div_euclid(1_000)).rem_euclid(24 * 3600);
        Some(format!("{:02}:{:02}:{:02}", s / 3600, s / 60 % 60, s % 60))
    }

    fn bubble(&mut self, icon: Option<Icon>, text: &Phrase, remark: Option<&Phrase>) -> f64 {
        let (first, text) = (self.pen.shapes.len(), self.said(text));
        let (font, edge) = if self.w < 170.0 {
            (bold(14.0), if self.is_brief { 3.0 } else { 6.0 })
        } else {
            (bold(15.0), 8.0)
        };
        let (middle, wide) = (self.x + self.w / 2.0, font.width(&text));
        let mut h = edge;
        h += match icon {
            Some(icon) if wide + 32.0 <= self.w => {
                self.pen.icon("s-own", icon, (middle - wide / 2.0 - 1.0, self.y + h + 6.5), 17.0);
                self.pen.text(
                    "s-own",
                    font.centred(),
                    (middle + 10.0, self.y + h + 7.0),
                    wide,
                    &text,
                );
                NEXT_LINE
            }
            _ => self.centred("s-own", font, h, &text),
        };
        match remark.map(|it| self.said(it)) {
            Some(remark) if self.w < 75.0 || self.is_brief && self.floor - self.y < 50.0 => {
                self.pen.say(&remark)
            }
            Some(remark) => h += 2.0 + self.centred("s-own", plain(13.0), h + 2.0, &remark),
            None => {}
        }
        h += edge;
        self.pen.behind(first, "s-tinted", self.area(h), (h / 2.0).min(self.w / 9.0));
        // The bubble's dots point to the card's head, and would cover any piece above the bubble.
        if self.w > 140.0 && first == 0 && self.is_below_head {
            self.pen.disc("s-tinted", (self.x + 30.0, self.y - 0.5), 3.2);
            self.pen.disc("s-tinted", (self.x + 25.0, self.y - 5.5), 1.7);
        }
        h
    }

    fn task(&mut self, text: &Phrase, but: Option<&Phrase>) -> f64 {
        let first = self.pen.shapes.len();
        self.pen.colour = but.map_or(INHERITED, |_| WRONG);
        let mut h = 8.0 + self.centred("s-own", bold(15.0), 8.0, &self.said(text));
        h += but.map_or(0.0, |but| self.centred("s-own", plain(SMALL), h + 2.0, &self.said(but)))
            + 8.0;
        self.pen.behind(first, "s-tinted", self.area(h), 5.0);
        self.pen.rect("s-own", Rect { w: 5.0, ..self.area(h) }, 2.5);
        h
    }

    fn token(&mut self, label: &Phrase, number: &Phrase) -> f64 {
        let (label, number) = (self.said(label), format!("#{}", self.said(number)));
        let w = (bold(13.5).width(&number) + 18.0).min(self.w);
        let (x, y, middle) = (self.x, self.y, self.y + LINE / 2.0);
        let (right, bottom) = (x + w, y + LINE);
        self.pen.polygon(
            "s-own",
            &[
                (x, middle),
                (x + 7.0, y),
                (right - 7.0, y),
                (right, middle),
                (right - 7.0, bottom),
                (x + 7.0, bottom),
            ],
        );
        self.pen.text("s-on", bold(13.5).centred(), (x + w / 2.0, middle), w - 8.0, &number);
        if !plain(14.0).fits(&label, self.w - w - 6.0) {
            return LINE + self.centred("s-ink", plain(13.5), LINE + 1.0, &label);
        }
        self.pen.text("s-ink", plain(14.0), (right + 6.0, middle), self.w - w - 6.0, &label);
        LINE
    }

    fn slip(&mut self, slip: &Slip) -> f64 {
        let (first, mark) = (self.pen.shapes.len(), (self.x + 11.0, self.y + LINE / 2.0));
        let (icon, ground, ink) = match slip.stamp {
            Stamp::Open => (Icon::DOTS, "s-slip", "s-ink"),
            Stamp::Tentative => (Icon::DOTS, "s-dashed", "s-ink"),
            Stamp::Done => (Icon::TICK, "s-slip", "s-ink"),
            Stamp::Refused => (Icon::CROSS, "s-slip", "s-quiet"),
            Stamp::Wrong => (Icon::WARNING, "s-tinted", "s-own"),
        };
        self.pen.colour = if slip.stamp == Stamp::Wrong { WRONG } else { GREY };
        match slip.by {
            Some(node) => self.initial(node, mark, true),
            None => self.pen.icon(ink, icon, mark, 14.0),
        }
        let ignored = if slip.ignores_jumps { self.set_ms } else { 0 };
        let end = slip.left.map(|left| match self.time_of_day(left.as_ms() as i64 - ignored) {
            Some(time) => words::UNTIL.with([time.into()]),
            None => words::LEFT.with([countdown(self.survey.lang, left.minus(self.passed)).into()]),
        });
        let value = self.said(end.as_ref().unwrap_or(&slip.value));
        let h = self.pair(ink, (22.0, 5.0), &self.said(&slip.label), &value);
        self.pen.behind(first, ground, self.area(h), 6.0);
        h
    }

    fn position(&mut self, text: &Phrase) -> f64 {
        let (text, x, y) = (self.said(text), self.x, self.y + 6.0);
        let line = (self.w - bold(SMALL).width(&text) - 5.0).max(8.0);
        self.pen.colour = "of-1";
        self.pen.polygon("s-own", &[(x, y - 5.0), (x + 8.0, y), (x, y + 5.0)]);
        self.pen.rect("s-own", Rect { x, y: y - 1.0, w: line, h: 2.0 }, 1.0);
        self.pen.text("s-own", bold(SMALL).right(), (x + self.w, y), self.w - line, &text);
        12.0
    }

    /// Draws a label, and lays out boxes of the given `widths` after it, wrapping as needed.
    /// Returns the boxes and the total height.
    pub(super) fn flow(&mut self, label: &str, widths: &[f64]) -> (Vec<Rect>, f64) {
        self.pen.text("s-quiet", plain(13.5), (self.x, self.y + LINE / 2.0), self.w, label);
        let (mut x, mut y) = (plain(13.5).width(label) + 5.0, 0.0);
        let place = |w: &f64| {
            if x + w > self.w {
                x = 0.0;
                y = y + LINE + 3.0;
            }
            let rect = Rect { x: self.x + x, y: self.y + y, w: w.min(self.w), h: LINE };
            x += w + 3.0;
            rect
        };
        (widths.iter().map(place).collect(), y + LINE)
    }

    #[inline(never)]
    fn queue(&mut self, label: &Phrase, tickets: &[(Phrase, Option<NodeId>)]) -> f64 {
        let label = self.said(label);
        if tickets.is_empty() {
            return self.pair("s-quiet", (0.0, 0.0), &label, words::EMPTY.say(self.survey.lang));
        }
        let mut shown: Vec<_> =
            tickets.iter().take(MOST_TICKETS).map(|(text, by)| (self.said(text), *by)).collect();
        if tickets.len() > MOST_TICKETS {
            shown.push((format!("+{}", tickets.len() - MOST_TICKETS), None));
        }
        let indent = |by: Option<NodeId>| by.map_or(0.0, |_| 17.0);
        let widths: Vec<f64> =
            shown.iter().map(|(text, by)| bold(13.5).width(text) + 12.0 + indent(*by)).collect();
        let (places, h) = self.flow(&label, &widths);
        for ((text, by), place) in shown.into_iter().zip(places) {
            let (y, room) = (place.y + LINE / 2.0, place.w - indent(by));
            self.pen.colour = by.map_or(GREY, |node| self.survey.colour(node));
            self.pen.rect("s-tinted", place, 5.0);
            self.pen.text(
                "s-ink",
                bold(13.5).centred(),
                (place.x + place.w - room / 2.0, y),
                room - 6.0,
                &text,
            );
            by.into_iter().for_each(|node| self.initial(node, (place.x + 11.0, y), true));
        }
        h
    }

    #[inline(never)]
    fn tally(&mut self, tally: &Tally) -> f64 {
        let (word, count) = (self.said(&tally.label), count(tally));
        let label = format!("{word} {count}");
        if plain(13.5).width(&label) + 2.0 + 19.0 * tally.votes.len() as f64 > self.w {
            return self.pair("s-ink", (0.0, 0.0), &word, &count);
        }
        let (places, h) = self.flow(&label, &vec![16.0; tally.votes.len()]);
        for ((voter, vote), place) in tally.votes.iter().zip(places) {
            let centre = (place.x + 8.0, place.y + LINE / 2.0);
            match vote {
                Some(true) => self.yes(*voter, centre),
                Some(false) => self.pen.icon("s-ink", Icon::CROSS, centre, 16.0),
                None => self.pen.disc("s-vacant", centre, 7.5),
            }
        }
        h
    }
}
