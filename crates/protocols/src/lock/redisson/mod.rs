//! Redisson's reentrant lock, `RLock`: a hash in Redis that stores the owner and its hold count.
//!
//! Source: redisson/redisson 3.36, the classes `RedissonLock`, `RedissonBaseLock`, `RedissonFencedLock`, `LockPubSub`
//! and `RedisExecutor`. The scripts are ours and behave the same, except that Redisson's `unlock()` also
//! stores its result in case the request is repeated.
//!
//! # Its rules
//! - If the lock is free or already the caller's, the script increments the hold count and sets the time
//!   to live. Any other caller gets the remaining time to live, subscribes to the lock's channel, and
//!   tries once more. Then it waits for a message, at most until the lock would expire.
//! - `unlock()` decrements the count. At 0, the lock is deleted and a message is published. If the caller
//!   does not hold the lock, Redis answers nil, and Redisson throws an `IllegalMonitorStateException`.
//! - The watchdog renews a lock that was taken without a lease time.
//! - A request without a reply is sent again after 4.5 s, up to three times. Then the call fails, and the
//!   worker tries later. If a renewal or an `unlock()` fails, the watchdog stops.
//!
//! # Its mistakes
//! - `watchdog: off` passes a fixed lease time, which may end before the work does.
//! - `renews-until: count-0` is a bug that 3.10.5 corrected (issue 1966). If only the reply to the lock's script was
//!   lost, the script runs twice, and its owner has two holds. It gives one back, and the watchdog renews the other.
//! - `fencing: off` is an `RLock`; `on` is an `RFencedLock`, whose token Redis counts in the same script.
//!
//! # What is not modelled
//! Each attempt to pay counts as a separate thread, so its identifier replaces the field `uuid:threadId`. From 3.37.0
//! on, Redisson no longer repeats the lock's script on a single server; with replicated servers, 3.52 still does (issue
//! 7367). From 3.44.0 on, the watchdog continues after a failed renewal. The model has no `tryLock` with a wait time,
//! and no `forceUnlock`, which deletes anybody's lock, as `DEL` does.

mod words;

use faultline_arenas::actor::{self, Member};
use faultline_arenas::card::{Item, Machine};
use faultline_arenas::descriptor::{Descriptor, Guarantee, shows};
use faultline_arenas::fault::Fault;
use faultline_arenas::ledger::Law;
use faultline_arenas::lock::call::RELEASE;
use faultline_arenas::lock::ledger::Fence;
use faultline_arenas::lock::{
    ARENA, Cx, FENCING, IGNORED, Job, LEASE, Lock, ORDER, Progress, event, open, third_of,
};
use faultline_arenas::settings::Knobs;
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_arenas::{Entry, Role, Row};
use faultline_kernel::services::redis::{Bytes, Reply, Request, Script};
use faultline_kernel::text::Text;
use faultline_kernel::{Clock, NodeId, Rule, Span, ran};

use super::redis_server::{
    self, Ask, Call, Message, Persistence, Server, hold, is_granted, lock_key,
};
use super::timers::Timer;

pub(crate) static ENTRIES: &[Entry] = &[Entry {
    arena: &ARENA,
    id: "redisson",
    gloss: words::RLOCK,
    knobs: Knobs { switches: &words::SWITCHES, quantities: &words::QUANTITIES },
    sources: &["redisson/mod.rs", "redis_server/mod.rs"],
    open: |settings| {
        let lock = Redisson {
            fencing: settings.is_at(&FENCING, "on"),
            watchdog: settings.is_at(&words::WATCHDOG, "on"),
            renews_until_0: settings.is_at(&words::RENEWS_UNTIL, "count-0"),
            lease: settings.time_of(&LEASE),
        };
        let persistence = Persistence::of(settings);
        let redis = Server { persistence, clock: Clock::Wall, stays_away: None };
        open(settings, lock, [Member::new("redis", Role::Server, redis)])
    },
}];

