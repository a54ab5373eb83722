//! `faultline trials`: every protocol of an arena under the same faults.

use std::collections::BTreeMap;
use std::io::{self, Write};

use clap::Args;
use faultline_arenas::trial::{Column, Measure, Trial};
use faultline_engine::catalog::ARENAS;
use faultline_engine::measure::costs::{Cost, LockCost};
use faultline_engine::measure::trials::{Candidate, candidates, comparable};
use faultline_engine::words::{self, Lang, Text};
use serde::Serialize;

use super::{language, write_json};

const ONE_MOMENT: Text = Text::new(
    "Each fault strikes at one fixed moment, so a good outcome is no proof. `weak-spots` tries every step.",
    "每种故障只在一个固定的时机注入，所以结果正常不等于证明。`weak-spots` 会逐步尝试。",
);

#[derive(Args)]
pub(super) struct TrialsArgs {
    /// Arena to run, such as `lock`
    arena: String,
    /// Output language: `en` or `zh`
    #[arg(long, default_value = "en", value_parser = language)]
    lang: Lang,
    /// Print JSON
    #[arg(long)]
    json: bool,
}

/// One element of the array that `trials --json` prints.
#[derive(Serialize)]
pub(super) struct TrialsReport {
    protocol: &'static str,
    /// The settings that differ from their defaults.
    set: BTreeMap<&'static str, String>,
    /// The ending of each trial; `null` where the protocol has nothing that the fault could hit.
    trials: BTreeMap<&'static str, Option<TrialEndingReport>>,
    /// The costs under the recommended settings, and under other settings that differ only in cost.
    costs: Vec<CostsReport>,
    /// The cost of getting a free lock; `null` where there is no lock.
    uncontended: Option<CostReport>,
    /// The cost of passing the lock to a waiting worker, from its release; `null` if no worker gets it.
    contended: Option<CostReport>,
}

#[derive(Serialize)]
struct TrialEndingReport {
    /// `good`: done, and the customer was told; `broken`: a law was broken; `stuck`: it never ends.
    fate: &'static str,
    /// How often the payment was made.
    times: u32,
    script: String,
    #[serde(skip)]
    said: String,
}

/// What a protocol costs when nothing goes wrong.
#[derive(Serialize)]
struct CostsReport {
    set: BTreeMap<&'static str, String>,
    #[serde(flatten)]
    columns: BTreeMap<&'static str, Option<CostReport>>,
    #[serde(skip)]
    said: String,
}

#[derive(Serialize)]
#[serde(untagged)]
enum CostReport {
    Lock {
        us: u64,
        /// Requests from the worker to servers.
        requests: usize,
        /// All messages between workers and servers, and among workers.
        messages: usize,
    },
    /// The cost of a transfer between two banks, three banks, and so on. Times are in µs.
    ByBanks(Vec<u64>),
    Us(u64),
    /// The number of database reads.
    Count(u64),
}

impl TrialsArgs {
    pub(super) fn report(&self) -> Result<Vec<(Candidate, TrialsReport)>, String> {
        let arena = ARENAS.iter().find(|arena| arena.id == self.arena).ok_or_else(|| {
            let known: Vec<&str> = ARENAS.iter().map(|arena| arena.id).collect();
            format!("there is no arena '{}'. The arenas are: {}", self.arena, known.join(", "))
        })?;
        Ok(candidates(arena).into_iter().map(|candidate| self.row(candidate)).collect())
    }

    fn row(&self, candidate: Candidate) -> (Candidate, TrialsReport) {
        let arena = candidate.entry.arena;
        let ending = |trial: &Trial| {
            let ending = candidate.put_to(trial);
            let ending = ending.map(|ending| TrialEndingReport {
                fate: ending.fate.name(),
                times: ending.payment.times(),
                said: words::trials::ending(self.lang, arena, &ending),
                script: ending.script,
            });
            (trial.name, ending)
        };
        let lock = |contended| candidate.cost(Measure::Lock { contended }).map(CostReport::from);
        let report = TrialsReport {
            protocol: candidate.entry.id,
            set: set(&candidate),
            trials: arena.trials.all.iter().map(ending).collect(),
            costs: comparable(&candidate).iter().map(|it| self.costs(it)).collect(),
            uncontended: lock(false),
            contended: lock(true),
        };
        (candidate, report)
    }

    fn costs(&self, candidate: &Candidate) -> CostsReport {
        let columns = candidate.entry.arena.trials.costs.iter().flat_map(|costs| costs.columns);
        let costs = columns.map(|column| (column, candidate.cost(column.measure)));
        let costs: Vec<(&Column, Option<Cost>)> = costs.collect();
        let said = costs.iter().filter_map(|(column, cost)| {
            Some(words::trials::labelled_cost(self.lang, column, cost.as_ref()?))
        });
        let (_, set_to) = words::trials::candidate(self.lang, candidate);
        let said = [set_to].into_iter().filter(|set| !set.is_empty()).chain(said);
        let said = said.collect::<Vec<_>>().join("; ");
        let columns =
            costs.into_iter().map(|(column, cost)| (column.name, cost.map(CostReport::from)));
        CostsReport { set: set(candidate), columns: columns.collect(), said }
    }

    pub(super) fn write(
        &self,
        rows: &[(Candidate, TrialsReport)],
        out: &mut impl Write,
    ) -> io::Result<()> {
        if self.json {
            let reports: Vec<&TrialsReport> = rows.iter().map(|(_, report)| report).collect();
            return write_json(out, &reports);
        }
        for (candidate, report) in rows {
            let (title, set) = words::trials::candidate(self.lang, candidate);
            let set = if set.is_empty() { set } else { format!(" ({set})") };
            writeln!(out, "{title}{set}")?;
            for trial in candidate.entry.arena.trials.all {
                if let Some(Some(ending)) = report.trials.get(trial.name) {
                    writeln!(out, "  {}: {}", trial.title.say(self.lang), ending.said)?;
                }
            }
            for assumption in candidate.assumptions() {
                writeln!(out, "  {}", assumption.say(self.lang))?;
            }
            for cost in &report.costs {
                writeln!(out, "  {}", cost.said)?;
            }
        }
        writeln!(out, "\n{}", ONE_MOMENT.say(self.lang))
    }
}

fn set(candidate: &Candidate) -> BTreeMap<&'static str, String> {
    candidate.set.iter().map(|it| (it.name, it.value.to_string())).collect()
}

impl From<Cost> for CostReport {
    fn from(cost: Cost) -> CostReport {
        match cost {
            Cost::Lock(LockCost { time, requests, messages }) => {
                CostReport::Lock { us: time.as_us(), requests, messages }
            }
            Cost::Counts(counts) => {
                CostReport::ByBanks(counts.iter().map(|it| *it as u64).collect())
            }
            Cost::Time(time) => CostReport::Us(time.as_us()),
            Cost::Count(count) => CostReport::Count(count as u64),
            Cost::Times(times) => CostReport::ByBanks(times.iter().map(|it| it.as_us()).collect()),
        }
    }
}
