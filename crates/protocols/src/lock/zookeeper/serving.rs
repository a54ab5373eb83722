//! ZooKeeper as a node of the arena. It saves its state before it answers.

use std::ops::RangeInclusive;

use faultline_arenas::actor::{self, Actor, Seen};
use faultline_arenas::card::{Card, RecordKind, Stamp, StateBar};
use faultline_arenas::connection::{self, Ticket};
use faultline_arenas::ledger::Score;
use faultline_arenas::lock::{ORDER, cards, worker_of};
use faultline_arenas::wording::{Phrase, Timed, TimerWords};
use faultline_arenas::{Glance, Row};
use faultline_kernel::services::zookeeper::{
    ConnectionId, Path, Request, Server, SessionId, State, Timeouts, ToClient, ToServer, Txn, Zxid,
};
use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, Rule, Span, phrase, rule};

use super::{Message, lock_path};
use crate::lock::record;

/// The range of session time-outs that the server grants: 2 to 20 ticks of 2 s.
pub(super) const TIMEOUTS_MS: RangeInclusive<u32> = 4_000..=40_000;

pub(crate) struct ZooKeeper {
    /// The folders that an operator has created.
    pub folders: Vec<Path>,
}

/// The timer that fires when a session expires.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Expiry(SessionId);

impl Timed for Expiry {
    fn words(&self) -> TimerWords {
        TimerWords::new(
            "session-",
            Text::new("session {} expires", "会话 {} 过期"),
            Text::new(
                "{it} has not heard from session {} in time",
                "{it}没有及时收到会话 {} 的心跳",
            ),
        )
        .of(self.0)
        .ends_lease()
    }
}

type Cx<'a, 'w> = actor::Cx<'a, 'w, ZooKeeper>;

/// An adapter that keeps the time-outs of sessions as the node's timers.
struct SessionTimers<'c, 'a, 'w>(&'c mut Cx<'a, 'w>);

impl Timeouts for SessionTimers<'_, '_, '_> {
    fn start(&mut self, session: SessionId, ms: u32) {
        self.0.set_timer(Expiry(session), Span::ms(ms.into()));
    }

    fn stop(&mut self, session: SessionId) {
        self.0.cancel_timer(Expiry(session));
    }
}

impl Actor for ZooKeeper {
    type Memory = Server;
    type Disk = State;
    type Timer = Expiry;

    fn new_disk(&self) -> State {
        let mut state = State::new(SessionId(1));
        for path in self.folders.iter().cloned() {
            let txn = Txn::Create { path, data: None, owner: None, with_stat: false };
            state.apply(&txn, &mut Vec::new());
        }
        state
    }

    fn boot(&self, cx: &mut Cx) -> Server {
        Server::start(cx.disk().clone(), TIMEOUTS_MS, &mut SessionTimers(cx))
    }

    fn on_message(
        &self,
        server: &mut Server,
        from: NodeId,
        message: &actor::Message,
        cx: &mut Cx,
    ) -> Rule {
        match connection::read(message) {
            Some((ticket, Message::ToServer(connection, packet))) => {
                rule!(receive(server, number(from, *connection), ticket, packet, cx))
            }
            _ => Rule("ignore"),
        }
    }

