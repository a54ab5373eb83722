//! What the page of 2819c9ae wrote keeps its run, place, answers and wins. Wording and layout may change.
//!
//! The tests of `teach::homework`, `questions::weak_spots` and `questions::comparison` open its hand-in, maps and comparison.

use faultline::page::CodeMessage;
use serde_json::Value;

use super::files::Release;
use super::visit::{address, assert_shows, followed, results, saved};
use super::{assert_keeps_session, fresh, records};

const RELEASE: Release = Release("2819c9a");

#[test]
fn every_link_opens_its_run_or_its_place() {
    for [name, kind, link, fingerprint] in RELEASE.table("links.tsv") {
        let page = followed(fresh(), &link);
        match kind.as_str() {
            "half" => {
                assert_eq!(page.run().look().fingerprint().to_string(), fingerprint, "{name}")
            }
            "part" => assert_eq!(address(&page), link),
            "file" => assert_shows(&page, &["Our double charge"]),
            "map" => assert_eq!(address(&page), "playground/lock/redis"),
            _ => assert_shows(&page, &["Homework"]),
        }
        RELEASE.assert_step_as_then(&page, &name, &kind);
    }
}

#[test]
fn every_session_keeps_all_that_it_had() {
    let sessions = RELEASE.sessions();
    assert_eq!(sessions.len(), 9);
    for name in sessions {
        let page = RELEASE.opened(&name);
        assert_eq!(page.cx.notice(), None, "{name}");
        // A draft that was presented, but is not among the own lessons, is restored from its text and has no id.
        let then = RELEASE
            .read(&format!("{name}.session"))
            .replace(r#""id":"own-36aefce49ab6""#, r#""id":"""#);
        assert_keeps_session(&page, records(&then).into(), &name);
        RELEASE.assert_step_as_then(&page, &name, "session");
    }
}

#[test]
fn a_goal_stays_won_or_missed() {
    for (name, goal, is_won) in [
        ("goal-missed", "learn/in-doubt-for-ever/votes/goal", false),
        ("goal-won", "learn/in-doubt-for-ever/votes/goal", true),
        ("sql-goal-won-zh", "learn/double-spend/first-read/goal", true),
    ] {
        let page = RELEASE.opened(name);
        assert_eq!(address(&page), goal);
        assert_eq!(page.run().lesson_state().expect(name).has_won(), is_won, "{name}");
    }
}

#[test]
fn the_playground_keeps_the_run_of_another_protocol() {
    let page = followed(RELEASE.opened("xa-and-kafka"), "playground/commit/xa");
    RELEASE.assert_step_as_then(&page, "xa", "half");
}

#[test]
fn homework_an_own_lesson_and_the_results_of_a_class_stay() {
    assert_shows(&RELEASE.opened("homework-two-of-three-zh"), &["2/3"]);
    assert_shows(&RELEASE.opened("own-lesson-and-homework"), &["Our double charge"]);
    assert_eq!(results(&RELEASE.opened("class-results")).len(), 11);
}

#[test]
fn a_progress_file_adds_three_finished_lessons_and_a_stop_at_a_goal() {
    let (mut page, file) = (fresh(), RELEASE.read("faultline-progress.json"));
    let then: Value = file.parse().expect("JSON");
    page.send(CodeMessage::Keep(file));
    let now = saved(&page, "progress");
    assert_eq!(now["done"], then["done"]);
    assert!(now["stops"].as_array().expect("stops").contains(&then["stops"][3]), "{now}");
}
