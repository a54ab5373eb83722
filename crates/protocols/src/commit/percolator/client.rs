//! A client: runs transactions, for the customer's transfer or for an audit.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Card, Item, Machine};
use faultline_arenas::commit::audit::Begin;
use faultline_arenas::commit::call::AUDIT;
use faultline_arenas::commit::wire::Request;
use faultline_arenas::commit::{Workload, event, items};
use faultline_arenas::ledger::{Cents, PaymentId, Score};
use faultline_arenas::{Glance, Row, wording};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Rule, phrase, rule, sorted};

use super::wire::{Packet, PrewriteLock, Purpose, RowValue, TransactionKind};
use super::{LOCK_TIMEOUT, TRANSACTION_TIMEOUT, Timestamp};

#[derive(Clone, Copy, Debug)]
pub(super) struct Client {
    pub(super) workload: Workload,
    pub(super) transfer: PaymentId,
    pub(super) is_auditor: bool,
    /// Whether the client checks the primary row before it cleans up a lock.
    pub(super) asks_primary: bool,
    /// Whether the client also locks the rows that it has only read.
    pub(super) locks_reads: bool,
    /// Whether the client locks the payer's row first, instead of using the same order as all other clients.
    pub(super) locks_payer_first: bool,
}

/// A running transaction. It waits for one reply at a time, and times out if that reply is lost.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct SnapshotTransaction {
    job: TransactionKind,
    start_ts: Timestamp,
    /// The values of the rows read so far, in order.
    values: Vec<RowValue>,
    /// The start timestamp of the last transaction whose lock blocked a read.
    met: Option<Timestamp>,
}

/// The sum of all balances, once an audit has finished.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Total(Option<Cents>);

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum ClientTimer {
    /// The back-off after finding another transaction's lock.
    Lock,
    /// The time-out of the whole transaction.
    Transaction,
}

type Context<'a, 'w> = Cx<'a, 'w, Client>;

impl Dated for Total {}

impl wording::Timed for ClientTimer {
    fn words(&self) -> wording::TimerWords {
        match self {
            ClientTimer::Lock => wording::TimerWords::new(
                "row-locked",
                Text::new("row still locked", "行仍被锁定"),
                Text::new(
                    "{it} has waited for somebody else’s lock, and tries again",
                    "{it}等待别人的锁已到时限，再次读取",
                ),
            ),
            ClientTimer::Transaction => wording::TimerWords::new(
                "transaction-late",
                Text::new("transaction given up", "事务超时"),
                Text::new("{it} gives up its transaction", "{it}放弃当前事务"),
            ),
        }
    }
}

impl Actor for Client {
    type Memory = Option<SnapshotTransaction>;
    type Disk = Total;
    type Timer = ClientTimer;

    fn new_disk(&self) -> Total {
        Total::default()
    }

    fn boot(&self, _: &mut Context) -> Option<SnapshotTransaction> {
        None
    }

    fn on_message(
        &self,
        running: &mut Option<SnapshotTransaction>,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        let Some(packet) = message.get::<Packet>() else {
            let is_audit = message.get::<Begin>().is_some();
            let job = if is_audit { TransactionKind::Audit } else { TransactionKind::Transfer };
            return rule!(self.begin(running, job, cx));
        };
        match (running.as_mut(), packet.clone()) {
            (None, Packet::Timestamp(Purpose::Start(job), ts)) => {
                rule!(self.start(running, job, ts, cx))
            }
            (Some(it), Packet::Value(ts, value))
                if (ts, Some(from)) == (it.start_ts, self.next_row(it)) =>
            {
                rule!(self.on_value(running, value, cx))
            }
            (Some(it), Packet::Locked(ts, lock)) if ts == it.start_ts => {
                rule!(self.back_off_and_maybe_clean_up_lock(it, from, lock, cx))
            }
            (Some(it), Packet::Outcome(ts, commit_ts)) if Some(ts) == it.met => {
                rule!(self.roll_forward_or_back(it, from, ts, commit_ts, cx))
            }
            (Some(it), Packet::Prewritten(ts, true)) if ts == it.start_ts => {
                rule!(self.on_prewritten(it, from, cx))
            }
            (Some(it), Packet::Timestamp(Purpose::Commit(ts), commit_ts)) if ts == it.start_ts => {
                rule!(self.commit_primary(ts, commit_ts, cx))
            }
            (Some(it), Packet::Outcome(ts, Some(commit_ts))) if ts == it.start_ts => {
                rule!(self.on_committed(running, from, commit_ts, cx))
            }
            (Some(it), Packet::Prewritten(ts, false) | Packet::Outcome(ts, None))
                if ts == it.start_ts =>
            {
                rule!(self.end(running, cx))
            }
            _ => Rule("ignore"),
        }
    }

