//! Paints a map of weak spots, one run at a time: in the worker for the page, or at once for the command line.

mod map;
pub mod words;

use serde::{Deserialize, Serialize};

use crate::engine::Timeline;
use crate::engine::script::{FixableScript, Script};
use crate::engine::weak_spots::{Baseline, Spot, SpotFault, SpotOutcome, SpotPlan};
use crate::message::Topic;
use crate::protocols::program::Language;
use crate::words::Lang;
use crate::{json, runner};
pub use map::{Exposure, MapRow, SpotMap, SpotMark, SpotWindow};

/// A request for a map, which replaces any before it.
#[derive(Default, Serialize, Deserialize)]
pub struct SpotsAsk {
    topic: Topic,
    number: u32,
    /// Whether static/lab.js has to load the interpreter or the parser first.
    needs_python: bool,
    needs_sql: bool,
    lang: Lang,
    script: String,
    /// The script that has the fixes; may be empty.
    lesson: String,
    fault: String,
    steps: (usize, usize),
}

impl SpotsAsk {
    /// Writes the request for the plan that was made of a run and a lesson. Its reports carry `number`.
    pub fn map(
        number: u32,
        lang: Lang,
        (run, lesson): (&Timeline, &str),
        plan: &SpotPlan,
    ) -> String {
        let setups = || plan.fixes.iter().map(|fix| &fix.setup).chain([run.setup()]);
        let needs = |language| setups().any(|setup| setup.entry.knobs.language() == Some(language));
        json::write(&SpotsAsk {
            topic: Topic::Spots,
            number,
            needs_python: needs(Language::Python),
            needs_sql: needs(Language::Sql),
            lang,
            script: Script::new(run.setup().clone(), run.rules().to_vec(), run.moves(run.len()))
                .to_string(),
            lesson: lesson.into(),
            fault: plan.fault.to_string(),
            steps: plan.steps.clone().into_inner(),
        })
    }

    /// Writes the request to stop.
    pub fn nothing() -> String {
        json::write(&SpotsAsk { topic: Topic::Spots, ..SpotsAsk::default() })
    }

    pub(crate) fn painter(&self) -> Option<SpotPainter> {
        let (run, fault) = (
            runner::replay(&self.script)?,
            SpotFault::parse(&self.fault, SpotFault::USUAL_LENGTH)?,
        );
        let plan =
            SpotPlan::of(&run, Some(fault), FixableScript::parse(&self.lesson).ok().as_ref());
        let plan = SpotPlan { steps: self.steps.0..=self.steps.1, ..plan };
        Some(SpotPainter { number: self.number, ..SpotPainter::new(plan, self.lang) })
    }

    /// Writes the report that there will be no map.
    pub(crate) fn refusal(&self) -> String {
        json::write(&SpotsReport { topic: Topic::Spots, number: self.number, news: None })
    }
}

#[derive(Serialize, Deserialize)]
pub struct SpotsReport {
    topic: Topic,
    pub number: u32,
    /// The map with only the marks since the last report. `None`: the run could not be played.
    pub news: Option<SpotMap>,
}

/// The work on a map: first the run itself, then each fix.
pub struct SpotPainter {
    number: u32,
    plan: SpotPlan,
    lang: Lang,
    map: SpotMap,
    /// The run and the fault of the last row, and the spots that are left of it.
    baseline: Baseline,
    fault: SpotFault,
    left: std::vec::IntoIter<Spot>,
    /// The worst outcome so far, and the first node with it.
    worst: Option<(SpotOutcome, u8)>,
}

impl SpotPainter {
    pub fn new(plan: SpotPlan, lang: Lang) -> SpotPainter {
        let (baseline, fault) = (plan.baseline.clone(), plan.fault);
        let left = baseline.spots(fault, plan.steps.clone()).into_iter();
        let map = SpotMap {
            rows: vec![MapRow { planned: left.len(), ..MapRow::default() }],
            ..SpotMap::default()
        };
        SpotPainter { number: 0, plan, lang, map, baseline, fault, left, worst: None }
    }

    pub fn finish(mut self) -> SpotMap {
        while !self.is_done() {
            self.go_on();
        }
        self.map
    }

    pub(crate) fn is_done(&self) -> bool {
        self.map.is_done
    }

    /// Plays runs while there is time. Returns the report.
    pub(crate) fn work(&mut self, has_time: &dyn Fn() -> bool) -> String {
        self.go_on();
        while !self.is_done() && has_time() {
            self.go_on();
        }
        let news = Some(self.map.clone());
        self.map.rows.iter_mut().for_each(|row| row.marks.clear());
        json::write(&SpotsReport { topic: Topic::Spots, number: self.number, news })
    }

    fn go_on(&mut self) {
        let Some(spot) = self.left.next() else { return self.begin_fix() };
        let (mark, last) =
            (SpotMark::of(&self.baseline, self.fault, spot, self.lang), self.map.rows.len() - 1);
        let is_inside = !self.baseline.run.world().machines()[usize::from(spot.node)].is_outside();
        if (is_inside || !self.fault.hits_messages())
            && self.worst.is_none_or(|(worst, _)| mark.outcome > worst)
        {
            self.worst = Some((mark.outcome, spot.node));
        }
        self.map.rows[last].marks.push(mark);
    }

    fn begin_fix(&mut self) {
        let (own, machines) = (&self.plan.baseline, self.plan.baseline.run.world().machines());
        if self.map.rows.len() == 1 {
            let known = machines.iter().position(|machine| Some(*machine) == self.plan.role);
            let known =
                known.filter(|_| self.fault != SpotFault::SecondRequest).map(|node| node as u8);
            self.map.victim = known.or(self.worst.map(|(_, node)| node));
        }
        let (Some(fix), Some(victim)) =
            (self.plan.fixes.get(self.map.rows.len() - 1), self.map.victim)
        else {
            self.map.is_done = true;
            return;
        };
        (self.baseline, self.fault) = (own.under(fix.setup.clone()), fix.fault);
        let middle = own.run.index().time(self.plan.steps.start().midpoint(*self.plan.steps.end()));
        let around = if *self.plan.steps.start() == 1 { 0 } else { self.baseline.step_at(middle) };
        let steps = self.baseline.steps_around(around);
        let is_harmed_anyway = self.baseline.is_harmed();
        let is_cut_short = self.plan.is_whole() && *steps.end() < self.baseline.run.len();
        let mut spots =
            if is_harmed_anyway { Vec::new() } else { self.baseline.spots(self.fault, steps) };
        spots.retain(|spot| self.baseline.concerns(*spot, machines[usize::from(victim)]));
        self.map.rows.push(MapRow {
            planned: spots.len(),
            marks: Vec::new(),
            is_harmed_anyway,
            is_cut_short,
        });
        self.left = spots.into_iter();
    }
}
