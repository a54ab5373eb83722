//! Decides which of a setup's mistakes did a run's harm: corrects each, and plays the same faults again.
//!
//! The question is whether this harm is gone, not whether all is well. After a crash for good, a corrected protocol
//! may still have to wait.

use faultline_arenas::ledger::{Law, Verdict};
use faultline_arenas::settings::Setting;

use super::cures::with_settings;
use super::why::Account;
use crate::replay::interference::Interference;
use crate::replay::played_within;
use crate::replay::rerun::patience;
use crate::script::judge;
use crate::{RunFault, Timeline};

/// A mistake that a run's setup makes.
pub struct Suspect {
    /// The settings of which each corrects the mistake.
    pub cures: Vec<Setting>,
    /// Whether the run has the steps by which one knows the mistake. If not, it is never found guilty: its correction
    /// may only move a fault out of the way.
    pub is_shown: bool,
}

/// What the replays have shown about guilty mistakes, the strongest proof first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Proof {
    /// With the mistake corrected, no safety law breaks.
    AllIsSafe,
    /// With the mistake corrected, this law holds but another breaks. The correction may only hide a deeper mistake.
    HarmIsGone,
    /// The mistake does the harm even with all others corrected, and with it corrected too there is none.
    SufficesAlone,
    /// With the mistake corrected, a needed fault no longer happens. That is all one can ask if the fault strikes
    /// between two requests which the correction joins, but else it proves nothing.
    FaultIsGone,
}

/// The suspects with the strongest proof against them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Conviction {
    pub proof: Proof,
    /// Their indices, in order. There is at least one.
    pub guilty: Vec<usize>,
}

/// Finds the suspects that caused the breach in `account`. Returns `None` if no replay confirms any.
pub fn convict(run: &Timeline, account: &Account, suspects: &[Suspect]) -> Option<Conviction> {
    let shown: Vec<usize> = (0..suspects.len()).filter(|nth| suspects[*nth].is_shown).collect();
    if shown.is_empty() {
        return None;
    }
    let mut unneeded = RunFault::all(run);
    let is_spare = |fault: &RunFault| account.spare.contains(&(fault.step as u32));
    unneeded.retain(|fault| fault.step > account.step as usize || is_spare(fault));
    let mut later = unneeded.clone();
    later.retain(|fault| !is_spare(fault));
    let without = |faults: &[RunFault]| {
        Retrial { run, account, list: RunFault::list_without(run, faults) }
            .convict(suspects, &shown)
    };
    // A fault that the damage does not need may do the same harm in its own way, and so defeat every correction.
    without(&later).or_else(|| if later == unneeded { None } else { without(&unneeded) })
}

/// A run's faults up to a breach, ready to be played under other settings.
struct Retrial<'a> {
    run: &'a Timeline,
    account: &'a Account,
    list: Vec<Interference>,
}

impl Retrial<'_> {
    /// Finds the guilty among the `shown` suspects.
    fn convict(&self, suspects: &[Suspect], shown: &[usize]) -> Option<Conviction> {
        let alone = |nth: &usize| {
            let proofs = suspects[*nth].cures.iter().filter_map(|cure| self.corrected(&[*cure]));
            Some((proofs.min()?, *nth))
        };
        let mut proven: Vec<(Proof, usize)> = shown.iter().filter_map(alone).collect();
        if suspects.len() > 1 && proven.iter().all(|(proof, _)| *proof == Proof::FaultIsGone) {
            // Two mistakes can each suffice, and then no single correction helps.
            let cures: Vec<_> =
                suspects.iter().map(|suspect| suspect.cures.first().copied()).collect();
            let all_but = |kept: Option<Setting>| {
                let is_other = |cure: &Setting| kept.is_none_or(|kept| kept.name != cure.name);
                self.corrected(
                    &cures.iter().flatten().copied().filter(is_other).collect::<Vec<_>>(),
                )
            };
            if let Some(proof) = all_but(None) {
                let enough = shown.iter().filter(|nth| all_but(cures[**nth]).is_none());
                proven.extend(enough.map(|nth| (proof.max(Proof::SufficesAlone), *nth)));
            }
        }
        let proof = proven.iter().map(|(proof, _)| *proof).min()?;
        let guilty = shown.iter().copied().filter(|nth| proven.contains(&(proof, *nth))).collect();
        Some(Conviction { proof, guilty })
    }

    /// Replays with `cures` applied. Returns `None` if the harm remains.
    fn corrected(&self, cures: &[Setting]) -> Option<Proof> {
        let Account { law, step, spare, .. } = self.account;
        let setup = with_settings(self.run.setup(), cures);
        let (replay, _) = played_within(self.run, &self.list, setup, patience(*step as usize));
        let is_needed = |fault: &RunFault| {
            fault.strikes <= *step as usize && !spare.contains(&(fault.step as u32))
        };
        if remains(&replay, *law) {
            None
        } else if RunFault::missing(self.run, &replay).iter().any(is_needed) {
            Some(Proof::FaultIsGone)
        } else if replay.broken().iter().all(|(other, _)| other.is_of_the_end) {
            Some(Proof::AllIsSafe)
        } else {
            Some(Proof::HarmIsGone)
        }
    }
}

/// Tells whether a finished replay breaks `law`. A replay that never settles has not mended a liveness law.
fn remains(replay: &Timeline, law: Law) -> bool {
    judge(replay).iter().any(|report| {
        report.law == law
            && (report.verdict == Verdict::Broken
                || law.is_of_the_end && report.verdict == Verdict::Undecided)
    })
}
