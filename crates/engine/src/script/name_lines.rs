//! `name worker-a pay-7f9c`: the lines that give a run its [own names](crate::own_names).
//!
//! The names also go into the script's texts, here and once, so that everything that shows a lesson has them. The
//! source keeps what its author typed, and so follows a name that is changed later.

use super::error::{ErrorKind, Name, ScriptError, Section, Want};
use super::parse::section;
use super::vocabulary::unknown;
use super::words::Words;
use super::{FixableScript, Script, Variation, program, sequel, spelling};
use crate::own_names::{Nameable, OwnNames, Renaming, tidied};

/// Splits a line into our name and theirs. Theirs is the rest of the line as it was typed, with any `#`.
fn split(line: &Words<'_>) -> (String, String) {
    let text = tidied(line.tail());
    let (first, rest) = text.split_once(' ').unwrap_or((&text, ""));
    let ours = spelling::words(first).concat();
    (ours, rest.into())
}

/// Finds what a line names among `all`, and returns it with its own name.
fn read<'a>(all: &'a [Nameable], line: &Words<'_>) -> Result<(&'a Nameable, String), ScriptError> {
    let (mut line, (ours, rest)) = (line.clone(), split(line));
    line.take();
    line.word(Want::Node)?;
    let (number, after_number) = rest.split_once(' ').unwrap_or((&rest, ""));
    let request = format!("{ours} {number}");
    let find = |name: &str| all.iter().find(|thing| thing.ours == name);
    let found = find(&request)
        .map(|thing| (thing, after_number))
        .or(find(&ours).map(|thing| (thing, &*rest)));
    match found {
        Some((_, "")) => {
            Err(line.fail_back(ErrorKind::Expected { want: Want::OwnName, found: String::new() }))
        }
        Some((thing, theirs)) => Ok((thing, theirs.into())),
        None => {
            let is_request = all.iter().any(|thing| thing.ours.split(' ').next() == Some(&ours));
            let known = all.iter().map(|thing| thing.ours.clone());
            Err(line.fail_back(unknown(
                Name::Nameable,
                if is_request { &request } else { &ours },
                known,
            )))
        }
    }
}

impl Script {
    /// Lists what the script can name: all that its run or its cured run has.
    fn nameable(&self) -> Vec<Nameable> {
        let cured = self.task.cure.as_ref().map(|cure| cure.setup(&self.setup).open());
        Nameable::all(&Vec::from_iter([self.setup.open()].into_iter().chain(cured)))
    }

    /// Lists the `name` lines to print. A name that would be refused is left out, as it is not shown either.
    pub(super) fn name_lines(&self) -> Vec<String> {
        if self.setup.names.is_empty() {
            return Vec::new();
        }
        self.setup.names.among(&self.nameable()).lines()
    }

    /// Returns a script's text with `names` in place of its first run's `name` lines. An old name that was typed into
    /// a sentence follows. All else stays as it is, and so does a text that is not a valid script.
    #[inline(never)]
    pub fn with_names(text: &str, names: &OwnNames) -> String {
        let Ok(mut script) = Script::parse(text) else { return text.into() };
        let old = std::mem::replace(&mut script.setup.names, names.clone());
        let update = Renaming::between(&script.nameable(), &old, names);
        let runs = sequel::split(text.strip_prefix('\u{feff}').unwrap_or(text));
        let is_setup = |line: &Words<'_>| {
            matches!(section(line.peek_text()), Section::Run | Section::Settings)
        };
        let setup = Vec::from_iter(runs[0].lines.iter().map(|line| line.words()).filter(is_setup));
        let mut statements =
            runs.iter().flat_map(|run| &run.lines).map(|line| line.words()).peekable();
        let (mut written, mut is_text) = (Vec::new(), false);
        for (number, raw) in (1..).zip(spelling::lines(text)) {
            is_text = match statements.next_if(|line| line.line == number) {
                Some(line) => line.is_text(),
                None => is_text && !program::begins(raw),
            };
            if !setup.iter().any(|line| line.line == number && line.peek_text() == "name") {
                written.push(if is_text { update.apply(raw.into()) } else { raw.into() });
            }
            if setup.last().is_some_and(|last| last.line == number) {
                written.extend(script.name_lines());
            }
        }
        written.join(if text.contains("\r\n") { "\r\n" } else { "\n" })
    }
}

/// Gives a parsed run the names of its `lines` on top of those that it has `inherited`, and puts them into its texts.
/// Returns the mistakes in the lines.
#[inline(never)]
pub(super) fn apply(
    lines: &[&Words<'_>],
    inherited: &OwnNames,
    FixableScript { script, fix_it }: &mut FixableScript,
    variations: &mut [Variation],
) -> Vec<ScriptError> {
    let (all, mut names) = (script.nameable(), inherited.clone());
    let (mut errors, mut given) = (Vec::new(), Vec::<(&str, u32)>::new());
    for line in lines {
        let named = read(&all, line).and_then(|(thing, theirs)| {
            if let Some(&(_, first)) = given.iter().find(|(known, _)| *known == thing.ours) {
                let what = format!("name {}", thing.ours);
                return Err(line.fail(ErrorKind::Repeated { what, first }));
            }
            given.push((&thing.ours, line.line));
            names.with(&all, thing, &theirs).map_err(|why| line.fail(ErrorKind::OwnName(why)))
        });
        match named {
            Ok(more) => names = more,
            Err(error) => errors.push(error),
        }
    }

    let Script { title, task, setup, .. } = script;
    let mut texts = vec![title, &mut task.teaser];
    texts.extend(&mut task.text);
    for part in &mut task.parts {
        texts.extend([&mut part.text, &mut part.slide, &mut part.exercise]);
        texts.extend(&mut part.notes);
        if let Some(question) = &mut part.question {
            texts.extend([&mut question.text, &mut question.premise, &mut question.reason]);
            texts.extend(question.choices.iter_mut().map(|choice| &mut choice.text));
        }
    }
    if let Some(fix_it) = fix_it {
        texts.push(&mut fix_it.goal.text);
        texts.extend(fix_it.fixes.iter_mut().flat_map(|fix| [&mut fix.title, &mut fix.because]));
    }
    for variation in variations {
        variation.set_names(&names);
        let Variation { text, premise, reason, nudge, .. } = variation;
        texts.extend([text, premise, reason, nudge]);
    }
    let renaming = Renaming::new(&all, &names);
    texts.into_iter().for_each(|text| renaming.apply_to(text));
    setup.names = names;
    errors
}
