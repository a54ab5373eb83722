//! A short run is the textbook's figure: a label on each arrow, and the phases above.

use faultline_engine::words::Lang;
use faultline_lessons::{LESSONS, LessonState};

use super::figures::{BLOCKED, EXPIRY, played};
use super::legibility::{clash, open};
use crate::scene::*;

const TRANSFER: &str = "run commit/two-phase\nat 0s submit transfer 7";
/// The timeline's sizes below the stage, in windows of 1440×900 and 1366×650, and alone on a phone.
const SIZES: [(f64, f64); 3] = [(1095.0, 274.0), (1038.0, 190.0), (390.0, 490.0)];

fn drawn(run: &Timeline, last_step: usize, size: (f64, f64), lang: Lang) -> Scene {
    let sight = Sight::up_to(last_step, Viewport::enlarged(size, lang).0);
    Scene::in_sight(run, &Sight { horizon: run.len(), ..sight })
}

fn whole(script: &str) -> Scene {
    let run = played(script);
    drawn(&run, run.len(), SIZES[0], Lang::En)
}

fn phases(scene: &Scene) -> Vec<&str> {
    scene.phases.iter().map(|phase| &*phase.label.text).collect()
}

fn unlabelled(scene: &Scene) -> Vec<&str> {
    let arrows = scene.arrows.iter().filter(|arrow| arrow.label.is_none() && !arrow.is_tagged);
    arrows.map(|arrow| &*arrow.short).collect()
}

#[test]
fn two_phase_commit_has_ten_labels_and_two_phases_at_every_size() {
    let run = played(TRANSFER);
    for (size, lang) in SIZES.into_iter().flat_map(|size| Lang::ALL.map(|lang| (size, lang))) {
        let scene = drawn(&run, run.len(), size, lang);
        assert_eq!((scene.arrows.len(), unlabelled(&scene)), (10, vec![]), "{size:?}, {lang:?}");
        assert_eq!((scene.phases.len(), clash(&scene)), (2, None), "{size:?}, {lang:?}");
    }
}

#[test]
fn under_a_held_crash_two_phase_commit_keeps_its_ten_labels() {
    let run = played(TRANSFER);
    for size in SIZES {
        let sight = Sight::up_to(run.len(), Viewport::enlarged(size, Lang::En).0);
        let sight =
            Sight { is_bare: true, has_pins: true, lettering: Lettering::Complete, ..sight };
        let scene = Scene::in_sight(&run, &sight);
        assert_eq!((unlabelled(&scene), clash(&scene)), (vec![], None), "{size:?}");
    }
}

#[test]
fn each_protocol_names_its_own_phases() {
    let transfer = |protocol| format!("run commit/{protocol}\nat 0s submit transfer 7");
    for (script, names) in [
        (transfer("two-phase"), &["Phase 1: vote", "Phase 2: decide"][..]),
        (transfer("three-phase"), &["Phase 1: vote", "Phase 2: pre-commit", "Phase 3: commit"]),
        (transfer("tcc"), &["Phase 1: Try", "Phase 2: Confirm"]),
        (
            "run agree/paxos\nset deposits 1\nat 0s submit deposit 1".into(),
            &["Phase 1: prepare", "Phase 2: accept", "Learn"],
        ),
        (
            "run agree/raft\nset pre-vote off\nset deposits 1".into(),
            &["Election", "Log replication"],
        ),
        (transfer("debit-credit"), &[]),
    ] {
        assert_eq!(phases(&whole(&script)), names);
    }
}

#[test]
fn phases_replace_the_key_moments_until_a_fault_and_then_stand_below_them() {
    assert!(whole(TRANSFER).badges.is_empty());
    let blocked = whole(BLOCKED);
    assert_eq!(phases(&blocked), ["Phase 1: vote"]);
    assert!(blocked.badges[0].at.1 < blocked.phases[0].label.room.y);
}

#[test]
fn a_phase_is_not_named_before_it_begins() {
    let run = played(TRANSFER);
    let scene = drawn(&run, 4, SIZES[0], Lang::En);
    assert_eq!(phases(&scene), ["Phase 1: vote"]);
    assert!(scene.phases[0].to <= scene.track.end());
}

#[test]
fn only_a_run_that_hides_something_needs_zoom() {
    assert!(!whole(TRANSFER).is_crowded());
    assert!(whole(EXPIRY).is_crowded());
    let run = played(TRANSFER);
    let sight = || Sight::up_to(run.len(), Viewport::enlarged(SIZES[0], Lang::En).0);
    for changed in [
        Sight { zoom: Zoom::Shares(0.1, 0.9), ..sight() },
        Sight { folded: vec![NodeId(0)], ..sight() },
    ] {
        assert!(Scene::in_sight(&run, &changed).is_crowded());
    }
}

#[test]
fn each_introduction_ends_on_a_figure_with_all_its_labels() {
    let introductions = LESSONS.iter().filter(|lesson| lesson.is_introduction());
    for lesson in introductions.filter(|lesson| lesson.subject().settings.logs().is_empty()) {
        let end = open(lesson.id, LessonState::count);
        assert!(end.is_at_figure() && end.calls_timeline(), "{}", lesson.id);
        let scene = drawn(end.timeline(), end.position(), (1440.0, 480.0), Lang::En);
        assert_eq!(unlabelled(&scene), [""; 0], "{}", lesson.id);
    }
}
