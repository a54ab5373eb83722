//! The timeline's click targets. They share one listener, so each target identifies itself in the
//! attribute `data-press`.

use faultline_kernel::NodeId;
use web_sys::Element;
use yew::prelude::*;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum TimelineTarget {
    Axis,
    Step(usize),
    KeyMoment(usize),
    /// A message's arrow, by the message's number. `Grip` is its drag handle while it is in flight.
    Arrow(u32),
    Grip(u32),
    /// An index into the scene's timers.
    Timer(usize),
    Name(NodeId),
    /// The button that folds or opens a lane.
    Hinge(NodeId),
    /// The steps that a repeat or a fold hides.
    Folded(usize, usize),
}

impl TimelineTarget {
    pub(super) fn code(self) -> String {
        let (letter, first, last) = match self {
            Self::Axis => ('x', 0, 0),
            Self::Step(step) => ('s', step, 0),
            Self::KeyMoment(step) => ('k', step, 0),
            Self::Arrow(number) => ('a', number as usize, 0),
            Self::Grip(number) => ('g', number as usize, 0),
            Self::Timer(nth) => ('t', nth, 0),
            Self::Name(node) => ('n', node.index(), 0),
            Self::Hinge(node) => ('h', node.index(), 0),
            Self::Folded(first, last) => ('f', first, last),
        };
        format!("{letter}{first}-{last}")
    }

    pub(super) fn of(event: &Event) -> Option<TimelineTarget> {
        let pressed = event.target_dyn_into::<Element>()?.closest("[data-press]").ok()??;
        let code = pressed.get_attribute("data-press")?;
        let (letter, numbers) = code.split_at_checked(1)?;
        let (first, last) = numbers.split_once('-')?;
        let first: usize = first.parse().ok()?;
        Some(match letter {
            "s" => Self::Step(first),
            "k" => Self::KeyMoment(first),
            "a" => Self::Arrow(first as u32),
            "g" => Self::Grip(first as u32),
            "t" => Self::Timer(first),
            "n" => Self::Name(NodeId(first as u8)),
            "h" => Self::Hinge(NodeId(first as u8)),
            "f" => Self::Folded(first, last.parse().ok()?),
            _ => Self::Axis,
        })
    }

    /// Makes a drawing clickable but not focusable. Keyboard users reach it by stepping through the run.
    pub(super) fn area(self, class: Classes, name: &str, drawn: Html) -> Html {
        html! { <g {class} data-press={self.code()}><title>{ name }</title>{ drawn }</g> }
    }

    /// Makes a drawing clickable and focusable.
    pub(super) fn button(self, class: Classes, name: &str, drawn: Html) -> Html {
        html! { <g {class} data-press={self.code()} role="button" tabindex="0"><title>{ name }</title>{ drawn }</g> }
    }
}