pub(super) static DESCRIPTORS: &[Descriptor] = &[Descriptor::of(
    "redisson",
    Guarantee::of(
        "Slow work keeps its lock. With fencing, no double charge unless Redis restarts.",
        "任务再慢也会续期；有栅栏令牌就不会重复扣款，除非 Redis 重启。",
    ),
)
.weaknesses(&[weakness(SpotFault::Pause(Span::s(40)), Machine::Worker, "stale lock holder")])
.workloads(&[
    shows("watchdog off", Law::AN_ORDER_IS_CHARGED_ONCE).with(&[
        "fencing off",
        "lease 10s",
        "work 15s",
    ]),
    shows("renews-until count-0", Law::EVERY_ORDER_IS_SETTLED).under(&[Fault::Drop, Fault::Drop]),
])];

/// The maximum number of retries of a request: Redisson's `retryAttempts`.
const MOST_REPEATS: u8 = 3;

/// Returns how long a request waits for its reply: Redisson's `timeout`, plus `retryInterval` if a retry is left.
fn patience(repeats: u8) -> Span {
    if repeats < MOST_REPEATS { Span::ms(4_500) } else { Span::s(3) }
}

#[derive(Clone, Copy, Debug)]
struct Redisson {
    fencing: bool,
    watchdog: bool,
    renews_until_0: bool,
    /// The lease time passed to `lock()`, or `lockWatchdogTimeout` if the watchdog is on.
    lease: Span,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Client {
    asked: redis_server::Client,
    /// The number of retries of the current request so far.
    repeats: u8,
    is_subscribed: bool,
    /// The attempt whose lock the watchdog renews.
    renews: Option<Job>,
    /// The attempt whose `unlock()` has no reply yet, and the number of retries so far.
    unlocks: Option<(Job, u8)>,
}

impl Client {
    fn ask(&mut self, job: Job, ask: Ask, request: Request, cx: &mut Cx<Redisson>) {
        self.asked.ask(job, ask, request, cx);
        cx.set_timer(Timer::ReplyTimeout, patience(self.repeats));
    }
}

impl Redisson {
    /// Takes the lock, unless it is somebody else's.
    fn try_acquire(&self, client: &mut Client, job: Job, cx: &mut Cx<Self>) {
        cx.set_timer(Timer::SinceAsked, self.lease);
        let request = match self.fencing {
            true => self.eval(Script::FencedLock, job, Some("redisson_lock_token")),
            false => self.eval(Script::Lock, job, None),
        };
        client.ask(job, Ask::Hold, request, cx);
    }

    /// Builds an `EVAL` of `script` on the lock's key. `other` is the prefix of a second key, named after the lock.
    fn eval(&self, script: Script, job: Job, other: Option<&str>) -> Request {
        let lock = lock_key(job.order);
        let other = other.map(|name| named_after(name, &lock).into());
        let keys: Vec<Bytes> = [lock.into()].into_iter().chain(other).collect();
        let arguments = [job.id.to_string(), self.lease.as_ms().to_string()].map(Bytes::from);
        Request::eval(script, &keys, &arguments)
    }

    fn on_lock_reply(
        &self,
        client: &mut Client,
        job: Job,
        reply: &Reply,
        cx: &mut Cx<Self>,
    ) -> Progress {
        match hold(reply) {
            // Redisson throws, and the worker tries later.
            _ if matches!(reply, Reply::Error(_)) => {
                cx.cancel_timer(Timer::SinceAsked);
                unsubscribe(client, job, cx);
                Progress::Busy
            }
            Ok(token) => self.acquired(client, job, token, cx),
            Err(left) => {
                self.wait(client, job, left, cx);
                Progress::Pending
            }
        }
    }

    /// Waits for another worker's lock. Subscribes first, since only a subscriber is notified of the release.
    fn wait(&self, client: &mut Client, job: Job, left: Span, cx: &mut Cx<Self>) {
        cx.cancel_timer(Timer::SinceAsked);
        if client.is_subscribed {
            cx.set_timer(Timer::OtherLease, left);
            cx.happens(event::WAITS.of([job.order.into()]));
        } else {
            client.ask(job, Ask::Subscribe, about_channel("SUBSCRIBE", job), cx);
        }
    }

