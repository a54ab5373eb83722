//! A class survives a restart although its server cannot save it. `tests/page/unsaved.test.mjs` has the browsers' part.

use std::ops::Range;
use std::path::PathBuf;
use std::time::{Duration, Instant};
use std::{fs, thread};

use serde_json::{Value, json};

use super::class_server::{Place, Server};

const RIGHT: usize = 1;

impl Place {
    fn draft(&self) -> PathBuf {
        self.file("127.0.0.1").with_extension("new")
    }

    /// Makes each write fail, also for root: a folder takes the name of the file's draft.
    fn fill_disk(&self) {
        fs::create_dir(self.draft()).unwrap();
    }

    fn free_disk(&self) {
        fs::remove_dir(self.draft()).unwrap();
    }
}

fn phone(nth: usize) -> String {
    format!("phone{nth:05}")
}

fn screen(question: &str, phase: &str) -> Value {
    let text = json!({ "en": "", "zh": "" });
    let truth = Vec::from_iter((phase == "answered").then_some(RIGHT));
    json!({
        "question": question, "phase": phase, "truth": truth, "choices": [text, text], "link": "",
        "title": text, "text": text, "asks": text, "why": text, "closed": false
    })
}

fn wait_until(is_done: impl Fn() -> bool) {
    let begun = Instant::now();
    while !is_done() {
        assert!(begun.elapsed() < Duration::from_secs(60), "it does not happen");
        thread::sleep(Duration::from_millis(50));
    }
}

impl Server {
    fn show(&self, screen: &Value) {
        assert_eq!(self.ask_as_trainer("PUT /class/now", &screen.to_string()).0, 204);
    }

    fn vote(&self, nth: usize, question: &str, choice: usize) -> u16 {
        let vote = json!({ "device": phone(nth), "question": question, "choice": choice });
        self.ask("POST /class/vote", "", &vote.to_string()).0
    }

    fn take_votes(&self, phones: Range<usize>, question: &str, choice: usize) {
        phones.for_each(|nth| assert_eq!(self.vote(nth, question, choice), 204));
    }

    fn is_saved(&self) -> bool {
        self.report()["unsaved"].is_null()
    }

    fn counts(&self) -> Value {
        self.report()["counted"]["counts"].take()
    }

    fn score(&self, nth: usize) -> Value {
        self.poll(&phone(nth))["seen"]["score"].take()
    }

    fn backup(&self) -> String {
        self.ask_as_trainer("GET /class/backup", "").1
    }

    fn take_back(&self, backup: &str) -> u16 {
        self.ask_as_trainer("PUT /class/backup", backup).0
    }

    /// Polls as the trainer's page does, until the phones may go on.
    fn wait_for_trainer(&self) {
        wait_until(|| self.report().is_object() && self.poll(&phone(0))["isHeld"] == false);
    }

    /// Asks a question, at which the first phone is wrong and the second right, and answers it.
    fn teach(&self, question: &str) {
        self.show(&screen(question, "open"));
        self.take_votes(0..1, question, 0);
        self.take_votes(1..2, question, RIGHT);
        self.show(&screen(question, "answered"));
    }
}

#[test]
fn votes_that_the_file_lacks_come_back_once() {
    let place = Place::new();
    let server = place.start(&[]);
    server.show(&screen("one", "open"));
    server.take_votes(0..10, "one", 0);
    assert!(server.is_saved());
    place.fill_disk();
    server.take_votes(5..300, "one", RIGHT);
    assert!(!server.is_saved());
    let (backup, secret) = (server.backup(), server.secret.clone());
    assert!(!backup.contains(&secret));
    server.take_votes(300..301, "one", 0);
    assert_eq!(server.kill().matches("cannot save the class").count(), 1);

    let server = place.start(&[]);
    assert!(server.last_line.contains("the scores that were last saved"), "{}", server.last_line);
    assert_eq!((&server.secret, server.counts()), (&secret, json!([10, 0])));
    assert_eq!([server.take_back(&backup), server.take_back(&backup)], [204, 204]);
    assert_eq!(server.counts(), json!([5, 295]));

    // The phones send their votes again, and only the last one is news.
    server.wait_for_trainer();
    server.take_votes(5..20, "one", RIGHT);
    server.take_votes(300..301, "one", 0);
    assert_eq!((server.take_back(&backup), server.counts()), (204, json!([6, 295])));
}

