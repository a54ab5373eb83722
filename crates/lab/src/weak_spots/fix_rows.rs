//! The two facts about a fix below a map: what the map's own fault still does, and the fix's verdict.

use faultline_arenas::ledger::Law;
use faultline_engine::catalog;
use faultline_engine::explain::weak_spots::{Baseline, SpotFault, SpotOutcome, SpotPlan};
use faultline_engine::fix::{Grade, MistakeAttack, patience};
use faultline_engine::run::is_precursor;
use faultline_engine::script::Fix;
use faultline_engine::words::Lang;
use faultline_engine::{RunFault, Script, Timeline};
use faultline_lessons::mistakes::MistakeFixes;
use serde::{Deserialize, Serialize};

use super::words::fixes as words;
use super::{MapRow, SpotMap};
use crate::fix::{Declarations, FixJudge, FixStanding, flawed_in_lesson, guilty_mistake};

/// The most windows of a row whose cause is looked for.
const MOST_DIAGNOSED: usize = 6;

/// What the map's fault does under a fix. It tells nothing of other faults.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct FixEffect {
    pub window: FixWindow,
    /// The worst outcome of the row's marks.
    pub outcome: SpotOutcome,
    pub text: String,
    /// The script of the run that is harmed before the map's fault is added.
    pub script: Option<String>,
}

/// The state of the map's harmful window under a fix.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum FixWindow {
    Open,
    /// The harm is gone, but the same fault does another.
    OtherHarm,
    /// No customer is harmed, though there may be two holders or two leaders.
    Closed,
    /// There was no window to close, or a run has no outcome.
    Unknown,
}

impl MapRow {
    /// Returns the script of a run that a fix lets through, unless a mark of its row shows one.
    pub fn refutation(&self) -> Option<&str> {
        let effect = self.effect.as_ref()?;
        let found = self.verdict.as_ref().and_then(|verdict| verdict.run.as_deref());
        let is_marked = matches!(effect.window, FixWindow::Open | FixWindow::OtherHarm);
        effect.script.as_deref().or(found.filter(|_| !is_marked))
    }

    /// Returns the worst outcome that was seen under a fix: that of its refutation, or else of its marks.
    pub fn outcome(&self) -> Option<SpotOutcome> {
        let effect = self.effect.as_ref()?;
        let found = self
            .verdict
            .as_ref()
            .filter(|_| effect.script.is_none() && self.refutation().is_some());
        let law = found.and_then(|verdict| catalog::law(verdict.laws.first()?));
        Some(law.map_or(effect.outcome, SpotOutcome::of_breach))
    }

    /// Sums up a fix's row in the word that `weak-spots --json` has for it.
    pub fn grade(&self) -> Option<&'static str> {
        let verdict = self.verdict.as_ref();
        let is_goal =
            |goal: &String| verdict.is_some_and(|verdict| verdict.laws.first() == Some(goal));
        Some(match (self.effect.as_ref()?.window, verdict.map(|it| (it.standing(), it.grade))) {
            (FixWindow::OtherHarm, _) | (FixWindow::Open, Some((_, Grade::Remains))) => "partial",
            (FixWindow::Open, _) => "open",
            (_, Some((FixStanding::Refuted, _))) if self.goal.as_ref().is_some_and(is_goal) => {
                "moved"
            }
            (
                _,
                Some((FixStanding::Refuted | FixStanding::Conditional, _) | (_, Grade::Remains)),
            ) => "partial",
            (FixWindow::Closed, Some((FixStanding::Holds, _))) => "closed",
            _ => "undecided",
        })
    }
}

/// The harm that a map's fixes have to prevent.
pub(super) struct MapHarm {
    pub(super) law: Law,
    /// The fixes of the mistake that does the harm, if it declares an attack.
    listed: Option<MistakeFixes>,
}

impl MapHarm {
    /// Lists the harms of row 0, or of the row without the setup's fix. The user's own run comes first if it is harmed.
    /// Then each window has a run, the worst first, because one fault can expose several mistakes.
    pub(super) fn all(
        plan: &SpotPlan,
        map: &SpotMap,
        row: usize,
        declarations: &Declarations,
    ) -> Vec<MapHarm> {
        let baseline =
            if row == 0 { &plan.baseline } else { &plan.baseline.under(plan.unfixed().clone()) };
        let mine = plan
            .baseline
            .my(plan.fault)
            .filter(|_| map.my_mark(plan).is_some_and(|mark| mark.outcome.hurts()));
        let own = plan.unmapped_harm().or(mine.map(|mine| &*mine.run)).filter(|_| row == 0);
        let worst = map.exposure(plan, row).map(|exposure| exposure.worst);
        let windows = map.rows[row].windows().into_iter().map(|window| window.likeliest());
        let on_victim = windows.filter(|mark| row > 0 || map.is_on_victim(plan, mark));
        let marks = worst.into_iter().chain(on_victim).filter(|mark| mark.outcome.hurts());
        let struck =
            marks.take(MOST_DIAGNOSED).filter_map(|mark| baseline.struck(plan.fault, mark.spot));
        let unstruck = baseline.is_harmed().then(|| baseline.run.clone());
        let runs = own.cloned().into_iter().chain(struck).chain(unstruck);
        runs.filter_map(|run| MapHarm::of(run, declarations)).collect()
    }

