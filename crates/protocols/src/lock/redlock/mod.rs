//! Redlock: whoever gets the lock from a majority of independent masters holds it.
//!
//! Source: the Redis manual, "Distributed Locks with Redis", the Redlock algorithm, with its numbers. A
//! client asks every master with the same token and a time-out much shorter than the lease. It holds the
//! lock if a majority grants it and `validity = lease - elapsed - drift` is left. Otherwise it releases
//! the lock on every master and tries again after a random delay. It asks all masters at once, as the section
//! on retries advises. The drift is that of the reference implementation, redlock-rb.
//!
//! # The dispute of 2016
//! M. Kleppmann, "How to do distributed locking": Redlock has no fencing token, and it is only as safe as its
//! clocks. If one master's clock jumps, a second client finds a majority. S. Sanfilippo, "Is Redlock
//! safe?": the resource can compare a random token as well as a growing number; a pause after the check of the
//! validity hits every lock with a lease; and clocks can be kept from jumping. This arena shows both sides:
//! - A master whose clock jumps forgets the lock early (`clock: time-of-day`, as in Redis). With a monotonic
//!   clock it would not. Sanfilippo announced that Redis would use one, but it does not.
//! - A master that restarts without its memory grants the lock again (`restart: at-once`). It does not if it
//!   stays away for longer than any lease (`restart: delayed`), or if it had written the lock durably
//!   (`persistence: fsync-always`).
//! - A client that is paused after the grant still believes it holds the lock when that has expired, as
//!   with any lease. Only the bank could stop it. But Redlock has no increasing token, and this bank does
//!   not compare and set a random one.
//!
//! # What is not modelled
//! A lock is never extended. The delayed restart and the client's elapsed time are measured by a
//! monotonic clock, whatever `clock` says, so Kleppmann's objection that a jumping clock shortens the
//! delay cannot be seen here. All tries of an attempt share one token, although the manual asks for a new
//! one each time; connections deliver in order, so no try is mistaken for another.

mod words;

use faultline_arenas::actor::{self, Member};
use faultline_arenas::card::{Item, Machine};
use faultline_arenas::descriptor::{Descriptor, Formation, Guarantee};
use faultline_arenas::lock::{ARENA, Cx, IGNORED, Job, LEASE, Lock, Progress, open};
use faultline_arenas::quorum::Count;
use faultline_arenas::settings::Knobs;
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_arenas::{Entry, Role, Row};
use faultline_kernel::services::redis::{Reply, Request};
use faultline_kernel::text::Text;
use faultline_kernel::{Clock, NodeId, Rule, Span, ran};

use super::redis_server::{
    Ask, Call, Message, Persistence, Server, WAITS_FOR_REDIS, delete_own, lock_key, on_late_reply,
};
use super::timers::Timer;

pub(crate) static ENTRIES: &[Entry] = &[Entry {
    arena: &ARENA,
    id: "redlock",
    gloss: words::REDLOCK,
    knobs: Knobs { switches: &words::SWITCHES, quantities: &words::QUANTITIES },
    sources: &["redlock/mod.rs", "redis_server/mod.rs"],
    open: |settings| {
        let lock = Redlock {
            masters: settings.count_of(&words::MASTERS) as u8,
            lease: settings.time_of(&LEASE),
        };
        let master = Server {
            persistence: Persistence::of(settings),
            clock: if settings.is_at(&words::CLOCK, "monotonic") {
                Clock::Monotonic
            } else {
                Clock::Wall
            },
            stays_away: settings
                .is_at(&words::RESTART, "delayed")
                .then(|| lock.lease + lock.drift()),
        };
        let masters = 1..=lock.masters;
        let masters = masters.map(|n| Member::new(format!("redis-{n}"), Role::Server, master));
        open(settings, lock, masters)
    },
}];

pub(super) static DESCRIPTORS: &[Descriptor] = &[Descriptor::of(
    "redlock",
    Guarantee::of(
        "One valid lease while clocks are right, but a paused holder can charge twice.",
        "时钟正常时只有一份有效租约；但持锁者暂停仍可能重复扣款。",
    ),
)
.weaknesses(&[weakness(SpotFault::Pause(Span::s(40)), Machine::Worker, "stale lock holder")])
.formation(Formation::Masters)];

/// How long a client waits for the masters: the upper end of the manual's example for a lease of 10 s.
const ROUND_TIMEOUT: Span = Span::ms(50);

#[derive(Clone, Copy, Debug)]
struct Redlock {
    masters: u8,
    lease: Span,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Client {
    is_asking: bool,
    connection: u8,
    granted: u8,
    answered: u8,
}

impl Client {
    fn call(&self, job: Job, ask: Ask) -> Call {
        Call { job: job.id, connection: self.connection, ask }
    }
}

impl Redlock {
    /// Returns the allowance for clock drift during a lease: 1 % of the lease, plus 2 ms.
    fn drift(&self) -> Span {
        Span::us(self.lease.as_us() / 100) + Span::ms(2)
    }

