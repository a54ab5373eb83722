//! The bar at the top.

use yew::prelude::*;

use super::icons::{Icon, icon};
use super::on_click;
use super::playground::FREE_PLAY;
use crate::page::state::{Act, Dialog, Theme};
use crate::words::{Lang, Text, Ui};

// Short words, which the style sheet writes below the icons in a narrow window.
const SETTINGS: Text = Text::new("Settings", "设置");
const HELP: Text = Text::new("Help", "帮助");

pub struct BarProps {
    pub lang: Lang,
    pub theme: Theme,
    pub act: Callback<Act>,
}

pub fn bar(props: &BarProps) -> Html {
    bar_with(props, None)
}

/// Draws the bar, with a button that begins free play.
pub(super) fn bar_with(props: &BarProps, free_play: Option<Act>) -> Html {
    let ui = Ui::of(props.lang);
    let opens = |label: &'static str, word: &'static str, drawing: Icon, dialog: Dialog| {
        html! {
            <button type="button" class="quiet" title={label} aria-label={label} data-word={word} aria-haspopup="dialog"
                onclick={on_click(&props.act, Act::Dialog(Some(dialog)))}>
                { icon(drawing) }<span class="word">{ label }</span>
            </button>
        }
    };
    let theme = match props.theme {
        Theme::Auto => ui.theme_auto,
        Theme::Light => ui.theme_light,
        Theme::Dark => ui.theme_dark,
    };
    let other = Lang::ALL.into_iter().find(|lang| *lang != props.lang).unwrap_or_default();
    html! {
        <header class="bar">
            <div class="brand">
                <svg viewBox="0 0 24 24" aria-hidden="true" focusable="false">
                    <path d="M2 7h9l-3 5 6 0M22 17h-9l3-5-6 0" />
                </svg>
                <h1>{ "Faultline" }</h1>
                <p>{ ui.lead }</p>
            </div>
            <nav class="tools" aria-label={ui.tools}>
                { opens(ui.lessons, ui.lessons, Icon::Lesson, Dialog::Lessons) }
                if let Some(does) = free_play {
                    <button type="button" class="quiet" title={FREE_PLAY.say(props.lang)} aria-label={FREE_PLAY.say(props.lang)}
                        data-word={FREE_PLAY.say(props.lang)} onclick={on_click(&props.act, does)}>
                        { icon(Icon::Bolt) }<span class="word">{ FREE_PLAY.say(props.lang) }</span>
                    </button>
                }
                { opens(ui.settings, SETTINGS.say(props.lang), Icon::Settings, Dialog::Settings) }
                { opens(ui.script, ui.script, Icon::Script, Dialog::Script) }
                { opens(ui.share, ui.share, Icon::Share, Dialog::Share) }
                <button type="button" class="quiet lang" lang={other.tag()} title={other.endonym()}
                    onclick={on_click(&props.act, Act::Lang(other))}>
                    <span class="long">{ other.endonym() }</span>
                    <span class="short" aria-hidden="true">{ other.sign() }</span>
                </button>
                <button type="button" class="quiet" data-word={ui.theme} title={format!("{}: {theme}", ui.theme)}
                    aria-label={format!("{}: {theme}", ui.theme)} onclick={on_click(&props.act, Act::NextTheme)}>
                    { icon(Icon::Theme) }
                </button>
                <button type="button" class="quiet" aria-label={ui.help} title={ui.help} data-word={HELP.say(props.lang)} aria-haspopup="dialog"
                    onclick={on_click(&props.act, Act::Dialog(Some(Dialog::Keys)))}>
                    { icon(Icon::Help) }
                </button>
            </nav>
        </header>
    }
}
