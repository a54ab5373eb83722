//! The rule for each law that turns a violating fact into marks. A card shows the text of its node's first mark.

use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, phrase};

use super::{Case, Subject};
use crate::Role;
use crate::card::Machine;
use crate::ledger::{Booked, Cents, Claimed, Fact, Law, Payment, Score, Settlement};
use crate::wording::Phrase;

type Marker<'a> = &'a mut dyn FnMut(NodeId, Subject, Phrase);
type Rule = fn(&Case, Marker);

const DEPOSIT_MISSING: Text = Text::new("deposit {} missing", "缺少存款 #{}");
const OVERDRAWN: Text = Text::new("{} overdrawn", "{} 已透支");
const MISSING: Text = Text::new("{} missing", "少了 {}");

pub(super) fn of(law: Law) -> Option<Rule> {
    Some(match law.name {
        "an_order_is_charged_once" => charged_again,
        "a_transfer_happens_once" | "a_deposit_is_credited_once" => booked_again,
        "a_top_up_is_credited_once" => topped_up_again,
        "a_transfer_is_atomic" => half_done,
        "money_is_conserved" => unbalanced,
        "no_account_is_overdrawn" => overdrawn,
        "a_shared_limit_holds" => over_the_limit,
        "an_acknowledged_payment_survives"
        | "an_acknowledged_transfer_survives"
        | "an_acknowledged_write_survives" => payment_lost,
        "an_acknowledged_deposit_survives" => deposit_lost,
        "no_top_up_is_lost" => task_lost,
        "a_declined_payment_is_not_charged" => declined_but_booked,
        "every_order_is_settled" => order_blocked,
        "every_transfer_is_settled" => transfer_blocked,
        "every_deposit_is_settled" | "every_payment_is_settled" | "a_decline_has_a_reason" => {
            customer
        }
        "every_top_up_is_settled" => not_credited,
        "at_most_one_holder" => second_holder,
        "one_leader_a_term" => second_leader,
        "replicas_never_disagree" => disagreement,
        "a_balance_read_is_current" | "an_auditor_never_sees_half" => misread,
        "the_cache_catches_up" => stale_copy,
        "an_order_is_shipped_once" => shipped_again,
        "only_a_paid_order_is_shipped" | "a_paid_order_is_shipped_or_refunded" => money_or_parcel,
        "a_purchase_is_paid_once" => paid_again,
        "a_tick_runs" => never_ran,
        "no_wallet_is_overdrawn" => wallet_overdrawn,
        "a_status_never_goes_back"
        | "no_update_is_lost"
        | "nothing_is_paid_twice"
        | "no_never_query_finds_a_row"
        | "a_serial_order_gives_the_result"
        | "every_statement_is_simulated"
        | "every_line_is_simulated" => claimed_breach,
        _ => return None,
    })
}

// Done more than once

fn repeated(verb: Text, times: u32) -> Phrase {
    match times {
        2 => phrase!("{} twice", "{}两次", verb),
        _ => phrase!("{} {} times", "{} {} 次", verb, times),
    }
}

/// Sums up what a payment has added to accounts.
fn net(payment: &Payment) -> i64 {
    payment.booked(Booked::Done).map(|booking| booking.amount.0).sum()
}

fn debited_or_credited(net: i64) -> Text {
    if net < 0 { Text::new("debited", "扣款") } else { Text::new("credited", "入账") }
}

fn charged_again(case: &Case, mark: Marker) {
    let Some((bank, payer)) = case.account(0) else { return };
    let text = repeated(Text::new("charged", "扣款"), case.times(case.score));
    mark(bank, Subject::Account(payer), text);
}

fn booked_again(case: &Case, mark: Marker) {
    for (node, part) in case.parts {
        if let Some(payment) = case.payment(part).filter(|payment| payment.times() > 1) {
            let is_bank = !part.books.accounts.is_empty();
            let subject = if is_bank { Subject::Money } else { Subject::Payment(payment.id) };
            mark(*node, subject, repeated(debited_or_credited(net(payment)), payment.times()));
        }
    }
}

fn topped_up_again(case: &Case, mark: Marker) {
    let Some((bank, owner)) = topped_up_account(case) else { return };
    let text = repeated(debited_or_credited(1), case.times(case.score));
    mark(bank, Subject::Account(owner), phrase!("{} {}", "{} {}", owner, text));
}

/// Finds the account that a top-up is for. The customers' accounts follow the clearing account.
fn topped_up_account(case: &Case) -> Option<(NodeId, &'static str)> {
    case.account(case.id().0 as usize)
}

fn paid_again(case: &Case, mark: Marker) {
    let Some((provider, payer)) = case.account(0) else { return };
    mark(provider, Subject::Account(payer), phrase!("paid twice", "支付了两次"));
}

fn shipped_again(case: &Case, mark: Marker) {
    for (node, part) in case.parts.iter().filter(|(_, part)| case.times(part) > 1) {
        mark(*node, Subject::Node, repeated(Text::new("shipped", "发货"), case.times(part)));
    }
}

