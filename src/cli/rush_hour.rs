//! `faultline rush-hour`: many customers under one schedule of faults.

use std::io::{self, Write};
use std::sync::OnceLock;

use clap::Args;
use faultline_checker::parallel;
use faultline_engine::catalog::{self, Setup};
use faultline_engine::measure::rush::{Counts, Dot, DotKind, RushHour, RushRow};
use faultline_engine::words::{Lang, narrate, rush as words};
use faultline_engine::{Script, Timeline};
use faultline_kernel::Span;
use serde::Serialize;

use super::source::Source;
use super::{Outcome, language, write_json};

#[derive(Args)]
pub(super) struct RushArgs {
    /// Protocol, such as `lock/redis`, or a script whose protocol and settings to take
    protocol: String,
    /// Change a setting
    #[arg(long, value_name = "NAME=VALUE")]
    set: Vec<String>,
    /// Add a fault that all share: "at 20s pause worker-a 40s", or the same with `crash NODE` or `cut FROM TO`
    #[arg(long)]
    fault: Vec<String>,
    /// Run the same customers again with a setting, another protocol of the arena, or `restart=12s`
    #[arg(long, value_name = "CHANGE")]
    fix: Vec<String>,
    /// Customers a second [default: 10]
    #[arg(long, value_name = "N")]
    rate: Option<String>,
    /// Time during which customers arrive; it stops at 10,000 customers [default: 100]
    #[arg(long, value_name = "N")]
    seconds: Option<String>,
    /// Lose this share of the messages [default: 0]
    #[arg(long, value_name = "PERCENT")]
    loss: Option<String>,
    /// Delay one message in ten by up to this time [default: 0]
    #[arg(long, value_name = "SECONDS")]
    delay: Option<String>,
    /// Add this many pauses of random machines, each of 1 to 60 s [default: 0]
    #[arg(long, value_name = "N")]
    pauses: Option<String>,
    /// Draw other customers [default: 1]
    #[arg(long, value_name = "NUMBER")]
    seed: Option<String>,
    /// Print the script of this customer's run instead; with `--fix`, of the second run
    #[arg(long, value_name = "NUMBER", conflicts_with = "json")]
    customer: Option<usize>,
    /// Print JSON
    #[arg(long)]
    json: bool,
    /// Output language: `en` or `zh`
    #[arg(long, default_value = "en", value_parser = language)]
    lang: Lang,
}

pub(super) enum RushOutput {
    All(RushHour, Vec<(RushRow, Vec<Dot>)>),
    One(Box<Timeline>, Dot),
}

/// The output of `--json`.
#[derive(Serialize)]
struct RushReport {
    customers: usize,
    /// Whether the limit on customers ended the rush hour early.
    stopped_at_limit: bool,
    /// What each customer does, in words.
    workload: String,
    /// The results without the fix, and then with the fix if there is one.
    rows: Vec<RushRowReport>,
}

#[derive(Serialize)]
struct RushRowReport {
    protocol: String,
    faults: Vec<String>,
    paid_at_once: usize,
    waited: usize,
    declined: usize,
    never_answered: usize,
    /// The customers who were charged but never answered, by number.
    charged_but_never_told: Vec<usize>,
    broken: Vec<BreachReport>,
    /// The waits of the customers who got an answer.
    median_wait_us: Option<u64>,
    p99_wait_us: Option<u64>,
    /// The waits of all customers; `null` if endless.
    median_wait_of_all_us: Option<u64>,
    p99_wait_of_all_us: Option<u64>,
    endless_waits: usize,
    messages_per_payment: Option<f64>,
}

#[derive(Serialize)]
struct BreachReport {
    law: &'static str,
    cost_cents: i64,
    /// The harmed customers' numbers, for `--customer`.
    customers: Vec<usize>,
}

impl RushArgs {
    fn plan(&self) -> Result<RushHour, String> {
        let entry = self.protocol.split_once('/').and_then(|(arena, id)| catalog::find(arena, id));
        let setup = match entry {
            Some(entry) => Setup::of(entry),
            None => Source::read(&self.protocol)?.written.setup,
        };
        let options = [
            ("set", &self.set[..]),
            ("fault", &self.fault),
            ("fix", &self.fix),
            ("rate", self.rate.as_slice()),
            ("seconds", self.seconds.as_slice()),
            ("loss", self.loss.as_slice()),
            ("delay", self.delay.as_slice()),
            ("pauses", self.pauses.as_slice()),
            ("seed", self.seed.as_slice()),
        ];
        let options: Vec<(&str, &str)> = options
            .into_iter()
            .flat_map(|(name, values)| values.iter().map(move |value| (name, value.as_str())))
            .collect();
        RushHour::with_options(&setup, &options).map_err(|why| words::refusal(self.lang, &why))
    }

