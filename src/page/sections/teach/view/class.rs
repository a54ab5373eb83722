//! A class that votes by phone: how phones get there.

use faultline_engine::words::Text;
use faultline_engine::words::text::fill;
use faultline_lab::json;
use faultline_player::base::choices::Dialog;
use faultline_player::base::message::PageMessage;
use faultline_player::widgets::context::{on_click, use_lang};
use faultline_player::widgets::sharing::{STUDENTS, qr};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{CustomEvent, CustomEventInit};
use yew::prelude::*;

use crate::class::goal::GoalSlide;
use crate::class::screen::{Phase, site_at};
use crate::page::sections::SectionCx;
use crate::page::sections::lesson::RunScreen;
use crate::page::sections::lesson::classroom::{Class, ClassMessage};

pub(crate) const TITLE: Text = Text::new("Vote by phone", "用手机投票");
const HERE: Text = Text::new("Phones here: {}", "已有 {} 部手机加入");
const OTHERS: Text = Text::new("This computer's other addresses", "本机的其他地址");
const CLOSED: Text = Text::new("Let no more phones in", "不再接纳新手机");
const NONE_COMES: Text = Text::new(
    "Phones cannot connect? They must be on the same Wi-Fi as this computer, and its firewall must allow Faultline. Scan \
     with the camera, not with WeChat. Many guest networks keep devices apart: use another network, or count hands (h).",
    "手机连不上？手机和电脑要连同一个 Wi-Fi；电脑防火墙要放行 Faultline；请用相机扫码，不要用微信扫。\
     很多访客网络会隔离设备：换一个网络，或者按 h 统计举手人数。",
);
const LOCAL: Text = Text::new(
    "Only this computer can open this address. For phones, join their network, and start the server again with --class \
     and no address after it.",
    "这个地址只有本机能打开。要让手机加入，请让电脑连上它们的网络，再用 --class 重新启动服务器，后面不要写地址。",
);
const REMOTE: Text = Text::new(
    "On a call? Paste this address into the chat. It opens on a phone or a computer.",
    "线上授课？把这个地址发到会议聊天里，手机和电脑都能打开。",
);
const BEGIN: Text = Text::new("Begin", "开始");
const GONE: Text = Text::new(
    "The server has started a new class. Open the trainer's link that it printed.",
    "服务器已重新开课：请打开它新打印的讲师链接。",
);

fn address(host: &str) -> String {
    site_at(host) + "class"
}

fn goal_progress(screen: &RunScreen, cx: &SectionCx) -> Option<Html> {
    let slide = screen.goal_slide(cx)?;
    Some(html! {
        <div class={classes!("class-goal", (!slide.is_open()).then_some("closed"))} role="status">
            <b>{ screen.goal_status(cx, cx.lang()) }</b>
        </div>
    })
}

/// Draws the class's first orders of statements in the stage's place, as they have no lanes to be marked on.
pub(crate) fn class_orders(screen: &RunScreen, cx: &SectionCx) -> Option<Html> {
    screen.goal_slide(cx).filter(|slide| *slide == GoalSlide::FirstTries)?;
    let orders = Some(&screen.goal_counts(cx)?.orders).filter(|orders| !orders.is_empty())?;
    Some(
        html! { <ul class="class-orders">for order in orders { <li>{ order.say(cx.lang()) }</li> }</ul> },
    )
}

/// Draws the class's address for latecomers and, at a goal, the count of tries.
pub(crate) fn class_here(screen: &RunScreen, cx: &SectionCx) -> Html {
    let Some(class) = &cx.classroom.class else { return Html::default() };
    let said = match class.students.first() {
        Some(host) => address(host),
        None => GONE.say(cx.lang()).to_owned(),
    };
    html! {
        <>
            { goal_progress(screen, cx) }
            <p class="class-here">
                <button type="button" class="link" onclick={on_click(PageMessage::Dialog(Some(Dialog::Class)))}>{ said }</button>
            </p>
        </>
    }
}

/// Draws the address with its QR code, on the slides at which latecomers join.
pub(super) fn class_code(screen: &RunScreen, cx: &SectionCx) -> Option<Html> {
    let host = cx.classroom.class.as_ref()?.students.first();
    Some(
        html! { <div class="class-code">{ host.map(|host| qr(cx.lang(), &address(host))) }{ class_here(screen, cx) }</div> },
    )
}

#[derive(Properties, PartialEq)]
pub(crate) struct InvitationProps {
    pub class: Class,
}

#[component]
pub(crate) fn Invitation(props: &InvitationProps) -> Html {
    let (lang, class) = (use_lang(), &props.class);
    let chosen = use_state(|| 0);
    let Some(host) = class.students.get(*chosen).or(class.students.first()) else {
        return html! { <p>{ GONE.say(lang) }</p> };
    };
    let help = match host {
        _ if site_at(host) == *host => REMOTE,
        _ if host.starts_with("127.") => LOCAL,
        _ => NONE_COMES,
    };
    let other = |(at, host): (usize, &String)| {
        let set = chosen.setter();
        let choose = Callback::from(move |_: MouseEvent| set.set(at));
        html! { <button type="button" aria-pressed={(*chosen == at).to_string()} onclick={choose}>{ host }</button> }
    };
    html! {
        <div class="invitation">
            { qr(lang, &address(host)) }
            <p class="address">{ address(host) }</p>
            <p role="status">{ fill(HERE.say(lang), &[class.phones.to_string()]) }</p>
            <label><input type="checkbox" checked={class.closed} onclick={on_click(ClassMessage::Close(!class.closed))} />{ " " }{ CLOSED.say(lang) }</label>
            <button type="button" class="primary" onclick={on_click(PageMessage::Dialog(None))}>{ BEGIN.say(lang) }</button>
            if class.students.len() > 1 {
                <h3>{ OTHERS.say(lang) }</h3>
                <div class="buttons-row">{ for class.students.iter().enumerate().map(other) }</div>
            }
            <p class="gloss">{ help.say(lang) }</p>
        </div>
    }
}

/// Updates the site for shared links, focuses the field for counting hands, and reports a student's
/// work to `static/strip.js`.
#[hook]
pub(crate) fn use_class(screen: &RunScreen, cx: &SectionCx, is_shown: bool) {
    let server = cx.classroom.class.as_ref().and_then(|class| class.students.first());
    STUDENTS.set(cx.classroom.take_home.as_ref().or(server).map(|address| site_at(address)));
    let types = cx.classroom.counts_hands && screen.phase(cx) == Some(Phase::Open);
    use_effect_with(types, |types| {
        let field =
            gloo::utils::document().query_selector(".choices input, .fixes input").ok().flatten();
        if *types
            && let Some(field) = field
            && let Ok(field) = field.dyn_into::<web_sys::HtmlElement>()
        {
            // Fails only if the field has been removed from the page.
            let _ = field.focus();
        }
    });
    use_effect_with(
        is_shown
            .then(|| screen.exercise_work(cx).or_else(|| screen.goal_work(cx)))
            .flatten()
            .unwrap_or_default(),
        |work| announce_work(&json::write(work)),
    );
}

/// Tells `static/strip.js` how far the student is with an exercise or a goal.
fn announce_work(work: &str) {
    let about = CustomEventInit::new();
    about.set_detail(&JsValue::from_str(work));
    // Fails only for an invalid name.
    let event = CustomEvent::new_with_event_init_dict("worked", &about);
    let _ = event.map(|event| gloo::utils::window().dispatch_event(&event));
}
