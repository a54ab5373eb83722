//! The preferences as a session stores them.

use faultline_engine::script::View;
use faultline_engine::words::Lang;
use serde::{Deserialize, Serialize};

use super::Preferences;
use crate::base::choices::Theme;
use crate::player::inspect::InspectTab;
use crate::player::pace::Speed;

/// A field that a session lacks keeps its default.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct SavedPreferences {
    pub speed: Option<Speed>,
    pub lang: Option<Lang>,
    pub theme: Option<Theme>,
    pub inspect_tab: Option<InspectTab>,
    pub shows_tools: Option<bool>,
    pub shows_code: Option<bool>,
    pub wants_more: Option<bool>,
    /// Whether the open section's timeline shows the whole run.
    pub fit: Option<bool>,
    pub view: Option<View>,
    /// The open panels. Only sessions of earlier releases have them.
    #[serde(default, skip_serializing)]
    pub tabs: Vec<String>,
}

impl SavedPreferences {
    pub fn of(own: &Preferences, shows_whole_run: bool) -> SavedPreferences {
        SavedPreferences {
            speed: Some(own.speed),
            lang: Some(own.lang),
            theme: Some(own.theme),
            inspect_tab: own.inspect_tab,
            shows_tools: Some(own.shows_tools),
            shows_code: own.shows_code,
            wants_more: Some(own.wants_more),
            fit: Some(shows_whole_run),
            view: own.view,
            tabs: Vec::new(),
        }
    }

    pub fn restore(&self, own: &mut Preferences) {
        *own = Preferences {
            lang: self.lang.unwrap_or(own.lang),
            theme: self.theme.unwrap_or_default(),
            speed: self.speed.unwrap_or_default(),
            view: self.view,
            inspect_tab: self.inspect_tab,
            shows_tools: self.shows_tools.unwrap_or_default(),
            shows_code: self.shows_code,
            wants_more: self.wants_more.unwrap_or_default(),
        };
    }
}
