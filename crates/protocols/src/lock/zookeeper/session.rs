//! The client's side of a session: connect, ping, reconnect.

use faultline_arenas::Row;
use faultline_arenas::connection::{self, Connection, Numbering, Ticket};
use faultline_arenas::lock::{IGNORED, Job, Progress};
use faultline_kernel::services::zookeeper::{
    Code, Done, Op, Path, Reply, Request, SessionId, Stat, ToClient, ToServer, Zxid,
};
use faultline_kernel::text::Text;
use faultline_kernel::{Rule, Span, ran};

use super::{Cx, Message, Timer, ZnodeRecipe, ZooKeeperLock};

const RECONNECT: Span = Span::s(1);

#[derive(Clone, Debug, PartialEq, Eq, Hash, Default)]
pub(crate) struct Client {
    line: ConnectionState,
    /// The connect requests of all sessions of an attempt. A connection is identified by its request's ticket.
    connects: Connection,
    /// The packets on the current connection. Each renews the session.
    packets: Connection,
    session: Option<SessionId>,
    owed: AwaitedReplies,
    /// The zxid of the latest transaction that the client knows of.
    pub(super) last_seen: Zxid,
    pub(super) step: RecipeStep,
    /// The client's node in the queue.
    pub(super) node: Option<Path>,
    /// The zxid that created `node`, if it is needed as the fencing token.
    pub(super) created: Option<Zxid>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Default)]
enum ConnectionState {
    #[default]
    Closed,
    Connecting,
    Open,
}

/// The replies that the client still expects. A connection delivers in order, so if a ping is answered
/// before an earlier request, a packet was dropped.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Default)]
enum AwaitedReplies {
    #[default]
    Nothing,
    Reply,
    /// A reply to a request, then the answer to a ping.
    ReplyBeforePong,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Default)]
pub(super) enum RecipeStep {
    /// The client creates its node, as soon as there is a session.
    #[default]
    Creating,
    /// The client lost its connection while creating its node, and checks whether the node exists.
    Recovering,
    Looking,
    /// The client asks to be notified when this node is deleted.
    Asking(Path),
    /// The client waits for a notification about this node.
    Waiting(Path),
    Holding,
    /// The client held the lock, and knows that its session has expired.
    Expired,
}

impl Client {
    /// Notes that a packet has come on `connection`. Returns whether the client still uses that one.
    pub(super) fn hears(&mut self, connection: Ticket, cx: &mut Cx) -> bool {
        self.connects.take(connection, Timer::ReadTimeout, cx);
        self.connects.is_current(connection)
    }

    pub(super) fn glance(&self) -> Vec<Row> {
        let Some(session) = self.session else { return Vec::new() };
        let line = match self.line {
            ConnectionState::Closed => Text::new("down", "已断开"),
            ConnectionState::Connecting => Text::new("connecting", "正在连接"),
            ConnectionState::Open => Text::new("up", "已连接"),
        };
        let mut rows = vec![
            Row::new(Text::new("session", "会话"), session),
            Row::new(Text::new("connection", "连接"), line),
        ];
        let node = self.node.as_ref();
        rows.extend(node.map(|node| Row::new(Text::new("its node", "自己的节点"), node)));
        if let RecipeStep::Asking(path) | RecipeStep::Waiting(path) = &self.step {
            rows.push(Row::new(Text::new("watches", "正在监听"), path));
        }
        rows
    }
}

impl ZooKeeperLock {
    /// Opens a session, which is the first step of acquiring the lock.
    pub(super) fn open_session(&self, client: &mut Client, job: Job, cx: &mut Cx) {
        *client = Client { connects: client.connects.in_epoch(job.id.number), ..Client::default() };
        self.connect(client, cx);
    }

    /// Opens a connection, for the old session if there is one.
    pub(super) fn connect(&self, client: &mut Client, cx: &mut Cx) {
        client.connects.ask(Timer::ReadTimeout, self.part_of_timeout(2), cx);
        client.packets = Connection::new(Numbering::InOrder, 0);
        client.line = ConnectionState::Connecting;
        client.owed = AwaitedReplies::Nothing;
        cx.cancel_timer(Timer::Ping);
        let Client { session, last_seen, .. } = *client;
        let timeout_ms = u32::try_from(self.timeout.as_ms()).unwrap_or(u32::MAX);
        self.send(client, ToServer::Connect { session, timeout_ms, last_seen }, cx);
    }

    fn send(&self, client: &mut Client, packet: ToServer, cx: &mut Cx) {
        let ticket = client.packets.renew(Timer::SinceSent, self.timeout, cx);
        if client.line == ConnectionState::Open {
            cx.set_timer(Timer::Ping, self.part_of_timeout(1));
        }
        let message = Message::ToServer(client.connects.ticket().pack(), packet);
        connection::send(cx.server(0), Some(ticket), message, cx);
    }

    fn part_of_timeout(&self, thirds: u64) -> Span {
        Span::us(self.timeout.as_us() * thirds / 3)
    }

    /// Sends a request if there is a connection. All requests can use the same `xid`, because the client
    /// waits for one at a time and replies come in order.
    pub(super) fn ask(&self, client: &mut Client, request: Request, cx: &mut Cx) {
        if client.line == ConnectionState::Open {
            client.owed = AwaitedReplies::Reply;
            self.send(client, ToServer::Request { xid: 1, request }, cx);
        }
    }

    pub(super) fn write(&self, client: &mut Client, op: Op, cx: &mut Cx) {
        self.ask(client, Request::Write(op), cx);
    }

