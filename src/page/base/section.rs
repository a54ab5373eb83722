//! The page's sections.

use faultline_engine::words::Text;
use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Section {
    Learn,
    Playground,
    /// Each editor has its own runs and answer.
    Code(Editor),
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
#[serde(rename_all = "lowercase")]
pub enum Editor {
    Sql,
    Python,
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
