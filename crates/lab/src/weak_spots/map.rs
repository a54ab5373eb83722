//! A map of weak spots as data: its marks, and the windows that they form.

use serde::{Deserialize, Serialize};

use super::words;
use crate::engine::weak_spots::{Baseline, Spot, SpotFault, SpotOutcome, SpotPlan, SpotTarget};
use crate::kernel::Span;
use crate::words::Lang;

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct SpotMap {
    /// The run itself, then the plan's fixes, as far as they are begun.
    pub rows: Vec<MapRow>,
    /// A node of the role on which the fixes are compared.
    pub victim: Option<u8>,
    pub is_done: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct MapRow {
    pub planned: usize,
    pub marks: Vec<SpotMark>,
    /// Whether a fix's run is harmed without one more fault, so that none was tried.
    pub is_harmed_anyway: bool,
    /// Whether a fix makes the run too long for one map.
    pub is_cut_short: bool,
}

/// The outcome of one run.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct SpotMark {
    pub spot: Spot,
    /// The microseconds for which it stands: up to the next step on a lane, and else an instant.
    pub time: (u64, u64),
    pub outcome: SpotOutcome,
    /// The name of the law that it breaks.
    pub law: Option<String>,
    /// The fault in words, the run's end, and the harm in a word or two.
    pub fault: String,
    pub ending: String,
    pub harm: String,
}

impl SpotMark {
    pub(super) fn of(baseline: &Baseline, fault: SpotFault, spot: Spot, lang: Lang) -> SpotMark {
        let struck = baseline.struck(fault, spot);
        let (outcome, law) = struck
            .as_ref()
            .map_or((SpotOutcome::NotJudged, None), |run| baseline.judge(fault, run));
        let (ending, harm) =
            words::ending(lang, baseline, struck.as_ref().unwrap_or(&baseline.run), (outcome, law));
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

/// Neighbouring marks of a lane with the same harm, or any other mark alone. Never empty.
pub struct SpotWindow<'m>(pub Vec<&'m SpotMark>);

impl<'m> SpotWindow<'m> {
    pub fn first(&self) -> &'m SpotMark {
        self.0[0]
    }

    pub fn last(&self) -> &'m SpotMark {
        self.0[self.0.len() - 1]
    }

    /// Returns the mark that stands for the longest time.
    pub fn likeliest(&self) -> &'m SpotMark {
        self.0.iter().copied().max_by_key(|mark| mark.time.1 - mark.time.0).unwrap_or(self.first())
    }

    /// Measures the time from the step that opens it to the one that closes it.
    pub fn width(&self) -> Span {
        Span::us(self.last().time.1 - self.first().time.0)
    }
}

impl MapRow {
    pub fn is_done(&self) -> bool {
        self.marks.len() == self.planned
    }

    /// Lists its windows by their beginnings.
    pub fn windows(&self) -> Vec<SpotWindow<'_>> {
        let mut windows: Vec<SpotWindow> = Vec::new();
        for mark in &self.marks {
            let goes_on = |window: &&mut SpotWindow| {
                let last = window.last();
                mark.spot.target == SpotTarget::Lane
                    && mark.spot == Spot { after: last.spot.after + 1, ..last.spot }
                    && (mark.outcome, &mark.harm) == (last.outcome, &last.harm)
            };
            match windows.iter_mut().rfind(goes_on) {
                Some(window) => window.0.push(mark),
                None => windows.push(SpotWindow(vec![mark])),
            }
        }
        windows
    }
}

/// The worst outcome of some marks, and how much room it has.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Exposure {
    pub worst: SpotOutcome,
    pub marks: usize,
    /// The sum of the windows on the lane that has most.
    pub width: Span,
}

impl SpotMap {
    /// Adds a report's marks.
    pub fn extend(&mut self, mut news: SpotMap) {
        for (known, row) in self.rows.iter_mut().zip(&mut news.rows) {
            row.marks.splice(..0, std::mem::take(&mut known.marks));
        }
        *self = news;
    }

    /// Tells whether a mark of the run itself is on the role on which the fixes are compared.
    fn is_on_victim(&self, plan: &SpotPlan, mark: &SpotMark) -> bool {
        let role = self.victim.map(|node| plan.baseline.run.world().machines()[usize::from(node)]);
        role.or(plan.role).is_some_and(|role| plan.baseline.concerns(mark.spot, role))
    }

    /// Finds the window of the run itself that hurts most: of equal ones, the one with most steps on the victim.
    pub fn worst_window(&self, plan: &SpotPlan) -> Option<SpotWindow<'_>> {
        let hurting = self
            .rows
            .first()?
            .windows()
            .into_iter()
            .rev()
            .filter(|window| window.first().outcome.hurts());
        hurting.max_by_key(|window| {
            (window.first().outcome, self.is_on_victim(plan, window.first()), window.0.len())
        })
    }

    /// Sums up a row's marks on the victim. `None` if it has none.
    pub fn exposure(&self, plan: &SpotPlan, row: usize) -> Option<Exposure> {
        let mut marks: Vec<_> = self
            .rows
            .get(row)?
            .marks
            .iter()
            .filter(|mark| row > 0 || self.is_on_victim(plan, mark))
            .collect();
        let worst = marks.iter().map(|mark| mark.outcome).max()?;
        marks.retain(|mark| mark.outcome == worst);
        let on_lane = |node| {
            marks
                .iter()
                .filter(|mark| mark.spot.node == node)
                .map(|mark| mark.time.1 - mark.time.0)
                .sum()
        };
        let width = Span::us(marks.iter().map(|mark| on_lane(mark.spot.node)).max()?);
        Some(Exposure { worst, marks: marks.len(), width })
    }
}
