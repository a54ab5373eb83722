//! The links to a chapter's table of designs, on the map and in the finder.

use faultline_engine::words::text::labelled;
use faultline_engine::words::{Lang, Text};
use faultline_lessons::chapters::Chapter;
use faultline_player::base::route::Route;
use faultline_player::player::cx::PageCx;
use faultline_player::widgets::context::Link;
use yew::prelude::*;

use crate::page::sections::learn::table::DESIGNS;

const SUBTITLE: Text = Text::new("The designs under four faults", "各方案在四种故障下的表现");

pub(super) fn row(cx: &PageCx, chapter: &'static Chapter) -> Html {
    html! {
        <Link to={Route::Table(chapter)} class="map-table">
            <b>{ DESIGNS.say(cx.lang()) }</b><small>{ SUBTITLE.say(cx.lang()) }</small>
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
