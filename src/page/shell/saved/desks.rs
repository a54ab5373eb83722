//! Saves and restores the state of each place.

use faultline_kernel::NodeId;

use super::format::{SavedDesk, SlidesTurned, Workspace};
use crate::page::places::teach::class::Stage;
use crate::page::shell::place::{PlaceState, Screen};
use crate::page::state::State;

pub(super) fn save(state: &State) -> Vec<SavedDesk> {
    let saved = |desk: &PlaceState| SavedDesk {
        screen: desk.screen,
        run: desk.run.as_ref().and_then(|run| state.index_of(run)),
        node: desk.node.map(|node| node.0),
        fit: desk.fit,
        stage: desk.stage,
        slides_turned: SlidesTurned::of(desk.slide_position),
    };
    state.desks.iter().map(saved).collect()
}

/// Restores the places by entering them in the order in which they were left. `index` maps a saved
/// run's index to its current index.
pub(super) fn restore(
    saved: &Workspace,
    index: impl Fn(usize) -> Option<usize>,
    state: &mut State,
) {
    let open = SavedDesk {
        screen: state.screen,
        run: None,
        node: saved.node,
        fit: state.fit,
        stage: match (saved.asks, saved.counted) {
            (false, _) => Stage::Begun,
            (true, false) => Stage::Asked,
            (true, true) => Stage::Counted,
        },
        slides_turned: saved.slides_turned,
    };
    let showing = |at: usize| SavedDesk {
        screen: Screen { place: state.runs[at].place, is_home: false },
        run: Some(at),
        ..open
    };
    let mut desks: Vec<_> = saved
        .desks
        .iter()
        .map(|desk| SavedDesk { run: desk.run.and_then(&index), ..*desk })
        .collect();
    match (saved.screen, index(saved.shown)) {
        (Some(screen), run @ Some(_)) => desks.push(SavedDesk { screen, run, ..open }),
        (Some(_), None) => desks.push(showing(0)),
        // A session from before places existed has a single `Stage`, which belongs to its lesson.
        (None, shown) => {
            desks.extend(state.lesson_at().into_iter().chain([shown.unwrap_or(0)]).map(showing))
        }
    }
    let notice = state.notice.take();
    // The first run's place may never have been visited.
    state.screen.is_home |= saved.screen.is_some();
    for desk in desks {
        state.enter_place(desk.screen.place);
        state.at = desk.run.unwrap_or(state.at);
        state.screen.is_home = desk.screen.is_home || desk.run.is_none() || !state.shows_own_run();
        state.node = desk.node.map(NodeId);
        state.fit = desk.fit;
        state.slide_position = desk.slides_turned.position();
        state.note_stage(desk.stage);
    }
    state.notice = notice;
}
