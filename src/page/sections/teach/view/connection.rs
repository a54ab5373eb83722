//! The trainer's connection to the class's server: sends the screen for the phones, and receives their votes.
//!
//! The page polls, since some networks block everything but short requests. While the server cannot save the class,
//! the page keeps a backup. It returns that to a restarted server before anything else.

use std::cell::RefCell;
use std::rc::{Rc, Weak};
use std::time::Duration;

use faultline_engine::words::{Lang, Text};
use faultline_lab::json;
use faultline_player::widgets::context::{send, use_lang};
use faultline_player::widgets::modal::CLOSE;
use gloo::timers::callback::Timeout;
use gloo::utils::window;
use js_sys::Reflect;
use wasm_bindgen::JsCast;
use web_sys::{AbortSignal, Headers, HtmlElement, RequestInit, Response};
use yew::platform::spawn_local;
use yew::platform::time::sleep;
use yew::prelude::*;

use super::backup::Backup;
use crate::class::screen::{ANOTHER_CLASS, ClassReport, START_HEADER, Shown};
use crate::page::sections::lesson::classroom::ClassMessage;

/// The global in which `static/start.js` leaves the secret that it has taken out of the address.
const SECRET: &str = "faultlineClassSecret";
const PAUSE: Duration = Duration::from_millis(400);
const WARN_AFTER_MS: u32 = 4000;
const GIVE_UP_MS: u32 = 15_000;
const AWAY: Text = Text::new(
    "⚠ No connection to the class's server, so no votes arrive. If it has stopped, start it again: the class will go on.",
    "⚠ 连不上课堂服务器，暂时收不到投票。如果它已停止，重新启动即可继续上课。",
);
const UNSAVED: Text = Text::new(
    "⚠ The server cannot save the class. Is its disk full? Keep this page open: it brings the votes back after a restart.",
    "⚠ 服务器无法保存课堂，请检查磁盘是否已满。不要关闭本页：服务器重启后，票数要靠它恢复。",
);
const NEW_LINK: Text = Text::new(
    "⚠ The server has restarted without this class. Open its new trainer's link in this browser: an unfinished class will go on.",
    "⚠ 服务器已重启，但没有这个课堂的记录。请在本浏览器打开新的讲师链接，没上完的课会接着上。",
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

/// Polls the server while mounted, and shows a warning when the server does not answer or cannot save.
#[component]
pub(crate) fn ClassConnection(ClassConnectionProps { shown }: &ClassConnectionProps) -> Html {
    let (unsent, warning) = (use_mut_ref(Vec::new), use_state_eq(|| None));
    let (queue, set_warning) = (Rc::downgrade(&unsent), warning.setter());
    use_effect_with((), move |()| spawn_local(keep_in_touch(queue, set_warning)));
    use_effect_with(shown.clone(), move |shown| {
        if let Some(shown) = shown {
            let mut unsent = unsent.borrow_mut();
            unsent.retain(|earlier| earlier.is_needed_before(shown));
            unsent.push(Rc::new(shown.clone()));
        }
    });
    // The key brings a new warning up, though the last one was closed.
    html! { if let Some(text) = *warning { <Warning key={text.say(Lang::En)} {text} /> } }
}

async fn keep_in_touch(unsent: Weak<UnsentScreens>, set_warning: UseStateSetter<Option<Text>>) {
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
        let (pass_on, set_warning) = (pass_on.clone(), set_warning.clone());
        move || {
            set_warning.set(Some(AWAY));
            let last = heard.borrow().clone();
            if let Some(mut report) = last {
                report.counted.phones = 0;
                pass_on.emit(report);
            }
        }
    };
    // The warning's timer, which starts at the first unanswered request.
    let mut alarm = None;
    let mut server = Server { start: None, backup: Backup::stored() };
    while let Some(unsent) = unsent.upgrade() {
        alarm.get_or_insert_with(|| Timeout::new(WARN_AFTER_MS, warn.clone()));
        if let Some(report) = server.exchange(&unsent).await {
            alarm = None;
            set_warning.set(server.warning());
            pass_on.emit(report);
        }
        sleep(PAUSE).await;
    }
}

/// What this page knows of the server.
struct Server {
    /// The id of the server's start, once it has accepted this page and got its backup.
    start: Option<String>,
    backup: Backup,
}

