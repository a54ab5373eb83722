//! The lanes of a lesson's goal. They have a mark for each attempt, and give way to its run after the drop.

use std::rc::Rc;

use faultline_engine::explain::weak_spots::{Spot, SpotOutcome};
use faultline_lessons::GoalTry;
use faultline_pictures::scene::Point;
use yew::prelude::*;

use super::gestures::{room_for_steps, use_drag_gestures};
use super::{HeldView, work_in_slices};
use crate::player::Player;
use crate::player::cx::PageCx;
use crate::player::diagram::shapes::{path, shift};
use crate::player::drag::DragMessage;
use crate::player::drag::held::HeldFault;
use crate::player::run::Run;
use crate::widgets::context::use_lang;
use crate::widgets::focus;

/// The marks on a goal's lanes.
#[derive(Clone, Default, PartialEq)]
pub(super) struct GoalMarks {
    tries: Vec<GoalTry>,
    /// The winning spots that the hint has found so far.
    winning: Vec<Spot>,
    /// The step shown on the stage, or `None` while the stage shows an attempt or the fault is held.
    pub(super) playhead: Option<usize>,
    /// The attempt that the stage shows.
    pub(super) attempt: Option<Run>,
}

impl GoalMarks {
    pub(super) fn outcome(&self, spot: Spot) -> Option<SpotOutcome> {
        self.winning.contains(&spot).then_some(SpotOutcome::Harm)
    }

    /// Draws the attempts at a spot: a tick or a cross for a single attempt, or the count for several.
    pub(super) fn badge(&self, spot: Spot, (x, y): Point) -> Option<Html> {
        let mut here = self.tries.iter().filter(|tried| tried.spot == Some(spot));
        let (is_won, count) = (here.next()?.is_won, 1 + here.count());
        let sign = if is_won { "M-4 0l3 3 5-6" } else { "M-3-3l6 6m0-6l-6 6" };
        Some(html! {
            <g class={classes!("goal-try", is_won.then_some("won"))} transform={shift(x, y)}>
                <circle r="9" />
                if count > 1 { <text y="4" text-anchor="middle">{ count }</text> } else { { path("", sign.into()) } }
            </g>
        })
    }
}

#[inline(never)]
pub(crate) fn goal_lanes(player: &Player, cx: &PageCx) -> Option<Html> {
    let lesson_state = player.run(cx).lesson_state()?;
    let (record, hint) = (&lesson_state.goal_record, lesson_state.goal()?.hint.as_ref());
    let marks = GoalMarks {
        tries: if record.of_class.is_empty() { &record.tries } else { &record.of_class }.clone(),
        winning: hint.map(|hint| hint.winning.clone()).unwrap_or_default(),
        playhead: (!lesson_state.shows_own_try() && player.panel::<HeldFault>().is_none())
            .then(|| lesson_state.position()),
        attempt: lesson_state.shows_own_try().then(|| player.run(cx).clone()),
    };
    let is_class = !record.of_class.is_empty();
    let untried = hint.map(|hint| hint.untried.len());
    Some(
        html! { <GoalLanes run={player.run(cx).clone()} held={player.panel::<HeldFault>()} {marks} {untried} {is_class} /> },
    )
}

#[derive(Properties, PartialEq)]
struct GoalLanesProps {
    run: Run,
    held: Option<Rc<HeldFault>>,
    marks: GoalMarks,
    /// The number of spots that the hint has yet to try, if the hint is shown.
    untried: Option<usize>,
    /// Whether the marks are a class's, whose slides show the hint before they play a run.
    is_class: bool,
}

#[component]
fn GoalLanes(GoalLanesProps { run, held, marks, untried, is_class }: &GoalLanesProps) -> Html {
    let lang = use_lang();
    let gestures = use_drag_gestures(held);
    let goal = run
        .lesson_state()
        .and_then(|lesson_state| Some(Rc::as_ptr(&lesson_state.goal()?.baseline)));
    let resting = use_memo((goal, lang, room_for_steps()), |(.., room)| {
        HeldFault::of_goal(run, lang, *room).map(Rc::new)
    });
    gestures.resting.replace(Option::clone(&resting));
    use_effect_with(*untried, move |untried| {
        let timer = (*untried > Some(0)).then(|| work_in_slices(DragMessage::PaintHint));
        move || drop(timer)
    });
    use_effect_with((), |()| focus::follow());
    // An attempt's run takes the lanes' place, unless a hint has been asked for since.
    let hinted_after =
        use_memo(untried.is_some(), |has_hint| has_hint.then_some(marks.tries.len()));
    let shows_attempt =
        marks.attempt.is_some() && (*is_class || *hinted_after != Some(marks.tries.len()));
    gestures.shows_attempt.set(shows_attempt);
    let (is_resting, is_next) =
        (held.is_none(), run.lesson_state().is_some_and(|lesson_state| !lesson_state.has_won()));
    html! {
        if let Some(held) = held.clone().or_else(|| Option::clone(&resting)) {
            <HeldView {held} {gestures} goal={marks.clone()} {is_resting} {is_next} {shows_attempt} />
        }
    }
}
