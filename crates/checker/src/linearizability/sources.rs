//! Which operations can give another what it needs.
//!
//! A read of 3 needs a write of 3 before it, and no other write in between. That write is its *source*. In
//! general: take all operations that change whether the condition holds which an operation needs. The last of
//! them before the operation is its source. So the source was invoked before the operation completed, and it did
//! not complete before another of them began that itself completed before the operation was invoked.
//!
//! An operation that has no possible source left cannot be placed. That finds most wrong results at once, and
//! keeps the search from using up a source that another operation will need.

use super::Model;
use super::search::Task;

pub(super) struct Sources {
    /// For each operation, how many possible sources have no place yet; `None` if it needs none.
    left: Vec<Option<u32>>,
    /// For each operation, those whose source it can be.
    gives: Vec<Vec<u32>>,
}

impl Sources {
    /// Of tasks in the order in which they are due.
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
            // The source does not complete before this.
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

    /// Whether an operation has no possible source from the start.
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
