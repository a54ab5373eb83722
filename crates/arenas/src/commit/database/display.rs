//! What the stage and Inspect show of a bank's database.

use faultline_kernel::text::Text;

use super::account_lock::Holder;
use super::{AccountLock, BankLogRecord, Database};
use crate::card::{Card, Item, LockState, Stamp};
use crate::commit::words::LOG;
use crate::commit::{Workload, items};
use crate::ledger::Account;
use crate::wording::Phrase;
use crate::{Glance, Row};

impl Database {
    /// Describes the balance and each log record as lines of the bank's disk.
    pub fn rows(&self, customer: &Account) -> Vec<Row> {
        let record = |(n, record): (usize, &BankLogRecord)| {
            let content = match record {
                BankLogRecord::Prepared(txn, amount) => {
                    Text::new("promised {}, {}", "已承诺 {}，{}").with([txn.into(), amount.into()])
                }
                BankLogRecord::Outcome(txn, decision) => decision.logged(*txn),
            };
            Row::nth(LOG, n, content)
        };
        let balance = Row::account(customer.owner, self.balance);
        std::iter::once(balance).chain((1..).zip(&self.records).map(record)).collect()
    }

    /// Summarises the bank's state. `account` is `None` while the bank is down.
    pub fn glance(&self, account: Option<&AccountLock>, customer: &Account) -> Glance {
        Glance {
            badge: account.and_then(AccountLock::badge).map(Phrase::from),
            busy: account.is_some_and(|account| account.in_doubt().is_some()),
            ..Glance::of(account.into_iter().flat_map(AccountLock::rows), self.rows(customer))
        }
    }

    /// Lists the state of each attempt, oldest first.
    pub fn attempts(&self) -> impl Iterator<Item = Item> {
        self.records.iter().filter_map(|record| match *record {
            BankLogRecord::Outcome(txn, decision) => {
                Some(txn.slip(decision.into(), decision.stamp()))
            }
            BankLogRecord::Prepared(txn, _) => self
                .outcome_of(txn)
                .is_none()
                .then(|| txn.slip(Text::new("prepared", "已准备").into(), Stamp::Tentative)),
        })
    }

    /// Builds a card with the account and the state of each transfer. The stage already shows that a bank is in doubt,
    /// so the lock is added only when another node waits for it.
    pub fn card(
        &self,
        account: Option<&AccountLock>,
        workload: Workload,
        customer: &Account,
    ) -> Card {
        let lock = account.and_then(|account| {
            let holder = Some(workload.service_of(account.in_doubt()?.transfer));
            let waiting = account.waiting.iter().map(|(from, _)| *from);
            let waiting: Vec<_> = waiting.filter(|from| Some(*from) != holder).collect();
            let name = Some(customer.owner.into());
            (!waiting.is_empty()).then(|| LockState {
                name,
                holder,
                waiting,
                ..LockState::default()
            })
        });
        let mut disk = vec![Item::amount(customer.owner, self.balance)];
        for transfer in workload.transfers() {
            let number = (workload.transfers > 1).then_some(transfer);
            let bookings = self.bookings(transfer).enumerate();
            disk.extend(
                bookings
                    .map(|(nth, it)| items::promise(number, it, nth > 0).about(transfer).into()),
            );
        }
        Card::of(lock.map(Item::Lock), disk)
    }
}

impl AccountLock {
    /// Returns the bank's status while the lock is held, such as `in doubt`.
    pub fn badge(&self) -> Option<Text> {
        Some(match self.holder? {
            Holder::Auditor => Text::new("read by the auditor", "审计员读取中"),
            Holder::Prepared(_) => Text::new("in doubt", "未决"),
        })
    }

    /// Describes the lock and its queue as lines of the bank's memory.
    pub fn rows(&self) -> Vec<Row> {
        let locked = Row::new(Text::new("account", "账户"), Text::new("locked", "已锁定"));
        let locked = self.holder.map(|_| locked);
        let waits = Text::new("requests waiting for the account", "等待账户的请求");
        let waiting = (!self.waiting.is_empty()).then(|| Row::new(waits, self.waiting.len()));
        locked.into_iter().chain(waiting).collect()
    }
}
