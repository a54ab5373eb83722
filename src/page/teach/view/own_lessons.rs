//! The chapter of somebody's own lessons: to open, edit, save and remove them, and to add one from a file.

use gloo::events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::CustomEvent;
use yew::prelude::*;

use crate::lessons::find;
use crate::page::learn::view::course::lesson_with;
use crate::page::state::{Act, CourseAct, Dialog, State};
use crate::page::view::browser::run_script;
use crate::page::view::download::download;
use crate::page::view::on_click;
use crate::words::{Text, Ui};

const TITLE: Text = Text::new("Your own lessons", "你自己的课程");
const GLOSS: Text = Text::new(
    "They are kept in this browser, and can join a course. Write one in the editor, or open its file.",
    "它们保存在这个浏览器里，也可以排进课程。在编辑器里写一课，或者打开课程文件。",
);
const OPEN: Text = Text::new("Open lesson files", "打开课程文件");
const EDIT: Text = Text::new("Edit", "编辑");
const SAVE: Text = Text::new("Save as a file", "保存为文件");
const REMOVE: Text = Text::new("Remove", "删除");

pub(crate) fn own_lessons(state: &State, act: &Callback<Act>) -> Html {
    let lang = state.lang;
    let button = |label: &'static str, does| html! { <button type="button" class="link" onclick={on_click(act, does)}>{ label }</button> };
    let lesson = |id: &&'static str| {
        let lesson = find(id)?;
        let tools = html! {
            <p class="names">
                { button(EDIT.say(lang), Act::Course(CourseAct::Edit(id))) }
                { download(SAVE.say(lang), format!("{}.script", lesson.title(lang)), &lesson.source) }
                { button(REMOVE.say(lang), Act::Course(CourseAct::Remove(id))) }
            </p>
        };
        Some(lesson_with(
            tools,
            lang,
            lesson,
            state.done.iter().any(|it| it == id),
            state.own.first() == Some(id),
            act,
        ))
    };
    // A script runs once for each address.
    let read = Callback::from(|_: Event| {
        drop(run_script(&format!("static/files.js?{}", js_sys::Date::now())))
    });
    html! {
        <details class="chapter own" open={!state.own.is_empty()}>
            <summary><h3>{ TITLE.say(lang) }</h3></summary>
            <ul class="lesson-list">{ for state.own.iter().filter_map(lesson) }</ul>
            <p class="gloss">{ GLOSS.say(lang) }{ " " }{ button(Ui::of(lang).script, Act::Dialog(Some(Dialog::Script))) }</p>
            <label class="field">{ OPEN.say(lang) }<input id="lesson-files" type="file" multiple=true onchange={read} /></label>
        </details>
    }
}

/// Keeps the lessons whose files static/files.js has read.
#[hook]
pub(crate) fn use_lesson_files(act: &Callback<Act>) {
    use_effect_with(act.clone(), |act| {
        let act = act.clone();
        let heard = EventListener::new(&gloo::utils::window(), "lesson-file", move |event| {
            let text = event.dyn_ref::<CustomEvent>().and_then(|event| event.detail().as_string());
            act.emit(Act::Course(CourseAct::Keep(text.unwrap_or_default())));
        });
        move || drop(heard)
    });
}
