//! Makes a recording, which only the command line does.

use std::collections::BTreeSet;

use base64::Engine;
use base64::engine::general_purpose::STANDARD_NO_PAD;
use faultline_python_calls::{Paused, Reply};
use miniz_oxide::deflate::compress_to_vec;
use xxhash_rust::xxh3::xxh3_64;

use super::placeholders::{Placeholders, map_pieces};
use super::{HEAD, Recording, hash, hide};

/// The number of Base64 characters in a line.
const LINE: usize = 116;

const NOTICE: &str = "\
## This script includes the program's source.
## To print the calls that are recorded below: faultline recording SCRIPT
";

/// Stands between a real Python and the simulation during one run, and records what the simulation sees.
///
/// The simulation gets placeholders in place of foreign values, and the program gets the real values back.
pub struct Recorder {
    recording: Recording,
    placeholders: Placeholders,
}

impl Recorder {
    /// Creates a recorder that hides all foreign values but those in `kept`. With `None`, it hides none.
    pub fn new(source: &str, versions: String, kept: Option<BTreeSet<Vec<u8>>>) -> Recorder {
        let recording = Recording { versions, steps: Vec::new() };
        Recorder { recording, placeholders: Placeholders::new(source, kept) }
    }

    /// Runs the program in `python`, and records the step that follows `replies`.
    pub fn run(&mut self, replies: &[Reply], python: impl FnOnce(&[Reply]) -> Paused) -> Paused {
        let real: Vec<_> = replies.iter().map(|reply| self.placeholders.reveal(reply)).collect();
        let paused = hide::step(python(&real), &mut self.placeholders);
        let (hash, steps) = (hash(replies), &mut self.recording.steps);
        if steps.iter().all(|(known, _)| *known != hash) {
            steps.push((hash, Paused { state: 0, ..paused.clone() }));
        }
        paused
    }

    /// Lists the foreign values that the program has sent, returned or raised.
    pub fn foreign(&self) -> &[Vec<u8>] {
        &self.placeholders.foreign
    }

    /// Hides the `foreign` parts of a key as a script names it: after its database, and in any case.
    pub fn hide_key(&mut self, key: &str, foreign: &[Vec<u8>]) -> String {
        let start = if key.starts_with("<db") { key.find('>').map_or(0, |at| at + 1) } else { 0 };
        let (database, key) = key.split_at(start);
        let key = map_pieces(key.as_bytes(), b":", |part| {
            let real = foreign.iter().find(|value| value.eq_ignore_ascii_case(part));
            real.map_or_else(|| part.into(), |real| self.placeholders.hide_whole(real))
        });
        format!("{database}{}", String::from_utf8_lossy(&key))
    }

    /// Writes `source` with the recording below it.
    pub fn below(&self, source: &str) -> String {
        let (source, Recording { versions, steps }) = (source.trim_end(), &self.recording);
        let json = serde_json::to_vec(&(xxh3_64(source.as_bytes()), steps)).unwrap_or_default();
        let letters = STANDARD_NO_PAD.encode(compress_to_vec(&json, 9));
        let lines = letters.as_bytes().chunks(LINE).map(String::from_utf8_lossy);
        lines.fold(format!("{source}\n{HEAD}{versions}\n{NOTICE}"), |text, line| {
            text + "# " + &line + "\n"
        })
    }
}
