//! Items of the drawing, redrawn only when their layout changes.

use yew::prelude::*;
use yew::virtual_dom::Key;

use super::axis::BreakItem;
use super::flight::TimerItem;
use super::history::{ArrowItem, BandItem, BarItem, BarText, FlagItem, MarkItem};
use super::lane::LaneHead;

/// All kinds share one component, since each component adds kilobytes of code.
#[derive(PartialEq)]
pub(super) enum Item {
    LaneHead(LaneHead),
    Band(BandItem),
    Bar(BarItem),
    BarText(BarText),
    Arrow(ArrowItem),
    Mark(MarkItem),
    Break(BreakItem),
    Flag(FlagItem),
    Timer(TimerItem),
}

#[derive(Properties, PartialEq)]
struct DrawnProps {
    item: Item,
}

#[component]
fn Drawn(props: &DrawnProps) -> Html {
    match &props.item {
        Item::LaneHead(item) => item.draw(),
        Item::Band(item) => item.draw(),
        Item::Bar(item) => item.draw(),
        Item::BarText(item) => item.draw(),
        Item::Arrow(item) => item.draw(),
        Item::Mark(item) => item.draw(),
        Item::Break(item) => item.draw(),
        Item::Flag(item) => item.draw(),
        Item::Timer(item) => item.draw(),
    }
}

pub(super) fn drawn(key: impl Into<Key>, item: Item) -> Html {
    keyed(key.into(), item)
}

fn keyed(key: Key, item: Item) -> Html {
    html! { <Drawn {key} {item} /> }
}

/// Each kind needs its own list: next to elements without keys, Yew matches items by position and
/// recreates them when one appears or disappears.
pub(super) fn list(items: impl Iterator<Item = Html>) -> Html {
    items.collect()
}
