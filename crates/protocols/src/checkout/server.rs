//! A process that runs the shop's code, one task at a time: a shop server for requests, or the job for its rounds.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Card, Item, Machine};
use faultline_arenas::checkout::notification::{Attempt, Notification};
use faultline_arenas::checkout::order::{Status, Trade};
use faultline_arenas::checkout::wire::{Api, Http, Query, Response, SetId, Transaction, Unread};
use faultline_arenas::checkout::{CUSTOMER, DATABASE, PROVIDER, REDIS, event};
use faultline_arenas::connection::{self, Connection, Numbering, Starts};
use faultline_arenas::ledger::Score;
use faultline_arenas::wording::{Phrase, Timed, TimerWords, reply_timeout};
use faultline_arenas::{Glance, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, Rule, Span, phrase, rule};
use faultline_sql::{Locking, Reply, SqlError};

use super::handler::{Heard, Shop, Step, Task, Work};

/// The time-out for a reply from the database, Redis or the provider.
const PATIENCE: Span = Span::s(4);
/// The duration of [`Step::Pack`].
const PACKING: Span = Span::ms(500);
/// The duration of [`Step::Finish`].
const FINISHING: Span = Span::s(6);
/// The wait before the job repeats a round that has failed.
const REPEAT_AFTER: Span = Span::s(60);
const MOST_REPEATS: u8 = 3;
/// The wait between two attempts to catch up on a statement.
const DAY: Span = Span::s(24 * 3600);

