//! The trainer's connection to the class's server: sends the screen for the phones, and receives their votes.
//!
//! The page polls, since some networks block everything but short requests.

use std::cell::RefCell;
use std::rc::{Rc, Weak};
use std::time::Duration;

use faultline_engine::words::Text;
use faultline_lab::json;
use gloo::timers::callback::Timeout;
use gloo::utils::window;
use js_sys::Reflect;
use wasm_bindgen::JsCast;
use web_sys::{AbortSignal, Headers, HtmlElement, RequestInit, Response};
use yew::platform::spawn_local;
use yew::platform::time::sleep;
use yew::prelude::*;

use crate::class::screen::{ClassReport, Shown};
use crate::page::sections::lesson::classroom::ClassMessage;
use crate::page::widgets::context::{send, use_lang};
use crate::page::widgets::modal::CLOSE;

/// The global in which `static/start.js` leaves the secret that it has taken out of the address.
const SECRET: &str = "faultlineClassSecret";
const PAUSE: Duration = Duration::from_millis(400);
const WARN_AFTER_MS: u32 = 4000;
const GIVE_UP_MS: u32 = 15_000;
const AWAY: Text = Text::new(
    "⚠ No connection to the class's server, so no votes arrive. If it has stopped, start it again: the class will go on.",
    "⚠ 连不上课堂服务器，暂时收不到投票。如果它已停止，重新启动即可继续上课。",
);

/// Tells whether this page was opened with a trainer's link.
pub(crate) fn is_trainer() -> bool {
    cfg!(target_arch = "wasm32") && Reflect::has(&window(), &SECRET.into()).unwrap_or(false)
}

/// The screens that the server does not know yet, oldest first.
type UnsentScreens = RefCell<Vec<Rc<Shown>>>;

#[derive(Properties, PartialEq)]
pub(crate) struct ClassConnectionProps {
    pub(crate) shown: Option<Shown>,
}

/// Polls the server while mounted, and shows a warning when the server does not answer.
#[component]
pub(crate) fn ClassConnection(ClassConnectionProps { shown }: &ClassConnectionProps) -> Html {
    let (unsent, is_away) = (use_mut_ref(Vec::new), use_state_eq(|| false));
    let (queue, set_away) = (Rc::downgrade(&unsent), is_away.setter());
    use_effect_with((), move |()| spawn_local(keep_in_touch(queue, set_away)));
    use_effect_with(shown.clone(), move |shown| {
        if let Some(shown) = shown {
            let mut unsent = unsent.borrow_mut();
            unsent.retain(|earlier| earlier.is_needed_before(shown));
            unsent.push(Rc::new(shown.clone()));
        }
    });
    html! { if *is_away { <Warning /> } }
}

async fn keep_in_touch(unsent: Weak<UnsentScreens>, set_away: UseStateSetter<bool>) {
    let heard = Rc::new(RefCell::new(None));
    let pass_on = Callback::from({
        let heard = Rc::clone(&heard);
        move |report: ClassReport| {
            if heard.replace(Some(report.clone())).as_ref() != Some(&report) {
                send(ClassMessage::Report(json::write(&report)));
            }
        }
    });
    let warn = {
        let (pass_on, set_away) = (pass_on.clone(), set_away.clone());
        move || {
            set_away.set(true);
            let last = heard.borrow().clone();
            if let Some(mut report) = last {
                report.counted.phones = 0;
                pass_on.emit(report);
            }
        }
    };
    // The warning's timer, which starts at the first unanswered request.
    let mut alarm = None;
    while let Some(unsent) = unsent.upgrade() {
        alarm.get_or_insert_with(|| Timeout::new(WARN_AFTER_MS, warn.clone()));
        if let Some(report) = exchange(&unsent).await {
            alarm = None;
            set_away.set(false);
            pass_on.emit(report);
        }
        sleep(PAUSE).await;
    }
}

/// Sends the unsent screens and fetches the report. Returns `None` if the server is unreachable,
/// even if a proxy answers for it.
async fn exchange(unsent: &UnsentScreens) -> Option<ClassReport> {
    let screens = unsent.borrow().clone();
    for shown in screens {
        match request(Some(&shown)).await?.status() {
            // A later slide must not overtake an answer.
            404 | 500.. => return None,
            200..300 => {
                let mut unsent = unsent.borrow_mut();
                if let Some(sent) = unsent.iter().position(|other| Rc::ptr_eq(other, &shown)) {
                    unsent.drain(..=sent);
                }
            }
            _ => {}
        }
    }
    let response = request(None).await?;
    if response.status() == 403 {
        return Some(ClassReport::default()); // another class has begun
    }
    json::read(&response.text().ok()?.await.ok()?.as_string()?)
}

/// Sends `shown` with PUT, or requests the report with GET if `shown` is `None`.
async fn request(shown: Option<&Shown>) -> Option<Response> {
    let global = |name: &str| Reflect::get(&window(), &name.into()).ok();
    let (options, headers) = (RequestInit::new(), Headers::new().ok()?);
    headers.set("Authorization", &format!("Bearer {}", global(SECRET)?.as_string()?)).ok()?;
    headers.set("Content-Type", "application/json").ok()?;
    options.set_headers(&headers);
    if let Some(shown) = shown {
        options.set_method("PUT");
        options.set_body(&json::write(shown).into());
    }
    // Safari has `AbortSignal.timeout` only since version 16.
    if Reflect::has(&global("AbortSignal")?, &"timeout".into()).ok()? {
        options.set_signal(Some(&AbortSignal::timeout_with_u32(GIVE_UP_MS)));
    }
    window().fetch_with_str_and_init("class/now", &options).await.ok()?.dyn_into().ok()
}

/// Warns that the server is unreachable. The warning can be closed, because it covers the slide's first line.
#[component]
fn Warning() -> Html {
    let (lang, warning, is_closed) = (use_lang(), use_node_ref(), use_state(|| false));
    use_effect_with(warning.clone(), |warning| {
        // A popover appears even above the invitation dialog. Older browsers show the warning beneath that dialog.
        let _ = warning.cast::<HtmlElement>().map(|warning| warning.show_popover());
    });
    let close = is_closed.setter();
    html! {
        <p class="class-away" role="alert" popover="manual" ref={warning} hidden={*is_closed} onclick={move |_| close.set(true)}>
            { AWAY.say(lang) }{ " " }<button type="button" class="link">{ CLOSE.say(lang) }</button>
        </p>
    }
}
