//! The tasks of free play: a lesson's closing challenge or its faults, the protocol's own failures, and the arena's things to try.
//!
//! A task from a script begins as that script without its faults. The script's rules say when each fault is due. It is
//! then made by hand, so that the learner can move it.

use super::{Guide, stories, tries};
use crate::catalog::Setup;
use crate::engine::interference::{self, Interference, Source};
use crate::engine::script::Expectation;
use crate::engine::{By, Instruction, RunFault, Script, Timeline, Trigger};
use crate::kernel::Span;
use crate::ledger::{Law, Verdict};
use crate::lessons::Closing;
use crate::page::run::go_to;
use crate::protocols::playground::{Deed, Try};
use crate::words::text::Said;

/// The most things to try, and the most tasks after a lesson.
const OFFERED: usize = 3;
/// A moment that has not come after so many steps will not come.
const PATIENCE: usize = 150;

pub(crate) enum Task {
    /// A closing challenge. Any way to break its law solves it; the attack is one solution.
    Closing(Said, Law, Box<Par>, Attack),
    /// The faults of the lesson that free play was opened from.
    Lesson(Attack),
    /// A suggestion of the protocol's story, with its index among the suggestions.
    Story(usize, Said, Attack),
    Try(&'static Try),
}

/// The number of faults in a challenge's solution, and the setup under which they win.
pub(crate) struct Par {
    faults: usize,
    setup: Setup,
}

/// The faults of a script, which are made by hand.
pub(crate) struct Attack {
    /// The script's setup and requests, without its faults.
    pub(crate) opening: Timeline,
    pub(crate) faults: Vec<Interference>,
    /// Whether the script breaks a law. Some only show a cost, or a protocol that holds.
    pub(crate) does_damage: bool,
}

/// Lists the tasks for a run.
pub(crate) fn tasks(run: &Timeline, guide: &Guide) -> Vec<Task> {
    let Some(playground) = super::playground(run.setup().entry) else { return Vec::new() };
    // The run's own value is newer, if its protocol has the switch.
    let latest = |(name, value): &(String, String)| {
        (name.clone(), run.setup().settings.get(name).map_or(value.clone(), |now| now.to_string()))
    };
    let flipped: Vec<_> = guide.flipped.iter().map(latest).collect();
    if let Some(Closing { text, law, solution }) = guide.closing() {
        let attack = Attack::of(&solution, &flipped);
        let faults = attack.faults.iter().filter(|made| made.is_fault()).count();
        let par = Box::new(Par { faults, setup: solution.setup });
        return vec![Task::Closing(text, law, par, attack)];
    }
    let taught = guide.lesson().map(|lesson| Attack::of(&lesson.script, &flipped));
    let entry = guide.lesson().map_or(run.setup().entry, |lesson| lesson.script.setup.entry);
    // A story would replace somebody's own program.
    let has_program = run.setup().settings.program().is_some();
    let suggestions = if has_program { Vec::new() } else { stories::suggestions(entry).collect() };
    let own = suggestions.iter().enumerate().filter_map(|(nth, script)| {
        let attack = Attack::of(script, &flipped);
        let is_taught = taught.as_ref().is_some_and(|taught| taught.is_like(&attack));
        (!is_taught).then_some(Task::Story(nth, script.task.text.first()?.clone(), attack))
    });
    let own: Vec<_> = own.collect();
    let deed = taught.as_ref().and_then(Attack::deed);
    let opening = super::begun_again(run);
    let tries = playground.tries.iter().filter(|other| Some(other.deed) != deed).map(Task::Try);
    let tries = tries.filter(|task| task.moment(&opening).is_some()).take(OFFERED);
    match taught.map(Task::Lesson) {
        Some(taught) => [taught].into_iter().chain(own).chain(tries).take(OFFERED).collect(),
        None => own.into_iter().chain(tries).collect(),
    }
}

impl Task {
    /// Returns a name that stays the same while the list of tasks changes. Saved sessions store it.
    pub(crate) fn id(&self) -> String {
        match self {
            Task::Closing(..) => "closing".into(),
            Task::Lesson(_) => "lesson".into(),
            Task::Story(0, ..) => "classic".into(),
            // Released sessions use this name for the second suggestion, whatever its fault.
            Task::Story(1, ..) => "delay".into(),
            Task::Story(nth, ..) => format!("story-{nth}"),
            Task::Try(to_try) => to_try.id.into(),
        }
    }

