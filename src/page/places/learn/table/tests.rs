//! Tests of the tables' addresses, their cells, and navigating back.

use faultline_lab::Runner;

use super::*;
use crate::page::state::LabAct;
use crate::page::state::message::Message;

fn act(state: &mut State, act: Act) {
    state.update(Message::Act(act));
}

/// Delivers the last request to a new `Runner`, and its first answer to the page.
fn begin(state: &mut State) -> Runner {
    let mut runner = Runner::default();
    let answer = runner.ask(&state.lab.outgoing(0).last().unwrap()).unwrap();
    act(state, Act::Lab(LabAct::Answered(answer)));
    runner
}

#[test]
fn every_chapter_has_a_table_at_its_address() {
    let mut state = State::new(Lang::En, true);
    for chapter in CHAPTERS {
        let address = format!("learn/{}/table", chapter.id);
        act(&mut state, Act::Follow(address.clone()));
        begin(&mut state);
        assert_eq!(state.route().to_string(), address);
        assert!(matches!(state.table().unwrap().sheet.blocks[1], sheet::Block::Table(..)));
    }
    act(&mut state, Act::Follow("learn".into()));
    assert_eq!(state.route(), Route::Home(Place::Learn));
}

#[test]
#[ignore = "thorough"]
fn a_cell_plays_its_run_past_two_holders_and_stops_at_the_damage() {
    let mut state = State::new(Lang::En, false);
    act(&mut state, Act::Follow("learn/locks/table".into()));
    let filled = begin(&mut state).work(|| 0.0).unwrap();
    act(&mut state, Act::Lab(LabAct::Answered(filled)));
    let sheet::Block::Table(_, lines) = &state.table().unwrap().sheet.blocks[1] else { panic!() };
    let paused_with_watchdog = lines[2].cells[2].place.unwrap();
    act(&mut state, Act::Lab(LabAct::Visit(paused_with_watchdog)));
    assert!(state.playing && state.run().look().position() == 0);
    while state.playing {
        act(&mut state, Act::Tick);
    }
    let run = state.run().look();
    assert_eq!(run.first_damage(run.len()).map(|(_, step)| step), Some(run.position()));
}

#[test]
fn cells_share_one_run_and_only_another_language_asks_again() {
    let mut state = State::new(Lang::En, true);
    let table = Act::Follow("learn/caches/table".into());
    act(&mut state, table.clone());
    let filled = begin(&mut state).work(|| 0.0).unwrap();
    act(&mut state, Act::Lab(LabAct::Answered(filled)));
    let (runs, asks) = (state.runs.len(), state.lab.number());
    for (run, title) in [(0, "Delete, then write"), (5, "Write, then delete")] {
        act(&mut state, Act::Lab(LabAct::Visit(sheet::Place { run, step: 3 })));
        assert_eq!(state.title(), title);
        assert_eq!(state.table_of_run().unwrap().id(), "caches");
        act(&mut state, table.clone());
    }
    assert_eq!((state.runs.len(), state.lab.number()), (runs + 1, asks));
    act(&mut state, Act::Lang(Lang::Zh));
    assert_eq!(state.lab.number(), asks + 1);
}

#[test]
fn every_arena_has_a_table_at_its_address_and_a_chapter_to_link_to() {
    let mut state = State::new(Lang::En, true);
    for arena in faultline_engine::catalog::ARENAS {
        act(&mut state, Act::Follow(format!("playground/{}/table", arena.id)));
        begin(&mut state);
        assert_eq!(state.route(), Route::Protocols(arena));
        let table = state.table().unwrap();
        assert!(matches!(table.sheet.blocks[2], sheet::Block::Table(..)));
        assert!(table.subject.chapter().is_some() && state.run_behind_table().is_none());
    }
    act(&mut state, Act::Follow("playground/lock/redis/rush-hour".into()));
    assert!(matches!(state.route(), Route::Rush(_)));
}

#[test]
fn the_users_run_comes_back_after_a_cell_of_the_same_protocol() {
    let mut state = State::new(Lang::En, true);
    let [to_run, to_table] =
        ["cached-decision", "table"].map(|name| Act::Follow(format!("playground/cache/{name}")));
    act(&mut state, to_run.clone());
    let own = state.run().clone();
    act(&mut state, to_table.clone());
    let filled = begin(&mut state).work(|| 0.0).unwrap();
    act(&mut state, Act::Lab(LabAct::Answered(filled)));
    for back in [Message::Table(TableMessage::BackToRun), Message::Act(to_run)] {
        act(&mut state, to_table.clone());
        act(&mut state, Act::Lab(LabAct::Visit(sheet::Place { run: 1, step: 9 })));
        assert_eq!(state.route().to_string(), "playground/cache/cached-decision");
        assert!(state.table_of_run().is_some() && state.run().look().position() == 9);
        act(&mut state, to_table.clone());
        state.update(back);
        assert!(!state.screen.is_home && state.run().is(&own));
    }
}
