//! Rush hour: many customers under one schedule of faults.
//!
//! Each customer has a separate run with its own seed. The time of a shared fault is made relative to the customer's
//! arrival. A fault that began earlier is injected at 0 s for the rest of its duration. So customers share faults, but
//! do not compete for capacity.
//!
//! A [`RushHour`] is the plan, a [`RushRow`] plays its customers under one setup, a [`Dot`] is one customer's outcome,
//! and [`Counts`] adds the outcomes up. The same plan gives the same counts on every machine.

mod counts;
mod dot;
mod fault;
mod options;
mod row;

use faultline_arenas::Role;
use faultline_arenas::playground::Playground;
use faultline_arenas::settings::Value;
use faultline_kernel::{NodeId, Seed, Span};

use crate::catalog::{self, Entry, Setup};
use crate::own_names::OwnNames;
use crate::script::{Change, changed};

pub use counts::{Counter, Counts};
pub use dot::{AT_ONCE, Dot, DotKind};
pub use fault::{Fault, FaultEffect};
pub use options::{OptionError, RushDial};
pub(crate) use row::LONGEST_GAP;
pub use row::RushRow;

/// The maximum number of customers in a rush hour.
pub const MOST_CUSTOMERS: usize = 10_000;
pub const MOST_FAULTS: usize = 20;
/// The time after which the offered "restart" fix brings a crashed node back.
const RESTART: Span = Span::s(12);

/// The plan of a rush hour.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RushHour {
    setup: Setup,
    /// The value of each parameter, in the order of [`RushDial::ALL`].
    dials: [u32; RushDial::ALL.len()],
    pub faults: Vec<Fault>,
    /// The changes that the second row applies to the setup. If this is empty, there is no second row.
    pub fix: Vec<Change>,
}

impl RushHour {
    /// Tells whether a protocol has a rush hour.
    pub fn is_offered(entry: &Entry) -> bool {
        Playground::of(entry.arena).is_some_and(|arena| arena.has_rush_hour)
            && !entry.knobs.run_programs()
    }

    /// Plans 1,000 customers without faults. Returns `None` if the protocol has no rush hour.
    pub fn of(setup: &Setup) -> Option<RushHour> {
        RushHour::is_offered(setup.entry).then(|| RushHour {
            setup: Setup { seed: Seed::Number(1), ..setup.clone() },
            dials: RushDial::ALL.map(RushDial::default),
            faults: Vec::new(),
            fix: Vec::new(),
        })
    }

    pub fn setup(&self) -> &Setup {
        &self.setup
    }

    pub fn rename(&mut self, names: OwnNames) {
        self.setup.names = names;
    }

    /// Changes the settings of both rows, and keeps dials and faults.
    pub fn change(&mut self, changes: &[Change]) {
        self.setup = changed(&self.setup, changes);
    }

    pub fn dial(&self, dial: RushDial) -> u32 {
        self.dials[dial as usize]
    }

    /// Sets a parameter, clamped to its range. Removes the faults that would now start after customers stop arriving.
    pub fn turn(&mut self, dial: RushDial, value: u32) {
        self.dials[dial as usize] = value.clamp(*dial.range().start(), *dial.range().end());
        let length = self.length();
        self.faults.retain(|fault| fault.at <= length);
    }

    fn expected(&self) -> usize {
        (self.dial(RushDial::Rate) * self.dial(RushDial::Seconds)) as usize
    }

    pub fn customers(&self) -> usize {
        self.expected().min(MOST_CUSTOMERS)
    }

    /// Returns whether `MOST_CUSTOMERS` ends the rush hour early.
    pub fn is_cut_short(&self) -> bool {
        self.expected() > MOST_CUSTOMERS
    }

    /// Returns the time during which customers arrive.
    pub fn length(&self) -> Span {
        self.slot(self.customers())
    }

    /// Returns the start of the time slot in which customer `nth` arrives.
    fn slot(&self, nth: usize) -> Span {
        Span::ms(nth as u64 * 1000 / u64::from(self.dial(RushDial::Rate)))
    }

    /// Returns the arrival time of customer `nth`. Customers count from 0, in the order of arrival.
    pub fn arrival(&self, nth: usize) -> Span {
        let width = self.slot(nth + 1).minus(self.slot(nth));
        self.slot(nth) + Span::ms(draw(self.seed(nth + 1), Draw::Arrival, width.as_ms()))
    }