    /// Tells whether a stored id names this task. Older sessions name a thing to try by its English text.
    pub(super) fn has_id(&self, id: &str) -> bool {
        self.id() == id || matches!(self, Task::Try(to_try) if to_try.text.en == id)
    }

    pub(crate) fn attack(&self) -> Option<&Attack> {
        match self {
            Task::Closing(.., attack) | Task::Lesson(attack) | Task::Story(.., attack) => {
                Some(attack)
            }
            Task::Try(_) => None,
        }
    }

    /// Makes the task's faults and requests: in its own opening, or else in a copy of `run`. The new run ends with the last
    /// of them, and stands just before the first. Returns `None` if a thing to try has no chance.
    pub(super) fn performed(&self, run: &Timeline) -> Option<Timeline> {
        let to_try = match self {
            Task::Try(to_try) => to_try,
            _ => return self.attack().map(|attack| self.attacked(attack)),
        };
        let tried = |mut run: Timeline| {
            let moment = self.moment(&run)?;
            go_to(&mut run, moment);
            tries::perform(&mut run, to_try)?;
            run.seek(moment);
            Some(run)
        };
        let continued = if self.continues(run) { tried(run.clone()) } else { None };
        continued.or_else(|| tried(super::begun_again(run)))
    }

    /// Tells whether a thing to try adds to `run`. After damage, nothing would tell what it adds. The past of an untouched
    /// run is not worth a branch.
    fn continues(&self, run: &Timeline) -> bool {
        let is_touched = !interference::list(run, run.len()).iter().all(Interference::is_routine);
        run.first_damage(run.position()).is_none()
            && !self.is_done(run)
            && (is_touched || self.moment(run) >= Some(run.len()))
    }

    /// Makes as many faults of the task's attack as have a moment: a flipped switch may prevent some.
    fn attacked(&self, attack: &Attack) -> Timeline {
        let mut run = attack.opening.clone();
        let mut start = None;
        for _ in &attack.faults {
            let Some(moment) = self.moment(&run) else { break };
            go_to(&mut run, moment);
            start.get_or_insert(moment);
            if attack.due_fault(&run).and_then(|fault| give(&mut run, &fault)).is_none() {
                break;
            }
        }
        run.seek(start.unwrap_or(run.position()));
        run
    }

    /// Tells whether it is a closing challenge whose law the run has broken.
    pub(crate) fn is_won(&self, run: &Timeline) -> bool {
        matches!(self, Task::Closing(_, goal, ..) if run.broken().iter().any(|(law, _)| law == goal))
    }

    /// Returns the faults that a run has used so far, and a challenge's par. Under other settings there is no par.
    pub(crate) fn score(&self, run: &Timeline) -> Option<(usize, usize)> {
        let Task::Closing(_, _, par, _) = self else { return None };
        let used = RunFault::all(run).iter().filter(|fault| fault.step <= run.position()).count();
        (*run.setup() == par.setup).then_some((used, par.faults))
    }

    /// Tells whether all its faults were made by hand in this branch.
    pub(crate) fn is_done(&self, run: &Timeline) -> bool {
        match self {
            Task::Closing(..) if self.is_won(run) => true,
            Task::Closing(.., attack) | Task::Lesson(attack) | Task::Story(.., attack) => {
                attack.fits(run) && attack.left(run).is_empty()
            }
            Task::Try(to_try) => tries::is_done(run, to_try),
        }
    }

    fn is_due(&self, run: &Timeline) -> bool {
        match self {
            Task::Try(to_try) => !tries::chances(run.world(), to_try).is_empty(),
            _ => self.attack().is_some_and(|attack| attack.due_fault(run).is_some()),
        }
    }

