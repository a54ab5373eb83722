//! In the figures of runs that look alike, the machine's lane is the same, and all texts can be read.

use faultline_engine::Script;
use faultline_engine::words::Lang;
use faultline_kernel::Fate;
use faultline_lessons::scripts::BUILT_IN;
use faultline_tiers::sweep;

use super::figures::{lanes, says};
use super::legibility::{clash, texts};
use crate::scene::labels::Rect;
use crate::scene::*;

/// A card's width on a desktop, in a lesson and on a phone.
const WIDTHS: [f64; 3] = [1040.0, 520.0, 366.0];

fn played(script: &str) -> Timeline {
    let performance = Script::parse(script).unwrap().play();
    assert!(performance.error.is_none(), "{script}");
    performance.timeline
}

fn node_named(run: &Timeline, name: &str) -> NodeId {
    NodeId(run.world().names().iter().position(|own| own == name).unwrap() as u8)
}

/// Lays out two runs that begin alike, each up to the machine's `nth` step. Checks that its lane is the same in both.
fn pair(start: &str, faults: [&str; 2], name: &str, nth: usize, goes_on: bool) -> Viewpoint {
    let runs = faults.map(|fault| played(&format!("{start}\n{fault}\nplay until 60s")));
    let node = node_named(&runs[0], name);
    let runs = runs.map(|run| {
        let acts = |step: &usize| {
            run.record(*step)
                .is_some_and(|record| record.node == Some(node) && record.rule.is_some())
        };
        AlikeRun::new(&run, (1..=run.len()).filter(acts).nth(nth - 1).unwrap(), goes_on)
    });
    for (width, lang) in WIDTHS.into_iter().flat_map(|width| [(width, Lang::En), (width, Lang::Zh)])
    {
        let figures = Viewpoint::of(&runs, node, (width, 0.0), lang);
        assert_eq!(own_lane(&figures, 0, node), own_lane(&figures, 1, node), "{width}");
        assert_eq!(flaw(&figures), None, "{width}");
    }
    let [low, high] =
        [0.0, 400.0].map(|height| Viewpoint::of(&runs, node, (WIDTHS[1], height), Lang::En));
    assert!(high.scenes[0].frame.lane > low.scenes[0].frame.lane && flaw(&high).is_none());
    Viewpoint::of(&runs, node, (WIDTHS[0], 0.0), Lang::En)
}

/// Lists all that a figure draws on the machine's lane before “now”.
fn own_lane(figures: &Viewpoint, nth: usize, node: NodeId) -> Vec<String> {
    let (scene, band) = (&figures.scenes[nth], figures.band);
    let past = Rect { w: figures.now - band.x, ..band }.grown(-0.5);
    let mut drawn = Vec::new();
    let ended = scene.arrows.iter().map(|arrow| arrow.route);
    for route in ended.chain(scene.flights.iter().map(|flight| flight.route)) {
        for end in [route.start, route.end]
            .into_iter()
            .filter(|end| past.overlaps(&Rect::around(*end, 0.1, 0.1)))
        {
            assert!(figures.steps.iter().any(|step| step.0 == end.0), "an arrow ends at no step");
            drawn.push(format!("an arrow at {end:?}"));
        }
    }
    let shapes = scene.bars.iter().map(|bar| (&bar.name, bar.area()));
    for (name, area) in shapes.chain(scene.blocks.iter().map(|block| (&block.name, block.area))) {
        drawn.extend(area.overlaps(&past).then(|| format!("{name} in {area:?}")));
    }
    for (text, room) in texts(scene) {
        let is_on_lane =
            room.x > scene.frame.gutter && Rect { x: room.x - scene.shift, ..room }.overlaps(&past);
        drawn.extend(is_on_lane.then(|| format!("“{text}” in {room:?}")));
    }
    assert_eq!(scene.frame.lanes().next(), Some(node));
    drawn.sort();
    drawn.dedup();
    drawn
}

