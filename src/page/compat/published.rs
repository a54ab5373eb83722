//! "As published": popular recipes that do not work, each with its cure.

use faultline_engine::words::Lang;
use yew::prelude::*;

use crate::page::places::learn::view::appendix::recipes;
use crate::page::state::{Act, State};
use crate::page::widgets::context::Shell;

#[deprecated(note = "the recipes are on the map, which `App` draws")]
pub fn gallery(lang: Lang, act: &Callback<Act>) -> Html {
    Shell::of_acts(lang, act).around(recipes(&State::new(lang, true)))
}
