//! Is a history linearizable?
//!
//! A history records when each operation on a shared object was invoked, when it completed, and with what
//! result. It is *linearizable* (Herlihy and Wing, "Linearizability: A Correctness Condition for Concurrent
//! Objects", TOPLAS 1990) if every operation can be given one moment between its invocation and its completion
//! at which it takes effect, such that a single-threaded object, the [`Model`], gives the same results in that
//! order.
//!
//! [`check`] returns such an order, or the operation that cannot be placed. Linearizability is local, so each key
//! is searched on its own (`search`). If a history is linearizable, so is each of its prefixes; bisection finds
//! the longest that is.
//!
//! The problem is NP-complete (Gibbons and Korach, "Testing Shared Memories", 1997), so some histories take too long:
//! an account that more than about five clients update concurrently, or one key that dozens of clients use with few
//! distinct values. [`check_while`] lets the caller stop the check.

use std::collections::BTreeMap;

#[cfg(not(target_arch = "wasm32"))]
pub mod compiled;
mod history;
mod model;
pub mod models;
mod search;
mod sources;

pub use history::{History, Operation, OperationId, Outcome};
pub use model::Model;
pub use search::Task;
use search::{OrderSearch, Stopped};

/// The result of checking a history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// An order in which a single-threaded object gives the same results. It has every operation that
    /// completed, none that failed, and those open ones whose effect was seen.
    Linearizable(Vec<OperationId>),
    /// No order explains the results.
    NotLinearizable(Refutation),
}

/// Why a history is not linearizable.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refutation {
    /// The operation that completes right after the longest linearizable prefix. If the event after the prefix is a
    /// failure, this is an earlier operation whose result is possible only if the failed operation took effect.
    pub cannot_place: OperationId,
    /// The length of the longest linearizable prefix, in events.
    pub events: usize,
    /// A valid order of the operations in the longest linearizable prefix.
    pub before: Vec<OperationId>,
}

/// The check was stopped before it was done.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Interrupted {
    /// Whether the history is already known not to be linearizable, although the offending operation is not yet known.
    pub is_refuted: bool,
}

/// Checks whether `history` is linearizable. Each key identifies an independent object that follows `model`.
pub fn check<K: Clone + Ord, M: Model>(
    model: &M,
    history: &History<(K, M::Input), M::Output>,
) -> Verdict {
    check_while(model, history, &|| true).expect("nothing interrupts it")
}

/// Checks whether `history` is linearizable. Polls `go_on`, and stops with `Interrupted` if that returns `false`.
pub fn check_while<K: Clone + Ord, M: Model>(
    model: &M,
    history: &History<(K, M::Input), M::Output>,
    go_on: &dyn Fn() -> bool,
) -> Result<Verdict, Interrupted> {
    let check = Check { model, history, parts: parts(history), go_on };
    let order = check.order(history.events());
    match order.map_err(|Stopped| Interrupted { is_refuted: false })? {
        Some(order) => Ok(Verdict::Linearizable(order)),
        None => {
            let why = check.refute().map_err(|Stopped| Interrupted { is_refuted: true })?;
            Ok(Verdict::NotLinearizable(why))
        }
    }
}

/// Groups the operations of `history` by key.
pub fn parts<K: Clone + Ord, I, O>(history: &History<(K, I), O>) -> BTreeMap<K, Vec<OperationId>> {
    let mut parts: BTreeMap<K, Vec<OperationId>> = BTreeMap::new();
    for (id, operation) in history.operations().iter().enumerate() {
        parts.entry(operation.input.0.clone()).or_default().push(id);
    }
    parts
}

struct Check<'c, K, M: Model> {
    model: &'c M,
    history: &'c History<(K, M::Input), M::Output>,
    parts: BTreeMap<K, Vec<OperationId>>,
    go_on: &'c dyn Fn() -> bool,
}

