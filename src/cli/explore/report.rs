//! The result of a search.

use std::io::{self, Write};

use faultline_arenas::ledger::Law;
use faultline_arenas::wallet::coverage::Warning;
use faultline_checker::Why;
use faultline_engine::Timeline;
use faultline_engine::catalog::Setup;
use faultline_engine::explore::{
    self, Finding, Found, Happened, LeftOut, OutageHarm, Purpose, Question, ScriptFault, Way,
};
use faultline_engine::judge::Judge;
use faultline_engine::own_code::grid::SerialBreach;
use faultline_engine::words::{Lang, grid, survey as say};
use faultline_kernel::{NodeId, Span};
use serde::Serialize;

use super::grid::NOT_TESTED;
use super::transfer::TransferReport;
use crate::cli::real_python::recorded;
use crate::cli::{Outcome, write_json};

/// The output of `explore --json`.
#[derive(Default, Serialize)]
pub(in crate::cli) struct ExploreReport {
    /// `broken`, `holds`, `unfinished`, `lost` if an outage loses money for good, `cannot-tell` if a program meets
    /// something that is not simulated, or `not_tested` if SQL lacks its application's logic or never tests a rule.
    pub(super) verdict: &'static str,
    pub(super) law: Option<&'static str>,
    /// The answer in one line.
    pub(super) summary: String,
    /// For a program: the faults that the breach needs, the lines to blame, and the cure.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) advice: Vec<String>,
    pub(super) laws: Vec<LawReport>,
    pub(super) notes: Vec<String>,
    /// The number of runs that a limit ended early. `holds` says nothing about these runs.
    pub(super) cut_off: u64,
    /// The number of random runs that were made.
    pub(super) runs: Option<u64>,
    /// The number of distinct states in the round with the most faults, which includes the states with fewer faults.
    /// The counts of two searches (see `--law`) are added.
    /// A timed search stores few states, and may count unstored states more than once.
    pub(super) distinct: u64,
    /// The number of states generated, including repetitions.
    pub(super) generated: u64,
    /// The number of steps in the longest run searched.
    pub(super) depth: u32,
    /// The number of faults in the counterexample, or else the most faults in any run searched.
    pub(super) faults: u8,
    pub(super) bounds: String,
    /// With `--faults-end`: the time within which every fault ends.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) faults_end_us: Option<u64>,
    /// What was not tried, for each of the searches.
    pub(super) left_out: Vec<LeftOutReport>,
    /// The number of steps with each kind of event, in the round with the most faults.
    pub(super) happened: Vec<HappenedReport>,
    /// The laws that need clocks, which an asynchronous search cannot judge.
    pub(super) not_judged: Vec<&'static str>,
    /// The laws whose search had not begun at Ctrl+C.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) not_reached: Vec<&'static str>,
    /// Why the search gave up.
    pub(super) stopped: Option<&'static str>,
    /// For an unfinished search: the number of faults up to which every run was searched and no law breaks.
    pub(super) proved: Option<u8>,
    pub(super) seconds: f64,
    /// The run that breaks the law.
    pub(super) script: Option<String>,
    /// The run in which one crash of a server leaves a payment open, although every law holds as far as it was asked.
    pub(super) blocking: Option<String>,
    /// The run in which one crash uses up every retry, so that a customer who has paid gets nothing.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) losing: Option<String>,
    #[serde(flatten)]
    pub(super) transfer: Option<TransferReport>,
    /// For a program that passes: the lines that are printed instead of the table, the notes and the run.
    #[serde(skip)]
    pub(super) scope: Vec<String>,
    #[serde(skip)]
    pub(super) json: bool,
}

/// A row of the table of laws.
#[derive(Serialize)]
pub(in crate::cli) struct LawReport {
    law: &'static str,
    /// `holds`, `broken`, `lost`, `blocked` or `undecided`.
    verdict: &'static str,
    faults: String,
    /// The law's verdicts under other faults.
    #[serde(skip_serializing_if = "String::is_empty")]
    otherwise: String,
}

#[derive(Serialize)]
pub(in crate::cli) struct HappenedReport {
    /// The event's name in scripts, or `restarts`.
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
    /// The kinds of fault that were not tried.
    pub(super) faults: Vec<&'static str>,
    /// The nodes that never crashed, paused or had a wrong clock.
    pub(super) nodes: Vec<String>,
}

impl LeftOutReport {
    fn of_search(question: &Question, nodes: &[String]) -> LeftOutReport {
        let ids = (0..).take(nodes.len()).map(NodeId);
        LeftOutReport::of(question.bounds.left_out(&question.laws, ids), question, nodes)
    }

