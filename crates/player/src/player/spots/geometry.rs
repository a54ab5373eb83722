//! The positions of spots on a timeline, for the map and for a dragged fault.

use std::ops::RangeInclusive;
use std::rc::Rc;

use faultline_engine::Timeline;
use faultline_engine::explain::weak_spots::{Baseline, Spot, SpotFault};
use faultline_kernel::NodeId;
use faultline_pictures::scene::{Focus, Frame, Lettering, Point, Scene, Sight, Viewport, Zoom};

use crate::player::diagram::shapes::px;

/// The width of the mark after a run's last step.
const TAIL: f64 = 28.0;
/// The distance between the marks of one step's sends.
pub(super) const PIN: f64 = Frame::PIN;
/// The number of line segments that approximate an arrow's curve.
const PIECES: u8 = 8;

pub(crate) struct SpotGeometry<'a> {
    pub(crate) scene: &'a Scene,
    pub(crate) run: &'a Timeline,
}

impl SpotGeometry<'_> {
    /// Lays out some steps of a baseline, with nothing on the lanes but the run's own faults.
    pub(crate) fn scene(
        baseline: &Baseline,
        fault: SpotFault,
        steps: RangeInclusive<usize>,
        viewport: Viewport,
        lettering: Lettering,
    ) -> Rc<Scene> {
        let (run, (first, last)) = (&baseline.run, steps.into_inner());
        let last_drawn = run.len().min(last + 1);
        let scene = Scene::in_sight(
            run,
            &Sight {
                focus: Focus { part: None, named: (first..=last_drawn).collect() },
                zoom: if first > 1 {
                    Zoom::Steps(first as f64, last_drawn as f64)
                } else {
                    Zoom::Whole
                },
                is_bare: true,
                lettering,
                has_pins: matches!(fault, SpotFault::Crash(_) | SpotFault::CrashForGood),
                lanes: baseline.lanes(fault),
                ..Sight::up_to(last_drawn, viewport)
            },
        );
        Rc::new(scene)
    }

    pub(crate) fn x(&self, step: usize) -> f64 {
        let last = self.scene.position;
        self.scene.x(step.min(last)) + if step > last { TAIL } else { 0.0 }
    }

    /// Returns the position of a crash within a step, above its lane.
    pub(crate) fn pin(&self, Spot { after, node, .. }: Spot, sends: u16) -> Point {
        let nth = self.run.crash_points(after + 1).partition_point(|point| *point < sends);
        let frame = &self.scene.frame;
        (self.x(after + 1) + PIN * nth as f64, frame.pins(NodeId(node)))
    }

    /// Lists points along a message's arrow. A message that the scene omits gets a straight line.
    pub(crate) fn wire(&self, number: u32) -> Vec<Point> {
        let (scene, line) = (self.scene, self.run.index().messages()[number as usize]);
        let arrows = scene.arrows.iter().map(|arrow| (arrow.number, &arrow.route));
        let mut routes =
            arrows.chain(scene.flights.iter().map(|flight| (flight.number, &flight.route)));
        let Some((_, route)) = routes.find(|(drawn, _)| *drawn == number) else {
            let end = line.ended.map_or(usize::MAX, |(step, _)| step as usize);
            return vec![
                (self.x(line.sent as usize), scene.frame.line(line.from)),
                (self.x(end), scene.frame.line(line.to)),
            ];
        };
        let points = (0..=PIECES).map(|nth| route.at(f64::from(nth) / f64::from(PIECES)));
        points.map(|(x, y)| (x + scene.shift, y)).collect()
    }

    /// Writes the SVG path through some points.
    pub(crate) fn path(points: &[Point]) -> String {
        points.iter().fold("M".into(), |path, (x, y)| format!("{path}{} {} ", px(*x), px(*y)))
    }
}
