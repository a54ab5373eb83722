//! A tablet server: keeps the row of a bank's customer. Each rule is a transaction within this row.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Card, Item, Machine, Slip, Stamp};
use faultline_arenas::commit::{AMOUNT, Workload, event};
use faultline_arenas::event::Verb;
use faultline_arenas::ledger::{Account, Booked, Booking, Cents, Claim, Claimed, PaymentId, Score};
use faultline_arenas::remark::Remark;
use faultline_arenas::simulation::StepRecord;
use faultline_arenas::wording::Phrase;
use faultline_arenas::{Glance, Never, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Rule, phrase, rule};

use super::Timestamp;
use super::wire::{Packet, PrewriteLock, RowValue};

#[derive(Clone, Debug)]
pub(super) struct Tablet {
    pub(super) workload: Workload,
    pub(super) customer: Account,
}

/// A version of the row. The paper has three columns: `data` at the start timestamp, and for it either a
/// `lock`, or a `write` record at the commit timestamp.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Version {
    start_ts: Timestamp,
    value: RowValue,
    state: VersionState,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum VersionState {
    Locked(PrewriteLock),
    Committed(Timestamp),
}

/// A row's versions, oldest first. Only the last version can be locked.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Versions(Vec<Version>);

type Context<'a, 'w> = Cx<'a, 'w, Tablet>;

impl Dated for Versions {}

impl Actor for Tablet {
    type Memory = ();
    type Disk = Versions;
    type Timer = Never;

    fn new_disk(&self) -> Versions {
        let start_ts = Timestamp::default();
        let value = RowValue { balance: self.customer.balance, transfers: Vec::new() };
        Versions(vec![Version { start_ts, value, state: VersionState::Committed(start_ts) }])
    }

    fn boot(&self, _: &mut Context) {}

    fn on_message(&self, (): &mut (), from: NodeId, message: &Message, cx: &mut Context) -> Rule {
        match message.get() {
            Some(Packet::Get(start_ts)) => rule!(self.get(from, *start_ts, cx)),
            Some(Packet::Prewrite(lock, value)) => rule!(self.prewrite(from, *lock, value, cx)),
            Some(Packet::Commit(start_ts, commit_ts)) => {
                rule!(self.commit(from, *start_ts, *commit_ts, cx))
            }
            Some(Packet::CleanUp(start_ts)) => rule!(self.clean_up(from, *start_ts, cx)),
            _ => Rule("ignore"),
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let columns = |version: &Version| {
            let Version { start_ts, value, state } = version;
            let column = Text::new("data at {}", "data 列 @{}");
            let balance = Phrase::from(value.balance);
            let by = Text::new("{}, by transfer {}", "{}，来自转账 #{}");
            let data = Row::nth(
                column,
                start_ts,
                match value.transfers.last() {
                    None => balance,
                    Some(transfer) => by.with([balance, transfer.into()]),
                },
            );
            let primary = Text::new("primary: {}", "主锁：{}");
            let other = match state {
                VersionState::Locked(lock) => Row::nth(
                    Text::new("lock at {}", "lock 列 @{}"),
                    start_ts,
                    primary.with([lock.customer().into()]),
                ),
                VersionState::Committed(at) => Row::nth(
                    Text::new("write at {}", "write 列 @{}"),
                    at,
                    column.with([start_ts.into()]),
                ),
            };
            [data, other]
        };
        let locked = node.disk.lock().map(|_| Text::new("locked", "已锁定"));
        Glance::of([], node.disk.0.iter().flat_map(columns)).busy_with(locked)
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        let Versions(versions) = node.disk;
        let committed = versions.iter().rfind(|it| matches!(it.state, VersionState::Committed(_)));
        let balance = committed.map_or(Cents(0), |it| it.value.balance);
        score.books.accounts.push(Account { balance, ..self.customer });
        if self.workload.shares_limit(node.id) {
            score.books.share_a_limit.push(self.customer.owner);
        }
        score.books.opening.0 += self.customer.balance.0;
        for (before, after) in versions.iter().zip(&versions[1..]) {
            let amount = Cents(after.value.balance.0 - before.value.balance.0);
            let state = match after.state {
                VersionState::Locked(_) => Booked::Pending,
                VersionState::Committed(_) => Booked::Done,
            };
            // Only a version that changes the balance counts as a booking, whatever its client believes.
            if let Some(transfer) = after.transfer()
                && amount != Cents(0)
            {
                let booking = Booking { at: node.id, amount, state };
                score.books.payment(transfer, AMOUNT).bookings.push(booking);
            }
        }
        let locked = versions.last().filter(|it| matches!(it.state, VersionState::Locked(_)));
        if let Some(transfer) = locked.and_then(Version::transfer) {
            let whose = self.workload.service_of(transfer);
            score.claims.push(Claim { lane: node.id, kind: Claimed::InDoubt, whose });
        }
    }

    fn remark(&self, _: &Seen<'_, Self>, step: &StepRecord) -> Option<Remark> {
        let verb = step.events.first()?.verb;
        if *verb == event::COMMITS {
            return Some(Remark::lasting(
                phrase!("primary", "主锁"),
                phrase!("committed", "已提交"),
                Stamp::Done,
            ));
        }
        (*verb == event::DROPS).then(|| {
            Remark::lasting(
                phrase!("lock erased", "锁被清除"),
                phrase!("rolled back", "已回滚"),
                Stamp::Refused,
            )
        })
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let Versions(versions) = node.disk;
        let committed = versions.iter().rfind(|it| matches!(it.state, VersionState::Committed(_)));
        let balance = committed.map(|it| Item::amount(self.customer.owner, it.value.balance));
        let locked = node.disk.lock().zip(versions.last()).map(|(lock, version)| {
            let label = if lock.primary == node.id {
                phrase!("primary", "主锁")
            } else {
                phrase!("locked", "已锁定")
            };
            let client = version.transfer().map(|it| self.workload.service_of(it));
            Slip::new(label, format!("→ {}", version.value.balance), Stamp::Tentative)
                .by(client)
                .into()
        });
        Card::of([], balance.into_iter().chain(locked))
            .showing_claims()
            .role(phrase!("table row", "表的一行"))
    }

    fn machine(&self) -> Option<Machine> {
        Some(Machine::Database)
    }
}

impl Version {
    /// Returns the transfer that wrote this version.
    fn transfer(&self) -> Option<PaymentId> {
        self.value.transfers.last().copied()
    }
}

impl Tablet {
    /// Replies with the latest value committed before `start_ts`. If an earlier transaction has locked the row, replies
    /// with that lock instead, because its commit timestamp may also be before `start_ts`.
    fn get(&self, from: NodeId, start_ts: Timestamp, cx: &mut Context) {
        let answer = cx.disk().0.iter().rev().find_map(|version| match version.state {
            VersionState::Locked(lock) if version.start_ts <= start_ts => {
                Some(Packet::Locked(start_ts, lock))
            }
            VersionState::Committed(at) if at <= start_ts => {
                Some(Packet::Value(start_ts, version.value.clone()))
            }
            _ => None,
        });
        answer.into_iter().for_each(|answer| cx.send(from, answer));
    }