    fn acquired(
        &self,
        client: &mut Client,
        job: Job,
        fence: Option<Fence>,
        cx: &mut Cx<Self>,
    ) -> Progress {
        unsubscribe(client, job, cx);
        if self.watchdog {
            client.renews = Some(job);
            cx.set_timer(Timer::Watchdog, third_of(self.lease));
        }
        let lease = cx.take_timer(Timer::SinceAsked).unwrap_or_default();
        Progress::Granted { fence, lease: Some(lease) }
    }

    /// Renews the lock after a third of the lease, even if an earlier attempt acquired it. The current
    /// attempt has at most one renewal pending.
    fn renew(&self, client: &mut Client, job: Option<Job>, cx: &mut Cx<Self>) {
        let Some(renewed) = client.renews else { return };
        cx.set_timer(Timer::Watchdog, third_of(self.lease));
        if job != Some(renewed) {
            tell(client, renewed, Ask::Renewal, self.eval(Script::Renew, renewed, None), cx);
        } else if client.asked.waits_for.is_none() {
            self.ask_for_renewal(client, renewed, cx);
        }
    }

    fn ask_for_renewal(&self, client: &mut Client, job: Job, cx: &mut Cx<Self>) {
        cx.set_timer(Timer::SinceAsked, self.lease);
        client.ask(job, Ask::Renewal, self.eval(Script::Renew, job, None), cx);
    }

    fn on_renewal_reply(&self, client: &mut Client, reply: &Reply, cx: &mut Cx<Self>) -> Progress {
        let left = cx.take_timer(Timer::SinceAsked).unwrap_or_default();
        if *reply == Reply::Integer(1) {
            return Progress::Renewed(left);
        }
        stop_watchdog(client, cx);
        Progress::Lost
    }

    /// Sends the request again, or gives up after the last retry. Redis may have executed it already.
    fn on_reply_timeout(&self, client: &mut Client, job: Job, cx: &mut Cx<Self>) -> Progress {
        let asked = client.asked.waits_for.take();
        client.asked.connection = client.asked.connection.wrapping_add(1);
        client.repeats += 1;
        if client.repeats > MOST_REPEATS {
            client.repeats = 0;
            if asked == Some(Ask::Renewal) {
                // Redisson only logs this: the worker goes on, and its lock runs out.
                stop_watchdog(client, cx);
                return Progress::Pending;
            }
            unsubscribe(client, job, cx);
            return Progress::Busy;
        }
        match asked {
            Some(Ask::Renewal) => self.ask_for_renewal(client, job, cx),
            Some(Ask::Subscribe) => self.wait(client, job, Span::ZERO, cx),
            _ => self.try_acquire(client, job, cx),
        }
        Progress::Pending
    }

    fn unlock(&self, client: &mut Client, (job, repeats): (Job, u8), cx: &mut Cx<Self>) {
        client.unlocks = Some((job, repeats));
        cx.set_timer(Timer::UnlockTimeout, patience(repeats));
        tell(client, job, Ask::Unlock, self.eval(Script::Unlock, job, Some(CHANNEL)), cx);
    }

    fn unlock_again(&self, client: &mut Client, cx: &mut Cx<Self>) {
        match client.unlocks.take() {
            Some((job, repeats)) if repeats < MOST_REPEATS => {
                self.unlock(client, (job, repeats + 1), cx);
            }
            Some((job, _)) if client.renews == Some(job) => stop_watchdog(client, cx),
            _ => {}
        }
    }

