//! The service that runs the user's program. A call to a bank, a write to the log and a sleep each end a step.

use std::sync::Arc;

use faultline_kernel::text::{Short, Text};
use faultline_kernel::{Dated, NodeId, Rare, Rule, Span, phrase};
use faultline_python_calls::{Data, Reply};

use super::wire::{CallTimer, ServedTransfer, TransferMessage};
use crate::actor::{Actor, Cursor, Cx, Message, Seen, Source};
use crate::card::{Card, Machine, Slip, Stamp};
use crate::commit::wire::Request;
use crate::commit::{FIRST_BANK, SECOND, TRANSFER, Workload, event};
use crate::connection::{Connection, Numbering};
use crate::ledger::Score;
use crate::lock::event::{MEETS_GAP, RAISES, SLEEPS};
use crate::program::call::{Need, Start};
use crate::program::transfer::{
    self, DurableLog, LogRecord, MOST_CALLS, Operation, TIMEOUT, TransferCall,
};
use crate::program::{Ending, Program, Suspended, gap};
use crate::wording::Phrase;
use crate::{Glance, Row};

pub(super) const YOUR_CODE: Text = Text::new("your code", "你的代码");

/// The time from a write until `log.put` returns, in which a crash can strike. It is also the shortest sleep.
const WRITE_TIME: Span = Span::ms(1);

/// The most records of the log on the service's card.
const MOST_SHOWN: usize = 4;

