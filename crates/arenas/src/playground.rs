//! Free play in an arena: what its customers can ask for, and things to try.
//!
//! A workload grows on demand: a customer's button increases a count in the settings and replays the run. So a protocol
//! opens without idle machines.

use faultline_kernel::NodeId;
use faultline_kernel::text::Text;

use crate::Arena;
use crate::card::Machine;
use crate::ledger::{Claimed, Settlement};
use crate::settings::{Quantity, Settings};
use crate::simulation::{Health, Simulation};

pub struct Playground {
    pub arena: &'static Arena,
    /// The kinds of request that the user can make, starting with the customer's main request.
    pub requests: &'static [Request],
    /// The noun for the arena's requests, in the headline that counts them.
    pub counted_as: Text,
    /// Whether a run has a single customer, so that many runs together can simulate a rush hour.
    pub has_rush_hour: bool,
    /// Suggested experiments. The page offers the first three that are possible in the protocol's run.
    pub tries: &'static [Try],
}

/// The usual value of [`Playground::counted_as`].
pub const REQUESTS: Text = Text::new("Requests", "请求");

impl Playground {
    /// Finds the playground of a built-in arena.
    pub fn of(arena: &Arena) -> Option<&'static Playground> {
        crate::PLAYGROUNDS.iter().copied().find(|playground| playground.arena == arena)
    }
}

/// A kind of request that the user can make with a button.
pub struct Request {
    /// The button's text.
    pub label: Text,
    /// The first words of the request's commands in scripts.
    pub command: &'static str,
    pub further: Further,
}

/// The way in which a run gets further requests of a kind.
#[derive(Clone, Copy, Debug)]
pub enum Further {
    None,
    /// The customer repeats the request, before or after its answer.
    Retry,
    /// A setting holds the number of requests.
    Counted(&'static Quantity),
    /// The run accepts additional commands. `trim` reduces the workload to the given number of its first requests.
    Added {
        trim: fn(&mut Settings, usize),
    },
}

impl Further {
    /// Raises the setting that counts requests, if needed, so that the workload has request `nth`, counted from 0.
    pub fn provide(self, settings: &mut Settings, nth: usize) {
        if let Further::Counted(count) = self
            && settings.offers(count.name)
        {
            let needed = settings.count_of(count).max(nth as u64 + 1);
            // A count beyond the range changes nothing.
            let _ = settings.set(count.name, &needed.to_string());
        }
    }
}

pub struct Try {
    /// A name that is unique in the arena. Saved sessions store it.
    pub id: &'static str,
    pub text: Text,
    pub deed: Deed,
    /// Lists the nodes to which the action can be applied now.
    pub targets: fn(&Simulation) -> Vec<NodeId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Deed {
    Crash,
    Pause,
    CutOff,
    /// Lose a message that the target has sent.
    LoseFrom,
    /// Make a further request.
    Ask,
    /// Make a request while the network is split.
    AskDivided,
}

/// Lists the running machines of a kind.
fn all(world: &Simulation, kind: Machine) -> Vec<NodeId> {
    let nodes = (0..).map(NodeId).zip(world.machines());
    let nodes = nodes.filter(|(node, it)| *it == kind && world.health(*node) == Some(Health::Up));
    nodes.map(|(node, _)| node).collect()
}

pub(super) fn busy_workers(world: &Simulation) -> Vec<NodeId> {
    let mut workers = all(world, Machine::Worker);
    workers.retain(|node| world.node(*node).is_some_and(|it| it.busy));
    workers
}

/// Lists the nodes that make a claim about themselves that matches `is_it`.
pub(super) fn claiming(world: &Simulation, is_it: fn(Claimed) -> bool) -> Vec<NodeId> {
    let claims = world.score().claims.into_iter();
    claims.filter(|it| it.lane == it.whose && is_it(it.kind)).map(|it| it.lane).collect()
}

/// Lists the customers, while one of them waits for an answer.
pub(super) fn waiting_customers(world: &Simulation) -> Vec<NodeId> {
    let waits = world.books().payments.iter().any(|it| it.settlement == Settlement::Open);
    if waits { all(world, Machine::Shop) } else { Vec::new() }
}