    pub(super) fn of(left_out: LeftOut, question: &Question, nodes: &[String]) -> LeftOutReport {
        LeftOutReport {
            laws: question.laws.iter().map(|law| law.name).collect(),
            faults: left_out.faults.into_iter().map(ScriptFault::name).collect(),
            nodes: left_out.nodes.iter().map(|id| nodes[id.index()].clone()).collect(),
        }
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

/// Describes the bounds of each question. Every question after the first is prefixed with its laws.
pub(super) fn bounds_in_words(asked: &[&Question], nodes: &[String]) -> String {
    let mut words = String::new();
    for question in asked {
        if !words.is_empty() {
            words += &format!("; {}: ", names(&question.laws).join(", "));
        }
        words += &question.bounds.to_string();
        if let Some(victims) = &question.bounds.victims {
            let names: Vec<&str> = victims.iter().map(|id| nodes[id.index()].as_str()).collect();
            words += &format!(", of nodes only {}", names.join(", "));
        }
    }
    match asked.first().map(|question| question.limits.depth) {
        None | Some(u32::MAX) => words,
        Some(depth) => format!("{words}, at most {depth} steps"),
    }
}

fn names(laws: &[Law]) -> Vec<&'static str> {
    laws.iter().map(|law| law.name).collect()
}

/// Writes a run that was found as a small script.
pub(super) fn script(
    found: &Found,
    from: &Timeline,
    title: &str,
    deadline: Option<Span>,
) -> Result<String, String> {
    let script = found.small_script_within(from, found.laws[0], title, deadline);
    let script =
        script.map_err(|why| format!("the run that was found cannot be replayed: {why:?}"));
    let script = script?;
    Ok(recorded(&script).map_or(script, |take| take.script).to_string())
}

fn script_of(Finding { part, deadline, .. }: &Finding, found: &Found) -> Result<String, String> {
    let laws = names(&found.laws).join(", ");
    let verb = match part.purpose {
        Purpose::Outage { leaves: OutageHarm::MoneyLost, .. } => "lost",
        Purpose::Outage { .. } => "blocked",
        _ => "broken",
    };
    let cause = match part.purpose {
        Purpose::World { after: Some(before) } if found.faults.total() == 0 => {
            before.say(Lang::En).into()
        }
        _ => found.faults.to_string(),
    };
    script(found, &part.from, &format!("Found by search: {laws} {verb} by {cause}"), *deadline)
}

impl ExploreReport {
    pub(super) fn of(judge: &Judge) -> Result<ExploreReport, String> {
        let survey = &judge.survey;
        let answer = judge.answer().ok_or("there is no law to judge")?;
        let statistics = answer.progress.statistics;
        let nodes = survey.from.world().names();
        let asked = survey.findings.iter().filter(|it| it.part.purpose == Purpose::Asked);
        let questions: Vec<&Question> = asked.clone().map(|it| &it.part.question).collect();
        let unasked = survey.planned.iter().filter(|it| it.purpose == Purpose::Asked);
        let is_timed = matches!(survey.question.bounds.way, Way::Timed { .. });
        let timeless =
            survey.from.world().laws().iter().filter(|law| !is_timed && law.rests_on_clocks);
        let row = |row: say::LawRow<'_>| LawReport {
            law: row.law.name,
            verdict: row.standing.word().say(Lang::En),
            faults: row.faults,
            otherwise: row.otherwise.join("; "),
        };
        let breach = survey.breaches().next();
        let run_of = |(_, outage): (NodeId, &Finding)| Some(script_of(outage, outage.found()?));
        let report = ExploreReport {
            verdict: "holds",
            summary: judge.headline(Lang::En, breach.map(|(it, found)| (it, found.laws[0]))),
            laws: judge.rows(Lang::En, &nodes).into_iter().map(row).collect(),
            notes: [judge.scope(Lang::En), judge.notes(Lang::En), judge.counts(Lang::En)].concat(),
            cut_off: asked.map(|it| it.cut_off.runs()).sum(),
            distinct: statistics.distinct,
            generated: statistics.generated,
            depth: statistics.depth,
            faults: answer.progress.faults,
            bounds: bounds_in_words(&questions, &nodes),
            faults_end_us: survey.deadline().map(Span::as_us),
            left_out: questions.iter().map(|it| LeftOutReport::of_search(it, &nodes)).collect(),
            happened: HappenedReport::all(&answer.happened),
            not_judged: timeless.map(|law| law.name).collect(),
            not_reached: unasked.flat_map(|it| names(&it.question.laws)).collect(),
            blocking: survey.blocking().and_then(run_of).transpose()?,
            losing: survey.loss().and_then(run_of).transpose()?,
            scope: judge.scope(Lang::En),
            ..ExploreReport::default()
        };
        if judge.cannot_tell() {
            let script = judge.gap().and_then(|(it, _)| Some(script_of(it, it.found()?)));
            let script = script.transpose()?;
            return Ok(ExploreReport { verdict: "cannot-tell", script, blocking: None, ..report });
        }
        Ok(match (breach, answer.outcome) {
            (Some((finding, found)), _) => ExploreReport {
                verdict: "broken",
                law: Some(found.laws[0].name),
                advice: judge.remedy(Lang::En, finding, found.laws[0]),
                faults: found.faults.total(),
                script: Some(script_of(finding, found)?),
                ..report
            },
            _ if let Some((_, outage)) = survey.loss() => ExploreReport {
                verdict: "lost",
                law: Some(outage.part.question.laws[0].name),
                ..report
            },
            (None, explore::Outcome::Unfinished(why)) => ExploreReport {
                verdict: "unfinished",
                stopped: Some(why_in_words(why)),
                proved: answer.proved,
                ..report
            },
            (None, _) => report,
        })
    }

