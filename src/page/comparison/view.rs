//! The button of Compare.

use yew::prelude::*;

use super::CompareWith;
use crate::page::state::State;
use crate::page::view::panes::CompareButton;

pub(crate) fn button(state: &State) -> Html {
    let with =
        if state.comparison.is_some() { CompareWith::Nothing } else { CompareWith::JustLeft };
    html! { <CompareButton {with} /> }
}
