//! The layout of runs with every kind of fault.

use faultline_arenas::ledger::Law;
use faultline_arenas::simulation::Health;
use faultline_engine::catalog::{self, Setup};
use faultline_engine::words::Lang;
use faultline_engine::{Instruction, Script, Until};
use faultline_kernel::{Action, Fate, InFlight, Rate, Span};
use faultline_lessons::scripts;
use faultline_tiers::sweep;

use super::legibility;
use crate::scene::labels::Rect;
use crate::scene::*;

const VIEWPORTS: [Viewport; 6] = [
    Viewport { width: 1440.0, height: 0.0, lang: Lang::En, fit: false },
    Viewport { width: 1024.0, height: 500.0, lang: Lang::Zh, fit: false },
    Viewport { width: 700.0, height: 2000.0, lang: Lang::En, fit: false },
    Viewport { width: 390.0, height: 0.0, lang: Lang::Zh, fit: false },
    Viewport { width: 1040.0, height: 600.0, lang: Lang::En, fit: true },
    Viewport { width: 390.0, height: 400.0, lang: Lang::En, fit: true },
];

const A: NodeId = NodeId(1);
const BANK: NodeId = NodeId(3);

fn run() -> Timeline {
    let setup = Setup::of(catalog::find("lock", "none").unwrap());
    let mut timeline = Timeline::new(setup, Vec::new());
    give(&mut timeline, 1_200, Action::Command(0));
    timeline
}

fn give(timeline: &mut Timeline, wait_ms: u64, action: Action) {
    timeline.give(Span::ms(wait_ms), &Instruction::Do(action), None).unwrap();
}

fn play(timeline: &mut Timeline, until: Until) {
    timeline.play(until).unwrap();
}

fn first_flight(timeline: &Timeline) -> InFlight {
    timeline.world().flights()[0].at
}

/// Plays a run with a pause, a crash, a cut, and a lost, a duplicated and a delayed message.
fn disturbed() -> Timeline {
    let mut timeline = run();
    let pay = first_flight(&timeline);
    give(&mut timeline, 1, Action::Duplicate(pay));
    give(&mut timeline, 0, Action::Delay(pay, Span::ms(3)));
    give(&mut timeline, 1, Action::Drop(pay));
    play(&mut timeline, Until::Steps(3));
    let pause = Instruction::Do(Action::Pause(A));
    timeline.give(Span::ZERO, &pause, Some(Span::s(20))).unwrap();
    play(&mut timeline, Until::Time(Span::s(12)));
    give(&mut timeline, 0, Action::Skew(BANK, Rate::permille(2_000).unwrap()));
    let crash = Instruction::Do(Action::Crash { node: BANK, keep: 0 });
    timeline.give(Span::ZERO, &crash, Some(Span::s(4))).unwrap();
    give(&mut timeline, 0, Action::Cut(A, NodeId(0)));
    play(&mut timeline, Until::Time(Span::s(24)));
    play(&mut timeline, Until::Quiet);
    timeline
}

/// Calls `check` for every step of the disturbed run in every viewport.
fn every_scene(mut check: impl FnMut(&Timeline, &Scene)) {
    let mut timeline = disturbed();
    for viewport in VIEWPORTS {
        for step in 0..=timeline.len() {
            timeline.seek(step);
            check(&timeline, &Scene::of(&timeline, &viewport));
        }
    }
}

#[test]
fn steps_stand_in_order() {
    every_scene(|timeline, scene| {
        assert!(scene.ticks.windows(2).all(|pair| pair[0].x < pair[1].x));
        let last = scene.ticks.last().unwrap();
        assert_eq!(last.step, timeline.position());
        assert_eq!(last.x + scene.shift, scene.frame.playhead);
    });
}

#[test]
fn an_arrow_goes_from_its_sending_to_its_arrival() {
    every_scene(|timeline, scene| {
        let x = |step| scene.ticks.iter().find(|tick| tick.step == step).map(|tick| tick.x);
        for arrow in &scene.arrows {
            let line = timeline.index().messages()[arrow.number as usize];
            assert_eq!(line.ended, Some((arrow.step as u32, arrow.fate)));
            assert!(arrow.start.0 < arrow.end.0);
            assert_eq!(arrow.start.1, scene.frame.line(line.from));
            assert!(x(arrow.sent).is_none_or(|x| x == arrow.start.0));
            assert!(x(arrow.step).is_none_or(|x| x == arrow.end.0));
            let arrives = matches!(arrow.fate, Fate::Handled | Fate::NobodyThere);
            assert_eq!(arrives, arrow.end.1 == scene.frame.line(line.to));
        }
        assert_eq!(scene.flights.len(), timeline.world().flights().len());
        assert!(scene.flights.iter().all(|flight| flight.end.0 > flight.now.0));
    });
}

