//! Instructions as phrases: what a person or a script wants done.

use faultline_arenas::gateway::asks_again;
use faultline_arenas::wording::{Phrase, next_statement};
use faultline_kernel::text::fill;
use faultline_kernel::{Action, InFlight, Jump, NodeId, Rate, Span};

use super::fragments::{factor, list, name, ordinal, quoted, span};
use super::labels::phrase;
use super::names::{shown_names, spoken_names};
use crate::replay::interference::{Interference, Source};
use crate::run::partition::Partition;
use crate::script::Omission;
use crate::words::{Lang, Text, say};
use crate::{Instruction, Timeline};

/// Describes an instruction, such as `pause worker-a for 40 s`.
pub(crate) fn instruction_phrase(
    lang: Lang,
    names: &[String],
    instruction: &Instruction,
    lasts: Option<Span>,
) -> String {
    let phrase = match instruction {
        Instruction::Do(action) => {
            action_phrase(lang, names, action, &|at| message_phrase(lang, names, at))
        }
        Instruction::Fire { node, timer } if *timer == next_statement().name => fill(
            Text::new("{} runs a statement", "{} 执行一条语句").say(lang),
            &[name(names, *node)],
        ),
        Instruction::Fire { node, timer } => {
            let text = Text::new("fire {}’s timer {} now", "让 {} 的定时器{}立即触发");
            fill(text.say(lang), &[name(names, *node), quoted(timer)])
        }
    };
    lasting(lang, phrase, lasts)
}

fn lasting(lang: Lang, phrase: String, lasts: Option<Span>) -> String {
    match lasts {
        None => phrase,
        Some(lasts) => {
            fill(Text::new("{} for {}", "{}，持续 {}").say(lang), &[phrase, span(lang, lasts)])
        }
    }
}

/// Formats the two sides of a partition, such as `replica-a | replica-b, replica-c`.
/// A large side with all other nodes is not spelled out: it may include an idle node, which no picture shows.
pub fn groups(lang: Lang, names: &[String], partition: &Partition) -> String {
    const MOST_NAMED: usize = 3;
    let group = |nodes: &Vec<_>| {
        if nodes.len() > MOST_NAMED && nodes.len() + 1 == names.len() {
            return Text::new("all others", "其余节点").say(lang).to_owned();
        }
        nodes
            .iter()
            .map(|it| name(names, *it))
            .collect::<Vec<_>>()
            .join(Text::new(", ", "、").say(lang))
    };
    partition.0.each_ref().map(group).join(" | ")
}

/// Describes an interference with a run, without its duration. Names a message by its short label.
pub fn interference(lang: Lang, run: &Timeline, it: &Interference) -> String {
    let (names, first) = (shown_names(lang, run.world()), &it.instructions[0]);
    let (text, values) =
        match (first, Partition::made_by(&it.instructions, &run.world().machines())) {
            (_, Some(partition)) if it.is_repair() => {
                (Text::new("reconnect {}", "重新连通 {}"), vec![groups(lang, &names, &partition)])
            }
            (_, Some(partition)) => {
                (Text::new("partition {}", "分区 {}"), vec![groups(lang, &names, &partition)])
            }
            _ if changed_link(first).is_some() => {
                let text = match (first.slow(), it.is_repair()) {
                    (None, true) => Text::new("reconnect {}", "接通 {}"),
                    (None, false) => Text::new("cut {}", "切断 {}"),
                    (Some(_), true) => Text::new("speed up {}", "恢复速度 {}"),
                    (Some(_), false) => Text::new("slow {}", "减速 {}"),
                };
                (text, vec![changed_links(lang, &names, it)])
            }
            (Instruction::Fire { node, timer }, _) if asks_again(timer) => {
                (Text::new("{} asks again", "{} 重试"), vec![name(&names, *node)])
            }
            (Instruction::Fire { node, timer }, _)
                if *timer == next_statement().name
                    && let Some(keyword) = statement(run, it, *node) =>
            {
                (Text::new("{} runs {}", "{} 执行 {}"), vec![name(&names, *node), keyword.into()])
            }
            (Instruction::Do(Action::Command(nth)), _) => (
                Text::new("request: {}", "请求：{}"),
                vec![phrase(lang, &run.world().command_label(*nth))],
            ),
            (
                Instruction::Do(
                    action @ (Action::Drop(at) | Action::Duplicate(at) | Action::Delay(at, _)),
                ),
                _,
            ) => {
                let text = match action {
                    Action::Drop(_) => Text::new("lose {}{} → {}", "丢弃 {}{} → {}"),
                    Action::Duplicate(_) => Text::new("duplicate {}{} → {}", "重复投递 {}{} → {}"),
                    _ => Text::new("delay {}{} → {}", "延迟 {}{} → {}"),
                };
                let short = envelope(run, it, *at).map(|it| quoted(&phrase(lang, &it)) + " ");
                (text, vec![short.unwrap_or_default(), name(&names, at.from), name(&names, at.to)])
            }
            _ => return instruction_phrase(lang, &spoken_names(lang, run.world()), first, None),
        };
    run.renamed(fill(text.say(lang), &values))
}

