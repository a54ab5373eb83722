//! The page's sections.

use faultline_arenas::program::Language;
use faultline_engine::catalog::Setup;
use faultline_engine::words::Text;
use faultline_lab::Command;
use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Section {
    #[serde(rename = "learn")]
    Learn,
    #[serde(rename = "playground")]
    Playground,
    /// Each editor has its own runs and answer.
    #[serde(rename = "code")]
    Code(Editor),
    #[serde(rename = "teach")]
    Teach,
}

impl Section {
    pub fn title(self) -> Text {
        match self {
            Section::Learn => Text::new("Learn", "学习"),
            Section::Playground => Text::new("Playground", "演练场"),
            Section::Code(_) => Text::new("Your code", "你的代码"),
            Section::Teach => Text::new("Teach", "教学"),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Editor {
    #[serde(rename = "sql")]
    Sql,
    #[serde(rename = "python")]
    Python,
    #[serde(rename = "script")]
    Script,
}

impl Section {
    pub const ALL: [Section; 6] = [
        Section::Learn,
        Section::Playground,
        Section::Code(Editor::Sql),
        Section::Code(Editor::Python),
        Section::Code(Editor::Script),
        Section::Teach,
    ];
}

impl Editor {
    pub fn of_twin(twin: &Setup) -> Editor {
        if twin.entry.knobs.language() == Some(Language::Sql) {
            Editor::Sql
        } else {
            Editor::Python
        }
    }

    pub const ALL: [Editor; 3] = [Editor::Sql, Editor::Python, Editor::Script];

    /// Returns the language that must be loaded before this editor's text can run.
    pub fn language(self) -> Option<Language> {
        match self {
            Editor::Sql => Some(Language::Sql),
            Editor::Python => Some(Language::Python),
            Editor::Script => None,
        }
    }

    /// Returns the laboratory command for this editor's text, or `None` for a script, whose answer is its run.
    pub fn question(self) -> Option<Command> {
        match self {
            Editor::Sql => Some(Command::Grid),
            Editor::Python => Some(Command::BreakAny),
            Editor::Script => None,
        }
    }
}
