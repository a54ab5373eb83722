//! A worker: takes a task, works on it, has the bank credit it, and takes the next.

use std::fmt::{self, Debug};

use faultline_kernel::text::Text;
use faultline_kernel::{Clock, Dated, Jump, NodeId, Rate, Rule, Span, rule};

use super::batch::in_hand;
use super::wire::Credit;
use super::{AMOUNT, FIRST_WORKER, Workload, event, short};
use crate::actor::{Actor, Cx, Data, Message, Seen};
use crate::card::{Card, Item};
use crate::ledger::{Claim, Claimed, PaymentId, Score};
use crate::wording::{Timed, TimerWords, bank_timeout};
use crate::{Glance, Row};

/// How long a worker waits for the bank before it asks again.
const BANK_TIMEOUT: Span = Span::s(10);

/// The protocol's part of a worker: how it gets tasks from the queue.
pub trait Feed: Clone + Debug + Send + Sync + 'static {
    /// The queue client's state in a worker's memory.
    type Client: Data;
    /// The feed's own timers, or [`Never`](crate::Never) if it has none.
    type Timer: Data + Ord + Timed;
    /// The feed's state that survives a crash: the wall clock's error if workers send the time to the queue, a counter,
    /// or `()`.
    type Clock: Data + Dated + Default;

    /// Creates the client at the start of a run, when all workers are idle. Must not send anything.
    fn start(&self, cx: &mut Context<Self>) -> Self::Client;

    /// Creates the client after a restart, and asks for a task.
    fn restart(&self, cx: &mut Context<Self>) -> Self::Client;

    /// Handles a message for the feed. Returns the rule that ran, and what the worker learns.
    fn on_message(
        &self,
        client: &mut Self::Client,
        from: NodeId,
        message: &Message,
        cx: &mut Context<Self>,
    ) -> (Rule, Heard);

    /// Credits the top-up in the queue's own database. Returns `false` if the worker must ask the bank instead.
    fn credit(&self, _: &mut Self::Client, _: PaymentId, _: &mut Context<Self>) -> bool {
        false
    }

    /// Completes a task whose top-up is credited, and asks for the next. Returns that one if the worker already has it.
    fn finish(
        &self,
        client: &mut Self::Client,
        task: PaymentId,
        cx: &mut Context<Self>,
    ) -> Option<PaymentId>;

    /// Handles one of the feed's timers. By default, it is ignored.
    fn on_timer(
        &self,
        _: &mut Self::Client,
        _: Self::Timer,
        _: &mut Context<Self>,
    ) -> (Rule, Heard) {
        IGNORED
    }

    /// Chooses the clock that one of the feed's timers runs on.
    fn clock_of(&self, _: &Self::Timer) -> Clock {
        Clock::Monotonic
    }

    /// Lists the tasks that the worker has taken but not started, if the queue may have no record of them.
    fn reserved(&self, _: &Self::Client) -> Vec<PaymentId> {
        Vec::new()
    }

    /// Lists what the worker's card shows besides the task that it works on.
    fn items(&self, _: &Self::Client) -> Vec<Item> {
        Vec::new()
    }

    /// Adds the worker's deadline to its card. `remaining` returns the time left on one of the feed's timers.
    fn with_deadline(
        &self,
        _: &Self::Client,
        _remaining: &dyn Fn(Self::Timer) -> Option<Span>,
        card: Card,
    ) -> Card {
        card
    }
}

/// What a worker learns from its queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Heard {
    /// Nothing has changed for the worker.
    Nothing,
    /// A task for the worker to start.
    Task(PaymentId),
    /// The queue has credited the top-up.
    Credited,
    /// The worker has lost its task, and must stop working on it.
    Lost,
}

impl From<()> for Heard {
    fn from((): ()) -> Heard {
        Heard::Nothing
    }
}

/// The result of a [`Feed`]'s handler that does nothing with a message or timer.
pub const IGNORED: (Rule, Heard) = (Rule("ignore"), Heard::Nothing);

