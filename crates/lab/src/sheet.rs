//! The sheet on which a job shows its progress and its result. `page::view::sheet` draws it.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::ask::Command;
use super::shape::Canvas;

/// A step of a run. The request's runs are numbered first, then the sheet's runs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Place {
    pub run: u32,
    pub step: u32,
}

impl Place {
    pub fn parse(text: &str) -> Option<Place> {
        let (run, step) = text.split_once('.')?;
        Some(Place { run: run.parse().ok()?, step: step.parse().ok()? })
    }
}

impl fmt::Display for Place {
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
    pub place: Option<Place>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Row {
    pub cells: [Item; 2],
    pub differs: bool,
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
    /// The percentage by which the bar is lower than full height.
    pub lower: u32,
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
    /// A slider under a track of bars.
    Slider { least: u64, most: u64, step: u64 },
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
    /// The number of the run that the request is about.
    pub run: u32,
    /// Whether this is the main button, which also submits the fields.
    pub primary: bool,
}

/// The MIME type of a [`File`] that the page offers to copy rather than save.
#[doc(hidden)]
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
    /// Two runs side by side, with their names.
    Rows([String; 2], Vec<Row>),
    /// Column heads and rows.
    Table(Vec<String>, Vec<Line>),
    /// The number of moments, and the lanes.
    Bars(u32, Vec<Lane>),
    /// A picture of a run, in several widths.
    Picture(Vec<Canvas>),
    Field(Field),
    Buttons(Vec<Button>),
    /// A [`Drawing`](faultline_engine::figure::Drawing), which is SVG already, or other markup whose texts are escaped.
    Figure(String),
    Files(Vec<File>),
}

impl Block {
    #[doc(hidden)]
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

    /// Returns the steps that the sheet's lists link to.
    #[doc(hidden)]
    pub fn listed_places(&self) -> impl Iterator<Item = Place> {
        let items = self.blocks.iter().flat_map(|block| match block {
            Block::List(items) => items.as_slice(),
            _ => &[],
        });
        items.filter_map(|item| item.place)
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
    pub fn saying(self, tone: Tone, text: impl Into<String>) -> Sheet {
        self.with(Block::Text(Item { text: text.into(), tone, ..Item::default() }))
    }
}
