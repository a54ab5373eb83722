//! What the page of ef356f5f wrote keeps its run, its drafts and its trainer's work.

use faultline::page::CodeMessage;
use serde_json::Value;

use super::files::Release;
use super::visit::{assert_shows, followed, results, saved};
use super::{assert_keeps_session, fresh, records};

const RELEASE: Release = Release("ef356f5");
const TITLE: &str = "Payments #1: “locks” & 事务";

#[test]
fn every_link_opens_its_run() {
    for [name, _, link, fingerprint] in RELEASE.table("links.tsv") {
        let page = followed(fresh(), &link);
        assert!(!page.run().look().is_empty() && page.run().lesson_state().is_none(), "{name}");
        if fingerprint != "-" {
            assert_eq!(page.run().look().fingerprint().to_string(), fingerprint, "{name}");
        }
    }
}

#[test]
fn every_session_keeps_all_that_it_had() {
    for name in [
        "class-trainer",
        "draft-finished",
        "draft-half",
        "homework-student",
        "three-drafts-zh",
        "trainer-course-lesson-homework",
        "wrong-fix",
    ] {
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
fn a_course_keeps_its_title_and_a_class_its_results() {
    let link = RELEASE.read("course-link.txt");
    let (_, fragment) = link.trim().split_once('#').expect("a fragment");
    assert_eq!(followed(fresh(), fragment).cx.progress.followed().title, TITLE);
    let planner = followed(RELEASE.opened("trainer-course-lesson-homework"), "teach");
    assert_eq!(saved(&planner, "progress")["coursework"]["titles"]["planned"], TITLE);
    assert_shows(&planner, &["Our March outage"]);
    assert_eq!(results(&followed(RELEASE.opened("class-trainer"), "teach")).len(), 7);
}

#[test]
fn a_progress_file_adds_its_drafts() {
    let (mut page, file) = (fresh(), RELEASE.read("faultline-progress.json"));
    let then: Value = file.parse().expect("JSON");
    page.send(CodeMessage::Keep(file));
    assert_eq!(saved(&page, "progress")["coursework"]["drafts"], then["drafts"]);
}
