//! `then run commit/saga`: a further run of the same lesson, which inherits only the first run's own names.
//!
//! Adding a field to the public [`Script`] would be a breaking change. So [`Script::parse`] checks every run and
//! returns only the first.

use super::program::{self, EmbeddedProgram};
use super::spelling::{lines, words};
use super::words::{Line, statements};
use super::{Script, ScriptErrors};
use crate::catalog;

/// The text of one run.
pub(super) struct RunText<'t> {
    /// The statements, without the word `then`.
    pub(super) lines: Vec<Line<'t>>,
    pub(super) program: Option<EmbeddedProgram<'t>>,
}

impl Script {
    /// Reads a script's first run, and each `then run` as a script of its own.
    pub fn parse_with_sequels(text: &str) -> Result<(Script, Vec<Script>), ScriptErrors> {
        super::parse::parse(text, None, &[]).map(|(first, sequels)| (first.script, sequels))
    }
}

/// Splits a script into its runs. Line numbers stay relative to the whole script.
pub(super) fn split(mut text: &str) -> Vec<RunText<'_>> {
    let (mut runs, mut first_line) = (Vec::new(), 1);
    loop {
        let (run, rest) = text.split_at(first_run_length(text));
        let (script, program) = program::split(run, first_line);
        let mut read = statements(script, first_line);
        if !runs.is_empty()
            && let Some(then) = read.first_mut()
        {
            then.drop_first_word();
        }
        runs.push(RunText { lines: read, program });
        if rest.is_empty() {
            return runs;
        }
        first_line += lines(run).count() as u32 - 1;
        text = rest;
    }
}

fn first_run_length(text: &str) -> usize {
    let (mut length, mut is_in_program) = (0, false);
    for raw in text.split_inclusive('\n') {
        if length > 0 && begins_run(raw, is_in_program) {
            break;
        }
        is_in_program |= program::begins(raw);
        length += raw.len();
    }
    length
}

/// Returns whether `raw` is a `then run` line. An indented line is not, as it may continue a text. A program may
/// contain any text, so inside one the line must also name a known protocol.
fn begins_run(raw: &str, is_in_program: bool) -> bool {
    let is_known = |name: &String| {
        name.split_once('/').and_then(|(arena, id)| catalog::find(arena, id)).is_some()
    };
    raw.starts_with(['t', 'T', 'ｔ', 'Ｔ'])
        && matches!(&words(raw.trim_end())[..], [then, run, rest @ ..]
            if then == "then" && run == "run" && (!is_in_program || rest.first().is_some_and(is_known)))
}

#[cfg(test)]
mod tests {
    use super::*;

    const FIRST: &str = "run lock/redis\nset lease 5s\nat 1s crash redis\nsay[one] One.\n";

    #[test]
    fn a_further_run_inherits_nothing() {
        let second = "run lock/redis\nat 0s submit order 42\nplay 1s\nsay Two.\n";
        let read = Script::parse_with_sequels(&format!("{FIRST}then {second}")).unwrap();
        assert_eq!(read, (FIRST.parse().unwrap(), vec![second.parse().unwrap()]));
    }

    #[test]
    fn a_mistake_in_a_further_run_has_its_place_in_the_whole_script() {
        for (lines, refusal) in [
            ("then run lock/nome", "line 5, columns 10-18"),
            ("then run lock/none\r\nthen run lock/none\ncrash redis", "line 7, columns 7-11"),
            ("then run lock/none\nsay[one] Again.", "line 4 already has the name [one]"),
            ("then run lock/none\nprogram\npass", "line 6, columns 1-7"),
            ("cure set lease 9s\nthen run lock/none", "has no cure and no fixes"),
            ("then run lock/none\nattack 1", "has no cure and no fixes"),
        ] {
            let errors = Script::parse(&format!("{FIRST}{lines}")).unwrap_err().to_string();
            assert!(errors.contains(refusal), "{lines}: {errors}");
        }
    }

    #[test]
    fn texts_and_programs_may_say_then_run() {
        assert_eq!(split("run lock/none\nsay First this,\n  then run lock/redis\n").len(), 1);
        assert_eq!(split("run lock/python\nprogram\n'''\nthen run it\n'''\n").len(), 1);
        assert_eq!(split("run lock/python\nprogram\npass\nthen run lock/none\n").len(), 2);
    }
}