    /// Locks the row, unless it is already locked or was written after the transaction began.
    fn prewrite(&self, from: NodeId, lock: PrewriteLock, value: &RowValue, cx: &mut Context) {
        let start_ts = lock.start_ts;
        let last = cx.disk().0.last();
        let can =
            last.is_some_and(|it| matches!(it.state, VersionState::Committed(at) if at < start_ts));
        if can {
            let version =
                Version { start_ts, value: value.clone(), state: VersionState::Locked(lock) };
            let transfer = version.transfer();
            write(|versions| versions.push(version), cx);
            tell(&event::PROMISES, transfer, cx);
        }
        cx.send(from, Packet::Prewritten(start_ts, can));
    }

    /// Replaces the lock with a write record. In the primary's row this commits the transaction.
    fn commit(&self, from: NodeId, start_ts: Timestamp, commit_ts: Timestamp, cx: &mut Context) {
        if let Some(lock) = cx.disk().lock().filter(|lock| lock.start_ts == start_ts) {
            let transfer = cx.disk().0.last().and_then(Version::transfer);
            let state = VersionState::Committed(commit_ts);
            write(|versions| versions.last_mut().into_iter().for_each(|it| it.state = state), cx);
            if lock.primary == cx.me() {
                tell(&event::COMMITS, transfer, cx);
            }
            if cx.disk().last_change() != Cents(0) {
                tell(&event::APPLIES, transfer, cx);
            }
        }
        self.tell_outcome(from, start_ts, cx);
    }

    /// Erases the lock, if the transaction has not committed here.
    fn clean_up(&self, from: NodeId, start_ts: Timestamp, cx: &mut Context) {
        if cx.disk().lock().is_some_and(|lock| lock.start_ts == start_ts) {
            let transfer = cx.disk().0.last().and_then(Version::transfer);
            write(|versions| versions.truncate(versions.len() - 1), cx);
            tell(&event::DROPS, transfer, cx);
        }
        self.tell_outcome(from, start_ts, cx);
    }

    fn tell_outcome(&self, from: NodeId, start_ts: Timestamp, cx: &mut Context) {
        let commit_ts = cx.disk().0.iter().find_map(|version| match version.state {
            VersionState::Committed(at) if version.start_ts == start_ts => Some(at),
            _ => None,
        });
        cx.send(from, Packet::Outcome(start_ts, commit_ts));
    }
}

impl Versions {
    /// Returns the change in balance that the last version makes. It is zero if the row was only read and locked.
    fn last_change(&self) -> Cents {
        match &self.0[..] {
            [.., before, last] => Cents(last.value.balance.0 - before.value.balance.0),
            _ => Cents(0),
        }
    }

    fn lock(&self) -> Option<PrewriteLock> {
        match self.0.last()?.state {
            VersionState::Locked(lock) => Some(lock),
            VersionState::Committed(_) => None,
        }
    }
}

fn write(change: impl FnOnce(&mut Vec<Version>), cx: &mut Context) {
    cx.write(|versions| change(&mut versions.0));
    cx.sync();
}

fn tell(verb: &'static Verb, transfer: Option<PaymentId>, cx: &mut Context) {
    transfer.into_iter().for_each(|transfer| cx.happens(verb.of([transfer.into()])));
}
