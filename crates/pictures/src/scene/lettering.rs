//! Places the texts among the lanes, the most important first. A text without a free place is left out.

use super::labels::{APART, Face, LINE, Label, Placer, Rect, width};
use super::route::Route;
use super::{Arrow, Band, Bar, BarKind, Flag, Flight, Mark, MarkKind, Plan, TimerTick};
use crate::protocols::simulation::Health;

/// Lanes are close if they have less height than this.
const CLOSE: f64 = 42.0;
/// A run with fewer steps has room to name every forced write.
const SHORT: usize = 20;

/// Everything among the lanes that can have a text.
pub(super) struct Items {
    pub(super) bands: Vec<Band>,
    pub(super) bars: Vec<Bar>,
    pub(super) arrows: Vec<Arrow>,
    pub(super) flights: Vec<Flight>,
    pub(super) timers: Vec<TimerTick>,
    pub(super) marks: Vec<Mark>,
}

/// Writes on bars and bands, where no later bar and no sign covers them.
pub(super) fn label_bars(plan: &Plan<'_>, items: &mut Items, flags: &[Flag], placer: &mut Placer) {
    let signs = items.marks.iter().filter(|mark| mark.is_sign());
    let mut covers: Vec<Rect> = signs.map(|mark| Rect::around(mark.at, 14.0, 2.0)).collect();
    let arrows = items.arrows.iter().map(|arrow| arrow.route);
    let poles = flags.iter().map(|flag| Route::straight((flag.x, 0.0), (flag.x, plan.frame.axis)));
    let routes: Vec<_> =
        arrows.chain(items.flights.iter().map(|flight| flight.route)).chain(poles).collect();
    let mut write = |area: Rect, texts: &[String]| {
        let covered: Vec<_> = covers.iter().copied().filter(|it| it.overlaps(&area)).collect();
        covers.push(area);
        let crossings = routes.iter().filter_map(|route| route.crossing(&area));
        let crossed: Vec<_> = crossings.chain(covered.iter().copied()).collect();
        // The longest text that no line crosses, or else the shortest.
        let clear = texts.iter().map(|text| (text, &crossed));
        let (text, room) = (clear.chain(texts.last().map(|text| (text, &covered))))
            .find_map(|(text, covers)| Some((text, inside(plan, area, text, covers, placer)?)))?;
        Some(placer.write(text, room))
    };
    let (down, paused): (Vec<_>, Vec<_>) =
        items.bands.iter_mut().partition(|band| band.health == Health::Down);
    for band in down {
        band.label = write(band.area(), &[plan.words.crashed.into()]);
    }
    for bar in items.bars.iter_mut().rev() {
        bar.label = write(bar.area(), &bar.texts);
    }
    for band in paused {
        band.label = write(band.area(), &[plan.words.paused.into()]);
    }
}

/// Finds room for a text in the first uncovered stretch of `area` that is long enough.
fn inside(
    plan: &Plan<'_>,
    area: Rect,
    text: &str,
    covers: &[Rect],
    placer: &Placer,
) -> Option<Rect> {
    if plan.frame.bar_height() < 13.0 {
        return None;
    }
    let (w, h) = (width(text, Face::Sans) + 4.0, LINE - 2.0 * APART);
    let y = area.centre().1 - h / 2.0;
    let starts = [area.x].into_iter().chain(covers.iter().map(|cover| cover.x + cover.w));
    starts.map(|x| Rect { x: x.max(plan.left()) + 3.0, y, w, h }).find(|room| {
        room.x + w <= area.x + area.w
            && !covers.iter().any(|cover| cover.overlaps(room))
            && placer.is_free(room)
    })
}

/// Labels messages, marks and timers.
pub(super) fn label_the_rest(plan: &Plan<'_>, items: &mut Items, mut placer: Placer) {
    let Items { bands, bars, arrows, flights, timers, marks } = items;
    bars.iter().for_each(|bar| placer.take(bar.area()));
    bands.iter().filter(|it| it.health == Health::Down).for_each(|it| placer.take(it.area()));
    for mark in marks.iter() {
        let size = if mark.is_sign() { 16.0 } else { 7.0 };
        placer.take(Rect::around(mark.at, size, size));
    }
    let ends = arrows.iter().map(|it| (it.route.end, it.end.0));
    for ((x, y), read) in ends.chain(flights.iter().map(|it| (it.route.end, it.end.0))) {
        if read > x {
            placer.take(Rect { x, y: y - 0.5, w: read - x, h: 1.0 });
        }
    }
    let grips = flights.iter().map(|it| it.end).chain(timers.iter().map(|it| it.at));
    grips.for_each(|at| placer.take(Rect::around(at, 16.0, 16.0)));
    let routes = arrows.iter().map(|it| it.route).chain(flights.iter().map(|it| it.route));
    let mut space = Space { plan, placer, routes: routes.collect() };

    for mark in marks.iter_mut().rev().filter(|mark| mark.is_telling) {
        mark.label = space.beside(mark.at, &mark.texts, Face::Strong, true);
    }
    // The band that a crash or a pause begins may say it already.
    let is_told = |mark: &Mark| {
        mark.is_telling || bands.iter().any(|band| band.since == mark.step && band.label.is_some())
    };
    for rank in [Rank::InFocus, Rank::News, Rank::Other] {
        let faults = marks.iter_mut().filter(|mark| mark.is_sign() && mark.rank == rank);
        for mark in faults.filter(|mark| !is_told(mark)) {
            mark.label = space.beside(mark.at, &mark.texts, Face::Sans, false);
        }
        for arrow in arrows.iter_mut().filter(|arrow| arrow.rank == rank) {
            arrow.label = space.pill(&arrow.route, &arrow.short);
        }
        if rank == Rank::InFocus {
            for flight in flights.iter_mut().take(super::ahead::DETAILED) {
                flight.label = space.pill(&flight.route, &flight.short);
            }
        }
    }
    // A contradiction that has just begun is too short for its text.
    for bar in bars.iter_mut().filter(|bar| bar.kind == BarKind::Doubt && bar.label.is_none()) {
        let end = (bar.x + bar.w, bar.y + bar.h / 2.0);
        if end.0 >= plan.track.end() - 0.01 {
            bar.label = space.beside(end, &bar.texts, Face::Sans, false);
        }
    }
    // Close lanes have no room for the routine.
    let is_close = plan.frame.lane < CLOSE;
    let mut said = Vec::new();
    for rank in [Rank::InFocus, Rank::News, Rank::Other] {
        for mark in marks.iter_mut().filter(|it| !it.is_sign() && !is_told(it) && it.rank == rank) {
            let is_expiry = mark.kind == MarkKind::Fired && plan.index.is_news(mark.step);
            let is_forced = mark.is_durable && plan.position < SHORT;
            if is_close && !is_expiry && !is_forced && mark.step != plan.position {
                continue;
            }
            // A lane names its routine once.
            let word = (mark.at.1, mark.texts.first().cloned());
            if plan.index.is_news(mark.step) || mark.step == plan.position || !said.contains(&word)
            {
                mark.label = space.beside(mark.at, &mark.texts, Face::Sans, false);
                said.extend(mark.label.is_some().then_some(word));
            }
        }
    }
    for tick in timers.iter_mut().filter(|tick| !is_close && plan.frame.has(tick.node)) {
        tick.label = space.beside(tick.at, std::slice::from_ref(&tick.title), Face::Sans, false);
    }
}

