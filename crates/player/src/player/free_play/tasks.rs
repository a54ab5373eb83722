//! The tasks of free play: a lesson's closing challenge or its faults, the protocol's own failures,
//! and the arena's things to try.
//!
//! A task from a script begins as that script without its faults. The script's rules say when each
//! fault is due. The fault is then injected as a manual action, so that the learner can move it.

use faultline_arenas::ledger::{Law, Verdict};
use faultline_arenas::playground::{Deed, Try};
use faultline_engine::catalog::Setup;
use faultline_engine::replay::interference::{self, Interference, Source};
use faultline_engine::script::Expectation;
use faultline_engine::words::text::Said;
use faultline_engine::{By, Instruction, RunFault, Script, Timeline, Trigger};
use faultline_kernel::Span;
use faultline_lessons::Closing;

use super::{Guide, stories, tries};
use crate::player::run::go_to;

/// The maximum number of an arena's things to try, and of all tasks after a lesson.
const OFFERED: usize = 3;
/// The number of steps that are searched for a task's moment before giving up.
const PATIENCE: usize = 150;

pub enum Task {
    /// A closing challenge. Any way to break its law solves it; the attack is one solution.
    Closing(Said, Law, Box<Par>, Attack),
    /// The faults of the lesson that free play was opened from.
    Lesson(Attack),
    /// A suggestion of the protocol's story, with its index among the suggestions.
    Story(usize, Said, Attack),
    Try(&'static Try),
}

/// The number of faults in a challenge's solution, and the setup under which they win.
pub struct Par {
    faults: usize,
    setup: Setup,
}

/// The faults of a script, to be injected as manual actions.
pub struct Attack {
    /// The script's setup and requests, without its faults.
    pub opening: Timeline,
    pub faults: Vec<Interference>,
    /// Whether the script breaks a law. Some scripts only show a cost, or that a protocol survives.
    pub does_damage: bool,
}

/// Lists the tasks for a run.
pub fn tasks(run: &Timeline, guide: &Guide) -> Vec<Task> {
    let Some(playground) = super::playground(run.setup().entry) else { return Vec::new() };
    // Prefer the run's current value, which is newer, if its protocol has the switch.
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
    // Offer no suggestions that would replace the user's own program.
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
    pub fn id(&self) -> String {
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

    pub fn attack(&self) -> Option<&Attack> {
        match self {
            Task::Closing(.., attack) | Task::Lesson(attack) | Task::Story(.., attack) => {
                Some(attack)
            }
            Task::Try(_) => None,
        }
    }

    /// Returns a run with the task's faults and requests, based on the task's own opening or else
    /// on a copy of `run`. The run ends with the last of these actions, and is positioned just
    /// before the first. Returns `None` if a `Task::Try` is not possible at any step.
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

    /// Returns whether a `Task::Try` continues `run` instead of restarting it. It restarts after
    /// damage, which would hide the task's effect, and rather than branch off the past of an
    /// untouched run.
    fn continues(&self, run: &Timeline) -> bool {
        let is_touched = !interference::list(run, run.len()).iter().all(Interference::is_routine);
        run.first_damage(run.position()).is_none()
            && !self.is_done(run)
            && (is_touched || self.moment(run) >= Some(run.len()))
    }

    /// Injects the attack's faults until one is not possible, for example because of a flipped switch.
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

    /// Returns whether the task is a closing challenge whose law the run has broken.
    pub fn is_won(&self, run: &Timeline) -> bool {
        matches!(self, Task::Closing(_, goal, ..) if run.broken().iter().any(|(law, _)| law == goal))
    }

    /// Returns the number of faults used so far, and the number in the challenge's solution.
    /// Returns `None` if the run's setup differs from the solution's.
    pub fn score(&self, run: &Timeline) -> Option<(usize, usize)> {
        let Task::Closing(_, _, par, _) = self else { return None };
        let used = RunFault::all(run).iter().filter(|fault| fault.step <= run.position()).count();
        (*run.setup() == par.setup).then_some((used, par.faults))
    }

    /// Returns whether all of the task's faults were injected manually in this branch, or the task is won.
    pub fn is_done(&self, run: &Timeline) -> bool {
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

    /// Finds the next step at which the task can be performed. If there is none, searches again from the start.
    pub fn moment(&self, run: &Timeline) -> Option<usize> {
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
    /// Collects the faults of a script, except faults that come after its damage.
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
            // Ignore a switch that the script's protocol does not have.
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

    /// Returns the kind of the attack's fault, if there is exactly one fault.
    fn deed(&self) -> Option<Deed> {
        let [fault] = &self.faults[..] else { return None };
        Some(tries::deed(fault.action()?)?.0)
    }

    /// Returns the fault to make at the run's current step, if this is its moment.
    fn due_fault(&self, run: &Timeline) -> Option<Interference> {
        let mut fault = self.left(run).into_iter().find(|fault| is_due(run, fault))?;
        // A manual fault starts at a step, a little before the script's time. Lengthen it so that
        // it ends at the same time.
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

/// Plays a script under `setup`, with its faults made by hand. Returns the finished run, and the step before the first.
pub fn with_faults_by_hand(script: &Script, setup: Setup) -> (Timeline, usize) {
    let mut attack = Attack::of(script, &[]);
    attack.opening = super::with_requests_of(&script.rules, setup);
    let opening = attack.opening.clone();
    let mut run = Task::Lesson(attack).performed(&opening).unwrap_or(opening);
    let start = run.position();
    run.seek(run.len());
    run.play_out();
    (run, start)
}

/// Makes a fault by hand at the run's current step. Returns `None` if it is refused.
pub(super) fn give(run: &mut Timeline, fault: &Interference) -> Option<()> {
    let mut instructions = fault.instructions.iter();
    instructions.try_for_each(|instruction| run.give(Span::ZERO, instruction, fault.lasts)).ok()
}

/// Returns whether the script would inject `fault` as the run's next step.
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
