//! The result of a transfer's checks.

use faultline_arenas::commit::series::{SeriesCause, SeriesFailure};
use faultline_arenas::ledger::{Law, Verdict};
use faultline_arenas::program::{Coverage, Program};
use faultline_checker::Why;

use super::TransferCost;
use crate::fix::Grade;
use crate::own_code::blame::{self, Blame};
use crate::own_code::program::{Raised, exception, gap};
use crate::script::{Expectation, Lined};
use crate::{Script, Timeline};

/// A conclusion about a program, with the run that shows it.
pub struct TransferAnswer {
    pub conclusion: Conclusion,
    /// The run that fails or, for a pass, the run without faults.
    pub script: Option<Script>,
    /// The run of `script`, at its last step.
    pub run: Option<Timeline>,
    /// Whether the checks ended at a second transfer, another id or a long outage, which 0.2.0 did not try.
    pub needs_corrected_check: bool,
}

/// The reason why the checks have ended.
pub enum Conclusion {
    Passes {
        cost: TransferCost,
        coverage: Box<Coverage>,
        has_refusals: bool,
    },
    Breaks {
        law: Law,
        blame: Option<Blame>,
    },
    /// A transfer of a long series goes wrong.
    Series(SeriesFailure),
    /// The program cannot be loaded, or raises an exception by accident.
    Error(Raised),
    /// The program needs something that is not simulated.
    Gap(Raised),
    /// This many runs were not followed to their end.
    CutOff(u64),
    Unfinished(Why),
}

impl From<Conclusion> for TransferAnswer {
    fn from(conclusion: Conclusion) -> TransferAnswer {
        TransferAnswer { conclusion, script: None, run: None, needs_corrected_check: false }
    }
}

impl TransferAnswer {
    pub(super) fn with_run(conclusion: Conclusion, run: Timeline) -> TransferAnswer {
        TransferAnswer { script: Some(Script::of(&run, "")), run: Some(run), ..conclusion.into() }
    }

    /// Judges a script that breaks `law`. A gap or an error in its run takes precedence, as it may cause the breach.
    pub(super) fn of_breach(script: Script, law: Law) -> TransferAnswer {
        let run = script.play().timeline;
        let breach = run.index().broken_at(law).map_or(run.len(), |step| step as usize);
        let error = run.setup().settings.program().and_then(|program| {
            let mut exceptions = (1..=breach).filter_map(|step| exception(&run, step));
            exceptions.find(|raised| is_accident(program, raised))
        });
        let conclusion = match (gap(&run), error) {
            (Some(gap), _) if law == Law::EVERY_LINE_IS_SIMULATED => Conclusion::Gap(gap),
            (_, Some(error)) => Conclusion::Error(error),
            _ => Conclusion::Breaks { law, blame: blame::of(&run, breach) },
        };
        TransferAnswer { script: Some(script), run: Some(run), ..conclusion.into() }
    }

    /// Judges a script with an outage in the first transfer. Returns `None` if nothing goes wrong.
    pub(super) fn of_outage(mut script: Script) -> Option<TransferAnswer> {
        let run = script.play().timeline;
        let broken = run.broken();
        let certain = broken.iter().map(|(law, _)| *law).find(|law| !run.gap_precedes(*law));
        let law = certain.or_else(|| gap(&run).map(|_| Law::EVERY_LINE_IS_SIMULATED))?;
        script.title = format!("Found by a long outage: {} broken", law.name).as_str().into();
        script.expectations = vec![Lined { line: 0, what: Expectation::Law(law, Verdict::Broken) }];
        Some(TransferAnswer::of_breach(script.with_line_numbers(), law))
    }

    pub(super) fn of_series(failure: SeriesFailure) -> TransferAnswer {
        let books_twice = failure.bookings.iter().any(|count| *count > 1);
        match failure.cause {
            Some(SeriesCause::Gap { line, what }) if !books_twice => {
                Conclusion::Gap(Raised { line, error: what })
            }
            _ => Conclusion::Series(failure),
        }
        .into()
    }

    pub fn grade(&self) -> Grade {
        match self.conclusion {
            Conclusion::Passes { .. } => Grade::Holds,
            Conclusion::Breaks { .. } | Conclusion::Series(_) | Conclusion::Error(_) => {
                Grade::Broken
            }
            Conclusion::Gap(_) | Conclusion::CutOff(_) | Conclusion::Unfinished(_) => {
                Grade::Undecided
            }
        }
    }

    /// Returns the broken law, if the answer is about one.
    pub fn law(&self) -> Option<Law> {
        if let Conclusion::Breaks { law, .. } = self.conclusion { Some(law) } else { None }
    }
}

/// Tells whether an uncaught exception is a bug. A program may raise one on purpose, or let a bank's exception through,
/// so that the gateway asks again.
pub(super) fn is_accident(program: &Program, raised: &Raised) -> bool {
    let code = program.line(raised.line).split('#').next().unwrap_or_default();
    let mut words = code.split(|letter: char| !letter.is_alphanumeric() && letter != '_');
    match raised.error.split(':').next() {
        Some("TimeoutError" | "Refused") => false,
        Some("NameError") => true,
        _ => !words.any(|word| word == "raise" || word == "assert"),
    }
}
