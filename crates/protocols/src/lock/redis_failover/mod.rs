//! The lock in a Redis with a replica, and a monitor that promotes the replica when the master is silent.
//!
//! Replication is asynchronous: the master replies before the replica knows of the lock. If the master dies
//! in between and its message to the replica is lost, the promoted replica grants the lock again, with the
//! same token, so fencing does not help. That takes two faults here: the message is under way when the master
//! replies, and a message under way does not die with its sender.
//!
//! - `wait: one-replica` asks by `WAIT` whether the replica has the lock, and gives it back if not. With
//!   fencing, no single fault then costs money, but nobody gets the lock while there is no replica. This is
//!   not consensus: the master has already granted the lock, it is up to the client to act on a low count,
//!   and with several replicas, the promoted one may not be the one that answered.
//! - `persistence: off` lets a master restart empty before its crash is detected. Its replica follows, and
//!   loses everything, too (Redis manual, "Safety of replication when master has persistence turned off").
//!   `WAIT` does not help against that.

mod member;
mod monitor;
mod release;
mod wire;
mod words;

use faultline_arenas::actor::{self, Member};
use faultline_arenas::card::Machine;
use faultline_arenas::descriptor::{Descriptor, Guarantee, shows};
use faultline_arenas::fault::Fault;
use faultline_arenas::ledger::Law;
use faultline_arenas::lock::ledger::Fence;
use faultline_arenas::lock::{
    ARENA, Cx, FENCING, IGNORED, Job, LEASE, Lock, Progress, WATCHDOG, open,
};
use faultline_arenas::settings::{Knobs, Settings};
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_arenas::{Entry, Role, Row};
use faultline_kernel::services::redis::{Reply, Request};
use faultline_kernel::{Rule, Span, ran};

use super::redis_server::{
    self, Acquire, Ask, Client, KeyLock, Persistence, is_granted, on_late_reply,
};
use super::timers::Timer;
use member::Server;
use monitor::Monitor;
use release::{Unconfirmed, on_unlock_timeout, release_again};
use wire::{Message, SERVERS};

pub(crate) static ENTRIES: &[Entry] = &[Entry {
    arena: &ARENA,
    id: "redis-failover",
    gloss: words::FAILOVER,
    knobs: Knobs { switches: &words::SWITCHES, quantities: &words::QUANTITIES },
    sources: &[
        "redis_failover/mod.rs",
        "redis_failover/release.rs",
        "redis_failover/monitor.rs",
        "redis_failover/member.rs",
        "redis_server/client.rs",
        "redis_server/mod.rs",
    ],
    open: |settings| {
        let [one, two, monitor] = SERVERS;
        let redis = Server { persistence: Persistence::of(settings) };
        let sentinel = Monitor { down_after: settings.time_of(&words::DOWN_AFTER) };
        let servers = [
            Member::new(one, Role::Server, redis),
            Member::new(two, Role::Server, redis),
            Member::new(monitor, Role::Server, sentinel),
        ];
        open(settings, FailoverLock::of(settings), servers)
    },
}];

pub(super) static DESCRIPTORS: &[Descriptor] = &[Descriptor::of(
    "redis-failover",
    Guarantee::of(
        "With WAIT and fencing, a failover charges nobody twice. No replica, no lock.",
        "有 WAIT 和栅栏令牌，主从切换不会重复扣款；没有从节点就拿不到锁。",
    ),
)
.weaknesses(&[weakness(SpotFault::Pause(Span::s(40)), Machine::Worker, "stale lock holder")])
.assuming(&[words::MASTER_KEEPS_ALL])
.workloads(&[
    shows("wait off", Law::AN_ORDER_IS_CHARGED_ONCE)
        .with(&["work 18s"])
        .under(&[Fault::Crash, Fault::Drop])
        .of(&["redis-1"]),
    shows("persistence off", Law::AN_ORDER_IS_CHARGED_ONCE)
        .with(&["work 18s"])
        .under(&[Fault::Crash])
        .of(&["redis-1"]),
])];

/// The monitor's index among the servers.
const MONITOR: u8 = 2;

/// The `WAIT` time-out. It must be shorter than [`REPLY_TIMEOUT`](faultline_arenas::lock::REPLY_TIMEOUT), or the client
/// would not hear the answer.
const REPLICA_TIMEOUT: Span = Span::s(1);

#[derive(Clone, Debug)]
struct FailoverLock {
    key: KeyLock,
    /// Whether a client goes ahead only when the replica has the lock.
    waits: bool,
}

/// A worker's client, which may still be releasing the lock of an earlier attempt.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct SentinelClient {
    client: Client,
    release: Option<Unconfirmed>,
}

fn get_master() -> Request {
    Request::words("SENTINEL get-master-addr-by-name lock")
}

impl FailoverLock {
    fn of(settings: &Settings) -> FailoverLock {
        FailoverLock {
            key: KeyLock {
                acquire: Acquire::SetNxPx,
                compares: true,
                checks_result: true,
                fencing: settings.is_at(&FENCING, "on"),
                watchdog: settings.is_at(&WATCHDOG, "on"),
                lease: settings.time_of(&LEASE),
            },
            waits: settings.is_at(&words::WAIT, "one-replica"),
        }
    }

