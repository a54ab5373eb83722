//! The processes that wait at some history, so that a longer history need not be replayed from its start.

use std::collections::HashMap;
use std::sync::{Arc, Mutex};

use super::process::Process;

/// A process that stays at its history, and is forked for each way on from there.
pub(super) type Checkpoint = Arc<Mutex<Process>>;

/// A process that waits at a history.
pub(super) enum Waiting {
    /// Goes on with the first reply that is asked for.
    Tip(Process),
    Checkpoint(Checkpoint),
}

/// Processes by the state of their history. Past its capacity, it ends the one that was unused for longest.
pub(super) struct Pool {
    processes: HashMap<u128, (Waiting, u64)>,
    capacity: usize,
    clock: u64,
}

impl Pool {
    pub(super) fn new(capacity: usize) -> Pool {
        Pool { processes: HashMap::new(), capacity, clock: 0 }
    }

    pub(super) fn put(&mut self, state: u128, process: Waiting) {
        self.clock += 1;
        self.processes.insert(state, (process, self.clock));
        if self.processes.len() > self.capacity {
            let oldest = self.processes.iter().min_by_key(|(_, (_, used))| *used);
            if let Some(state) = oldest.map(|(state, _)| *state) {
                self.processes.remove(&state);
            }
        }
    }

    /// Takes a tip out, or shares a checkpoint.
    pub(super) fn take(&mut self, state: u128) -> Option<Waiting> {
        let (process, _) = self.processes.remove(&state)?;
        if let Waiting::Checkpoint(checkpoint) = &process {
            self.put(state, Waiting::Checkpoint(Arc::clone(checkpoint)));
        }
        Some(process)
    }

    pub(super) fn clear(&mut self) {
        self.processes.clear();
    }
}
