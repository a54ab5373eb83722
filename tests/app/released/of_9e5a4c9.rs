//! The links, sessions and progress file that the page of 9e5a4c91 wrote keep what their users had.
//!
//! Its hand-ins and rush hours are also opened by the tests of `teach::homework` and `playground::rush`.

use std::fs;

use faultline::page::notice::Notice;
use faultline::page::saved::restore;
use faultline::page::{CodeMessage, State, scripts};

use super::visit::{VOTES, address, assert_shows, followed, judged, results};
use super::{assert_keeps_session, fresh, records};

fn read(file: &str) -> String {
    fs::read_to_string(format!("tests/data/released/9e5a4c9/{file}")).expect(file)
}

fn table<const COLUMNS: usize>(file: &str) -> Vec<[String; COLUMNS]> {
    let cells = |line: &str| line.split('\t').map(str::to_owned).collect::<Vec<_>>();
    read(file).lines().map(|line| cells(line).try_into().expect(line)).collect()
}

fn opened(name: &str) -> State {
    restore(&read(&format!("{name}.session")), fresh()).expect("a session")
}

/// Checks the title, the step and the headline that the release showed for a link or a session.
fn assert_shows_as_then(page: &State, name: &str, kind: &str) {
    let row = table("shown.tsv").into_iter().find(|row| row[0] == name && row[1] == kind);
    let [_, _, title, step, headline] = row.expect(name);
    // The outcome is promised, but its wording is not.
    let headline = headline
        .replace("in the log", "recorded, not yet credited")
        .replace("Order 42 not charged yet; acknowledged payment lost", "Confirmed payment lost");
    assert_shows(page, &[&title]);
    // A rush hour has no step, and its summary comes from the laboratory.
    if !step.is_empty() {
        assert_shows(page, &[&step, &headline]);
    }
}

#[test]
fn every_link_opens_what_was_shared() {
    for [name, kind, link, fingerprint] in table("links.tsv") {
        let page = followed(fresh(), &link);
        let has_run = fingerprint != "-";
        assert_eq!(page.cx.notice(), has_run.then_some(Notice::Opened), "{name}");
        if has_run {
            assert_eq!(page.run().look().fingerprint().to_string(), fingerprint, "{name}");
        }
        assert_shows_as_then(&page, &name, &kind);
    }
}

#[test]
fn every_session_keeps_all_that_it_had() {
    let mut sessions = table::<5>("shown.tsv");
    sessions.retain(|[_, kind, ..]| kind == "session");
    assert_eq!(sessions.len(), 9);
    for [name, kind, ..] in sessions {
        let page = opened(&name);
        assert_eq!(page.cx.notice(), None, "{name}");
        assert_keeps_session(&page, records(&read(&format!("{name}.session"))).into(), &name);
        assert_shows_as_then(&page, &name, &kind);
    }
}

#[test]
fn a_lesson_still_waits_for_the_learners_move() {
    let page = opened("lesson-mid-move-zh");
    assert_eq!(address(&page), "learn/the-lock-that-expired/lease");
    assert_shows(&page, &["暂停 worker-a，直到租约到期", "替我操作"]);
}

#[test]
fn two_picked_fixes_keep_their_answers() {
    let page = judged(opened("fix-it-two-picks-zh"));
    assert_shows(&page, &["延长租约", "搜索找到反例"]);
    assert_shows(&page, &["幂等键", "目标达成"]);
}

#[test]
fn a_live_cluster_keeps_its_deposits_and_its_crash() {
    let page = opened("raft-live-with-deposits");
    assert_shows(&page, &["6 sent"]);
    assert!(scripts::text(&page.run().look()).contains("crash replica-a"));
}

#[test]
fn a_rush_hour_has_left_progress_and_the_playground_as_they_were() {
    let page = opened("left-at-rush-hour-zh");
    assert_eq!(page.cx.progress.finished_lessons().len(), 4);
    let mut free_play =
        page.cx.runs.iter().map(|(_, run)| run).filter(|run| run.lesson_state().is_none());
    let run =
        free_play.find(|run| run.look().setup().entry.id == "two-phase").expect("its run").look();
    let script = scripts::text(&run);
    assert!(
        run.position() == 35 && script.contains("delay ") && script.contains("crash "),
        "{script}"
    );
}

#[test]
fn own_lessons_and_text_slides_keep_their_places_in_a_course() {
    assert_shows(&opened("copied-lesson"), &["Double spend", "Our wallet incident"]);
    let page = opened("own-course-with-text-slides");
    assert_shows(
        &page,
        &["House rules 课堂约定", "Our wallet incident", "The lock that expired", "Our next steps"],
    );
    assert_shows(&page, &["MY CHANGE."]);
}

#[test]
fn homework_keeps_what_was_solved() {
    assert_shows(&opened("homework-half-done-zh"), &["作业：已完成 1/3"]);
}

#[test]
fn a_class_keeps_its_results() {
    let page = opened("class-results-with-exercises");
    assert_shows(&page, &["Class 1, 2026-12-31"]);
    let rows = results(&page);
    assert_eq!(rows.iter().map(|row| &row[VOTES]).collect::<Vec<_>>(), ["1"; 9]);
}

#[test]
fn a_progress_file_adds_four_finished_lessons_and_a_stop() {
    let mut page = fresh();
    page.send(CodeMessage::Keep(read("faultline-progress.json")));
    assert_eq!(page.cx.progress.finished_lessons().len(), 4);
    assert_shows(
        &page,
        &["Continue", "The coordinator who never came back", "You stopped at part 2"],
    );
}
