//! The record of what a program did in the runs of a search. A passing search proves nothing about a line that never
//! ran.

use std::collections::{BTreeMap, BTreeSet};

use faultline_python_calls::Data;
use litemap::LiteMap;
use xxhash_rust::xxh3::xxh3_64;

use super::call::{Api, Need, Start};
use super::{Ending, Next};

#[derive(Clone, Debug, Default)]
pub struct Coverage {
    /// The first lines of all statements.
    lines: BTreeSet<u32>,
    ran: BTreeSet<u32>,
    /// The classes of the exceptions that `pay` did not catch, with their lines.
    pub raised: BTreeMap<String, BTreeSet<u32>>,
    /// The first uncaught exception of each class on each line, with its message.
    pub errors: Vec<(u32, String)>,
    pub uses_http: bool,
    pub uses_redis: bool,
    pub uses_random: bool,
    pub uses_clock: bool,
    /// Whether a worker's random values have started to repeat.
    pub repeats_draws: bool,
    /// The environment variables that the program looked up. None of them is set.
    pub unset: BTreeSet<String>,
    /// The first idempotency key sent for each order.
    pub keys: Vec<SentKey>,
    /// The parameter hash of each charge, keyed by a hash of its order and idempotency key.
    terms: LiteMap<u64, u64>,
    /// The first line that reused an order's idempotency key with different parameters, in any run.
    pub changes_terms: Option<u32>,
}

/// An idempotency key that a line has sent.
#[derive(Clone, Debug)]
pub struct SentKey {
    pub order: u32,
    pub line: u32,
    pub text: String,
}

/// The coverage data that an interpreter reports with a call.
#[derive(Debug, Default)]
pub struct Lines {
    /// The lines that ran since the last reply.
    ran: Vec<u32>,
    /// The lines of all statements, if the program was loaded since the last reply.
    all: Vec<u32>,
    /// The environment variables that were looked for since the last reply.
    unset: Vec<String>,
}

impl Lines {
    /// Takes the lists `ran`, `lines` and `unset` from the end of a call's arguments.
    pub fn take_from(arguments: &mut Vec<Data>) -> Lines {
        let mut lines = Lines::default();
        while let Some(Data::List(list)) = arguments.last()
            && let [Data::Str(name), items @ ..] = &list[..]
            && ["ran", "lines", "unset"].contains(&name.as_str())
        {
            for item in items {
                match item {
                    Data::Int(line) if name == "ran" => lines.ran.push(*line as u32),
                    Data::Int(line) => lines.all.push(*line as u32),
                    Data::Str(variable) => lines.unset.push(variable.clone()),
                    _ => {}
                }
            }
            arguments.pop();
        }
        lines
    }
}

impl Coverage {
    pub(super) fn note(&mut self, next: &Next, lines: &Lines) {
        self.lines.extend(&lines.all);
        self.ran.extend(&lines.ran);
        self.unset.extend(lines.unset.iter().cloned());
        if let Some(Ending::Raised { error, line }) = &next.ended {
            let class = error.split(':').next().unwrap_or_default();
            if self.raised.entry(class.into()).or_default().insert(*line) {
                self.errors.push((*line, error.clone()));
            }
        }
        let is_http = |start: &Start| matches!(start, Start::Bank(it) if it.api != Api::Module);
        self.uses_http |= next.place.starts.iter().any(|(_, start)| is_http(start));
        self.uses_redis |=
            next.place.starts.iter().any(|(_, start)| matches!(start, Start::Redis { .. }));
        self.uses_random |= next.place.need == Need::Random;
        self.uses_clock |= matches!(next.place.need, Need::Now | Need::Monotonic);
    }

    pub(super) fn note_key(&mut self, order: u32, line: u32, key: &str, terms: Option<u64>) {
        if let Some(terms) = terms
            && *self.terms.entry(xxh3_64(key.as_bytes()) ^ u64::from(order)).or_insert(terms)
                != terms
        {
            self.changes_terms.get_or_insert(line);
        }
        if self.keys.iter().all(|key| key.order != order) {
            self.keys.push(SentKey { order, line, text: key.into() });
        }
    }

    /// Lists the first line of each statement that ran, in order.
    pub fn ran(&self) -> Vec<u32> {
        self.ran.iter().copied().collect()
    }

    /// Lists the statements that never ran, as the first and last line of each stretch.
    pub fn never_ran(&self) -> Vec<(u32, u32)> {
        let lines: Vec<u32> = self.lines.iter().copied().collect();
        let stretches = lines.split(|line| self.ran.contains(line));
        stretches.filter_map(|it| Some((*it.first()?, *it.last()?))).collect()
    }
}
