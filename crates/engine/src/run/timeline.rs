//! A run that can be played forwards and backwards, and that branches where it is changed.

use std::rc::Rc;

use faultline_arenas::simulation::{Simulation, StepRecord};
use faultline_kernel::{Action, Fingerprint, Refusal, Rng, Seed, Span, Step};

use super::branch::{Branch, BranchId, By, Entry};
use super::director::{Choice, Director};
use super::index::{Index, UnderWay};
use super::instruction::{Instruction, Move, Rule, Until};
use super::slow::{Slow, SlowWires};
use crate::catalog::{Draws, Setup};
use crate::own_names::{OwnNames, Renaming};

/// The maximum number of steps in a branch.
pub(crate) const MOST_STEPS: usize = 200_000;

/// The number of steps after which `play until quiet` treats a run as endless. A browser plays them in half a second.
pub(crate) const MOST_UNTIL_QUIET: u32 = 10_000;

/// The number of messages in flight at which playing stops. A node that retries for ever while nobody receives fills
/// the network, which makes every step slower and every snapshot larger.
pub(crate) const MOST_UNDER_WAY: usize = 4_096;

/// A run that can be played forwards and backwards, and that branches where it is changed.
#[derive(Clone)]
pub struct Timeline {
    setup: Setup,
    rules: Vec<Rule>,
    branches: Vec<Branch>,
    current: BranchId,
    /// The current step: the number of steps of the current branch that `world` has taken.
    position: usize,
    world: Simulation,
    most_steps: usize,
    /// Whether a search from here repeats the first request.
    pub(crate) awaits_second_click: bool,
}

/// The reason why a run stopped before it met its [`Until`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PlayError {
    /// Nothing is left that would happen by itself.
    StandsStill,
    /// The branch has reached its limit of steps, which is 200,000 by default.
    TooLong,
    /// The run is not quiet after 10,000 steps, and counts as endless.
    NeverQuiet,
    /// The network is full: 4,096 messages are in flight.
    TooManyMessages,
}

impl Timeline {
    /// Starts a run at step 0. The `rules` give their instructions as it plays.
    pub fn new(setup: Setup, rules: Vec<Rule>) -> Timeline {
        let world = setup.open();
        let trunk = Branch::new(&setup, &world, Director::new(&rules));
        let (branches, current) = (vec![trunk], BranchId(0));
        Timeline {
            setup,
            rules,
            branches,
            current,
            position: 0,
            world,
            most_steps: MOST_STEPS,
            awaits_second_click: false,
        }
    }

    /// Creates a run that continues after `step`, with latencies from `seed` and without further faults.
    pub fn undisturbed(&self, step: usize, seed: Seed) -> Timeline {
        self.go_on_from(step, seed, SlowWires::default())
    }

    fn go_on_from(&self, step: usize, seed: Seed, slow: SlowWires) -> Timeline {
        let world = self.branch().world(step);
        let director = self.branch().director(step).into_owned();
        let mut director = director.undisturbed(self.index().time(step));
        director.slow = slow;
        let setup = Setup { seed, draws: Draws::default(), ..self.setup.clone() };
        let trunk = Branch::new(&setup, &world, director);
        Timeline {
            awaits_second_click: false,
            setup,
            rules: Vec::new(),
            branches: vec![trunk],
            current: BranchId(0),
            position: 0,
            world,
            most_steps: MOST_STEPS,
        }
    }

    /// Copies the current branch up to a step, as a run of its own.
    #[must_use]
    pub fn until(&self, step: usize) -> Timeline {
        let mut trunk = self.branch().fork(self.current, step);
        trunk.parent = None;
        Timeline {
            setup: self.setup.clone(),
            rules: self.rules.clone(),
            world: trunk.world(step),
            branches: vec![trunk],
            current: BranchId(0),
            position: step,
            most_steps: MOST_STEPS,
            awaits_second_click: false,
        }
    }

    /// Sets the number of steps at which playing stops. It cannot exceed `MOST_STEPS`.
    pub fn limit(&mut self, steps: usize) {
        self.most_steps = steps.min(MOST_STEPS);
    }

    /// Returns the protocol, settings and seed that all branches start from.
    pub fn setup(&self) -> &Setup {
        &self.setup
    }

    /// Gives the run other own names. No step changes.
    pub fn rename(&mut self, names: OwnNames) {
        if self.setup.names != names {
            self.setup.names = names;
            let renaming = self.setup.renaming();
            renaming.give_to(&mut self.world);
            self.branches.iter_mut().for_each(|branch| branch.rename(&renaming));
        }
    }

