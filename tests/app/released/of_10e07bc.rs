//! The links, sessions and progress file that the page of 10e07bce wrote keep what their users had.

use faultline::page::notice::Notice;
use faultline::page::saved::{restore, save};
use faultline::page::{Class, CodeMessage, DisplayMode, Editor, State, scripts};
use faultline_engine::words::Lang;

use super::visit::{
    QUESTION, RIGHT, VOTES, address, answered, assert_shows, followed, judged, results, saved,
};
use super::{assert_keeps_session, fresh, html, records};

/// A name, a kind, a link and a fingerprint on each line. Only a link that carries a run has a fingerprint.
const LINKS: &str = include_str!("../../data/released/10e07bc/links.tsv");

/// A name and a session on each line.
const SESSIONS: &str = include_str!("../../data/released/10e07bc/sessions.jsonl");

const PROGRESS: &str = include_str!("../../data/released/10e07bc/faultline-progress.json");

#[test]
fn every_link_opens_what_was_shared() {
    for line in LINKS.lines() {
        let [name, kind, link, fingerprint] = line.split('\t').collect::<Vec<_>>()[..] else {
            panic!("{line} has not four columns");
        };
        println!("{name} {kind}");
        let page = followed(fresh(), link);
        let has_run = fingerprint != "-";
        assert_eq!(page.cx.notice(), has_run.then_some(Notice::Opened));
        match (kind, link) {
            ("half" | "file", _) => {
                assert_eq!(page.run().look().fingerprint().to_string(), fingerprint);
            }
            ("part" | "play", _) => assert_eq!(address(&page), link),
            // A course's link carries its own lessons after a `~`.
            ("course", _) => {
                assert_eq!(link.split('~').next(), Some(&*page.cx.progress.followed().link()))
            }
            ("place", "learn/locks/table") => {
                assert_shows(&page, &["Distributed locks", "Which design, when?"]);
            }
            ("place", _) => assert_eq!(address(&page), link),
            _ => panic!("an unknown kind"),
        }
    }
}

#[test]
fn every_session_keeps_all_that_it_had() {
    for (name, session) in sessions() {
        let page = restore(&session, fresh()).expect("a session");
        assert_eq!(page.cx.notice(), None, "{name}");
        assert_keeps_session(&page, records(&session).into(), &name);
    }
}

#[test]
fn each_of_four_places_is_as_it_was_left() {
    let page = opened("four-places-zh");
    assert_eq!((page.cx.lang(), &*address(&page)), (Lang::Zh, "playground/commit/saga"));
    assert!(
        page.typed_in(Editor::Script).is_some_and(|script| script.starts_with("title 我的草稿\n"))
    );
    // The bar leads back to the other two.
    for way in ["learn/how-two-phase-commit-works/prepare", "teach/double-spend/updates"] {
        assert!(html(&page).contains(&format!("href=\"#{way}\"")), "{way}");
    }
}

#[test]
fn two_picked_fixes_keep_their_answers_and_the_last_is_shown() {
    let page = judged(opened("fix-it-two-picks"));
    assert_shows(&page, &["Make the lease longer", "first pick", "Breaks on another run"]);
    assert_shows(&page, &["One idempotency key per order", "Goal met."]);
    assert_shows(&page, &["step 31 of 31", "Order 42 charged once"]);
}

#[test]
fn picked_fixes_are_attacked_again_if_their_lesson_has_changed() {
    let page = opened("fix-it-two-picks");
    assert_eq!(page.cx.notice(), None);
    assert_shows(&page, &["Make the lease longer", "first pick", "Trying to break it"]);
    assert_shows(&page, &["One idempotency key per order", "Trying to break it"]);
    assert_shows(&page, &["step 31 of 31", "Order 42 charged once"]);
}

