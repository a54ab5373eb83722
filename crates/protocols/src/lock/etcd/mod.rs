//! A lock in etcd: a queue of keys with leases, in which every client waits for the key before its own.
//!
//! Sources: the etcd manual on leases, revisions and watches; the recipe of its `concurrency` package,
//! which `etcdctl lock` follows; M. Kleppmann, "How to do distributed locking", 2016, for the fencing
//! token.
//!
//! 1. Get a lease, and renew it every third of its time: the **session**.
//! 2. In one transaction, put a key below the lock's prefix, named after the lease and attached to it,
//!    unless it exists. Read which key below the prefix has the lowest create revision.
//! 3. If that is your own, you have the lock.
//! 4. Otherwise find the key with the highest create revision below your own, and watch it until it is
//!    deleted. Repeat until there is none.
//! 5. Check that your own key still exists. If so, you have the lock; if not, your session expired while
//!    you waited.
//!
//! To release the lock, or to give up, delete your key and revoke the lease.
//!
//! The key is named after its lease, so the transaction can be repeated when its answer is lost.
//!
//! # Its mistakes
//! - `fencing: off` trusts that the key still exists when the worker charges. If the lease expires, etcd
//!   deletes the key and notifies the next in the queue. The old holder is asleep, so both believe that
//!   they have the lock. The key's create revision grows with every grant, and is the token.
//! - `watch-from: now` watches from the moment at which etcd gets the request. If a key is deleted
//!   between the read and the watch, the client waits for ever. If it watches from the revision that it
//!   has read, etcd also reports what it missed.
//!
//! # What is not modelled
//! There is one server. Its keys and leases survive a crash; watches do not. Each attempt to pay has its
//! own session. The numbers of requests stand for gRPC's streams. A client assumes that its connection
//! is lost, and watches again, when a renewal is not answered before the next one, or the server has a
//! new term. TCP loses no packet in the middle of a connection. If you drop an event, the client notices that the
//! server has a later revision. The key's value names the holder, but the recipe does not read it.

pub(crate) mod client;
pub(crate) mod serving;
mod words;

use faultline_arenas::actor::{self, Member};
use faultline_arenas::card::Machine;
use faultline_arenas::connection::Ticket;
use faultline_arenas::descriptor::{Descriptor, Formation, Guarantee, shows};
use faultline_arenas::fault::Fault;
use faultline_arenas::ledger::{Law, PaymentId};
use faultline_arenas::lock::{
    self, ARENA, FENCING, IGNORED, Job, Lock, Progress, labels, open, released,
};
use faultline_arenas::settings::{Knobs, Settings};
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_arenas::wording::{MessageWords, Phrase, Timed, TimerWords, Worded, reply_timeout};
use faultline_arenas::{Entry, Role, Row};
use faultline_kernel::services::etcd::{Done, Key, Keys, Op, Range, Request, Response, ToClient};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, Rule, Span, ran};

use client::Client;
use serving::Etcd;

pub(crate) static ENTRIES: &[Entry] = &[Entry {
    arena: &ARENA,
    id: "etcd",
    gloss: words::GLOSS,
    knobs: Knobs { switches: &words::SWITCHES, quantities: &words::QUANTITIES },
    sources: &["etcd/client.rs", "etcd/serving.rs", "etcd/mod.rs"],
    open: |settings| {
        open(settings, EtcdLock::of(settings), [Member::new("etcd", Role::Server, Etcd)])
    },
}];

pub(super) static DESCRIPTORS: &[Descriptor] = &[Descriptor::of(
    "etcd",
    Guarantee::of(
        "A dead holder’s lock ends with its lease. With fencing, no double charge.",
        "持锁者崩溃后，锁随租约到期释放；有栅栏令牌就不会重复扣款。",
    ),
)
.formation(Formation::Cluster)
.weaknesses(&[weakness(SpotFault::Pause(Span::s(40)), Machine::Worker, "stale lock holder")])
.workloads(&[
    shows("watch-from now", Law::EVERY_ORDER_IS_SETTLED)
        .with(&["ask-again 9999ms"])
        .under(&[Fault::Drop]),
    shows("after-waiting unchecked", Law::AN_ORDER_IS_CHARGED_ONCE)
        .with(&["workers 3", "fencing off", "lease 10s", "ask-again 3s", "work 10s"])
        .after(
            "at 0s submit order 42
            when worker-c waits crash worker-a
            when worker-c waits pause worker-b
            play until 7s",
        ),
])];

