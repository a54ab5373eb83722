//! Judges a fix on a map of weak spots: by its marks, then by a fault that outlasts its time-outs,
//! and then by the search that “Fix it” uses.

use faultline_engine::catalog::Setup;
use faultline_engine::explain::weak_spots::{
    Baseline, Spot, SpotFault, SpotFix, SpotOutcome, SpotPlan,
};
use faultline_engine::fix::{Grade, Ruling, Trial, patience};
use faultline_engine::script::FixIt;
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text};
use faultline_engine::{RunFault, Script, Timeline};
use faultline_kernel::Span;
use faultline_protocols::ledger::Law;
use faultline_protocols::settings::Value;
use serde::{Deserialize, Serialize};

use super::SpotMap;
use super::words::verdicts as words;

/// A grade for how well a fix works.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FixGrade {
    /// The map's own fault still does harm.
    Open,
    /// The same kind of fault does the same harm at another moment or length.
    Moved,
    /// The window is closed, but another fault or another harm remains.
    Partial,
    /// Nothing has refuted the fix, but no complete search supports it.
    Undecided,
    /// Neither the marks nor the search have refuted the fix.
    Closed,
}

/// The verdict on a fix.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct FixVerdict {
    pub grade: FixGrade,
    /// The worst outcome that was seen under the fix.
    pub outcome: SpotOutcome,
    pub text: String,
    /// The script of the run that refutes the fix, if no mark of its row does.
    pub script: Option<String>,
}

impl FixVerdict {
    pub(super) fn new(grade: FixGrade, outcome: SpotOutcome, text: String) -> FixVerdict {
        FixVerdict { grade, outcome, text, script: None }
    }

    fn shown_by(self, run: &Timeline) -> FixVerdict {
        FixVerdict { script: Some(Script::of(run, "").to_string()), ..self }
    }
}

/// The attack on a fix that its marks do not refute.
pub(super) struct FixJudge {
    fix: SpotFix,
    baseline: Baseline,
    /// A run with the harm that the fix has to prevent. `goal` is the law that this run breaks.
    harmed: Timeline,
    goal: Law,
    /// Whether the harm has a window on the map. Otherwise the harm happens without a fault.
    has_window: bool,
    /// The worst outcome of the fix's marks.
    outcome: SpotOutcome,
    /// The reason why the fix cannot be graded `Closed`, if any.
    doubt: Option<String>,
    /// The verdict from the fix's marks, if they show harm. It is final unless the lesson expects that harm to remain.
    by_marks: Option<FixVerdict>,
    /// The stack of longer faults that are still to be tried.
    longer: Vec<(SpotFault, Spot)>,
    trial: Option<Trial>,
}

