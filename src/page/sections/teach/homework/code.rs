//! A hand-in as a code that survives chat and mail.
//!
//! ```text
//! FAULTLINE1(
//! <base64 without padding, in short lines, of: the name, a newline, the homework as JSON, 8 bytes of XXH3>
//! )
//! ```
//!
//! Reading skips every character that base64 lacks, such as line breaks and quote marks. The name comes first, so that
//! a damaged code can still be named.

use base64::Engine;
use base64::engine::general_purpose::STANDARD_NO_PAD;
use faultline_lab::json;
use xxhash_rust::xxh3::xxh3_64;

use super::{Homework, LONGEST_NAME};

const BEGIN: &str = "FAULTLINE1(";
const END: char = ')';
/// The line length of a code: short enough that mail programs do not wrap it, even after repeated quoting.
const LINE: usize = 48;
/// The maximum length of a code, which fits the largest accepted solution for every task with room to spare.
const LONGEST: usize = 256 << 10;

/// A code that was cut off or changed, with as much of its name as can be read.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Damaged(pub(super) String);

impl Homework {
    pub(super) fn code(&self) -> String {
        let work = self.work.iter().filter(|work| self.tasks.contains(&work.exercise));
        let rest = Homework {
            name: String::new(),
            tasks: self.tasks.clone(),
            work: work.cloned().collect(),
        };
        let mut bytes = format!("{}\n{}", plain(&self.name), json::write(&rest)).into_bytes();
        bytes.extend(xxh3_64(&bytes).to_le_bytes());
        let lines: Vec<_> =
            bytes.chunks(LINE / 4 * 3).map(|line| STANDARD_NO_PAD.encode(line)).collect();
        format!("{BEGIN}\n{}\n{END}\n", lines.join("\n"))
    }
}

/// Reduces a name to one short line, without bidirectional controls, which would reorder the surrounding text.
fn plain(name: &str) -> String {
    let is_shown = |sign: &char| !matches!(sign, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    let signs =
        name.chars().filter(is_shown).map(|sign| if sign.is_control() { ' ' } else { sign });
    signs.take(LONGEST_NAME).collect::<String>().trim().to_owned()
}

fn without_noise(text: &str) -> String {
    text.chars().filter(|sign| sign.is_ascii_alphanumeric() || "+/()".contains(*sign)).collect()
}

pub(crate) fn has_code(text: &str) -> bool {
    without_noise(text).contains(BEGIN)
}

/// Reads every code in a text.
pub(super) fn read_all(text: &str) -> Vec<Result<Homework, Damaged>> {
    let text = without_noise(text);
    let codes = text.split(BEGIN).skip(1);
    codes.map(|rest| read(rest.split(['(', END]).next().unwrap_or_default())).collect()
}

fn read(code: &str) -> Result<Homework, Damaged> {
    let whole = || {
        let bytes = STANDARD_NO_PAD.decode(code.get(..code.len().min(LONGEST))?).ok()?;
        let (content, checksum) = bytes.split_last_chunk()?;
        if xxh3_64(content).to_le_bytes() != *checksum {
            return None;
        }
        let (name, rest) = str::from_utf8(content).ok()?.split_once('\n')?;
        Some(Homework { name: plain(name), ..json::read(rest)? })
    };
    whole().ok_or_else(|| {
        // Four characters are three bytes, and a name has at most four bytes a character.
        let head = &code[..code.len().min(6 * LONGEST_NAME) / 4 * 4];
        let head = STANDARD_NO_PAD.decode(head).unwrap_or_default();
        let name = String::from_utf8_lossy(&head);
        Damaged(name.split_once('\n').map(|(name, _)| plain(name)).unwrap_or_default())
    })
}
