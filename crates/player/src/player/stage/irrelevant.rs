//! The machines that do not matter to a lesson's part.

use faultline_kernel::NodeId;
use faultline_pictures::stage::{StageNeeds, StageState};

use crate::player::run::Run;
use crate::widgets::names::{Part, in_all_languages, parts};

/// Lists the machines that the part does not name, and that do nothing in it.
pub fn machines(run: &Run, needs: &StageNeeds, moment: &StageState) -> Vec<NodeId> {
    let Some(lesson_state) = run.lesson_state() else { return Vec::new() };
    let steps = lesson_state
        .narrated_steps()
        .filter(|steps| (steps.start().saturating_sub(1)..=*steps.end()).contains(&moment.step));
    let Some(steps) = steps else { return Vec::new() };
    let lang = needs.lang;
    let question = lesson_state.question(lang).map(|asked| asked.text + &asked.choices.join(" "));
    let said = [
        lesson_state.key(lang, false),
        lesson_state.key(lang, true),
        lesson_state.your_turn(lang).unwrap_or_default(),
    ];
    let said = said.join(" ") + " " + &question.unwrap_or_default();
    let named = parts(&in_all_languages(run.look().world()), &said);
    let matters = |node: NodeId| {
        named.iter().any(
            |part| matches!(part, Part::Name(nth, _) if nth % needs.names.len() == node.index()),
        ) || steps.clone().any(|step| lesson_state.timeline().index().node(step) == Some(node))
            || !moment.is_uneventful(node)
            || lesson_state.solution().is_some() && lesson_state.wanted_node() == Some(node)
    };
    (0..needs.names.len() as u8).map(NodeId).filter(|node| !matters(*node)).collect()
}
