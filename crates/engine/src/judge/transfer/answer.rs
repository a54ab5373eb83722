//! The result of a transfer's checks.

use super::TransferCost;
use crate::checker::Why;
use crate::engine::blame::{self, Blame};
use crate::engine::fix::Grade;
use crate::engine::program::{Raised, exception, gap};
use crate::engine::{Script, Timeline};
use crate::ledger::{Law, Payment};
use crate::protocols::commit::{AMOUNT, TRANSFER};
use crate::protocols::program::{Coverage, Program};

/// A conclusion about a program, with the run that shows it.
pub struct TransferAnswer {
    pub conclusion: Conclusion,
    /// The run that fails or, for a pass, the run without faults.
    pub script: Option<Script>,
    /// The run of `script`, at its last step.
    pub run: Option<Timeline>,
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
    /// The program declines a transfer that meets no fault and no refusal.
    Declines,
    /// This line uses the same key for every transfer.
    FixedKey(u32),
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
        TransferAnswer { conclusion, script: None, run: None }
    }
}

impl TransferAnswer {
    pub(super) fn with_run(conclusion: Conclusion, run: Timeline) -> TransferAnswer {
        TransferAnswer { conclusion, script: Some(Script::of(&run, "")), run: Some(run) }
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
        TransferAnswer { conclusion, script: Some(script), run: Some(run) }
    }

    pub fn grade(&self) -> Grade {
        match self.conclusion {
            Conclusion::Passes { .. } => Grade::Holds,
            Conclusion::Breaks { .. }
            | Conclusion::Declines
            | Conclusion::FixedKey(_)
            | Conclusion::Error(_) => Grade::Broken,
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

/// Returns the transfer's bookings and the customer's answer after `step`.
pub(super) fn transfer_at(run: &Timeline, step: usize) -> Payment {
    run.branch().world(step).score().books.payment(TRANSFER, AMOUNT).clone()
}
