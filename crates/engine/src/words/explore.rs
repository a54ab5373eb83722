//! Words for the faults, the progress and the limits of a search.
//!
//! The page and the command line answer with `words::survey`.

use faultline_arenas::ledger::Law;
use faultline_checker::Why;
use faultline_kernel::NodeId;

use super::narrate::list;
use super::text::fill;
use super::{Lang, Text, say};
use crate::explore::{Bounds, Fault, Faults, Happened, LeftOut, Progress, ScriptFault, Way};

pub const FIND_BREAK: Text = Text::new("Find a way to break it", "寻找反例");

pub fn fault_title(lang: Lang, fault: Fault) -> &'static str {
    match fault {
        Fault::Crash => Text::new("crash a process", "进程崩溃"),
        Fault::Pause => Text::new("pause a process", "进程暂停"),
        Fault::Cut => Text::new("cut a link", "切断链路"),
        Fault::Drop => Text::new("lose a message", "丢失消息"),
        Fault::Duplicate => Text::new("duplicate a message", "重复消息"),
        Fault::Delay => Text::new("delay a message", "延迟消息"),
        Fault::Jump => Text::new("set a clock forward", "拨快时钟"),
        Fault::Skew => Text::new("change a clock’s speed", "改变时钟快慢"),
    }
    .say(lang)
}

/// Formats fault counts, such as `2 crashes and 1 pause` or `no faults`.
pub fn faults(lang: Lang, faults: Faults) -> String {
    let said: Vec<String> =
        faults.kinds().map(|fault| counted(lang, faults.of(fault), fault)).collect();
    if said.is_empty() {
        Text::new("no faults", "没有故障").say(lang).to_owned()
    } else {
        list(lang, &said)
    }
}

/// Returns the noun for a kind of fault, such as `drop` or `丢失`.
pub(crate) fn kind(lang: Lang, fault: Fault) -> &'static str {
    let chinese = match fault {
        Fault::Crash => "崩溃",
        Fault::Pause => "暂停",
        Fault::Cut => "网络中断",
        Fault::Drop => "丢失",
        Fault::Duplicate => "重复",
        Fault::Delay => "延迟",
        Fault::Jump => "拨快时钟",
        Fault::Skew => "时钟速度失准",
    };
    Text::new(fault.words().0, chinese).say(lang)
}

pub(super) fn counted(lang: Lang, count: u8, fault: Fault) -> String {
    let english = if count == 1 { fault.words().0 } else { fault.words().1 };
    say(lang, "{0} {1}", "{0} 次{2}", &[&count.to_string(), english, kind(lang, fault)])
}

/// Names the faults that a search did not try. Returns `None` if it tried all.
pub(super) fn not_tried(lang: Lang, faults: &[ScriptFault]) -> Option<String> {
    let title = |fault: &ScriptFault| match *fault {
        ScriptFault::Counted(fault) => fault_title(lang, fault),
        ScriptFault::ClockBack => Text::new("set a clock back", "回拨时钟").say(lang),
        ScriptFault::SlowWire => Text::new("slow down a wire", "链路变慢").say(lang),
        ScriptFault::TwoWayCut => Text::new("cut a link both ways", "双向切断链路").say(lang),
        ScriptFault::EarlyTimer => Text::new("fire a timer early", "提前触发定时器").say(lang),
        ScriptFault::EarlyMessage => Text::new("deliver a message early", "提前投递消息").say(lang),
    };
    let titles = Vec::from_iter(faults.iter().map(title)).join(sep(lang));
    (!faults.is_empty()).then(|| say(lang, "Not tried: {}.", "没有试过：{}。", &[&titles]))
}

