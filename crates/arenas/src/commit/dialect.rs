//! The words that depend on the node: whom a bank debits or credits, and what users read for the node `transfers`.

use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, phrase};

use super::{FIRST_BANK, Workload, items};
use crate::actor::{System, World, score};
use crate::dialect::Dialect;
use crate::event::Verb;
use crate::ledger::{Booked, Law, PaymentId, Settlement};
use crate::simulation::{Event, Simulation};
use crate::wording::Phrase;

pub(super) static DIALECT: Dialect =
    Dialect { exact_verb, spoken_name, as_broken, ..Dialect::PLAIN };

/// The dialect of protocols whose banks answer with YES or NO.
pub static VOTING: Dialect = Dialect {
    exact_verb: |system, event| {
        VOTES.iter().find(|vote| *vote == event.verb).or_else(|| exact_verb(system, event))
    },
    ..DIALECT
};

/// Declares a verb about a transfer. The clauses are given in pieces, and without their subject.
macro_rules! verb {
    ($name:literal, $($label:literal)+, $($zh_label:literal)+, $($en:literal)+, $($zh:literal)+) => {
        Verb {
            name: $name,
            label: Text::new(concat!($($label),+), concat!($($zh_label),+)),
            numbers: &["transfer"],
            says: |_| Text::new(concat!("{who} ", $($en),+), concat!("{who}", $($zh),+)),
        }
    };
}

/// Declares the verbs that lead up to a booking, which is a debit or a credit.
macro_rules! preparing {
    ($booking:literal $zh:literal) => {[
        verb!("promises", "promises", "承诺",
            "locks the account and promises the " $booking " for transfer {transfer}",
            "锁定账户，承诺为转账 #{transfer} " $zh),
        verb!("refuses", "refuses", "拒绝",
            "refuses the " $booking " for transfer {transfer}", "拒绝为转账 #{transfer} " $zh),
        verb!("drops", "rolls back", "回滚",
            "rolls back the " $booking " for transfer {transfer}, and unlocks the account",
            "回滚转账 #{transfer} 的" $zh "，并解锁账户"),
    ]};
}

macro_rules! debiting {
    ($($payer:literal)+) => {[$([
        verb!("applies", "debits " $payer, $payer " 扣款",
            "debits " $payer " for transfer {transfer}", "从 " $payer " 账户扣款（转账 #{transfer}）"),
        verb!("undoes", "refunds " $payer, "退款给 " $payer,
            "refunds " $payer " for transfer {transfer}", "给 " $payer " 退款（转账 #{transfer}）"),
    ]),+]};
}

macro_rules! crediting {
    ($($payee:literal)+) => {[$([
        verb!("applies", "credits " $payee, $payee " 入账",
            "credits " $payee " for transfer {transfer}", "给 " $payee " 入账（转账 #{transfer}）"),
        verb!("undoes", "reverses credit", "冲正入账",
            "reverses " $payee "’s credit for transfer {transfer}", "冲正 " $payee " 的入账（转账 #{transfer}）"),
    ]),+]};
}

static VOTES: [Verb; 2] = [
    verb!(
        "promises",
        "votes YES",
        "投 YES",
        "locks the account, and votes YES on transfer {transfer}",
        "锁定账户，对转账 #{transfer} 投赞成票（YES）"
    ),
    verb!(
        "refuses",
        "votes NO",
        "投 NO",
        "votes NO on transfer {transfer}",
        "对转账 #{transfer} 投反对票（NO）"
    ),
];
static BEFORE_DEBIT: [Verb; 3] = preparing!("debit" "扣款");
static BEFORE_CREDIT: [Verb; 3] = preparing!("credit" "入账");
/// The verbs of a booking and its reversal, for each bank in order. Only the first two banks have a payer.
static DEBITS: [[Verb; 2]; 2] = debiting!("Alice" "Bob");
static CREDITS: [[Verb; 2]; super::CUSTOMERS.len()] =
    crediting!("Alice" "Bob" "Carol" "Dave" "Erin" "Frank" "Grace");

fn exact_verb(system: &System, event: &Event) -> Option<&'static Verb> {
    // An event with further numbers has a sentence that depends on them.
    let [("transfer", transfer)] = event.numbers[..] else { return None };
    let workload = Workload::of(&system.settings);
    let bank = usize::from(workload.banks().find(|bank| *bank == event.node)?.0 - FIRST_BANK);
    let (before, booking) = match workload.part(PaymentId(transfer.try_into().ok()?), event.node).0
    {
        ..0 => (&BEFORE_DEBIT, DEBITS.get(bank)?),
        0 => return None,
        1.. => (&BEFORE_CREDIT, CREDITS.get(bank)?),
    };
    before.iter().chain(booking).find(|verb| *verb == event.verb)
}

/// Says whose balance a declined transfer has changed.
fn as_broken(law: Law, world: &World) -> Law {
    if law != Law::A_DECLINED_PAYMENT_IS_NOT_CHARGED {
        return law;
    }
    let transfers = score(world).books.payments;
    let declined = transfers.iter().filter(|transfer| transfer.settlement == Settlement::Declined);
    let bookings = declined.flat_map(|transfer| transfer.booked(Booked::Done));
    let breach = match bookings.min_by_key(|booking| booking.amount) {
        None => law.breach,
        Some(debit) if debit.amount.0 < 0 => Law::A_DECLINED_PAYMENT_IS_NOT_CHARGED.breach,
        Some(credit) if credit.at == NodeId(FIRST_BANK + 1) => {
            Text::new("declined, but Bob is credited", "已拒绝，却给 Bob 入了账")
        }
        Some(_) => Text::new("declined, but a payee is credited", "已拒绝，却给收款人入了账"),
    };
    Law { breach, ..law }
}

/// Calls `transfers` by its role, because its name reads as a verb. Several of them get letters, as workers do.
fn spoken_name(world: &Simulation, node: NodeId) -> Option<Phrase> {
    let members = &world.world().protocol().members;
    let suffix = members.get(node.index())?.name.strip_prefix("transfers")?;
    let role = world.card(node)?.role;
    let mut roles = [items::COORDINATOR, items::ORCHESTRATOR].into_iter().map(Phrase::from);
    let noun = roles.find(|noun| role.as_ref() == Some(noun));
    let noun = noun.unwrap_or_else(|| phrase!("service", "转账服务"));
    Some(if members.iter().any(|member| member.name == "transfers-b") {
        phrase!("{}{}", "{}{}", noun, if suffix.is_empty() { "-a" } else { suffix })
    } else {
        phrase!("the {}", "{}", noun)
    })
}
