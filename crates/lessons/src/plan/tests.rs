use faultline_engine::Instruction;

use super::*;
use crate::exercise::ExerciseKind;
use crate::{chapters, own, text};

#[test]
fn a_course_comes_back_from_its_link() {
    for plan in BUILT_IN.map(ReadyCourse::plan) {
        let linked = Plan::linked(&plan.link()).expect("a course");
        assert_eq!(Plan { minutes: plan.minutes, ..linked }, plan, "every lesson exists");
    }
    assert_eq!(Plan::linked("course-gone.the-herd").expect("one is left").lessons, ["the-herd"]);
    assert_eq!((Plan::linked("course-gone"), Plan::linked("lesson-the-herd-1")), (None, None));
}

/// Lists the minutes at which the rows with this title begin.
fn times(plan: &Plan, title: &str) -> Vec<usize> {
    let rows = plan.timetable(Lang::En).into_iter();
    rows.filter(|row| row.title == title).map(|row| row.begins).collect()
}

#[test]
fn the_ready_courses_take_core_lessons_in_the_order_of_the_map() {
    for ReadyCourse { lessons, .. } in BUILT_IN {
        let core = chapters::all().filter(|listed| listed.is_core).map(|listed| listed.id);
        assert_eq!(core.filter(|id| lessons.contains(id)).collect::<Vec<_>>(), *lessons);
    }
}

#[test]
fn the_shortest_course_fits_45_minutes_with_every_slide_vote_goal_and_fix() {
    let plan = FORTY_FIVE_MINUTES.plan();
    assert_eq!(plan.lessons, ["double-spend", "the-lock-that-expired"]);
    assert!((40..=45).contains(&plan.total_minutes()), "{:?}", plan.timetable(Lang::En));
    assert_eq!(plan.minutes, AS_NEEDED, "the lessons' times are estimated, not set");
    let discussed = plan.toggle_extra(Extra::Discussions).total_minutes();
    assert_eq!(discussed, plan.total_minutes() + plan.minutes_of_discussions());
}

#[test]
fn each_added_row_can_be_left_out_alone_and_put_back() {
    let whole = ONE_DAY.plan();
    let rows = whole.timetable(Lang::En);
    let added = || rows.iter().filter_map(|row| Some((row.extra?, row.minutes)));
    assert_eq!(added().count(), rows.len() - whole.lessons.len() - 1);
    for (extra, minutes) in added() {
        let shorter = whole.toggle_extra(extra);
        assert_eq!(shorter.total_minutes(), whole.total_minutes() - minutes, "{extra:?}");
        assert_eq!(shorter.timetable(Lang::En).len(), rows.len() - 1, "{extra:?}");
        assert_eq!(Plan::linked(&shorter.link()).unwrap().left_out, [extra]);
        assert_eq!(shorter.toggle_extra(extra), whole);
    }
    let bare = added().fold(whole.clone(), |plan, (extra, _)| plan.toggle_extra(extra));
    assert_eq!(bare.total_minutes(), whole.minutes_of_lessons());
    assert!(bare.taught().all(|lesson| bare.slides_after(lesson).is_empty()));
}

#[test]
fn a_link_skips_what_it_repeats_or_does_not_know() {
    let link = "course-without-closing.the-herd.without-tea.without-break-x.without-closing";
    assert_eq!(Plan::linked(link).unwrap().link(), "course-the-herd.without-closing");
    assert_eq!(Plan::linked("course-without-closing"), None);
}

#[test]
fn the_second_course_fits_two_hours_and_a_late_trainer_can_skip_twenty_minutes() {
    let plan = TWO_HOURS.plan();
    assert!(matches!(times(&plan, "End")[..], [110..=120]), "{:?}", plan.timetable(Lang::En));
    let slides = plan.timetable(Lang::En).into_iter().filter_map(|row| row.slide);
    let optional = slides.filter(|slide| slide.is_optional());
    assert!(optional.map(|slide| plan.slide_minutes(slide)).sum::<usize>() >= 20);
    assert!(times(&plan, "Lunch").is_empty() && plan.slide_minutes(Slide::Break) == 10);
}

#[test]
fn each_lesson_of_a_ready_course_has_notes_and_no_exercise_repeats_its_fault() {
    let first_fault = |lesson: &Lesson| {
        let rules = lesson.script.rules.iter();
        rules.map(|rule| &rule.instruction).find(|fault| !fault.is_harmless()).map(|fault| {
            match fault {
                Instruction::Do(action) => Some(std::mem::discriminant(action)),
                Instruction::Fire { .. } => None,
            }
        })
    };
    for plan in BUILT_IN.map(ReadyCourse::plan) {
        for lesson in plan.lessons.iter().filter_map(|id| find(id)) {
            assert!(
                lesson.script.task.parts.iter().any(|part| !part.notes.is_empty()),
                "{}",
                lesson.id
            );
            if let Some(Slide::Exercise(exercise)) = plan.exercise_after(lesson.id)
                && exercise.kind == ExerciseKind::Break
            {
                assert_ne!(
                    first_fault(lesson),
                    first_fault(find(exercise.review).unwrap()),
                    "{}",
                    lesson.id
                );
            }
        }
    }
}

#[test]
fn slides_of_text_take_their_own_time_and_bring_no_break_forward() {
    let slide = own::adopt(&text::script("Who we are", "The payments team.")).unwrap().id;
    let lessons = vec![slide, "the-herd", "double-spend", "shipped-twice", "slow-is-not-dead"];
    assert_eq!(times(&Plan { lessons, minutes: 15, ..Plan::default() }, "Break"), [46]);
}

#[test]
fn the_longer_ready_courses_have_both_kinds_of_exercise() {
    for kind in ExerciseKind::ALL {
        let count = |ready: &ReadyCourse| times(&ready.plan(), kind.title().say(Lang::En)).len();
        assert_eq!(BUILT_IN.map(count), [0, 1, 2]);
    }
}

#[test]
fn a_day_from_nine_has_lunch_around_noon_and_ends_before_five() {
    let plan = ONE_DAY.plan();
    let found = [times(&plan, "Lunch"), times(&plan, "End")].concat();
    assert!(matches!(found[..], [150..=225, 390..=470]), "{:?}", plan.timetable(Lang::En));
    assert!(plan.slides_after(find(plan.lessons[8]).unwrap()).ends_with(&[Slide::Lunch]));
}

#[test]
fn the_link_of_an_earlier_ready_course_keeps_its_lessons_and_times() {
    let link = "course-did-the-charge-go-through.shipped-twice.double-spend.the-lock-that-expired.slow-is-not-dead";
    let plan = Plan::linked(link).unwrap();
    assert_eq!((plan.link().as_str(), times(&plan, "End")), (link, vec![120]));
}

#[test]
fn lessons_come_in_the_order_in_which_they_are_ticked_until_one_is_moved() {
    let plan = Plan::default().toggle("the-herd").toggle("the-lock-that-expired");
    assert_eq!(plan.lessons, ["the-herd", "the-lock-that-expired"]);
    let plan = plan.earlier(1).earlier(0);
    assert_eq!(plan.lessons, ["the-lock-that-expired", "the-herd"]);
    let next = plan.after(find("the-lock-that-expired").unwrap()).unwrap();
    assert_eq!((next.id, plan.toggle("the-herd").lessons.len()), ("the-herd", 1));
}
