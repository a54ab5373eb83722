//! Decides what a weak-spot map tries: the fault, the steps, and the fixes that are shown below the map.

use std::ops::RangeInclusive;

use super::{Baseline, Reduction, SpotFault};
use crate::catalog::{self, Setup};
use crate::engine::script::FixableScript;
use crate::engine::{Instruction, Rule, Timeline};
use crate::kernel::{Action, Span};
use crate::protocols::card::Machine;
use crate::protocols::settings::Value;
use crate::protocols::weakness::{Remedy, Weakness};
use crate::text::{Lang, Said, Text};

const MOST_FIXES: usize = 4;

/// All inputs that are needed to compute a weak-spot map.
#[derive(Clone)]
pub struct SpotPlan {
    pub baseline: Baseline,
    pub fault: SpotFault,
    pub steps: RangeInclusive<usize>,
    /// The role that this kind of fault is known to hurt.
    pub role: Option<Machine>,
    /// Whether the run's setup already has a cure. The first entry of `fixes` is then the setup without the cure, and
    /// the other fixes are applied to that setup.
    pub is_cured: bool,
    pub fixes: Vec<SpotFix>,
}

/// An alternative setup that is tested with the same fault.
#[derive(Clone)]
pub struct SpotFix {
    pub setup: Setup,
    /// The plan's fault. If the fix restarts crashed nodes, a permanent crash becomes a temporary one.
    pub fault: SpotFault,
    /// The fix's title. If it is empty, the fix is labelled with what it changes.
    pub title: Said,
    pub caveat: Option<Text>,
}

impl SpotPlan {
    /// Plans the map around the run's current step. If `fault` is `None`, uses the lesson's fault, or else the
    /// protocol's classic one.
    pub fn of(
        run: &Timeline,
        fault: Option<SpotFault>,
        lesson: Option<&FixableScript>,
    ) -> SpotPlan {
        let lesson = lesson.filter(|lesson| tells_of(lesson, run.setup()));
        let weaknesses = || Weakness::of(run.setup().entry);
        let known = lesson
            .and_then(taught)
            .into_iter()
            .chain(weaknesses().map(|known| (known.fault, known.role)));
        let known: Vec<_> = known.collect();
        let classic =
            known.first().map_or(SpotFault::Pause(SpotFault::USUAL_LENGTH), |(fault, _)| *fault);
        let baseline = Baseline::for_fault(run, fault.unwrap_or(classic));
        let fault = fault.unwrap_or(match baseline.lacks {
            Reduction::LaterRequests => SpotFault::SecondRequest,
            _ => classic,
        });
        let setup = baseline.run.setup();
        let weakness = weaknesses().min_by_key(|known| distance(known.fault, fault));
        let (bare, mut fixes) = lesson
            .and_then(|lesson| fixes_of_lesson(lesson, setup, fault))
            .unwrap_or_else(|| fixes_of_protocol(weakness, setup, fault));
        fixes.retain(|fix| fix.fault != fault || fix.setup != *setup && fix.setup != bare);
        let is_cured = bare != *setup;
        fixes.splice(
            ..0,
            is_cured.then(|| SpotFix { setup: bare, fault, title: Said::default(), caveat: None }),
        );
        fixes.truncate(MOST_FIXES);
        // Only heartbeats follow the last notable step.
        let last_news = baseline.run.index().news().last().map_or(0, |(step, _)| *step as usize);
        let of_its_kind = known.iter().filter(|(known, _)| known.kind() == fault.kind());
        SpotPlan {
            role: of_its_kind
                .min_by_key(|(known, _)| distance(*known, fault))
                .map(|(_, role)| *role),
            steps: baseline.steps_around(baseline.step_at(run.now()).min(last_news)),
            baseline,
            fault,
            is_cured,
            fixes,
        }
    }

    /// Lists one fault of each kind, with a duration that is relevant to the protocol.
    pub fn faults(&self) -> [SpotFault; 6] {
        let known = || Weakness::of(self.baseline.run.setup().entry).map(|known| known.fault);
        let usual = known().find_map(SpotFault::length).unwrap_or(SpotFault::USUAL_LENGTH);
        SpotFault::all(usual).map(|fault| {
            [self.fault]
                .into_iter()
                .chain(known())
                .find(|known| distance(*known, fault) == 0)
                .unwrap_or(fault)
        })
    }

    /// Lists the [faults](SpotPlan::faults) with only one crash, temporary or permanent: the one that the protocol is
    /// known to be weak against.
    pub fn kinds(&self) -> Vec<SpotFault> {
        let mut known = Weakness::of(self.baseline.run.setup().entry).map(|known| known.fault);
        let is_for_good = known.find(|fault| distance(*fault, SpotFault::CrashForGood) < 2)
            == Some(SpotFault::CrashForGood);
        let is_other_crash =
            |fault: &SpotFault| distance(*fault, SpotFault::CrashForGood) == u8::from(is_for_good);
        self.faults().into_iter().filter(|fault| !is_other_crash(fault)).collect()
    }

