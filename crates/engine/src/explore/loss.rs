//! Distinguishes money that is permanently lost from a payment that only waits for a node.
//!
//! Both break a liveness law. But once every node has given up on a customer who has paid, no restart helps. The arenas
//! Lock, Commit, Agree and Cache need no such distinction, because lost money breaks a law there at once.

use faultline_arenas::actor::score;
use faultline_arenas::ledger::{Fact, Law, Payment, Score, Settlement};
use faultline_kernel::{Action, Rng, Span};

use super::Finding;

/// The laws about customers who have paid, each narrowed to the breaches that nothing repairs.
const FOR_GOOD: [Law; 2] = [
    Law {
        facts: |score, _| (Law::A_PAID_ORDER_IS_SHIPPED_OR_REFUNDED.facts)(score, false),
        ..Law::A_PAID_ORDER_IS_SHIPPED_OR_REFUNDED
    },
    Law {
        facts: |score, _| {
            let fact = |top_up: &Payment| {
                let is_lost = top_up.settlement == Settlement::GivenUp
                    && top_up.bookings.is_empty()
                    && !score.under_way;
                Fact::new(top_up.id, is_lost, is_lost)
            };
            score.books.payments.iter().map(fact).collect()
        },
        ..Law::EVERY_TOP_UP_IS_SETTLED
    },
];

/// Narrows `law` so that only a permanent loss of money breaks it. Returns `None` if the law is not about customers who
/// have paid.
pub fn for_good(law: Law) -> Option<Law> {
    FOR_GOOD.into_iter().find(|narrow| *narrow == law)
}

impl Finding {
    /// Tells whether the counterexample ends with a payment that has been given up.
    pub(crate) fn is_given_up(&self) -> bool {
        let payments = self.last_score().map(|score| score.books.payments).unwrap_or_default();
        payments.iter().any(|payment| payment.settlement == Settlement::GivenUp)
    }

    /// Tells whether this breach of `law` only causes waiting: all money is where it belongs, or on its way there.
    pub(crate) fn costs_only_time(&self, law: Law) -> bool {
        law.costs_only_time() && !(for_good(law).is_some() && self.is_given_up())
    }

    /// Returns the time from the counterexample's first crash to the next restart, or to its end if nothing restarts.
    pub(crate) fn downtime(&self) -> Span {
        let steps = self.found().into_iter().flat_map(|found| &found.steps);
        let is_crash =
            |action| matches!(action, Action::Crash { .. } | Action::CrashSending { .. });
        steps
            .skip_while(|step| !is_crash(step.action))
            .take_while(|step| !matches!(step.action, Action::Restart(_)))
            .fold(Span::ZERO, |down, step| down + step.wait)
    }

    fn last_score(&self) -> Option<Score> {
        let mut world = self.part.from.world().world().clone();
        for step in &self.found()?.steps {
            world.apply(step, &mut Rng::Least).ok()?;
        }
        Some(score(&world))
    }
}
