//! `MULTI`, `EXEC` and `DISCARD`: a client queues requests, and the server runs them as one step.
//!
//! There is no rollback. If one of the requests fails, the others still take effect.

use faultline_resp::Reply;

use super::commands;
use super::connection::Outcome;
use super::request::Request;

/// The state of a client's transaction, with the requests queued since `MULTI`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) enum Transaction {
    #[default]
    None,
    Queued(Vec<Request>),
    /// A request was refused, so `EXEC` will run none.
    Spoilt,
}

impl Transaction {
    pub(super) fn is_open(&self) -> bool {
        *self != Self::None
    }

    pub(super) fn handle(&mut self, request: &Request) -> Outcome {
        let [name, operands @ ..] = request.arguments() else { return Outcome::ForKeyspace };
        let reply = match name.to_ascii_lowercase().as_slice() {
            b"multi" if operands.is_empty() => self.begin(),
            b"multi" => self.refuse(Reply::wrong_arity("multi")),
            b"exec" if operands.is_empty() => match std::mem::take(self) {
                Self::None => Reply::error("EXEC without MULTI"),
                Self::Queued(requests) => return Outcome::Transaction(requests),
                Self::Spoilt => aborted(" previous errors."),
            },
            b"exec" => {
                *self = Self::None;
                aborted(": wrong number of arguments for 'exec' command")
            }
            b"discard" if operands.is_empty() => match std::mem::take(self) {
                Self::None => Reply::error("DISCARD without MULTI"),
                _ => Reply::ok(),
            },
            b"discard" => self.refuse(Reply::wrong_arity("discard")),
            _ if !self.is_open() => return Outcome::ForKeyspace,
            _ => self.queue(request),
        };
        Outcome::Reply(reply)
    }

    fn begin(&mut self) -> Reply {
        if self.is_open() {
            return Reply::error("MULTI calls can not be nested");
        }
        *self = Self::Queued(Vec::new());
        Reply::ok()
    }

    fn queue(&mut self, request: &Request) -> Reply {
        match commands::check(request.arguments()) {
            Ok(()) => self.push(request),
            Err(error) => self.refuse(error),
        }
    }

    /// Queues a request that the caller has checked.
    pub(super) fn push(&mut self, request: &Request) -> Reply {
        if let Self::Queued(requests) = self {
            requests.push(request.clone());
        }
        Reply::Status("QUEUED".into())
    }

    /// Marks the open transaction, if any, as failed, and returns `error`.
    pub(super) fn refuse(&mut self, error: Reply) -> Reply {
        if self.is_open() {
            *self = Self::Spoilt;
        }
        error
    }
}

fn aborted(because_of: &str) -> Reply {
    Reply::Error(format!("EXECABORT Transaction discarded because of{because_of}").into())
}
