//! A table's page: the back link, the title, the worker's sheet, and links to what comes next.

use faultline_engine::words::Text;
use faultline_lab::sheet::Block;
use faultline_lessons::chapters::{CHAPTERS, Chapter};
use faultline_player::base::message::AnyMessage;
use faultline_player::base::route::Route;
use faultline_player::base::section::Section;
use faultline_player::player::cx::PageCx;
use faultline_player::questions::comparison::COMPARE_ALL;
use faultline_player::questions::sheet::SheetBlock;
use faultline_player::widgets::busy::ONE_MOMENT;
use faultline_player::widgets::context::Link;
use yew::prelude::*;

use super::grid::{ProtocolGrid, legend};
use super::{DESIGNS, Table, TableMessage, TableSubject};
use crate::page::sections::SectionCx;
use crate::page::sections::crumb::ALL_PROTOCOLS;
use crate::page::sections::learn::view::progress;

const NEXT: Text = Text::new("Next chapter", "下一章");
const END: Text = Text::new("The course ends with this chapter.", "这是课程的最后一章。");
const TO_RUN: Text = Text::new("Back to your run", "回到你的运行");

pub(crate) fn screen(cx: &SectionCx, table: &Table, run_behind: Option<Route>) -> Html {
    let lang = cx.lang();
    let (links, onward) = match table.subject {
        TableSubject::Designs(chapter) => (links_of_designs(cx, chapter), onward(cx, chapter)),
        TableSubject::Protocols(_) => (links_of_protocols(cx, table, run_behind), Html::default()),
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

fn links_of_designs(cx: &PageCx, chapter: &Chapter) -> Html {
    html! {
        <>
            <p class="crumb"><Link to={Route::Home(Section::Learn)}>{ chapter.title.say(cx.lang()) }</Link></p>
            for arena in chapter.arenas {
                <Link to={Route::Protocols(arena)}>{ COMPARE_ALL.say(cx.lang()) }</Link>
            }
        </>
    }
}

fn links_of_protocols(cx: &PageCx, table: &Table, run_behind: Option<Route>) -> Html {
    let lang = cx.lang();
    html! {
        <>
            <p class="crumb">
                if let Some(to) = run_behind {
                    <Link {to} sends={AnyMessage::from(TableMessage::BackToRun)}>{ TO_RUN.say(lang) }</Link>
                } else {
                    <Link to={Route::Home(Section::Playground)}>{ ALL_PROTOCOLS.say(lang) }</Link>
                }
            </p>
            if let Some(chapter) = table.subject.chapter() {
                <Link to={Route::Table(chapter)}>{ DESIGNS.say(lang) }</Link>
            }
        </>
    }
}

fn onward(cx: &SectionCx, chapter: &Chapter) -> Html {
    let lang = cx.lang();
    let Some(next) = CHAPTERS.get(chapter.number()) else {
        return html! { <><p>{ END.say(lang) }</p>{ progress::onward(cx) }</> };
    };
    let to = cx.progress.way_into(next.lessons[0].id);
    progress::way_on(to, NEXT.say(lang), next.title.say(lang), next.line.say(lang))
}
