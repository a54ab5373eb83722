//! Faults as clauses: crashes, pauses, cut links, lost messages, clocks.

use faultline_arenas::simulation::StepRecord;
use faultline_kernel::text::fill;
use faultline_kernel::{Action, Jump, Rate};

use super::fragments::{factor, name, quoted, span};
use crate::words::{Lang, Text, say};

/// Describes a step's fault, repair or wait as a clause. Returns `None` for a delivery, a timer or a command.
pub(super) fn fault_clause(lang: Lang, names: &[String], record: &StepRecord) -> Option<String> {
    let node = |id| name(names, id);
    let time = |by| span(lang, by);
    let (text, values) = match record.step.action {
        Action::Elapse => (
            Text::new("Nothing happens for {}", "{}内没有发生任何事"),
            vec![time(record.step.wait)],
        ),
        Action::Drop(at) => {
            let message = record.arrived.as_ref().map(|arrived| quoted(&arrived.text));
            let unknown = Text::new("A message", "一条消息").say(lang);
            let message = message.unwrap_or_else(|| unknown.into());
            return Some(lost(lang, &message, &node(at.from), &node(at.to), Text::new("", "")));
        }
        Action::Duplicate(at) => (
            Text::new(
                "A message from {} to {} is duplicated, and will arrive twice",
                "从 {} 发往 {} 的一条消息被重复投递，会到达两次",
            ),
            vec![node(at.from), node(at.to)],
        ),
        Action::Delay(at, by) if at.is_every() && by.is_zero() => (
            Text::new("The link from {} to {} is fast again", "从 {} 到 {} 的链路恢复正常速度"),
            vec![node(at.from), node(at.to)],
        ),
        Action::Delay(at, by) if at.is_every() => (
            Text::new(
                "The link from {} to {} becomes slow: each message takes {} longer",
                "从 {} 到 {} 的链路变慢了：每条消息多花 {}",
            ),
            vec![node(at.from), node(at.to), time(by)],
        ),
        Action::Delay(at, by) => (
            Text::new(
                "A message from {} to {} is delayed by {}",
                "从 {} 发往 {} 的一条消息被延迟 {}",
            ),
            vec![node(at.from), node(at.to), time(by)],
        ),
        Action::Crash { node: id, .. } if record.changes.iter().any(|change| change.on_disk) => (
            Text::new(
                "{} crashes: its memory and timers are lost, and what it had written but not yet forced to disk",
                "{} 崩溃了：内存和定时器丢失，已写入但尚未落盘的内容也丢失了",
            ),
            vec![node(id)],
        ),
        Action::Crash { node: id, .. } => (
            Text::new(
                "{} crashes: its memory and timers are lost, its disk stays",
                "{} 崩溃了：内存和定时器丢失，磁盘还在",
            ),
            vec![node(id)],
        ),
        Action::CrashSending { node: id, sends: 0 } => (
            Text::new(
                "{} will crash before it sends its next message",
                "{} 将在发出下一条消息之前崩溃",
            ),
            vec![node(id)],
        ),
        Action::CrashSending { node: id, sends: Action::SAVING } => (
            Text::new(
                "{} will crash after sending, before saving",
                "{} 将在发送之后、落盘之前崩溃",
            ),
            vec![node(id)],
        ),
        Action::CrashSending { node: id, sends } => (
            Text::new(
                "{} will crash after it has sent {} more of its messages",
                "{} 将在再发出 {} 条消息后崩溃",
            ),
            vec![node(id), sends.to_string()],
        ),
        Action::Restart(id) => (
            Text::new(
                "{} restarts, with only what is on its disk",
                "{} 重新启动，只剩磁盘上的内容",
            ),
            vec![node(id)],
        ),
        Action::Pause(id) => (
            Text::new("{} is paused; messages to it wait", "{} 暂停了；发给它的消息都在等待"),
            vec![node(id)],
        ),
        Action::Resume(id) => (
            Text::new(
                "{} resumes where it stopped, unaware that time has passed",
                "{} 从停下的地方继续，不知道时间已经过去",
            ),
            vec![node(id)],
        ),
        Action::Jump(id, Jump::Forward(by)) => (
            Text::new("{}’s clock is set forward by {}", "{} 的时钟被拨快 {}"),
            vec![node(id), time(by)],
        ),
        Action::Jump(id, Jump::Back(by)) => (
            Text::new("{}’s clock is set back by {}", "{} 的时钟被拨慢 {}"),
            vec![node(id), time(by)],
        ),
        Action::Skew(id, Rate::TRUE) => (
            Text::new("{}’s clock runs at normal speed again", "{} 的时钟恢复正常速度"),
            vec![node(id)],
        ),
        Action::Skew(id, rate) => (
            Text::new(
                "{}’s clock now runs at {} times normal speed",
                "{} 的时钟开始以 {} 倍速运行",
            ),
            vec![node(id), factor(rate)],
        ),
        Action::Cut(from, to) => (
            Text::new("The link from {} to {} is cut", "从 {} 到 {} 的链路断了"),
            vec![node(from), node(to)],
        ),
        Action::Heal(from, to) => (
            Text::new("The link from {} to {} is restored", "从 {} 到 {} 的链路恢复了"),
            vec![node(from), node(to)],
        ),
        Action::Deliver(_) | Action::Fire { .. } | Action::Command(_) => return None,
    };
    Some(fill(text.say(lang), &values))
}

/// Describes a lost message, followed by the reason `why`.
pub(super) fn lost(lang: Lang, message: &str, from: &str, to: &str, why: Text) -> String {
    let why = why.say(lang);
    say(
        lang,
        "{} from {} to {} is lost{}",
        "从 {1} 发往 {2} 的{0}丢失了{3}",
        &[message, from, to, why],
    )
}
