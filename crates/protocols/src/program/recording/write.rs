//! Makes a recording, which only the command line does.

use base64::Engine;
use base64::engine::general_purpose::STANDARD_NO_PAD;
use faultline_python::{Data, Paused, Reply};
use miniz_oxide::deflate::compress_to_vec;
use xxhash_rust::xxh3::xxh3_64;

use super::{HEAD, Recording, hash};
use crate::program::http::reads_header;

/// The number of Base64 characters in a line.
const LINE: usize = 116;

const NOTICE: &str = "\
## The lines below keep, compressed, what the program sent, returned and raised: URLs, request bodies, Redis commands
## and error texts. They keep no local variables, and only the header values that the bank reads.
## Before you share this script, look for secrets in all of it: faultline recording SCRIPT
";

impl Recording {
    pub fn new(versions: String) -> Recording {
        Recording { versions, steps: Vec::new() }
    }

    pub fn add(&mut self, replies: &[Reply], paused: &Paused) {
        let hash = hash(replies);
        if self.steps.iter().all(|(known, _)| *known != hash) {
            let Paused { call, line, ended, .. } = paused.clone();
            let mut paused = Paused { call, line, ended, ..Paused::dead("") };
            paused.call.iter_mut().flat_map(|call| &mut call.arguments).for_each(drop_credentials);
            self.steps.push((hash, paused));
        }
    }

    /// Writes `source` with this recording below it.
    pub fn below(&self, source: &str) -> String {
        let source = source.trim_end();
        let json =
            serde_json::to_vec(&(xxh3_64(source.as_bytes()), &self.steps)).unwrap_or_default();
        let letters = STANDARD_NO_PAD.encode(compress_to_vec(&json, 9));
        let lines = letters.as_bytes().chunks(LINE).map(String::from_utf8_lossy);
        lines.fold(format!("{source}\n{HEAD}{}\n{NOTICE}", self.versions), |text, line| {
            text + "# " + &line + "\n"
        })
    }
}

/// Empties every request header that the bank does not read. Any of them may hold a secret, and users share scripts.
fn drop_credentials(item: &mut Data) {
    let Data::List(item) = item else { return };
    let [Data::Str(kind), _, _, _, _, headers @ ..] = &mut item[..] else { return };
    if kind != "http" {
        return;
    }
    for header in headers.chunks_exact_mut(2) {
        if matches!(&header[0], Data::Str(name) if !reads_header(name)) {
            header[1] = Data::Str(String::new());
        }
    }
}

#[cfg(test)]
mod tests {
    use faultline_python::{Call, Ending};

    use super::super::source;
    use super::*;

    #[test]
    fn a_recording_keeps_no_variables_and_prints_all_that_it_keeps() {
        let body = Data::List(vec![Data::Bytes("to=张三".into()), Data::Bytes(vec![b'a', 255])]);
        let paused = Paused {
            call: Some(Call { name: "send".into(), arguments: vec![body] }),
            line: 7,
            state: 1,
            ended: Some(Ending::Raised { error: "KeyError: 'id'".into(), line: 3 }),
            variables: vec![("token".into(), "'sk_live_1'".into())],
            printed: "sk_live_1".into(),
        };
        let mut recording = Recording::new("CPython 3.11.7".into());
        recording.add(&[], &paused);
        let text = recording.below("import conf");
        let kept = "line 3: raised \"KeyError: 'id'\"\nline 7: send([b\"to=张三\", b\"a\\xff\"])";
        for text in [text.replace("conf", "edited"), text.replace('\n', "\r\n"), text.clone()] {
            assert_eq!(Recording::contents(&text), Ok(vec![kept.into()]));
        }
        assert!(Recording::contents(&(text + "pass()")).is_err());
    }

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
                "X-Access-Token",
                secret,
                "X-Signature",
                secret,
                "X-Fencing-Token",
                "7",
                "Content-Type",
                "application/json",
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
