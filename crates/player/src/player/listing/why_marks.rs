//! What an explanation marks in the code: its guilty line, and the numbers of its figure.

use faultline_engine::Timeline;
use faultline_lessons::listings::{LineId, Tracker};
use faultline_lessons::mistakes::GuiltyLine;
use faultline_pictures::explanation::Explanation;
use faultline_pictures::key_moments::KeyKind;

/// The marks of an open Why?.
#[derive(Debug, Default, PartialEq)]
pub struct WhyMarks {
    /// The steps of the numbered sentences, each with the kind that colours its number.
    steps: Vec<(usize, KeyKind)>,
    /// The guilty line, and the step at which it did its harm.
    pub(super) guilty: Option<(GuiltyLine, usize)>,
    /// Whether a missing line is shown without its text, as that would answer a lesson's Fix it.
    pub(super) is_in_lesson: bool,
}

/// The number of a sentence, as the figure has it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct FigureNumber {
    pub(super) number: usize,
    pub(super) kind: KeyKind,
    /// Whether the number stands at the line that is missing beside its line.
    pub(super) is_of_missing_line: bool,
}

impl WhyMarks {
    #[inline(never)]
    pub(crate) fn of(explanation: &Explanation, run: &Timeline, is_in_lesson: bool) -> WhyMarks {
        let culprit = explanation.culprits.first();
        WhyMarks {
            steps: explanation.sentences.iter().map(|told| (told.step, told.kind)).collect(),
            guilty: culprit.and_then(|culprit| Some((culprit.line(run)?, culprit.step))),
            is_in_lesson,
        }
    }

    pub fn has_line(&self) -> bool {
        self.guilty.is_some()
    }

    pub(super) fn last_step(&self) -> usize {
        self.steps.last().map_or(0, |(step, _)| *step)
    }

    /// Lists the numbers that belong to a line of code, each with that line.
    pub(super) fn numbers<'a>(
        &'a self,
        tracker: &'a Tracker,
        run: &'a Timeline,
    ) -> impl Iterator<Item = (LineId, FigureNumber)> + 'a {
        (1..).zip(&self.steps).filter_map(|(number, &(step, kind))| {
            let (line, is_of_missing_line) = match self.guilty {
                Some((guilty, harm)) if harm == step => (guilty.id, guilty.missing.is_some()),
                _ => (tracker.lines_behind(run, step).last()?, false),
            };
            Some((line, FigureNumber { number, kind, is_of_missing_line }))
        })
    }
}
