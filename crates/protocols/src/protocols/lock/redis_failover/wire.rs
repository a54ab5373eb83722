//! What the servers, the monitor and the clients say to each other.

use crate::kernel::{Countdown, Dated, Span};
use crate::protocols::lock::redis_server::{Call, Stored};
use crate::protocols::lock::short;
use crate::protocols::wording::{MessageWords, Phrase, Worded, says};
use crate::services::redis::replication::ReplicationId;
use crate::services::redis::{Effect, Effects};
use crate::text::Text;

/// Master and replica at first, and the monitor.
pub(super) const SERVERS: [&str; 3] = ["redis-1", "redis-2", "monitor"];

/// What they say besides Redis' own requests and replies.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Message {
    /// Monitor to client: which server, from 0, is the master.
    MasterIs {
        call: Call,
        master: u8,
    },
    /// Master to replica: what one command has changed.
    Told(Told),
    /// Master to replica: how far have you come?
    GetAck(Place),
    /// Replica to master: this many bytes.
    Ack(u64),
    /// Replica to master: continue this history from this byte.
    Psync(ReplicationId, u64),
    /// Master to replica: a snapshot, taken at this byte of this history.
    FullResync(ReplicationId, u64, Stored),
    /// Master to replica: we continue, in the history of this name.
    Continue(ReplicationId),
    /// From a restarted server: its old connections are gone.
    Closed,
    Ping,
    Pong,
    /// Monitor to server: be the replica of this one.
    Follow(u8),
    /// Monitor to server: be the master.
    Lead,
    /// Server to monitor: I am the master.
    Leading,
    /// Server to monitor: I am a replica.
    Following,
}

/// Where in the history a message stands. After a lost message there is a gap, by which the replica
/// notices that its connection is gone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Place {
    /// The bytes before it.
    pub(super) after: u64,
    /// Its own length.
    pub(super) bytes: u64,
}

/// What one command has changed, on its way to a replica.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Told {
    /// The commands to repeat, each with what is left until the date in it.
    commands: Vec<(Effect, Option<Countdown>)>,
    pub(super) place: Place,
}

impl Told {
    pub(super) fn of(effects: &Effects, place: Place) -> Told {
        let dated = |effect: &Effect| {
            let ms = effect.left_ms().map(|ms| u64::try_from(ms).unwrap_or(0));
            let left = ms.map(|ms| Countdown::of(Span::ms(ms.min(Span::LONGEST.as_ms()))));
            (effect.clone(), left)
        };
        Told { commands: effects.0.iter().map(dated).collect(), place }
    }

    /// The changes, with their dates counted from now.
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
            Message::Told(told) => told.commands.iter().any(|(_, left)| left.is_some()),
            Message::FullResync(_, _, stored) => stored.is_dated(),
            _ => false,
        }
    }

    fn each_date(&mut self, change: &mut dyn FnMut(&mut Countdown)) {
        match self {
            Message::Told(told) => {
                told.commands.iter_mut().filter_map(|(_, left)| left.as_mut()).for_each(change);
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
            Message::Told(told) => MessageWords::new(
                told.effects().to_string(),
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
            Message::Told(_) => Text::new("copy this", "同步变更"),
            Message::GetAck(_) => Text::new("got it?", "收到了吗？"),
            Message::Ack(_) => Text::new("got it", "已收到"),
            Message::Psync(..) => Text::new("resync?", "请求同步"),
            Message::FullResync(..) => Text::new("full copy", "全量同步"),
            Message::Continue(_) => Text::new("continue", "继续同步"),
            Message::Closed => short::CLOSED,
            Message::Ping => Text::new("PING", "PING"),
            Message::Pong => Text::new("PONG", "PONG"),
            Message::Follow(_) => Text::new("be replica", "降为从节点"),
            Message::Lead => Text::new("be master", "升为主节点"),
            Message::Leading | Message::Following => short::OK,
        })
    }
}
