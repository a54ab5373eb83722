//! Finds the steps that changed the facts that a law checks.

use faultline_arenas::ledger::{Fact, Law};
use faultline_kernel::sorted;
use litemap::LiteMap;

use crate::run::index::Scorecard;
use crate::run::timeline::Timeline;

/// Returns the steps that together broke `law` at `step`: every change of a violating fact since it last had its
/// initial value, and `step` itself. Examples are two charges of one order, or two acquisitions of a lock that are both
/// still held.
pub(super) fn decisive(timeline: &Timeline, law: Law, step: u32) -> Vec<u32> {
    let mut world = timeline.setup().open();
    let mut scorecard = Scorecard::new(world.score());
    let mut facts = (law.facts)(&scorecard.score, true);
    let first = sorted::map(facts.iter().map(|fact| (fact.about, fact.value)));
    let mut changed: LiteMap<u64, Vec<u32>> = LiteMap::new();
    let entries = timeline.branch().log().iter().take(step as usize);
    for (number, entry) in (0..).zip(entries) {
        let rng = &mut timeline.setup().rng(number + 1);
        let taken = world.advance(&entry.step, rng);
        debug_assert!(taken.is_ok(), "a step that was taken can be taken again");
        scorecard.follow(&world);
        let now = (law.facts)(&scorecard.score, true);
        if now == facts {
            continue;
        }
        for (about, value) in differences(&facts, &now) {
            let steps = changed.entry(about).or_default();
            if first.get(&about).copied().unwrap_or(0) == value {
                steps.clear();
            } else {
                steps.push(number as u32 + 1);
            }
        }
        facts = now;
    }
    let guilty = facts.iter().filter(|fact| fact.is_guilty());
    let steps = guilty.filter_map(|fact| changed.get(&fact.about)).flatten().copied();
    let mut steps: Vec<u32> = steps.chain([step]).collect();
    sorted::sort(&mut steps);
    steps.dedup();
    steps
}

/// Returns the key and the new value of each fact that changed. A fact that is gone has the value 0.
fn differences(before: &[Fact], after: &[Fact]) -> Vec<(u64, i64)> {
    let value = |facts: &[Fact], about| {
        facts.iter().find(|fact| fact.about == about).map_or(0, |fact| fact.value)
    };
    let gone = before.iter().filter(|fact| after.iter().all(|other| other.about != fact.about));
    let all = after.iter().chain(gone).map(|fact| fact.about);
    all.filter(|about| value(before, *about) != value(after, *about))
        .map(|about| (about, value(after, about)))
        .collect()
}
