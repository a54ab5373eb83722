//! Patterns in which the parts of one transfer end differently.

use faultline_protocols::commit::event::{ABORTS, APPLIES, COMMITS, DECIDES_ALONE, DROPS, UNDOES};
use faultline_protocols::ledger::Law;

use super::{Damage, Outline};
use crate::key_moments::KeyKind;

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

/// Finds a bank that has to undo a credit which its customer has spent.
pub(super) fn spent_before_the_undo(
    damage: &Damage<'_>,
    outline: &mut Outline<'_>,
) -> Option<String> {
    let facts = damage.facts;
    let bank = facts.index.node(damage.step)?;
    let undo = damage
        .lineage(damage.step)
        .into_iter()
        .find_map(|step| facts.event(step, &[&UNDOES, &ABORTS]))?;
    let credited = (1..damage.step).rfind(|step| {
        let credit = facts.event(*step, &[&APPLIES]).filter(|credit| credit.node == bank);
        credit.is_some_and(|credit| credit.number("transfer") == undo.number("transfer"))
    })?;
    // Money that is spent leaves the books.
    let money = |step| facts.run.branch().world(step).books().opening;
    if money(credited) >= money(credited - 1) {
        return None;
    }
    outline.tell(credited);
    outline.say(
        credited,
        KeyKind::Money,
        &facts.say("The money is spent at once", "这笔钱随即被花掉", &[]),
    );
    outline.tell(damage.trigger(damage.step)?);
    outline.tell(damage.step);
    Some(facts.say(
        "{} had to undo a credit that had already been spent",
        "{} 要撤销的那笔入账，已经被花掉了",
        &[facts.name(bank)],
    ))
}
