//! The database: the order, and either ShedLock's row or the table of ticks. Each statement commits by itself.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Card, Item, Machine, Slip, Stamp};
use faultline_arenas::gateway::Submit;
use faultline_arenas::ledger::{Cents, Claim, Claimed, Score};
use faultline_arenas::lock::{ORDER, PRICE, cards, event};
use faultline_arenas::remark::Remark;
use faultline_arenas::simulation::StepRecord;
use faultline_arenas::wording::{Timed, TimerWords};
use faultline_arenas::{Glance, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{Clock, NodeId, Rule, Span, phrase, rule};

use super::clock::{Clocked, Time};
use super::wire::{Query, Rows, Statement};
use super::{ENDS, TickGuard};

const TICK: Text = Text::new("tick 10:00", "调度 10:00");

pub(super) struct Database {
    pub(super) guard: TickGuard,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Tables {
    has_order: bool,
    /// The worker that last acquired the lock, or that inserted the tick's key.
    locked_by: Option<NodeId>,
    locked_at: Time,
    lock_until: Time,
}

/// The timer that fires at `lock_until`. It changes no data, but adds a step, and a search can end a
/// pause only at a step.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct LockEnds;

impl Timed for LockEnds {
    fn words(&self) -> TimerWords {
        TimerWords::new(
            "lock-ends",
            Text::new("lock ends", "锁到期"),
            Text::new("The lock’s time at {it} is over", "{it}上的锁到期了"),
        )
    }
}

type Context<'a, 'w> = Cx<'a, 'w, Database>;

impl Actor for Database {
    type Memory = ();
    type Disk = Clocked<Tables>;
    type Timer = LockEnds;

    fn new_disk(&self) -> Self::Disk {
        Clocked::new(Span::ZERO, Tables::default())
    }

    fn boot(&self, cx: &mut Context) {
        time_lock(cx);
    }

    fn on_timer(&self, (): &mut (), _: LockEnds, cx: &mut Context) -> Rule {
        rule!(on_lock_ends(cx))
    }

    fn clock(&self, _: &LockEnds) -> Clock {
        Clock::Wall
    }

    fn on_message(&self, (): &mut (), from: NodeId, message: &Message, cx: &mut Context) -> Rule {
        match message.get() {
            Some(query) => rule!(execute(from, *query, cx)),
            None if message.get::<Submit>().is_some() => rule!(on_submit(cx)),
            None => Rule("ignore"),
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let Tables { has_order, locked_by, lock_until, .. } = node.disk.data;
        let order = has_order.then(|| {
            Row::new(phrase!("order 42", "订单 42"), phrase!("due at 10:00", "10:00 扣款"))
        });
        let lock = locked_by.map(|_| match self.guard == TickGuard::Key {
            true => Row::new(TICK, phrase!("taken", "已被占用")),
            false => Row::new(phrase!("locked until", "锁定至"), lock_until.to_string()),
        });
        Glance::of([], order.into_iter().chain(lock))
    }

    fn remark(&self, node: &Seen<'_, Self>, step: &StepRecord) -> Option<Remark> {
        (*step.events.first()?.verb == event::GRANTS).then(|| node.disk.reading())
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let Tables { locked_by, lock_until, .. } = node.disk.data;
        let guard = if self.guard == TickGuard::None {
            Item::fact(phrase!("lock", "锁"), phrase!("none", "没有"))
        } else if self.guard == TickGuard::Key {
            let taken = |by| Slip::new(TICK, phrase!("taken", "已被占用"), Stamp::Done).by(by);
            locked_by.map_or(Item::Space, |by| taken(by).into())
        } else {
            let holder = self.holder(node.disk);
            cards::lock(holder, holder.map(|_| node.disk.now().until(lock_until)), None)
        };
        Card::of([], [guard])
    }

    fn machine(&self) -> Option<Machine> {
        Some(Machine::Database)
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        // No customer waits for an answer. Until there is an order, nothing is due.
        score.books.payment(ORDER, if node.disk.data.has_order { PRICE } else { Cents(0) });
        let claim = |whose| Claim { lane: node.id, kind: Claimed::OnRecord, whose };
        score.claims.extend(self.holder(node.disk).map(claim));
    }
}

impl Database {
    /// Returns the worker that has the lock, by the database's clock.
    fn holder(&self, disk: &Clocked<Tables>) -> Option<NodeId> {
        let holder = disk.data.locked_by?;
        let is_valid = self.guard == TickGuard::Key || disk.now() < disk.data.lock_until;
        is_valid.then_some(holder)
    }
}

fn time_lock(cx: &mut Context) {
    match cx.disk().now().until(cx.disk().data.lock_until) {
        Span::ZERO => cx.cancel_timer(LockEnds),
        left => cx.set_timer(LockEnds, left),
    }
}

/// Reports that the lock has expired. The row does not change: its `lock_until` has simply passed.
fn on_lock_ends(cx: &mut Context) {
    cx.happens(ENDS.of([]));
}

/// Stores the order that the job is to charge.
fn on_submit(cx: &mut Context) {
    cx.write(|disk| disk.data.has_order = true);
    cx.sync();
    cx.happens(event::SUBMITS.of([ORDER.into()]));
}

/// Executes a statement, and replies. An unlock gets no reply, since the worker does not wait for one.
fn execute(from: NodeId, query: Query, cx: &mut Context) {
    let (own_time, old) = (cx.disk().now(), cx.disk().data.clone());
    let new = match query.1 {
        Statement::Orders => return cx.send(from, Rows(query, old.has_order)),
        Statement::AddTick => {
            old.locked_by.is_none().then_some(Tables { locked_by: Some(from), ..old })
        }
        Statement::Lock { now, at_most } => {
            let locked_at = now.unwrap_or(own_time);
            let lock_until = locked_at.plus(at_most);
            (old.lock_until <= locked_at).then_some(Tables {
                locked_by: Some(from),
                locked_at,
                lock_until,
                ..old
            })
        }
        Statement::Unlock { now, at_least } => {
            let lock_until = now.unwrap_or(own_time).max(old.locked_at.plus(at_least));
            (old.locked_by == Some(from)).then_some(Tables { lock_until, ..old })
        }
    };
    let has_changed = new.is_some();
    if let Some(tables) = new {
        cx.write(|disk| disk.data = tables);
        cx.sync();
        time_lock(cx);
    }
    if !matches!(query.1, Statement::Unlock { .. }) {
        if has_changed {
            cx.happens(event::GRANTS.of([ORDER.into(), from.into()]));
        }
        cx.send(from, Rows(query, has_changed));
    }
}
