//! Presenting: the tips on Teach's home, and the Next, Previous and Exit buttons.

use faultline_engine::words::text::fill;
use faultline_engine::words::{Text, rush};
use faultline_player::base::choices::Dialog;
use faultline_player::base::message::{AnyMessage, PageMessage};
use faultline_player::base::route::Route;
use faultline_player::base::section::Section;
use faultline_player::widgets::context::on_click;
use faultline_player::widgets::icons::{Icon, chevron, icon};
use yew::prelude::*;

use super::agenda::GO_TO;
use super::class::{self, class_here};
use super::exercise;
use crate::page::sections::SectionCx;
use crate::page::sections::lesson::classroom::ClassMessage;
use crate::page::sections::lesson::speaker::NOTES;
use crate::page::sections::lesson::view::screen::{NEXT, PREVIOUS};
use crate::page::sections::lesson::{LessonMessage, RunScreen};
use crate::page::sections::playground::rush::presets::rush_after;
use crate::page::sections::playground::rush::view::BACK;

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

pub(super) fn tips(screen: &RunScreen, cx: &SectionCx) -> Html {
    let lang = cx.lang();
    let key =
        |key: &'static str, does: Text| html! { <span><kbd>{ key }</kbd>{ does.say(lang) }</span> };
    let phones = match cx.classroom.class {
        Some(_) => (class::TITLE, IN_CLASS, class_here(screen, cx)),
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
pub(crate) fn variation_buttons(screen: &RunScreen, cx: &SectionCx) -> Html {
    let buttons = (0..screen.variations(cx).len()).map(|nth| {
        let label = fill(VARIATION.say(cx.lang()), &[(nth + 1).to_string()]);
        exercise::button(label, Some(ClassMessage::Vary(Some(nth)).into()))
    });
    html! { <div class="variations">{ for buttons }</div> }
}

/// Draws the slide clicker's keys as buttons, and the way out.
pub(crate) fn remote(screen: &RunScreen, cx: &SectionCx, to_rush: Option<Route>) -> Html {
    if !cx.is_presenting() {
        return Html::default();
    }
    let lang = cx.lang();
    let is_trainer = cx.section() == Section::Teach || cx.classroom.class.is_some();
    let exit = if is_trainer {
        PageMessage::Follow(Route::Home(Section::Teach).to_string())
    } else {
        PageMessage::Present
    };
    let lesson_state =
        if screen.slide(cx).is_none() { screen.run(cx).lesson_state() } else { None };
    let after_lesson = lesson_state.and_then(|lesson_state| rush_after(&lesson_state));
    let is_first = screen.is_at_title(cx);
    let button = |name: &'static str, sign: Html, label: &'static str, does: AnyMessage| {
        let disabled = is_first && name == "previous";
        html! { <button type="button" {name} {disabled} aria-label={label} title={label} onclick={on_click(does)}>{ sign }<span>{ label }</span></button> }
    };
    html! {
        <nav class="remote" aria-label={REMOTE.say(lang)}>
            { button("exit", icon(Icon::Close), EXIT.say(lang), exit.into()) }
            if let Some(rush) = to_rush {
                { button("to-rush", chevron(false), BACK.say(lang), PageMessage::Follow(rush.to_string()).into()) }
            } else if let Some(rush) = after_lesson {
                { button("to-rush", icon(Icon::Bolt), rush::TITLE.say(lang), PageMessage::Follow(rush.to_string()).into()) }
            }
            { variation_buttons(screen, cx) }
            if screen.addressed_run(cx).lesson_state().is_some() {
                { button("list", icon(Icon::Script), GO_TO.say(lang), PageMessage::Dialog(Some(Dialog::Slides)).into()) }
                { button("previous", chevron(false), PREVIOUS.say(lang), LessonMessage::Clicker { onward: false }.into()) }
                { button("next", chevron(true), NEXT.say(lang), LessonMessage::Clicker { onward: true }.into()) }
            }
        </nav>
    }
}
