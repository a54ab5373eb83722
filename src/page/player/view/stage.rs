//! The containers of the stage and the timeline.

use faultline_engine::script::View;
use web_sys::Element;
use yew::prelude::*;

use crate::page::places::teach::view::class::class_orders;
use crate::page::player::diagram::{DIAGRAM, TimelineView};
use crate::page::player::hand::HeldFault;
use crate::page::player::hand::view::HandView;
use crate::page::player::hand::view::goal::goal_lanes;
use crate::page::player::stage::StageView;
use crate::page::state::{Act, State};

/// The height that the story takes from the stage when player.css puts it below, in addition to a
/// caption's height.
const BAND: i32 = 170;

/// Draws the stage, once its size is known.
pub(crate) fn stage_place(
    state: &State,
    act: &Callback<Act>,
    place: &NodeRef,
    size: (i32, i32),
) -> Html {
    let held = state.hand.as_deref();
    let moves = state.stepped && !state.still && state.leg().is_none();
    let motion_ms = if moves { state.pause_ms() } else { 0 };
    html! {
        <div class="stage-place" ref={place}>
            if size.0 > 0 && size.1 > 0 {
                <StageView run={held.map_or(state.run(), HeldFault::staged).clone()} targets={held.map(HeldFault::stage_targets)}
                    lang={state.lang} {size} usual_size={usual_size(state, size)} {motion_ms} act={act.clone()}
                    leg={if state.still || held.is_some() { None } else { state.leg().cloned() }} is_playing={state.playing} is_scrubbed={state.dragged} />
            }
            { class_orders(state).unwrap_or_default() }
        </div>
    }
}

/// Estimates the size that the stage would have with a lesson's story below it. Returns `None`
/// unless the story is currently beside the stage.
fn usual_size(state: &State, (width, height): (i32, i32)) -> Option<(i32, i32)> {
    let is_sided = state.run().lesson_state().is_some() && state.shows_whole_code();
    let is_measurable = cfg!(target_arch = "wasm32") && !state.screen.is_home;
    let window =
        (is_sided && is_measurable).then(|| gloo::utils::document_element().client_width());
    window.filter(|window| *window > width).map(|window| (window, (height - BAND).max(height / 2)))
}

/// Draws the timeline with the menu of what is selected, once its size is known.
pub(crate) fn timeline_place(
    state: &State,
    act: &Callback<Act>,
    place: &NodeRef,
    size: (i32, i32),
) -> Html {
    html! {
        <div class="diagram-place" ref={place} role="group" aria-label={DIAGRAM.say(state.lang)}>
            if size.0 > 0 && state.shows_goal_lanes() {
                { goal_lanes(state) }
            } else if size.0 > 0 {
                <TimelineView run={state.run().clone()} {size} fit={state.fit} lang={state.lang} is_live=true
                    is_brief={state.shows_brief_timeline()} has_fault_ends={state.has_tray() && state.is_free()}
                    is_playing={state.playing} comparison={state.comparison.clone()} explained={state.why.as_ref().map(|why| why.drawn())}
                    selected={state.selected.clone()} act={act.clone()} />
            }
            if state.has_tray() { <HandView held={state.hand.clone()} /> }
        </div>
    }
}

impl State {
    /// Tells whether the timeline stands beside the stage. In a lesson it does only if the user has chosen that.
    fn shows_brief_timeline(&self) -> bool {
        let is_default = self.view.is_none()
            && self.run().lesson_state().is_none()
            && self.run().script().is_none();
        (is_default || self.view == Some(View::Both))
            && self.comparison.is_none()
            && self.why.is_none()
    }
}

/// Scrolls to the lane of the current step, if not all lanes fit.
#[hook]
pub fn use_sight_of_lane(place: &NodeRef, size: (i32, i32), state: &State) {
    let run = state.run().look();
    let here = (!state.dragged).then(|| (run.position(), run.index().node(run.position())));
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
