//! The content of a card: the protocol's items, and what is derived by comparing all cards and claims.

use faultline_arenas::card::{Backing, Card, Item, LockRecord, LockState};
use faultline_arenas::ledger::{Cents, PaymentId};
use faultline_arenas::wording::Phrase;
use faultline_engine::words::{Text, stage as words};
use faultline_kernel::NodeId;

use super::{Icon, StageNeeds};
use crate::scene::claims::{ClaimStatus, Content, Contradiction};

/// The most items shown in a memory or on a disk. One line gives the number of hidden items.
const MOST_ITEMS: usize = 8;

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Piece {
    Item(Item),
    /// An amount or a lock that the run is about.
    Large(Item),
    /// A lock, drawn as the file, znode or key that stores it.
    Record(Item, LockRecord),
    /// A ballot number, drawn in its proposer's colour.
    Ballot(Item, NodeId),
    /// An item on disk that a crash could lose.
    Unsynced(Item),
    Belief {
        icon: Option<Icon>,
        text: Phrase,
        remark: Option<Phrase>,
        is_wrong: bool,
    },
    /// A worker's task, and who else has it.
    Task(PaymentId, Option<Phrase>),
    /// A cached balance, and how it differs from the true one.
    Copy(Cents, Option<Phrase>),
    Vacant(Text),
    More(usize),
}

/// A node that is blocked by another node's lock.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Wait {
    pub(super) waiter: NodeId,
    pub(super) holder: NodeId,
    lock: Option<Phrase>,
    pub(super) is_in_cycle: bool,
}

/// The locks of all cards, seen from the nodes that use them.
#[derive(Default)]
pub(super) struct Locking {
    pub(super) waits: Vec<Wait>,
    /// The holders of locks with names.
    holders: Vec<NodeId>,
}

pub(super) fn locks(card: &Card) -> impl Iterator<Item = &LockState> {
    card.memory.iter().chain(&card.disk).filter_map(|item| match item {
        Item::Lock(lock) => Some(lock),
        _ => None,
    })
}

/// Finds who waits for whom, and which of them wait in a cycle.
pub(super) fn locking(cards: &[Card]) -> Locking {
    let mut waits = Vec::new();
    for lock in cards.iter().flat_map(locks) {
        let Some(holder) = lock.holder else { continue };
        for &waiter in lock.waiting.iter().filter(|it| **it != holder) {
            waits.push(Wait { waiter, holder, lock: lock.name.clone(), is_in_cycle: false });
        }
    }
    for at in 0..waits.len() {
        let mut reached = vec![waits[at].holder];
        while let Some(next) =
            waits.iter().find(|it| reached.contains(&it.waiter) && !reached.contains(&it.holder))
        {
            reached.push(next.holder);
        }
        waits[at].is_in_cycle = reached.contains(&waits[at].waiter);
    }
    let named = cards.iter().flat_map(locks).filter(|it| it.name.is_some());
    Locking { waits, holders: named.filter_map(|it| it.holder).collect() }
}

/// Lists a node's `readings` and other beliefs, then the items in its memory.
pub(super) fn memory(
    node: NodeId,
    card: &Card,
    readings: Vec<Piece>,
    claims: &[Content],
    Locking { waits, holders }: &Locking,
    StageNeeds { names, shows_sql, .. }: &StageNeeds,
) -> Vec<Piece> {
    let wait = waits.iter().filter(|it| it.waiter == node).find_map(|wait| {
        Some(Piece::Belief {
            icon: Some(Icon::LOCK),
            text: words::WANTS.with([wait.lock.clone()?]),
            remark: Some(words::LOCKED_BY.with([names.get(wait.holder.index())?.into()])),
            is_wrong: wait.is_in_cycle,
        })
    });
    let own = claims
        .iter()
        .filter(|(of, ..)| *of == node && !card.shows_claims)
        .filter_map(|it| claimed(it, names));
    // The wait replaces the blocked statement.
    // If SQL is shown and nothing has been read yet, it replaces the values instead.
    let hides_code = wait.is_some() && !(*shows_sql && readings.is_empty());
    let mut pieces = readings;
    let items = card.memory.iter().filter(|item| !(hides_code && matches!(item, Item::Code(_))));
    let mut beliefs: Vec<Piece> = wait.map_or_else(|| own.collect(), |wait| vec![wait]);
    beliefs.dedup();
    pieces.append(&mut beliefs);
    pieces.extend(items.map(|item| sized(card, item)));
    // A node without a claim may still hold one of several named locks.
    if pieces.is_empty() && !holders.contains(&node) {
        pieces.extend(card.vacant.map(Piece::Vacant));
    }
    limited(pieces)
}

