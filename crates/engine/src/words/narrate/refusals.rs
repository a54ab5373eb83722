//! Why an action is not possible, and what to do instead.

use faultline_kernel::text::fill;
use faultline_kernel::{Action, Refusal};

use super::fragments::{name, ordinal, span};
use crate::Misfire;
use crate::words::{Lang, Text, say};

pub(crate) fn misfire_sentence(lang: Lang, names: &[String], misfire: &Misfire) -> String {
    let why = refusal(lang, names, &misfire.why);
    match misfire.line {
        0 => {
            say(lang, "A planned change was not possible. {}", "计划中的改动未能执行。{}", &[&why])
        }
        line => say(
            lang,
            "Line {} of the script was not possible. {}",
            "脚本第 {} 行未能执行。{}",
            &[&line.to_string(), &why],
        ),
    }
}

pub fn refusal(lang: Lang, names: &[String], refusal: &Refusal) -> String {
    let node = |id| name(names, id);
    let (text, values) = match *refusal {
        Refusal::NoSuchNode(id) => {
            let all = names.join(Text::new(", ", "、").say(lang));
            (
                Text::new("There is no node {}. The nodes are: {}.", "没有节点 {}。现有节点：{}。"),
                vec![id.to_string(), all],
            )
        }
        Refusal::NotInFlight(at) => (
            Text::new(
                "No message number {} is under way from {} to {}. Choose one that is drawn to the \
                 right of the playhead.",
                "没有第 {} 条从 {} 发往 {} 的在途消息。请选择播放头右侧画出的消息。",
            ),
            vec![ordinal(at.nth), node(at.from), node(at.to)],
        ),
        Refusal::NotInFront(at) => (
            Text::new(
                "The link from {} to {} keeps its messages in order. Deliver the one in front first.",
                "从 {} 到 {} 的链路保持消息顺序。请先送达排在最前面的那一条。",
            ),
            vec![node(at.from), node(at.to)],
        ),
        Refusal::ReceiverPaused(id) => (
            Text::new(
                "{} is paused and receives nothing. Resume it, or lose the message.",
                "{} 已暂停，什么也收不到。请先恢复它，或丢弃这条消息。",
            ),
            vec![node(id)],
        ),
        Refusal::LinkCut(from, to) => (
            Text::new(
                "The link from {} to {} is cut and keeps its messages. Restore the link first.",
                "从 {} 到 {} 的链路已断，消息都留在链路上。请先恢复链路。",
            ),
            vec![node(from), node(to)],
        ),
        Refusal::NeverTwice(at) => (
            Text::new(
                "The link from {} to {} is a TCP connection, which delivers nothing twice. \
                 Duplicate a message on another link.",
                "从 {} 到 {} 的链路是 TCP 连接，不会重复送达。请在别的链路上重复发送消息。",
            ),
            vec![node(at.from), node(at.to)],
        ),
        Refusal::NoSuchTimer(id) => (
            Text::new(
                "{} has no such timer running. Choose one that is drawn on its lane.",
                "{} 没有这个正在运行的定时器。请选择它泳道上画出的定时器。",
            ),
            vec![node(id)],
        ),
        Refusal::NoSuchCommand(Action::FIRST_FURTHER..) => (
            Text::new(
                "This run has reached its limit of further requests. Begin again for more.",
                "这次运行追加的请求已达上限。如需更多，请重新开始。",
            ),
            vec![],
        ),
        Refusal::NoSuchCommand(_) => (
            Text::new(
                "That request was sent already, or does not exist. Go back to before it was sent.",
                "这个请求已经发出过，或者并不存在。请退回到它发出之前。",
            ),
            vec![],
        ),
        Refusal::NotUp(id) => (
            Text::new(
                "{} is not running. Restart it if it has crashed, resume it if it is paused.",
                "{} 没有在运行。崩溃了就重启它，暂停了就恢复它。",
            ),
            vec![node(id)],
        ),
        Refusal::NotDown(id) => (
            Text::new(
                "{} has not crashed. Only a crashed node restarts.",
                "{} 没有崩溃。只有崩溃的节点才能重启。",
            ),
            vec![node(id)],
        ),
        Refusal::NotPaused(id) => (
            Text::new(
                "{} is not paused. Only a paused node resumes.",
                "{} 没有暂停。只有暂停的节点才能恢复。",
            ),
            vec![node(id)],
        ),
        Refusal::LinkAlready(from, to) if from == to => (
            Text::new(
                "{} has no link to itself. Choose two nodes.",
                "{} 没有通向自己的链路。请选择两个不同的节点。",
            ),
            vec![node(from)],
        ),
        Refusal::LinkAlready(from, to) => (
            Text::new(
                "The link from {} to {} is in that state already. Choose another link.",
                "从 {} 到 {} 的链路已经是这个状态。请选择另一条链路。",
            ),
            vec![node(from), node(to)],
        ),
        Refusal::DueBefore(due) => (
            Text::new(
                "Something else is due in {}. Wait no longer than that, or step on first.",
                "{}后有别的事情到期。等待不能超过这段时间，或者先前进一步。",
            ),
            vec![span(lang, due)],
        ),
    };
    super::capitalised(fill(text.say(lang), &values))
}
