//! Finds lessons, protocols and terms by the names that people bring.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::course;
use crate::catalog;
use crate::page::find::{Found, Known, find};
use crate::page::state::Act;
use crate::page::view::on_click;
use crate::words::text::fill;
use crate::words::{Lang, Text};

const LABEL: Text = Text::new("Find a lesson, a protocol or a term", "查找课程、协议或术语");
const EXAMPLES: Text = Text::new("Redlock, 2PC, Kafka, lease …", "Redlock、2PC、Kafka、租约……");
const NONE: Text = Text::new("Nothing here has this name.", "这里没有叫这个名字的内容。");
const MEANT: Text = Text::new("Do you mean {}?", "你要找的是“{}”吗？");

#[derive(Properties, PartialEq)]
pub struct FinderProps {
    pub lang: Lang,
    pub act: Callback<Act>,
    /// Shown while nobody looks for anything.
    #[prop_or_default]
    pub children: Html,
}

#[component]
pub fn Finder(props: &FinderProps) -> Html {
    let lang = props.lang;
    let words = use_state(String::new);
    let write = {
        let words = words.clone();
        Callback::from(move |event: InputEvent| {
            let input: HtmlInputElement = event.target_unchecked_into();
            words.set(input.value());
        })
    };
    let found = find(&words, lang);
    let correct = found.meant.map(|name| {
        let words = words.clone();
        let correct = Callback::from(move |_: MouseEvent| words.set(name.to_owned()));
        html! { <button type="button" class="link" onclick={correct}>{ fill(MEANT.say(lang), &[name]) }</button> }
    });
    html! {
        <>
            <label class="field finder">
                <span>{ LABEL.say(lang) }</span>
                <input type="search" placeholder={EXAMPLES.say(lang)} autocomplete="off" value={(*words).clone()} oninput={write} />
            </label>
            <div role="status">
                if found.is_empty() && !words.trim().is_empty() { <p class="gloss">{ NONE.say(lang) }{ " " }{ correct }</p> }
            </div>
            if words.trim().is_empty() { { props.children.clone() } } else { { results(lang, &found, &props.act) } }
        </>
    }
}

fn results(lang: Lang, found: &Found, act: &Callback<Act>) -> Html {
    let nearest = |(known, called): &(&'static Known, &'static str)| {
        let (arena, id) = known.nearest.split_once('/')?;
        catalog::entries().find(|(entry, _)| entry.arena.id == arena && entry.id == id).map(
            |(entry, name)| protocol(lang, entry, name, fill(known.word.say(lang), &[called]), act),
        )
    };
    // A common word is in many lessons, which must not push the protocols out of sight.
    let (best, further) = found.lessons.split_at(found.lessons.len().min(3));
    html! {
        <>
            <ul class="lesson-list">
                { for found.known.iter().filter_map(nearest) }
                { for best.iter().map(|it| course::lesson(lang, it, false, false, act)) }
                { for found.protocols.iter().map(|(entry, name)| protocol(lang, entry, name, entry.gloss.say(lang).to_owned(), act)) }
                { for further.iter().map(|it| course::lesson(lang, it, false, false, act)) }
                { for found.recipes.iter().map(|recipe| html! {
                    <li>
                        <button type="button" onclick={on_click(act, Act::Recipe(recipe.id, false))}>
                            <b>{ recipe.title(lang) }</b><small>{ recipe.teaser(lang) }</small>
                        </button>
                    </li>
                }) }
            </ul>
            <dl class="prose">
                { for found.terms.iter().map(|(word, meaning)| html! { <div><dt>{ *word }</dt><dd>{ *meaning }</dd></div> }) }
            </dl>
        </>
    }
}

fn protocol(
    lang: Lang,
    entry: &catalog::Entry,
    name: &catalog::Name,
    says: String,
    act: &Callback<Act>,
) -> Html {
    let does = Act::OpenProtocol(format!("{}/{}", entry.arena.id, entry.id));
    html! {
        <li>
            <button type="button" onclick={on_click(act, does)}>
                <b>{ name.title.say(lang) }</b>
                <small>{ says }</small>
            </button>
        </li>
    }
}
