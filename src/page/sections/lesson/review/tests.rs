use faultline_engine::catalog::Setup;
use faultline_engine::explore::{
    Bounds, Fault, Outcome, Question, at_the_start, explore, for_good,
};
use faultline_engine::script::fix_it::Expected;
use faultline_engine::words::{Lang, unspaced};
use faultline_engine::{Instruction, Script};
use faultline_kernel::{Action, NodeId, Span};
use faultline_lab::Runner;
use faultline_lab::message::Topic;
use faultline_lessons::break_it::BreakIt;
use faultline_lessons::chapters::CHAPTERS;
use faultline_lessons::listings::{LineId, Listings};
use faultline_lessons::{Lesson, Review};
use faultline_player::base::message::{AnyMessage, PageMessage};
use faultline_player::base::route::Route;
use faultline_player::player::PlayerMessage;
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_tiers::{by_tier, sweep};

use super::ReviewMessage::{GoToMoment, Hint, Restart};
use crate::page::sections::lesson::LessonMessage;
use crate::page::sections::lesson::fix::FixMessage;
use crate::page::shell::saved::{restore, save};
use crate::page::shell::state::State;

const NEXT: LessonMessage = LessonMessage::Turn { onward: true };

fn reviews() -> impl Iterator<Item = &'static Lesson> {
    CHAPTERS.iter().map(|chapter| &**faultline_lessons::find(chapter.review()).unwrap())
}

struct Reviewer(State);

impl Reviewer {
    fn at(address: &str) -> Reviewer {
        let mut learner = Reviewer(State::new(Lang::En, true));
        learner.sends(PageMessage::Follow(format!("learn/{address}")));
        learner
    }

    fn sends(&mut self, message: impl Into<AnyMessage>) {
        self.0.send(message);
    }

    fn sees<T>(&self, look: impl Fn(&Review) -> T) -> T {
        look(self.0.run().lesson_state().unwrap().review.as_ref().unwrap())
    }

    fn follows_the_hints(&mut self) {
        self.sends(GoToMoment);
        let gesture = self.sees(|review| review.break_it.gesture.clone()).unwrap();
        match gesture.instructions[..] {
            [Instruction::Fire { node, .. }] => self.sends(FreePlayMessage::Turn(node)),
            _ => self.sends(PlayerMessage::Give(gesture.instructions, gesture.lasts)),
        }
        self.sends(PlayerMessage::ToEnd);
    }

    fn chooses_a_fix(&mut self, review: &Lesson, holds: bool) {
        let fixes = review.fix_it().unwrap().fixes;
        let nth = fixes.iter().position(|fix| (fix.expected == Some(Expected::Holds)) == holds);
        self.sends(FixMessage::Choose(nth.unwrap()));
        let mut worker = Runner::default();
        let mut report = worker.ask(&self.0.cx.jobs.request(Topic::Fix).unwrap());
        while worker.is_busy() {
            report = worker.work(|| 0.0);
        }
        self.sends(PageMessage::Worker(Some(report.unwrap())));
    }
}

#[test]
fn every_review_is_won_by_its_line_its_hints_and_a_fix_that_holds() {
    for review in reviews().take(by_tier(1, usize::MAX)) {
        let mut learner = Reviewer::at(review.id);
        learner.sends(PlayerMessage::MarkLine(
            learner.sees(|shown| shown.listings.to_blame(review.id)).unwrap(),
        ));
        learner.sends(NEXT);
        learner.follows_the_hints();
        learner.sends(NEXT);
        learner.sends(NEXT);
        learner.chooses_a_fix(review, false);
        assert_eq!(
            learner.0.run_screen().review_wins(&learner.0.cx),
            Some([true, true, false]),
            "{}",
            review.id
        );
        learner.chooses_a_fix(review, true);
        assert_eq!(learner.0.cx.progress.finished_lessons, [review.id]);
        learner.sends(LessonMessage::Clicker { onward: true });
        assert!(
            matches!(learner.0.route(), Route::Table(chapter) if chapter.review() == review.id)
        );
    }
}

#[test]
fn no_review_is_won_by_doing_nothing() {
    for review in reviews() {
        let mut learner = Reviewer::at(review.id);
        learner.sends(NEXT);
        learner.sends(PlayerMessage::ToEnd);
        assert!(learner.0.run().look().is_quiet(), "{}", review.id);
        assert_eq!(learner.0.run().look().broken(), [], "{}", review.id);
        learner.sends(NEXT);
        assert!(learner.0.run().lesson_state().unwrap().shows_its_damage(), "{}", review.id);
        learner.sends(NEXT);
        learner.sends(PageMessage::Follow(format!("learn/{}/break", review.id)));
        learner.sends(PlayerMessage::ToEnd);
        assert_eq!(
            (
                learner.0.run_screen().review_wins(&learner.0.cx),
                learner.0.cx.progress.finished_lessons.len()
            ),
            (Some([false; 3]), 0)
        );
    }
}

#[test]
fn every_lesson_with_a_goal_opens_healthy_unless_its_requests_do_the_damage() {
    let need_no_fault = [
        "double-spend",
        "the-lock-that-was-released-before-the-commit",
        "the-sum-that-was-checked-twice",
        "bob-has-spent-it",
        "the-refund-that-bounced",
        "one-click-too-many",
        "the-job-that-ran-twice",
        "the-batch-that-took-too-long",
    ];
    for lesson in sweep(faultline_lessons::LESSONS.iter()) {
        let Some(fix_it) = lesson.fix_it() else { continue };
        let scripted = lesson.script.play().timeline;
        let task = BreakIt::new(&scripted, fix_it.goal.law);
        let mut left_alone = task.opening();
        left_alone.play_out();
        assert!(task.is_won_by(&scripted), "{}", lesson.id);
        assert_eq!(
            task.is_won_by(&left_alone),
            need_no_fault.contains(&lesson.id),
            "{}",
            lesson.id
        );
    }
}

