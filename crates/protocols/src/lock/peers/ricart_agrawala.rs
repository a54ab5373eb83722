//! Ricart and Agrawala's mutual exclusion: ask everybody, and enter when all have replied.
//!
//! Source: G. Ricart and A. K. Agrawala, "An Optimal Algorithm for Mutual Exclusion in Computer
//! Networks", 1981.
//!
//! - To request the lock, a worker takes a number higher than any it has seen and sends REQUEST to all
//!   others.
//! - A worker that receives a REQUEST replies at once, unless it has the lock, or wants it with a lower
//!   number. Then it defers its reply. If numbers are equal, the lower node comes first.
//! - A worker has the lock when all others have replied. To release it, the worker sends the deferred
//!   replies.
//!
//! This takes 2(n − 1) messages, which the paper calls the minimum for symmetric control. O. Carvalho
//! and G. Roucairol ("On Mutual Exclusion in Computer Networks", 1983) often need fewer, Maekawa about
//! √n. Messages may overtake each other.
//!
//! # One crash blocks everybody
//! A dead worker does not reply, and a restarted one has forgotten its deferred replies. Whoever waits
//! for them waits for ever. Protocols that ask a majority do not have this problem (R. H. Thomas, 1979;
//! D. K. Gifford, 1979).
//!
//! # Its mistakes
//! - `ties: reply-to-both`: of two requests with the same number neither waits for the other.
//! - `logical-clock: in-memory`: after a crash a worker counts from the start, so its next number may be
//!   lower than that of a request it has replied to. That worker replies, too, and both have the lock.
//! - `fencing: off`: a dead holder's charge may still arrive while the next holder charges.
//!
//! # The timestamp as a fencing token
//! The lock is granted in the order of timestamps. A holder with timestamp t has replies from all
//! others. By replying, each of them knew t before its own request, or had asked with a later one. So
//! the next holder's timestamp is higher, as long as no clock is forgotten.
//!
//! # What is not modelled
//! The paper assumes that the network loses nothing and nodes do not fail; its suggestions for nodes
//! that join, leave or fail are left out. A REPLY names its request. The paper's does not, so a
//! duplicate would count for the next request. A worker's highest number includes its own requests; the
//! paper's covers only those of others, and its own is one higher. A worker keeps only its clock through
//! a crash.

use faultline_arenas::card::Item;
use faultline_arenas::lock::{FENCING, IGNORED, Job, KEY, Lock, Progress, WORKLOAD};
use faultline_arenas::settings::{Knobs, Settings, Switch, choice, mistake};
use faultline_arenas::wording::{MessageWords, Worded, says};
use faultline_arenas::{Never, Row, actor};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, Delivery, Link, NodeId, Rule, ran};

use super::clock::{Clock, Stamp};
use super::{LATENCY, letters, listed, own_request, peers, requests, row, tally};

pub(crate) const KNOBS: Knobs = Knobs { switches: &SWITCHES, quantities: &WORKLOAD };

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct RicartAgrawala {
    fencing: bool,
    /// Whether the lower node comes first when numbers are equal.
    breaks_ties: bool,
    /// Whether the clock survives a crash.
    durable: bool,
}