    fn on_timer(
        &self,
        running: &mut Option<SnapshotTransaction>,
        wait: ClientTimer,
        cx: &mut Context,
    ) -> Rule {
        match (running.as_mut(), wait) {
            (Some(it), ClientTimer::Lock) => rule!(self.get_next(it, cx)),
            _ => rule!(self.end(running, cx)),
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let running = node.memory.and_then(Option::as_ref);
        let badge = running.map(|it| match self.next_row(it) {
            Some(_) => Text::new("reads", "读取中"),
            None => Text::new("writes", "写入中"),
        });
        let memory = running.into_iter().flat_map(|it| {
            let label = Text::new("met a lock of transaction", "遇到其他事务的锁");
            let met = it.met.map(|met| Row::new(label, met));
            let start = Row::new(Text::new("start timestamp", "开始时间戳"), it.start_ts);
            std::iter::once(start).chain(met)
        });
        let total = node.disk.0.map(|total| Row::new(Text::new("total", "总额"), total));
        Glance::of(memory, total).busy_with(badge)
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        score.totals.extend(node.disk.0.map(|total| (node.id, total)));
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let total = node.disk.0.map(|total| Item::amount(items::TOTAL, total));
        let Some(Some(it)) = node.memory else { return Card::of([], total) };
        let read = self.rows(it.job).zip(&it.values);
        Card::of(read.map(|(row, value)| items::balance_read(row, value.balance)), total)
            .role(phrase!("transaction", "事务"))
            .status(phrase!("start {}", "时间戳 {}", it.start_ts))
    }

    fn machine(&self) -> Option<Machine> {
        Some(if self.is_auditor { Machine::Watcher } else { Machine::Worker })
    }
}

impl Client {
    /// Asks for a start timestamp.
    fn begin(&self, running: &Option<SnapshotTransaction>, job: TransactionKind, cx: &mut Context) {
        if job == TransactionKind::Audit {
            cx.happens(AUDIT.asked(cx.me(), vec![]));
        }
        if running.is_none() {
            cx.send(self.workload.first_other(), Packet::GetTimestamp(Purpose::Start(job)));
        }
    }

    fn start(
        &self,
        running: &mut Option<SnapshotTransaction>,
        job: TransactionKind,
        start_ts: Timestamp,
        cx: &mut Context,
    ) {
        let it =
            running.insert(SnapshotTransaction { job, start_ts, values: Vec::new(), met: None });
        cx.set_timer(ClientTimer::Transaction, TRANSACTION_TIMEOUT);
        self.get_next(it, cx);
    }

    /// Lists the rows to read. An audit reads all rows. A transfer reads those that it changes or checks for funds.
    fn rows(&self, job: TransactionKind) -> impl Iterator<Item = NodeId> + use<> {
        let Client { workload, transfer, .. } = *self;
        workload.banks().filter(move |row| {
            let decides = workload.spends_from(transfer, *row);
            job == TransactionKind::Audit || decides || workload.part(transfer, *row) != Cents(0)
        })
    }

    /// Lists the rows to lock, in order. If all clients use the same order, one of two overlapping transactions
    /// succeeds.
    fn rows_to_lock(&self) -> Vec<NodeId> {
        let payer = self.workload.payer(self.transfer);
        let changes = |row: &NodeId| self.workload.part(self.transfer, *row) != Cents(0);
        let rows =
            self.rows(TransactionKind::Transfer).filter(|row| self.locks_reads || changes(row));
        let mut rows: Vec<NodeId> = rows.collect();
        sorted::sort_by_key(&mut rows, |row| self.locks_payer_first && *row != payer);
        rows
    }

    fn primary(&self) -> NodeId {
        self.rows_to_lock()[0]
    }

    /// Returns the next row to read, or `None` if all are read.
    fn next_row(&self, it: &SnapshotTransaction) -> Option<NodeId> {
        self.rows(it.job).nth(it.values.len())
    }

    fn get_next(&self, it: &SnapshotTransaction, cx: &mut Context) {
        if let Some(row) = self.next_row(it) {
            cx.send(row, Packet::Get(it.start_ts));
        }
    }

    /// Waits before reading a locked row again. If a lock of the same transaction is found again, assumes that its
    /// client is dead, and cleans up its locks without further waiting.
    fn back_off_and_maybe_clean_up_lock(
        &self,
        it: &mut SnapshotTransaction,
        row: NodeId,
        lock: PrewriteLock,
        cx: &mut Context,
    ) {
        if it.met.replace(lock.start_ts) == Some(lock.start_ts) {
            let judge = if self.asks_primary { lock.primary } else { row };
            cx.send(judge, Packet::CleanUp(lock.start_ts));
        } else {
            cx.set_timer(ClientTimer::Lock, LOCK_TIMEOUT);
        }
    }

