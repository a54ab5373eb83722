//! A worker's client, which acquires, renews and releases a lock that is a key in one Redis server.

use faultline_arenas::Row;
use faultline_arenas::lock::call::RELEASE;
use faultline_arenas::lock::ledger::Fence;
use faultline_arenas::lock::{Cx, IGNORED, Job, Lock, Progress, REPLY_TIMEOUT, third_of};
use faultline_kernel::services::redis::{Reply, Request, Script};
use faultline_kernel::text::Text;
use faultline_kernel::{Rule, Span, ran};

use super::wire::{Ask, Call, Message, fence_key, is_held_by, lock_key};
use crate::lock::timers::Timer;

pub(crate) const WAITS_FOR_REDIS: Text =
    Text::new("waits for Redis’ reply about", "在等 Redis 响应");

/// A lock that has the shared timer type, and so can use this module's client.
pub(crate) trait InRedis: Lock<Timer = Timer> {}

impl<L: Lock<Timer = Timer>> InRedis for L {}

/// The client's state. Connection numbers can restart at 0, because requests also carry the attempt's number.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Client {
    pub waits_for: Option<Ask>,
    pub connection: u8,
    /// The index, from 0, of the server that the client believes to be the master.
    pub master: u8,
}

impl Client {
    /// Sends a request to the master and waits for the reply.
    pub(crate) fn ask(&mut self, job: Job, ask: Ask, request: Request, cx: &mut Cx<impl InRedis>) {
        self.ask_server(self.master, job, ask, request, cx);
    }

    pub(crate) fn ask_server(
        &mut self,
        server: u8,
        job: Job,
        ask: Ask,
        request: Request,
        cx: &mut Cx<impl InRedis>,
    ) {
        if self.waits_for == Some(ask) {
            // A short lease is renewed again before the last renewal times out. A new connection keeps
            // the old reply from being mistaken for the new one.
            self.connection = self.connection.wrapping_add(1);
        }
        self.waits_for = Some(ask);
        cx.set_timer(Timer::ReplyTimeout, REPLY_TIMEOUT);
        let call = Call { job: job.id, connection: self.connection, ask };
        cx.send(cx.server(server), Message::Request { call, request });
    }

    /// Reads the lock with `GET`.
    pub(crate) fn ask_for_holder(&mut self, job: Job, cx: &mut Cx<impl InRedis>) {
        // The reply to a renewal that is still open no longer counts.
        cx.cancel_timer(Timer::SinceAsked);
        self.ask(job, Ask::HOLDER, Request::words(&format!("GET {}", lock_key(job.order))), cx);
    }

    /// Accepts the reply to `call` if the client is waiting for it: stops waiting, and returns the
    /// attempt. Returns `None` for any other reply.
    pub(crate) fn hears(
        &mut self,
        job: Option<Job>,
        call: Call,
        cx: &mut Cx<impl InRedis>,
    ) -> Option<Job> {
        let job = job.filter(|job| {
            call == Call { job: job.id, connection: self.connection, ask: call.ask }
                && self.waits_for == Some(call.ask)
        })?;
        self.waits_for = None;
        cx.cancel_timer(Timer::ReplyTimeout);
        Some(job)
    }