impl<K: Clone + Ord, M: Model> Check<'_, K, M> {
    /// Returns a linearization of the history's first `events` events, if there is one.
    fn order(&self, events: usize) -> Result<Option<Vec<OperationId>>, Stopped> {
        let orders = self.parts.values().map(|part| self.order_part(part, events, events));
        let orders: Option<Vec<_>> = orders.collect::<Result<_, Stopped>>()?;
        Ok(orders.map(|orders| self.merge(&orders, events)))
    }

    /// Returns a linearization of one object's operations in the first `events` events, if there is one. Leaves out the
    /// operations that fail within the first `failures` events.
    fn order_part(
        &self,
        part: &[OperationId],
        events: usize,
        failures: usize,
    ) -> Result<Option<Vec<OperationId>>, Stopped> {
        let mut tasks: Vec<Task<'_, M>> = Vec::new();
        let begun = part.partition_point(|&id| self.history.operations()[id].invoked < events);
        for &id in &part[..begun] {
            let Operation { input: (_, input), invoked, outcome } = &self.history.operations()[id];
            let (output, begin) = match outcome {
                Outcome::Ok { output, at } if *at < events => (Some(output), events - at),
                Outcome::Failed { at } if *at < failures => continue,
                _ => (None, 0),
            };
            if output.is_some() || !self.model.only_reads(input, output) {
                tasks.push(Task { id, input, output, begin, due: events - invoked });
            }
        }
        tasks.reverse();
        match self.model.order(&tasks) {
            Some(order) => Ok(order),
            None => OrderSearch::of(self.model, &tasks).run(self.go_on),
        }
    }

    /// Finds the point at which the history stops being linearizable. The history must not be linearizable.
    fn refute(&self) -> Result<Refutation, Stopped> {
        let mut wrong = self.history.events();
        for part in self.parts.values() {
            wrong = self.shortest_wrong(part, wrong, |events| events)?;
        }
        let ended = |event: usize| {
            let mut operations = self.history.operations().iter();
            operations.position(|one| one.ended() == Some(event)).expect("only an end can be wrong")
        };
        let mut cannot_place = ended(wrong - 1);
        let last = &self.history.operations()[cannot_place];
        if !last.is_ok() {
            let part = &self.parts[&last.input.0];
            cannot_place = ended(self.shortest_wrong(part, wrong, |_| wrong)? - 1);
        }
        let before = self.order(wrong - 1)?.expect("a shorter prefix is linearizable");
        Ok(Refutation { cannot_place, events: wrong - 1, before })
    }

    /// Returns the length of one object's shortest non-linearizable prefix, or `most` if none is shorter than that.
    fn shortest_wrong(
        &self,
        part: &[OperationId],
        most: usize,
        failures: impl Fn(usize) -> usize,
    ) -> Result<usize, Stopped> {
        let is_right = |events| {
            let order = self.order_part(part, events, failures(events));
            order.map(|order| order.is_some())
        };
        if is_right(most)? {
            return Ok(most);
        }
        let (mut right, mut wrong) = (0, most);
        while right + 1 < wrong {
            let middle = right.midpoint(wrong);
            if is_right(middle)? { right = middle } else { wrong = middle }
        }
        Ok(wrong)
    }

    /// Merges the objects' orders into one. Takes the operations in order of completion, and for each appends its
    /// object's order up to and including that operation.
    fn merge(&self, orders: &[Vec<OperationId>], events: usize) -> Vec<OperationId> {
        let mut completed: Vec<(usize, usize, usize)> = Vec::new();
        for (object, order) in orders.iter().enumerate() {
            for (index, &id) in order.iter().enumerate() {
                let operation = &self.history.operations()[id];
                let end = operation.ended().filter(|&end| end < events);
                completed.extend(end.map(|end| (end, object, index)));
            }
        }
        completed.sort_unstable();
        let (mut merged, mut done) = (Vec::new(), vec![0; orders.len()]);
        for (_, object, index) in completed {
            merged.extend(orders[object].get(done[object]..=index).unwrap_or_default());
            done[object] = done[object].max(index + 1);
        }
        merged
    }
}
