//! Inspect: one drawer beside the run, with a tab for each kind of detail.

pub(crate) mod machines;
pub(crate) mod ring;
mod rows;
pub mod rule;
pub(crate) mod sources;
pub(crate) mod tokens;
pub mod view;

use faultline_engine::words::{Lang, Text};
use serde::{Deserialize, Serialize};

use super::Player;
use super::cx::PageCx;
use super::view::laws::LAWS;
use super::view::steps::STEPS;
use crate::base::choices::DisplayMode;
use machines::MACHINES;

pub const INSPECT: Text = Text::new("Inspect", "查看详情");
pub const SCRIPT: Text = Text::new("Script", "脚本");

/// A tab of Inspect.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum InspectTab {
    #[serde(rename = "steps")]
    Steps,
    #[serde(rename = "laws")]
    Laws,
    #[serde(rename = "node")]
    Machines,
    #[serde(rename = "history")]
    History,
    #[serde(rename = "script")]
    Script,
}

impl InspectTab {
    pub(crate) const ALL: [InspectTab; 5] =
        [Self::Steps, Self::Laws, Self::Machines, Self::History, Self::Script];

    fn title(self, lang: Lang) -> &'static str {
        match self {
            Self::Steps => STEPS.say(lang),
            Self::Laws => LAWS.say(lang),
            Self::Machines => MACHINES.say(lang),
            Self::History => Text::new("History", "操作历史").say(lang),
            Self::Script => SCRIPT.say(lang),
        }
    }
}

impl Player {
    /// Returns the visible tab. A lesson hides a tab that was opened outside the lessons, and a
    /// review hides all tabs.
    pub fn inspected(&self, cx: &PageCx) -> Option<InspectTab> {
        let run = self.run(cx);
        cx.preferences
            .inspect_tab(run.lesson_state().is_some())
            .filter(|_| run.review_task().is_none())
    }

    /// Tells whether Inspect has the table of all machines, for which it moves below the run.
    pub fn shows_machines(&self, cx: &PageCx) -> bool {
        cx.window.mode == DisplayMode::Whole && self.inspected(cx) == Some(InspectTab::Machines)
    }

    /// Opens Inspect at a tab, or closes it.
    pub fn inspect(&mut self, cx: &mut PageCx, tab: Option<InspectTab>) {
        let is_in_lesson = self.run(cx).lesson_state().is_some();
        cx.preferences.inspect(tab, is_in_lesson);
    }
}
