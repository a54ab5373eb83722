//! The parts of one transfer end differently.

use super::{Damage, Outline};
use crate::ledger::Law;
use crate::protocols::commit::event::{ABORTS, APPLIES, COMMITS, DECIDES_ALONE, DROPS, UNDOES};

/// Finds two nodes whose last decisions about one transfer are opposite.
pub(super) fn opposite_decisions(damage: &Damage<'_>, outline: &mut Outline<'_>) -> Option<String> {
    let facts = damage.facts;
    if ![Law::A_TRANSFER_IS_ATOMIC, Law::MONEY_IS_CONSERVED].contains(&damage.account.law) {
        return None;
    }
    let last = |decision, deed| {
        (1..=damage.step).rev().find_map(|step| {
            let alone = || facts.event(step, &[&DECIDES_ALONE]).and(facts.event(step, &[deed]));
            Some((step, facts.event(step, &[decision]).or_else(alone)?))
        })
    };
    let ((committed, commit), (aborted, abort)) =
        (last(&COMMITS, &APPLIES)?, last(&ABORTS, &DROPS)?);
    if commit.node == abort.node || commit.number("transfer")? != abort.number("transfer")? {
        return None;
    }
    for (step, node) in [(committed, commit.node), (aborted, abort.node)] {
        outline.tell(step);
        let ended =
            facts.index.arrivals_between(1, step).iter().map(|(_, message)| *message as usize);
        let lost = ended
            .into_iter()
            .find(|message| facts.line(*message).to == node && facts.handled(*message).is_none());
        for message in facts.heard(node, 1, step).pop().into_iter().chain(lost) {
            outline.draw_message(message);
        }
    }
    Some(facts.say(
        "Two decided differently: {} committed, and {} aborted",
        "两方的决定相反：{} 提交，{} 回滚",
        &[facts.name(commit.node), facts.name(abort.node)],
    ))
}

/// Finds an undo that does the damage, after another transfer has used the same bank's money.
pub(super) fn spent_before_the_undo(
    damage: &Damage<'_>,
    outline: &mut Outline<'_>,
) -> Option<String> {
    let facts = damage.facts;
    let (undone, undo) = damage
        .decisive
        .iter()
        .rev()
        .find_map(|step| Some((*step, facts.event(*step, &[&UNDOES])?)))?;
    let transfer = undo.number("transfer")?;
    let booking = |step: usize| {
        facts.event(step, &[&APPLIES]).filter(|event| event.node == undo.node)?.number("transfer")
    };
    let booked = (1..undone).rfind(|step| booking(*step) == Some(transfer))?;
    let (spent, other) = (booked + 1..undone).find_map(|step| Some((step, booking(step)?)))?;
    // Without the other transfer, the law must hold.
    let is_needed = !damage.account.spare.contains(&(*damage.lineage(spent).last()? as u32));
    for step in [booked, spent, undone] {
        outline.tell(step);
    }
    is_needed.then(|| {
        facts.say(
            "{} undid transfer {}, but transfer {} had used the account in between",
            "{} 撤销转账 #{} 时，转账 #{} 已经动过这个账户",
            &[facts.name(undo.node), &transfer.to_string(), &other.to_string()],
        )
    })
}