#[test]
fn a_miss_can_be_tried_again_and_another_way_wins_too() {
    let pause = |seconds| {
        PlayerMessage::Give(vec![Instruction::Do(Action::Pause(NodeId(1)))], Some(Span::s(seconds)))
    };
    let mut learner = Reviewer::at("review-locks/break");
    learner.sends(pause(1));
    learner.sends(PlayerMessage::ToEnd);
    assert!(!learner.sees(|review| review.has_broken));
    learner.sends(GoToMoment);
    learner.sends(PlayerMessage::Back);
    learner.sends(pause(90));
    learner.sends(PlayerMessage::ToEnd);
    learner.sends(Restart);
    assert!(learner.sees(|review| review.has_broken));
    assert_eq!(learner.0.run().look().len(), 1);
}

#[test]
fn progress_survives_a_reload_and_another_lesson() {
    let (mut learner, line) = (Reviewer::at("review-queues"), LineId { role: 0, line: 1 });
    learner.sends(PlayerMessage::MarkLine(line));
    learner.sends(NEXT);
    learner.sends(Hint);
    learner.follows_the_hints();
    let mut later = Reviewer(restore(&save(&learner.0), State::new(Lang::En, true)).unwrap());
    assert_eq!(later.0.run().look().fingerprint(), learner.0.run().look().fingerprint());
    later.sends(LessonMessage::Open("double-spend"));
    later.0.send(PageMessage::Go(later.0.cx.progress.way_into("review-queues")));
    let progress = later.sees(|review| (review.marks.clone(), review.hints, review.has_broken));
    assert_eq!(progress, (vec![line], 1, true));
}

/// Searches a review's setup with one fault, and returns a script of the smallest breaking run. The
/// fault is rewritten in the form that the stage offers.
fn script_found(review: &Lesson) -> String {
    let (setup, goal) = (&review.script.setup, review.fix_it().unwrap().goal.law);
    let mut bounds = Bounds { within: Bounds::outlasting(setup), ..Bounds::timed(1) };
    // The chapter's lessons already show late lock holders, so the exercise is to find a different failure.
    if review.id == "review-locks" {
        bounds = bounds.with(Fault::Pause, 0).with(Fault::Cut, 0).with(Fault::Delay, 0);
    }
    let (from, law) = (at_the_start(setup, bounds.way), for_good(goal).unwrap_or(goal));
    let Outcome::Broken(found) = explore(&from, &Question::new(bounds, &[law])).finish().outcome
    else {
        panic!("the search does not break {}", review.id)
    };
    let script = found.small_script(&from, law, "").unwrap().to_string();
    // Without an event to follow, the script has its fault at a step.
    let Some(rule) = rule_at_event(&script) else { return script };
    // On the stage, a timed pause lasts 40 s, and a permanent stop is a crash.
    let rule = match rule.split_once(" pause ").map(|(cue, pause)| (cue, pause.split_once(' '))) {
        Some((cue, Some((node, _)))) => format!("{cue} pause {node} 40s"),
        _ => rule.replace(" pause ", " crash "),
    };
    review.source.replace(rule_at_event(&review.source).expect(&rule), &rule)
}

fn rule_at_event(script: &str) -> Option<&str> {
    let rules: Vec<&str> = script.lines().filter(|line| line.starts_with("when ")).collect();
    assert!(rules.len() <= 1, "{script}");
    rules.first().copied()
}

#[test]
#[ignore = "thorough"]
fn the_hints_are_those_of_the_run_that_a_fresh_search_finds() {
    for review in reviews() {
        let (found, learner) = (script_found(review), Reviewer::at(review.id));
        let run = Script::parse(&found).unwrap().play().timeline;
        let derived = BreakIt::new(&run, review.fix_it().unwrap().goal.law).hints(Lang::En);
        let shown = learner.sees(|review| review.break_it.hints(Lang::En));
        assert_eq!(shown, derived, "{} needs the fault of: {found}", review.id);
        let hints = learner.sees(|review| review.break_it.hints(Lang::Zh));
        assert_eq!((hints.len(), unspaced(&hints.concat())), (4, None), "{}", review.id);
    }
}

#[test]
fn no_lesson_and_none_of_its_fixes_shows_the_code_of_a_review() {
    let code = |setup: &Setup| -> Vec<String> {
        let lines = Listings::of(setup).roles.into_iter().flat_map(|role| role.lines);
        // Code that differs only in a timeout is not new.
        lines.map(|line| line.code.replace(char::is_numeric, "")).collect()
    };
    let unseen: Vec<_> = reviews().map(|review| code(&review.script.setup)).collect();
    for lesson in sweep(faultline_lessons::LESSONS.iter()) {
        let mut shown = vec![lesson.script.setup.clone()];
        shown.extend(lesson.later_runs().into_iter().map(|run| run.setup));
        let fixes = lesson.fix_it().into_iter().flat_map(|fix_it| fix_it.fixes);
        shown.extend(fixes.map(|fix| fix.setup(&lesson.script.setup)));
        assert!(!shown.iter().any(|setup| unseen.contains(&code(setup))), "{}", lesson.id);
    }
}
