//! The program at the end of a run: a line `program`, and everything after it as it stands.

use super::error::{ErrorKind, ScriptError};
use super::spelling::words;
use super::words::is_fence;
use crate::catalog::Setup;
use crate::protocols::program::Program;

pub(super) struct Brought<'t> {
    /// That of `program`.
    line: u32,
    text: &'t str,
}

/// The script without its program.
pub(super) fn split(text: &str, first_line: u32) -> (&str, Option<Brought<'_>>) {
    let mut at = 0;
    for (line, raw) in (first_line..).zip(text.split_inclusive('\n')) {
        let after = at + raw.len();
        if begins(raw) {
            return (&text[..at], Some(Brought { line, text: &text[after..] }));
        }
        at = after;
    }
    (text, None)
}

pub(super) fn begins(raw: &str) -> bool {
    raw.trim_end().len() <= LONGEST && words(raw.trim_end()) == ["program"]
}

/// `program`, however it is spelled.
const LONGEST: usize = 40;

impl Brought<'_> {
    pub(super) fn to(&self, setup: &mut Setup) -> Result<(), ScriptError> {
        if !setup.entry.knobs.run_programs() {
            let kind = ErrorKind::NoProgram;
            return Err(ScriptError { line: self.line, columns: 1..8, kind });
        }
        // However the file was saved, its lines are the same.
        let text = self.text.trim_start_matches('\u{feff}').replace("\r\n", "\n");
        // A fence that it has not opened is that of the whole script.
        let unfenced = text
            .trim_end()
            .rsplit_once('\n')
            .filter(|(rest, last)| is_fence(last) && !rest.lines().any(is_fence));
        setup.settings.bring(Program::of(unfenced.map_or(&text, |(rest, _)| rest)));
        Ok(())
    }
}