#[test]
fn a_restart_opens_no_answered_question_and_lets_no_phone_bring_a_backup() {
    let place = Place::new();
    let server = place.start(&[]);
    server.show(&screen("one", "open"));
    place.fill_disk();
    server.teach("one");
    let (backup, old_start) = (server.backup(), server.ask_as_trainer("GET /class/start", "").1);
    server.kill();

    // The file has the question open.
    let server = place.start(&[]);
    assert_eq!(server.vote(0, "one", RIGHT), 503);
    let work = json!({ "device": phone(0), "drill": "review-locks/break" }).to_string();
    assert_eq!(server.ask("POST /class/solution", "", &work).0, 503);
    for headers in ["", "Authorization: Bearer guessed\r\n"] {
        assert_eq!(server.ask("GET /class/backup", headers, ""), (403, String::new()));
        assert_eq!(server.ask("PUT /class/backup", headers, "{}").0, 403);
    }
    let page =
        format!("Authorization: Bearer {}\r\nFaultline-Start: {old_start}\r\n", server.secret);
    assert_eq!(server.ask("GET /class/now", &page, "").0, 412, "the page must greet first");
    assert_eq!(server.take_back(&backup[..backup.len() / 2]), 422);

    assert_eq!(server.take_back(&backup), 204);
    server.wait_for_trainer();
    server.show(&screen("one", "open"));
    assert_eq!([server.vote(0, "one", RIGHT), server.vote(2, "one", RIGHT)], [409, 409]);
    assert_eq!(
        [0, 1, 2].map(|nth| server.score(nth)),
        [[0, 1], [1, 1], [0, 0]].map(|score| json!(score))
    );
}

#[test]
fn the_warning_ends_when_the_file_has_caught_up() {
    let place = Place::new();
    let server = place.start(&[]);
    place.fill_disk();
    server.teach("one");
    let outdated = server.backup();
    server.teach("two");
    place.free_disk();
    wait_until(|| server.is_saved());
    assert!(server.kill().ends_with("the class is saved again\n"));

    let server = place.start(&[]);
    assert_eq!(server.take_back(&outdated), 204);
    assert_eq!(
        (&server.report()["shown"]["question"], server.score(1)),
        (&json!("two"), json!([2, 2]))
    );
}

#[test]
fn a_new_class_that_was_never_saved_comes_back_and_the_one_before_it_does_not() {
    let place = Place::new();
    let server = place.start(&[]);
    server.teach("old");
    place.fill_disk();
    let (old_backup, old_secret) = (server.backup(), server.secret.clone());
    let old_page = format!("Authorization: Bearer {old_secret}\r\n");
    server.kill();

    let server = place.start(&["--new-class"]);
    assert_eq!(server.ask("GET /class/start", &old_page, ""), (403, "another class".into()));
    assert_eq!((server.take_back(&old_backup), server.score(1)), (409, json!([0, 0])));
    server.teach("one");
    server.teach("two");
    let backup = server.backup();
    server.kill();

    // The second start finds the empty class that the first has saved.
    place.free_disk();
    assert!(place.start(&[]).last_line.starts_with("This is a new class"));
    let server = place.start(&[]);
    assert_ne!(server.secret, old_secret);
    assert_eq!(server.ask("GET /class/start", &old_page, ""), (403, String::new()));
    assert_eq!([server.take_back(&backup), server.take_back(&old_backup)], [204, 409]);
    assert_eq!(server.score(1), json!([2, 2]));
    assert!(server.kill().contains("has brought back the last class"));
}

#[test]
fn a_backup_of_a_class_that_has_ended_or_is_hours_old_starts_no_class() {
    let place = Place::new();
    place.fill_disk();
    let server = place.start(&[]);
    server.teach("one");
    let mut old: Value = server.backup().parse().unwrap();
    let made = &mut old["made"]["secs_since_epoch"];
    *made = json!(made.as_u64().unwrap() - 4 * 60 * 60);
    let mut closing = screen("", "reading");
    closing["ends"] = json!(true);
    server.show(&closing);
    let ended = server.backup();
    server.kill();

    let server = place.start(&[]);
    assert_eq!([server.take_back(&ended), server.take_back(&old.to_string())], [409, 409]);
    assert_eq!(server.score(1), json!([0, 0]));
}
