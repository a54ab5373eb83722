//! State that the index lacks, read from the worlds of the drawn steps: row locks and their
//! waiters, the phases of a bank in doubt, the bars that cards declare, and changes of balances.

use faultline_arenas::card::{Card, Item, LockState, Machine, Stamp, StateBar};
use faultline_arenas::ledger::{Account, Cents, Claimed};
use faultline_arenas::simulation::Simulation;
use faultline_arenas::waste::Waste;
use faultline_arenas::wording::Phrase;
use faultline_engine::words::text::fill;
use faultline_engine::words::{Text, narrate, stage};
use faultline_kernel::NodeId;

use super::Plan;
use super::bars::{Bar, BarKind};
use super::repeats::LONG_RUN;

const LOCKS: [Text; 3] = [
    Text::new("holds the lock on {}", "持有 {} 的锁"),
    Text::new("locks {}", "锁住 {}"),
    Text::new("lock", "持锁"),
];
const WAITS: [Text; 2] = [Text::new("waits for {}", "等待 {}"), Text::new("waits", "等待")];

/// The most folded steps that are replayed. Beyond that, starting from a stored world is faster.
const LONGEST_REPLAY: usize = 32;

const AMBER: &str = "of-waste";

/// The placeholder holder of a declared bar, so that its `Bar::number` differs from that of a claim's bar.
const NOBODY: NodeId = NodeId(u8::MAX);

/// The look and the texts of a lane's bar.
type LaneState = Option<(BarKind, Vec<String>)>;

#[derive(Default)]
pub(super) struct LaneStates {
    bars: Vec<Bar>,
    /// The bars that cards declare.
    declared: Vec<Bar>,
    /// The steps that have a remark or change a balance, with their texts: `alice −100.00`.
    /// If a step has two entries, the later entry wins.
    pub(super) money: Vec<(usize, Vec<String>)>,
}

impl LaneStates {
    pub(super) fn of(plan: &Plan<'_>) -> LaneStates {
        let (branch, mut states) = (plan.timeline.branch(), LaneStates::default());
        // Skip replicas in a long run: their logs make their cards slow to build, and the postings
        // show the logs anyway.
        let has_logs = plan.machines.contains(&Machine::Replica);
        if plan.frame.is_strip || has_logs && plan.position > LONG_RUN {
            return states;
        }
        let mut world = branch.world(plan.track.base());
        let mut locks = vec![Vec::new(); plan.names.len()];
        let mut first_phases = vec![None; plan.names.len()];
        let mut open: Vec<(usize, LaneState)> = vec![(0, None); plan.names.len()];
        let (mut declared, mut open_declared) = (vec![Vec::new(); open.len()], open.clone());
        for (before, step) in plan.track.steps() {
            if step > before {
                match step - before {
                    ..=LONGEST_REPLAY => branch.replay(&mut world, before, step - 1),
                    _ => world = branch.world(step - 1),
                }
                let old = (!has_logs && plan.index.is_news(step)).then(|| world.books().accounts);
                branch.replay(&mut world, step - 1, step);
                states.money.extend(remark(plan, step).map(|texts| (step, texts)));
                states
                    .money
                    .extend(old.and_then(|old| Some((step, money(plan, step, &old, &world)?))));
            }
            for node in plan
                .nodes()
                .filter(|node| step != before + 1 || plan.index.node(step) == Some(*node))
            {
                let card = world.card(node).unwrap_or_default();
                declared[node.index()].clone_from(&card.bars);
                locks[node.index()] = locks_on_card(card);
            }
            for (node, open) in plan.nodes().zip(&mut open_declared) {
                let state = declared_state(plan, node, &declared);
                states.declared.extend(change(plan, node, open, (step, state)));
            }
            for ((node, open), first) in plan.nodes().zip(&mut open).zip(&mut first_phases) {
                let claim = plan.index.claims(step).iter().find(|claim| claim.lane == node);
                let is_in_doubt = claim.is_some_and(|claim| claim.kind == Claimed::InDoubt);
                let phase = is_in_doubt.then(|| world.badge(node)).flatten();
                let state = match phase {
                    Some(phase) => later_phase(plan, phase, first),
                    // Who holds a row and who waits for it is on the server's card.
                    None if claim.is_some() || plan.is_viewer(node) => None,
                    None => locking(plan, node, &locks),
                };
                states.bars.extend(change(plan, node, open, (step, state)));
            }
        }
        for node in plan.nodes() {
            let close = |open: &mut [(usize, LaneState)]| {
                change(plan, node, &mut open[node.index()], (plan.track.last_step, None))
            };
            states.bars.extend(close(&mut open));
            states.declared.extend(close(&mut open_declared));
        }
        states.declared.extend(waste(plan));
        states
    }

