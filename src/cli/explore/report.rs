//! The result of a search.

use std::io::{self, Write};

use serde::Serialize;

use crate::checker::Why;
use crate::cli::{Outcome, counted, write_json};
use crate::engine::explore::{Faults, Happened, Question};
use crate::kernel::NodeId;
use crate::words::explore::with_commas;

/// `explore --json` prints this.
#[derive(Serialize)]
pub(in crate::cli) struct ExploreReport {
    /// `broken`, `holds` or `unfinished`.
    pub(super) verdict: &'static str,
    pub(super) law: Option<&'static str>,
    /// Distinct states with the highest number of faults searched, which include those with fewer. Two
    /// searches (see `--law`) are added up.
    pub(super) distinct: u64,
    /// The same with every repetition.
    pub(super) generated: u64,
    /// Steps in the longest run searched.
    pub(super) depth: u32,
    /// In the run that was found, or the most in any run searched.
    pub(super) faults: u8,
    pub(super) bounds: String,
    /// What was not tried, for each of the searches.
    pub(super) left_out: Vec<LeftOutReport>,
    /// In how many steps something happened, with the most faults searched.
    pub(super) happened: Vec<HappenedReport>,
    /// Without clocks, nobody can judge these.
    pub(super) not_judged: Vec<&'static str>,
    /// The laws whose search had not begun at Ctrl+C.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) not_reached: Vec<&'static str>,
    /// Why the search gave up.
    pub(super) stopped: Option<&'static str>,
    /// With up to so many faults, it had searched every run by then, and no law breaks.
    pub(super) proved: Option<u8>,
    pub(super) seconds: f64,
    /// The run that breaks the law.
    pub(super) script: Option<String>,
    #[serde(skip)]
    pub(super) json: bool,
    #[serde(skip)]
    pub(super) found: Option<Faults>,
}

#[derive(Serialize)]
pub(in crate::cli) struct HappenedReport {
    /// As scripts name it, or `restarts`.
    pub(super) what: &'static str,
    pub(super) steps: u64,
}

impl HappenedReport {
    pub(super) fn all(happened: &Happened) -> Vec<HappenedReport> {
        let events = happened.events.iter().map(|(verb, steps)| (verb.name, *steps));
        let all = std::iter::once(("restarts", happened.restarts)).chain(events);
        all.map(|(what, steps)| HappenedReport { what, steps }).collect()
    }
}

#[derive(Serialize)]
pub(in crate::cli) struct LeftOutReport {
    pub(super) laws: Vec<&'static str>,
    /// Kinds of faults.
    pub(super) faults: Vec<&'static str>,
    /// They never crashed, paused or had a wrong clock.
    pub(super) nodes: Vec<String>,
}

impl LeftOutReport {
    pub(super) fn of(question: &Question, nodes: &[String]) -> LeftOutReport {
        let left_out = question.bounds.left_out((0..).take(nodes.len()).map(NodeId));
        LeftOutReport {
            laws: question.laws.iter().map(|law| law.name).collect(),
            faults: left_out.faults.into_iter().map(|fault| fault.words().1).collect(),
            nodes: left_out.nodes.iter().map(|id| nodes[id.index()].clone()).collect(),
        }
    }

    fn write(&self, out: &mut impl Write) -> io::Result<()> {
        let of_nodes = format!("any fault of {}", self.nodes.join(", "));
        let of_nodes = Some(&*of_nodes).filter(|_| !self.nodes.is_empty());
        let all: Vec<&str> = self.faults.iter().copied().chain(of_nodes).collect();
        if all.is_empty() {
            return Ok(());
        }
        writeln!(out, "not tried for {}: {}", self.laws.join(", "), all.join(", "))
    }
}

pub(super) const fn why_in_words(why: Why) -> &'static str {
    match why {
        Why::Depth => "the depth limit was reached",
        Why::States => "the state limit was reached",
        Why::Memory => "the memory limit was reached",
        Why::OutsideBounds => "some states are outside the bounds",
        Why::AnotherIsBroken | Why::Stopped => "it was stopped",
    }
}

impl ExploreReport {
    pub(in crate::cli) fn outcome(&self) -> Outcome {
        match self.verdict {
            "holds" => Outcome::Good,
            "broken" => Outcome::Bad,
            _ => Outcome::Unfinished,
        }
    }

    /// A run that was found is printed as a script for `faultline run -`.
    pub(in crate::cli) fn write(&self, out: &mut impl Write) -> io::Result<()> {
        if self.json {
            return write_json(out, self);
        }
        let searched = format!("{}; {}", counted(self.distinct, "state"), self.bounds);
        match (&self.script, self.stopped) {
            (Some(script), _) => {
                let faults = self.found.unwrap_or_default();
                writeln!(
                    out,
                    "# {} is broken by {faults}; {searched}",
                    self.law.unwrap_or("a law")
                )?;
                write!(out, "{script}")
            }
            (None, Some(why)) => {
                writeln!(out, "undecided, {why}: no law broken in {searched}")?;
                if let Some(faults) = self.proved {
                    let faults = counted(faults.into(), "fault");
                    writeln!(out, "decided for up to {faults}: every judged law holds")?;
                }
                self.write_left_out(out)
            }
            (None, None) => {
                writeln!(out, "every judged law holds in all {searched}")?;
                let one = |it: &HappenedReport| format!("{} {}", it.what, with_commas(it.steps));
                let all: Vec<String> = self.happened.iter().map(one).collect();
                writeln!(out, "what happened, and in how many steps: {}", all.join(", "))?;
                self.write_left_out(out)
            }
        }
    }

    fn write_left_out(&self, out: &mut impl Write) -> io::Result<()> {
        self.left_out.iter().try_for_each(|one| one.write(out))?;
        if !self.not_reached.is_empty() {
            writeln!(out, "not judged yet: {}", self.not_reached.join(", "))?;
        }
        if self.not_judged.is_empty() {
            return Ok(());
        }
        writeln!(out, "not judged without clocks: {}", self.not_judged.join(", "))
    }
}
