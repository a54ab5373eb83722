//! Names of nodes in a text, in the colours of their cards and lanes, and its `code` as code.

use web_sys::Element;
use yew::prelude::*;

use crate::page::names::{Part, parts};
use crate::protocols::simulation::Simulation;
use crate::scene::{GREY, palette};

/// Marks the names in a text, without colours.
pub fn named(names: &[String], text: &str) -> Html {
    marked(names, &[], text)
}

pub(crate) fn coloured(world: &Simulation, text: &str) -> Html {
    marked(&world.names(), &palette(world), text)
}

/// Tells the style sheet which name the pointer is on. With `:has(:hover)`, the browser would search the whole page
/// after every change of a picture.
pub(super) fn point_out(event: MouseEvent) {
    let target: Element = event.target_unchecked_into();
    let Ok(Some(page)) = target.closest(".page") else { return };
    let name = target.get_attribute("class").filter(|class| class.starts_with("who "));
    _ = match name {
        Some(name) if event.type_() == "mouseover" => page.set_attribute("data-pointed", &name),
        _ => page.remove_attribute("data-pointed"),
    };
}

fn marked(names: &[String], colours: &[&'static str], text: &str) -> Html {
    let part = |part| match part {
        Part::Text(text) => html! { { text } },
        Part::Name(node, text) => {
            html! { <b class={classes!("who", *colours.get(node).unwrap_or(&GREY))}>{ text }</b> }
        }
    };
    with_code(text, |words| parts(names, words).into_iter().map(part).collect())
}

/// Draws a text that names no machines.
pub(crate) fn prose(text: &str) -> Html {
    with_code(text, Html::from)
}

/// Sets what stands between backticks as code, and has `draw` draw the rest. A lone backtick stays text.
fn with_code<'t>(mut text: &'t str, draw: impl Fn(&'t str) -> Html) -> Html {
    let mut pieces = Vec::new();
    while let [words, code, rest] = text.splitn(3, '`').collect::<Vec<_>>()[..] {
        pieces.extend([draw(words), html! { <code>{ code }</code> }]);
        text = rest;
    }
    pieces.into_iter().chain([draw(text)]).collect()
}
