//! The timeline shown while a fault is held: the run without the fault, the possible spots, and their marks.

use std::rc::Rc;

use faultline_engine::Timeline;
use faultline_engine::explain::weak_spots::{Spot, SpotOutcome, SpotTarget};
use faultline_engine::words::Lang;
use faultline_kernel::NodeId;
use faultline_pictures::scene::labels::{Face, Rect, width};
use faultline_pictures::scene::{Frame, Lettering, Point, Scene, Sight, Viewport, lapsed_messages};
use yew::prelude::*;

use super::goal::GoalMarks;
use crate::player::diagram::shapes::{path, px, rectangle, shift, way};
use crate::player::diagram::under_and_over;
use crate::player::drag::held::{FaultAim, HeldFault};
use crate::player::spots::drawing::{pin, stroke};
use crate::player::spots::geometry::SpotGeometry;

/// The height of the axis below the lanes, which is not drawn.
const AXIS: f64 = 20.0;
/// The width of the margins in which a held fault scrolls the run.
const EDGE: f64 = 22.0;
/// The distance by which another lane must be nearer before a sliding fault changes to it.
const STICKY: f64 = 6.0;

pub(super) struct GroundLayout {
    scene: Rc<Scene>,
    /// The number of pixels per scene unit.
    pub(super) factor: f64,
    spots: Vec<DrawnSpot>,
}

struct DrawnSpot {
    spot: Spot,
    /// The points of a lane segment or of a message's path, or a single point for a crash within a step.
    line: Vec<Point>,
    path: AttrValue,
}

impl DrawnSpot {
    fn of(held: &HeldFault, scene: &Scene, spot: Spot) -> DrawnSpot {
        let geometry = SpotGeometry { scene, run: &held.baseline.run };
        let line = match spot.target {
            SpotTarget::Sending(sends) => vec![geometry.pin(spot, sends)],
            SpotTarget::Message(number) => geometry.wire(number),
            SpotTarget::Lane => {
                let (from, to) = (geometry.x(spot.after), geometry.x(spot.after + 1));
                let ends = match held.baseline.end_of_wait(spot) {
                    Some(end) if 2 * spot.wait_us > end.wait_us => [from.midpoint(to), to],
                    Some(_) => [from, from.midpoint(to)],
                    None => [from, to],
                };
                ends.map(|x| (x, scene.frame.line(NodeId(spot.node)))).into()
            }
        };
        DrawnSpot { spot, path: SpotGeometry::path(&line).into(), line }
    }

    fn middle(&self) -> Point {
        let (one, other) = (self.line[(self.line.len() - 1) / 2], self.line[self.line.len() / 2]);
        (one.0.midpoint(other.0), one.1.midpoint(other.1))
    }

    /// Returns the position of an attempt's mark. Avoids the middle of an arrow, where its label is.
    fn badge_point(&self) -> Point {
        if self.line.len() > 2 { self.line[1] } else { self.middle() }
    }

    fn distance(&self, (x, y): Point) -> f64 {
        let to_segment = |from: Point, to: Point| {
            let (dx, dy) = (to.0 - from.0, to.1 - from.1);
            let part = (((x - from.0) * dx + (y - from.1) * dy) / (dx * dx + dy * dy).max(0.01))
                .clamp(0.0, 1.0);
            (from.0 + part * dx - x).hypot(from.1 + part * dy - y)
        };
        let segments = self.line.windows(2).map(|ends| to_segment(ends[0], ends[1]));
        // Double the distance to a single point, so that a drag along the lane does not snap to it.
        segments.fold(2.0 * to_segment(self.line[0], self.line[0]), f64::min)
    }
}

impl GroundLayout {
    pub(super) fn of(held: &HeldFault, (width, height): (i32, i32)) -> GroundLayout {
        let (viewport, factor) = Viewport::enlarged((width.into(), height.into()), held.lang);
        let viewport = Viewport { height: (viewport.height + AXIS).max(Frame::STRIP), ..viewport };
        let scene = SpotGeometry::scene(
            &held.baseline,
            held.fault,
            held.steps.clone(),
            viewport,
            Lettering::Complete,
        );
        let spots = held.spots.iter().map(|spot| DrawnSpot::of(held, &scene, *spot)).collect();
        GroundLayout { scene, factor, spots }
    }

    /// Finds the spot nearest to `point`. Slightly prefers the lane of `from`, the fault's previous spot.
    pub(super) fn nearest(&self, point: Point, from: Option<Spot>) -> Option<Spot> {
        let lane = from.filter(|from| from.target == SpotTarget::Lane).map(|from| from.node);
        let distance = |drawn: &&DrawnSpot| {
            drawn.distance(point) - STICKY * f64::from(lane == Some(drawn.spot.node))
        };
        Some(self.spots.iter().min_by(|one, other| distance(one).total_cmp(&distance(other)))?.spot)
    }

