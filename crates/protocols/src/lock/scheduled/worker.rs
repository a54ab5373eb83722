//! A server with the job: it fires at 10:00 by its own clock, takes the lock or skips, and charges.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Card, Item, Stamp};
use faultline_arenas::ledger::{Claim, Claimed, Score};
use faultline_arenas::lock::wire::{Reply, Request};
use faultline_arenas::lock::{JobId, ORDER, REPLY_TIMEOUT, cards, event};
use faultline_arenas::remark::Remark;
use faultline_arenas::simulation::StepRecord;
use faultline_arenas::wording::{Timed, TimerWords, bank_timeout, reply_timeout};
use faultline_arenas::{Glance, Role, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, Rule, Span, phrase, rule};

use super::clock::{Clocked, TICK};
use super::wire::{Now, Query, Rows, Statement};
use super::{DATABASE, FIRES, SKIPS, TickGuard};

const BANK_TIMEOUT: Span = Span::s(10);
/// The maximum number of times that a charge is sent, always with the same idempotency key.
const MOST_CHARGES: u8 = 3;
const CLOCK: Text = Text::new("clock", "时钟");

pub(super) struct Worker {
    pub(super) guard: TickGuard,
    /// Whether statements use the worker's clock instead of the database's.
    pub(super) tells_time: bool,
    pub(super) at_least: Span,
    pub(super) at_most: Span,
    pub(super) work: Span,
    /// How far the worker's clock is behind when the run begins.
    pub(super) behind: Span,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Phase {
    Idle,
    Locking,
    Reading,
    Working,
    /// The worker waits for the bank. The value is the number of times that the charge was sent.
    Charging(u8),
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Timer {
    Tick,
    ReplyTimeout,
    Work,
    BankTimeout,
    LockEnds,
}

impl Timed for Timer {
    fn words(&self) -> TimerWords {
        match self {
            Timer::Tick => TimerWords::new(
                "tick",
                Text::new("next tick", "下次触发"),
                Text::new(
                    "The scheduler of {it} takes it to be 10:00",
                    "{it}的调度器认为 10:00 到了",
                ),
            ),
            Timer::ReplyTimeout => reply_timeout(),
            Timer::Work => TimerWords::new(
                "work",
                Text::new("work", "处理"),
                Text::new("{it} has prepared the charge", "{it}准备好了扣款"),
            ),
            Timer::BankTimeout => bank_timeout(),
            Timer::LockEnds => TimerWords::new(
                "lock-ends",
                Text::new("lock ends", "锁到期"),
                Text::new("The longest time for {it}’s lock is over", "{it}的锁到了最长持有时间"),
            )
            .ends_lease(),
        }
    }
}

type Context<'a, 'w> = Cx<'a, 'w, Worker>;

impl Actor for Worker {
    type Memory = Phase;
    /// The number of times that the worker has started the job, which is used instead of a random idempotency key.
    type Disk = Clocked<u32>;
    type Timer = Timer;

    fn new_disk(&self) -> Self::Disk {
        Clocked::new(self.behind, 0)
    }

    /// Schedules the tick, unless its time has passed: the scheduler does not catch up on a missed tick.
    fn boot(&self, cx: &mut Context) -> Phase {
        let wait = cx.disk().now().until(TICK);
        if !wait.is_zero() {
            cx.set_timer(Timer::Tick, wait);
        }
        Phase::Idle
    }

    fn on_message(
        &self,
        phase: &mut Phase,
        _: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        let own = job(cx);
        match (*phase, message.get(), message.get()) {
            (Phase::Locking, Some(&Rows(Query(job, _), is_mine)), _) if job == own => {
                rule!(self.on_lock_reply(phase, is_mine, cx))
            }
            (Phase::Reading, Some(&Rows(Query(job, _), has_order)), _) if job == own => {
                rule!(self.on_orders(phase, has_order, cx))
            }
            (Phase::Charging(_), _, Some(&Reply { job, .. })) if job == own => {
                rule!(self.finish(phase, cx))
            }
            _ => Rule("ignore"),
        }
    }

    fn on_timer(&self, phase: &mut Phase, timer: Timer, cx: &mut Context) -> Rule {
        match (timer, *phase) {
            (Timer::Tick, _) => rule!(self.on_tick(phase, cx)),
            (Timer::LockEnds, _) => rule!(on_lock_ends(cx)),
            (Timer::Work, _) => rule!(charge(phase, 1, cx)),
            (Timer::BankTimeout, Phase::Charging(sent)) if sent < MOST_CHARGES => {
                rule!(charge(phase, sent + 1, cx))
            }
            (Timer::ReplyTimeout | Timer::BankTimeout, _) => rule!(self.abandon(phase, cx)),
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let doing = node.memory.and_then(|phase| match phase {
            Phase::Idle => None,
            Phase::Locking => Some(Text::new("asks for the lock", "申请锁")),
            Phase::Reading => Some(Text::new("reads the orders", "查询订单")),
            Phase::Working => Some(Text::new("works", "处理中")),
            Phase::Charging(_) => Some(Text::new("charges", "扣款中")),
        });
        Glance::of([], [Row::new(Text::new("runs begun", "已开始的执行"), node.disk.data)])
            .busy_with(doing)
    }

    fn remark(&self, node: &Seen<'_, Self>, step: &StepRecord) -> Option<Remark> {
        (*step.events.first()?.verb == FIRES).then(|| node.disk.reading())
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let clock = node.memory.map(|_| Item::fact(CLOCK, node.disk.now().to_string()));
        let card = Card::of(clock, []).vacant(cards::NO_LOCK);
        if node.memory.is_none_or(|phase| *phase == Phase::Idle) {
            return card;
        }
        card.bar(
            Stamp::Open,
            phrase!("runs the 10:00 job", "执行 10:00 的任务"),
            phrase!("10:00 job", "10:00 任务"),
        )
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        if self.guard != TickGuard::None
            && node.memory.is_some_and(|phase| !matches!(phase, Phase::Idle | Phase::Locking))
        {
            let claim = |kind| Claim { lane: node.id, kind, whose: node.id };
            score.claims.push(claim(Claimed::Believed));
            let is_held = self.guard == TickGuard::Key || node.has_time_left(&Timer::LockEnds);
            score.claims.extend(is_held.then(|| claim(Claimed::Held)));
        }
    }
}

fn job(cx: &Context) -> JobId {
    JobId { worker: cx.me(), number: cx.disk().data }
}

fn ask(statement: Statement, cx: &mut Context) {
    cx.send(DATABASE, Query(job(cx), statement));
    cx.set_timer(Timer::ReplyTimeout, REPLY_TIMEOUT);
}

/// Reports that the lock has expired. The job keeps running.
fn on_lock_ends(cx: &mut Context) {
    cx.happens(event::OUTLIVES.of([ORDER.into()]));
}

/// Sends the charge for the first time, or again with the same key.
fn charge(phase: &mut Phase, sent: u8, cx: &mut Context) {
    *phase = Phase::Charging(sent);
    for bank in cx.nodes(Role::Bank) {
        cx.send(bank, Request::Charge { order: ORDER, job: job(cx), fence: None });
    }
    cx.set_timer(Timer::BankTimeout, BANK_TIMEOUT);
}

fn stop(phase: &mut Phase, cx: &mut Context) {
    *phase = Phase::Idle;
    for timer in [Timer::ReplyTimeout, Timer::BankTimeout, Timer::LockEnds] {
        cx.cancel_timer(timer);
    }
}

impl Worker {
    fn now(&self, cx: &Context) -> Now {
        self.tells_time.then(|| cx.disk().now())
    }

    /// Tries once to acquire the lock or to insert the tick's key. Without a guard, starts the job at once.
    fn on_tick(&self, phase: &mut Phase, cx: &mut Context) {
        *phase = Phase::Locking;
        cx.write(|disk| disk.data += 1);
        cx.sync();
        cx.happens(FIRES.of([]));
        if self.guard == TickGuard::None {
            *phase = Phase::Reading;
            return ask(Statement::Orders, cx);
        }
        if self.guard == TickGuard::Key {
            return ask(Statement::AddTick, cx);
        }
        ask(Statement::Lock { now: self.now(cx), at_most: self.at_most }, cx);
        cx.set_timer(Timer::LockEnds, self.at_most);
    }

    /// Begins the job, or skips the tick.
    fn on_lock_reply(&self, phase: &mut Phase, is_mine: bool, cx: &mut Context) {
        if !is_mine {
            cx.happens(SKIPS.of([]));
            return stop(phase, cx);
        }
        *phase = Phase::Reading;
        cx.happens(event::ACQUIRES.of([ORDER.into()]));
        ask(Statement::Orders, cx);
    }

    /// Prepares the charge, if there is an order.
    fn on_orders(&self, phase: &mut Phase, has_order: bool, cx: &mut Context) {
        if !has_order {
            return self.finish(phase, cx);
        }
        *phase = Phase::Working;
        cx.cancel_timer(Timer::ReplyTimeout);
        cx.set_timer(Timer::Work, self.work);
    }

    /// Ends the job, and unlocks. A tick's key stays for ever.
    fn finish(&self, phase: &mut Phase, cx: &mut Context) {
        stop(phase, cx);
        if self.guard == TickGuard::Lock {
            let unlock = Statement::Unlock { now: self.now(cx), at_least: self.at_least };
            cx.send(DATABASE, Query(job(cx), unlock));
            cx.happens(event::RELEASES.of([ORDER.into()]));
        }
    }

    /// Ends the job with an error. The job is not retried.
    fn abandon(&self, phase: &mut Phase, cx: &mut Context) {
        cx.happens(event::ABANDONS.of([ORDER.into()]));
        if *phase == Phase::Locking { stop(phase, cx) } else { self.finish(phase, cx) }
    }
}
