//! Hints on the stage: the target of a lesson's "Your turn", and that envelopes can be touched.

use faultline_engine::run::turns::has_turn;
use faultline_engine::words::{Lang, Text};
use faultline_kernel::Action;
use faultline_pictures::scene::digits::tenths;
use faultline_pictures::scene::labels::{Face, Rect, TEXT, width};
use faultline_pictures::stage::Layout;
use yew::prelude::*;

use super::motion::{Frame, Picture};
use super::touch::Target;
use crate::player::run::Run;

const TAP_OR_DRAG: Text = Text::new("tap or drag", "可点击或拖动");

/// Finds what the lesson asks the learner to touch.
pub fn your_turn(run: &Run, layout: &Layout, picture: &Picture) -> Option<Target> {
    let wire = |from, to| {
        let mut wires = layout.wires.iter();
        wires.position(|wire| wire.directions().contains(&(from, to))).map(Target::Wire)
    };
    let lesson_state = run.lesson_state()?;
    match lesson_state.solution()? {
        Action::Fire { node, .. } if has_turn(lesson_state.timeline().world(), node) => {
            Some(Target::Turn(node))
        }
        Action::Command(_) => lesson_state.wanted_node().map(Target::Node),
        Action::Pause(node)
        | Action::Resume(node)
        | Action::Restart(node)
        | Action::Heal(node, _)
        | Action::Fire { node, .. }
        | Action::Cut(node, _)
        | Action::Jump(node, _)
        | Action::Skew(node, _)
        | Action::Crash { node, .. }
        | Action::CrashSending { node, .. } => Some(Target::Node(node)),
        Action::Delay(at, _) if at.is_every() => wire(at.from, at.to),
        Action::Deliver(at) | Action::Drop(at) | Action::Duplicate(at) | Action::Delay(at, _) => {
            let envelope = picture
                .envelopes
                .iter()
                .find(|envelope| envelope.at == at && envelope.is_under_way())?;
            Some(Target::Message(envelope.number))
        }
        _ => None,
    }
}

/// Draws "tap or drag" in a free space beside the `asked` envelope, or else beside the first
/// envelope in flight.
pub(super) fn at_an_envelope(
    lang: Lang,
    layout: &Layout,
    frame: &Frame,
    asked: Option<Target>,
) -> Option<Html> {
    let text = TAP_OR_DRAG.say(lang);
    let size = layout.least_font().max(TEXT);
    let w = width(text, Face::Sans) * size / TEXT;
    let areas = frame.envelopes.iter().map(|moving| moving.envelope.area(moving.at));
    let taken: Vec<_> = frame.picture.moment.covered(layout).into_iter().chain(areas).collect();
    let under_way = frame.envelopes.iter().filter(|moving| {
        moving.envelope.is_under_way()
            && asked.is_none_or(|asked| asked == Target::Message(moving.envelope.number))
    });
    let mut rooms = under_way.flat_map(|moving| {
        let (area, (x, y)) = (moving.envelope.area(moving.at), moving.at);
        let aside = (area.w + w) / 2.0 + 2.0;
        [(x, area.y + area.h + 9.0), (x, area.y - 9.0), (x + aside, y), (x - aside, y)]
            .map(|centre| Rect::around(centre, w, 13.0))
    });
    let is_free = |room: &Rect| {
        (0.0..layout.size.0 - w).contains(&room.x)
            && (0.0..layout.size.1 - room.h).contains(&room.y)
            && !taken.iter().any(|area| area.overlaps(room))
    };
    let (x, y) = rooms.find(is_free)?.centre();
    Some(
        html! { <text class="s-hint s-halo" x={tenths(x)} y={tenths(y + 4.0)} font-size={tenths(size)}>{ text }</text> },
    )
}