// Money that does not add up

fn half_done(case: &Case, mark: Marker) {
    let Some(transfer) = case.payment(case.score) else { return };
    if transfer.times() > 1 {
        return booked_again(case, mark);
    }
    // A service that has called the transfer off owes the payees nothing.
    let is_called_off =
        case.parts.iter().filter(|(_, part)| part.books.accounts.is_empty()).any(|(_, part)| {
            case.payment(part).is_some_and(|own| own.booked(Booked::Refused).next().is_some())
        });
    for (nth, (bank, part)) in case.banks().enumerate() {
        let own = case.payment(part);
        let has = |state| own.is_some_and(|own| own.booked(state).next().is_some());
        let text = match own.map_or(0, net) {
            0 if is_called_off => continue,
            ..0 if is_called_off => phrase!("never refunded", "始终没有退款"),
            // With a shared limit, a transfer involves only some of the banks.
            0 if has(Booked::Pending) || !case.score.books.share_a_limit.is_empty() => continue,
            0 if case.forgotten.contains(&(*bank, transfer.id)) => {
                phrase!("promise forgotten", "忘了承诺")
            }
            0 if nth == 0 => phrase!("not debited", "没有扣款"),
            0 => MISSING.with([transfer.amount.into()]),
            net => {
                phrase!("transfer {} {}", "转账 #{} 已{}", transfer.id, debited_or_credited(net))
            }
        };
        mark(*bank, Subject::Payment(transfer.id), text.clone());
        mark(*bank, Subject::Money, text);
    }
}

fn unbalanced(case: &Case, mark: Marker) {
    for payment in &case.score.books.payments {
        if net(payment) != 0 && payment.booked(Booked::Pending).next().is_none() {
            half_done(&Case { fact: Fact::new(payment.id, 0, true), ..*case }, mark);
        }
    }
    // A balance may also differ from its own bank's bookings.
    for (bank, Score { books, .. }) in case.banks() {
        let balance: i64 = books.accounts.iter().map(|account| account.balance.0).sum();
        let excess = balance - books.opening.0 - books.payments.iter().map(net).sum::<i64>();
        if excess != 0 {
            mark(*bank, Subject::Money, off_by(excess));
        }
    }
}

fn off_by(excess: i64) -> Phrase {
    let text = if excess < 0 { MISSING } else { Text::new("{} from nowhere", "凭空多出 {}") };
    text.with([Cents(excess.abs()).into()])
}

fn overdrawn(case: &Case, mark: Marker) {
    let Some((bank, owner)) = case.account(case.fact.about as usize) else { return };
    mark(bank, Subject::Account(owner), OVERDRAWN.with([owner.into()]));
}

fn wallet_overdrawn(case: &Case, mark: Marker) {
    for (database, part) in case.banks() {
        for wallet in part.books.accounts.iter().filter(|wallet| wallet.balance.0 < 0) {
            mark(*database, Subject::Account(wallet.owner), OVERDRAWN.with([wallet.owner.into()]));
        }
    }
}

fn over_the_limit(case: &Case, mark: Marker) {
    for (bank, _) in case.banks().filter(|(_, part)| !part.books.share_a_limit.is_empty()) {
        mark(*bank, Subject::Money, phrase!("together {}", "合计 {}", Cents(case.fact.value)));
    }
}

fn money_or_parcel(case: &Case, mark: Marker) {
    for ((node, part), machine) in case.parts.iter().zip(case.world.machines()) {
        let is_provider = !part.books.accounts.is_empty();
        let text = match case.times(part) {
            0 if is_provider => phrase!("no money", "没有货款"),
            _ if is_provider => phrase!("no refund", "没有退款"),
            _ if machine != Machine::Database => continue,
            0 => phrase!("no parcel", "没有发货"),
            _ => phrase!("shipped anyway", "却已发货"),
        };
        mark(*node, Subject::Payment(case.id()), text);
    }
}

// Promised, and not kept

/// Marks the customer's node with the answer that the customer got.
fn customer(case: &Case, mark: Marker) {
    for (node, part) in case.parts {
        let text = match case.payment(part).map(|payment| payment.settlement) {
            None | Some(Settlement::NotSubmitted) => continue,
            Some(Settlement::Acknowledged) => phrase!("told “done”", "已告知成功"),
            Some(Settlement::Declined) => phrase!("told “declined”", "已告知被拒绝"),
            Some(Settlement::Failed) => phrase!("never undone", "始终没有撤销"),
            Some(Settlement::Open | Settlement::GivenUp) => phrase!("no result", "悬而未决"),
        };
        mark(*node, Subject::Payment(case.id()), text);
    }
}

fn payment_lost(case: &Case, mark: Marker) {
    customer(case, mark);
    for (bank, _) in case.banks() {
        mark(*bank, Subject::Payment(case.id()), phrase!("booking missing", "没有这笔账"));
    }
}

