//! An application server: makes one call of a transaction, a statement at a time.

use std::sync::Arc;

use faultline_kernel::services::redis::{self, Script};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Rare, Rule, Span, phrase, rule};
use faultline_sql::{Answer, Call, Ending, Level, Next, Outcome, Recipe, Refusal, Sql};

use super::laws::not_simulated;
use super::wire::{Locking, Query, Reply, error_name};
use super::{Cast, app_name, event, payment_of};
use crate::actor::{Actor, Cursor, Cx, Message, Seen, Source};
use crate::card::{Card, Code, Item, LockState, Progress};
use crate::gateway::Submit;
use crate::ledger::{Booked, Booking, Cents, Score, Settlement};
use crate::wording::{Phrase, Timed, TimerWords, next_statement, reply_timeout};
use crate::{Glance, Row};

/// The wait before each statement. A random part of up to 50% is added, so that two servers take turns.
const THINK_TIME: Span = Span::ms(400);
/// The maximum number of attempts at a call whose result is unknown.
const MOST_ATTEMPTS: u8 = 3;

pub(super) struct App {
    pub(super) recipe: Arc<Recipe>,
    pub(super) level: Level,
    pub(super) cast: Cast,
    pub(super) amount: Cents,
    /// Whether the server retries a call whose result is unknown.
    pub(super) retries: bool,
    pub(super) reply_timeout: Span,
    pub(super) lease: Span,
    /// Whether the result is compared with the serial orders.
    pub(super) is_checked: bool,
}

/// The customer's request. It is kept on disk to model a customer who asks again after a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Request {
    settlement: Settlement,
    pub(super) attempt: u8,
    /// The code of the SQL error that ended the call.
    pub(super) error: Option<&'static str>,
    pub(super) refusal: Option<Refusal>,
    /// [`Call::aborted_at`], for the serial check.
    aborted_at: Rare<Option<usize>>,
    /// [`Call::outcome`], if the serial check needs it.
    pub(super) outcome: Rare<Option<Outcome>>,
}

impl Dated for Request {}

/// An attempt that has not ended.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Running {
    pub(super) call: Call,
    awaits: Awaits,
    is_connected: bool,
}

impl Running {
    pub(super) fn has_turn(&self) -> bool {
        self.awaits == Awaits::Turn
    }

