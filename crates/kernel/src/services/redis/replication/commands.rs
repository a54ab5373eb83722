//! The commands about replication.

use faultline_resp::{Bytes, Reply};

use super::super::integer::integer;
use super::super::request::Request;
use super::Address;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Administration {
    /// `WAIT replicas timeout`
    Wait {
        replicas: i64,
        /// The maximum time to wait, or 0 for no limit.
        timeout_ms: u64,
    },
    /// `REPLICAOF host port`
    Follow(Address),
    /// `REPLICAOF NO ONE`
    Lead,
    /// `ROLE`
    Role,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Asked {
    Administration(Administration),
    /// An invalid replication command, with its error reply.
    Refused(Reply),
    Other,
}

impl Asked {
    pub fn of(request: &Request, of_a_replica: bool) -> Self {
        let Some((name, operands)) = request.arguments().split_first() else {
            return Self::Other;
        };
        let read = match (name.to_ascii_lowercase().as_slice(), operands) {
            (b"wait", [replicas, timeout]) => wait(replicas, timeout, of_a_replica),
            (b"wait", _) => Err(Reply::wrong_arity("wait")),
            (b"replicaof" | b"slaveof", [host, port]) => replica_of(host, port),
            (b"replicaof", _) => Err(Reply::wrong_arity("replicaof")),
            (b"slaveof", _) => Err(Reply::wrong_arity("slaveof")),
            (b"role", []) => Ok(Administration::Role),
            (b"role", _) => Err(Reply::wrong_arity("role")),
            _ => return Self::Other,
        };
        read.map_or_else(Self::Refused, Self::Administration)
    }
}

fn wait(replicas: &Bytes, timeout: &Bytes, of_a_replica: bool) -> Result<Administration, Reply> {
    if of_a_replica {
        return Err(Reply::error(
            "WAIT cannot be used with replica instances. Please also note that since Redis 4.0 if a \
             replica is configured to be writable (which is not the default) writes to replicas are \
             just local and are not propagated.",
        ));
    }
    let replicas = integer(replicas)?;
    let timeout =
        integer(timeout).map_err(|_| Reply::error("timeout is not an integer or out of range"))?;
    let timeout_ms = u64::try_from(timeout).map_err(|_| Reply::error("timeout is negative"))?;
    Ok(Administration::Wait { replicas, timeout_ms })
}

fn replica_of(host: &Bytes, port: &Bytes) -> Result<Administration, Reply> {
    if host.is_option("NO") && port.is_option("ONE") {
        return Ok(Administration::Lead);
    }
    let port = integer(port).ok().and_then(|port| u16::try_from(port).ok());
    let port = port.ok_or_else(|| Reply::error("Invalid master port"))?;
    Ok(Administration::Follow(Address { host: host.clone(), port }))
}
