//! The menu of faults at a lesson's goal: only the one fault that the learner has.

use super::content::{MenuContent, MenuSubject};
use super::{FaultMenu, MenuChoice, flight_of};
use crate::engine::weak_spots::OpenFault;
use crate::kernel::{Action, InFlight, NodeId};
use crate::page::learn::view::your_turn::AGAIN;
use crate::page::run::Run;
use crate::page::selection::Selection;
use crate::page::state::Act;
use crate::stage::Icon;
use crate::words::text::fill;
use crate::words::{Text, narrate};

const AFTER_STEP: Text = Text::new("After step {}", "第 {} 步之后");
const NO_MESSAGE: Text = Text::new(
    "No message is under way here. Choose another moment.",
    "这里没有在途的消息，请换个时刻。",
);
const NO_FIT: Text = Text::new(
    "Your fault does not fit here. Choose another machine or moment.",
    "你的故障不能放在这里，请换一台机器或换个时刻。",
);

/// The kind of thing that a goal's fault hits.
#[derive(Clone, Copy, PartialEq)]
pub(in crate::page) enum GoalTarget {
    Machine,
    Message,
}

impl GoalTarget {
    /// Returns what the learner has to pick, while a goal waits for its fault.
    pub(in crate::page) fn of(run: &Run) -> Option<GoalTarget> {
        let lecture = run.lecture().filter(|lecture| !lecture.shows_own_try())?;
        let fault = &lecture.goal().filter(|goal| !goal.is_order())?.fault;
        Some(if fault.hits_messages() { GoalTarget::Message } else { GoalTarget::Machine })
    }
}

/// Says how a goal's fault is placed.
pub(in crate::page) fn how_to_place(fault: &OpenFault) -> Text {
    match fault.action {
        Action::Drop(_) => Text::new("Tap the message to lose.", "点击要丢弃的消息。"),
        Action::Duplicate(_) => {
            Text::new("Tap the message to duplicate.", "点击要重复投递的消息。")
        }
        _ if fault.hits_messages() => Text::new("Tap the message to delay.", "点击要延迟的消息。"),
        Action::Command(_) => {
            Text::new("Tap a lane at the moment that you choose.", "在泳道上选一个时刻点击。")
        }
        _ => Text::new(
            "Tap a server’s lane at the moment that you choose.",
            "在某台服务器的泳道上，选一个时刻点击。",
        ),
    }
}

fn icon_and_text(fault: &OpenFault) -> (Icon, Text) {
    match fault.action {
        Action::Drop(_) => {
            (Icon::CROSS, Text::new("Lose “{}” from {} to {}", "丢弃 {1} 发往 {2} 的“{0}”"))
        }
        Action::Delay(..) => {
            (Icon::CLOCK, Text::new("Delay “{}” from {} to {}", "延迟 {1} 发往 {2} 的“{0}”"))
        }
        Action::Duplicate(_) => {
            (Icon::COPY, Text::new("Duplicate “{}” from {} to {}", "复制 {1} 发往 {2} 的“{0}”"))
        }
        Action::Command(_) => (Icon::RESUME, Text::new("Send the request here", "此时发起请求")),
        Action::Pause(_) => (Icon::PAUSE, Text::new("Pause {} here", "此时暂停 {}")),
        Action::Cut(..) => (Icon::SCISSORS, Text::new("Cut {} off here", "此时隔离 {}")),
        Action::Jump(..) | Action::Skew(..) => {
            (Icon::CLOCK, Text::new("Change {}’s clock here", "此时拨动 {} 的时钟"))
        }
        _ => (Icon::POWER, Text::new("Crash {} here", "此时让 {} 崩溃")),
    }
}

