//! One mistake of a first draft: whether a setup still has it, and the fault that exposes it.

use faultline_engine::catalog::Setup;
use faultline_engine::explain::weak_spots::{Baseline, Reduction, Spot, SpotFault};
use faultline_engine::own_code::grid::all_at_once;
use faultline_engine::script::Fix;
use faultline_engine::{Instruction, Script, Timeline};
use faultline_kernel::text::Said;
use faultline_kernel::{Action, Span};
use serde::{Deserialize, Serialize};

use super::is_marked;
use crate::listings::condition_holds;
use crate::mistakes::{self, DeclaredMistake, diagnose_verdict};

/// The number of a run's first steps at which a hint's fault is tried.
const MOST_TRIED: usize = 150;
/// The most steps of a run that a hint shows.
const LONGEST_RUN: usize = 250;
/// The factor by which a hint's fault is lengthened, to outlast a time-out that a wrong fix has raised.
const LONGER: u64 = 4;

/// A mistake that a draft has on purpose.
pub struct DraftMistake {
    pub declared: &'static DeclaredMistake,
    /// The switch that makes the mistake, if one does.
    pub(super) switch: Option<&'static str>,
    /// A sentence that says where to look.
    pub hint: Said,
    /// The fault that exposes the mistake, and the machines that it hits or whose message it hits.
    pub(super) fault: Option<(SpotFault, Vec<&'static str>)>,
    /// The conditions on other settings, each of which hides the mistake.
    pub(super) covers: Vec<&'static str>,
    /// The conditions on other settings, each of which makes a correction of the switch useless.
    pub(super) spoilers: Vec<&'static str>,
}

/// A change of a setup, in a form that can be stored: `protocol=redlock masters=3`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct SetupChange(String);

/// Plays a fault to the run's end, unless that takes so long that the page would leave its diagnosis to a worker.
pub(super) fn short_run(baseline: &Baseline, fault: SpotFault, spot: Spot) -> Option<Timeline> {
    let (mut run, mut rest) = baseline.strike(fault, spot)?;
    let steps = LONGEST_RUN.saturating_sub(run.len());
    rest.go_on(&mut run, steps).then_some(run)
}

impl SetupChange {
    /// Returns the change that `fix` has made, given the setup that it led to.
    pub fn of_fix(fix: &Fix, from: &Setup, to: &Setup) -> SetupChange {
        let protocol = (from.entry.id != to.entry.id).then(|| format!("protocol={}", to.entry.id));
        let set = |name: String| Some(format!("{name}={}", to.settings.get(&name)?));
        let terms = protocol.into_iter().chain(fix.settings().into_iter().filter_map(set));
        SetupChange(Vec::from_iter(terms).join(" "))
    }

    /// Tells whether the fix only restarts a machine.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Tells whether `setup` has the change. Every setup has that of a fix which only restarts a machine.
    pub fn is_in(&self, setup: &Setup) -> bool {
        self.0.is_empty() || condition_holds(&self.0, setup) == Some(true)
    }

    pub fn applied_to(&self, setup: &Setup) -> Option<Setup> {
        mistakes::changed(setup, &self.0)
    }
}

impl DraftMistake {
    pub(super) fn of_suggestion(script: &Script) -> Option<DraftMistake> {
        // A story leaves out the requests of SQL, which are all made at once.
        let mut rules = script.rules.clone();
        if !rules.iter().any(|rule| matches!(rule.instruction, Instruction::Do(Action::Command(_))))
        {
            rules.splice(0..0, all_at_once(script.setup.clone()).rules().iter().cloned());
        }
        let mut run = Timeline::new(script.setup.clone(), rules);
        run.play_out();
        let declared = diagnose_verdict(&run).first()?.mistake;
        Some(DraftMistake {
            declared,
            switch: declared.setting(&script.setup).map(|setting| setting.name),
            hint: script.task.text.first()?.clone(),
            fault: None,
            covers: Vec::new(),
            spoilers: Vec::new(),
        })
    }

    /// Returns the name under which progress is stored.
    pub fn key(&self) -> &'static str {
        self.switch.unwrap_or("limit")
    }

    /// Returns the change of the mistake's own switch that `setup` has, unless that only makes another marked mistake,
    /// or another setting spoils it.
    pub fn correction(&self, setup: &Setup) -> Option<SetupChange> {
        let (switch, declared) = (self.switch?, self.declared);
        let value = setup.settings.get(switch)?;
        (declared.is_about(setup)
            && !declared.is_in(setup)
            && !is_marked(value)
            && !self.is_spoiled_in(setup))
        .then(|| SetupChange(format!("{switch}={value}")))
    }

    /// Tells whether `setup` has a setting under which no fix of the mistake counts.
    pub fn is_spoiled_in(&self, setup: &Setup) -> bool {
        self.spoilers.iter().any(|spoiler| condition_holds(spoiler, setup) == Some(true))
    }

    /// Tells whether another setting hides the mistake.
    pub fn is_covered_in(&self, setup: &Setup) -> bool {
        self.covers.iter().any(|cover| condition_holds(cover, setup) == Some(true))
    }

    /// Puts the hint's fault into `faultless` at the first moment at which Why? then names this mistake. Returns the
    /// finished run, and the step before the fault.
    #[inline(never)]
    pub fn exposed_in(&self, faultless: &Timeline) -> Option<(Timeline, usize)> {
        let fault = self.fault.as_ref()?.0;
        let longer = fault
            .length()
            .and_then(|length| fault.lasting(Some(Span::us(length.as_us() * LONGER))));
        [fault].into_iter().chain(longer).find_map(|fault| self.exposed_by(fault, faultless))
    }

    pub(super) fn exposed_by(
        &self,
        fault: SpotFault,
        faultless: &Timeline,
    ) -> Option<(Timeline, usize)> {
        let (victims, names) = (&self.fault.as_ref()?.1, faultless.world().names());
        let mut whole = faultless.clone();
        whole.seek(whole.len());
        whole.play_out();
        let steps = 1..=whole.len().min(MOST_TRIED);
        let baseline = Baseline::new(whole, Reduction::Nothing);
        let mut spots = baseline.spots(fault, steps);
        spots.retain(|spot| victims.contains(&names[usize::from(spot.node)].as_str()));
        spots.into_iter().find_map(|spot| {
            let run = short_run(&baseline, fault, spot)?;
            // Playback stops at the damage, so that is where the user asks Why?.
            let mut shown = run.clone();
            shown.seek(run.first_damage(run.len()).map_or(run.len(), |(_, step)| step));
            let names_it = |run: &Timeline| {
                diagnose_verdict(run)
                    .first()
                    .is_some_and(|guilty| self.is(guilty.mistake, run.setup()))
            };
            (names_it(&run) && names_it(&shown)).then(|| (run.clone(), spot.after))
        })
    }

    /// Tells whether `guilty` is this mistake, or the one that a wrong value of the same switch makes in `setup`.
    pub fn is(&self, guilty: &DeclaredMistake, setup: &Setup) -> bool {
        let made = guilty.setting(setup).filter(|setting| is_marked(setting.value));
        guilty.id == self.declared.id
            || made.is_some_and(|setting| Some(setting.name) == self.switch)
    }
}
