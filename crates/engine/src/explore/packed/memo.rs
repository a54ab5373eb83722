//! A search's cache of node states, messages and node steps. The kernel computes each distinct step only once.
//!
//! A step is keyed by the node's state, its input, and the remaining times of the timers that it reads.

use std::hash::{Hash, Hasher};

use faultline_arenas::actor::{Message, System, World};
use faultline_arenas::event::{Happening, Verb};
use faultline_kernel::{
    Action, Countdown, Dated, Delivery, Life, NodeId, NodeOf, Protocol, Rate, Rng, Shared, Span,
    Step, TimerChange,
};

use super::interner::{FastMap, Interned, Interner, bytes_of};
use super::verdicts::Verdicts;
use super::{
    ABOUT_TO_CRASH, DATED, DOWN, PAUSED, Packed, PackedMessage, PackedNode, SKEWED, Timer,
};
use crate::explore::TimedTask;

/// The approximate cost of a step that the kernel computes, as a multiple of the cost of a cached step.
const LEARNING: u64 = 30;

/// The effects of one step of a node.
pub(in super::super) struct Effect {
    pub(super) after: PackedNode,
    /// The node's timers after the step. A timer that the step did not set is paired with its index before the step.
    pub(super) timers: Box<[(Timer, Option<u16>)]>,
    pub(in super::super) sends: Box<[PackedMessage]>,
    /// The step's events, as indices into the arena's verbs.
    pub(in super::super) verbs: Box<[u16]>,
    pub(super) has_same_timers: bool,
    pub(in super::super) has_written: bool,
    pub(in super::super) saves_after_sending: bool,
    pub(in super::super) has_events: bool,
}

/// A node of the decision tree that finds a cached step. The tree branches on a timer only if the actor reads its
/// remaining time.
#[derive(Clone, Copy)]
enum DecisionNode {
    Reads { timer: u16, branch: u32 },
    Does(u32),
}

/// The name of a message's type. Its hash orders a search, so moving a type to another module changes counts of states,
/// and which of several equally short runs is found. Moving it between the arenas and the protocols does not.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct TypeName(&'static str);

impl Hash for TypeName {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.0.replace("faultline_arenas::", "faultline_protocols::").hash(state);
    }
}

/// One thread's cache of node states, messages, steps and verdicts.
pub(in super::super) struct Memo {
    pub(super) start: World,
    /// Whether a mid-step crash was already armed when the search began.
    pub(in super::super) starts_armed: bool,
    verbs: &'static [&'static Verb],
    /// The states of nodes, with all timers at zero.
    pub(super) nodes: Interner<(NodeId, NodeOf<System>)>,
    pub(super) messages: Interner<(TypeName, Message)>,
    pub(super) effects: Vec<Effect>,
    effects_heap: usize,
    /// The roots of the decision trees, keyed by node state and input.
    steps: FastMap<(u32, u64), DecisionNode>,
    /// The other nodes of the decision trees, keyed by branch number and the timer's remaining nanoseconds.
    branches: FastMap<(u32, u64), DecisionNode>,
    older_nodes: FastMap<(u32, Span), PackedNode>,
    older_messages: FastMap<(u32, Span), Interned>,
    pub(super) verdicts: Verdicts,
    pub(super) spare_words: Vec<[u8; 8]>,
    /// The work done so far. One unit is the cost of a cached step.
    pub(in super::super) effort: u64,
    /// The extra work for large values that no current table counts: from judging unpacked worlds, and from tables that
    /// have been cleared.
    pub(super) other_bulk: u64,
}

impl Memo {
    pub(in super::super) fn new(task: &TimedTask) -> Memo {
        Memo {
            start: task.start.world.clone(),
            starts_armed: task.start.about_to_crash().is_some(),
            verbs: task.verbs,
            nodes: Interner::new(),
            messages: Interner::new(),
            effects: Vec::new(),
            effects_heap: 0,
            steps: FastMap::default(),
            branches: FastMap::default(),
            older_nodes: FastMap::default(),
            older_messages: FastMap::default(),
            verdicts: Verdicts::new(&task.laws, task.start.world.nodes().count()),
            spare_words: Vec::new(),
            effort: 0,
            other_bulk: 0,
        }
    }

    /// Clears the cache. This invalidates every [`Packed`] that was made with it, but fingerprints stay valid.
    pub(in super::super) fn forget(&mut self, task: &TimedTask) {
        *self = Memo { effort: self.effort, other_bulk: self.bulk(), ..Memo::new(task) };
    }

    /// Makes the cache judge by the laws of `task`, which may differ from those of the task that it was made for.
    pub(in super::super) fn judge_by(&mut self, task: &TimedTask) {
        if self.verdicts.laws != task.laws {
            self.other_bulk += self.verdicts.scores.bulk;
            self.verdicts = Verdicts::new(&task.laws, task.start.world.nodes().count());
        }
    }

    /// Returns the extra work for large values, which [`Memo::effort`] does not include. Values can grow without bound,
    /// as when a bank books every retry.
    pub(in super::super) fn bulk(&self) -> u64 {
        self.other_bulk + self.nodes.bulk + self.messages.bulk + self.verdicts.scores.bulk
    }

    pub(in super::super) fn bytes(&self) -> usize {
        let values = self.nodes.bytes() + self.messages.bytes() + self.verdicts.bytes();
        let steps = bytes_of(&self.steps) + bytes_of(&self.branches);
        let older = bytes_of(&self.older_nodes) + bytes_of(&self.older_messages);
        values + steps + older + size_of_val(&*self.effects) + self.effects_heap
    }

    #[inline]
    pub(in super::super) fn effect(&self, number: u32) -> &Effect {
        &self.effects[number as usize]
    }

