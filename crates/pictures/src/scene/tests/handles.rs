//! No drag handle covers a text, wherever the playhead is.

use faultline_engine::catalog;
use faultline_engine::words::Lang;
use faultline_lessons::drafts::FirstDraft;
use faultline_tiers::{by_tier, sweep};

use super::figures::played;
use super::legibility::texts;
use crate::scene::labels::Rect;
use crate::scene::*;

/// The protocols of the Playground's eight cards.
const CARDS: [(&str, &str); 8] = [
    ("commit", "three-phase"),
    ("lock", "redis"),
    ("commit", "two-phase"),
    ("wallet", "check-then-debit"),
    ("lock", "zookeeper-sequential"),
    ("commit", "saga"),
    ("checkout", "webhooks"),
    ("agree", "raft"),
];
/// The timeline's sizes below the stage on a desktop, a projector and a small laptop, and alone on a phone.
const SIZES: [(f64, f64); 4] = [(1095.0, 274.0), (960.0, 220.0), (1038.0, 190.0), (390.0, 490.0)];

/// Plays a draft without faults, and with the fault that exposes its first mistake.
fn runs(draft: &FirstDraft) -> Vec<Timeline> {
    let mut faultless = Timeline::new(draft.setup.clone(), draft.rules.clone());
    faultless.play_out();
    let exposed = draft.mistakes().first().and_then(|mistake| mistake.exposed_in(&faultless));
    exposed.map(|(run, _)| run).into_iter().chain([faultless]).collect()
}

/// Finds a text that a handle covers.
fn covered(scene: &Scene) -> Option<String> {
    let handles = (scene.arrows.iter().map(|arrow| arrow.handle))
        .chain(scene.flights.iter().map(|flight| flight.handle()))
        .chain(scene.timers.iter().map(|timer| Rect::around(timer.at, HANDLE, HANDLE)));
    let texts = texts(scene);
    handles.filter(|area| area.w > 0.0).find_map(|area| {
        let drawn = Rect { x: area.x + scene.shift, ..area };
        texts.iter().find(|(_, room)| room.overlaps(&drawn)).map(|(text, _)| (*text).to_owned())
    })
}

#[test]
fn two_phase_commit_has_a_visible_handle_on_each_arrow() {
    let run = played("run commit/two-phase\nat 0s submit transfer 7");
    for size in SIZES {
        let sight = Sight::up_to(run.len(), Viewport::enlarged(size, Lang::En).0);
        let scene = Scene::in_sight(&run, &sight);
        assert!(scene.arrows.iter().all(|arrow| arrow.handle.w > 0.0), "{size:?}");
    }
}

#[test]
fn in_the_eight_cards_no_handle_covers_a_text() {
    let mut failures = Vec::new();
    for (arena, id) in sweep(CARDS) {
        for run in runs(&FirstDraft::of(catalog::find(arena, id).unwrap()).unwrap()) {
            let damage = run.first_damage(run.len()).map_or(run.len(), |(_, step)| step);
            let steps = (0..=damage).rev().step_by(by_tier(1_000, 5));
            for (step, size) in steps.flat_map(|step| SIZES.map(|size| (step, size))) {
                for lang in Lang::ALL {
                    let sight = Sight::up_to(step, Viewport::enlarged(size, lang).0);
                    let scene = Scene::in_sight(&run, &Sight { horizon: run.len(), ..sight });
                    let place = |text| format!("{id}, step {step}, {size:?}, {lang:?}: {text}");
                    failures.extend(covered(&scene).map(place));
                }
            }
        }
    }
    assert!(failures.is_empty(), "{} failures:\n{}", failures.len(), failures.join("\n"));
}
