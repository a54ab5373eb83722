//! Everything that one can open: a chapter an arena, with its lessons and protocols, and then the recipes.

use std::sync::Arc;

use yew::prelude::*;

use super::advice::advice;
use super::lesson::challenge;
use super::published;
use crate::lessons::{LESSONS, Lesson};
use crate::page::state::Act;
use crate::page::view::icons::{Icon, icon};
use crate::page::view::on_click;
use crate::protocols::{ARENAS, Arena, Name};
use crate::words::text::fill;
use crate::words::{Lang, Text, Ui};

const HAS: Text = Text::new("{} lessons, {} done · {} protocols", "{} 课，已完成 {} · {} 个协议");
const PROTOCOLS: Text = Text::new("Protocols", "协议");

/// The chapter of the next lesson is open. A dialog puts the focus on that lesson, and so into sight.
pub(crate) fn course(
    lang: Lang,
    done: &[String],
    next: &Lesson,
    in_dialog: bool,
    act: &Callback<Act>,
) -> Html {
    let is_done = |lesson: &Lesson| done.iter().any(|id| id == lesson.id);
    let chapter = |arena: &&'static Arena| {
        let lessons = LESSONS.iter().filter(|lesson| lesson.is_in(arena));
        let (all, done) =
            (lessons.clone().count(), lessons.clone().filter(|it| is_done(it)).count());
        let numbers = [all, done, arena.names.len()].map(|number| number.to_string());
        html! {
            <details class="chapter" open={next.is_in(arena)}>
                <summary><h3>{ arena.title.say(lang) }</h3><small>{ fill(HAS.say(lang), &numbers.each_ref().map(String::as_str)) }</small></summary>
                <ul class="lesson-list">
                    { for lessons.map(|it| lesson(lang, it, is_done(it), in_dialog && next.id == it.id, act)) }
                </ul>
                <h4>{ PROTOCOLS.say(lang) }</h4>
                <p class="names">{ for arena.names.iter().map(|name| protocol(lang, arena, name, act)) }</p>
            </details>
        }
    };
    html! {
        <>
            <link rel="stylesheet" href="static/lab.css" />
            { for ARENAS.iter().map(chapter) }
            { published::gallery(lang, act) }
            { advice(lang) }
        </>
    }
}

pub(crate) fn lesson(
    lang: Lang,
    lesson: &'static Arc<Lesson>,
    is_done: bool,
    is_next: bool,
    act: &Callback<Act>,
) -> Html {
    lesson_with(challenge(lang, lesson, act), lang, lesson, is_done, is_next, act)
}

/// Draws a lesson in a list, with further `tools` below it.
pub(crate) fn lesson_with(
    tools: Html,
    lang: Lang,
    lesson: &'static Arc<Lesson>,
    is_done: bool,
    is_next: bool,
    act: &Callback<Act>,
) -> Html {
    let ui = Ui::of(lang);
    html! {
        <li>
            <button type="button" autofocus={is_next} onclick={on_click(act, Act::OpenLesson(lesson.id))}>
                <b>{ lesson.title(lang) }</b>
                <span class="takes">
                    if is_done { { icon(Icon::Good) }{ ui.done } } else { { (ui.minutes)(lesson.minutes()) } }
                </span>
                <small>{ lesson.teaser(lang) }</small>
            </button>
            { tools }
        </li>
    }
}

fn protocol(lang: Lang, arena: &Arena, name: &Name, act: &Callback<Act>) -> Html {
    let does = Act::OpenProtocol(format!("{}/{}", arena.id, name.id));
    html! { <button type="button" onclick={on_click(act, does)}>{ name.title.say(lang) }</button> }
}
