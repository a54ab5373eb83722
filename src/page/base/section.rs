//! The page's sections.

use faultline_engine::words::Text;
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
    pub(crate) fn title(self) -> Text {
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
    pub(crate) const ALL: [Section; 6] = [
        Section::Learn,
        Section::Playground,
        Section::Code(Editor::Sql),
        Section::Code(Editor::Python),
        Section::Code(Editor::Script),
        Section::Teach,
    ];
}
