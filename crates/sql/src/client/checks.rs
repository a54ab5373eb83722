//! The conditions that a call decides between two statements. Like a trail, they come from taking the step again on a copy.

use super::{Call, Phase};
use crate::server::Answer;
use crate::tree::{Expr, Program, Recipe, Step};

/// A condition's line, and its place among the jumps of that line. The turns of a loop share it.
pub type Check = (u32, usize);

impl Call {
    /// Lists the checks that follow an answer, or else a lock or an unlock in Redis. Each comes with whether it holds.
    pub fn checks_after(&self, recipe: &Recipe, answer: Option<&Answer>) -> Vec<(Check, bool)> {
        let (mut call, mut decided) = (self.clone(), Vec::new());
        match answer {
            Some(answer) => call.take_answer(recipe, answer),
            None => call.at += 1,
        }
        while call.phase == Phase::Running {
            let (check, next) = (recipe.programs[call.program].check_at(call.at), call.at + 1);
            if !matches!(call.step_alone(recipe), Ok(true)) {
                break;
            }
            decided.extend(check.map(|check| (check, call.at == next)));
        }
        decided
    }
}

impl Program {
    fn check_at(&self, step: usize) -> Option<Check> {
        let (line, Step::Unless(condition, target)) = self.steps.get(step)? else { return None };
        let mut beside = self.steps.iter().filter_map(|(own, step)| match step {
            Step::Unless(condition, _) if own == line => Some(condition),
            _ => None,
        });
        let place = beside.position(|other| other == condition)?;
        (*condition != Expr::NULL && *target != step + 1).then_some((*line, place))
    }

    /// Tells whether a written condition begins in a line. `INTO STRICT` and handlers have only implied ones.
    pub fn has_condition_in(&self, line: u32) -> bool {
        let opens = |word: &str| {
            ["IF", "ELSIF", "ELSEIF", "WHEN"].iter().any(|known| word.eq_ignore_ascii_case(known))
        };
        self.listing.iter().any(|(number, text)| {
            let mut words =
                text.split("--").next().unwrap_or_default().trim().split([' ', '\t', '(']);
            *number == line && words.any(opens)
                || number + 1 == line && words.next_back().is_some_and(opens)
        })
    }
}
