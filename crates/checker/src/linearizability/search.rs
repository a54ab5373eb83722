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

/// How many failed configurations are remembered before all are forgotten, which costs only time.
const MOST_SEEN: usize = 1 << 20;

/// How many steps are taken between two questions whether to go on.
const STEPS: usize = 256;

/// How many operations before a dead end are first searched again with open operations.
const BACK: usize = 16;

/// An operation to be placed.
pub struct Task<'h, M: Model> {
    pub id: OperationId,
    pub input: &'h M::Input,
    /// `None` if it is open; then it need not be placed.
    pub output: Option<&'h M::Output>,
    /// How many events before the end it completed; 0 if it is open.
    pub begin: usize,
    /// How many events before the end it was invoked.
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

/// What must hold, which operations can be placed now, and how many of these, up to the last one that could be
/// hidden.
type Configuration<S> = (S, Box<[u32]>, usize);

/// A point on the path from the end.
struct Step<S> {
    state: S,
    /// The operation that is due first.
    urgent: usize,
    /// The latest moment at which nothing had to hold.
    horizon: usize,
    /// What is left to try, the best last.
    choices: Vec<Choice>,
    taken: Option<Choice>,
    /// To be remembered if this fails; `None` if there was no choice.
    configuration: Option<Configuration<S>>,
}

#[derive(Clone, Copy)]
enum Choice {
    Place(usize),
    /// At the horizon, or nowhere if it is open.
    Hide(usize),
}

impl Choice {
    fn task(self) -> usize {
        match self {
            Choice::Place(one) | Choice::Hide(one) => one,
        }
    }
}

pub(super) struct Search<'s, M: Model> {
    model: &'s M,
    anything: M::State,
    /// In the order in which they are due.
    tasks: &'s [Task<'s, M>],
    /// A number for each pair of input and output.
    kinds: Vec<usize>,
    blind: Vec<bool>,
    sources: Sources,
    /// What is not placed, by `begin`.
    left: BTreeSet<(usize, u32)>,
    placed: Vec<bool>,
    path: Vec<Step<M::State>>,
    seen: HashSet<Configuration<M::State>>,
    /// Whether open operations are tried while this one is urgent.
    tries_open: Vec<bool>,
    /// The last operation that was urgent on any path.
    farthest: usize,
    /// Open operations are tried from this one to the farthest.
    open_from: usize,
}

impl<'s, M: Model> Search<'s, M> {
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
        Search {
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

    /// An order, if there is one.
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

    /// Goes back from a dead end.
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

    /// Open operations multiply the choices, and few of them took effect. So they are tried only near the
    /// farthest point that was reached, and farther back each time that fails.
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

    /// Adds a point to the path, with what can be tried from there.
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

    /// What can come right before, the best last.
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
        let mut met = HashSet::new();
        ones.retain(|&one| met.insert((self.kinds[one], self.can_hide(one, horizon))));
        let mut choices: Vec<Choice> = ones.into_iter().rev().map(Choice::Place).collect();
        let can_hide =
            |one: &Task<'_, M>| one.output.is_none() || !is_free && self.can_hide(urgent, horizon);
        if self.tasks.get(urgent).is_some_and(can_hide) {
            choices.push(Choice::Hide(urgent));
        }
        choices
    }

    /// The operations on the path, in real time.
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
