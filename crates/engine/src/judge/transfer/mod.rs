//! Judges the user's `transfer(id)` with four checks: no faults, a bank that refuses, one fault, and two faults.
//!
//! The checks stop at the first failure, so the answer shows the simplest run that goes wrong. The laws alone would pass
//! a program that confuses two long ids, or has an error that a retry hides. The checks also fail those.
//!
//! The first three checks also let a second transfer follow, which meets what the first has left in memory, log and banks.

mod answer;
mod cost;
mod lines;
mod outage;
mod plan;
mod series_words;
mod words;

use std::collections::VecDeque;
use std::sync::Arc;

use faultline_arenas::commit::series;
use faultline_arenas::program::Program;
use faultline_checker::{Statistics, Why};

use crate::catalog::Setup;
use crate::explore::{Exploration, Outcome};
use crate::own_code::program::{Raised, cannot_begin_in};
use answer::is_accident;
use outage::Outage;
use plan::{CheckPart, CheckSearch, without_faults};

pub use answer::{Conclusion, TransferAnswer};
pub use cost::TransferCost;
pub use lines::LineNote;
pub use plan::Check;
pub use words::bounds;

/// The checks of one program, which run in short time slices.
pub struct TransferChecks {
    setup: Setup,
    program: Arc<Program>,
    has_refusals: bool,
    /// The limits of each search.
    pub limits: faultline_checker::Bounds,
    /// The parts that have not passed.
    parts: VecDeque<CheckPart>,
    /// The state of the first part, if that is a search and has begun.
    exploration: Option<Exploration>,
    statistics: Statistics,
    answer: Option<TransferAnswer>,
}

impl TransferChecks {
    /// Plans the checks. Without `has_refusals`, no bank ever refuses.
    pub fn new(setup: &Setup, has_refusals: bool) -> TransferChecks {
        // A fresh program has no coverage from other runs, and no recorded calls that could replace its source.
        let program = Program::anew(setup.settings.program().map_or("", |given| given.source()));
        let mut setup = setup.clone();
        setup.settings.bring(Arc::clone(&program));
        TransferChecks {
            answer: cannot_begin_in(&setup).map(|error| Conclusion::Error(error).into()),
            setup,
            program,
            has_refusals,
            limits: plan::LIMITS,
            parts: plan::parts(has_refusals).into(),
            exploration: None,
            statistics: Statistics::default(),
        }
    }

    /// Lists the checks in their order.
    pub fn all(&self) -> Vec<Check> {
        let applies = |check: &Check| self.has_refusals || *check != Check::Refusal;
        Check::ALL.into_iter().filter(applies).collect()
    }

    /// Returns the check that is running or has failed, or `None` if all have passed.
    pub fn current(&self) -> Option<Check> {
        self.parts.front().map(|part| part.check())
    }

    /// Counts the checks that have passed.
    pub fn passed(&self) -> usize {
        self.all().into_iter().take_while(|check| Some(*check) != self.current()).count()
    }

    /// Returns the total size of the searches that have ended.
    pub fn statistics(&self) -> Statistics {
        self.statistics
    }

    /// Returns the answer, or `None` while there is more to do.
    pub fn answer(&self) -> Option<&TransferAnswer> {
        self.answer.as_ref()
    }

    /// Ends the checks. The answer is unfinished if there was more to do.
    pub fn into_answer(self) -> TransferAnswer {
        self.answer.unwrap_or_else(|| Conclusion::Unfinished(Why::Stopped).into())
    }

    /// Continues for one time slice. Returns whether there is more to do.
    pub fn go_on(&mut self) -> bool {
        if self.answer.is_some() {
            return false;
        }
        let Some(part) = self.parts.pop_front() else {
            self.answer = Some(self.pass());
            return false;
        };
        self.answer = match part {
            CheckPart::Search(search) => self.search(search),
            CheckPart::Ids => series::with_many_ids(&self.program).map(TransferAnswer::of_series),
            CheckPart::Refusals => {
                series::with_many_refusals(&self.program).map(TransferAnswer::of_series)
            }
            CheckPart::Outages(refuses) => {
                let outages = Outage::all(&self.setup, refuses).into_iter().rev();
                outages.for_each(|outage| self.parts.push_front(CheckPart::Outage(outage)));
                None
            }
            CheckPart::Outage(outage) => self.outlast(outage),
        };
        if let Some(answer) = &mut self.answer {
            answer.needs_corrected_check = !part.is_search_of_one_transfer();
        }
        if self.answer.is_some() || self.exploration.is_some() {
            self.parts.push_front(part);
        }
        self.answer.is_none()
    }

    /// Continues a search, and leaves it in `exploration` if there is more to do.
    fn search(&mut self, search: CheckSearch) -> Option<TransferAnswer> {
        let begun = self.exploration.take();
        let mut exploration = begun.unwrap_or_else(|| search.begin(&self.setup, self.limits));
        if exploration.go_on() {
            self.exploration = Some(exploration);
            return None;
        }
        let Statistics { distinct, generated, depth, .. } = exploration.progress().statistics;
        self.statistics.distinct += distinct;
        self.statistics.generated += generated;
        self.statistics.depth = self.statistics.depth.max(depth);
        self.failure(search, &exploration)
    }

    /// Ends the outage at each of its openings. Returns `None` if the program survives them.
    fn outlast(&self, outage: Outage) -> Option<TransferAnswer> {
        let Some(restart) = outage.harmful_restart(&self.setup) else {
            return self.hidden_error().map(|error| Conclusion::Error(error).into());
        };
        let mut scripts = outage.scripts(&self.setup, &restart).into_iter();
        // A run that is too long for a script shows nothing.
        Some(scripts.find_map(TransferAnswer::of_outage).unwrap_or(Conclusion::CutOff(1).into()))
    }

    /// Judges a search that has ended. Returns `None` if the program passes it.
    fn failure(&self, search: CheckSearch, exploration: &Exploration) -> Option<TransferAnswer> {
        let cut_off = exploration.cut_off().runs();
        let conclusion = match exploration.answer().outcome {
            Outcome::Broken(found) => match search.script(&self.setup, &found) {
                Ok(script) => return Some(TransferAnswer::of_breach(script, found.laws[0])),
                Err(_) => Conclusion::Unfinished(Why::OutsideBounds),
            },
            _ if let Some(error) = self.hidden_error() => Conclusion::Error(error),
            _ if cut_off > 0 => Conclusion::CutOff(cut_off),
            Outcome::Unfinished(why) => Conclusion::Unfinished(why),
            Outcome::Holds => return None,
        };
        Some(conclusion.into())
    }

    /// Finds an error in a run that broke no law, because the gateway asked again.
    fn hidden_error(&self) -> Option<Raised> {
        let errors = self.program.coverage().errors.into_iter();
        errors
            .map(|(line, error)| Raised { line, error })
            .find(|raised| is_accident(&self.program, raised))
    }

    fn pass(&self) -> TransferAnswer {
        let run = without_faults(&self.setup);
        let conclusion = Conclusion::Passes {
            coverage: Box::new(self.program.coverage()),
            cost: TransferCost::of(&run),
            has_refusals: self.has_refusals,
        };
        TransferAnswer::with_run(conclusion, run)
    }
}
