use faultline_engine::words::Lang;
use faultline_lessons::plan::{FORTY_FIVE_MINUTES, ONE_DAY, Plan, Slide, TWO_HOURS};
use faultline_player::base::choices::DisplayMode;
use faultline_player::base::message::PageMessage;
use faultline_player::base::notice::Notice;
use faultline_player::base::section::Editor;
use faultline_player::player::PlayerMessage;
use faultline_tiers::by_tier;

use crate::class::results::ROWS_PER_SLIDE;
use crate::class::screen::Phase;
use crate::page::sections::lesson::LessonMessage;
use crate::page::sections::lesson::classroom::{Class, ClassMessage};
use crate::page::sections::lesson::speaker::prompt;
use crate::page::sections::teach::TeachMessage;
use crate::page::shell::saved::{restore, save};
use crate::page::shell::state::State;

const ON: LessonMessage = LessonMessage::Clicker { onward: true };
const BACK: LessonMessage = LessonMessage::Clicker { onward: false };

fn presenting(plan: Plan) -> State {
    let mut page = State::new(Lang::En, true);
    page.send(TeachMessage::Present(plan));
    page
}

fn two_hours() -> State {
    presenting(TWO_HOURS.plan())
}

/// Describes what the projector shows.
fn screen(page: &State) -> String {
    let lesson_state = page.run().lesson_state().unwrap();
    let votes = lesson_state
        .question(Lang::En)
        .filter(|_| page.run_screen().shows_question(&page.cx))
        .map(|_| lesson_state.votes());
    let fix =
        page.run_screen().attempts(&page.cx).map(|attempts| (attempts.phase(), &attempts.chosen));
    let slide = (
        page.route(),
        page.run_screen().slide_position(),
        page.run_screen().slide(&page.cx),
        page.run_screen().phase(&page.cx),
        page.run_screen().goal_slide(&page.cx),
    );
    let run = (lesson_state.shown_run(), lesson_state.position(), lesson_state.interlude());
    format!("{slide:?} {run:?} {votes:?} {fix:?} {:?}", lesson_state.answer(Lang::En))
}

fn walk_there_and_back(class: Option<Class>) {
    for ready in [&TWO_HOURS, &FORTY_FIVE_MINUTES, &ONE_DAY].iter().take(by_tier(1, usize::MAX)) {
        let mut page = presenting(ready.plan());
        page.cx.classroom.class = class.clone();
        let mut seen = Vec::new();
        while page.cx.notice() != Some(Notice::LastSlide) {
            if page.run_screen().phase(&page.cx) == Some(Phase::Open) {
                page.send(ClassMessage::Vote { choice: 1, count: 3 });
            }
            let shown = screen(&page);
            assert!(!seen.contains(&shown), "each press shows a new slide: {shown}");
            seen.push(shown);
            if page.run_screen().exercise(&page.cx).is_some() {
                page.send(ON);
                assert!(
                    page.run_screen().projected_story().is_some(),
                    "an exercise gets its answer"
                );
            }
            page.send(ON);
        }
        assert_eq!(
            page.run_screen().slide(&page.cx),
            Some(if page.cx.leads() { Slide::Results } else { Slide::Tomorrow })
        );
        let results = page.cx.progress.results.clone();
        if page.cx.leads() {
            assert_eq!(
                page.run_screen().result_slide(&page.cx),
                (results.len() - 1) / ROWS_PER_SLIDE,
                "the last row shows"
            );
        }
        for shown in seen.iter().rev() {
            assert_eq!(screen(&page), *shown);
            page.send(BACK);
        }
        assert!(page.run_screen().is_at_title(&page.cx));
        assert_eq!(page.cx.progress.results, results);
    }
}

#[test]
fn going_back_undoes_going_forward_in_the_ready_courses() {
    walk_there_and_back(None);
}

#[test]
fn going_back_shows_a_class_its_votes_again() {
    walk_there_and_back(Some(Class::default()));
}

#[test]
fn a_lesson_outside_a_course_can_be_returned_to() {
    let mut page = State::new(Lang::En, true);
    page.send(PageMessage::Present);
    while !page.run().is_at_end() {
        page.send(ON);
    }
    let end = screen(&page);
    page.send(ON);
    page.send(BACK);
    assert_eq!(screen(&page), end);
}

#[test]
fn stepping_through_the_run_skips_no_question() {
    let mut page = presenting(Plan::default().toggle("did-the-charge-go-through"));
    page.send(ClassMessage::CountHands);
    [ON; 4].into_iter().for_each(|press| page.send(press));
    page.send(PlayerMessage::Step);
    page.send(ON);
    assert_eq!(page.run_screen().phase(&page.cx), Some(Phase::Open));
}

#[test]
fn the_speaker_hears_of_a_break_before_it_and_of_the_next_lesson_during_it() {
    let lessons = vec!["shipped-twice", "the-herd", "slow-is-not-dead", "double-spend"];
    let mut page = presenting(Plan { lessons, minutes: 15, ..Plan::default() });
    page.send(ClassMessage::Jump((2, super::SlidePosition::After(0))));
    assert!(
        prompt(page.run_screen(), &page.cx).join("\n").contains("The next lesson:\nDouble spend")
    );
    page.send(BACK);
    assert!(prompt(page.run_screen(), &page.cx).join("\n").ends_with("Next\nBreak"));
}

#[test]
fn an_opening_tells_the_phones_nothing_of_the_damage() {
    let mut page = two_hours();
    page.send(ClassMessage::CountHands);
    for title in ["How payment systems lose money", "Double spend"] {
        let shown = page.run_screen().shown(&page.cx).unwrap();
        assert_eq!([shown.title.en, shown.text.en, shown.link], [title, "", ""]);
        page.send(ON);
    }
}

#[test]
fn phones_do_not_follow_a_lesson_that_the_trainer_only_rehearses() {
    let mut page = two_hours();
    page.cx.classroom.class = Some(Class::default());
    let title = page.run_screen().shown(&page.cx).unwrap();
    page.send(PageMessage::Escape);
    page.send(PageMessage::Follow("teach/the-herd".into()));
    page.send(ON);
    assert_eq!(page.run_screen().shown(&page.cx), None);
    page.send(TeachMessage::Resume);
    assert_eq!(page.run_screen().shown(&page.cx).unwrap().course, title.course);
}

#[test]
fn the_key_for_an_editor_does_not_leave_the_slides() {
    let mut page = two_hours();
    [ON; 2].into_iter().for_each(|press| page.send(press));
    let slide = screen(&page);
    for editor in Editor::ALL {
        page.send(PageMessage::Edit(editor));
        assert!(page.shows_player() && page.run_screen().shows_slides(&page.cx));
        assert_eq!(screen(&page), slide);
    }
}

#[test]
fn escape_leaves_and_the_title_comes_back_with_its_times_after_a_reload() {
    let own = Plan { lessons: vec!["double-spend"], minutes: 40, ..Plan::default() };
    for plan in [TWO_HOURS.plan(), own.clone()] {
        let mut page = presenting(plan.clone());
        page.send(TeachMessage::Plan(own.clone()));
        page.send(PageMessage::Escape);
        assert_eq!((page.cx.window.mode, page.shows_player()), (DisplayMode::Whole, false));
        let mut page = restore(&save(&page), State::new(Lang::En, true)).unwrap();
        page.send(TeachMessage::Resume);
        assert_eq!((page.run_screen().is_at_title(&page.cx), page.cx.course()), (true, &plan));
    }
}
