//! The bar at the top: the four sections, Share, language, theme and help.

use faultline_engine::words::{Lang, Text};
use faultline_player::base::choices::{Dialog, Theme};
use faultline_player::base::message::PageMessage;
use faultline_player::player::preferences::PreferencesMessage;
use faultline_player::questions::share::SHARE;
use faultline_player::widgets::context::{Link, on_click};
use faultline_player::widgets::icons::{self, Icon, icon};
use yew::prelude::*;

use super::help::HELP;
use crate::page::shell::state::State;

const SECTIONS: Text = Text::new("Places", "主导航");
const THEME_AUTO: Text = Text::new("Same as system", "跟随系统");
const THEME_LIGHT: Text = Text::new("Light", "浅色");
const THEME_DARK: Text = Text::new("Dark", "深色");
const THEME: Text = Text::new("Colours", "配色");
const TAGLINE: Text = Text::new(
    "Real payment protocols. You decide what goes wrong.",
    "真实的支付协议，运行在模拟的网络上。哪里出错，由你决定。",
);
const TOOLS: Text = Text::new("Tools", "工具");
const HELP_AND_KEYS: Text = Text::new("Help and keys", "帮助与快捷键");

/// Draws the bar. In a narrow window, the style sheet writes each button's `data-word` below its icon.
pub(crate) fn header(state: &State) -> Html {
    let lang = state.cx.lang();
    let theme = match state.cx.preferences.theme() {
        Theme::Auto => THEME_AUTO.say(lang),
        Theme::Light => THEME_LIGHT.say(lang),
        Theme::Dark => THEME_DARK.say(lang),
    };
    let theme = format!("{}: {theme}", THEME.say(lang));
    let has_run_to_share = state.shows_player()
        || state.rush_shown().is_some()
        || state.slide_editor_shown().is_some()
        || state.editor_shown().is_some_and(|code| code.shared_answer(&state.cx).is_some());
    let other = Lang::ALL.into_iter().find(|other| *other != lang).unwrap_or_default();
    html! {
        <header class="bar">
            <div class="brand" title={TAGLINE.say(lang)}>
                <svg viewBox="0 0 24 24" aria-hidden="true" focusable="false">
                    <path d="M2 7h9l-3 5 6 0M22 17h-9l3-5-6 0" />
                </svg>
                <h1>{ "Faultline" }</h1>
            </div>
            <nav class="places" aria-label={SECTIONS.say(lang)}>
                for way in state.ways() {
                    <Link to={way.clone()} is_current={way.section() == state.cx.section()}>
                        { icons::section(way.section()) }{ way.section().title().say(lang) }
                    </Link>
                }
            </nav>
            <nav class="tools" aria-label={TOOLS.say(lang)}>
                <button type="button" class="quiet" title={SHARE.say(lang)} aria-label={SHARE.say(lang)} data-word={SHARE.say(lang)} aria-haspopup="dialog"
                    disabled={!has_run_to_share} onclick={on_click(PageMessage::Dialog(Some(Dialog::Share)))}>
                    { icon(Icon::Share) }<span class="word">{ SHARE.say(lang) }</span>
                </button>
                <button type="button" class="quiet lang" lang={other.tag()} title={other.endonym()} onclick={on_click(PreferencesMessage::Lang(other))}>
                    <span class="long">{ other.endonym() }</span>
                    <span class="short" aria-hidden="true">{ other.sign() }</span>
                </button>
                <button type="button" class="quiet" data-word={THEME.say(lang)} title={theme.clone()} aria-label={theme} onclick={on_click(PreferencesMessage::NextTheme)}>
                    { icon(Icon::Theme) }
                </button>
                <button type="button" class="quiet" aria-label={HELP_AND_KEYS.say(lang)} title={HELP_AND_KEYS.say(lang)} data-word={HELP.say(lang)} aria-haspopup="dialog"
                    onclick={on_click(PageMessage::Dialog(Some(Dialog::Keys)))}>
                    { icon(Icon::Help) }
                </button>
            </nav>
        </header>
    }
}