    /// Finds the next step at which it can be done, or else the first.
    pub(crate) fn moment(&self, run: &Timeline) -> Option<usize> {
        let mut scout = run.clone();
        [run.position(), 0].into_iter().find_map(|start| {
            scout.seek(start);
            while !self.is_due(&scout) {
                scout.step().ok().filter(|()| scout.position() < start + PATIENCE)?;
            }
            Some(scout.position())
        })
    }
}

impl Attack {
    /// Takes the faults of a script, but for those that come after its damage.
    fn of(script: &Script, flipped: &[(String, String)]) -> Attack {
        let run = script.play().timeline;
        let damage = run.first_damage(run.len()).map_or(run.len(), |(_, step)| step);
        let is_late = |line| {
            let mut log = run.branch().log().iter();
            log.position(|entry| entry.by == By::Rule(line)).is_some_and(|before| before >= damage)
        };
        let mut faults = interference::list(&run, 0);
        faults.retain(|fault| {
            !fault.is_routine() && !matches!(fault.source, Source::Rule(_, line) if is_late(line))
        });
        let mut setup = script.setup.clone();
        for (name, value) in flipped {
            // The script's protocol may not have it.
            let _ = setup.settings.set(name, value);
        }
        let does_damage = script
            .expectations
            .iter()
            .any(|line| matches!(line.what, Expectation::Law(_, Verdict::Broken)));
        let own = Timeline::new(setup, script.rules.clone());
        Attack { opening: super::begun_again(&own), faults, does_damage }
    }

    /// Tells whether a run has the machines that the faults are meant for.
    fn fits(&self, run: &Timeline) -> bool {
        run.world().names() == self.opening.world().names()
    }

    fn is_like(&self, other: &Attack) -> bool {
        let first = |attack: &Attack| attack.faults.first().map(|fault| fault.instructions.clone());
        first(self) == first(other) && self.does_damage == other.does_damage
    }

    /// Returns the kind of its fault, if it has only one.
    fn deed(&self) -> Option<Deed> {
        let [fault] = &self.faults[..] else { return None };
        Some(tries::deed(fault.action()?)?.0)
    }

    /// Returns the fault to make at the run's current step, if this is its moment.
    fn due_fault(&self, run: &Timeline) -> Option<Interference> {
        let mut fault = self.left(run).into_iter().find(|fault| is_due(run, fault))?;
        // By hand it begins with a step, a little early. It must end when the script's does.
        if let Source::Rule(Trigger::At(time), _) = fault.source {
            let early = Span::ms(time.minus(run.now()).as_ms());
            fault.lasts = fault.lasts.map(|lasts| lasts + early);
        }
        Some(fault)
    }

    /// Lists the faults that are still to be made.
    fn left(&self, run: &Timeline) -> Vec<Interference> {
        let mut left = self.faults.clone();
        for entry in run.branch().log().iter().filter(|entry| matches!(entry.by, By::Hand { .. })) {
            let made = left.iter().enumerate().find_map(|(nth, fault)| {
                let is_made = |asked: &Instruction| {
                    *asked == Instruction::Do(entry.step.action)
                        || asked.is_met_by(entry.step.action)
                };
                Some((nth, fault.instructions.iter().position(is_made)?))
            });
            if let Some((nth, instruction)) = made {
                left[nth].instructions.remove(instruction);
            }
        }
        left.retain(|fault| !fault.instructions.is_empty());
        left
    }
}

/// Makes a fault by hand at the run's current step. Returns `None` if it is refused.
pub(super) fn give(run: &mut Timeline, fault: &Interference) -> Option<()> {
    let mut instructions = fault.instructions.iter();
    instructions.try_for_each(|instruction| run.give(Span::ZERO, instruction, fault.lasts)).ok()
}

/// Tells whether a script would make its fault next.
fn is_due(run: &Timeline, fault: &Interference) -> bool {
    let has_come = match fault.source {
        Source::Rule(Trigger::At(time), _) => {
            let wait = time.minus(run.now());
            run.now() <= time && run.next_in().is_none_or(|next| wait <= next)
        }
        Source::Rule(Trigger::When(anchor), _) => {
            let events = run.index().events_between(1, run.position()).iter();
            let cue = events.filter(|(_, event)| anchor.is(event)).nth(anchor.nth as usize - 1);
            cue.is_some_and(|(step, _)| run.index().time(*step as usize) == run.now())
        }
        Source::Hand(..) => false,
    };
    has_come && fault.action().is_some_and(|action| run.world().world().may(&action).is_ok())
}
