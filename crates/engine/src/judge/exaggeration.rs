//! Finds out whether a law breaks only because the simulation exaggerates: it stretches short sleeps, can make every
//! random draw unlucky, and repeats random values. Such a run is no verdict on a program.

use faultline_arenas::ledger::{Law, Verdict};
use faultline_arenas::program::settings::{CHANCE, DRAWS};
use faultline_arenas::settings::SHORTEST_SLEEP;
use faultline_kernel::text::Text;

use super::doubt::SuspectedFlaw;
use crate::Script;
use crate::script::judge;

/// Each setting that exaggerates, with a value that does not, and the reason for a doubt.
const EXAGGERATIONS: [(&str, &str, Text); 2] = [
    (
        SHORTEST_SLEEP.name,
        "10ms",
        Text::new(
            "an order stays open, but only because each sleep is stretched to at least 1 s. Search again with shortest-sleep=10ms",
            "有订单一直未完成，但只是因为每次休眠都被拉长到至少 1 秒。请设置 shortest-sleep=10ms 后重新搜索",
        ),
    ),
    (
        CHANCE.name,
        "mixed",
        Text::new(
            "an order stays open if every random draw is unlucky, and the search cannot say whether one such draw is enough. \
             Do not let chance turn an order down",
            "如果每次随机数都恰好不利，订单会一直未完成，而搜索无法判断是否一次不利就足够。请不要让随机数决定是否拒绝订单",
        ),
    ),
];

/// Replays a script that leaves an order open, turning off one exaggeration at a time. Returns a doubt if all laws then
/// hold. Settings that the user chose are not changed.
pub(super) fn doubt(script: &Script, is_chosen: impl Fn(&str) -> bool) -> Option<SuspectedFlaw> {
    EXAGGERATIONS.into_iter().filter(|it| !is_chosen(it.0)).find_map(|(name, value, why)| {
        let mut plain = script.clone();
        plain.setup.settings.set(name, value).ok()?;
        if plain.setup == script.setup {
            return None;
        }
        let played = plain.play();
        let holds = judge(&played.timeline).iter().all(|it| it.verdict == Verdict::Holds);
        (holds && played.error.is_none()).then_some(SuspectedFlaw { line: 0, why })
    })
}

const REPEATED: Text = Text::new(
    "a law breaks, but only because a worker’s random values come again after 64. Search again with draws=100000",
    "有不变量被违反，但只是因为 worker 的随机值取完 64 个后会重复。请设置 draws=100000 后重新搜索",
);

/// Replays a script that breaks `law` with random values that do not repeat. Returns a doubt if the law then holds.
pub(super) fn doubt_draws(script: &Script, law: Law) -> Option<SuspectedFlaw> {
    let mut plain = script.clone();
    plain.setup.settings.set(DRAWS.name, "1000000").ok()?;
    let reports = judge(&plain.play().timeline);
    let holds = reports.iter().any(|it| it.law == law && it.verdict == Verdict::Holds);
    holds.then_some(SuspectedFlaw { line: 0, why: REPEATED })
}
