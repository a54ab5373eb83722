//! `faultline compare`: two runs side by side.

use std::io::{self, Write};

use clap::Args;
use faultline_engine::catalog::Setup;
use faultline_engine::explain::compare::{Alike, Comparison, Row, Side};
use faultline_engine::replay::{self, interference};
use faultline_engine::script::Vocabulary;
use faultline_engine::words::{self, Lang, narrate};
use faultline_engine::{RunFault, Timeline};
use faultline_kernel::Action;
use serde::Serialize;

use super::columns::{cut, padded};
use super::source::{Changes, Source, play};
use super::{Outcome, language, write_json};

/// The width of a column, in characters.
const WIDTH: usize = 64;

#[derive(Args)]
pub(super) struct CompareArgs {
    /// First run: a script file, `-` for standard input, a built-in script, or a protocol
    #[arg(value_name = "SCRIPT|LESSON")]
    left: String,
    /// Second run [default: the first script, with --set or --seed]
    #[arg(value_name = "SCRIPT|LESSON")]
    right: Option<String>,
    /// Apply to the second run.
    #[command(flatten)]
    changes: Changes,
    /// Output language: `en` or `zh`
    #[arg(long, default_value = "en", value_parser = language)]
    lang: Lang,
    /// Print JSON
    #[arg(long)]
    json: bool,
}

pub(super) struct CompareOutput {
    left: Timeline,
    right: Timeline,
    comparison: Comparison,
    /// The sentence about the faults that the left run has and its changed copy lacks.
    missing_faults: Option<String>,
    lang: Lang,
    json: bool,
}

/// The output of `compare --json`.
#[derive(Serialize)]
struct CompareReport {
    alike: bool,
    /// The aligned steps, in the order of the left run.
    rows: Vec<CompareRowReport>,
    first_difference: Option<DifferenceReport>,
    /// The final totals of the bank's books, left and right.
    books: [String; 2],
    /// Whether all steps were compared: `false` if a long stretch differs.
    whole: bool,
    /// What each run's result leaves open: a machine that is still paused, or a fault that did not happen.
    caveats: [Vec<String>; 2],
}

#[derive(Serialize)]
struct CompareRowReport {
    left: Option<u32>,
    right: Option<u32>,
    /// `same`, `reworded` or `differs`.
    alike: &'static str,
}

#[derive(Serialize)]
struct DifferenceReport {
    row: usize,
    left: String,
    right: String,
    /// The totals of the bank's books at this row, left and right.
    books: [String; 2],
}

impl CompareArgs {
    pub(super) fn compare(&self) -> Result<CompareOutput, String> {
        self.check()?;
        let left = Source::read(&self.left)?;
        let right = self.right.as_deref().map(Source::read).transpose()?;
        let (changed, _) = right.as_ref().unwrap_or(&left).with(&self.changes)?;
        let is_copy = right.is_none() && self.changes.then.is_none();
        let mut left = play(&left.written)?;
        let right =
            if is_copy && !self.changes.cured && adds_wires_past_a_cut(&left, &changed.setup) {
                left.play_out();
                replay::played_out(&left, &interference::list(&left, left.len()), changed.setup).0
            } else {
                play(&changed)?
            };
        let missing_faults =
            if is_copy { narrate::missing_faults(self.lang, &left, &right) } else { None };
        let comparison = Comparison::of(Side::of(&left), Side::of(&right));
        Ok(CompareOutput {
            left,
            right,
            comparison,
            missing_faults,
            lang: self.lang,
            json: self.json,
        })
    }

    fn check(&self) -> Result<(), String> {
        match self.right.as_deref() {
            Some("-") if self.left == "-" => {
                Err("standard input can be only one of the two scripts".into())
            }
            None if self.changes.are_none() => {
                Err("nothing to compare: name a second script, or change a setting, as in \
                     --set fencing=on or --seed 2"
                    .into())
            }
            _ => Ok(()),
        }
    }
}

/// Tells whether `setup` adds machines to a run with a cut. The run's script does not name their wires.
fn adds_wires_past_a_cut(run: &Timeline, setup: &Setup) -> bool {
    setup.open().names().len() > run.world().names().len()
        && RunFault::all(run).iter().any(|fault| matches!(fault.action, Action::Cut(..)))
}

impl CompareOutput {
    fn caveats(&self) -> [Vec<String>; 2] {
        let mut caveats = [&self.left, &self.right]
            .map(|run| Vec::from_iter(narrate::still_paused(self.lang, run)));
        caveats[1].extend(self.missing_faults.clone());
        caveats
    }

