//! `--fixes` of `run` and of `why`: each fix of a lesson or of a mistake, with its diff and its verdict.

use std::io::{self, Write};
use std::time::Instant;

use faultline_engine::Timeline;
use faultline_engine::catalog::Setup;
use faultline_engine::fix::Grade;
use faultline_engine::script::Fix;
use faultline_engine::words::text::labelled;
use faultline_engine::words::{Lang, Text, fix as words};
use faultline_lab::fix::{Declarations, FixJudge, FixStanding, NO_CURE};
use faultline_lab::rivals::RivalScript;
use faultline_lessons::listings;
use faultline_lessons::mistakes::DeclaredMistake;
use serde::Serialize;

use super::progress::ProgressLine;
use super::source::Source;
use super::{Outcome, complain, interrupt, write_json};

const FIXES: Text = Text::new("The fixes, the best first:", "修复方案，从好到差：");
const THIS_RUN: Text = Text::new("This run with it", "这次运行改用它之后");

#[derive(Serialize)]
pub(super) struct FixesReport {
    title: String,
    goal: String,
    law: &'static str,
    attack: String,
    harder: bool,
    fixes: Vec<JudgedFixReport>,
}

#[derive(Clone, Serialize)]
pub(super) struct JudgedFixReport {
    name: String,
    title: String,
    diff: Vec<String>,
    /// The result of the mistake's own attack.
    answer: &'static str,
    /// The whole verdict: `holds`, `conditional`, `undecided` or `refuted`.
    standing: &'static str,
    #[serde(skip)]
    rank: FixStanding,
    headline: String,
    sentence: String,
    /// The harm that is still possible under a fix that works, and what it assumes.
    remarks: String,
    bounds: String,
    states: u64,
    broken_law: Option<String>,
    /// The run that breaks `broken_law`.
    script: Option<String>,
    /// For a fix that holds: the run that shows its condition, or what remains.
    further_script: Option<String>,
    /// For `why`: how the explained run ends under the fix.
    #[serde(skip_serializing_if = "Option::is_none")]
    replay: Option<String>,
    /// The lesson about the problem that the fix leaves.
    lesson: Option<String>,
    /// The author's reason. Like `expected`, it is about the lesson's own attack, and missing under a harder one.
    because: Option<String>,
    expected: Option<&'static str>,
    /// Whether `answer` equals `expected`. `None` if no answer is expected, or the search is undecided.
    met: Option<bool>,
}

impl FixesReport {
    pub(super) fn of(source: &Source, harder: bool, lang: Lang) -> Result<FixesReport, String> {
        let (script, fix_it) = (&source.written, source.fix_it()?);
        super::source::play(script)?;
        for remains in fix_it
            .remains
            .iter()
            .filter(|remains| faultline_lessons::find(&remains.lesson).is_none())
        {
            complain(&format!(
                "'remains {}' names no lesson; `faultline list PROTOCOL` has their names",
                remains.lesson
            ));
        }
        interrupt::catch();
        let fixes = fix_it
            .fixes
            .iter()
            .map(|fix| {
                let judge = FixJudge::in_lesson(script, &fix_it, fix, harder);
                JudgedFixReport::of(&script.setup, fix, judge, lang).in_lesson(fix, harder)
            })
            .collect();
        interrupt::forget();
        Ok(FixesReport {
            title: script.title.say(lang).to_owned(),
            goal: words::goal(lang, &fix_it),
            law: fix_it.goal.law.name,
            attack: words::attack(lang, &script.setup, &fix_it, harder),
            harder,
            fixes,
        })
    }

    /// Returns the command's outcome. A fix that breaks is a failure only if the lesson expects another answer.
    pub(super) fn outcome(&self) -> Outcome {
        if self.fixes.iter().any(|fix| fix.met == Some(false)) {
            Outcome::Bad
        } else if self.fixes.iter().any(|fix| fix.answer == Grade::Undecided.name()) {
            Outcome::Unfinished
        } else {
            Outcome::Good
        }
    }

    pub(super) fn write(&self, json: bool, out: &mut impl Write) -> io::Result<()> {
        if json {
            write_json(out, self)?;
        } else {
            write_lines(out, "", [&self.title, &self.goal, &self.attack])?;
            for (number, fix) in (1..).zip(&self.fixes) {
                fix.write(number, fix.answer, out)?;
            }
        }
        out.flush()?;
        for fix in self.fixes.iter().filter(|fix| fix.met == Some(false)) {
            let (JudgedFixReport { title, answer, .. }, expected) =
                (fix, fix.expected.unwrap_or_default());
            complain(&format!(
                "'answer {expected}' is not met for “{title}”; write 'answer {answer}', or change the fix or the attack"
            ));
        }
        Ok(())
    }
}

