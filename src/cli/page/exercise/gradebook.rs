//! The exercises and goals of a room: who has begun each, and with which solution.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use faultline_engine::words::Text;
use faultline_lessons::exercise::{Exercise, ExerciseKind};
use serde::{Deserialize, Serialize};

use super::goal::{ClassTries, JudgedTry};
use crate::class::exercise::{SolutionCounts, Work};
use crate::class::goal::{GoalSlide, goal_with_id};
use crate::class::judge::{Solution, is_known_to_work};
use crate::class::results::Tally;
use crate::class::screen::{Bilingual, Shown};
use crate::cli::page::room::MOST_PHONES;

/// The number of solution groups that fit on a slide. The remaining groups are counted together.
const MOST_GROUPS: usize = 5;
/// The maximum number of exercises and goals that a room stores. All lessons together have fewer.
const MOST_EXERCISES: usize = 64;

const FIRST_PICKS: Text = Text::new("Exercise: first picks", "练习：最先选的方案");
const HINTS: Text = Text::new("Exercise: hints taken", "练习：用了几次提示");
const BY_HINTS: [Text; 5] = [
    Text::new("no hint", "没用提示"),
    Text::new("1 hint", "1 次提示"),
    Text::new("2 hints", "2 次提示"),
    Text::new("3 hints", "3 次提示"),
    Text::new("all hints", "全部提示"),
];
const OTHERS: Text = Text::new("other solutions", "其他解法");
const UNSOLVED: Text = Text::new("begun, not solved", "已开始，未完成");

/// The exercises that were set, in order. The latest accepts solutions, even after the trainer has left its slide.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(in crate::cli::page) struct Gradebook(Vec<ExerciseRecord>);

/// One exercise in one class.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
struct ExerciseRecord {
    #[serde(rename = "id")]
    id: String,
    #[serde(rename = "round")]
    round: u32,
    /// The devices that have begun, each with the group of its first solution.
    #[serde(rename = "devices")]
    devices: BTreeMap<String, Option<usize>>,
    /// The solution with the shortest script in each group.
    #[serde(rename = "groups")]
    groups: Vec<Solution>,
    /// For each device, the index of the fix that it picked first, or the number of hints that it has taken.
    #[serde(rename = "efforts", default, skip_serializing_if = "BTreeMap::is_empty")]
    efforts: BTreeMap<String, usize>,
    /// The tries, if the exercise is a lesson's goal. `groups` and `efforts` are then empty.
    #[serde(rename = "goal", skip_serializing_if = "Option::is_none")]
    goal: Option<ClassTries>,
}

/// A device's view of the latest exercise.
#[derive(Debug, Serialize)]
pub(in crate::cli::page) struct DeviceProgress<'b> {
    id: &'b str,
    /// Whether the exercise's slide is shown.
    open: bool,
    begun: bool,
    solved: bool,
    /// Whether the exercise is a goal that accepts no more tries.
    closed: bool,
}

impl Gradebook {
    /// Marks the exercise that the trainer shows, if any, as the latest.
    pub(in crate::cli::page) fn follow(&mut self, shown: &Shown) {
        let goal = goal_with_id(&shown.exercise).map(|_| ClassTries::of(shown));
        if goal.is_some() || Exercise::with_id(&shown.exercise).is_some() {
            self.make_latest(shown, goal);
        }
        if let Some(ExerciseRecord { id, goal: Some(goal), .. }) = self.0.last_mut() {
            goal.slide = (*id == shown.exercise).then_some(shown.goal_slide);
        }
    }

    fn make_latest(&mut self, Shown { exercise, round, .. }: &Shown, goal: Option<ClassTries>) {
        let known =
            self.0.extract_if(.., |sheet| (&sheet.id, sheet.round) == (exercise, *round)).next();
        let new = || ExerciseRecord {
            id: exercise.clone(),
            round: *round,
            goal,
            ..ExerciseRecord::default()
        };
        self.0.push(known.unwrap_or_else(new));
        self.0.drain(..self.0.len().saturating_sub(MOST_EXERCISES));
    }

    /// Adds a copy from an earlier screen. Of two records of one exercise, the one with more work stays.
    pub(in crate::cli::page) fn merge(&mut self, earlier: Gradebook) {
        for record in earlier.0.into_iter().rev() {
            match self.0.iter_mut().find(|own| (&own.id, own.round) == (&record.id, record.round)) {
                Some(own) if record.work() > own.work() => *own = record,
                Some(_) => {}
                None => self.0.insert(0, record),
            }
        }
        self.0.drain(..self.0.len().saturating_sub(MOST_EXERCISES));
    }