    fn of(run: Timeline, declarations: &Declarations) -> Option<MapHarm> {
        // A run that is only stuck has broken no law yet.
        let in_the_end = || run.world().laws().iter().copied().find(|law| law.is_of_the_end);
        let law = SpotOutcome::harm_of(&run)?.1.or_else(in_the_end)?;
        let guilty = guilty_mistake(&run, law);
        Some(MapHarm {
            law,
            listed: guilty.and_then(|it| declarations.fixes(it.mistake, run.setup())),
        })
    }
}

/// Begins to judge the plan's `nth` fix, by the attack of its lesson or of the mistake behind one of the `harms`.
/// A fix that is not listed for such a mistake is judged only if it closes the window.
pub(super) fn judge_of(
    plan: &SpotPlan,
    nth: usize,
    harms: &[MapHarm],
    effect: &FixEffect,
) -> Option<FixJudge> {
    let fix = &plan.fixes[nth];
    if let Some((offered, lesson, fix_it)) = fix.of_lesson.as_deref().filter(|_| !harms.is_empty())
    {
        let attack = MistakeAttack::Lesson(Box::new((lesson.clone(), fix_it.clone())));
        return Some(FixJudge::new(&attack, flawed_in_lesson(&attack, plan.unfixed()), offered));
    }
    let mut mistakes =
        harms.iter().flat_map(|harm| &harm.listed).map(|listed| (&listed.flawed.setup, listed));
    let known = mistakes.clone().find_map(|(setup, listed)| {
        let is_it = |known: &&Fix| {
            known.setup(setup) == fix.setup
                && known.restart().is_some() == (fix.fault != plan.fault)
        };
        Some(FixJudge::of_mistake(listed, listed.fixes.iter().find(is_it)?))
    });
    known.or_else(|| {
        let (setup, listed) = mistakes.find(|(setup, _)| **setup != fix.setup)?;
        (effect.window == FixWindow::Closed && fix.fault == plan.fault)
            .then(|| FixJudge::of_mistake(listed, &Fix::between(setup, &fix.setup)))
    })
}

impl FixEffect {
    fn new(window: FixWindow, outcome: SpotOutcome, text: String) -> FixEffect {
        FixEffect { window, outcome, text, script: None }
    }

    /// Reads the effect off the map's last row, whose run is `baseline`. `goal` is the law that breaks without the fix.
    pub(super) fn of_last_row(
        plan: &SpotPlan,
        map: &SpotMap,
        baseline: &Baseline,
        goal: Option<Law>,
        lang: Lang,
    ) -> FixEffect {
        let row = map.rows.len() - 1;
        let (fix, unfixed) = (&plan.fixes[row - 1], usize::from(plan.is_cured));
        if let Some((outcome, law)) = harm_before_the_fault(plan, baseline) {
            let effect =
                FixEffect::new(FixWindow::Open, outcome, words::harmed_anyway(lang, baseline, law));
            return FixEffect { script: Some(Script::of(&baseline.run, "").to_string()), ..effect };
        }
        let own = map.exposure(plan, row);
        let outcome = own.map_or(SpotOutcome::NoHarm, |own| own.worst.outcome);
        let is_excused = outcome == SpotOutcome::Stuck
            && goal.is_some()
            && outlasts_patience(fix.fault, baseline);
        if let Some(own) = own.filter(|_| outcome.hurts() && !is_excused) {
            let is_marked = |law: Law| {
                map.rows[row].marks.iter().any(|mark| mark.law.as_deref() == Some(law.name))
            };
            let is_other = own.worst.law.is_some() && goal.is_some_and(|goal| !is_marked(goal));
            let before = if row == unfixed { None } else { map.exposure(plan, unfixed) };
            let law = own.worst.law.as_deref().and_then(catalog::law);
            let window = match is_other {
                true if law.is_some_and(is_precursor) => FixWindow::Closed,
                true => FixWindow::OtherHarm,
                false => FixWindow::Open,
            };
            return FixEffect::new(
                window,
                outcome,
                words::window_left(lang, plan.fault, own, before),
            );
        }
        let has_window = plan.unmapped_harm().is_none();
        let is_whole = RunFault::missing(&plan.baseline.run, &baseline.run).is_empty();
        let doubt = match own {
            _ if !has_window => None,
            Some(own) if outcome == SpotOutcome::NotJudged => Some(words::not_judged(lang, own)),
            Some(_) if is_whole => None,
            _ => Some(words::NO_COUNTERPART.say(lang).into()),
        };
        let no_window =
            || goal.is_none().then(|| words::no_window(lang, &map.rows[row], row == unfixed));
        match doubt.or_else(no_window) {
            Some(doubt) => FixEffect::new(FixWindow::Unknown, outcome, doubt),
            None => FixEffect::new(
                FixWindow::Closed,
                outcome,
                words::closed(has_window).say(lang).into(),
            ),
        }
    }
}

/// Returns the harm that a fix's run does before the map's fault is added. Ignores harm that the user's other faults do
/// without the fix, too.
pub(super) fn harm_before_the_fault(
    plan: &SpotPlan,
    fixed: &Baseline,
) -> Option<(SpotOutcome, Option<Law>)> {
    SpotOutcome::harm_of(&fixed.run).filter(|harm| {
        plan.unmapped_harm().is_some() || Some(*harm) != SpotOutcome::harm_of(&plan.baseline.run)
    })
}

fn outlasts_patience(fault: SpotFault, fixed: &Baseline) -> bool {
    fault.length().is_some_and(|length| length >= patience(fixed.run.setup()))
}