    /// Puts the run's own names into a finished text.
    pub fn renamed(&self, text: impl Into<String>) -> String {
        Renaming::of(&self.world).apply(text.into())
    }

    /// Returns the rules that the run was started with.
    pub fn rules(&self) -> &[Rule] {
        &self.rules
    }

    /// Returns the state at the current step.
    pub fn world(&self) -> &Simulation {
        &self.world
    }

    /// Returns whether the current step is notable enough for a summary of the run.
    pub fn is_at_news(&self) -> bool {
        let here = self.position() as u32;
        self.index().news().binary_search_by_key(&here, |(step, _)| *step).is_ok()
    }

    /// Returns the current step: the number of steps taken, from 0 to [`Timeline::len`].
    pub fn position(&self) -> usize {
        self.position
    }

    /// Counts the steps of the current branch, including those after the current step.
    pub fn len(&self) -> usize {
        self.branch().len()
    }

    /// Tells whether the current branch has no steps.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Returns the time of the current step since the start of the run.
    pub fn now(&self) -> Span {
        self.index().time(self.position)
    }

    /// Returns the branch that the current step is on.
    pub fn branch(&self) -> &Branch {
        &self.branches[self.current.0]
    }

    /// Returns the id of the current branch.
    pub fn current(&self) -> BranchId {
        self.current
    }

    /// Lists all branches, beginning with the original run.
    pub fn branches(&self) -> &[Branch] {
        &self.branches
    }

    /// Returns the index of the current branch's messages and events.
    pub fn index(&self) -> &Index {
        self.branch().index()
    }

    /// Hashes the state at the current step.
    pub fn fingerprint(&self) -> Fingerprint {
        self.world.fingerprint()
    }

    /// Tells whether the world is at rest, and no scheduled instruction or slow wire will change that.
    pub fn is_quiet(&self) -> bool {
        self.stays(|| self.world.world().is_quiet())
    }

    /// Returns whether the condition `is_so` holds, and no scheduled instruction or slow wire will change that.
    fn stays(&self, is_so: impl FnOnce() -> bool) -> bool {
        let director = self.branch().director(self.position);
        director.is_idle() && is_so() && director.leaves_alone(&self.world)
    }

    /// Lists the links that are slowed down at the current step.
    pub fn slow_wires(&self) -> Vec<Slow> {
        self.branch().director(self.position).slow.wires.clone()
    }

    /// Tells whether no rule is planned, and no fault waits for its end.
    pub fn is_undisturbed_from_here(&self) -> bool {
        self.branch().director(self.position).is_idle()
    }

    /// Returns whether the run has ended for good, so that an order that is open now will stay open.
    pub fn is_over(&self) -> bool {
        self.stays(|| self.world.world().is_over())
    }

    /// Returns the time until the next message, timer or scheduled instruction, or `None` if there is none.
    pub fn next_in(&self) -> Option<Span> {
        let director = self.branch().director(self.position);
        if director.slow.next_delay(&self.world).is_some() {
            return Some(Span::ZERO);
        }
        let planned = director.next_planned().map(|time| time.minus(self.now()));
        planned.into_iter().chain(self.world.horizon()).min()
    }

    /// Lists the next steps without taking them. After the branch's last step, the list ends where a rule is due, and
    /// ignores rules that an event would trigger.
    pub fn steps_ahead(&self) -> impl Iterator<Item = Step> {
        let recorded = self.branch().log()[self.position..].iter().map(|entry| entry.step);
        let (mut world, mut now) = (None, self.index().time(self.len()));
        let natural = (self.len()..).map_while(move |number| {
            let world = world.get_or_insert_with(|| match self.position == self.len() {
                true => self.world.clone(),
                false => self.branch().world(self.len()),
            });
            let Choice::Natural(step) = self.branch().director(self.len()).choose(world, now)?
            else {
                return None;
            };
            now = now + step.wait;
            world.advance(&step, &mut self.setup.rng(number + 1)).ok().map(|_| step)
        });
        recorded.chain(natural)
    }

    /// Tells whether a link has just healed by itself, and the next one heals at the same moment.
    pub fn is_mending(&self) -> bool {
        let heals = |action| matches!(action, Action::Heal(..));
        self.position == self.len()
            && self
                .branch()
                .log()
                .last()
                .is_some_and(|it| it.by == By::Rule(0) && heals(it.step.action))
            && matches!(
                self.branch().director(self.position).choose(&self.world, self.now()),
                Some(Choice::Planned { wait, instruction: Instruction::Do(action), line: 0 }) if wait.is_zero() && heals(action)
            )
    }

