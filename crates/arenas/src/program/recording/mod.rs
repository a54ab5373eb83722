//! The calls that a program made in CPython, kept in comments below its text, so that its run plays without CPython.
//!
//! The first line is `HEAD` with the versions. Lines that begin with `##` are for people. The others are JSON, deflated
//! and in Base64: a hash of the source, and for each list of replies its hash and the [`Paused`] that it led to.
//!
//! Users share scripts, so a [`Recorder`] replaces what may be a secret with `placeholders`.

#[cfg(not(target_arch = "wasm32"))]
mod hide;
#[cfg(not(target_arch = "wasm32"))]
mod hide_http;
#[cfg(not(target_arch = "wasm32"))]
mod placeholders;
#[cfg(not(target_arch = "wasm32"))]
mod print;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
#[cfg(not(target_arch = "wasm32"))]
mod write;

use base64::Engine;
use base64::engine::general_purpose::STANDARD_NO_PAD;
use faultline_python_calls::{Call, Data, Paused, Reply};
use miniz_oxide::inflate::decompress_to_vec_with_limit;
use xxhash_rust::xxh3::xxh3_64;

#[cfg(not(target_arch = "wasm32"))]
pub use write::Recorder;

const HEAD: &str = "\n# faultline: calls recorded with ";
const MOST_BYTES: usize = 8 << 20;

const NOT_RECORDED: &str = "this run was recorded in CPython, and this step is not in the recording; \
    on the command line, --python runs any step";

pub struct Recording {
    pub versions: String,
    steps: Vec<(u64, Paused)>,
}

/// Returns a program's text without its recording.
pub(crate) fn source(text: &str) -> &str {
    text.rsplit_once(HEAD).map_or(text, |(source, _)| source)
}

fn hash(replies: &[Reply]) -> u64 {
    xxh3_64(&serde_json::to_vec(replies).unwrap_or_default())
}

impl Recording {
    /// Reads the recording in a text, unless the source has been edited since.
    pub(super) fn in_text(text: &str) -> Option<Recording> {
        let (source, rest) = text.rsplit_once(HEAD)?;
        let (of, recording) = Recording::unpack(rest)?;
        (of == xxh3_64(source.trim_end().as_bytes())).then_some(recording)
    }

    /// Reads the text that follows `HEAD`. Returns the hash of the recorded source, too.
    fn unpack(text: &str) -> Option<(u64, Recording)> {
        let mut lines = text.lines().filter(|line| !line.starts_with("##"));
        let versions = lines.next()?.into();
        let letters: String = lines.map(|line| line.trim_matches(['#', ' '])).collect();
        let deflated = STANDARD_NO_PAD.decode(letters).ok()?;
        let json = decompress_to_vec_with_limit(&deflated, MOST_BYTES).ok()?;
        let (of, steps) = serde_json::from_str(str::from_utf8(&json).ok()?).ok()?;
        Some((of, Recording { versions, steps }))
    }

    pub(super) fn run(&self, replies: &[Reply]) -> Paused {
        let hash = hash(replies);
        let paused = self.steps.iter().find(|(known, _)| *known == hash).map(|(_, it)| it.clone());
        let paused = paused.unwrap_or_else(|| {
            let gap = Call { name: "gap".into(), arguments: vec![Data::Str(NOT_RECORDED.into())] };
            Paused { call: Some(gap), ended: None, ..Paused::dead("") }
        });
        Paused { state: hash.into(), ..paused }
    }
}