#[derive(Clone, Debug)]
struct EtcdLock {
    fencing: bool,
    watches_from_now: bool,
    checks_own_key: bool,
    /// The lease's time to live in seconds, which is etcd's unit.
    time_to_live: u32,
}

/// A message between a client and etcd. A request carries a number that the client chose.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Message {
    ToServer(u32, Request),
    ToClient(ToClient),
}

impl Dated for Message {}

impl Worded for Message {
    fn words(&self) -> MessageWords {
        match self {
            Message::ToServer(_, request) => MessageWords::of(request, means(request)),
            Message::ToClient(answer) => answer.to_string().into(),
        }
    }

    fn short(&self) -> Phrase {
        Phrase::from(match self {
            Message::ToServer(_, request) => short_request(request),
            Message::ToClient(ToClient::Reply(_, _, Ok(response))) => short_response(response),
            Message::ToClient(ToClient::Reply(..)) => labels::NO,
            Message::ToClient(ToClient::Events(..)) => Text::new("changed", "有变化"),
        })
    }
}

fn means(request: &Request) -> Option<Text> {
    Some(match request {
        Request::LeaseGrant(_) => Text::new("asks {} for a lease", "向 {} 申请租约"),
        Request::LeaseKeepAlive(_) => Text::new("asks {} to renew its lease", "请 {} 为租约续期"),
        Request::LeaseRevoke(_) => Text::new("tells {} to end its lease", "让 {} 撤销自己的租约"),
        Request::Txn(_) => Text::new(
            "asks {} to put its key, and which key is the oldest",
            "请 {} 写入自己的键，并返回最早的键",
        ),
        Request::Op(Op::Range(Range { keys: Keys::One(_), .. })) => {
            Text::new("asks {} whether its key still exists", "问 {} 自己的键是否还在")
        }
        Request::Op(Op::Range(_)) => {
            Text::new("asks {} which key is before its own", "问 {} 自己前面是哪个键")
        }
        Request::Op(Op::Delete(_)) => Text::new("tells {} to delete its key", "让 {} 删除自己的键"),
        Request::Watch { .. } => Text::new(
            "asks {} to notify it when the key before its own is deleted",
            "请 {} 在前一个键删除时通知自己",
        ),
        Request::CancelWatch(_) => Text::new("tells {} to stop its watch", "让 {} 取消监听"),
        Request::Op(Op::Put { .. }) | Request::LeaseTimeToLive(_) => return None,
    })
}

fn short_request(request: &Request) -> Text {
    match request {
        Request::LeaseGrant(_) | Request::LeaseTimeToLive(_) => Text::new("lease?", "申请租约"),
        Request::LeaseKeepAlive(_) => labels::RENEW,
        Request::LeaseRevoke(_) => Text::new("end lease", "撤销租约"),
        Request::Txn(_) | Request::Op(Op::Put { .. }) => labels::LOCK,
        Request::Op(Op::Range(Range { keys: Keys::One(_), .. })) => {
            Text::new("my key?", "我的键还在？")
        }
        Request::Op(Op::Range(_)) => Text::new("who’s ahead?", "前面是谁？"),
        Request::Op(Op::Delete(_)) => labels::UNLOCK,
        Request::Watch { .. } => labels::WATCH,
        Request::CancelWatch(_) => Text::new("unwatch", "取消监听"),
    }
}

