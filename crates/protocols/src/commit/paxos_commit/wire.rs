//! The messages between coordinators and banks.

use std::fmt;

use faultline_arenas::commit::database::Decision;
use faultline_arenas::commit::words::{ASK_FOR_VOTE, INQUIRE};
use faultline_arenas::commit::{BANKS, FIRST_BANK};
use faultline_arenas::ledger::{Cents, PaymentId};
use faultline_arenas::wording::{MessageWords, Phrase, Worded, says};
use faultline_kernel::{Dated, phrase};

use super::acceptor::{Ballot, Value, Votes};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct About(pub(super) PaymentId, pub(super) Packet);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Packet {
    Prepare(Cents),
    Phase1a(Ballot),
    Phase1b(Ballot, Votes),
    Phase2a(Votes),
    Phase2b(Votes),
    Tell(Decision),
    /// A bank in doubt asks a coordinator.
    Inquire,
    /// A bank knows the outcome already.
    Ended(Decision),
}

impl Dated for About {}

/// Appends the transfer's id to the packet's text, as in `PREPARE -100.00 transfer=7`.
impl Worded for About {
    fn words(&self) -> MessageWords {
        let About(transfer, packet) = self;
        let words = packet.words();
        MessageWords { wire: format!("{} transfer={transfer}", words.wire), ..words }
    }

    fn short(&self) -> Phrase {
        match &self.1 {
            Packet::Prepare(_) => "PREPARE".into(),
            Packet::Phase1a(ballot) => phrase!("ballot {}?", "提案编号 {}？", ballot),
            Packet::Phase1b(..) => phrase!("promise", "承诺"),
            Packet::Phase2a(Votes { ballot: 0, values }) => {
                let is_prepared = values.values().all(|it| *it == Value::Prepared);
                Phrase::from(if is_prepared { "YES" } else { "NO" })
            }
            Packet::Phase2a(_) => phrase!("accept?", "接受吗？"),
            Packet::Phase2b(_) => phrase!("accepted", "已接受"),
            Packet::Tell(decision) | Packet::Ended(decision) => decision.into(),
            Packet::Inquire => phrase!("decided?", "决定了吗？"),
        }
    }

    fn as_vote(&self) -> Option<bool> {
        matches!(self.1, Packet::Phase1b(..) | Packet::Phase2b(_)).then_some(true)
    }
}

impl Packet {
    fn words(&self) -> MessageWords {
        match self {
            Packet::Prepare(amount) => MessageWords::new(format!("PREPARE {amount}"), ASK_FOR_VOTE),
            Packet::Phase1a(ballot) => {
                says!("PHASE-1A {ballot}", "asks {} what it has accepted", "询问 {} 接受过什么")
            }
            Packet::Phase1b(ballot, accepted) => says!(
                "PHASE-1B {ballot}, accepted {accepted}",
                "tells {} what it has accepted",
                "告诉 {} 自己接受过什么"
            ),
            Packet::Phase2a(votes) => {
                says!("PHASE-2A {votes}", "asks {} to accept its proposal", "请 {} 接受提案")
            }
            Packet::Phase2b(votes) => {
                says!("PHASE-2B {votes}", "tells {} that it has accepted", "告诉 {} 已接受")
            }
            Packet::Tell(decision) => MessageWords::new(decision.to_string(), decision.told()),
            Packet::Inquire => MessageWords::new("INQUIRY", INQUIRE),
            Packet::Ended(decision) => {
                says!("ENDED {decision}", "tells {} what was decided", "告诉 {} 决定是什么")
            }
        }
    }
}

/// Formats the ballot and its values, such as `0 north=prepared south=aborted`.
impl fmt::Display for Votes {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.ballot)?;
        self.values.iter().try_for_each(|(bank, value)| {
            write!(f, " {}={value}", BANKS[usize::from(bank.0 - FIRST_BANK)])
        })
    }
}

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Value::Prepared => "prepared",
            Value::Aborted => "aborted",
        })
    }
}
