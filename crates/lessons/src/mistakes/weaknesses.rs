//! The mistakes behind a protocol's weaknesses: the fixes below a map of weak spots, and the safeguards that a setup has.

use faultline_arenas::settings::{Setting, Value};
use faultline_arenas::weakness::Weakness;
use faultline_engine::catalog::{self, Setup};
use faultline_engine::explain::cures::{Harm, avoided_mistakes, harm_under, with_settings};
use faultline_engine::explain::weak_spots::{SpotFault, SpotFixes, SpotPlan, SpotPlanner};
use faultline_engine::run::is_precursor;
use faultline_engine::script::{Fix, FixableScript};
use faultline_engine::{RunFault, Timeline};

use super::fix_line::{FixLine, FixTerm};
use super::{DeclaredMistake, diagnose_verdict};

/// The most steps of a run that is diagnosed for its map, as the page does that between two frames.
const MOST_DIAGNOSED: usize = 250;

/// Plans a map of weak spots with the declared fixes. See [`SpotPlanner::plan`].
#[inline(never)]
pub fn spot_plan(
    run: &Timeline,
    fault: Option<SpotFault>,
    lesson: Option<&FixableScript>,
) -> SpotPlan {
    spot_planner(run, lesson).plan(fault)
}

/// Prepares to plan several maps of one run, with the declared fixes.
pub fn spot_planner<'a>(run: &Timeline, lesson: Option<&'a FixableScript>) -> SpotPlanner<'a> {
    SpotPlanner::new(run, lesson, &DeclaredFixes)
}

struct DeclaredFixes;

impl SpotFixes for DeclaredFixes {
    fn undone(&self, weakness: &Weakness, setup: &Setup) -> Setup {
        let Some(other) = behind(weakness, setup).into_iter().find(|it| !it.is_about(setup)) else {
            return with_settings(setup, &safeguards_against(weakness, setup));
        };
        let id = other.protocols.split(' ').next().unwrap_or_default();
        match catalog::find(setup.entry.arena.id, id) {
            Some(entry) if marked_mistakes(setup).is_empty() => setup.under(entry),
            _ => setup.clone(),
        }
    }

    fn of_harm(&self, run: &Timeline) -> Vec<Fix> {
        let guilty = (run.len() <= MOST_DIAGNOSED).then(|| diagnose_verdict(run));
        let guilty = guilty.into_iter().flatten();
        guilty.flat_map(|guilty| guilty.mistake.fixes_in(run.setup())).collect()
    }

    fn of_weakness(&self, weakness: Option<&Weakness>, shown: &Setup, bare: &Setup) -> Vec<Fix> {
        let own = weakness.map(|weakness| behind(weakness, shown)).unwrap_or_default();
        let is_of_a_weakness = |mistake: &DeclaredMistake| {
            Weakness::of(shown.entry).any(|weakness| weakness.mistake == mistake.name().en)
        };
        let others = marked_mistakes(bare).into_iter().filter(|other| !is_of_a_weakness(other));
        let mut fixes = Vec::from_iter(others.flat_map(|it| it.fixes_in(bare).into_iter().next()));
        // A mistake without a switch may be that of the protocol which this one replaces.
        let made = own.iter().filter(|own| own.is_in(bare) || !own.has_switch());
        fixes.splice(0..0, made.flat_map(|mistake| mistake.fixes_in(bare)));
        fixes
    }
}

/// Finds the protocol's mistakes that a weakness names, or else another protocol's mistake that this protocol fixes.
pub fn behind(weakness: &Weakness, setup: &Setup) -> Vec<&'static DeclaredMistake> {
    let is_named = |mistake: &&DeclaredMistake| {
        mistake.arena == setup.entry.arena.id && mistake.name().en == weakness.mistake
    };
    let (own, others): (Vec<_>, Vec<_>) =
        super::all().iter().filter(is_named).partition(|mistake| mistake.is_about(setup));
    let leads_here = |term| matches!(term, FixTerm::Protocol(id) if id == setup.entry.id);
    let replaced = others.into_iter().find(|other| other.terms().any(leads_here));
    if own.is_empty() { Vec::from_iter(replaced) } else { own }
}