#[derive(Clone, Copy, Debug)]
pub struct Worker<F> {
    pub feed: F,
    pub workload: Workload,
    /// Whether the worker sends the bank an idempotency key.
    pub keyed: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Memory<C> {
    client: C,
    task: Option<Task>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Task {
    /// The worker is checking the top-up.
    Checking(PaymentId),
    /// The worker has asked for the credit, and waits for the reply.
    Crediting(PaymentId),
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer<T> {
    Check,
    BankTimeout,
    Feed(T),
}

impl<T> From<T> for Timer<T> {
    fn from(timer: T) -> Self {
        Timer::Feed(timer)
    }
}

impl<T: Timed> Timed for Timer<T> {
    fn words(&self) -> TimerWords {
        match self {
            Timer::Check => TimerWords::new(
                "task",
                Text::new("check done", "检查完成"),
                Text::new("{it} has checked the top-up", "{it}检查完这笔充值"),
            )
            .set(Text::new("checks it for {after}", "要检查 {after}")),
            Timer::BankTimeout => bank_timeout(),
            Timer::Feed(timer) => timer.words(),
        }
    }
}

/// The means by which a [`Feed`] acts as its worker, for example to send a message.
pub type Context<'a, 'w, F> = Cx<'a, 'w, Worker<F>>;

/// The state of a worker that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Machine<C> {
    /// The number of times the worker has started. It identifies replies meant for an earlier process, which a real
    /// worker never sees because it has a new connection.
    pub starts: u8,
    pub clock: C,
}

impl<C: Dated> Dated for Machine<C> {
    fn set_clock(&mut self, jump: Jump) {
        self.clock.set_clock(jump);
    }

    fn pass_time(&mut self, by: Span, rate: Rate) {
        self.clock.pass_time(by, rate);
    }

    fn drifts(&self) -> bool {
        self.clock.drifts()
    }
}

/// The id by which a queue knows a worker's process. A restart gives the worker a new one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Token {
    pub worker: NodeId,
    pub start: u8,
}

impl Token {
    pub fn of<F: Feed>(cx: &Context<F>) -> Token {
        Token { worker: cx.me(), start: cx.disk().starts }
    }
}

/// Writes the worker's name.
impl fmt::Display for Token {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "worker-{}", char::from(b'a' + self.worker.0.saturating_sub(FIRST_WORKER)))
    }
}

impl<F: Feed> Actor for Worker<F> {
    type Memory = Memory<F::Client>;
    type Disk = Machine<F::Clock>;
    type Timer = Timer<F::Timer>;

    fn new_disk(&self) -> Self::Disk {
        Machine::default()
    }

    fn boot(&self, cx: &mut Context<F>) -> Self::Memory {
        let machine = cx.disk().clone();
        let starts = machine.starts;
        cx.save(Machine { starts: starts.wrapping_add(1), ..machine });
        let client = if starts > 0 { self.feed.restart(cx) } else { self.feed.start(cx) };
        Memory { client, task: None }
    }

    fn on_message(
        &self,
        memory: &mut Self::Memory,
        from: NodeId,
        message: &Message,
        cx: &mut Context<F>,
    ) -> Rule {
        if let Some(Credit::Done(top_up)) = message.get() {
            return if memory.task == Some(Task::Crediting(*top_up)) {
                rule!(self.on_credited(memory, *top_up, cx))
            } else {
                Rule("ignore")
            };
        }
        let (rule, heard) = self.feed.on_message(&mut memory.client, from, message, cx);
        self.on_heard(memory, heard, cx);
        rule
    }

    fn on_timer(&self, memory: &mut Self::Memory, timer: Self::Timer, cx: &mut Context<F>) -> Rule {
        match (timer, memory.task) {
            (Timer::Feed(timer), _) => {
                let (rule, heard) = self.feed.on_timer(&mut memory.client, timer, cx);
                self.on_heard(memory, heard, cx);
                rule
            }
            (_, Some(Task::Checking(top_up) | Task::Crediting(top_up))) => {
                rule!(self.credit(memory, top_up, cx))
            }
            (_, None) => Rule("ignore"),
        }
    }

