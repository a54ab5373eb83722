//! The buttons in the timeline's corners, for key moments and zoom, and the keys that zoom and pan.
//! The keys always work, but the buttons appear only when the timeline is crowded.

use std::rc::Rc;

use faultline_engine::words::Text;
use faultline_pictures::scene::Zoom;
use gloo::events::EventListener;
use wasm_bindgen::JsCast;
use yew::prelude::*;

use super::gestures::Gestures;
use crate::player::PlayerMessage;
use crate::widgets::context::{sender, use_lang};
use crate::widgets::keyboard::is_shortcut;

const PREVIOUS: Text = Text::new("Previous key moment", "上一个关键时刻");
const NEXT: Text = Text::new("Next key moment", "下一个关键时刻");
const OUT: Text = Text::new("Zoom out", "缩小");
const IN: Text = Text::new("Zoom in", "放大");
const FIT: Text = Text::new("Fit", "全程");

/// The zoom factor of one press.
const ZOOM: f64 = 1.6;

#[derive(Properties, PartialEq)]
pub(super) struct TimelineButtonsProps {
    pub(super) gestures: Rc<Gestures>,
    pub(super) is_whole: bool,
    pub(super) is_needed: bool,
    /// Whether the buttons need their own row because the corners are too small. `None` hides the buttons.
    pub(super) is_narrow: Option<bool>,
}

fn press(gestures: &Gestures, key: &str) {
    match key {
        "+" | "=" => gestures.zoom_by(ZOOM, 0.0),
        "-" => gestures.zoom_by(1.0 / ZOOM, 0.0),
        "[" => gestures.zoom_by(1.0, -0.3),
        "]" => gestures.zoom_by(1.0, 0.3),
        "0" => _ = gestures.set_zoom(Zoom::Whole),
        _ => {}
    }
}

#[component]
pub(super) fn TimelineButtons(props: &TimelineButtonsProps) -> Html {
    let lang = use_lang();
    use_effect_with(props.is_narrow.map(|_| Rc::clone(&props.gestures)), |gestures| {
        let listener = gestures.clone().map(|gestures| {
            EventListener::new(&gloo::utils::document(), "keydown", move |event| {
                if let Some(event) = event.dyn_ref().filter(|event| is_shortcut(event)) {
                    press(&gestures, &event.key());
                }
            })
        });
        move || drop(listener)
    });
    let (Some(is_narrow), true) = (props.is_narrow, props.is_needed) else {
        return Html::default();
    };
    let presses = |key: &'static str| {
        let gestures = Rc::clone(&props.gestures);
        Callback::from(move |_| press(&gestures, key))
    };
    let goes = |onward| sender(move |_| PlayerMessage::KeyMoment { onward });
    let button = |name: Text, d: &'static str, onclick: Callback<MouseEvent>| {
        html! {
            <button type="button" aria-label={name.say(lang)} title={name.say(lang)} {onclick}>
                <svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path {d} /></svg>
            </button>
        }
    };
    html! {
        <div class={classes!("diagram-buttons", (!is_narrow).then_some("cornered"))}>
            <div>
                { button(PREVIOUS, "M5 4L1 8l4 4M8 8a3.5 3.5 0 1 0 7 0a3.5 3.5 0 1 0-7 0", goes(false)) }
                { button(NEXT, "M11 4l4 4l-4 4M1 8a3.5 3.5 0 1 0 7 0a3.5 3.5 0 1 0-7 0", goes(true)) }
            </div>
            <div>
                { button(OUT, "M3 8h10", presses("-")) }
                { button(IN, "M3 8h10M8 3v10", presses("+")) }
                <button type="button" aria-pressed={props.is_whole.to_string()} onclick={presses("0")}>{ FIT.say(lang) }</button>
            </div>
        </div>
    }
}
