//! The links to a chapter's table of designs, on the map and in the finder.

use yew::prelude::*;

use crate::lessons::chapters::Chapter;
use crate::page::route::Route;
use crate::page::state::State;
use crate::page::table::DESIGNS;
use crate::page::view::context::Link;
use crate::words::text::labelled;
use crate::words::{Lang, Text};

const SUBTITLE: Text = Text::new("The designs under four faults", "各方案在四种故障下的表现");

pub(super) fn row(state: &State, chapter: &'static Chapter) -> Html {
    html! {
        <Link to={Route::Table(chapter)} class="map-table">
            <b>{ DESIGNS.say(state.lang) }</b><small>{ SUBTITLE.say(state.lang) }</small>
        </Link>
    }
}

pub(super) fn found_row(lang: Lang, chapter: &'static Chapter) -> Html {
    html! {
        <li>
            <Link to={Route::Table(chapter)} class="map-row">
                <b>{ labelled(lang, chapter.title.say(lang), DESIGNS.say(lang)) }</b><small>{ SUBTITLE.say(lang) }</small>
            </Link>
        </li>
    }
}
