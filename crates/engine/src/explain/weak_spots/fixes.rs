//! Chooses the fixes that are shown below a weak-spot map. All of them are applied to the same setup.

use std::rc::Rc;

use faultline_arenas::weakness::Weakness;
use faultline_kernel::text::Said;

use super::SpotFault;
use crate::catalog::Setup;
use crate::script::{Fix, FixIt, FixableScript};
use crate::{Script, Timeline};

/// The source of the fixes outside a lesson: the declared mistakes, which the engine does not know.
pub trait SpotFixes {
    /// Returns `setup` without the fixes that it has against `weakness`.
    fn undone(&self, weakness: &Weakness, setup: &Setup) -> Setup;
    /// Lists the fixes of the mistake that has harmed `run`, if that is known.
    fn of_harm(&self, run: &Timeline) -> Vec<Fix>;
    /// Lists the fixes for a weakness of the `shown` setup, and then for other mistakes, as they apply to `bare`.
    fn of_weakness(&self, weakness: Option<&Weakness>, shown: &Setup, bare: &Setup) -> Vec<Fix>;
}

/// An alternative setup that is tested with the same fault.
#[derive(Clone)]
pub struct SpotFix {
    pub setup: Setup,
    /// The plan's fault. If the fix restarts crashed nodes, a permanent crash becomes a temporary one.
    pub fault: SpotFault,
    /// The fix's title. If it is empty, the fix is labelled with what it changes.
    pub title: Said,
    /// The fix as a lesson's Fix it offers it, with the lesson's run and that exercise.
    pub of_lesson: Option<Rc<(Fix, Script, FixIt)>>,
}

impl SpotFix {
    pub(super) fn untitled(setup: Setup, fault: SpotFault) -> SpotFix {
        SpotFix { setup, fault, title: Said::default(), of_lesson: None }
    }

    pub(super) fn of(fix: &Fix, bare: &Setup, fault: SpotFault) -> SpotFix {
        let fault = match (fault, fix.restart()) {
            (SpotFault::CrashForGood, Some(after)) => SpotFault::Crash(after),
            _ => fault,
        };
        SpotFix { title: fix.title.clone(), ..SpotFix::untitled(fix.setup(bare), fault) }
    }
}

/// Lists the fixes of a lesson's Fix it, and then its cure.
pub(super) fn offered(lesson: &FixableScript) -> Vec<Fix> {
    let cure = lesson
        .script
        .task
        .cure
        .iter()
        .map(|cure| Fix { changes: cure.changes.clone(), ..Fix::default() });
    lesson.fix_it.iter().flat_map(|fix_it| fix_it.fixes.clone()).chain(cure).collect()
}

/// Returns `setup` with the lesson's fixes undone.
pub(super) fn without_those_of_lesson(lesson: &FixableScript, setup: &Setup) -> Setup {
    let own = &lesson.script.setup;
    let mut bare = setup.clone();
    for fixed in
        offered(lesson).iter().filter(|fix| fix.setup(setup) == *setup).map(|fix| fix.setup(own))
    {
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
    bare
}

/// Applies each of the lesson's fixes to `bare`.
pub(super) fn of_lesson(lesson: &FixableScript, bare: &Setup, fault: SpotFault) -> Vec<SpotFix> {
    let with_lesson = |fix: Fix| {
        let judged = |fix_it| Rc::new((fix.clone(), lesson.script.clone(), fix_it));
        SpotFix { of_lesson: lesson.fix_it.clone().map(judged), ..SpotFix::of(&fix, bare, fault) }
    };
    offered(lesson).into_iter().map(with_lesson).collect()
}