    /// Changes the verdict `holds` to `not_tested` if the SQL has `gaps`: missing logic, or a rule or a call that nothing tests.
    pub(super) fn unless_untested(self, gaps: &[Warning]) -> ExploreReport {
        if self.verdict != "holds" || gaps.is_empty() {
            return self;
        }
        ExploreReport {
            verdict: NOT_TESTED,
            summary: grid::not_tested(Lang::En, gaps).into(),
            laws: Vec::new(),
            notes: gaps.iter().map(|gap| grid::warning(Lang::En, gap)).collect(),
            blocking: None,
            ..self
        }
    }

    /// Begins the summary with the order of the calls, if they break a rule of the user's SQL one after another too.
    pub(super) fn unless_serial(mut self, setup: &Setup) -> ExploreReport {
        if self.law == Some(Law::NO_NEVER_QUERY_FINDS_A_ROW.name)
            && let Some(breach) = SerialBreach::find(setup, |_| true)
        {
            self.summary = format!("{} {}", grid::no_race(Lang::En, &breach), self.summary);
        }
        self
    }

    pub(in crate::cli) fn outcome(&self) -> Outcome {
        match self.verdict {
            "holds" => Outcome::Good,
            "broken" | "lost" => Outcome::Bad,
            "cannot-tell" | NOT_TESTED => Outcome::Refused,
            _ => Outcome::Unfinished,
        }
    }

    /// Prints the answer.
    /// If a script follows, the answer is printed as comments, so that `faultline run -` can play the whole output.
    pub(in crate::cli) fn write(&self, out: &mut impl Write) -> io::Result<()> {
        if self.json {
            return write_json(out, self);
        }
        if !self.scope.is_empty() {
            return writeln!(out, "{}\n{}", self.summary, self.scope.join("\n"));
        }
        let widest = |cell: fn(&LawReport) -> &str| self.laws.iter().map(|it| cell(it).len()).max();
        let [laws, verdicts] =
            [widest(|it| it.law), widest(|it| it.verdict)].map(Option::unwrap_or_default);
        let mut lines =
            [std::slice::from_ref(&self.summary), &self.advice, &[String::new()]].concat();
        for LawReport { law, verdict, faults, otherwise } in &self.laws {
            lines.push(format!("  {law:laws$}  {verdict:verdicts$}  {faults}"));
            if !otherwise.is_empty() {
                lines.push(format!("  {:laws$}  {:verdicts$}  {otherwise}", "", ""));
            }
        }
        lines.extend(self.laws.first().map(|_| String::new()));
        lines.extend(self.transfer.iter().flat_map(TransferReport::rows));
        lines.extend(self.notes.iter().cloned());
        if !self.not_judged.is_empty() {
            lines.push(format!("Not judged without clocks: {}.", self.not_judged.join(", ")));
        }
        let script = self.script.as_ref().or(self.losing.as_ref()).or(self.blocking.as_ref());
        let sign = if script.is_some() { "# " } else { "" };
        lines
            .iter()
            .try_for_each(|line| writeln!(out, "{}", format!("{sign}{line}").trim_end()))?;
        script.map_or(Ok(()), |script| write!(out, "\n{script}"))
    }
}