    /// Renames a branch. Does nothing if there is no such branch.
    pub fn name_branch(&mut self, id: BranchId, name: String) {
        if let Some(branch) = self.branches.get_mut(id.0) {
            branch.name = name;
        }
    }

    /// Switches to branch `id`, at the same step number, or at its last step if it is shorter.
    pub fn switch(&mut self, id: BranchId) {
        if id != self.current && id.0 < self.branches.len() {
            let position = self.position;
            self.current = id;
            self.find(position.min(self.len()), false);
        }
    }

    /// Moves to the state after `step`, or to the end if the branch is shorter.
    pub fn seek(&mut self, step: usize) {
        let step = step.min(self.len());
        if step != self.position {
            self.find(step, step > self.position);
        }
    }

    /// Rebuilds the world after `step` from the nearest snapshot. If `onward` is set and the current world is closer,
    /// continues from that world instead.
    fn find(&mut self, step: usize, onward: bool) {
        let branch = &self.branches[self.current.0];
        let snapshot_step = Branch::snapshot_before(step);
        if !(onward && self.position >= snapshot_step) {
            self.world = branch.fork_snapshot(snapshot_step);
            self.position = snapshot_step;
        }
        branch.replay(&mut self.world, self.position, step);
        self.position = step;
    }

    /// Returns the messages in flight after `step`, as indices into the messages of [`Timeline::index`].
    pub fn under_way(&self, step: usize) -> UnderWay {
        self.branch().under_way(step)
    }

    /// Returns the record of `step` on the current branch. Steps count from 1.
    pub fn record(&self, step: usize) -> Option<Rc<StepRecord>> {
        self.branch().record(step)
    }

    /// Takes the next recorded step or, at the end of the branch, the step that the director chooses.
    pub fn step(&mut self) -> Result<(), PlayError> {
        if self.position < self.len() {
            self.seek(self.position + 1);
            return Ok(());
        }
        if self.len() >= self.most_steps {
            return Err(PlayError::TooLong);
        }
        if self.index().under_way().len() >= MOST_UNDER_WAY {
            return Err(PlayError::TooManyMessages);
        }
        let choice = self.branch().director(self.position).choose(&self.world, self.now());
        let taken = match choice.ok_or(PlayError::StandsStill)? {
            Choice::Natural(step) => self.take(step, By::Director),
            Choice::Planned { wait, instruction, line } => {
                let action = instruction.resolve(&self.world);
                let given =
                    action.and_then(|it| self.take(Step { wait, action: it }, By::Rule(line)));
                given.or_else(|why| self.misfire(wait, line, instruction, why))
            }
        };
        debug_assert!(taken.is_ok(), "what is due can happen: {taken:?}");
        taken.map_err(|_| PlayError::StandsStill)
    }

    /// Records that a rule's instruction was refused. Its wait still becomes a step, so that the run can be rebuilt
    /// from its steps alone.
    fn misfire(
        &mut self,
        wait: Span,
        line: u32,
        instruction: Instruction,
        why: Refusal,
    ) -> Result<(), Refusal> {
        self.take(Step { wait, action: Action::Elapse }, By::Rule(line))?;
        self.branches[self.current.0].misfired(line, instruction, why);
        Ok(())
    }

    /// Executes a manual instruction after `wait`. Forks a new branch if the current step is not the last. If the
    /// instruction is refused, nothing changes.
    pub fn give(
        &mut self,
        wait: Span,
        instruction: &Instruction,
        lasts: Option<Span>,
    ) -> Result<(), Refusal> {
        let action = instruction.resolve(&self.world)?;
        let step = Step { wait, action };
        self.world.clone().advance(&step, &mut Rng::Least)?;
        let planned = self.branch().director(self.position).next_planned();
        if let Some(planned) = planned.map(|time| time.minus(self.now()))
            && wait > planned
        {
            return Err(Refusal::DueBefore(planned));
        }
        if self.position < self.len() {
            self.fork();
        }
        self.take(step, By::Hand { lasts })
    }

