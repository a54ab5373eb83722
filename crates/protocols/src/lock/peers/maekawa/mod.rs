//! Maekawa's mutual exclusion: ask a quorum. Any two quorums have a member in common.
//!
//! Sources: M. Maekawa, "A √N Algorithm for Mutual Exclusion in Decentralized Systems", 1985; B. A.
//! Sanders, "The Information Structure of Distributed Mutual Exclusion Algorithms", 1987, for the FAILED
//! that the former omits.
//!
//! - To request the lock, a worker sends a timestamped REQUEST to every member of its quorum, which
//!   includes itself. With LOCKED from all of them it has the lock. To release it, it sends them
//!   RELEASE.
//! - A member is locked for one request at a time. Others wait in the order of timestamps, and get
//!   FAILED. But if a new request is the earliest that the member knows, it sends INQUIRE to the one
//!   that it is locked for.
//! - A worker that cannot succeed answers INQUIRE with RELINQUISH, and waits at that member like the
//!   others. It knows that it cannot succeed when it has received FAILED or has relinquished another
//!   member. Otherwise it answers as soon as it knows. A worker that has the lock does not answer.
//!
//! The paper counts 3 to 5 messages for each other member, of about √n. A relinquished request gets a
//! second LOCKED, so it can be 6.
//!
//! # Its mistakes
//! - `inquire: off`: three workers are each locked for themselves and wait for the next: a deadlock.
//! - `failed: to-newcomers`: as published, only a new request gets FAILED, not one that was the earliest
//!   until an earlier one came. That one never learns that it cannot succeed and keeps its other
//!   members. With four workers this can be a deadlock.
//!
//! # No fencing token
//! The lock goes to whoever locks its quorum first, and an earlier timestamp that arrives late gets it
//! later. So timestamps do not grow from holder to holder. A bank that compared them would refuse the
//! rightful holder.
//!
//! # What is not modelled
//! The paper assumes that the network loses nothing and delivers in order. A worker forgets in a crash
//! for whom it was locked, so two workers may then have the lock. If a member stays down, those that
//! asked it wait for ever and keep their other members locked: a quorum is small, but it needs every
//! member.

mod view;

use std::collections::VecDeque;

use faultline_arenas::card::Item;
use faultline_arenas::lock::workload::WORKERS;
use faultline_arenas::lock::{IGNORED, Job, Lock, Progress, WORKLOAD};
use faultline_arenas::settings::{Knobs, Settings, Switch, choice, mistake};
use faultline_arenas::wording::{MessageWords, says};
use faultline_arenas::{Never, Row, actor};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, Delivery, Link, NodeId, Rule};

use super::LATENCY;
use super::clock::{Clock, Stamp};
use super::quorum::quorum;

pub(crate) const KNOBS: Knobs = Knobs { switches: &SWITCHES, quantities: &WORKLOAD };

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Maekawa {
    workers: u8,
    /// Whether a member sends INQUIRE when an earlier request comes.
    inquires: bool,
    /// Whether a request that is no longer the earliest gets FAILED.
    tells_displaced: bool,
}

impl Maekawa {
    pub fn of(settings: &Settings) -> Maekawa {
        Maekawa {
            workers: settings.count_of(&WORKERS) as u8,
            inquires: settings.is_at(&INQUIRE, "on"),
            tells_displaced: settings.is_at(&FAILED, "to-all-later"),
        }
    }
}

/// A worker's state, both as a requester of the lock and as a member of quorums.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Client {
    clock: Clock,
    /// This worker's request, until it releases the lock.
    request: Option<Stamp>,
    /// The quorum members that are not locked for `request`, sorted. When none is left, the worker holds the lock.
    awaited: Vec<NodeId>,
    /// The members in `awaited` that have sent FAILED or were relinquished, sorted.
    refused: Vec<NodeId>,
    /// The members whose INQUIRE this worker has not answered yet.
    asking: Vec<NodeId>,
    /// The request that this worker, as a quorum member, is locked for.
    locked: Option<Stamp>,
    /// Whether this member has sent INQUIRE about the request in `locked`.
    inquired: bool,
    /// The requests that wait for this member, sorted by timestamp.
    waiting: Vec<Stamp>,
}

