//! What a step did: enough to draw and explain it without knowing the protocol.

use crate::action::Action;
use crate::network::InFlight;
use crate::node::NodeId;
use crate::protocol::{Protocol, Rule, TimerChange};
use crate::time::Span;
use crate::world::NodeOf;

#[derive(Clone, Debug)]
pub struct Sent<M> {
    /// The message's position on its link right after it was sent. A later message of the same step can overtake it on
    /// an unordered link.
    pub at: InFlight,
    pub latency: Span,
    pub message: M,
}

/// The reason why a message left the network.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    Handled,
    Dropped,
    /// The receiver had crashed.
    NobodyThere,
    /// The link was cut.
    AtACut,
}

#[derive(Clone, Debug)]
pub struct Outcome<P: Protocol> {
    /// The node that the step affected, with its state before the step.
    pub before: Option<(NodeId, NodeOf<P>)>,
    pub rule: Option<Rule>,
    /// The message that left the network, and what became of it.
    pub arrived: Option<(InFlight, P::Message, Fate)>,
    pub fired: Option<P::Timer>,
    /// A message that was delayed or duplicated: its old and its new position.
    pub moved: Option<(InFlight, InFlight)>,
    pub sent: Vec<Sent<P::Message>>,
    /// The messages that the node did not send because it crashed in the middle of the step, with their receivers.
    pub unsent: Vec<(NodeId, P::Message)>,
    pub timers: Vec<(P::Timer, TimerChange)>,
    pub events: Vec<P::Event>,
    /// The timers whose remaining time the handler read, in the order of reading. A read does not count if the handler
    /// had set the timer earlier in the same step.
    pub read: Vec<P::Timer>,
    /// Whether the handler made a write durable after it had sent a message, so that [`Action::SAVING`] can strike.
    pub saves_after_sending: bool,
}

impl<P: Protocol> Outcome<P> {
    pub(super) fn nothing() -> Self {
        Outcome {
            before: None,
            rule: None,
            arrived: None,
            fired: None,
            moved: None,
            sent: Vec::new(),
            unsent: Vec::new(),
            timers: Vec::new(),
            events: Vec::new(),
            read: Vec::new(),
            saves_after_sending: false,
        }
    }

    /// Tells whether [`Action::SAVING`] has struck in this step.
    pub fn crashed_saving(&self) -> bool {
        let planned = self.before.as_ref().and_then(|(_, node)| node.life.process()?.crashes_after);
        self.saves_after_sending && planned == Some(Action::SAVING)
    }
}
