//! What a program did in the runs of a search. That every law holds says nothing of a line that never ran.

use std::collections::{BTreeMap, BTreeSet};

use super::call::{Api, Start};
use super::{Call, Ending, Next, Program};
use crate::python::Data;

const UNTRIED_CHARGE: &str = "this may charge, and it never ran; the program reads a clock or draws random values, of which \
    the search tries only some. Make the line run, or remove it";
const RACING_THREADS: &str =
    "threads charge at the same time, and only one of their orders is tried";

#[derive(Clone, Debug, Default)]
pub(crate) struct Coverage {
    /// The first lines of all statements.
    lines: BTreeSet<u32>,
    ran: BTreeSet<u32>,
    /// The classes of the exceptions that left `pay`, with their lines.
    pub raised: BTreeMap<String, BTreeSet<u32>>,
    pub uses_http: bool,
    pub uses_random: bool,
    /// Whether it has read a clock or drawn any random value. A search tries only some of their values.
    is_sampled: bool,
    /// A line at which it has sent several charges at once.
    charges_at_once: Option<u32>,
}

/// The lines that an engine reports with a call.
#[derive(Debug, Default)]
pub(super) struct Lines {
    /// Since the last reply.
    ran: Vec<u32>,
    /// All statements, if the program was loaded since the last reply.
    all: Vec<u32>,
}

impl Lines {
    /// Takes the lists `ran` and `lines` from the end of a call's arguments.
    pub(super) fn take_from(arguments: &mut Vec<Data>) -> Lines {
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
        if let Some(Ending::Raised { error, line }) = &next.ended {
            let class = error.split(':').next().unwrap_or_default();
            self.raised.entry(class.into()).or_default().insert(*line);
        }
        let is_http = |start: &Start| matches!(start, Start::Bank(it) if it.api != Api::Module);
        self.uses_http |= next.place.starts.iter().any(|(_, start)| is_http(start));
        let charges = next
            .place
            .starts
            .iter()
            .filter(|it| matches!(&it.1, Start::Bank(it) if it.charge.is_some()));
        if charges.count() > 1 {
            self.charges_at_once = self.charges_at_once.max(Some(next.place.line));
        }
        self.uses_random |= next.place.call == Call::Random;
        self.is_sampled |=
            matches!(next.place.call, Call::Random | Call::Unique | Call::Now | Call::Monotonic);
    }

    /// Finds a line of which a search that has found nothing proves too little, and the reason.
    pub(crate) fn doubt(&self, program: &Program) -> Option<(u32, &'static str)> {
        let racing = self.charges_at_once.filter(|_| program.source().contains("Thread"));
        (self.untried_charge(program).map(|line| (line, UNTRIED_CHARGE)))
            .or(racing.map(|line| (line, RACING_THREADS)))
    }

    /// Finds a line that looks like a charge and never ran, if another time or random value could lead there.
    fn untried_charge(&self, program: &Program) -> Option<u32> {
        let charges = |line: &u32| {
            let code = program.line(*line).to_ascii_lowercase();
            !code.starts_with("def ")
                && ["charge(", ".post(", ".create("].iter().any(|call| code.contains(call))
        };
        self.lines.difference(&self.ran).copied().filter(|_| self.is_sampled).find(charges)
    }

    /// Lists the statements that never ran, as the first and last line of each stretch.
    pub(crate) fn never_ran(&self) -> Vec<(u32, u32)> {
        let lines: Vec<u32> = self.lines.iter().copied().collect();
        let stretches = lines.split(|line| self.ran.contains(line));
        stretches.filter_map(|it| Some((*it.first()?, *it.last()?))).collect()
    }
}