/// Finds a text that touches another or is cut off.
fn flaw(figures: &Viewpoint) -> Option<String> {
    figures.scenes.iter().find_map(|scene| {
        let is_hidden = |room: &Rect| room.y < figures.visible(scene).y - 0.5;
        let touches_note = |room: &Rect| {
            let room = Rect { x: room.x - scene.shift, ..*room };
            figures.notes.iter().any(|note| note.room.overlaps(&room))
        };
        let hit = texts(scene).into_iter().find(|(_, room)| is_hidden(room) || touches_note(room));
        clash(scene).or(hit.map(|(text, _)| format!("“{text}” is cut off or touches a note")))
    })
}

#[test]
fn a_bank_in_doubt_has_the_same_lane_beside_a_crash_and_beside_a_commit() {
    let start = "run commit/two-phase\nat 0s submit transfer 7";
    let faults = [
        "when bank-south promises crash transfers",
        "when bank-south promises cut transfers -> bank-north",
    ];
    let figures = pair(start, faults, "bank-north", 2, false);
    assert_eq!(lanes(&figures.scenes[0]), ["bank-north", "coordinator", "bank-south"]);
    says(&figures.scenes[0], &["PREPARE", "in doubt"]);
    says(&figures.scenes[1], &["COMMIT", "bob +100.00"]);
    assert!(figures.notes.iter().any(|note| note.text.ends_with("of silence")));
    assert!(figures.scenes[1].arrows.iter().all(|arrow| arrow.fate == Fate::Handled));
}

#[test]
fn a_lock_holder_is_not_shown_that_it_is_wrong_before_now() {
    let start = "run lock/redis\nset fencing off\nat 0s submit order 42";
    let figures =
        pair(start, ["", "when worker-a acquires pause worker-a 40s"], "worker-a", 2, true);
    let flags = figures.scenes.iter().map(|scene| scene.flags.len());
    assert_eq!(Vec::from_iter(flags), [0, 1]);
    let mut doubts = figures.scenes[1].bars.iter().filter(|bar| bar.kind == BarKind::Doubt);
    assert!(doubts.all(|bar| bar.x >= figures.now));
}

#[test]
fn a_lost_request_and_a_lost_reply_are_the_same_silence() {
    let start = "run commit/card\nat 0s submit transfer 7";
    let faults = [
        "at 6ms drop transfers -> bank-north",
        "when bank-north applies drop bank-north -> transfers",
    ];
    let figures = pair(start, faults, "transfers", 2, false);
    let is_charged = |scene: &Rc<Scene>| scene.bars.iter().any(|bar| bar.kind == BarKind::Booked);
    assert_eq!(Vec::from_iter(figures.scenes.iter().map(is_charged)), [false, true]);
}

#[test]
fn the_heartbeats_before_a_dead_or_cut_off_leader_are_folded() {
    let start = "run agree/raft\nat 0s submit deposit 1";
    let faults = ["at 2s crash replica-a", "at 2s cut replica-a -> replica-b"];
    let figures = pair(start, faults, "replica-b", 25, false);
    assert!(figures.steps.len() <= 5 && figures.notes[1].text.contains("steps"));
}

#[test]
#[ignore = "thorough"]
fn no_two_labels_touch_for_any_machine_of_any_lesson() {
    let mut flaws = Vec::new();
    for script in sweep(BUILT_IN) {
        let run = Script::parse(script.text).unwrap().play().timeline;
        for (now, goes_on) in [(run.len(), false), (run.len() / 2, true)] {
            let runs = [AlikeRun::new(&run, now, goes_on), AlikeRun::new(&run, now, false)];
            for node in run.world().world().node_ids() {
                for (width, lang) in [(WIDTHS[0], Lang::Zh), (WIDTHS[2], Lang::En)] {
                    let figures = Viewpoint::of(&runs, node, (width, 0.0), lang);
                    let differs = own_lane(&figures, 0, node) != own_lane(&figures, 1, node);
                    let flaw = flaw(&figures).or(differs.then(|| "the lanes differ".into()));
                    flaws.extend(flaw.map(|flaw| {
                        format!("{}, step {now}, {node:?}, {width}: {flaw}", script.id)
                    }));
                }
            }
        }
    }
    assert!(flaws.is_empty(), "\n{}", flaws.join("\n"));
}
