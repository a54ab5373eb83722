//! Jobs in a table, with a column that says until when each is claimed: a worker claims a job in one short statement,
//! works without an open transaction, and ends the job in another one.
//!
//! Sources: Delayed::Job (`lib/delayed/backend/active_record.rb`), ShedLock (`JdbcTemplateLockProvider`), db-scheduler
//! 16.12 (`JdbcTaskRepository`, `Scheduler.updateHeartbeatForExecution`).
//!
//! # Its mistakes
//! - `clock: worker`: each worker decides by its own clock whether a claim has expired. A worker whose clock is ahead
//!   takes over jobs that others are still working on, and its own claims last too long. Delayed::Job and db-scheduler
//!   work like that, and so does ShedLock without `usingDbTime()`.
//! - `end: unconditional`: a worker ends its job even if another has claimed it since, so a slow worker credits the
//!   top-up as well. Delayed::Job deletes a job by its number; db-scheduler also compares a version.
//! - `heartbeat: off`: nobody extends a claim. A job that outlasts its claim is taken over before it is done, and if
//!   workers poll often enough, it never ends.
//!
//! # What is not modelled
//! Every request is one transaction, so none is open between two messages. The tables are therefore plain data, not the
//! simulated SQL service. Statements are shortened: PostgreSQL has no `UPDATE … LIMIT`, but a subquery with `FOR UPDATE
//! SKIP LOCKED`. The `claimed_until` of a new job is `-infinity`. After 10 s without an answer, a worker treats its job
//! as lost.
//!
//! The time in a statement is read when the statement arrives. Once a claim has expired by every clock that has checked
//! it, it counts as expired by all clocks.

mod server;
mod wire;
mod words;

use faultline_arenas::actor::{Member, Message};
use faultline_arenas::card::{Item, Machine};
use faultline_arenas::descriptor::{Descriptor, Guarantee, shows};
use faultline_arenas::fault::Fault;
use faultline_arenas::ledger::{Law, PaymentId};
use faultline_arenas::queue::worker::{Context, Feed, Heard, IGNORED, Token};
use faultline_arenas::queue::{ARENA, Errand, Nodes, QUEUE, Workload};
use faultline_arenas::settings::{Knobs, Settings};
use faultline_arenas::simulation::Simulation;
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_arenas::wording::{Timed, TimerWords};
use faultline_arenas::{Entry, Role};
use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, Offset, Rule, Span, ran};

use super::polling::{Misses, PATIENCE, POLL, Wait};
use server::Server;
use wire::{Answer, Lease, Outcome, Statement};

pub(crate) static ENTRIES: &[Entry] = &[Entry {
    arena: &ARENA,
    id: "claimed-jobs",
    gloss: words::CLAIMS,
    knobs: Knobs { switches: &words::SWITCHES, quantities: &words::QUANTITIES },
    sources: &["claims/mod.rs", "claims/server.rs"],
    open,
}];

pub(super) static DESCRIPTORS: &[Descriptor] = &[Descriptor::of(
    "claimed-jobs",
    Guarantee::of(
        "No job is lost or credited twice, even if its claim runs out.",
        "即使认领过期，任务也不会丢失或重复入账。",
    ),
)
.weaknesses(&[weakness(SpotFault::Pause(Span::s(120)), Machine::Worker, "stale lease holder")])
.workloads(&[
    shows("clock worker", Law::A_TOP_UP_IS_CREDITED_ONCE)
        .with(&["end unconditional"])
        .under(&[Fault::Jump])
        .of(&["worker-a", "worker-b"]),
    shows("heartbeat off", Law::A_TOP_UP_IS_CREDITED_ONCE).with(&["end unconditional", "work 40s"]),
])];

fn open(settings: &Settings) -> Simulation {
    let uses_worker_clock = settings.is_at(&words::CLOCK, "worker");
    let claims = Claims {
        lease: settings.time_of(&words::LEASE),
        uses_worker_clock,
        heartbeat: settings.is_at(&words::HEARTBEAT, "on"),
        checked: settings.is_at(&words::END, "if-claimed"),
    };
    Nodes {
        // Jobs and accounts are in one database.
        queue: Member::new(
            "bank",
            Role::Server,
            Server { workload: Workload::of(settings), uses_worker_clock },
        ),
        bank: None,
        feed: claims,
        errand: Errand {
            enqueue: |top_ups| Message::new(Statement::Insert(top_ups.to_vec())),
            is_queued: |message| matches!(message.get(), Some(Answer::Inserted)),
        },
        others: Vec::new(),
    }
    .open(settings)
}

/// The feed that claims jobs for the length of a lease.
#[derive(Clone, Copy, Debug)]
struct Claims {
    lease: Span,
    /// Whether statements carry the time by the worker's clock, instead of calling the database's `now()`.
    uses_worker_clock: bool,
    heartbeat: bool,
    /// Whether a worker ends a job only if the claim is still its own.
    checked: bool,
}

/// What a worker waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Client {
    /// The time for the next poll.
    Pause(Misses),
    Claim(Misses),
    /// The end of its own work on the job that it has claimed.
    Work(PaymentId),
    End,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Timer {
    Wait(Wait),
    Heartbeat,
}

