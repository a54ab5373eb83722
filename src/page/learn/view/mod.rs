//! The components of Learn.

mod advice;
pub mod challenge;
pub(crate) mod course;
pub mod finder;
pub mod lesson;
pub mod published;
mod question;

use yew::prelude::*;

use crate::page::state::{Act, State};

pub(crate) fn home(state: &State, act: &Callback<Act>) -> Html {
    let next = crate::lessons::next(&state.done, None);
    html! { <finder::Finder lang={state.lang} {act}>{ course::course(state.lang, &state.done, next, false, act) }</finder::Finder> }
}
