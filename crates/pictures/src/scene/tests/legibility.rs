//! The timeline of every part of every lesson is legible at the sizes that the page gives it.

use std::sync::Arc;

use faultline_engine::Script;
use faultline_engine::words::Lang;
use faultline_kernel::Span;
use faultline_lessons::LessonState;
use faultline_tiers::sweep;

use crate::faults::ShownFault;
use crate::key_moments::KeyKind;
use crate::scene::bars::{BELIEVES, BELIEVES_SHORT};
use crate::scene::labels::{Face, Label, Rect, TEXT, width};
use crate::scene::*;

/// The timeline's sizes when it replaces the stage: on a desktop, a projector, a small laptop and a phone.
const SIZES: [(f64, f64); 4] = [(1100.0, 400.0), (960.0, 340.0), (1366.0, 330.0), PHONE];
const PHONE: (f64, f64) = (390.0, 370.0);
/// The timeline's size below the stage.
const LOW: (f64, f64) = (960.0, 240.0);

/// Opens a lesson at the end of a part.
pub(super) fn open(id: &str, part: impl Fn(&LessonState) -> usize) -> LessonState {
    let mut lesson = LessonState::new(Arc::clone(faultline_lessons::find(id).unwrap())).unwrap();
    lesson.turn_to(part(&lesson));
    lesson.arrive();
    lesson
}

/// Lays out the current part, as the page does.
fn scene(lesson: &LessonState, (width, height): (f64, f64), lang: Lang) -> Scene {
    let end = lesson.target() + 1;
    let steps = if lesson.number() == 0 || lesson.is_at_fix() { 0 } else { lesson.steps() };
    let focus = Focus { part: Some(end - steps..end), named: Vec::new() };
    let (viewport, _) = Viewport::enlarged((width, height), lang);
    Scene::in_sight(
        lesson.timeline(),
        &Sight { focus, ..Sight::up_to(lesson.position(), viewport) },
    )
}

/// Lists every text of a scene, with its room in the drawing.
pub(super) fn texts(scene: &Scene) -> Vec<(&str, Rect)> {
    let labels = (scene.arrows.iter().map(|arrow| &arrow.label))
        .chain(scene.flights.iter().map(|flight| &flight.label))
        .chain(scene.timers.iter().map(|timer| &timer.label))
        .chain(scene.marks.iter().map(|mark| &mark.label))
        .chain(scene.bars.iter().map(|bar| &bar.label))
        .chain(scene.blocks.iter().map(|block| &block.label))
        .chain(scene.badges.iter().map(|badge| &badge.label))
        .chain(scene.ticks.iter().map(|tick| &tick.label))
        .chain(scene.breaks.iter().map(|gap| &gap.label));
    let labels = labels.flatten().chain(scene.phases.iter().map(|phase| &phase.label));
    let shifted = |label: &Label| Rect { x: label.room.x + scene.shift, ..label.room };
    let mut texts: Vec<_> = labels.map(|label| (&*label.text, shifted(label))).collect();
    let frame = &scene.frame;
    texts.extend(scene.badges.iter().map(|badge| {
        ("a number", Rect::around((badge.at.0 + scene.shift, badge.at.1), 19.0, 19.0))
    }));
    for lane in scene.lanes.iter().filter(|lane| frame.heads_lane(lane.node)) {
        let note = frame.note().map(|below| (lane.state.unwrap_or(&lane.notes), Face::Sans, below));
        for (text, face, below) in note.into_iter().chain([(&*lane.name, Face::Strong, 0.0)]) {
            let y = lane.line + below - TEXT / 2.0;
            texts.push((text, Rect { x: frame.indent(), y, w: width(text, face), h: TEXT }));
        }
    }
    texts.retain(|(text, _)| !text.is_empty());
    texts
}

/// Finds a text that touches another, or leaves its bar or the drawing.
pub(super) fn clash(scene: &Scene) -> Option<String> {
    let (texts, frame) = (texts(scene), &scene.frame);
    let mut on_bars = scene.bars.iter().filter_map(|bar| Some((bar.x, bar.label.as_ref()?)));
    // The text of a contradiction that has just begun may stand beside it.
    if let Some((_, label)) = on_bars.find(|(x, label)| label.room.x + label.room.w < x - 12.0) {
        return Some(format!("“{}” is not at its bar", label.text));
    }
    texts.iter().enumerate().find_map(|(nth, (text, room))| {
        if room.x < 0.0 || room.x + room.w > frame.width || room.y + room.h > frame.height {
            return Some(format!("“{text}” is cut off"));
        }
        let around = room.grown(0.9);
        let (other, _) = texts[..nth].iter().find(|(_, it)| it.overlaps(&around))?;
        Some(format!("“{text}” touches “{other}”"))
    })
}