    /// Handles the reply to an `unlock()`, or to the renewal of an earlier attempt's lock.
    fn on_late_reply(
        &self,
        client: &mut Client,
        call: Call,
        reply: &Reply,
        cx: &mut Cx<Self>,
    ) -> (Rule, Progress) {
        let is_free = match (call.ask, client.unlocks) {
            (Ask::Unlock, Some((job, repeats))) if job.id == call.job => {
                client.unlocks = None;
                cx.cancel_timer(Timer::UnlockTimeout);
                // A nil reply to a retry proves nothing: an earlier `unlock()` may have released the lock.
                if repeats == 0 || *reply != Reply::NIL {
                    cx.happens(RELEASE.ended(call.job.number, is_granted(reply)));
                }
                match reply {
                    Reply::Integer(0) => cx.happens(event::KEEPS.of([ORDER.into()])),
                    Reply::Bulk(None) if repeats == 0 => {
                        cx.happens(event::LOSES.of([ORDER.into()]))
                    }
                    _ => {}
                }
                *reply != Reply::Integer(0)
            }
            (Ask::Renewal, _) => *reply == Reply::Integer(0),
            _ => false,
        };
        if is_free && client.renews.is_some_and(|job| job.id == call.job) {
            stop_watchdog(client, cx);
        }
        IGNORED
    }
}

fn stop_watchdog(client: &mut Client, cx: &mut Cx<Redisson>) {
    client.renews = None;
    cx.cancel_timer(Timer::Watchdog);
}

fn unsubscribe(client: &mut Client, job: Job, cx: &mut Cx<Redisson>) {
    if std::mem::take(&mut client.is_subscribed) {
        tell(client, job, Ask::Unsubscribe, about_channel("UNSUBSCRIBE", job), cx);
    }
}

/// Sends a request without waiting for the reply.
fn tell(client: &Client, job: Job, ask: Ask, request: Request, cx: &mut Cx<Redisson>) {
    let call = Call { job: job.id, connection: client.asked.connection, ask };
    cx.send(cx.server(0), Message::Request { call, request });
}

const CHANNEL: &str = "redisson_lock__channel";

fn about_channel(command: &str, job: Job) -> Request {
    Request::new([command.to_owned(), named_after(CHANNEL, &lock_key(job.order))])
}

/// Returns the key `name:{lock}`. The braces are a hash tag, which keeps the key on the lock's server in a cluster.
fn named_after(name: &str, lock: &str) -> String {
    format!("{name}:{{{lock}}}")
}

impl Lock for Redisson {
    type Client = Client;
    type Disk = ();
    type Timer = Timer;

    fn acquire(&self, client: &mut Client, job: Job, cx: &mut Cx<Self>) -> (Rule, Progress) {
        ran!(self.try_acquire(client, job, cx))
    }

    fn release(&self, client: &mut Client, job: Job, cx: &mut Cx<Self>) {
        if !self.renews_until_0 {
            stop_watchdog(client, cx);
        }
        for timer in [Timer::ReplyTimeout, Timer::SinceAsked] {
            cx.cancel_timer(timer);
        }
        *client = Client { renews: client.renews, ..Client::default() };
        self.unlock(client, (job, 0), cx);
    }

    fn on_message(
        &self,
        client: &mut Client,
        job: Option<Job>,
        message: &actor::Message,
        cx: &mut Cx<Self>,
    ) -> (Rule, Progress) {
        match (message.get(), job) {
            (Some(Message::Published(_)), Some(job)) => match cx.take_timer(Timer::OtherLease) {
                Some(_) => ran!(self.try_acquire(client, job, cx)),
                None => IGNORED,
            },
            (Some(Message::Reply { call, reply }), _) => {
                let Some(job) = client.asked.hears(job, *call, cx) else {
                    return self.on_late_reply(client, *call, reply, cx);
                };
                client.repeats = 0;
                match call.ask {
                    Ask::Hold => ran!(self.on_lock_reply(client, job, reply, cx)),
                    Ask::Subscribe => {
                        client.is_subscribed = true;
                        ran!(self.try_acquire(client, job, cx))
                    }
                    _ => ran!(self.on_renewal_reply(client, reply, cx)),
                }
            }
            _ => IGNORED,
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
            (Timer::Watchdog, _) => ran!(self.renew(client, job, cx)),
            (Timer::UnlockTimeout, _) => ran!(self.unlock_again(client, cx)),
            (Timer::ReplyTimeout, Some(job)) => ran!(self.on_reply_timeout(client, job, cx)),
            (Timer::OtherLease, Some(job)) => ran!(self.try_acquire(client, job, cx)),
            _ => IGNORED,
        }
    }

    fn glance(&self, client: &Client) -> Vec<Row> {
        client.asked.glance()
    }

    fn items(&self, client: &Client, _: &[NodeId]) -> Vec<Item> {
        let watchdog =
            |_| Item::fact(Text::new("watchdog", "看门狗"), Text::new("renewing", "续期中"));
        Vec::from_iter(client.renews.map(watchdog))
    }
}
