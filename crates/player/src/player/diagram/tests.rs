//! Tests of the timeline with the properties that the page passes to it.

use faultline_engine::Script;
use faultline_kernel::NodeId;
use faultline_lessons::LessonState;

use super::layout::TimelineLayout;
use super::*;
use crate::widgets::written;

fn part(lesson: &str, number: usize) -> Run {
    let mut lesson_state =
        LessonState::new(faultline_lessons::find(lesson).unwrap().clone()).unwrap();
    lesson_state.turn_to(number);
    lesson_state.arrive();
    Run::of_lesson(lesson_state)
}

fn laid_out(layout: &mut TimelineLayout, run: &Run) -> Rc<Scene> {
    let (run, size) = (run.clone(), (1095, 270));
    let props = yew::props!(TimelineProps { run, lang: Lang::En, size, fit: true, is_live: true });
    layout.follow(&props, size).scene
}

#[test]
fn a_growing_run_keeps_its_places_and_stepping_back_lays_out_nothing() {
    let script = Script::parse("run commit/two-phase\nat 0s submit transfer 7").unwrap();
    let (mut run, mut layout) = (Run::new(script.timeline()), TimelineLayout::default());
    let first = laid_out(&mut layout, &run);
    run.change(crate::player::run::to_end);
    let last = laid_out(&mut layout, &run);
    assert!(first.arrows.is_empty() && last.arrows.len() == 10);
    for step in (0..last.position).rev() {
        run.change(|run| run.seek(step));
        assert!(Rc::ptr_eq(&laid_out(&mut layout, &run), &last) && first.x(step) == last.x(step));
    }
}

#[test]
fn the_messages_that_a_text_names_are_labelled_under_the_stage() {
    for (lesson, number, wire, times) in [
        ("the-lock-that-expired", 2, "SET", 1),
        ("the-lock-that-expired", 3, "POST", 1),
        ("the-lock-that-expired", 7, "unpaid", 1),
        ("the-lock-that-was-taken-twice", 3, "EVAL", 2),
        ("two-payments-one-balance", 2, "VALUE ", 2),
    ] {
        let run = part(lesson, number);
        let scene = laid_out(&mut TimelineLayout::default(), &run);
        // Check only the matching messages that arrived last.
        let named = scene.arrows.iter().rev().filter(|it| it.text.contains(wire)).take(times);
        assert_eq!(named.filter(|it| it.label.is_some()).count(), times, "{lesson}, part {number}");
    }
}

#[test]
fn a_strip_takes_no_focus_but_opens_the_menu() {
    for size in [(390, 52), (960, 70), (1440, 90)] {
        let html = written::<TimelineView>(yew::props!(TimelineProps {
            run: part("the-lock-that-expired", 0),
            lang: Lang::En,
            size,
            fit: false,
            selected: Some(Selection::Node(NodeId(1))),
        }));
        let (strip, menu) = html.split_once("</svg>").unwrap();
        for class in ["rail", "fault", "wrong", "thumb", "slider"] {
            assert!(strip.contains(&format!("diagram-{class}")), "{class}");
        }
        assert!(!strip.contains("tabindex") && !strip.contains("diagram-arrow"));
        assert!(strip.contains(">worker-a: pause<") && !strip.contains("diagram-lane"));
        assert!(menu.contains("Cut off"));
    }
}
