//! The exercises of a room: who has begun each, and with which solution.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::judge::Solution;
use crate::cli::page::room::MOST_PHONES;
use crate::lessons::{self, exercise::Exercise};
use crate::page::class::{Both, Shown};
use crate::page::teach::exercise::Standing;
use crate::page::teach::results::Tally;
use crate::words::Text;

/// The groups that a slide has room for. Smaller ones are counted together.
const MOST_GROUPS: usize = 5;
/// The exercises that a room remembers. A class can have 14 different ones.
const MOST_EXERCISES: usize = 16;

const OTHERS: Text = Text::new("other solutions", "其他解法");
const UNSOLVED: Text = Text::new("begun, not solved", "已开始，未完成");

/// The exercises that were set, the latest last. That one takes solutions, also after its slide.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(in crate::cli::page) struct Book(Vec<Sheet>);

/// One exercise in one class.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
struct Sheet {
    id: String,
    round: u32,
    /// The devices that have begun, each with the group of its first solution.
    devices: BTreeMap<String, Option<usize>>,
    /// The solution with the shortest script in each group.
    groups: Vec<Solution>,
}

/// A device's view of the latest exercise.
#[derive(Debug, Serialize)]
pub(in crate::cli::page) struct Progress<'b> {
    id: &'b str,
    /// Whether its slide is shown.
    open: bool,
    begun: bool,
    solved: bool,
}

impl Book {
    /// Makes the exercise that the trainer shows the latest, if there is one.
    pub(in crate::cli::page) fn follow(&mut self, Shown { exercise, round, .. }: &Shown) {
        if Exercise::with_id(exercise).is_none() {
            return;
        }
        let known =
            self.0.extract_if(.., |sheet| (&sheet.id, sheet.round) == (exercise, *round)).next();
        let new = || Sheet { id: exercise.clone(), round: *round, ..Sheet::default() };
        self.0.push(known.unwrap_or_else(new));
        self.0.drain(..self.0.len().saturating_sub(MOST_EXERCISES));
    }

    /// Notes that a device has begun, and tells whether it has solved the exercise. `None`: the exercise is over, or full.
    pub(super) fn begin(&mut self, id: &str, device: &str) -> Option<bool> {
        let Sheet { devices, .. } = self.0.last_mut().filter(|sheet| sheet.id == id)?;
        let has_room = devices.len() < MOST_PHONES || devices.contains_key(device);
        has_room.then(|| devices.entry(device.into()).or_default().is_some())
    }

    /// Counts the solution of a device that has begun. Another exercise may have been set while it was judged.
    pub(super) fn solve(&mut self, id: &str, device: &str, solution: Solution) {
        let Some(sheet) = self.0.iter_mut().rfind(|sheet| sheet.id == id) else { return };
        let Some(group @ None) = sheet.devices.get_mut(device) else { return };
        let at = sheet.groups.iter().take_while(|known| known.name != solution.name).count();
        *group = Some(at);
        match sheet.groups.get_mut(at) {
            Some(known) if solution.run.len() < known.run.len() => *known = solution,
            Some(_) => {}
            None => sheet.groups.push(solution),
        }
    }

    pub(in crate::cli::page) fn progress(
        &self,
        device: &str,
        shown: &Shown,
    ) -> Option<Progress<'_>> {
        let Sheet { id, devices, .. } = self.0.last()?;
        let (open, own) = (shown.exercise == *id, devices.get(device));
        Some(Progress { id, open, begun: own.is_some(), solved: matches!(own, Some(Some(_))) })
    }

    pub(in crate::cli::page) fn standing(&self) -> Option<Standing> {
        let Sheet { id, round, devices, groups } = self.0.last()?;
        let exercise = Exercise::with_id(id)?;
        let review = lessons::find(exercise.review)?;
        let both = |text: Text| Both::of(|lang| text.say(lang).into());
        let count = |group| devices.values().filter(|own| **own == group).count() as u32;
        let mut named: Vec<_> = groups.iter().zip((0..).map(|at| count(Some(at)))).collect();
        named.sort_by_key(|(_, count)| Reverse(*count));
        let others: u32 = named.iter().skip(MOST_GROUPS).map(|(_, count)| count).sum();
        named.truncate(MOST_GROUPS);

        let (choices, votes): (Vec<_>, _) = (named.iter())
            .map(|(solution, count)| (solution.name.clone(), *count))
            .chain((others > 0).then(|| (both(OTHERS), others)))
            .chain([(both(UNSOLVED), count(None))])
            .unzip();
        let tally = Tally {
            question: id.clone(),
            title: Both::of(|lang| review.title(lang).into()),
            asks: both(exercise.kind.title()),
            truth: (0..choices.len() - 1).collect(),
            choices,
            votes,
            ..Tally::default()
        };
        let runs = named.iter().map(|(solution, _)| solution.run.clone()).collect();
        Some(Standing { round: *round, tally, runs })
    }
}
