//! Aiming at a lane, at a goal whose fault hits a machine. Arrows and labels take no press there.

use yew::prelude::*;

use super::TimelineProps;
use super::shapes::rectangle;
use crate::kernel::NodeId;
use crate::page::menu::goal::GoalTarget;
use crate::page::selection::Selection;
use crate::scene::Scene;
use crate::scene::labels::Rect;

/// The size of the marker where no later step makes it wider.
const MARKER: f64 = 18.0;

/// The stretch of a lane from one step to the next.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct LanePlace {
    pub(super) node: NodeId,
    pub(super) after: usize,
}

impl LanePlace {
    /// Finds the place on the lane that is nearest to a point of the drawing.
    pub(super) fn at(scene: &Scene, x: f64, y: f64) -> Option<LanePlace> {
        let frame = &scene.frame;
        if frame.is_strip || x < frame.gutter || !(frame.top..frame.axis).contains(&y) {
            return None;
        }
        let open = frame.lanes().filter(|node| frame.has(*node));
        let node = open.min_by_key(|node| (frame.line(*node) - y).abs() as u32)?;
        Some(LanePlace { node, after: (scene.step_at(x) as usize).min(scene.position) })
    }
}

/// Marks the place whose menu is open, or else the one under the pointer.
pub(super) fn marker(scene: &Scene, props: &TimelineProps, aim: Option<LanePlace>) -> Html {
    let (class, node, after) = match (&props.selected, aim) {
        _ if GoalTarget::of(&props.run) != Some(GoalTarget::Machine) => return Html::default(),
        (Some(Selection::Node(node)), _) => {
            ("diagram-aim chosen", *node, props.run.look().position())
        }
        (None, Some(place)) => ("diagram-aim", place.node, place.after),
        _ => return Html::default(),
    };
    let x = scene.x(after).max(scene.frame.gutter);
    let w = if after < scene.position { scene.x(after + 1) - x } else { MARKER };
    let y = scene.frame.line(node) - MARKER / 2.0;
    rectangle(class, &Rect { x, y, w: w.max(2.0), h: MARKER }, 5.0)
}
