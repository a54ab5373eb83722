//! The timeline's plain shapes.

use faultline_pictures::key_moments::KeyKind;
use faultline_pictures::scene::Route;
use faultline_pictures::scene::labels::{Label, Rect};
use yew::prelude::*;

pub use faultline_pictures::scene::digits::tenths as px;

type Point = (f64, f64);

pub(crate) fn path(class: &'static str, d: String) -> Html {
    html! { <path {class} {d} /> }
}

pub fn rectangle(class: &'static str, area: &Rect, radius: f64) -> Html {
    html! { <rect {class} x={px(area.x)} y={px(area.y)} width={px(area.w.max(0.0))} height={px(area.h)} rx={px(radius)} /> }
}

pub(crate) fn disc(class: &'static str, (x, y): Point, radius: f64) -> Html {
    html! { <circle {class} cx={px(x)} cy={px(y)} r={px(radius)} /> }
}

/// Draws a label as left-aligned text.
pub(crate) fn text(class: &'static str, label: &Option<Label>) -> Html {
    let Some(label) = label else { return Html::default() };
    html! { <text {class} x={px(label.x)} y={px(label.y)}>{ &label.text }</text> }
}

/// Draws a label centred on a background rectangle, which hides the lines behind it.
pub(crate) fn plate(class: &'static str, label: &Option<Label>) -> Html {
    let Some(Label { text, room, y, .. }) = label else { return Html::default() };
    html! {
        <>
            { rectangle("diagram-plate", room, 4.0) }
            <text {class} x={px(room.centre().0)} y={px(*y)} text-anchor="middle">{ text }</text>
        </>
    }
}

/// Returns the SVG transform that translates by `x` and `y`.
pub(crate) fn shift(x: f64, y: f64) -> String {
    format!("translate({})", point((x, y)))
}

fn point((x, y): Point) -> String {
    px(x) + " " + &px(y)
}

/// Returns the SVG path data of a straight line.
pub(crate) fn way(from: Point, to: Point) -> String {
    format!("M{}L{}", point(from), point(to))
}

/// Returns the SVG path data of a route.
pub(crate) fn curve(route: &Route) -> String {
    let [start, middle, end] = [0.0, 0.5, 1.0].map(|part| route.at(part));
    let control =
        (2.0 * middle.0 - start.0.midpoint(end.0), 2.0 * middle.1 - start.1.midpoint(end.1));
    format!("M{}Q{} {}", point(start), point(control), point(end))
}

/// Draws an arrow's head.
pub(crate) fn tip(route: &Route) -> Html {
    let (from, (x, y)) = (route.at(0.95), route.end);
    let length = (x - from.0).hypot(y - from.1).max(0.01);
    let (dx, dy) = ((x - from.0) / length, (y - from.1) / length);
    let corner = |side: f64| point((x - 7.5 * dx - side * dy, y - 7.5 * dy + side * dx));
    path("diagram-tip", format!("M{}L{} {}Z", point((x, y)), corner(3.0), corner(-3.0)))
}

/// Draws the time that a message lies unread, from the end of its route up to `x`.
pub(crate) fn unread(route: &Route, x: f64) -> Html {
    if x > route.end.0 {
        path("diagram-unread", way(route.end, (x, route.end.1)))
    } else {
        Html::default()
    }
}

/// Draws a number on a disc.
pub(crate) fn number(number: usize, (x, y): Point) -> Html {
    html! { <>{ disc("diagram-disc", (x, y), 9.5) }<text class="diagram-number" transform={shift(x, y + 4.2)}>{ number }</text></> }
}

/// Returns the class that colours the number of a key moment or a sentence.
pub fn tone(kind: KeyKind) -> &'static str {
    match kind {
        KeyKind::Damage => "diagram-wrong",
        KeyKind::Fault | KeyKind::Expiry => "diagram-fault",
        _ => "of-0",
    }
}