#[test]
fn what_is_lost_is_seen() {
    let mut fates = Vec::new();
    every_scene(|_, scene| fates.extend(scene.arrows.iter().map(|arrow| arrow.fate)));
    for fate in [Fate::Handled, Fate::Dropped, Fate::NobodyThere] {
        assert!(fates.contains(&fate), "{fate:?}");
    }
}

#[test]
fn nodes_that_stand_still_are_marked() {
    let mut seen = Vec::new();
    every_scene(|_, scene| {
        seen.extend(scene.bands.iter().map(|band| (band.node, band.health)));
        assert!(scene.bands.iter().all(|band| band.w >= 0.0));
    });
    assert!(seen.contains(&(A, Health::Paused)) && seen.contains(&(BANK, Health::Down)));
}

#[test]
fn two_that_believe_are_marked() {
    let mut timeline = run();
    play(&mut timeline, Until::Steps(2));
    let pause = Instruction::Do(Action::Pause(A));
    timeline.give(Span::ZERO, &pause, Some(Span::s(40))).unwrap();
    play(&mut timeline, Until::Time(Span::s(12)));
    let scene = Scene::of(&timeline, &VIEWPORTS[0]);
    let doubts: Vec<_> = scene.bars.iter().filter(|bar| bar.kind == BarKind::Doubt).collect();
    assert_eq!(doubts.iter().map(|bar| bar.lane).collect::<Vec<_>>(), [A, NodeId(2)]);
    assert!(doubts.iter().all(|bar| bar.label.is_some() && bar.w > 0.0));
    assert!(!scene.flags.is_empty());
    assert!(scene.summary.contains("worker-a is paused."));
}

/// Without a server there are no records, only beliefs.
#[test]
fn a_lock_among_workers_is_drawn_among_their_lanes() {
    let script = scripts::find("the-acknowledgement-that-overtook").unwrap();
    let mut timeline = Script::parse(script.text).unwrap().play().timeline;
    let both = timeline.index().broken_at(Law::AT_MOST_ONE_HOLDER).unwrap();
    timeline.seek(both as usize);
    let scene = Scene::of(&timeline, &VIEWPORTS[0]);
    assert_eq!(scene.lanes.len(), 4, "gateway, two workers, bank");
    let doubts = scene.bars.iter().filter(|bar| bar.kind == BarKind::Doubt);
    assert_eq!(doubts.map(|bar| bar.lane).collect::<Vec<_>>(), [A, NodeId(2)]);
    assert!(scene.bars.iter().all(|bar| bar.kind != BarKind::Record));
    let text =
        |from| scene.arrows.iter().find(|arrow| arrow.from == from && arrow.to.0 == 3 - from.0);
    assert!(
        text(A).unwrap().text.starts_with("ACK")
            && text(NodeId(2)).unwrap().text.starts_with("REQUEST")
    );
}

#[test]
fn no_two_labels_touch() {
    every_scene(|_, scene| assert_eq!(legibility::clash(scene), None));
}

#[test]
fn what_can_be_pointed_at_stands_apart() {
    every_scene(|_, scene| {
        let timers = scene.timers.iter().map(|tick| tick.at);
        let grips: Vec<_> = timers.chain(scene.flights.iter().map(|flight| flight.end)).collect();
        for (nth, (x, y)) in grips.iter().enumerate() {
            for (other_x, other_y) in &grips[nth + 1..] {
                let target = |x: &f64, y: &f64| Rect { x: x - 12.0, y: y - 12.0, w: 24.0, h: 24.0 };
                assert!(!target(x, y).overlaps(&target(other_x, other_y)));
            }
        }
    });
}

#[test]
fn the_layout_is_the_same_wherever_the_playhead_stands() {
    let mut timeline = disturbed();
    let sight = Sight::up_to(timeline.len(), VIEWPORTS[4]);
    let whole = Scene::in_sight(&timeline, &sight);
    for step in 0..timeline.len() {
        timeline.seek(step);
        assert!(Scene::in_sight(&timeline, &sight) == whole, "step {step}");
    }
}

/// Plays a run of at least `steps` steps that never becomes quiet.
fn long_run(steps: usize) -> Timeline {
    let mut timeline = run();
    while timeline.len() < steps {
        give(&mut timeline, 1, Action::Pause(A));
        let pay = first_flight(&timeline);
        give(&mut timeline, 0, Action::Delay(pay, Span::ms(3)));
        give(&mut timeline, 1, Action::Resume(A));
        give(&mut timeline, 0, Action::Duplicate(pay));
        give(&mut timeline, 0, Action::Drop(pay));
    }
    timeline
}

/// `cargo bench --bench timeline` prints the time that a layout takes.
#[test]
fn a_scene_of_a_long_run_holds_what_its_window_holds() {
    let mut timeline = long_run(5_000);
    for step in [64, 2_250, 4_990, 1_080, 3_750] {
        timeline.seek(step);
        let scene = Scene::of(&timeline, &VIEWPORTS[0]);
        assert!(scene.ticks.len() < 64 && scene.arrows.len() < 128 && scene.marks.len() < 64);
    }
}

