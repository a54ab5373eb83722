//! Describes a non-serializable result of SQL calls.

use faultline_arenas::actor::World;
use faultline_arenas::wallet;
use faultline_arenas::wallet::Anomaly;
use faultline_kernel::text::fill;

use crate::words::{Lang, Text};

/// The most rows in one sentence.
const MOST_LISTED: usize = 4;

const ORDER: Text = Text::new("The closest serial order is {}.", "最接近的串行顺序是 {}。");
const WRITERS: Text =
    Text::new("In that order, {} would write nothing.", "按这个顺序，{} 不会写入任何数据。");
const EXTRA: Text = Text::new("Only this run leaves {}.", "只有本次运行留下了 {}。");
const MISSING: Text = Text::new("Only the serial order leaves {}.", "只有串行执行会留下 {}。");
const SILENT: Text = Text::new(
    "In {}, a handler swallows a serialization failure or a deadlock, so the caller sees no reason to retry.",
    "{} 的异常处理吞掉了串行化失败或死锁错误，调用方不知道需要重试。",
);
const RETURNS: Text =
    Text::new("Only in this run, {1} returns {0}.", "只有在本次运行中，{1} 返回了 {0}。");
const WOULD_RETURN: Text =
    Text::new("Only in the serial order, {1} returns {0}.", "只有串行执行时，{1} 会返回 {0}。");

/// Describes how the result differs from that of the closest serial order, as a list of sentences.
pub(crate) fn sentences(lang: Lang, anomaly: &Anomaly) -> Vec<String> {
    let (and, mut said) = (Text::new(" and ", " 和 ").say(lang), Vec::new());
    let mut parts = vec![
        (SILENT, &anomaly.silent_calls, ""),
        (ORDER, &anomaly.order, ""),
        (WRITERS, &anomaly.extra_writers, ""),
        (EXTRA, &anomaly.extra_rows, ""),
        (MISSING, &anomaly.missing_rows, ""),
    ];
    for result in &anomaly.other_results {
        parts.push((RETURNS, &result.extra, &result.call));
        parts.push((WOULD_RETURN, &result.missing, &result.call));
    }
    for (text, items, call) in parts {
        let between = if text == ORDER { " → " } else { and };
        let mut listed = items[..items.len().min(MOST_LISTED)].join(between);
        if items.len() > MOST_LISTED {
            listed += Text::new(", among others", " 等").say(lang);
        }
        if !items.is_empty() {
            said.push(fill(text.say(lang), &[&listed, call]));
        }
    }
    said
}

/// Describes the first difference from the closest serial order, as a clause for a caption.
pub(crate) fn briefly(lang: Lang, world: &World) -> Option<String> {
    let Anomaly { extra_writers, extra_rows, missing_rows, other_results, silent_calls, .. } =
        wallet::anomaly(world)?;
    if let [result, ..] = &other_results[..]
        && [&extra_writers, &extra_rows, &missing_rows].iter().all(|items| items.is_empty())
    {
        let (text, row) = match result.extra.first() {
            Some(row) => (Text::new("{} returns {}", "{} 返回了 {}"), row),
            None => (Text::new("{} does not return {}", "{} 没有返回 {}"), result.missing.first()?),
        };
        return Some(fill(text.say(lang), &[&result.call, row]));
    }
    let (text, what) = match (extra_writers.first(), missing_rows.first()) {
        _ if let Some(call) = silent_calls.first() => (
            Text::new(
                "a handler in {} swallows the error of a race",
                "{} 的异常处理吞掉了竞态引起的错误",
            ),
            call,
        ),
        (Some(call), _) => (
            Text::new(
                "in the closest serial order, {} writes nothing",
                "按最接近的串行顺序，{} 不会写入",
            ),
            call,
        ),
        (_, Some(row)) => (Text::new("a serial order leaves {}", "串行执行会留下 {}"), row),
        _ => (Text::new("{} is one row too many", "多出了一行 {}"), extra_rows.first()?),
    };
    Some(fill(text.say(lang), &[what]))
}

/// Describes how `world` differs from the closest serial order, if it fails the serial check.
pub fn in_world(lang: Lang, world: &World) -> Option<String> {
    Some(sentences(lang, &wallet::anomaly(world)?).join(Text::new(" ", "").say(lang)))
}
