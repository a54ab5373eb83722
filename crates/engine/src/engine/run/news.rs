//! What somebody would tell of a run: most steps are heartbeats, retries and acknowledgements.

use crate::kernel::Action;
use crate::ledger::{Claim, Claimed, Score};
use crate::protocols::cache::event::READS;
use crate::protocols::commit::event::{FENCES, INSERTS, PUBLISHES, TAKES_OVER};
use crate::protocols::lock::event::{DECLINES, GIVES_UP, KEEPS, REFUSES};
use crate::protocols::queue::event::{RECOGNISES, RETURNS};
use crate::protocols::simulation::StepRecord;

/// How much a step matters, the least first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum News {
    /// A node got or lost something: a lock, a task, the lead, an entry of the ledger.
    State,
    /// Somebody interfered.
    Fault,
    /// A payment went on, a customer was shown something, or somebody said no.
    Money,
    /// A law broke.
    Broken,
}

/// To say no changes nothing, and may be all that matters.
static REFUSALS: [&str; 5] =
    [REFUSES.name, DECLINES.name, RECOGNISES.name, GIVES_UP.name, FENCES.name];

/// Nor do these, but without them nobody knows why the next thing happened.
static REASONS: [&str; 6] =
    [INSERTS.name, KEEPS.name, PUBLISHES.name, READS.name, RETURNS.name, TAKES_OVER.name];

impl News {
    /// `None` if nobody would miss the step.
    pub(super) fn of(record: &StepRecord, before: &Score, after: &Score) -> Option<News> {
        let says = |verbs: &[&str]| record.events.iter().any(|it| verbs.contains(&it.verb.name));
        if matches!(record.step.action, Action::CrashSending { .. }) {
            None
        } else if says(&REFUSALS)
            || !told(before).eq(told(after))
            || !shown(before).eq(shown(after))
        {
            Some(News::Money)
        } else if is_fault(record.step.action) || record.crashed_mid_step().is_some() {
            Some(News::Fault)
        } else {
            (says(&REASONS) || !has_the_same(before, after)).then_some(News::State)
        }
    }
}

pub fn is_fault(action: Action) -> bool {
    use Action::{Command, Deliver, Elapse, Fire};
    !matches!(action, Elapse | Deliver(_) | Fire { .. } | Command(_))
}

/// What was done for customers, and what they were told.
fn told(score: &Score) -> impl Iterator<Item = impl PartialEq> {
    score.books.payments.iter().map(|payment| (payment.id, payment.settlement, payment.times()))
}

fn shown(score: &Score) -> impl Iterator<Item = impl PartialEq> {
    score.reads.iter().map(|read| (read.by, read.shown))
}

fn has_the_same(before: &Score, after: &Score) -> bool {
    own(before).eq(own(after))
        && before.books == after.books
        && before.totals == after.totals
        && before.decided == after.decided
        && before.keepers == after.keepers
        && before.removed == after.removed
}

/// Without what followers think of their leader.
fn own(score: &Score) -> impl Iterator<Item = &Claim> {
    let is_own =
        |claim: &&Claim| !matches!(claim.kind, Claimed::Leads(_)) || claim.lane == claim.whose;
    score.claims.iter().filter(is_own)
}