#[test]
fn the_whole_run_fits_with_both_charges_named() {
    let script = scripts::find("the-lock-that-expired").unwrap();
    let mut timeline = Script::parse(script.text).unwrap().timeline();
    while timeline.index().broken_at(Law::AN_ORDER_IS_CHARGED_ONCE).is_none() {
        timeline.step().unwrap();
    }
    for width in [390.0, 690.0, 1040.0, 1500.0] {
        let viewport = Viewport { width, height: 420.0, lang: Lang::En, fit: true };
        let scene = Scene::of(&timeline, &viewport);
        let first = scene.ticks[0].x + scene.shift;
        assert!(first >= scene.frame.gutter, "{width}: the first step is at {first}");
        let charges = scene.marks.iter().filter(|mark| mark.is_telling && mark.label.is_some());
        assert_eq!(charges.clone().count(), 2, "{width}");
        let wrong: Vec<bool> = charges.map(|mark| mark.is_wrong).collect();
        assert_eq!(wrong.iter().filter(|it| **it).count(), 1, "the first charge was right");
    }
}

#[test]
fn no_label_is_cut_off_at_an_edge() {
    every_scene(|_, scene| {
        let marks = scene.marks.iter().map(|mark| &mark.label);
        let arrows = scene.arrows.iter().map(|arrow| &arrow.label);
        let all = marks.chain(arrows).chain(scene.ticks.iter().map(|tick| &tick.label));
        for label in all.chain(scene.breaks.iter().map(|one| &one.label)).flatten() {
            let x = label.room.x + scene.shift;
            let inside = x >= scene.frame.gutter - 4.0 && x + label.room.w <= scene.frame.width;
            assert!(inside, "{label:?} at {x}");
        }
    });
}

#[test]
fn every_story_can_be_read() {
    let viewport = Viewport { width: 1040.0, height: 628.0, lang: Lang::En, fit: true };
    for script in sweep(scripts::BUILT_IN) {
        let timeline = Script::parse(script.text).unwrap().play().timeline;
        let scene = Scene::of(&timeline, &viewport);
        let marks = scene.marks.iter().map(|mark| &mark.label);
        let mut labels = marks.chain(scene.arrows.iter().map(|arrow| &arrow.label)).flatten();
        assert!(labels.all(|label| !label.text.ends_with('…')), "{}", script.id);
    }
}

/// Minutes of heartbeats are folded into one break of the axis.
#[test]
fn what_repeats_takes_no_room() {
    let raft = Setup::of(catalog::find("agree", "raft").unwrap());
    let mut timeline = Timeline::new(raft, Vec::new());
    play(&mut timeline, Until::Steps(5_000));
    let viewport = Viewport { width: 1040.0, height: 628.0, lang: Lang::En, fit: true };
    let scene = Scene::of(&timeline, &viewport);
    assert!(scene.ticks.len() < 20, "{}", scene.ticks.len());
    assert!(scene.breaks.iter().any(|wait| wait.label.is_some()));
}

#[test]
fn a_log_shows_what_is_committed_and_what_is_lost() {
    let script = scripts::find("committed-almost").unwrap();
    let timeline = Script::parse(script.text).unwrap().play().timeline;
    let viewport = Viewport { width: 1040.0, height: 628.0, lang: Lang::En, fit: true };
    let scene = Scene::of(&timeline, &viewport);
    let kinds = |node: u8| {
        let cells =
            scene.bars.iter().filter(|bar| bar.payment.is_some() && bar.lane == NodeId(node));
        cells.map(|bar| bar.kind).collect::<Vec<_>>()
    };
    // The first leader commits the deposit. The third replica has it for a while.
    assert_eq!(kinds(1), [BarKind::Promised, BarKind::Booked, BarKind::Promised]);
    assert_eq!(kinds(3), [BarKind::Promised]);
    let lost =
        scene.bars.iter().find(|bar| bar.payment.is_some() && bar.lane == NodeId(3)).unwrap();
    assert!(lost.x + lost.w < scene.ticks.last().unwrap().x);
}

#[test]
fn only_what_broke_a_law_is_marked_as_wrong() {
    let script = scripts::find("slow-is-not-dead").unwrap();
    let timeline = Script::parse(script.text).unwrap().play().timeline;
    let viewport = Viewport { width: 1500.0, height: 600.0, lang: Lang::En, fit: true };
    let scene = Scene::of(&timeline, &viewport);
    let broken = timeline.index().broken_at(Law::A_TOP_UP_IS_CREDITED_ONCE).unwrap() as usize;
    let of = |is: fn(&Mark) -> bool| -> Vec<usize> {
        scene.marks.iter().filter(|mark| is(mark)).map(|mark| mark.step).collect()
    };
    assert_eq!(of(|mark| mark.is_wrong), [broken]);
    assert_eq!(of(|mark| mark.is_telling).len(), 2, "both credits of one top-up");
}
