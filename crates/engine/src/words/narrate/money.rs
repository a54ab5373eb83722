//! The ledger in words.

use faultline_arenas::agree::event::SEES;
use faultline_arenas::card::Machine;
use faultline_arenas::ledger::{
    Booked, Books, Cents, Claimed, Law, Payment, PaymentId, Settlement,
};
use faultline_arenas::lock::event::SUBMITS;
use faultline_arenas::simulation::{Health, Simulation, call_name};
use faultline_arenas::{Outcome, commit};
use faultline_kernel::text::{fill, labelled};
use faultline_kernel::{NodeId, Span};

use super::caption::damage::absent;
use super::fragments::span;
use super::names::spoken_names;
use crate::Timeline;
use crate::catalog::Arena;
use crate::words::{Lang, Text, say};

const BLOCKED: Text = Text::new("blocked for {}, then {}", "阻塞了 {}，之后{}");
const ABORTED: Text = Text::new("aborted", "已回滚");
const NO_REQUEST: Text = Text::new("No payment was requested", "没有人发起付款");
const LEADS: Text =
    Text::new("{} of {} replicas up, and {} leads", "{}/{} 个副本在运行，{} 是领导者");
const NO_LEADER: Text =
    Text::new("{} of {} replicas up, and no leader", "{}/{} 个副本在运行，没有领导者");

/// Summarises the payments and any money created or lost, such as `Order 42 charged twice`. Omits payments that were
/// never requested, unless there are no others.
pub fn headline(lang: Lang, arena: &Arena, books: &Books) -> String {
    headline_of_calls(lang, arena, &[], books)
}

/// Writes the [`headline`] with the requests' own names, if they have any.
pub(crate) fn headline_of_calls(
    lang: Lang,
    arena: &Arena,
    calls: &[String],
    books: &Books,
) -> String {
    headline_with(lang, arena, calls, books, None)
}

/// Builds the headline. With the `run`, it also says what blocks a payment, or for how long it was blocked.
fn headline_with(
    lang: Lang,
    arena: &Arena,
    calls: &[String],
    books: &Books,
    run: Option<&Timeline>,
) -> String {
    let is_any = books.payments.iter().any(is_begun);
    // With three or more payments, list only the harmed ones, which would otherwise be hard to spot.
    let is_bad = |payment: &Payment| (arena.outcome)(payment).is_bad;
    let only_bad = books.payments.len() > 2 && books.payments.iter().any(is_bad);
    let listed = books
        .payments
        .iter()
        .filter(|payment| if only_bad { is_bad(payment) } else { !is_any || is_begun(payment) });
    let payments = listed.map(|payment| {
        let (mut outcome, _) = match run {
            Some(run) => outcome_in_run(lang, run, payment),
            None => payment_outcome(lang, arena, payment),
        };
        if let Some(blocked) = run.and_then(|run| run.blocked_for(payment)) {
            let seconds = span(lang, Span::s((blocked.as_ms() + 500) / 1_000));
            let end = if payment.times() == 0 { ABORTED.say(lang) } else { &outcome };
            outcome = fill(BLOCKED.say(lang), &[&seconds, end]);
        }
        format!("{} {outcome}", request_name(lang, arena, calls, payment.id))
    });
    let parts: Vec<String> = payments.chain(drift(lang, books.drift())).collect();
    parts.join(Text::new("; ", "；").say(lang))
}

/// Returns the headline, and whether it is bad news. If the payments look fine but a law is broken, the headline says
/// what is wrong instead: `Old balance in the cache`.
pub fn news(
    lang: Lang,
    arena: &Arena,
    books: &Books,
    broken: impl IntoIterator<Item = Law>,
) -> (String, bool) {
    with_breach(lang, arena, &[], headline(lang, arena, books), books, &mut broken.into_iter())
}

