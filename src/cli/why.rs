//! `faultline why`: explains why a script breaks a law.

use std::io::{self, Write};

use clap::Args;
use faultline_arenas::ledger::{Law, Verdict};
use faultline_arenas::wallet;
use faultline_engine::explain::why::{self, Account, Part};
use faultline_engine::judge::transfer::TransferChecks;
use faultline_engine::script::judge;
use faultline_engine::words::text::fill;
use faultline_engine::words::{self, Lang, Text, transcript};
use faultline_engine::{Script, Timeline};
use faultline_lab::fix::guilty_mistake;
use faultline_lessons::listings::Listings;
use faultline_lessons::mistakes::MistakeKind;
use faultline_pictures::explanation::{Culprit, Explanation};
use faultline_player::player::picture;
use faultline_sql::spelling;
use serde::Serialize;

use super::explore::{cells_until_broken, outcome_of, transfer_verdict, verdict_of};
use super::fixes::{self, JudgedFixReport};
use super::real_python::PythonOption;
use super::source::{Changes, Source, is_program, is_sql, names_set, play, protocol_named};
use super::transcript::TranscriptReport;
use super::{Outcome, is_for_a_person, language, unended, write_json};

const ONE_RUN: Text = Text::new(
    "Only one run was played, without faults. To search the others: faultline explore {}",
    "这里只运行了一次，没有注入任何故障。要搜索其他运行：faultline explore {}",
);
const SAME_RUN: Text = Text::new(
    "Below is the same run in steps. A runs on app-a, B on app-b, and so on.",
    "下面逐步说明同一次运行。A 在 app-a 上执行，B 在 app-b 上执行，依此类推。",
);
const NO_FIXES: Text = Text::new(
    "No fixes are listed: only the declared mistakes of built-in protocols have them.",
    "没有可列出的修复方案：只有内置协议中已声明的错误才有。",
);
const THEN_WHY: Text = Text::new(
    "If that finds a run, pipe it into `faultline why -`.",
    "如果搜到了出错的运行，可以用管道把它交给 `faultline why -`。",
);

#[derive(Args)]
pub(super) struct WhyArgs {
    /// Script file, `-` for standard input, a built-in script, or a protocol
    ///
    /// For FILE.sql and TRANSFER.py, explains the run that `explore` finds. WORKER.py is played once, without
    /// faults, and so is a transfer with --set, --seed or --law.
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
    /// Also print the mistake's fixes, each with its diff and the search's verdict
    #[arg(long, conflicts_with = "svg")]
    fixes: bool,
    /// Print JSON
    #[arg(long)]
    json: bool,
    /// Print the explanation of the first broken law as a picture, in SVG
    #[arg(long, conflicts_with = "json")]
    svg: bool,
}

pub(super) struct WhyAnswer {
    timeline: Timeline,
    title: String,
    law: Option<Law>,
    accounts: Vec<Account>,
    tried: AnswerScope,
    lang: Lang,
    json: bool,
    picture: Option<String>,
    /// With `--fixes`: those of the first account's mistake, if it names one that a protocol declares.
    fixes: Option<Vec<JudgedFixReport>>,
}

/// The scope of an answer that is about more, or less, than one whole run.
#[derive(Default)]
struct AnswerScope {
    notes: Vec<String>,
    /// The verdict of a search that has no run to explain, as `explore --json` names it.
    unexplained: Option<&'static str>,
    /// The law that a search has broken. The run may break others by the same race.
    law: Option<Law>,
    /// A run that breaks no law, but ends as no serial order does.
    anomalous: Option<Timeline>,
}

/// The output of `why --json`.
#[derive(Serialize)]
struct WhyReport {
    title: String,
    /// For a user's SQL: why empty `accounts` do not mean that it is safe. `not_tested`, `refused` or `unfinished`.
    /// For a transfer without `accounts`: the verdict of its checks.
    #[serde(skip_serializing_if = "Option::is_none")]
    verdict: Option<&'static str>,
    accounts: Vec<AccountReport>,
    #[serde(skip_serializing_if = "Option::is_none")]
    fixes: Option<Vec<JudgedFixReport>>,
    /// The limits of what was tried.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    notes: Vec<String>,
    /// For your own SQL: the statements of the run.
    #[serde(skip_serializing_if = "Option::is_none")]
    transcript: Option<TranscriptReport>,
}