/// The order in which steps choose places for their texts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rank {
    InFocus,
    News,
    Other,
    /// Routine in a dense drawing: faint, and without a text.
    Background,
}

/// The room that is left for texts.
struct Space<'a> {
    plan: &'a Plan<'a>,
    placer: Placer,
    routes: Vec<Route>,
}

impl Space<'_> {
    fn is_free(&self, room: &Rect) -> bool {
        let plan = self.plan;
        (room.x >= plan.left() && room.x + room.w <= plan.right())
            && (room.y >= 0.0 && room.y + room.h <= plan.frame.axis)
            && self.placer.is_free(room)
    }

    /// Puts a pill on a route where no other route touches it, preferably in the first gap between lanes.
    fn pill(&mut self, route: &Route, text: &str) -> Option<Label> {
        let (frame, w) = (&self.plan.frame, width(text, Face::Sans) + 6.0);
        let mut others = route.neighbours(&self.routes, w + 12.0);
        others.remove(others.iter().position(|other| *other == route)?);
        let (from, to) = (route.start.1, route.end.1);
        let mut points = Vec::new();
        for off in [0.0, -0.12, 0.12, -0.25, 0.25, -0.36, 0.36, 0.5] {
            let gaps = frame.gaps(from, to).map(|y| y + off * frame.lane);
            let on_it = gaps.filter(|y| (y - from) * (to - y) > 0.0);
            points.extend(on_it.map(|y| (route.x_at(y), y)));
        }
        let (x, y) = route.at(0.5);
        points.push((x, if route.is_loop() { y - 4.0 } else { y }));
        let ends = [Rect::around(route.start, 1.0, 1.0), Rect::around(route.end, 10.0, 1.0)];
        let mut rooms = [&[0.0, -0.2, 0.2][..], &[-0.4, 0.4]].into_iter().flat_map(|shifts| {
            points.iter().flat_map(move |(x, y)| {
                shifts.iter().map(move |by| Rect::around((x + by * w, *y), w, LINE))
            })
        });
        let room = rooms.find(|room| {
            !others.iter().any(|other| other.touches(room))
                && !ends.iter().any(|end| end.overlaps(room))
                && self.is_free(room)
        })?;
        Some(self.placer.write(text, room))
    }

    /// Puts the longest text that fits next to a point of a lane. Only one that `insists` may lie on a line.
    fn beside(
        &mut self,
        (x, y): (f64, f64),
        texts: &[String],
        face: Face,
        insists: bool,
    ) -> Option<Label> {
        let (frame, now) = (&self.plan.frame, self.plan.track.end());
        let near = Route::straight((x, y), (x, y)).neighbours(&self.routes, 260.0);
        let is_clear = |room: &Rect| {
            !(room.x..room.x + room.w).contains(&now) && !near.iter().any(|it| it.touches(room))
        };
        // Between close lanes, nobody could tell whose word it is.
        let rows: &[f64] = if frame.lane >= 30.0 || insists { &[-17.1, 17.1] } else { &[] };
        let find = |may_cross: bool| {
            texts.iter().find_map(|text| {
                let w = width(text, face) + 4.0;
                let off = |dx: f64| rows.iter().map(move |dy| (x + dx, y + dy));
                let level = [(x + w / 2.0 + 8.5, y), (x - w / 2.0 - 8.5, y)];
                let aside = off(w / 2.0 + 3.0).chain(off(-w / 2.0 - 3.0));
                let is_tight = frame.lane < CLOSE;
                let places = level.into_iter().filter(|_| is_tight).chain(off(0.0)).chain(level);
                let mut rooms = places.chain(aside).map(|at| Rect::around(at, w, LINE));
                let room = rooms.find(|room| self.is_free(room) && (may_cross || is_clear(room)));
                room.map(|room| (text, room))
            })
        };
        let (text, room) = find(false).or_else(|| insists.then(|| find(true))?)?;
        Some(self.placer.write(text, room))
    }
}
