//! A fault above a figure: its step, what it has done or will do, and whether it is over.

use faultline_arenas::simulation::Health;
use faultline_arenas::weakness::SpotFault;
use faultline_kernel::text::fill;
use faultline_kernel::{Action, Jump, NodeId};

use super::super::fragments::{factor, list, name, quoted, sentence, span};
use super::super::instructions::{changed_link, changed_links};
use super::super::labels::phrase;
use super::super::names::spoken_names;
use crate::replay::interference::Interference;
use crate::words::{Lang, Text, say};
use crate::{Instruction, RunFault, Timeline};

/// Describes the fault of `step` as seen from the run's current step. `is_further` means that the run has the user's
/// fault too.
pub(super) fn fault(lang: Lang, run: &Timeline, step: usize, is_further: bool) -> String {
    let all = RunFault::all(run);
    let Some(fault) = all.iter().rfind(|fault| fault.step <= step) else { return String::new() };
    let is_ahead = fault.strikes > run.position();
    let (verbs, subject, detail) = clause(lang, run, fault);
    let mut said = fill(verbs[usize::from(is_ahead)].say(lang), &[subject, detail]);
    said += &length(lang, run, fault, is_ahead);
    let moment = match is_further {
        true => Text::new("Also, at step {}, {}", "此外，在第 {} 步，{}"),
        false => Text::new("At step {}, {}", "在第 {} 步，{}"),
    };
    sentence(lang, &fill(moment.say(lang), &[fault.strikes.to_string(), said]))
}

/// Returns the fault's words in the past and the future, with their subject and a detail.
fn clause(lang: Lang, run: &Timeline, fault: &RunFault) -> ([Text; 2], String, String) {
    let names = spoken_names(lang, run.world());
    let tenses =
        |past, future, zh_past, zh_future| [Text::new(past, zh_past), Text::new(future, zh_future)];
    let victim = super::subject(lang, &name(&names, fault.victim));
    let links = || super::subject(lang, &changed_links(lang, &names, &fault.made));
    let message = || {
        let line = *run.index().messages().get(fault.message(run)? as usize)?;
        let label = quoted(&run.renamed(phrase(lang, &run.sent(line)?.short)));
        let [from, to] = [line.from, line.to].map(|node| name(&names, node));
        Some(say(lang, "{} from {} to {}", "{1} 发给 {2} 的{0}", &[&label, &from, &to]))
    };
    let message = || message().unwrap_or_else(|| say(lang, "a message", "一条消息", &[]));
    let (words, subject, detail) = match fault.action {
        Action::Drop(_) => {
            (tenses("{} was lost", "{} will be lost", "{}丢了", "{}将丢失"), message(), None)
        }
        Action::Duplicate(_) => (
            tenses("{} was duplicated", "{} will be duplicated", "{}被重复投递", "{}将被重复投递"),
            message(),
            None,
        ),
        Action::Delay(at, by) if at.is_every() => (
            tenses(
                "{} became {} slower",
                "{} will become {} slower",
                "链路 {}变慢了 {}",
                "链路 {}将变慢 {}",
            ),
            links(),
            Some(span(lang, by)),
        ),
        Action::Delay(_, by) => (
            tenses(
                "{} was delayed by {}",
                "{} will be delayed by {}",
                "{}被延迟了 {}",
                "{}将被延迟 {}",
            ),
            message(),
            Some(span(lang, fault.lasts.unwrap_or(by))),
        ),
        Action::Cut(..) if fault.kind(run) == SpotFault::Mine => match sides(&fault.made) {
            Some((alone, others)) => (
                tenses(
                    "{} was cut off from {}",
                    "{} will be cut off from {}",
                    "{}与 {} 之间的链路被切断",
                    "{}与 {} 之间的链路将被切断",
                ),
                super::subject(lang, &name(&names, alone)),
                Some(list(lang, &Vec::from_iter(others.iter().map(|node| name(&names, *node))))),
            ),
            None => (
                tenses("{} got cut", "{} will be cut", "链路 {}被切断", "链路 {}将被切断"),
                links(),
                None,
            ),
        },
        Action::Cut(..) => (
            tenses("{} was cut off", "{} will be cut off", "{}被网络隔离", "{}将被网络隔离"),
            victim,
            None,
        ),
        Action::Pause(_) => {
            (tenses("{} was paused", "{} will be paused", "{}被暂停", "{}将被暂停"), victim, None)
        }
        Action::Jump(_, jump) => (
            tenses(
                "{}’s clock jumped {}",
                "{}’s clock will jump {}",
                "{}的时钟跳变了 {}",
                "{}的时钟将跳变 {}",
            ),
            victim,
            Some(match jump {
                Jump::Forward(by) => format!("+{}", span(lang, by)),
                Jump::Back(by) => format!("−{}", span(lang, by)),
            }),
        ),
        Action::Skew(_, rate) => (
            tenses(
                "{}’s clock went to {} times its speed",
                "{}’s clock will go to {} times its speed",
                "{}的时钟变为 {} 倍速",
                "{}的时钟将变为 {} 倍速",
            ),
            victim,
            Some(factor(rate)),
        ),
        action => (
            tenses("{} crashed{}", "{} will crash{}", "{}{}崩溃了", "{}将{}崩溃"),
            victim,
            crash_point(lang, run, fault, action),
        ),
    };
    (words, subject, detail.unwrap_or_default())
}

