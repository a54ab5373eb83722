//! `faultline why`: explains why a script breaks a law.

use std::io::{self, Write};

use clap::Args;
use serde::Serialize;

use super::real_python::PythonOption;
use super::source::{Changes, Source, play};
use super::{Outcome, language, write_json};
use crate::engine::Timeline;
use crate::engine::script::judge;
use crate::engine::why::{self, Account, Part};
use crate::ledger::{Law, Verdict};
use crate::words::{self, Lang};

#[derive(Args)]
pub(super) struct Why {
    /// Script file, `-` for standard input, or a built-in script
    #[arg(value_name = "SCRIPT|LESSON")]
    script: String,
    /// Explain only this law [default: every broken law]
    #[arg(long)]
    law: Option<String>,
    #[command(flatten)]
    changes: Changes,
    #[command(flatten)]
    python: PythonOption,
    /// Output language: `en` or `zh`
    #[arg(long, default_value = "en", value_parser = language)]
    lang: Lang,
    /// Print JSON
    #[arg(long)]
    json: bool,
}

pub(super) struct Answer {
    timeline: Timeline,
    title: String,
    law: Option<Law>,
    accounts: Vec<Account>,
    lang: Lang,
    json: bool,
}

/// `why --json` prints this.
#[derive(Serialize)]
struct WhyReport {
    title: String,
    accounts: Vec<AccountReport>,
}

#[derive(Serialize)]
struct AccountReport {
    law: &'static str,
    broken_at: u32,
    links: Vec<LinkReport>,
    /// Every earlier step that could have contributed.
    past: Vec<u32>,
    /// The steps by hand or by a rule without which the law still breaks.
    spare: Vec<u32>,
    /// Whether the run was repeated without each of the causes.
    thorough: bool,
    /// For a program: what the breach takes, the lines to blame, and the cure.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    advice: Vec<String>,
}

#[derive(Serialize)]
struct LinkReport {
    step: u32,
    time_us: u64,
    /// `decisive`, `needed`, `before`, `lost`, `standstill` or `passage`.
    part: &'static str,
    /// The step that this one had to precede.
    before: Option<u32>,
    /// The steps of the account that caused it.
    after: Vec<u32>,
    /// How it connects to the link before it; may be empty.
    link: String,
    sentence: String,
    /// What it means for the broken law; may be empty.
    note: String,
}

impl Why {
    pub(super) fn answer(&self) -> Result<Answer, String> {
        let (script, _) = Source::read_for(&self.script, &self.python)?.with(&self.changes)?;
        let laws = script.setup.open().laws();
        let law = self.law.as_deref().map(|name| law_named(name, laws)).transpose()?;
        let timeline = play(&script)?;
        let asked = judge(&timeline).into_iter();
        let asked = asked.filter(|report| law.is_none_or(|law| report.law == law));
        let broken = asked.filter(|report| report.verdict == Verdict::Broken);
        let accounts = broken.filter_map(|report| why::why(&timeline, report.law)).collect();
        let (title, lang, json) = (script.title.own, self.lang, self.json);
        Ok(Answer { timeline, title, law, accounts, lang, json })
    }
}

fn law_named(name: &str, laws: &[Law]) -> Result<Law, String> {
    let found = laws.iter().copied().find(|law| law.name == name);
    found.ok_or_else(|| {
        let known: Vec<&str> = laws.iter().map(|law| law.name).collect();
        format!("--law {name}: there is no such law. Available: {}", known.join(", "))
    })
}

impl Answer {
    pub(super) fn outcome(&self) -> Outcome {
        match (self.accounts.is_empty(), self.timeline.undone().is_empty()) {
            (false, _) => Outcome::Bad,
            (true, true) => Outcome::Good,
            (true, false) => Outcome::Refused,
        }
    }

    pub(super) fn write(&self, out: &mut impl Write) -> io::Result<()> {
        if self.json {
            return write_json(out, &self.report());
        }
        if !self.title.is_empty() {
            writeln!(out, "{}\n", self.title)?;
        }
        if self.accounts.is_empty() {
            return writeln!(out, "{}", words::why::nothing_to_say(self.lang, self.law));
        }
        for (nth, account) in self.accounts.iter().enumerate() {
            if nth > 0 {
                writeln!(out)?;
            }
            self.write_account(out, account)?;
        }
        Ok(())
    }

    fn write_account(&self, out: &mut impl Write, account: &Account) -> io::Result<()> {
        writeln!(out, "{}\n", words::why::heading(self.lang, account))?;
        for said in words::why::account(self.lang, &self.timeline, account) {
            writeln!(out, "{:>4}  {}  {}", said.step, said.time, said.line(self.lang))?;
            if !said.note.is_empty() {
                writeln!(out, "                   {}", said.note)?;
            }
        }
        let advice = crate::review::advice(self.lang, &self.timeline, account.law);
        let remarks = [advice, words::why::remarks(self.lang, account)].concat();
        if !remarks.is_empty() {
            writeln!(out)?;
        }
        remarks.iter().try_for_each(|remark| writeln!(out, "{remark}"))
    }

    fn report(&self) -> WhyReport {
        let accounts = self.accounts.iter().map(|account| self.account(account)).collect();
        WhyReport { title: self.title.clone(), accounts }
    }

    fn account(&self, account: &Account) -> AccountReport {
        let said = words::why::account(self.lang, &self.timeline, account);
        let link = |(link, said): (&why::Link, words::why::MessageWords)| LinkReport {
            step: link.step,
            time_us: self.timeline.index().time(link.step as usize).as_us(),
            part: match link.part {
                Part::Decisive => "decisive",
                Part::Needed => "needed",
                Part::Before(_) => "before",
                Part::Lost(_) => "lost",
                Part::Standstill => "standstill",
                Part::Passage => "passage",
            },
            before: match link.part {
                Part::Before(other) => Some(other),
                _ => None,
            },
            after: link.after.clone(),
            link: said.link,
            sentence: said.sentence,
            note: said.note,
        };
        AccountReport {
            law: account.law.name,
            broken_at: account.step,
            links: account.links.iter().zip(said).map(link).collect(),
            past: account.past.clone(),
            spare: account.spare.clone(),
            thorough: account.thorough,
            advice: crate::review::advice(self.lang, &self.timeline, account.law),
        }
    }
}
