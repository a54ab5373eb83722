//! Lamport's mutual exclusion: every worker keeps the queue of all requests, and decides from it alone.
//!
//! Source: L. Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System", 1978. The five
//! rules are numbered as in the paper.
//!
//! 1. To request the lock, a worker sends a timestamped request to all others and adds it to its own
//!    queue.
//! 2. A worker that receives a request adds it to its queue and sends a timestamped acknowledgement.
//! 3. To release the lock, a worker removes its request from its queue and tells all others.
//! 4. A worker that receives a release removes the sender's requests from its queue.
//! 5. A worker has the lock when (i) its request is the first in its queue, and (ii) it has received a
//!    later message from every other worker.
//!
//! This takes 3(n − 1) messages.
//!
//! # Its mistakes
//! - `links: unordered`: by rule 5 a later message means that nothing earlier is still under way. So the
//!   paper requires links that deliver in order. If an acknowledgement overtakes a request, both workers
//!   get the lock. If a request overtakes the release before it, rule 4 removes that request, and again
//!   both get it. (If a release overtakes its own request, that stays in the queue, and the others wait
//!   until its sender has had the lock once more.)
//! - `fencing: off`: a dead holder's messages may still arrive. The lock is granted in the order of
//!   timestamps, so the next holder's is always higher and can serve as a token.
//!
//! # What is not modelled
//! The paper assumes that every message arrives and no process fails. Here a worker forgets its clock
//! and all requests in a crash. Then, as after a lost request, two workers may have the lock.

use faultline_arenas::card::Item;
use faultline_arenas::lock::{FENCING, IGNORED, Job, KEY, Lock, Progress, WORKLOAD, cards};
use faultline_arenas::settings::{Knobs, Settings, Switch, choice, mistake};
use faultline_arenas::wording::{MessageWords, Worded, says};
use faultline_arenas::{Never, Row, actor};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, Delivery, Link, NodeId, Rule, ran, rule};

use super::clock::{Clock, Stamp};
use super::{LATENCY, letters, listed, peers, requests, row, tally};

pub(crate) const KNOBS: Knobs = Knobs { switches: &SWITCHES, quantities: &WORKLOAD };

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Lamport {
    fencing: bool,
    /// Whether messages can overtake each other.
    unordered: bool,
}

