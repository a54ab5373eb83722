//! Words for faults and bounds, and the result of a single search in one sentence, for users of the library.
//!
//! The page and the command line answer with `words::survey`.

use super::narrate::{list, span};
use super::text::fill;
use super::{Lang, Text};
use crate::checker::Why;
use crate::engine::explore::{Bounds, Fault, Faults, Found, Happened, LeftOut, Progress, Way};
use crate::kernel::NodeId;
use crate::ledger::Law;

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

/// `2 crashes and 1 pause`; `no faults`
pub fn faults(lang: Lang, faults: Faults) -> String {
    let said: Vec<String> =
        faults.kinds().map(|fault| counted(lang, faults.of(fault), fault)).collect();
    if said.is_empty() {
        Text::new("no faults", "没有故障").say(lang).to_owned()
    } else {
        list(lang, &said)
    }
}

/// Names a kind of fault as it is counted: `drop`, `丢失`.
pub(crate) fn kind(lang: Lang, fault: Fault) -> &'static str {
    match (lang, fault) {
        (Lang::En, _) => fault.words().0,
        (Lang::Zh, Fault::Crash) => "崩溃",
        (Lang::Zh, Fault::Pause) => "暂停",
        (Lang::Zh, Fault::Cut) => "断链",
        (Lang::Zh, Fault::Drop) => "丢失",
        (Lang::Zh, Fault::Duplicate) => "重复",
        (Lang::Zh, Fault::Delay) => "延迟",
        (Lang::Zh, Fault::Jump) => "拨快时钟",
        (Lang::Zh, Fault::Skew) => "时钟速度失准",
    }
}

pub(super) fn counted(lang: Lang, count: u8, fault: Fault) -> String {
    match lang {
        Lang::En if count == 1 => format!("1 {}", fault.words().0),
        Lang::En => format!("{count} {}", fault.words().1),
        Lang::Zh => format!("{count} 次{}", kind(lang, fault)),
    }
}

pub fn bounds(lang: Lang, bounds: &Bounds) -> String {
    let allowed = faults(lang, bounds.faults);
    let messages = (bounds.under_way < u16::MAX).then(|| bounds.under_way.to_string());
    let way = match bounds.way {
        Way::Timed { faults: 0 } => Text::new("no faults", "没有故障").say(lang).to_owned(),
        Way::Timed { faults } => {
            let words = if faults == 1 {
                Text::new("at most {} fault: {}", "最多 {} 个故障：{}")
            } else {
                Text::new("at most {} faults: {}", "最多 {} 个故障：{}")
            };
            let kinds = Fault::ALL.into_iter().filter(|fault| bounds.faults.of(*fault) > 0);
            let kinds: Vec<&str> = kinds.map(|fault| fault_title(lang, fault)).collect();
            fill(words.say(lang), &[&faults.to_string(), &kinds.join(sep(lang))])
        }
        Way::Asynchronous { timers } => {
            let words = Text::new(
                "messages in any order, at most {} timers firing at any time, {}",
                "消息以任意顺序到达，最多 {} 个定时器在任意时刻触发，{}",
            );
            fill(words.say(lang), &[&timers.to_string(), &allowed])
        }
    };
    let way = match &bounds.victims {
        None => way,
        Some(victims) => {
            let words = Text::new(
                "{}; only {} of the processes may crash, pause or have a wrong clock",
                "{}；只有 {} 个进程可能崩溃、暂停或时钟不准",
            );
            fill(words.say(lang), &[&way, &victims.len().to_string()])
        }
    };
    let way = match messages {
        None => way,
        Some(most) => {
            let words = Text::new(
                "{}; at most {} messages under way at once",
                "{}；同时在途的消息最多 {} 条",
            );
            fill(words.say(lang), &[&way, &most])
        }
    };
    let way = match bounds.way {
        Way::Timed { faults: 1.. } => {
            let words = Text::new("{}; faults within the first {}", "{}；故障都在前 {} 内");
            fill(words.say(lang), &[&way, &span(lang, bounds.within)])
        }
        _ => way,
    };
    if !bounds.any_time {
        return way;
    }
    let words = if bounds.way > (Way::Timed { faults: 1 }) {
        Text::new(
            "{}; the last request at any moment, under 1 fault",
            "{}；最后一个请求可在任意时刻到来，此时最多 1 个故障",
        )
    } else {
        Text::new("{}; the last request at any moment", "{}；最后一个请求可在任意时刻到来")
    };
    fill(words.say(lang), &[&way])
}

