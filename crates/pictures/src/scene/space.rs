//! Finds free places for texts, in a bar, along an arrow or at a point, and for the drag handles among them.

use faultline_kernel::sorted;

use super::labels::{APART, Face, LINE, Label, Placer, Rect, width};
use super::route::{Point, Route};
use super::{Flight, Items, Plan};

/// The distance between two rows of texts.
const ROW: f64 = LINE + 2.0 * APART;
/// The width and height of a drag handle.
pub const HANDLE: f64 = 14.0;
/// The fraction of its way at which a message has its drag handle, if no text is there.
const USUAL_HANDLE: f64 = 0.8;

/// The room that is left for texts.
pub(super) struct Space<'a> {
    pub(super) plan: &'a Plan<'a>,
    /// The areas that nothing may cover: texts, round signs, and the handles of what is still to come.
    pub(super) texts: Placer,
    /// The areas of bars and blocks, which only their own texts and tags may cover.
    pub(super) shapes: Placer,
    pub(super) routes: Vec<Route>,
    /// Whether the labels of arrows stand in two rows between two lanes, rather than in the middle.
    pub(super) has_two_rows: bool,
}

impl<'a> Space<'a> {
    /// Computes the free space among `items`. Also returns the areas of their round signs.
    pub(super) fn among(plan: &'a Plan<'a>, items: &Items) -> (Space<'a>, Vec<Rect>) {
        let Items { arrows, flights, timers, marks, .. } = items;
        let under_way = flights.iter().filter(|flight| flight.is_drawn).map(|flight| flight.route);
        let routes = arrows.iter().map(|arrow| arrow.route).chain(under_way).collect();
        let mut space = Space {
            plan,
            texts: Placer::default(),
            shapes: Placer::default(),
            routes,
            has_two_rows: false,
        };
        plan.covered.iter().for_each(|area| space.shapes.take(*area));
        let signs =
            marks.iter().filter(|mark| mark.has_sign).map(|mark| Rect::around(mark.at, 15.0, 15.0));
        let signs: Vec<Rect> = signs.collect();
        signs.iter().for_each(|sign| space.texts.take(*sign));
        let has_handles = !plan.is_bare && plan.causes.is_none();
        let placer = if has_handles { &mut space.texts } else { &mut space.shapes };
        let rings = timers.iter().map(|timer| Rect::around(timer.at, HANDLE, HANDLE));
        flights
            .iter()
            .map(Flight::handle)
            .chain(rings)
            .for_each(|area| placer.take(area.grown(APART)));
        if plan.is_short() {
            // A run opens with its first message under way, and that has a handle too.
            let handle = arrows
                .first()
                .map(|first| Rect::around(first.route.at(USUAL_HANDLE), HANDLE, HANDLE));
            let tips = arrows.iter().map(|arrow| Rect::around(arrow.route.end, 4.0, 0.1));
            tips.chain(handle).for_each(|area| space.shapes.take(area));
        }
        (space, signs)
    }

    /// Finds a free area on `route` for its drag handle. Among many texts that is only a dot, or has no size at all.
    /// A handle shows only while the playhead passes, so it yields to the texts, and must be placed after them all.
    pub(super) fn handle(&self, route: &Route) -> Rect {
        // Nearer to the start, the handles of a broadcast would hide each other.
        let parts = [USUAL_HANDLE, 0.9, 0.7, 0.6, 0.5, 0.4, 0.3, 0.2, 1.0];
        let (points, half) = (parts.map(|part| route.at(part)), HANDLE / 2.0);
        let shapes = [(HANDLE, 0.0), (HANDLE, half), (HANDLE, -half), (half, 0.0)];
        let mut areas = shapes.into_iter().flat_map(|(size, aside)| {
            points.map(|(x, y)| Rect::around((x + aside, y), size, size))
        });
        areas.find(|area| self.texts.is_free(area)).unwrap_or(Rect::around(points[0], 0.0, 0.0))
    }