impl Client {
    /// Returns whether the worker has requested the lock or holds it.
    pub fn wants(&self) -> bool {
        self.request.is_some()
    }

    pub fn has_lock(&self) -> bool {
        self.wants() && self.awaited.is_empty()
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Says {
    Request,
    Locked,
    Failed,
    Inquire,
    Relinquish,
    Release,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Message {
    says: Says,
    of: Stamp,
    from: NodeId,
}

impl Dated for Message {}

impl faultline_arenas::wording::Worded for Message {
    fn as_vote(&self) -> Option<bool> {
        matches!(self.says, Says::Locked).then_some(true)
    }

    fn words(&self) -> MessageWords {
        let of = self.of;
        match self.says {
            Says::Request => says!("REQUEST {of}", "asks {} for the lock", "向 {} 申请锁"),
            Says::Locked => says!("LOCKED {of}", "locks itself for {}", "为 {} 锁定自己"),
            Says::Failed => says!(
                "FAILED {of}",
                "tells {} that another request comes first",
                "告诉 {} 另有请求排在前面"
            ),
            Says::Inquire => says!(
                "INQUIRE {of}",
                "asks {} whether it can succeed, since an earlier request has come",
                "来了更早的请求，询问 {} 是否还能成功"
            ),
            Says::Relinquish => says!(
                "RELINQUISH {of}",
                "gives {} back for the earlier request",
                "让出 {}，给更早的请求"
            ),
            Says::Release => says!(
                "RELEASE {of}",
                "tells {} that it has released the lock",
                "告诉 {} 自己已释放锁"
            ),
        }
    }
}

/// The messages that a worker sends in a step. Those addressed to itself are handled in the same step.
struct Outbox {
    me: NodeId,
    to_itself: VecDeque<Message>,
    to_others: Vec<(NodeId, Message)>,
}

impl Outbox {
    fn of(me: NodeId) -> Outbox {
        Outbox { me, to_itself: VecDeque::new(), to_others: Vec::new() }
    }

    fn say(&mut self, to: NodeId, says: Says, of: Stamp) {
        let message = Message { says, of, from: self.me };
        if to == self.me {
            self.to_itself.push_back(message);
        } else {
            self.to_others.push((to, message));
        }
    }
}

type Cx<'a, 'w> = super::Cx<'a, 'w, Maekawa>;

impl Lock for Maekawa {
    type Client = Client;
    type Disk = ();
    type Timer = Never;

    fn link(&self) -> Link {
        Link { delivery: Delivery::Fifo, latency: LATENCY }
    }

    fn acquire(&self, client: &mut Client, _: Job, cx: &mut Cx) -> (Rule, Progress) {
        send(self.want(client, cx.me()), cx);
        (Rule("request"), Progress::Pending)
    }

    fn release(&self, client: &mut Client, _: Job, cx: &mut Cx) {
        send(self.give_back(client, cx.me()), cx);
    }

    fn on_message(
        &self,
        client: &mut Client,
        _: Option<Job>,
        message: &actor::Message,
        cx: &mut Cx,
    ) -> (Rule, Progress) {
        let Some(message) = message.get::<Message>() else { return IGNORED };
        let rule = match message.says {
            Says::Request => "on_request",
            Says::Locked => "on_locked",
            Says::Failed => "on_failed",
            Says::Inquire => "on_inquire",
            Says::Relinquish => "on_relinquish",
            Says::Release => "on_release",
        };
        let had = client.has_lock();
        send(self.hear(client, cx.me(), *message), cx);
        let granted = client.has_lock() && !had;
        let progress = Progress::Granted { fence: None, lease: None };
        (Rule(rule), if granted { progress } else { Progress::Pending })
    }

    fn glance(&self, client: &Client) -> Vec<Row> {
        view::rows(client)
    }

    fn items(&self, client: &Client, _: &[NodeId]) -> Vec<Item> {
        view::items(client, self.workers)
    }
}

fn send(messages: Vec<(NodeId, Message)>, cx: &mut Cx) {
    for (to, message) in messages {
        cx.send(to, message);
    }
}

impl Maekawa {
    /// Requests the lock. Returns the messages to others.
    pub fn want(&self, client: &mut Client, me: NodeId) -> Vec<(NodeId, Message)> {
        let mut out = Outbox::of(me);
        self.request(client, &mut out);
        self.settle(client, out)
    }

    /// Releases the lock. Returns the messages to others.
    pub fn give_back(&self, client: &mut Client, me: NodeId) -> Vec<(NodeId, Message)> {
        let mut out = Outbox::of(me);
        if let Some(own) = client.request.take() {
            for member in quorum(me, self.workers) {
                out.say(member, Says::Release, own);
            }
        }
        self.settle(client, out)
    }

    /// Handles a message. Returns the messages to others.
    pub fn hear(
        &self,
        client: &mut Client,
        me: NodeId,
        message: Message,
    ) -> Vec<(NodeId, Message)> {
        let mut out = Outbox::of(me);
        self.handle(client, message, &mut out);
        self.settle(client, out)
    }

    /// Handles the messages that a worker has sent to itself. Returns the messages to others.
    fn settle(&self, client: &mut Client, mut out: Outbox) -> Vec<(NodeId, Message)> {
        while let Some(message) = out.to_itself.pop_front() {
            self.handle(client, message, &mut out);
        }
        out.to_others
    }

    fn handle(&self, client: &mut Client, Message { says, of, from }: Message, out: &mut Outbox) {
        match says {
            Says::Request => self.on_request(client, of, out),
            Says::Locked => on_locked(client, of, from),
            Says::Failed => on_failed(client, of, from, out),
            Says::Inquire => on_inquire(client, of, from, out),
            Says::Relinquish => on_relinquish(client, of, out),
            Says::Release => on_release(client, of, out),
        }
    }

    /// Asks every member of the quorum, with a number higher than any seen.
    fn request(&self, client: &mut Client, out: &mut Outbox) {
        let own = client.clock.tick(out.me);
        client.request = Some(own);
        client.awaited = quorum(out.me, self.workers);
        client.refused.clear();
        client.asking.clear();
        for member in &client.awaited {
            out.say(*member, Says::Request, own);
        }
    }

    /// Locks this member for a request, or queues the request if the member is already locked.
    fn on_request(&self, client: &mut Client, of: Stamp, out: &mut Outbox) {
        client.clock.hear(of);
        let Some(current) = client.locked else { return lock(client, of, out) };
        let first = client.waiting.first().copied();
        if of < current && first.is_none_or(|first| of < first) {
            let displaced = first.filter(|first| *first < current && self.tells_displaced);
            displaced.into_iter().for_each(|first| out.say(first.node, Says::Failed, first));
            if self.inquires && !client.inquired {
                client.inquired = true;
                out.say(current.node, Says::Inquire, current);
            }
        } else {
            out.say(of.node, Says::Failed, of);
        }
        put(&mut client.waiting, of);
    }
}

/// Locks this member for the request `of`, and sends LOCKED.
fn lock(client: &mut Client, of: Stamp, out: &mut Outbox) {
    client.locked = Some(of);
    client.inquired = false;
    out.say(of.node, Says::Locked, of);
}

/// Unlocks this member, and locks it for the earliest waiting request, if any.
fn pass_on(client: &mut Client, out: &mut Outbox) {
    client.locked = None;
    if !client.waiting.is_empty() {
        let next = client.waiting.remove(0);
        lock(client, next, out);
    }
}

/// Puts the relinquished request back in the queue, and locks this member for the earliest one.
fn on_relinquish(client: &mut Client, of: Stamp, out: &mut Outbox) {
    if client.locked == Some(of) {
        put(&mut client.waiting, of);
        pass_on(client, out);
    }
}

/// Frees this member after a release, and locks it for the next waiting request, if any.
fn on_release(client: &mut Client, of: Stamp, out: &mut Outbox) {
    if client.locked == Some(of) {
        pass_on(client, out);
    }
}

/// Records that a member is locked for this worker's request. Once all members are, the worker holds the lock.
fn on_locked(client: &mut Client, of: Stamp, from: NodeId) {
    if client.request == Some(of) {
        client.awaited.retain(|member| *member != from);
        client.refused.retain(|member| *member != from);
    }
}

/// Records that another request comes first at a member, and answers every pending INQUIRE with RELINQUISH.
fn on_failed(client: &mut Client, of: Stamp, from: NodeId, out: &mut Outbox) {
    if client.request == Some(of) && client.awaited.contains(&from) {
        put(&mut client.refused, from);
        for member in std::mem::take(&mut client.asking) {
            relinquish(client, of, member, out);
        }
    }
}

/// Answers INQUIRE with RELINQUISH if the worker knows that it cannot succeed. Otherwise defers the answer.
fn on_inquire(client: &mut Client, of: Stamp, from: NodeId, out: &mut Outbox) {
    let is_open = client.request == Some(of) && !client.has_lock();
    if !is_open || client.awaited.contains(&from) {
        return;
    }
    if client.refused.is_empty() {
        put(&mut client.asking, from);
    } else {
        relinquish(client, of, from, out);
    }
}

fn relinquish(client: &mut Client, of: Stamp, member: NodeId, out: &mut Outbox) {
    put(&mut client.awaited, member);
    put(&mut client.refused, member);
    out.say(member, Says::Relinquish, of);
}

/// Inserts `one` into a sorted vector, unless it is already there.
fn put<T: Ord>(all: &mut Vec<T>, one: T) {
    if let Err(place) = all.binary_search(&one) {
        all.insert(place, one);
    }
}

const SWITCHES: [Switch; 2] = [INQUIRE, FAILED];

const INQUIRE: Switch = Switch {
    name: "inquire",
    title: Text::new("INQUIRE", "INQUIRE 询问"),
    gloss: Text::new(
        "What a member does when an earlier request comes than the one it is locked for.",
        "成员已为某个请求锁定，又来了更早的请求时怎么办。",
    ),
    values: &[
        choice(
            "on",
            Text::new("on", "开"),
            Text::new(
                "It asks the later request to give it back if that cannot succeed.",
                "询问较晚的请求：如果不能成功，就把它让出来。",
            ),
        ),
        mistake(
            "off",
            Text::new("off", "关"),
            Text::new(
                "Nobody gives a member back, and three workers may wait for each other: a \
                 deadlock.",
                "谁也不让出成员，三个 worker 就可能互相等待而死锁。",
            ),
        ),
    ],
};

const FAILED: Switch = Switch {
    name: "failed",
    title: Text::new("Who is told FAILED", "FAILED 发给谁"),
    gloss: Text::new(
        "Which requests a member tells that another comes first.",
        "成员会把“另有请求排在前面”告诉哪些请求。",
    ),
    values: &[
        choice(
            "to-all-later",
            Text::new("all later requests", "所有较晚的请求"),
            Text::new(
                "Sanders, 1987: also a request that was first until an earlier one came.",
                "Sanders 1987：原本排第一、后来被更早的请求超过的，也会收到。",
            ),
        ),
        mistake(
            "to-newcomers",
            Text::new("only new requests", "只发给新来的请求"),
            Text::new(
                "As published in 1985: a request that is no longer first is not told, and \
                 keeps members that others need.",
                "如 1985 年论文所述：不再排第一的请求收不到通知，便一直占着别人需要的成员。",
            ),
        ),
    ],
};
