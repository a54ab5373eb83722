//! Fix it and the ending, for a learner who has won the goal.

use faultline_engine::fix::Grade;
use faultline_engine::script::fix_it::Expected;
use faultline_engine::words::Lang;
use faultline_lessons::LESSONS;
use faultline_player::base::message::PageMessage;
use faultline_player::player::scripts;
use faultline_tiers::sweep;

use super::FixMessage::{Back, Choose};
use super::staging::AttackResult::{Harms, Stopped};
use super::tests::{NEXT, at, reloaded};
use crate::page::shell::state::State;

const LOCK: &str = "the-lock-that-expired";
/// A lesson whose goal cuts a machine off permanently, which no fix survives.
const CUT_FOR_GOOD: &str = "found-the-next-morning";

/// Wins a lesson's goal by trying the hinted spots in order, and opens Fix it. Returns `None` if
/// the goal has no fault to place.
fn winner(id: &str) -> Option<State> {
    let mut page = at(&format!("learn/{id}/fix"));
    let (screen, cx) = page.run_screen_mut();
    screen.player.run_mut(cx).teach(|lesson_state| {
        lesson_state.turn_to(1);
        lesson_state.open_named_screen("/goal");
        lesson_state.show_hint(true);
        while lesson_state.goal_record.win.is_none() {
            let spot = lesson_state.paint_hint()?;
            lesson_state.place_fault(spot);
        }
        Some(())
    })??;
    screen.open_fix(cx);
    Some(page)
}

fn pick(page: &mut State, name: &str) {
    let fixes = page.run().lesson_state().unwrap().fix_it().unwrap().fixes.clone();
    page.fix(Choose(fixes.iter().position(|fix| fix.name == name).unwrap()));
}

fn replays_attack(page: &State) -> bool {
    page.run().lesson_state().unwrap().replays_attack
}

#[test]
fn no_right_fix_falls_to_a_winning_attack() {
    let mut fallen = Vec::new();
    for lesson in sweep(
        LESSONS.iter().filter(|lesson| lesson.fix_it().is_some() && lesson.id != CUT_FOR_GOOD),
    ) {
        let Some(mut page) = winner(lesson.id) else { continue };
        for fix in lesson.fix_it().unwrap().fixes {
            pick(&mut page, &fix.name);
            let result = page.run_screen().attempts(&page.cx).unwrap().own_attack;
            if fix.expected == Some(Expected::Holds) && matches!(result, Some(Harms { .. })) {
                fallen.push((lesson.id, fix.name));
            }
        }
    }
    assert_eq!(fallen, []);
}

#[test]
fn a_fix_that_stops_only_the_learners_attack_goes_on_to_fail_on_the_lessons_run() {
    let mut page = winner(LOCK).unwrap();
    let win = page.run().lesson_state().unwrap().goal_record.win.as_ref().unwrap().fingerprint();
    assert_eq!(page.run().look().fingerprint(), win);
    pick(&mut page, "watchdog");
    assert!(replays_attack(&page) && !page.charges_twice());
    page.await_answer();

    let mut page = reloaded(&page);
    assert_eq!(page.grades(), [Some(Grade::Fails)]);
    assert_eq!(page.run_screen().attempts(&page.cx).unwrap().own_attack, Some(Stopped));
    assert!(!replays_attack(&page) && page.charges_twice());
    page.fix(Back);
    assert_eq!(page.run().look().fingerprint(), win);
}

#[test]
fn the_ending_has_the_learners_fix_only_if_it_works_and_is_not_the_cure() {
    for (fix, told, is_own) in [
        ("key", "another way", true),
        ("fencing", "Your fix", false),
        ("watchdog", "the cure", false),
    ] {
        let mut page = winner(LOCK).unwrap();
        pick(&mut page, fix);
        page.await_answer();
        let tried = scripts::whole(&page.run().look());
        page.send(NEXT);
        assert!(
            page.run().lesson_state().unwrap().change(Lang::En).unwrap().contains(told),
            "{fix}"
        );
        page.send(PageMessage::Follow(format!("learn/{LOCK}/advice")));

        for page in [reloaded(&page), page] {
            assert!(page.run().is_at_end(), "{fix}");
            assert_eq!(scripts::whole(&page.run().look()) == tried, is_own, "{fix}");
            let sides = page.run().lesson_state().unwrap().before_and_after(Lang::En).unwrap();
            assert!(sides[0].is_bad && !sides[1].is_bad, "{fix}");
            assert!(sides[1 + usize::from(is_own)].label.contains("Fencing"), "{fix}");
        }
    }
}

#[test]
#[ignore = "thorough"]
fn a_good_verdict_stands_beside_the_lessons_run_if_the_attack_is_out_of_its_bounds() {
    let mut page = winner(CUT_FOR_GOOD).unwrap();
    pick(&mut page, "reconcile");
    assert!(replays_attack(&page));
    page.await_answer();
    assert!(page.run_screen().attempts(&page.cx).unwrap().is_attack_out_of_bounds());
    assert!(!replays_attack(&page) && page.run().look().broken().is_empty());
}

#[test]
fn a_working_fix_that_leaves_the_fault_no_moment_says_so_at_the_ending() {
    let mut page = at("learn/the-job-that-ran-before-the-commit/fix");
    pick(&mut page, "outbox");
    page.await_answer();
    page.send(NEXT);
    page.send(PageMessage::Follow("learn/the-job-that-ran-before-the-commit/advice".into()));
    let lesson_state = page.run().lesson_state().unwrap();
    let note = lesson_state.ending_omissions(Lang::En).remove(1).unwrap();
    assert!(lesson_state.ends_with_own_fix() && note.starts_with("With this fix"), "{note}");
}
