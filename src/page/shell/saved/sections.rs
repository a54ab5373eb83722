//! Saves and restores what each section shows.

use faultline_kernel::NodeId;
use faultline_player::base::section::Section;
use faultline_player::player::runs::RunId;

use super::format::{SavedDesk, SavedScreen, SlidesTurned, Workspace};
use crate::class::lead::QuestionPhase;
use crate::page::shell::state::State;

pub(super) fn screen_of(state: &State, section: Section) -> SavedScreen {
    SavedScreen { section, is_home: !state.section(section).shows_player() }
}

/// Lists the sections that were left, the latest last.
pub(super) fn save(state: &State) -> Vec<SavedDesk> {
    let saved = |section: &Section| {
        let screen = state.section(*section).run_screen();
        let (player, cx) = (&screen.player, &state.cx);
        SavedDesk {
            screen: screen_of(state, *section),
            run: cx.runs.position(player.run_id(cx)).filter(|_| player.shows_own_run(cx)),
            node: player.node().map(|node| node.0),
            fit: player.shows_whole_run(),
            stage: screen.question(),
            slides_turned: SlidesTurned::of(screen.slide_position()),
        }
    };
    state.cx.visited().split_last().map_or(&[][..], |(_, left)| left).iter().map(saved).collect()
}

/// Restores the sections by entering them in the order in which they were left. `run` maps a saved run's index to the
/// open run.
pub(super) fn restore(
    saved: &Workspace,
    run: &dyn Fn(usize) -> Option<RunId>,
    shows_whole_run: bool,
    state: &mut State,
) {
    let phase = match (saved.asks, saved.counted) {
        (false, _) => QuestionPhase::Begun,
        (true, false) => QuestionPhase::Asked,
        (true, true) => QuestionPhase::Counted,
    };
    let open = |screen| SavedDesk {
        screen,
        run: None,
        node: saved.node,
        fit: shows_whole_run,
        stage: phase,
        slides_turned: saved.slides_turned,
    };
    let runs = &state.cx.runs;
    let showing =
        |id: RunId| (open(SavedScreen { section: runs[id].section, is_home: false }), Some(id));
    let mut desks =
        Vec::from_iter(saved.desks.iter().map(|desk| (desk.clone(), desk.run.and_then(run))));
    let first = runs.find(|_| true);
    match (saved.screen, run(saved.shown)) {
        (Some(screen), id @ Some(_)) => desks.push((open(screen), id)),
        (Some(_), None) => desks.extend(first.map(showing)),
        // A session from before sections existed has a single phase, which belongs to its lesson.
        (None, shown) => {
            desks.extend(state.cx.latest_lesson().into_iter().chain(shown.or(first)).map(showing))
        }
    }
    let notice = state.cx.notice();
    for (desk, id) in desks {
        let (screens, cx) = state.section_mut(desk.screen.section);
        let id = id.filter(|id| cx.runs[*id].section == desk.screen.section);
        cx.enter(desk.screen.section);
        if !desk.screen.is_home && id.is_some() {
            screens.show_player();
        }
        let screen = screens.run_screen_mut();
        screen.player.restore(cx, id, desk.node.map(NodeId), desk.fit);
        screen.show_slide(desk.slides_turned.position());
        screen.note_question(cx, desk.stage);
    }
    state.cx.set_notice(notice);
}