/// Lists the items on a node's disk. `durable` is its card without unsynced writes, if there are any.
pub(super) fn disk(card: &Card, durable: Option<&Card>) -> Vec<Piece> {
    let piece = |item: &Item| match durable {
        Some(durable) if !durable.disk.contains(item) && card.lock_record.is_none() => {
            Piece::Unsynced(item.clone())
        }
        _ => sized(card, item),
    };
    limited(card.disk.iter().map(piece).collect())
}

fn sized(card: &Card, item: &Item) -> Piece {
    if let (Item::Lock(_), Some(record)) = (item, &card.lock_record) {
        return Piece::Record(item.clone(), record.clone());
    }
    if let Item::Token(_, number) = item {
        let names_it = |backing: &&Backing| matches!(&backing.label, Phrase::Words(_, values) if values.contains(number));
        if let Some(backing) = card.backs.iter().flatten().find(names_it) {
            return Piece::Ballot(item.clone(), backing.of);
        }
    }
    let is_large = item.label().is_some_and(|label| card.large.contains(label));
    if is_large { Piece::Large(item.clone()) } else { Piece::Item(item.clone()) }
}

/// Limits the list to `MOST_ITEMS`, by replacing its middle with a count.
fn limited(mut pieces: Vec<Piece>) -> Vec<Piece> {
    if pieces.len() > MOST_ITEMS {
        let (first, hidden) = (MOST_ITEMS / 2, pieces.len() + 1 - MOST_ITEMS);
        pieces.drain(first + 1..first + hidden);
        pieces[first] = Piece::More(hidden);
    }
    pieces
}

fn claimed(&(node, whose, says): &Content, names: &[String]) -> Option<Piece> {
    let name = |node: NodeId| Phrase::from(names.get(node.index()).map_or("?", String::as_str));
    let holds = |remark: Option<Phrase>| Piece::Belief {
        icon: Some(Icon::LOCK),
        text: words::HOLDS.into(),
        is_wrong: remark.is_some(),
        remark,
    };
    let doubts = |text: Text, remark: Text| Piece::Belief {
        icon: Some(Icon::QUESTION),
        text: text.into(),
        remark: Some(remark.into()),
        is_wrong: false,
    };
    Some(match says {
        ClaimStatus::Believes => holds(None),
        ClaimStatus::BelievesBut(but) => holds(Some(match but {
            Contradiction::OnRecord(other) => words::BUT_ON_RECORD.with([name(other)]),
            Contradiction::Nobody => words::BUT_NOBODY.into(),
            Contradiction::Also(other) => words::BUT_ALSO.with([name(other)]),
            Contradiction::LeaseOver => words::BUT_LEASE_OVER.into(),
        })),
        ClaimStatus::InDoubt => doubts(words::IN_DOUBT, words::LOCKED),
        ClaimStatus::Reserved => doubts(words::RESERVED, words::SET_ASIDE),
        ClaimStatus::Undoable => doubts(words::UNDOABLE, words::WRITTEN),
        ClaimStatus::WorksOn(task) => Piece::Task(task, None),
        ClaimStatus::BothWorkOn(task, other) => {
            Piece::Task(task, Some(words::HAS_IT_TOO.with([name(other)])))
        }
        ClaimStatus::Shows(copy) if node != whose => Piece::Copy(copy, None),
        ClaimStatus::ShowsBut(copy, original) => {
            Piece::Copy(copy, Some(words::BUT_HAS.with([name(whose), original.into()])))
        }
        ClaimStatus::OnRecord
        | ClaimStatus::Shows(_)
        | ClaimStatus::Leads(_)
        | ClaimStatus::Replaced(..) => return None,
    })
}
