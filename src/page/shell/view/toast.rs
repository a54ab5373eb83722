//! Notices. Errors stay until they are dismissed.

use faultline_engine::PlayError;
use faultline_engine::words::Text;
use faultline_player::base::message::PageMessage;
use faultline_player::base::notice::Notice;
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_player::player::say::{self, BEGIN_AGAIN};
use faultline_player::widgets::context::{on_click, send};
use faultline_player::widgets::icons::{Icon, endless, icon, information};
use faultline_player::widgets::interpreters::TRY_AGAIN;
use gloo::timers::callback::Timeout;
use yew::prelude::*;

use super::texts;
use crate::page::sections::progress::view::unsaved;
use crate::page::shell::state::State;

const UNDO: Text = Text::new("Undo", "撤销");
const DISMISS: Text = Text::new("Dismiss", "知道了");

/// The time after which an informational notice disappears.
const NEWS_MS: u32 = 6_000;

#[hook]
pub fn use_news(notice: &Option<Notice>) {
    use_effect_with(notice.clone(), |notice| {
        let news = notice.as_ref().is_some_and(Notice::is_news);
        let timer = news.then(|| Timeout::new(NEWS_MS, move || send(PageMessage::Notice(None))));
        move || drop(timer)
    });
}

/// Chooses a notice's class and icon. Only a success has a tick.
fn look(notice: &Notice) -> (&'static str, Html) {
    match notice {
        Notice::Opened | Notice::LastSlide => ("success", icon(Icon::Good)),
        Notice::Unending | Notice::GoesRound => ("endless", endless()),
        Notice::Asking => ("news", icon(Icon::Help)),
        Notice::Deleted(..) => ("news", information()),
        _ if notice.is_news() => ("news", information()),
        _ => ("trouble", icon(Icon::Bad)),
    }
}

/// Draws the current notice. The container is always in the page, so that screen readers announce new notices.
pub(crate) fn toast(state: &State, names: &[String]) -> Html {
    let (notice, lang) = (state.cx.notice(), state.cx.lang());
    html! {
        <div class="toasts" role="status" aria-live="polite">
            { unsaved(&state.cx) }
            if let Some((notice, (class, sign))) = notice.as_ref().map(|notice| (notice, look(notice))) {
                <div class={classes!("toast", class)}>
                    { sign }
                    <p>{ say::notice(lang, names, notice) }</p>
                    if let Notice::Deleted(_, at) = notice {
                        <button type="button" onclick={on_click(PageMessage::Undelete(*at))}>{ UNDO.say(lang) }</button>
                    } else if *notice == Notice::NoLessons {
                        <button type="button" onclick={texts::retry()}>{ TRY_AGAIN.say(lang) }</button>
                    } else if matches!(notice, Notice::Ended(PlayError::TooLong | PlayError::TooManyMessages)) {
                        <button type="button" onclick={on_click(FreePlayMessage::BeginAgain)}>{ BEGIN_AGAIN.say(lang) }</button>
                    } else if matches!(notice, Notice::NoPython | Notice::NoSql) {
                        <button type="button" onclick={|_| drop(gloo::utils::window().location().reload())}>{ TRY_AGAIN.say(lang) }</button>
                    }
                    <button type="button" class="quiet" aria-label={DISMISS.say(lang)} onclick={on_click(PageMessage::Notice(None))}>
                        { icon(Icon::Close) }
                    </button>
                </div>
            }
        </div>
    }
}
