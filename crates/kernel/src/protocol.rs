//! What a protocol is: a state machine that takes inputs and returns effects.

use std::fmt::Debug;
use std::hash::Hash;
use std::sync::{Mutex, PoisonError};

use litemap::LiteMap;

use crate::mid_step::MidStep;
use crate::network::Link;
use crate::node::{Clock, Disk, NodeId, Timers};
use crate::rng::Rng;
use crate::size::Shared;
use crate::time::{Countdown, Dated, Span};

/// The name of the function that handled an input.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Rule(pub &'static str);

/// Calls a rule and returns its name, so that `handle` can tell which rule ran.
///
/// `rule!(self.on_reply(worker, reply, cx))` calls the method and is `Rule("on_reply")`.
#[macro_export]
macro_rules! rule {
    ($this:ident . $rule:ident ( $($argument:expr),* $(,)? )) => {{
        $this.$rule($($argument),*);
        $crate::Rule(stringify!($rule))
    }};
    ($rule:ident ( $($argument:expr),* $(,)? )) => {{
        $rule($($argument),*);
        $crate::Rule(stringify!($rule))
    }};
}

/// Calls a rule whose result the caller needs, and returns the rule's name and that result. The result is converted
/// with `into`, so a rule with nothing to report can return `()`.
///
/// `ran!(self.on_reply(worker, reply, cx))` is `(Rule("on_reply"), self.on_reply(worker, reply, cx).into())`.
#[macro_export]
macro_rules! ran {
    ($this:ident . $rule:ident ( $($argument:expr),* $(,)? )) => {
        ($crate::Rule(stringify!($rule)), $this.$rule($($argument),*).into())
    };
    ($this:ident . $part:ident . $rule:ident ( $($argument:expr),* $(,)? )) => {
        ($crate::Rule(stringify!($rule)), $this.$part.$rule($($argument),*).into())
    };
    ($rule:ident ( $($argument:expr),* $(,)? )) => {
        ($crate::Rule(stringify!($rule)), $rule($($argument),*).into())
    };
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Input<P: Protocol> {
    Message {
        from: NodeId,
        message: P::Message,
    },
    Timer(P::Timer),
    /// A request from outside the system, such as a customer's order.
    Command(P::Command),
}

/// A protocol: a deterministic state machine for each node.
///
/// It sees the network, the clock and the disk only through its [`Context`]. What a crash destroys is
/// in [`Protocol::Memory`], what survives in [`Protocol::Disk`].
pub trait Protocol: Clone + Debug + PartialEq + Eq + Send + Sync + 'static {
    type Memory: Shared + Debug + Eq + Hash + Send + Sync;
    type Disk: Shared + Debug + Dated + Eq + Hash + Send + Sync;
    type Message: Shared + Debug + Dated + Eq + Hash + Send + Sync;
    /// The identifier of a timer. A node's timers that are due together fire in this type's sort order.
    type Timer: Shared + Debug + Ord + Hash + Send + Sync;
    /// A request from outside the system, such as a customer's order.
    type Command: Clone + Debug + Eq;
    type Event: Clone + Debug;

    /// Returns the names of the nodes, which must be unique and in lower case.
    fn nodes(&self) -> Vec<String>;

    /// Returns the content of a node's disk before its first start.
    fn new_disk(&self, node: NodeId) -> Self::Disk;

    /// Starts a node, for the first time or after a crash.
    fn boot(&self, cx: &mut Context<'_, Self>) -> Self::Memory;

    /// Dispatches an input to its rule, and returns the rule's name.
    fn handle(
        &self,
        memory: &mut Self::Memory,
        input: Input<Self>,
        cx: &mut Context<'_, Self>,
    ) -> Rule;

    fn link(&self, from: NodeId, to: NodeId) -> Link;

    fn clock(&self, node: NodeId, timer: &Self::Timer) -> Clock;

    /// Lists the commands of the workload, each with the node that receives it.
    fn commands(&self) -> Vec<(NodeId, Self::Command)>;

    /// Lists the additional commands, which a user can give repeatedly. They are not part of the workload, so no search
    /// gives them, and they do not affect a world's state until one is given.
    fn further_commands(&self) -> &[(NodeId, Self::Command)] {
        &[]
    }

    /// Tells whether a command of the workload can be repeated, as by a second click. A repetition counts as a further
    /// command.
    fn may_repeat(&self, _nth: u16) -> bool {
        false
    }

    /// Returns how many commands a user may give in one run beyond the workload, including repeats.
    fn most_further_commands(&self) -> usize {
        0
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TimerChange {
    /// The timer was set to this duration, measured by its node's clock.
    Set(Span),
    Cancelled,
}

/// The effects of one step of a node. Messages and events are in the order in which they were emitted.
#[derive(Debug)]
pub(super) struct StepEffects<P: Protocol> {
    pub(super) sends: Vec<(NodeId, P::Message)>,
    pub(super) timers: LiteMap<P::Timer, TimerChange>,
    pub(super) events: Vec<P::Event>,
    /// The timers whose remaining time the handler has read. A `Mutex`, unlike a `RefCell`, keeps [`Context`] `Sync`.
    pub(super) read: Mutex<Vec<P::Timer>>,
}

impl<P: Protocol> Default for StepEffects<P> {
    fn default() -> Self {
        let read = Mutex::default();
        StepEffects { sends: Vec::new(), timers: LiteMap::new(), events: Vec::new(), read }
    }
}

/// A node's access to the network, its timers and its disk while it handles an input.
pub struct Context<'a, P: Protocol> {
    pub(super) node: NodeId,
    pub(super) disk: &'a mut Disk<P::Disk>,
    pub(super) timers: &'a mut Timers<P::Timer>,
    pub(super) rng: &'a mut Rng,
    pub(super) effects: StepEffects<P>,
    pub(super) mid_step: MidStep<P::Disk>,
}

impl<P: Protocol> Context<'_, P> {
    pub fn me(&self) -> NodeId {
        self.node
    }

    pub fn send(&mut self, to: NodeId, message: P::Message) {
        self.mid_step.before_send(self.disk, self.effects.events.len());
        self.effects.sends.push((to, message));
    }

    /// Starts or restarts a timer. `after` is measured by the node's own clock.
    pub fn set_timer(&mut self, timer: P::Timer, after: Span) {
        self.timers.insert(timer.clone(), Countdown::of(after));
        self.effects.timers.insert(timer, TimerChange::Set(after));
    }

    pub fn cancel_timer(&mut self, timer: &P::Timer) {
        if self.timers.remove(timer).is_some() {
            self.effects.timers.insert(timer.clone(), TimerChange::Cancelled);
        }
    }

    /// Returns a timer's remaining time by the node's own clock, or `None` if the timer is not set.
    pub fn remaining(&self, timer: &P::Timer) -> Option<Span> {
        let left = self.timers.get(timer)?.local();
        let mut read = self.effects.read.lock().unwrap_or_else(PoisonError::into_inner);
        if !self.effects.timers.contains_key(timer) && !read.contains(timer) {
            read.push(timer.clone());
        }
        Some(left)
    }

    /// Tells whether a timer is running.
    pub fn is_set(&self, timer: &P::Timer) -> bool {
        self.timers.contains_key(timer)
    }

    pub fn disk(&self) -> &P::Disk {
        self.disk.read()
    }

    /// Writes to the disk's cache. A crash before [`Context::sync`] can lose the write.
    pub fn write(&mut self, change: impl FnOnce(&mut P::Disk)) {
        self.disk.write(change);
    }

    pub fn sync(&mut self) {
        self.mid_step.before_sync(self.disk);
        self.disk.sync();
    }

    /// Draws a random span from `low` to `high`, inclusive.
    pub fn draw(&mut self, low: Span, high: Span) -> Span {
        self.rng.span((low, high))
    }

    /// Draws a random span to break a tie between nodes. See `Rng::span_apart`.
    pub fn draw_apart(&mut self, low: Span, high: Span, nth: u8, of: u8) -> Span {
        self.rng.span_apart((low, high), nth, of)
    }

    /// Emits an event for observers of the run. Other nodes do not see it.
    pub fn happens(&mut self, event: P::Event) {
        self.effects.events.push(event);
    }
}
