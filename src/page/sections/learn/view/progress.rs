//! Continue, the learner's progress, and a progress file that is dropped on the page.

use faultline_engine::words::Text;
use faultline_engine::words::text::fill;
use faultline_lessons::chapters::{self, CHAPTERS, Chapter, Listed};
use faultline_player::base::route::Route;
use faultline_player::base::section::Section;
use faultline_player::widgets::context::Link;
use faultline_player::widgets::files::files_of;
use faultline_player::widgets::icons::{Icon, icon};
use gloo::events::{EventListener, EventListenerOptions};
use js_sys::{Array, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use yew::prelude::*;

use super::list::{MINUTES, subtitle};
use crate::page::sections::SectionCx;
use crate::page::sections::code::view::area::{drop_files, is_editor};
use crate::page::sections::progress::view::{file_and_bin, open};

const START: Text = Text::new("Start", "开始");
const CONTINUE: Text = Text::new("Continue", "继续");
const STOPPED: Text = Text::new("You stopped at part {}", "上次学到第 {} 部分");
const ALL_DONE: Text = Text::new("You have done every lesson", "所有课都学完了");
const PLAY: Text = Text::new("Now break a protocol yourself", "接下来，亲手给协议制造故障");
const TITLE: Text = Text::new("Your progress", "你的进度");
const CORE: Text = Text::new("of {} core lessons", "核心课，共 {} 课");
const FURTHER: Text = Text::new("of {} further ones", "进阶课，共 {} 课");
const CHALLENGE: Text = Text::new(
    "A challenge: you are the network, and break the system.",
    "挑战：由你扮演网络，让系统出错。",
);

/// Draws the link that goes on from where the learner stopped.
pub(crate) fn onward(cx: &SectionCx) -> Html {
    let (lang, stops) = (cx.lang(), &cx.progress.stops);
    let link =
        |to, verb: Text, title: &str, detail: &str| way_on(to, verb.say(lang), title, detail);
    let Some(lesson) = cx.lesson_to_continue() else {
        return link(
            Route::Home(Section::Playground),
            CONTINUE,
            ALL_DONE.say(lang),
            PLAY.say(lang),
        );
    };
    let detail = match stops.within(lesson.id).and_then(|stop| stop.number()) {
        Some(number) => fill(STOPPED.say(lang), &[number.to_string()]),
        None => {
            format!(
                "{} · {}",
                fill(MINUTES.say(lang), &[lesson.minutes().to_string()]),
                subtitle(lesson, lang)
            )
        }
    };
    let verb = if cx.progress.is_newcomer() { START } else { CONTINUE };
    link(cx.progress.way_into(lesson.id), verb, lesson.title(lang), &detail)
}

/// Draws a large link, with `verb` on its button.
pub(crate) fn way_on(to: Route, verb: &str, title: &str, detail: &str) -> Html {
    html! {
        <Link {to} class="map-continue">
            <span>{ verb }{ icon(Icon::Step) }</span><b>{ title }</b><small>{ detail }</small>
        </Link>
    }
}

pub(super) fn card(cx: &SectionCx) -> Html {
    let lang = cx.lang();
    let count = |is_core, text: Text| {
        let level = chapters::all().filter(move |lesson| lesson.is_core == is_core);
        let done = level.clone().filter(|lesson| cx.progress.has_done(lesson.id)).count();
        html! { <p><b>{ done }</b>{ " " }{ fill(text.say(lang), &[level.count().to_string()]) }</p> }
    };
    let dot = |lesson: &Listed| {
        html! { <i class={classes!(lesson.is_core.then_some("core"), cx.progress.has_done(lesson.id).then_some("done"))} /> }
    };
    let dots = |chapter: &Chapter| html! { <p><span>{ chapter.number() }</span>{ for chapter.lessons.iter().map(dot) }</p> };
    html! {
        <section class="map-progress">
            <h3>{ TITLE.say(lang) }</h3>
            <div class="map-counts">{ count(true, CORE) }{ count(false, FURTHER) }</div>
            <div class="map-dots" aria-hidden="true">{ for CHAPTERS.iter().map(dots) }</div>
            <p class="map-legend">{ icon(Icon::Bolt) }{ CHALLENGE.say(lang) }</p>
            { file_and_bin(cx, !cx.progress.finished_lessons.is_empty()) }
        </section>
    }
}

/// Opens a file that is dropped on the page as progress: any file on the map, and a JSON file elsewhere.
/// Any other file goes into the editor that it is dropped on.
#[hook]
pub(crate) fn use_dropped_progress(is_on_map: bool) {
    use_effect_with(is_on_map, move |_| {
        let window = gloo::utils::window();
        // Listen in the capture phase, so that no editor takes the file for code.
        let options =
            EventListenerOptions { passive: false, ..EventListenerOptions::run_in_capture_phase() };
        let over = EventListener::new_with_options(&window, "dragover", options, |event| {
            let types = property(&property(event, "dataTransfer"), "types");
            // A file input accepts a drop only if the default action is not prevented.
            let is_field = property(&property(event, "target"), "type") == "file";
            if !is_field
                && types.dyn_ref::<Array>().is_some_and(|types| types.includes(&"Files".into(), 0))
            {
                event.prevent_default();
            }
        });
        let dropped = EventListener::new_with_options(&window, "drop", options, move |event| {
            let files = files_of(&property(event, "dataTransfer"));
            let Some(first) = files.first() else { return };
            let target = property(event, "target");
            if is_on_map || first.name().ends_with(".json") {
                open(first.clone());
            } else if is_editor(&target) {
                drop_files(files, target.unchecked_into(), event.clone());
            } else {
                return;
            }
            event.prevent_default();
            event.stop_propagation();
        });
        move || drop((over, dropped))
    });
}

fn property(object: &JsValue, name: &str) -> JsValue {
    Reflect::get(object, &name.into()).unwrap_or_default()
}