impl Server {
    /// Sends the unsent screens and fetches the report. Returns `None` if the server is unreachable,
    /// even if a proxy answers for it, or has just restarted.
    async fn exchange(&mut self, unsent: &UnsentScreens) -> Option<ClassReport> {
        if self.start.is_none() && !self.greet().await? {
            return Some(ClassReport::default()); // another class has begun
        }
        let (screens, mut accepted) = (unsent.borrow().clone(), 0);
        for (nth, shown) in screens.iter().enumerate() {
            // A later slide must not overtake an answer, so a failure ends the exchange.
            if self.ask("class/now", Some(&json::write(&**shown))).await?.ok() {
                accepted = nth + 1;
            }
        }
        let report: ClassReport = json::read(&self.get("class/now").await?)?;
        match report.unsaved {
            None => self.backup.discard(),
            Some(changes) if self.backup.changes == Some(changes) => {}
            Some(changes) => {
                let text = self.get("class/backup").await?;
                self.backup.keep(text, changes);
            }
        }
        // Only now are the screens safe, in the server's file or in the backup.
        let is_safe =
            |shown: &Rc<Shown>| screens[..accepted].iter().any(|sent| Rc::ptr_eq(sent, shown));
        unsent.borrow_mut().retain(|shown| !is_safe(shown));
        Some(report)
    }

    /// Learns the server's start, and returns the backup to it. Returns `false` if the server refuses the secret.
    async fn greet(&mut self) -> Option<bool> {
        let response = request("class/start", None, None).await?;
        let text = text_of(&response).await?;
        if response.status() == 403 {
            if text == ANOTHER_CLASS {
                self.backup.discard();
            }
            return Some(false);
        }
        let start = response.ok().then_some(text)?;
        if let Some(backup) = &self.backup.text {
            request("class/backup", Some(&start), Some(backup)).await.filter(has_arrived)?;
        }
        (self.start, self.backup.changes) = (Some(start), None);
        Some(true)
    }

    /// Makes a request to the server that was greeted. If it has restarted, the next exchange greets it again.
    async fn ask(&mut self, path: &str, body: Option<&str>) -> Option<Response> {
        let response = request(path, self.start.as_deref(), body).await?;
        if matches!(response.status(), 403 | 412) {
            self.start = None;
        }
        has_arrived(&response).then_some(response)
    }

    async fn get(&mut self, path: &str) -> Option<String> {
        text_of(&self.ask(path, None).await.filter(Response::ok)?).await
    }

    fn warning(&self) -> Option<Text> {
        self.backup.text.as_ref().map(|_| if self.start.is_some() { UNSAVED } else { NEW_LINK })
    }
}

/// Tells whether a request needs no repeating: the server has taken it, or never will.
fn has_arrived(response: &Response) -> bool {
    !matches!(response.status(), 403 | 404 | 412 | 500..)
}

async fn text_of(response: &Response) -> Option<String> {
    response.text().ok()?.await.ok()?.as_string()
}

/// Sends `body` with PUT, or makes a GET if there is none. With `start`, a restarted server answers 412.
async fn request(path: &str, start: Option<&str>, body: Option<&str>) -> Option<Response> {
    let global = |name: &str| Reflect::get(&window(), &name.into()).ok();
    let (options, headers) = (RequestInit::new(), Headers::new().ok()?);
    headers.set("Authorization", &format!("Bearer {}", global(SECRET)?.as_string()?)).ok()?;
    headers.set("Content-Type", "application/json").ok()?;
    if let Some(start) = start {
        headers.set(START_HEADER, start).ok()?;
    }
    options.set_headers(&headers);
    if let Some(body) = body {
        options.set_method("PUT");
        options.set_body(&body.into());
    }
    // Safari has `AbortSignal.timeout` only since version 16.
    if Reflect::has(&global("AbortSignal")?, &"timeout".into()).ok()? {
        options.set_signal(Some(&AbortSignal::timeout_with_u32(GIVE_UP_MS)));
    }
    window().fetch_with_str_and_init(path, &options).await.ok()?.dyn_into().ok()
}

#[derive(Properties, PartialEq)]
struct WarningProps {
    text: Text,
}

/// Shows a warning about the server. It can be closed, because it covers the slide's first line.
#[component]
fn Warning(WarningProps { text }: &WarningProps) -> Html {
    let (lang, warning, is_closed) = (use_lang(), use_node_ref(), use_state(|| false));
    use_effect_with(warning.clone(), |warning| {
        // A popover appears even above the invitation dialog. Older browsers show the warning beneath that dialog.
        let _ = warning.cast::<HtmlElement>().map(|warning| warning.show_popover());
    });
    let close = is_closed.setter();
    html! {
        <p class="class-warning" role="alert" popover="manual" ref={warning} hidden={*is_closed} onclick={move |_| close.set(true)}>
            { text.say(lang) }{ " " }<button type="button" class="link">{ CLOSE.say(lang) }</button>
        </p>
    }
}
