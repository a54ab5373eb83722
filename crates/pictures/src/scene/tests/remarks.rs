//! The state that decides a run of Lock or Commit is on its timeline.

use faultline_engine::Script;
use faultline_engine::words::Lang;
use faultline_lessons::scripts;

use crate::scene::{Scene, Sight, Viewport};

/// Asserts that the marks, bars and arrows of a built-in script have these texts.
#[track_caller]
fn draws(script: &str, wanted: &[&str]) {
    let run = Script::parse(scripts::find(script).unwrap().text).unwrap().play().timeline;
    let viewport = Viewport { width: 1400.0, height: 0.0, lang: Lang::En, fit: true };
    let scene = Scene::in_sight(&run, &Sight::up_to(run.len(), viewport));
    let texts: Vec<&str> = (scene.marks.iter().flat_map(|mark| &mark.texts))
        .chain(scene.bars.iter().flat_map(|bar| &bar.texts))
        .chain(scene.arrows.iter().map(|arrow| &arrow.short))
        .map(String::as_str)
        .collect();
    assert!(wanted.iter().all(|text| texts.contains(text)), "{texts:?}");
}

#[test]
fn bob_is_seen_spending() {
    draws("bob-has-spent-it", &["bob +100.00: spent at once"]);
    draws(
        "the-undo-that-undid-nothing",
        &["bob +100.00: spent at once", "not undone: already spent"],
    );
}

#[test]
fn a_look_at_a_clock_has_its_result() {
    draws("a-majority-asleep", &["clock check: lease over", "clock check: 29.69 s left"]);
    draws("the-job-that-ran-twice", &["its clock: 10:00:00", "runs the 10:00 job"]);
}

#[test]
fn xa_rolls_back_another_attempt_than_the_one_with_the_locks() {
    draws("the-transaction-nobody-ended", &["account locked by attempt 7.1", "ROLLBACK 7.2"]);
}

#[test]
fn what_is_left_behind_is_named() {
    draws("the-replica-did-not-know", &["replica: has no lock"]);
    draws("the-orphan-in-the-queue", &["0: orphan"]);
    draws("the-event-that-came-late", &["event 1 skipped"]);
}