impl DeclaredMistake {
    fn terms(&self) -> impl Iterator<Item = FixTerm<'static>> {
        self.fixes.iter().flat_map(FixLine::terms)
    }
}

fn has(setup: &Setup, name: &str, value: &str) -> bool {
    super::holds(&format!("{name}={value}"), setup)
}

fn marked_mistakes(setup: &Setup) -> Vec<&'static DeclaredMistake> {
    let is_marked = |made: Setting| matches!(made.value, Value::Choice(value) if value.is_mistake);
    super::of(setup).filter(|mistake| mistake.setting(setup).is_some_and(is_marked)).collect()
}

/// Lists the settings that take the fixes of a weakness out of `setup`, each with the value that it has without its fix.
pub fn safeguards_against(weakness: &Weakness, setup: &Setup) -> Vec<Setting> {
    let (mut bare, usual) = (setup.clone(), Setup::of(setup.entry).settings);
    for mistake in behind(weakness, setup).into_iter().filter(|mistake| mistake.is_about(setup)) {
        let mut undone = bare.clone();
        let own = mistake.made_by.split_once('=');
        for term in mistake.terms() {
            if let FixTerm::Set(name, value, None) = term
                && own.is_none_or(|(own, _)| own != name)
                && has(setup, name, value)
                && let Some(usual) = usual.get(name)
            {
                let _ = undone.settings.set(name, &usual.to_string());
            }
        }
        if let Some((switch, values)) = own.filter(|_| !mistake.is_in(&undone)) {
            let _ = undone.settings.set(switch, values.split(',').next().unwrap_or_default());
        }
        if mistake.is_in(&undone) {
            bare = undone;
        }
    }
    bare.settings.iter().filter(|off| setup.settings.get(off.name) != Some(off.value)).collect()
}

/// Lists the settings of which each switches one of the safeguards of `setup` off: the mistakes that it avoids, and
/// the absence of each fix that it has against a weakness.
pub fn safeguards_off(setup: &Setup) -> Vec<Setting> {
    let single = avoided_mistakes(setup).into_iter().filter(|mistakes| mistakes.len() == 1);
    let mut all: Vec<Setting> = single.flatten().collect();
    for off in Weakness::of(setup.entry).flat_map(|weakness| safeguards_against(weakness, setup)) {
        if matches!(off.value, Value::Choice(_)) && all.iter().all(|known| known.name != off.name) {
            all.push(off);
        }
    }
    all
}

/// Returns the harm that `run` would have suffered with `mistakes`.
/// Returns `None` if the broken law is only a precursor of damage, or if a mistake is unrelated to the run's faults.
pub fn harm_prevented(run: &Timeline, mistakes: Vec<Setting>) -> Option<Harm> {
    let faults = RunFault::all(run);
    let is_related = |mistake: &Setting| {
        faults.iter().any(|fault| may_guard(run.setup(), mistake.name, fault.kind(run)))
    };
    if !faults.is_empty() && !mistakes.iter().all(is_related) {
        return None;
    }
    harm_under(run, run.setup(), mistakes).filter(|harm| !is_precursor(harm.law))
}

/// Tells whether `setting` makes or fixes a mistake that this kind of fault exposes, or no switch makes such a mistake.
/// Pauses, delays, slow wires and cut-offs count as one kind.
fn may_guard(setup: &Setup, setting: &str, fault: SpotFault) -> bool {
    let kind = |fault: SpotFault| match fault {
        SpotFault::DelayedMessage(_) | SpotFault::SlowWire(_) | SpotFault::CutOff(_) => {
            SpotFault::PauseForGood.kind()
        }
        other => other.kind(),
    };
    let known = Weakness::of(setup.entry).filter(|weakness| kind(weakness.fault) == kind(fault));
    let exposed = Vec::from_iter(known.flat_map(|weakness| behind(weakness, setup)));
    let sets_it = |term| matches!(term, FixTerm::Set(name, value, _) if name == setting && has(setup, name, value));
    exposed.iter().all(|mistake| !mistake.has_switch())
        || exposed.iter().any(|mistake| {
            mistake.made_by.split('=').next() == Some(setting) || mistake.terms().any(sets_it)
        })
}
