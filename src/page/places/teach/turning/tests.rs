use faultline_engine::words::Lang;
use faultline_lessons::plan::{Plan, Slide};
use faultline_tiers::by_tier;

use crate::page::places::teach::TeachMessage;
use crate::page::places::teach::class::{Class, Phase};
use crate::page::places::teach::course::{agenda, built_in};
use crate::page::places::teach::results::ROWS_PER_SLIDE;
use crate::page::places::teach::speaker::prompt;
use crate::page::shell::saved::{restore, save};
use crate::page::state::message::Message;
use crate::page::state::notice::Notice;
use crate::page::state::{Act, DisplayMode, State};

const ON: Act = Act::Clicker { onward: true };
const BACK: Act = Act::Clicker { onward: false };

fn presenting(plan: Plan) -> State {
    let mut page = State::new(Lang::En, true);
    page.update(Message::Teach(TeachMessage::Present(plan)));
    page
}

fn two_hours() -> State {
    presenting(built_in().next().unwrap().1)
}

/// Describes what the projector shows.
fn screen(page: &State) -> String {
    let lesson_state = page.run().lesson_state().unwrap();
    let votes = lesson_state
        .question(Lang::En)
        .filter(|_| page.shows_question())
        .map(|_| lesson_state.votes());
    let fix = page.attempts().map(|attempts| (attempts.phase(), &attempts.chosen));
    let slide = (page.route(), page.slide_position, page.slide(), page.phase(), page.goal_slide());
    let run = (lesson_state.shown_run(), lesson_state.position(), lesson_state.interlude());
    format!("{slide:?} {run:?} {votes:?} {fix:?} {:?}", lesson_state.answer(Lang::En))
}

fn walk_there_and_back(class: Option<Class>) {
    for (_, plan) in built_in().take(by_tier(1, usize::MAX)) {
        let mut page = State { class: class.clone(), ..presenting(plan) };
        let mut seen = Vec::new();
        while page.notice != Some(Notice::LastLesson) {
            if page.phase() == Some(Phase::Open) {
                page.act(Act::Vote { choice: 1, count: 3 });
            }
            let shown = screen(&page);
            assert!(!seen.contains(&shown), "each press shows a new slide: {shown}");
            seen.push(shown);
            if page.exercise().is_some() {
                page.act(ON);
                assert!(page.teach.exercises.watched.is_some(), "an exercise gets its answer");
            }
            page.act(ON);
        }
        assert_eq!(page.slide(), Some(if page.leads() { Slide::Results } else { Slide::Tomorrow }));
        let results = page.teach.results.clone();
        if page.leads() {
            assert_eq!(
                page.result_slide(),
                (results.len() - 1) / ROWS_PER_SLIDE,
                "the last row shows"
            );
        }
        for shown in seen.iter().rev() {
            assert_eq!(screen(&page), *shown);
            page.act(BACK);
        }
        assert!(page.is_at_title());
        assert_eq!(page.teach.results, results);
    }
}

#[test]
fn going_back_undoes_going_forward_in_both_courses() {
    walk_there_and_back(None);
}

#[test]
fn going_back_shows_a_class_its_votes_again() {
    walk_there_and_back(Some(Class::default()));
}

#[test]
fn a_lesson_outside_a_course_can_be_returned_to() {
    let mut page = State::new(Lang::En, true);
    page.act(Act::Present);
    while !page.is_at_end() {
        page.act(ON);
    }
    let end = screen(&page);
    page.act(ON);
    page.act(BACK);
    assert_eq!(screen(&page), end);
}

#[test]
fn stepping_through_the_run_skips_no_question() {
    let mut page = presenting(Plan::default().toggle("did-the-charge-go-through"));
    for act in [Act::CountHands, ON, ON, ON, ON, Act::Step, ON] {
        page.act(act);
    }
    assert_eq!(page.phase(), Some(Phase::Open));
}

#[test]
fn each_row_of_the_agenda_leads_to_its_slide() {
    let mut page = two_hours();
    let mut rows = agenda(page.course(), Lang::En);
    let welcome = rows.remove(0);
    for row in rows.into_iter().rev() {
        page.update(Message::Teach(TeachMessage::Jump(row.item)));
        assert_eq!((page.agenda_item(), &prompt(&page)[3]), (Some(row.item), &row.title));
        assert_eq!(
            page.is_at_opening(),
            row.item.1 == super::SlidePosition::Lesson,
            "{} has a title slide",
            row.title
        );
    }
    page.update(Message::Teach(TeachMessage::Jump(welcome.item)));
    assert!(page.is_at_title());
}

#[test]
fn the_speaker_hears_of_a_break_before_it_and_of_the_next_lesson_during_it() {
    let lessons = vec!["shipped-twice", "the-herd", "slow-is-not-dead", "double-spend"];
    let mut page = presenting(Plan { lessons, minutes: 15, ..Plan::default() });
    page.update(Message::Teach(TeachMessage::Jump((2, super::SlidePosition::After(0)))));
    assert!(prompt(&page).join("\n").contains("The next lesson:\nDouble spend"));
    page.act(BACK);
    assert!(prompt(&page).join("\n").ends_with("Next\nBreak"));
}

#[test]
fn an_opening_tells_the_phones_nothing_of_the_damage() {
    let mut page = two_hours();
    page.act(Act::CountHands);
    for title in ["How payment systems lose money", "Double spend"] {
        let shown = page.shown().unwrap();
        assert_eq!([shown.title.en, shown.text.en, shown.link], [title, "", ""]);
        page.act(ON);
    }
}

#[test]
fn escape_leaves_and_the_title_comes_back_with_its_times_after_a_reload() {
    let own = Plan { lessons: vec!["double-spend"], minutes: 40, ..Plan::default() };
    for plan in [built_in().next().unwrap().1, own.clone()] {
        let mut page = presenting(plan.clone());
        page.update(Message::Teach(TeachMessage::Plan(own.clone())));
        page.act(Act::Escape);
        assert_eq!((page.guise, page.screen.is_home), (DisplayMode::Whole, true));
        let mut page = restore(&save(&page), State::new(Lang::En, true)).unwrap();
        page.update(Message::Teach(TeachMessage::Resume));
        assert_eq!((page.is_at_title(), page.course()), (true, &plan));
    }
}
