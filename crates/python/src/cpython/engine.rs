//! Answers each history with as few forks and as little replay as it can.
//!
//! The histories of a search form a tree. A process that waits at a history goes on with the first reply that is
//! asked for. Each other reply needs a fork of a checkpoint further up, and a replay from there. A long replay leaves
//! new checkpoints along its way.

use std::collections::HashSet;
use std::path::Path;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use super::histories::{Histories, goes_on, states};
use super::launch::{Janitor, Launched, launch};
use super::pool::{Checkpoint, Pool, Waiting};
use super::process::{Door, Failure, Message, Process, Report};
use crate::{Paused, Reply, pasted};

/// Each takes 4 to 10 MB, and one of our open files.
const MOST_PROCESSES: usize = 128;

/// The user's own Python, ready to run one program.
pub struct CPython {
    histories: Mutex<Histories>,
    pool: Mutex<Pool>,
    /// The process that has only imported the libraries.
    origin: Checkpoint,
    /// The modules that the origin was told to import later.
    imported: Mutex<HashSet<String>>,
    door: Door,
    versions: String,
    _janitor: Janitor,
}

impl CPython {
    /// Starts `python`, a path or a name on `PATH`, for the program `text`. Modules beside `file` can be imported.
    /// `hash_seed` decides the order of sets.
    pub fn start(
        python: &Path,
        file: Option<&Path>,
        text: &str,
        hash_seed: u8,
    ) -> Result<CPython, String> {
        let Launched { origin, door, janitor, versions, open_files } =
            launch(python, file, &pasted::clean(text), hash_seed)?;
        Ok(CPython {
            histories: Mutex::default(),
            pool: Mutex::new(Pool::new(MOST_PROCESSES.min(open_files / 2))),
            origin: Arc::new(Mutex::new(origin)),
            imported: Mutex::default(),
            door,
            versions,
            _janitor: janitor,
        })
    }

    /// Names the Python and the program's libraries: "CPython 3.11.7, redis 8.2.1".
    pub fn versions(&self) -> String {
        self.versions.clone()
    }

    /// Runs the program up to the first call without a reply, as `python::run` does.
    pub fn run(&self, replies: &[Reply]) -> Paused {
        let states = states(replies);
        let state = states[replies.len()];
        if let Some(paused) = lock(&self.histories).paused(state) {
            return paused;
        }
        self.reach(replies, &states)
            .unwrap_or_else(|failure| lock(&self.histories).add_gap(state, failure))
    }

    /// Brings a process to the end of `replies`. `states` has the state after each number of them.
    fn reach(&self, replies: &[Reply], states: &[u128]) -> Result<Paused, Failure> {
        let nearest = {
            let mut pool = lock(&self.pool);
            (1..replies.len()).rev().find_map(|at| Some((at, pool.take(states[at])?)))
        };
        let (mut at, mut process) = match nearest {
            Some((at, Waiting::Tip(process))) => (at, process),
            Some((at, Waiting::Checkpoint(checkpoint))) => {
                (at, lock(&checkpoint).fork(&self.door)?)
            }
            None => (0, lock(&self.origin).fork(&self.door)?),
        };
        if at == 0 {
            // A fork of the origin runs up to its first call by itself.
            let first = self.receive(&mut process, &states[..1], 0)?;
            if replies.is_empty() {
                return Ok(first);
            }
        }
        let stops = lock(&self.histories).checkpoints(&states[..replies.len()], at);
        for stop in stops {
            self.advance(&mut process, &replies[at..stop], &states[..=stop])?;
            let copy = process.fork(&self.door)?;
            lock(&self.pool).put(states[stop], Waiting::Checkpoint(Arc::new(Mutex::new(process))));
            (at, process) = (stop, copy);
        }
        let paused = self.advance(&mut process, &replies[at..], states)?;
        if goes_on(&paused) {
            lock(&self.pool).put(paused.state, Waiting::Tip(process));
        }
        Ok(paused)
    }

    /// Gives a process the replies that lead it to the last of `states`.
    fn advance(
        &self,
        process: &mut Process,
        replies: &[Reply],
        states: &[u128],
    ) -> Result<Paused, Failure> {
        let values = replies.iter().map(|reply| match reply {
            Reply::Value(value) => Ok(value),
            Reply::Raise { class, .. } => {
                Err(Failure { what: format!("a reply cannot raise {class}"), line: 0 })
            }
        });
        process.send(&Message::Replies(values.collect::<Result<_, _>>()?))?;
        self.receive(process, states, replies.len())
    }

    /// Waits until a process has taken `steps` replies, and is at the last of `states`.
    fn receive(
        &self,
        process: &mut Process,
        states: &[u128],
        steps: usize,
    ) -> Result<Paused, Failure> {
        let mut report: Report = process.receive()?;
        self.import(std::mem::take(&mut report.imported))?;
        lock(&self.histories).add(states, report, steps)
    }

    /// Has the origin import what a library imported only when it was used, so that later forks need not.
    fn import(&self, mut modules: Vec<String>) -> Result<(), Failure> {
        modules.retain(|name| lock(&self.imported).insert(name.clone()));
        if modules.is_empty() {
            return Ok(());
        }
        lock(&self.origin).send(&Message::Import(&modules))?;
        lock(&self.pool).clear();
        Ok(())
    }
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