/// Judges the fixes of the mistake that did a run's damage. The list is empty for a limit without a cure.
pub(super) fn of_mistake(
    mistake: &'static DeclaredMistake,
    run: &Timeline,
    lang: Lang,
) -> Vec<JudgedFixReport> {
    let setup = run.setup();
    let Some(listed) = Declarations::of(&[setup]).fixes(mistake, setup) else { return Vec::new() };
    let judged = |fix: &Fix| {
        let replay = RivalScript::variant(fix.setup(setup), fix.restart()).play(run);
        let report = JudgedFixReport::of(setup, fix, FixJudge::of_mistake(&listed, fix), lang);
        JudgedFixReport { replay: replay.map(|rival| rival.outcome(lang).line()), ..report }
    };
    interrupt::catch();
    let mut fixes = Vec::from_iter(listed.fixes.iter().map(judged));
    interrupt::forget();
    fixes.sort_by_key(|fix| fix.rank);
    fixes
}

/// Prints the fixes of a mistake, the best first.
pub(super) fn write_all(
    fixes: &[JudgedFixReport],
    lang: Lang,
    out: &mut impl Write,
) -> io::Result<()> {
    let has_no_cure = fixes.iter().all(|fix| fix.rank == FixStanding::Refuted);
    writeln!(out, "{}", if has_no_cure { NO_CURE } else { FIXES }.say(lang))?;
    for (number, fix) in (1..).zip(fixes) {
        fix.write(number, fix.standing, out)?;
        let replay = fix.replay.as_ref().map(|replay| labelled(lang, THIS_RUN.say(lang), replay));
        write_lines(out, "   ", &replay)?;
    }
    writeln!(out)
}

impl JudgedFixReport {
    /// Runs `judge` to its end, or up to a Ctrl+C.
    fn of(setup: &Setup, fix: &Fix, mut judge: FixJudge, lang: Lang) -> JudgedFixReport {
        let (title, mut progress) = (fix.title.say(lang), ProgressLine::new(Instant::now()));
        while !interrupt::is_pressed() && judge.go_on() {
            progress.show(|_| format!("[{title}] {}", words::progress(lang, judge.states())));
        }
        progress.end();
        let verdict = judge.verdict();
        let is_breached = verdict.grade != Grade::Holds;
        JudgedFixReport {
            name: fix.name.clone(),
            title: title.to_owned(),
            diff: [
                listings::diff(setup, &fix.setup(setup)).lines(lang),
                Vec::from_iter(words::restart(lang, fix)),
            ]
            .concat(),
            answer: verdict.grade.name(),
            standing: verdict.standing().name(),
            rank: verdict.standing(),
            headline: verdict.headline(lang).into(),
            sentence: verdict.sentence(lang).into(),
            remarks: verdict.remarks(lang),
            bounds: verdict.bounds(lang).into(),
            states: verdict.states,
            broken_law: verdict.laws.first().filter(|_| is_breached).cloned(),
            script: verdict.run.clone().filter(|_| is_breached),
            further_script: verdict.run.filter(|_| !is_breached),
            replay: None,
            lesson: verdict.lesson,
            because: (!fix.because.is_empty()).then(|| fix.because.say(lang).to_owned()),
            expected: None,
            met: None,
        }
    }

    /// Adds what the lesson's author expects, which is about the lesson's own attack only.
    fn in_lesson(self, fix: &Fix, harder: bool) -> JudgedFixReport {
        let expected = fix.expected.filter(|_| !harder).map(|answer| answer.name());
        let is_decided = self.answer != Grade::Undecided.name();
        JudgedFixReport {
            met: expected.and_then(|expected| is_decided.then_some(expected == self.answer)),
            expected,
            because: self.because.filter(|_| !harder),
            ..self
        }
    }

    fn write(&self, number: usize, word: &str, out: &mut impl Write) -> io::Result<()> {
        writeln!(out, "\n{number}. {} [{word}]", self.title)?;
        write_lines(out, "     ", &self.diff)?;
        write_lines(out, "   ", [&self.headline, &self.sentence, &self.remarks, &self.bounds])?;
        write_lines(out, "   ", &self.because)?;
        write_lines(out, "   → ", &self.lesson)
    }
}

fn write_lines<'t>(
    out: &mut impl Write,
    indent: &str,
    texts: impl IntoIterator<Item = &'t String>,
) -> io::Result<()> {
    texts
        .into_iter()
        .flat_map(|text| text.lines())
        .try_for_each(|line| writeln!(out, "{indent}{line}"))
}
