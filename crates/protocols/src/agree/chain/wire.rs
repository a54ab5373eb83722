//! What the servers say to each other, and to the master.

use faultline_arenas::agree::wire::Request;
use faultline_arenas::agree::words::forward;
use faultline_arenas::agree::{FIRST_REPLICA, items, letter};
use faultline_arenas::ledger::PaymentId;
use faultline_arenas::wording::{MessageWords, Phrase, Worded, says};
use faultline_kernel::text::Text;
use faultline_kernel::{Countdown, Dated, NodeId, phrase};

use super::master::View;

/// A deposit, and the client that gets its confirmation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Deposit {
    pub client: NodeId,
    pub deposit: PaymentId,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Packet {
    /// The sender's whole history, sent to its successor.
    Update { view: View, history: Vec<Deposit> },
    /// The number of deposits that have reached the tail, sent to the predecessor.
    Ack { view: u32, credited: usize },
    /// A customer's request, passed on to the server that may serve it.
    Forward { client: NodeId, request: Request },
}

/// A server's request to the master for a new lease.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Renewal {
    /// The lease asked for. It runs from the moment of the request, by the requester's clock.
    pub lease: Countdown,
    /// The successor, if it does not answer.
    pub silent: Option<NodeId>,
}

impl Dated for Packet {}

impl Dated for Renewal {
    fn is_dated(&self) -> bool {
        true
    }

    fn each_date(&mut self, change: &mut dyn FnMut(&mut Countdown)) {
        change(&mut self.lease);
    }
}

impl Worded for Packet {
    fn words(&self) -> MessageWords {
        match self {
            Packet::Update { view: View { number, .. }, history } => {
                let deposits: Vec<_> = history.iter().map(|it| it.deposit.to_string()).collect();
                let deposits = deposits.join(" ");
                says!(
                    "Update view={number} deposits=[{deposits}]",
                    "sends {} its ledger",
                    "把账本发给 {}"
                )
            }
            Packet::Ack { view, credited } => says!(
                "Ack view={view} credited={credited}",
                "tells {} what counts",
                "告诉 {} 哪些存款已经算数"
            ),
            Packet::Forward { request, .. } => forward(request),
        }
    }

    fn short(&self) -> Phrase {
        match self {
            Packet::Update { history, .. } if history.is_empty() => items::HEARTBEAT.into(),
            Packet::Update { .. } => phrase!("ledger", "账本"),
            Packet::Ack { .. } => items::GOT_IT.into(),
            Packet::Forward { request, .. } => request.short(),
        }
    }
}

impl Worded for Renewal {
    fn words(&self) -> MessageWords {
        match self.silent {
            Some(silent) => MessageWords::new(
                format!("Renew silent={}", names(&[silent])),
                Text::new("tells {} who is silent", "告诉 {} 哪个副本没有响应"),
            ),
            None => says!("Renew", "asks {} for a new lease", "向 {} 申请续期"),
        }
    }

    fn short(&self) -> Phrase {
        match self.silent {
            Some(silent) => phrase!("{} is silent", "{} 无响应", letter(silent.0 - FIRST_REPLICA)),
            None => phrase!("renew?", "续期？"),
        }
    }
}

pub(super) fn names(servers: &[NodeId]) -> String {
    let name = |server: &NodeId| format!("replica-{}", letter(server.0 - FIRST_REPLICA));
    servers.iter().map(name).collect::<Vec<_>>().join(" ")
}
