//! The Playground's home: the featured systems, then every protocol by chapter, with what it guarantees.

use faultline_engine::catalog::{self, Entry, Setup};
use faultline_engine::words::narrate::{self, protocol_title};
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text};
use faultline_lessons::chapters::{CHAPTERS, Chapter};
use faultline_player::base::message::AnyMessage;
use faultline_player::base::route::Route;
use faultline_player::base::section::Section;
use faultline_player::player::run::Run;
use faultline_player::player::runs::RunId;
use faultline_player::player::say::FIRST_DRAFT;
use faultline_player::questions::comparison::COMPARE_ALL;
use faultline_player::widgets::context::Link;
use faultline_player::widgets::icons::{Icon, icon};
use web_sys::Element;
use yew::prelude::*;

use super::featured::featured;
use crate::page::sections::SectionCx;
use crate::page::sections::learn::find;
use crate::page::sections::learn::view::finder::SearchField;
use crate::page::sections::learn::view::map::chapter_jumps;
use crate::page::sections::playground::choice::{guarantee, protocols_in};
use crate::page::sections::playground::draft::view::progress_badge;
use crate::page::sections::playground::{Playground, PlaygroundMessage};

const TITLE: Text = Text::new("Pick a system, then break it", "选一个系统，亲手把它弄坏");
const LEAD: Text = Text::new(
    "Each opens as our first draft of it. Break it, fix its mistakes, and break it again.",
    "每个系统都从我们写的初稿开始：弄坏它，修好它，再来弄坏它。",
);
const ALL: Text = Text::new("All {} protocols", "全部 {} 个协议");
const GUARANTEES: Text = Text::new(
    "Each line says what our model guarantees with its default settings, not as a draft.",
    "每个协议下的一句话，是我们的模型在默认设置下（而非初稿）能给出的保证。",
);
const OPEN_RUNS: Text = Text::new("Go on with", "继续演练");
const AT_STEP: Text = Text::new("step {}", "第 {} 步");
const NONE: Text = Text::new("No guarantee: ", "没有保证：");

pub(crate) fn home(playground: &Playground, cx: &SectionCx) -> Html {
    let lang = cx.lang();
    let query = playground.query.clone();
    let played = cx.runs.iter().filter(|(_, run)| run.section == Section::Playground);
    let (found, shows_all) = (find::find(&query, lang), query.trim().is_empty());
    let shown = if shows_all { catalog::all().collect() } else { protocols_in(&found) };
    html! {
        <div class="hub protocol-choice">
            <h2>{ TITLE.say(lang) }</h2>
            <p>{ LEAD.say(lang) }</p>
            if played.clone().next().is_some() {
                <section class="hub-card hub-next open-runs">
                    <h3>{ OPEN_RUNS.say(lang) }</h3>
                    <ul>{ for played.rev().map(|(at, run)| open_run(lang, at, run)) }</ul>
                </section>
            }
            { featured(cx) }
            <div class="all-protocols" oninput={show_results}>
                <h3>{ fill(ALL.say(lang), &[catalog::all().count().to_string()]) }</h3>
                <p>{ GUARANTEES.say(lang) }</p>
                <SearchField section={Section::Playground} {query} count={(!shows_all).then_some(shown.len())} meant={found.meant} />
                if shows_all { { chapter_jumps(lang) } }
                for (nearest, name) in &found.nearest { <p class="gloss">{ fill(nearest.note.say(lang), &[name]) }</p> }
                { for CHAPTERS.iter().map(|chapter| protocols(cx, chapter, &shown)) }
            </div>
        </div>
    }
}

/// Scrolls the search field to the top. It is below the cards, so its results would otherwise be off screen.
fn show_results(event: InputEvent) {
    event.target_unchecked_into::<Element>().scroll_into_view();
}

fn open_run(lang: Lang, at: RunId, run: &Run) -> Html {
    let (timeline, script) = (run.look(), run.script());
    let (setup, entry) = (timeline.setup(), timeline.setup().entry);
    let title = script.as_ref().map(|script| script.title(lang)).filter(|title| !title.is_empty());
    let mut facts = vec![fill(AT_STEP.say(lang), &[timeline.position().to_string()])];
    // A draft's settings would give its mistakes away.
    match run.draft {
        Some(_) => facts.insert(0, FIRST_DRAFT.say(lang).into()),
        None => facts
            .extend(setup.settings.changed().iter().map(|setting| narrate::setting(lang, setting))),
    }
    html! {
        <li>
            <Link to={run.route()} sends={AnyMessage::from(PlaygroundMessage::Resume(at))}>
                <b>{ title.unwrap_or(protocol_title(lang, entry.arena, entry.id)).to_owned() }</b>
                <span>{ facts.join(" · ") }</span>
            </Link>
        </li>
    }
}

fn protocols(cx: &SectionCx, chapter: &Chapter, shown: &[&'static Entry]) -> Html {
    let lang = cx.lang();
    let protocol = |entry: &'static Entry| {
        let label = html! {
            <>
                <b>{ protocol_title(lang, entry.arena, entry.id) }</b>
                if let Some(line) = guarantee(entry) {
                    <span>
                        if line.is_none { <em>{ icon(Icon::Bad) }{ NONE.say(lang) }</em> }
                        { line.text.say(lang) }
                        if !line.is_none {
                            for assumption in Setup::of(entry).assumptions() {
                                <small class="assumption">{ assumption.say(lang) }</small>
                            }
                        }
                    </span>
                }
                { progress_badge(cx, entry) }
            </>
        };
        html! { <li><Link to={Route::to_playground(entry)}>{ label }</Link></li> }
    };
    let own = shown.iter().copied().filter(|entry| chapter.arenas.contains(&entry.arena));
    html! {
        <section class="protocols" id={chapter.id} tabindex="-1" data-chapter={chapter.number().to_string()}
            hidden={own.clone().next().is_none()}>
            <header>
                <h3><span>{ chapter.number() }</span>{ chapter.title.say(lang) }</h3>
                for arena in chapter.arenas {
                    <Link to={Route::Protocols(arena)} class="map-table">{ COMPARE_ALL.say(lang) }</Link>
                }
            </header>
            <ul>{ for own.map(protocol) }</ul>
        </section>
    }
}
