//! Everything that can happen to a world, as plain data.

use std::fmt;

use crate::network::InFlight;
use crate::node::NodeId;
use crate::time::{Jump, Rate, Span};

/// An event that changes a world. Actions mean the same in every protocol, so runs, links and scripts need not know
/// which protocol they belong to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Action {
    /// Only time passes.
    Elapse,
    /// A message arrives. It is lost if the receiver has crashed or the link is cut.
    Deliver(InFlight),
    /// The network loses a message.
    Drop(InFlight),
    /// The network duplicates a message. This is refused on a FIFO link.
    Duplicate(InFlight),
    /// The network holds a message back by this much more time.
    Delay(InFlight, Span),
    /// A timer of a running node fires, even if it is not due. `timer` is its index among the node's timers.
    Fire { node: NodeId, timer: u16 },
    /// A client gives the protocol's command with this index.
    Command(u16),
    /// The node crashes, and loses its memory, timers and unsynced writes.
    Crash {
        node: NodeId,
        /// The number of unsynced writes, oldest first, that survive the crash.
        keep: u16,
    },
    /// A crash is planned: the node sends `sends` more messages, and crashes in the middle of a step when it tries to
    /// send the next one. One value of `sends` is reserved: [`Action::SAVING`].
    CrashSending { node: NodeId, sends: u16 },
    /// A crashed node starts again from its disk.
    Restart(NodeId),
    /// The process stops, as in a long garbage collection. Its inputs wait until it resumes.
    Pause(NodeId),
    /// A paused node continues, with its memory intact.
    Resume(NodeId),
    /// The node's time of day is set.
    Jump(NodeId, Jump),
    /// The node's clock runs at another rate from now on.
    Skew(NodeId, Rate),
    /// The link from the first node to the second is cut. The opposite direction is not affected.
    Cut(NodeId, NodeId),
    /// The cut link from the first node to the second works again. The opposite direction is not affected.
    Heal(NodeId, NodeId),
}

impl Action {
    /// The value of `sends` that makes an [`Action::CrashSending`] strike in the node's next step that sends a message
    /// and then syncs a write. The node crashes right after the last message that such a sync follows, so it loses
    /// everything that it had not synced before that message. Scripts write it as `crash NODE saving`.
    pub const SAVING: u16 = u16::MAX;

    /// The number of the first [further command](crate::Protocol::further_commands).
    pub const FIRST_FURTHER: u16 = 1 << 15;

    /// Returns the command's index among the further commands, or `None` if the action is not a further command.
    pub fn further(self) -> Option<usize> {
        let Action::Command(nth) = self else { return None };
        nth.checked_sub(Action::FIRST_FURTHER).map(usize::from)
    }
}

/// An action and the time that passes before it. A run is a sequence of steps.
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

/// The reason why an action cannot happen. A refusal leaves the world unchanged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refusal {
    NoSuchNode(NodeId),
    NotInFlight(InFlight),
    /// On a FIFO link, only the first message can arrive.
    NotInFront(InFlight),
    ReceiverPaused(NodeId),
    /// The FIFO link is cut, so it holds its messages until it heals.
    LinkCut(NodeId, NodeId),
    /// A message on a FIFO link cannot be duplicated.
    NeverTwice(InFlight),
    NoSuchTimer(NodeId),
    NoSuchCommand(u16),
    /// The action needs a running node, but the node is paused or down.
    NotUp(NodeId),
    NotDown(NodeId),
    NotPaused(NodeId),
    /// The link is already cut or already healed, or it leads from a node to itself.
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
