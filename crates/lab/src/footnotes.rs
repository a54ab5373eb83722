//! The assumptions behind a table's good cells: a star on each cell, and the texts below the table.

use faultline_engine::words::{Lang, Text};

use super::sheet::{Item, Sheet, Tone};

/// The assumptions of the cells that have got a star.
#[derive(Default)]
pub(super) struct Footnotes(Vec<Text>);

impl Footnotes {
    /// Stars a cell if it is good, and rests on assumptions.
    pub(super) fn star(&mut self, mut cell: Item, assumptions: Vec<Text>) -> Item {
        if cell.tone == Tone::Good && !assumptions.is_empty() {
            cell.text.push('*');
            for assumption in assumptions {
                if !self.0.contains(&assumption) {
                    self.0.push(assumption);
                }
            }
        }
        cell
    }

    pub(super) fn add_to(self, sheet: Sheet, lang: Lang) -> Sheet {
        let notes = self.0.iter().map(|assumption| format!("* {}", assumption.say(lang)));
        notes.fold(sheet, |sheet, note| sheet.saying(Tone::Plain, note))
    }
}
