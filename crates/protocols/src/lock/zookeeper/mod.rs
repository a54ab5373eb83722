//! Two locks in ZooKeeper: nodes that are deleted when their creator's session ends.
//!
//! Sources: the ZooKeeper manual, "Recipes and Solutions", Locks, with its note on recoverable errors
//! and the GUID; the ZooKeeper Programmer's Guide on sessions and watches; M. Kleppmann, "How to do
//! distributed locking", 2016, who suggests the zxid as a fencing token.
//!
//! - [`ephemeral`]: whoever creates the node has the lock, and nobody queues.
//! - [`sequential`]: every client creates a numbered node. The lowest has the lock, and every other
//!   client watches the node before its own.
//! - [`session`]: the client's connection, which both use.
//!
//! # Sessions
//! A session lives as long as ZooKeeper hears from the client within the time-out. The client pings
//! every third of it. Two states are easily confused. A client that has heard nothing for two thirds of
//! the time-out is **disconnected**: its session may still be alive, and it reconnects. A client learns that its
//! session has **expired** only from ZooKeeper, after it has reconnected. A paused client notices neither state.
//!
//! # Fencing tokens
//! The token is the zxid that created the node, which grows with every grant. The number in a sequential node's name is
//! not a safe token: it restarts at 0 if the folder is deleted, which Curator's locks allow.
//!
//! # What is not modelled
//! There is one server, with the usual tick of 2 s. Its nodes and sessions survive a crash; connections
//! and watches do not.
//! `/locks`, and for the queue `/locks/order-42`, exist from the start. Each attempt to pay has its own
//! session and closes it at the end. A client that lost its connection waits a second before it
//! reconnects; a real one waits up to a second. A node's data names its owner, but no recipe reads it.
//!
//! TCP loses no packet in the middle of a connection. If you drop one, the client notices at its next
//! ping: a reply is still missing, or the server has a later zxid, which may mean a missed event.

pub(crate) mod ephemeral;
pub(crate) mod sequential;
pub(crate) mod serving;
pub(crate) mod session;
mod words;

use faultline_arenas::actor::{self, Member};
use faultline_arenas::card::Machine;
use faultline_arenas::connection::{self, Ticket};
use faultline_arenas::descriptor::{Descriptor, Formation, Guarantee};
use faultline_arenas::ledger::PaymentId;
use faultline_arenas::lock::{self, ARENA, IGNORED, Job, Lock, ORDER, Progress, labels, released};
use faultline_arenas::settings::Settings;
use faultline_arenas::simulation::Simulation;
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_arenas::wording::{MessageWords, PING, Phrase, Timed, TimerWords, Worded, says};
use faultline_arenas::{Entry, Role, Row};
use faultline_kernel::services::zookeeper::{Done, Op, Path, Reply, Request, ToClient, ToServer};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, Rule, Span, phrase, ran};

use ephemeral::Ephemeral;
use sequential::Sequential;
use serving::{TIMEOUTS_MS, ZooKeeper};
use session::Client;

pub(crate) static ENTRIES: &[Entry] = &[
    Entry {
        arena: &ARENA,
        id: "zookeeper-ephemeral",
        gloss: words::EPHEMERAL,
        knobs: ephemeral::KNOBS,
        sources: &["zookeeper/ephemeral.rs", "zookeeper/session.rs", "zookeeper/serving.rs"],
        open: |settings| open(settings, ZooKeeperLock::ephemeral(settings), vec!["/locks".into()]),
    },
    Entry {
        arena: &ARENA,
        id: "zookeeper-sequential",
        gloss: words::SEQUENTIAL,
        knobs: sequential::KNOBS,
        sources: &["zookeeper/sequential.rs", "zookeeper/session.rs", "zookeeper/serving.rs"],
        open: |settings| {
            let folders = vec!["/locks".into(), lock_path(ORDER)];
            open(settings, ZooKeeperLock::sequential(settings), folders)
        },
    },
];