    /// Counts the customers who have arrived by a time.
    pub fn arrived_by(&self, time: Span) -> usize {
        let surely = (time.as_ms() * u64::from(self.dial(RushDial::Rate)) / 1000) as usize;
        let mut next = surely.min(self.customers())..self.customers();
        next.find(|nth| self.arrival(*nth) > time).unwrap_or(self.customers())
    }

    /// Returns the seed of a customer, counted from 1. Number 0 gives the seed for the choices that all customers
    /// share.
    fn seed(&self, number: usize) -> Seed {
        Seed::Number(u64::from(self.dial(RushDial::Seed) - 1) * 100_000 + number as u64)
    }

    /// Returns the names of the nodes that can pause or crash: all except gateways.
    pub fn machines(&self) -> Vec<String> {
        let world = self.setup.open();
        let nodes = (0..).map(NodeId).zip(world.names());
        nodes
            .filter(|(node, _)| world.role(*node) != Some(Role::Gateway))
            .map(|(_, name)| name)
            .collect()
    }

    /// Lists the single changes that a second row can make: a restart, a switch, or another protocol.
    pub fn fixes(&self) -> Vec<Change> {
        let Setup { entry, settings, .. } = &self.setup;
        let is_long_crash = |fault: &Fault| {
            matches!(fault.harm, FaultEffect::Crash(_))
                && fault.lasts.is_none_or(|lasts| lasts > RESTART)
        };
        let restart = self.faults.iter().any(is_long_crash).then_some(Change::Restart(RESTART));
        let switches = entry.knobs.switches.iter();
        let values = switches.flat_map(|switch| switch.values.iter().map(|value| switch.at(value)));
        let flips = values.filter(|set| settings.get(set.name) != Some(set.value));
        let rivals = catalog::all().filter(|other| {
            other.arena == entry.arena && other.id != entry.id && RushHour::is_offered(other)
        });
        restart
            .into_iter()
            .chain(
                flips
                    .map(|set| Change::Set { name: set.name.into(), value: set.value.to_string() }),
            )
            .chain(rivals.map(|other| Change::Run(other.arena.id, other.id)))
            .collect()
    }

    /// Returns whether `changes` set a switch to a value that is marked as a mistake.
    pub fn is_mistake(&self, changes: &[Change]) -> bool {
        let settings = changed(&self.setup, changes).settings;
        changes.iter().any(|change| {
            matches!(change, Change::Set { name, .. }
                if matches!(settings.get(name), Some(Value::Choice(value)) if value.is_mistake))
        })
    }

    /// Creates the row for the unchanged setup, and a second row for the fix if there is one.
    pub fn rows(&self) -> Vec<RushRow> {
        let schedule = self.schedule();
        let fixed = (!self.fix.is_empty()).then(|| RushRow::new(self, &schedule, &self.fix));
        [RushRow::new(self, &schedule, &[])].into_iter().chain(fixed).collect()
    }
}

/// A random choice. Each has its own stream of numbers, so that turning one dial changes no other choice.
#[derive(Clone, Copy)]
enum Draw {
    Arrival,
    /// The time between a customer's arrival and one of their later requests.
    Gap(u64),
    PausedNode(u64),
    PauseStart(u64),
    PauseLength(u64),
    /// Whether a message is lost. The value identifies the message by its link and its sequence number on that link.
    Loss(u64),
    IsLate(u64),
    Delay(u64),
}

/// Draws a number below `bound`.
fn draw(seed: Seed, choice: Draw, bound: u64) -> u64 {
    let (kind, nth) = match choice {
        Draw::Arrival => (1, 0),
        Draw::Gap(nth) => (2, nth),
        Draw::PausedNode(nth) => (3, nth),
        Draw::PauseStart(nth) => (4, nth),
        Draw::PauseLength(nth) => (5, nth),
        Draw::Loss(message) => (6, message),
        Draw::IsLate(message) => (7, message),
        Draw::Delay(message) => (8, message),
    };
    // The lower stream numbers are used by the steps of a run.
    let stream: u64 = kind << 48 | nth;
    seed.rng(stream).span((Span::ZERO, Span::us(bound.saturating_sub(1)))).as_us()
}