impl FaultMenu<'_> {
    /// Offers the goal's fault, or a new attempt once it is spent. `None` where no goal is open. The lesson gives the
    /// fault its length.
    pub(super) fn goal_content(&self, subject: &MenuSubject) -> Option<MenuContent> {
        let (lecture, run) = (self.run.lecture()?, self.run.look());
        let fault = &lecture.goal().filter(|goal| !goal.is_order())?.fault;
        let here = run.position();
        let (step, nodes, message) = match *subject {
            MenuSubject::Selected(Selection::Node(node) | Selection::Timer { node, .. }) => {
                (here, vec![node], None)
            }
            MenuSubject::Selected(Selection::Message(number)) => {
                let at = flight_of(&run, number)?.at;
                (here, vec![at.from, at.to], Some(at))
            }
            MenuSubject::Selected(Selection::Step(step)) if fault.hits_messages() => {
                let arrived = run.record(step).and_then(|record| Some(record.arrived.as_ref()?.at));
                (step - usize::from(arrived.is_some()), Vec::new(), arrived)
            }
            // The playhead crosses all lanes.
            MenuSubject::Selected(Selection::Step(step)) => {
                let acting = run.index().node(step);
                let others = run.world().world().node_ids().filter(|node| Some(*node) != acting);
                (step, acting.into_iter().chain(others).collect(), None)
            }
            MenuSubject::Wire(ends) => (here, ends.into(), None),
            MenuSubject::Wall(_) => return None,
        };
        let title = fill(AFTER_STEP.say(self.lang), &[step.to_string()]);
        let mut content = MenuContent { title, ..MenuContent::default() };
        if lecture.shows_own_try() {
            let again = AGAIN.say(self.lang).into();
            content.usual.push(MenuChoice::of_act(Icon::RESTART, again, Act::LessonHere));
        } else if fault.hits_messages() {
            content.usual = self.goal_on_messages(fault, step, &|at| match message {
                Some(pressed) => at == pressed,
                None => nodes.iter().all(|node| [at.from, at.to].contains(node)),
            });
        } else {
            nodes.iter().for_each(|node| self.add_goal_on_node(&mut content, fault, step, *node));
            content.usual.dedup_by(|one, other| one.act == other.act);
        }
        if content.usual.is_empty() {
            let why = if fault.hits_messages() { NO_MESSAGE } else { NO_FIT };
            content.remarks.push(why.say(self.lang).into());
        }
        Some(content)
    }

    fn goal_on_messages(
        &self,
        fault: &OpenFault,
        step: usize,
        is_meant: &dyn Fn(InFlight) -> bool,
    ) -> Vec<MenuChoice> {
        let (icon, text) = icon_and_text(fault);
        let flights = self.run.look().branch().world(step).flights();
        let choices =
            flights.into_iter().filter(|flight| is_meant(flight.at)).filter_map(|flight| {
                let [from, to] = [flight.at.from, flight.at.to].map(|node| self.name(node));
                let text = fill(
                    text.say(self.lang),
                    &[narrate::phrase(self.lang, &flight.short), from, to],
                );
                Some(MenuChoice::new(icon, text, &[fault.on_message(flight.at)?]).after(step))
            });
        choices.collect()
    }

    /// Adds the fault after `step`. A crash may also come within that step or the next, if it is the node's.
    fn add_goal_on_node(
        &self,
        content: &mut MenuContent,
        fault: &OpenFault,
        step: usize,
        node: NodeId,
    ) {
        let actions = fault.on_node(step.min(fault.without.len()), node);
        if actions.is_empty() {
            return;
        }
        let (icon, text) = icon_and_text(fault);
        content.usual.push(self.choice(icon, text, &self.name(node), &actions).after(step));
        let run = self.run.look();
        let can_be_split = |step: &usize| {
            !run.crash_points(*step).is_empty() && run.index().node(*step) == Some(node)
        };
        if matches!(actions[..], [Action::Crash { .. }])
            && let Some(split) = (step..=run.len().min(step + 1)).find(can_be_split)
        {
            for (sends, crash) in
                run.crash_points(split).into_iter().zip(self.within_taken_step(split))
            {
                match sends {
                    0 | Action::SAVING => content.usual.push(crash),
                    _ => content.rare.push(crash),
                }
            }
        }
    }
}