#[test]
fn no_two_labels_touch_in_any_part() {
    let mut failures = Vec::new();
    for lesson in sweep(faultline_lessons::with_recipes()) {
        let mut state = open(lesson.id, |_| 0);
        for number in 0..=state.count() {
            state.turn_to(number);
            state.arrive();
            for (size, lang) in SIZES.into_iter().flat_map(|it| [(it, Lang::En), (it, Lang::Zh)]) {
                let scene = scene(&state, size, lang);
                let resized = (scene.frame.height != Viewport::enlarged(size, lang).0.height)
                    .then(|| "another height".to_owned());
                let place = |what| format!("{}, part {number}, {size:?}: {what}", lesson.id);
                failures.extend(clash(&scene).or(resized).map(place));
            }
        }
    }
    assert!(failures.is_empty(), "{} failures:\n{}", failures.len(), failures.join("\n"));
}

/// Lists the faults and the damage that a scene does not name.
fn unnamed(run: &Timeline, scene: &Scene) -> Vec<String> {
    let is_named = |fault: &ShownFault| {
        let mut blocks = scene.blocks.iter().filter(|block| block.kind != BlockKind::Repeat);
        match fault.lasts() {
            true => blocks.any(|block| block.steps.0 == fault.step && block.label.is_some()),
            false => scene.marks.iter().any(|mark| mark.step == fault.step && mark.label.is_some()),
        }
    };
    let faults = ShownFault::up_to(run, scene.position)
        .filter(|fault| !fault.is_repair() && !is_named(fault));
    let mut damage = scene.badges.iter().filter(|badge| badge.kind == KeyKind::Damage);
    let lacks_damage = !scene.flags.is_empty() && damage.all(|badge| badge.label.is_none());
    faults
        .map(|fault| format!("{fault:?}"))
        .chain(lacks_damage.then(|| "the damage".to_owned()))
        .collect()
}

#[test]
fn every_run_of_a_lesson_names_each_fault_and_the_damage_without_overlaps() {
    let mut failures = Vec::new();
    for lesson in sweep(faultline_lessons::with_recipes()) {
        let mut state = open(lesson.id, |_| 0);
        for number in 0..=state.count() {
            state.turn_to(number);
            state.arrive();
        }
        for (run, lang) in
            state.timelines().iter().flat_map(|run| Lang::ALL.map(|lang| (run, lang)))
        {
            for size in [(1095.0, 690.0), (1440.0, 520.0), (1095.0, 270.0), (390.0, 490.0)] {
                let scene = Scene::in_sight(
                    run,
                    &Sight::up_to(run.len(), Viewport::enlarged(size, lang).0),
                );
                let flaws = unnamed(run, &scene).into_iter().chain(clash(&scene));
                failures
                    .extend(flaws.map(|flaw| format!("{}, {size:?}, {lang:?}: {flaw}", lesson.id)));
            }
        }
    }
    assert!(failures.is_empty(), "{} failures:\n{}", failures.len(), failures.join("\n"));
}

#[test]
fn a_wrong_belief_never_reads_like_a_right_one() {
    let lesson = open("whose-lock-did-you-delete", |_| 0);
    for size in SIZES.into_iter().chain([LOW]) {
        for lang in [Lang::En, Lang::Zh] {
            let scene = scene(&lesson, size, lang);
            let wrong = scene.bars.iter().filter(|bar| bar.kind == BarKind::Doubt);
            let labels: Vec<_> = wrong.filter_map(|bar| bar.label.as_ref()).collect();
            assert!(labels.len() >= 2, "{size:?}");
            for Label { text, .. } in labels {
                assert!(![BELIEVES.say(lang), BELIEVES_SHORT.say(lang)].contains(&text.as_str()));
            }
        }
    }
}

#[test]
fn a_lane_with_two_cuts_says_so() {
    let script = "run commit/two-phase\ncut transfers -> bank-north\ncut transfers -> bank-south";
    let run = Script::parse(script).unwrap().play().timeline;
    for (lang, note) in [(Lang::En, "2 cuts"), (Lang::Zh, "2 处断开")] {
        let scene = Scene::of(&run, &Viewport { width: LOW.0, height: LOW.1, lang, fit: true });
        assert_eq!((&*scene.lanes[1].notes, clash(&scene)), (note, None));
    }
}

#[test]
fn a_summary_on_a_phone_has_both_phases_and_no_idle_lane() {
    let scene = scene(&open("how-two-phase-commit-works", LessonState::count), PHONE, Lang::En);
    for wire in ["PREPARE", "YES", "COMMIT"] {
        let mut arrows = scene.arrows.iter().filter(|arrow| arrow.text.starts_with(wire));
        assert!(arrows.any(|arrow| arrow.label.is_some()), "{wire}");
    }
    let mut lanes = scene.lanes.iter().filter(|lane| scene.frame.has(lane.node));
    assert!(lanes.all(|lane| lane.name != "auditor"));
}

#[test]
fn the_axis_tells_the_time_as_the_clock_does() {
    assert_eq!(clock(Lang::En, Span::ms(160_015)), "160.015 s");
    assert_eq!(clock(Lang::Zh, Span::s(8)), "8.000 秒");
    assert_eq!(clock(Lang::En, Span::ms(725_678)), "12 min 5 s");
}