/// Returns the machine at one end of all cut links, and those at the other ends, if each link is cut both ways.
fn sides(made: &Interference) -> Option<(NodeId, Vec<NodeId>)> {
    let links = Vec::from_iter(made.instructions.iter().filter_map(changed_link));
    links.iter().find_map(|&(alone, _)| {
        let is_mutual =
            |link: &&(NodeId, NodeId)| link.0 == alone && links.contains(&(link.1, alone));
        let others = Vec::from_iter(links.iter().filter(is_mutual).map(|link| link.1));
        (2 * others.len() == links.len()).then_some((alone, others))
    })
}

/// Says how far a step got before its machine crashed.
fn crash_point(lang: Lang, run: &Timeline, fault: &RunFault, action: Action) -> Option<String> {
    let Action::CrashSending { sends, .. } = action else { return None };
    let sent = run.record(fault.strikes)?.sent.len();
    let words = match (sends, sent) {
        (Action::SAVING, _) => Text::new(" before saving", "在落盘之前"),
        (_, 0) => Text::new(" before sending", "在发送之前"),
        (_, 1) => Text::new(" after sending one message", "在发出 1 条消息后"),
        _ => Text::new(" after sending {} messages", "在发出 {} 条消息后"),
    };
    Some(fill(words.say(lang), &[sent.to_string()]))
}

/// Says how long a fault will last, or how it has ended. A past fault without such words still holds.
fn length(lang: Lang, run: &Timeline, fault: &RunFault, is_ahead: bool) -> String {
    let world = run.world();
    let is_cut = |made: &Instruction| matches!(*made, Instruction::Do(Action::Cut(from, to)) if world.cuts().contains(&(from, to)));
    let holds = match fault.action {
        Action::Crash { .. } | Action::CrashSending { .. } => {
            world.health(fault.victim) == Some(Health::Down)
        }
        Action::Pause(_) => world.health(fault.victim) == Some(Health::Paused),
        Action::Cut(..) => fault.made.instructions.iter().any(is_cut),
        Action::Delay(at, _) if at.is_every() => {
            fault.lasts.is_none_or(|lasts| run.now() < run.index().time(fault.strikes) + lasts)
        }
        _ => return String::new(),
    };
    let is_crash = matches!(fault.action, Action::Crash { .. } | Action::CrashSending { .. });
    let words = match (is_ahead, fault.lasts) {
        (true, Some(_)) if is_crash => Text::new(", and be down for {}", "，宕机 {}"),
        (true, Some(_)) => Text::new(" for {}", "，持续 {}"),
        (true, None) => Text::new(" for good", "，不再恢复"),
        (false, _) if holds => return String::new(),
        (false, _) if is_crash => Text::new(", and it has restarted", "，现已重启"),
        (false, Some(_)) => Text::new(" for {}, which is over", "，{}后已恢复"),
        (false, None) => Text::new(", which is over", "，现已恢复"),
    };
    fill(words.say(lang), &[fault.lasts.map(|lasts| span(lang, lasts)).unwrap_or_default()])
}