impl RicartAgrawala {
    pub(crate) fn of(settings: &Settings) -> RicartAgrawala {
        RicartAgrawala {
            fencing: settings.is_at(&FENCING, "on"),
            breaks_ties: settings.is_at(&TIES, "lower-node"),
            durable: settings.is_at(&LOGICAL_CLOCK, "on-disk"),
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Client {
    /// The highest request number that this worker has seen or used.
    clock: Clock,
    /// This worker's request, until it releases the lock.
    request: Option<Stamp>,
    /// The workers that have not replied to `request`, sorted. When none is left, this worker holds the lock.
    awaited: Vec<NodeId>,
    /// The requests whose replies are deferred, in the order of arrival.
    deferred: Vec<Stamp>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Message {
    Request(Stamp),
    /// The sender lets the request go first.
    Reply {
        to: Stamp,
        from: NodeId,
    },
}

impl Dated for Message {}

impl Worded for Message {
    fn words(&self) -> MessageWords {
        match self {
            Message::Request(stamp) => {
                says!("REQUEST {stamp}", "asks {} for the lock", "向 {} 申请锁")
            }
            Message::Reply { to, .. } => {
                says!("REPLY to {to}", "lets {} go first", "同意 {} 先持有锁")
            }
        }
    }

    fn as_vote(&self) -> Option<bool> {
        matches!(self, Message::Reply { .. }).then_some(true)
    }
}

type Cx<'a, 'w> = super::Cx<'a, 'w, RicartAgrawala>;

impl Lock for RicartAgrawala {
    type Client = Client;
    type Disk = Clock;
    type Timer = Never;

    fn link(&self) -> Link {
        Link { delivery: Delivery::Unordered, latency: LATENCY }
    }

    fn boot(&self, disk: &Clock) -> Client {
        Client { clock: *disk, ..Client::default() }
    }

    fn acquire(&self, client: &mut Client, _: Job, cx: &mut Cx) -> (Rule, Progress) {
        ran!(self.request(client, cx))
    }

    /// Sends the deferred replies.
    fn release(&self, client: &mut Client, _: Job, cx: &mut Cx) {
        client.request = None;
        for stamp in std::mem::take(&mut client.deferred) {
            self.reply(stamp, cx);
        }
    }

    fn on_message(
        &self,
        client: &mut Client,
        _: Option<Job>,
        message: &actor::Message,
        cx: &mut Cx,
    ) -> (Rule, Progress) {
        let Some(message) = message.get() else { return IGNORED };
        match *message {
            Message::Request(stamp) => {
                ran!(self.on_request(client, stamp, cx))
            }
            Message::Reply { to, from } => ran!(self.on_reply(client, to, from)),
        }
    }

    fn glance(&self, client: &Client) -> Vec<Row> {
        [
            row(Text::new("logical clock", "逻辑时钟"), client.clock.to_string()),
            row(Text::new("its own request", "自己的请求"), listed(client.request)),
            row(
                Text::new("waits for replies from", "还在等这些 worker 响应"),
                letters(&client.awaited),
            ),
            row(Text::new("owes a reply to", "尚未响应的请求"), listed(&client.deferred)),
        ]
        .into_iter()
        .flatten()
        .collect()
    }

    fn awaited(&self, client: &Client) -> Option<NodeId> {
        client.awaited.first().copied()
    }

    fn items(&self, client: &Client, peers: &[NodeId]) -> Vec<Item> {
        let own = own_request(if client.awaited.is_empty() { None } else { client.request });
        let deferred = requests(Text::new("owes a reply", "暂缓响应"), &client.deferred);
        [tally(peers, &client.awaited, &[]), own, deferred].into_iter().flatten().collect()
    }

    fn glance_disk(&self, clock: &Clock) -> Vec<Row> {
        let row = Row::new(Text::new("logical clock", "逻辑时钟"), clock);
        self.durable.then_some(row).into_iter().collect()
    }
}

impl RicartAgrawala {
    /// Sends REQUEST to all other workers, with a number higher than any seen.
    fn request(&self, client: &mut Client, cx: &mut Cx) {
        let stamp = client.clock.tick(cx.me());
        self.keep(client, cx);
        client.request = Some(stamp);
        client.awaited = peers(cx);
        for peer in &client.awaited {
            cx.send(*peer, Message::Request(stamp));
        }
    }

    /// Replies to another worker's request, or defers the reply until the release if this worker comes first.
    fn on_request(&self, client: &mut Client, stamp: Stamp, cx: &mut Cx) {
        client.clock.hear(stamp);
        self.keep(client, cx);
        if client.request.is_some_and(|own| self.comes_first(own, stamp)) {
            client.deferred.push(stamp);
        } else {
            self.reply(stamp, cx);
        }
    }

    /// Returns whether the request `own` has priority over `other`.
    fn comes_first(&self, own: Stamp, other: Stamp) -> bool {
        if self.breaks_ties { own < other } else { own.number < other.number }
    }

    fn reply(&self, to: Stamp, cx: &mut Cx) {
        let from = cx.me();
        cx.send(to.node, Message::Reply { to, from });
    }

    /// Records a reply. Once all other workers have replied, this worker holds the lock.
    fn on_reply(&self, client: &mut Client, to: Stamp, from: NodeId) -> Progress {
        let awaited = client.request == Some(to) && client.awaited.contains(&from);
        client.awaited.retain(|peer| !awaited || *peer != from);
        if awaited && client.awaited.is_empty() {
            Progress::Granted { fence: self.fencing.then(|| to.fence()), lease: None }
        } else {
            Progress::Pending
        }
    }

    /// Saves the clock before any message that carries it is sent.
    fn keep(&self, client: &Client, cx: &mut Cx) {
        if self.durable {
            cx.write(|disk| disk.kept = client.clock);
            cx.sync();
        }
    }
}

const SWITCHES: [Switch; 4] = [FENCING, KEY, TIES, LOGICAL_CLOCK];

const TIES: Switch = Switch {
    name: "ties",
    title: Text::new("Equal numbers", "编号相同时"),
    gloss: Text::new(
        "What a worker does when a request has the same number as its own.",
        "请求的编号与自己的相同时，worker 怎么办。",
    ),
    values: &[
        choice(
            "lower-node",
            Text::new("the lower node goes first", "节点号小的优先"),
            Text::new(
                "Number and node together put all requests in one order.",
                "编号加上节点号，所有请求就有唯一的顺序。",
            ),
        ),
        mistake(
            "reply-to-both",
            Text::new("both reply", "双方都响应"),
            Text::new(
                "Neither waits for the other, and both get the lock.",
                "谁也不等谁，于是双方都拿到锁。",
            ),
        ),
    ],
};

const LOGICAL_CLOCK: Switch = Switch {
    name: "logical-clock",
    title: Text::new("Clock", "时钟"),
    gloss: Text::new(
        "Whether a worker’s clock survives a crash.",
        "worker 的逻辑时钟在崩溃后是否保留。",
    ),
    values: &[
        choice(
            "on-disk",
            Text::new("on disk", "写入磁盘"),
            Text::new(
                "It is saved before any message that carries it is sent.",
                "先落盘，再发送带有它的消息。",
            ),
        ),
        mistake(
            "in-memory",
            Text::new("in memory", "只在内存里"),
            Text::new(
                "After a crash the worker counts from the start, and gets ahead of requests \
                 that it replied to.",
                "崩溃后从头计数，于是会抢到自己已经同意的请求前面。",
            ),
        ),
    ],
};
