//! An exercise as its trainer leads it.

use faultline_engine::words::Lang;
use faultline_lab::json;

use super::*;
use crate::page::places::teach::TeachMessage;
use crate::page::places::teach::class::{ClassReport, Shown};
use crate::page::places::teach::course::built_in;
use crate::page::places::teach::results::{cohorts, csv};
use crate::page::places::teach::speaker::prompt;
use crate::page::shell::saved;
use crate::page::state::Act;
use crate::page::state::message::Message;

fn turn(page: &mut State, onward: bool) {
    page.update(Message::Act(Act::Clicker { onward }));
}

/// Presents the short course up to the last part of a lesson.
fn at_the_end_of(lesson: &str) -> State {
    let mut page = State::new(Lang::En, true);
    page.act(Act::Class(json::write(&ClassReport::default())));
    page.update(Message::Teach(TeachMessage::Present(built_in().next().unwrap().1)));
    page.open_part(lesson, faultline_lessons::find(lesson).unwrap().script.task.parts.len());
    page.dialog = None;
    page
}

/// Lets three of four students solve the open exercise.
fn hear_solutions(page: &mut State) {
    let shown = page.shown().unwrap();
    let choices = ["pause worker-a", "unsolved"].map(|name| Bilingual::of(|_| name.into())).into();
    let (truth, votes) = (vec![0], vec![3, 1]);
    let tally = Tally { question: shown.exercise, choices, truth, votes, ..Tally::default() };
    let runs = vec!["run lock/row\nat 0s submit order 42\nplay 5 steps".into()];
    let (round, rows) = (shown.round, vec![tally.clone()]);
    let standing = Some(SolutionCounts { round, tally, runs, ..SolutionCounts::default() });
    page.update(Message::Act(Act::Class(json::write(&ClassReport {
        shown: Shown { round, ..Shown::default() },
        rows,
        standing,
        ..ClassReport::default()
    }))));
}

fn reloaded(page: &State) -> State {
    let fresh = State { guise: DisplayMode::Presented, ..State::new(Lang::En, true) };
    saved::restore(&saved::save(page), fresh).unwrap()
}

#[test]
fn a_solution_is_played_and_the_slides_go_on() {
    let mut page = at_the_end_of("the-lock-that-expired");
    turn(&mut page, true);
    let (slide, runs) = (page.slide(), page.runs.len());
    assert_eq!(page.shown().unwrap().exercise, "review-locks/break");
    hear_solutions(&mut page);
    for (onward, next) in [(false, slide), (true, None)] {
        page.update(Message::Teach(TeachMessage::WatchSolution(0)));
        assert_eq!((page.slide(), page.run().look().setup().entry.id), (None, "row"));
        assert_eq!(reloaded(&page).slide(), slide);
        turn(&mut page, onward);
        assert_eq!((page.slide(), page.runs.len()), (next, runs));
    }
    let results = reloaded(&page).teach.results;
    let file = csv(&results, &cohorts(&results), Lang::En);
    assert!(file.contains(r#""pause worker-a","4","75","pause worker-a","3","unsolved","1""#));
}

#[test]
fn an_exercise_that_nobody_solves_gets_its_answer_with_the_next_press() {
    for (kind, begins) in
        [(ExerciseKind::Break, "One way to break it"), (ExerciseKind::Fix, "One fix")]
    {
        let mut page = at_the_end_of("the-lock-that-expired");
        page.update(Message::Teach(TeachMessage::SetExercise(kind)));
        for (onward, next) in [(false, page.slide()), (true, None)] {
            assert_eq!(prompt(&page).last().unwrap(), "A sample solution plays.");
            turn(&mut page, true);
            assert!(page.teach.exercises.watched.as_ref().unwrap().story.en.starts_with(begins));
            assert_eq!(prompt(&page).last().unwrap(), "The slide before this exercise.");
            turn(&mut page, onward);
            assert_eq!((page.slide(), page.teach.exercises.watched.is_some()), (next, false));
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
    let before = page.shown();
    page.update(Message::Teach(TeachMessage::SetExercise(ExerciseKind::Fix)));
    assert_eq!(reloaded(&page).exercise().unwrap().id(), "review-transactions/fix");
    hear_solutions(&mut page);
    for onward in [true, false, true] {
        turn(&mut page, onward);
        assert_eq!(
            (page.teach.exercises.named.is_some(), page.exercise().is_some()),
            (onward, true)
        );
    }
    turn(&mut page, true);
    assert!(page.teach.exercises.watched.is_some(), "the commonest solution plays");
    turn(&mut page, true);
    assert_eq!(page.shown(), before);
}

#[test]
fn phones_get_the_instruction_of_the_closing_exercise() {
    let mut page = at_the_end_of("in-doubt-for-ever");
    turn(&mut page, true);
    assert!(page.shown().unwrap().text.en.starts_with("In pairs, for 8 minutes"));
}

#[test]
fn the_speaker_has_the_count_a_solution_and_the_hints() {
    let mut page = at_the_end_of("the-lock-that-expired");
    turn(&mut page, true);
    hear_solutions(&mut page);
    let notes = prompt(&page).join("\n");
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
    page.playback.now_ms = 60_000.0;
    for onward in [false, true] {
        turn(&mut page, onward);
    }
    page.update(Message::Teach(TeachMessage::ShiftCountdown(true)));
    assert_eq!(reloaded(&page).countdown().unwrap().ends_ms, 10 * 60_000);
}

#[test]
fn the_clicker_names_the_solutions_and_then_plays_the_commonest_with_its_reason() {
    let mut page = at_the_end_of("the-lock-that-expired");
    turn(&mut page, true);
    hear_solutions(&mut page);
    turn(&mut page, true);
    assert_eq!(prompt(&page).last().unwrap(), "The commonest solution plays.");
    turn(&mut page, true);
    let story = &page.teach.exercises.watched.as_ref().unwrap().story.en;
    assert!(
        story.starts_with("From the class: pause worker-a.")
            && story.contains("both workers show token 1"),
        "{story}"
    );
}