/// Describes what a search of `laws` within `bounds` did not try. Returns an empty string if it tried everything.
pub fn left_out(lang: Lang, names: &[String], bounds: &Bounds, laws: &[Law]) -> String {
    let nodes = (0..).take(names.len()).map(NodeId);
    let LeftOut { faults, nodes } = bounds.left_out(laws, nodes);
    let faults = not_tried(lang, &faults);
    let nodes: Vec<String> = nodes.iter().map(|id| names[id.index()].clone()).collect();
    let nodes = (!nodes.is_empty()).then(|| {
        let words = Text::new(
            "{} never crashed, paused or had a wrong clock.",
            "{} 始终没有崩溃、暂停或时钟不准。",
        );
        fill(words.say(lang), &[list(lang, &nodes)])
    });
    let space = Text::new(" ", "").say(lang);
    [faults, nodes].into_iter().flatten().collect::<Vec<_>>().join(space)
}

/// Lists each kind of event with the number of searched steps in which it occurred.
pub fn happened(lang: Lang, happened: &Happened) -> String {
    let restarts = (Text::new("restart", "重启"), happened.restarts);
    let events = happened.events.iter().map(|(verb, steps)| (verb.label, *steps));
    let one = |(what, steps): (Text, u64)| format!("{} {}", what.say(lang), with_commas(steps));
    let all: Vec<String> = std::iter::once(restarts).chain(events).map(one).collect();
    let words = Text::new("Events seen, each with its count: {}.", "各类事件出现的次数：{}。");
    fill(words.say(lang), &[&all.join(sep(lang))])
}

pub(crate) fn sep(lang: Lang) -> &'static str {
    Text::new(", ", "、").say(lang)
}

pub fn progress(lang: Lang, progress: Progress, per_second: u64) -> String {
    let seen = progress.statistics;
    let words = Text::new(
        "{} states seen, {} to explore, depth {}; {} states a second, {} MiB",
        "已查看 {} 个状态，{} 个待展开，深度 {}；每秒 {} 个状态，内存 {} MiB",
    );
    let numbers =
        [seen.distinct, seen.frontier, u64::from(seen.depth), per_second, seen.bytes >> 20];
    let numbers = numbers.map(with_commas);
    fill(words.say(lang), &numbers.each_ref().map(String::as_str))
}

pub fn round(lang: Lang, bounds: &Bounds, faults: u8) -> String {
    let words = match (bounds.way, faults) {
        (Way::Asynchronous { .. }, _) => {
            Text::new("Trying every order of events.", "正在尝试事件的每一种顺序。")
        }
        (_, 0) => Text::new("First the run without faults.", "先试没有故障的运行。"),
        (_, 1) => {
            Text::new("Trying every run with 1 fault.", "现在尝试最多 1 个故障的每一种运行。")
        }
        _ => Text::new(
            "Trying every run with up to {} faults.",
            "现在尝试最多 {} 个故障的每一种运行。",
        ),
    };
    fill(words.say(lang), &[faults.to_string()])
}

/// Says why a search gave up.
pub(super) const fn reason(why: Why) -> Text {
    match why {
        Why::Memory => Text::new("out of memory", "内存不足"),
        Why::Stopped => Text::new("you stopped it", "搜索已手动停止"),
        Why::OutsideBounds => Text::new("some runs went beyond the bounds", "有些运行超出了界限"),
        Why::Depth => Text::new("the limit on steps was reached", "到达了步数上限"),
        Why::States => Text::new("the limit on states was reached", "到达了状态数上限"),
        Why::AnotherIsBroken => Text::new("another law broke first", "另一条不变量先被违反"),
    }
}

pub(crate) fn quoted(lang: Lang, text: &str) -> String {
    fill(Text::new("“{}”", "“{}”").say(lang), &[text])
}

/// Formats a number with thousands separators, such as `48,211`.
pub fn with_commas(number: u64) -> String {
    let digits = number.to_string();
    let comma = |(at, digit): (usize, char)| {
        let comma = at > 0 && (digits.len() - at).is_multiple_of(3);
        comma.then_some(',').into_iter().chain([digit])
    };
    digits.char_indices().flat_map(comma).collect()
}