impl Timed for Timer {
    fn words(&self) -> TimerWords {
        match self {
            Timer::Wait(wait) => wait.words(),
            Timer::Heartbeat => TimerWords::new(
                "heartbeat",
                Text::new("extends claim", "延长认领"),
                Text::new("A third of {it}’s claim is over", "{it}的认领时间已过三分之一"),
            ),
        }
    }
}

type Cx<'a, 'w> = Context<'a, 'w, Claims>;

fn ask(statement: Statement, cx: &mut Cx) {
    cx.send(QUEUE, statement);
    cx.set_timer(Timer::Wait(Wait::Answer), PATIENCE);
}

impl Claims {
    fn lease(self, cx: &Cx) -> Lease {
        // Mistake: with the worker's clock in the statement, a worker that is ahead takes over claims that still run.
        Lease { length: self.lease, clock: self.uses_worker_clock.then(|| cx.disk().clock) }
    }

    fn claim(self, client: &mut Client, cx: &mut Cx) {
        *client = Client::Claim(if let Client::Pause(misses) = *client {
            misses
        } else {
            Misses::default()
        });
        ask(Statement::Claim(Token::of(cx), self.lease(cx)), cx);
    }

    fn on_claimed(self, client: &mut Client, job: Option<PaymentId>, cx: &mut Cx) -> Heard {
        cx.cancel_timer(Timer::Wait(Wait::Answer));
        if let Some(job) = job {
            *client = Client::Work(job);
            self.schedule_heartbeat(cx);
            return Heard::Task(job);
        }
        if let Client::Claim(misses) = *client {
            let (misses, pause) = misses.miss();
            *client = Client::Pause(misses);
            cx.set_timer(Timer::Wait(Wait::Poll), pause);
        }
        Heard::Nothing
    }

    fn schedule_heartbeat(self, cx: &mut Cx) {
        // Mistake: without a heartbeat, a job that outlasts its lease is taken over while its worker is still at it.
        if self.heartbeat {
            cx.set_timer(Timer::Heartbeat, Span::us(self.lease.as_us() / 3));
        }
    }

    /// Extends the claim by another lease. If the claim is lost, the work goes on: db-scheduler only tells its
    /// listeners.
    fn extend(self, job: PaymentId, cx: &mut Cx) {
        cx.send(QUEUE, Statement::Extend(Token::of(cx), job, self.lease(cx)));
        self.schedule_heartbeat(cx);
    }

    fn on_ended(self, client: &mut Client, own: bool, cx: &mut Cx) -> Heard {
        cx.cancel_timer(Timer::Wait(Wait::Answer));
        if own { Heard::Credited } else { self.start_over(client, cx) }
    }

    /// Drops the job and claims the next, after the claim was lost or a request timed out.
    fn start_over(self, client: &mut Client, cx: &mut Cx) -> Heard {
        cx.cancel_timer(Timer::Heartbeat);
        self.claim(client, cx);
        Heard::Lost
    }
}

impl Feed for Claims {
    type Client = Client;
    type Timer = Timer;
    type Clock = Offset;

    fn start(&self, cx: &mut Cx) -> Client {
        cx.set_timer(Timer::Wait(Wait::Poll), POLL);
        Client::Pause(Misses::default())
    }

    fn restart(&self, cx: &mut Cx) -> Client {
        let mut client = Client::Pause(Misses::default());
        self.claim(&mut client, cx);
        client
    }

    fn on_message(
        &self,
        client: &mut Client,
        _: NodeId,
        message: &Message,
        cx: &mut Cx,
    ) -> (Rule, Heard) {
        // The token filters out replies to an earlier process. A real one has its own connection, and never gets them.
        let Some(Answer::To(token, answer)) = message.get() else { return IGNORED };
        match (*client, *answer) {
            _ if *token != Token::of(cx) => IGNORED,
            (Client::Claim(_), Outcome::Claimed(job)) => ran!(self.on_claimed(client, job, cx)),
            (Client::End, Outcome::Ended(own)) => ran!(self.on_ended(client, own, cx)),
            _ => IGNORED,
        }
    }

    /// Credits the top-up and ends the job in one transaction.
    fn credit(&self, client: &mut Client, job: PaymentId, cx: &mut Cx) -> bool {
        *client = Client::End;
        cx.cancel_timer(Timer::Heartbeat);
        ask(Statement::End(Token::of(cx), job, self.checked), cx);
        true
    }

    fn finish(&self, client: &mut Client, _: PaymentId, cx: &mut Cx) -> Option<PaymentId> {
        self.claim(client, cx);
        None
    }

    fn on_timer(&self, client: &mut Client, timer: Timer, cx: &mut Cx) -> (Rule, Heard) {
        match (timer, *client) {
            (Timer::Wait(Wait::Poll), _) => ran!(self.claim(client, cx)),
            (Timer::Wait(Wait::Answer), _) => ran!(self.start_over(client, cx)),
            (Timer::Heartbeat, Client::Work(job)) => ran!(self.extend(job, cx)),
            (Timer::Heartbeat, _) => IGNORED,
        }
    }

    fn items(&self, _: &Client) -> Vec<Item> {
        vec![Item::Clock]
    }
}