    pub(super) fn outcome(&self) -> Outcome {
        if self.comparison.first.is_none() { Outcome::Good } else { Outcome::Bad }
    }

    fn sides(&self) -> (Side<'_>, Side<'_>) {
        (Side::of(&self.left), Side::of(&self.right))
    }

    fn books_in_the_end(&self) -> [String; 2] {
        let (left, right) = self.sides();
        let ends = (self.left.len() as u32, self.right.len() as u32);
        words::compare::books(self.lang, left, right, ends)
    }

    pub(super) fn write(&self, out: &mut impl Write) -> io::Result<()> {
        if self.json {
            return write_json(out, &self.report());
        }
        let cells = [Cells::of(&self.left), Cells::of(&self.right)];
        for row in &self.comparison.rows {
            let line = |side: usize, step: Option<u32>| {
                step.map_or_else(String::new, |step| cells[side].cell(step))
            };
            let left = padded(&cut(&line(0, row.left), WIDTH), WIDTH);
            writeln!(out, "{left} {}  {}", sign(row), cut(&line(1, row.right), WIDTH))?;
        }
        writeln!(out)?;
        if let Some(difference) = self.difference() {
            let [title, ..] = self.descriptions().unwrap_or_default();
            let DifferenceReport { left, right, books, .. } = difference;
            writeln!(out, "{title}\n  {left}\n  {right}\n  {} | {}\n", books[0], books[1])?;
        }
        for remark in words::compare::remarks(self.lang, &self.comparison) {
            writeln!(out, "{remark}")?;
        }
        let (books, caveats) = (self.books_in_the_end(), self.caveats());
        let [left, right] =
            [0, 1].map(|side| [&books[side..=side], &caveats[side][..]].concat().join(" · "));
        writeln!(out, "{left} | {right}")
    }

    fn descriptions(&self) -> Option<[String; 3]> {
        let (left, right) = self.sides();
        words::compare::first_difference(self.lang, left, right, &self.comparison)
    }

    fn difference(&self) -> Option<DifferenceReport> {
        let row = self.comparison.first?;
        let [_, of_left, of_right] = self.descriptions()?;
        let (left, right) = self.sides();
        let books = words::compare::books(self.lang, left, right, self.comparison.place(row));
        Some(DifferenceReport { row, left: of_left, right: of_right, books })
    }

    fn report(&self) -> CompareReport {
        let row = |row: &Row| CompareRowReport {
            left: row.left,
            right: row.right,
            alike: match row.alike {
                Alike::Same => "same",
                Alike::Reworded => "reworded",
                Alike::Differs => "differs",
            },
        };
        CompareReport {
            alike: self.comparison.first.is_none(),
            rows: self.comparison.rows.iter().map(row).collect(),
            first_difference: self.difference(),
            books: self.books_in_the_end(),
            whole: self.comparison.whole,
            caveats: self.caveats(),
        }
    }
}

fn sign(row: &Row) -> char {
    match (row.alike, row.left, row.right) {
        (Alike::Same, ..) => ' ',
        (Alike::Reworded, ..) => '~',
        (Alike::Differs, Some(_), Some(_)) => '!',
        (Alike::Differs, Some(_), None) => '<',
        (Alike::Differs, None, _) => '>',
    }
}

struct Cells<'t> {
    timeline: &'t Timeline,
    names: Vocabulary,
}

impl<'t> Cells<'t> {
    fn of(timeline: &'t Timeline) -> Cells<'t> {
        Cells { timeline, names: Vocabulary::of(timeline.setup()) }
    }

    /// Formats a step, such as `27  42.025s bank ! charges <- worker-a: POST /charges`.
    fn cell(&self, step: u32) -> String {
        let Some(record) = self.timeline.record(step as usize) else { return String::new() };
        let ms = self.timeline.index().time(step as usize).as_ms();
        let node = record.node.map_or_else(String::new, |node| self.names.name(node));
        let what = match (&record.arrived, &record.fired) {
            (Some(arrived), _) => {
                format!("<- {}: {}", self.names.name(arrived.at.from), arrived.text)
            }
            (None, Some(timer)) => format!("timer {timer}"),
            (None, None) => self.names.action(&record.step.action),
        };
        let verbs: Vec<&str> = record.events.iter().map(|event| event.verb.name).collect();
        let what = if verbs.is_empty() { what } else { format!("! {} {what}", verbs.join(", ")) };
        format!("{step:>4} {:>4}.{:03}s {node:<9} {what}", ms / 1_000, ms % 1_000)
    }
}