/// What a search with these bounds did not try; empty if it tried everything.
pub fn left_out(lang: Lang, names: &[String], bounds: &Bounds) -> String {
    let nodes = (0..).take(names.len()).map(NodeId);
    let LeftOut { faults, nodes } = bounds.left_out(nodes);
    let faults: Vec<&str> = faults.into_iter().map(|fault| fault_title(lang, fault)).collect();
    let nodes: Vec<String> = nodes.iter().map(|id| names[id.index()].clone()).collect();
    let faults = (!faults.is_empty()).then(|| {
        fill(Text::new("Not tried: {}.", "没有试过：{}。").say(lang), &[faults.join(sep(lang))])
    });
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

/// In how many steps of the runs.
pub fn happened(lang: Lang, happened: &Happened) -> String {
    let restarts = (Text::new("restart", "重启"), happened.restarts);
    let events = happened.events.iter().map(|(verb, steps)| (verb.label, *steps));
    let one = |(what, steps): (Text, u64)| format!("{} {}", what.say(lang), with_commas(steps));
    let all: Vec<String> = std::iter::once(restarts).chain(events).map(one).collect();
    let words = Text::new("Events seen, each with its count: {}.", "各类事件出现的次数：{}。");
    fill(words.say(lang), &[&all.join(sep(lang))])
}

pub(crate) fn sep(lang: Lang) -> &'static str {
    match lang {
        Lang::En => ", ",
        Lang::Zh => "、",
    }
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
    match (lang, bounds.way, faults) {
        (Lang::En, Way::Asynchronous { .. }, _) => "Trying every order of events.".into(),
        (Lang::Zh, Way::Asynchronous { .. }, _) => "正在尝试事件的每一种顺序。".into(),
        (Lang::En, _, 0) => "First the run without faults.".into(),
        (Lang::Zh, _, 0) => "先试没有故障的运行。".into(),
        (Lang::En, _, 1) => "Trying every run with 1 fault.".into(),
        (Lang::En, ..) => format!("Trying every run with up to {faults} faults."),
        (Lang::Zh, ..) => format!("现在尝试最多 {faults} 个故障的每一种运行。"),
    }
}

pub fn holds(lang: Lang, law: Law, states: u64, within: &Bounds) -> String {
    let words = Text::new("“{}” holds in all {} states; {}.", "“{}”在全部 {} 个状态中都成立；{}。");
    let (states, within) = (with_commas(states), bounds(lang, within));
    fill(words.say(lang), &[law.title.say(lang), &states, &within])
}

pub fn states(lang: Lang, seen: u64) -> String {
    fill(Text::new("{} states", "{} 个状态").say(lang), &[&with_commas(seen)])
}

pub fn broken(lang: Lang, found: &Found, states: u64) -> String {
    let laws: Vec<String> =
        found.laws.iter().map(|law| quoted(lang, law.title.say(lang))).collect();
    let needed = match (lang, found.faults) {
        (Lang::Zh, Faults::NONE) => "不需要任何故障".to_owned(),
        (Lang::Zh, some) => format!("只需 {}", faults(lang, some)),
        (Lang::En, all) => faults(lang, all),
    };
    let words = Text::new(
        "{} breaks with {}. No run with fewer faults breaks it. {} states were seen.",
        "{}被违反，{}。故障更少时不会违反。查看了 {} 个状态。",
    );
    fill(words.say(lang), &[&list(lang, &laws), &needed, &with_commas(states)])
}

