//! The world: a value that changes in one place, [`World::apply`].

mod preconditions;
mod quiescence;

pub use quiescence::LONGEST_ROUND;

use std::hash::{Hash, Hasher};
use std::sync::Arc;

use crate::action::{Action, Refusal, Step};
use crate::fingerprint::Fingerprint;
use crate::mid_step::MidStep;
use crate::network::{Flight, InFlight, Network};
use crate::node::{Clock, Disk, Life, Node, NodeId, Process, Timers};
use crate::outcome::{Fate, Outcome, Sent};
use crate::protocol::{Context, Input, Protocol, Rule, StepEffects};
use crate::rng::Rng;
use crate::size::row;
use crate::time::{Rate, Span};

pub type NodeOf<P> = Node<<P as Protocol>::Memory, <P as Protocol>::Disk, <P as Protocol>::Timer>;

/// The mutable part of a world. Equality and hash are derived, so that no field can be left out by mistake.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct State<M, D, T: Ord, G> {
    nodes: Vec<Node<M, D, T>>,
    network: Network<G>,
    /// Whether each command of the workload has been given. Every further or repeated command appends a `true`.
    given: Vec<bool>,
}

type StateOf<P> = State<
    <P as Protocol>::Memory,
    <P as Protocol>::Disk,
    <P as Protocol>::Timer,
    <P as Protocol>::Message,
>;

pub struct World<P: Protocol> {
    protocol: Arc<P>,
    state: StateOf<P>,
}

impl<P: Protocol> Clone for World<P> {
    fn clone(&self) -> Self {
        World { protocol: Arc::clone(&self.protocol), state: self.state.clone() }
    }
}

impl<P: Protocol> PartialEq for World<P> {
    fn eq(&self, other: &Self) -> bool {
        self.state == other.state && self.protocol == other.protocol
    }
}

impl<P: Protocol> Eq for World<P> {}

impl<P: Protocol> Hash for World<P> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.state.hash(hasher);
    }
}

impl<P: Protocol> std::fmt::Debug for World<P> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.state.fmt(f)
    }
}

impl<P: Protocol> World<P> {
    /// Creates a world, and starts its nodes in order.
    pub fn new(protocol: P) -> World<P> {
        let nodes = protocol.nodes().len();
        let commands = protocol.commands().len();
        let state =
            State { nodes: Vec::new(), network: Network::new(), given: vec![false; commands] };
        let mut world = World { protocol: Arc::new(protocol), state };
        for id in (0..nodes).filter_map(|n| u8::try_from(n).ok()).map(NodeId) {
            let disk = Disk::new(world.protocol.new_disk(id));
            world.state.nodes.push(Node { life: Life::Down, disk, rate: Rate::TRUE });
        }
        for id in world.node_ids() {
            // The outcome is discarded, because the first start belongs to no step.
            let _ = world.boot(id, &mut Rng::Least);
        }
        world
    }

    /// Assembles another world of the same protocol. `flights` must yield each link's messages in order, and `open`
    /// lists the commands that have not been given.
    pub fn with_parts(
        &self,
        nodes: Vec<NodeOf<P>>,
        flights: impl Iterator<Item = (NodeId, NodeId, Flight<P::Message>)>,
        cuts: &[(NodeId, NodeId)],
        open: &[u16],
    ) -> World<P> {
        let mut network = Network::new();
        for (from, to, flight) in flights {
            network.send(from, to, flight, self.protocol.link(from, to).delivery);
        }
        for (from, to) in cuts {
            network.cut(*from, *to);
        }
        let given = (0..).take(self.state.given.len()).map(|nth| !open.contains(&nth)).collect();
        World { protocol: Arc::clone(&self.protocol), state: State { nodes, network, given } }
    }

    pub fn protocol(&self) -> &P {
        &self.protocol
    }

    pub fn node_ids(&self) -> impl Iterator<Item = NodeId> + use<P> {
        let count = u8::try_from(self.state.nodes.len()).unwrap_or(u8::MAX);
        (0..count).map(NodeId)
    }

