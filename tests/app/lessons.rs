//! Every lesson shows the run that it speaks of.

use faultline::page::{LessonMessage, PageMessage, State, saved};
use faultline_engine::words::Lang;
use faultline_lessons::{LESSONS, Side};
use faultline_tiers::sweep;

use super::session::Session;

/// Opens a part, from 1, by its name: a number in an address counts the released parts.
fn at_part(id: &str, part: usize) -> Session {
    let source = &faultline_lessons::find(id).expect("a lesson").source;
    let mut names = source.lines().filter_map(|line| line.strip_prefix("say[")?.split(']').next());
    let name = names.nth(part - 1).expect("a part");
    let mut session = Session::new();
    session.send(PageMessage::Follow(format!("learn/{id}/{name}")));
    session
}

#[test]
fn the_end_of_a_lesson_tells_the_broken_run_from_the_cured_one() {
    for lesson in sweep(LESSONS.iter().filter(|lesson| lesson.script.task.cure.is_some())) {
        let session = at_part(lesson.id, lesson.script.task.parts.len());
        let lesson_state = session.page.run().lesson_state().expect("a lesson");
        let [broken, cured] = lesson_state.outcomes(Lang::En).expect("a cure");
        assert_ne!(broken.label, cured.label, "{}", lesson.id);
        let [before, after] =
            [Side::Mistake, Side::Cure].map(|side| lesson_state.rehearsed(side).fingerprint());
        assert_ne!((before, broken.messages), (after, cured.messages), "{}", lesson.id);
    }
}

#[test]
fn a_question_stands_over_the_run_that_answers_it() {
    let place = |page: &State| {
        let lesson_state = page.run().lesson_state().expect("a lesson");
        assert!(lesson_state.arrived(), "{}", lesson_state.lesson().id);
        (lesson_state.number(), lesson_state.side(), lesson_state.position())
    };
    for lesson in sweep(LESSONS.iter()) {
        let parts = (1..).zip(&lesson.script.task.parts);
        for (number, _) in parts.filter(|(_, part)| part.question.is_some()) {
            let mut session = at_part(lesson.id, number);
            let text = place(&session.page);
            let passes_recap = session
                .page
                .run()
                .lesson_state()
                .is_some_and(|lesson_state| lesson_state.screen_beside(true).is_some());
            let passes_fix_it = lesson.source.contains("\ngoal ")
                && text.1 == Side::Mistake
                && lesson.script.task.parts[number].cured;
            let presses = 1 + usize::from(passes_recap) + usize::from(passes_fix_it);
            (0..presses).for_each(|_| session.send(LessonMessage::Turn { onward: true }));
            let question @ (asked_at, side, step) = place(&session.page);
            let (_, answered_by, answered_at) = place(&at_part(lesson.id, number + 1).page);
            assert_eq!((asked_at, side), (number, answered_by), "{}", lesson.id);
            if (text.1, side) != (Side::Mistake, Side::Cure) {
                continue;
            }
            assert!(0 < step && step < answered_at && !session.is_red(), "{}", lesson.id);
            let reloaded = saved::restore(&saved::save(&session.page), State::new(Lang::En, true));
            assert_eq!(place(&reloaded.expect("a session")), question, "{}", lesson.id);
            (0..presses).for_each(|_| session.send(LessonMessage::Turn { onward: false }));
            assert_eq!(place(&session.page), text, "{}", lesson.id);
        }
    }
}
