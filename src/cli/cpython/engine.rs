//! Answers each history with as few forks and as little replay as it can.
//!
//! The histories of a search form a tree. A process that waits at a history goes on with the first reply that is
//! asked for. Each other reply needs a fork of a checkpoint further up, and a replay from there.

use std::collections::{HashMap, HashSet};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::Path;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use super::launch::{Janitor, Launched, launch};
use super::pool::{Checkpoint, Pool, Waiting};
use super::process::{Door, Failure, Message, Process, Report};
use crate::python::{Call, Data, Paused, Reply, pasted};

/// Seconds of replay that are worth a checkpoint, which costs a fork.
const REPLAY_PER_CHECKPOINT: f64 = 0.004;

/// Each takes a few megabytes, and one of our open files.
const MOST_PROCESSES: usize = 256;

/// A history that has been run.
struct Known {
    paused: Paused,
    /// A checksum of all its calls.
    trail: u32,
    /// About how long its last step takes.
    seconds: f64,
    can_fork: bool,
}

struct Memory {
    known: HashMap<u128, Known>,
    pool: Pool,
    /// The modules that the origin was told to import.
    imported: HashSet<String>,
}

/// How to reach a history.
struct Plan {
    /// How many of its replies `process` has had.
    start: usize,
    process: Waiting,
    /// After how many replies to leave a checkpoint behind.
    checkpoint: Option<usize>,
}

/// The user's own Python, ready to run one program.
pub(in crate::cli) struct CPython {
    memory: Mutex<Memory>,
    origin: Checkpoint,
    door: Door,
    versions: String,
    _janitor: Janitor,
}

impl CPython {
    /// Starts `python`, a path or a name on `PATH`, for the program `text`. Modules beside `file` can be imported.
    pub(in crate::cli) fn start(
        python: &Path,
        file: Option<&Path>,
        text: &str,
    ) -> Result<CPython, String> {
        let Launched { origin, door, janitor, versions, open_files } =
            launch(python, file, &pasted::clean(text))?;
        let pool = Pool::new(MOST_PROCESSES.min(open_files / 2));
        let memory = Mutex::new(Memory { known: HashMap::new(), pool, imported: HashSet::new() });
        Ok(CPython {
            memory,
            origin: Arc::new(Mutex::new(origin)),
            door,
            versions,
            _janitor: janitor,
        })
    }

    /// Names the Python and the program's libraries: "CPython 3.11.7, redis 8.2.1".
    pub(in crate::cli) fn versions(&self) -> String {
        self.versions.clone()
    }

    /// Runs the program up to the first call without a reply, as [`crate::python::run`] does.
    pub(in crate::cli) fn run(&self, replies: &[Reply]) -> Paused {
        let states = states(replies);
        let state = states[replies.len()];
        if let Some(known) = lock(&self.memory).known.get(&state) {
            return known.paused.clone();
        }
        self.reach(replies, &states).unwrap_or_else(|failure| {
            let paused = gap(failure, state);
            let known = Known { paused, trail: 0, seconds: 0.0, can_fork: false };
            lock(&self.memory).known.entry(state).or_insert(known).paused.clone()
        })
    }

    fn reach(&self, replies: &[Reply], states: &[u128]) -> Result<Paused, Failure> {
        let Plan { mut start, process, checkpoint } = self.plan(states);
        let mut process = match process {
            Waiting::Tip(process) => process,
            Waiting::Checkpoint(checkpoint) => lock(&checkpoint).fork(&self.door)?,
        };
        if start == 0 {
            // A fork of the origin runs up to its first call by itself.
            let first = self.remember(process.receive()?, &states[..1], 0)?;
            if replies.is_empty() {
                return Ok(first);
            }
        }
        if let Some(stop) = checkpoint {
            if stop > start {
                self.advance(&mut process, &replies[start..stop], &states[..=stop])?;
            }
            let copy = process.fork(&self.door)?;
            let checkpoint = Waiting::Checkpoint(Arc::new(Mutex::new(process)));
            lock(&self.memory).pool.put(states[stop], checkpoint);
            (process, start) = (copy, stop);
        }
        let paused = self.advance(&mut process, &replies[start..], states)?;
        if goes_on(&paused) {
            lock(&self.memory).pool.put(paused.state, Waiting::Tip(process));
        }
        Ok(paused)
    }