pub(super) static DESCRIPTORS: &[Descriptor] = &[
    Descriptor::of(
        "zookeeper-ephemeral",
        Guarantee::of(
            "A dead holder’s lock ends with its session. With fencing, no double charge.",
            "持锁者崩溃后，锁随会话过期释放；有栅栏令牌就不会重复扣款。",
        ),
    )
    .formation(Formation::Cluster)
    .weaknesses(&[weakness(
        SpotFault::Pause(Span::s(40)),
        Machine::Worker,
        "stale lock holder",
    )]),
    Descriptor::of(
        "zookeeper-sequential",
        Guarantee::of(
            "Workers get the lock in turn. With fencing, no double charge.",
            "worker 按排队顺序获得锁；有栅栏令牌就不会重复扣款。",
        ),
    )
    .formation(Formation::Cluster)
    .weaknesses(&[
        weakness(SpotFault::Pause(Span::s(40)), Machine::Worker, "stale lock holder"),
        weakness(SpotFault::LostMessage, Machine::Server, "orphaned node"),
    ]),
];

/// Returns the session time-out, clamped to the range that the server grants.
fn timeout(settings: &Settings) -> Span {
    let [least, most] = [TIMEOUTS_MS.start(), TIMEOUTS_MS.end()].map(|ms| Span::ms((*ms).into()));
    settings.time_of(&words::SESSION_TIMEOUT).clamp(least, most)
}

fn open(settings: &Settings, lock: ZooKeeperLock, folders: Vec<Path>) -> Simulation {
    lock::open(settings, lock, [Member::new("zookeeper", Role::Server, ZooKeeper { folders })])
}

#[derive(Clone, Copy, Debug)]
enum ZnodeRecipe {
    Ephemeral(Ephemeral),
    Sequential(Sequential),
}

#[derive(Clone, Debug)]
struct ZooKeeperLock {
    recipe: ZnodeRecipe,
    fencing: bool,
    timeout: Span,
}

/// A packet, with the number of its connection.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Message {
    ToServer(u32, ToServer),
    ToClient(u32, ToClient),
}

impl Dated for Message {}

impl Worded for Message {
    fn words(&self) -> MessageWords {
        match self {
            Message::ToServer(_, packet) => MessageWords::of(packet, means(packet)),
            Message::ToClient(_, ToClient::Pong { .. }) => {
                says!("ping", "answers {}’s heartbeat", "响应 {} 的心跳")
            }
            Message::ToClient(_, packet) => packet.to_string().into(),
        }
    }

    fn short(&self) -> Phrase {
        match self {
            Message::ToServer(_, packet) => short_request(packet).into(),
            Message::ToClient(_, packet) => short_reply(packet),
        }
    }
}

fn means(packet: &ToServer) -> Option<Text> {
    let request = match packet {
        ToServer::Connect { .. } => return Some(Text::new("connects to {}", "连接 {}")),
        ToServer::Ping => return Some(Text::new("sends {} a heartbeat", "向 {} 发送心跳")),
        ToServer::Request { request, .. } => request,
    };
    Some(match request {
        Request::Write(Op::Create { .. }) => {
            Text::new("asks {} to create its node", "请 {} 创建自己的节点")
        }
        Request::Write(Op::Delete { .. }) => {
            Text::new("tells {} to delete its lock’s node", "让 {} 删除锁的节点")
        }
        Request::GetChildren { .. } => Text::new("asks {} for the queue", "向 {} 查询队列"),
        Request::Exists { watch: true, .. } => Text::new(
            "asks {} to notify it when the node before its own is deleted",
            "请 {} 在前一个节点删除时通知自己",
        ),
        Request::SetWatches(_) => Text::new("sets its watches at {} again", "在 {} 上重新注册监听"),
        Request::Close => Text::new("closes its session at {}", "关闭自己在 {} 上的会话"),
        _ => return None,
    })
}

fn short_request(packet: &ToServer) -> Text {
    match packet {
        ToServer::Connect { .. } => labels::CONNECT,
        ToServer::Ping => PING,
        ToServer::Request { request, .. } => match request {
            Request::Write(Op::Create { .. }) => labels::LOCK,
            Request::Write(Op::Delete { .. }) => labels::UNLOCK,
            Request::GetChildren { .. } => Text::new("queue?", "查询队列"),
            Request::Exists { watch: true, .. } | Request::SetWatches(_) => labels::WATCH,
            Request::Close => Text::new("close", "关闭会话"),
            _ => Text::new("my node?", "查询节点"),
        },
    }
}

