//! The screen of a rush hour: its head, the machines, one or two rows, and what to do next.

mod controls;
mod plot;
mod row;

use std::rc::Rc;

use faultline_engine::measure::rush::Counts;
use faultline_engine::words::text::{fill, labelled};
use faultline_engine::words::{Lang, Text, narrate, rush as words};
use faultline_kernel::Span;
use faultline_lab::experiment;
use faultline_player::base::choices::DisplayMode;
use faultline_player::base::message::PageMessage;
use faultline_player::base::route::Route;
use faultline_player::base::section::Section;
use faultline_player::player::cx::PageCx;
use faultline_player::widgets::context::{Link, on_click, send, use_lang};
use faultline_player::widgets::icons::{Icon, icon};
use faultline_player::widgets::sharing::{
    COPY, COPY_OF, Copied, LOCAL, link_for_others, links_are_local, qr,
};
use gloo::events::{EventListener, EventListenerOptions};
use gloo::timers::callback::Interval;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::{Rush, RushMessage};
use crate::page::sections::lesson::view::your_turn::TO_LESSON;

pub(crate) const BACK: Text = Text::new("Back to Rush hour", "回到高峰时段");
const ALL_PROTOCOLS: Text = Text::new("All protocols", "全部协议");
const ONE_ORDER: Text = Text::new("One order", "单个订单");
const PRESENT: Text = Text::new("Present", "演示");
const EXIT: Text = Text::new("Exit", "退出演示");
const CALM: Text = Text::new(
    "Customers keep coming. A fault hits whoever is under way.",
    "用户源源不断地到来。一出故障，正在付款的人都会受影响。",
);
const STRUCK: Text = Text::new("Watch those who were under way.", "留意那些付款付到一半的用户。");
const HARMED: Text = Text::new(
    "Each red cross is a customer who was harmed. Press one to see why.",
    "每个红叉都是一位受损的用户。点开一个，看看原因。",
);
const WATCH: Text = Text::new("Watch one", "看其中一位");
const TRY: Text = Text::new("Try the fix", "试试修复");
const LINK: Text = Text::new("Link to this rush hour", "这个高峰时段的链接");
const COMMAND: Text = Text::new("The command for the same counts", "得到同样结果的命令");

/// The time between two drawings while the clock runs.
const FRAME_MS: u32 = 33;

/// The data that every part of the screen is drawn from.
#[derive(Clone, Copy)]
struct Moment<'a> {
    rush: &'a Rush,
    /// The simulated time, or `None` at the end.
    now: Option<Span>,
    lang: Lang,
}

pub(crate) fn screen(cx: &PageCx, rush: &Rush) -> Html {
    html! { <RushScreen rush={rush.clone()} now_ms={cx.window.now_ms} mode={cx.window.mode} /> }
}

#[derive(Properties, PartialEq)]
struct ScreenProps {
    rush: Rush,
    /// The browser's time at the last message.
    now_ms: f64,
    mode: DisplayMode,
}

#[component]
fn RushScreen(ScreenProps { rush, now_ms, mode }: &ScreenProps) -> Html {
    let lang = use_lang();

    let frame_ms = use_state(|| 0.0_f64);
    let now = rush.now(frame_ms.max(*now_ms));
    let set_frame = frame_ms.setter();
    use_effect_with(now.is_some() && rush.clock.is_running(), move |runs| {
        let frames =
            runs.then(|| Interval::new(FRAME_MS, move || set_frame.set(js_sys::Date::now())));
        move || drop(frames)
    });
    use_keys(*mode == DisplayMode::Presented);
    use_sight_of_fix(rush.rows.len());
    let controls = use_memo((Rc::clone(&rush.plan), lang), |_| controls::dials(&rush.plan, lang));
    let machines = use_memo(rush.plan.setup().clone(), |_| rush.plan.machines());
    let workload =
        use_memo((rush.plan.setup().clone(), lang), |_| words::workload(lang, &rush.rows[0].row));

    let moment = Moment { rush, now, lang };
    let counted = rush.rows.iter().enumerate();
    let counted: Vec<_> =
        counted.map(|(nth, played)| (&*played.row, Counts::of(rush.dots(nth, now), now))).collect();
    let is_over = now.is_none() && rush.is_computed();
    let is_harmed = counted[0].1.harmed().next().is_some();
    let offer = use_memo((Rc::clone(&rush.plan), counted[0].1.harmed().count(), is_over), |_| {
        rush.offer(now)
    });
    // Suggest watching a harmed customer before trying the fix.
    let asks_why = is_harmed && rush.watched.is_none() && rush.rows.len() == 1;
    let sentence = if is_over {
        words::verdict(lang, &counted)
    } else if is_harmed {
        HARMED.say(lang).into()
    } else if rush.plan.faults.is_empty() {
        CALM.say(lang).into()
    } else {
        STRUCK.say(lang).into()
    };
    let offer = offer.as_ref().clone().map(|(text, message)| {
        let text = match message {
            RushMessage::Fix(_) => html! { labelled(lang, TRY.say(lang), text.say(lang)) },
            _ => html! { <>{ icon(Icon::Bolt) }{ text.say(lang) }</> },
        };
        html! {
            <button type="button" class={classes!((!asks_why).then_some("primary"))} data-next={(!asks_why).then_some("")}
                onclick={on_click(message)}>{ text }</button>
        }
    });
    html! {
        <div class={classes!("rush", format!("rush-{}", mode.name()), is_over.then_some("over"))}>
            { head(moment, *mode) }
            { controls::machines(moment, &machines) }
            <div class="rush-rows">
                { for counted.iter().enumerate().map(|(nth, (_, counts))| row::row(moment, nth, counts)) }
            </div>
            <div class="rush-next">
                <p role="status">{ sentence }</p>
                <div>
                    if asks_why {
                        <button type="button" class="primary" data-next="" onclick={on_click(RushMessage::WatchNextBad)}>{ WATCH.say(lang) }</button>
                    }
                    { offer }
                </div>
            </div>
            { Html::clone(&controls) }
            <p class="gloss">
                { String::clone(&workload) }{ " " }{ words::limit(lang, &rush.plan) }{ " " }
                if *mode == DisplayMode::Whole {
                    <button type="button" class="link" onclick={on_click(RushMessage::Curves)}>{ experiment::TITLE.say(lang) }</button>
                }
            </p>
        </div>
    }
}