    pub(crate) fn glance(&self) -> Vec<Row> {
        let word = |ask| match ask {
            Ask::Master | Ask::NewMaster => Text::new("which server is the master", "谁是主节点"),
            Ask::Lock | Ask::Hold => Text::new("the lock", "锁的申请"),
            Ask::HOLDER => Text::new("who holds the lock", "锁的持有者"),
            Ask::Token => Text::new("a fencing token", "栅栏令牌的申请"),
            Ask::Expiry(_) => Text::new("the lock’s time to live", "锁的过期时间"),
            Ask::Replicas(_) => Text::new("the replica", "从节点的进度"),
            Ask::Renewal => Text::new("the renewal", "续期"),
            Ask::Release | Ask::Unlock => Text::new("the release", "锁的释放"),
            Ask::Subscribe | Ask::Unsubscribe => Text::new("the subscription", "订阅"),
        };
        let row = self.waits_for.map(|ask| Row::new(WAITS_FOR_REDIS, word(ask)));
        row.into_iter().collect()
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Acquire {
    /// `SET key token NX PX lease`, or the script that also draws a fencing token.
    SetNxPx,
    /// `SETNX key token`, then `EXPIRE key lease`.
    SetnxThenExpire,
}

/// The settings of a lock that is a Redis key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct KeyLock {
    pub acquire: Acquire,
    /// Whether a release first checks that the lock is still the client's own.
    pub compares: bool,
    /// Whether the client looks at the reply when it asks for the lock.
    pub checks_result: bool,
    pub fencing: bool,
    pub watchdog: bool,
    pub lease: Span,
}

impl KeyLock {
    /// Asks for the lock with one command, `SETNX` or `SET … NX PX`, or with the script.
    pub(crate) fn ask_for_lock(&self, client: &mut Client, job: Job, cx: &mut Cx<impl InRedis>) {
        let (lock, token, lease) = (lock_key(job.order), job.id, self.lease.as_ms());
        let request = match (self.acquire, self.fencing) {
            // Mistake: the key has no expiry until a second request arrives, and a crash in between leaves it for ever.
            (Acquire::SetnxThenExpire, _) => Request::words(&format!("SETNX {lock} {token}")),
            (Acquire::SetNxPx, false) => {
                Request::words(&format!("SET {lock} {token} NX PX {lease}"))
            }
            (Acquire::SetNxPx, true) => Request::eval(
                Script::AcquireWithToken,
                &[lock.into(), fence_key(job.order).into()],
                &[token.to_string().into(), lease.to_string().into()],
            ),
        };
        if self.acquire == Acquire::SetNxPx {
            cx.set_timer(Timer::SinceAsked, self.lease);
        }
        client.ask(job, Ask::Lock, request, cx);
    }

    pub(crate) fn on_reply(
        &self,
        client: &mut Client,
        job: Job,
        ask: Ask,
        reply: &Reply,
        cx: &mut Cx<impl InRedis>,
    ) -> (Rule, Progress) {
        match ask {
            Ask::Lock => ran!(self.on_lock_reply(client, job, reply, cx)),
            Ask::Token => ran!(self.on_token_reply(client, job, reply, cx)),
            Ask::Expiry(fence) => ran!(self.granted(fence, cx)),
            Ask::HOLDER => ran!(self.on_holder_reply(job, reply)),
            Ask::Renewal => ran!(self.on_renewal_reply(reply, cx)),
            _ => IGNORED,
        }
    }

    pub(crate) fn on_lock_reply(
        &self,
        client: &mut Client,
        job: Job,
        reply: &Reply,
        cx: &mut Cx<impl InRedis>,
    ) -> Progress {
        // Mistake: with `result: ignored`, a nil reply goes on as if it had granted the lock.
        if self.checks_result && !is_granted(reply) {
            cx.cancel_timer(Timer::SinceAsked);
            return Progress::Busy;
        }
        match self.acquire {
            Acquire::SetNxPx => self.granted(self.fence(reply), cx),
            Acquire::SetnxThenExpire if self.fencing => {
                let request = Request::words(&format!("INCR {}", fence_key(job.order)));
                client.ask(job, Ask::Token, request, cx);
                Progress::Pending
            }
            Acquire::SetnxThenExpire => self.ask_for_expiry(client, job, None, cx),
        }
    }

    /// Returns the fencing token in a reply, if fencing is on. A reply without a number gives 0, which is
    /// older than any real token.
    pub(crate) fn fence(&self, reply: &Reply) -> Option<Fence> {
        let token = if let Reply::Integer(token) = reply { *token } else { 0 };
        self.fencing.then_some(Fence(token.unsigned_abs()))
    }

    /// Takes the fencing token, and asks Redis to set the lock's time to live. The lock cannot expire
    /// until then, so no other worker can have drawn a token since it was acquired.
    fn on_token_reply(
        &self,
        client: &mut Client,
        job: Job,
        reply: &Reply,
        cx: &mut Cx<impl InRedis>,
    ) -> Progress {
        self.ask_for_expiry(client, job, self.fence(reply), cx)
    }

    fn ask_for_expiry(
        &self,
        client: &mut Client,
        job: Job,
        fence: Option<Fence>,
        cx: &mut Cx<impl InRedis>,
    ) -> Progress {
        let seconds = self.lease.as_ms().div_ceil(1_000);
        cx.set_timer(Timer::SinceAsked, self.lease);
        let request = Request::words(&format!("EXPIRE {} {seconds}", lock_key(job.order)));
        client.ask(job, Ask::Expiry(fence), request, cx);
        Progress::Pending
    }