pub(super) struct Server {
    pub(super) shop: Shop,
    /// The job's rounds, each with its time. A shop server has none.
    pub(super) rounds: Vec<(Task, Span)>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Memory {
    work: Option<Work>,
    /// The tasks that have not begun, each once.
    waiting: Vec<Task>,
    database: Connection,
    /// The requests to the provider and to Redis. A task has one open at a time.
    calls: Connection,
    /// The number of rounds that are scheduled but not yet due.
    planned: usize,
    /// The failures since the job last finished a round.
    failures: u8,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Timer {
    ReplyTimeout,
    Finished,
    Round(Task),
    NextMorning,
}

impl Timed for Timer {
    fn words(&self) -> TimerWords {
        let due = Text::new("It is time for {it} to run", "到了 {it}运行的时间");
        match self {
            Timer::ReplyTimeout => reply_timeout(),
            Timer::Finished => TimerWords::new(
                "finished",
                Text::new("other work", "其他处理"),
                Text::new(
                    "{it} has done the other work of its request",
                    "{it}做完了这个请求的其他处理",
                ),
            ),
            Timer::Round(Task::Ask) => TimerWords::new("ask", title(Task::Ask), due),
            Timer::Round(Task::Expire) => TimerWords::new("expire", title(Task::Expire), due),
            Timer::Round(task) => TimerWords::new("reconcile", title(*task), due),
            Timer::NextMorning => TimerWords::new(
                "catch-up",
                Text::new("next morning", "次日补对账"),
                Text::new(
                    "It is morning, and {it} still has a day to reconcile",
                    "又到了早上，{it}还有一天的账没有对完",
                ),
            ),
        }
    }
}

fn title(task: Task) -> Text {
    match task {
        Task::Order => Text::new("new order", "下单"),
        Task::Return => Text::new("customer’s return", "用户返回"),
        Task::Notification(attempt) => handling(attempt.of),
        Task::Inbox => Text::new("inbox", "处理收件箱"),
        Task::Ask => Text::new("open orders", "主动查单"),
        Task::Expire => Text::new("unpaid orders", "超时取消"),
        Task::Reconcile => Text::new("reconciliation", "对账"),
    }
}

fn handling(of: Notification) -> Text {
    match of.trade {
        Trade::Paid => Text::new("on “paid”", "“已支付”回调"),
        Trade::Expired => Text::new("on “expired”", "“已过期”回调"),
        _ => Text::new("on “processing”", "“支付中”回调"),
    }
}

type Context<'a, 'w> = Cx<'a, 'w, Server>;

impl Actor for Server {
    type Memory = Memory;
    type Disk = Starts;
    type Timer = Timer;

    fn new_disk(&self) -> Starts {
        Starts::default()
    }

    fn boot(&self, cx: &mut Context) -> Memory {
        let epoch = cx.disk().0 + 1;
        cx.save(Starts(epoch));
        self.rounds.iter().for_each(|(task, after)| cx.set_timer(Timer::Round(*task), *after));
        Memory {
            work: None,
            waiting: Vec::new(),
            database: Connection::new(Numbering::InOrder, epoch),
            calls: Connection::new(Numbering::Unordered, epoch),
            planned: self.rounds.len(),
            failures: 0,
        }
    }

    fn on_message(
        &self,
        memory: &mut Memory,
        _: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        let is_behind = memory.work.is_some_and(|work| work.step == Step::CatchUp);
        match (message.get(), connection::read(message)) {
            (Some(Http::Order), _) => rule!(self.take_on(memory, Task::Order, cx)),
            (Some(Http::Return), _) => rule!(self.take_on(memory, Task::Return, cx)),
            (Some(Http::Notify(attempt)), _) => rule!(self.on_notification(memory, *attempt, cx)),
            (_, Some((Some(ticket), Response::Payment(trade, _))))
                if memory.calls.accept(ticket) =>
            {
                rule!(self.on_provider(memory, *trade, cx))
            }
            (_, Some((Some(ticket), Response::Sql(reply)))) if memory.database.accept(ticket) => {
                rule!(self.on_database(memory, reply, cx))
            }
            (_, Some((Some(ticket), Response::IsNew(is_new)))) if memory.calls.accept(ticket) => {
                rule!(self.on_redis(memory, *is_new, cx))
            }
            (_, Some((None, response))) if is_behind => rule!(self.catch_up(memory, response, cx)),
            _ if message.get::<Unread>().is_some() => rule!(self.take_on(memory, Task::Inbox, cx)),
            _ => Rule("ignore"),
        }
    }

    fn on_timer(&self, memory: &mut Memory, timer: Timer, cx: &mut Context) -> Rule {
        match timer {
            Timer::ReplyTimeout => rule!(self.end(memory, false, cx)),
            Timer::Finished => rule!(self.go_on(memory, Heard::Changed(true), cx)),
            Timer::Round(task) => {
                memory.planned -= 1;
                rule!(self.take_on(memory, task, cx))
            }
            Timer::NextMorning => rule!(ask_for_missed_statement(cx)),
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let waiting = node.memory.into_iter().flat_map(|it| &it.waiting);
        let waiting = waiting.map(|task| Row::new(title(*task), Text::new("waits", "排队中")));
        let doing = node.memory.and_then(|it| it.work).map(|work| match work.task {
            Task::Notification(_) if self.shop.has_inbox => {
                Text::new("storing a notification", "保存回调")
            }
            task => work.taken.0.map_or(title(task), handling),
        });
        Glance::of(waiting, []).busy_with(doing)
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let work = node.memory.and_then(|it| it.work).filter(|it| it.trade >= Trade::Processing);
        let belief =
            work.map(|it| phrase!("order 42: {}", "订单 42：{}", Phrase::from(it.trade.word())));
        Card::of(belief.map(Item::Thought), [])
    }

    fn machine(&self) -> Option<Machine> {
        (!self.rounds.is_empty()).then_some(Machine::Watcher)
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        let planned = node.memory.map_or(self.rounds.len(), |it| it.planned);
        let is_busy = node.memory.is_some_and(|it| it.work.is_some());
        score.under_way |= is_busy || planned > 0 && self.shop.reconciles;
    }
}

impl Server {
    /// Starts or queues the work for a notification. Of several queued attempts only the latest is kept, because the
    /// provider has hung up on the others.
    fn on_notification(&self, memory: &mut Memory, attempt: Attempt, cx: &mut Context) {
        if self.shop.answers_first {
            // Mistake: the 200 ends the provider's retries while the notification is only in memory. A crash or a
            // failure of the work then loses it.
            answer(attempt, true, cx);
        }
        for task in &mut memory.waiting {
            if let Task::Notification(waiting) = task
                && waiting.of == attempt.of
            {
                waiting.number = waiting.number.max(attempt.number);
                return;
            }
        }
        self.take_on(memory, Task::Notification(attempt), cx);
    }

    /// Starts a task, or queues it if the server is busy.
    fn take_on(&self, memory: &mut Memory, task: Task, cx: &mut Context) {
        if memory.work.is_none() {
            self.perform(memory, self.shop.begin(task), cx);
        } else if !memory.waiting.contains(&task) {
            memory.waiting.push(task);
        }
    }

    /// Continues the task with the provider's answer. Sends a new payment's link to the customer.
    fn on_provider(&self, memory: &mut Memory, trade: Trade, cx: &mut Context) {
        let Some(work) = &mut memory.work else { return };
        work.trade = trade;
        match work.step {
            Step::Call(Api::Create(no)) => cx.send(CUSTOMER, Http::Link(no)),
            Step::Call(Api::Close(_)) if !self.shop.asks => {}
            _ if trade == Trade::Paid => cx.happens(event::LEARNS.of([])),
            _ => {}
        }
        self.go_on(memory, Heard::Payment(trade), cx);
    }

    /// Continues the task with a statement's result. Any error but a duplicate key ends the task.
    fn on_database(&self, memory: &mut Memory, reply: &Reply, cx: &mut Context) {
        let heard = match reply {
            Reply::Done(_, rows) => Heard::Changed(*rows != Some(0)),
            Reply::Rows(rows) if memory.work.is_some_and(|it| it.step == Step::Look) => {
                Heard::Stored(rows.first().and_then(|row| Notification::stored_as(&row[0])))
            }
            Reply::Rows(rows) => Heard::Order(rows.first().and_then(|row| Status::of(&row[1]))),
            Reply::Error(SqlError::UniqueViolation(_)) => Heard::Changed(false),
            Reply::Error(_) => return self.end(memory, false, cx),
        };
        match (memory.work.map(|it| (it.step, it.trade)), heard) {
            (Some((Step::Remember, _)), Heard::Changed(false)) => {
                cx.happens(event::RECOGNISES.of([]))
            }
            (
                Some((Step::Set(Status::Processing), _) | (Step::Set(_), Trade::Expired)),
                Heard::Changed(false),
            ) => {
                cx.happens(event::SKIPS.of([]));
            }
            (Some((_, Trade::Paid)), Heard::Order(status)) => {
                let verb = match status {
                    Some(Status::Open | Status::Processing) => &event::READS,
                    Some(Status::Paid) => &event::FINDS_PAID,
                    Some(Status::Cancelled | Status::Refunded) => &event::FINDS_CANCELLED,
                    None => &event::MISSES,
                };
                cx.happens(verb.of([]));
            }
            _ => {}
        }
        self.go_on(memory, heard, cx);
    }

    /// Continues the task with Redis's answer. A known id shows that the work was started, not that it was finished.
    fn on_redis(&self, memory: &mut Memory, is_new: bool, cx: &mut Context) {
        self.go_on(memory, Heard::Changed(is_new), cx);
    }

    /// Makes the two reads of a missed reconciliation, and continues it once both are answered.
    ///
    /// The reads are safe to repeat, so they have no ticket and change no memory. A run in which the provider or the
    /// database never answers therefore repeats its states, and has an end.
    fn catch_up(&self, memory: &mut Memory, response: &Response, cx: &mut Context) {
        let read = Work {
            step: Step::Read(Locking::No),
            trade: Trade::Paid,
            ..self.shop.begin(Task::Reconcile)
        };
        match (response, self.shop.statement(read)) {
            (Response::Payment(Trade::Paid, _), Some(statement)) => {
                let query = Query { transaction: Transaction::None, statement };
                connection::send(DATABASE, None, query, cx);
            }
            (Response::Sql(reply), _) => {
                cx.cancel_timer(Timer::NextMorning);
                memory.work = Some(read);
                self.on_database(memory, reply, cx);
            }
            _ => {
                cx.cancel_timer(Timer::NextMorning);
                self.end(memory, true, cx);
            }
        }
    }

    /// Takes the next step of the task.
    fn go_on(&self, memory: &mut Memory, heard: Heard, cx: &mut Context) {
        let Some(work) = memory.work else { return };
        cx.cancel_timer(Timer::ReplyTimeout);
        self.perform(memory, self.shop.after(work, heard), cx);
    }

    fn perform(&self, memory: &mut Memory, mut work: Work, cx: &mut Context) {
        memory.work = Some(work);
        match (work.step, self.shop.statement(work)) {
            (step, Some(statement)) => {
                let transaction = match step {
                    _ if work.in_transaction => Transaction::Continues,
                    Step::Read(Locking::No) | Step::Look => Transaction::None,
                    _ => Transaction::Begins,
                };
                let ends = matches!(step, Step::Commit(_) | Step::Rollback(_));
                work.in_transaction = transaction != Transaction::None && !ends;
                memory.work = Some(work);
                let ticket = memory.database.ask(Timer::ReplyTimeout, PATIENCE, cx);
                connection::send(DATABASE, Some(ticket), Query { transaction, statement }, cx);
            }
            (Step::Call(api), _) => {
                let ticket = memory.calls.ask(Timer::ReplyTimeout, PATIENCE, cx);
                connection::send(PROVIDER, Some(ticket), api, cx);
            }
            (Step::SetId(notification), _) => {
                let ticket = memory.calls.ask(Timer::ReplyTimeout, PATIENCE, cx);
                connection::send(REDIS, Some(ticket), SetId(notification), cx);
            }
            (Step::Pack, _) => cx.set_timer(Timer::Finished, PACKING),
            (Step::Finish, _) => cx.set_timer(Timer::Finished, FINISHING),
            (step, _) => self.end(memory, step == Step::Done, cx),
        }
    }

    /// Ends the task, and starts the next one. The database rolls back a transaction that is left open when this server
    /// starts another, or when the idle time-out fires.
    fn end(&self, memory: &mut Memory, is_done: bool, cx: &mut Context) {
        let Some(Work { task, .. }) = memory.work.take() else { return };
        cx.cancel_timer(Timer::ReplyTimeout);
        for connection in [&mut memory.database, &mut memory.calls] {
            if connection.is_open() {
                connection.abandon();
            }
        }
        match task {
            Task::Notification(attempt) if !self.shop.answers_first => {
                // The 200 follows the commit of the work, or of the inbox row. After an earlier crash or failure the
                // provider has no 200, and retries.
                answer(attempt, is_done, cx);
                if self.shop.has_inbox && is_done && !memory.waiting.contains(&Task::Inbox) {
                    memory.waiting.push(Task::Inbox);
                }
            }
            Task::Order | Task::Return | Task::Notification(_) | Task::Inbox => {}
            // Reconciliation is the last resort, so the job never gives a day up.
            Task::Reconcile if !is_done && memory.failures == MOST_REPEATS => {
                memory.failures = 0;
                memory.work = Some(Work { step: Step::CatchUp, ..self.shop.begin(task) });
                return cx.set_timer(Timer::NextMorning, DAY);
            }
            _ if is_done || memory.failures == MOST_REPEATS => memory.failures = 0,
            round => {
                memory.failures += 1;
                memory.planned += usize::from(!cx.is_set(Timer::Round(round)));
                cx.set_timer(Timer::Round(round), REPEAT_AFTER);
            }
        }
        if !memory.waiting.is_empty() {
            let next = memory.waiting.remove(0);
            self.take_on(memory, next, cx);
        }
    }
}

fn ask_for_missed_statement(cx: &mut Context) {
    connection::send(PROVIDER, None, Api::Statement, cx);
    cx.set_timer(Timer::NextMorning, DAY);
}

fn answer(attempt: Attempt, is_taken: bool, cx: &mut Context) {
    cx.happens(if is_taken { &event::ANSWERS } else { &event::FAILS }.of([]));
    cx.send(PROVIDER, Http::Answer(attempt, is_taken));
}
