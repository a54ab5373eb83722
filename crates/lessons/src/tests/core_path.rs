//! Checks that the core lessons are short, interactive and fair, and end with a rule and a challenge.

use faultline_engine::script::{Show, TryKind};
use faultline_tiers::sweep;

use crate::*;

fn core() -> impl Iterator<Item = &'static Arc<Lesson>> {
    chapters::all().filter(|listed| listed.is_core).map(|listed| find(listed.id).unwrap())
}

/// Counts the cover, the parts, the questions and Fix it.
fn screens(lesson: &Lesson) -> usize {
    let parts = &lesson.script.task.parts;
    let questions = parts.iter().filter(|part| part.question.is_some()).count();
    usize::from(lesson.has_cover())
        + parts.len()
        + questions
        + usize::from(lesson.fix_it().is_some())
}

#[test]
fn the_learner_moves_on_one_screen_in_three_of_at_most_twelve() {
    assert_eq!(core().count(), 31);
    for lesson in core() {
        let (mut lesson_state, mut moves) = (LessonState::new(Arc::clone(lesson)).unwrap(), 0);
        loop {
            let can_move =
                lesson_state.solution().is_some() || lesson_state.lease_slider().is_some();
            moves += usize::from(can_move);
            let has_task = lesson_state.your_turn(Lang::En).is_some();
            assert_eq!(has_task, can_move, "{}: {}", lesson.id, lesson_state.part_name());
            // A separate question screen would come between the learner's press and its effect.
            assert!(
                lesson_state.try_kind() == TryKind::Plain || !lesson_state.asks_apart(),
                "{}",
                lesson.id
            );
            if !lesson_state.next_page() {
                break;
            }
        }
        let screens = screens(lesson);
        println!("{}: {screens} screens, {moves} moves", lesson.id);
        assert!(screens <= 12 && 3 * moves >= screens, "{}", lesson.id);
    }
}

#[test]
fn no_question_comes_after_fix_it_has_shown_its_answer() {
    for lesson in with_cures().filter(|lesson| lesson.fix_it().is_some()) {
        let parts = &lesson.script.task.parts;
        let damage = parts.iter().rposition(|part| !part.cured).unwrap();
        assert!(parts[damage..].iter().all(|part| part.question.is_none()), "{}", lesson.id);
    }
}

#[test]
#[ignore = "thorough"]
fn a_fix_has_a_short_title_and_needs_no_protocol_of_a_lesson_that_was_not_taken() {
    let protocols = |lesson: &Lesson| {
        let later = lesson.later_runs().into_iter().map(|run| run.setup.entry);
        later
            .chain([lesson.script.setup.entry])
            .map(|entry| (entry.arena.id, entry.id))
            .collect::<Vec<_>>()
    };
    let mut untaught: Vec<_> = LESSONS.iter().flat_map(|lesson| protocols(lesson)).collect();
    for lesson in core() {
        untaught.retain(|protocol| !protocols(lesson).contains(protocol));
        for fix in lesson.fix_it().into_iter().flat_map(|fix_it| fix_it.fixes) {
            let entry = fix.setup(&lesson.script.setup).entry;
            assert!(!untaught.contains(&(entry.arena.id, entry.id)), "{}: {}", lesson.id, fix.name);
            assert!(fix.title.own.len() <= 40, "{}", fix.title.own);
        }
    }
}

#[test]
fn each_ends_with_the_code_of_its_rule() {
    for lesson in core() {
        let mut lesson_state = LessonState::new(Arc::clone(lesson)).unwrap();
        lesson_state.turn_to(lesson_state.count());
        assert!(
            matches!(lesson_state.show(), Show::Code(line) if !line.is_empty()),
            "{}",
            lesson.id
        );
    }
}

#[test]
fn each_and_every_introduction_has_a_closing_challenge_that_can_be_won() {
    for lesson in sweep(core().chain(LESSONS.iter().filter(|lesson| lesson.is_introduction()))) {
        let Closing { text, law, solution } = lesson.closing().expect(lesson.id);
        let played = solution.play();
        assert!(
            played.error.is_none()
                && played.timeline.broken().iter().any(|(broken, _)| *broken == law),
            "{}",
            lesson.id
        );
        assert_ne!(text.say(Lang::Zh), text.own, "{}", lesson.id);
        assert_eq!(faultline_engine::words::unspaced(text.say(Lang::Zh)), None);
    }
}

#[test]
fn every_part_that_is_gone_leads_to_one_that_is_there() {
    for line in include_str!("../moved.txt").lines() {
        let (id, name) = line.split(' ').next().unwrap().split_once('/').unwrap();
        assert!(find(id).unwrap().part_named(name).is_some(), "{line}");
        if let Some((id, part)) = released::moved(id, name).unwrap().elsewhere {
            assert!(find(id).unwrap().part_named(part).is_some(), "{line}");
        }
    }
}
