//! A transaction locks one account, works there for a while, locks the other, and releases both at the
//! end. It asks for one lock at a time and releases none before the end: two-phase locking.

use faultline_arenas::Row;
use faultline_arenas::actor::{Actor, Cx};
use faultline_arenas::card::Item;
use faultline_arenas::ledger::PaymentId;
use faultline_arenas::lock::{IGNORED, Job, Progress, REPLY_TIMEOUT};
use faultline_kernel::text::Text;
use faultline_kernel::{Rule, ran, rule};
use litemap::LiteMap;

use super::wire::{Account, Message, Stamp, Timer, Txn};
use super::{Policy, TwoLocks, probe};

/// An actor that locks accounts: a worker, or the auditor.
pub(crate) trait Transactor: Actor<Timer: From<Timer>> {}

impl<A: Actor<Timer: From<Timer>>> Transactor for A {}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Client {
    latest: Option<Txn>,
    /// The order and the timestamp of the latest transaction.
    stamp: Option<(PaymentId, Stamp)>,
    pub(super) step: TransactionStep,
    /// The releases that the lock managers have not confirmed yet.
    unlocking: LiteMap<Account, Txn>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) enum TransactionStep {
    /// No transaction is running.
    #[default]
    Over,
    Beginning(LockOrder),
    Asking(LockOrder, Leg),
    Waiting(LockOrder, Leg, LockWait),
    /// The transaction holds the first lock, and works on that account.
    Visiting(LockOrder),
    Holding,
}

