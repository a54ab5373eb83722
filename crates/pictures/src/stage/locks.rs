//! Draws a lock: its holder, the ring of its lease, and who waits for it.

use faultline_arenas::card::{LockRecord, LockState, RecordKind};
use faultline_arenas::wording::Phrase;
use faultline_engine::words::{Text, stage as words};

use super::Icon;
use super::initials::two_lines;
use super::items::{Column, GAP, LINE};
use super::pen::{Point, bold, countdown, plain};
use crate::scene::GREY;
use crate::scene::labels::Rect;

impl Column<'_> {
    /// Draws a lock, and returns its height.
    pub(super) fn lock(&mut self, lock: &LockState) -> f64 {
        let (survey, top) = (self.survey, self.y);
        self.pen.say(words::LOCK.say(survey.lang));
        self.pen.colour = lock.holder.map_or(GREY, |holder| survey.colour(holder));
        let holder = lock.holder.map_or(words::FREE.say(survey.lang), |node| survey.name(node));
        let mut h = match &lock.name {
            Some(name) => self.named_lock(lock, &self.said(name), holder),
            None if self.is_brief => self.named_lock(lock, "", holder),
            None if self.w > 150.0 => self.large_lock(lock, holder),
            None => self.small_lock(lock),
        };
        if !lock.waiting.is_empty() && !self.is_brief {
            self.y += h + GAP / 2.0;
            let (places, more) =
                self.flow(words::WAITING.say(survey.lang), &vec![16.0; lock.waiting.len()]);
            for (node, place) in lock.waiting.iter().zip(places) {
                self.initial(*node, (place.x + 8.0, place.y + LINE / 2.0), false);
            }
            self.y = top;
            h += more;
        }
        h
    }

    /// Draws the lock of a row that the run is about: its name, its holder, and who waits.
    #[inline(never)]
    pub(super) fn row_lock(&mut self, lock: &LockState) -> f64 {
        let (survey, radius) = (self.survey, (self.w / 10.0).min(20.0));
        let x = self.x + 2.0 * radius + 11.0;
        let (room, y) =
            (self.x + self.w - x, self.y + if lock.waiting.is_empty() { 14.0 } else { 6.0 });
        self.pen.say(words::LOCK.say(survey.lang));
        self.pen.colour = lock.holder.map_or(GREY, |holder| survey.colour(holder));
        self.dial(lock, (self.x + radius + 2.0, self.y + 23.0), radius);
        let name = self.said(&Phrase::Words(words::ROW, lock.name.iter().cloned().collect()));
        self.pen.text("s-quiet", plain(13.5), (x, y), room, &name);
        let (font, holder) = match lock.holder {
            Some(holder) => (bold(15.0), survey.name(holder)),
            None => (plain(15.0), words::FREE.say(survey.lang)),
        };
        self.pen.text("s-own", font, (x, y + 16.0), room, holder);
        for (nth, waiter) in (2..).zip(&lock.waiting) {
            self.pen.colour = survey.colour(*waiter);
            let waits = self.said(&words::WAITER.with([survey.name(*waiter).into()]));
            self.pen.text("s-own", bold(14.0), (x, y + 17.0 * f64::from(nth)), room, &waits);
        }
        30.0 + 17.0 * lock.waiting.len().max(1) as f64
    }

    /// Draws a lock as a file, a znode or a key, with its owner and the time until it expires.
    #[inline(never)]
    pub(super) fn lock_record(&mut self, lock: &LockState, record: &LockRecord) -> f64 {
        let (icon, absent, ends) = match record.kind {
            RecordKind::File => (
                Icon::FILE,
                Text::new("no lock file", "没有锁文件"),
                Text::new("stale in", "距失效"),
            ),
            RecordKind::Znode => {
                (Icon::ZNODE, Text::new("no znode", "没有 znode"), Text::new("session", "会话"))
            }
            RecordKind::Key => {
                (Icon::KEY, Text::new("no key", "没有键"), Text::new("lease", "租约"))
            }
        };
        let (survey, area, top) = (self.survey, self.area(40.0), self.y);
        let indent = if self.w > 130.0 { 34.0 } else { 3.0 };
        let (x, room) = (self.x + indent, self.w - indent - 3.0);
        self.pen.colour = lock.holder.map_or(GREY, |holder| survey.colour(holder));
        self.pen.rect(lock.holder.map_or("s-vacant", |_| "s-tinted"), area, 6.0);
        if self.w > 130.0 {
            self.pen.icon("s-own", icon, (self.x + 17.0, top + 20.0), 25.0);
        }
        let Some(holder) = lock.holder else {
            self.pen.text("s-quiet", plain(14.0), (x, top + 20.0), room, absent.say(survey.lang));
            return area.h;
        };
        let owner = record
            .detail
            .as_ref()
            .map(|detail| format!("{} · {}", survey.name(holder), self.said(detail)));
        let owner = owner.filter(|text| self.pen.fits(bold(14.0), text, room));
        let name = if self.pen.fits(plain(13.0), &record.name, room) {
            &record.name
        } else {
            record.name.trim_end_matches('/').rsplit('/').next().unwrap_or_default()
        };
        self.pen.text("s-ink", plain(13.0), (x, top + 11.0), room, name);
        self.pen.text(
            "s-own",
            bold(14.0),
            (x, top + 28.0),
            room,
            owner.as_deref().unwrap_or(survey.name(holder)),
        );
        self.y += area.h + 5.0;
        let below = match (lock.left, &lock.note) {
            (Some(left), _) => {
                let (left, middle) = (left.minus(self.passed), (indent / 2.0).max(9.0));
                self.pen.rect(
                    "s-own",
                    Rect { x: self.x + middle - 1.0, y: self.y - 5.0, w: 2.0, h: 7.0 },
                    0.0,
                );
                self.pen.ring(
                    "s-lease",
                    (self.x + middle, self.y + LINE / 2.0),
                    7.5,
                    left,
                    survey.scales[self.node.index()].longest_lease,
                );
                self.pair(
                    "s-own",
                    (indent.max(21.0), 0.0),
                    ends.say(survey.lang),
                    &countdown(survey.lang, left),
                )
            }
            (None, Some(note)) => self.centred("s-own", plain(13.5), 0.0, &self.said(note)),
            (None, None) => 0.0,
        };
        self.y = top;
        area.h + 5.0 + below
    }

    fn named_lock(&mut self, lock: &LockState, name: &str, holder: &str) -> f64 {
        let first = self.pen.shapes.len();
        let (icon, ground) =
            lock.holder.map_or((Icon::UNLOCKED, "s-vacant"), |_| (Icon::LOCK, "s-tinted"));
        self.pen.icon("s-own", icon, (self.x + 11.0, self.y + LINE / 2.0), 15.0);
        let value = self.left(lock).map_or(holder.to_owned(), |left| format!("{holder} · {left}"));
        let h = self.pair("s-ink", (22.0, 5.0), name, &value);
        self.pen.behind(first, ground, self.area(h), 6.0);
        h
    }

    fn large_lock(&mut self, lock: &LockState, holder: &str) -> f64 {
        self.dial(lock, (self.x + 32.0, self.y + 32.0), 22.0);
        let left = self.left(lock).map(|left| self.said(&words::LEFT.with([left.into()])));
        let remarks: Vec<String> =
            left.into_iter().chain(lock.note.iter().map(|it| self.said(it))).collect();
        let (x, room) = (self.x + 73.0, self.w - 73.0);
        let mut y = self.y + 32.0 - 9.5 * remarks.len() as f64;
        let font = lock.holder.map_or(plain(16.0), |_| bold(16.0));
        match two_lines(holder).filter(|_| !self.pen.fits(font, holder, room)) {
            Some((start, end)) => {
                let spoken = self.pen.spoken.len();
                self.pen.text("s-own", bold(14.0), (x, y - 7.0), room, start);
                y += 7.0;
                self.pen.text("s-own", bold(14.0), (x, y), room, end);
                self.pen.spoken.truncate(spoken);
                self.pen.say(holder);
            }
            None => self.pen.text("s-own", font, (x, y), room, holder),
        }
        for remark in remarks {
            y += 19.0;
            self.pen.text("s-own", plain(14.5), (x, y), room, &remark);
        }
        65.0
    }

    fn small_lock(&mut self, lock: &LockState) -> f64 {
        let is_beside = self.w > 90.0;
        let (x, y) = (self.x + if is_beside { 24.0 } else { self.w / 2.0 }, self.y + 21.0);
        self.dial(lock, (x, y), 14.5);
        lock.holder.into_iter().for_each(|node| self.initial(node, (x + 15.0, y + 13.0), false));
        let free = lock.holder.map_or(words::FREE.say(self.survey.lang), |_| "");
        let (text, mut h) = (self.left(lock).unwrap_or(free.to_owned()), 42.0);
        if is_beside {
            self.pen.text("s-own", plain(14.0), (x + 28.0, y), self.w - 52.0, &text);
        } else {
            h += 3.0 + self.centred("s-own", plain(13.5), h + 3.0, &text);
        }
        h + lock
            .note
            .as_ref()
            .map_or(0.0, |note| self.centred("s-own", plain(13.5), h + 2.0, &self.said(note)))
    }

    fn left(&self, lock: &LockState) -> Option<String> {
        lock.left.map(|left| countdown(self.survey.lang, left.minus(self.passed)))
    }

    fn dial(&mut self, lock: &LockState, centre: Point, radius: f64) {
        if lock.holder.is_none() {
            self.pen.disc("s-vacant", centre, radius + 2.0);
            return self.pen.icon("s-quiet", Icon::UNLOCKED, centre, 1.25 * radius);
        }
        self.pen.disc("s-own", centre, radius);
        self.pen.icon("s-on", Icon::LOCK, centre, 1.25 * radius);
        if let Some(left) = lock.left {
            let whole = self.survey.scales[self.node.index()].longest_lease;
            self.pen.ring("s-lease", centre, 1.3 * radius, left.minus(self.passed), whole);
        }
    }
}
