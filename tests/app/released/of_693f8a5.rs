//! What release 0.3.0 wrote keeps a learner's and a trainer's work. The tests of drafts, of the slide editor and of a class
//! open its files too.

use faultline::page::{CodeMessage, State};

use super::files::Release;
use super::visit::{VOTES, answered, assert_shows, followed, results, saved};
use super::{assert_keeps_session, fresh, records};

const RELEASE: Release = Release("693f8a5");
const TITLE: &str = "Payments #2: “locks” & 事务";

#[test]
fn every_link_opens_what_was_shared() {
    let shown: [(&str, &[&str]); 7] = [
        ("draft", &["Order 42 charged once"]),
        ("own-names", &["Order 88123 charged twice"]),
        ("talk", &["Why we charged twice"]),
        ("course", &["Why we charged twice"]),
        ("homework", &["Homework"]),
        ("see-as", &["What worker-a has seen"]),
        ("raft-given-logs", &["replica-b refuses replica-c"]),
    ];
    for ([name, _, link, fingerprint], (expected, texts)) in
        RELEASE.table("links.tsv").into_iter().zip(shown)
    {
        let page = followed(fresh(), &link);
        assert_eq!(name, expected);
        assert_shows(&page, texts);
        if fingerprint != "-" {
            assert_eq!(page.run().look().fingerprint().to_string(), fingerprint, "{name}");
        }
        if name == "course" {
            let course = page.cx.progress.followed();
            assert_eq!((course.title.as_str(), course.total_minutes()), (TITLE, 96));
        }
    }
}

#[test]
fn every_session_keeps_all_that_it_had() {
    for name in ["learner", "trainer", "homework-student"] {
        let page = RELEASE.opened(name);
        assert_eq!(page.cx.notice(), None, "{name}");
        assert_keeps_session(
            &page,
            records(&RELEASE.read(&format!("{name}.session"))).into(),
            name,
        );
    }
}

#[test]
fn a_trainer_keeps_the_course_the_talk_and_the_results() {
    let page = followed(RELEASE.opened("trainer"), "teach");
    assert_eq!(saved(&page, "progress")["coursework"]["titles"]["planned"], TITLE);
    assert_shows(&page, &["Why we charged twice", "House rules #1"]);
    assert_eq!(Vec::from_iter(results(&page).iter().take(3).map(|row| &row[VOTES])), ["2"; 3]);
}

fn with_file(file: &str) -> State {
    let mut page = fresh();
    page.send(CodeMessage::Keep(RELEASE.read(file)));
    answered(page)
}

#[test]
fn a_progress_file_has_the_work_of_its_session() {
    let kinds = [
        ("learner", ["drafts", "goals", "repairs"].as_slice()),
        ("trainer", &["drafts", "marking"]),
    ];
    for (name, kinds) in kinds {
        let [of_file, of_session] =
            [with_file(&format!("{name}-progress.json")), RELEASE.opened(name)]
                .map(|page| saved(&page, "progress"));
        assert_eq!(of_file["done"], of_session["done"], "{name}");
        for kind in kinds {
            assert!(!of_file["coursework"][kind].is_null(), "{name}: {kind}");
            assert_eq!(
                of_file["coursework"][kind], of_session["coursework"][kind],
                "{name}: {kind}"
            );
        }
    }
}

#[test]
fn a_hand_in_is_taken() {
    let page = with_file("hand-in-student-1.txt");
    assert_eq!(
        saved(&page, "progress")["coursework"]["marking"]["hand_ins"][0]["name"],
        "student 1"
    );
}