    /// Finds the spot at about the same time on the next lane below `from`, or above it.
    pub(super) fn beside(&self, from: Spot, below: bool) -> Option<Spot> {
        let y = |spot: &Spot| self.lane_of(*spot) as i32;
        let others = self
            .spots
            .iter()
            .map(|drawn| drawn.spot)
            .filter(|spot| spot.node != from.node && (y(spot) > y(&from)) == below);
        others.min_by_key(|spot| (y(spot).abs_diff(y(&from)), spot.after.abs_diff(from.after)))
    }

    pub(super) fn lane_of(&self, spot: Spot) -> f64 {
        self.scene.frame.line(NodeId(spot.node))
    }

    /// Returns `Some(true)` if `x` is at the right edge, `Some(false)` at the left edge, and `None` in between.
    pub(super) fn edge(&self, x: f64) -> Option<bool> {
        let frame = &self.scene.frame;
        (!(frame.gutter..frame.width - EDGE).contains(&x)).then_some(x > frame.gutter)
    }

    pub(super) fn draw(&self, held: &HeldFault, goal: &GoalMarks) -> Html {
        let frame = &self.scene.frame;
        let lapsed = match held.outcome().or(goal.attempt.as_ref()) {
            Some(struck) => lapsed_messages(&held.baseline.run, &struck.look()),
            None => Vec::new(),
        };
        let [lines, texts] = under_and_over(&self.scene, held.lang, &lapsed);
        let targets: String = self.spots.iter().map(|drawn| &*drawn.path).collect();
        let geometry = SpotGeometry { scene: &self.scene, run: &held.baseline.run };
        let (mut marks, mut pins) = (Vec::new(), Vec::new());
        for (key, DrawnSpot { spot, line, path: d }) in self.spots.iter().enumerate() {
            let outcome = held.mark(*spot).map(|mark| mark.outcome).or_else(|| goal.outcome(*spot));
            if let [point] = line[..] {
                let stem = way((geometry.x(spot.after + 1), self.lane_of(*spot)), point);
                pins.push(html! {
                    <g {key} class={outcome.is_none().then_some("untried")}>
                        { path("spot-stem", stem) }{ pin(outcome.unwrap_or(SpotOutcome::NoHarm), point) }
                    </g>
                });
            } else if let Some(outcome) = outcome {
                marks.push(html! { <g {key}>{ stroke(outcome, d) }</g> });
            }
        }
        let more = [
            (false, frame.gutter + 4.0, "m0-7l-7 7 7 7"),
            (true, frame.width - 12.0, "m0-7l7 7-7 7"),
        ];
        let more = more.into_iter().filter(|(later, ..)| held.can_scroll(*later));
        let more = more.map(|(_, x, arrow)| format!("M{} 14{arrow}", px(x)));
        let drawn = html! {
            <>
                { path("hand-targets", targets) }
                <g class="spot-thin">{ for marks }</g>
                if let Some(step) = goal.playhead.filter(|step| held.steps.contains(step)) {
                    { path("hand-now", way((geometry.x(step), 0.0), (geometry.x(step), frame.height))) }
                }
                { lines }
                { texts }
                <g>{ for pins }</g>
                <g>{ for self.spots.iter().filter_map(|drawn| goal.badge(drawn.spot, drawn.badge_point())) }</g>
                { path("hand-more", more.collect()) }
                if let FaultAim::Timeline(spot) = held.aim { { self.marker(held, spot) } }
            </>
        };
        picture(frame, self.factor, drawn)
    }

    /// Draws the fault above its spot.
    fn marker(&self, held: &HeldFault, spot: Spot) -> Html {
        let ((x, y), label) = (DrawnSpot::of(held, &self.scene, spot).middle(), held.label());
        let w = width(&label, Face::Strong) + 18.0;
        let (aside, up) = ((self.scene.frame.width - x - w / 2.0).min(0.0), (12.0 - y).max(-38.0));
        html! {
            <g class="hand-marker" transform={shift(x, y)}>
                { path("", way((0.0, up), (0.0, 0.0))) }
                <circle r="4.5" />
                { rectangle("", &Rect::around((aside, up), w, 22.0), 6.0) }
                <text x={px(aside)} y={px(up + 4.2)} text-anchor="middle">{ label }</text>
            </g>
        }
    }
}

/// Draws the run of a goal's attempt up to its current step, in place of the lanes.
pub(super) fn attempt(run: &Timeline, (width, height): (i32, i32), lang: Lang) -> Html {
    let (viewport, factor) = Viewport::enlarged((width.into(), height.into()), lang);
    let sight = Sight { horizon: run.len(), ..Sight::up_to(run.position(), viewport) };
    let scene = Rc::new(Scene::in_sight(run, &sight));
    picture(&scene.frame, factor, Html::from_iter(under_and_over(&scene, lang, &[])))
}

fn picture(frame: &Frame, factor: f64, drawn: Html) -> Html {
    html! {
        <svg class="diagram-drawing spot-backdrop" width={px(frame.width * factor)} height={px(frame.height * factor)}
            viewBox={format!("0 0 {} {}", px(frame.width), px(frame.height))} aria-hidden="true">{ drawn }</svg>
    }
}