fn short_response(response: &Response) -> Text {
    match response {
        Response::Granted(..) => Text::new("lease", "租约"),
        Response::Txn { .. } => Text::new("queued", "已排队"),
        Response::Watching => Text::new("watching", "已监听"),
        Response::Done(Done::Range(found)) if found.is_empty() => Text::new("no key", "没有键"),
        Response::Done(Done::Range(_)) => Text::new("this key", "这个键"),
        Response::Done(Done::Deleted(0)) | Response::KeptAlive(_, None) => labels::EXPIRED,
        Response::Done(Done::Deleted(_)) => labels::UNLOCKED,
        _ => labels::OK,
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Timer {
    /// Fires when the lease runs out without a confirmed renewal.
    Deadline,
    /// Fires when it is time to renew the lease.
    KeepAlive,
    /// Fires when a request gets no reply in time.
    ReplyTimeout,
    /// Runs for one lease, from the oldest unanswered request to grant or renew it. When the reply comes,
    /// the client can rely on this timer's remaining time, because etcd started counting later.
    SinceSent,
}

impl Timed for Timer {
    fn words(&self) -> TimerWords {
        match self {
            Timer::Deadline => TimerWords::new(
                "deadline",
                Text::new("lease over", "租约到期"),
                Text::new(
                    "{it} has had no answer for its whole lease, and assumes that it is over",
                    "{it}在整个租约时长内没有收到响应，认定租约已到期",
                ),
            ),
            Timer::KeepAlive => TimerWords::new(
                "keep-alive",
                Text::new("renews its lease", "租约续期"),
                Text::new("{it} is a third into its lease", "{it}的租约过了三分之一"),
            ),
            Timer::ReplyTimeout => reply_timeout(),
            Timer::SinceSent => TimerWords::new(
                "since-sent",
                Text::new("no answer for a lease", "整个租约时长内无响应"),
                Text::new(
                    "{it} has had no answer for its whole lease",
                    "{it}在整个租约时长内都没有收到响应",
                ),
            ),
        }
    }
}

type Cx<'a, 'w> = lock::Cx<'a, 'w, EtcdLock>;

const LEASE: Text = Text::new("lease {}", "租约 {}");

fn prefix(order: PaymentId) -> Key {
    format!("lock/order-{order}/").into()
}

impl EtcdLock {
    pub(crate) fn of(settings: &Settings) -> EtcdLock {
        let seconds = settings.time_of(&lock::LEASE).as_ms().div_ceil(1_000);
        EtcdLock {
            fencing: settings.is_at(&FENCING, "on"),
            watches_from_now: settings.is_at(&words::WATCH_FROM, "now"),
            checks_own_key: settings.is_at(&words::AFTER_WAITING, "checked"),
            time_to_live: u32::try_from(seconds).unwrap_or(u32::MAX),
        }
    }
}

impl Lock for EtcdLock {
    type Client = Client;
    type Disk = ();
    type Timer = Timer;

    fn acquire(&self, client: &mut Client, job: Job, cx: &mut Cx) -> (Rule, Progress) {
        ran!(self.open_session(client, job, cx))
    }

    fn release(&self, client: &mut Client, job: Job, cx: &mut Cx) {
        self.close_session(client, job, cx);
        *client = Client::default();
    }

    fn on_message(
        &self,
        client: &mut Client,
        job: Option<Job>,
        message: &actor::Message,
        cx: &mut Cx,
    ) -> (Rule, Progress) {
        let Some(Message::ToClient(answer)) = message.get() else { return IGNORED };
        match (answer, job) {
            (ToClient::Reply(number, _, Ok(Response::Done(Done::Deleted(keys)))), _) => {
                released(Ticket::unpack(*number).epoch, *keys > 0, cx)
            }
            (_, Some(job)) => self.on_answer(client, job, answer, cx),
            _ => IGNORED,
        }
    }

    fn on_timer(
        &self,
        client: &mut Client,
        job: Option<Job>,
        timer: Timer,
        cx: &mut Cx,
    ) -> (Rule, Progress) {
        match (timer, job) {
            (Timer::KeepAlive, Some(_)) => ran!(self.keep_alive(client, cx)),
            (Timer::ReplyTimeout, Some(job)) => ran!(self.ask_again(client, job, cx)),
            (Timer::Deadline, Some(job)) if !client.is_in_queue() => {
                ran!(self.end_session(client, job, cx))
            }
            _ => IGNORED,
        }
    }

    fn glance(&self, client: &Client) -> Vec<Row> {
        client.glance()
    }
}