    fn has_room(&self, room: &Rect) -> bool {
        let (plan, frame) = (self.plan, &self.plan.frame);
        (room.x >= plan.left() && room.x + room.w <= plan.right())
            && (room.y >= frame.top - 3.0 && room.y + room.h <= frame.axis + 1.0)
            && self.texts.is_free(room)
    }

    fn is_free(&self, room: &Rect) -> bool {
        self.has_room(room) && self.shapes.is_free(room)
    }

    fn is_clear(&self, room: &Rect) -> bool {
        self.is_free(room) && !self.routes.iter().any(|route| route.touches(room))
    }

    /// Places the longest text that fits into `area` between the `covers`.
    /// With `shuns_lines`, prefers a position that no arrow crosses.
    pub(super) fn inside(
        &mut self,
        area: Rect,
        texts: &[String],
        face: Face,
        covers: &[Rect],
        shuns_lines: bool,
    ) -> Option<Label> {
        if area.h < 13.0 {
            return None;
        }
        let covered: Vec<_> =
            covers.iter().copied().filter(|cover| cover.overlaps(&area)).collect();
        let crossings = self.routes.iter().filter_map(|route| route.crossing(&area));
        let crossed: Vec<_> = crossings.chain(covered.iter().copied()).collect();
        let room = |text: &String, covers: &[Rect]| {
            let (w, h) = (width(text, face) + 4.0, (LINE - 2.0 * APART).min(area.h - 2.0));
            let starts = [area.x].into_iter().chain(covers.iter().map(|cover| cover.x + cover.w));
            let mut rooms = starts.map(|x| Rect {
                x: x.max(self.plan.left()) + 3.0,
                y: area.centre().1 - h / 2.0,
                w,
                h,
            });
            rooms.find(|room| {
                room.x + w <= area.x + area.w
                    && !covers.iter().any(|cover| cover.overlaps(room))
                    && self.has_room(room)
            })
        };
        let (text, room) = texts.iter().find_map(|text| {
            let clear = if shuns_lines { room(text, &crossed) } else { None };
            Some((text, clear.or_else(|| room(text, &covered))?))
        })?;
        Some(self.texts.write(text, room))
    }

    /// Places a text in the middle of `area`. The text may overflow a little, and further if it touches no line.
    pub(super) fn centred(&mut self, area: Rect, texts: &[String]) -> Option<Label> {
        let middle =
            area.x.max(self.plan.left()).midpoint((area.x + area.w).min(self.plan.right()));
        let (text, room) = texts.iter().find_map(|text| {
            let room = Rect::around(
                (middle, area.centre().1),
                width(text, Face::Sans) + 6.0,
                area.h.max(13.0) - 1.0,
            );
            let is_crossed = self.routes.iter().any(|route| route.touches(&room));
            (room.w <= area.w + if is_crossed { 16.0 } else { 48.0 } && self.has_room(&room))
                .then_some((text, room))
        })?;
        Some(self.texts.write(text, room))
    }

