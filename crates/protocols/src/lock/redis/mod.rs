//! A lock in Redis: a key that only one client can create, and that expires after its time to live.
//!
//! Source: the Redis manual, `SET` and "Distributed Locks with Redis", on a single instance. The watchdog
//! follows Redisson, which renews a lease every third of it. The fencing token follows M. Kleppmann, "How
//! to do distributed locking", 2016.
//!
//! # Its mistakes
//! - `release: delete` deletes the key with `DEL`, even if the lock is somebody else's by now.
//! - `release: get-then-delete` compares in the client. The lock can change hands between `GET` and `DEL`.
//! - `acquire: setnx-then-expire` creates the key in one command and gives it a time to live in the next.
//!   A client that crashes in between leaves a lock that never expires.
//! - `result: ignored` goes ahead whatever Redis replies.
//! - `fencing: off` trusts that a worker which was granted the lock still has it when it charges. A lease
//!   counts by Redis' clock, and a paused client does not notice that it is over.
//!
//! `watchdog: on` renews the lease while its holder is alive. That helps against slow work, not against a
//! pause: a paused client renews nothing. `recheck: on` reads the lock once more before the charge. That only narrows
//! the gap: a pause can fall right after the check.
//!
//! # Fencing tokens
//! The token must be drawn in the same step as the lock, or a slow client could draw a newer token than the
//! next holder's. With `SET … NX PX` a script does both. With `SETNX` the counter is incremented while the
//! lock has no time to live yet, which orders the tokens just as well.
//!
//! # What a crash of Redis costs
//! With `persistence: off` the lock and the token counter are gone. B is then granted the lock while A has
//! it, and with the same token, so fencing does not help. An append-only file keeps both: always with
//! `fsync-always`, except for the last second with `fsync-everysec`, and except for what the operating
//! system has not written yet with `fsync-no`. If only the process dies, the kernel still writes everything
//! (`crash redis keeping 9`). Times to live go on while Redis is down.
//!
//! # What is not modelled
//! A client matches replies by what it asked; a real one counts them. After two seconds without a reply it
//! assumes that it has no lock and opens another connection, as most clients do. Replies over the old one are
//! lost. All connections of a client share one order of delivery.

mod words;

use faultline_arenas::actor::{self, Member};
use faultline_arenas::card::Machine;
use faultline_arenas::descriptor::{Descriptor, Guarantee, shows};
use faultline_arenas::fault::Fault;
use faultline_arenas::ledger::Law;
use faultline_arenas::lock::{
    ARENA, Cx, FENCING, IGNORED, Job, LEASE, Lock, Progress, WATCHDOG, open,
};
use faultline_arenas::settings::{Knobs, Settings};
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_arenas::{Entry, Role, Row};
use faultline_kernel::{Clock, Rule, Span, ran};

use super::redis_server::{Acquire, Client, KeyLock, Message, Persistence, Server, on_late_reply};
use super::timers::Timer;

pub(crate) static ENTRIES: &[Entry] = &[Entry {
    arena: &ARENA,
    id: "redis",
    gloss: words::LOCK,
    knobs: Knobs { switches: &words::SWITCHES, quantities: &words::QUANTITIES },
    sources: &["redis_server/client.rs", "redis_server/mod.rs"],
    open: |settings| {
        // Mistake: except with `fsync-always`, a crash can lose a granted lock and repeat a fencing token.
        let persistence = Persistence::of(settings);
        let redis = Server { persistence, clock: Clock::Wall, stays_away: None };
        open(settings, RedisLock::of(settings), [Member::new("redis", Role::Server, redis)])
    },
}];

