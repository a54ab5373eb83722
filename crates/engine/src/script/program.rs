//! Reads the program at the end of a run: the verbatim text after the line `program`.

use faultline_arenas::program::Program;
use faultline_kernel::text::with_plain_line_ends;

use super::error::{ErrorKind, ScriptError};
use super::spelling::{plain, words};
use super::words::is_fence;
use crate::catalog::Setup;

pub(super) struct EmbeddedProgram<'t> {
    /// The number of the line that says `program`.
    line: u32,
    text: &'t str,
}

/// Splits the text of a run into its script and its program, if it has one.
pub(super) fn split(text: &str, first_line: u32) -> (&str, Option<EmbeddedProgram<'_>>) {
    let mut at = 0;
    for (line, raw) in (first_line..).zip(text.split_inclusive('\n')) {
        let after = at + raw.len();
        if begins(raw) {
            return (&text[..at], Some(EmbeddedProgram { line, text: &text[after..] }));
        }
        at = after;
    }
    (text, None)
}

pub(super) fn begins(raw: &str) -> bool {
    // This runs for every line, so check the first letter before splitting the line into words.
    raw.chars().find(|c| c.is_alphabetic()).map(plain) == Some('p')
        && raw.trim_end().len() <= LONGEST
        && words(raw.trim_end()) == ["program"]
}

/// The maximum length of the line `program` in bytes. It allows for other spellings, such as full-width letters.
const LONGEST: usize = 40;

impl EmbeddedProgram<'_> {
    pub(super) fn add_to(&self, setup: &mut Setup) -> Result<(), ScriptError> {
        if !setup.entry.knobs.run_programs() {
            let kind = ErrorKind::NoProgram;
            return Err(ScriptError { line: self.line, columns: 1..8, kind });
        }
        let text = with_plain_line_ends(self.text);
        // A closing Markdown fence that the program did not open belongs to the pasted script. Remove it.
        let unfenced = text
            .trim_end()
            .rsplit_once('\n')
            .filter(|(rest, last)| is_fence(last) && !rest.lines().any(is_fence));
        setup.settings.bring(Program::of(unfenced.map_or(&text, |(rest, _)| rest)));
        Ok(())
    }
}
