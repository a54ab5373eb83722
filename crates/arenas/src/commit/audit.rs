//! The auditor, which reads the balances of all banks and adds them up. The total is valid only if every bank has kept
//! its read lock until all balances were read.
//!
//! This is the read-only case of two-phase commit in R*. When asked to prepare (`AUDITED`), a bank releases its lock
//! and votes (`KEPT`). It logs nothing, and there is no second phase.

use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Rule, Span, phrase, rule};
use litemap::LiteMap;

use super::wire::Audit;
use super::{Workload, call::AUDIT, event, items};
use crate::actor::{Actor, Cx, Message, Seen};
use crate::card::{Card, Item, Machine};
use crate::ledger::{Cents, Score};
use crate::wording::{MessageWords, Phrase, Timed, TimerWords, Worded};
use crate::{Glance, Row};

/// The time after which the auditor gives up, and tells the banks to release their locks.
const PATIENCE: Span = Span::s(10);

#[derive(Clone, Copy, Debug)]
pub(crate) struct Auditor {
    pub workload: Workload,
}

/// The command that starts an audit.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Begin;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Report {
    NotBegun,
    Begun,
    /// All balances are read, but some bank may have lost its lock.
    Unconfirmed,
    Total(Cents),
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct GiveUp;

impl Dated for Begin {}
impl Dated for Report {}

impl Worded for Begin {
    fn words(&self) -> MessageWords {
        "audit".into()
    }

    fn short(&self) -> Phrase {
        phrase!("audit", "审计")
    }
}

impl Timed for GiveUp {
    fn words(&self) -> TimerWords {
        TimerWords::new(
            "audit-timeout",
            Text::new("audit given up", "审计超时"),
            Text::new(
                "{it} has not heard from every bank, and gives up",
                "{it}没有收到每家银行的响应，放弃审计",
            ),
        )
    }
}

/// The balances received so far, each with whether its bank has confirmed that it kept the read lock.
type ReadBalances = LiteMap<NodeId, (Cents, bool)>;
type Context<'a, 'w> = Cx<'a, 'w, Auditor>;

impl Actor for Auditor {
    type Memory = ReadBalances;
    type Disk = Report;
    type Timer = GiveUp;

    fn new_disk(&self) -> Report {
        Report::NotBegun
    }

    /// Abandons an audit that a crash has interrupted.
    fn boot(&self, cx: &mut Context) -> ReadBalances {
        if matches!(cx.disk(), Report::Begun | Report::Unconfirmed) {
            self.let_go(Report::NotBegun, cx);
        }
        ReadBalances::new()
    }

    fn on_message(
        &self,
        heard: &mut ReadBalances,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        match message.get() {
            Some(Audit::Balance(balance)) => rule!(self.on_balance(heard, from, *balance, cx)),
            Some(Audit::Kept(kept)) => rule!(self.on_kept(heard, from, *kept, cx)),
            _ if message.get::<Begin>().is_some() => rule!(self.begin(cx)),
            _ => Rule("ignore"),
        }
    }

    fn on_timer(&self, heard: &mut ReadBalances, _: GiveUp, cx: &mut Context) -> Rule {
        heard.clear();
        rule!(self.let_go(Report::NotBegun, cx))
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let heard = node.memory.filter(|heard| !heard.is_empty());
        let memory =
            heard.map(|heard| Row::new(Text::new("balances heard", "已收到的余额"), heard.len()));
        let total = match node.disk {
            Report::Total(total) => Some(Row::new(Text::new("total", "总额"), total)),
            _ => None,
        };
        Glance::of(memory, total)
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        if let Report::Total(total) = node.disk {
            score.totals.push((node.id, *total));
        }
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let heard = node.memory.into_iter().flatten();
        let total = match node.disk {
            Report::Total(total) => Some(Item::amount(items::TOTAL, *total)),
            _ => None,
        };
        Card::of(heard.map(|(bank, (balance, _))| items::balance_read(*bank, *balance)), total)
    }

    fn machine(&self) -> Option<Machine> {
        Some(Machine::Watcher)
    }
}

impl Auditor {
    fn begin(&self, cx: &mut Context) {
        write(Report::Begun, cx);
        cx.happens(AUDIT.asked(cx.me(), vec![]));
        for bank in self.workload.banks() {
            cx.send(bank, Audit::Read);
        }
        cx.set_timer(GiveUp, PATIENCE);
    }

    fn on_balance(&self, heard: &mut ReadBalances, from: NodeId, balance: Cents, cx: &mut Context) {
        if *cx.disk() != Report::Begun {
            return;
        }
        heard.insert(from, (balance, false));
        if heard.len() == usize::from(self.workload.banks) {
            self.let_go(Report::Unconfirmed, cx);
        }
    }

    fn on_kept(&self, heard: &mut ReadBalances, from: NodeId, kept: bool, cx: &mut Context) {
        if *cx.disk() != Report::Unconfirmed {
            return;
        }
        heard.get_mut(&from).into_iter().for_each(|(_, confirmed)| *confirmed = kept);
        if !kept {
            heard.clear();
            cx.cancel_timer(GiveUp);
            write(Report::NotBegun, cx);
            cx.happens(AUDIT.refused(cx.me()));
        } else if heard.values().all(|(_, confirmed)| *confirmed) {
            let balances: Vec<i64> = heard.values().map(|(balance, _)| balance.0).collect();
            let total = Cents(balances.iter().sum());
            heard.clear();
            cx.cancel_timer(GiveUp);
            write(Report::Total(total), cx);
            cx.happens(event::TOTALS.of([total.0.unsigned_abs() / 100]));
            cx.happens(AUDIT.done(cx.me(), balances));
        }
    }

    fn let_go(&self, report: Report, cx: &mut Context) {
        write(report, cx);
        for bank in self.workload.banks() {
            cx.send(bank, Audit::Done);
        }
    }
}

fn write(report: Report, cx: &mut Context) {
    cx.save(report);
}
