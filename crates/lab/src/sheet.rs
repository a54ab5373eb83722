//! The sheet on which a job shows its progress and its result. The page draws it.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::ask::Command;

/// A step of a run. The request's runs are numbered first, then the sheet's runs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct StepRef {
    pub run: u32,
    pub step: u32,
}

impl StepRef {
    pub fn parse(text: &str) -> Option<StepRef> {
        let (run, step) = text.split_once('.')?;
        Some(StepRef { run: run.parse().ok()?, step: step.parse().ok()? })
    }
}

impl fmt::Display for StepRef {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.run, self.step)
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Tone {
    #[default]
    Plain,
    Quiet,
    Good,
    Bad,
    Open,
}

impl Tone {
    /// Returns the tone's CSS class.
    pub const fn name(self) -> &'static str {
        match self {
            Tone::Plain => "",
            Tone::Quiet => "gloss",
            Tone::Good => "good",
            Tone::Bad => "bad",
            Tone::Open => "open",
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Item {
    /// A step's number or time, shown before the text.
    pub at: String,
    pub text: String,
    /// A note, shown in small print after the text.
    pub note: String,
    pub tone: Tone,
    /// The run and step that a click opens.
    pub opens: Option<StepRef>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Line {
    pub head: Item,
    pub cells: Vec<Item>,
}

/// An interval on a lane.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Bar {
    /// The moment at which the bar starts. Moments number the relevant steps from 0.
    pub from: u32,
    /// The moment at which the bar ends, or `None` if it never ends.
    pub to: Option<u32>,
    pub item: Item,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Lane {
    pub name: String,
    /// The bars, which do not overlap.
    pub bars: Vec<Bar>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Kind {
    /// A number from 0 to the given maximum.
    Number(u32),
    /// A checkbox, whose value is `on` or empty.
    Check,
    /// A choice among values, each with its label.
    Choice(Vec<(String, String)>),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Field {
    /// The field's name in `Ask::values`.
    pub name: String,
    pub label: String,
    pub kind: Kind,
    pub value: String,
}

/// A button that sends a request.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Button {
    pub label: String,
    pub command: Command,
    /// The name of a law. If it is given, the button opens the page's own Why? and sends no command.
    pub explains: Option<String>,
    /// The number of the run that the request is about.
    pub run: u32,
    /// Whether this is the main button, which also submits the fields.
    pub primary: bool,
}

/// The MIME type of a [`File`] that the page offers to copy rather than save.
pub const MARKDOWN: &str = "text/markdown";

/// A file that can be saved.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct File {
    pub name: String,
    pub label: String,
    /// The MIME type, such as `text/csv`.
    pub mime: String,
    pub content: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Block {
    Heading(String),
    Text(Item),
    List(Vec<Item>),
    /// Column heads and rows.
    Table(Vec<String>, Vec<Line>),
    /// The number of moments, and the lanes.
    Bars(u32, Vec<Lane>),
    Field(Field),
    Buttons(Vec<Button>),
    /// A [`Drawing`](faultline_engine::figure::Drawing), which is SVG already, or other markup whose texts are escaped.
    Figure(String),
    Files(Vec<File>),
}

impl Block {
    pub fn field_name(&self) -> Option<&str> {
        if let Block::Field(field) = self { Some(&field.name) } else { None }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sheet {
    pub title: String,
    /// Whether the sheet needs a wide panel.
    pub wide: bool,
    /// The scripts of the runs that the sheet links to.
    pub runs: Vec<String>,
    pub blocks: Vec<Block>,
}

impl Sheet {
    pub fn new(title: impl Into<String>) -> Sheet {
        Sheet { title: title.into(), ..Sheet::default() }
    }

    #[must_use]
    pub fn with(mut self, block: Block) -> Sheet {
        self.blocks.push(block);
        self
    }

    #[must_use]
    pub fn asking(mut self, fields: impl IntoIterator<Item = Field>) -> Sheet {
        self.blocks.extend(fields.into_iter().map(Block::Field));
        self
    }

    #[must_use]
    pub(crate) fn saying(self, tone: Tone, text: impl Into<String>) -> Sheet {
        self.with(Block::Text(Item { text: text.into(), tone, ..Item::default() }))
    }
}
