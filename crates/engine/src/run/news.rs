//! Finds the notable steps of a run, called news. Most steps are only heartbeats, retries and acknowledgements.

use faultline_arenas::cache::event::READS;
use faultline_arenas::commit::event::{FENCES, INSERTS, PUBLISHES, TAKES_OVER};
use faultline_arenas::ledger::{Claim, Claimed, Score};
use faultline_arenas::lock::event::{DECLINES, GIVES_UP, KEEPS, REFUSES};
use faultline_arenas::queue::event::{RECOGNISES, RETURNS};
use faultline_arenas::simulation::{Event, StepRecord};
use faultline_kernel::Action;

/// The importance of a notable step, in ascending order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum News {
    /// A node gained or lost something, such as a lock, a task, leadership or a ledger entry.
    State,
    /// A fault began or ended.
    Fault,
    /// A payment made progress, a customer was shown a value, or a node refused something.
    Money,
    /// A law broke.
    Broken,
}

/// The events in which a node refuses something. They change no state, but may be the most important part of a run.
static REFUSALS: [&str; 5] =
    [REFUSES.name, DECLINES.name, RECOGNISES.name, GIVES_UP.name, FENCES.name];

/// The events that do not change the score, but explain why the next step happens.
static REASONS: [&str; 6] =
    [INSERTS.name, KEEPS.name, PUBLISHES.name, READS.name, RETURNS.name, TAKES_OVER.name];

impl News {
    /// Classifies a step, given the scores before and after it if they differ. Returns `None` if it is not notable.
    pub(super) fn of(record: &StepRecord, scores: Option<(&Score, &Score)>) -> Option<News> {
        let says = |verbs: &[&str]| record.events.iter().any(|it| verbs.contains(&it.verb.name));
        if matches!(record.step.action, Action::CrashSending { .. }) {
            None
        } else if says(&REFUSALS) || !scores.is_none_or(has_same_money) {
            Some(News::Money)
        } else if is_fault_or_repair(record.step.action) || record.crashed_mid_step().is_some() {
            Some(News::Fault)
        } else {
            (says(&REASONS) || !scores.is_none_or(has_same_state)).then_some(News::State)
        }
    }
}

/// Tells whether `event` is a node's refusal of a request.
pub fn is_refusal(event: &Event) -> bool {
    REFUSALS.contains(&event.verb.name)
}

/// Tells whether `action` begins or ends a fault: true of a crash or a cut, but also of a restart or a heal.
pub fn is_fault_or_repair(action: Action) -> bool {
    use Action::{Command, Deliver, Elapse, Fire};
    !matches!(action, Elapse | Deliver(_) | Fire { .. } | Command(_))
}

/// Lists each payment with what its customer was told and how often it was made.
fn settlements(score: &Score) -> impl Iterator<Item = impl PartialEq> {
    score.books.payments.iter().map(|payment| (payment.id, payment.settlement, payment.times()))
}

fn shown(score: &Score) -> impl Iterator<Item = impl PartialEq> {
    score.reads.iter().map(|read| (read.by, read.shown))
}

fn has_same_money((before, after): (&Score, &Score)) -> bool {
    settlements(before).eq(settlements(after)) && shown(before).eq(shown(after))
}

fn has_same_state((before, after): (&Score, &Score)) -> bool {
    own_claims(before).eq(own_claims(after))
        && before.books == after.books
        && before.totals == after.totals
        && before.decided == after.decided
        && before.keepers == after.keepers
        && before.removed == after.removed
}

/// Lists the claims, except those of followers about who their leader is.
fn own_claims(score: &Score) -> impl Iterator<Item = &Claim> {
    let is_own =
        |claim: &&Claim| !matches!(claim.kind, Claimed::Leads(_)) || claim.lane == claim.whose;
    score.claims.iter().filter(is_own)
}