    /// Ends the session. Without a connection it is left to expire.
    pub(super) fn close_session(&self, client: &mut Client, cx: &mut Cx) {
        self.ask(client, Request::Close, cx);
        for timer in [Timer::Ping, Timer::ReadTimeout, Timer::Reconnect, Timer::SinceSent] {
            cx.cancel_timer(timer);
        }
        client.connects.abandon();
        *client = Client { connects: client.connects, ..Client::default() };
    }

    /// Sends a heartbeat, because the client has sent nothing for a third of the session time-out.
    pub(super) fn ping(&self, client: &mut Client, cx: &mut Cx) {
        if client.owed == AwaitedReplies::Reply {
            client.owed = AwaitedReplies::ReplyBeforePong;
        }
        self.send(client, ToServer::Ping, cx);
    }

    /// Drops the connection, and schedules a reconnect; the session may still be alive. This happens if
    /// ZooKeeper closes the connection, skips a reply, or is silent for two thirds of the time-out.
    pub(super) fn disconnect(&self, client: &mut Client, cx: &mut Cx) {
        client.line = ConnectionState::Closed;
        client.connects.abandon();
        client.packets = Connection::default();
        cx.cancel_timer(Timer::Ping);
        cx.cancel_timer(Timer::ReadTimeout);
        cx.set_timer(Timer::Reconnect, RECONNECT);
    }

    pub(super) fn on_packet(
        &self,
        client: &mut Client,
        job: Job,
        ticket: Option<Ticket>,
        packet: &ToClient,
        cx: &mut Cx,
    ) -> (Rule, Progress) {
        cx.set_timer(Timer::ReadTimeout, self.part_of_timeout(2));
        // A lower bound for the session's remaining time, if this answers the packet that started the
        // timer, or a later one.
        let left =
            ticket.and_then(|ticket| client.packets.take(ticket, Timer::SinceSent, cx)?.left);
        match packet {
            ToClient::Connected { session, .. } => {
                ran!(self.on_connected(client, job, *session, cx))
            }
            ToClient::Expired => ran!(self.on_expired(client, cx)),
            ToClient::HangUp => {
                cx.cancel_timer(Timer::SinceSent);
                ran!(self.disconnect(client, cx))
            }
            ToClient::Pong { .. } if client.owed == AwaitedReplies::ReplyBeforePong => {
                ran!(self.disconnect(client, cx))
            }
            ToClient::Pong { zxid } => ran!(self.on_pong(client, job, *zxid, left, cx)),
            ToClient::Event(event) => match (&self.recipe, &client.step) {
                // A notification is not a grant: the deleted node may have been a waiter's, so list the queue again.
                (ZnodeRecipe::Sequential(_), RecipeStep::Waiting(path)) if *path == event.path => {
                    ran!(self.look(client, job, cx))
                }
                _ => IGNORED,
            },
            ToClient::Reply { zxid, answer, .. } => {
                client.last_seen = *zxid;
                client.owed = AwaitedReplies::Nothing;
                let left = left.unwrap_or(Span::ZERO);
                match self.recipe {
                    ZnodeRecipe::Ephemeral(_) => {
                        ran!(self.on_create_reply(client, answer, left, cx))
                    }
                    ZnodeRecipe::Sequential(recipe) => {
                        self.on_reply(recipe, client, job, (answer, left), cx)
                    }
                }
            }
        }
    }

    /// Continues once the session is open: a new session, or the old one after a lost connection.
    fn on_connected(&self, client: &mut Client, job: Job, session: SessionId, cx: &mut Cx) {
        let again = client.session == Some(session);
        client.session = Some(session);
        client.line = ConnectionState::Open;
        cx.set_timer(Timer::Ping, self.part_of_timeout(1));
        match self.recipe {
            ZnodeRecipe::Ephemeral(_) if client.step == RecipeStep::Creating => {
                self.create(client, job, cx)
            }
            ZnodeRecipe::Ephemeral(_) => {}
            ZnodeRecipe::Sequential(recipe) if again => self.resume(recipe, client, job, cx),
            ZnodeRecipe::Sequential(recipe) => self.enqueue_unless_holding(recipe, client, job, cx),
        }
    }

    /// Handles the answer to a heartbeat, which has renewed the session. A waiting client sets its watch
    /// again if ZooKeeper has a later zxid, since a notification may have been dropped.
    fn on_pong(
        &self,
        client: &mut Client,
        job: Job,
        zxid: Zxid,
        left: Option<Span>,
        cx: &mut Cx,
    ) -> Progress {
        match (&self.recipe, &client.step, left) {
            (_, RecipeStep::Holding, Some(left)) => return Progress::Renewed(left),
            (ZnodeRecipe::Sequential(recipe), RecipeStep::Waiting(_), _)
                if zxid > client.last_seen =>
            {
                self.resume(*recipe, client, job, cx);
            }
            _ => {}
        }
        Progress::Pending
    }

    /// Opens a new session, because the old one has expired and its node is deleted. A worker that held
    /// the lock is told, and decides for itself whether to continue.
    fn on_expired(&self, client: &mut Client, cx: &mut Cx) -> Progress {
        client.session = None;
        client.node = None;
        client.created = None;
        let held = matches!(client.step, RecipeStep::Holding | RecipeStep::Expired);
        client.step = if held { RecipeStep::Expired } else { RecipeStep::Creating };
        self.connect(client, cx);
        if held { Progress::Lost } else { Progress::Pending }
    }
}

pub(super) fn created(answer: &Result<Reply, Code>) -> Option<(&Path, Option<Stat>)> {
    match answer {
        Ok(Reply::Done(Done::Created(path, stat))) => Some((path, *stat)),
        _ => None,
    }
}