    pub fn node(&self, id: NodeId) -> Option<&NodeOf<P>> {
        self.state.nodes.get(id.index())
    }

    /// Returns a node's memory, or `None` if the node is down or does not exist.
    pub fn memory(&self, id: NodeId) -> Option<&P::Memory> {
        self.node(id)?.life.process().map(|process| &process.memory)
    }

    pub fn nodes(&self) -> impl Iterator<Item = (NodeId, &NodeOf<P>)> {
        (0..).map(NodeId).zip(&self.state.nodes)
    }

    pub fn network(&self) -> &Network<P::Message> {
        &self.state.network
    }

    pub fn was_given(&self, nth: u16) -> bool {
        self.state.given.get(usize::from(nth)).copied().unwrap_or(false)
    }

    /// Returns the workload command or further command with the number `nth`, and the node that receives it.
    pub fn command(&self, nth: u16) -> Option<(NodeId, P::Command)> {
        match Action::Command(nth).further() {
            Some(further) => self.protocol.further_commands().get(further).cloned(),
            None => self.protocol.commands().into_iter().nth(usize::from(nth)),
        }
    }

    /// Marks a command as not given, so that a search gives it again. The nodes' states do not change.
    pub fn reopen(&mut self, nth: u16) {
        self.state.given[usize::from(nth)] = false;
    }

    /// Counts the further commands that were given.
    pub fn further_given(&self) -> usize {
        self.state.given.len() - self.protocol.commands().len()
    }

    /// Estimates the world's memory. Data that is shared with other worlds counts proportionally.
    pub fn bytes(&self) -> usize {
        let State { nodes, network, given } = &self.state;
        size_of::<Self>()
            + row::<NodeOf<P>>(nodes.len())
            + row::<bool>(given.len())
            + nodes.iter().map(Node::bytes).sum::<usize>()
            + network.bytes()
    }

    pub fn fingerprint(&self) -> Fingerprint {
        Fingerprint::of(self)
    }

    /// Returns the next step if nobody interferes: the first of the deliveries and timers that are due soonest.
    pub fn ordinary_step(&self) -> Option<Step> {
        let wait = self.horizon()?;
        Some(Step { wait, action: *self.due_within(wait).first()? })
    }

    /// Returns the time until a message arrives, or `None` if its delivery is blocked.
    fn arrives_in(&self, at: InFlight, flight: &Flight<P::Message>) -> Option<Span> {
        self.may_deliver(at).ok().map(|()| flight.remaining)
    }

    /// Returns the time until the next message arrives or the next timer fires, or `None` if neither will happen. No
    /// step may wait longer than this.
    pub fn horizon(&self) -> Option<Span> {
        let messages =
            self.state.network.flights().filter_map(|(at, flight)| self.arrives_in(at, flight));
        let timers = self.state.nodes.iter().filter_map(Node::next_timer);
        messages.chain(timers).min()
    }

    /// Lists the deliveries and timers that are due within `span`. Deliveries come first, because a process that wakes
    /// up reads its sockets before it checks for time-outs.
    pub fn due_within(&self, span: Span) -> Vec<Action> {
        let flights = self.state.network.flights();
        let mut due: Vec<Action> = flights
            .filter(|(at, flight)| self.arrives_in(*at, flight).is_some_and(|left| left <= span))
            .map(|(at, _)| Action::Deliver(at))
            .collect();
        for (id, node) in self.nodes() {
            if let Life::Up(process) = &node.life {
                let timers = (0..).zip(process.timers.values());
                due.extend(
                    timers
                        .filter(|(_, left)| left.due_in(node.rate) <= span)
                        .map(|(timer, _)| Action::Fire { node: id, timer }),
                );
            }
        }
        due
    }