    pub(super) fn play(&self) -> Result<RushOutput, String> {
        let plan = self.plan()?;
        let (rows, customers) = (plan.rows(), plan.customers());
        if let Some((number, row)) = self.customer.zip(rows.last()) {
            if !(1..=customers).contains(&number) {
                return Err(format!("--customer {number}: the customers are 1 to {customers}"));
            }
            let (run, dot) = row.play(number - 1);
            return Ok(RushOutput::One(Box::new(run), dot));
        }
        let play = |row: RushRow| {
            let dots = vec![OnceLock::new(); customers];
            parallel::for_each(parallel::all_threads(), 0..customers, |nth| {
                dots[nth].get_or_init(|| row.play(nth).1);
            });
            (row, dots.into_iter().filter_map(OnceLock::into_inner).collect())
        };
        Ok(RushOutput::All(plan, rows.into_iter().map(play).collect()))
    }

    pub(super) fn write(&self, played: &RushOutput, out: &mut impl Write) -> io::Result<()> {
        match played {
            RushOutput::One(run, _) => write!(out, "{}", Script::of(run, "")),
            RushOutput::All(plan, rows) if self.json => {
                let workload = words::workload(self.lang, &rows[0].0);
                let rows = rows.iter().map(|(row, dots)| RushRowReport::of(row, dots)).collect();
                let (customers, stopped_at_limit) = (plan.customers(), plan.is_cut_short());
                write_json(out, &RushReport { customers, stopped_at_limit, workload, rows })
            }
            RushOutput::All(plan, rows) => write_text(self.lang, plan, rows, out),
        }
    }
}

impl RushOutput {
    /// Judges the last row.
    pub(super) fn outcome(&self) -> Outcome {
        let dots = match self {
            RushOutput::All(_, rows) => rows.last().map_or(&[][..], |(_, dots)| dots),
            RushOutput::One(_, dot) => std::slice::from_ref(dot),
        };
        if dots.iter().any(|dot| dot.kind(None).is_harm()) { Outcome::Bad } else { Outcome::Good }
    }
}

impl RushRowReport {
    fn of(row: &RushRow, dots: &[Dot]) -> RushRowReport {
        let counts = Counts::of(dots, None);
        let broken = counts.harmed().filter_map(|counter| {
            let DotKind::Broken(law) = counter.kind else { return None };
            let (law, cost_cents) = (row.laws.get(usize::from(law))?.name, counter.cost.0);
            Some(BreachReport { law, cost_cents, customers: numbers(dots, counter.kind) })
        });
        let in_us = |waits: [Option<Span>; 2]| waits.map(|wait| wait.map(Span::as_us));
        let [median_wait_us, p99_wait_us] = in_us(counts.waits_of_answered);
        let [median_wait_of_all_us, p99_wait_of_all_us] = in_us(counts.waits.unwrap_or_default());
        RushRowReport {
            protocol: format!("{}/{}", row.setup.entry.arena.id, row.setup.entry.id),
            faults: row.faults.iter().map(ToString::to_string).collect(),
            paid_at_once: counts.customers(DotKind::AtOnce),
            waited: counts.customers(DotKind::Waited),
            declined: counts.customers(DotKind::Declined),
            never_answered: counts.customers(DotKind::Unanswered)
                + counts.customers(DotKind::Untold),
            charged_but_never_told: numbers(dots, DotKind::Untold),
            broken: broken.collect(),
            median_wait_us,
            p99_wait_us,
            median_wait_of_all_us,
            p99_wait_of_all_us,
            endless_waits: counts.endless_waits,
            messages_per_payment: counts.tenths_of_messages().map(|tenths| tenths as f64 / 10.0),
        }
    }
}

/// Lists the numbers of the customers of a kind.
fn numbers(dots: &[Dot], kind: DotKind) -> Vec<usize> {
    (1..).zip(dots).filter(|(_, dot)| dot.kind(None) == kind).map(|(number, _)| number).collect()
}

fn write_text(
    lang: Lang,
    plan: &RushHour,
    rows: &[(RushRow, Vec<Dot>)],
    out: &mut impl Write,
) -> io::Result<()> {
    let entry = plan.setup().entry;
    let protocol = narrate::protocol_title(lang, entry.arena, entry.id);
    writeln!(
        out,
        "{} · {protocol}\n{}",
        words::TITLE.say(lang),
        words::workload(lang, &rows[0].0)
    )?;
    let mut counted = Vec::new();
    for (nth, (row, dots)) in rows.iter().enumerate() {
        let ((title, changes), counts) = (words::heading(lang, plan, nth), Counts::of(dots, None));
        writeln!(out, "\n{}", [title, &changes].join(" · ").trim_end_matches([' ', '·']))?;
        for fault in &row.faults {
            writeln!(
                out,
                "{:>8}  {}",
                words::rounded(lang, fault.at),
                words::fault(lang, row, fault)
            )?;
        }
        for counter in &counts.counters {
            let kind = words::kind(lang, row, counter.kind);
            write!(out, "{:>8}  {kind}", words::count(counter.customers))?;
            if counter.kind.is_harm()
                && let [first, ..] = numbers(dots, counter.kind)[..]
            {
                write!(out, ", {} (--customer {first})", words::money(counter.cost))?;
            }
            writeln!(out)?;
        }
        writeln!(out, "{:10}{}", "", words::small_print(lang, row, &counts).join(" · "))?;
        counted.push((row, counts));
    }
    writeln!(out, "\n{}", words::verdict(lang, &counted))?;
    words::limit(lang, plan).map_or(Ok(()), |limit| writeln!(out, "{limit}"))
}
