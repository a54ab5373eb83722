//! Decides what a weak-spot map tries: the fault, the steps, and the fixes that are shown below the map.

use std::cell::OnceCell;
use std::ops::RangeInclusive;
use std::rc::Rc;

use faultline_arenas::card::Machine;
use faultline_arenas::weakness::Weakness;
use faultline_kernel::Span;

use super::baseline::harmed_without_faults;
use super::harm::{has_own_harm, is_harmed};
use super::{
    Baseline, MOST_PLAYED, MyFault, Reduction, Spot, SpotFault, SpotFix, SpotFixes, fixes,
};
use crate::catalog::Setup;
use crate::script::FixableScript;
use crate::{RunFault, Timeline};

/// The most declared fixes below a map.
const MOST_FIXES: usize = 4;

/// All inputs that are needed to compute a weak-spot map.
#[derive(Clone)]
pub struct SpotPlan {
    pub baseline: Baseline,
    pub fault: SpotFault,
    pub steps: RangeInclusive<usize>,
    /// The role that the user has hit, or that this kind of fault is known to hurt.
    pub role: Option<Machine>,
    /// The user's run without its faults, if it is still harmed.
    pub faultless: Option<Rc<Timeline>>,
    /// Whether the run's setup already has a cure. The first entry of `fixes` is then the setup without the cure, and
    /// the other fixes are applied to that setup.
    pub is_cured: bool,
    pub fixes: Vec<SpotFix>,
}

/// The source of the plans for one run. It plays the runs that they have in common only once.
pub struct SpotPlanner<'a> {
    /// The user's run, played to its end.
    whole: Timeline,
    /// The time of the user's current step.
    now: Span,
    faultless: Option<Rc<Timeline>>,
    without_my_fault: OnceCell<Option<Baseline>>,
    lesson: Option<&'a FixableScript>,
    taught: Option<(SpotFault, Machine)>,
    declared: &'a dyn SpotFixes,
}

impl<'a> SpotPlanner<'a> {
    pub fn new(
        run: &Timeline,
        lesson: Option<&'a FixableScript>,
        declared: &'a dyn SpotFixes,
    ) -> SpotPlanner<'a> {
        let lesson = lesson.filter(|lesson| tells_of(lesson, run.setup()));
        let mut whole = run.until(run.len());
        whole.play_out_within(MOST_PLAYED);
        SpotPlanner {
            faultless: harmed_without_faults(&whole).map(Rc::new),
            whole,
            now: run.now(),
            without_my_fault: OnceCell::new(),
            lesson,
            taught: lesson.and_then(taught),
            declared,
        }
    }

    /// Plans the map around the run's own fault, or else around its current step. If `fault` is `None`, uses the run's
    /// own fault, or else the lesson's, or else the protocol's classic one.
    pub fn plan(&self, fault: Option<SpotFault>) -> SpotPlan {
        let SpotPlanner { whole, faultless, without_my_fault, .. } = self;
        let baseline = Baseline::of(whole, faultless.as_deref(), without_my_fault, fault);
        let own = baseline
            .mine
            .as_ref()
            .map(|mine| (mine.fault, baseline.run.world().machines()[usize::from(mine.spot.node)]));
        let classic = Weakness::of(whole.setup().entry).map(|known| (known.fault, known.role));
        let known: Vec<_> = own.into_iter().chain(self.taught).chain(classic).collect();
        let Some(fault) = fault.or(own.map(|(fault, _)| fault)) else {
            let usual = SpotFault::Pause(SpotFault::USUAL_LENGTH);
            return self.plan(Some(known.first().map_or(usual, |(fault, _)| *fault)));
        };
        // Only heartbeats follow the last notable step.
        let last_news = baseline.run.index().news().last().map_or(0, |(step, _)| *step as usize);
        let around = baseline
            .mine
            .as_ref()
            .map_or(baseline.step_at(self.now).min(last_news), |mine| mine.spot.after);
        let of_its_kind = known.iter().filter(|(known, _)| known.kind() == fault.kind());
        let mut plan = SpotPlan {
            role: of_its_kind
                .min_by_key(|(known, _)| distance(*known, fault))
                .map(|(_, role)| *role),
            steps: baseline.steps_around(around),
            baseline,
            fault,
            faultless: faultless.clone(),
            is_cured: false,
            fixes: Vec::new(),
        };
        plan.add_fixes(self.lesson, whole, self.declared);
        plan
    }
}

