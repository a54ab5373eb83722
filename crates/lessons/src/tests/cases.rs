//! An answer is followed by the run that shows its consequence.

use crate::*;

/// A lesson, an answer to one of its questions, and whether the run for that answer breaks a law.
const CONSEQUENCES: &[(&str, &str, bool)] = &[
    ("did-the-charge-go-through", "failed", true),
    ("did-the-charge-go-through", "paid", false),
    ("the-lock-that-expired", "always", true),
    ("the-lock-that-expired", "never", false),
    ("double-spend", "row-lock", true),
    ("double-spend", "constraint", false),
    ("the-sum-that-was-checked-twice", "repeatable-read", true),
    ("the-sum-that-was-checked-twice", "serializable", false),
    ("the-job-that-ran-twice", "runs", true),
    ("slow-is-not-dead", "twice-longest", true),
    ("slow-is-not-dead", "heartbeats", true),
    ("the-batch-that-took-too-long", "third", false),
    ("the-batch-that-took-too-long", "none", false),
    ("how-two-phase-commit-works", "abort", true),
    ("in-doubt-for-ever", "yes", true),
    ("in-doubt-for-ever", "no", false),
    ("bob-has-spent-it", "deadline", true),
    ("bob-has-spent-it", "in-parallel", true),
    ("bob-has-spent-it", "unspent", false),
    ("the-refund-that-bounced", "nothing", true),
    ("each-has-what-the-other-wants", "third-worker", true),
    ("each-has-what-the-other-wants", "ask-longer", true),
    ("each-has-what-the-other-wants", "abort", false),
];

/// Gives an answer, and goes on to the next screen.
fn answered(id: &str, answer: &str) -> LessonState {
    let mut lesson_state = LessonState::new(find(id).unwrap().clone()).unwrap();
    let offered = |page| {
        Some((page, lesson_state.choice_names(page).iter().position(|name| name == answer)?))
    };
    let (page, choice) = (0..lesson_state.count()).find_map(offered).expect(answer);
    lesson_state.turn_to(page + 1);
    lesson_state.arrive();
    lesson_state.predict(choice);
    lesson_state.next_page();
    lesson_state.enter_page(true);
    lesson_state
}

#[test]
fn an_answer_plays_its_own_consequence_on_one_screen() {
    for &(id, answer, does_harm) in CONSEQUENCES {
        let mut lesson_state = answered(id, answer);
        assert_eq!(
            lesson_state.case_title().expect(answer).en,
            "Your answer, played out:",
            "{id}: {answer}"
        );
        assert_eq!(lesson_state.screen_beside(true), Some(None), "{id}: {answer}");
        let run = lesson_state.interlude_run_mut().unwrap();
        run.seek(run.len());
        run.play_out();
        assert_eq!(!run.broken().is_empty(), does_harm, "{id}: {answer}");
    }
}

#[test]
fn an_answer_that_no_setting_shows_is_told_whose_case_plays() {
    let title = answered("double-spend", "second-select").case_title();
    assert_eq!(title.unwrap().en, "The right answer, played out:");
}

#[test]
fn three_phase_commit_survives_its_coordinator_both_ways_before_the_goal() {
    let mut lesson_state = answered("three-phases-and-a-partition", "none");
    for verb in ["drops", "applies"] {
        let events = lesson_state.interlude_run_mut().unwrap().index().events();
        assert_eq!(events.iter().filter(|(_, event)| event.verb.name == verb).count(), 2);
        lesson_state.open_screen(lesson_state.screen_beside(true).unwrap());
    }
    assert_eq!(lesson_state.interlude(), Some(Interlude::Goal));
}
