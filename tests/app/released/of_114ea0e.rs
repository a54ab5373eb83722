//! What the page of 114ea0e7 wrote keeps its run, place, answers and wins. Wording and layout may change.
//!
//! The tests of `teach::homework`, `questions::why` and `questions::comparison` open its hand-in, explanations and comparisons.

use faultline::page::CodeMessage;
use serde_json::Value;

use super::files::Release;
use super::visit::{address, assert_shows, followed, results, saved};
use super::{assert_keeps_session, fresh, records};

const RELEASE: Release = Release("114ea0e");

#[test]
fn every_link_opens_its_run_or_its_place() {
    for [name, kind, link, fingerprint] in RELEASE.table("links.tsv") {
        let page = followed(fresh(), &link);
        match kind.as_str() {
            "half" => assert_eq!(page.run().look().fingerprint().to_string(), fingerprint),
            "why" | "compare" | "map" => assert_eq!(address(&page), "playground/lock/redis"),
            "file" => assert_shows(&page, &["Redis lock: an incident"]),
            "part" => assert_eq!(address(&page), link),
            "repair" => assert_shows(&page, &["Try until it works"]),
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
        assert_keeps_session(
            &page,
            records(&RELEASE.read(&format!("{name}.session"))).into(),
            &name,
        );
        RELEASE.assert_step_as_then(&page, &name, "session");
    }
}

#[test]
fn a_goal_stays_won() {
    assert!(RELEASE.opened("goal-won-zh").run().lesson_state().expect("a lesson").has_won());
    assert_eq!(address(&RELEASE.opened("goal-why")), "learn/in-doubt-for-ever/votes/why");
}

#[test]
fn drafts_homework_an_own_lesson_and_the_results_of_a_class_stay() {
    assert_shows(&RELEASE.opened("repair-drafts-zh"), &["同一笔钱花了两次"]);
    assert_shows(&RELEASE.opened("homework-repair-zh"), &["1/3"]);
    assert_shows(&RELEASE.opened("lesson-of-a-run"), &["Redis lock: an incident"]);
    assert_eq!(results(&RELEASE.opened("class-results")).len(), 14);
}

#[test]
fn a_progress_file_adds_its_lesson_its_tick_and_its_draft() {
    let (mut page, file) = (fresh(), RELEASE.read("faultline-progress.json"));
    let then: Value = file.parse().expect("JSON");
    page.send(CodeMessage::Keep(file));
    assert_eq!(saved(&page, "progress")["done"], then["done"]);
    let kept = |levels: &Value| -> Vec<Value> {
        let levels = levels.as_array().expect("levels").iter();
        levels
            .flat_map(|work| ["level", "draft", "solved", "hints"].map(|field| work[field].clone()))
            .collect()
    };
    assert_eq!(kept(&saved(&page, "progress")["coursework"]["repairs"]), kept(&then["repairs"]));
}
