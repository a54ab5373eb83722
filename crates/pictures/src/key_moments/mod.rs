//! The few steps that summarise a run: faults, a change of holder or leader, a decision, money, a broken law.
//!
//! They are read from the run's index. The timeline numbers them, and Play and films use them as captions.

mod wording;

use faultline_arenas::event::Verb;
use faultline_arenas::ledger::{Claim, Claimed, PaymentId};
use faultline_arenas::simulation::Event;
use faultline_arenas::{Role, agree, cache, commit, lock, queue, wallet};
use faultline_engine::{Index, Posting, Timeline};
use faultline_kernel::{NodeId, sorted};
use serde::{Deserialize, Serialize};

use crate::faults::ShownFault;

/// The most key moments of a run.
const MOST: usize = 8;
/// The number of recent news, events and claims that are examined. Faults and broken laws are found separately.
const RECENT: usize = 96;

static EXPIRIES: [&Verb; 2] = [&lock::event::EXPIRES, &queue::event::RETURNS];
static DECISIONS: [&Verb; 15] = [
    &agree::event::CHECKPOINTS,
    &cache::event::JOINS,
    &wallet::event::FAILS,
    &commit::event::COMMITS,
    &commit::event::ABORTS,
    &commit::event::DECIDES_ALONE,
    &commit::event::UNDOES,
    &commit::event::FENCES,
    &commit::event::TAKES_OVER,
    &lock::event::REFUSES,
    &lock::event::DECLINES,
    &lock::event::GIVES_UP,
    &queue::event::RECOGNISES,
    &wallet::event::CONFLICTS,
    &wallet::event::DEADLOCKS,
];
static PREMISES: [&Verb; 2] = [&cache::event::READS, &commit::event::PROMISES];

/// The reason why a step is a key moment, the most important first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum KeyKind {
    Damage,
    Fault,
    Expiry,
    Money,
    Holder,
    Leader,
    Decision,
    Repair,
    /// A step on which a later decision rests: a read, a vote.
    Premise,
}

#[derive(Clone, Debug, PartialEq)]
pub struct KeyMoment {
    pub step: usize,
    pub kind: KeyKind,
    /// The event that the moment is named after.
    pub(crate) event: Option<Event>,
}

impl KeyMoment {
    /// Chooses the key moments up to a step, in their order.
    pub fn up_to(run: &Timeline, last: usize) -> Vec<KeyMoment> {
        let index = run.index();
        let news = index.news().iter().rev().map(|(step, _)| *step as usize);
        let events = index.events_between(0, last).iter().rev().map(|(step, _)| *step as usize);
        let mut steps: Vec<_> = news.filter(|step| *step <= last).take(RECENT).collect();
        let claims = index.claim_changes()[1..].iter().rev().map(|(step, _)| *step as usize);
        steps.extend(events.take(RECENT).chain(claims.filter(|step| *step <= last).take(RECENT)));
        steps.extend(ShownFault::up_to(run, last).rev().take(2 * MOST).map(|fault| fault.step));
        steps.extend(index.standing_breaks(last).map(|(_, step)| *step as usize));
        sorted::sort(&mut steps);
        steps.dedup();
        // A moment ranks lower for each later moment of its kind, so that many faults leave room for their effects.
        let mut weighed: Vec<(usize, KeyMoment)> = Vec::new();
        for moment in
            steps.into_iter().rev().filter_map(|step| KeyMoment::seen_from(run, step, last))
        {
            let later = weighed.iter().filter(|(_, other)| other.kind == moment.kind).count();
            weighed.push((moment.kind as usize + 2 * later, moment));
        }
        sorted::sort_by_key(&mut weighed, |(weight, _)| *weight);
        let mut chosen: Vec<_> = weighed.into_iter().take(MOST).map(|(_, moment)| moment).collect();
        sorted::sort_by_key(&mut chosen, |moment| moment.step);
        chosen
    }

    /// Finds the last key moment up to the playhead, looking back at most `4 * RECENT` steps.
    pub fn latest(run: &Timeline) -> Option<KeyMoment> {
        (1..=run.position()).rev().take(4 * RECENT).find_map(|step| KeyMoment::at(run, step))
    }

    /// Returns the key moment at `step`, if any, ignoring the limit on their number.
    pub fn at(run: &Timeline, step: usize) -> Option<KeyMoment> {
        KeyMoment::seen_from(run, step, step)
    }

