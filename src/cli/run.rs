//! `faultline run`: runs a script.

use std::io::{self, Write};

use clap::Args;
use faultline_arenas::ledger::Verdict;
use faultline_engine::judge::note_on_gap;
use faultline_engine::own_code::program::last_exception;
use faultline_engine::script::{LawReport, Performance, Script, judge};
use faultline_engine::words::{Lang, narrate};
use faultline_player::player::picture;

use super::fixes::FixesReport;
use super::real_python::PythonOption;
use super::report::RunReport;
use super::source::{Changes, Source, complain_of, refusal};
use super::{Outcome, complain, is_for_a_person, language, text, write_json};

#[derive(Args)]
pub(super) struct RunArgs {
    /// Script file, `-` for standard input, a built-in script, a protocol (`lock/redis`), or your own code (`lock.py`, `wallet.sql`)
    #[arg(value_name = "SCRIPT|LESSON")]
    script: String,
    #[command(flatten)]
    changes: Changes,
    #[command(flatten)]
    python: PythonOption,
    /// Print JSON
    #[arg(long)]
    pub(super) json: bool,
    /// Print a picture of the run, as SVG
    #[arg(long, conflicts_with = "json", group = "translated")]
    svg: bool,
    /// Print the run as a Mermaid sequence diagram, with at most 200 of its steps
    #[arg(long, conflicts_with = "json", group = "translated")]
    mermaid: bool,
    /// Attack each fix that the lesson offers, and print its answer; exit with 1 if an `answer` line is not met
    #[arg(long, conflicts_with_all = ["set", "cured", "then", "seed"], group = "translated")]
    pub(super) fixes: bool,
    /// Attack the fixes with one more fault, of any kind; `answer` lines are then not judged
    #[arg(long, requires = "fixes", conflicts_with_all = ["set", "cured", "then", "seed", "svg", "mermaid"])]
    harder: bool,
    /// Language of the picture, the diagram or the fixes: en or zh
    #[arg(long, default_value = "en", value_parser = language)]
    lang: Lang,
}

pub(super) struct RunOutput {
    script: Script,
    performance: Performance,
    /// Whether `--set` and `--seed` left the script unchanged, so that its expectations can be judged.
    as_written: bool,
    /// Whether this is a cured run that omits a fault, a request or a chosen step of the first run.
    has_omissions: bool,
    json: bool,
    /// The SVG or Mermaid text to print instead of the report.
    picture: Option<String>,
}

impl RunArgs {
    pub(super) fn judge_fixes(&self) -> Result<FixesReport, String> {
        FixesReport::of(&Source::read_for(&self.script, &self.python)?, self.harder, self.lang)
    }

    pub(super) fn play(&self) -> Result<RunOutput, String> {
        if self.lang != Lang::En && !self.svg && !self.mermaid {
            return Err("--lang: the steps are in English only. For Chinese, add --svg or --mermaid, or use `faultline why`".into());
        }
        let source = Source::read_with(&self.script, &self.python, &self.changes.set)?;
        let (script, as_written) = source.with(&self.changes)?;
        let has_omissions = !source.omissions(&self.changes).is_empty();
        let mut performance = script.play();
        if !as_written {
            performance.unmet.clear();
        }
        let picture = if self.mermaid {
            let title = script.title.say(self.lang);
            Some(narrate::mermaid(self.lang, &performance.timeline, title).trim_end().into())
        } else {
            self.svg.then(|| picture::of(script.play().timeline, self.lang))
        };
        Ok(RunOutput { script, performance, as_written, has_omissions, json: self.json, picture })
    }
}

impl RunOutput {
    pub(super) fn outcome(&self) -> Outcome {
        let broken = |report: &LawReport| report.verdict == Verdict::Broken;
        if self.performance.error.is_some() || refusal(&self.performance.timeline).is_some() {
            Outcome::Refused
        } else if judge(&self.performance.timeline).iter().any(broken)
            || !self.performance.unmet.is_empty()
        {
            Outcome::Bad
        } else if !self.performance.timeline.undone().is_empty() {
            // A scripted fault never happened, so the laws were not tested against it.
            Outcome::Refused
        } else {
            Outcome::Good
        }
    }

    /// Says how the run ends, in a sentence.
    fn conclusion(&self) -> String {
        let laws = judge(&self.performance.timeline);
        let run = &self.performance.timeline;
        let certain = laws.iter().filter(|report| !run.gap_precedes(report.law));
        let broken = certain.filter_map(|report| Some((report.broken_at?, report.law)));
        let open = laws.iter().find(|report| report.verdict != Verdict::Holds);
        match (self.outcome(), broken.min_by_key(|(step, _)| *step), open) {
            (_, Some((step, law)), _) => format!(
                "Step {step} breaks the law “{}”. For the steps that led to it, write `why` in place of `run`.",
                law.title.en
            ),
            (Outcome::Refused, ..) => {
                "The script did not run as written, so it shows nothing.".into()
            }
            (_, _, Some(report)) if report.verdict == Verdict::Broken => {
                format!("The run breaks the law “{}”.", report.law.title.en)
            }
            (Outcome::Bad, ..) => "No law is broken, but an expectation is not met.".into(),
            _ if self.has_omissions => "No law is broken, but this run does not repeat the first one, so it does not test the cure.".into(),
            _ if let Some(paused) = narrate::still_paused(Lang::En, &self.performance.timeline) => {
                format!("No law is broken so far, but {paused}. Add a `resume` to see what follows.")
            }
            (_, _, Some(report)) => {
                format!(
                    "No law is broken, but the run ends before “{}” is decided.",
                    report.law.title.en
                )
            }
            _ => "Every law holds in this run. To search the other runs, use `faultline explore`."
                .into(),
        }
    }

    pub(super) fn write(&self, out: &mut impl Write) -> io::Result<()> {
        let report = RunReport::of(&self.script, &self.performance, self.as_written);
        if let Some(picture) = &self.picture {
            writeln!(out, "{picture}")?;
        } else if self.json {
            write_json(out, &report)?;
        } else {
            text::write(out, &report)?;
            if is_for_a_person() {
                writeln!(out, "\n{}", self.conclusion())?;
            }
        }
        out.flush()?;
        complain_of(&report.undone);
        let run = &self.performance.timeline;
        if let Some(raised) = last_exception(run) {
            complain(&raised.to_string());
        }
        refusal(run).or_else(|| note_on_gap(Lang::En, run)).iter().for_each(|why| complain(why));
        if let Some(halt) = &self.performance.error {
            complain(&halt.to_string());
        } else if self.script.moves.is_empty() {
            complain("the script does nothing: end it with a line such as 'play until quiet'");
        }
        Ok(())
    }
}