    fn on_timer(&self, server: &mut Server, Expiry(session): Expiry, cx: &mut Cx) -> Rule {
        rule!(expire(server, session, cx))
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let Some(server) = node.memory else { return Glance::default() };
        let state = server.state();
        let nodes = state.paths().filter_map(|path| {
            let stat = state.stat(path)?;
            let data = state.data(path)?.as_ref()?;
            let owner = stat.ephemeral_owner?;
            let session = Text::new("{}, session {}", "{}，会话 {}");
            let data = String::from_utf8_lossy(data);
            Some(Row::new(&**path, session.with([data.into(), owner.into()])))
        });
        let sessions = state.sessions().filter_map(|(session, _)| {
            let left = node.remaining(&Expiry(session))?;
            let expires = Text::new("expires in {}", "{}后过期");
            let session = Text::new("session {}", "会话 {}").with([session.into()]);
            Some(Row::new(session, expires.with([Phrase::Time(left)])))
        });
        let watches =
            server.watches().map(|(_, path)| Row::new(Text::new("watched", "被监听"), &**path));
        Glance::of(nodes.chain(sessions).chain(watches), [])
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let state = node.memory.map_or(node.disk, Server::state);
        // Collect the lock's single node, or the nodes of its queue sorted by sequence number.
        let mut nodes: Vec<(Option<u64>, _, _)> = Vec::new();
        for path in state.paths() {
            if let Some(session) = state.stat(path).and_then(|stat| stat.ephemeral_owner) {
                let worker = state.data(path).and_then(|data| worker_of(data.as_ref()?));
                let at = nodes.partition_point(|(number, ..)| *number < sequence(path));
                nodes.insert(at, (sequence(path), worker, session));
            }
        }
        let left = nodes.first().and_then(|&(.., session)| node.remaining(&Expiry(session)));
        let (mut queue, mut bars) = (Vec::new(), Vec::new());
        for (at, &(number, worker, session)) in nodes.iter().enumerate() {
            let Some(number) = number else { continue };
            // A client knows only the latest node of its session.
            if nodes[at + 1..].iter().any(|&(.., later)| later == session) {
                let orphan = phrase!("{}: orphan", "{}：孤儿", number);
                let full = phrase!(
                    "number {} is an orphan: its creator does not know it",
                    "{} 号是孤儿节点：创建者不知道它是自己的",
                    number
                );
                bars.push(StateBar {
                    lane: None,
                    stamp: Stamp::Wrong,
                    texts: [full, orphan.clone()],
                });
                queue.push((orphan, worker));
                continue;
            }
            queue.push((number.into(), worker));
            if let Some((Some(ahead), ..)) = nodes[..at].last() {
                let full = phrase!("number {}, behind {}", "{} 号，排在 {} 号之后", number, ahead);
                let texts = [full, phrase!("number {}", "{} 号", number)];
                bars.push(StateBar { lane: worker, stamp: Stamp::Tentative, texts });
            }
        }
        let watches = node.memory.into_iter().flat_map(Server::watches).map(|(by, path)| {
            (sequence(path).map_or(phrase!("all", "全部"), Phrase::from), Some(self::node(by)))
        });
        let mut items = vec![cards::lock(holder(state), left, None)];
        items.extend(cards::queue(cards::QUEUE, queue));
        items.extend(cards::queue(cards::WATCHES, watches.collect()));
        let name = match nodes.first() {
            Some((Some(number), ..)) => format!("order-{ORDER}/lock-{number}"),
            _ => format!("/locks/order-{ORDER}"),
        };
        let card = Card { bars, ..cards::server(node.memory.is_some(), items) };
        cards::recorded(card, RecordKind::Znode, name, None)
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        record::report(node.id, node.memory.and_then(|server| holder(server.state())), score);
    }
}

/// Handles a client's packet.
fn receive(
    server: &mut Server,
    from: ConnectionId,
    ticket: Option<Ticket>,
    packet: &ToServer,
    cx: &mut Cx,
) {
    let before = TreeSummary::of(server);
    let mut out = server.receive(from, packet, &mut SessionTimers(cx));
    if matches!(packet, ToServer::Request { request: Request::Close, .. }) {
        // The client has closed the connection itself.
        out.retain(|(_, packet)| *packet != ToClient::HangUp);
    }
    publish(server, before, record::deletes, out, ticket, cx);
}

/// Ends a session that has timed out, and deletes its ephemeral nodes.
fn expire(server: &mut Server, session: SessionId, cx: &mut Cx) {
    let before = TreeSummary::of(server);
    let out = server.expire(session, &mut SessionTimers(cx));
    publish(server, before, record::expires, out, None, cx);
}

/// A summary of the server's state, which is compared before and after a step to detect changes.
struct TreeSummary {
    zxid: Zxid,
    holder: Option<NodeId>,
}

impl TreeSummary {
    fn of(server: &Server) -> TreeSummary {
        TreeSummary { zxid: server.state().zxid(), holder: holder(server.state()) }
    }
}

/// Reports a change of holder, saves the state, and only then sends the packets in `out`. A reply carries
/// the `ticket` of its request.
fn publish(
    server: &Server,
    before: TreeSummary,
    goes: fn(NodeId, &mut Cx),
    out: Vec<(ConnectionId, ToClient)>,
    ticket: Option<Ticket>,
    cx: &mut Cx,
) {
    let after = TreeSummary::of(server);
    record::advances(before.holder, after.holder, goes, cx);
    // Sync before any reply, or a crash could forget a granted lock and reuse its zxid, the fencing token.
    if after.zxid != before.zxid {
        cx.save(server.state().clone());
    }
    for (to, packet) in out {
        let ticket = match packet {
            ToClient::Event(_) | ToClient::HangUp => None,
            _ => ticket,
        };
        connection::send(node(to), ticket, Message::ToClient(to.0 as u32, packet), cx);
    }
}

/// Combines a worker and its connection number into an identifier that is unique across workers.
fn number(worker: NodeId, connection: u32) -> ConnectionId {
    ConnectionId(u64::from(worker.0) << 32 | u64::from(connection))
}

fn node(connection: ConnectionId) -> NodeId {
    NodeId((connection.0 >> 32) as u8)
}

/// Parses the ten-digit sequence number that ZooKeeper appends to a node's name.
pub(super) fn sequence(name: &str) -> Option<u64> {
    name.get(name.len().checked_sub(10)?..)?.parse().ok()
}

/// Returns the lock's holder: the worker named in the data of the lock's node, or of the first node in its queue.
fn holder(state: &State) -> Option<NodeId> {
    let lock = lock_path(ORDER);
    let first = state.children(&lock).min_by_key(|name| sequence(name));
    let data = match first {
        Some(name) => state.data(&format!("{lock}/{name}")),
        None => state.data(&lock),
    };
    worker_of(data?.as_ref()?)
}
