//! Shapes that need no component, and helpers for drawing.

use yew::prelude::*;

use crate::scene::digits::tenths;
use crate::scene::labels::Label;
use crate::scene::{Frame, Route};

/// With at most one decimal.
pub(super) fn px(length: f64) -> AttrValue {
    AttrValue::from(tenths(length))
}

/// Whether a key activates the focused element.
pub(super) fn activates(event: &KeyboardEvent) -> bool {
    let activates = matches!(event.key().as_str(), "Enter" | " ");
    if activates {
        event.prevent_default();
        event.stop_propagation();
    }
    activates
}

pub(super) fn text(label: &Label, class: &'static str) -> Html {
    html! { <text {class} x={px(label.x)} y={px(label.y)}>{ label.text.clone() }</text> }
}

/// Centres a text in its room, for an item that is drawn around a point.
pub(super) fn near(label: &Option<Label>, from: (f64, f64), class: &'static str) -> Html {
    let Some(label) = label else { return Html::default() };
    let (x, y) = (px(label.room.centre().0 - from.0), px(label.y - from.1));
    html! { <text {class} {x} {y} text-anchor="middle">{ label.text.clone() }</text> }
}

/// Draws the label of a message.
pub(super) fn pill(label: &Option<Label>) -> Html {
    let Some(Label { text, room, .. }) = label else { return Html::default() };
    let (x, y) = room.centre();
    html! {
        <g class="diagram-pill" transform={shift(x, y)}>
            <rect x={px(-room.w / 2.0)} y="-7.5" width={px(room.w)} height="15" rx="5" />
            <text class="diagram-wire" y="4">{ text.clone() }</text>
        </g>
    }
}

/// Moves an item that is drawn around 0 0.
pub(super) fn shift(x: f64, y: f64) -> AttrValue {
    AttrValue::from(format!("translate({} {})", tenths(x), tenths(y)))
}

/// A path, since it has one attribute to change where a line has four.
pub(super) fn way(from: (f64, f64), to: (f64, f64)) -> AttrValue {
    let [x, y, to_x, to_y] = [from.0, from.1, to.0, to.1].map(tenths);
    AttrValue::from(format!("M{x} {y}L{to_x} {to_y}"))
}

/// Writes the path of a route between two parts of its way.
pub(super) fn curve(route: &Route, from: f64, to: f64) -> AttrValue {
    let [start, middle, end] = [from, (from + to) / 2.0, to].map(|part| route.at(part));
    let control =
        (2.0 * middle.0 - (start.0 + end.0) / 2.0, 2.0 * middle.1 - (start.1 + end.1) / 2.0);
    let [start, control, end] =
        [start, control, end].map(|(x, y)| format!("{} {}", tenths(x), tenths(y)));
    AttrValue::from(format!("M{start}Q{control} {end}"))
}

/// Draws an arrow's head, `gap` pixels before the end of its route.
pub(super) fn tip(route: &Route, gap: f64) -> Html {
    let (from, (x, y)) = (route.at(0.95), route.end);
    let length = (x - from.0).hypot(y - from.1).max(0.01);
    let (dx, dy) = ((x - from.0) / length, (y - from.1) / length);
    let corner =
        |side: f64| format!("{} {}", tenths(-7.5 * dx - side * dy), tenths(-7.5 * dy + side * dx));
    let d = format!("M0 0L{} {}Z", corner(3.0), corner(-3.0));
    html! { <path class="diagram-tip" transform={shift(x - gap * dx, y - gap * dy)} {d} /> }
}

/// Draws the time that a message lies unread, from the end of its route up to `x`.
pub(super) fn unread(route: &Route, x: f64) -> Html {
    html! {
        if x > route.end.0 {
            <path class="diagram-unread" d={way(route.end, (x, route.end.1))} />
        }
    }
}

/// Patterns, and the area for content.
pub(super) fn definitions(id: &str, frame: &Frame) -> Html {
    let x = frame.gutter;
    html! {
        <defs>
            <clipPath id={format!("{id}-plot")}>
                <rect x={px(x)} y="0" width={px(frame.width - x)} height={px(frame.height)} />
            </clipPath>
            <pattern id={format!("{id}-paused")} width="4" height="4" patternUnits="userSpaceOnUse">
                <rect class="diagram-paused-ground" width="4" height="4" />
                <circle class="diagram-paused-dot" cx="2" cy="2" r="0.7" />
            </pattern>
        </defs>
    }
}
