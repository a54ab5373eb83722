//! The calls that a program made in CPython, kept in comments below its text, so that its run plays without CPython.
//!
//! The first line is [`HEAD`] with the versions. The others are JSON, deflated and in Base64: a hash of the source, and
//! for each list of replies its hash and the [`Paused`] that it led to.

use base64::Engine;
use base64::engine::general_purpose::STANDARD_NO_PAD;
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::decompress_to_vec_with_limit;
use xxhash_rust::xxh3::xxh3_64;

use crate::python::{Call, Data, Paused, Reply};

const HEAD: &str = "\n# faultline: calls recorded with ";
const LINE: usize = 116;
const MOST_BYTES: usize = 8 << 20;

const NOT_RECORDED: &str = "this run was recorded in CPython, and this step is not in the recording; \
    on the command line, --python runs any step";

pub(crate) struct Recording {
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

/// Empties the headers of a request that may hold a secret. The bank does not read them, and scripts are passed on.
fn drop_credentials(item: &mut Data) {
    let Data::List(item) = item else { return };
    let [Data::Str(kind), _, _, _, _, headers @ ..] = &mut item[..] else { return };
    for header in headers.chunks_exact_mut(2).filter(|_| kind == "http") {
        let is_secret =
            |name: &str| ["auth", "api", "cookie", "secret"].iter().any(|it| name.contains(it));
        if matches!(&header[0], Data::Str(name) if is_secret(&name.to_ascii_lowercase())) {
            header[1] = Data::Str(String::new());
        }
    }
}

impl Recording {
    pub(crate) fn new(versions: String) -> Recording {
        Recording { versions, steps: Vec::new() }
    }

    pub(crate) fn add(&mut self, replies: &[Reply], paused: &Paused) {
        let hash = hash(replies);
        if self.steps.iter().all(|(known, _)| *known != hash) {
            let mut paused = Paused { state: 0, printed: String::new(), ..paused.clone() };
            paused.call.iter_mut().flat_map(|call| &mut call.arguments).for_each(drop_credentials);
            self.steps.push((hash, paused));
        }
    }

    /// Reads the recording in a text, unless the source has been edited since.
    pub(super) fn in_text(text: &str) -> Option<Recording> {
        let (source, rest) = text.rsplit_once(HEAD)?;
        let (versions, lines) = rest.split_once('\n')?;
        let deflated = STANDARD_NO_PAD.decode(lines.replace(['#', ' ', '\n'], "")).ok()?;
        let json = decompress_to_vec_with_limit(&deflated, MOST_BYTES).ok()?;
        let (of, steps): (u64, _) = serde_json::from_str(str::from_utf8(&json).ok()?).ok()?;
        (of == xxh3_64(source.trim_end().as_bytes()))
            .then(|| Recording { versions: versions.into(), steps })
    }

    /// Writes `source` with this recording below it.
    pub(crate) fn below(&self, source: &str) -> String {
        let source = source.trim_end();
        let json =
            serde_json::to_vec(&(xxh3_64(source.as_bytes()), &self.steps)).unwrap_or_default();
        let letters = STANDARD_NO_PAD.encode(compress_to_vec(&json, 9));
        let lines = letters.as_bytes().chunks(LINE).map(String::from_utf8_lossy);
        lines.fold(format!("{source}\n{HEAD}{}\n", self.versions), |text, line| {
            text + "# " + &line + "\n"
        })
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn credentials_are_not_recorded() {
        let request = |secret: &str| {
            let words = [
                "http",
                "0",
                "POST",
                "/charges",
                "",
                "Authorization",
                secret,
                "Idempotency-Key",
                "k",
            ];
            Data::List(words.map(|word| Data::Str(word.into())).into())
        };
        let mut sent = request("Bearer 123");
        drop_credentials(&mut sent);
        assert_eq!(sent, request(""));
    }

    #[test]
    fn a_recording_answers_for_its_own_source_and_replies() {
        let order = [Reply::Value(Data::Int(42))];
        let mut recording = Recording::new("CPython 3.11.7".into());
        recording.add(&order, &Paused { line: 7, ..Paused::dead("KeyError") });
        let text = recording.below("import stripe\n");
        assert_eq!(source(&text), "import stripe\n");

        let read = Recording::in_text(&text).expect("a recording");
        assert_eq!((read.run(&order).line, &*read.versions), (7, "CPython 3.11.7"));
        assert_eq!(read.run(&[]).call.map(|call| call.name).as_deref(), Some("gap"));
        assert!(Recording::in_text(&text.replace("stripe", "httpx")).is_none());
    }
}
