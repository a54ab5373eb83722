//! Loads what the first screen does not need: the second part of the page's program, `later.css`, and
//! `lessons.txt` with the lessons' texts, listings, mistakes, stories, drafts, purposes, levels, closing challenges and glossary.
//! The program itself has only the first lesson.
//!
//! A first visit starts without these files, and queues the messages that need them. A link or a
//! saved session waits for the files, so that it opens completely.

use faultline_engine::words::terms;
use faultline_lessons::{closing, drafts, levels, listings, mistakes, purposes, scripts, stories};
use faultline_player::base::message::{AnyMessage, PageMessage};
use faultline_player::base::notice::Notice;
use faultline_player::player::PlayerMessage;
use faultline_player::player::preferences::PreferencesMessage;
use faultline_player::widgets::browser::fetch;
use faultline_player::widgets::context::{send, sender};
use faultline_player::widgets::{busy, dom};
use js_sys::{Function, Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use yew::prelude::*;

use crate::page::sections::lesson::LessonMessage;
use crate::page::shell::message::Message;
use crate::page::shell::state::State;

/// Asks `static/second-part.js` for the program's second part. The promise gives `false` if that has failed. Returns
/// `None` if the program is one file.
fn load_second_part() -> Option<Promise> {
    let load = Reflect::get(&js_sys::global(), &"faultlineSecondPart".into()).ok()?;
    Some(load.dyn_into::<Function>().ok()?.call0(&JsValue::NULL).ok()?.unchecked_into())
}

/// Loads the second part, the styles and the texts, and calls `then` with whether all succeeded. The texts
/// count as loaded only if the others have loaded too.
pub(crate) fn load(then: Callback<bool>) {
    busy::spawn(async move {
        let second_part = load_second_part();
        let styles = dom::load_style("static/later.css");
        let file = fetch("lessons.txt").await;
        if let Some(second_part) = second_part
            && !second_part.await.is_ok_and(|is_loaded| is_loaded.is_truthy())
        {
            return then.emit(false);
        }
        if styles.await.is_err() {
            return then.emit(false);
        }
        let texts = file.ok().map(|file| &*file.leak()).filter(|texts| scripts::load(texts));
        if let Some(texts) = texts {
            terms::load(texts);
            levels::load(texts);
            closing::load(texts);
            listings::files::load(texts);
            mistakes::load(texts);
            stories::load(texts);
            drafts::load(texts);
            purposes::load(texts);
        }
        then.emit(texts.is_some());
    });
}

/// Tells whether a message has to wait for the texts. Playing the first lesson and beginning it do not.
///
/// `tests/page/profile.mjs` must do everything that does not wait, so that its code is in the program's first part.
pub(super) fn are_awaited_by(message: &Message, state: &State) -> bool {
    use PlayerMessage::{
        Back, Hold, Rest, Scrub, Seek, Step, Tick, ToEnd, ToStart, TogglePlay, ToggleWholeRun,
    };
    use PreferencesMessage::{Lang, NextLang, NextTheme, Speed};
    match message {
        _ if scripts::are_loaded() => false,
        Message::Lesson(LessonMessage::Turn { .. }) => !state.run().is_at_prologue(),
        Message::Player(
            Tick | Rest | Seek(_) | Scrub(_) | Step | Back | ToStart | ToEnd | TogglePlay
            | ToggleWholeRun | Hold(_),
        )
        | Message::Preferences(Speed(_) | Lang(_) | NextLang | NextTheme)
        | Message::Page(PageMessage::Notice(_) | PageMessage::Hidden(_)) => false,
        _ => true,
    }
}

/// Loads the texts after startup, and retries whenever another message is queued for them.
#[hook]
pub(super) fn use_texts(waiting: usize) {
    use_effect_with(waiting, |waiting| {
        let tell = if *waiting > 0 { resume() } else { Callback::noop() };
        if scripts::are_loaded() { tell.emit(true) } else { load(tell) }
    });
}

/// Handles "Try again" without a reload, which would lose the queued messages and, when offline, the page itself.
pub(super) fn retry() -> Callback<MouseEvent> {
    Callback::from(move |_| {
        send(PageMessage::Notice(None));
        load(resume());
    })
}

/// Returns the callback for the end of loading. On success it sends `PlayerMessage::Rest`, because any message
/// flushes the queue. On failure it shows a notice.
fn resume() -> Callback<bool> {
    sender(|is_loaded| {
        if is_loaded {
            AnyMessage::from(PlayerMessage::Rest)
        } else {
            PageMessage::Notice(Some(Notice::NoLessons)).into()
        }
    })
}