#[derive(Serialize)]
struct AccountReport {
    law: &'static str,
    broken_at: u32,
    /// The mistakes that did the damage, or the limit of the design. Empty if nothing was confirmed.
    mistakes: Vec<MistakeReport>,
    links: Vec<LinkReport>,
    /// Every earlier step that could have contributed.
    past: Vec<u32>,
    /// The manual or scripted steps without which the law still breaks.
    spare: Vec<u32>,
    /// Whether the run was repeated without each of the causes.
    thorough: bool,
    /// For a program: the faults that the breach needs, the lines to blame, and the cure.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    advice: Vec<String>,
}

#[derive(Serialize)]
struct MistakeReport {
    kind: MistakeKind,
    name: String,
    sentence: String,
    /// The setting that makes the mistake, as `--set` takes it. `None` if no switch makes it.
    setting: Option<String>,
    /// The code of the guilty line, or of the line beside which one is missing.
    line: Option<String>,
    /// The number of that line in a file of SQL or Python.
    line_number: Option<u32>,
    /// What the missing line would do.
    missing: Option<&'static str>,
    /// The step at which the mistake did its harm.
    step: usize,
    lesson: Option<&'static str>,
}

#[derive(Serialize)]
struct LinkReport {
    step: u32,
    time_us: u64,
    /// `decisive`, `needed`, `before`, `lost`, `standstill` or `passage`.
    part: &'static str,
    /// The step that this one had to precede.
    before: Option<u32>,
    /// The account's steps that caused this step.
    after: Vec<u32>,
    /// The words that connect this step to the previous link; may be empty.
    link: String,
    sentence: String,
    /// The step's meaning for the broken law; may be empty.
    note: String,
}

impl WhyArgs {
    pub(super) fn answer(&self) -> Result<WhyAnswer, String> {
        let (script, _) = Source::read_with(&self.script, &self.python, &self.changes.set)?
            .with(&self.changes)?;
        let laws = script.setup.open().laws();
        let law = self.law.as_deref().map(|name| law_named(name, laws)).transpose()?;
        let checks = is_program(&self.script)
            && script.setup.entry.knobs.run_transfers()
            && self.changes.are_none()
            && law.is_none();
        let searches = checks
            || is_sql(&self.script)
                && self.changes.seed.is_none()
                && law.is_none_or(|law| law != Law::EVERY_STATEMENT_IS_SIMULATED);
        let (timeline, mut tried) = if checks {
            self.check(&script)
        } else if searches {
            self.search(&script)?
        } else {
            (play(&script)?, AnswerScope::default())
        };
        let asked = judge(&timeline).into_iter();
        let asked = asked.filter(|report| law.or(tried.law).is_none_or(|law| report.law == law));
        let broken = asked.filter(|report| report.verdict == Verdict::Broken);
        let mut accounts: Vec<_> =
            broken.filter_map(|report| why::why(&timeline, report.law)).collect();
        let leading = timeline.headline_law().map(|(law, _)| law);
        accounts.sort_by_key(|account| Some(account.law) != leading);
        let has_no_faults = is_sql(&self.script)
            || is_program(&self.script)
            || protocol_named(&self.script).is_some();
        if accounts.is_empty() && !searches && has_no_faults {
            tried.notes.push(fill(ONE_RUN.say(self.lang), &[&self.script]));
            tried.notes.extend(is_program(&self.script).then(|| THEN_WHY.say(self.lang).into()));
        } else if accounts.is_empty() && !searches && !timeline.is_quiet() {
            tried.notes.push(unended::note(self.lang, &script, &timeline));
        }
        let (title, lang, json) = (script.title.own, self.lang, self.json);
        let picture = self.svg.then(|| self.picture(&timeline, &accounts)).transpose()?;
        let asked = accounts.first().filter(|_| self.fixes);
        let guilty = asked.and_then(|account| guilty_mistake(&timeline, account.law));
        let fixes = guilty.map(|guilty| fixes::of_mistake(guilty.mistake, &timeline, lang));
        tried.notes.extend((asked.is_some() && fixes.is_none()).then(|| NO_FIXES.say(lang).into()));
        Ok(WhyAnswer { timeline, title, law, accounts, tried, lang, json, picture, fixes })
    }

