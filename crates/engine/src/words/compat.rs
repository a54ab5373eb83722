//! The result of a single search in one sentence, for old callers of [`explore`](super::explore).

#![allow(deprecated)]

use faultline_checker::Why;
use faultline_protocols::ledger::Law;

use super::explore::{fault_title, faults, quoted, reason, sep, with_commas};
use super::narrate::{list, span};
use super::text::fill;
use super::{Lang, Text};
use crate::explore::{Bounds, Fault, Faults, Found, Way};

#[deprecated(note = "read `engine::explore::Answer`, or ask `lab::Runner` for a sheet")]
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

#[deprecated(note = "read `engine::explore::Answer`, or ask `lab::Runner` for a sheet")]
pub fn holds(lang: Lang, law: Law, states: u64, within: &Bounds) -> String {
    let words = Text::new("“{}” holds in all {} states; {}.", "“{}”在全部 {} 个状态中都成立；{}。");
    let (states, within) = (with_commas(states), bounds(lang, within));
    fill(words.say(lang), &[law.title.say(lang), &states, &within])
}

#[deprecated(note = "read `engine::explore::Answer`, or ask `lab::Runner` for a sheet")]
pub fn states(lang: Lang, seen: u64) -> String {
    fill(Text::new("{} states", "{} 个状态").say(lang), &[&with_commas(seen)])
}

#[deprecated(note = "read `engine::explore::Answer`, or ask `lab::Runner` for a sheet")]
pub fn broken(lang: Lang, found: &Found, states: u64) -> String {
    let laws: Vec<String> =
        found.laws.iter().map(|law| quoted(lang, law.title.say(lang))).collect();
    let needed = match found.faults {
        Faults::NONE => Text::new("{}", "不需要任何故障"),
        _ => Text::new("{}", "只需 {}"),
    };
    let needed = fill(needed.say(lang), &[faults(lang, found.faults)]);
    let words = Text::new(
        "{} breaks with {}. No run with fewer faults breaks it. {} states were seen.",
        "{}被违反，{}。故障更少时不会违反。查看了 {} 个状态。",
    );
    fill(words.say(lang), &[&list(lang, &laws), &needed, &with_commas(states)])
}

/// Describes a breach found by an untimed search, which minimises steps rather than faults.
#[deprecated(note = "read `engine::explore::Answer`, or ask `lab::Runner` for a sheet")]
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

#[deprecated(note = "read `engine::explore::Answer`, or ask `lab::Runner` for a sheet")]
pub fn unfinished(lang: Lang, why: Why, states: u64, within: &Bounds) -> String {
    let words = Text::new(
        "Stopped at {} states: {}. Nothing was found so far, but that is no proof. Searched: {}.",
        "在 {} 个状态处停止：{}。到目前为止没有发现问题，但这不是证明。搜索范围：{}。",
    );
    let states = with_commas(states);
    fill(words.say(lang), &[&states, reason(why).say(lang), &bounds(lang, within)])
}

/// Describes what an unfinished search has proved so far.
#[deprecated(note = "read `engine::explore::Answer`, or ask `lab::Runner` for a sheet")]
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

#[cfg(test)]
mod tests {
    use faultline_kernel::NodeId;

    use super::*;
    use crate::words::explore::{left_out, round};
    use crate::words::unspaced;

    /// Returns sample fault budgets: each kind alone, no faults, and a mix of two kinds.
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
