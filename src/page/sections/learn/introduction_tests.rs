//! A lesson that shows how something works: its problem, its healthy runs, and its way through the page.

use std::sync::Arc;

use faultline_arenas::ledger::Verdict;
use faultline_engine::link::End;
use faultline_engine::replay::interference::{self, Interference};
use faultline_engine::script::judge;
use faultline_engine::words::Lang;
use faultline_engine::{Script, Timeline};
use faultline_lessons::{LESSONS, Lesson, LessonState, Side};
use faultline_player::base::message::PageMessage;
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_player::player::scripts;
use faultline_tiers::sweep;

use crate::page::sections::lesson::LessonMessage;
use crate::page::shell::saved;
use crate::page::shell::state::State;

const THREE_RUNS: &str = "teaser Three runs.\nrun lock/none\nat 0s submit order 42\nplay 1 step\nsay One.\nask charges\n\
    then run commit/saga\nat 0s submit transfer 7\nplay 2 steps\nsay Two.\n\
    then run lock/redlock\nat 0s submit order 42\nplay 3 steps\nsay Three.\n";

fn introductions() -> impl Iterator<Item = &'static Arc<Lesson>> {
    LESSONS.iter().filter(|lesson| lesson.is_introduction())
}

fn has_no_fault(run: &Timeline) -> bool {
    interference::list(run, run.len()).iter().all(Interference::is_routine)
}

/// Returns the part, the protocol and the step that the page shows.
fn place(page: &State) -> (usize, &'static str, usize) {
    let lesson_state = page.run().lesson_state().expect("a lesson");
    (lesson_state.number(), lesson_state.timeline().setup().entry.id, lesson_state.position())
}

#[test]
fn the_protocol_first_runs_without_a_fault_and_always_keeps_every_law() {
    assert_eq!(introductions().count(), 13);
    for lesson in introductions() {
        let lesson_state = LessonState::new(Arc::clone(lesson)).unwrap();
        let has_problem = !lesson_state.rehearsed(Side::Mistake).broken().is_empty();
        assert!(!has_problem || has_no_fault(lesson_state.rehearsed(Side::Cure)), "{}", lesson.id);
        for mut run in lesson_state.timelines()[1..].iter().cloned() {
            run.seek(run.len());
            // An election alone has no deposit to settle.
            let is_fine = |verdict| {
                verdict == Verdict::Holds
                    || verdict == Verdict::Undecided
                        && run.rules().iter().all(|rule| !rule.instruction.is_harmless())
            };
            assert!(judge(&run).iter().all(|law| is_fine(law.verdict)), "{}", lesson.id);
        }
        assert!(lesson_state.count() <= 14, "{}", lesson.id);
    }
}

#[test]
fn each_opens_at_its_first_part_and_ends_with_its_healthy_system_to_break() {
    for lesson in sweep(introductions()) {
        let mut page = State::new(Lang::En, true);
        page.send(PageMessage::Follow(format!("learn/{}", lesson.id)));
        assert_eq!(place(&page).0, 1, "{}", lesson.id);
        while !page.run().is_at_end() {
            page.send(LessonMessage::Turn { onward: true });
        }
        assert_eq!(page.cx.progress.finished_lessons, [lesson.id]);
        assert_eq!(page.run().lesson_state().unwrap().outcomes(Lang::En), None);
        page.send(FreePlayMessage::BeginAgain);
        assert_eq!(*page.run().look().setup(), lesson.subject(), "{}", lesson.id);
        assert!(has_no_fault(&page.run().look()), "{}", lesson.id);
        page.send(page.run_screen().back_to_lesson(&page.cx).expect("a way back"));
        assert!(page.run().is_at_end(), "{}", lesson.id);
    }
}

#[test]
fn a_link_a_reload_and_previous_find_each_of_three_runs() {
    let end = End::of(&Script::parse(THREE_RUNS).unwrap().play().timeline);
    let mut page = State::new(Lang::En, true);
    page.send(PageMessage::Follow(scripts::link(THREE_RUNS, None, &end).unwrap()));
    let [one, two, three] = [(1, "none", 1), (2, "saga", 2), (3, "redlock", 3)];
    for (expected, onward) in [(one, true), (two, true), (three, false), (two, false), (one, false)]
    {
        page = saved::restore(&saved::save(&page), State::new(Lang::En, true)).unwrap();
        assert_eq!(place(&page), expected);
        page.send(LessonMessage::Turn { onward });
    }
}

#[test]
fn a_question_before_a_new_run_is_about_the_end_of_its_own() {
    let lesson_state = LessonState::new(Arc::new(Lesson::new("", THREE_RUNS).unwrap())).unwrap();
    assert_eq!(lesson_state.answers(Lang::En)[0].2, "once");
}

#[test]
fn the_editor_judges_what_a_later_run_expects() {
    let (_, unmet) =
        scripts::open(Lang::En, &format!("{THREE_RUNS}expect balance alice 1.00")).ok().unwrap();
    assert_eq!(unmet[0].line, 15);
}

#[test]
fn the_editor_names_the_line_and_the_machine_at_which_a_later_run_halts() {
    let troubles = scripts::open(Lang::En, &format!("{THREE_RUNS}resume bank")).err().unwrap();
    assert_eq!(troubles[0].line, 15);
    assert!(troubles[0].what.contains("bank is"), "{}", troubles[0].what);
}