    /// Places a text beside or on `route`, clear of other routes.
    /// With `insists`, the text may cover other routes, and is then centred on `route`.
    pub(super) fn along(&mut self, route: &Route, text: &str, insists: bool) -> Option<Label> {
        let (frame, w) = (&self.plan.frame, width(text, Face::Sans) + 4.0);
        let mut others = route.neighbours(&self.routes, w + 2.0 * LINE);
        others.remove(others.iter().position(|other| *other == route)?);
        let (from, to) = (route.start.1, route.end.1);
        let mut points = Vec::new();
        let row = if self.has_two_rows { (LINE / 2.0 - 0.4) / frame.lane } else { 0.0 };
        for off in [-row, row, -0.11, 0.11, -0.22, 0.22, -0.33, 0.33, 0.5] {
            let heights = frame.gaps(from, to).map(|y| y + off * frame.lane);
            points.extend(
                heights
                    .filter(|y| (from.min(to) + 5.0..from.max(to) - 5.0).contains(y))
                    .map(|y| (route.x_at(y), y)),
            );
        }
        points.push(route.at(0.5));
        let crossings = |room: &Rect| others.iter().filter(|other| other.touches(room)).count();
        let on = points
            .iter()
            .map(|at| Rect::around(*at, w, LINE - 2.0))
            .filter(|room| self.is_free(room));
        // Beside a flat line, a label touches it only with a corner. That is clear enough among few lines.
        let flattest = if self.plan.is_short() { 1.75 * LINE } else { 0.75 * LINE };
        let aside = points.iter().flat_map(|&(x, y)| {
            let lean = (route.x_at(y + LINE / 2.0) - route.x_at(y - LINE / 2.0)).abs() / 2.0;
            let sides = [-1.0, 1.0].into_iter().take(if lean < flattest { 2 } else { 0 });
            sides.map(move |side| Rect::around((x + side * (w / 2.0 + lean), y), w, LINE - 2.0))
        });
        // A label between two lines would be ambiguous.
        let mut aside = aside.filter(|room| {
            self.is_free(room)
                && route.touches(&room.grown(4.0))
                && crossings(&Rect::around(room.centre(), w + 20.0, LINE)) == 0
        });
        let lead = |room: &Rect| {
            let nearest = others
                .iter()
                .map(|other| other.distance_from(room.centre()))
                .fold(f64::MAX, f64::min);
            nearest - route.distance_from(room.centre())
        };
        let beside = if self.plan.is_short() {
            // Among many labels, the label must be clearly nearer to its own line than to any other.
            [LINE, LINE / 2.0]
                .into_iter()
                .find_map(|least| aside.clone().find(|room| room.x >= 0.0 && lead(room) > least))
        } else {
            aside.next()
        };
        let room = beside
            .or_else(|| on.min_by_key(crossings).filter(|room| insists || crossings(room) == 0))?;
        Some(self.texts.write(text, room))
    }

    /// Places a text along a route, over lines and bars if necessary, but nearer to that route than to any other.
    /// Takes the first of the `texts` that has such a place.
    pub(super) fn near(&mut self, route: &Route, texts: &[String]) -> Option<Label> {
        texts.iter().find_map(|text| {
            self.along(route, text, false).or_else(|| {
                let rooms = self.rooms_on(route, width(text, Face::Sans) + 4.0);
                let room = self.best(&rooms, &[Space::is_free, Space::has_room])?;
                Some(self.texts.write(text, room))
            })
        })
    }

    /// Lists the rooms of width `w` on a route whose centre is nearest to it, those that other routes cross least first.
    fn rooms_on(&self, route: &Route, w: f64) -> Vec<Rect> {
        let mut others = route.neighbours(&self.routes, w);
        others.retain(|other| *other != route);
        let mut rooms = Vec::new();
        for aside in [0.0, -0.15, 0.15, -0.3, 0.3, -0.5, 0.5, -0.7, 0.7, -1.0, 1.0] {
            for part in
                [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74, 0.18, 0.82, 0.1, 0.9, 0.0, 1.0, -0.2, 1.2]
            {
                let (x, y) = route.at(part);
                let centre = (x + aside * w, y);
                let own = route.distance_from(centre);
                if others.iter().all(|other| other.distance_from(centre) > own) {
                    rooms.push(Rect::around(centre, w, LINE - 3.0));
                }
            }
        }
        sorted::sort_by_key(&mut rooms, |room| {
            others.iter().filter(|other| other.touches(room)).count()
        });
        rooms
    }

