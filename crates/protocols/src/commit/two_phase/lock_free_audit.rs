//! An audit that takes no locks: plain reads, or reads from a snapshot at each bank. Both can see half a transfer.
//!
//! A bank's snapshot is the number of transactions that it has committed, and a read from it leaves out all later ones.
//! Each bank counts for itself, so two snapshots can disagree on whether a transfer has committed. Percolator cures that
//! with one timestamp for all banks, and the `Auditor` with locks.
//!
//! # What is not modelled
//! A snapshot outlives its bank's crash. The auditor does not retry: if a message is lost, it has no total.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Card, Item, Machine};
use faultline_arenas::commit::audit::{Begin, Report};
use faultline_arenas::commit::call::AUDIT;
use faultline_arenas::commit::database::Database;
use faultline_arenas::commit::wire::Audit;
use faultline_arenas::commit::{Workload, event, items};
use faultline_arenas::ledger::{Cents, Score};
use faultline_arenas::wording::{MessageWords, Phrase, Worded, says};
use faultline_arenas::{Glance, Never, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Rule, phrase, rule};
use litemap::LiteMap;

#[derive(Clone, Copy, Debug)]
pub(super) struct LockFreeAuditor {
    pub(super) workload: Workload,
    pub(super) takes_snapshots: bool,
}

/// A request that a bank answers at once, even while a prepared transaction holds the account's lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Query {
    Read,
    TakeSnapshot,
    ReadFrom(Snapshot),
}

/// A bank's snapshot: the number of transactions that it had committed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Snapshot(u8);

type Balances = LiteMap<NodeId, Cents>;
type Context<'a, 'w> = Cx<'a, 'w, LockFreeAuditor>;

/// Answers the auditor from a bank's committed data.
pub(super) fn on_query<A: Actor<Disk = Database>>(from: NodeId, query: Query, cx: &mut Cx<A>) {
    let balance = cx.disk().balance;
    match query {
        Query::Read => cx.send(from, Audit::Balance(balance)),
        Query::TakeSnapshot => {
            let commits = cx.disk().commits().count();
            cx.send(from, Snapshot(commits as u8));
        }
        Query::ReadFrom(Snapshot(commits)) => {
            let later: i64 = cx.disk().commits().skip(commits.into()).map(|amount| amount.0).sum();
            cx.send(from, Audit::Balance(Cents(balance.0 - later)));
        }
    }
}

impl Actor for LockFreeAuditor {
    /// The balances of the running audit, if there is one.
    type Memory = Option<Balances>;
    type Disk = Report;
    type Timer = Never;

    fn new_disk(&self) -> Report {
        Report::NotBegun
    }

    fn boot(&self, _: &mut Context) -> Option<Balances> {
        None
    }

    fn on_message(
        &self,
        audit: &mut Option<Balances>,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        match (message.get(), message.get()) {
            (Some(Audit::Balance(balance)), _) => rule!(self.add_up(audit, from, *balance, cx)),
            (_, Some(snapshot)) => rule!(self.on_snapshot(from, *snapshot, cx)),
            _ if message.get::<Begin>().is_some() => rule!(self.ask_banks(audit, cx)),
            _ => Rule("ignore"),
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let heard = node.memory.and_then(Option::as_ref).map(LiteMap::len);
        Glance::of(
            heard.map(|heard| Row::new(Text::new("balances heard", "已收到的余额"), heard)),
            total(node).map(|total| Row::new(Text::new("total", "总额"), total)),
        )
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        score.totals.extend(total(node).map(|total| (node.id, total)));
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let heard = node.memory.into_iter().flatten().flatten();
        Card::of(
            heard.map(|(bank, balance)| items::balance_read(*bank, *balance)),
            total(node).map(|total| Item::amount(items::TOTAL, total)),
        )
    }

    fn machine(&self) -> Option<Machine> {
        Some(Machine::Watcher)
    }
}

impl LockFreeAuditor {
    fn ask_banks(&self, audit: &mut Option<Balances>, cx: &mut Context) {
        *audit = Some(Balances::new());
        cx.happens(AUDIT.asked(cx.me(), vec![]));
        for bank in self.workload.banks() {
            cx.send(bank, if self.takes_snapshots { Query::TakeSnapshot } else { Query::Read });
        }
    }

    fn on_snapshot(&self, from: NodeId, snapshot: Snapshot, cx: &mut Context) {
        cx.send(from, Query::ReadFrom(snapshot));
    }

    /// Notes a bank's balance, and reports the total once every bank has answered.
    fn add_up(&self, audit: &mut Option<Balances>, from: NodeId, balance: Cents, cx: &mut Context) {
        let Some(heard) = audit else { return };
        heard.insert(from, balance);
        if heard.len() == usize::from(self.workload.banks) {
            // Mistake: one bank may have committed a transfer that another has only prepared.
            let balances: Vec<i64> = heard.values().map(|balance| balance.0).collect();
            let total = Cents(balances.iter().sum());
            *audit = None;
            cx.save(Report::Total(total));
            cx.happens(event::TOTALS.of([total.0.unsigned_abs() / 100]));
            cx.happens(AUDIT.done(cx.me(), balances));
        }
    }
}

fn total(node: &Seen<'_, LockFreeAuditor>) -> Option<Cents> {
    if let Report::Total(total) = *node.disk { Some(total) } else { None }
}

impl Dated for Query {}
impl Dated for Snapshot {}

impl Worded for Query {
    fn words(&self) -> MessageWords {
        match self {
            Query::Read => {
                says!("READ", "asks {} for its balance, without a lock", "不加锁查询 {} 的余额")
            }
            Query::TakeSnapshot => says!("BEGIN", "asks {} for a snapshot", "请求 {} 创建快照"),
            Query::ReadFrom(Snapshot(commits)) => says!(
                "READ snapshot={commits}",
                "asks {} for the balance in its snapshot",
                "查询 {} 快照里的余额"
            ),
        }
    }

    fn short(&self) -> Phrase {
        match self {
            Query::TakeSnapshot => phrase!("snapshot?", "快照？"),
            Query::Read | Query::ReadFrom(_) => phrase!("balance?", "余额？"),
        }
    }
}

impl Worded for Snapshot {
    fn words(&self) -> MessageWords {
        let Snapshot(commits) = self;
        says!("SNAPSHOT {commits}", "tells {} that it has a snapshot", "告诉 {} 快照已创建")
    }

    fn short(&self) -> Phrase {
        phrase!("snapshot {}", "快照 {}", self.0)
    }
}