    /// Lists all bars of a drawing. A lane's declared bars all move to another row if any overlaps a claim or a lock.
    #[inline(never)]
    pub(super) fn among(
        &self,
        plan: &Plan<'_>,
        mut postings: Vec<Bar>,
        mut claims: Vec<Bar>,
    ) -> Vec<Bar> {
        claims.extend_from_slice(&self.bars);
        let meets = |bar: &Bar, others: &[Bar]| {
            let area = bar.area().grown(-0.5);
            others.iter().any(|other| other.area().overlaps(&area))
        };
        let mut declared = self.declared.clone();
        for bar in &mut declared {
            bar.holder = NOBODY;
            if self.declared.iter().any(|own| own.lane == bar.lane && meets(own, &claims)) {
                // Move below the line for a replica, whose log belongs there, and on the last lane,
                // where no arrows pass.
                let is_below = plan.frame.two_rows || plan.frame.lanes().last() == Some(bar.lane);
                let rows = plan.frame.rows_of_lane().take(if is_below { 2 } else { 3 });
                bar.y += rows.last().unwrap_or(0.0);
            }
        }
        // In a lane with one row, a contradiction takes precedence over a declared bar.
        let doubts: Vec<_> =
            claims.iter().filter(|bar| bar.kind == BarKind::Doubt).cloned().collect();
        declared.retain(|bar| !meets(bar, &doubts));
        postings.retain(|posting| {
            let is_replaced =
                plan.frame.two_rows && posting.kind != BarKind::Doubt && !declared.is_empty();
            !is_replaced && !meets(posting, &declared)
        });
        [postings, claims, declared].concat()
    }
}

/// Makes the amber bar of what the run has wasted.
fn waste(plan: &Plan<'_>) -> Option<Bar> {
    let Waste { node, steps: (first, last), text } = plan.timeline.waste(plan.position)?;
    let (steps, texts) = ((first as usize, last as usize), vec![plan.phrase(&text)]);
    (first < last && !plan.is_viewer(node))
        .then(|| Bar { colour: AMBER, ..Bar::new(plan, BarKind::Belief, node, steps, texts) })
}

/// Puts a lane into a state from a step on. Returns the bar of the state that ends there.
fn change(
    plan: &Plan<'_>,
    node: NodeId,
    open: &mut (usize, LaneState),
    (step, state): (usize, LaneState),
) -> Option<Bar> {
    if state == open.1 {
        return None;
    }
    let (since, ended) = std::mem::replace(open, (step, state));
    ended.map(|(kind, texts)| Bar::new(plan, kind, node, (since, step), texts))
}

/// Finds a lane's bar among those that each node has `declared`.
fn declared_state(plan: &Plan<'_>, lane: NodeId, declared: &[Vec<StateBar>]) -> LaneState {
    let bar = plan
        .nodes()
        .zip(declared)
        .filter(|(node, _)| *node == lane || !plan.is_viewer(lane))
        .find_map(|(node, bars)| bars.iter().find(|bar| bar.lane.unwrap_or(node) == lane))?;
    let kind = match bar.stamp {
        Stamp::Open | Stamp::Refused => BarKind::Record,
        Stamp::Tentative => BarKind::Promised,
        Stamp::Done => BarKind::Booked,
        Stamp::Wrong => BarKind::Doubt,
    };
    Some((kind, bar.texts.iter().map(|text| plan.phrase(text)).collect()))
}

