//! The stage as one machine knows it, while the learner answers for that machine.

use yew::prelude::*;

use crate::kernel::NodeId;
use crate::page::diagram::shapes::{px, rectangle};
use crate::stage::{Envelope, Layout, StageNeeds};
use crate::words::Text;

const UNKNOWN: Text = Text::new("unknown", "状态未知");

/// Tells whether an envelope is one that a machine has sent, or is about to answer.
pub(super) fn is_known(envelope: &Envelope, own: NodeId) -> bool {
    envelope.at.to == own || envelope.at.from == own && envelope.is_under_way()
}

/// Draws another machine with nothing but its name.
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