    pub(in super::super) fn system(&self) -> &System {
        self.start.protocol()
    }

    pub(in super::super) fn is_fifo(&self, from: NodeId, to: NodeId) -> bool {
        self.system().link(from, to).delivery == Delivery::Fifo
    }

    pub(super) fn pack_node(&mut self, id: NodeId, mut node: NodeOf<System>) -> PackedNode {
        let timers = node.timers_mut().map(|left| *left = Countdown::of(Span::ZERO)).count() as u16;
        let flag = |flag, is| if is { flag } else { 0 };
        let flags = flag(PAUSED, matches!(node.life, Life::Paused(_)))
            | flag(DOWN, matches!(node.life, Life::Down))
            | flag(ABOUT_TO_CRASH, node.life.is_about_to_crash())
            | flag(SKEWED, node.rate != Rate::TRUE)
            | flag(DATED, node.disk.is_dated() || node.drifts());
        let Interned { number, hash } = self.nodes.intern((id, node), |(_, node)| node.bytes());
        PackedNode { hash, number, timers, flags }
    }

    pub(super) fn pack_message(
        &mut self,
        link: (NodeId, NodeId),
        remaining: Span,
        it: &Message,
    ) -> PackedMessage {
        let (from, to) = link;
        let (is_fifo, is_dated) = (self.is_fifo(from, to), it.is_dated());
        let Interned { number, hash } =
            self.messages.intern((TypeName(it.kind()), it.clone()), |it| it.1.share());
        PackedMessage { remaining, hash, number, from, to, is_fifo, is_dated }
    }

    /// Returns the index of the effect of `action` on a node, and computes the effect if it is not cached. `input` must
    /// identify the action uniquely among all inputs of that node.
    #[inline]
    pub(super) fn step(&mut self, world: &Packed, id: NodeId, input: u64, action: Action) -> u32 {
        let mut known = self.steps.get(&(world.nodes[id.index()].number, input));
        loop {
            match known {
                Some(&DecisionNode::Does(effect)) => return effect,
                Some(&DecisionNode::Reads { timer, branch }) => {
                    let left = world.timers_of(id)[usize::from(timer)].left;
                    known = self.branches.get(&(branch, left.as_ns()));
                }
                None => return self.learn(world, id, input, action),
            }
        }
    }

    /// Computes a step with the kernel, caches its effect, and returns the effect's index.
    #[cold]
    fn learn(&mut self, packed: &Packed, id: NodeId, input: u64, action: Action) -> u32 {
        self.effort += LEARNING;
        let mut world = packed.unpack_for(id, self);
        let outcome = world.apply(&Step::now(action), &mut Rng::Least).expect("it was offered");
        let (_, before) = outcome.before.as_ref().expect("the step is a node's");
        let after = world.node(id).expect("the node exists");
        let [had, has] = [before, after]
            .map(|node| move || node.life.process().into_iter().flat_map(|it| it.timers.keys()));
        let place = |timer| had().position(|it| it == timer).expect("it ran before") as u16;
        let is_new = |timer| {
            outcome.timers.iter().any(|(it, how)| it == timer && *how != TimerChange::Cancelled)
        };
        let verb = |happening: &Happening| match happening {
            Happening::Event(it) => self.verbs.iter().position(|verb| std::ptr::eq(*verb, it.verb)),
            Happening::Call(_) => None,
        };
        let effect = Effect {
            verbs: outcome.events.iter().filter_map(verb).map(|place| place as u16).collect(),
            after: self.pack_node(id, after.clone()),
            timers: Timer::all(id, after)
                .zip(has().map(|it| (!is_new(it)).then(|| place(it))))
                .collect(),
            sends: (outcome.sent.iter())
                .map(|it| self.pack_message((id, it.at.to), it.latency, &it.message))
                .collect(),
            has_same_timers: had().eq(has()),
            has_written: after.disk != before.disk,
            saves_after_sending: outcome.saves_after_sending,
            has_events: !outcome.events.is_empty(),
        };
        self.effects_heap += size_of_val(&*effect.timers) + size_of_val(&*effect.sends) + 32;
        let number = self.effects.len() as u32;
        self.effects.push(effect);

        let mut fresh = (self.steps.len() + self.branches.len()) as u32;
        let mut entry = self.steps.entry((packed.nodes[id.index()].number, input));
        for timer in outcome.read.iter().map(place) {
            let new = || {
                fresh += 1;
                DecisionNode::Reads { timer, branch: fresh }
            };
            let DecisionNode::Reads { branch, .. } = *entry.or_insert_with(new) else {
                unreachable!("an actor does the same with the same input")
            };
            let left = packed.timers_of(id)[usize::from(timer)].left;
            entry = self.branches.entry((branch, left.as_ns()));
        }
        entry.or_insert(DecisionNode::Does(number));
        number
    }

    /// Returns a node's state after the time `by` has passed for the dates and the clock offset on its disk.
    pub(super) fn older_node(&mut self, number: u32, by: Span) -> PackedNode {
        if let Some(older) = self.older_nodes.get(&(number, by)) {
            return *older;
        }
        self.effort += LEARNING / 3;
        let (id, mut node) = self.nodes.get(number).clone();
        node.elapse(by);
        let older = self.pack_node(id, node);
        self.older_nodes.insert((number, by), older);
        older
    }

    /// Returns a message after the time `by` has passed for the dates in it.
    pub(super) fn older_message(&mut self, number: u32, by: Span) -> Interned {
        *self.older_messages.entry((number, by)).or_insert_with(|| {
            let (kind, mut message) = self.messages.get(number).clone();
            message.each_date(&mut |left| *left = left.elapse(by, Rate::TRUE));
            self.messages.intern((kind, message), |it| it.1.share())
        })
    }
}