    /// Notes a device's work, and tells whether it has solved the exercise. `None`: the exercise is over, or full.
    pub(in crate::cli::page) fn begin(&mut self, work: &Work, device: &str) -> Option<bool> {
        let ExerciseRecord { devices, efforts, goal, .. } =
            self.0.last_mut().filter(|sheet| sheet.id == work.exercise)?;
        if devices.len() >= MOST_PHONES && !devices.contains_key(device) {
            return None;
        }
        if let Some(goal) = goal {
            devices.entry(device.into()).or_default();
            return goal.slide?.is_open().then(|| goal.has_won(device));
        }
        let (exercise, has_solved) = (
            Exercise::with_id(&work.exercise)?,
            devices.entry(device.into()).or_default().is_some(),
        );
        let picked = exercise.fixes().iter().position(|fix| fix.name == work.first_pick);
        match (exercise.kind, picked) {
            (ExerciseKind::Break, _) if !has_solved => {
                let hints = efforts.entry(device.into()).or_default();
                *hints = work.hints.min(BY_HINTS.len() - 1).max(*hints);
            }
            (ExerciseKind::Fix, Some(picked)) => _ = efforts.entry(device.into()).or_insert(picked),
            _ => {}
        }
        Some(has_solved)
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

    /// Counts a try that has arrived while its goal was open.
    pub(super) fn add_try(&mut self, id: &str, device: &str, tried: JudgedTry) {
        if let Some(ExerciseRecord { goal: Some(goal), .. }) =
            self.0.iter_mut().rfind(|sheet| sheet.id == id)
        {
            goal.add(device, tried);
        }
    }

    pub(in crate::cli::page) fn progress(
        &self,
        device: &str,
        shown: &Shown,
    ) -> Option<DeviceProgress<'_>> {
        let ExerciseRecord { id, devices, goal, .. } = self.0.last()?;
        let (open, own) = (shown.exercise == *id, devices.get(device));
        Some(DeviceProgress {
            id,
            open,
            begun: own.is_some(),
            solved: matches!(own, Some(Some(_)))
                || goal.as_ref().is_some_and(|goal| goal.has_won(device)),
            closed: goal.as_ref().is_some_and(|goal| goal.slide != Some(GoalSlide::Open)),
        })
    }

    /// Counts the latest exercise.
    pub(in crate::cli::page) fn standing(&self) -> Option<SolutionCounts> {
        self.0.last()?.counts()
    }

    /// Lists the rows that the exercises of a class have in its results.
    pub(in crate::cli::page) fn rows(&self, round: u32) -> impl Iterator<Item = Tally> {
        let of_class = self.0.iter().filter(move |sheet| sheet.round == round);
        let counts = of_class.filter_map(ExerciseRecord::counts);
        counts.flat_map(|counts| [counts.tally, counts.effort]).filter(|row| row.voters() > 0)
    }
}

impl ExerciseRecord {
    /// Returns a number that grows with all that is recorded: a start, a hint, a pick, a try or a solution.
    fn work(&self) -> usize {
        let solved = self.devices.values().flatten().count();
        let efforts: usize = self.efforts.values().map(|effort| effort + 1).sum();
        let tries = self.goal.as_ref().map_or(0, |goal| goal.counts().tries);
        self.devices.len() + solved + efforts + tries
    }

    fn counts(&self) -> Option<SolutionCounts> {
        let ExerciseRecord { id, round, devices, groups, efforts, goal } = self;
        if let Some(goal) = goal {
            let (tally, goal) = (goal.tally(id), Some(goal.counts()));
            return Some(SolutionCounts {
                round: *round,
                tally,
                goal,
                ..SolutionCounts::default()
            });
        }
        let exercise = Exercise::with_id(id)?;
        let review = faultline_lessons::find(exercise.review)?;
        let both = |text: Text| Bilingual::of(|lang| text.say(lang).into());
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
            title: Bilingual::of(|lang| review.title(lang).into()),
            asks: both(exercise.kind.title()),
            truth: (0..choices.len() - 1).collect(),
            choices,
            votes,
            ..Tally::default()
        };
        let runs = named.iter().map(|(solution, _)| solution.run.clone()).collect();
        let fixes = exercise.fixes();
        let (asks, choices, truth): (_, Vec<_>, _) = match exercise.kind {
            ExerciseKind::Break => (HINTS, BY_HINTS.map(both).into(), Vec::new()),
            ExerciseKind::Fix => (
                FIRST_PICKS,
                fixes.iter().map(|fix| Bilingual::of(|lang| fix.title.say(lang).into())).collect(),
                (0..fixes.len()).filter(|nth| is_known_to_work(&fixes[*nth])).collect(),
            ),
        };
        let votes = (0..choices.len())
            .map(|nth| efforts.values().filter(|own| **own == nth).count() as u32);
        let (question, votes) = (format!("{id}#effort"), votes.collect());
        let effort = Tally { question, asks: both(asks), choices, truth, votes, ..tally.clone() };
        Some(SolutionCounts { round: *round, tally, runs, effort, goal: None })
    }
}