fn short_reply(packet: &ToClient) -> Phrase {
    Phrase::from(match packet {
        ToClient::Connected { .. } => Text::new("connected", "已连接"),
        ToClient::Expired => labels::EXPIRED,
        ToClient::Pong { .. } => Text::new("pong", "心跳响应"),
        ToClient::Event(_) => Text::new("changed", "有变化"),
        ToClient::HangUp => labels::CLOSED,
        ToClient::Reply { answer, .. } => match answer {
            Ok(Reply::Done(Done::Created(path, _))) => match serving::sequence(path) {
                Some(number) => return phrase!("number {}", "{} 号", number),
                None => labels::OK,
            },
            Ok(Reply::Children(names, _)) => {
                return phrase!("{} in queue", "{} 个在排队", names.len());
            }
            Ok(Reply::Done(Done::Deleted)) => labels::UNLOCKED,
            Ok(Reply::Stat(_)) => Text::new("it exists", "节点存在"),
            Ok(Reply::Closed) => labels::CLOSED,
            _ => labels::ok_if(answer.is_ok()),
        },
    })
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Timer {
    /// Fires when the client has sent nothing for a third of the session time-out.
    Ping,
    /// Fires when the client has received nothing for two thirds of the session time-out.
    ReadTimeout,
    Reconnect,
    /// Runs for one session time-out, from the oldest unanswered packet. When the reply comes, the client
    /// can rely on this timer's remaining time, because ZooKeeper started counting later.
    SinceSent,
}

impl Timed for Timer {
    fn words(&self) -> TimerWords {
        match self {
            Timer::Ping => TimerWords::new(
                "ping",
                Text::new("heartbeat", "发送心跳"),
                Text::new(
                    "{it} has sent nothing for a third of its session’s time-out",
                    "{it}已有三分之一的会话超时时间没有发送消息",
                ),
            ),
            Timer::ReadTimeout => TimerWords::new(
                "read-timeout",
                Text::new("server silent", "服务器无响应"),
                Text::new(
                    "{it} has heard nothing for two thirds of its session’s time-out",
                    "{it}已有三分之二的会话超时时间没有收到消息",
                ),
            ),
            Timer::Reconnect => TimerWords::new(
                "reconnect",
                Text::new("reconnects", "重新连接"),
                Text::new("{it} tries to reconnect", "{it}尝试重新连接"),
            ),
            Timer::SinceSent => TimerWords::new(
                "since-sent",
                Text::new("no answer for a session", "整个会话超时内无响应"),
                Text::new(
                    "{it} has had no answer for its session’s whole time-out",
                    "{it}在整个会话超时时间内都没有收到响应",
                ),
            ),
        }
    }
}

type Cx<'a, 'w> = lock::Cx<'a, 'w, ZooKeeperLock>;

fn lock_path(order: PaymentId) -> Path {
    format!("/locks/order-{order}").into()
}

impl Lock for ZooKeeperLock {
    type Client = Client;
    type Disk = ();
    type Timer = Timer;

    fn acquire(&self, client: &mut Client, job: Job, cx: &mut Cx) -> (Rule, Progress) {
        ran!(self.open_session(client, job, cx))
    }

    fn release(&self, client: &mut Client, job: Job, cx: &mut Cx) {
        let path = match &self.recipe {
            ZnodeRecipe::Ephemeral(recipe) => recipe.to_delete(job),
            // Deleting by path is safe here: no other client's node has this sequence number.
            ZnodeRecipe::Sequential(_) => client.node.clone(),
        };
        if let Some(path) = path {
            self.write(client, Op::Delete { path, version: -1 }, cx);
        }
        self.close_session(client, cx);
        *client = Client::default();
    }

    fn on_message(
        &self,
        client: &mut Client,
        job: Option<Job>,
        message: &actor::Message,
        cx: &mut Cx,
    ) -> (Rule, Progress) {
        let Some((ticket, Message::ToClient(number, packet))) = connection::read(message) else {
            return IGNORED;
        };
        let connection = Ticket::unpack(*number);
        if let ToClient::Reply { answer: Ok(Reply::Closed), .. } = packet {
            released(connection.epoch, true, cx);
        }
        match job {
            Some(job) if client.hears(connection, cx) => {
                self.on_packet(client, job, ticket, packet, cx)
            }
            _ => IGNORED,
        }
    }

    fn on_timer(
        &self,
        client: &mut Client,
        _: Option<Job>,
        timer: Timer,
        cx: &mut Cx,
    ) -> (Rule, Progress) {
        match timer {
            Timer::Ping => ran!(self.ping(client, cx)),
            Timer::ReadTimeout => ran!(self.disconnect(client, cx)),
            Timer::Reconnect => ran!(self.connect(client, cx)),
            Timer::SinceSent => IGNORED,
        }
    }

    fn glance(&self, client: &Client) -> Vec<Row> {
        client.glance()
    }
}
