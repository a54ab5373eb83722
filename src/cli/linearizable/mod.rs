//! `faultline linearizable`: judges a history of operations.

mod format;
mod models;
mod pairs;
mod parse;
mod report;

pub use pairs::Pairs;
pub use report::{Judged, LinearizabilityReport, OperationReport};

use std::fs::File;
use std::io::{self, Write};
use std::time::{Duration, Instant};

use clap::{Args, ValueEnum};

use super::Outcome;
use super::source::read_text;
use format::FORMAT;

#[derive(Args)]
#[command(after_long_help = FORMAT)]
pub(super) struct LinearizableArgs {
    /// What the history is about
    #[arg(long, value_name = "MODEL")]
    model: ModelName,
    /// Give up after N seconds of searching. A few histories take too long for anybody
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..))]
    seconds: Option<u32>,
    /// Print JSON
    #[arg(long)]
    json: bool,
    /// A file with a history, or `-` for standard input
    #[arg(value_name = "FILE")]
    file: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum ModelName {
    /// read, write; null at first
    Register,
    /// read, write, cas with [old, new]; null at first
    CasRegister,
    /// get, put, append; strings, "" at first, for which get may return null
    Kv,
    /// acquire, release; any process may release it
    Mutex,
    /// acquire returns a token larger than all before; release takes that token, or null for any
    FencedLock,
    /// enqueue of anything but null; dequeue, which returns null if the queue is empty
    FifoQueue,
    /// deposit, withdraw, balance; whole numbers, 0 at first, never below
    Account,
}

impl ModelName {
    /// Returns the model's name, as `--model` takes it.
    fn id(self) -> String {
        self.to_possible_value().map_or_else(String::new, |value| value.get_name().to_string())
    }
}

/// A verdict to be printed.
pub(super) struct VerdictOutput {
    report: LinearizabilityReport,
    json: bool,
}

impl LinearizableArgs {
    /// Reads and judges the history. An error says what is wrong and what to do.
    pub(super) fn judge(&self) -> Result<VerdictOutput, String> {
        let (name, text) = self.read()?;
        let begun = Instant::now();
        let most = self.seconds.map(|seconds| Duration::from_secs(seconds.into()));
        let go_on = || most.is_none_or(|most| begun.elapsed() < most);
        let report = models::judge(self.model, &text, &go_on)
            .map_err(|why| format!("{name} is no history of this kind\n{why}"))?;
        Ok(VerdictOutput { report, json: self.json })
    }

    /// Returns the history's name for error messages, and its text.
    fn read(&self) -> Result<(&str, String), String> {
        let (name, text) = match self.file.as_str() {
            "-" => ("standard input", read_text(io::stdin().lock())),
            path => (path, File::open(path).and_then(read_text)),
        };
        let hint = "give the path of a history, or '-' for standard input";
        text.map(|text| (name, text)).map_err(|why| format!("cannot read '{name}': {why}\n{hint}"))
    }
}

impl VerdictOutput {
    pub(super) fn outcome(&self) -> Outcome {
        match self.report.verdict {
            Judged::Linearizable => Outcome::Good,
            Judged::NotLinearizable => Outcome::Bad,
            Judged::Unfinished => Outcome::Unfinished,
        }
    }

    pub(super) fn write(&self, out: &mut impl Write) -> io::Result<()> {
        if self.json {
            serde_json::to_writer_pretty(&mut *out, &self.report)?;
            return writeln!(out);
        }
        self.report.write(out)
    }
}
