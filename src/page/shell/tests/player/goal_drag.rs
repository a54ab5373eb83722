//! Tests of placing a goal's fault: the preview, the marks of attempts, and the screen after a win.

use faultline_engine::explain::weak_spots::{Spot, SpotTarget};
use faultline_engine::words::Lang;
use faultline_lessons::GoalTry;
use faultline_player::base::message::PageMessage;
use faultline_player::player::PlayerMessage;
use faultline_player::player::drag::DragMessage;
use faultline_player::player::drag::held::{FaultAim, FaultSource, HeldFault};
use faultline_player::questions::why::recap;

use crate::page::sections::lesson::LessonMessage;
use crate::page::shell::saved::{restore, save};
use crate::page::shell::state::State;

/// The step in which the coordinator decides.
const DECISION: usize = 6;

fn blocked_banks() -> State {
    let mut page = State::new(Lang::En, true);
    page.send(PageMessage::Follow("learn/in-doubt-for-ever/votes/goal".into()));
    page
}

/// Holds the crash over the coordinator's lane.
fn hold(page: &mut State, after: usize, target: SpotTarget) -> Spot {
    page.send(DragMessage::Take(FaultSource::Goal, 60));
    let spot = Spot::new(after, page.run().look().index().node(DECISION).unwrap().0, target);
    page.send(DragMessage::Aim(FaultAim::Timeline(spot)));
    spot
}

fn reloaded(page: &State) -> State {
    restore(&save(page), State::new(Lang::En, true)).unwrap()
}

#[test]
fn the_hand_shows_the_moment_and_only_the_drop_its_outcome() {
    let mut page = blocked_banks();
    hold(&mut page, 4, SpotTarget::Lane);
    let held = page.player().panel::<HeldFault>().unwrap();
    assert_eq!(held.staged().look().position(), 4);
    assert!(held.outcome().is_none() && held.marks.is_empty() && held.untried().is_none());
    page.send(DragMessage::Drop);
    assert!(!page.run().look().broken().is_empty());
}

#[test]
fn a_crash_before_or_within_the_decision_wins_and_each_try_keeps_its_mark() {
    let (mut page, mut marks) = (blocked_banks(), Vec::new());
    for (after, target, is_won) in [
        (DECISION - 1, SpotTarget::Lane, true),
        (DECISION - 1, SpotTarget::Sending(0), true),
        (DECISION, SpotTarget::Lane, false),
    ] {
        marks.push(GoalTry { spot: Some(hold(&mut page, after, target)), is_won });
        page.send(DragMessage::Drop);
        page = reloaded(&page);
        let lesson_state = page.run().lesson_state().unwrap();
        assert_eq!((lesson_state.has_won(), &lesson_state.goal_record.tries), (is_won, &marks));
    }
}

#[test]
fn a_fault_that_is_taken_by_a_key_begins_at_a_miss() {
    let mut page = blocked_banks();
    for message in [
        DragMessage::Take(FaultSource::Goal, 60),
        DragMessage::Nudge { later: true },
        DragMessage::Drop,
    ] {
        page.send(message);
    }
    let lesson_state = page.run().lesson_state().unwrap();
    assert!(lesson_state.goal_record.tries.len() == 1 && !lesson_state.has_won());
}

#[test]
fn a_win_leads_to_the_figure_of_the_learners_own_run_also_after_a_reload() {
    let mut page = blocked_banks();
    hold(&mut page, 2, SpotTarget::Lane);
    page.send(DragMessage::Drop);
    let won = page.run().look().world().fingerprint();
    page.send(LessonMessage::Turn { onward: true });
    page = reloaded(&page);
    page.send(PlayerMessage::Rest);
    assert_eq!(page.route().to_string(), "learn/in-doubt-for-ever/votes/why");
    assert!(recap(page.player()).unwrap().explanation.has_cause);
    assert_eq!(page.run().look().world().fingerprint(), won);
}
