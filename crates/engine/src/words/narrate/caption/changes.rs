//! The changes that a step makes to its node's card and to the books. No protocol has to put them into words.

use faultline_arenas::card::{Card, Cell, Item, Machine};
use faultline_arenas::quorum::Count;
use faultline_arenas::simulation::Health;
use faultline_arenas::wording::{Phrase, Worded};
use faultline_kernel::{Action, NodeId, phrase};

use super::CaptionedStep;
use crate::words::{Text, narrate};

/// Returns the card of a node that has handled a message or a timer, before and after.
fn cards(&CaptionedStep { record, before, after, .. }: &CaptionedStep<'_>) -> Option<(Card, Card)> {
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

/// Lists the vote counts that the step updated or completed, as clauses without a subject: `has 3 of 5 grants`.
pub(super) fn counts(step: &CaptionedStep<'_>) -> Vec<String> {
    let CaptionedStep { lang, record, before, .. } = *step;
    let Some((old, new)) = cards(step) else { return Vec::new() };
    let (old, new) = (Count::all_on(&old), Count::all_on(&new));
    let vote = record.arrived.as_ref().and_then(|arrived| {
        let (_, flight) = before.world().network().flights().find(|(at, _)| *at == arrived.at)?;
        Some((arrived.at.from, flight.message.as_vote()?))
    });
    let describe = |count: &Count| {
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
            // A completed count disappears from the card, so its last vote is added here.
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
    old.iter().filter_map(describe).collect()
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

/// Describes the last log entry that the step committed, as a clause without a subject. Gives no exact count for a
/// majority, because the node may know of fewer copies than exist.
pub(super) fn commit(step: &CaptionedStep<'_>) -> Option<String> {
    let CaptionedStep { lang, after, .. } = *step;
    let (old, new) = cards(step)?;
    let old = log(&old)?;
    let is_new =
        |cell: &Cell| !old.iter().any(|known| known.is_committed && known.index == cell.index);
    let cell =
        log(&new)?.iter().rfind(|cell| cell.is_committed && cell.term.is_some() && is_new(cell))?;
    let cards: Vec<Card> = (0..).map_while(|node| after.card(NodeId(node))).collect();
    let logs = || cards.iter().filter_map(log);
    let (copies, all) =
        (logs().flatten().filter(|other| is_copy(cell, other)).count(), logs().count());
    // A snapshot does not show which entries it has.
    let words = if logs().flatten().any(|other| other.index == cell.index && other.term.is_none()) {
        Text::new("commits {}", "提交{}")
    } else if 2 * copies > all {
        Text::new("commits {}, which a majority has", "提交多数派已写入的{}")
    } else {
        Text::new("commits {}, which only {} of {} replicas have", "提交只写入了 {1}/{2} 副本的{0}")
    };
    Some(narrate::phrase(lang, &words.with([entry(cell), copies.into(), all.into()])))
}

/// Describes the last entry that the step added to the node's log, as a clause without a subject.
pub(super) fn appended(step: &CaptionedStep<'_>) -> Option<String> {
    let (old, new) = cards(step)?;
    let is_new =
        |cell: &&Cell| !log(&old).unwrap_or_default().iter().any(|known| is_copy(known, cell));
    let cell = log(&new)?.iter().rfind(is_new)?;
    Some(narrate::phrase(step.lang, &phrase!("adds {} to its log", "把{}写入日志", entry(cell))))
}

/// Tells the new balance of a customer whose money has moved.
pub(super) fn money(step: &CaptionedStep<'_>) -> Option<String> {
    // A phone only shows a balance, and its event says so.
    if step.machine(step.record.node?) == Machine::Phone {
        return None;
    }
    let (old, new) = (step.before.books().accounts, step.after.books().accounts);
    let (_, moved) = old.iter().zip(&new).find(|(old, new)| {
        old.owner == new.owner
            && old.balance != new.balance
            && new.owner != faultline_arenas::ledger::Account::CLEARING
    })?;
    let values = [moved.owner, &moved.balance.to_string()];
    Some(step.say("{} now has {}", "{} 的余额变为 {}", &values))
}

/// Replaces the line number in `clause` with the statement's keyword, because the code may not be visible.
pub(super) fn with_statement(step: &CaptionedStep<'_>, clause: String) -> String {
    let named = || {
        let line = step.record.events.iter().find_map(|event| event.number("line"))?.to_string();
        let keyword = step.before.card(step.record.node?)?.code()?.keyword()?;
        Some(
            clause
                .replace(
                    &step.say("line {}", "第 {} 行", &[&line]),
                    &step.say("its {}", " {} ", &[keyword]),
                )
                .replace(" 的语句", " "),
        )
    };
    named().unwrap_or(clause)
}