#[test]
fn a_pick_that_was_replaced_is_kept_and_the_learner_is_told_which_fix_is_new() {
    let session = session("fix-it-two-picks")
        .replace("\"longer-lease\"", "\"retry\"")
        .replace("\"passed\"", r#""offered":["retry","watchdog","key","fencing"],"passed""#);
    let page = restore(&session, fresh()).expect("a session");
    let page = restore(&save(&page), fresh()).expect("a session");
    assert_shows(&page, &["A fix that you picked has been replaced", "Make the lease longernew"]);
    assert!(!html(&page).contains("first pick"));
    let first = &saved(&page, "workspace")["fixes"][0]["tried"][0];
    assert!(first["name"] == "retry" && first["rounds"][0]["grade"] == "Broken", "{first}");
}

#[test]
fn a_watched_attack_is_still_on_the_stage() {
    let open = || opened("fix-it-watching-the-attack");
    for page in [open(), judged(open())] {
        assert_eq!(address(&page), "learn/the-lock-that-expired/fix/attack");
        assert!(scripts::text(&page.run().look()).contains("set lease 60s"));
        assert_shows(&page, &["step 51 of 51", "Order 42 charged twice"]);
    }
}

#[test]
fn a_score_stays_when_a_question_that_was_answered_right_is_replaced() {
    let session = session("course-followed-with-score").replace("cured-balance", "declined");
    let page = restore(&session, fresh()).expect("a session");
    let page = followed(page, "learn/double-spend/advice");
    assert_shows(&page, &["Your answer and your score are kept."]);
    assert_shows(&followed(page, "learn"), &["Double spend", "1 of 2 right"]);
}

#[test]
fn a_class_is_not_counted_again_at_fixes_that_have_changed() {
    let mut page = opened("class-results-with-exercises");
    page.cx.classroom.class = Some(Class::default());
    let before = saved(&page, "results");
    let page = judged(followed(page, "teach/in-doubt-for-ever/fix"));
    assert_eq!(saved(&page, "results"), before);
}

#[test]
fn progress_own_lessons_and_results_come_with_a_warning_and_a_file() {
    const WARNING: &str = "Safari deletes this after seven days without a visit";
    let at = |session: &str, place: &str| followed(opened(session), place);
    assert_shows(&at("course-followed-with-score", "learn"), &[WARNING, "Save progress"]);
    assert_shows(&at("own-lesson-with-fix-it", "teach"), &[WARNING, "Save progress"]);
    assert_shows(&at("class-results-with-exercises", "teach"), &[WARNING, "Save progress"]);
    for place in ["learn", "teach"] {
        assert!(!html(&followed(fresh(), place)).contains(WARNING), "{place} has nothing to lose");
    }
}

#[test]
fn a_replaced_review_keeps_its_progress_apart_and_says_so() {
    let page = opened("review-half-done");
    assert_eq!(address(&page), "learn/review-locks/break");
    assert_shows(&page, &["1 Mark the line", "has been replaced", "Give me a hint"]);
    assert!(save(&page).contains(r#"["hints","2"]"#));
}

#[test]
fn a_followed_course_keeps_its_score_and_its_stop() {
    let page = opened("course-followed-with-score");
    assert_eq!(
        (page.cx.progress.followed().lessons.len(), page.cx.progress.finished_lessons()),
        (4, &["double-spend".to_owned()][..])
    );
    assert_shows(&page, &["Continue", "The lock that expired", "You stopped at part 3"]);
    assert_shows(&page, &["Your course", "Double spend", "1 of 2 right"]);
}

#[test]
fn a_presentation_goes_on_at_its_exercise() {
    let mut page = opened("class-at-an-exercise");
    (page.cx.window.mode, page.cx.classroom.class) =
        (DisplayMode::Presented, Some(Class::default()));
    let slide = serde_json::to_value(page.run_screen().shown(&page.cx)).expect("JSON");
    assert_eq!(slide["drill"], "review-balance/fix", "{slide}");
    assert!(slide.to_string().contains("Exercise: fix it"), "{slide}");

    let teach = followed(opened("class-at-an-exercise"), "teach");
    assert_eq!(results(&teach).len(), 4);
}

#[test]
fn a_class_keeps_its_results() {
    let page = opened("class-results-with-exercises");
    assert_shows(&page, &["Class 1, 2026-12-30"]);
    let rows = results(&page);
    assert_eq!(rows.len(), 15);
    assert!(rows.iter().all(|row| row[VOTES] == "2"), "{rows:?}");
    let right = |question: &str| -> Vec<&str> {
        rows.iter().filter(|row| row[QUESTION] == question).map(|row| &*row[RIGHT]).collect()
    };
    assert_eq!(right("Which fix do you trust?").len(), 3);
    assert_eq!([right("Exercise: fix it"), right("Exercise: break it")], [["100"], ["50"]]);
}

#[test]
fn own_sql_is_kept_and_answered_again() {
    let page = answered(opened("own-sql-answered"));
    assert_shows(&page, &["CREATE TABLE coupons", "-- 只能用一次", "Broken in 3 of 6 cells"]);
}

#[test]
fn own_python_is_kept_and_answered_again() {
    let page = answered(opened("own-python-found"));
    assert_shows(&page, &["def pay(order):", "# 每个订单一把锁", "lost message"]);
}

#[test]
fn an_own_lesson_keeps_its_fixes_and_its_place_in_a_course() {
    let page = judged(opened("own-lesson-with-fix-it"));
    assert_shows(&page, &["Goal met.", "Change nothing", "first pick", "Fails on the same run"]);
    let teach = followed(page, "teach");
    assert_shows(&teach, &["Your course", "2 lessons", "0:00", "Our parcel, sent twice"]);
    assert_shows(&teach, &["Our parcel, sent twice", "One lost 200, and two parcels leave."]);
}

#[test]
fn the_playground_keeps_a_slow_wire() {
    let page = opened("play-slow-wire");
    assert_shows(&page, &["My faults", "slow worker-a ↔ bank", "Order 42 charged twice"]);
    let script = scripts::text(&page.run().look());
    assert!(script.contains("slow worker-a <-> bank 40s"), "{script}");
}

#[test]
fn the_playground_keeps_a_partition_and_two_requests() {
    let page = opened("play-raft-three-deposits");
    assert_shows(&page, &["My moves", "partition replica-a", "deposit 2", "deposit 3"]);
    assert_shows(&page, &["step 137 of 137", "Deposit 3 credited"]);
}

#[test]
fn a_progress_file_adds_a_finished_lesson_and_a_stop() {
    let mut page = fresh();
    // The page knows a progress file by its content, wherever it is opened.
    page.send(CodeMessage::Keep(PROGRESS.to_owned()));
    assert_eq!(page.cx.progress.finished_lessons(), ["double-spend"]);
    assert_shows(&page, &["Continue", "The lock that expired", "You stopped at part 3"]);
}

fn sessions() -> impl Iterator<Item = (String, String)> {
    SESSIONS.lines().map(|line| serde_json::from_str(line).expect("a name and a session"))
}

fn session(name: &str) -> String {
    sessions().find(|(known, _)| known == name).expect("it is there").1
}

fn opened(name: &str) -> State {
    restore(&session(name), fresh()).expect("a session")
}
