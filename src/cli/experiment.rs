//! `faultline experiment`: chances, measured over many seeds, and costs.

use std::fs::File;
use std::io::{self, Write};
use std::ops::RangeInclusive;
use std::path::PathBuf;
use std::sync::{Mutex, PoisonError};
use std::time::Instant;

use clap::Args;
use clap::builder::PossibleValuesParser;
use faultline_checker::parallel;
use faultline_engine::catalog::{ARENAS, Arena};
use faultline_engine::experiments::CHANCES;
use faultline_engine::measure::costs::{self, PaymentCost};
use faultline_engine::measure::experiment::{Experiment, Measured};
use faultline_engine::words::explore::with_commas;
use faultline_engine::words::{Lang, experiment as say};
use serde::Serialize;

use super::progress::ProgressLine;
use super::source::read_text;
use super::{complain, counted, interrupt, language, write_json};

/// The names of the cost experiments: `costs-` followed by an arena's name.
const COSTS: [&str; 5] =
    ["costs-lock", "costs-commit", "costs-queue", "costs-agree", "costs-cache"];

#[derive(Args)]
pub(super) struct ExperimentArgs {
    /// What to measure: a chance, or what one payment costs under each protocol of an arena
    #[arg(value_parser = PossibleValuesParser::new(CHANCES.iter().map(|one| one.name).chain(COSTS)))]
    name: String,
    /// Seeds to run, both ends included; costs are the same for all
    #[arg(long, value_name = "FROM..TO", default_value = "1..200", value_parser = seeds)]
    seeds: RangeInclusive<u64>,
    /// Threads to use [default: one per processor]
    #[arg(long, value_name = "N")]
    threads: Option<usize>,
    /// Add up the rows of a file, or `-`, instead of running: `--csv` of several seed ranges, one after the other
    #[arg(long, value_name = "FILE", conflicts_with_all = ["seeds", "threads"])]
    rows: Option<PathBuf>,
    /// Print a row for each point; rows of different seeds add up
    #[arg(long)]
    csv: bool,
    /// Print JSON
    #[arg(long, conflicts_with = "csv")]
    json: bool,
    /// Print a figure
    #[arg(long, conflicts_with_all = ["csv", "json"])]
    svg: bool,
    /// Output language: `en` or `zh`
    #[arg(long, default_value = "en", value_parser = language)]
    lang: Lang,
}

/// An experiment's result in every output format.
pub(super) struct Measurements {
    text: String,
    csv: String,
    svg: String,
    points: Vec<PointReport>,
}

/// One element of the array that `experiment --json` prints.
#[derive(Serialize)]
struct PointReport {
    curve: &'static str,
    /// The value that is varied, or the name of the cost that is counted.
    x: String,
    seeds: u64,
    /// The number of seeds in which the event happened, or the counted cost.
    hits: u64,
    /// The 95 % confidence interval of the probability.
    #[serde(skip_serializing_if = "Option::is_none")]
    interval: Option<(f64, f64)>,
}

fn seeds(text: &str) -> Result<RangeInclusive<u64>, String> {
    let range = text.split_once("..");
    let range = range.and_then(|(from, to)| Some(from.parse().ok()?..=to.parse().ok()?));
    let range = range.filter(|range| !range.is_empty());
    range.ok_or_else(|| "write two numbers, the smaller one first, as in 1..200".into())
}

impl ExperimentArgs {
    pub(super) fn report(&self) -> Result<Measurements, String> {
        let Some(experiment) = CHANCES.iter().find(|one| one.name == self.name) else {
            let arena = ARENAS.iter().find(|arena| self.name == format!("costs-{}", arena.id));
            let arena = arena.ok_or_else(|| format!("there is no experiment '{}'", self.name))?;
            return Ok(self.costs(arena));
        };
        let Some(file) = &self.rows else { return Ok(self.chances(&self.run(experiment))) };
        let name = file.display();
        let text = match file.to_str() {
            Some("-") => read_text(io::stdin().lock()),
            _ => File::open(file).and_then(read_text),
        };
        let text = text.map_err(|why| format!("cannot read '{name}': {why}"))?;
        let measured =
            Measured::of_csv(experiment, &text).map_err(|why| format!("{name}: {why}"))?;
        Ok(self.chances(&measured))
    }

    fn run(&self, experiment: &'static Experiment) -> Measured {
        let line = ProgressLine::new(Instant::now());
        let sum = Mutex::new((Measured::nothing(experiment), line));
        let threads = self.threads.unwrap_or_else(parallel::all_threads);
        let (first, last) = self.seeds.clone().into_inner();
        let all = counted((last - first).saturating_add(1), "seed");
        let so_far = |sum: &Measured| format!("{} of {all}", with_commas(sum.seeds()));
        interrupt::catch();
        // Every seed that was started is finished, so the measured seeds have no gaps.
        let seeds =
            self.seeds.clone().take_while(|seed| *seed == first || !interrupt::is_pressed());
        parallel::for_each(threads, seeds, |seed| {
            for (nth, curve) in experiment.curves.iter().enumerate() {
                let measured = experiment.measure(curve, seed);
                let (sum, line) = &mut *sum.lock().unwrap_or_else(PoisonError::into_inner);
                sum.add(nth, &measured);
                line.show(|_| so_far(sum));
            }
        });
        let (sum, line) = sum.into_inner().unwrap_or_else(PoisonError::into_inner);
        line.end();
        if sum.seeds() <= last - first {
            let next = first + sum.seeds();
            complain(&format!(
                "stopped after {}; the rest is --seeds {next}..{last}",
                so_far(&sum)
            ));
        }
        sum
    }

    fn chances(&self, measured: &Measured) -> Measurements {
        let points = measured.points().map(|(curve, x, tally)| PointReport {
            curve: curve.name,
            x: x.to_string(),
            seeds: tally.seeds,
            hits: tally.hits,
            interval: Some(tally.interval()),
        });
        Measurements {
            text: say::summary(self.lang, measured),
            csv: measured.to_csv(),
            svg: say::figure(self.lang, measured).draw().file(),
            points: points.collect(),
        }
    }

    fn costs(&self, arena: &Arena) -> Measurements {
        let costs = PaymentCost::all(arena);
        let points = costs.iter().flat_map(|(entry, cost)| {
            PaymentCost::NAMES.into_iter().zip(cost.values()).map(|(name, count)| PointReport {
                curve: entry.id,
                x: name.to_owned(),
                seeds: 1,
                hits: count as u64,
                interval: None,
            })
        });
        let bars = say::costs(self.lang, arena, &costs);
        Measurements {
            text: say::costs_text(self.lang, &bars),
            csv: costs::to_csv(arena, &costs),
            svg: bars.draw().file(),
            points: points.collect(),
        }
    }

    pub(super) fn write(&self, found: &Measurements, out: &mut impl Write) -> io::Result<()> {
        if self.json {
            return write_json(out, &found.points);
        }
        let text = match (self.csv, self.svg) {
            (true, _) => &found.csv,
            (_, true) => &found.svg,
            _ => &found.text,
        };
        out.write_all(text.as_bytes())
    }
}
