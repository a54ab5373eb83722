//! Formats a text: node names get the colours of their cards and lanes, and backticks mark code.

use faultline_arenas::simulation::Simulation;
use faultline_engine::own_names::Renaming;
use faultline_engine::words::Lang;
use faultline_pictures::scene::{GREY, palette};
use web_sys::Element;
use yew::prelude::*;

use super::names::{Part, in_all_languages, parts};
use super::prose::{with_code, with_units};

/// Draws a text with the world's own names, and each machine's name in its colour.
pub fn coloured(world: &Simulation, text: &str) -> Html {
    let text = Renaming::of(world).apply(text.into());
    marked(&in_all_languages(world), &palette(world).repeat(Lang::ALL.len()), &text)
}

/// Keeps each name such as `worker-a` on one line. A browser would break it at the hyphen.
pub(crate) fn unbroken(text: &str) -> Html {
    let word = |word: &str| {
        let end = word.find(|letter: char| !letter.is_ascii_graphic()).unwrap_or(word.len());
        match word.split_at(end) {
            (name, rest) if name.contains('-') => {
                html! { <><span class="unbroken">{ name }</span>{ rest }</> }
            }
            _ => html! { { word } },
        }
    };
    text.split_inclusive(|letter: char| !letter.is_ascii_graphic()).map(word).collect()
}

/// Tells the style sheet which name the pointer is on. With `:has(:hover)`, the browser would search the whole page
/// after every change of a picture.
pub fn point_out(event: MouseEvent) {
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
        Part::Text(text) => with_units(text),
        Part::Name(node, text) => {
            html! { <b class={classes!("who", *colours.get(node).unwrap_or(&GREY))}>{ text }</b> }
        }
    };
    with_code(text, |words| parts(names, words).into_iter().map(part).collect())
}