/// Describes an interference of `first` that the cured run omits, and how to fix the script.
pub fn omission(lang: Lang, first: &Timeline, omission: &Omission) -> String {
    let text = if omission.needs_replay {
        Text::new(
            "The cure runs without “{}”. To repeat it, add the line “replay faults” below “run”.",
            "修复后的运行缺少“{}”。要重放它，请在 run 下面加一行 replay faults。",
        )
    } else {
        Text::new(
            "The cure runs without “{}”, which has no counterpart there. Add one below “cure”, or choose another cure.",
            "修复后的运行缺少“{}”，因为找不到对应的目标或时机。请在 cure 下面补上对应的操作，或换一种修复。",
        )
    };
    fill(text.say(lang), &[interference(lang, first, &omission.made)])
}

/// Returns the keyword of the SQL statement that the user let `node` run.
fn statement(run: &Timeline, turn: &Interference, node: NodeId) -> Option<&'static str> {
    let Source::Hand(steps, _) = &turn.source else { return None };
    run.branch().world(steps.start - 1).card(node)?.code()?.keyword()
}

/// Lists the links that an interference cuts, slows or repairs: `worker-a ↔ redis and worker-a → bank`.
pub(super) fn changed_links(lang: Lang, names: &[String], made: &Interference) -> String {
    let links = made.instructions.iter().filter_map(changed_link);
    let wire = |(from, to)| match links.clone().any(|link| link == (to, from)) {
        true => (from < to).then(|| format!("{} ↔ {}", name(names, from), name(names, to))),
        false => Some(format!("{} → {}", name(names, from), name(names, to))),
    };
    list(lang, &Vec::from_iter(links.clone().filter_map(wire)))
}

pub(super) fn changed_link(instruction: &Instruction) -> Option<(NodeId, NodeId)> {
    match *instruction {
        Instruction::Do(Action::Cut(from, to) | Action::Heal(from, to)) => Some((from, to)),
        _ => instruction.slow().map(|slow| (slow.from, slow.to)),
    }
}

/// Describes a fault that the learner could inject, with its duration. Names a message under way by its short label.
pub fn suggestion(lang: Lang, run: &Timeline, fault: &Interference) -> String {
    let (names, first) = (spoken_names(lang, run.world()), &fault.instructions[0]);
    let message = |at: InFlight| {
        if at.is_every() {
            return message_phrase(lang, &names, at);
        }
        let flight = run.world().flights().into_iter().find(|flight| flight.at == at);
        let short = flight.map(|flight| quoted(&phrase(lang, &flight.short)));
        let short = short.unwrap_or_else(|| Text::new("a message", "消息").say(lang).into());
        let [from, to] = [at.from, at.to].map(|node| name(&names, node));
        say(lang, "{} from {} to {}", "从 {1} 发往 {2} 的{0}", &[&short, &from, &to])
    };
    let what = match first {
        Instruction::Do(Action::Cut(..)) | Instruction::Fire { .. } => {
            interference(lang, run, fault)
        }
        Instruction::Do(action) => action_phrase(lang, &names, action, &message),
    };
    if matches!(fault.action(), Some(Action::Crash { .. })) && fault.lasts == Some(Span::ZERO) {
        return fill(Text::new("{}, and restart it at once", "{}并立即重启").say(lang), &[what]);
    }
    run.renamed(lasting(lang, what, fault.lasts))
}

/// Describes a crash during `step`, after `sends` messages were sent: `Crash bank after writing, before sending`.
pub fn crash_within(lang: Lang, run: &Timeline, step: usize, sends: u16) -> Option<String> {
    let (record, names) = (run.record(step)?, spoken_names(lang, run.world()));
    let node = name(&names, record.node?);
    if sends == Action::SAVING {
        let words =
            Text::new("Crash {} after sending, before saving", "让 {} 在发送之后、落盘之前崩溃");
        return Some(fill(words.say(lang), &[node]));
    }
    let Some(last) = sends.checked_sub(1) else {
        return Some(say(
            lang,
            "Crash {} after writing, before sending",
            "让 {} 在写盘之后、发送之前崩溃",
            &[&node],
        ));
    };
    let sent = record.sent.get(usize::from(last))?;
    let (message, to) = (quoted(&phrase(lang, &sent.short)), name(&names, sent.at.to));
    let words = Text::new("Crash {} after sending {} to {}", "让 {0} 向 {2} 发出{1}后崩溃");
    Some(run.renamed(fill(words.say(lang), &[node, message, to])))
}

