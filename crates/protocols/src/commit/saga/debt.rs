//! The orchestrator's rules for a refund that its bank refuses for good.
//!
//! The saga finishes its other compensations first. Then it is *failed*: it owes the customer money, says so, and
//! alerts the operator until they have repaired it.

use faultline_arenas::card::{Item, Slip, Stamp};
use faultline_arenas::commit::event::saga as event;
use faultline_arenas::ledger::Cents;
use faultline_kernel::text::Text;
use faultline_kernel::{Span, phrase};

use super::operator::Escalation;
use super::orchestrated::{Context, Saga, SagaState, Service, Timer};
use crate::commit::local::{Key, Request};

/// The time between two alerts for a saga that is still failed.
const ALERT_EVERY: Span = Span::s(10);

/// The policy for a compensation that is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum OnRefusal {
    Escalate,
    Swallow,
    Retry,
}

/// The state of a refund that was refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Debt {
    /// The saga treats the refund as done. Only the card shows that it is not.
    Swallowed,
    /// The saga waits for the operator.
    Recorded,
    /// The saga waits for the bank to pay into the new account.
    Repaying,
    Repaid,
}

impl Debt {
    pub(super) fn is_open(self) -> bool {
        matches!(self, Debt::Recorded | Debt::Repaying)
    }

    /// Returns the refund's stamp in the saga's plan.
    pub(super) fn stamp(self) -> Stamp {
        match self {
            Debt::Swallowed | Debt::Recorded => Stamp::Refused,
            Debt::Repaying => Stamp::Open,
            Debt::Repaid => Stamp::Done,
        }
    }

    /// Names the state of a saga that has ended with this debt, unless that saga counts as undone.
    pub(super) fn status(self) -> Option<Text> {
        match self {
            Debt::Recorded => Some(Text::new("failed", "已失败")),
            Debt::Repaying => Some(Text::new("repays", "退往新账户")),
            Debt::Swallowed | Debt::Repaid => None,
        }
    }
}

impl Saga {
    /// Returns the debt that a refused refund leaves, or `None` if the saga keeps asking for that refund.
    pub(super) fn debt_after_refusal(&self, cx: &mut Context) -> Option<Debt> {
        let (verb, debt) = match self.on_refusal {
            OnRefusal::Escalate => (&event::OWES, Debt::Recorded),
            // Mistake: the saga ends as undone, and nothing records the missing money.
            OnRefusal::Swallow => (&event::SWALLOWS, Debt::Swallowed),
            // Mistake: no retry can succeed, and nobody hears of it.
            OnRefusal::Retry => return None,
        };
        cx.happens(verb.of([self.transfer.into()]));
        Some(debt)
    }

    /// Alerts the operator. The alert comes from the log, so neither a crash nor a lost message silences it.
    pub(super) fn alert(&self, cx: &mut Context) {
        cx.send(self.workload.first_other(), Escalation::Alert(self.transfer, self.refund()));
        cx.set_timer(Timer::Alert, ALERT_EVERY);
    }

    /// Logs the operator's repair, and asks the bank for the refund again.
    pub(super) fn on_repair(&self, service: &mut Service, cx: &mut Context) {
        if let Some(saga) = service.saga.filter(|saga| saga.debt() == Some(Debt::Recorded)) {
            cx.cancel_timer(Timer::Alert);
            self.advance(service, saga.with(Debt::Repaying), cx);
        }
    }

    /// Asks for the refund to the new account. The key is the compensation's, so the customer is refunded only once.
    pub(super) fn repay(&self, key: Key, cx: &mut Context) {
        cx.send(self.workload.payer(self.transfer), Request::PayOut(key, self.refund()));
    }

    /// Makes the card item for what a saga owes.
    pub(super) fn debt_slip(&self, saga: SagaState) -> Option<Item> {
        let slip = Slip::new(phrase!("owes Alice", "欠 Alice"), self.refund(), Stamp::Open);
        saga.owes().then(|| slip.into())
    }

    fn refund(&self) -> Cents {
        Cents(-self.workload.part(self.transfer, self.workload.payer(self.transfer)).0)
    }
}