    fn progress(&self, recipe: &Recipe) -> Progress {
        let statement = match self.call.next(recipe) {
            Next::Send(statements) => statements.last().map_or("", Sql::keyword),
            Next::Lock(_) => "redis_lock",
            Next::Unlock(_) => "redis_unlock",
            Next::End(_) | Next::Refused(_) => "RETURN",
        };
        match self.awaits {
            Awaits::Turn => Progress::Before(statement),
            Awaits::Database | Awaits::Redis => Progress::Sent(statement),
            Awaits::Release => Progress::Idle(phrase!("waits for the lock", "正在等锁")),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Awaits {
    /// The server's turn to send its next statement.
    Turn,
    Database,
    Redis,
    /// The release of a lock in Redis.
    Release,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Timer {
    Turn,
    ReplyTimeout,
    /// Fires one lease length after Redis refused the lock. The holder's lease has expired by then, so the server asks
    /// again.
    OtherLease,
}

impl Timed for Timer {
    fn words(&self) -> TimerWords {
        match self {
            Timer::Turn => next_statement(),
            Timer::ReplyTimeout => reply_timeout(),
            Timer::OtherLease => TimerWords::new(
                "other-lease",
                Text::new("holder’s lease over", "持有者租约到期"),
                Text::new("{it} has waited for a whole lease", "{it}已经等了一整个租约"),
            ),
        }
    }
}

type Context<'a, 'w> = Cx<'a, 'w, App>;

impl Actor for App {
    type Memory = Option<Running>;
    type Disk = Request;
    type Timer = Timer;

    fn new_disk(&self) -> Request {
        Request::default()
    }

    fn boot(&self, cx: &mut Context) -> Option<Running> {
        let mut running = None;
        if cx.disk().settlement == Settlement::Open {
            self.on_unknown(&mut running, cx);
        }
        running
    }

    fn on_message(
        &self,
        running: &mut Option<Running>,
        _: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        if message.get::<Submit>().is_some() {
            return rule!(self.on_submit(running, cx));
        }
        // A reply must name the current attempt, so that a late one cannot answer a statement of the retry.
        let (awaits, attempt) = (running.as_ref().map(|it| it.awaits), cx.disk().attempt);
        match (awaits, message.get(), message.get()) {
            (Some(Awaits::Database), Some(Reply::Answer(to, answer)), _) if *to == attempt => {
                rule!(self.on_answer(running, answer, cx))
            }
            (Some(Awaits::Database), Some(Reply::Closed(to)), _) if *to == attempt => {
                rule!(self.on_unknown(running, cx))
            }
            (Some(Awaits::Redis), _, Some(Locking::Reply(to, reply))) if *to == attempt => {
                rule!(self.on_redis(running, reply, cx))
            }
            (Some(Awaits::Release), _, Some(Locking::Free)) => rule!(on_free(running, cx)),
            _ => Rule("ignore"),
        }
    }

    fn on_timer(&self, running: &mut Option<Running>, timer: Timer, cx: &mut Context) -> Rule {
        match timer {
            Timer::Turn => rule!(self.take_turn(running, cx)),
            Timer::ReplyTimeout => rule!(self.on_unknown(running, cx)),
            Timer::OtherLease => rule!(on_free(running, cx)),
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let running = node.memory.and_then(Option::as_ref);
        let variables = running.into_iter().flat_map(|it| it.call.variables(&self.recipe));
        let memory = variables.map(|(name, value)| Row::new(format!(":{name}"), value));
        let request = Row::new(self.recipe.title(node.id.index()), status_of(node.disk));
        let disk = (node.disk.settlement != Settlement::NotSubmitted).then_some(request);
        let line = running.and_then(|it| it.call.line(&self.recipe));
        Glance::of(memory, disk).busy_with(line.map(|line| phrase!("line {}", "第 {} 行", line)))
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let Some(running) = node.memory.map(Option::as_ref) else { return Card::default() };
        let progress = match (running, node.disk.settlement) {
            (Some(running), _) => running.progress(&self.recipe),
            (None, Settlement::Acknowledged) => Progress::Committed,
            (None, Settlement::Declined) => Progress::RolledBack(status_of(node.disk)),
            (None, _) => Progress::Idle(status_of(node.disk)),
        };
        let sql = match running.map(|running| running.call.next(&self.recipe)) {
            Some(Next::Send(statements)) => {
                statements.last().map(Sql::to_string).unwrap_or_default()
            }
            _ => String::new(),
        };
        let memory =
            self.mutex(node.id, running).into_iter().chain([Item::Code(Code { progress, sql })]);
        let keeps_values = self.recipe.keeps_values(node.id.index());
        Card {
            status: (running.is_some() && node.disk.attempt > 1).then(|| status_of(node.disk)),
            vacant: keeps_values.then_some(Text::new("no value yet", "还没有取到值")),
            ..Card::of(memory, []).role(self.recipe.title(node.id.index()))
        }
    }

    fn source(&self, node: NodeId) -> Option<Source> {
        let name = self.recipe.title(node.index()).split('(').next()?;
        Some(Source { title: name.into(), lines: self.recipe.listing(node.index()) })
    }

    fn cursor(&self, node: &Seen<'_, Self>) -> Option<Cursor> {
        let Running { call, awaits, .. } = node.memory?.as_ref()?;
        let is_ready = *awaits == Awaits::Turn;
        Some(Cursor { line: call.line(&self.recipe)?, is_ready, values: Vec::new() })
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        let payment = score.books.payment(payment_of(node.id), self.amount);
        payment.settlement = node.disk.settlement;
        let failed = Booking { at: node.id, amount: Cents(0), state: Booked::Refused };
        payment.bookings.extend(node.disk.error.map(|_| failed));
        let call = node.id.index();
        score.endings.aborted.extend(node.disk.aborted_at.0.map(|step| (call, step)));
        score.endings.outcomes.extend(node.disk.outcome.0.clone().map(|outcome| (call, outcome)));
        score.claims.extend(node.disk.refusal.as_ref().map(|_| not_simulated(node.id)));
    }
}

fn status_of(request: &Request) -> Phrase {
    match (request.settlement, request.error) {
        _ if request.refusal.is_some() => phrase!("not simulated", "无法模拟"),
        (_, Some(code)) => error_name(code),
        (Settlement::NotSubmitted, _) => phrase!("not begun", "未开始"),
        (Settlement::Open, _) if request.attempt > 1 => {
            phrase!("attempt {}", "第 {} 次执行", request.attempt)
        }
        (Settlement::Open, _) => phrase!("running", "执行中"),
        (Settlement::Acknowledged, _) => phrase!("committed", "已提交"),
        (Settlement::Declined, _) => phrase!("declined", "已拒绝"),
        (Settlement::GivenUp | Settlement::Failed, _) => phrase!("result unknown", "结果未知"),
    }
}

impl App {
    /// Shows the mutex in this server's memory, if its call takes one. Nobody else can hold it.
    fn mutex(&self, me: NodeId, running: Option<&Running>) -> Option<Item> {
        let listing = self.recipe.listing(me.index());
        let line_of = |call: &str| {
            let mut lines = listing.iter();
            let found = lines.find(|(_, text)| text.trim().to_ascii_lowercase().starts_with(call));
            found.map(|(number, _)| *number)
        };
        let held = line_of("call mutex_lock")?..line_of("call mutex_unlock").unwrap_or(u32::MAX);
        let line = running.and_then(|running| running.call.line(&self.recipe));
        let holder = line.is_some_and(|line| held.contains(&line)).then_some(me);
        let name = Some(phrase!("own mutex", "本机互斥锁"));
        Some(Item::Lock(LockState { name, holder, ..LockState::default() }))
    }

    fn on_submit(&self, running: &mut Option<Running>, cx: &mut Context) {
        cx.happens(event::SUBMITS.of([payment_of(cx.me()).into()]));
        self.begin(running, cx);
    }

    /// Begins an attempt, over a new connection.
    fn begin(&self, running: &mut Option<Running>, cx: &mut Context) {
        let attempt = cx.disk().attempt + 1;
        cx.save(Request { settlement: Settlement::Open, attempt, ..Request::default() });
        let call = self.recipe.racing_call(cx.me().index(), self.level);
        *running = Some(Running { call, awaits: Awaits::Turn, is_connected: false });
        self.advance(running, cx);
    }

    /// Ends the call if it has no statement left. Otherwise schedules the next one.
    fn advance(&self, running: &mut Option<Running>, cx: &mut Context) {
        cx.cancel_timer(Timer::ReplyTimeout);
        let Some(Running { call, awaits, .. }) = running else { return };
        let request = cx.disk().clone();
        let (verb, settlement, error) = match call.next(&self.recipe) {
            Next::End(Ending::Committed) => (&event::PAYS, Settlement::Acknowledged, None),
            // An earlier attempt may have committed and made this one fail, so the result stays unknown.
            Next::End(_) if request.attempt > 1 => (&event::GIVES_UP, Settlement::GivenUp, None),
            Next::End(Ending::RolledBack) => (&event::DECLINES, Settlement::Declined, None),
            Next::End(Ending::Failed(why)) => {
                (&event::FAILS, Settlement::Declined, Some(why.code()))
            }
            Next::Refused(refusal) => return refuse(running, refusal, cx),
            Next::Send(_) | Next::Lock(_) | Next::Unlock(_) => {
                *awaits = Awaits::Turn;
                // The smallest draw means no wait at all, so that a search can choose every order.
                let jitter = cx.draw(Span::ZERO, Span::us(THINK_TIME.as_us() / 2));
                return cx.set_timer(
                    Timer::Turn,
                    if jitter.is_zero() { jitter } else { THINK_TIME + jitter },
                );
            }
        };
        let aborted_at = Rare(if self.is_checked { call.aborted_at() } else { None });
        let outcome =
            Rare((self.is_checked && call.outcome().matters()).then(|| call.outcome().clone()));
        *running = None;
        cx.save(Request { settlement, error, aborted_at, outcome, ..request });
        cx.happens(verb.of([payment_of(cx.me()).into()]));
    }

    /// Sends the next statement to the database, or the next command to Redis.
    fn take_turn(&self, running: &mut Option<Running>, cx: &mut Context) {
        let Some(Running { call, awaits, is_connected }) = running else { return };
        let attempt = cx.disk().attempt;
        let token = format!("{}:{attempt}", app_name(cx.me()));
        *awaits = Awaits::Redis;
        match call.next(&self.recipe) {
            Next::Send(statements) => {
                *awaits = Awaits::Database;
                let connects = !std::mem::replace(is_connected, true);
                cx.send(self.cast.database(), Query { attempt, connects, statements });
            }
            Next::Lock(name) => {
                let lease = self.lease.as_ms().to_string();
                // One command takes the lock and sets its lease, so a crash cannot leave a lock that never expires.
                let set = redis::Request::new(
                    ["SET", &name, &token, "NX", "PX", &lease].map(str::to_owned),
                );
                cx.send(self.cast.redis(), Locking::Lock(attempt, name, set));
            }
            Next::Unlock(name) => {
                // The script compares the token first: after the lease, the lock may belong to another server.
                let delete = redis::Request::eval(
                    Script::CompareAndDelete,
                    &[name.clone().into()],
                    &[token.into()],
                );
                cx.send(self.cast.redis(), Locking::Unlock(attempt, name, delete));
            }
            Next::End(_) | Next::Refused(_) => return self.advance(running, cx),
        }
        cx.set_timer(Timer::ReplyTimeout, self.reply_timeout);
    }

    /// Stores the database's answer in the call's variables, and evaluates the `IF`s that follow.
    fn on_answer(&self, running: &mut Option<Running>, answer: &Answer, cx: &mut Context) {
        let Some(Running { call, .. }) = running else { return };
        let line = u64::from(call.line(&self.recipe).unwrap_or(0));
        call.hear(&self.recipe, answer);
        match answer {
            _ if call.has_only_snapshot() => cx.happens(event::SNAPSHOTS.of([line])),
            Answer::Rows(_) => cx.happens(event::READS.of([line])),
            Answer::Done(_, Some(rows)) => cx.happens(event::WRITES.of([line, *rows])),
            Answer::Refused(refusal) => return refuse(running, refusal.clone(), cx),
            Answer::Done(_, None) | Answer::Failed(_) | Answer::Fires(_) => {}
        }
        self.advance(running, cx);
    }

    /// Handles Redis' reply: waits if the lock is taken, and otherwise continues the call. The call also continues if
    /// its own lock expired before the release.
    fn on_redis(&self, running: &mut Option<Running>, reply: &redis::Reply, cx: &mut Context) {
        let Some(Running { call, awaits, .. }) = running else { return };
        if *reply == redis::Reply::NIL {
            *awaits = Awaits::Release;
            cx.cancel_timer(Timer::ReplyTimeout);
            return cx.set_timer(Timer::OtherLease, self.lease);
        }
        let locks = matches!(call.next(&self.recipe), Next::Lock(_));
        cx.happens(if locks { &event::LOCKS } else { &event::UNLOCKS }.of([]));
        call.locked(&self.recipe);
        self.advance(running, cx);
    }

    /// Retries the call or gives up, after a time-out, a closed connection or a crash. The transaction may or may not
    /// have committed.
    fn on_unknown(&self, running: &mut Option<Running>, cx: &mut Context) {
        let payment = payment_of(cx.me()).into();
        if self.retries && cx.disk().attempt < MOST_ATTEMPTS {
            cx.happens(event::RETRIES.of([payment]));
            // The whole call runs again. If the last attempt committed, only the SQL can prevent a second payment.
            return self.begin(running, cx);
        }
        *running = None;
        cx.cancel_timer(Timer::ReplyTimeout);
        cx.save(Request { settlement: Settlement::GivenUp, ..cx.disk().clone() });
        cx.happens(event::GIVES_UP.of([payment]));
    }
}

/// Asks for the lock again at once.
fn on_free(running: &mut Option<Running>, cx: &mut Context) {
    running.iter_mut().for_each(|it| it.awaits = Awaits::Turn);
    cx.cancel_timer(Timer::OtherLease);
    cx.set_timer(Timer::Turn, Span::ZERO);
}

/// Ends the call at a statement that cannot be simulated.
fn refuse(running: &mut Option<Running>, refusal: Refusal, cx: &mut Context) {
    *running = None;
    cx.cancel_timer(Timer::ReplyTimeout);
    let request = cx.disk().clone();
    cx.save(Request { settlement: Settlement::GivenUp, refusal: Some(refusal), ..request });
}
