//! The Playground's home: every protocol by chapter, with what it guarantees.

use yew::prelude::*;

use crate::catalog::{self, Entry, Setup};
use crate::lessons::chapters::{CHAPTERS, Chapter};
use crate::page::find;
use crate::page::learn::view::finder::SearchField;
use crate::page::message::Message;
use crate::page::place::Place;
use crate::page::playground::choice::{Choice, WELL_KNOWN, guarantee, protocols_in};
use crate::page::playground::find;
use crate::page::route::Route;
use crate::page::run::Run;
use crate::page::state::{Act, State};
use crate::page::view::context::Link;
use crate::page::view::icons::{Icon, icon};
use crate::page::view::jump::jump;
use crate::words::narrate::{self, protocol_title};
use crate::words::text::fill;
use crate::words::{Lang, Text};

const TITLE: Text = Text::new("Pick a system, then break it", "选一个系统，亲手把它弄坏");
const LEAD: Text = Text::new(
    "{} protocols. Each line says what our model guarantees with its default settings.",
    "共 {} 个协议。每个协议下的一句话，是我们的模型在默认设置下能给出的保证。",
);
const KNOWN: Text = Text::new("Well-known systems", "常见系统");
const BY_CHAPTER: Text = Text::new("Chapters", "章节");
const OPEN_RUNS: Text = Text::new("Go on with", "继续演练");
const AT_STEP: Text = Text::new("step {}", "第 {} 步");
const NONE: Text = Text::new("No guarantee: ", "没有保证：");

pub(crate) fn home(state: &State, _: &Callback<Act>) -> Html {
    let lang = state.lang;
    let known = |(id, name): &(&str, Text)| Some(link(find(id)?, name.say(lang).into()));
    let query = state.protocol_query.clone();
    let (found, shows_all) = (find::find(&query, lang), query.trim().is_empty());
    let shown = if shows_all { catalog::all().collect() } else { protocols_in(&found) };
    html! {
        <div class="hub protocol-choice">
            <h2>{ TITLE.say(lang) }</h2>
            <p>{ fill(LEAD.say(lang), &[catalog::all().count().to_string()]) }</p>
            <nav class="well-known" aria-label={KNOWN.say(lang)}>{ for WELL_KNOWN.iter().filter_map(known) }</nav>
            if state.played().next().is_some() {
                <section class="hub-card hub-next open-runs">
                    <h3>{ OPEN_RUNS.say(lang) }</h3>
                    <ul>{ for state.played().rev().map(|(at, run)| open_run(lang, at, run)) }</ul>
                </section>
            }
            <SearchField place={Place::Playground} {query} count={(!shows_all).then_some(shown.len())} meant={found.meant} />
            <div>
                if shows_all {
                    <nav class="hub-jumps" aria-label={BY_CHAPTER.say(lang)}>
                        { for CHAPTERS.iter().map(|chapter| jump(chapter.id, chapter.title.say(lang))) }
                    </nav>
                }
                for (known, name) in &found.known { <p class="gloss">{ fill(known.word.say(lang), &[name]) }</p> }
            </div>
            <div>{ for CHAPTERS.iter().map(|chapter| protocols(lang, chapter, &shown)) }</div>
        </div>
    }
}

fn link(entry: &'static Entry, label: Html) -> Html {
    html! { <Link to={Route::Run(Place::Playground, entry)}>{ label }</Link> }
}

fn open_run(lang: Lang, at: usize, run: &Run) -> Html {
    let (timeline, script) = (run.look(), run.script());
    let (setup, entry) = (timeline.setup(), timeline.setup().entry);
    let title = script.as_ref().map(|script| script.title(lang)).filter(|title| !title.is_empty());
    let mut facts = vec![fill(AT_STEP.say(lang), &[timeline.position().to_string()])];
    facts.extend(setup.settings.changed().iter().map(|setting| narrate::setting(lang, setting)));
    html! {
        <li>
            <Link to={Route::of_run(Place::Playground, run)} sends={Message::Playground(Choice::Run(at))}>
                <b>{ title.unwrap_or(protocol_title(lang, entry.arena, entry.id)).to_owned() }</b>
                <span>{ facts.join(" · ") }</span>
            </Link>
        </li>
    }
}

fn protocols(lang: Lang, chapter: &Chapter, shown: &[&'static Entry]) -> Html {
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
            </>
        };
        html! { <li>{ link(entry, label) }</li> }
    };
    let own = shown.iter().copied().filter(|entry| chapter.arenas.contains(&entry.arena));
    html! {
        <section class="protocols" id={chapter.id} tabindex="-1" hidden={own.clone().next().is_none()}>
            <h3><span>{ chapter.number() }</span>{ chapter.title.say(lang) }</h3>
            <ul>{ for own.map(protocol) }</ul>
        </section>
    }
}
