//! A goal as its trainer leads it.

use faultline_engine::explain::weak_spots::{Spot, SpotTarget};
use faultline_lessons::GoalTry;
use faultline_player::base::choices::DisplayMode;
use faultline_player::base::message::PageMessage;

use super::*;
use crate::class::exercise::SolutionCounts;
use crate::class::results::Tally;
use crate::class::screen::ClassReport;
use crate::page::sections::lesson::LessonMessage;
use crate::page::sections::lesson::classroom::ClassMessage;
use crate::page::sections::lesson::speaker::prompt;
use crate::page::shell::saved::{restore, save};
use crate::page::shell::state::State;

const BLOCKED: &str = "in-doubt-for-ever/votes/goal";
const ON: LessonMessage = LessonMessage::Clicker { onward: true };
const BACK: LessonMessage = LessonMessage::Clicker { onward: false };

fn presenting(goal: &str) -> State {
    let mut page = State::new(Lang::En, true);
    page.send(PageMessage::Follow(format!("teach/{goal}")));
    page.send(PageMessage::Present);
    page
}

fn hear(page: &mut State, counts: GoalCounts) {
    hear_at(page, Shown::default(), counts);
}

/// Reports the counts from a server that has this screen.
fn hear_at(page: &mut State, shown: Shown, counts: GoalCounts) {
    let tally = Tally {
        question: page.run_screen().goal_work(&page.cx).unwrap().exercise,
        ..Tally::default()
    };
    let standing = Some(SolutionCounts { tally, goal: Some(counts), ..SolutionCounts::default() });
    page.send(ClassMessage::Report(json::write(&ClassReport {
        shown,
        standing,
        ..ClassReport::default()
    })));
}

/// Tells whether the projector has the first tries, the window, and a winning run.
fn revealed(page: &State) -> [bool; 3] {
    let lesson_state = page.run().lesson_state().unwrap();
    [
        !lesson_state.goal_record.of_class.is_empty(),
        lesson_state.goal().unwrap().hint.is_some(),
        lesson_state.has_won(),
    ]
}

#[test]
fn each_press_reveals_one_thing_which_a_reload_keeps_and_previous_takes_back() {
    let mut page = presenting(BLOCKED);
    let spot = Spot::new(2, page.run().look().index().node(2).unwrap().0, SpotTarget::Lane);
    let (first_tries, winner) =
        (vec![GoalTry { spot: Some(spot), is_won: true }], GoalMove::Fault(spot));
    let counts = GoalCounts { first_tries, winner: Some(winner.clone()), ..GoalCounts::default() };
    hear(&mut page, counts.clone());
    assert!(prompt(page.run_screen(), &page.cx).last().unwrap().contains("the first tries show"));
    let slides = [[false; 3], [true, false, false], [true, true, false], [true; 3]];
    for expected in slides {
        let mut fresh = State::new(Lang::En, true);
        fresh.cx.window.mode = DisplayMode::Presented;
        let mut reloaded = restore(&save(&page), fresh).unwrap();
        hear_at(&mut reloaded, page.run_screen().shown(&page.cx).unwrap(), counts.clone());
        assert_eq!([revealed(&page), revealed(&reloaded)], [expected; 2]);
        assert_eq!(
            page.run_screen().goal_work(&page.cx).unwrap().solution == json::write(&winner),
            expected[2]
        );
        page.send(ON);
    }
    assert_eq!(page.route().to_string(), "teach/in-doubt-for-ever/votes");
    for expected in slides.into_iter().rev() {
        page.send(BACK);
        assert_eq!(revealed(&page), expected);
    }
}

#[test]
fn a_class_without_a_winner_sees_the_scripts_run() {
    for goal in [BLOCKED, "double-spend/first-read/goal"] {
        let mut page = presenting(goal);
        hear(&mut page, GoalCounts::default());
        [ON; 3].into_iter().for_each(|press| page.send(press));
        assert_eq!(revealed(&page), [false, true, true], "{goal}");
        assert_eq!(
            page.run_screen().goal_status(&page.cx, Lang::En).unwrap(),
            OF_SCRIPT.say(Lang::En)
        );
    }
}

#[test]
fn without_phones_one_press_leaves_a_goal() {
    let mut page = presenting(BLOCKED);
    page.send(ClassMessage::CountHands);
    page.send(ON);
    assert_eq!(page.route().to_string(), "teach/in-doubt-for-ever/votes");
}

#[test]
fn before_a_vote_the_phones_have_only_the_slides_sentence() {
    let mut page = presenting("how-two-phase-commit-works/in-doubt");
    page.send(ClassMessage::Report(json::write(&ClassReport::default())));
    let slide = page.run().lesson_state().unwrap().key(Lang::En, false).to_owned();
    assert_eq!(page.run_screen().shown(&page.cx).unwrap().text.en, slide);
}

#[test]
fn after_a_goal_the_phones_keep_its_result_and_not_the_vote_before_it() {
    const GOAL: &str = "the-lock-that-expired/damage/goal";
    let mut page = presenting(GOAL);
    hear(&mut page, GoalCounts::default());
    [ON; 4].into_iter().for_each(|press| page.send(press));
    assert_eq!(page.route().to_string(), "teach/the-lock-that-expired/damage/solution");
    let shown = page.run_screen().shown(&page.cx).unwrap();
    assert_eq!(
        (shown.phase, shown.exercise.as_str(), shown.goal_slide),
        (Phase::Reading, GOAL, GoalSlide::WinningRun)
    );
}

#[test]
fn the_results_give_the_rule_of_a_winning_move_as_a_goals_answer() {
    let tally = Tally { question: BLOCKED.into(), ..Tally::default() };
    assert!(tally.row(Lang::En)[2].starts_with("To block both banks"));
}
