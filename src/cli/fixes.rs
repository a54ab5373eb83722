//! `faultline run LESSON --fixes`: each fix that a lesson offers, with its diff and the search's answer.

use std::io::{self, Write};
use std::time::Instant;

use faultline_engine::Script;
use faultline_engine::fix::{Grade, Ruling, Trial};
use faultline_engine::script::{Fix, FixIt};
use faultline_engine::words::{Lang, fix as words};
use faultline_lessons::listings;
use serde::Serialize;

use super::progress::ProgressLine;
use super::source::Source;
use super::{Outcome, complain, interrupt, write_json};

#[derive(Serialize)]
pub(super) struct FixesReport {
    title: String,
    goal: String,
    law: &'static str,
    attack: String,
    harder: bool,
    fixes: Vec<JudgedFixReport>,
}

#[derive(Serialize)]
struct JudgedFixReport {
    name: String,
    title: String,
    diff: Vec<String>,
    answer: &'static str,
    headline: String,
    sentence: String,
    bounds: String,
    states: u64,
    broken_law: Option<&'static str>,
    /// The run that breaks `broken_law`.
    script: Option<String>,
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
            .map(|fix| JudgedFixReport::of(script, &fix_it, fix, harder, lang))
            .collect();
        interrupt::forget();
        Ok(FixesReport {
            title: script.title.say(lang).to_owned(),
            goal: words::goal(lang, &fix_it),
            law: fix_it.goal.law.name,
            attack: words::attack(lang, &fix_it, harder),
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
                writeln!(out, "\n{number}. {} [{}]", fix.title, fix.answer)?;
                write_lines(out, "     ", &fix.diff)?;
                write_lines(out, "   ", [&fix.headline, &fix.sentence, &fix.bounds])?;
                write_lines(out, "   ", &fix.because)?;
                write_lines(out, "   → ", &fix.lesson)?;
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

impl JudgedFixReport {
    fn of(lesson: &Script, fix_it: &FixIt, fix: &Fix, harder: bool, lang: Lang) -> JudgedFixReport {
        let (setup, title) = (fix.setup(&lesson.setup), fix.title.say(lang));
        let ruling = finish(Trial::of_offered(lesson, fix_it, fix, harder), &fix.name, lang);
        let answer = ruling.grade().name();
        let expected = if harder { None } else { fix.expected.map(|answer| answer.name()) };
        let is_decided = ruling.grade() != Grade::Undecided;
        JudgedFixReport {
            name: fix.name.clone(),
            title: title.to_owned(),
            diff: [
                listings::diff(&lesson.setup, &setup).lines(lang),
                Vec::from_iter(words::restart(lang, fix)),
            ]
            .concat(),
            answer,
            headline: words::headline(lang, &ruling),
            sentence: words::sentence(lang, &ruling),
            bounds: words::bounds(lang, &ruling),
            states: ruling.states,
            broken_law: ruling.breach().map(|breach| breach.law.name),
            script: ruling.breach().map(|breach| breach.script.to_string()),
            lesson: ruling.lesson().map(str::to_owned),
            because: (!harder && !fix.because.is_empty()).then(|| fix.because.say(lang).to_owned()),
            expected,
            met: expected.and_then(|expected| is_decided.then_some(expected == answer)),
        }
    }
}

/// Runs a trial to its end, or up to a Ctrl+C.
fn finish(mut trial: Trial, name: &str, lang: Lang) -> Ruling {
    let mut progress = ProgressLine::new(Instant::now());
    while !interrupt::is_pressed() && trial.go_on() {
        progress.show(|_| format!("[{name}] {}", words::progress(lang, trial.states())));
    }
    progress.end();
    trial.ruling()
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
