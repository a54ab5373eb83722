//! The search for an order, from the end of a history to its beginning.
//!
//! This is Wing and Gong's search ("Testing and Verifying Concurrent Objects", 1993) with Lowe's memory of
//! failed configurations ("Testing for linearizability", 2017), run backwards. Going forward, a write does not
//! know who will read it, so many orders must be tried. Going backward, the reads have already said what must
//! have been written.
//!
//! All times here count backwards from the end. An operation can be placed from its completion on (`begin`) and
//! must be by its invocation (`due`). The one that is due first is *urgent*. What keeps the search short:
//! - A read is placed as soon as it agrees with what must hold.
//! - Among operations with the same input and output, the first due goes first.
//! - A *blind* operation, such as a write that nobody read, can precede anything. It waits until it is urgent.
//!   Then it is tried where the search is, or *hidden* at the latest moment at which nothing had to hold.
//! - Every operation must keep a possible source of what it needs (`sources`).

use std::collections::{BTreeSet, HashMap, HashSet};

use super::sources::Sources;
use super::{Model, OperationId};

/// The maximum number of failed configurations to cache. A full cache is cleared, which costs only time.
const MOST_SEEN: usize = 1 << 20;

/// The number of steps between two calls of `go_on`.
const STEPS: usize = 256;

/// The minimum number of operations to backtrack from a dead end before retrying with open operations.
const BACK: usize = 16;

/// An operation to be placed.
pub struct Task<'h, M: Model> {
    /// The operation's number in its history.
    pub id: OperationId,
    /// The request, with its arguments.
    pub input: &'h M::Input,
    /// The operation's result, or `None` if the operation is open and so need not be placed.
    pub output: Option<&'h M::Output>,
    /// The completion time, in events before the end of the history, or 0 if the operation is open.
    pub begin: usize,
    /// The invocation time, in events before the end of the history.
    pub due: usize,
}

impl<M: Model> Task<'_, M> {
    pub(super) fn before(&self, model: &M, after: &M::State) -> Option<M::State> {
        model.before(after, self.input, self.output)
    }

    fn only_reads(&self, model: &M) -> bool {
        model.only_reads(self.input, self.output)
    }
}

/// The search was told to stop.
pub(super) struct Stopped;

/// The cache key of a point in the search: the condition that must hold, the operations that can be placed now, and the
/// length of that list up to the last operation that could be hidden.
type Configuration<S> = (S, Box<[u32]>, usize);

/// A frame of the search stack, which starts at the end of the history.
struct Step<S> {
    state: S,
    /// The operation that is due first.
    urgent: usize,
    /// The most recent moment on this path at which any state was allowed. Blind operations can be hidden there.
    horizon: usize,
    /// The untried choices, with the best one last.
    choices: Vec<Choice>,
    taken: Option<Choice>,
    /// The key to cache if this step fails, or `None` if the step had at most one choice.
    configuration: Option<Configuration<S>>,
}

#[derive(Clone, Copy)]
enum Choice {
    Place(usize),
    /// Places the operation at the step's `horizon`, or leaves it out if it is open.
    Hide(usize),
}

impl Choice {
    fn task(self) -> usize {
        match self {
            Choice::Place(one) | Choice::Hide(one) => one,
        }
    }
}

pub(super) struct OrderSearch<'s, M: Model> {
    model: &'s M,
    anything: M::State,
    /// The operations to place, sorted by `due`.
    tasks: &'s [Task<'s, M>],
    /// The kind of each task. Tasks with the same input and output have the same kind.
    kinds: Vec<usize>,
    blind: Vec<bool>,
    sources: Sources,
    /// The unplaced tasks, as (`begin`, index).
    left: BTreeSet<(usize, u32)>,
    placed: Vec<bool>,
    path: Vec<Step<M::State>>,
    seen: HashSet<Configuration<M::State>>,
    /// Whether open operations are tried while a given task is urgent, indexed by task.
    tries_open: Vec<bool>,
    /// The last operation that was urgent on any path.
    farthest: usize,
    /// The start of the range of tasks, ending at `farthest`, in which open operations are tried.
    open_from: usize,
}

