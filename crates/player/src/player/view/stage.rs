//! The containers of the stage and the timeline.

use std::rc::Rc;

use faultline_engine::script::View;
use web_sys::Element;
use yew::prelude::*;

use crate::player::Player;
use crate::player::cx::PageCx;
use crate::player::diagram::comparison::RunComparison;
use crate::player::diagram::{DIAGRAM, ExplainedSteps, TimelineView};
use crate::player::drag::held::HeldFault;
use crate::player::drag::view::DragView;
use crate::player::drag::view::goal::goal_lanes;
use crate::player::stage::StageView;

/// The height that the story takes from the stage when player.css puts it below, in addition to a
/// caption's height.
const BAND: i32 = 170;

/// Draws the stage, once its size is known. `beside_story` says that a lesson's story is beside it.
pub fn stage_place(
    player: &Player,
    cx: &PageCx,
    place: &NodeRef,
    size: (i32, i32),
    beside_story: bool,
    overlay: Html,
) -> Html {
    let held = player.panel::<HeldFault>();
    let held = held.as_deref();
    let moves = player.has_stepped() && !cx.window.reduces_motion && player.leg(cx).is_none();
    let motion_ms = if moves { player.pause_ms(cx) } else { 0 };
    html! {
        <div class="stage-place" ref={place}>
            if size.0 > 0 && size.1 > 0 {
                <StageView run={held.map_or(player.run(cx), HeldFault::staged).clone()} targets={held.map(HeldFault::stage_targets)}
                    lang={cx.lang()} {size} usual_size={beside_story.then(|| usual_size(size)).flatten()} {motion_ms}
                    leg={if cx.window.reduces_motion || held.is_some() { None } else { player.leg(cx).cloned() }}
                    is_playing={player.is_playing()} is_scrubbed={player.is_scrubbing()} />
            }
            { overlay }
        </div>
    }
}

/// Estimates the size that the stage would have with a lesson's story below it.
fn usual_size((width, height): (i32, i32)) -> Option<(i32, i32)> {
    let window =
        cfg!(target_arch = "wasm32").then(|| gloo::utils::document_element().client_width());
    window.filter(|window| *window > width).map(|window| (window, (height - BAND).max(height / 2)))
}

/// Draws the timeline with the menu of what is selected, once its size is known.
pub fn timeline_place(
    player: &Player,
    cx: &PageCx,
    place: &NodeRef,
    size: (i32, i32),
    comparison: Option<Rc<RunComparison>>,
    explained: Option<ExplainedSteps>,
) -> Html {
    html! {
        <div class="diagram-place" ref={place} role="group" aria-label={DIAGRAM.say(cx.lang())}>
            if size.0 > 0 && player.shows_goal_lanes(cx) {
                { goal_lanes(player, cx) }
            } else if size.0 > 0 {
                <TimelineView run={player.run(cx).clone()} {size} fit={player.shows_whole_run()} lang={cx.lang()} is_live=true
                    has_fault_ends={player.has_tray(cx) && player.run(cx).is_free()}
                    is_playing={player.is_playing()} {comparison} {explained}
                    selected={player.selection().cloned()} />
            }
            if player.has_tray(cx) { <DragView held={player.panel::<HeldFault>()} /> }
        </div>
    }
}

/// Scrolls to the lane of the current step, if not all lanes fit.
#[hook]
pub fn use_sight_of_lane(place: &NodeRef, size: (i32, i32), player: &Player, cx: &PageCx) {
    let run = player.run(cx).look();
    let here = (!player.is_scrubbing()).then(|| (run.position(), run.index().node(run.position())));
    use_effect_with((place.clone(), here, size), |(place, here, _)| {
        let room = place.cast::<Element>().and_then(|it| it.query_selector(".diagram").ok()?);
        let Some((place, node)) = room.zip(here.and_then(|(_, node)| node)) else { return };
        let lane = place
            .query_selector(&format!(".diagram-head[data-press='n{}-0']", node.0))
            .ok()
            .flatten();
        if let Some(lane) = lane
            && place.scroll_height() > place.client_height()
        {
            let (lane, room) = (lane.get_bounding_client_rect(), place.get_bounding_client_rect());
            let hidden =
                (lane.bottom() - room.bottom()).max(0.0) - (room.top() - lane.top()).max(0.0);
            place.set_scroll_top(place.scroll_top() + hidden as i32);
        }
    });
}

impl Player {
    /// Returns whether a goal's lanes replace the timeline. After an attempt, the user can switch
    /// to that attempt's timeline.
    pub fn shows_goal_lanes(&self, cx: &PageCx) -> bool {
        let has_tried =
            || self.run(cx).lesson_state().is_some_and(|lesson_state| lesson_state.shows_own_try());
        self.hands_out_fault(cx) && !(cx.preferences.view() == Some(View::Timeline) && has_tried())
    }
}