    /// Returns how long a client can rely on a lease, given the time `left` by its own clock.
    fn validity(&self, left: Option<Span>) -> Span {
        left.unwrap_or(Span::ZERO).minus(self.drift())
    }

    /// Asks all masters for the lock, at once.
    fn ask_all(&self, client: &mut Client, job: Job, cx: &mut Cx<Self>) {
        let connection = client.connection.wrapping_add(1);
        *client = Client { is_asking: true, connection, ..Client::default() };
        cx.set_timer(Timer::ReplyTimeout, ROUND_TIMEOUT);
        cx.set_timer(Timer::SinceAsked, self.lease);
        let (lock, token) = (lock_key(job.order), job.id);
        let request = Request::words(&format!("SET {lock} {token} NX PX {}", self.lease.as_ms()));
        self.send_all(client, job, Ask::Lock, &request, cx);
    }

    fn send_all(&self, client: &Client, job: Job, ask: Ask, request: &Request, cx: &mut Cx<Self>) {
        let call = client.call(job, ask);
        for n in 0..self.masters {
            cx.send(cx.server(n), Message::Request { call, request: request.clone() });
        }
    }

    fn on_instance_reply(
        &self,
        client: &mut Client,
        job: Job,
        reply: &Reply,
        cx: &mut Cx<Self>,
    ) -> Progress {
        client.answered += 1;
        client.granted += u8::from(*reply == Reply::ok());
        if client.answered == self.masters {
            self.conclude(client, job, cx)
        } else {
            Progress::Pending
        }
    }

    /// Ends the round when all masters have answered or timed out. The client holds the lock if a
    /// majority granted it and the lease is still valid. Otherwise it releases the lock on every master.
    fn conclude(&self, client: &mut Client, job: Job, cx: &mut Cx<Self>) -> Progress {
        let validity = self.validity(cx.remaining(Timer::SinceAsked));
        let is_majority = client.granted > self.masters / 2;
        if !is_majority || validity.is_zero() {
            self.release_all(client, job, cx);
            return Progress::Busy;
        }
        client.is_asking = false;
        cx.cancel_timer(Timer::ReplyTimeout);
        cx.cancel_timer(Timer::SinceAsked);
        Progress::Granted { fence: None, lease: Some(validity) }
    }

    /// Releases the lock on every master, even on those that have not answered: they may have granted it.
    fn release_all(&self, client: &mut Client, job: Job, cx: &mut Cx<Self>) {
        *client = Client { connection: client.connection, ..Client::default() };
        for timer in [Timer::ReplyTimeout, Timer::SinceAsked] {
            cx.cancel_timer(timer);
        }
        self.send_all(client, job, Ask::Release, &delete_own(job), cx);
    }
}

impl Lock for Redlock {
    type Client = Client;
    type Disk = ();
    type Timer = Timer;

    fn acquire(&self, client: &mut Client, job: Job, cx: &mut Cx<Self>) -> (Rule, Progress) {
        ran!(self.ask_all(client, job, cx))
    }

    fn release(&self, client: &mut Client, job: Job, cx: &mut Cx<Self>) {
        self.release_all(client, job, cx);
    }

    fn on_message(
        &self,
        client: &mut Client,
        job: Option<Job>,
        message: &actor::Message,
        cx: &mut Cx<Self>,
    ) -> (Rule, Progress) {
        let Some(Message::Reply { call, reply }) = message.get() else { return IGNORED };
        match job {
            Some(job) if client.is_asking && *call == client.call(job, Ask::Lock) => {
                ran!(self.on_instance_reply(client, job, reply, cx))
            }
            _ => on_late_reply(*call, reply, cx),
        }
    }

    fn on_timer(
        &self,
        client: &mut Client,
        job: Option<Job>,
        timer: Timer,
        cx: &mut Cx<Self>,
    ) -> (Rule, Progress) {
        match (timer, job) {
            (Timer::ReplyTimeout, Some(job)) => ran!(self.conclude(client, job, cx)),
            _ => IGNORED,
        }
    }

    fn glance(&self, client: &Client) -> Vec<Row> {
        let row =
            client.is_asking.then(|| Row::new(WAITS_FOR_REDIS, Text::new("the lock", "锁的申请")));
        row.into_iter().collect()
    }

    fn lease_left(
        &self,
        client: &Client,
        remaining: &dyn Fn(Timer) -> Option<Span>,
    ) -> Option<Span> {
        client.is_asking.then(|| self.validity(remaining(Timer::SinceAsked)))
    }

    fn items(&self, client: &Client, _: &[NodeId]) -> Vec<Item> {
        // No `Tally`: the client counts grants, and does not remember whose they are.
        let count =
            || Count::anonymous(Text::new("grants", "同意票"), client.granted, self.masters);
        Vec::from_iter(client.is_asking.then(count))
    }
}
