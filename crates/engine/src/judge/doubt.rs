//! Detects three flaws for which a search finds no failing run, but which show in a program's requests or source.

use faultline_arenas::program::settings::FAR_ORDERS;
use faultline_arenas::program::{Coverage, Program};
use faultline_kernel::text::Text;

/// A reason to answer “cannot tell”, although every line was simulated.
#[derive(Clone, Copy, Debug)]
pub(super) struct SuspectedFlaw {
    /// The line that causes the doubt, or 0 if there is none.
    pub line: u32,
    /// The reason and the remedy.
    pub why: Text,
}

/// The minimum number of characters in which two orders' keys must differ, unless they contain the order number. With
/// fewer, some other pair of orders is likely to share a key.
const ENOUGH_LETTERS: usize = 12;

pub const SHORT_KEY: Text = Text::new(
    "this key keeps too little of the order’s number, so two orders may get the same one. Put the whole number into it, or at \
     least 16 digits of its hash",
    "这个幂等键保留的订单号信息太少，两个订单可能得到相同的键。请带上完整的订单号，或至少 16 位哈希",
);

const OTHER_TERMS: Text = Text::new(
    "the same key goes out with another amount or body at another time or worker, and the bank refuses such a retry. Make the \
     whole request from the order alone",
    "同一个幂等键，在不同时间或不同 worker 上带着不同的金额或请求体，银行会拒绝这样的重试。请让整个请求只由订单决定",
);

const LOST_SCRIPT: Text = Text::new(
    "a Redis that restarts forgets its scripts, and that is not simulated. Use register_script(), which loads a script again",
    "Redis 重启后会忘掉已加载的脚本，而这一点没有模拟。请改用 register_script()，它会自动重新加载",
);

/// Checks a program in which no search has found anything.
pub(super) fn find(program: &Program, coverage: &Coverage) -> Option<SuspectedFlaw> {
    let found = [
        (short_key(coverage), SHORT_KEY),
        (coverage.changes_terms, OTHER_TERMS),
        (trusts_script_cache(program), LOST_SCRIPT),
    ];
    found.into_iter().find_map(|(line, why)| Some(SuspectedFlaw { line: line?, why }))
}

/// Finds the line that gives one of `FAR_ORDERS` nearly the same idempotency key as the first order.
pub fn short_key(coverage: &Coverage) -> Option<u32> {
    let (first, far) =
        (coverage.keys.first()?, coverage.keys.iter().find(|key| FAR_ORDERS.contains(&key.order))?);
    let names_order = far.text.contains(&far.order.to_string())
        || far.text.to_lowercase().contains(&format!("{:x}", far.order));
    let same = far.text.bytes().zip(first.text.bytes()).filter(|(a, b)| a == b).count();
    let is_short =
        far.order != first.order && !names_order && far.text.len() - same < ENOUGH_LETTERS;
    is_short.then_some(far.line)
}

/// Finds a line that calls `EVALSHA`, unless the program also mentions the `NOSCRIPT` error.
fn trusts_script_cache(program: &Program) -> Option<u32> {
    let source = program.source().to_ascii_lowercase();
    let code = || source.lines().map(|line| line.split('#').next().unwrap_or_default());
    let at = code().position(|line| line.contains("evalsha"))?;
    (!code().any(|line| line.contains("noscript"))).then_some(at as u32 + 1)
}
