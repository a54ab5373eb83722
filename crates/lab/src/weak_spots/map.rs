//! A map of weak spots as data: its marks, and the windows that they form.

use serde::{Deserialize, Serialize};

use super::{FixVerdict, SpotMark};
use crate::engine::weak_spots::{SpotFault, SpotOutcome, SpotPlan, SpotTarget};
use crate::kernel::Span;

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct SpotMap {
    /// The run itself, then the plan's fixes, as far as they are begun.
    pub rows: Vec<MapRow>,
    /// A node of the role on which the fixes are compared.
    pub victim: Option<u8>,
    /// Whether all marks are there. The fixes may still be under attack.
    pub is_painted: bool,
    pub is_done: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct MapRow {
    pub planned: usize,
    pub marks: Vec<SpotMark>,
    /// Whether a fix makes the run too long for one map.
    pub is_cut_short: bool,
    /// The verdict on a fix, once it is final.
    pub verdict: Option<FixVerdict>,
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

    /// Measures the time from its opening to its closing.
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
            let is_on_its_lane = |window: &&mut SpotWindow| {
                (window.last().spot.node, window.last().spot.target)
                    == (mark.spot.node, SpotTarget::Lane)
            };
            let goes_on = |window: &&mut SpotWindow| {
                let last = window.last();
                mark.spot.target == SpotTarget::Lane
                    && mark.spot.after == last.spot.after + 1
                    && (mark.outcome, &mark.harm) == (last.outcome, &last.harm)
            };
            match windows.iter_mut().rfind(is_on_its_lane).filter(goes_on) {
                Some(window) => window.0.push(mark),
                None => windows.push(SpotWindow(vec![mark])),
            }
        }
        windows
    }
}

/// The worst outcome of some marks, and how much room it has.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Exposure<'m> {
    /// The mark with the worst outcome. Of several, the one that breaks the most serious law.
    pub worst: &'m SpotMark,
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
        plan.fault == SpotFault::Mine
            || role.or(plan.role).is_some_and(|role| plan.baseline.concerns(mark.spot, role))
    }

    /// Finds the mark at the place of the user's own fault.
    pub fn my_mark(&self, plan: &SpotPlan) -> Option<&SpotMark> {
        let mine = plan.my_spot()?;
        let time = plan.baseline.run.index().time(mine.after).as_us() + mine.wait_us;
        self.rows.first()?.marks.iter().rfind(|SpotMark { spot, time: (start, _), .. }| {
            (spot.after, spot.node, spot.target) == (mine.after, mine.node, mine.target)
                && (spot.wait_us == 0 || *start < time)
        })
    }

    /// Returns the outcome that the map's finding is about, if it hurts.
    pub fn harm(&self, plan: &SpotPlan) -> Option<SpotOutcome> {
        let faultless =
            plan.unmapped_harm().and_then(SpotOutcome::harm_of).map(|(outcome, _)| outcome);
        faultless.or_else(|| Some(self.worst_window(plan)?.first().outcome))
    }

    /// Finds the window of the user's own fault if that hurts, and else the one that hurts most. Of equal ones, prefers
    /// the one with most steps on the victim.
    pub fn worst_window(&self, plan: &SpotPlan) -> Option<SpotWindow<'_>> {
        let mine = self.my_mark(plan);
        let hurting = self
            .rows
            .first()?
            .windows()
            .into_iter()
            .rev()
            .filter(|window| window.first().outcome.hurts());
        hurting.max_by_key(|window| {
            (
                mine.is_some_and(|mine| window.0.contains(&mine)),
                window.first().outcome,
                self.is_on_victim(plan, window.first()),
                window.0.len(),
            )
        })
    }

    /// Sums up a row's marks on the victim. `None` if it has none.
    pub fn exposure(&self, plan: &SpotPlan, row: usize) -> Option<Exposure<'_>> {
        let mut marks: Vec<_> = self
            .rows
            .get(row)?
            .marks
            .iter()
            .filter(|mark| row > 0 || self.is_on_victim(plan, mark))
            .collect();
        let laws = plan.baseline.run.setup().entry.arena.laws;
        let seriousness = |mark: &SpotMark| {
            laws.iter().rev().position(|law| Some(law.name) == mark.law.as_deref())
        };
        let worst = *marks.iter().rev().max_by_key(|mark| (mark.outcome, seriousness(mark)))?;
        marks.retain(|mark| (mark.outcome, &mark.law) == (worst.outcome, &worst.law));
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