/// The order in which the accounts are locked.
pub(super) type LockOrder = [Account; 2];

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Leg {
    First,
    Second,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct LockWait {
    /// The transactions ahead of this one in the queue.
    pub(super) behind: Vec<Txn>,
    /// The initiators whose probes this transaction has forwarded since it last sent its own.
    pub(super) passed_on: Vec<Txn>,
}

impl Client {
    /// Returns the running transaction, if any.
    pub(super) fn under_way(&self) -> Option<Txn> {
        if self.step == TransactionStep::Over { None } else { self.latest }
    }

    /// Returns whether the client has begun no transaction since its node last started.
    pub(super) fn is_fresh(&self) -> bool {
        self.latest.is_none()
    }

    /// Clears the timestamp, so that the next transaction counts as new, not as a restart.
    pub(super) fn forget_timestamp(&mut self) {
        self.stamp = None;
    }

    /// Returns the accounts whose locks the transaction holds or has requested.
    fn claimed(&self) -> Vec<Account> {
        match self.step {
            TransactionStep::Over | TransactionStep::Beginning(_) => Vec::new(),
            TransactionStep::Asking([first, _], Leg::First)
            | TransactionStep::Waiting([first, _], Leg::First, _)
            | TransactionStep::Visiting([first, _]) => vec![first],
            TransactionStep::Asking(_, Leg::Second)
            | TransactionStep::Waiting(_, Leg::Second, _)
            | TransactionStep::Holding => Account::ALL.to_vec(),
        }
    }

    pub(super) fn glance(&self) -> Vec<Row> {
        let mut rows = Vec::new();
        let (Some(txn), Some((_, stamp))) = (self.under_way(), self.stamp) else { return rows };
        rows.push(Row::new(Text::new("timestamp", "时间戳"), stamp));
        rows.push(Row::new(Text::new("times it started", "开始的次数"), txn.beginning));
        if let TransactionStep::Waiting(_, _, wait) = &self.step {
            let behind: Vec<String> = wait.behind.iter().map(|txn| txn.job.to_string()).collect();
            rows.push(Row::new(Text::new("waits for", "在等"), behind.join(", ")));
        }
        rows
    }

    pub(super) fn items(&self) -> Vec<Item> {
        let stamp = self.under_way().and(self.stamp);
        Vec::from_iter(stamp.map(|(_, stamp)| Item::token(Text::new("timestamp", "时间戳"), stamp)))
    }
}

impl TwoLocks {
    /// Begins or restarts a transaction.
    pub(super) fn start(
        &self,
        client: &mut Client,
        job: Job,
        route: LockOrder,
        cx: &mut Cx<impl Transactor>,
    ) -> Rule {
        let knows_nothing = client.is_fresh();
        let before = client.latest.filter(|latest| latest.job == job.id);
        let beginning = before.map_or(0, |latest| latest.beginning) + 1;
        let txn = Txn { job: job.id, beginning };
        client.latest = Some(txn);
        let begun = client.stamp.filter(|(order, _)| self.keeps_timestamp && *order == job.order);
        match begun {
            Some((_, stamp)) => rule!(self.lock(client, (txn, stamp), (route, Leg::First), cx)),
            None => {
                client.stamp = None;
                if knows_nothing {
                    announce_transaction(txn, cx);
                }
                rule!(self.begin(client, txn, route, cx))
            }
        }
    }

    fn begin(&self, client: &mut Client, txn: Txn, route: LockOrder, cx: &mut Cx<impl Transactor>) {
        client.step = TransactionStep::Beginning(route);
        cx.send(cx.server(0), Message::Begin(txn));
        cx.set_timer(Timer::ReplyTimeout, REPLY_TIMEOUT);
    }

    fn lock(
        &self,
        client: &mut Client,
        (txn, stamp): (Txn, Stamp),
        (route, leg): (LockOrder, Leg),
        cx: &mut Cx<impl Transactor>,
    ) {
        let account = route[leg as usize];
        client.step = TransactionStep::Asking(route, leg);
        cx.send(cx.server(account as u8), Message::Lock(account, txn, stamp));
        cx.set_timer(Timer::ReplyTimeout, REPLY_TIMEOUT);
    }

    pub(super) fn on_packet(
        &self,
        client: &mut Client,
        order: PaymentId,
        message: &Message,
        cx: &mut Cx<impl Transactor>,
    ) -> (Rule, Progress) {
        if let Message::Unlocked(account, txn) = message {
            return ran!(on_unlocked(client, *account, *txn, cx));
        }
        let Some(mine) = client.under_way() else { return IGNORED };
        match (message, client.step.clone()) {
            (Message::Begun(txn, stamp), TransactionStep::Beginning(route)) if *txn == mine => {
                client.stamp = Some((order, *stamp));
                ran!(self.lock(client, (mine, *stamp), (route, Leg::First), cx))
            }
            (
                Message::Granted(_, txn),
                TransactionStep::Asking(route, leg) | TransactionStep::Waiting(route, leg, _),
            ) if *txn == mine => {
                stop_waiting(cx);
                match leg {
                    Leg::First => ran!(self.visit(client, route, cx)),
                    Leg::Second => (rule!(hold(client)), GRANTED),
                }
            }
            (Message::Queued(_, txn, behind), TransactionStep::Asking(route, leg))
                if *txn == mine =>
            {
                let wait = LockWait { behind: behind.clone(), passed_on: Vec::new() };
                ran!(self.wait(client, (route, leg), wait, cx))
            }
            (Message::Die(_, txn), step) if *txn == mine => {
                (rule!(die(client, step, cx)), Progress::Busy)
            }
            (Message::Wound(_, txn), step) if *txn == mine => {
                ran!(on_wound(client, &step, cx))
            }
            (Message::Probe(probe), TransactionStep::Waiting(route, leg, wait))
                if probe.receiver == mine =>
            {
                let stamp = client.stamp.map_or(probe.stamp, |(_, stamp)| stamp);
                self.on_probe(client, stamp, (route, leg, wait), *probe, cx)
            }
            _ => IGNORED,
        }
    }

    /// Starts the work on the first account, which is now locked. The second is locked when that work is done.
    fn visit(&self, client: &mut Client, route: LockOrder, cx: &mut Cx<impl Transactor>) {
        client.step = TransactionStep::Visiting(route);
        cx.set_timer(Timer::Visit, self.visit);
    }

    /// Waits for a lock that is taken, for as long as the policy allows.
    fn wait(
        &self,
        client: &mut Client,
        (route, leg): (LockOrder, Leg),
        wait: LockWait,
        cx: &mut Cx<impl Transactor>,
    ) {
        client.step = TransactionStep::Waiting(route, leg, wait);
        cx.cancel_timer(Timer::ReplyTimeout);
        match self.policy {
            Policy::TimeOut => cx.set_timer(Timer::WaitTimeout, self.wait_timeout),
            Policy::Detection => cx.set_timer(Timer::Probe, probe::EVERY),
            Policy::WaitDie | Policy::WoundWait | Policy::None => {}
        }
    }

    pub(super) fn on_client_timer(
        &self,
        client: &mut Client,
        timer: Timer,
        cx: &mut Cx<impl Transactor>,
    ) -> (Rule, Progress) {
        match (timer, client.step.clone(), client.under_way(), client.stamp) {
            (Timer::Visit, TransactionStep::Visiting(route), Some(txn), Some((_, stamp))) => {
                let rule = rule!(self.lock(client, (txn, stamp), (route, Leg::Second), cx));
                (rule, Progress::Pending)
            }
            (
                Timer::Probe,
                TransactionStep::Waiting(route, leg, wait),
                Some(txn),
                Some((_, stamp)),
            ) => {
                let edges = (route, leg, wait);
                ran!(self.send_probes(client, (txn, stamp), edges, cx))
            }
            (Timer::WaitTimeout, ..) => (rule!(on_wait_timeout(client, cx)), Progress::Busy),
            (Timer::ReplyTimeout, ..) => (rule!(on_reply_timeout(client, cx)), Progress::Busy),
            (Timer::Unlock(account), ..) => {
                ran!(unlock_again(client, account, cx))
            }
            _ => IGNORED,
        }
    }
}

/// Tells the other lock managers, too, that a transaction begins. The node may have crashed during an
/// earlier transaction, whose locks would otherwise stay held: no probe or wound could release them.
fn announce_transaction(txn: Txn, cx: &mut Cx<impl Transactor>) {
    for account in &Account::ALL[1..] {
        cx.send(cx.server(*account as u8), Message::Begin(txn));
    }
}

/// The report that both locks are held. They have no lease and no fencing token.
const GRANTED: Progress = Progress::Granted { fence: None, lease: None };

fn hold(client: &mut Client) {
    client.step = TransactionStep::Holding;
}

/// Releases the transaction's locks so that it can restart: under wait-die, it is too young to wait.
fn die(client: &mut Client, step: TransactionStep, cx: &mut Cx<impl Transactor>) {
    client.step = match step {
        TransactionStep::Asking(route, Leg::Second) => TransactionStep::Visiting(route),
        _ => TransactionStep::Over,
    };
    give_back(client, cx);
}

/// Gives way to an older transaction that wants a lock which this one holds or waits for (wound-wait). If
/// this one holds both locks, the worker decides, since it may have begun to commit.
fn on_wound(client: &mut Client, step: &TransactionStep, cx: &mut Cx<impl Transactor>) -> Progress {
    if *step == TransactionStep::Holding {
        return Progress::Revoked;
    }
    give_back(client, cx);
    Progress::Busy
}

/// Aborts a transaction that has waited too long, whether or not there is a deadlock.
fn on_wait_timeout(client: &mut Client, cx: &mut Cx<impl Transactor>) {
    give_back(client, cx);
}

fn on_reply_timeout(client: &mut Client, cx: &mut Cx<impl Transactor>) {
    give_back(client, cx);
}

/// Ends the transaction: releases every lock, and leaves every queue.
pub(super) fn give_back(client: &mut Client, cx: &mut Cx<impl Transactor>) {
    stop_waiting(cx);
    cx.cancel_timer(Timer::Visit);
    for account in client.claimed() {
        if let Some(txn) = client.latest {
            client.unlocking.insert(account, txn);
            unlock(account, txn, cx);
        }
    }
    client.step = TransactionStep::Over;
}

fn unlock(account: Account, txn: Txn, cx: &mut Cx<impl Transactor>) {
    cx.send(cx.server(account as u8), Message::Unlock(account, txn));
    cx.set_timer(Timer::Unlock(account), REPLY_TIMEOUT);
}

/// Repeats a release that was not confirmed.
fn unlock_again(client: &Client, account: Account, cx: &mut Cx<impl Transactor>) {
    if let Some(txn) = client.unlocking.get(&account) {
        unlock(account, *txn, cx);
    }
}

fn on_unlocked(client: &mut Client, account: Account, txn: Txn, cx: &mut Cx<impl Transactor>) {
    if client.unlocking.get(&account) == Some(&txn) {
        client.unlocking.remove(&account);
        cx.cancel_timer(Timer::Unlock(account));
    }
}

fn stop_waiting(cx: &mut Cx<impl Transactor>) {
    for timer in [Timer::ReplyTimeout, Timer::WaitTimeout, Timer::Probe] {
        cx.cancel_timer(timer);
    }
}
