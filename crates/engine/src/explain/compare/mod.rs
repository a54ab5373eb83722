//! Compares two runs: two branches of a timeline, or two timelines.
//!
//! Each node is compared with the same node of the other run. The order of independent steps at
//! different nodes means nothing (Mattern 1989, "Virtual Time and Global States of Distributed
//! Systems").

mod align;
mod signature;

use faultline_arenas::ledger::Books;
use faultline_kernel::sorted;
use litemap::LiteMap;

use crate::catalog::Arena;
use crate::run::branch::{Branch, BranchId};
use crate::run::timeline::Timeline;
use signature::Signature;

#[derive(Clone, Copy)]
pub struct Side<'t> {
    pub timeline: &'t Timeline,
    pub branch: BranchId,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Comparison {
    /// The compared steps, in the order of the left run.
    pub rows: Vec<Row>,
    /// The index of the first row that differs.
    pub first: Option<usize>,
    /// Whether all steps were compared. If a node's two histories differ too much, only their
    /// beginnings are.
    pub whole: bool,
}

/// A step and its counterpart in the other run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Row {
    pub left: Option<u32>,
    pub right: Option<u32>,
    pub alike: Alike,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Alike {
    Same,
    /// The steps did the same, but their messages have different texts, or an event has extra values.
    Reworded,
    Differs,
}

impl<'t> Side<'t> {
    pub fn of(timeline: &'t Timeline) -> Side<'t> {
        Side { timeline, branch: timeline.current() }
    }

    /// Returns this side's branch, or the timeline's current branch if the id is unknown.
    pub fn run(&self) -> &'t Branch {
        self.timeline.branches().get(self.branch.0).unwrap_or(self.timeline.branch())
    }

    pub fn arena(&self) -> &'static Arena {
        self.timeline.setup().entry.arena
    }

    pub fn books(&self, step: u32) -> Books {
        self.run().world(step as usize).books()
    }
}

impl Comparison {
    pub fn of(left: Side<'_>, right: Side<'_>) -> Comparison {
        let signatures = [signature::signatures(left), signature::signatures(right)];
        let lanes = signatures.each_ref().map(|signatures| lanes(signatures));
        let mut partners: Vec<Option<u32>> = vec![None; signatures[0].len() + 1];
        let mut left_out =
            signatures.each_ref().map(|signatures| vec![false; signatures.len() + 1]);
        let (mut whole, nobody) = (true, Vec::new());
        let only_right = lanes[1].keys().filter(|lane| !lanes[0].contains_key(*lane));
        for lane in lanes[0].keys().chain(only_right) {
            let [one, other] = lanes.each_ref().map(|lanes| lanes.get(lane).unwrap_or(&nobody));
            let similarity = |at: usize, to: usize| {
                signatures[0][one[at] as usize - 1]
                    .similarity(&signatures[1][other[to] as usize - 1])
            };
            let aligned = align::align(one.len(), other.len(), similarity);
            whole &= aligned.whole;
            one[aligned.ends.0..].iter().for_each(|step| left_out[0][*step as usize] = true);
            other[aligned.ends.1..].iter().for_each(|step| left_out[1][*step as usize] = true);
            for (at, to) in aligned.pairs {
                partners[one[at] as usize] = Some(other[to]);
            }
        }
        let [left, right] = left_out.each_ref().map(|out| {
            (1..out.len() as u32).filter(|step| !out[*step as usize]).collect::<Vec<u32>>()
        });
        let alike = |one: u32, other: u32| {
            signatures[0][one as usize - 1].alike(&signatures[1][other as usize - 1])
        };
        let rows = rows(&left, &right, &partners, alike);
        let first = rows.iter().position(|row| row.alike == Alike::Differs);
        Comparison { rows, first, whole }
    }

    /// Returns the highest step number of each run in the rows up to and including `row`.
    pub fn place(&self, row: usize) -> (u32, u32) {
        let rows = &self.rows[..self.rows.len().min(row + 1)];
        let last = |step: fn(&Row) -> Option<u32>| rows.iter().filter_map(step).max().unwrap_or(0);
        (last(|row| row.left), last(|row| row.right))
    }
}

/// Groups the step numbers by the name of their node.
fn lanes(signatures: &[Signature]) -> LiteMap<String, Vec<u32>> {
    let mut lanes: LiteMap<String, Vec<u32>> = LiteMap::new();
    for (step, signature) in (1..).zip(signatures) {
        lanes.entry(signature.lane.clone()).or_default().push(step);
    }
    lanes
}

/// Builds the rows in the order of the left steps. An unpaired right step goes before the first pair with a later right
/// step.
fn rows(
    left: &[u32],
    right: &[u32],
    partners: &[Option<u32>],
    alike: impl Fn(u32, u32) -> Alike,
) -> Vec<Row> {
    let mut taken: Vec<u32> = partners.iter().copied().flatten().collect();
    sorted::sort(&mut taken);
    let alone = right.iter().copied().filter(|step| taken.binary_search(step).is_err());
    let mut alone = alone.peekable();
    let only = |step| Row { left: None, right: Some(step), alike: Alike::Differs };
    let mut rows = Vec::with_capacity(left.len() + right.len());
    for step in left.iter().copied() {
        let partner = partners[step as usize];
        while let Some(next) = alone.next_if(|next| partner.is_some_and(|partner| *next < partner))
        {
            rows.push(only(next));
        }
        let alike = partner.map_or(Alike::Differs, |partner| alike(step, partner));
        rows.push(Row { left: Some(step), right: partner, alike });
    }
    rows.extend(alone.map(only));
    rows
}
