//! The outcome of one customer's run, which the page shows as a dot.

use faultline_arenas::ledger::{Booked, Books, Law, Payment, PaymentId, Settlement};
use faultline_kernel::Span;
use serde::{Deserialize, Serialize};

use super::row::Request;
use crate::Timeline;
use crate::run::is_precursor;

/// The longest wait for which an answer counts as immediate.
pub const AT_ONCE: Span = Span::s(10);

/// The status of a customer's requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum DotKind {
    UnderWay,
    AtOnce,
    Waited,
    /// Every request was answered, and none was paid.
    Declined,
    Unanswered,
    /// A payment was made, and its customer never heard of it.
    Untold,
    /// The law at this index in [`RushRow::laws`](super::RushRow::laws) is broken, and that costs money.
    Broken(u8),
}

impl DotKind {
    /// Returns whether the customer was harmed, which is shown as a red dot.
    pub fn is_harm(self) -> bool {
        self >= DotKind::Untold
    }
}

/// The outcome of a customer's run. Its times are microseconds since the rush hour began.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Dot {
    /// The answer that the customer saw.
    answer: DotKind,
    /// The time at which the last request was answered or given up, or `None` if a request stays open for ever.
    answered: Option<u64>,
    /// The index of the first law whose breach did harm, and the time of the breach.
    broken: Option<(u8, u64)>,
    ends: u64,
    /// The longest wait for an answer, if each request had one.
    pub(super) wait: Option<u64>,
    /// The amount of money that is affected by the harm, in cents.
    pub(super) cost: i64,
    /// Whether a law broke without damage, as when two workers held the lock.
    pub(super) is_near_miss: bool,
    pub(super) messages: u32,
    pub(super) payments: u32,
}

impl Dot {
    /// Judges a run that is at its end.
    pub(super) fn of(run: &Timeline, arrival: Span, answers: &Answers) -> Dot {
        let since_start = |time: Span| (arrival + time).as_us();
        let (books, broken) = (&run.index().score().books, run.broken());
        let is_locked = books.payments.iter().any(is_pending);
        let harms = |law: Law| !is_precursor(law) && (is_locked || !law.costs_only_time());
        let damage = broken.iter().filter(|(law, _)| harms(*law)).min_by_key(|(_, step)| *step);
        let place = |law| run.world().laws().iter().position(|known| known == law).unwrap_or(0);
        let wait = answers.longest_wait();
        let is_paid = |payment: &Awaited| payment.settlement == Settlement::Acknowledged;
        let untold = || books.payments.iter().filter(|payment| is_untold(payment));
        Dot {
            answer: match wait {
                None if untold().next().is_some() => DotKind::Untold,
                None => DotKind::Unanswered,
                Some(_) if !answers.payments.iter().any(is_paid) => DotKind::Declined,
                Some(wait) if wait > AT_ONCE => DotKind::Waited,
                Some(_) => DotKind::AtOnce,
            },
            answered: answers.last().map(since_start),
            broken: damage.map(|(law, step)| {
                (place(law) as u8, since_start(run.index().time(*step as usize)))
            }),
            ends: since_start(run.now()),
            wait: wait.map(Span::as_us),
            cost: match damage {
                Some((law, _)) => cost(*law, books),
                None => untold().map(|payment| payment.amount.0.abs()).sum(),
            },
            is_near_miss: damage.is_none() && broken.iter().any(|(law, _)| is_precursor(*law)),
            messages: run.index().messages().len() as u32,
            payments: answers.requests.len() as u32,
        }
    }

    /// Returns the customer's status at `now`, or the final status if it is `None`. `now` counts from the start of the
    /// rush hour, and should not be before the customer's arrival.
    pub fn kind(&self, now: Option<Span>) -> DotKind {
        let is_past =
            |time: Option<u64>| now.is_none_or(|now| time.is_some_and(|time| time <= now.as_us()));
        match self.broken {
            Some((law, time)) if is_past(Some(time)) => DotKind::Broken(law),
            _ if is_past(self.answered) => self.answer,
            _ => DotKind::UnderWay,
        }
    }

    pub(super) fn is_over_before(&self, time: Span) -> bool {
        self.ends < time.as_us()
    }
}

fn is_untold(payment: &Payment) -> bool {
    payment.times() > 0 && matches!(payment.settlement, Settlement::Open | Settlement::GivenUp)
}

fn is_pending(payment: &Payment) -> bool {
    payment.booked(Booked::Pending).next().is_some()
}

/// Returns the cost of a breach in cents. That is the first non-zero amount among repeated payments, overdrafts, money
/// lost or created, and the last payment.
fn cost(law: Law, books: &Books) -> i64 {
    if law == Law::A_STATUS_NEVER_GOES_BACK {
        return 0;
    }
    let repeated = |payment: &Payment| payment.amount.0 * i64::from(payment.times().max(1) - 1);
    let balances = books.accounts.iter().map(|account| account.balance.0);
    let overdrawn = match books.share_a_limit[..] {
        [] => balances.map(|balance| balance.min(0)).sum(),
        _ => balances.sum::<i64>().min(0),
    };
    let last = books.payments.iter().rfind(|payment| payment.amount.0 != 0);
    let whole = last.map_or(0, |payment| payment.amount.0);
    let sums = [books.payments.iter().map(repeated).sum(), overdrawn, books.drift().0, whole];
    sums.into_iter().find(|cents| *cents != 0).map_or(0, i64::abs)
}

/// A record of when each payment of a run was requested and answered.
pub(super) struct Answers<'a> {
    requests: &'a [Request],
    payments: Vec<Awaited>,
}

struct Awaited {
    id: PaymentId,
    wanted: Span,
    settlement: Settlement,
    since: Span,
}

impl<'a> Answers<'a> {
    pub(super) fn to(requests: &'a [Request]) -> Answers<'a> {
        Answers { requests, payments: Vec::new() }
    }

    /// Records the changes to payments in the step that `run` has just taken.
    pub(super) fn note(&mut self, run: &Timeline) {
        let now = run.now();
        for payment @ &Payment { id, .. } in &run.index().score().books.payments {
            let settlement = match payment.settlement {
                // A scheduled job sends no answer, so its charge counts as the answer.
                Settlement::NotSubmitted if payment.times() > 0 => Settlement::Acknowledged,
                other => other,
            };
            match self.payments.iter_mut().find(|known| known.id == id) {
                Some(known) if known.settlement != settlement => {
                    known.settlement = settlement;
                    known.since = now;
                }
                None if settlement != Settlement::NotSubmitted => {
                    let made = self
                        .requests
                        .iter()
                        .filter(|request| request.made.is_some_and(|made| made <= now));
                    let request = made.max_by_key(|request| request.made);
                    let wanted = request.map_or(now, |request| request.wanted);
                    self.payments.push(Awaited { id, wanted, settlement, since: now });
                }
                _ => {}
            }
        }
    }

    /// Returns when the last payment was answered or given up.
    fn last(&self) -> Option<Span> {
        let is_open = self.payments.iter().any(|payment| payment.settlement == Settlement::Open);
        if is_open || self.payments.len() < self.requests.len() {
            return None;
        }
        self.payments.iter().map(|payment| payment.since).max()
    }

    fn longest_wait(&self) -> Option<Span> {
        self.last()?;
        if self.payments.iter().any(|payment| payment.settlement == Settlement::GivenUp) {
            return None;
        }
        self.payments.iter().map(|payment| payment.since.minus(payment.wanted)).max()
    }
}