    /// Reserves room for a number next to a point, or else on the point. Returns the number's centre.
    /// The number stays between those of the points at `before` and `after`, so that the numbers read from left to right.
    pub(super) fn disc(&mut self, (x, y): Point, (before, after): (f64, f64)) -> Point {
        let (rise, mut rooms) = (self.plan.frame.bar_height() / 2.0 + 11.0, Vec::new());
        let on = Rect::around((x, y), 19.0, 19.0);
        for x in [0.0, -13.0, 13.0, -22.0, 22.0].map(|aside| x + aside) {
            if (before..=after).contains(&x) {
                rooms.extend([-rise, rise].map(|down| Rect::around((x, y + down), 19.0, 19.0)));
            }
        }
        // A narrow picture needs the further row for the labels of its arrows.
        let further = rooms.iter().filter(|_| !self.plan.frame.is_narrow());
        let further = further.map(|room| Rect { y: room.y + ROW.copysign(room.y - y), ..*room });
        let room = self
            .best(&rooms, &[Space::is_clear])
            .or_else(|| self.best(&[on], &[Space::has_room]))
            .or_else(|| self.best(&rooms, &[Space::is_free, Space::has_room]))
            .or_else(|| self.best(&Vec::from_iter(further), &[Space::has_room]))
            .unwrap_or(on);
        self.texts.take(room.grown(APART));
        room.centre()
    }

    /// Tries the `tests` in order, and returns the first of the `rooms` that passes a test.
    fn best(&self, rooms: &[Rect], tests: &[fn(&Self, &Rect) -> bool]) -> Option<Rect> {
        tests.iter().find_map(|fits| rooms.iter().copied().find(|room| fits(self, room)))
    }

    /// Places a text next to a point or its number, over lines if necessary.
    pub(super) fn remark(&mut self, (x, y): Point, texts: &[String]) -> Option<Label> {
        let tests: [fn(&Self, &Rect) -> bool; 2] = [Space::is_clear, Space::is_free];
        let (text, room) = tests.into_iter().find_map(|fits| {
            [x, x + 10.0, x - 10.0]
                .into_iter()
                .find_map(|x| self.around((x, y), texts, Face::Sans, &[-1.0, 1.0], fits))
        })?;
        Some(self.texts.write(text, room))
    }

    /// Places the first text that fits next to a point, clear of lines.
    pub(super) fn beside(&mut self, at: Point, texts: &[String]) -> Option<Label> {
        // A label between close lanes would be ambiguous.
        let rows: &[f64] = if self.plan.frame.lane >= 30.0 { &[1.0, -1.0, 0.0] } else { &[0.0] };
        let (text, room) = self.around(at, texts, Face::Sans, rows, Space::is_clear)?;
        Some(self.texts.write(text, room))
    }

    /// Places the label of a fault or of damage near a point, over lines and bars if necessary.
    /// With `is_centred`, the label may also cover the point.
    pub(super) fn tag(&mut self, at: Point, texts: &[String], is_centred: bool) -> Option<Label> {
        let (first, near) = (texts.get(..1)?, [1.0, -1.0, 0.0]);
        let on = Rect::around(at, width(&first[0], Face::Strong) + 8.0, LINE);
        let find = |texts, rows: &[f64], fits: fn(&Self, &Rect) -> bool| {
            self.around(at, texts, Face::Strong, rows, fits)
        };
        let (text, room) = (find(first, &near, Space::is_clear))
            .or_else(|| find(texts, &near, Space::is_free))
            .or_else(|| (is_centred && self.has_room(&on)).then_some((&first[0], on)))
            .or_else(|| find(texts, &[1.0, -1.0, 0.0, 2.0, -2.0, 3.0, -3.0], Space::has_room))?;
        Some(self.texts.write(text, room))
    }

    fn around<'t>(
        &self,
        (x, y): Point,
        texts: &'t [String],
        face: Face,
        rows: &[f64],
        fits: fn(&Self, &Rect) -> bool,
    ) -> Option<(&'t String, Rect)> {
        texts.iter().find_map(|text| {
            let w = width(text, face) + if face == Face::Strong { 8.0 } else { 4.0 };
            let places = rows.iter().flat_map(|row| {
                let aside = w / 2.0 + if *row == 0.0 { 9.0 } else { 2.0 };
                let shifts = [0.0, aside / 2.0, -aside / 2.0, aside, -aside]
                    .into_iter()
                    .skip(if *row == 0.0 { 3 } else { 0 });
                shifts.map(move |shift| (x + shift, y + row * ROW))
            });
            Some((text, places.map(|at| Rect::around(at, w, LINE)).find(|room| fits(self, room))?))
        })
    }
}