    /// Asks the monitor which server is the master.
    fn ask_for_master(&self, client: &mut Client, job: Job, ask: Ask, cx: &mut Cx<Self>) {
        client.ask_server(MONITOR, job, ask, get_master(), cx);
    }

    /// Asks the monitor for the current master, because the old one has not answered a renewal or is now a replica.
    fn look_for_master(&self, client: &mut Client, job: Job, cx: &mut Cx<Self>) {
        self.key.on_reply_timeout(client, cx);
        self.ask_for_master(client, job, Ask::NewMaster, cx);
    }

    fn on_master(
        &self,
        client: &mut Client,
        job: Job,
        (ask, master): (Ask, u8),
        cx: &mut Cx<Self>,
    ) {
        client.master = master;
        match ask {
            Ask::NewMaster => self.key.renew(client, job, cx),
            _ => self.key.ask_for_lock(client, job, cx),
        }
    }

    /// Handles the reply to a lock request. With `wait: one-replica`, a client that was granted the lock
    /// first asks whether the replica has it, too.
    fn on_lock_reply(
        &self,
        client: &mut Client,
        job: Job,
        reply: &Reply,
        cx: &mut Cx<Self>,
    ) -> Progress {
        if !self.waits || !is_granted(reply) {
            return self.key.on_lock_reply(client, job, reply, cx);
        }
        let request = Request::words(&format!("WAIT 1 {}", REPLICA_TIMEOUT.as_ms()));
        client.ask(job, Ask::Replicas(self.key.fence(reply)), request, cx);
        Progress::Pending
    }

    /// Accepts the lock if the replica has it, and otherwise releases it. The client keeps its connection
    /// number: the next try has the same job number, and replies over old connections may still arrive.
    fn on_wait_reply(
        &self,
        client: &mut Client,
        job: Job,
        fence: Option<Fence>,
        reply: &Reply,
        cx: &mut Cx<Self>,
    ) -> Progress {
        if matches!(reply, Reply::Integer(1..)) {
            return self.key.granted(fence, cx);
        }
        let connection = client.connection;
        self.key.give_back(client, job, cx);
        client.connection = connection;
        Progress::Busy
    }
}

impl Lock for FailoverLock {
    type Client = SentinelClient;
    type Disk = ();
    type Timer = Timer;

    fn acquire(&self, own: &mut SentinelClient, job: Job, cx: &mut Cx<Self>) -> (Rule, Progress) {
        ran!(self.ask_for_master(&mut own.client, job, Ask::Master, cx))
    }

    fn release(&self, own: &mut SentinelClient, job: Job, cx: &mut Cx<Self>) {
        self.key.give_back(&mut own.client, job, cx);
        own.release = Some(Unconfirmed::begin(job, cx));
    }

    fn on_message(
        &self,
        SentinelClient { client, release }: &mut SentinelClient,
        job: Option<Job>,
        message: &actor::Message,
        cx: &mut Cx<Self>,
    ) -> (Rule, Progress) {
        if let Some(Message::MasterIs { call, master }) = message.get() {
            if let Some(release) = release.filter(|it| it.is(*call)) {
                return ran!(release_again(release, *master, cx));
            }
            return match client.hears(job, *call, cx) {
                Some(job) => ran!(self.on_master(client, job, (call.ask, *master), cx)),
                None => IGNORED,
            };
        }
        let Some(redis_server::Message::Reply { call, reply }) = message.get() else {
            return IGNORED;
        };
        // A master that was deposed answers that it is read-only.
        if release.take_if(|it| it.is(*call) && !matches!(reply, Reply::Error(_))).is_some() {
            cx.cancel_timer(Timer::UnlockTimeout);
        }
        match (client.hears(job, *call, cx), call.ask) {
            (Some(job), Ask::Lock) => ran!(self.on_lock_reply(client, job, reply, cx)),
            (Some(job), Ask::Replicas(fence)) => {
                ran!(self.on_wait_reply(client, job, fence, reply, cx))
            }
            (Some(job), Ask::Renewal) if matches!(reply, Reply::Error(_)) => {
                ran!(self.look_for_master(client, job, cx))
            }
            (Some(job), ask) => self.key.on_reply(client, job, ask, reply, cx),
            (None, _) => on_late_reply(*call, reply, cx),
        }
    }

    fn on_timer(
        &self,
        SentinelClient { client, release }: &mut SentinelClient,
        job: Option<Job>,
        timer: Timer,
        cx: &mut Cx<Self>,
    ) -> (Rule, Progress) {
        match (timer, job, client.waits_for) {
            (Timer::ReplyTimeout, Some(job), Some(Ask::Renewal | Ask::NewMaster)) => {
                ran!(self.look_for_master(client, job, cx))
            }
            (Timer::UnlockTimeout, ..) => ran!(on_unlock_timeout(release, cx)),
            _ => self.key.on_timer(client, job, timer, cx),
        }
    }

    fn glance(&self, own: &SentinelClient) -> Vec<Row> {
        own.client.glance()
    }
}
