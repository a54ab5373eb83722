//! The source code of the rule that just ran.

use std::rc::Rc;

use faultline_engine::Timeline;
use faultline_engine::catalog::Entry;
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text, narrate};
use yew::prelude::*;

use super::sources::Sources;
use super::tokens::{self, Kind};
use crate::player::own_code;
use crate::widgets::browser::fetch;
use crate::widgets::busy;

const RULE_AT: Text = Text::new("{}, line {}", "{} 第 {} 行");
const RULE_RAN: Text = Text::new("The rule that just ran", "刚刚执行的规则");
const NO_SOURCE: Text = Text::new(
    "The source could not be loaded. Your run is not affected; try again.",
    "规则的源码未能加载。运行不受影响，可以再试一次。",
);
const SHOW_SOURCE: Text =
    Text::new("Show it in the protocol’s Rust source", "在协议的 Rust 源码中查看");
const NO_RULE: Text = Text::new("No rule ran in this step.", "这一步没有执行规则。");

/// The state of loading a protocol's sources.
#[derive(Clone, PartialEq)]
pub(crate) enum Reading {
    /// Not requested yet. The sources are not part of the initial download.
    Unasked,
    Awaited,
    Done(Rc<Sources>),
    Failed,
}

/// A protocol's sources, and the callback that requests them.
#[derive(Clone, PartialEq)]
pub struct Shelf {
    reading: Reading,
    pub(crate) ask: Callback<MouseEvent>,
}

/// Loads the current protocol's sources on request. After a failure, the next request retries.
/// After a success, other protocols' sources load automatically.
#[hook]
pub fn use_sources(entry: &'static Entry) -> Shelf {
    let reading = use_state(|| Reading::Unasked);
    let set = reading.clone();
    // A protocol's id is unique only in its arena.
    let protocol = (entry.arena.id, entry.id);
    let requested = use_mut_ref(|| protocol);
    let is_outdated = *requested.borrow() != protocol;
    let read = move || {
        requested.replace(protocol);
        let set = set.clone();
        set.set(Reading::Awaited);
        busy::spawn(async move {
            let read = read_all(entry).await.map(|sources| Reading::Done(Rc::new(sources)));
            set.set(read.unwrap_or(Reading::Failed));
        });
    };
    if matches!(&*reading, Reading::Done(sources) if is_outdated || sources.of != entry.id) {
        read();
    }
    let ask = use_callback(protocol, move |_, _| read());
    Shelf { reading: (*reading).clone(), ask }
}

async fn read_all(entry: &'static Entry) -> Option<Sources> {
    let joined = fetch(&format!("source/{}.txt", entry.arena.id));
    Sources::read(entry, &joined.await.ok()?)
}

/// Draws the source of the rule that ran in the current step.
pub(crate) fn rule_that_ran(run: &Timeline, lang: Lang, shelf: &Shelf) -> Html {
    let rule = run.record(run.position()).and_then(|record| record.rule);
    let found = match &shelf.reading {
        Reading::Done(sources) => rule.and_then(|rule| sources.find(run.setup().entry, rule)),
        _ => None,
    };
    let names = narrate::shown_names(lang, run.world());
    let node = run.index().node(run.position()).and_then(|node| names.get(node.index()).cloned());
    html! {
        <div class="rule">
            <h3>{ RULE_RAN.say(lang) }</h3>
            if let Some(found) = found {
                <p class="where">
                    if let Some(node) = node { <b>{ node }</b> }
                    { " " }<code>{ rule }</code>{ " · " }
                    { fill(RULE_AT.say(lang), &[found.file, &found.excerpt.line.to_string()]) }
                </p>
                <pre tabindex="0" role="region" aria-label={RULE_RAN.say(lang)}><code>{ for tokens::tokens(&found.excerpt.text).into_iter().map(token) }</code></pre>
            } else if let Some(line) = own_line(run) {
                <p class="where"><code>{ rule }</code></p>
                <pre><code>{ line }</code></pre>
            } else if let Some(rule) = rule {
                <p class="where"><code>{ rule }</code></p>
                if shelf.reading == Reading::Failed { <p class="gloss" role="alert">{ NO_SOURCE.say(lang) }</p> }
                if matches!(shelf.reading, Reading::Unasked | Reading::Failed) {
                    <button type="button" onclick={shelf.ask.clone()}>{ SHOW_SOURCE.say(lang) }</button>
                }
            } else {
                <p class="gloss">{ NO_RULE.say(lang) }</p>
            }
        </div>
    }
}

/// Returns the line of the user's own program that the current step ran, if any.
fn own_line(run: &Timeline) -> Option<String> {
    let line = own_code::line_of(run, run.position())?;
    Some(run.setup().settings.program()?.line(line).to_owned())
}

pub(crate) fn token((kind, text): (Kind, &str)) -> Html {
    match token_class(kind) {
        Some(class) => html! { <span {class}>{ text }</span> },
        None => html! { { text } },
    }
}

pub(crate) fn token_class(kind: Kind) -> Option<&'static str> {
    Some(match kind {
        Kind::Keyword => "k",
        Kind::Type => "t",
        Kind::Call => "c",
        Kind::Number => "n",
        Kind::Text => "s",
        Kind::Comment => "m",
        Kind::Plain => return None,
    })
}
