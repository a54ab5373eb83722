//! etcd as a node of the arena. It saves its state before it answers.

use faultline_arenas::actor::{self, Actor, Seen};
use faultline_arenas::card::{Card, RecordKind};
use faultline_arenas::ledger::Score;
use faultline_arenas::lock::{ORDER, cards, worker_of};
use faultline_arenas::wording::{Phrase, Timed, TimerWords};
use faultline_arenas::{Glance, Row};
use faultline_kernel::services::etcd::{
    ClientId, Deadlines, Keys, LeaseId, Range, Request, Revision, Server, State, ToClient,
};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Rule, Span, phrase, rule};

use super::{LEASE, Message, prefix};
use crate::lock::record;

pub(crate) struct Etcd;

#[derive(Clone, Debug, PartialEq, Eq, Hash, Default)]
pub(crate) struct Disk {
    state: State,
    /// The Raft term, which grows with each start of the server.
    raft_term: u64,
}

impl Dated for Disk {}

/// The timer that fires when a lease expires.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Expiry(LeaseId);

impl Timed for Expiry {
    fn words(&self) -> TimerWords {
        TimerWords::new(
            "lease-",
            Text::new("lease {} expires", "租约 {} 过期"),
            Text::new("{it} got no renewal of lease {} in time", "{it}没有及时收到租约 {} 的续期"),
        )
        .of(self.0)
        .ends_lease()
    }
}

type Cx<'a, 'w> = actor::Cx<'a, 'w, Etcd>;

/// An adapter that keeps the deadlines of leases as the node's timers.
struct LeaseTimers<'c, 'a, 'w>(&'c mut Cx<'a, 'w>);

impl Deadlines for LeaseTimers<'_, '_, '_> {
    fn start(&mut self, lease: LeaseId, seconds: u32) {
        self.0.set_timer(Expiry(lease), Span::s(seconds.into()));
    }

    fn stop(&mut self, lease: LeaseId) {
        self.0.cancel_timer(Expiry(lease));
    }

    fn left(&self, lease: LeaseId) -> u64 {
        self.0.remaining(Expiry(lease)).unwrap_or_default().as_ms() / 1_000
    }
}

impl Actor for Etcd {
    type Memory = Server;
    type Disk = Disk;
    type Timer = Expiry;

    fn new_disk(&self) -> Disk {
        Disk::default()
    }

    fn boot(&self, cx: &mut Cx) -> Server {
        let Disk { state, raft_term } = cx.disk().clone();
        let raft_term = raft_term + 1;
        cx.save(Disk { state: state.clone(), raft_term });
        Server::start(state, raft_term, &mut LeaseTimers(cx))
    }

    fn on_message(
        &self,
        server: &mut Server,
        from: NodeId,
        message: &actor::Message,
        cx: &mut Cx,
    ) -> Rule {
        match message.get() {
            Some(Message::ToServer(number, request)) => {
                rule!(receive(server, from, *number, request, cx))
            }
            _ => Rule("ignore"),
        }
    }

    fn on_timer(&self, server: &mut Server, Expiry(lease): Expiry, cx: &mut Cx) -> Rule {
        rule!(expire(server, lease, cx))
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let Some(server) = node.memory else { return Glance::default() };
        let state = server.state();
        let keys = state.iter().map(|pair| {
            let revision = Text::new("{}, revision {}", "{}，修订号 {}");
            let values = [(&pair.value).into(), pair.create_revision.into()];
            Row::new(&*pair.key, revision.with(values))
        });
        let leases = state.leases().filter_map(|(lease, _)| {
            let left = node.remaining(&Expiry(lease))?;
            let expires = Text::new("expires in {}", "{}后过期");
            Some(Row::new(LEASE.with([lease.into()]), expires.with([Phrase::Time(left)])))
        });
        let watches = server
            .watches()
            .map(|(_, watching)| Row::new(Text::new("watched", "被监听"), &watching.keys));
        let revision = Row::new(Text::new("revision", "修订号"), state.revision());
        Glance::of([revision].into_iter().chain(keys).chain(leases).chain(watches), [])
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let state = node.memory.map_or(&node.disk.state, Server::state);
        let keys = state.range(&Range { limit: None, ..Range::oldest(prefix(ORDER)) });
        let left = keys.first().and_then(|first| node.remaining(&Expiry(first.lease?)));
        let queue =
            keys.iter().map(|it| (it.create_revision.into(), worker_of(it.value.as_bytes())));
        let watches = node.memory.into_iter().flat_map(Server::watches).map(|(client, watch)| {
            let key = keys.iter().find(|it| watch.keys == Keys::One(it.key.clone()));
            let text = key.map_or(phrase!("gone", "已删除"), |it| it.create_revision.into());
            (text, Some(NodeId(client.0)))
        });
        let mut items = vec![cards::lock(holder(state), left, None)];
        items.extend(cards::queue(cards::QUEUE, queue.collect()));
        items.extend(cards::queue(cards::WATCHES, watches.collect()));
        let revision =
            keys.first().map(|first| phrase!("rev {}", "修订号 {}", first.create_revision));
        cards::recorded(
            cards::server(node.memory.is_some(), items),
            RecordKind::Key,
            format!("lock/order-{ORDER}/"),
            revision,
        )
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        record::report(node.id, node.memory.and_then(|server| holder(server.state())), score);
    }
}

/// Handles a client's request.
fn receive(server: &mut Server, from: NodeId, number: u32, request: &Request, cx: &mut Cx) {
    let before = StoreSummary::of(server);
    let out = server.receive(ClientId(from.0), number, request, &mut LeaseTimers(cx));
    publish(server, before, record::deletes, out, cx);
}

/// Ends a lease that was not renewed in time, and deletes its keys.
fn expire(server: &mut Server, lease: LeaseId, cx: &mut Cx) {
    let before = StoreSummary::of(server);
    let out = server.expire(lease, &mut LeaseTimers(cx));
    publish(server, before, record::expires, out, cx);
}

/// A summary of the server's state, which is compared before and after a step to detect changes.
struct StoreSummary {
    revision: Revision,
    leases: usize,
    next_lease: LeaseId,
    holder: Option<NodeId>,
}

impl StoreSummary {
    fn of(server: &Server) -> StoreSummary {
        let state = server.state();
        StoreSummary {
            revision: state.revision(),
            leases: state.leases().count(),
            next_lease: state.next_lease(),
            holder: holder(state),
        }
    }
}

/// Reports a change of holder, saves the state, and only then sends the messages in `out`.
fn publish(
    server: &Server,
    before: StoreSummary,
    goes: fn(NodeId, &mut Cx),
    out: Vec<(ClientId, ToClient)>,
    cx: &mut Cx,
) {
    let after = StoreSummary::of(server);
    record::advances(before.holder, after.holder, goes, cx);
    let kept = |seen: &StoreSummary| (seen.revision, seen.leases, seen.next_lease);
    if kept(&after) != kept(&before) {
        cx.save(Disk { state: server.state().clone(), raft_term: server.raft_term() });
    }
    for (to, answer) in out {
        cx.send(NodeId(to.0), Message::ToClient(answer));
    }
}

/// Returns the lock's holder: the worker named in the value of the oldest key.
fn holder(state: &State) -> Option<NodeId> {
    let first = state.range(&Range::oldest(prefix(ORDER))).into_iter().next()?;
    worker_of(first.value.as_bytes())
}