    fn picture(&self, run: &Timeline, accounts: &[Account]) -> Result<String, String> {
        let explanation =
            accounts.first().map(|account| Explanation::of_account(run, account, self.lang));
        let explanation = explanation.or_else(|| Explanation::of_harmless(run, self.lang)).ok_or(
            "--svg: there is nothing to explain. To draw the whole run, use `faultline run --svg`",
        )?;
        Ok(picture::of_explanation(run, explanation, self.lang))
    }

    /// Returns the run that breaks a law in a transfer's checks, or else their answer with an empty run.
    fn check(&self, script: &Script) -> (Timeline, AnswerScope) {
        let mut checks = TransferChecks::new(&script.setup, true);
        while checks.go_on() {}
        let mut answer = checks.into_answer();
        if answer.law().is_some()
            && let Some(run) = answer.run.take()
        {
            return (run, AnswerScope::default());
        }
        let mut notes = vec![answer.headline(self.lang), answer.sentence(self.lang)];
        notes.retain(|note| !note.is_empty());
        notes.extend(answer.notes(self.lang));
        let unexplained = Some(transfer_verdict(&answer));
        (
            Timeline::new(script.setup.clone(), Vec::new()),
            AnswerScope { notes, unexplained, ..AnswerScope::default() },
        )
    }

    /// Returns the run that `explore` finds for a file of SQL, or else the file's own run.
    fn search(&self, script: &Script) -> Result<(Timeline, AnswerScope), String> {
        let cells = cells_until_broken(script.setup.clone(), &names_set(&self.changes.set));
        if let Some(cell) = cells.iter().find(|cell| cell.verdict().is_broken()) {
            let notes = vec![words::grid::run_found(self.lang, cell)];
            let law = cell.verdict().broken_law();
            return Ok((cell.worst().run(), AnswerScope { notes, law, ..AnswerScope::default() }));
        }
        let unexplained = Some(verdict_of(&cells)).filter(|verdict| *verdict != "holds");
        let mut notes =
            Vec::from_iter(unexplained.map(|_| words::grid::headline(self.lang, &cells)));
        notes.extend(words::grid::notes(self.lang, &cells).into_iter().map(|note| note.text));
        notes.push(words::grid::scope(self.lang, &cells));
        let anomalous = cells.iter().find_map(|cell| cell.beside()?.anomalous_run());
        Ok((play(script)?, AnswerScope { notes, unexplained, law: None, anomalous }))
    }
}

fn law_named(name: &str, laws: &[Law]) -> Result<Law, String> {
    let found = laws.iter().copied().find(|law| law.name == name);
    found.ok_or_else(|| {
        let known: Vec<&str> = laws.iter().map(|law| law.name).collect();
        format!("--law {name}: there is no such law. Available: {}", known.join(", "))
    })
}

impl WhyAnswer {
    pub(super) fn outcome(&self) -> Outcome {
        match (self.accounts.is_empty(), self.timeline.undone().is_empty()) {
            (false, _) => Outcome::Bad,
            (true, true) => self.tried.unexplained.map_or(Outcome::Good, outcome_of),
            (true, false) => Outcome::Refused,
        }
    }

    pub(super) fn write(&self, out: &mut impl Write) -> io::Result<()> {
        if let Some(picture) = &self.picture {
            return writeln!(out, "{picture}");
        }
        if self.json {
            return write_json(out, &self.report());
        }
        if !self.title.is_empty() {
            writeln!(out, "{}\n", self.title)?;
        }
        let mut columns = self.transcript().map(|transcript| transcript.lines().join("\n"));
        if is_for_a_person()
            && !self.accounts.is_empty()
            && let Some(columns) = columns.take()
        {
            writeln!(out, "{columns}\n\n{}\n", SAME_RUN.say(self.lang))?;
        }
        if self.accounts.is_empty() && self.tried.unexplained.is_none() {
            writeln!(out, "{}", words::why::nothing_to_say(self.lang, self.law))?;
            if let Some(harmless) = Explanation::of_harmless(&self.timeline, self.lang) {
                writeln!(out)?;
                self.write_explanation(out, &harmless)?;
            }
        }
        for (nth, account) in self.accounts.iter().enumerate() {
            if nth > 0 {
                writeln!(out)?;
            }
            self.write_account(out, account)?;
        }
        if let Some(all) = &self.fixes {
            writeln!(out)?;
            fixes::write_all(all, self.lang, out)?;
        }
        self.tried.notes.iter().try_for_each(|note| writeln!(out, "{note}"))?;
        columns.map_or(Ok(()), |columns| writeln!(out, "\n{columns}"))
    }

