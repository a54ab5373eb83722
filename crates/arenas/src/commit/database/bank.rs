//! The rules that all banks with prepared transactions share: recovery, the end of doubt, and audits.

use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, Rule, Span, rule};

use super::{AccountLock, Database, Decision, Transaction};
use crate::actor::{Actor, Cx, Message};
use crate::commit::wire::Audit;
use crate::wording::{Timed, TimerWords};

/// The timer that fires when a bank in doubt has waited too long for the decision.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct InDoubtFor;

impl Timed for InDoubtFor {
    fn words(&self) -> TimerWords {
        TimerWords::new(
            "in-doubt",
            Text::new("decision time-out", "等待决议超时"),
            Text::new("{it} has not heard the decision", "{it}没有收到决定"),
        )
    }
}

/// The memory of a bank that asks for the decision while it is in doubt.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Bank {
    pub account: AccountLock,
    /// The counter of the bank's inquiries about the decision.
    pub inquiries: u8,
}

impl AsMut<AccountLock> for Bank {
    fn as_mut(&mut self) -> &mut AccountLock {
        &mut self.account
    }
}

impl Bank {
    /// Rebuilds the memory after a crash. A prepared transaction without an outcome is in doubt again, and the bank
    /// waits for its decision with the time-out `patience`.
    pub fn recover(
        patience: Span,
        cx: &mut Cx<impl Actor<Disk = Database, Timer = InDoubtFor>>,
    ) -> Bank {
        let account = AccountLock::recover(cx.disk());
        if account.in_doubt().is_some() {
            cx.set_timer(InDoubtFor, patience);
        }
        Bank { account, inquiries: 0 }
    }

    /// Commits or aborts the prepared transaction, and then handles the requests that waited for the lock.
    pub fn finish<A: Actor<Memory = Bank, Disk = Database, Timer = InDoubtFor>>(
        &mut self,
        actor: &A,
        (txn, decision): (Transaction, Decision),
        forced: bool,
        cx: &mut Cx<'_, '_, A>,
    ) {
        cx.cancel_timer(InDoubtFor);
        self.inquiries = 0;
        let waiting = self.account.finish(txn, decision, forced, cx);
        let_in(actor, self, waiting, cx);
    }
}

/// Handles the auditor's messages and ignores all others. A bank calls this after matching its own messages.
pub fn on_audit<A: Actor<Disk = Database, Memory: AsMut<AccountLock>>>(
    actor: &A,
    bank: &mut A::Memory,
    from: NodeId,
    message: &Message,
    cx: &mut Cx<'_, '_, A>,
) -> Rule {
    let account = bank.as_mut();
    match message.get() {
        Some(Audit::Read) if !account.is_free() => account.wait_for_lock(from, message),
        Some(Audit::Read) => rule!(account.on_read(from, cx)),
        Some(Audit::Done) => {
            if account.on_audited(from, cx) {
                let waiting = account.free();
                let_in(actor, bank, waiting, cx);
            }
            Rule("on_audited")
        }
        _ => Rule("ignore"),
    }
}

/// Handles the requests that waited for the lock. Once one of them locks the account, the others wait again.
pub fn let_in<A: Actor>(
    actor: &A,
    bank: &mut A::Memory,
    waiting: Vec<(NodeId, Message)>,
    cx: &mut Cx<'_, '_, A>,
) {
    for (from, message) in waiting {
        actor.on_message(bank, from, &message, cx);
    }
}