/// Returns the [`news`] of a run at its current step.
pub fn news_of_run(
    lang: Lang,
    run: &Timeline,
    broken: impl IntoIterator<Item = Law>,
) -> (String, bool) {
    let (arena, world) = (run.setup().entry.arena, run.world());
    let books = world.books();
    let summary = without_requests(lang, run, run.position(), &books)
        .unwrap_or_else(|| headline_with(lang, arena, world.calls(), &books, Some(run)));
    let summary = match world.dialect().cost {
        Some((verb, words)) => {
            let events = run.index().events_between(1, run.position()).iter();
            let cost = fill(
                words.say(lang),
                &[events.filter(|(_, event)| event.verb == verb).count().to_string()],
            );
            if books.payments.iter().any(is_begun) {
                say(lang, "{}; {}", "{}；{}", &[&summary, &cost])
            } else {
                cost
            }
        }
        None => summary,
    };
    let mut broken = broken.into_iter().map(|law| run.as_it_stands(law));
    let (news, is_bad) = with_breach(lang, arena, world.calls(), summary, &books, &mut broken);
    (run.renamed(news), is_bad)
}

fn is_begun(payment: &Payment) -> bool {
    payment.settlement != Settlement::NotSubmitted || !payment.bookings.is_empty()
}

/// Describes the state of a run in which no payment was requested up to `step`. Returns `None` if one was.
pub fn without_requests(lang: Lang, run: &Timeline, step: usize, books: &Books) -> Option<String> {
    // A scheduled job has no customer to answer, so its order is not in the books until it is charged.
    let mut events = run.index().events_between(1, step).iter();
    if books.payments.iter().any(is_begun) || events.any(|(_, event)| *event.verb == SUBMITS) {
        return None;
    }
    let world = run.branch().world(step);
    let is_up = |node: &NodeId| world.health(*node) == Some(Health::Up);
    let machines = (0..).map(NodeId).zip(world.machines());
    let replicas: Vec<NodeId> =
        machines.filter_map(|(node, kind)| (kind == Machine::Replica).then_some(node)).collect();
    let leaders = run.index().claims(step).iter().filter_map(|claim| match claim.kind {
        Claimed::Leads(term) if claim.lane == claim.whose => Some((term, claim.lane)),
        _ => None,
    });
    let counts = [replicas.iter().copied().filter(is_up).count(), replicas.len()];
    let [up, all] = counts.map(|count| count.to_string());
    Some(match leaders.filter(|(_, leader)| is_up(leader)).max() {
        _ if replicas.len() < 2 => NO_REQUEST.say(lang).to_owned(),
        Some((_, leader)) => {
            fill(LEADS.say(lang), &[&up, &all, &spoken_names(lang, &world)[leader.index()]])
        }
        None => fill(NO_LEADER.say(lang), &[up, all]),
    })
}

fn with_breach(
    lang: Lang,
    arena: &Arena,
    calls: &[String],
    summary: String,
    books: &Books,
    broken: &mut dyn Iterator<Item = Law>,
) -> (String, bool) {
    let looks_bad = books.payments.iter().any(|payment| (arena.outcome)(payment).is_bad);
    if looks_bad || books.drift() != Cents(0) {
        return (summary, true);
    }
    // Two leases by themselves cost nobody money, so any other law comes first.
    let Some(law) = broken.min_by_key(|law| *law == Law::AT_MOST_ONE_HOLDER) else {
        return (summary, false);
    };
    let mut breach = law.breach.say(lang).to_owned();
    // The outcomes are news too if the money is still right, if a customer never heard them, or if the calls are the
    // user's own.
    let is_unheard = books.payments.iter().any(|payment| payment.settlement == Settlement::GivenUp);
    if law == Law::AT_MOST_ONE_HOLDER || is_unheard || !calls.is_empty() {
        return (say(lang, "{}; {}", "{}；{}", &[&summary, &breach]), true);
    }
    if let Some(initial) = breach.get_mut(..1) {
        initial.make_ascii_uppercase();
    }
    (breach, true)
}

