//! The cache as a node in front of the database.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::cache::app::Job;
use faultline_arenas::cache::wire::{Answer, For, Query};
use faultline_arenas::cache::words::{CACHED, PAYMENT};
use faultline_arenas::cache::{ALICE, PRICE, Workload, event};
use faultline_arenas::card::{Card, Item, Machine, Slip, Stamp};
use faultline_arenas::ledger::{Booked, Booking, Cents, Claim, Claimed, PaymentId, Score};
use faultline_arenas::wording::{Timed, TimerWords};
use faultline_arenas::{Glance, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Rule, Span, phrase, rule};
use litemap::LiteMap;

/// The delay between the latest accepted payment and the write-back, and between retries of the write-back.
const DELAY: Span = Span::s(1);

#[derive(Clone, Copy, Debug)]
pub(super) struct Server {
    pub workload: Workload,
    pub write: Write,
}

/// The moment at which a payment is written to the database.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Write {
    /// Write-through: before the customer gets an answer.
    Through,
    /// Write-behind: after the customer gets an answer.
    Behind {
        /// Whether the payment is on disk before the customer hears of it.
        logged: bool,
    },
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Copy {
    balance: Option<Cents>,
    /// The payments that the cache has accepted, each with whether the database has it.
    taken: LiteMap<PaymentId, bool>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Memory {
    copy: Copy,
    /// The jobs that wait for the database, each with its application server.
    waiting: LiteMap<Job, NodeId>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct WriteBack;

impl Dated for Copy {}

impl Timed for WriteBack {
    fn words(&self) -> TimerWords {
        TimerWords::new(
            "write-back",
            Text::new("writes back", "回写数据库"),
            Text::new("{it} tells the database of its payments", "{it}把付款写入数据库"),
        )
        .set(Text::new("tells the database in {after}", "{after}后写入数据库"))
    }
}

type Context<'a, 'w> = Cx<'a, 'w, Server>;

impl Actor for Server {
    type Memory = Memory;
    /// The log, modelled as the state that a replay would restore.
    type Disk = Copy;
    type Timer = WriteBack;

    fn new_disk(&self) -> Copy {
        Copy::default()
    }

    fn boot(&self, cx: &mut Context) -> Memory {
        let copy = cx.disk().clone();
        // Logged payments may have been confirmed before the crash, so their write-back must resume.
        if copy.unwritten().next().is_some() {
            cx.set_timer(WriteBack, DELAY);
        }
        Memory { copy, waiting: LiteMap::new() }
    }

    fn on_message(
        &self,
        memory: &mut Memory,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        if let Some(For(job, query)) = message.get() {
            match (query, memory.copy.balance) {
                (Query::Balance(_), Some(balance)) => {
                    cx.send(from, For(*job, Answer::Balance(balance)));
                    Rule("on_message")
                }
                (Query::Debit { payment, .. }, Some(balance)) if self.write != Write::Through => {
                    rule!(self.take(memory, (from, *job), *payment, balance, cx))
                }
                _ => rule!(self.pass_on(memory, (from, *job), *query, cx)),
            }
        } else if let Some(For(job, answer)) = message.get() {
            rule!(self.on_database(memory, *job, *answer, cx))
        } else {
            Rule("ignore")
        }
    }

    fn on_timer(&self, memory: &mut Memory, _: WriteBack, cx: &mut Context) -> Rule {
        rule!(self.write_back(memory, cx))
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let memory = node.memory.map_or_else(Vec::new, |memory| memory.copy.rows());
        Glance::of(memory, node.disk.rows())
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        let (lane, whose) = (node.id, self.workload.bank());
        let shown = node.memory.and_then(|memory| memory.copy.balance);
        let claim = |balance| Claim { lane, kind: Claimed::Shows(balance), whose };
        score.claims.extend(shown.map(claim));
        let copies = node.memory.map(|memory| &memory.copy).into_iter().chain([node.disk]);
        for payment in copies.flat_map(Copy::unwritten) {
            let booking = Booking { at: lane, amount: Cents(0), state: Booked::Pending };
            score.books.payment(payment, PRICE).bookings.push(booking);
        }
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let slip = |payment: PaymentId| {
            let state = phrase!("to write", "待回写");
            Item::from(Slip::new(PAYMENT.with([payment.into()]), state, Stamp::Open))
        };
        let unwritten = node.memory.into_iter().flat_map(|memory| memory.copy.unwritten());
        let unlogged = unwritten.filter(|payment| !node.disk.taken.contains_key(payment));
        Card::of(unlogged.map(slip), node.disk.unwritten().map(slip))
            .vacant(Text::new("no copy", "无缓存"))
    }

    fn machine(&self) -> Option<Machine> {
        Some(Machine::Cache)
    }
}

impl Copy {
    fn unwritten(&self) -> impl Iterator<Item = PaymentId> {
        self.taken.iter().filter(|(_, written)| !**written).map(|(payment, _)| *payment)
    }

    fn rows(&self) -> Vec<Row> {
        let balance = self.balance.map(|balance| Row::nth(CACHED, ALICE, balance));
        let missing = Text::new("not in the database yet", "尚未写入数据库");
        let unwritten = self.unwritten().map(|id| Row::nth(PAYMENT, id, missing));
        balance.into_iter().chain(unwritten).collect()
    }
}

impl Server {
    /// Decides a payment in the cache, and answers before the database has it (write-behind).
    fn take(
        &self,
        memory: &mut Memory,
        (client, job): (NodeId, Job),
        payment: PaymentId,
        balance: Cents,
        cx: &mut Context,
    ) {
        let copy = &mut memory.copy;
        let answer = if copy.taken.contains_key(&payment) {
            Answer::Known(balance)
        } else if balance < PRICE {
            Answer::NotCovered
        } else {
            let balance = Cents(balance.0 - PRICE.0);
            copy.balance = Some(balance);
            copy.taken.insert(payment, false);
            // The log is synced before the answer, so a confirmed payment survives a crash.
            self.log(copy, cx);
            cx.happens(event::ACCEPTS.of([payment.into()]));
            cx.set_timer(WriteBack, DELAY);
            Answer::Debited(balance)
        };
        cx.send(client, For(job, answer));
    }

    fn log(&self, copy: &Copy, cx: &mut Context) {
        // Mistake: `write: behind` skips the log, so a crash before the write-back loses confirmed payments.
        if self.write == (Write::Behind { logged: true }) {
            cx.write(|disk| disk.clone_from(copy));
            cx.sync();
        }
    }

    /// Forwards a query to the database. Write-behind asks only for the balance, and decides the payment itself.
    fn pass_on(
        &self,
        memory: &mut Memory,
        (client, job): (NodeId, Job),
        query: Query,
        cx: &mut Context,
    ) {
        memory.waiting.insert(job, client);
        let query = if self.write == Write::Through { query } else { Query::Balance(ALICE) };
        cx.send(self.workload.bank(), For(job, query));
    }

    fn on_database(&self, memory: &mut Memory, job: Job, answer: Answer, cx: &mut Context) {
        let copy = &mut memory.copy;
        let written = match (job, answer) {
            (Job::Show(_), _) | (_, Answer::Balance(_)) => None,
            (Job::Pay(payment), _) => copy.taken.get_mut(&payment),
        };
        if let Some(written) = written {
            *written = true;
            self.log(copy, cx);
            return;
        }
        let is_behind = self.write != Write::Through;
        // With write-behind the database may lack the latest payments, so its balance must not replace the cached one.
        let is_old = is_behind && copy.balance.is_some();
        if let Answer::Balance(balance) | Answer::Debited(balance) | Answer::Known(balance) = answer
            && !is_old
        {
            copy.balance = Some(balance);
            cx.happens(event::balance(&event::STORES, balance));
        }
        let Some(client) = memory.waiting.remove(&job) else { return };
        match (job, copy.balance) {
            (Job::Pay(payment), Some(balance)) if is_behind => {
                self.take(memory, (client, job), payment, balance, cx);
            }
            (Job::Show(_), Some(balance)) => cx.send(client, For(job, Answer::Balance(balance))),
            _ => cx.send(client, For(job, answer)),
        }
    }

    /// Sends every unwritten payment to the database, and retries until all are answered.
    fn write_back(&self, memory: &Memory, cx: &mut Context) {
        for payment in memory.copy.unwritten() {
            // A retry is safe, because the database debits each payment id only once.
            let query = Query::Debit { payment, checks: true };
            cx.send(self.workload.bank(), For(Job::Pay(payment), query));
            cx.set_timer(WriteBack, DELAY);
        }
    }
}
