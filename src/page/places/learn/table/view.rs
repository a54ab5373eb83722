//! A table's page: the back link, the title, the worker's sheet, and links to what comes next.

use faultline_engine::words::Text;
use faultline_lab::sheet::Block;
use faultline_lessons::chapters::{CHAPTERS, Chapter};
use yew::prelude::*;

use super::grid::{ProtocolGrid, legend};
use super::{DESIGNS, Table, TableMessage, TableSubject};
use crate::page::places::learn::view::progress;
use crate::page::questions::comparison::COMPARE_ALL;
use crate::page::questions::sheet::SheetBlock;
use crate::page::shell::place::Place;
use crate::page::shell::route::Route;
use crate::page::state::State;
use crate::page::state::message::Message;
use crate::page::widgets::busy::ONE_MOMENT;
use crate::page::widgets::context::Link;
use crate::page::widgets::crumb::ALL_PROTOCOLS;

const NEXT: Text = Text::new("Next chapter", "下一章");
const END: Text = Text::new("The course ends with this chapter.", "这是课程的最后一章。");
const TO_RUN: Text = Text::new("Back to your run", "回到你的运行");

pub(crate) fn screen(state: &State, table: &Table) -> Html {
    let lang = state.lang;
    let (links, onward) = match table.subject {
        TableSubject::Designs(chapter) => {
            (links_of_designs(state, chapter), onward(state, chapter))
        }
        TableSubject::Protocols(_) => (links_of_protocols(state, table), Html::default()),
    };
    let has_glyphs = matches!(table.subject, TableSubject::Protocols(_));
    let block = |block: &Block| match block {
        Block::List(items) if has_glyphs => legend(items),
        Block::Table(heads, lines) if has_glyphs => html! {
            <ProtocolGrid heads={heads.clone()} lines={lines.clone()} unfolded={table.unfolded.clone()} />
        },
        _ => html! { <SheetBlock block={block.clone()} /> },
    };
    html! {
        <div class="map designs" aria-busy={(!table.is_done).to_string()}>
            <div class="table-links">{ links }</div>
            <h2>{ table.subject.title().say(lang) }</h2>
            if table.sheet.blocks.is_empty() { <p>{ ONE_MOMENT.say(lang) }</p> }
            { for table.sheet.blocks.iter().map(block) }
            { onward }
        </div>
    }
}

fn links_of_designs(state: &State, chapter: &Chapter) -> Html {
    html! {
        <>
            <p class="crumb"><Link to={Route::Home(Place::Learn)}>{ chapter.title.say(state.lang) }</Link></p>
            for arena in chapter.arenas {
                <Link to={Route::Protocols(arena)}>{ COMPARE_ALL.say(state.lang) }</Link>
            }
        </>
    }
}

fn links_of_protocols(state: &State, table: &Table) -> Html {
    let lang = state.lang;
    html! {
        <>
            <p class="crumb">
                if let Some(run) = state.run_behind_table() {
                    <Link to={Route::of_run(run.place, run)} sends={Message::Table(TableMessage::BackToRun)}>{ TO_RUN.say(lang) }</Link>
                } else {
                    <Link to={Route::Home(Place::Playground)}>{ ALL_PROTOCOLS.say(lang) }</Link>
                }
            </p>
            if let Some(chapter) = table.subject.chapter() {
                <Link to={Route::Table(chapter)}>{ DESIGNS.say(lang) }</Link>
            }
        </>
    }
}

fn onward(state: &State, chapter: &Chapter) -> Html {
    let lang = state.lang;
    let Some(next) = CHAPTERS.get(chapter.number()) else {
        return html! { <><p>{ END.say(lang) }</p>{ progress::onward(state) }</> };
    };
    let to = state.way_into(next.lessons[0].id);
    progress::way_on(to, NEXT.say(lang), next.title.say(lang), next.line.say(lang))
}