    /// Returns whether the map covers all steps of its run.
    pub fn is_whole(&self) -> bool {
        self.steps == (1..=self.baseline.run.len())
    }
}

/// Returns 0 if two faults differ at most in duration, 1 for a temporary and a permanent crash, and 2 otherwise.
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
    let fixed =
        lesson.fix_it.iter().flat_map(|fix_it| &fix_it.fixes).map(|fix| fix.setup(own).entry);
    fixed.chain([own.entry]).any(|entry| std::ptr::eq(entry, setup.entry))
}

/// Finds the lesson's last fault that a map can show, and the role of the node that it hits.
fn taught(lesson: &FixableScript) -> Option<(SpotFault, Machine)> {
    let (fault, node) =
        lesson.script.rules.iter().rev().find_map(|Rule { instruction, lasts, .. }| {
            let Instruction::Do(action) = *instruction else { return None };
            let length = lasts.unwrap_or(SpotFault::USUAL_LENGTH);
            Some(match action {
                Action::Pause(node) => (SpotFault::Pause(length), node),
                Action::Crash { node, .. } | Action::CrashSending { node, .. } => {
                    (lasts.map_or(SpotFault::CrashForGood, SpotFault::Crash), node)
                }
                Action::Drop(at) => (SpotFault::LostMessage, at.from),
                Action::Delay(at, by) if by > Span::ZERO => (SpotFault::SlowWire(by), at.from),
                Action::Cut(from, _) if length > Span::ZERO => (SpotFault::SlowWire(length), from),
                _ => return None,
            })
        })?;
    Some((fault, *lesson.script.setup.open().machines().get(node.index())?))
}

/// Returns `setup` with the lesson's fixes undone, and that setup with each fix applied in turn.
fn fixes_of_lesson(
    lesson: &FixableScript,
    setup: &Setup,
    fault: SpotFault,
) -> Option<(Setup, Vec<SpotFix>)> {
    let (fixes, own) = (&lesson.fix_it.as_ref()?.fixes, &lesson.script.setup);
    let mut bare = setup.clone();
    for fixed in fixes.iter().filter(|fix| fix.setup(setup) == *setup).map(|fix| fix.setup(own)) {
        bare = bare.under(own.entry);
        for setting in own
            .settings
            .iter()
            .filter(|setting| fixed.settings.get(setting.name) != Some(setting.value))
        {
            // This cannot fail: the value comes from the same protocol.
            let _ = bare.settings.set(setting.name, &setting.value.to_string());
        }
    }
    let fixes = fixes.iter().map(|fix| SpotFix {
        setup: fix.setup(&bare),
        fault: match (fault, fix.restart()) {
            (SpotFault::CrashForGood, Some(after)) => SpotFault::Crash(after),
            _ => fault,
        },
        title: fix.title.clone(),
        caveat: None,
    });
    Some((bare.clone(), fixes.collect()))
}

/// Returns `setup` with the remedies for `weakness` undone, and that setup with each remedy applied in turn. The list
/// begins with fixes for any other mistakes in `setup`.
fn fixes_of_protocol(
    weakness: Option<&Weakness>,
    setup: &Setup,
    fault: SpotFault,
) -> (Setup, Vec<SpotFix>) {
    let known = weakness.map_or(&[][..], |weakness| weakness.remedies);
    let is_on = |remedy: &&Remedy| changed(setup, remedy, remedy.with) == *setup;
    let bare = known
        .iter()
        .filter(is_on)
        .fold(setup.clone(), |bare, remedy| changed(&bare, remedy, remedy.without));
    let others = setup.entry.knobs.switches.iter().filter_map(|switch| {
        let Some(Value::Choice(value)) = setup.settings.get(switch.name) else { return None };
        let is_known = known.iter().any(|remedy| remedy.setting == Some(switch.name));
        (value.is_mistake && !is_known)
            .then(|| (setup, Remedy::set(switch, value.name, switch.values[0].name)))
    });
    let said =
        |text: Text| Said { own: text.en.into(), translated: vec![(Lang::Zh, text.zh.into())] };
    let fixes =
        others.chain(known.iter().map(|remedy| (&bare, *remedy))).map(|(setup, remedy)| SpotFix {
            setup: changed(setup, &remedy, remedy.with),
            fault,
            title: remedy.title.map(said).unwrap_or_default(),
            caveat: remedy.caveat,
        });
    (bare.clone(), fixes.collect())
}

/// Returns `setup` with the remedy's setting changed to `value`. If the remedy has no setting, `value` names the
/// protocol to switch to.
fn changed(setup: &Setup, remedy: &Remedy, value: &str) -> Setup {
    let mut setup = setup.clone();
    match remedy.setting {
        // Ignore the error: not every protocol that shares this remedy has the setting.
        Some(name) => drop(setup.settings.set(name, value)),
        None => {
            setup = setup.under(catalog::find(setup.entry.arena.id, value).unwrap_or(setup.entry))
        }
    }
    setup
}
