//! `faultline sweep`: runs a script with other values for its numbers.

mod vary;

use std::collections::BTreeMap;
use std::io::{self, Write};

use clap::Args;
use csv::{QuoteStyle, WriterBuilder};
use faultline_engine::explain::map::Map;
use faultline_engine::explain::what_if::Sweep;
use faultline_engine::words::{Lang, what_if as say};
use faultline_engine::{Timeline, figure};
use serde::Serialize;

use super::source::{Changes, Source, play};
use super::{language, write_json};
use vary::vary;

#[derive(Args)]
pub(super) struct SweepAll {
    /// Script file, `-` for standard input, a built-in script, or a protocol
    #[arg(value_name = "SCRIPT|LESSON")]
    script: String,
    #[command(flatten)]
    changes: Changes,
    /// Try these values of one number: a setting, or how long a fault lasts. Two numbers make a map
    #[arg(long, value_name = "NAME=FROM..TO")]
    vary: Vec<String>,
    /// Output language: `en` or `zh`
    #[arg(long, default_value = "en", value_parser = language)]
    lang: Lang,
    /// Print JSON
    #[arg(long)]
    json: bool,
    /// Print a row for each place of the map; times are in seconds
    #[arg(long, conflicts_with = "json")]
    csv: bool,
    /// Print the map as a figure
    #[arg(long, conflicts_with_all = ["json", "csv"])]
    svg: bool,
}

pub(super) enum SweepOutput {
    Numbers(Vec<SweepReport>),
    Map { names: [String; 2], map: figure::Map },
}

/// One element of the array that `sweep --json` prints for a map.
#[derive(Serialize)]
struct PlaceReport<'m> {
    /// The values by name; times are in seconds.
    #[serde(flatten)]
    values: BTreeMap<&'m str, f64>,
    ending: &'m str,
}

/// One element of the array that `sweep --json` prints.
#[derive(Serialize)]
pub(super) struct SweepReport {
    /// A setting, or how long a fault lasts.
    number: String,
    /// The value in the script. Times are in microseconds.
    now: u64,
    endings: Vec<SweepEndingReport>,
}

#[derive(Serialize)]
struct SweepEndingReport {
    from: u64,
    to: u64,
    broken: Vec<&'static str>,
    #[serde(skip)]
    range: String,
    ending: String,
}

impl SweepAll {
    pub(super) fn report(&self) -> Result<SweepOutput, String> {
        let (script, _) = Source::read(&self.script)?.with(&self.changes)?;
        let run = play(&script)?;
        let varied = self.vary.iter().map(|one| vary(&run, one)).collect::<Result<Vec<_>, _>>()?;
        let widened = |sweeps: Vec<Sweep>| sweeps.into_iter().map(Sweep::widened).collect();
        match &varied[..] {
            [x, y] => {
                let names = [x, y].map(|sweep| sweep.dial.name(&run));
                let map = Map::of(&run, x, y);
                let map = say::map(self.lang, &script.title.own, &run, [&x.dial, &y.dial], &map);
                Ok(SweepOutput::Map { names, map })
            }
            [_, _, _, ..] => Err("a map has two numbers: give --vary at most twice".into()),
            _ if self.csv || self.svg => Err("a map needs two numbers: give --vary twice, as in \
                --vary pause=0s..60s --vary lease=10s..60s"
                .into()),
            [] => Ok(SweepOutput::Numbers(self.numbers(&run, widened(Sweep::all(&run))))),
            _ if !self.vary[0].contains('=') => {
                Ok(SweepOutput::Numbers(self.numbers(&run, widened(varied))))
            }
            _ => Ok(SweepOutput::Numbers(self.numbers(&run, varied))),
        }
    }

    fn numbers(&self, run: &Timeline, sweeps: Vec<Sweep>) -> Vec<SweepReport> {
        let names = run.world().names();
        let report = |mut sweep: Sweep| {
            while sweep.go_on(run) {}
            let stretches = sweep.stretches();
            let endings = stretches.iter().map(|stretch| SweepEndingReport {
                from: stretch.from,
                to: stretch.to,
                broken: stretch.ending.broken.iter().map(|law| law.name).collect(),
                range: say::range(self.lang, &sweep, stretch),
                ending: say::ending_among(self.lang, &sweep, stretch),
            });
            let endings = endings.collect();
            SweepReport {
                number: say::title(self.lang, &names, &sweep.dial, sweep.now),
                now: sweep.now,
                endings,
            }
        };
        sweeps.into_iter().map(report).collect()
    }

    pub(super) fn write(&self, swept: &SweepOutput, out: &mut impl Write) -> io::Result<()> {
        let reports = match swept {
            SweepOutput::Numbers(reports) => reports,
            SweepOutput::Map { names, map } => return self.write_map(names, map, out),
        };
        if self.json {
            return write_json(out, &reports);
        }
        for report in reports {
            writeln!(out, "{}", report.number)?;
            for SweepEndingReport { range, ending, .. } in &report.endings {
                writeln!(out, "  {range}: {ending}")?;
            }
        }
        Ok(())
    }

    fn write_map(
        &self,
        [x, y]: &[String; 2],
        map: &figure::Map,
        out: &mut impl Write,
    ) -> io::Result<()> {
        if self.svg {
            return out.write_all(map.draw().file().as_bytes());
        }
        if self.json {
            let place = |(column, row, ending)| PlaceReport {
                values: BTreeMap::from([(x.as_str(), column), (y.as_str(), row)]),
                ending,
            };
            return write_json(out, &map.places().map(place).collect::<Vec<_>>());
        }
        if self.csv {
            writeln!(out, "{x},{y},ending")?;
            let mut rows =
                WriterBuilder::new().quote_style(QuoteStyle::NonNumeric).from_writer(out);
            for (x, y, ending) in map.places() {
                rows.write_record([&x.to_string(), &y.to_string(), ending])?;
            }
            return rows.flush();
        }
        out.write_all(map.to_text().as_bytes())
    }
}