impl FixJudge {
    /// Prepares the attack on the fix of the map's last row, whose run is `baseline`. Returns the verdict instead if the
    /// row decides it.
    pub(super) fn after_marks(
        plan: &SpotPlan,
        map: &SpotMap,
        baseline: &Baseline,
        lang: Lang,
    ) -> Result<FixJudge, FixVerdict> {
        let row = map.rows.len() - 1;
        let (fix, unfixed) = (&plan.fixes[row - 1], usize::from(plan.is_cured));
        let has_window = plan.unmapped_harm().is_none();
        if let Some(harm) = harm_before_the_fault(plan, baseline) {
            let text = words::harmed_anyway(lang, baseline, harm.1);
            return Err(FixVerdict::new(FixGrade::Open, harm.0, text).shown_by(&baseline.run));
        }
        let own = map.exposure(plan, row);
        let before = if row == unfixed { None } else { map.exposure(plan, unfixed) };
        let outcome = own.map_or(SpotOutcome::NoHarm, |own| own.worst.outcome);
        let harmed = if row == unfixed { None } else { harmed_run(plan, map) };
        let goal = harmed.as_ref().and_then(goal_of);
        let is_excused = outcome == SpotOutcome::Stuck
            && goal.is_some()
            && outlasts_patience(fix.fault, &fix.setup);
        let mut by_marks = None;
        if let Some(own) = own
            && outcome.hurts()
            && !is_excused
        {
            let is_marked = |law: Law| {
                map.rows[row].marks.iter().any(|mark| mark.law.as_deref() == Some(law.name))
            };
            let is_other = own.worst.law.is_some() && goal.is_some_and(|goal| !is_marked(goal));
            let grade = if is_other { FixGrade::Partial } else { FixGrade::Open };
            let verdict =
                FixVerdict::new(grade, outcome, words::window_left(lang, plan.fault, own, before));
            // The marks may show a harm that another lesson deals with.
            let may_remain = |(_, fix_it): &(Script, FixIt)| {
                !fix_it.remains.is_empty() && goal.is_some_and(|goal| goal != fix_it.goal.law)
            };
            if !fix.terms.as_deref().is_some_and(may_remain) {
                return Err(verdict);
            }
            by_marks = Some(verdict);
        }
        let is_whole = RunFault::missing(&plan.baseline.run, &baseline.run).is_empty();
        let doubt = match own {
            _ if !has_window => None,
            Some(own) if outcome == SpotOutcome::NotJudged => Some(words::not_judged(lang, own)),
            Some(_) if is_whole => None,
            _ => Some(words::NO_COUNTERPART.say(lang).into()),
        };
        let Some((harmed, goal)) = harmed.zip(goal) else {
            let text =
                doubt.unwrap_or_else(|| words::no_window(lang, &map.rows[row], row == unfixed));
            return Err(FixVerdict::new(FixGrade::Undecided, outcome, text));
        };
        let longer = if by_marks.is_none() { outlasting(fix, plan.unfixed()) } else { None };
        let longer = map.rows[row]
            .marks
            .iter()
            .rev()
            .filter_map(|mark| Some((longer?, mark.spot)))
            .collect();
        Ok(FixJudge {
            fix: fix.clone(),
            baseline: baseline.clone(),
            harmed,
            goal,
            has_window,
            outcome,
            doubt,
            by_marks,
            longer,
            trial: None,
        })
    }

    /// Does a short slice of the attack. Returns the verdict once there is one.
    pub(super) fn go_on(&mut self, lang: Lang) -> Option<FixVerdict> {
        if let Some((fault, spot)) = self.longer.pop() {
            let run = self.baseline.struck(fault, spot)?;
            let law = self.baseline.judge(fault, &run).1?;
            let is_excused = law.costs_only_time() && outlasts_patience(fault, &self.fix.setup);
            return (law == self.goal && !is_excused)
                .then(|| self.refuted_by(&run, law, (FixGrade::Moved, words::MOVED), lang));
        }
        let trial = self.trial.get_or_insert_with(|| match self.fix.terms.as_deref() {
            Some((lesson, fix_it)) => Trial::new(lesson, fix_it, &self.fix.setup, false),
            None => Trial::in_free_play(&self.harmed, self.goal, &self.fix.setup),
        });
        if trial.go_on() {
            return None;
        }
        let ruling = self.trial.take()?.ruling();
        Some(self.by_ruling(&ruling, lang))
    }

    fn by_ruling(&self, ruling: &Ruling, lang: Lang) -> FixVerdict {
        if let Some(verdict) = &self.by_marks
            && ruling.grade() != Grade::Remains
        {
            return verdict.clone();
        }
        if let Some(breach) = ruling.breach() {
            let run = breach.script.play().timeline;
            let (grade, text) = match ruling.grade() {
                Grade::Remains => (FixGrade::Partial, words::REMAINS),
                Grade::Fails => (FixGrade::Open, words::FAILS),
                _ => self.by_breach(&run, breach.law),
            };
            return self.refuted_by(&run, breach.law, (grade, text), lang);
        }
        let (grade, text) = match (ruling.grade(), &self.doubt) {
            (Grade::Fails, _) => {
                (FixGrade::Open, faultline_engine::words::fix::headline(lang, ruling))
            }
            (_, Some(doubt)) => (FixGrade::Undecided, doubt.clone()),
            _ if self.fix.caveat.is_some() => {
                (FixGrade::Partial, words::ONLY_THIS.say(lang).into())
            }
            (Grade::Holds, None) => (FixGrade::Closed, words::holds(lang, self.has_window)),
            _ => (FixGrade::Undecided, words::GAVE_UP.say(lang).into()),
        };
        FixVerdict::new(grade, self.outcome, text)
    }

