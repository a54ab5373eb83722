//! A lesson's one challenge, and its par.

use faultline_engine::words::Lang;
use faultline_lessons::LESSONS;
use faultline_player::base::message::PageMessage;
use faultline_player::base::route::Route;
use faultline_player::base::section::Section;
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_tiers::sweep;

use crate::page::sections::learn::LearnMessage;
use crate::page::shell::state::State;

#[test]
fn the_solution_of_every_challenge_wins_at_par() {
    for lesson in sweep(LESSONS.iter().filter(|lesson| lesson.closing().is_some())) {
        let mut state = State::new(Lang::En, true);
        state.send(LearnMessage::TakeChallenge(lesson.id));
        let task = state.run().tasks().remove(0);
        let mut calm = state.run().look().clone();
        calm.play_out();
        let (used, par) = task.score(&calm).expect(lesson.id);
        assert!(used == 0 && (par == 0 || !task.is_won(&calm)), "{}", lesson.id);
        state.send(FreePlayMessage::Approach(0));
        assert!(task.is_won(&state.run().look()), "{}", lesson.id);
        assert_eq!(task.score(&state.run().look()), Some((par, par)), "{}", lesson.id);
    }
}

#[test]
fn a_challenge_from_the_map_opens_beside_the_playgrounds_run() {
    let mut state = State::new(Lang::En, true);
    state.send(FreePlayMessage::OpenProtocol("lock/redis".into()));
    state.send(FreePlayMessage::Approach(0));
    let own = state.run().clone();
    state.send(PageMessage::Go(Route::Home(Section::Learn)));
    state.send(LearnMessage::TakeChallenge("the-lock-that-expired"));
    assert_eq!(state.route().to_string(), "playground/lock/redis");
    assert!(state.cx.runs.id_of(&own).is_some() && !state.run().is(&own));
    assert_eq!(state.run().tasks()[0].score(&own.look()), None, "other settings have no par");
}
