//! The small parts of sentences: names, spans of time, lists, quotations.

use faultline_kernel::text::is_chinese;
use faultline_kernel::{NodeId, Rate, Span};

use super::names::capitalised;
use crate::words::{Lang, Text, say};

/// Formats a duration, such as `40 s`, `1.5 s` or `5 ms`. The value is rounded: 7.313 ms becomes `7.3 ms`.
pub fn span(lang: Lang, span: Span) -> String {
    let us = span.as_us();
    let minutes = us / 60_000_000;
    // From ten minutes on, two whole units are enough.
    let unit = if minutes >= 120 { 60_000_000 } else { 1_000_000 };
    let (large, small) = (us / unit / 60 * 60 * unit, us / unit % 60 * unit);
    if minutes >= 10 && large != us {
        let parts = [large, small].into_iter().filter(|it| *it > 0);
        return parts.map(|it| self::span(lang, Span::us(it))).collect::<Vec<_>>().join(" ");
    }
    let (number, en, zh) = if us == 0 {
        ("0".into(), "s", "秒")
    } else if us < 1_000 {
        (us.to_string(), "µs", "微秒")
    } else if us < 999_950 {
        (decimal(us, 100, 1), "ms", "毫秒")
    } else if minutes >= 120 {
        ((minutes / 60).to_string(), "h", "小时")
    } else if minutes >= 2 && us.is_multiple_of(60_000_000) {
        (minutes.to_string(), "min", "分钟")
    } else {
        (decimal(us, 10_000, 2), "s", "秒")
    };
    format!("{number} {}", Text::new(en, zh).say(lang))
}

/// Formats `us` in units of `unit · 10^places` microseconds, rounded to `places` decimals, without trailing zeros.
fn decimal(us: u64, unit: u64, places: u32) -> String {
    let rounded = (us + unit / 2) / unit;
    let scale = 10u64.pow(places);
    let (whole, fraction) = (rounded / scale, rounded % scale);
    if fraction == 0 {
        return whole.to_string();
    }
    let digits = format!("{fraction:0width$}", width = places as usize);
    format!("{whole}.{}", digits.trim_end_matches('0'))
}

/// Formats a clock rate as a factor, such as `2` or `0.5`.
pub(super) fn factor(rate: Rate) -> String {
    let permille = u64::from(rate.as_permille());
    decimal(permille, 1, 3)
}

pub(super) fn name(names: &[String], id: NodeId) -> String {
    names.get(id.index()).cloned().unwrap_or_else(|| id.to_string())
}

/// Formats a zero-based index as a number counted from 1.
pub(super) fn ordinal(place: impl Into<u32>) -> String {
    (place.into() + 1).to_string()
}

pub(super) fn quoted(text: &str) -> String {
    format!("“{text}”")
}

/// Joins items into a list, such as `a, b and c`.
pub fn list(lang: Lang, things: &[String]) -> String {
    let comma = Text::new(", ", "、").say(lang);
    match things {
        [] => String::new(),
        [only] => only.clone(),
        [first @ .., last] => say(lang, "{} and {}", "{} 和 {}", &[&first.join(comma), last]),
    }
}

pub(super) fn sentence(lang: Lang, clause: &str) -> String {
    capitalised(say(lang, "{}.", "{}。", &[clause]))
}

/// Formats a name as the subject of a clause. In Chinese, a space separates a Latin name from what follows.
pub fn subject(lang: Lang, name: &str) -> String {
    if name.ends_with(is_chinese) { name.into() } else { say(lang, "{}", "{} ", &[name]) }
}

pub(super) fn it(lang: Lang) -> &'static str {
    Text::new("it", "它").say(lang)
}
