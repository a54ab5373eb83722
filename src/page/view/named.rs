//! Names of nodes in a text, in the colours of their cards and lanes.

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

fn marked(names: &[String], colours: &[&'static str], text: &str) -> Html {
    let part = |part| match part {
        Part::Text(text) => html! { { text } },
        Part::Name(node, text) => {
            html! { <b class={classes!("who", *colours.get(node).unwrap_or(&GREY))}>{ text }</b> }
        }
    };
    parts(names, text).into_iter().map(part).collect()
}
