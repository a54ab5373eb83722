//! The stage as one machine knows it, while the learner answers for that machine.

use faultline_engine::words::Text;
use faultline_kernel::NodeId;
use faultline_pictures::stage::{Layout, StageNeeds, StageState};
use yew::prelude::*;

use crate::player::diagram::shapes::{px, rectangle};
use crate::player::run::Run;

const UNKNOWN: Text = Text::new("unknown", "状态未知");

/// Returns the stage's state, without what the lesson hides from the viewpoint machine.
pub(super) fn moment(run: &Run, survey: &mut StageNeeds) -> StageState {
    let mut moment = StageState::of(&run.look(), survey);
    if let Some(lesson_state) = run.lesson_state()
        && let Some(own) = lesson_state.viewpoint()
    {
        moment.veil(own, lesson_state.scripted_run());
    }
    moment
}

/// Draws a machine whose state is hidden, showing only its name.
pub(super) fn card(survey: &StageNeeds, layout: &Layout, node: NodeId) -> Option<Html> {
    let card = layout.place(node)?.card;
    let (x, y) = card.centre();
    Some(html! {
        <g class="s-veiled">
            { rectangle("", &card, 12.0) }
            <text x={px(x)} y={px(y - 3.0)}>{ survey.name(node) }</text>
            <text x={px(x)} y={px(y + 13.0)}>{ UNKNOWN.say(survey.lang) }</text>
        </g>
    })
}
