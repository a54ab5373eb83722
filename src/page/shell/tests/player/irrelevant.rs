//! The stage dims what does not matter.

use faultline_engine::words::Lang;
use faultline_pictures::stage::{StageNeeds, StageState};
use faultline_player::player::stage::irrelevant::machines;

use super::stage::open_part;
use crate::page::sections::lesson::LessonMessage;
use crate::page::shell::state::State;

#[test]
fn the_other_worker_is_quiet_while_the_lock_is_taken_and_nobody_is_on_the_cover() {
    let quiet_at = |number| {
        let mut state = State::new(Lang::En, true);
        open_part(&mut state, "the-lock-that-expired", number);
        state.send(LessonMessage::Resume);
        let mut needs = StageNeeds::of(&state.run().look(), Lang::En);
        let moment = StageState::of(&state.run().look(), &mut needs);
        let quiet = machines(state.run(), &needs, &moment).into_iter();
        quiet.map(|node| needs.name(node).to_owned()).collect::<Vec<_>>()
    };
    assert!(quiet_at(0).is_empty());
    assert_eq!(quiet_at(2), ["worker-b"]);
    assert!(!quiet_at(4).contains(&"worker-a".into()), "it is paused");
}
