//! The diagram of lessons, as the page asks for it.

use super::*;
use crate::kernel::NodeId;
use crate::lessons::{self, LessonState};
use crate::page::view::written;

fn part(lesson: &str, number: usize) -> Run {
    let mut lecture = LessonState::new(lessons::find(lesson).unwrap().clone()).unwrap();
    lecture.turn_to(number);
    lecture.arrive();
    Run::of_lesson(lecture)
}

#[test]
fn the_messages_that_a_text_names_are_labelled_under_the_stage() {
    let viewport = Viewport { width: 1070.0, height: 236.0, lang: Lang::En, fit: true };
    for (lesson, number, wire, times) in [
        ("the-lock-that-expired", 2, "SET", 1),
        ("the-lock-that-expired", 3, "POST", 1),
        ("the-lock-that-expired", 7, "unpaid", 1),
        ("the-lock-that-was-taken-twice", 3, "EVAL", 2),
        ("two-payments-one-balance", 2, "VALUE ", 2),
    ] {
        let run = part(lesson, number);
        let scene = Scene::focused(&run.look(), &viewport, &focus(&run, None));
        // The latest such messages to arrive.
        let named = scene.arrows.iter().rev().filter(|it| it.text.contains(wire)).take(times);
        assert_eq!(named.filter(|it| it.label.is_some()).count(), times, "{lesson}, part {number}");
    }
}

#[test]
fn a_strip_takes_no_focus_but_opens_the_dock() {
    for size in [(390, 52), (960, 70), (1440, 90)] {
        let html = written::<Diagram>(DiagramProps {
            timeline: part("the-lock-that-expired", 0),
            lang: Lang::En,
            size,
            fit: false,
            selected: Some(Selection::Node(NodeId(1))),
            causes: None,
            act: Callback::noop(),
        });
        let (strip, dock) = html.split_once("</svg>").unwrap();
        for class in ["rail", "fault", "wrong", "thumb", "slider"] {
            assert!(strip.contains(&format!("diagram-{class}")), "{class}");
        }
        assert!(!strip.contains("tabindex") && !strip.contains("diagram-arrow"));
        assert!(strip.contains(">worker-a: pause<") && !strip.contains("diagram-lane"));
        assert!(dock.contains("Cut → worker-b"));
    }
}
