//! A chapter's table of designs, and its rows on the map and in the finder.

use yew::prelude::*;

use super::progress;
use crate::lessons::chapters::{CHAPTERS, Chapter};
use crate::page::learn::table::TITLE;
use crate::page::place::Place;
use crate::page::route::Route;
use crate::page::state::State;
use crate::page::view::context::Link;
use crate::page::view::crumb::way_back;
use crate::page::view::sheet::SheetBlock;
use crate::words::text::labelled;
use crate::words::{Lang, Text, Ui};

const SUBTITLE: Text = Text::new("The designs under four faults", "各方案在四种故障下的表现");
const NEXT: Text = Text::new("Next chapter", "下一章");
const END: Text = Text::new("The course ends with this chapter.", "这是课程的最后一章。");

pub(crate) fn table(state: &State, chapter: &Chapter) -> Html {
    let (lang, table) = (state.lang, &state.learn.table);
    let onward = match CHAPTERS.get(chapter.number()) {
        Some(next) => {
            let to = state.way_into(next.lessons[0].id);
            progress::way_on(to, NEXT.say(lang), next.title.say(lang), next.line.say(lang))
        }
        None => progress::onward(state),
    };
    html! {
        <div class="map designs" aria-busy={(!table.is_done).to_string()}>
            { way_back(Route::Home(Place::Learn), chapter.title.say(lang)) }
            <h2>{ TITLE.say(lang) }</h2>
            if chapter.number() == CHAPTERS.len() { <p>{ END.say(lang) }</p> }
            if table.sheet.blocks.is_empty() { <p>{ Ui::of(lang).lab_waits }</p> }
            { for table.sheet.blocks.iter().map(|block| html! { <SheetBlock block={block.clone()} /> }) }
            { onward }
        </div>
    }
}

pub(super) fn row(state: &State, chapter: &'static Chapter) -> Html {
    html! {
        <Link to={Route::Table(chapter)} class="map-table">
            <b>{ TITLE.say(state.lang) }</b><small>{ SUBTITLE.say(state.lang) }</small>
        </Link>
    }
}

pub(super) fn found_row(lang: Lang, chapter: &'static Chapter) -> Html {
    html! {
        <li>
            <Link to={Route::Table(chapter)} class="map-row">
                <b>{ labelled(lang, chapter.title.say(lang), TITLE.say(lang)) }</b><small>{ SUBTITLE.say(lang) }</small>
            </Link>
        </li>
    }
}
