//! An exercise as its trainer leads it.

use faultline_engine::words::Lang;
use faultline_lab::json;
use faultline_player::base::choices::DisplayMode;
use faultline_player::base::message::PageMessage;

use super::*;
use crate::class::results::{Tally, cohorts, csv};
use crate::class::screen::{ClassReport, Shown};
use crate::page::sections::lesson::LessonMessage;
use crate::page::sections::lesson::classroom::ClassMessage;
use crate::page::sections::lesson::speaker::prompt;
use crate::page::sections::teach::TeachMessage;
use crate::page::shell::saved;
use crate::page::shell::state::State;

fn turn(page: &mut State, onward: bool) {
    page.send(LessonMessage::Clicker { onward });
}

/// Presents the short course up to the last part of a lesson.
fn at_the_end_of(lesson: &str) -> State {
    let mut page = State::new(Lang::En, true);
    page.send(ClassMessage::Report(json::write(&ClassReport::default())));
    page.send(TeachMessage::Present(faultline_lessons::plan::TWO_HOURS.plan()));
    let found = faultline_lessons::find(lesson).unwrap();
    let last = found.part_name(found.script.task.parts.len());
    page.send(PageMessage::Follow(format!("teach/{lesson}/{last}")));
    page.cx.close_dialog();
    page
}

/// Lets three of four students solve the open exercise.
fn hear_solutions(page: &mut State) {
    let shown = page.run_screen().shown(&page.cx).unwrap();
    let choices = ["pause worker-a", "unsolved"].map(|name| Bilingual::of(|_| name.into())).into();
    let (truth, votes) = (vec![0], vec![3, 1]);
    let tally = Tally { question: shown.exercise, choices, truth, votes, ..Tally::default() };
    let runs = vec!["run lock/row\nat 0s submit order 42\nplay 5 steps".into()];
    let (round, rows) = (shown.round, vec![tally.clone()]);
    let standing = Some(SolutionCounts { round, tally, runs, ..SolutionCounts::default() });
    page.send(ClassMessage::Report(json::write(&ClassReport {
        shown: Shown { round, ..Shown::default() },
        rows,
        standing,
        ..ClassReport::default()
    })));
}

fn reloaded(page: &State) -> State {
    let mut fresh = State::new(Lang::En, true);
    fresh.cx.window.mode = DisplayMode::Presented;
    saved::restore(&saved::save(page), fresh).unwrap()
}

