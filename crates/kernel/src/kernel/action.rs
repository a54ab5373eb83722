//! Everything that can happen to a world, as plain data.

use std::fmt;

use super::network::InFlight;
use super::node::NodeId;
use super::time::{Jump, Rate, Span};

/// One thing that happens. Actions mean the same in every protocol, so runs, links and scripts need not
/// know which protocol they belong to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Action {
    Elapse,
    /// Handled if the receiver runs; lost if it has crashed or the link is cut.
    Deliver(InFlight),
    Drop(InFlight),
    /// A second copy is sent. Not on a FIFO link.
    Duplicate(InFlight),
    Delay(InFlight, Span),
    /// A timer of a running node ends, due or not. `timer` is its position (from 0) among the node's
    /// timers.
    Fire {
        node: NodeId,
        timer: u16,
    },
    /// The protocol's `nth` command (from 0) is given from outside.
    Command(u16),
    /// Memory, timers and unsynced writes are lost.
    Crash {
        node: NodeId,
        /// How many of the unsynced writes, oldest first, reached the disk after all.
        keep: u16,
    },
    /// The node can send so many more messages. When it would send another one, it crashes: in the middle of a step.
    /// One value of `sends` is reserved: [`Action::SAVING`].
    CrashSending {
        node: NodeId,
        sends: u16,
    },
    /// A crashed node starts again from its disk.
    Restart(NodeId),
    /// A long garbage collection, say: the process stands still and its inputs wait.
    Pause(NodeId),
    Resume(NodeId),
    /// The node's time of day is set.
    Jump(NodeId, Jump),
    /// The node's clock runs at another rate from now on.
    Skew(NodeId, Rate),
    /// Nothing passes from the first node to the second.
    Cut(NodeId, NodeId),
    Heal(NodeId, NodeId),
}

impl Action {
    /// The `sends` of an [`Action::CrashSending`] that strikes in the node's next step that sends and then syncs.
    /// The messages before that step's last sync leave, and what it would have made durable after them is lost.
    /// Scripts write it as `crash NODE saving`.
    pub const SAVING: u16 = u16::MAX;

    /// The number of the first [further command](super::Protocol::further_commands).
    #[doc(hidden)]
    pub const FIRST_FURTHER: u16 = 1 << 15;

    /// Returns the place of a further command among its like.
    #[doc(hidden)]
    pub fn further(self) -> Option<usize> {
        let Action::Command(nth) = self else { return None };
        nth.checked_sub(Action::FIRST_FURTHER).map(usize::from)
    }
}

/// An action after a wait: the unit of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Step {
    pub wait: Span,
    pub action: Action,
}

impl Step {
    pub const fn now(action: Action) -> Step {
        Step { wait: Span::ZERO, action }
    }
}

/// Why an action cannot happen. A refusal leaves the world unchanged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refusal {
    NoSuchNode(NodeId),
    NotInFlight(InFlight),
    /// On a FIFO link, only the first message can arrive.
    NotInFront(InFlight),
    ReceiverPaused(NodeId),
    /// The link is cut, and being FIFO it keeps its messages until it heals.
    LinkCut(NodeId, NodeId),
    /// A FIFO link delivers nothing twice.
    NeverTwice(InFlight),
    NoSuchTimer(NodeId),
    NoSuchCommand(u16),
    /// The node is not in the state that the action needs.
    NotUp(NodeId),
    NotDown(NodeId),
    NotPaused(NodeId),
    /// The link is already in that state, or it leads from a node to itself.
    LinkAlready(NodeId, NodeId),
    /// Something else is due before the wait is over.
    DueBefore(Span),
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Refusal::NoSuchNode(node) => write!(f, "there is no node {node}"),
            Refusal::NotInFlight(at) => {
                write!(f, "no message number {} is in flight there", at.nth + 1)
            }
            Refusal::NotInFront(_) => {
                f.write_str("this link keeps its messages in order: deliver the one in front first")
            }
            Refusal::ReceiverPaused(_) => {
                f.write_str("the receiver is paused: resume it first, or drop the message")
            }
            Refusal::LinkCut(..) => {
                f.write_str("the link is cut and keeps its messages: heal it first")
            }
            Refusal::NeverTwice(_) => {
                f.write_str("this link is a TCP connection, which delivers nothing twice")
            }
            Refusal::NoSuchTimer(_) => f.write_str("the node has no such timer running"),
            Refusal::NoSuchCommand(_) => f.write_str("there is no such command"),
            Refusal::NotUp(_) => f.write_str("the node is not running"),
            Refusal::NotDown(_) => f.write_str("only a crashed node can restart"),
            Refusal::NotPaused(_) => f.write_str("only a paused node can resume"),
            Refusal::LinkAlready(..) => f.write_str("the link is in that state already"),
            Refusal::DueBefore(span) => {
                write!(f, "something else is due in {span}: the wait can be at most that")
            }
        }
    }
}

impl std::error::Error for Refusal {}