    fn clock(&self, timer: &Self::Timer) -> Clock {
        if let Timer::Feed(timer) = timer { self.feed.clock_of(timer) } else { Clock::Monotonic }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let task = node.memory.and_then(|memory| memory.task);
        let badge = task.map(|task| match task {
            Task::Checking(top_up) => {
                Text::new("working on {}", "正在处理 {}").with([top_up.into()])
            }
            Task::Crediting(top_up) => {
                Text::new("crediting {}", "正在入账 {}").with([top_up.into()])
            }
        });
        let row = |value| Row { label: Text::new("task", "任务").into(), value };
        Glance { busy: task.is_some(), badge: badge.clone(), ..Glance::of(badge.map(row), []) }
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let memory = node.memory.map(|memory| self.feed.items(&memory.client));
        let mut card = Card::of(memory.unwrap_or_default(), []).vacant(short::NO_TASK);
        let Some(Memory { client, task }) = node.memory else { return card };
        if self.keyed
            && let Some(Task::Crediting(top_up)) = task
        {
            card.status = Some(Text::new("sends key {}", "带幂等键 {}").with([top_up.into()]));
        }
        self.feed.with_deadline(client, &|timer| node.remaining(&Timer::Feed(timer)), card)
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        for top_up in node.memory.iter().flat_map(|memory| self.feed.reserved(&memory.client)) {
            score.books.payment(top_up, AMOUNT).bookings.push(in_hand(node.id));
        }
        if let Some(Task::Checking(top_up) | Task::Crediting(top_up)) =
            node.memory.and_then(|memory| memory.task)
        {
            score.books.payment(top_up, AMOUNT).bookings.push(in_hand(node.id));
            let kind = Claimed::WorksOn(top_up);
            score.claims.push(Claim { lane: node.id, kind, whose: node.id });
        }
    }
}

impl<F: Feed> Worker<F> {
    fn on_heard(&self, memory: &mut Memory<F::Client>, heard: Heard, cx: &mut Context<F>) {
        match (heard, memory.task) {
            (Heard::Task(top_up), _) => self.begin(memory, top_up, cx),
            (Heard::Credited, Some(Task::Crediting(top_up))) => {
                self.on_credited(memory, top_up, cx);
            }
            (Heard::Lost, _) => {
                memory.task = None;
                cx.cancel_timer(Timer::Check);
                cx.cancel_timer(Timer::BankTimeout);
            }
            (Heard::Nothing | Heard::Credited, _) => {}
        }
    }

    fn begin(&self, memory: &mut Memory<F::Client>, top_up: PaymentId, cx: &mut Context<F>) {
        memory.task = Some(Task::Checking(top_up));
        cx.set_timer(Timer::Check, self.workload.work(cx.me()));
        cx.happens(event::TAKES.of([top_up.into()]));
    }

    /// Asks for the top-up to be credited. A request to the bank is repeated until the bank replies.
    fn credit(&self, memory: &mut Memory<F::Client>, top_up: PaymentId, cx: &mut Context<F>) {
        memory.task = Some(Task::Crediting(top_up));
        if !self.feed.credit(&mut memory.client, top_up, cx) {
            // After a time-out the bank may have credited the top-up already, so a retry is safe only with a key.
            cx.send(self.workload.bank(), Credit::Post { top_up, keyed: self.keyed });
            cx.set_timer(Timer::BankTimeout, BANK_TIMEOUT);
        }
    }

    fn on_credited(&self, memory: &mut Memory<F::Client>, top_up: PaymentId, cx: &mut Context<F>) {
        memory.task = None;
        cx.cancel_timer(Timer::BankTimeout);
        cx.happens(event::FINISHES.of([top_up.into()]));
        if let Some(next) = self.feed.finish(&mut memory.client, top_up, cx) {
            self.begin(memory, next, cx);
        }
    }
}
