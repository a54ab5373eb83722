//! The result of a fix's trial.

use faultline_arenas::ledger::Law;
use faultline_arenas::settings::Setting;
use faultline_arenas::simulation::Simulation;
use faultline_checker::Why;
use faultline_kernel::text::Text;
use serde::{Deserialize, Serialize};

use crate::Script;
use crate::explore::{Bounds, Faults, ScriptFault};
use crate::own_code::grid;
use crate::own_code::program::Raised;

/// The result of a mistake's own attack on a fix, in the words that scripts and JSON have.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Grade {
    /// The fix fails on the lesson's own run.
    #[serde(rename = "Fails")]
    Fails,
    /// The fix survives the lesson's run, but the search breaks it.
    #[serde(rename = "Broken")]
    Broken,
    /// The fix survives the attack, but another lesson's problem remains.
    #[serde(rename = "Remains")]
    Remains,
    #[serde(rename = "Holds")]
    Holds,
    #[serde(rename = "Undecided")]
    Undecided,
}

impl Grade {
    /// Returns the grade's name in scripts and in JSON.
    pub fn name(self) -> &'static str {
        ["fails", "broken", "remains", "holds", "undecided"][self as usize]
    }

    /// Tells whether the fix reaches the lesson's goal.
    pub fn works(self) -> bool {
        matches!(self, Grade::Remains | Grade::Holds)
    }
}

/// The conclusion about a fix, with the bounds and statistics of its searches.
#[derive(Clone, Debug)]
pub struct Ruling {
    pub(crate) conclusion: Conclusion,
    pub goal: Law,
    /// Whether one of the lesson's faults waits for something that the fix never does.
    pub(crate) misses_a_fault: bool,
    /// The world from which the searches start, for the names of its nodes.
    pub(crate) world: Simulation,
    /// The bounds of the safety search.
    pub(crate) bounds: Bounds,
    /// The bounds of each liveness search.
    pub(crate) end_bounds: Vec<Bounds>,
    /// The settings in which the search differs from the fix.
    pub(crate) workload: Vec<Setting>,
    /// Whether the search has also corrected other mistakes. `workload` omits them, as a draft may still hide them.
    pub(crate) corrects_mistakes: bool,
    /// The assumptions that a good result depends on.
    pub(crate) assumptions: Vec<Text>,
    /// The number of steps of the lesson's run that are played before the search starts.
    pub(crate) opening: usize,
    pub states: u64,
    /// The number of runs that a limit cut off.
    pub(crate) cut_off: u64,
    /// The harms that the wider searches have found, at most one run for each law and kind of search.
    pub further: Vec<FurtherHarm>,
    /// Whether the wider searches were planned.
    pub(crate) is_widened: bool,
    /// Whether a wider search of the fix itself gave up.
    pub is_cut_short: bool,
    /// Whether a search of the user's result gave up, so that more harm may remain than `further` lists.
    pub may_leave_more: bool,
}

/// Harm that a fix lets through, and whose cause decides whether it counts against the fix.
#[derive(Clone, Debug)]
pub struct FurtherHarm {
    pub breach: Breach,
    pub found_by: FurtherSearch,
}

/// The search that has found a [`FurtherHarm`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FurtherSearch {
    /// The mistake's own workload, after a change of the mistake's switch. The harm may then have another cause.
    Attack,
    Wider,
    /// A wider search of the user's result, with its other mistakes and its own times and counts.
    WithOtherMistakes,
}

#[derive(Clone, Debug)]
pub(crate) enum Conclusion {
    Fails(Breach),
    NeverEnds,
    PaysNobody,
    Broken(Breach),
    Remains { breach: Breach, lesson: String },
    Holds,
    Undecided(Doubt),
}

/// A run that breaks a law.
#[derive(Clone, Debug)]
pub struct Breach {
    pub law: Law,
    pub(crate) faults: Faults,
    /// The run, up to its damage.
    pub script: Script,
}

/// The reason why a trial has no answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Doubt {
    Unfinished(Why),
    /// A line of Python cannot be read, or is not simulated.
    Python(Raised),
    /// The SQL cannot be parsed, or is not simulated.
    Sql(grid::Verdict),
    /// Something is not simulated, but the line that caused it is unknown.
    NotSimulated,
    /// The user's SQL differs from the lesson's in its calls, `never` queries or funds.
    OtherTest,
}

impl Ruling {
    pub fn grade(&self) -> Grade {
        match self.conclusion {
            Conclusion::Fails(_) | Conclusion::NeverEnds | Conclusion::PaysNobody => Grade::Fails,
            Conclusion::Broken(_) => Grade::Broken,
            Conclusion::Remains { .. } => Grade::Remains,
            Conclusion::Holds => Grade::Holds,
            Conclusion::Undecided(_) => Grade::Undecided,
        }
    }

    pub fn breach(&self) -> Option<&Breach> {
        match &self.conclusion {
            Conclusion::Fails(breach)
            | Conclusion::Broken(breach)
            | Conclusion::Remains { breach, .. } => Some(breach),
            _ => None,
        }
    }

    /// Lists the kinds of fault that neither the attack nor a wider search has tried.
    pub(crate) fn faults_left_out(&self) -> Vec<ScriptFault> {
        let left_out = |bounds: &Bounds| bounds.left_out(self.world.laws(), [].into_iter()).faults;
        let (mut faults, wider) = (left_out(&self.bounds), left_out(&Bounds::timed(1)));
        faults.retain(|fault| !self.is_widened || wider.contains(fault));
        faults
    }

    /// Returns the id of the lesson about the remaining problem, if there is one.
    pub fn lesson(&self) -> Option<&str> {
        if let Conclusion::Remains { lesson, .. } = &self.conclusion { Some(lesson) } else { None }
    }
}