    pub(crate) fn granted(&self, fence: Option<Fence>, cx: &mut Cx<impl InRedis>) -> Progress {
        if self.watchdog {
            cx.set_timer(Timer::Watchdog, third_of(self.lease));
        }
        Progress::Granted {
            fence,
            lease: Some(cx.take_timer(Timer::SinceAsked).unwrap_or_default()),
        }
    }

    pub(crate) fn on_timer(
        &self,
        client: &mut Client,
        job: Option<Job>,
        timer: Timer,
        cx: &mut Cx<impl InRedis>,
    ) -> (Rule, Progress) {
        match (timer, job) {
            (Timer::ReplyTimeout, Some(_)) => ran!(self.on_reply_timeout(client, cx)),
            (Timer::Watchdog, Some(job)) => ran!(self.renew(client, job, cx)),
            _ => IGNORED,
        }
    }

    /// Asks Redis to reset the lease to its full length. The watchdog does this after each third of the lease.
    pub(crate) fn renew(&self, client: &mut Client, job: Job, cx: &mut Cx<impl InRedis>) {
        if client.waits_for == Some(Ask::HOLDER) {
            // The connection is in use, so the watchdog misses its turn.
            cx.set_timer(Timer::Watchdog, third_of(self.lease));
            return;
        }
        let request = Request::eval(
            Script::CompareAndExpire,
            &[lock_key(job.order).into()],
            &[job.id.to_string().into(), self.lease.as_ms().to_string().into()],
        );
        cx.set_timer(Timer::SinceAsked, self.lease);
        cx.set_timer(Timer::Watchdog, third_of(self.lease));
        client.ask(job, Ask::Renewal, request, cx);
    }

    /// Handles the result of a renewal. If the lock is lost, the watchdog stops but the work continues,
    /// as with Redisson.
    fn on_renewal_reply(&self, reply: &Reply, cx: &mut Cx<impl InRedis>) -> Progress {
        if *reply == Reply::Integer(1) {
            return Progress::Renewed(cx.take_timer(Timer::SinceAsked).unwrap_or_default());
        }
        cx.cancel_timer(Timer::SinceAsked);
        cx.cancel_timer(Timer::Watchdog);
        Progress::Lost
    }

    /// Trusts the reply to `GET`, although the lease may have ended since Redis sent it.
    fn on_holder_reply(&self, job: Job, reply: &Reply) -> Progress {
        if is_held_by(job.id, reply) {
            Progress::Granted { fence: None, lease: None }
        } else {
            Progress::Lost
        }
    }

    /// Gives up a request that Redis has not answered. The client cannot know whether it was executed.
    pub(crate) fn on_reply_timeout(
        &self,
        client: &mut Client,
        cx: &mut Cx<impl InRedis>,
    ) -> Progress {
        cx.cancel_timer(Timer::SinceAsked);
        client.connection = client.connection.wrapping_add(1);
        match client.waits_for.take() {
            None | Some(Ask::Renewal | Ask::Release) => Progress::Pending,
            Some(_) => Progress::Busy,
        }
    }

    pub(crate) fn give_back(&self, client: &mut Client, job: Job, cx: &mut Cx<impl InRedis>) {
        let call = Call { job: job.id, connection: client.connection, ask: Ask::Release };
        let master = cx.server(client.master);
        *client = Client::default();
        for timer in [Timer::ReplyTimeout, Timer::Watchdog, Timer::SinceAsked] {
            cx.cancel_timer(timer);
        }
        let request = if self.compares {
            // The script compares and deletes in one step, so the lock cannot change hands in between.
            delete_own(job)
        } else {
            // Mistake: after the lease has ended, this deletes the next holder's lock.
            Request::words(&format!("DEL {}", lock_key(job.order)))
        };
        cx.send(master, Message::Request { call, request });
    }
}

/// Builds the request that deletes the lock only if `job` still holds it.
pub(crate) fn delete_own(job: Job) -> Request {
    let (lock, token) = (lock_key(job.order), job.id.to_string());
    Request::eval(Script::CompareAndDelete, &[lock.into()], &[token.into()])
}

/// Handles a reply that the client is not waiting for. If it answers a release, records the result.
pub(crate) fn on_late_reply(
    call: Call,
    reply: &Reply,
    cx: &mut Cx<impl InRedis>,
) -> (Rule, Progress) {
    if call.ask == Ask::Release {
        cx.happens(RELEASE.ended(call.job.number, is_granted(reply)));
    }
    IGNORED
}

pub(crate) fn is_granted(reply: &Reply) -> bool {
    !matches!(reply, Reply::Bulk(None) | Reply::Integer(0) | Reply::Error(_))
}