pub(super) static DESCRIPTORS: &[Descriptor] = &[Descriptor::of(
    "redis",
    Guarantee::of(
        "With fencing tokens, no double charge unless Redis restarts.",
        "有栅栏令牌就不会重复扣款，除非 Redis 重启。",
    ),
)
.weaknesses(&[
    weakness(SpotFault::Pause(Span::s(40)), Machine::Worker, "stale lock holder"),
    weakness(SpotFault::CrashForGood, Machine::Worker, "lock without an expiry"),
])
.workloads(&[shows("release get-then-delete", Law::AT_MOST_ONE_HOLDER)
    .under(&[Fault::Pause, Fault::Drop])
    .of(&["worker-a"])])];

/// A lock that is one key in a single Redis server.
#[derive(Clone, Debug)]
struct RedisLock {
    key: KeyLock,
    gets_before_charge: bool,
    gets_before_release: bool,
}

impl RedisLock {
    fn of(settings: &Settings) -> RedisLock {
        let key = KeyLock {
            acquire: if settings.is_at(&words::ACQUIRE, "set-nx-px") {
                // The key and its expiry are set atomically, so the lock of a crashed holder always expires.
                Acquire::SetNxPx
            } else {
                // Mistake: a crash between `SETNX` and `EXPIRE` leaves a lock that never expires.
                Acquire::SetnxThenExpire
            },
            // Mistake: with `release: delete`, a late worker's `DEL` removes the next holder's lock.
            compares: settings.is_at(&words::RELEASE, "compare-and-delete"),
            // Mistake: with `result: ignored`, a worker that Redis has refused goes ahead beside the holder.
            checks_result: settings.is_at(&words::RESULT, "checked"),
            // Mistake: with `fencing: off`, the bank accepts a charge from a worker whose lease has expired.
            fencing: settings.is_at(&FENCING, "on"),
            // Mistake: with `watchdog: off`, work that takes longer than the lease loses the lock every time.
            watchdog: settings.is_at(&WATCHDOG, "on"),
            lease: settings.time_of(&LEASE),
        };
        RedisLock {
            key,
            gets_before_charge: settings.is_at(&words::RECHECK, "on"),
            gets_before_release: settings.is_at(&words::RELEASE, "get-then-delete"),
        }
    }
}

impl Lock for RedisLock {
    type Client = Client;
    type Disk = ();
    type Timer = Timer;

    fn acquire(&self, client: &mut Client, job: Job, cx: &mut Cx<Self>) -> (Rule, Progress) {
        ran!(self.key.ask_for_lock(client, job, cx))
    }

    fn release(&self, client: &mut Client, job: Job, cx: &mut Cx<Self>) {
        self.key.give_back(client, job, cx);
    }

    fn check_before_charge(&self, client: &mut Client, job: Job, cx: &mut Cx<Self>) -> bool {
        if self.gets_before_charge {
            client.ask_for_holder(job, cx);
        }
        self.gets_before_charge
    }

    fn check_before_release(&self, client: &mut Client, job: Job, cx: &mut Cx<Self>) -> bool {
        // Mistake: the lease can expire between this `GET` and the `DEL`, which then removes another worker's lock.
        if self.gets_before_release {
            cx.cancel_timer(Timer::Watchdog);
            client.ask_for_holder(job, cx);
        }
        self.gets_before_release
    }

    fn on_message(
        &self,
        client: &mut Client,
        job: Option<Job>,
        message: &actor::Message,
        cx: &mut Cx<Self>,
    ) -> (Rule, Progress) {
        let Some(Message::Reply { call, reply }) = message.get() else { return IGNORED };
        match client.hears(job, *call, cx) {
            Some(job) => self.key.on_reply(client, job, call.ask, reply, cx),
            None => on_late_reply(*call, reply, cx),
        }
    }

    fn on_timer(
        &self,
        client: &mut Client,
        job: Option<Job>,
        timer: Timer,
        cx: &mut Cx<Self>,
    ) -> (Rule, Progress) {
        self.key.on_timer(client, job, timer, cx)
    }

    fn glance(&self, client: &Client) -> Vec<Row> {
        client.glance()
    }
}