    /// Rolls the locked row forward or back, according to the primary's outcome. Once the row replies, reads it again.
    fn roll_forward_or_back(
        &self,
        it: &SnapshotTransaction,
        from: NodeId,
        met: Timestamp,
        commit_ts: Option<Timestamp>,
        cx: &mut Context,
    ) {
        let Some(row) = self.next_row(it) else { return };
        match commit_ts {
            _ if from == row => self.get_next(it, cx),
            Some(commit_ts) => cx.send(row, Packet::Commit(met, commit_ts)),
            None => cx.send(row, Packet::CleanUp(met)),
        }
    }

    /// Stores a row's value and reads the next row. After the last row, sums up the audit or starts the transfer.
    fn on_value(
        &self,
        running: &mut Option<SnapshotTransaction>,
        value: RowValue,
        cx: &mut Context,
    ) {
        let Some(it) = running else { return };
        it.values.push(value);
        if self.next_row(it).is_some() {
            self.get_next(it, cx);
        } else if it.job == TransactionKind::Audit {
            self.add_up(running, cx);
        } else {
            self.transfer(running, cx);
        }
    }

    fn add_up(&self, running: &mut Option<SnapshotTransaction>, cx: &mut Context) {
        let values = running.iter().flat_map(|it| &it.values);
        let balances: Vec<i64> = values.map(|value| value.balance.0).collect();
        let total = Cents(balances.iter().sum());
        cx.write(|disk| disk.0 = Some(total));
        cx.sync();
        cx.happens(event::TOTALS.of([total.0.unsigned_abs() / 100]));
        cx.happens(AUDIT.done(cx.me(), balances));
        self.end(running, cx);
    }

    /// Starts writing by locking the primary row. Answers at once instead if the payer's row shows that the transfer is
    /// already done, or if the funds are insufficient.
    fn transfer(&self, running: &mut Option<SnapshotTransaction>, cx: &mut Context) {
        let Some(it) = running else { return };
        let Client { workload, transfer, .. } = *self;
        let payer = workload.payer(transfer);
        let read = || self.rows(it.job).zip(&it.values);
        let is_done = read().any(|(row, it)| row == payer && it.transfers.contains(&transfer));
        let limit = read().filter(|(row, _)| workload.spends_from(transfer, *row));
        let limit: i64 = limit.map(|(_, value)| value.balance.0).sum();
        if is_done {
            self.answer(Request::Done(transfer), cx);
            self.end(running, cx);
        } else if limit + workload.part(transfer, payer).0 < 0 {
            cx.happens(event::ABORTS.of([transfer.into()]));
            self.answer(Request::Declined(transfer), cx);
            self.end(running, cx);
        } else {
            self.prewrite_row(it, self.primary(), cx);
        }
    }

    /// Locks a row, with the value that it will have.
    fn prewrite_row(&self, it: &SnapshotTransaction, row: NodeId, cx: &mut Context) {
        let read = self.rows(it.job).zip(&it.values).find(|(it, _)| *it == row);
        let Some(mut value) = read.map(|(_, value)| value.clone()) else { return };
        value.balance.0 += self.workload.part(self.transfer, row).0;
        value.transfers.push(self.transfer);
        let lock = PrewriteLock { start_ts: it.start_ts, primary: self.primary() };
        cx.send(row, Packet::Prewrite(lock, value));
    }

    /// Locks the next row. Once all rows are locked, asks for a commit timestamp.
    fn on_prewritten(&self, it: &SnapshotTransaction, from: NodeId, cx: &mut Context) {
        match self.row_after(from) {
            Some(row) => self.prewrite_row(it, row, cx),
            None => {
                let commit = Purpose::Commit(it.start_ts);
                cx.send(self.workload.first_other(), Packet::GetTimestamp(commit));
            }
        }
    }

    fn commit_primary(&self, start_ts: Timestamp, commit_ts: Timestamp, cx: &mut Context) {
        cx.send(self.primary(), Packet::Commit(start_ts, commit_ts));
    }

    /// Commits the next row, now that the primary is committed. After the last row, tells the customer.
    fn on_committed(
        &self,
        running: &mut Option<SnapshotTransaction>,
        from: NodeId,
        commit_ts: Timestamp,
        cx: &mut Context,
    ) {
        match (running.as_ref(), self.row_after(from)) {
            (Some(it), Some(row)) => cx.send(row, Packet::Commit(it.start_ts, commit_ts)),
            _ => {
                self.answer(Request::Done(self.transfer), cx);
                self.end(running, cx);
            }
        }
    }

    fn answer(&self, answer: Request, cx: &mut Context) {
        cx.send(self.workload.gateway_of(self.transfer), answer);
    }

    fn row_after(&self, row: NodeId) -> Option<NodeId> {
        self.rows_to_lock().into_iter().skip_while(|it| *it != row).nth(1)
    }

    /// Ends the transaction. If it has failed, its locks stay until a reader cleans them up, and the customer retries.
    fn end(&self, running: &mut Option<SnapshotTransaction>, cx: &mut Context) {
        *running = None;
        cx.cancel_timer(ClientTimer::Lock);
        cx.cancel_timer(ClientTimer::Transaction);
    }
}
