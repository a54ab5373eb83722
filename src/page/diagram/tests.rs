//! The diagram of lessons, as the page asks for it.

use super::*;
use crate::kernel::NodeId;
use crate::lessons::{self, Lecture};
use crate::page::view::written;

fn part(lesson: &str, number: usize) -> Run {
    let mut lecture = Lecture::new(lessons::find(lesson).unwrap().clone()).unwrap();
    lecture.turn_to(number);
    lecture.arrive();
    Run::of_lesson(lecture)
}

#[test]
fn the_messages_of_a_part_are_labelled_under_the_stage() {
    let viewport = Viewport { width: 1440.0, height: 236.0, lang: Lang::En, fit: true };
    let lock = [2, 3, 7].map(|number| ("the-lock-that-expired", number));
    for (lesson, number) in lock.into_iter().chain([("two-payments-one-balance", 2)]) {
        let run = part(lesson, number);
        let focus = focus(&run, None);
        let scene = Scene::focused(&run.look(), &viewport, &focus);
        for step in focus.part.unwrap().filter(|step| run.look().index().arrival(*step).is_some()) {
            let is_labelled = scene.arrows.iter().any(|it| it.step == step && it.label.is_some());
            assert!(is_labelled, "{lesson}, part {number}, step {step}");
        }
    }
}

#[test]
fn a_strip_takes_no_focus_but_opens_the_dock() {
    for (size, has_names) in [((390, 48), false), ((960, 70), true), ((1440, 90), true)] {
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
        for class in ["bar", "fault", "wrong", "playhead", "slider"] {
            assert!(strip.contains(&format!("diagram-{class}")), "{class}");
        }
        assert!(!strip.contains("tabindex") && !strip.contains("diagram-arrow"));
        assert_eq!(strip.contains("diagram-name"), has_names);
        assert!(dock.contains("Cut → worker-b"));
    }
}
