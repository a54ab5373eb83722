//! The damage that a caption names, and the reason why a blocked run does not go on.

use faultline_arenas::card::{Item, LockState};
use faultline_arenas::ledger::{Claimed, Law};
use faultline_arenas::simulation::{Health, Simulation};
use faultline_kernel::NodeId;
use faultline_kernel::text::fill;

use super::changes::items;
use crate::Timeline;
use crate::words::narrate::fragments::{list, name};
use crate::words::narrate::{drift, news_of_run, spoken_names};
use crate::words::{Lang, Text, anomaly};

/// Describes the law that the current step breaks, and what blocks the run. For an idle step, a liveness law that is
/// still broken counts too.
pub(super) fn damage(lang: Lang, run: &Timeline, is_idle: bool) -> Option<(String, Vec<String>)> {
    let step = run.position();
    let breaks = || run.index().standing_breaks(step);
    let mut older = breaks().filter(|(law, _)| is_idle && law.is_of_the_end);
    let (law, _) = breaks().find(|(_, at)| *at as usize == step).or_else(|| older.next())?;
    let breach = if is_idle && !law.is_of_the_end && run.first_damage(step - 1).is_some() {
        // An idle step only sums up the damage that was done before.
        news_of_run(lang, run, run.broken().into_iter().map(|(law, _)| law)).0
    } else if *law == Law::MONEY_IS_CONSERVED {
        drift(lang, run.world().books().drift())?
    } else if *law == Law::A_SERIAL_ORDER_GIVES_THE_RESULT {
        anomaly::briefly(lang, run.world().world())?
    } else {
        run.as_it_stands(*law).breach.say(lang).to_owned()
    };
    let mut obstacles = if law.is_of_the_end { obstacles(lang, run.world()) } else { Vec::new() };
    obstacles.truncate(2);
    Some((breach, obstacles))
}

/// Lists the [`blockers`], followed by the nodes that are down or paused.
fn obstacles(lang: Lang, world: &Simulation) -> Vec<String> {
    [blockers(lang, world), absent(lang, world)].concat()
}

/// Lists clauses about the nodes that are down or paused.
pub(in crate::words::narrate) fn absent(lang: Lang, world: &Simulation) -> Vec<String> {
    let away = [
        (Text::new("{} {} down", "{} 已宕机"), Health::Down),
        (Text::new("{} {} paused", "{} 已暂停"), Health::Paused),
    ];
    let away = away.map(|(words, health)| {
        said_of(lang, world, words, &|node| world.health(node) == Some(health))
    });
    away.into_iter().flatten().collect()
}

/// Fills `words` with the names of the nodes that match `is_one`. Returns `None` if no node matches.
fn said_of(
    lang: Lang,
    world: &Simulation,
    words: Text,
    is_one: &dyn Fn(NodeId) -> bool,
) -> Option<String> {
    let names = spoken_names(lang, world);
    let who: Vec<String> = world
        .world()
        .node_ids()
        .filter(|node| is_one(*node))
        .map(|node| name(&names, node))
        .collect();
    let is = if who.len() == 1 { "is" } else { "are" };
    (!who.is_empty()).then(|| fill(words.say(lang), &[list(lang, &who).as_str(), is]))
}

/// Lists clauses about the nodes that wait, are in doubt, or still hold a lock or reserved money.
pub fn blockers(lang: Lang, world: &Simulation) -> Vec<String> {
    let (names, claims) = (spoken_names(lang, world), world.score().claims);
    let nodes = || (0..names.len() as u8).map(NodeId);
    let cards: Vec<_> = nodes().filter_map(|node| world.card(node)).collect();
    let mut clauses = Vec::new();
    for item in cards.iter().flat_map(items) {
        if let Item::Lock(LockState { holder: Some(holder), waiting, .. }) = item {
            let waits = Text::new("{} waits for {}", "{} 在等 {}").say(lang);
            clauses.extend(
                waiting
                    .iter()
                    .map(|waiter| fill(waits, &[name(&names, *waiter), name(&names, *holder)])),
            );
        }
    }
    clauses.dedup();
    let is_queued = !clauses.is_empty();
    let mut tell = |words: Text, is_one: &dyn Fn(NodeId) -> bool| {
        clauses.extend(said_of(lang, world, words, is_one))
    };
    let has = |kind: Claimed, node| kind.among(&claims).any(|claim| claim.lane == node);
    tell(Text::new("{} {} in doubt", "{} 仍未决"), &|node| has(Claimed::InDoubt, node));
    tell(Text::new("money is still reserved at {}", "{} 仍冻结着钱"), &|node| {
        has(Claimed::Reserved, node)
    });
    tell(Text::new("the lock still belongs to {}", "锁仍登记在 {} 名下"), &|node| {
        !is_queued && Claimed::OnRecord.among(&claims).any(|claim| claim.whose == node)
    });
    clauses
}
