//! A lesson's goal in a class: its slides, a student's move, and the server's count of the tries.

use faultline_arenas::wording::next_statement;
use faultline_engine::Timeline;
use faultline_engine::explain::weak_spots::Spot;
use faultline_engine::run::turns;
use faultline_engine::script::{Variation, VariationUse};
use faultline_engine::words::Text;
use faultline_kernel::{NodeId, Refusal};
use faultline_lessons::{FaultGoal, GoalTry, LessonState};
use serde::{Deserialize, Serialize};

use super::screen::Bilingual;

/// The slides of a goal in a class, in order. Tries are accepted only on the first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Serialize, Deserialize)]
pub(crate) enum GoalSlide {
    #[default]
    #[serde(rename = "open")]
    Open,
    #[serde(rename = "first_tries")]
    FirstTries,
    #[serde(rename = "window")]
    Window,
    #[serde(rename = "winning_run")]
    WinningRun,
}

impl GoalSlide {
    pub(crate) fn beside(self, onward: bool) -> Option<GoalSlide> {
        let all = [Self::Open, Self::FirstTries, Self::Window, Self::WinningRun];
        all.get((self as usize).checked_add_signed(if onward { 1 } else { -1 })?).copied()
    }

    pub(crate) fn is_open(&self) -> bool {
        *self == GoalSlide::Open
    }

    /// Tells the speaker what the next press shows, unless it leaves the goal.
    pub(crate) fn next_in_words(self) -> Option<Text> {
        Some(match self {
            Self::Open => Text::new(
                "Counting ends, and the first tries show.",
                "结束统计，显示每个人的第一次尝试。",
            ),
            Self::FirstTries => Text::new("What reaches the goal.", "揭晓怎样才能达成目标。"),
            Self::Window => Text::new("A winning run plays.", "播放一次成功的运行。"),
            Self::WinningRun => return None,
        })
    }
}

/// The decision in one try. It has only numbers, so a student cannot put text on a slide.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum GoalMove {
    #[serde(rename = "fault")]
    Fault(Spot),
    /// The node that runs each statement, in order.
    #[serde(rename = "order")]
    Order(Vec<u8>),
}

impl GoalMove {
    /// Reads the order of the statements from a finished run of a goal.
    pub(crate) fn order_in(run: &Timeline, goal: &FaultGoal) -> GoalMove {
        let turns = (goal.fault.after + 1..=run.len()).filter_map(|step| {
            let record = run.record(step)?;
            (record.fired.as_ref()?.name == next_statement().name).then_some(record.node?.0)
        });
        GoalMove::Order(turns.collect())
    }

    /// Returns the script's order of statements, or the winning spot nearest to the script's fault.
    /// The goal's hint must be open.
    pub(crate) fn of_script(lesson_state: &mut LessonState) -> Option<GoalMove> {
        if lesson_state.asks_for_order() {
            return Some(GoalMove::order_in(
                &lesson_state.goal_texts()?.play(),
                lesson_state.goal()?,
            ));
        }
        loop {
            if let Some(spot) = lesson_state.goal()?.hint.as_ref()?.winning.first() {
                return Some(GoalMove::Fault(*spot));
            }
            lesson_state.paint_hint()?;
        }
    }

    pub(crate) fn make(&self, lesson_state: &mut LessonState) {
        match self {
            GoalMove::Fault(spot) => lesson_state.place_fault(*spot),
            GoalMove::Order(nodes) => _ = lesson_state.try_own(&|run| take_turns(run, nodes)),
        }
    }
}

/// Runs one statement for each entry of `nodes`, and rewinds the playhead to where it was.
pub(crate) fn take_turns(run: &mut Timeline, nodes: &[u8]) -> Result<(), Refusal> {
    let start = run.position();
    nodes.iter().try_for_each(|node| turns::take_turn(run, NodeId(*node)))?;
    run.seek(start);
    Ok(())
}

/// The server's count of a class's tries at a goal.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct GoalCounts {
    pub(crate) tries: usize,
    pub(crate) first_tries: Vec<GoalTry>,
    /// The commonest orders among the first tries, each with its count and result.
    pub(crate) orders: Vec<Bilingual>,
    /// The commonest move that has won.
    pub(crate) winner: Option<GoalMove>,
}

/// Finds the lines of the goal with this id, such as `in-doubt-for-ever/votes/goal`.
pub(crate) fn goal_with_id(id: &str) -> Option<Variation> {
    let (lesson, _) = id.strip_suffix("/goal")?.split_once('/')?;
    let variations = Variation::of_script(&faultline_lessons::find(lesson)?.source);
    variations.into_iter().find(|lines| lines.usage == VariationUse::Goal)
}
