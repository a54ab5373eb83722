//! Presenting: the tips on Teach's home, and the Next, Previous and Exit buttons.

use faultline_engine::words::text::fill;
use faultline_engine::words::{Text, rush};
use yew::prelude::*;

use super::agenda::GO_TO;
use super::class::{self, class_here};
use super::exercise;
use crate::page::places::learn::view::lesson::{NEXT, PREVIOUS};
use crate::page::places::playground::rush::view::BACK;
use crate::page::places::teach::TeachMessage;
use crate::page::places::teach::speaker::NOTES;
use crate::page::shell::place::Place;
use crate::page::shell::route::Route;
use crate::page::state::message::Message;
use crate::page::state::{Act, Dialog, DisplayMode, State};
use crate::page::widgets::icons::{Icon, chevron, icon};
use crate::page::widgets::on_click;

const SLIDES: Text = Text::new("Slides that run", "会运行的幻灯片");
const ON_SLIDES: Text = Text::new(
    "The class predicts, then the run answers. Turn the pages with the arrow keys, a slide clicker, a click or a swipe.",
    "学员先预测，再由运行结果揭晓答案。用方向键、翻页笔、点击或滑动翻页。",
);
const ON_NOTES: Text = Text::new(
    "“With notes” opens a second window for your own screen. It has your notes, the answer, the votes and what comes next.",
    "“带备注演示”会另开一个窗口，放在你自己的屏幕上，显示备注、答案、票数和接下来的内容。",
);
const ON_PHONES: Text = Text::new(
    "Run this command and open the trainer’s link that it prints. Phones on the same Wi-Fi join by QR code.",
    "运行下面的命令，再打开它输出的讲师链接。同一个 Wi-Fi 下的手机扫码即可加入。",
);
const IN_CLASS: Text = Text::new("Phones join your class here:", "手机从这个地址加入课堂：");
const TURN: Text = Text::new("next", "下一页");
const HANDS: Text = Text::new("count hands", "统计举手");
const OPEN_NOTES: Text = Text::new("opens it while you present", "演示中随时打开");
const VARIATION: Text = Text::new("Variation {}", "变体 {}");
const REMOTE: Text = Text::new("Presentation", "演示");
const EXIT: Text = Text::new("Exit", "退出演示");

pub(super) fn tips(state: &State, act: &Callback<Act>) -> Html {
    let lang = state.lang;
    let key =
        |key: &'static str, does: Text| html! { <span><kbd>{ key }</kbd>{ does.say(lang) }</span> };
    let phones = match state.class {
        Some(_) => (class::TITLE, IN_CLASS, class_here(state, act)),
        None => {
            (class::TITLE, ON_PHONES, html! { <code>{ "faultline serve page --class" }</code> })
        }
    };
    let tips = [
        (SLIDES, ON_SLIDES, Html::from_iter([key("→", TURN), key("h", HANDS)])),
        (NOTES, ON_NOTES, key("v", OPEN_NOTES)),
        phones,
    ];
    html! {
        <ul class="tips">
            for (title, text, how) in tips {
                <li class="hub-card"><h3>{ title.say(lang) }</h3><p>{ text.say(lang) }</p><div>{ how }</div></li>
            }
        </ul>
    }
}

/// Draws a numbered button for each variation of the part. The variations' descriptions would give their results away.
pub(crate) fn variation_buttons(state: &State) -> Html {
    let buttons = (0..state.variations().len()).map(|nth| {
        let label = fill(VARIATION.say(state.lang), &[(nth + 1).to_string()]);
        exercise::button(label, Some(Message::Teach(TeachMessage::Vary(Some(nth)))))
    });
    html! { <div class="variations">{ for buttons }</div> }
}

/// Draws the slide clicker's keys as buttons, and the way out.
pub(crate) fn remote(state: &State, act: &Callback<Act>) -> Html {
    if state.guise != DisplayMode::Presented {
        return Html::default();
    }
    let lang = state.lang;
    let is_trainer = state.screen.place == Place::Teach || state.class.is_some();
    let exit =
        if is_trainer { Act::Follow(Route::Home(Place::Teach).to_string()) } else { Act::Present };
    let lesson_state = if state.slide().is_none() { state.run().lesson_state() } else { None };
    let after_lesson = lesson_state.and_then(|lesson_state| Route::rush_after(&lesson_state));
    let is_first = state.is_at_title();
    let button = |name: &'static str, sign: Html, label: &'static str, does: Act| {
        let disabled = is_first && does == Act::Clicker { onward: false };
        html! { <button type="button" {name} {disabled} aria-label={label} title={label} onclick={on_click(act, does)}>{ sign }<span>{ label }</span></button> }
    };
    html! {
        <nav class="remote" aria-label={REMOTE.say(lang)}>
            { button("exit", icon(Icon::Close), EXIT.say(lang), exit) }
            if let Some(rush) = state.back_to_rush() {
                { button("to-rush", chevron(false), BACK.say(lang), Act::Follow(rush.to_string())) }
            } else if let Some(rush) = after_lesson {
                { button("to-rush", icon(Icon::Bolt), rush::TITLE.say(lang), Act::Follow(rush.to_string())) }
            }
            { variation_buttons(state) }
            if state.addressed_run().lesson_state().is_some() {
                { button("list", icon(Icon::Script), GO_TO.say(lang), Act::Dialog(Some(Dialog::Lessons))) }
                { button("previous", chevron(false), PREVIOUS.say(lang), Act::Clicker { onward: false }) }
                { button("next", chevron(true), NEXT.say(lang), Act::Clicker { onward: true }) }
            }
        </nav>
    }
}
