//! A lesson's goal, played by a class. Each phone tries, the server judges, and the clicker reveals the tries in steps.

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use faultline_engine::Timeline;
use faultline_engine::explain::weak_spots::Spot;
use faultline_engine::run::turns;
use faultline_engine::script::{Variation, VariationUse};
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text};
use faultline_kernel::{NodeId, Refusal};
use faultline_lab::json;
use faultline_lessons::{FaultGoal, GoalRecord, GoalTry, LessonState};
use faultline_protocols::wording::next_statement;
use serde::{Deserialize, Serialize};

use super::class::{Bilingual, Phase, Shown};
use super::exercise::Work;
use super::turning::SlidePosition;
use crate::page::state::State;

const COUNT: Text =
    Text::new("On your phone. Tries: {} · Wins: {}", "请在手机上动手。已尝试 {} 次 · {} 人成功");
const FIRST_TRIES: Text = Text::new(
    "First tries: {0} of {1} won. In the end: {2} of {1}.",
    "{1} 人参与：{0} 人一次成功，最终 {2} 人成功。",
);
const NO_TRIES: Text = Text::new("Nobody has tried.", "没有人尝试。");
const OF_STUDENT: Text = Text::new("A winning run from the class.", "这是学员的成功做法。");
const OF_SCRIPT: Text = Text::new("The lesson’s own solution.", "这是本课的参考做法。");

/// The slides of a goal in a class, in order. Tries are accepted only on the first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum GoalSlide {
    #[default]
    Open,
    FirstTries,
    Window,
    WinningRun,
}

impl GoalSlide {
    fn beside(self, onward: bool) -> Option<GoalSlide> {
        let all = [Self::Open, Self::FirstTries, Self::Window, Self::WinningRun];
        all.get((self as usize).checked_add_signed(if onward { 1 } else { -1 })?).copied()
    }

    pub(crate) fn is_open(&self) -> bool {
        *self == GoalSlide::Open
    }

