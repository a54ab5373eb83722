//! One press performs a suggestion.

use faultline_engine::RunFault;
use faultline_player::player::scripts;

use super::*;

#[test]
fn a_suggestion_plays_from_before_its_fault_and_the_end_includes_it() {
    let mut page = Page::of("lock/redis");
    page.0.cx.window.reduces_motion = false;
    page.play(FreePlayMessage::Approach(0));
    assert!(page.0.player().is_playing());
    assert_eq!(RunFault::all(&page.run())[0].step, page.run().position() + 1);
    page.0.send(PlayerMessage::ToEnd);
    assert_eq!(page.charges(), 2);
}

#[test]
fn under_reduced_motion_a_suggestion_shows_its_result() {
    for protocol in ["lock/redis", "commit/two-phase", "wallet/read-check-write"] {
        let mut page = Page::of(protocol);
        page.play(FreePlayMessage::Approach(0));
        assert!(!page.0.player().is_playing() && !page.run().broken().is_empty(), "{protocol}");
    }
}

#[test]
fn each_task_is_one_undo_and_a_second_press_adds_no_fault() {
    for protocol in ["lock/redis", "wallet/read-check-write", "agree/raft"] {
        for nth in 0..Page::of(protocol).0.run().tasks().len() {
            let mut page = Page::of(protocol);
            let before = scripts::whole(&page.run());
            page.do_task(nth);
            let faults = page.faults();
            page.play(FreePlayMessage::Undo);
            assert_eq!(scripts::whole(&page.run()), before, "{protocol}, {nth}");
            page.do_task(nth);
            page.do_task(nth);
            assert_eq!(page.faults(), faults, "{protocol}, {nth}");
        }
    }
}

#[test]
fn a_task_that_an_older_session_has_only_chosen_is_performed_by_a_press() {
    let mut page = Page::of("lock/redis");
    page.go_to_moment(0);
    page.run_mut().guide.task = Some("classic".into());
    page.play(FreePlayMessage::Approach(0));
    assert_eq!((page.charges(), page.faults().len()), (2, 1));
}
