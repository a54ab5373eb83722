//! The links to a chapter's table of designs, on the map and in the finder.

use faultline_engine::words::text::labelled;
use faultline_engine::words::{Lang, Text};
use faultline_lessons::chapters::Chapter;
use yew::prelude::*;

use crate::page::places::learn::table::DESIGNS;
use crate::page::shell::route::Route;
use crate::page::state::State;
use crate::page::widgets::context::Link;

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
