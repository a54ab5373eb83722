//! The attack that a mistake declares, and the setups in which its fixes are searched.
//!
//! A fix has one verdict, so nothing here reads the user's run. The attack has its own times and counts, because the
//! user's might hide the mistake. The wider searches have the user's design, and then their whole setup.

use faultline_arenas::descriptor::Workload;
use faultline_arenas::ledger::Law;
use faultline_arenas::settings::{Setting, Value};
use faultline_kernel::Span;

use crate::Script;
use crate::catalog::Setup;
use crate::explain::cures::with_settings;
use crate::script::FixIt;

/// The workload, start, faults and victims that show a mistake. A fix that does not survive them is refuted.
#[derive(Clone, Debug)]
pub enum MistakeAttack {
    /// The run and the Fix it of the lesson that teaches the mistake.
    Lesson(Box<(Script, FixIt)>),
    Workload(&'static Workload),
}

/// A setup with the mistake that a fix is to mend.
#[derive(Clone, Debug)]
pub struct FlawedSetup {
    pub setup: Setup,
    /// The setting that makes the mistake, or `None` for a limit of the design.
    pub mistake: Option<Setting>,
}

impl MistakeAttack {
    /// Returns the law that a fix must keep.
    pub fn goal(&self) -> Law {
        match self {
            MistakeAttack::Lesson(lesson) => lesson.1.goal.law,
            MistakeAttack::Workload(workload) => workload.law,
        }
    }
}

impl FlawedSetup {
    /// Returns the setup that the attack starts from. A switch that the attack sets stays, or it might no longer show
    /// the mistake.
    pub(super) fn attacked(&self, attack: &MistakeAttack) -> Setup {
        let mut own = Setup::of(self.setup.entry);
        match attack {
            MistakeAttack::Lesson(lesson) => own = lesson.0.setup.under(own.entry),
            MistakeAttack::Workload(workload) => {
                for (name, value) in workload.settings.iter().filter_map(|it| it.split_once(' ')) {
                    // An attack of several protocols may name a setting that this one lacks.
                    let _ = own.settings.set(name, value);
                }
            }
        }
        let needed = own.settings.changed();
        let mut switches = self.switches(false);
        switches.retain(|it| needed.iter().all(|needed| needed.name != it.name));
        switches.extend(self.mistake);
        with_settings(&own, &switches)
    }

    /// Returns the user's design without its other marked mistakes, under the default workload. The design is the
    /// switches, and each time that turns something on or off, such as a deadline.
    pub(super) fn design(&self) -> Setup {
        let usual = Setup::of(self.setup.entry);
        let is_off = |value| value == Value::Time(Span::ZERO);
        let mut design = self.setup.settings.changed();
        design.retain(|own| is_off(own.value) || usual.settings.get(own.name).is_some_and(is_off));
        design.extend(self.switches(false).into_iter().chain(self.mistake));
        with_settings(&usual, &design)
    }

    /// Lists the switches that the user has changed, either to a marked mistake or to another value.
    fn switches(&self, is_mistake: bool) -> Vec<Setting> {
        let mut changed = self.setup.settings.changed();
        changed.retain(
            |it| matches!(it.value, Value::Choice(choice) if choice.is_mistake == is_mistake),
        );
        changed
    }
}