/// Names a request: `redeem(7)` if it is among `calls`, else `Order 42`.
pub fn request_name(lang: Lang, arena: &Arena, calls: &[String], id: PaymentId) -> String {
    let numbered = || arena.payment.say(lang).replace("{id}", &id.to_string());
    call_name(calls, id).cloned().unwrap_or_else(numbered)
}

/// Returns the label of `owner`'s account on the scoreboard.
pub fn account_name(lang: Lang, arena: &Arena, owner: &str) -> String {
    arena.account.say(lang).replace("{owner}", owner)
}

/// Tells whether the balances in the books are meaningful yet. A balance shown on a phone is meaningful only after the
/// phone's first answer arrives.
pub fn has_balances(run: &Timeline) -> bool {
    let mut events = run.index().events().iter();
    run.world().score().reads.is_empty()
        || events
            .any(|(step, event)| *step as usize <= run.position() && event.verb.name == SEES.name)
}

/// Returns a payment's outcome, such as `charged twice`, and whether it is bad.
pub fn payment_outcome(lang: Lang, arena: &Arena, payment: &Payment) -> (String, bool) {
    let Outcome { text, is_bad } = (arena.outcome)(payment);
    (text.say(lang).replace("{times}", &payment.times().to_string()), is_bad)
}

/// Returns the [`payment_outcome`] at a run's current step, with what blocks a blocked transfer.
pub fn outcome_in_run(lang: Lang, run: &Timeline, payment: &Payment) -> (String, bool) {
    let arena = run.setup().entry.arena;
    let (outcome, is_bad) = payment_outcome(lang, arena, payment);
    let is_blocked = (arena.outcome)(payment).text == commit::BLOCKED;
    let obstacle = if is_blocked { obstacle(lang, run.world(), payment) } else { None };
    let outcome = obstacle.map(|obstacle| labelled(lang, &outcome, &obstacle)).unwrap_or(outcome);
    (run.renamed(outcome), is_bad)
}

/// Names what blocks a transfer: banks that are in doubt about it, or else a fault that still lasts.
fn obstacle(lang: Lang, world: &Simulation, transfer: &Payment) -> Option<String> {
    let claims = world.score().claims;
    let is_in_doubt = |bank| Claimed::InDoubt.among(&claims).any(|claim| claim.lane == bank);
    if transfer.booked(Booked::Pending).any(|booking| is_in_doubt(booking.at)) {
        return Some(say(lang, "waiting for a decision", "在等最终决定", &[]));
    }
    let cut = (!world.cuts().is_empty()).then(|| say(lang, "the network is cut", "网络中断", &[]));
    absent(lang, world).into_iter().next().or(cut)
}

/// Formats a count as `once`, `twice`, `3 times` and so on.
pub fn times(lang: Lang, times: u32) -> String {
    let words = match times {
        0 => Text::new("not at all", "零次"),
        1 => Text::new("once", "一次"),
        2 => Text::new("twice", "两次"),
        _ => Text::new("{} times", " {} 次"),
    };
    fill(words.say(lang), &[times.to_string()])
}

pub fn drift(lang: Lang, drift: Cents) -> Option<String> {
    let amount = Cents(drift.0.saturating_abs());
    match drift.0 {
        0 => None,
        1.. => Some(say(lang, "{} came out of nowhere", "凭空多出 {}", &[&amount.to_string()])),
        _ => Some(say(lang, "{} vanished", "凭空消失 {}", &[&amount.to_string()])),
    }
}

pub fn settlement_word(lang: Lang, settlement: Settlement) -> &'static str {
    match settlement {
        Settlement::NotSubmitted => Text::new("not submitted", "未提交"),
        Settlement::Open => Text::new("open", "待支付"),
        Settlement::Acknowledged => Text::new("done, customer told", "已完成，已通知用户"),
        Settlement::Declined => Text::new("declined, customer told", "已拒绝，已通知用户"),
        Settlement::GivenUp => Text::new("given up, a person must look", "已放弃，需人工处理"),
        Settlement::Failed => Text::new("failed, customer told", "失败，已通知用户"),
    }
    .say(lang)
}