    fn transcript(&self) -> Option<TranscriptReport> {
        let has_own_transcript =
            !self.accounts.is_empty() && self.timeline.setup().entry.id == wallet::OWN;
        let run =
            if has_own_transcript { &self.timeline } else { self.tried.anomalous.as_ref()? };
        transcript::tell(self.lang, run).map(TranscriptReport::of)
    }

    /// Spells random UUIDs as the transcript does.
    fn spelled(&self, text: &str) -> String {
        let setup = self.timeline.setup();
        let recipe = (setup.entry.id == wallet::OWN)
            .then(|| wallet::recipe_of(wallet::OWN, &setup.settings));
        recipe.flatten().map_or_else(|| text.into(), |recipe| spelling::concrete_in(text, &recipe))
    }

    fn write_explanation(&self, out: &mut impl Write, explanation: &Explanation) -> io::Result<()> {
        writeln!(out, "{}", self.spelled(&explanation.headline))?;
        for line in explanation.culprit_lines(&self.timeline, self.lang) {
            writeln!(out, "{}", self.spelled(&line))?;
        }
        writeln!(out)?;
        for (number, sentence) in (1..).zip(&explanation.sentences) {
            writeln!(out, "  {number}. {}", self.spelled(&sentence.text))?;
        }
        writeln!(out)
    }

    fn write_account(&self, out: &mut impl Write, account: &Account) -> io::Result<()> {
        self.write_explanation(out, &Explanation::of_account(&self.timeline, account, self.lang))?;
        writeln!(out, "{}\n", words::why::heading(self.lang, account))?;
        for said in words::why::account(self.lang, &self.timeline, account) {
            writeln!(
                out,
                "{:>4}  {}  {}",
                said.step,
                said.time,
                self.spelled(&said.line(self.lang))
            )?;
            if !said.note.is_empty() {
                writeln!(out, "                   {}", self.spelled(&said.note))?;
            }
        }
        let advice = faultline_engine::judge::advice(self.lang, &self.timeline, account.law);
        let remarks = [advice, words::why::remarks(self.lang, account)].concat();
        if !remarks.is_empty() {
            writeln!(out)?;
        }
        remarks.iter().try_for_each(|remark| writeln!(out, "{remark}"))
    }

    fn report(&self) -> WhyReport {
        let accounts = self.accounts.iter().map(|account| self.account(account)).collect();
        WhyReport {
            title: self.title.clone(),
            verdict: self.tried.unexplained,
            accounts,
            fixes: self.fixes.clone(),
            notes: self.tried.notes.clone(),
            transcript: self.transcript(),
        }
    }

    fn mistake(&self, culprit: Culprit) -> MistakeReport {
        let run = &self.timeline;
        let (listings, line) = (Listings::of(run.setup()), culprit.line(run));
        MistakeReport {
            kind: culprit.kind(),
            setting: culprit.setting(run).map(|set| format!("{}={}", set.name, set.value)),
            line: line.map(|line| line.code(&listings).into()),
            line_number: line.and_then(|line| listings.line(line.id).number),
            missing: line.and_then(|line| Some(line.missing?.text.say(self.lang))),
            step: culprit.step,
            lesson: culprit.declared().and_then(|mistake| mistake.lesson_for(run.setup())),
            sentence: self.spelled(&culprit.sentence),
            name: culprit.name,
        }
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
        let culprits = Explanation::of_account(&self.timeline, account, self.lang).culprits;
        AccountReport {
            law: account.law.name,
            broken_at: account.step,
            mistakes: culprits.into_iter().map(|culprit| self.mistake(culprit)).collect(),
            links: account.links.iter().zip(said).map(link).collect(),
            past: account.past.clone(),
            spare: account.spare.clone(),
            thorough: account.thorough,
            advice: faultline_engine::judge::advice(self.lang, &self.timeline, account.law),
        }
    }
}