    /// Picks the process that is nearest to the last of `states`.
    fn plan(&self, states: &[u128]) -> Plan {
        let mut memory = lock(&self.memory);
        let Memory { known, pool, .. } = &mut *memory;
        let before = 1..states.len() - 1;
        let nearest = before.clone().rev().find_map(|at| Some((at, pool.take(states[at])?)));
        let (start, process) =
            nearest.unwrap_or_else(|| (0, Waiting::Checkpoint(Arc::clone(&self.origin))));

        let last_checkpoint =
            before.clone().rev().find(|at| pool.has_checkpoint(states[*at])).unwrap_or(0);
        let mut seconds = 0.0;
        let mut checkpoint = None;
        for at in last_checkpoint + 1..before.end {
            let Some(known) = known.get(&states[at]) else { continue };
            seconds += known.seconds;
            if at >= start && known.can_fork && seconds > REPLAY_PER_CHECKPOINT {
                checkpoint = Some(at);
            }
        }
        Plan { start, process, checkpoint }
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
        self.remember(process.receive()?, states, replies.len())
    }

    /// Checks a report on the last of `states` against earlier ones, and keeps it. It took `steps` replies.
    fn remember(&self, report: Report, states: &[u128], steps: usize) -> Result<Paused, Failure> {
        let count = states.len() - 1;
        let paused = Paused { state: states[count], ..report.paused };
        let mut memory = lock(&self.memory);
        let known =
            |at: usize| memory.known.get(&states[at]).filter(|known| goes_on(&known.paused));
        let differs = |at: usize, trail: u32| known(at).is_some_and(|known| known.trail != trail);
        let previous = count.checked_sub(1);
        let strayed = if report.replies < count {
            known(report.replies).is_some()
        } else {
            differs(count, report.trail)
                || previous.is_some_and(|at| differs(at, report.trail_before))
        };
        if strayed {
            let what = "the program does not repeat itself: with the same replies, it made other calls. \
                        It depends on something that is not simulated, such as a file or an object's address";
            let line = previous.and_then(known).map_or(paused.line, |known| known.paused.line);
            return Err(Failure { what: what.into(), line });
        }
        let can_fork = report.can_fork && goes_on(&paused);
        let seconds = report.seconds / steps.max(1) as f64;
        let known = Known { paused, trail: report.trail, seconds, can_fork };
        let paused = memory.known.entry(states[count]).or_insert(known).paused.clone();

        // Libraries import parts of themselves late. From now on the origin has these too.
        let new: Vec<String> = report
            .imported
            .into_iter()
            .filter(|name| memory.imported.insert(name.clone()))
            .collect();
        if !new.is_empty() {
            memory.pool.clear();
            drop(memory);
            lock(&self.origin).send(&Message::Import(&new))?;
        }
        Ok(paused)
    }
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Hashes each prefix of a history, from the empty one to the whole.
///
/// Only the replies tell where a program is: CPython does not show, for one, how far a `for` loop has come.
fn states(replies: &[Reply]) -> Vec<u128> {
    let mut hasher = DefaultHasher::new();
    let mut states = vec![1];
    for reply in replies {
        reply.hash(&mut hasher);
        let high = hasher.finish();
        high.hash(&mut hasher);
        states.push(u128::from(high) << 64 | u128::from(hasher.finish()));
    }
    states
}

fn goes_on(paused: &Paused) -> bool {
    paused.call.as_ref().is_some_and(|call| call.name != "gap")
}

fn gap(Failure { what, line }: Failure, state: u128) -> Paused {
    let arguments = vec![Data::Str(what), Data::List(vec![Data::Str("ran".into())])];
    let call = Some(Call { name: "gap".into(), arguments });
    Paused { call, line, state, ended: None, variables: Vec::new(), printed: String::new() }
}
