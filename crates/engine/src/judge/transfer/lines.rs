//! The lines that a failing run passed through, and what happened at each.

use std::collections::BTreeMap;
use std::sync::Arc;

use faultline_arenas::commit::SERVICE;
use faultline_arenas::commit::event::{GETS_REFUSAL, RETURNS, TIMES_OUT};
use faultline_arenas::commit::series::SeriesCause;
use faultline_arenas::lock::event::RAISES;
use faultline_arenas::program::Program;
use faultline_arenas::simulation::Health;

use super::{Conclusion, TransferAnswer};
use crate::words::{Lang, Text};
use crate::{Script, Timeline};

/// A line of the program, with what happened there.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LineNote {
    pub line: u32,
    pub is_blamed: bool,
    notes: Vec<Text>,
}

impl LineNote {
    /// Returns the note, which is empty if the run only passed through the line.
    pub fn say(&self, lang: Lang) -> String {
        let notes: Vec<&str> = self.notes.iter().map(|note| note.say(lang)).collect();
        notes.join(Text::new(", ", "，").say(lang))
    }
}

impl TransferAnswer {
    /// Lists the lines that the failure concerns, in the program's order. A pass has none.
    pub fn lines(&self) -> Vec<LineNote> {
        if matches!(self.conclusion, Conclusion::Passes { .. }) {
            return Vec::new();
        }
        let passed = self.script.iter().flat_map(lines_run);
        let mut lines: BTreeMap<u32, Vec<Text>> = passed.map(|line| (line, Vec::new())).collect();
        let blamed = self.blamed();
        for (line, note) in self.run.iter().flat_map(mishaps).chain(blamed) {
            let notes = lines.entry(line).or_default();
            if !notes.contains(&note) {
                notes.push(note);
            }
        }
        // An error without a line has the number 0.
        lines.remove(&0);
        let blamed = blamed.map(|(line, _)| line);
        let note = |(line, notes)| LineNote { line, is_blamed: Some(line) == blamed, notes };
        lines.into_iter().map(note).collect()
    }

    fn blamed(&self) -> Option<(u32, Text)> {
        match &self.conclusion {
            Conclusion::Breaks { blame, .. } => {
                blame.as_ref().map(|blame| (blame.line, blame.note))
            }
            Conclusion::Series(failure) => match failure.cause.as_ref()? {
                SeriesCause::SharedKey { line, .. } => {
                    Some((*line, Text::new("shared key", "键重复了")))
                }
                SeriesCause::Raised { line, .. } | SeriesCause::Gap { line, .. } => {
                    Some((*line, Text::new("error", "出错")))
                }
            },
            Conclusion::Error(error) => Some((error.line, Text::new("error", "出错"))),
            Conclusion::Gap(gap) => Some((gap.line, Text::new("stops here", "停在这里"))),
            Conclusion::Passes { .. } | Conclusion::CutOff(_) | Conclusion::Unfinished(_) => None,
        }
    }
}

/// Plays a script with a fresh program, and returns that program's coverage.
fn lines_run(script: &Script) -> Vec<u32> {
    let Some(searched) = script.setup.settings.program() else { return Vec::new() };
    let (program, mut script) = (Program::anew(searched.text()), script.clone());
    script.setup.settings.bring(Arc::clone(&program));
    script.play();
    program.coverage().ran()
}

/// Lists the run's time-outs, refusals and crashes of the program, each with its line.
fn mishaps(run: &Timeline) -> Vec<(u32, Text)> {
    let (index, mut mishaps) = (run.index(), Vec::new());
    // The last line that did something in the current call of `transfer`.
    let mut last_line = None;
    for step in (1..=run.len()).filter(|step| index.node(*step) == Some(SERVICE)) {
        for (_, event) in index.events_between(step, step) {
            let Some(line) = event.number("line").map(|line| line as u32) else { continue };
            last_line = (*event.verb != RETURNS && *event.verb != RAISES).then_some(line);
            if *event.verb == TIMES_OUT {
                mishaps.push((line, Text::new("times out", "超时")));
            } else if *event.verb == GETS_REFUSAL {
                mishaps.push((line, Text::new("refused", "被拒绝")));
            }
        }
        let mut changes = index.health_changes().iter();
        if changes.any(|(at, nodes)| *at as usize == step && nodes[SERVICE.index()] == Health::Down)
        {
            mishaps
                .extend(last_line.take().map(|line| (line, Text::new("then a crash", "随后崩溃"))));
        }
    }
    mishaps
}