pub(super) struct TransferService {
    pub program: Arc<Program>,
    pub workload: Workload,
    /// Whether the gateway asks for longer than usual, so that very many calls in a row may time out.
    pub meets_long_outages: bool,
    /// Whether both banks accept the first transfer.
    pub is_first_accepted: bool,
    pub is_next_accepted: bool,
    pub offers_saga: bool,
    pub offers_two_phase: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct ServiceMemory {
    pub place: Arc<Suspended>,
    banks: Connection,
    /// The program's calls since the attempt began, or since its last time-out.
    calls: u8,
    /// The number of random values drawn. It wraps, so that an endless loop returns to an earlier state.
    drawn: u8,
    has_gap: bool,
    /// The transfer of the latest attempt.
    transfer: ServedTransfer,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct ServiceDisk {
    starts: u32,
    pub log: DurableLog,
    /// What the next transfer has met, if both banks accept it. It serves the laws; the program cannot read it.
    next: Rare<NextTransfer>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
enum NextTransfer {
    #[default]
    NotBegun,
    Unhindered,
    /// A call has timed out, or the service has crashed, since the transfer began.
    Hindered,
}

impl Dated for ServiceDisk {}

impl Actor for TransferService {
    type Memory = ServiceMemory;
    type Disk = ServiceDisk;
    type Timer = CallTimer;

    fn new_disk(&self) -> ServiceDisk {
        ServiceDisk::default()
    }

    fn boot(&self, cx: &mut Cx<Self>) -> ServiceMemory {
        cx.write(|disk| disk.starts += 1);
        cx.sync();
        note_hindrance(cx);
        let banks = Connection::new(Numbering::Unordered, cx.disk().starts);
        ServiceMemory {
            place: self.program.start(),
            banks,
            calls: 0,
            drawn: 0,
            has_gap: false,
            transfer: ServedTransfer(TRANSFER),
        }
    }

    fn on_message(
        &self,
        memory: &mut ServiceMemory,
        _: NodeId,
        message: &Message,
        cx: &mut Cx<Self>,
    ) -> Rule {
        if let (Some(Request::Transfer(id)), Need::Order) = (message.get(), &memory.place.need) {
            memory.transfer = ServedTransfer(*id);
            if *id == SECOND && self.is_next_accepted && cx.disk().next.0 == NextTransfer::NotBegun
            {
                save_next(NextTransfer::Unhindered, cx);
            }
            return self.resume(memory, transfer::request(id.0), cx);
        }
        if let Some(TransferMessage::Reply(ticket, state)) = message.get()
            && memory.banks.accept(*ticket)
        {
            cx.cancel_timer(CallTimer::BankTimeout);
            if state.is_none() {
                cx.happens(event::GETS_REFUSAL.of([memory.place.line.into()]));
            }
            return self.resume(memory, Data::Bool(state.is_some()), cx);
        }
        Rule("ignore")
    }

    fn on_timer(&self, memory: &mut ServiceMemory, timer: CallTimer, cx: &mut Cx<Self>) -> Rule {
        if timer == CallTimer::BankTimeout {
            memory.banks.abandon();
            if self.meets_long_outages {
                memory.banks.forget_unanswered();
            }
            memory.calls = 0;
            note_hindrance(cx);
            cx.happens(event::TIMES_OUT.of([memory.place.line.into()]));
        }
        self.resume(memory, Data::None, cx)
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let running = node.memory.map(|memory| self.program.glance_at(&memory.place));
        let row = |record: &Arc<LogRecord>| Row::new(label(&record.key), &record.shown);
        Glance { disk: node.disk.log.0.iter().map(row).collect(), ..running.unwrap_or_default() }
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let DurableLog(records) = &node.disk.log;
        let mut card = Card { status: self.glance(node).badge, ..Card::default() }.role(YOUR_CODE);
        for record in &records[records.len().saturating_sub(MOST_SHOWN)..] {
            let LogRecord { key, shown, .. } = &**record;
            card.disk.push(Slip::new(label(Short(key)), Short(shown), Stamp::Done).into());
        }
        let Some(LogRecord { key, shown, .. }) = records.last().map(Arc::as_ref) else {
            return card;
        };
        let full = phrase!("{}: {}", "{}：{}", label(Short(key)), Short(shown));
        card.bar(Stamp::Done, full, Short(shown).into())
    }

    fn machine(&self) -> Option<Machine> {
        Some(Machine::Coordinator)
    }

    fn source(&self, _: NodeId) -> Option<Source> {
        Some(self.program.listing(Text::new("The transfer service", "转账服务")))
    }

    fn cursor(&self, node: &Seen<'_, Self>) -> Option<Cursor> {
        node.memory?.place.cursor()
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        let Some(memory) = node.memory else { return };
        if memory.has_gap {
            score.claims.push(gap::claim(node.id));
        }
        if self.is_first_accepted && node.disk.starts == 1 && !memory.banks.has_given_up() {
            score.unhindered.push(TRANSFER);
        }
        if node.disk.next.0 == NextTransfer::Unhindered {
            score.unhindered.push(SECOND);
        }
    }
}

impl TransferService {
    fn gateway(&self, memory: &ServiceMemory) -> NodeId {
        self.workload.gateway_of(memory.transfer.0)
    }

    fn resume(&self, memory: &mut ServiceMemory, reply: Data, cx: &mut Cx<Self>) -> Rule {
        let rule = memory.place.rule().unwrap_or(transfer::BEGINS);
        if let Err(what) = self.run(memory, reply, cx) {
            let line = memory.place.line;
            memory.has_gap = true;
            cx.happens(MEETS_GAP.of([line.into()]));
            cx.send(self.gateway(memory), TransferMessage::NotSimulated { line, what });
        }
        rule
    }

    /// Runs the program up to its next call that takes time. Fails with the reason if it meets a gap.
    fn run(
        &self,
        memory: &mut ServiceMemory,
        mut reply: Data,
        cx: &mut Cx<Self>,
    ) -> Result<(), String> {
        loop {
            let next = self.program.step(&memory.place, Reply::Value(reply));
            let line = u64::from(next.place.line);
            memory.place = Arc::clone(&next.place);
            memory.calls += 1;
            if let Some(Ending::Raised { error, line }) = next.ended {
                cx.happens(RAISES.of([line.into()]));
                cx.send(self.gateway(memory), TransferMessage::Raised { line, error });
            }
            reply = match (&next.place.need, &next.place.starts[..]) {
                (Need::Order, _) => {
                    memory.calls = 0;
                    return Ok(());
                }
                (Need::Gap(what), _) => return Err(what.clone()),
                (&Need::Transfer(TransferCall::Return { is_done, line }), _) => {
                    cx.happens(event::RETURNS.of([line.into(), is_done.into()]));
                    let answer = if is_done { Request::Done } else { Request::Declined };
                    cx.send(self.gateway(memory), answer(memory.transfer.0));
                    Data::None
                }
                _ if memory.calls > MOST_CALLS => return Err(transfer::too_many_calls()),
                (Need::Transfer(TransferCall::Bank { operation, is_south, key }), _) => {
                    let bank = NodeId(FIRST_BANK + u8::from(*is_south));
                    return self.call_bank(memory, bank, *operation, key.clone(), cx);
                }
                (Need::Transfer(TransferCall::Get(key)), _) => cx.disk().log.get(key),
                (Need::Transfer(TransferCall::Put(record)), _) => {
                    cx.write(|disk| disk.log.put(record));
                    cx.sync();
                    cx.happens(event::LOGS.of([line]));
                    cx.set_timer(CallTimer::Written, WRITE_TIME);
                    return Ok(());
                }
                (Need::Wait, [(_, Start::Sleep(time))]) => {
                    cx.happens(SLEEPS.of([line]));
                    cx.set_timer(CallTimer::Slept, WRITE_TIME.max(*time));
                    return Ok(());
                }
                (need @ (Need::Unique | Need::Random), _) => {
                    // Jitter keeps its value in a long outage: the interpreter is much faster if replies repeat.
                    let has_timed_out = !memory.banks.is_current(memory.banks.ticket());
                    if !(self.meets_long_outages && has_timed_out && *need == Need::Random) {
                        memory.drawn = memory.drawn.wrapping_add(1);
                    }
                    // The count wraps, so the second transfer needs values of its own.
                    let series = if memory.transfer.0 == TRANSFER { 0 } else { 0x80 };
                    transfer::draw(need, [cx.disk().starts as u8 ^ series, memory.drawn])
                }
                (need, _) => return Err(transfer::gap_of(need)),
            };
        }
    }

    fn call_bank(
        &self,
        memory: &mut ServiceMemory,
        bank: NodeId,
        operation: Operation,
        key: Option<String>,
        cx: &mut Cx<Self>,
    ) -> Result<(), String> {
        let (is_offered, others) = match operation.is_two_phase() {
            true => (self.offers_two_phase, "debit, credit and undo"),
            false => (self.offers_saga, "prepare, commit and rollback"),
        };
        if !is_offered {
            return Err(format!("these banks have no {}; they offer {others}", operation.name()));
        }
        let line = memory.place.line.into();
        cx.happens(event::CALLS.of([line, bank.into(), operation as u64, key.is_some().into()]));
        let ticket = memory.banks.ask(CallTimer::BankTimeout, TIMEOUT, cx);
        cx.send(bank, TransferMessage::Call { ticket, operation, key, transfer: memory.transfer });
        Ok(())
    }
}

fn note_hindrance(cx: &mut Cx<TransferService>) {
    if cx.disk().next.0 == NextTransfer::Unhindered {
        save_next(NextTransfer::Hindered, cx);
    }
}

fn save_next(next: NextTransfer, cx: &mut Cx<TransferService>) {
    cx.write(|disk| disk.next = Rare(next));
    cx.sync();
}

fn label(key: impl Into<Phrase>) -> Phrase {
    phrase!("log {}", "日志 {}", key)
}