/// Returns the text of a step's remark, if any.
fn remark(plan: &Plan<'_>, step: usize) -> Option<Vec<String>> {
    let (_, remark) = plan.index.remarks_between(step, step).first()?;
    let both = Text::new("{}: {}", "{}：{}").with([remark.label.clone(), remark.value.clone()]);
    Some(vec![plan.phrase(&both)])
}

/// Returns the bar for a phase of a bank in doubt, except for the `first` phase, which the claim's own bar names.
fn later_phase(plan: &Plan<'_>, phase: Phrase, first: &mut Option<Phrase>) -> LaneState {
    (*first.get_or_insert_with(|| phase.clone()) != phase)
        .then(|| (BarKind::Record, vec![plan.phrase(&phase)]))
}

fn locks_on_card(card: Card) -> Vec<LockState> {
    let has_bar = !card.bars.is_empty();
    let lock = |item| match item {
        // The lock already has a bar at its server. Dropping its note prevents a second bar at its holder.
        Item::Lock(lock) if has_bar => Some(LockState { note: None, ..lock }),
        Item::Lock(lock) => Some(lock),
        _ => None,
    };
    card.memory.into_iter().chain(card.disk).filter_map(lock).collect()
}

/// Returns the bar that shows whom a node waits for, or else which rows it has locked.
fn locking(plan: &Plan<'_>, node: NodeId, locks: &[Vec<LockState>]) -> LaneState {
    let (lang, locks) = (plan.lang, locks.iter().flatten());
    let worded = |texts: &[Text], value: &str| {
        texts.iter().map(|text| fill(text.say(lang), &[value])).collect()
    };
    if let Some(lock) = locks.clone().find(|lock| lock.waiting.contains(&node)) {
        let holder = lock.holder.map_or(stage::LOCK.say(lang), |holder| plan.name(holder));
        return Some((BarKind::Promised, worded(&WAITS, holder)));
    }
    // If the lock has a bar at its server, a second bar would be mistaken for the worker's belief.
    if plan.is_served {
        return None;
    }
    let names = locks
        .filter(|lock| lock.holder == Some(node))
        .filter_map(|lock| lock.name.as_ref().or(lock.note.as_ref()));
    let names: Vec<_> = names.map(|name| plan.phrase(name)).collect();
    (!names.is_empty()).then(|| (BarKind::Belief, worded(&LOCKS, &names.join(", "))))
}

/// Describes the change of the first customer balance that differs from `old`.
fn money(plan: &Plan<'_>, step: usize, old: &[Account], world: &Simulation) -> Option<Vec<String>> {
    // If a step damages a balance that has its own bar, as in a lost update, the new value is what matters.
    let is_overwritten = plan.index.breaks().iter().any(|(_, at)| *at as usize == step)
        && plan.index.claims(step).iter().any(|claim| matches!(claim.kind, Claimed::Shows(_)));
    world.books().accounts.iter().filter(|new| new.owner != Account::CLEARING).find_map(|new| {
        let old = old.iter().find(|old| old.owner == new.owner && old.balance != new.balance)?;
        let owner = narrate::account_name(plan.lang, plan.timeline.setup().entry.arena, new.owner);
        let sign = if new.balance < old.balance { '−' } else { '+' };
        let change = format!("{sign}{}", Cents((new.balance.0 - old.balance.0).abs()));
        // Show both balances, since next to an overdraft a difference would be mistaken for the balance.
        let change = if new.balance.0 < 0 || is_overwritten {
            format!("{} → {}", old.balance, new.balance)
        } else {
            change
        };
        Some(vec![format!("{} {change}", plan.timeline.renamed(owner)), change])
    })
}
