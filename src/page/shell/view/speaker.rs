//! The link to the speaker's window, `static/notes.html`: sends it the notes, and receives its key presses.
//!
//! Both windows belong to the same browser, so neither needs a server.

use faultline_engine::words::Text;
use faultline_player::widgets::browser::run_script;
use faultline_player::widgets::context::send;
use faultline_player::widgets::keyboard::Focus;
use gloo::events::EventListener;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{BroadcastChannel, Event, MessageEvent};
use yew::prelude::*;

use crate::page::sections::SectionCx;
use crate::page::sections::lesson::RunScreen;
use crate::page::sections::lesson::classroom::ClassMessage;
use crate::page::sections::lesson::speaker::prompt;
use crate::page::sections::teach::course::agenda;
use crate::page::sections::teach::view::courses::clock;
use crate::page::shell::keys;

const CHANNEL: &str = "faultline-notes";
const PLANNED: Text = Text::new("Planned", "计划");

/// Opens the speaker's window. Call this only in response to a key or click, or the browser blocks the pop-up.
pub(crate) fn open_window() {
    let features = "popup,width=720,height=900";
    // If the pop-up is blocked, the browser tells the user.
    let _ = gloo::utils::window().open_with_url_and_target_and_features(
        "static/notes.html",
        CHANNEL,
        features,
    );
}

/// Enables the usual slide keys and broadcasts the notes to the speaker's window while the page presents.
#[hook]
pub(crate) fn use_speaker(screen: &RunScreen, cx: &SectionCx) {
    let presents = cx.is_presenting();
    let asked = use_state(|| 0.0);
    let channel = use_memo(presents, |presents| {
        (*presents && cfg!(target_arch = "wasm32")).then(|| BroadcastChannel::new(CHANNEL).ok())?
    });
    use_effect_with(presents, {
        let (channel, asked) = (channel.clone(), asked.setter());
        move |presents| {
            // If the script fails to load, the slide clicker and the buttons still work.
            let _ = presents.then(|| run_script("static/slides.js"));
            let hear = move |event: &Event| {
                let said = event.dyn_ref::<MessageEvent>().and_then(|it| it.data().as_string());
                match said.as_ref().and_then(|key| keys::meaning(key, Focus::default())) {
                    Some(does) => send(does),
                    None if said.is_some_and(|key| key == "x") => send(ClassMessage::Vary(None)),
                    None => asked.set(js_sys::Date::now()), // the window was opened just now
                }
            };
            let heard =
                (*channel).as_ref().map(|channel| EventListener::new(channel, "message", hear));
            move || drop(heard)
        }
    });
    let (plan, item, lang) = (cx.course().clone(), screen.agenda_item(cx), cx.lang());
    use_effect_with((presents.then(|| prompt(screen, cx)), *asked), move |(notes, _)| {
        if let (Some(notes), Some(channel)) = (notes, &*channel) {
            let notes: js_sys::Array = notes.iter().map(|text| JsValue::from_str(text)).collect();
            let row = agenda(&plan, lang).into_iter().find(|row| Some(row.item) == item);
            let planned = row.map(|row| {
                format!(
                    "{} {}–{}",
                    PLANNED.say(lang),
                    clock(row.minutes.start),
                    clock(row.minutes.end)
                )
            });
            notes.push(&planned.unwrap_or_default().into());
            // Fails only for values that cannot be cloned.
            let _ = channel.post_message(&notes);
        }
    });
}