fn envelope(run: &Timeline, it: &Interference, at: InFlight) -> Option<Phrase> {
    let Source::Hand(steps, _) = &it.source else { return None };
    let line = run.index().messages().get(run.under_way(steps.start - 1).number(at)? as usize)?;
    Some(
        run.branch()
            .cached_record(line.sent as usize)?
            .sent
            .get(usize::from(line.nth_send?))?
            .short
            .clone(),
    )
}

/// Names a message by its position on its link: `message 1 from worker-a to bank`.
pub(crate) fn message_phrase(lang: Lang, names: &[String], at: InFlight) -> String {
    let node = |id| name(names, id);
    let words = match at.is_every() {
        true => Text::new("every message from {} to {}", "从 {} 发往 {} 的每条消息"),
        false => Text::new("message {2} from {0} to {1}", "从 {} 发往 {} 的第 {} 条消息"),
    };
    fill(words.say(lang), &[node(at.from), node(at.to), ordinal(at.nth)])
}

fn action_phrase(
    lang: Lang,
    names: &[String],
    action: &Action,
    message: &dyn Fn(InFlight) -> String,
) -> String {
    let node = |id| name(names, id);
    let time = |by| span(lang, by);
    let (text, values) = match *action {
        Action::Elapse => (Text::new("let time pass", "让时间流逝"), vec![]),
        Action::Deliver(at) => (Text::new("deliver {} now", "立即送达{}"), vec![message(at)]),
        Action::Drop(at) => (Text::new("lose {}", "丢弃{}"), vec![message(at)]),
        Action::Duplicate(at) => (Text::new("duplicate {}", "重复投递{}"), vec![message(at)]),
        Action::Delay(at, by) => {
            (Text::new("delay {} by {}", "把{}延迟 {}"), vec![message(at), time(by)])
        }
        Action::Fire { node: id, timer } => (
            Text::new("fire {}’s timer number {} now", "让 {} 的第 {} 个定时器立即触发"),
            vec![node(id), ordinal(timer)],
        ),
        Action::Command(Action::FIRST_FURTHER..) => {
            (Text::new("send a further request", "追加一个请求"), vec![])
        }
        Action::Command(nth) => (
            Text::new("send the customer’s request {}", "发出用户的第 {} 个请求"),
            vec![ordinal(nth)],
        ),
        Action::Crash { node: id, keep: 0 } => {
            (Text::new("crash {}", "让 {} 崩溃"), vec![node(id)])
        }
        Action::Crash { node: id, keep } => (
            Text::new(
                "crash {}, keeping {} of its unsynced writes",
                "让 {} 崩溃，保留 {} 次未落盘的写入",
            ),
            vec![node(id), keep.to_string()],
        ),
        Action::CrashSending { node: id, sends: 0 } => (
            Text::new(
                "crash {} before it sends its next message",
                "让 {} 在发出下一条消息之前崩溃",
            ),
            vec![node(id)],
        ),
        Action::CrashSending { node: id, sends: Action::SAVING } => (
            Text::new("crash {} after sending, before saving", "让 {} 在发送之后、落盘之前崩溃"),
            vec![node(id)],
        ),
        Action::CrashSending { node: id, sends } => (
            Text::new(
                "crash {} after it has sent {} more of its messages",
                "让 {} 再发出 {} 条消息后崩溃",
            ),
            vec![node(id), sends.to_string()],
        ),
        Action::Restart(id) => (Text::new("restart {}", "重启 {}"), vec![node(id)]),
        Action::Pause(id) => (Text::new("pause {}", "让 {} 暂停"), vec![node(id)]),
        Action::Resume(id) => (Text::new("resume {}", "恢复 {}"), vec![node(id)]),
        Action::Jump(id, Jump::Forward(by)) => (
            Text::new("set {}’s clock forward by {}", "把 {} 的时钟拨快 {}"),
            vec![node(id), time(by)],
        ),
        Action::Jump(id, Jump::Back(by)) => (
            Text::new("set {}’s clock back by {}", "把 {} 的时钟拨慢 {}"),
            vec![node(id), time(by)],
        ),
        Action::Skew(id, Rate::TRUE) => (
            Text::new("let {}’s clock run at normal speed", "让 {} 的时钟恢复正常速度"),
            vec![node(id)],
        ),
        Action::Skew(id, rate) => (
            Text::new("let {}’s clock run at {} times normal speed", "让 {} 的时钟以 {} 倍速运行"),
            vec![node(id), factor(rate)],
        ),
        Action::Cut(from, to) => (
            Text::new("cut the link from {} to {}", "切断从 {} 到 {} 的链路"),
            vec![node(from), node(to)],
        ),
        Action::Heal(from, to) => (
            Text::new("restore the link from {} to {}", "恢复从 {} 到 {} 的链路"),
            vec![node(from), node(to)],
        ),
    };
    fill(text.say(lang), &values)
}
