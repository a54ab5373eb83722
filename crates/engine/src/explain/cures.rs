//! Finds the cure that kept a run's faults from doing harm, by playing them again with each mistake.

use faultline_arenas::ledger::Law;
use faultline_arenas::queue::event::RECOGNISES;
use faultline_arenas::settings::Setting;
use faultline_arenas::simulation::Event;
use faultline_kernel::Action;

use super::reduce::reduce;
use crate::catalog::Setup;
use crate::replay::interference::{self, Interference, Timing};
use crate::replay::played_within;
use crate::run::is_precursor;
use crate::run::slow::Slow;
use crate::{Instruction, Timeline};

/// The number of steps after its last fault within which a run must break a law to count as harmed.
const MOST_STEPS: usize = 600;

/// Settings with which a run's faults break a law.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Harm {
    /// The wrong settings: usually one, but several if each of their cures is enough.
    pub mistakes: Vec<Setting>,
    pub law: Law,
}

impl Harm {
    /// Returns a sort key that puts safety violations first, then fewer mistakes, then the more serious law.
    pub fn rank(&self, setup: &Setup) -> impl Ord + use<> {
        let seriousness = setup.entry.arena.laws.iter().position(|law| *law == self.law);
        (self.law.is_of_the_end, self.mistakes.len(), seriousness)
    }
}

/// Lists the mistakes that `setup` avoids. Each is listed alone, and then paired with the mistake whose cure hides
/// others, such as `fencing off`.
pub fn avoided_mistakes(setup: &Setup) -> Vec<Vec<Setting>> {
    let switches = setup.entry.knobs.switches.iter();
    let mistakes = |switch: &'static faultline_arenas::settings::Switch| {
        let all: Vec<_> =
            switch.values.iter().filter(|it| it.is_mistake).map(|it| switch.at(it)).collect();
        let is_made = all.iter().any(|it| setup.settings.get(it.name) == Some(it.value));
        if is_made { Vec::new() } else { all }
    };
    let single: Vec<Setting> = switches.flat_map(mistakes).collect();
    let hiding = single.iter().filter(|it| Some(it.name) == setup.entry.arena.trials.hides);
    let pairs = hiding.flat_map(|one| {
        single.iter().filter(|other| other.name != one.name).map(|other| vec![*one, *other])
    });
    single.iter().map(|it| vec![*it]).chain(pairs).collect()
}

/// Finds safeguards that prevented harm only together: switches all `off`, and then each back on that is not needed.
pub fn harm_prevented_together(run: &Timeline, mut off: Vec<Setting>) -> Option<Harm> {
    let setup = run.setup();
    off.dedup_by_key(|setting| setting.name);
    let mut calm = interference::list(run, run.len());
    calm.retain(Interference::is_routine);
    // A mistake that needs no fault would hide those that do.
    off.retain(|setting| broken(run, &calm, &with_settings(setup, &[*setting])).is_empty());
    let harm = |off: &[Setting]| {
        harm_under(run, setup, off.to_vec()).filter(|harm| !is_precursor(harm.law))
    };
    harm(&off)?;
    harm(&reduce(off, |kept| harm(kept).is_some())).filter(|harm| harm.mistakes.len() > 1)
}

/// Replays `list`, which comes from `run`, under `setup`. Lists the laws that break, the most serious first.
fn broken(run: &Timeline, list: &[Interference], setup: &Setup) -> Vec<Law> {
    let (replayed, _) = played_within(run, list, setup.clone(), MOST_STEPS);
    replayed.broken().into_iter().map(|(law, _)| law).collect()
}

pub fn with_settings(setup: &Setup, settings: &[Setting]) -> Setup {
    let mut setup = setup.clone();
    for setting in settings {
        // This cannot fail: the values come from the protocol's own switches.
        let _ = setup.settings.set(setting.name, &setting.value.to_string());
    }
    setup
}

/// Plays a copy of `run` to its end and returns it. Returns `None` if it breaks a law, or leaves a machine paused.
pub fn unharmed_end(run: &Timeline) -> Option<Timeline> {
    let mut run = run.clone();
    (run.play_out_within(MOST_STEPS).is_none() && run.left_paused().is_empty()).then_some(run)
}

/// Finds the last event in which a node recognised a duplicate request and did not execute it again.
pub fn recognised_repeat(run: &Timeline) -> Option<Event> {
    run.index()
        .events()
        .iter()
        .rfind(|(_, event)| *event.verb == RECOGNISES)
        .map(|(_, event)| event.clone())
}

/// A run's faults with one delay replaced by a slow wire, and the law that they then break.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Slowed {
    pub wire: Slow,
    pub list: Vec<Interference>,
    pub law: Law,
}

/// Replaces the run's last message delay with a slow wire, and returns the result if that does damage. A retry
/// overtakes a single late message, but on a slow wire the retry is late too.
pub fn harm_of_slow_wire(run: &Timeline) -> Option<Slowed> {
    let mut list = interference::list(run, run.len());
    let (delay, wire) = list.iter_mut().rev().find_map(|made| match made.action()? {
        Action::Delay(at, by) if !at.is_every() => {
            Some((made, Slow { from: at.from, to: at.to, by }))
        }
        _ => None,
    })?;
    delay.instructions = vec![Instruction::Do(wire.action())];
    let (mut slowed, _) = interference::play(run, &list, run.setup().clone(), Timing::ByCue);
    slowed.play_out_within(MOST_STEPS);
    let (law, _) = slowed.first_damage(slowed.len()).filter(|(law, _)| !law.is_of_the_end)?;
    Some(Slowed { wire, list, law })
}

/// Replays the run's faults under `setup` with `mistakes` applied, and returns the harm.
/// A law counts only if breaking it needs both the faults and the mistakes.
pub fn harm_under(run: &Timeline, setup: &Setup, mistakes: Vec<Setting>) -> Option<Harm> {
    let mistaken = with_settings(setup, &mistakes);
    let mut list = interference::list(run, run.len());
    let law = *broken(run, &list, &mistaken).first()?;
    if broken(run, &list, setup).contains(&law) {
        return None;
    }
    list.retain(Interference::is_routine);
    (!broken(run, &list, &mistaken).contains(&law)).then_some(Harm { mistakes, law })
}