impl Lamport {
    pub(crate) fn of(settings: &Settings) -> Lamport {
        Lamport {
            fencing: settings.is_at(&FENCING, "on"),
            unordered: settings.is_at(&LINKS, "unordered"),
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Client {
    clock: Clock,
    /// All known requests, including this worker's, sorted by timestamp.
    queue: Vec<Stamp>,
    /// This worker's request, until it releases the lock.
    request: Option<Stamp>,
    /// The workers from which no message with a later timestamp than `request` has arrived, sorted.
    silent: Vec<NodeId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Message {
    /// Rule 1: requests the lock.
    Request(Stamp),
    /// Rule 2: acknowledges a request.
    Ack(Stamp),
    /// Rule 3: releases the lock.
    Release(Stamp),
}

impl Dated for Message {}

impl Worded for Message {
    fn words(&self) -> MessageWords {
        match self {
            Message::Request(stamp) => {
                says!("REQUEST {stamp}", "asks {} for the lock", "向 {} 申请锁")
            }
            Message::Ack(stamp) => {
                says!("ACK {stamp}", "acknowledges {}’s request", "向 {} 确认收到请求")
            }
            Message::Release(stamp) => says!(
                "RELEASE {stamp}",
                "tells {} that it has released the lock",
                "告诉 {} 自己已释放锁"
            ),
        }
    }

    fn as_vote(&self) -> Option<bool> {
        // Any later message serves as a reply.
        Some(true)
    }
}

type Cx<'a, 'w> = super::Cx<'a, 'w, Lamport>;

impl Lock for Lamport {
    type Client = Client;
    type Disk = ();
    type Timer = Never;

    fn link(&self) -> Link {
        let delivery = if self.unordered { Delivery::Unordered } else { Delivery::Fifo };
        Link { delivery, latency: LATENCY }
    }

    fn acquire(&self, client: &mut Client, _: Job, cx: &mut Cx) -> (Rule, Progress) {
        ran!(self.request(client, cx))
    }

    /// Removes this worker's request from its queue, and tells all other workers (rule 3).
    fn release(&self, client: &mut Client, _: Job, cx: &mut Cx) {
        client.request = None;
        client.forget(cx.me());
        let stamp = client.clock.tick(cx.me());
        for peer in peers(cx) {
            cx.send(peer, Message::Release(stamp));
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
        let before = client.may_enter();
        let rule = match *message {
            Message::Request(stamp) => rule!(self.on_request(client, stamp, cx)),
            Message::Ack(stamp) => rule!(self.on_ack(client, stamp)),
            Message::Release(stamp) => rule!(self.on_release(client, stamp)),
        };
        (rule, self.progress(before, client))
    }

    fn glance(&self, client: &Client) -> Vec<Row> {
        [
            row(Text::new("logical clock", "逻辑时钟"), client.clock.to_string()),
            row(Text::new("queue of requests", "请求队列"), listed(&client.queue)),
            row(
                Text::new("waits to hear from", "还在等这些 worker 的更晚消息"),
                letters(&client.silent),
            ),
        ]
        .into_iter()
        .flatten()
        .collect()
    }

    fn awaited(&self, client: &Client) -> Option<NodeId> {
        match client.queue.first() {
            Some(first) if Some(*first) != client.request => Some(first.node),
            _ => client.silent.first().copied(),
        }
    }

    fn items(&self, client: &Client, peers: &[NodeId]) -> Vec<Item> {
        let queue = requests(cards::QUEUE, &client.queue);
        [tally(peers, &client.silent, &[]), queue].into_iter().flatten().collect()
    }
}

impl Lamport {
    /// Queues a timestamped request, and sends it to all other workers (rule 1).
    fn request(&self, client: &mut Client, cx: &mut Cx) {
        let stamp = client.clock.tick(cx.me());
        client.request = Some(stamp);
        client.enqueue(stamp);
        client.silent = peers(cx);
        for peer in &client.silent {
            cx.send(*peer, Message::Request(stamp));
        }
    }

    /// Queues another worker's request, and acknowledges it (rule 2).
    fn on_request(&self, client: &mut Client, stamp: Stamp, cx: &mut Cx) {
        client.note_timestamp(stamp);
        client.enqueue(stamp);
        cx.send(stamp.node, Message::Ack(client.clock.tick(cx.me())));
    }

    fn on_ack(&self, client: &mut Client, stamp: Stamp) {
        client.note_timestamp(stamp);
    }

    /// Removes the sender's requests from the queue (rule 4).
    fn on_release(&self, client: &mut Client, stamp: Stamp) {
        client.note_timestamp(stamp);
        client.forget(stamp.node);
    }

    /// Grants the lock if the condition of rule 5 holds now, but did not hold `before` this step.
    fn progress(&self, before: bool, client: &Client) -> Progress {
        match client.request {
            Some(own) if !before && client.may_enter() => {
                Progress::Granted { fence: self.fencing.then(|| own.fence()), lease: None }
            }
            _ => Progress::Pending,
        }
    }
}

impl Client {
    /// Returns whether this worker's request is first, and all other workers have sent a later message (rule 5).
    fn may_enter(&self) -> bool {
        self.request.is_some()
            && self.queue.first() == self.request.as_ref()
            && self.silent.is_empty()
    }

    /// Advances the clock to a message's timestamp. Stops waiting for the sender if the message is later
    /// than this worker's request.
    fn note_timestamp(&mut self, stamp: Stamp) {
        self.clock.hear(stamp);
        if self.request.is_some_and(|own| own < stamp) {
            self.silent.retain(|peer| *peer != stamp.node);
        }
    }

    fn enqueue(&mut self, stamp: Stamp) {
        if let Err(place) = self.queue.binary_search(&stamp) {
            self.queue.insert(place, stamp);
        }
    }

    fn forget(&mut self, node: NodeId) {
        self.queue.retain(|request| request.node != node);
    }
}

const SWITCHES: [Switch; 3] = [FENCING, KEY, LINKS];

const LINKS: Switch = Switch {
    name: "links",
    title: Text::new("Links between workers", "worker 之间的链路"),
    gloss: Text::new(
        "Whether messages from one worker to another may overtake each other.",
        "同一个 worker 发给另一个 worker 的消息，是否可能后发先到。",
    ),
    values: &[
        choice(
            "fifo",
            Text::new("in order", "先发先到"),
            Text::new(
                "As over one connection: what is sent first arrives first.",
                "像同一条 TCP 连接：先发先到。",
            ),
        ),
        mistake(
            "unordered",
            Text::new("in any order", "不保证顺序"),
            Text::new(
                "An acknowledgement overtakes a request that its receiver should have seen \
                 first.",
                "确认比先发出的请求更早到达，而对方本该先看到那个请求。",
            ),
        ),
    ],
};
