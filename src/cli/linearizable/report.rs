//! What `faultline linearizable` prints; with `--json` the [`LinearizabilityReport`].

use std::fmt;
use std::io::{self, Write};

use faultline_checker::linearizability::{Interrupted, Model, Outcome, Refutation, Verdict, parts};
use serde::Serialize;
use serde_json::Value;

use super::pairs::Pairs;
use super::parse::Parsed;
use crate::cli::counted;

#[derive(Clone, Debug, Serialize)]
pub struct LinearizabilityReport {
    /// The model, as `--model` names it.
    pub model: String,
    pub verdict: Judged,
    /// How many operations were invoked.
    pub operations: usize,
    /// How many operations failed, and so did not take effect.
    pub failed: usize,
    /// How many operations have an unknown outcome.
    pub open: usize,
    /// How many keys there are. Each is judged on its own.
    pub partitions: usize,
    /// How values such as `["a",1]` were read; `null` if there are none.
    pub pairs: Option<Pairs>,
    /// The last line of the longest linearizable prefix; `null` if the time was up before it was found.
    ///
    /// A history that is cut off there is linearizable, and with one line more it is not.
    pub prefix: Option<usize>,
    /// The operation that completes in the line after `prefix`. If that line is a failure instead,
    /// this is an earlier operation that can be placed only if the failed operation took effect.
    pub cannot_place: Option<OperationReport>,
    /// An order that explains the results up to `prefix`, as the lines of the invocations.
    pub order: Vec<usize>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Judged {
    Linearizable,
    NotLinearizable,
    /// The time ran out before there was a verdict.
    Unfinished,
}

#[derive(Clone, Debug, Serialize)]
pub struct OperationReport {
    pub process: Value,
    /// The operation's name.
    pub f: String,
    pub key: Option<Value>,
    pub argument: Value,
    /// The operation's result, or `None` if the model ignores it.
    pub result: Option<Value>,
    /// The line of its invocation.
    pub invoked: usize,
    /// The line of its completion.
    pub completed: Option<usize>,
}

impl LinearizabilityReport {
    pub(super) fn of<M: Model>(
        model: String,
        parsed: Parsed<M>,
        verdict: Result<Verdict, Interrupted>,
    ) -> Self {
        let Parsed { history, mut operations, lines, pairs } = parsed;
        let (judged, prefix, order, misplaced) = match verdict {
            Ok(Verdict::Linearizable(order)) => {
                (Judged::Linearizable, Some(lines.last().copied().unwrap_or(0)), order, None)
            }
            Ok(Verdict::NotLinearizable(Refutation { cannot_place, events, before })) => {
                (Judged::NotLinearizable, Some(lines[events] - 1), before, Some(cannot_place))
            }
            Err(Interrupted { is_refuted: true }) => {
                (Judged::NotLinearizable, None, Vec::new(), None)
            }
            Err(Interrupted { is_refuted: false }) => (Judged::Unfinished, None, Vec::new(), None),
        };
        let outcomes = || history.operations().iter().map(|one| &one.outcome);
        LinearizabilityReport {
            model,
            verdict: judged,
            operations: operations.len(),
            failed: outcomes().filter(|one| matches!(one, Outcome::Failed { .. })).count(),
            open: outcomes().filter(|one| matches!(one, Outcome::Open)).count(),
            partitions: parts(&history).len(),
            pairs,
            prefix,
            order: order.iter().map(|&id| operations[id].invoked).collect(),
            cannot_place: misplaced.map(|id| operations.swap_remove(id)),
        }
    }

    pub(super) fn write(&self, out: &mut impl Write) -> io::Result<()> {
        let LinearizabilityReport { model, operations, failed, open, partitions, .. } = self;
        writeln!(
            out,
            "{model}, {} ({failed} failed, {open} unfinished), checked in {}",
            counted(*operations as u64, "operation"),
            counted(*partitions as u64, "part")
        )?;
        match self.pairs {
            Some(Pairs::Keys) => writeln!(out, "each value read as [key, value]")?,
            Some(Pairs::Values) => writeln!(
                out,
                "pairs read as values of one object; if they are [key, value], write \"key\" and \"value\" instead"
            )?,
            None => {}
        }
        writeln!(out)?;
        writeln!(out, "{}", self.verdict)?;
        if self.verdict != Judged::NotLinearizable {
            return Ok(());
        }
        let (Some(prefix), Some(operation)) = (self.prefix, &self.cannot_place) else {
            return writeln!(out, "  longest linearizable prefix: not known, the time was up");
        };
        writeln!(out, "  longest linearizable prefix: up to line {prefix}")?;
        writeln!(out, "  cannot be placed: {operation}")?;
        if operation.completed != Some(prefix + 1) {
            writeln!(out, "  since another operation failed in line {}", prefix + 1)?;
        }
        Ok(())
    }
}

impl fmt::Display for Judged {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Judged::Linearizable => "linearizable",
            Judged::NotLinearizable => "not linearizable",
            Judged::Unfinished => "unfinished: the time was up before there was a verdict",
        })
    }
}

/// `process 3: get of key "a" -> "x", invoked in line 7, ok in line 9`.
impl fmt::Display for OperationReport {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "process {}: {}", self.process, self.f)?;
        if !self.argument.is_null() {
            write!(f, " {}", self.argument)?;
        }
        if let Some(key) = &self.key {
            write!(f, " of key {key}")?;
        }
        if let Some(result) = &self.result {
            write!(f, " -> {result}")?;
        }
        write!(f, ", invoked in line {}", self.invoked)?;
        match self.completed {
            Some(line) => write!(f, ", ok in line {line}"),
            None => Ok(()),
        }
    }
}
