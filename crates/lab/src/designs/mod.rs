//! A chapter's table: its designs under four faults, and when to use each.
//!
//! The tables are defined, played and worded here, in the worker. The page only draws the sheet.

mod tables;
#[cfg(test)]
mod tests;
mod words;
mod worst;

use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text};
use faultline_kernel::{Action, InFlight};
use serde::{Deserialize, Serialize};

use super::footnotes::Footnotes;
use super::runner::{Job, Working};
use super::sheet::{Block, Item, Line, Sheet, StepRef, Tone};
use crate::json;
use crate::message::Topic;
pub(crate) use words::column_head;
use worst::{Cell, CellHarm};

struct DesignTable {
    /// The chapter's id.
    chapter: &'static str,
    /// The description of the request, and of how it is timed.
    gloss: Text,
    /// The script lines with the settings and rules that make the request.
    request: &'static str,
    /// The events that end the request: a verb, with or without its node.
    ends: &'static [&'static str],
    /// A run's outcome if it does no harm.
    right: Text,
    /// The outcome of a harmless run whose request is declined, if the table distinguishes that case.
    declined: Option<Text>,
    /// The template for the duration of a harmless run, such as `answered in {}`.
    time: Text,
    designs: &'static [Design],
    faults: [Fault; 4],
}

struct Design {
    title: Text,
    /// The `run` and `set` lines of a script.
    setup: &'static str,
    advice: Text,
}

struct Fault {
    title: Text,
    /// Further settings or rules, for the whole run.
    given: &'static str,
    strike: Strike,
}

/// The part of a fault that is tried at each step or message, to find the worst moment.
enum Strike {
    Nothing,
    /// Simultaneous instructions, one per line. An instruction is skipped if the design lacks its machine.
    AtAnyStep(&'static str),
    AnyMessage(fn(InFlight) -> Action),
}

static NO_FAULT: Fault =
    Fault {
        title: Text::new("Without faults", "没有故障"), given: "", strike: Strike::Nothing
    };

impl DesignTable {
    fn columns(&self) -> Vec<&Fault> {
        self.faults.iter().chain([&NO_FAULT]).collect()
    }
}

/// A request for the table of a chapter's designs, or of an arena's protocols.
#[derive(Serialize, Deserialize)]
pub struct DesignsAsk {
    topic: Topic,
    pub(crate) number: u32,
    pub(crate) lang: Lang,
    /// The id of the chapter or the arena.
    #[serde(rename = "chapter")]
    pub(crate) subject: String,
}

impl DesignsAsk {
    /// Writes the request. Its reports carry `number`.
    pub fn table(number: u32, lang: Lang, subject: &str) -> String {
        json::write(&DesignsAsk { topic: Topic::Designs, number, lang, subject: subject.into() })
    }
}

/// The job that fills a table, one cell at a time.
pub(super) struct Designs {
    table: &'static DesignTable,
    /// The cells, row by row. A cell is `None` if the fault does not apply to the design.
    cells: Vec<Option<Cell>>,
}

impl Designs {
    pub(super) fn of(chapter: &str) -> Option<Designs> {
        let table = tables::ALL.into_iter().find(|table| table.chapter == chapter)?;
        Some(Designs { table, cells: Vec::new() })
    }
}

impl Job for Designs {
    fn work(&mut self) -> bool {
        let columns = self.table.columns();
        let (row, column) = (self.cells.len() / columns.len(), self.cells.len() % columns.len());
        let Some(design) = self.table.designs.get(row) else { return true };
        let above = self.cells.iter().skip(column).step_by(columns.len()).flatten();
        let harmed = above.rev().find(|cell| cell.harm != CellHarm::None);
        let preferred = harmed.map(|cell| cell.struck_after);
        self.cells.push(worst::find(self.table, design, columns[column], preferred));
        false
    }

    fn sheet(&self, lang: Lang, _: &Working) -> Sheet {
        let (table, columns) = (self.table, self.table.columns());
        let gloss = fill(words::GLOSS.say(lang), &[table.gloss.say(lang)]);
        let mut sheet = Sheet::default().saying(Tone::Plain, gloss);
        let (mut cells, mut lines) = (self.cells.iter(), Vec::new());
        let mut footnotes = Footnotes::default();
        for design in table.designs {
            let item = |fault: &&Fault| {
                let Some(Some(cell)) = cells.next() else {
                    return Item { text: "…".into(), ..Item::default() };
                };
                let opens = StepRef { run: sheet.runs.len() as u32, step: cell.step as u32 };
                sheet.runs.push(words::script(table, design, fault, cell));
                let item = Item { opens: Some(opens), ..words::item(lang, table, fault, cell) };
                footnotes.star(item, cell.script.setup.assumptions())
            };
            let [text, note] = [design.title, design.advice].map(|text| text.say(lang).into());
            let head = Item { text, note, ..Item::default() };
            lines.push(Line { head, cells: columns.iter().map(item).collect() });
        }
        let heads = columns.iter().map(|fault| column_head(lang, fault.title)).collect();
        footnotes
            .add_to(sheet.with(Block::Table(heads, lines)), lang)
            .saying(Tone::Quiet, words::SMALL_PRINT.say(lang))
    }
}