    /// Applies a step, which is the only way in which a run changes a world. A refusal leaves the world unchanged.
    pub fn apply(&mut self, step: &Step, rng: &mut Rng) -> Result<Outcome<P>, Refusal> {
        if let Some(horizon) = self.horizon()
            && step.wait > horizon
        {
            return Err(Refusal::DueBefore(horizon));
        }
        self.may(&step.action)?;
        self.elapse(step.wait);
        Ok(self.perform(&step.action, rng))
    }

    fn elapse(&mut self, by: Span) {
        if by.is_zero() {
            return;
        }
        self.state.network.elapse(by);
        for node in &mut self.state.nodes {
            node.elapse(by);
        }
    }

    fn perform(&mut self, action: &Action, rng: &mut Rng) -> Outcome<P> {
        let mut outcome = Outcome::nothing();
        match *action {
            Action::Elapse => {}
            Action::Deliver(at) => return self.deliver(at, rng),
            Action::Drop(at) => {
                let flight = self.state.network.take(at);
                outcome.arrived = flight.map(|flight| (at, flight.message, Fate::Dropped));
            }
            Action::Duplicate(at) => {
                let delivery = self.protocol.link(at.from, at.to).delivery;
                if let Some(copy) = self.state.network.get(at).cloned() {
                    let to = self.state.network.send(at.from, at.to, copy, delivery);
                    outcome.moved = Some((at, to));
                }
            }
            Action::Delay(at, by) => {
                let delivery = self.protocol.link(at.from, at.to).delivery;
                let to = self.state.network.delay(at, by, delivery);
                outcome.moved = to.map(|to| (at, to));
            }
            Action::Fire { node, timer } => return self.fire(node, timer, rng),
            Action::Command(nth) => {
                let Some((node, command)) = self.command(nth) else { return outcome };
                if action.further().is_some() || self.was_given(nth) {
                    self.state.given.push(true);
                } else {
                    self.state.given[usize::from(nth)] = true;
                }
                return self.handle(node, Input::Command(command), rng);
            }
            Action::Crash { node, keep } => {
                self.remember(node, &mut outcome);
                let node = &mut self.state.nodes[node.index()];
                node.life = Life::Down;
                node.disk.lose_power(usize::from(keep));
            }
            Action::CrashSending { node, sends } => {
                self.remember(node, &mut outcome);
                self.change_life(node, |life| match life {
                    Life::Up(process) => {
                        Life::Up(Process { crashes_after: Some(sends), ..process })
                    }
                    other => other,
                });
            }
            Action::Restart(node) => return self.boot(node, rng),
            Action::Pause(node) => {
                self.remember(node, &mut outcome);
                self.change_life(node, |life| match life {
                    Life::Up(process) => Life::Paused(process),
                    other => other,
                });
            }
            Action::Resume(node) => {
                self.remember(node, &mut outcome);
                self.change_life(node, |life| match life {
                    Life::Paused(process) => Life::Up(process),
                    other => other,
                });
            }
            Action::Jump(node, jump) => {
                self.remember(node, &mut outcome);
                let protocol = &self.protocol;
                self.state.nodes[node.index()]
                    .jump(jump, |timer| protocol.clock(node, timer) == Clock::Wall);
            }
            Action::Skew(node, rate) => {
                self.remember(node, &mut outcome);
                self.state.nodes[node.index()].rate = rate;
            }
            Action::Cut(from, to) => {
                self.state.network.cut(from, to);
            }
            Action::Heal(from, to) => {
                self.state.network.heal(from, to);
            }
        }
        outcome
    }

    fn remember(&self, id: NodeId, outcome: &mut Outcome<P>) {
        outcome.before = self.node(id).map(|node| (id, node.clone()));
    }

    fn change_life(
        &mut self,
        id: NodeId,
        change: impl FnOnce(Life<P::Memory, P::Timer>) -> Life<P::Memory, P::Timer>,
    ) {
        let life = &mut self.state.nodes[id.index()].life;
        *life = change(std::mem::replace(life, Life::Down));
    }