impl<'s, M: Model> OrderSearch<'s, M> {
    pub(super) fn of(model: &'s M, tasks: &'s [Task<'s, M>]) -> Self {
        let anything = model.anything();
        let mut known = HashMap::new();
        let kind = |one: &Task<'s, M>| {
            let next = known.len();
            *known.entry((one.input, one.output)).or_insert(next)
        };
        let is_blind = |one: &Task<'_, M>| {
            !one.only_reads(model) && one.before(model, &anything).as_ref() == Some(&anything)
        };
        let all_done = tasks.iter().all(|one| one.output.is_some());
        OrderSearch {
            model,
            tasks,
            kinds: tasks.iter().map(kind).collect(),
            blind: tasks.iter().map(is_blind).collect(),
            sources: Sources::of(model, tasks),
            left: (0..).zip(tasks).map(|(number, one)| (one.begin, number)).collect(),
            placed: vec![false; tasks.len()],
            path: Vec::new(),
            seen: HashSet::new(),
            tries_open: vec![all_done; tasks.len() + 1],
            farthest: 0,
            open_from: usize::from(!all_done),
            anything,
        }
    }

    /// Runs the search and returns a valid order, if there is one.
    pub(super) fn run(
        &mut self,
        go_on: &dyn Fn() -> bool,
    ) -> Result<Option<Vec<OperationId>>, Stopped> {
        if self.sources.are_missing() {
            return Ok(None);
        }
        self.enter(self.anything.clone(), 0, 0);
        for steps in 0_usize.. {
            if steps.is_multiple_of(STEPS) && !go_on() {
                return Err(Stopped);
            }
            let Some(step) = self.path.last_mut() else { break };
            if step.urgent == self.tasks.len() && self.model.holds_at_first(&step.state) {
                return Ok(Some(self.order()));
            }
            step.taken = step.choices.pop();
            match step.taken {
                Some(choice) => self.follow(choice),
                None => self.leave(),
            }
        }
        Ok(None)
    }

    fn follow(&mut self, choice: Choice) {
        let Some(Step { state, urgent, horizon, .. }) = self.path.last() else { return };
        let one = choice.task();
        let before = match choice {
            Choice::Place(_) => self.tasks[one].before(self.model, state),
            Choice::Hide(_) => Some(state.clone()),
        };
        let (Some(before), urgent, horizon) = (before, *urgent, *horizon) else { return };
        self.placed[one] = true;
        self.left.remove(&(self.tasks[one].begin, one as u32));
        if self.sources.place(one, &self.placed) {
            self.enter(before, urgent, horizon);
        } else {
            self.take_back(one);
        }
    }

    fn take_back(&mut self, one: usize) {
        self.placed[one] = false;
        self.left.insert((self.tasks[one].begin, one as u32));
        self.sources.take_back(one);
    }

    /// Backtracks from a dead end, and caches the failed configuration.
    fn leave(&mut self) {
        let Some(Step { configuration, .. }) = self.path.pop() else { return };
        if self.seen.len() == MOST_SEEN {
            self.seen.clear();
        }
        self.seen.extend(configuration);
        if let Some(choice) = self.path.last().and_then(|step| step.taken) {
            self.take_back(choice.task());
        }
        self.widen();
    }

    /// Widens the range in which open operations are tried, once the search has backtracked far enough. Open operations
    /// multiply the choices, and few of them took effect. So they are first tried only near the farthest point reached,
    /// and farther back after each failure.
    fn widen(&mut self) {
        let tried = self.farthest + 1 - self.open_from;
        let near = self.path.last().map_or(0, |step| step.urgent);
        let is_near = near + tried.max(BACK) >= self.open_from && !self.path.is_empty();
        if self.open_from == 0 || is_near {
            return;
        }
        self.tries_open[near..self.open_from].fill(true);
        self.open_from = near;
        self.seen.clear();
        match self.path.pop() {
            Some(step) => self.enter(step.state, step.urgent, step.horizon),
            None => self.enter(self.anything.clone(), 0, 0),
        }
    }

    /// Pushes a new step onto the path, with its choices.
    fn enter(&mut self, state: M::State, from: usize, horizon: usize) {
        let urgent = (from..self.tasks.len()).find(|&one| !self.placed[one]);
        let urgent = urgent.unwrap_or(self.tasks.len());
        if urgent > self.farthest {
            self.farthest = urgent;
            if !self.tries_open[urgent] {
                self.open_from = urgent + 1;
            }
        }
        let now = self.tasks.get(urgent).map_or(0, |one| one.due);
        let horizon = if state == self.anything { now } else { horizon };
        let left: Box<[u32]> = self.left.range(..(now, 0)).map(|&(_, one)| one).collect();
        let mut choices = self.choose(&state, urgent, horizon, &left);
        let mut configuration = None;
        if choices.len() > 1 {
            let hides = |&one: &u32| self.can_hide(one as usize, horizon);
            let reach = left.iter().rposition(hides).map_or(0, |last| last + 1);
            let here = (state.clone(), left, reach);
            if self.seen.contains(&here) {
                choices.clear();
            } else {
                configuration = Some(here);
            }
        }
        self.path.push(Step { state, urgent, horizon, choices, taken: None, configuration });
    }

    fn can_hide(&self, one: usize, horizon: usize) -> bool {
        self.blind[one] && self.tasks[one].begin < horizon
    }

    /// Returns the choices for the operation that comes right before `state`, with the best one last.
    fn choose(&self, state: &M::State, urgent: usize, horizon: usize, left: &[u32]) -> Vec<Choice> {
        let is_free = *state == self.anything;
        let mut ones: Vec<usize> = Vec::new();
        for one in left.iter().map(|&one| one as usize) {
            let task = &self.tasks[one];
            let Some(before) = task.before(self.model, state) else { continue };
            let is_same = before == *state;
            if is_same && task.only_reads(self.model) {
                return vec![Choice::Place(one)];
            }
            if task.output.is_none() && !self.tries_open[urgent] {
                continue;
            }
            let can_wait = is_free && self.blind[one] && one != urgent;
            if !is_same || !can_wait && task.output.is_some() {
                ones.push(one);
            }
        }
        ones.sort_unstable_by_key(|&one| (self.tasks[one].output.is_none(), one));
        let mut distinct = HashSet::new();
        ones.retain(|&one| distinct.insert((self.kinds[one], self.can_hide(one, horizon))));
        let mut choices: Vec<Choice> = ones.into_iter().rev().map(Choice::Place).collect();
        let can_hide =
            |one: &Task<'_, M>| one.output.is_none() || !is_free && self.can_hide(urgent, horizon);
        if self.tasks.get(urgent).is_some_and(can_hide) {
            choices.push(Choice::Hide(urgent));
        }
        choices
    }

    /// Returns the operations on the path in chronological order.
    fn order(&self) -> Vec<OperationId> {
        let (mut order, mut hidden) = (Vec::new(), Vec::new());
        for step in self.path.iter().rev() {
            match step.taken {
                Some(Choice::Place(one)) => order.push(self.tasks[one].id),
                Some(Choice::Hide(one)) if self.tasks[one].output.is_some() => {
                    hidden.push(self.tasks[one].id);
                }
                _ => {}
            }
            if step.state == self.anything {
                order.append(&mut hidden);
            }
        }
        order
    }
}
