//! The bar at the top: the four places, Share, language, theme and help.

use faultline_engine::words::{Lang, Text, Ui};
use yew::prelude::*;

use super::help::HELP;
use crate::page::state::{Act, Dialog, State, Theme};
use crate::page::widgets::context::Link;
use crate::page::widgets::icons::{self, Icon, icon};
use crate::page::widgets::on_click;

const PLACES: Text = Text::new("Places", "主导航");

/// Draws the bar. In a narrow window, the style sheet writes each button's `data-word` below its icon.
pub(crate) fn header(state: &State, act: &Callback<Act>) -> Html {
    let (lang, ui) = (state.lang, Ui::of(state.lang));
    let theme = match state.theme {
        Theme::Auto => ui.theme_auto,
        Theme::Light => ui.theme_light,
        Theme::Dark => ui.theme_dark,
    };
    let theme = format!("{}: {theme}", ui.theme);
    let other = Lang::ALL.into_iter().find(|other| *other != lang).unwrap_or_default();
    html! {
        <header class="bar">
            <div class="brand" title={ui.lead}>
                <svg viewBox="0 0 24 24" aria-hidden="true" focusable="false">
                    <path d="M2 7h9l-3 5 6 0M22 17h-9l3-5-6 0" />
                </svg>
                <h1>{ "Faultline" }</h1>
            </div>
            <nav class="places" aria-label={PLACES.say(lang)}>
                for way in state.ways() {
                    <Link to={way.clone()} is_current={way.place() == state.screen.place}>
                        { icons::place(way.place()) }{ way.place().title().say(lang) }
                    </Link>
                }
            </nav>
            <nav class="tools" aria-label={ui.tools}>
                <button type="button" class="quiet" title={ui.share} aria-label={ui.share} data-word={ui.share} aria-haspopup="dialog"
                    disabled={!state.has_run_to_share()} onclick={on_click(act, Act::Dialog(Some(Dialog::Share)))}>
                    { icon(Icon::Share) }<span class="word">{ ui.share }</span>
                </button>
                <button type="button" class="quiet lang" lang={other.tag()} title={other.endonym()} onclick={on_click(act, Act::Lang(other))}>
                    <span class="long">{ other.endonym() }</span>
                    <span class="short" aria-hidden="true">{ other.sign() }</span>
                </button>
                <button type="button" class="quiet" data-word={ui.theme} title={theme.clone()} aria-label={theme} onclick={on_click(act, Act::NextTheme)}>
                    { icon(Icon::Theme) }
                </button>
                <button type="button" class="quiet" aria-label={ui.help} title={ui.help} data-word={HELP.say(lang)} aria-haspopup="dialog"
                    onclick={on_click(act, Act::Dialog(Some(Dialog::Keys)))}>
                    { icon(Icon::Help) }
                </button>
            </nav>
        </header>
    }
}