    fn deliver(&mut self, at: InFlight, rng: &mut Rng) -> Outcome<P> {
        let Some(flight) = self.state.network.take(at) else { return Outcome::nothing() };
        let message = flight.message;
        let fate = if self.state.network.is_cut(at.from, at.to) {
            Fate::AtACut
        } else if self.state.nodes[at.to.index()].life.is_up() {
            Fate::Handled
        } else {
            Fate::NobodyThere
        };
        let mut outcome = match fate {
            Fate::Handled => {
                let input = Input::Message { from: at.from, message: message.clone() };
                self.handle(at.to, input, rng)
            }
            _ => Outcome::nothing(),
        };
        outcome.arrived = Some((at, message, fate));
        outcome
    }

    fn fire(&mut self, id: NodeId, timer: u16, rng: &mut Rng) -> Outcome<P> {
        let before = self.state.nodes[id.index()].clone();
        let Life::Up(process) = &mut self.state.nodes[id.index()].life else {
            return Outcome::nothing();
        };
        let Some(timer) = process.timers.keys().nth(usize::from(timer)).cloned() else {
            return Outcome::nothing();
        };
        process.timers.remove(&timer);
        let mut outcome = self.handle(id, Input::Timer(timer.clone()), rng);
        outcome.before = Some((id, before));
        outcome.fired = Some(timer);
        outcome
    }

    fn handle(&mut self, id: NodeId, input: Input<P>, rng: &mut Rng) -> Outcome<P> {
        let protocol = Arc::clone(&self.protocol);
        let mut outcome = Outcome::nothing();
        self.remember(id, &mut outcome);
        let node = &mut self.state.nodes[id.index()];
        let Life::Up(Process { memory, timers, crashes_after }) = &mut node.life else {
            return outcome;
        };
        let mut cx = Context {
            node: id,
            disk: &mut node.disk,
            timers,
            rng,
            effects: StepEffects::default(),
            mid_step: MidStep::new(*crashes_after),
        };
        let rule = protocol.handle(memory, input, &mut cx);
        let Context { mut effects, mid_step, .. } = cx;
        outcome.rule = Some(rule);
        outcome.saves_after_sending = mid_step.saves_after_sending;
        *crashes_after = mid_step.still_planned();
        if let Some(crash) = mid_step.crash {
            node.life = Life::Down;
            node.disk = crash.disk;
            effects.events.truncate(crash.events);
            effects.timers.clear();
            outcome.unsent = effects.sends.split_off(crash.sends);
        }
        self.apply_effects(id, effects, &mut outcome, rng);
        outcome
    }

    fn boot(&mut self, id: NodeId, rng: &mut Rng) -> Outcome<P> {
        let protocol = Arc::clone(&self.protocol);
        let mut outcome = Outcome::nothing();
        self.remember(id, &mut outcome);
        let node = &mut self.state.nodes[id.index()];
        let mut timers = Timers::new();
        let mut cx = Context {
            node: id,
            disk: &mut node.disk,
            timers: &mut timers,
            rng,
            effects: StepEffects::default(),
            mid_step: MidStep::new(None),
        };
        let memory = protocol.boot(&mut cx);
        let effects = cx.effects;
        node.life = Life::Up(Process { memory, timers, crashes_after: None });
        outcome.rule = Some(Rule("boot"));
        self.apply_effects(id, effects, &mut outcome, rng);
        outcome
    }

    fn apply_effects(
        &mut self,
        from: NodeId,
        effects: StepEffects<P>,
        outcome: &mut Outcome<P>,
        rng: &mut Rng,
    ) {
        for (to, message) in effects.sends {
            let link = self.protocol.link(from, to);
            let latency = rng.span(link.latency);
            let flight = Flight { remaining: latency, message: message.clone() };
            let at = self.state.network.send(from, to, flight, link.delivery);
            outcome.sent.push(Sent { at, latency, message });
        }
        outcome.timers = effects.timers.into_iter().collect();
        outcome.events = effects.events;
        outcome.read = effects.read.into_inner().unwrap_or_default();
    }
}