    /// Grades a fix by the run with which the search has broken `law`, and chooses the sentence.
    fn by_breach(&self, run: &Timeline, law: Law) -> (FixGrade, Text) {
        let kinds = |run: &Timeline| {
            Vec::from_iter(RunFault::all(run).iter().map(|fault| fault.kind(run).kind()))
        };
        let known = kinds(&self.harmed);
        if law == self.goal && kinds(run).iter().all(|kind| known.contains(kind)) {
            (FixGrade::Moved, words::MOVED)
        } else {
            (FixGrade::Partial, if self.has_window { words::CLOSES_BUT } else { words::CURES_BUT })
        }
    }

    /// Fills a sentence with the faults of `run` and with the breach of `law`.
    fn refuted_by(
        &self,
        run: &Timeline,
        law: Law,
        (grade, text): (FixGrade, Text),
        lang: Lang,
    ) -> FixVerdict {
        let cause = words::cause(lang, run, &self.fix.setup);
        let text = fill(text.say(lang), &[cause.as_str(), run.as_it_stands(law).breach.say(lang)]);
        FixVerdict::new(grade, SpotOutcome::of_breach(law), text).shown_by(run)
    }
}

/// Returns the harm that a fix's run does before the map's fault is added. Ignores harm that the user's other faults do
/// without the fix, too: the trial judges that.
pub(super) fn harm_before_the_fault(
    plan: &SpotPlan,
    fixed: &Baseline,
) -> Option<(SpotOutcome, Option<Law>)> {
    SpotOutcome::harm_of(&fixed.run).filter(|harm| {
        plan.unmapped_harm().is_some() || Some(*harm) != SpotOutcome::harm_of(&plan.baseline.run)
    })
}

fn outlasts_patience(fault: SpotFault, setup: &Setup) -> bool {
    fault.length().is_some_and(|length| length >= patience(setup))
}

/// Finds a finished run with the harm that the fixes have to prevent: the user's own if possible.
fn harmed_run(plan: &SpotPlan, map: &SpotMap) -> Option<Timeline> {
    if let Some(harmed) = plan.unmapped_harm() {
        return Some(harmed.clone());
    }
    if let Some(mine) = plan.baseline.my(plan.fault)
        && map.my_mark(plan).is_some_and(|mark| mark.outcome.hurts())
    {
        return Some(Timeline::clone(&mine.run));
    }
    let unfixed =
        if plan.is_cured { &plan.baseline.under(plan.unfixed().clone()) } else { &plan.baseline };
    match map.exposure(plan, plan.is_cured.into()) {
        Some(exposure) if exposure.worst.outcome.hurts() => {
            unfixed.struck(plan.fault, exposure.worst.spot)
        }
        _ => unfixed.is_harmed().then(|| unfixed.run.clone()),
    }
}

/// Returns the law that a harmed run breaks, or a liveness law if the run is only stuck.
fn goal_of(harmed: &Timeline) -> Option<Law> {
    SpotOutcome::harm_of(harmed)?
        .1
        .or_else(|| harmed.world().laws().iter().copied().find(|law| law.is_of_the_end))
}

/// Lengthens the fix's fault by the longest time setting that the fix raises or adds.
/// Returns `None` if there is no such setting, or the fault has no length.
fn outlasting(fix: &SpotFix, unfixed: &Setup) -> Option<SpotFault> {
    let raised = fix.setup.settings.iter().filter_map(|setting| {
        match (setting.value, unfixed.settings.get(setting.name)) {
            (Value::Time(new), Some(Value::Time(old))) if new <= old => None,
            (Value::Time(new), _) => Some(new),
            _ => None,
        }
    });
    fix.fault.lasting(Some((raised.max()? + fix.fault.length()?).min(Span::LONGEST)))
}