    /// Classifies `step` with what is known at the step `later`. Blocking that has ended by then is not damage.
    fn seen_from(run: &Timeline, step: usize, later: usize) -> Option<KeyMoment> {
        let index = run.index();
        let events = || index.events_between(step, step).iter().map(|(_, event)| event);
        let among = |verbs: &[&Verb]| events().find(|event| verbs.contains(&event.verb));
        let is_inside = |event: &&Event| run.world().role(event.node) != Some(Role::Gateway);
        let (kind, event) = if index.standing_breaks(later).any(|(_, at)| *at as usize == step) {
            (KeyKind::Damage, events().next_back())
        } else if let Some(fault) = ShownFault::at(run, step) {
            (if fault.is_repair() { KeyKind::Repair } else { KeyKind::Fault }, None)
        } else if let Some(event) = among(&EXPIRIES).filter(is_inside) {
            // The servers of a quorum expire the same lease almost together, so only the first expiry counts.
            let earlier = index.events_between(step.saturating_sub(2), step - 1);
            if earlier
                .iter()
                .any(|(_, other)| (other.verb, &other.numbers) == (event.verb, &event.numbers))
            {
                return None;
            }
            (KeyKind::Expiry, Some(event))
        } else if let Some(event) = among(&[&cache::event::FORGETS])
            && run
                .branch()
                .cached_record(step)?
                .fired
                .as_ref()
                .is_some_and(|timer| timer.ends_lease)
        {
            let event = Some(Event { verb: &cache::event::FORGETS_EXPIRED, ..event.clone() });
            return Some(KeyMoment { step, kind: KeyKind::Expiry, event });
        } else if let Some(kind) = takeover(index, step) {
            (kind, events().next_back())
        } else if books_money(run, step) {
            (KeyKind::Money, Some(among(&[&lock::event::CHARGES]).or(events().next_back())?))
        } else if let Some(event) =
            among(&DECISIONS).or(events().find(|event| event.number("rows") == Some(0)))
        {
            (KeyKind::Decision, Some(first_of_its_kind(index, step, event)?))
        } else {
            (KeyKind::Premise, Some(first_of_its_kind(index, step, among(&PREMISES)?)?))
        };
        Some(KeyMoment { step, kind, event: event.cloned() })
    }
}

fn first_of_its_kind<'e>(index: &Index, step: usize, event: &'e Event) -> Option<&'e Event> {
    let mut earlier = index.events_between(0, step - 1).iter().rev().take(RECENT);
    earlier.all(|(_, other)| other != event).then_some(event)
}

/// Lists the nodes that believe they are the holder or the leader, depending on `kind`.
fn claimants(claims: &[Claim], kind: KeyKind) -> impl Iterator<Item = NodeId> {
    let is_meant = move |claim: &&Claim| match claim.kind {
        Claimed::Believed => kind == KeyKind::Holder,
        Claimed::Leads(_) => kind == KeyKind::Leader && claim.lane == claim.whose,
        _ => false,
    };
    claims.iter().filter(is_meant).map(|claim| claim.lane)
}

/// Returns `Holder` or `Leader` if a step gives its node that role, unless the node was also the last to have it.
fn takeover(index: &Index, step: usize) -> Option<KeyKind> {
    let (changes, node) = (index.claim_changes(), index.node(step)?);
    let at = changes.binary_search_by_key(&step, |(since, _)| *since as usize).ok()?;
    [KeyKind::Holder, KeyKind::Leader].into_iter().find(|kind| {
        let has_it =
            |(_, claims): &(u32, Vec<Claim>)| claimants(claims, *kind).any(|one| one == node);
        let mut earlier = changes[..at].iter().rev().take(RECENT);
        has_it(&changes[at])
            && !earlier
                .find(|(_, claims)| claimants(claims, *kind).next().is_some())
                .is_some_and(has_it)
    })
}

/// Returns whether a step books a payment or reverses a booking. Among replicas, only the first to book it counts.
fn books_money(run: &Timeline, step: usize) -> bool {
    let (changes, node) = (run.index().posting_changes(), run.index().node(step));
    let Ok(at @ 1..) = changes.binary_search_by_key(&step, |(since, _)| *since as usize) else {
        return false;
    };
    let (before, after) = (&changes[at - 1].1, &changes[at].1);
    let is_replica = node.is_some_and(|node| run.world().role(node) == Some(Role::Replica));
    let times = |postings: &[Posting], payment: PaymentId| {
        let own = postings.iter().filter(|posting| {
            posting.payment == payment && (is_replica || Some(posting.at) == node)
        });
        own.map(|posting| posting.times).max().unwrap_or(0)
    };
    let same = before.iter().zip(after.iter()).take_while(|(old, new)| old == new).count();
    let mut changed =
        before[same..].iter().chain(&after[same..]).filter(|posting| Some(posting.at) == node);
    changed.any(|posting| times(before, posting.payment) != times(after, posting.payment))
}

/// Finds the step of each run at which the two first differ, looking up to the given steps.
/// A run in which nothing more happens gets `None`. Other events are compared only if the key moments agree.
pub fn first_difference(runs: [(&Timeline, usize); 2]) -> [Option<usize>; 2] {
    let happenings = |(run, last): (&Timeline, usize), only_key: bool| {
        let (names, index) = (run.world().names(), run.index());
        let happening = |step: usize| {
            let verbs = index.events_between(step, step).iter().map(|(_, event)| event.verb);
            let (verbs, moment) = (verbs.collect::<Vec<_>>(), KeyMoment::at(run, step));
            let counts = moment.is_some() || !only_key && !verbs.is_empty();
            let who = index.node(step).map(|node| names[node.index()].clone());
            counts.then(|| (step, (who, verbs, moment.map(|moment| moment.kind))))
        };
        (1..=last).filter_map(happening).collect::<Vec<_>>()
    };
    let parting = |only_key| {
        let [one, other] = runs.map(|run| happenings(run, only_key));
        let same = one.iter().zip(&other).take_while(|(one, other)| one.1 == other.1).count();
        [one, other].map(|happenings| Some(happenings.get(same)?.0))
    };
    [true, false].into_iter().map(parting).find(|steps| *steps != [None; 2]).unwrap_or_default()
}
