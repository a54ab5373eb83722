//! The menu of faults at a lesson's goal: only the one fault that the learner has.

use super::{FaultMenu, MenuChoice};
use crate::engine::Instruction;
use crate::engine::weak_spots::OpenFault;
use crate::kernel::{Action, InFlight, NodeId};
use crate::page::learn::view::your_turn::AGAIN;
use crate::page::state::Act;
use crate::stage::Icon;
use crate::words::text::fill;
use crate::words::{Text, narrate};

/// The part of a picture that was pressed.
#[derive(Clone, Copy)]
pub(in crate::page) enum GoalTarget {
    Node(NodeId),
    Message(InFlight),
    Wire([NodeId; 2]),
}

/// Says how a goal's fault is placed.
pub(in crate::page) fn how_to_place(fault: &OpenFault) -> Text {
    match fault.action {
        _ if fault.hits_messages() => {
            Text::new("Tap the message that you choose.", "点你选中的那条消息。")
        }
        Action::Command(_) => {
            Text::new("Tap a lane at the moment that you choose.", "在泳道上点你选中的时刻。")
        }
        _ => Text::new(
            "Tap a server’s lane at the moment that you choose.",
            "在某台服务器的泳道上，点你选中的时刻。",
        ),
    }
}

impl FaultMenu<'_> {
    /// Offers the goal's fault after a step, or a new attempt once it is spent. `None` where no goal is open.
    pub(in crate::page) fn for_goal(
        &self,
        step: usize,
        target: GoalTarget,
    ) -> Option<Vec<MenuChoice>> {
        let lecture = self.run.lecture()?;
        let fault = &lecture.goal().filter(|goal| !goal.is_order())?.fault;
        if lecture.shows_own_try() {
            return Some(vec![MenuChoice {
                act: Act::LessonHere,
                ..self.choice(Icon::RESTART, AGAIN, "", &[])
            }]);
        }
        let world = lecture.timeline().branch().world(step);
        let choice = |icon, text: Text, values: &[String], actions: Vec<Action>| MenuChoice {
            icon,
            text: fill(text.say(self.lang), values),
            act: Act::Give(actions.into_iter().map(Instruction::Do).collect(), fault.lasts),
        };
        let (icon, text) = match fault.action {
            Action::Drop(_) => {
                (Icon::CROSS, Text::new("Lose “{}” from {} to {}", "丢弃 {1} 发往 {2} 的“{0}”"))
            }
            Action::Delay(..) => {
                (Icon::CLOCK, Text::new("Delay “{}” from {} to {}", "延迟 {1} 发往 {2} 的“{0}”"))
            }
            Action::Duplicate(_) => {
                (Icon::COPY, Text::new("Duplicate “{}” from {} to {}", "复制 {1} 发往 {2} 的“{0}”"))
            }
            Action::Command(_) => {
                (Icon::RESUME, Text::new("Send the request here", "此时发起请求"))
            }
            Action::Pause(_) => (Icon::PAUSE, Text::new("Pause {} here", "此时暂停 {}")),
            Action::Cut(..) => (Icon::SCISSORS, Text::new("Cut {} off here", "此时隔离 {}")),
            Action::Jump(..) | Action::Skew(..) => {
                (Icon::CLOCK, Text::new("Change {}’s clock here", "此时拨动 {} 的时钟"))
            }
            _ => (Icon::POWER, Text::new("Crash {} here", "此时让 {} 崩溃")),
        };
        let nodes = match target {
            GoalTarget::Node(node) => vec![node],
            GoalTarget::Message(at) => vec![at.from, at.to],
            GoalTarget::Wire(ends) => ends.into(),
        };
        let is_meant = |at: InFlight| match target {
            GoalTarget::Message(pressed) => at == pressed,
            _ => nodes.iter().all(|node| [at.from, at.to].contains(node)),
        };
        let on_messages =
            world.flights().into_iter().filter(|flight| is_meant(flight.at)).filter_map(|flight| {
                let values = [
                    narrate::phrase(self.lang, &flight.short),
                    self.name(flight.at.from),
                    self.name(flight.at.to),
                ];
                Some(choice(icon, text, &values, vec![fault.on_message(flight.at)?]))
            });
        let on_nodes = nodes.iter().filter_map(|node| {
            let actions = fault.on_node(step.min(fault.without.len()), *node);
            (!actions.is_empty()).then(|| choice(icon, text, &[self.name(*node)], actions))
        });
        let mut choices: Vec<_> = on_messages.chain(on_nodes).collect();
        choices.dedup_by(|one, other| one.act == other.act);
        Some(choices)
    }

    /// Says why a goal's menu is empty.
    pub(in crate::page) fn goal_remark(&self) -> Option<String> {
        let text = match self.run.lecture()?.goal()?.fault.hits_messages() {
            true => Text::new(
                "No message is under way here. Tap one.",
                "这里没有在途的消息，请直接点一条消息。",
            ),
            false => Text::new(
                "Your fault does not fit here. Choose another machine or moment.",
                "你的故障不能放在这里，请换一台机器或换个时刻。",
            ),
        };
        Some(text.say(self.lang).into())
    }
}