    /// Tells the speaker what the next press shows, unless it leaves the goal.
    pub(super) fn next_in_words(self) -> Option<Text> {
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
#[serde(rename_all = "snake_case")]
pub(crate) enum GoalMove {
    Fault(Spot),
    /// The node that runs each statement, in order.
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
    fn of_script(lesson_state: &mut LessonState) -> Option<GoalMove> {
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

    fn make(&self, lesson_state: &mut LessonState) {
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

/// The trainer's position among the slides of the open goal.
#[derive(Clone, Default, PartialEq)]
pub(super) struct PresentedGoal {
    id: Option<String>,
    slide: GoalSlide,
    plays_student: bool,
}

/// Finds the lines of the goal with this id, such as `in-doubt-for-ever/votes/goal`.
pub(crate) fn goal_with_id(id: &str) -> Option<Variation> {
    let (lesson, _) = id.strip_suffix("/goal")?.split_once('/')?;
    let variations = Variation::of_script(&faultline_lessons::find(lesson)?.source);
    variations.into_iter().find(|lines| lines.usage == VariationUse::Goal)
}

/// Returns the open goal's id in messages and results, which is also its address in Learn. The
/// user's own lessons have no such id, because the server does not know them.
fn goal_id(lesson_state: &LessonState) -> Option<String> {
    (lesson_state.goal().is_some() && !lesson_state.lesson().is_own())
        .then(|| lesson_state.vote_id(&lesson_state.part_name()))
}

impl State {
    /// Returns the id of the goal that a class is at.
    pub(crate) fn class_goal(&self) -> Option<String> {
        self.class.as_ref()?;
        goal_id(&*self.addressed_run().lesson_state()?)
    }

    /// Returns the current slide of the class's goal, unless another slide covers it.
    pub(crate) fn goal_slide(&self) -> Option<GoalSlide> {
        let exercises = &self.teach.exercises;
        self.class_goal()?;
        (self.slide_position == SlidePosition::Lesson && exercises.unplanned.is_none())
            .then_some(exercises.goal.slide)
    }

    pub(super) fn goal_counts(&self) -> Option<&GoalCounts> {
        self.standing()?.goal.as_ref()
    }

    /// Handles Next or Previous among the slides of a class's goal. Returns whether the press was handled.
    #[inline(never)]
    pub(crate) fn turn_at_class_goal(&mut self, onward: bool) -> bool {
        let Some(slide) = self.goal_slide() else { return false };
        if self.dialog.take().is_some() {
            return true;
        }
        if onward && self.is_under_way() {
            self.come_back();
        } else if let Some(next) = slide.beside(onward) {
            self.show_goal_slide(next, onward);
        } else {
            // A win would skip the parts that tell the solution, and the trainer's notes with them.
            let plays_student = self.teach.exercises.goal.plays_student;
            self.runs[self.at].teach(|lesson_state| {
                let is_told = lesson_state
                    .goal_texts()
                    .is_some_and(|goal| goal.parts_above < lesson_state.number());
                if is_told || !plays_student {
                    lesson_state.goal_record = GoalRecord::default();
                }
            });
            return false;
        }
        true
    }

    #[inline(never)]
    pub(crate) fn show_goal_slide(&mut self, slide: GoalSlide, may_play: bool) {
        let plays = slide == GoalSlide::WinningRun;
        let winner = self.goal_counts().and_then(|counts| counts.winner.clone());
        self.teach.exercises.goal = PresentedGoal {
            id: self.class_goal(),
            slide,
            plays_student: plays && winner.is_some(),
        };
        self.runs[self.at].teach(|lesson_state| {
            lesson_state.end_own_try();
            lesson_state.goal_record = GoalRecord::default();
            let has_window = slide >= GoalSlide::Window;
            if lesson_state.goal().is_some_and(|goal| goal.hint.is_some() != has_window) {
                lesson_state.show_hint(has_window);
            }
            if plays && let Some(winner) = winner.or_else(|| GoalMove::of_script(lesson_state)) {
                winner.make(lesson_state);
            }
        });
        self.play_to_screen(may_play);
    }

    /// Resets to the first slide when the goal changes. On later slides, marks the class's first tries on the timeline.
    #[inline(never)]
    pub(super) fn follow_class_goal(&mut self) {
        let id = self.class_goal();
        if id != self.teach.exercises.goal.id {
            self.teach.exercises.goal = PresentedGoal { id, ..PresentedGoal::default() };
        }
        let Some(slide) = self.goal_slide() else { return };
        let marks = match self.goal_counts() {
            Some(counts) if !slide.is_open() => counts.first_tries.clone(),
            _ => Vec::new(),
        };
        self.run().teach_aside(|lesson_state| lesson_state.goal_record.of_class = marks);
    }

    /// Says how the class is doing at its goal.
    pub(super) fn goal_status(&self, lang: Lang) -> Option<String> {
        let tally = self.standing().map(|standing| &standing.tally);
        let (players, wins) = tally.map_or((0, 0), |tally| (tally.voters(), tally.right_votes()));
        let (text, counts) = match (self.goal_slide()?, self.goal_counts()) {
            (GoalSlide::Open, counts) => {
                (COUNT, vec![counts.map_or(0, |counts| counts.tries as u64), wins])
            }
            (GoalSlide::WinningRun, _) if self.teach.exercises.goal.plays_student => {
                (OF_STUDENT, Vec::new())
            }
            (GoalSlide::WinningRun, _) => (OF_SCRIPT, Vec::new()),
            (_, Some(counts)) if players > 0 => {
                let at_once = counts.first_tries.iter().filter(|tried| tried.is_won).count();
                (FIRST_TRIES, vec![at_once as u64, players, wins])
            }
            _ => (NO_TRIES, Vec::new()),
        };
        Some(fill(text.say(lang), &Vec::from_iter(counts.iter().map(u64::to_string))))
    }

    /// Fills in the phones' screen for the open goal.
    pub(super) fn shown_goal(&self, lesson_state: &LessonState, shown: Shown) -> Option<Shown> {
        let goal = lesson_state.goal_texts()?;
        Some(Shown {
            exercise: self.class_goal().unwrap_or_default(),
            goal_slide: self.teach.exercises.goal.slide,
            asks: Bilingual::of(|lang| goal.text.say(lang).into()),
            text: Bilingual::of(|lang| goal.premise.say(lang).into()),
            ..shown
        })
    }

    /// Fills in the phones' screen for the figure that follows a goal. Each phone keeps its result of the goal.
    pub(super) fn shown_after_goal(
        &self,
        lesson_state: &LessonState,
        shown: Shown,
    ) -> Option<Shown> {
        let (text, screen) = (shown.text.clone(), lesson_state.vote_id(&lesson_state.part_name()));
        let (part, _) =
            screen.rsplit_once('/').filter(|_| !lesson_state.lesson().is_own()).unwrap_or_default();
        Some(Shown {
            phase: Phase::Reading,
            exercise: if part.is_empty() { String::new() } else { format!("{part}/goal") },
            goal_slide: GoalSlide::WinningRun,
            text,
            ..self.shown_goal(lesson_state, shown)?
        })
    }

    /// Returns a student's work at the open goal. Its solution is the [`GoalMove`] of the shown try, won or not.
    #[inline(never)]
    pub(crate) fn goal_work(&self) -> Option<Work> {
        if self.screen.is_home {
            return None;
        }
        let lesson_state = self.run().lesson_state()?;
        let (exercise, goal) = (goal_id(&lesson_state)?, lesson_state.goal()?);
        let made = if !lesson_state.shows_own_try() || lesson_state.is_scheduling() {
            None
        } else if goal.is_order() {
            Some(GoalMove::order_in(lesson_state.scripted_run(), goal))
        } else {
            lesson_state.goal_record.tries.last().and_then(|last| last.spot).map(GoalMove::Fault)
        };
        let solution = made.as_ref().map(json::write).unwrap_or_default();
        Some(Work { exercise, solution, ..Work::default() })
    }
}
