//! The coordinator: it prepares every branch, stores its decision, and tells each bank once.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Card, Item, Machine, Stamp};
use faultline_arenas::commit::database::{Decision, Transaction};
use faultline_arenas::commit::wire::Request;
use faultline_arenas::commit::words::{COLLECTS_VOTES, LOG, UNANSWERED, banks_late};
use faultline_arenas::commit::{Workload, items};
use faultline_arenas::ledger::PaymentId;
use faultline_arenas::wording::{Timed, TimerWords};
use faultline_arenas::{Glance, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Rule, Span, phrase, rule};

use super::recovery::{Findings, RecoveryJob};
use super::wire::XaMessage;

const VOTE_TIMEOUT: Span = Span::s(8);
const RECOVERY: Text = Text::new("recovery job", "恢复任务");
const RECORDS: Text = Text::new("branch records", "分支记录");

pub(super) struct TransactionManager {
    pub(super) workload: Workload,
    pub(super) job: Option<RecoveryJob>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct ManagerMemory {
    /// The transaction that is collecting votes. `missing` lists the banks that have not voted.
    pub(super) running: Option<Transaction>,
    missing: Vec<NodeId>,
    /// The recovery job's findings for each bank whose second list it still awaits.
    pub(super) found: Vec<(NodeId, Findings)>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct ManagerTables {
    epoch: u8,
    /// The stored decision, used to answer a customer who asks again. The recovery job does not read it.
    decided: Option<(Transaction, Decision)>,
    /// The branches that are to be committed.
    pub(super) records: Vec<(NodeId, Transaction)>,
}

impl Dated for ManagerTables {}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum ManagerTimer {
    VotesLate,
    Recovery,
}

impl Timed for ManagerTimer {
    fn words(&self) -> TimerWords {
        match self {
            Self::VotesLate => banks_late(),
            Self::Recovery => TimerWords::new(
                "recovery",
                RECOVERY,
                Text::new("{it} runs its recovery job", "{it}执行恢复任务"),
            ),
        }
    }
}

pub(super) type Context<'a, 'w> = Cx<'a, 'w, TransactionManager>;

impl Actor for TransactionManager {
    type Memory = ManagerMemory;
    type Disk = ManagerTables;
    type Timer = ManagerTimer;

    fn new_disk(&self) -> ManagerTables {
        ManagerTables::default()
    }

    fn boot(&self, cx: &mut Context) -> ManagerMemory {
        cx.write(|tables| tables.epoch = tables.epoch.wrapping_add(1));
        cx.sync();
        if let Some(job) = self.job {
            cx.set_timer(ManagerTimer::Recovery, job.first_wait());
        }
        ManagerMemory::default()
    }

    fn on_message(
        &self,
        memory: &mut ManagerMemory,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        if let Some(Request::Transfer(transfer)) = message.get() {
            return rule!(self.on_transfer(memory, *transfer, cx));
        }
        match (message.get().copied(), self.job) {
            (Some(XaMessage::Prepared(txn, is_yes)), _) if memory.running == Some(txn) => {
                rule!(self.on_vote(memory, from, is_yes, cx))
            }
            (Some(XaMessage::Listed(None, prepared)), Some(job)) => {
                rule!(job.on_first_list(memory, from, prepared, cx))
            }
            (Some(XaMessage::Listed(Some(findings), prepared)), Some(job))
                if memory.found.contains(&(from, findings)) =>
            {
                rule!(job.on_second_list(memory, (from, findings), prepared, cx))
            }
            _ => Rule("ignore"),
        }
    }

    fn on_timer(&self, memory: &mut ManagerMemory, timer: ManagerTimer, cx: &mut Context) -> Rule {
        match (timer, self.job) {
            (ManagerTimer::Recovery, Some(job)) => rule!(job.begin_round(memory, cx)),
            _ => rule!(self.decide(memory, Decision::Abort, cx)),
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let missing = node
            .memory
            .filter(|memory| memory.running.is_some())
            .map(|memory| memory.missing.len());
        let decided = node.disk.decided.into_iter().flat_map(|(txn, decision)| {
            [Row::nth(LOG, 1, decision.logged(txn)), Row::new(RECORDS, node.disk.records.len())]
        });
        Glance::of(missing.map(|count| Row::new(UNANSWERED, count)), decided)
            .busy_with(missing.map(|_| COLLECTS_VOTES))
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let mut shown = Vec::new();
        if let Some(memory) = node.memory {
            if let Some(txn) = memory.running {
                shown.extend([
                    txn.slip(phrase!("running", "进行中"), Stamp::Open),
                    items::answers(items::VOTES, self.workload, &memory.missing),
                ]);
            }
            shown.push(Item::fact(
                RECOVERY,
                match memory.found.iter().find_map(|(_, findings)| findings.prepared) {
                    Some(txn) => phrase!("found {}", "发现 {}", txn),
                    None if self.job.is_some() => phrase!("on", "已开启"),
                    None => phrase!("none", "没有"),
                },
            ));
        }
        let decided =
            node.disk.decided.map(|(txn, decision)| txn.slip(decision.into(), decision.stamp()));
        let records =
            (!node.disk.records.is_empty()).then(|| Item::fact(RECORDS, node.disk.records.len()));
        let card = Card::of(shown, decided.into_iter().chain(records)).role(items::COORDINATOR);
        match node.memory.and_then(|memory| memory.running) {
            Some(txn) => card.bar(Stamp::Open, txn.title(), txn.into()),
            None => card,
        }
    }

    fn machine(&self) -> Option<Machine> {
        Some(Machine::Coordinator)
    }
}

impl TransactionManager {
    /// Prepares every branch under a new name, unless the transfer is running or decided.
    fn on_transfer(&self, memory: &mut ManagerMemory, transfer: PaymentId, cx: &mut Context) {
        if let Some((_, decision)) = cx.disk().decided {
            cx.send(self.workload.gateway_of(transfer), decision.answer(transfer));
        } else if memory.running.is_none() {
            let txn = Transaction { transfer, epoch: cx.disk().epoch };
            memory.running = Some(txn);
            memory.missing = self.workload.banks().collect();
            for bank in self.workload.banks() {
                cx.send(bank, XaMessage::Prepare(txn, self.workload.part(transfer, bank)));
            }
            cx.set_timer(ManagerTimer::VotesLate, VOTE_TIMEOUT);
        }
    }

    /// Aborts at the first error, or commits when every branch is prepared.
    fn on_vote(&self, memory: &mut ManagerMemory, from: NodeId, is_yes: bool, cx: &mut Context) {
        memory.missing.retain(|bank| *bank != from);
        if !is_yes || memory.missing.is_empty() {
            self.decide(memory, if is_yes { Decision::Commit } else { Decision::Abort }, cx);
        }
    }

    /// Stores the decision and its branch records in one write, then tells each bank once. The recovery job handles any
    /// bank that misses the message.
    fn decide(&self, memory: &mut ManagerMemory, decision: Decision, cx: &mut Context) {
        let Some(txn) = memory.running.take() else { return };
        memory.missing.clear();
        cx.cancel_timer(ManagerTimer::VotesLate);
        cx.write(|tables| {
            tables.decided = Some((txn, decision));
            if decision == Decision::Commit {
                tables.records.extend(self.workload.banks().map(|bank| (bank, txn)));
            }
        });
        cx.sync();
        cx.happens(decision.event(txn.transfer));
        for bank in self.workload.banks() {
            cx.send(bank, XaMessage::End(txn, decision));
        }
        cx.send(self.workload.gateway_of(txn.transfer), decision.answer(txn.transfer));
    }
}