    /// Plays until the condition `until` is met. Fails at a limit, or if the world stops before the requested step or
    /// event. A world that stops satisfies [`Until::Quiet`].
    pub fn play(&mut self, until: Until) -> Result<(), PlayError> {
        let end = match until {
            Until::For(span) => Some(self.now() + span),
            Until::Time(time) => Some(time),
            _ => None,
        };
        let (mut steps, mut counted, mut seen) = (0, 0, 0);
        loop {
            let reached = match until {
                Until::Steps(most) => steps >= most,
                Until::Happens(anchor) => {
                    let events = self.index().events_between(counted + 1, self.position);
                    seen += events.iter().filter(|(_, event)| anchor.is(event)).count();
                    counted = self.position;
                    seen >= anchor.nth as usize
                }
                Until::For(_) | Until::Time(_) => {
                    let next = self.next_in().map(|wait| self.now() + wait);
                    end.zip(next).is_none_or(|(end, next)| next > end)
                }
                Until::Quiet => self.position == self.len() && self.is_quiet(),
            };
            if reached {
                return end.map_or(Ok(()), |end| self.wait_until(end));
            }
            if until == Until::Quiet && steps >= MOST_UNTIL_QUIET {
                return Err(PlayError::NeverQuiet);
            }
            self.step()?;
            steps += 1;
        }
    }

    /// Lets the rest of the time until `end` pass.
    fn wait_until(&mut self, end: Span) -> Result<(), PlayError> {
        let wait = end.minus(self.now());
        if wait.is_zero() || self.position < self.len() {
            return Ok(());
        }
        let step = Step { wait, action: Action::Elapse };
        self.take(step, By::Hand { lasts: None }).map_err(|_| PlayError::StandsStill)
    }

    /// Returns the moves that lead from the start to `step`. Consecutive automatic steps become one `Move::Play`, and
    /// each manual step becomes a `Move::Give`.
    pub fn moves(&self, step: usize) -> Vec<Move> {
        self.moves_but(step, &[])
    }

    /// Returns the moves that lead to `step`, with the actions of the steps in `instead` replaced. Steps count from 1.
    pub(crate) fn moves_but(&self, step: usize, instead: &[(u32, Action)]) -> Vec<Move> {
        let mut moves = Vec::new();
        let entries = self.branch().log().iter().take(step);
        for (number, entry) in (1..).zip(entries) {
            let other = instead.iter().find(|(at, _)| *at as usize == number);
            if let Some((_, action)) = other {
                let (wait, instruction) = (entry.step.wait, Instruction::Do(*action));
                moves.push(Move::Give { wait, instruction, lasts: None });
                continue;
            }
            match (entry.by, moves.last_mut()) {
                (By::Hand { lasts }, _) => {
                    let instruction = self.instruction(number, entry);
                    moves.push(Move::Give { wait: entry.step.wait, instruction, lasts });
                }
                (_, Some(Move::Play(Until::Steps(steps)))) => *steps += 1,
                _ => moves.push(Move::Play(Until::Steps(1))),
            }
        }
        moves
    }

    /// Returns a step's action as an instruction, which identifies a timer by name instead of by number.
    /// The number stays if a script could not spell the name, which may contain any key of a program.
    pub(crate) fn instruction(&self, step: usize, entry: &Entry) -> Instruction {
        // Rebuilding a record is expensive, so do it only for a timer.
        let fired = || self.record(step)?.fired.clone();
        match entry.step.action {
            Action::Fire { node, .. }
                if let Some(timer) = fired()
                    && !timer.name.contains(['"', '`', '#', ',', ';', '=']) =>
            {
                Instruction::Fire { node, timer: timer.name }
            }
            action => Instruction::Do(action),
        }
    }

    /// Makes one move of a script from the current step.
    pub fn make(&mut self, one: &Move) -> Result<(), MoveError> {
        match one {
            Move::Play(until) => self.play(*until).map_err(MoveError::Play),
            Move::Give { wait, instruction, lasts } => {
                self.give(*wait, instruction, *lasts).map_err(MoveError::Refused)
            }
        }
    }

    fn take(&mut self, step: Step, by: By) -> Result<(), Refusal> {
        let rng = &mut self.setup.rng(self.position + 1);
        let record = self.world.apply(&step, rng)?;
        let branch = &mut self.branches[self.current.0];
        branch.push(Entry { step, by }, record, &self.world);
        self.position += 1;
        Ok(())
    }

    /// Forks a branch at this point and switches to it.
    pub fn fork(&mut self) {
        let fork = self.branch().fork(self.current, self.position);
        self.branches.push(fork);
        self.current = BranchId(self.branches.len() - 1);
    }
}

/// The reason why a move of a script failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MoveError {
    /// The run could not be played as far as the move asks.
    Play(PlayError),
    /// The move's instruction is impossible at that moment, such as the restart of a running node.
    Refused(Refusal),
}
