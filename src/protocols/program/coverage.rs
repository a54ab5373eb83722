//! The record of what a program did in the runs of a search. That every law holds says nothing of a line that never ran.

use std::collections::{BTreeMap, BTreeSet};

use litemap::LiteMap;
use xxhash_rust::xxh3::xxh3_64;

use super::call::{Api, Need, Start};
use super::{Ending, Next};
use crate::kernel::Span;
use crate::python::Data;

/// Half of the longest outage that a search tries.
const LONG: Span = Span::s(3_600);

#[derive(Clone, Debug, Default)]
pub(crate) struct Coverage {
    /// The first lines of all statements.
    pub(super) lines: BTreeSet<u32>,
    pub(super) ran: BTreeSet<u32>,
    /// The classes of the exceptions that left `pay`, with their lines.
    pub raised: BTreeMap<String, BTreeSet<u32>>,
    pub uses_http: bool,
    pub uses_random: bool,
    pub uses_clock: bool,
    /// A line at which it has sent several charges at once.
    pub(super) charges_at_once: Option<u32>,
    /// A line that has started a timer of more than [`LONG`].
    pub(super) waits_long: Option<u32>,
    /// Whether a worker's random values have come again.
    pub repeats_draws: bool,
    /// The statements that have run since [`Coverage::end_search`].
    ran_lately: BTreeSet<u32>,
    /// The statements that have run in a search with faults.
    pub(super) ran_with_faults: BTreeSet<u32>,
    /// Each order, with the line and the key of its first charge that had one.
    pub(super) keys: Vec<(u32, u32, String)>,
    /// Whether an order was charged with another key, in this run or in another.
    pub(super) changes_key: bool,
    /// Whether a charge had no key.
    pub(super) omits_key: bool,
    /// The terms of each charge, by a hash of its order and key.
    terms: LiteMap<u64, u64>,
    /// A line that has sent an order's key with other terms than before, in this run or in another.
    pub(super) changes_terms: Option<u32>,
}

/// The lines that an engine reports with a call.
#[derive(Debug, Default)]
pub(crate) struct Lines {
    /// Since the last reply.
    ran: Vec<u32>,
    /// All statements, if the program was loaded since the last reply.
    all: Vec<u32>,
}

impl Lines {
    /// Takes the lists `ran` and `lines` from the end of a call's arguments.
    pub(crate) fn take_from(arguments: &mut Vec<Data>) -> Lines {
        let mut lines = Lines::default();
        while let Some(Data::List(list)) = arguments.last() {
            let into = match list.first() {
                Some(Data::Str(name)) if name == "ran" => &mut lines.ran,
                Some(Data::Str(name)) if name == "lines" => &mut lines.all,
                _ => break,
            };
            into.extend(
                list.iter().filter_map(|it| {
                    if let Data::Int(line) = it { Some(*line as u32) } else { None }
                }),
            );
            arguments.pop();
        }
        lines
    }
}

impl Coverage {
    pub(super) fn note(&mut self, next: &Next, lines: &Lines) {
        self.lines.extend(&lines.all);
        self.ran.extend(&lines.ran);
        self.ran_lately.extend(&lines.ran);
        if let Some(Ending::Raised { error, line }) = &next.ended {
            let class = error.split(':').next().unwrap_or_default();
            self.raised.entry(class.into()).or_default().insert(*line);
        }
        let is_http = |start: &Start| matches!(start, Start::Bank(it) if it.api != Api::Module);
        self.uses_http |= next.place.starts.iter().any(|(_, start)| is_http(start));
        let charges = next.place.starts.iter().filter_map(|(_, start)| match start {
            Start::Bank(request) if request.charge.is_some() => Some(request),
            _ => None,
        });
        self.omits_key |= charges.clone().flat_map(|it| &it.charge).any(|it| it.key.is_none());
        if charges.count() > 1 {
            self.charges_at_once = self.charges_at_once.max(Some(next.place.line));
        }
        let is_long =
            |start: &Start| matches!(start, Start::Sleep(it) | Start::Timeout(it) if *it > LONG);
        if next.place.starts.iter().any(|it| is_long(&it.1)) {
            self.waits_long.get_or_insert(next.place.line);
        }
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
        match self.keys.iter().find(|it| it.0 == order) {
            Some(first) => self.changes_key |= first.2 != key,
            None => self.keys.push((order, line, key.into())),
        }
    }

    pub(super) fn end_search(&mut self, had_faults: bool) {
        let ran = std::mem::take(&mut self.ran_lately);
        self.ran_with_faults.extend(ran.iter().filter(|_| had_faults));
    }

    /// Lists the statements that never ran, as the first and last line of each stretch.
    pub(crate) fn never_ran(&self) -> Vec<(u32, u32)> {
        let lines: Vec<u32> = self.lines.iter().copied().collect();
        let stretches = lines.split(|line| self.ran.contains(line));
        stretches.filter_map(|it| Some((*it.first()?, *it.last()?))).collect()
    }
}