#[test]
fn a_solution_is_played_and_the_slides_go_on() {
    let mut page = at_the_end_of("the-lock-that-expired");
    turn(&mut page, true);
    let (slide, runs) = (page.run_screen().slide(&page.cx), page.cx.runs.count());
    assert_eq!(page.run_screen().shown(&page.cx).unwrap().exercise, "review-locks/break");
    hear_solutions(&mut page);
    for (onward, next) in [(false, slide), (true, None)] {
        page.send(ClassMessage::WatchSolution(0));
        assert_eq!(
            (page.run_screen().slide(&page.cx), page.run().look().setup().entry.id),
            (None, "row")
        );
        let again = reloaded(&page);
        assert_eq!(again.run_screen().slide(&again.cx), slide);
        turn(&mut page, onward);
        assert_eq!((page.run_screen().slide(&page.cx), page.cx.runs.count()), (next, runs));
    }
    let results = reloaded(&page).cx.progress.results;
    let file = csv(&results, &cohorts(&results), Lang::En);
    assert!(file.contains(r#""pause worker-a","4","75","pause worker-a","3","unsolved","1""#));
}

#[test]
fn an_exercise_that_nobody_solves_gets_its_answer_with_the_next_press() {
    for (kind, begins) in
        [(ExerciseKind::Break, "One way to break it"), (ExerciseKind::Fix, "One fix")]
    {
        let mut page = at_the_end_of("the-lock-that-expired");
        page.send(ClassMessage::SetExercise(kind));
        for (onward, next) in [(false, page.run_screen().slide(&page.cx)), (true, None)] {
            assert_eq!(
                prompt(page.run_screen(), &page.cx).last().unwrap(),
                "A sample solution plays."
            );
            turn(&mut page, true);
            assert!(page.run_screen().projected_story().unwrap().en.starts_with(begins));
            assert_eq!(
                prompt(page.run_screen(), &page.cx).last().unwrap(),
                "The slide before this exercise."
            );
            turn(&mut page, onward);
            assert_eq!(
                (page.run_screen().slide(&page.cx), page.run_screen().projected_story().is_some()),
                (next, false)
            );
        }
    }
}

#[test]
fn each_answer_solves_its_exercise() {
    for review in faultline_lessons::chapters::CHAPTERS.iter().map(|chapter| chapter.review()) {
        let goal = faultline_lessons::find(review).unwrap().fix_it().unwrap().goal.law;
        for kind in ExerciseKind::ALL {
            let (run, _) = Exercise { kind, review }.answer().unwrap();
            let is_broken = run.broken().iter().any(|(law, _)| *law == goal);
            assert_eq!(is_broken, kind == ExerciseKind::Break, "{review}");
        }
    }
}

#[test]
fn an_unplanned_exercise_names_its_solutions_and_leads_back_to_its_lesson() {
    let mut page = at_the_end_of("in-doubt-for-ever");
    let before = page.run_screen().shown(&page.cx);
    page.send(ClassMessage::SetExercise(ExerciseKind::Fix));
    let again = reloaded(&page);
    assert_eq!(again.run_screen().exercise(&again.cx).unwrap().id(), "review-transactions/fix");
    hear_solutions(&mut page);
    for onward in [true, false, true] {
        turn(&mut page, onward);
        assert_eq!(
            (
                page.cx.classroom.exercises.named.is_some(),
                page.run_screen().exercise(&page.cx).is_some()
            ),
            (onward, true)
        );
    }
    turn(&mut page, true);
    assert!(page.run_screen().projected_story().is_some(), "the commonest solution plays");
    turn(&mut page, true);
    assert_eq!(page.run_screen().shown(&page.cx), before);
}

#[test]
fn phones_get_the_instruction_of_the_closing_exercise() {
    let mut page = at_the_end_of("in-doubt-for-ever");
    turn(&mut page, true);
    assert!(
        page.run_screen().shown(&page.cx).unwrap().text.en.starts_with("In pairs, for 8 minutes")
    );
}

#[test]
fn the_speaker_has_the_count_a_solution_and_the_hints() {
    let mut page = at_the_end_of("the-lock-that-expired");
    turn(&mut page, true);
    hear_solutions(&mut page);
    let notes = prompt(page.run_screen(), &page.cx).join("\n");
    for part in [
        "4 begun · 3 solved",
        "3 × pause worker-a",
        "One way to break it",
        "Watch what worker-a sends to bank.",
        "save 9 minutes",
    ] {
        assert!(notes.contains(part), "{part} is not in {notes}");
    }
}

#[test]
fn a_countdown_goes_on_through_a_reload_and_a_look_back_and_takes_a_minute_more() {
    let mut page = at_the_end_of("the-lock-that-expired");
    turn(&mut page, true);
    page.cx.window.now_ms = 60_000.0;
    for onward in [false, true] {
        turn(&mut page, onward);
    }
    page.send(ClassMessage::ShiftCountdown(true));
    let again = reloaded(&page);
    assert_eq!(again.run_screen().countdown(&again.cx).unwrap().ends_ms, 10 * 60_000);
}

#[test]
fn the_clicker_names_the_solutions_and_then_plays_the_commonest_with_its_reason() {
    let mut page = at_the_end_of("the-lock-that-expired");
    turn(&mut page, true);
    hear_solutions(&mut page);
    turn(&mut page, true);
    assert_eq!(
        prompt(page.run_screen(), &page.cx).last().unwrap(),
        "The commonest solution plays."
    );
    turn(&mut page, true);
    let story = &page.run_screen().projected_story().unwrap().en;
    assert!(
        story.starts_with("From the class: pause worker-a.")
            && story.contains("both workers show token 1"),
        "{story}"
    );
}