fn deposit_lost(case: &Case, mark: Marker) {
    customer(case, mark);
    for (replica, part) in case.parts.iter().filter(|(_, part)| !part.decided.is_empty()) {
        if case.payment(part).is_none() {
            mark(*replica, Subject::Money, DEPOSIT_MISSING.with([case.id().into()]));
        }
    }
}

fn task_lost(case: &Case, mark: Marker) {
    if let Some(queue) = case.world.nodes_as(Role::Server).first() {
        mark(*queue, Subject::Node, phrase!("task {} lost", "任务 {} 丢失", case.id()));
    }
    not_credited(case, mark);
}

fn declined_but_booked(case: &Case, mark: Marker) {
    customer(case, mark);
    for (bank, _) in case.banks().filter(|(_, part)| case.times(part) > 0) {
        mark(*bank, Subject::Money, phrase!("booked anyway", "却已记账"));
    }
}

// Never settled

fn not_credited(case: &Case, mark: Marker) {
    let Some((bank, owner)) = topped_up_account(case) else { return };
    mark(bank, Subject::Account(owner), phrase!("{} not credited", "{} 未到账", owner));
}

fn never_ran(case: &Case, mark: Marker) {
    let Some((bank, payer)) = case.account(0) else { return };
    mark(bank, Subject::Account(payer), phrase!("never charged", "始终没有扣款"));
}

fn order_blocked(case: &Case, mark: Marker) {
    customer(case, mark);
    // While the run continues, a held lock is not necessarily an error.
    if !case.world.world().is_quiet() {
        return;
    }
    for claim in Claimed::OnRecord.among(&case.score.claims) {
        mark(claim.lane, Subject::Node, phrase!("still locked", "锁仍未释放"));
    }
    for worker in case.world.nodes_as(Role::Worker) {
        if case.world.node(worker).is_some_and(|view| view.busy) {
            mark(worker, Subject::Node, phrase!("stuck", "卡住了"));
        }
    }
}

fn transfer_blocked(case: &Case, mark: Marker) {
    customer(case, mark);
    for (bank, part) in case.banks().filter(|(_, part)| !part.claims.is_empty()) {
        let is_involved = case.payment(part).is_some_and(|own| !own.bookings.is_empty());
        if case.is_over || is_involved {
            mark(*bank, Subject::Claim, phrase!("still waits", "仍在等待"));
        }
    }
}

// Views that contradict each other

fn second_holder(case: &Case, mark: Marker) {
    let holders = Claimed::Held.among(&case.score.claims).count();
    let words = match case.world.dialect().unguarded {
        Some(_) => phrase!("{} at once", "{} 个同时处理", holders),
        None => phrase!("{} lock holders", "{} 个持锁者", holders),
    };
    mark(case.node(), Subject::Claim, words);
}

fn second_leader(case: &Case, mark: Marker) {
    for claim in Claimed::Leads(case.fact.about as u32).among(&case.score.claims) {
        mark(claim.whose, Subject::Node, phrase!("rival leader", "领导者冲突"));
    }
}

fn disagreement(case: &Case, mark: Marker) {
    let place = case.fact.about as u32;
    let entry = |entries: &[u32]| {
        entries.get(place as usize - 1).copied().filter(|entry| *entry != Score::REPLACED)
    };
    let deposit = |entry| case.score.books.payments.iter().find(|deposit| deposit.id.0 == entry);
    for (replica, entries) in &case.score.decided {
        let Some(own) = entry(entries) else { continue };
        let mut rivals = case.score.decided.iter().filter_map(|(_, other)| deposit(entry(other)?));
        let missing = rivals.find(|rival| rival.bookings.iter().all(|copy| copy.at != *replica));
        let text = match missing {
            Some(rival) => DEPOSIT_MISSING.with([rival.id.into()]),
            None => phrase!("entry {} disputed", "第 {} 条不一致", place),
        };
        mark(
            *replica,
            deposit(own).map_or(Subject::Entry(place), |own| Subject::Payment(own.id)),
            text,
        );
    }
}

fn misread(case: &Case, mark: Marker) {
    mark(case.node(), Subject::Money, off_by(case.fact.value));
}

fn stale_copy(case: &Case, mark: Marker) {
    mark(case.node(), Subject::Money, phrase!("old balance", "旧余额"));
}

/// Marks the nodes that report the breach themselves.
fn claimed_breach(case: &Case, mark: Marker) {
    for (node, _) in case.parts.iter().filter(|(_, part)| case.law.is_broken(part, || true)) {
        mark(*node, Subject::Payment(case.id()), case.world.as_broken(case.law).breach.into());
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn every_law_has_a_rule() {
        for law in crate::ARENAS.iter().flat_map(|arena| arena.laws) {
            assert!(super::of(*law).is_some(), "{law:?}");
        }
    }
}
