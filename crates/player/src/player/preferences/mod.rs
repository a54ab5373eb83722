//! The choices that hold in every section, and are stored.

pub mod saved;

use faultline_engine::script::View;
use faultline_engine::words::Lang;

use super::inspect::InspectTab;
use super::pace::Speed;
use crate::base::choices::Theme;
use crate::base::message::sendable;

#[derive(Clone, Default, PartialEq)]
pub struct Preferences {
    lang: Lang,
    theme: Theme,
    speed: Speed,
    /// The picture that the viewer has chosen. Otherwise the script chooses, or else the size of the window.
    view: Option<View>,
    /// The tab of Inspect that the user has opened.
    inspect_tab: Option<InspectTab>,
    /// Whether Inspect is also open in the lessons.
    shows_tools: bool,
    /// Whether the user has shown or hidden the whole code. With `None`, the lesson decides.
    shows_code: Option<bool>,
    /// Whether a lesson's paragraphs are shown below their sentences.
    wants_more: bool,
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
    pub(super) fn new(lang: Lang) -> Preferences {
        Preferences { lang, ..Preferences::default() }
    }

    pub fn lang(&self) -> Lang {
        self.lang
    }

    pub fn theme(&self) -> Theme {
        self.theme
    }

    pub fn speed(&self) -> Speed {
        self.speed
    }

    pub fn view(&self) -> Option<View> {
        self.view
    }

    pub fn shows_code(&self) -> Option<bool> {
        self.shows_code
    }

    pub fn wants_more(&self) -> bool {
        self.wants_more
    }

    pub(super) fn inspect_tab(&self, is_in_lesson: bool) -> Option<InspectTab> {
        self.inspect_tab.filter(|_| self.shows_tools || !is_in_lesson)
    }

    /// Opens Inspect at a tab, or closes it.
    pub(super) fn inspect(&mut self, tab: Option<InspectTab>, is_in_lesson: bool) {
        self.shows_tools = tab.is_some() && (self.shows_tools || is_in_lesson);
        self.inspect_tab = tab;
    }

    pub fn choose_view(&mut self, view: Option<View>) {
        self.view = view;
    }

    pub fn update(&mut self, message: PreferencesMessage) {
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
