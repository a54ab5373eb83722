//! The changes that a step makes to its node's card and to the books. No protocol has to put them into words.

use faultline_kernel::phrase;

use crate::catalog::Arena;
use crate::kernel::{Action, NodeId};
use crate::ledger::Account;
use crate::protocols::card::{Card, Cell, Item, Machine, Slip};
use crate::protocols::quorum::Count;
use crate::protocols::simulation::{Health, Simulation, StepRecord};
use crate::protocols::wording::{Phrase, Worded};
use crate::words::narrate::{self, account_name};
use crate::words::text::{fill, labelled};
use crate::words::{Lang, Text};

/// Returns the card of a node that has handled a message or a timer, before and after.
fn cards(record: &StepRecord, before: &Simulation, after: &Simulation) -> Option<(Card, Card)> {
    let node = record.node?;
    let has_acted = matches!(record.step.action, Action::Deliver(_) | Action::Fire { .. });
    if !has_acted || after.health(node) != Some(Health::Up) {
        return None;
    }
    before.card(node).zip(after.card(node))
}

pub(super) fn items(card: &Card) -> impl Iterator<Item = &Item> {
    card.memory.iter().chain(&card.disk)
}

/// Lists the counts that the step has raised or ended, as clauses without their subject: `has 3 of 5 grants`.
pub(super) fn counts(
    lang: Lang,
    record: &StepRecord,
    before: &Simulation,
    after: &Simulation,
) -> Vec<String> {
    let Some((old, new)) = cards(record, before, after) else { return Vec::new() };
    let (old, new) = (Count::all_on(&old), Count::all_on(&new));
    let vote = record.arrived.as_ref().and_then(|arrived| {
        let (_, flight) = before.world().network().flights().find(|(at, _)| *at == arrived.at)?;
        Some((arrived.at.from, flight.message.as_vote()?))
    });
    let told = |count: &Count| {
        let is_namesake = |other: &&Count| other.label == count.label;
        // Two counts of one name cannot be told apart.
        if count.yes == count.of
            || [&old, &new].iter().any(|all| all.iter().filter(is_namesake).count() > 1)
        {
            return None;
        }
        let open = new.iter().find(is_namesake);
        let yes = match (open, vote) {
            (Some(open), _) if open.yes > count.yes => open.yes,
            (Some(open), Some((_, false))) => open.yes,
            // The vote that ends a count is on no card.
            (None, Some((voter, is_yes))) => {
                count.yes + usize::from(is_yes && !count.voters.contains(&voter))
            }
            (None, None) if record.fired.is_some() => count.yes,
            _ => return None,
        };
        let words = match open {
            Some(_) if yes < count.needed && count.needed < count.of => {
                Text::new("has {} of {} {}, and needs {}", "已获得 {}/{} 的{}，至少要 {3}/{1}")
            }
            None if (1..count.needed).contains(&yes) => {
                Text::new("has only {} of {} {}", "只获得 {}/{} 的{}")
            }
            _ => Text::new("has {} of {} {}", "已获得 {}/{} 的{}"),
        };
        let values = [yes.into(), count.of.into(), count.label.clone(), count.needed.into()];
        Some(narrate::phrase(lang, &words.with(values)))
    };
    old.iter().filter_map(told).collect()
}

fn log(card: &Card) -> Option<&[Cell]> {
    items(card).find_map(|item| match item {
        Item::Log(cells) => Some(&cells[..]),
        _ => None,
    })
}

/// Names an entry of a log, with its term if it has one.
fn entry(cell: &Cell) -> Phrase {
    match cell.term {
        Some((term, number)) => {
            phrase!("“{}” of {}", "“{}”（{}）", cell.text.clone(), term.with([number.into()]))
        }
        None => phrase!("“{}”", "“{}”", cell.text.clone()),
    }
}

fn is_copy(one: &Cell, other: &Cell) -> bool {
    (one.index, one.term, &one.text) == (other.index, other.term, &other.text)
}

/// Tells of the last entry that the step has committed, and of its copies, as a clause without its subject.
pub(super) fn commit(
    lang: Lang,
    record: &StepRecord,
    before: &Simulation,
    after: &Simulation,
) -> Option<String> {
    let (old, new) = cards(record, before, after)?;
    let old = log(&old)?;
    let is_new =
        |cell: &Cell| !old.iter().any(|known| known.is_committed && known.index == cell.index);
    let cell =
        log(&new)?.iter().rfind(|cell| cell.is_committed && cell.term.is_some() && is_new(cell))?;
    let cards: Vec<Card> = (0..).map_while(|node| after.card(NodeId(node))).collect();
    let logs = || cards.iter().filter_map(log);
    // A snapshot does not show which entries it has.
    let words = if logs().flatten().any(|other| other.index == cell.index && other.term.is_none()) {
        Text::new("commits {}", "提交{}")
    } else {
        Text::new("commits {}, which is on {} of {} replicas", "提交已写入 {1}/{2} 副本的{0}")
    };
    let copies = logs().flatten().filter(|other| is_copy(cell, other)).count();
    Some(narrate::phrase(lang, &words.with([entry(cell), copies.into(), logs().count().into()])))
}

/// Tells what is new on the node's card, for a step that has no event.
pub(super) fn on_card(
    lang: Lang,
    who: &str,
    record: &StepRecord,
    before: &Simulation,
    after: &Simulation,
) -> Option<String> {
    let (old, new) = cards(record, before, after)?;
    let said = |words: &Phrase| narrate::phrase(lang, words);
    let is_new =
        |cell: &&Cell| !log(&old).unwrap_or_default().iter().any(|known| is_copy(known, cell));
    if let Some(cell) = log(&new).and_then(|cells| cells.iter().rfind(is_new)) {
        return Some(said(&phrase!(
            "{} now has {} in its log",
            "{}的日志里有了{}",
            who,
            entry(cell)
        )));
    }
    let line = |item: &Item| match item {
        Item::Fact(label, value)
        | Item::Token(label, value)
        | Item::Slip(Slip { label, value, left: None, .. })
            if Count::shown_by(item).is_none() =>
        {
            let (label, value) = (said(label), said(value));
            Some(if value.is_empty() { label } else { labelled(lang, &label, &value) })
        }
        _ => None,
    };
    let known: Vec<String> = items(&old).filter_map(line).collect();
    let line = items(&new).filter_map(line).find(|line| !known.contains(line))?;
    Some(said(&phrase!("{} notes “{}”", "{}记下“{}”", who, line.replace(['“', '”'], ""))))
}

/// Tells in brackets how the step has changed balances.
pub(super) fn money(
    lang: Lang,
    arena: &Arena,
    record: &StepRecord,
    before: &Simulation,
    after: &Simulation,
) -> Option<String> {
    // A phone only shows a balance, and its event says so.
    if after.machines()[record.node?.index()] == Machine::Phone {
        return None;
    }
    let (old, new) = (before.books().accounts, after.books().accounts);
    let moved = |(old, new): (&Account, &Account)| {
        (old.owner == new.owner && old.balance != new.balance).then(|| {
            let change = format!("{} → {}", old.balance, new.balance);
            labelled(lang, &account_name(lang, arena, new.owner), &change)
        })
    };
    let moved: Vec<String> = old.iter().zip(&new).filter_map(moved).collect();
    let moved = moved.join(Text::new("; ", "；").say(lang));
    (!moved.is_empty()).then(|| fill(Text::new(" ({})", "（{}）").say(lang), &[moved]))
}