fn head(moment: Moment, mode: DisplayMode) -> Html {
    let Moment { rush, lang, .. } = moment;
    let entry = rush.plan.setup().entry;
    let title = narrate::protocol_title(lang, entry.arena, entry.id);
    let (back, label) = match rush.lesson.clone() {
        Some(lesson) => (lesson, TO_LESSON),
        None => (Route::Home(Section::Playground), ALL_PROTOCOLS),
    };
    let present = if mode == DisplayMode::Presented { EXIT } else { PRESENT };
    html! {
        <div class="rush-head">
            <p class="crumb"><Link to={back}>{ label.say(lang) }</Link></p>
            <h2>{ labelled(lang, words::TITLE.say(lang), title) }</h2>
            { controls::transport(moment) }
            if mode == DisplayMode::Whole {
                <button type="button" onclick={on_click(RushMessage::OneOrder)}>{ ONE_ORDER.say(lang) }</button>
            }
            if mode != DisplayMode::Embedded {
                <button type="button" name="present" onclick={on_click(PageMessage::Present)}>{ present.say(lang) }</button>
            }
        </div>
    }
}

/// Scrolls to the second row when it is added, because on a phone it is off screen.
#[hook]
fn use_sight_of_fix(rows: usize) {
    let before = use_mut_ref(|| rows);
    use_effect_with(rows, move |rows| {
        let is_added = *rows > before.replace(*rows);
        let row = gloo::utils::document().query_selector(".rush-row + .rush-row").ok().flatten();
        if is_added && let Some(row) = row {
            row.scroll_into_view_with_bool(false);
        }
    });
}

/// Listens for Space and N, and in a presentation for a slide clicker's keys.
#[hook]
fn use_keys(presents: bool) {
    use_effect_with(presents, |&presents| {
        let handle = move |event: &Event| {
            let Some(event) = event.dyn_ref::<KeyboardEvent>() else { return };
            let target = event.target_dyn_into::<Element>();
            let is_in = |place| {
                target.as_ref().is_some_and(|target| matches!(target.closest(place), Ok(Some(_))))
            };
            let is_modified = event.ctrl_key() || event.alt_key() || event.meta_key();
            if is_modified || event.default_prevented() || is_in("dialog, select") {
                return;
            }
            let turns = presents && !is_in("input");
            let message = match event.key().as_str() {
                "n" | "N" => RushMessage::WatchNextBad,
                " " if !is_in("button") => RushMessage::TogglePlay,
                "ArrowRight" | "PageDown" if turns => RushMessage::Onward,
                "ArrowLeft" | "PageUp" | "Escape" if turns => RushMessage::Leave,
                _ => return,
            };
            event.prevent_default();
            send(message);
        };
        // Listen on the window, which gets a key last, so that a row can handle its own keys first.
        let options = EventListenerOptions::enable_prevent_default();
        let keys =
            EventListener::new_with_options(&gloo::utils::window(), "keydown", options, handle);
        move || drop(keys)
    });
}

/// Draws the content of Share.
pub(crate) fn share(rush: &Rush, lang: Lang) -> Html {
    let link = link_for_others(&Route::rush(&rush.plan).to_string());
    html! {
        <div class="share">
            if links_are_local() { <p class="local">{ LOCAL.say(lang) }</p> }
            <Copied id="share-link" title={LINK.say(lang)} button={COPY.say(lang)} text={link.clone()} />
            { qr(lang, &link) }
            <Copied id="share-command" title={COMMAND.say(lang)} text={rush.plan.command()}
                button={fill(COPY_OF.say(lang), &["faultline rush-hour"])} />
        </div>
    }
}
