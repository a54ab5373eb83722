//! Solutions as students send them: true, false, oversized and malformed.

use faultline_engine::explain::weak_spots::{Spot, SpotTarget};
use faultline_engine::words::Lang;
use faultline_kernel::Span;
use faultline_lessons::LessonState;
use faultline_lessons::chapters::CHAPTERS;
use faultline_lessons::exercise::Exercise;
use faultline_player::base::message::PageMessage;
use faultline_tiers::sweep;
use serde_json::json;

use super::goal::{ClassTries, judge_try};
use super::{Judge, MOST_BYTES};
use crate::class::exercise::{SolutionCounts, Work};
use crate::class::goal::{GoalMove, GoalSlide};
use crate::class::screen::{ClassReport, Shown};
use crate::cli::page::tests::{Served, status};
use crate::page::sections::lesson::classroom::Class;
use crate::page::shell::state::State;

const BREAK: &str = "review-locks/break";

/// Follows a review's hints, and returns what the page hands in.
fn hinted(review: &str) -> String {
    let task = LessonState::new(faultline_lessons::find(review).unwrap().clone())
        .unwrap()
        .review
        .unwrap()
        .break_it;
    let (mut run, gesture) = (task.moment.clone(), task.gesture.as_ref().unwrap());
    for instruction in &gesture.instructions {
        run.give(Span::ZERO, instruction, gesture.lasts).unwrap();
    }
    run.play_out_within(500);
    task.solution(&run).expect(review)
}

struct Classroom(Served, String);

impl Classroom {
    fn with(exercise: &str) -> Classroom {
        let (served, secret) = Served::with_a_class();
        let class = Classroom(served, secret);
        class.show(exercise, 0);
        class
    }

    fn show(&self, exercise: &str, round: u32) {
        let shown = json!(Shown { exercise: exercise.into(), round, ..Shown::default() });
        assert_eq!(status(&self.0.tell("PUT /class/now", &self.1, &shown)), "204");
    }

    fn hand_in(&self, student: usize, exercise: &str, solution: &str) -> String {
        let sent = json!({ "device": format!("student{student}"), "drill": exercise, "solution": solution });
        status(&self.0.tell("POST /class/solution", "", &sent)).into()
    }

    fn standing(&self) -> SolutionCounts {
        let answer = self.0.get("/class/now", &format!("Authorization: Bearer {}\r\n", self.1));
        let (_, body) = answer.split_once("\r\n\r\n").unwrap();
        serde_json::from_str::<ClassReport>(body).unwrap().standing.unwrap()
    }
}

#[test]
fn the_hinted_run_of_every_review_counts() {
    for chapter in CHAPTERS.iter() {
        let exercise = Exercise::with_id(&format!("{}/break", chapter.review())).unwrap();
        let sent = hinted(exercise.review);
        assert_eq!(Judge::default().judge(exercise, &sent).expect(&sent).run, sent);
    }
}

#[test]
fn a_false_oversized_or_malformed_solution_is_refused_and_changes_no_count() {
    let (class, good) = (Classroom::with(BREAK), hinted("review-locks"));
    assert_eq!([class.hand_in(0, BREAK, &good), class.hand_in(1, BREAK, "")], ["204"; 2]);
    let before = class.standing();
    let (healthy, _) = good.split_once("drop").unwrap();
    for (bad, refusal) in [
        (healthy.to_owned(), "422"),
        (good.replace("drop", "duplicate"), "422"),
        (good.replace("lock/pessimistic", "lock/none"), "422"),
        (good.replace("worker-a", "<b>nobody</b>"), "422"),
        (hinted("review-queues"), "422"),
        (format!("title Look at me\n{good}"), "422"),
        (format!("{good}say Look at me\n"), "422"),
        (format!("{good}set workers 3\n"), "422"),
        (format!("{good}program\nwhile True: pass\n"), "422"),
        (format!("{healthy}crash bank\nplay 99999 steps\n"), "422"),
        (format!("{healthy}elapse 99999999999999999999s\n"), "422"),
        ("\0\u{202e}锁".into(), "422"),
        ("x".repeat(MOST_BYTES + 1), "413"),
    ] {
        assert_eq!(class.hand_in(1, BREAK, &bad), refusal, "{bad}");
    }
    assert_eq!(class.hand_in(1, "double-spend/break", &good), "400");
    assert_eq!(class.hand_in(1, "review-queues/break", &hinted("review-queues")), "409");
    assert_eq!(status(&class.0.tell("POST /class/solution", "", &json!([7]))), "422");
    assert_eq!(class.standing(), before);

    assert_eq!(class.hand_in(1, BREAK, &good), "204");
    let row = class.standing().tally.row(Lang::En);
    assert_eq!(row[1..], ["Exercise: break it", "lose “charge #1” worker-a → bank", "2", "100"]);
}

#[test]
#[ignore = "thorough"]
fn a_fix_counts_once_if_the_search_cannot_break_it_and_only_in_its_own_class() {
    let fix = "review-balance/fix";
    let class = Classroom::with(fix);
    assert_eq!(["mysql", "SELECT 1"].map(|bad| class.hand_in(0, fix, bad)), ["422"; 2]);
    assert_eq!(class.standing().tally.row(Lang::En)[2..], ["", "1", "0"]);
    class.show("", 0);
    for (student, late) in
        [(1, "unique"), (1, "serializable"), (2, "serializable"), (3, "serializable")]
    {
        assert_eq!(class.hand_in(student, fix, late), "204");
    }
    let tally = class.standing().tally;
    assert_eq!(tally.votes, [2, 1, 1]);
    assert_eq!(tally.row(Lang::En)[2..], ["Run it at serializable", "4", "75"]);
    class.show(fix, 1);
    assert_eq!(class.standing().tally.votes, [0]);
}

