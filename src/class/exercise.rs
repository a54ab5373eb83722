//! A student's work on an exercise, and the server's count of it.

use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text};
use serde::{Deserialize, Serialize};

use super::goal::GoalCounts;
use super::results::Tally;

/// The server's count of the latest exercise or goal.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SolutionCounts {
    /// The round in which the exercise was set.
    pub(crate) round: u32,
    /// A tally with one right choice per group of solutions, largest first. The last choice counts
    /// the students who have only begun.
    pub(crate) tally: Tally,
    /// A script for each group that has a name.
    pub(crate) runs: Vec<String>,
    /// The first picks among the fixes, or the numbers of hints that were taken.
    #[serde(default)]
    pub(crate) effort: Tally,
    pub(crate) goal: Option<GoalCounts>,
}

impl SolutionCounts {
    pub(crate) fn count(&self, lang: Lang) -> String {
        let counts = [self.tally.voters(), self.tally.right_votes()].map(|count| count.to_string());
        fill(COUNT.say(lang), &counts)
    }

    /// Writes the count, the groups, and the first picks or the hints, one a line.
    pub(crate) fn lines(&self, lang: Lang) -> String {
        [self.count(lang), self.tally.counted(lang), self.effort.counted(lang)].join("\n")
    }
}

/// A student's work on an exercise.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Work {
    /// The exercise's id.
    #[serde(rename = "drill")]
    pub(crate) exercise: String,
    /// The name of the fix that was tried first.
    #[serde(rename = "first_pick")]
    pub(crate) first_pick: String,
    #[serde(rename = "hints")]
    pub(crate) hints: usize,
    /// A script or the name of a fix; empty until the exercise is solved.
    #[serde(rename = "solution")]
    pub(crate) solution: String,
    /// Whether `solution` is a level's program that has never passed. Hand-ins of 0.2.0 do not say.
    #[serde(rename = "is_draft", skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_draft: bool,
}

pub(crate) const COUNT: Text = Text::new("{} begun · {} solved", "{} 人已开始 · {} 人已完成");

impl Work {
    /// Keeps the solution and the hints of an `earlier` version, and the first pick of a concurrent one.
    pub(crate) fn absorb(&mut self, earlier: &Work, is_concurrent: bool) {
        self.hints = self.hints.max(earlier.hints);
        if self.solution.is_empty() {
            self.solution.clone_from(&earlier.solution);
        }
        if self.first_pick.is_empty() || is_concurrent && !earlier.first_pick.is_empty() {
            self.first_pick.clone_from(&earlier.first_pick);
        }
    }
}
