//! A slide's countdown, with the time at which the class goes on.

use faultline_engine::words::Text;
use faultline_engine::words::text::fill;
use faultline_player::widgets::context::{on_click, use_lang};
use gloo::timers::callback::Interval;
use js_sys::Date;
use yew::prelude::*;

use crate::page::sections::SectionCx;
use crate::page::sections::lesson::RunScreen;
use crate::page::sections::lesson::classroom::ClassMessage;

const UNTIL: Text = Text::new("We go on at {}", "{} 继续");
const OVER: Text = Text::new("Time is up", "时间到");
const LESS: Text = Text::new("One minute less", "减少一分钟");
const MORE: Text = Text::new("One minute more", "增加一分钟");

const TICK_MS: u32 = 250;

pub(super) fn countdown(screen: &RunScreen, cx: &SectionCx) -> Option<Html> {
    Some(html! { <CountdownClock ends_ms={screen.countdown(cx)?.ends_ms} /> })
}

#[derive(Properties, PartialEq)]
struct CountdownClockProps {
    ends_ms: u64,
}

#[component]
fn CountdownClock(&CountdownClockProps { ends_ms }: &CountdownClockProps) -> Html {
    let lang = use_lang();
    // The seconds that are left, and the time of day at their end.
    let reading = use_state_eq(|| (0, String::new()));
    let set = reading.setter();
    use_effect_with(ends_ms, move |&ends_ms| {
        let end = Date::new(&(ends_ms as f64).into());
        let end = format!("{}:{:02}", end.get_hours(), end.get_minutes());
        let read = move || {
            set.set((ends_ms.saturating_sub(Date::now() as u64).div_ceil(1000), end.clone()))
        };
        read();
        let ticks = Interval::new(TICK_MS, read);
        move || drop(ticks)
    });
    let (left, end) = &*reading;
    let shift = |sign: &'static str, label: Text, is_longer| {
        html! {
            <button type="button" class="quiet" aria-label={label.say(lang)} title={label.say(lang)}
                onclick={on_click(ClassMessage::ShiftCountdown(is_longer))}>{ sign }</button>
        }
    };
    html! {
        <div class={classes!("countdown", (*left == 0).then_some("over"))}>
            <b role="timer">{ format!("{}:{:02}", left / 60, left % 60) }</b>
            <span>{ fill(if *left == 0 { OVER } else { UNTIL }.say(lang), &[end]) }</span>
            { shift("−", LESS, false) }{ shift("+", MORE, true) }
        </div>
    }
}
