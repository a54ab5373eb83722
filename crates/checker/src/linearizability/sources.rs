//! Tracks which operations can establish the precondition of another operation.
//!
//! A read of 3 needs a write of 3 before it, and no other write in between. That write is the read's *source*. In
//! general, an operation's source is the last operation before it that affects its precondition. So a source must be
//! invoked before the operation completes. Also, no other operation that affects the precondition may lie entirely
//! between the source's completion and the operation's invocation.
//!
//! An operation that has no possible source left cannot be placed. That finds most wrong results at once, and
//! keeps the search from using up a source that another operation will need.

use super::Model;
use super::search::Task;

pub(super) struct Sources {
    /// The number of unplaced possible sources of each operation, or `None` if the operation needs no source.
    left: Vec<Option<u32>>,
    /// The operations for which each operation is a possible source.
    gives: Vec<Vec<u32>>,
}

impl Sources {
    /// Finds the possible sources of each task. `tasks` must be sorted by `due`.
    pub(super) fn of<M: Model>(model: &M, tasks: &[Task<'_, M>]) -> Self {
        let anything = model.anything();
        let changes = |&one: &usize| !model.only_reads(tasks[one].input, tasks[one].output);
        let (open, mut done): (Vec<usize>, Vec<usize>) =
            (0..tasks.len()).filter(changes).partition(|&one| tasks[one].output.is_none());
        done.sort_by_key(|&one| tasks[one].begin);
        let last_due = done.iter().scan(0, |last, &one| {
            *last = tasks[one].due.max(*last);
            Some(*last)
        });
        let last_due: Vec<usize> = last_due.collect();
        let mut sources =
            Sources { left: vec![None; tasks.len()], gives: vec![Vec::new(); tasks.len()] };
        for (number, one) in tasks.iter().enumerate().filter(|(_, one)| one.output.is_some()) {
            let Some(needed) = one.before(model, &anything).filter(|it| *it != anything) else {
                continue;
            };
            let begun = |time: usize| done.partition_point(|&other| tasks[other].begin <= time);
            // The earliest time at which a source can have completed, counted back from the end of the history.
            let mut end = usize::MAX;
            for other in done[begun(one.due)..].iter().map(|&other| &tasks[other]) {
                if other.begin >= end {
                    break;
                }
                if other.due < end && other.before(model, &needed).as_ref() != Some(&needed) {
                    end = other.due;
                }
            }
            if end == usize::MAX && model.holds_at_first(&needed) {
                continue;
            }
            let can_give = |&other: &usize| {
                other != number
                    && tasks[other].due > one.begin
                    && tasks[other].before(model, &needed).is_some_and(|before| before != needed)
            };
            let near = (0..begun(end)).rev().take_while(|&place| last_due[place] > one.begin);
            let near = near.map(|place| done[place]);
            let found: Vec<usize> = near.chain(open.iter().copied()).filter(can_give).collect();
            sources.left[number] = Some(found.len() as u32);
            found.into_iter().for_each(|source| sources.gives[source].push(number as u32));
        }
        sources
    }

    /// Returns whether some operation needs a source but has no possible one. Call this before placing any operation.
    pub(super) fn are_missing(&self) -> bool {
        self.left.contains(&Some(0))
    }

    /// Places an operation. Returns whether each one that is still to be placed has a possible source left.
    pub(super) fn place(&mut self, one: usize, placed: &[bool]) -> bool {
        let mut all = true;
        for &other in &self.gives[one] {
            if let Some(left) = &mut self.left[other as usize] {
                *left -= 1;
                all &= *left > 0 || placed[other as usize];
            }
        }
        all
    }

    /// Undoes `place`.
    pub(super) fn take_back(&mut self, one: usize) {
        for &other in &self.gives[one] {
            if let Some(left) = &mut self.left[other as usize] {
                *left += 1;
            }
        }
    }
}