impl SpotPlan {
    /// Chooses the fixes. If the `whole` run is harmed, they are applied to its setup. Otherwise they
    /// replace the cure in its setup.
    fn add_fixes(
        &mut self,
        lesson: Option<&FixableScript>,
        whole: &Timeline,
        declared: &dyn SpotFixes,
    ) {
        let is_harmed = is_harmed(whole) || self.faultless.is_some();
        let (setup, fault) = (self.baseline.run.setup(), self.fault);
        let weakness = Weakness::of(setup.entry).min_by_key(|known| distance(known.fault, fault));
        let lesson = lesson.filter(|lesson| !fixes::offered(lesson).is_empty());
        let bare = match lesson {
            _ if is_harmed => setup.clone(),
            Some(lesson) => fixes::without_those_of_lesson(lesson, setup),
            None => weakness.map_or(setup.clone(), |weakness| declared.undone(weakness, setup)),
        };
        let mut all =
            lesson.map(|lesson| fixes::of_lesson(lesson, &bare, fault)).unwrap_or_default();
        if lesson.is_none_or(|lesson| lesson.fix_it.is_none()) {
            let is_own = |mine: &MyFault| mine.fault.kind() == fault.kind();
            let mine = self.baseline.mine.as_ref().filter(|mine| is_harmed && is_own(mine));
            let harmed = mine.map(|_| whole).or(self.faultless.as_deref());
            let mut listed = harmed.map(|run| declared.of_harm(run)).unwrap_or_default();
            if listed.is_empty() {
                listed = declared.of_weakness(weakness, setup, &bare);
            }
            let listed = listed.iter().map(|fix| SpotFix::of(fix, &bare, fault));
            let mut listed =
                Vec::from_iter(listed.filter(|it| it.setup != bare || it.fault != fault));
            // The fix that the run has is always shown.
            if let Some(own) = listed.iter().rposition(|fix| fix.setup == *setup) {
                listed.swap(own, own.min(MOST_FIXES - 1));
            }
            all.extend(listed.into_iter().take(MOST_FIXES));
        }
        self.is_cured = bare != *setup;
        self.fixes = vec![SpotFix::untitled(bare, fault)];
        for fix in all {
            if self
                .fixes
                .iter()
                .all(|known| known.setup != fix.setup || distance(known.fault, fix.fault) > 0)
            {
                self.fixes.push(fix);
            }
        }
        if !self.is_cured {
            self.fixes.remove(0);
        }
    }

    /// Returns the setup to which the fixes are applied.
    pub fn unfixed(&self) -> &Setup {
        match self.fixes.first() {
            Some(bare) if self.is_cured => &bare.setup,
            _ => self.baseline.run.setup(),
        }
    }

    /// Returns the run that is harmed without any fault, unless the map shows that harm as a race of two requests, or
    /// shows another harm that the user's own fault does. That run is then the map's finding, and the fixes are judged
    /// by it.
    pub fn unmapped_harm(&self) -> Option<&Timeline> {
        let is_race = self.fault == SpotFault::SecondRequest
            && self.baseline.lacks == Reduction::LaterRequests
            && !self.baseline.is_harmed();
        let mine =
            self.baseline.mine.as_ref().filter(|mine| mine.fault.kind() == self.fault.kind());
        let faultless = self.faultless.as_deref()?;
        (!is_race && mine.is_none_or(|mine| !has_own_harm(&mine.run, faultless)))
            .then_some(faultless)
    }

    /// Returns the spot of the user's own fault, if the map is for that kind of fault and includes its step.
    pub fn my_spot(&self) -> Option<Spot> {
        let mine = self.baseline.mine.as_ref()?;
        (mine.fault.kind() == self.fault.kind() && self.steps.contains(&mine.spot.after.max(1)))
            .then_some(mine.spot)
    }

    /// Lists the plan's fault, the user's own fault, and the faults of the protocol's known weaknesses.
    fn known(&self) -> impl Iterator<Item = SpotFault> {
        let own = self.baseline.mine.iter().map(|mine| mine.fault);
        [self.fault]
            .into_iter()
            .chain(own)
            .chain(Weakness::of(self.baseline.run.setup().entry).map(|known| known.fault))
    }

    /// Lists one fault of each kind, with a duration that is relevant to the protocol.
    pub fn faults(&self) -> [SpotFault; 8] {
        let usual =
            Weakness::of(self.baseline.run.setup().entry).find_map(|known| known.fault.length());
        SpotFault::all(usual.unwrap_or(SpotFault::USUAL_LENGTH))
            .map(|fault| self.known().find(|known| distance(*known, fault) == 0).unwrap_or(fault))
    }

    /// Lists the faults to choose from: one of each usual kind, temporary or permanent, and the run's own.
    pub fn kinds(&self) -> Vec<SpotFault> {
        let run = &self.baseline.run;
        let kept =
            if self.baseline.lacks == Reduction::Nothing { RunFault::all(run).pop() } else { None };
        let kept = kept.map(|fault| fault.kind(run));
        let mut kinds: Vec<SpotFault> = Vec::new();
        for fault in self.faults().into_iter().chain(kept).chain(self.known()) {
            if kinds.iter().all(|listed| listed.kind() != fault.kind()) {
                kinds.push(
                    kept.into_iter()
                        .chain(self.known())
                        .find(|known| known.kind() == fault.kind())
                        .unwrap_or(fault),
                );
            }
        }
        kinds
    }

    /// Returns whether the map covers all steps of its run.
    pub fn is_whole(&self) -> bool {
        self.steps == (1..=self.baseline.run.len())
    }
}

/// Returns 0 if two faults differ at most in duration, 1 if they are of one kind but only one is permanent, and 2 if
/// their kinds differ.
fn distance(one: SpotFault, other: SpotFault) -> u8 {
    if one.kind() == other.kind() {
        (one.length().is_some() != other.length().is_some()).into()
    } else {
        2
    }
}

/// Tells whether a setup has the protocol of a lesson, or of one of its fixes.
fn tells_of(lesson: &FixableScript, setup: &Setup) -> bool {
    let own = &lesson.script.setup;
    let fixed = fixes::offered(lesson).into_iter().map(|fix| fix.setup(own).entry);
    fixed.chain([own.entry]).any(|entry| std::ptr::eq(entry, setup.entry))
}

/// Finds the lesson's last fault that can be tried on any run, and the role of the node that it hits.
fn taught(lesson: &FixableScript) -> Option<(SpotFault, Machine)> {
    let run = lesson.script.play().timeline;
    let faults = RunFault::all(&run).into_iter();
    faults
        .map(|fault| (fault.kind(&run), run.world().machines()[fault.victim.index()]))
        .rfind(|(kind, _)| *kind != SpotFault::Mine)
}
