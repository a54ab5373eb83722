//! The ways into the levels: from the map, the finder, and a lesson's end.

use faultline_arenas::program::Language;
use faultline_engine::words::{Lang, Text};
use faultline_lessons::levels::{self, Level};
use faultline_player::base::route::Route;
use faultline_player::widgets::context::Link;
use yew::prelude::*;

use crate::page::sections::SectionCx;
use crate::page::sections::learn::repair::{TITLE, level_route};
use crate::page::sections::learn::view::list::tick;

/// The id of the levels' section on the map.
pub(crate) const SECTION: &str = "levels";
pub(crate) const BACK: Text = Text::new("Back to your code", "回到你的代码");

#[inline(never)]
pub(crate) fn map_section(cx: &SectionCx) -> Html {
    html! {
        <section class="map-wide map-repair" id={SECTION} tabindex="-1">
            <h3>{ TITLE.say(cx.lang()) }</h3>
            <ul class="map-list">{ for levels::all().iter().map(|level| level_row(cx, level)) }</ul>
        </section>
    }
}

pub(crate) fn level_row(cx: &SectionCx, level: &Level) -> Html {
    let (lang, repairs) = (cx.lang(), &cx.progress.repairs);
    html! {
        <li>
            <Link to={level_route(level)} class="map-row">
                <b>{ level.title.say(lang) }</b>
                <small>{ if level.language == Language::Sql { "SQL" } else { "Python" } }</small>
                { tick(lang, repairs.has_solved(level), repairs.of(level.id).is_some()) }
            </Link>
        </li>
    }
}

#[inline(never)]
pub(crate) fn link_from_lesson(lang: Lang, lesson: &str) -> Option<Html> {
    let level = levels::all().iter().find(|level| level.lesson == lesson)?;
    Some(link(lang, level.id))
}

/// Draws a link to the level `id`, or to the first unsolved one if `id` is empty.
pub(crate) fn link(lang: Lang, id: &str) -> Html {
    html! { <Link to={Route::Repair(id.into())} class="to-level">{ TITLE.say(lang) }</Link> }
}
