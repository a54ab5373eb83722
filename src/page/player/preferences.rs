//! The choices that hold in every section, and are stored.

use faultline_engine::script::View;
use faultline_engine::words::Lang;

use super::inspect::InspectTab;
use super::pace::Speed;
use crate::page::base::choices::Theme;
use crate::page::base::message::sendable;

#[derive(Clone, Default, PartialEq)]
pub struct Preferences {
    pub lang: Lang,
    pub theme: Theme,
    pub speed: Speed,
    /// The picture that the viewer has chosen. Otherwise the script chooses, or else the size of the window.
    pub view: Option<View>,
    /// The tab of Inspect that the user has opened.
    pub(crate) inspect_tab: Option<InspectTab>,
    /// Whether Inspect is also open in the lessons.
    pub(crate) shows_tools: bool,
    /// Whether the user has shown or hidden the whole code. With `None`, the lesson decides.
    pub(crate) shows_code: Option<bool>,
    /// Whether a lesson's paragraphs are shown below their sentences.
    pub(crate) wants_more: bool,
}

#[derive(Clone, Copy, PartialEq)]
pub enum PreferencesMessage {
    Lang(Lang),
    NextLang,
    NextTheme,
    Speed(Speed),
    ShowCode(Option<bool>),
    ToggleMore,
}

sendable!(PreferencesMessage);

impl Preferences {
    pub(crate) fn update(&mut self, message: PreferencesMessage) {
        match message {
            PreferencesMessage::Lang(lang) => self.lang = lang,
            PreferencesMessage::NextLang => {
                self.lang = if self.lang == Lang::En { Lang::Zh } else { Lang::En }
            }
            PreferencesMessage::NextTheme => self.theme = self.theme.next(),
            PreferencesMessage::Speed(speed) => self.speed = speed,
            PreferencesMessage::ShowCode(is_shown) => self.shows_code = is_shown,
            PreferencesMessage::ToggleMore => self.wants_more = !self.wants_more,
        }
    }
}