#[test]
#[ignore = "thorough"]
fn two_hundred_hand_in_at_once_among_false_solutions_and_none_is_lost() {
    let (class, good) = (&Classroom::with(BREAK), hinted("review-locks"));
    let bad = good.replace("drop", "duplicate");
    std::thread::scope(|scope| {
        for student in 0..220 {
            let (sent, answer) = if student % 11 == 0 { (&bad, "422") } else { (&good, "204") };
            scope.spawn(move || assert_eq!(class.hand_in(student, BREAK, sent), answer));
        }
    });
    assert_eq!(class.standing().tally.votes, [200, 20]);
}

#[test]
fn first_picks_and_hints_are_counted_beside_the_solutions() {
    let fix = "review-balance/fix";
    let class = Classroom::with(fix);
    let tell = |student: usize, id: &str, first_pick: &str, hints: usize| {
        let sent = json!({ "device": format!("student{student}"), "drill": id, "first_pick": first_pick, "hints": hints });
        assert_eq!(status(&class.0.tell("POST /class/solution", "", &sent)), "204");
    };
    for (student, pick) in [(0, "mysql"), (0, "unique"), (1, "unique"), (2, "<b>")] {
        tell(student, fix, pick, 0);
    }
    assert_eq!(class.standing().effort.row(Lang::En)[3..], ["2", "50"]);
    class.show(BREAK, 0);
    for (student, hints) in [(0, 2), (0, 0), (1, 0), (2, 99)] {
        tell(student, BREAK, "", hints);
    }
    assert_eq!(class.standing().effort.votes, [1, 0, 1, 0, 1]);
}

/// Presents a lesson's goal up to its winning run, and returns what a student's page would hand in for that run.
fn winning_work(lesson: &str) -> Work {
    let mut page = State::new(Lang::En, true);
    let part = faultline_lessons::find(lesson).unwrap().part_name(1);
    page.send(PageMessage::Follow(format!("teach/{lesson}/{part}/goal")));
    page.cx.classroom.class = Some(Class::default());
    let (screen, cx) = page.run_screen_mut();
    screen.show_goal_slide(cx, GoalSlide::WinningRun, false);
    assert!(page.run().lesson_state().unwrap().has_won(), "{lesson}");
    page.run_screen().goal_work(&page.cx).unwrap()
}

#[test]
fn a_win_on_the_page_is_a_win_on_the_server_at_every_goal() {
    let lessons = faultline_lessons::with_recipes();
    for lesson in sweep(lessons.filter(|lesson| lesson.source.contains("\ntry[goal]"))) {
        let Work { exercise, solution, .. } = winning_work(lesson.id);
        assert!(
            judge_try(&exercise, &solution).is_some_and(|tried| tried.is_won),
            "{exercise}: {solution}"
        );
    }
}

#[test]
fn a_try_counts_once_while_its_goal_is_open_and_an_impossible_one_never() {
    let Work { exercise: goal, solution: win, .. } = winning_work("in-doubt-for-ever");
    let Some(GoalMove::Fault(spot)) = faultline_lab::json::read(&win) else { panic!("{win}") };
    let at =
        |after, node| json!(GoalMove::Fault(Spot::new(after, node, SpotTarget::Lane))).to_string();
    let (class, miss) = (Classroom::with(&goal), at(8, spot.node));
    for (student, sent, answer) in [
        (0, &miss, "200"),
        (0, &miss, "200"),
        (0, &win, "204"),
        (1, &win, "204"),
        (2, &miss, "200"),
    ] {
        assert_eq!(class.hand_in(student, &goal, sent), answer);
    }
    for bad in [&at(usize::MAX, spot.node), &at(2, 200), r#"{"order":[1]}"#, "Look at me"] {
        assert_eq!(class.hand_in(3, &goal, bad), "422", "{bad}");
    }
    class.show("", 0);
    assert_eq!(class.hand_in(2, &goal, &win), "409");
    let SolutionCounts { tally, goal: counts, .. } = class.standing();
    assert_eq!((tally.votes, counts.unwrap().tries), (vec![1, 1, 1], 4));
}

#[test]
fn an_order_that_is_unfinished_or_impossible_is_no_try() {
    let Work { exercise, solution, .. } = winning_work("double-spend");
    let Some(GoalMove::Order(won)) = faultline_lab::json::read(&solution) else {
        panic!("{solution}")
    };
    let mut tries = ClassTries::default();
    tries.add("phone", judge_try(&exercise, &solution).unwrap());
    assert!(
        tries.counts().orders[0].en.starts_with("✓ 1 × app-a SELECT → app-b SELECT → app-a UPDATE")
    );
    for bad in [Vec::new(), vec![200], won[..1].into(), won.repeat(2)] {
        assert_eq!(judge_try(&exercise, &json!(GoalMove::Order(bad)).to_string()), None);
    }
}
