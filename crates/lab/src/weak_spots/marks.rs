//! The marks of a map: the outcome of a fault at a spot, and the time interval in which that outcome applies.

use faultline_engine::Timeline;
use faultline_engine::explain::weak_spots::{
    Baseline, LONG_GAP, Spot, SpotFault, SpotOutcome, SpotTarget,
};
use faultline_engine::words::Lang;
use serde::{Deserialize, Serialize};

use super::words;

/// The precision of a window's edge between two steps: the time between the steps, divided by this number.
const PRECISION: u64 = 200;

/// The outcome of one run.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct SpotMark {
    pub spot: Spot,
    /// The interval that the mark covers, in microseconds.
    /// On a lane it ends at the next mark; elsewhere it is an instant.
    pub time: (u64, u64),
    pub outcome: SpotOutcome,
    /// The name of the law that the run breaks.
    pub law: Option<String>,
    /// The fault in words. `ending` describes the run's end, and `harm` names the harm in a word or two.
    pub fault: String,
    pub ending: String,
    pub harm: String,
}

impl SpotMark {
    /// Lists the marks from `spot` up to the next step. There are several if the harm depends on the moment in between.
    pub(super) fn up_to_next_step(
        baseline: &Baseline,
        fault: SpotFault,
        spot: Spot,
        lang: Lang,
    ) -> Vec<SpotMark> {
        let after = |wait_us: u64| SpotMark::of(baseline, fault, Spot { wait_us, ..spot }, lang);
        let mut open = after(0);
        let (start, gap) = (open.time.0, open.time.1 - open.time.0);
        let mine = baseline
            .my(fault)
            .map(|mine| mine.spot)
            .filter(|mine| Spot { wait_us: 0, ..*mine } == spot);
        let last = (gap > LONG_GAP.as_us()).then(|| gap - 1);
        let (mut marks, mut same) = (Vec::new(), 0);
        for wait in mine.map(|mine| mine.wait_us).into_iter().chain(last) {
            if wait <= same {
                continue;
            }
            let mut next = after(wait);
            if !next.has_harm_of(&open) {
                let mut other = wait;
                while other - same > gap.max(wait).div_ceil(PRECISION) {
                    let middle = same.midpoint(other);
                    if after(middle).has_harm_of(&open) {
                        same = middle;
                    } else {
                        other = middle;
                    }
                }
                open.time.1 = start + same;
                next.time = (start + same, start + gap.max(wait));
                marks.push(std::mem::replace(&mut open, next));
            }
            same = wait;
        }
        marks.push(open);
        marks
    }

    /// Tells whether two runs do the same harm, or both do none. Lateness is no harm.
    fn has_harm_of(&self, other: &SpotMark) -> bool {
        self.law == other.law
            && self.outcome.max(SpotOutcome::Late) == other.outcome.max(SpotOutcome::Late)
    }

    fn of(baseline: &Baseline, fault: SpotFault, spot: Spot, lang: Lang) -> SpotMark {
        SpotMark::of_run(baseline, fault, spot, baseline.struck(fault, spot).as_ref(), lang)
    }

    /// Judges the finished run that has `fault` at `spot`. `struck` is `None` if the fault was not possible there.
    pub fn of_run(
        baseline: &Baseline,
        fault: SpotFault,
        spot: Spot,
        struck: Option<&Timeline>,
        lang: Lang,
    ) -> SpotMark {
        let (outcome, law) =
            struck.map_or((SpotOutcome::NotJudged, None), |run| baseline.judge(fault, run));
        let (ending, harm) =
            words::ending(lang, baseline, struck.unwrap_or(&baseline.run), (outcome, law));
        let [now, next] = [spot.after, baseline.run.len().min(spot.after + 1)]
            .map(|step| baseline.run.index().time(step).as_us());
        let time = match spot.target {
            SpotTarget::Lane => (now, next),
            SpotTarget::Sending(_) => (next, next),
            SpotTarget::Message(_) => (now, now),
        };
        let (law, fault) =
            (law.map(|law| law.name.into()), words::fault_at(lang, baseline, fault, spot));
        SpotMark { spot, time, outcome, law, fault, ending, harm }
    }
}
