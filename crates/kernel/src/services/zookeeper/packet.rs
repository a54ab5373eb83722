//! Packets on a connection.

use std::fmt;

use super::Code;
use super::request::{Reply, Request};
use super::stat::{SessionId, Zxid};
use super::watches::WatchedEvent;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ToServer {
    /// The first packet on every connection.
    Connect {
        /// The session to resume; `None` asks for a new one.
        session: Option<SessionId>,
        /// The session ends after this long without a packet.
        timeout_ms: u32,
        /// The last transaction that the client has seen. A server that has not reached it closes the connection, so
        /// that the client never sees older state than before.
        last_seen: Zxid,
    },
    Request {
        /// The request's id, which the reply repeats.
        xid: i32,
        request: Request,
    },
    /// A heartbeat.
    Ping,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ToClient {
    /// The session is open, new or resumed.
    Connected {
        session: SessionId,
        /// The session time-out that the server granted.
        timeout_ms: u32,
    },
    /// The session that the client asked to resume has expired or was closed.
    Expired,
    Reply {
        /// The number of the request.
        xid: i32,
        /// The last transaction that the reply reflects.
        zxid: Zxid,
        answer: Result<Reply, Code>,
    },
    /// The answer to a heartbeat.
    Pong {
        zxid: Zxid,
    },
    /// A watch fired.
    Event(WatchedEvent),
    HangUp,
}

impl fmt::Display for ToServer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ToServer::Connect { session: None, timeout_ms, .. } => {
                write!(f, "connect timeout={timeout_ms}")
            }
            ToServer::Connect { session: Some(session), timeout_ms, last_seen } => {
                write!(f, "connect timeout={timeout_ms} session={session} lastZxid={last_seen}")
            }
            ToServer::Request { request, .. } => request.fmt(f),
            ToServer::Ping => f.write_str("ping"),
        }
    }
}

impl fmt::Display for ToClient {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ToClient::Connected { session, timeout_ms } => {
                write!(f, "connected session={session} timeout={timeout_ms}")
            }
            ToClient::Expired => f.write_str("session expired"),
            ToClient::Reply { answer: Ok(reply), .. } => reply.fmt(f),
            ToClient::Reply { answer: Err(code), .. } => code.fmt(f),
            ToClient::Pong { .. } => f.write_str("ping"),
            ToClient::Event(event) => event.fmt(f),
            ToClient::HangUp => f.write_str("connection closed"),
        }
    }
}
