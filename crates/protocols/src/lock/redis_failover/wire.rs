//! The messages of replication and failover, between the servers, the monitor and the clients.

use faultline_arenas::lock::labels;
use faultline_arenas::wording::{MessageWords, Phrase, REDIS_PING, Worded, says};
use faultline_kernel::services::redis::replication::ReplicationId;
use faultline_kernel::services::redis::{Effect, Effects};
use faultline_kernel::text::Text;
use faultline_kernel::{Countdown, Dated, Span};

use crate::lock::redis_server::{Call, Stored};

/// The names of the initial master, the initial replica, and the monitor.
pub(super) const SERVERS: [&str; 3] = ["redis-1", "redis-2", "monitor"];

/// A message of replication or failover. Ordinary Redis requests and replies have a separate type.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Message {
    /// The monitor tells a client the master's index among the servers, from 0.
    MasterIs {
        call: Call,
        master: u8,
    },
    /// The master sends the replica the changes that one command made.
    Replicate(Replicate),
    /// The master asks for the replica's offset.
    GetAck(StreamPosition),
    /// The replica reports its offset, in bytes.
    Ack(u64),
    /// The replica asks to resume replication with this replication ID, from this offset.
    Psync(ReplicationId, u64),
    /// The master sends a snapshot, with its replication ID and offset.
    FullResync(ReplicationId, u64, Stored),
    /// The master agrees to resume replication, under this replication ID.
    Continue(ReplicationId),
    /// A restarted server reports that its old connections are closed.
    Closed,
    Ping,
    Pong,
    /// The monitor tells a server to become a replica of the server with this index.
    Follow(u8),
    /// The monitor tells a server to become the master.
    Lead,
    /// A server confirms to the monitor that it is the master.
    Leading,
    /// A server confirms to the monitor that it is a replica.
    Following,
}

/// A message's position in the replication stream. A lost message leaves a gap, which the replica treats
/// as a broken connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct StreamPosition {
    /// The offset at which the message starts, in bytes.
    pub(super) after: u64,
    /// The message's length in bytes.
    pub(super) bytes: u64,
}

/// The changes that one command made, as sent to a replica.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Replicate {
    /// The commands to replay, each with the time until its expiry date, if it has one.
    commands: Vec<(Effect, Option<Countdown>)>,
    pub(super) position: StreamPosition,
}

impl Replicate {
    pub(super) fn of(effects: &Effects, position: StreamPosition) -> Replicate {
        let dated = |effect: &Effect| {
            let ms = effect.left_ms().map(|ms| u64::try_from(ms).unwrap_or(0));
            let left = ms.map(|ms| Countdown::of(Span::ms(ms.min(Span::LONGEST.as_ms()))));
            (effect.clone(), left)
        };
        Replicate { commands: effects.0.iter().map(dated).collect(), position }
    }

    /// Names the first change, for the envelope.
    fn label(&self) -> Text {
        let request = self.commands.first().map(|(effect, _)| effect.request(0));
        match request
            .as_ref()
            .and_then(|request| request.arguments().first())
            .map(|name| name.to_ascii_uppercase())
            .as_deref()
        {
            Some(b"SET") => Text::new("copy lock", "同步锁"),
            Some(b"DEL") => Text::new("copy unlock", "同步解锁"),
            Some(b"INCR") => Text::new("copy token", "同步令牌"),
            _ => Text::new("copy this", "同步变更"),
        }
    }

    /// Returns the changes, with their expiry times relative to now.
    pub(super) fn effects(&self) -> Effects {
        let now = |(effect, left): &(Effect, Option<Countdown>)| match left {
            Some(left) => {
                let ms = i64::try_from(left.local().as_ms()).unwrap_or(i64::MAX);
                effect.clone().with_left_ms(ms)
            }
            None => effect.clone(),
        };
        Effects(self.commands.iter().map(now).collect())
    }
}

impl Dated for Message {
    fn is_dated(&self) -> bool {
        match self {
            Message::Replicate(changes) => changes.commands.iter().any(|(_, left)| left.is_some()),
            Message::FullResync(_, _, stored) => stored.is_dated(),
            _ => false,
        }
    }

    fn each_date(&mut self, change: &mut dyn FnMut(&mut Countdown)) {
        match self {
            Message::Replicate(changes) => {
                changes.commands.iter_mut().filter_map(|(_, left)| left.as_mut()).for_each(change);
            }
            Message::FullResync(_, _, stored) => stored.each_date(change),
            _ => {}
        }
    }
}

impl Worded for Message {
    fn words(&self) -> MessageWords {
        match self {
            Message::MasterIs { master, .. } => SERVERS[usize::from(*master % 2)].into(),
            Message::Replicate(changes) => MessageWords::new(
                changes.effects().to_string(),
                Text::new("tells {} what has changed", "把变更同步给 {}"),
            ),
            Message::GetAck(_) => says!(
                "REPLCONF GETACK *",
                "asks {} how far it has replicated",
                "问 {} 复制到了哪里"
            ),
            Message::Ack(offset) => says!(
                "REPLCONF ACK {offset}",
                "tells {} how far it has replicated",
                "告诉 {} 自己复制到了哪里"
            ),
            Message::Psync(id, offset) => says!(
                "PSYNC {id} {offset}",
                "asks {} to continue the replication",
                "请 {} 从断点继续复制"
            ),
            Message::FullResync(id, offset, _) => says!(
                "FULLRESYNC {id} {offset}",
                "sends {} a full copy of its data",
                "把全部数据发给 {}"
            ),
            Message::Continue(id) => format!("CONTINUE {id}").into(),
            Message::Closed => "connection closed".into(),
            Message::Ping => says!("PING", "asks {} whether it is alive", "问 {} 是否存活"),
            Message::Pong => "PONG".into(),
            Message::Follow(master) => MessageWords::new(
                format!("REPLICAOF {}", SERVERS[usize::from(*master % 2)]),
                Text::new("tells {} to become a replica", "让 {} 成为从节点"),
            ),
            Message::Lead => {
                says!("REPLICAOF NO ONE", "tells {} to become the master", "让 {} 成为主节点")
            }
            Message::Leading | Message::Following => "OK".into(),
        }
    }

    fn short(&self) -> Phrase {
        Phrase::from(match self {
            Message::MasterIs { master, .. } => return SERVERS[usize::from(*master % 2)].into(),
            Message::Replicate(changes) => changes.label(),
            Message::GetAck(_) => Text::new("got it?", "收到了吗？"),
            Message::Ack(_) => Text::new("got it", "已收到"),
            Message::Psync(..) => Text::new("resync?", "请求同步"),
            Message::FullResync(..) => Text::new("full copy", "全量同步"),
            Message::Continue(_) => Text::new("continue", "继续同步"),
            Message::Closed => labels::CLOSED,
            Message::Ping => REDIS_PING,
            Message::Pong => Text::new("PONG", "PONG"),
            Message::Follow(_) => Text::new("be replica", "降为从节点"),
            Message::Lead => Text::new("be master", "升为主节点"),
            Message::Leading | Message::Following => labels::OK,
        })
    }
}
