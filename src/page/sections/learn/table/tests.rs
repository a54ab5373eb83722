//! Tests of the tables' addresses, their cells, and navigating back.

use faultline_lab::{Runner, sheet};
use faultline_player::base::message::{AnyMessage, PageMessage};
use faultline_player::base::section::Section;
use faultline_player::player::PlayerMessage;
use faultline_player::player::preferences::PreferencesMessage;
use faultline_player::questions::sheet::panel::SheetMessage;

use super::*;
use crate::page::shell::state::State;
use crate::page::shell::tests::player::run_link::shows;

/// Returns the table that Learn has opened last.
fn table(state: &State) -> &Table {
    state.learn.tables.opened.last().unwrap()
}

/// Delivers the last request to a new `Runner`, and its first answer to the page.
fn begin(state: &mut State) -> Runner {
    let mut runner = Runner::default();
    let answer = runner.ask(&state.cx.jobs.request(Topic::Sheet).unwrap()).unwrap();
    state.send(PageMessage::Worker(Some(answer)));
    runner
}

#[test]
fn every_chapter_has_a_table_at_its_address() {
    let mut state = State::new(Lang::En, true);
    for chapter in CHAPTERS {
        let address = format!("learn/{}/table", chapter.id);
        state.send(PageMessage::Follow(address.clone()));
        begin(&mut state);
        assert_eq!(state.route().to_string(), address);
        assert!(matches!(table(&state).sheet.blocks[1], sheet::Block::Table(..)));
    }
    state.send(PageMessage::Follow("learn".into()));
    assert_eq!(state.route(), Route::Home(Section::Learn));
}

#[test]
#[ignore = "thorough"]
fn a_cell_plays_its_run_past_two_holders_and_stops_at_the_damage() {
    let mut state = State::new(Lang::En, false);
    state.send(PageMessage::Follow("learn/locks/table".into()));
    let filled = begin(&mut state).work(|| 0.0).unwrap();
    state.send(PageMessage::Worker(Some(filled)));
    let sheet::Block::Table(_, lines) = &table(&state).sheet.blocks[1] else { panic!() };
    let paused_with_watchdog = lines[2].cells[2].opens.unwrap();
    state.send(SheetMessage::Visit(paused_with_watchdog));
    assert!(state.player().is_playing() && state.run().look().position() == 0);
    while state.player().is_playing() {
        state.send(PlayerMessage::Tick);
    }
    let run = state.run().look();
    assert_eq!(run.first_damage(run.len()).map(|(_, step)| step), Some(run.position()));
}

#[test]
fn cells_share_one_run_and_only_another_language_asks_again() {
    let mut state = State::new(Lang::En, true);
    let asked = |state: &State| table(state).asked.unwrap();
    let to_table = PageMessage::Follow("learn/caches/table".into());
    state.send(to_table.clone());
    let filled = begin(&mut state).work(|| 0.0).unwrap();
    state.send(PageMessage::Worker(Some(filled)));
    let (runs, asks) = (state.cx.runs.count(), asked(&state));
    for (run, title) in [(0, "Delete, then write"), (5, "Write, then delete")] {
        state.send(SheetMessage::Visit(sheet::StepRef { run, step: 3 }));
        assert_eq!(state.title(), title);
        assert_eq!(state.learn.tables.of_run(state.run()).unwrap().subject.id(), "caches");
        state.send(to_table.clone());
    }
    assert_eq!((state.cx.runs.count(), asked(&state)), (runs + 1, asks));
    state.send(PreferencesMessage::Lang(Lang::Zh));
    assert_eq!(asked(&state).1, Lang::Zh);
    assert!(asked(&state).0.number > asks.0.number);
}

#[test]
fn every_arena_has_a_table_at_its_address_and_a_chapter_to_link_to() {
    let mut state = State::new(Lang::En, true);
    for arena in faultline_engine::catalog::ARENAS {
        state.send(PageMessage::Follow(format!("playground/{}/table", arena.id)));
        begin(&mut state);
        assert_eq!(state.route(), Route::Protocols(arena));
        assert!(shows(&state, "<table") && !shows(&state, "Back to your run"), "{}", arena.id);
        assert!(TableSubject::Protocols(arena).chapter().is_some());
    }
    state.send(PageMessage::Follow("playground/lock/redis/rush-hour".into()));
    assert!(matches!(state.route(), Route::Rush(_)));
}

#[test]
fn the_users_run_comes_back_after_a_cell_of_the_same_protocol() {
    let mut state = State::new(Lang::En, true);
    let [to_run, to_table] = ["cached-decision", "table"]
        .map(|name| PageMessage::Follow(format!("playground/cache/{name}")));
    state.send(to_run.clone());
    let own = state.run().clone();
    state.send(to_table.clone());
    let filled = begin(&mut state).work(|| 0.0).unwrap();
    state.send(PageMessage::Worker(Some(filled)));
    for back in [AnyMessage::from(TableMessage::BackToRun), to_run.into()] {
        state.send(to_table.clone());
        state.send(SheetMessage::Visit(sheet::StepRef { run: 1, step: 9 }));
        assert_eq!(state.route().to_string(), "playground/cache/cached-decision");
        assert!(shows(&state, BACK.en) && state.run().look().position() == 9);
        state.send(to_table.clone());
        state.send(back);
        assert!(state.shows_player() && state.run().is(&own));
    }
}