/// For a search without time, which does not count faults.
pub fn broken_without_time(lang: Lang, found: &Found, states: u64) -> String {
    let laws: Vec<String> =
        found.laws.iter().map(|law| quoted(lang, law.title.say(lang))).collect();
    let words = Text::new(
        "{} breaks, with {}. This is the shortest way to break it. {} states were seen.",
        "{}被违反（{}）。这是违反它的最短运行。查看了 {} 个状态。",
    );
    let states = with_commas(states);
    fill(words.say(lang), &[&list(lang, &laws), &faults(lang, found.faults), &states])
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

pub fn unfinished(lang: Lang, why: Why, states: u64, within: &Bounds) -> String {
    let words = Text::new(
        "Stopped at {} states: {}. Nothing was found so far, but that is no proof. Searched: {}.",
        "在 {} 个状态处停止：{}。到目前为止没有发现问题，但这不是证明。搜索范围：{}。",
    );
    let states = with_commas(states);
    fill(words.say(lang), &[&states, reason(why).say(lang), &bounds(lang, within)])
}

/// What is certain although the search did not end.
pub fn proved(lang: Lang, faults: u8) -> String {
    let words = match faults {
        0 => Text::new(
            "What is certain: without any fault, it holds.",
            "可以确定的是：没有故障时成立。",
        ),
        1 => Text::new(
            "What is certain: with 1 fault, it holds in every run.",
            "可以确定的是：只有 1 个故障时，所有运行都成立。",
        ),
        _ => Text::new(
            "What is certain: with up to {} faults, it holds in every run.",
            "可以确定的是：故障不超过 {} 个时，所有运行都成立。",
        ),
    };
    fill(words.say(lang), &[&faults.to_string()])
}

pub(crate) fn quoted(lang: Lang, text: &str) -> String {
    fill(Text::new("“{}”", "“{}”").say(lang), &[text])
}

/// `48,211`
pub fn with_commas(number: u64) -> String {
    let digits = number.to_string();
    let comma = |(at, digit): (usize, char)| {
        let comma = at > 0 && (digits.len() - at).is_multiple_of(3);
        comma.then_some(',').into_iter().chain([digit])
    };
    digits.char_indices().flat_map(comma).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::words::unspaced;

    /// Every kind of fault alone, none, and several of two kinds.
    fn every_purse() -> Vec<Faults> {
        let one = Fault::ALL.map(|fault| Faults::NONE.with(fault, 1));
        let two = Faults::NONE.with(Fault::Crash, 2).with(Fault::Pause, 1);
        one.into_iter().chain([Faults::NONE, two]).collect()
    }

    #[test]
    fn in_chinese_a_blank_parts_numbers_from_words() {
        for faults in every_purse() {
            let found =
                Found { laws: vec![Law::AN_ORDER_IS_CHARGED_ONCE], faults, steps: Vec::new() };
            let timed = Bounds { faults, ..Bounds::timed(2) };
            let untimed = Bounds { faults, ..Bounds::asynchronous(5) };
            let mut said = vec![
                broken(Lang::Zh, &found, 48_211),
                broken_without_time(Lang::Zh, &found, 48_211),
            ];
            for bounds in [timed, untimed] {
                said.push(holds(Lang::Zh, Law::AT_MOST_ONE_HOLDER, 48_211, &bounds));
                said.push(unfinished(Lang::Zh, Why::Memory, 48_211, &bounds));
                said.push(round(Lang::Zh, &bounds, 2));
                said.extend([0, 1, 2].map(|faults| proved(Lang::Zh, faults)));
                let some = Bounds { victims: Some(vec![NodeId(0)]), ..bounds };
                let names = ["bank", "redis", "worker-a"].map(str::to_owned);
                said.push(left_out(Lang::Zh, &names, &some));
            }
            for said in said {
                assert_eq!(unspaced(&said), None, "{said}");
            }
        }
    }

    #[test]
    fn what_breaks_without_any_fault_needs_none() {
        let found = Found {
            laws: vec![Law::AN_ORDER_IS_CHARGED_ONCE],
            faults: Faults::NONE,
            steps: Vec::new(),
        };
        assert!(
            broken(Lang::Zh, &found, 7).starts_with("“一个订单只扣一次款”被违反，不需要任何故障。")
        );
    }
}
