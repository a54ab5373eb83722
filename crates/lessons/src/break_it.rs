//! Break it: a lesson's setup without its faults, and a goal to break by hand. Any run that breaks the goal wins.
//!
//! The hints give away the first gesture of the lesson's own run, a little at a time. A review's script stores
//! the gesture that the search finds, so the page need not search.

use faultline_arenas::ledger::Law;
use faultline_engine::catalog::Setup;
use faultline_engine::replay::interference::{self, Interference};
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text, narrate, stage};
use faultline_engine::{By, Instruction, Rule, Script, Timeline};
use faultline_kernel::{Action, NodeId};

const CRASH: Text = Text::new("Think of a crash.", "想一想：如果有机器崩溃呢？");
const PAUSE: Text = Text::new("Think of a long pause.", "想一想：如果有进程长时间暂停呢？");
const LOST: Text = Text::new("Think of a lost message.", "想一想：如果消息丢了呢？");
const TWICE: Text = Text::new("Think of a message that comes twice.", "想一想：如果消息重复了呢？");
const LATE: Text = Text::new("Think of a message that comes late.", "想一想：如果消息迟到了呢？");
const ORDER: Text =
    Text::new("It takes no fault, only another order.", "不需要故障，换个执行顺序就行。");
const MACHINE: Text = Text::new("Watch {}.", "留意 {}。");
const WIRE: Text = Text::new("Watch what {} sends to {}.", "留意 {} 发给 {} 的消息。");
const MOMENT: Text =
    Text::new("The moment is step {} of the healthy run.", "时机在正常运行的第 {} 步。");
const GESTURE: Text =
    Text::new("There, do this: {}. Then play to the end.", "就在这一步：{}。然后播放到结束。");

/// Starts a run with the requests among these rules, and without their faults.
pub fn healthy(setup: &Setup, rules: &[Rule]) -> Timeline {
    let is_request = |rule: &&Rule| matches!(rule.instruction, Instruction::Do(Action::Command(_)));
    Timeline::new(setup.clone(), rules.iter().filter(is_request).cloned().collect())
}

/// Prints a run up to its damage, if it has broken the goal by its current step.
pub fn solution(run: &Timeline, goal: Law) -> Option<String> {
    let (_, step) = run.broken().into_iter().find(|(law, _)| *law == goal)?;
    let end = if goal.is_of_the_end { run.position() } else { step as usize };
    Some(Script::new(run.setup().clone(), run.rules().to_vec(), run.moves(end)).to_string())
}

/// The task of breaking one goal.
pub struct BreakIt {
    goal: Law,
    /// The healthy run, up to the moment of the hinted gesture.
    pub moment: Timeline,
    /// The gesture that the hints lead to. `None` if the lesson's run has only requests.
    pub gesture: Option<Interference>,
}

impl BreakIt {
    /// The number of the hint that names the moment, from 1.
    pub const MOMENT_HINT: usize = 3;

    /// Makes the task from a lesson's run, played to its end.
    pub fn new(scripted: &Timeline, goal: Law) -> BreakIt {
        let mut moment = healthy(scripted.setup(), scripted.rules());
        for entry in scripted.branch().log() {
            let is_healthy =
                entry.by == By::Director || matches!(entry.step.action, Action::Command(_));
            if !is_healthy || moment.step().is_err() {
                break;
            }
        }
        let mut gesture = interference::list(scripted, scripted.len())
            .into_iter()
            .find(|entry| !entry.is_routine());
        // A pause is the only fault on the stage that ends by itself.
        if let Some(gesture) = &mut gesture
            && !matches!(gesture.action(), Some(Action::Pause(_)))
        {
            gesture.lasts = None;
        }
        BreakIt { goal, moment, gesture }
    }

    /// Starts a run that has only the first request, so that its length does not reveal the hinted moment.
    pub fn opening(&self) -> Timeline {
        let mut run = Timeline::new(self.moment.setup().clone(), self.moment.rules().to_vec());
        // A run without requests stays at its start.
        let _ = run.step();
        run
    }

    /// Tells whether a run has broken the goal by its current step.
    pub fn is_won_by(&self, run: &Timeline) -> bool {
        run.broken().iter().any(|(law, _)| *law == self.goal)
    }

    pub fn solution(&self, run: &Timeline) -> Option<String> {
        solution(run, self.goal)
    }

    /// Lists the hints: the kind of gesture, its place, its moment, and the gesture itself.
    pub fn hints(&self, lang: Lang) -> Vec<String> {
        let Some(gesture) = &self.gesture else { return Vec::new() };
        let names = narrate::spoken_names(lang, self.moment.world());
        let say = |text: Text, nodes: &[NodeId]| {
            let nodes: Vec<String> = nodes.iter().map(|node| names[node.index()].clone()).collect();
            fill(text.say(lang), &nodes)
        };
        let mut deed = narrate::suggestion(lang, &self.moment, gesture);
        let (kind, place) = match gesture.instructions[0] {
            Instruction::Fire { node, .. } => {
                deed = say(stage::RUN_NEXT_OF, &[node]);
                (ORDER, say(MACHINE, &[node]))
            }
            Instruction::Do(Action::Crash { node, .. }) => (CRASH, say(MACHINE, &[node])),
            Instruction::Do(Action::Pause(node)) => (PAUSE, say(MACHINE, &[node])),
            Instruction::Do(Action::Cut(from, to)) => (LOST, say(WIRE, &[from, to])),
            Instruction::Do(Action::Drop(at)) => (LOST, say(WIRE, &[at.from, at.to])),
            Instruction::Do(Action::Duplicate(at)) => (TWICE, say(WIRE, &[at.from, at.to])),
            Instruction::Do(Action::Delay(at, _)) => (LATE, say(WIRE, &[at.from, at.to])),
            Instruction::Do(_) => return Vec::new(),
        };
        let moment = fill(MOMENT.say(lang), &[self.moment.position().to_string()]);
        vec![say(kind, &[]), place, moment, fill(GESTURE.say(lang), &[deed])]
    }
}
