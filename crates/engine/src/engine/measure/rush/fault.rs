//! The faults that all customers share, and their schedule.

use std::fmt;

use super::{Dial, Draw, Row, RushHour, draw};
use crate::kernel::{Action, NodeId, Span};
use crate::sorted;

/// The longest random pause, in seconds: twice the usual lease.
const LONGEST_PAUSE: u64 = 60;
/// A fault waits for the event of at most so many customers.
const MOST_WATCHED: usize = 50;

/// The effect of a fault. Nodes go by name, so that it fits the second row's protocol too.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Harm {
    Pause(String),
    Crash(String),
    /// Cuts the link from one node to another.
    Cut(String, String),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    pub harm: Harm,
    /// The time since the rush hour began.
    pub at: Span,
    /// `None`: for ever.
    pub lasts: Option<Span>,
    /// A node and a verb. The fault then waits until that happens to a customer who arrives after `at`.
    pub when: Option<(String, String)>,
}

impl Harm {
    /// Names the node that it hits, or the two ends of its link.
    pub fn nodes(&self) -> Vec<&str> {
        match self {
            Harm::Pause(node) | Harm::Crash(node) => vec![node],
            Harm::Cut(from, to) => vec![from, to],
        }
    }

    /// `None` if a node is not among these.
    pub(super) fn action(&self, names: &[String]) -> Option<Action> {
        let find =
            |name: &String| Some(NodeId(names.iter().position(|known| known == name)? as u8));
        Some(match self {
            Harm::Pause(node) => Action::Pause(find(node)?),
            Harm::Crash(node) => Action::Crash { node: find(node)?, keep: 0 },
            Harm::Cut(from, to) => Action::Cut(find(from)?, find(to)?),
        })
    }
}

impl Fault {
    pub fn ends(&self) -> Option<Span> {
        self.lasts.map(|lasts| self.at + lasts)
    }

    /// Tells whether it is in force at a time. Both ends count.
    pub fn covers(&self, time: Span) -> bool {
        self.at <= time && self.ends().is_none_or(|end| time <= end)
    }
}

/// Prints `at 20s pause worker-a 40s`.
impl fmt::Display for Fault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "at {} ", self.at)?;
        if let Some((node, verb)) = &self.when {
            write!(f, "when {node} {verb} ")?;
        }
        let word = match self.harm {
            Harm::Pause(_) => "pause",
            Harm::Crash(_) => "crash",
            Harm::Cut(..) => "cut",
        };
        write!(f, "{word} {}", self.harm.nodes().join(" "))?;
        self.lasts.map_or(Ok(()), |lasts| write!(f, " {lasts}"))
    }
}

impl RushHour {
    /// Lists all faults by their final times, the random pauses too.
    pub(super) fn schedule(&self) -> Vec<Fault> {
        let mut planned: Vec<Fault> =
            self.faults.iter().cloned().chain(self.random_pauses()).collect();
        sorted::sort_by_key(&mut planned, |fault| (fault.when.is_some(), fault.at));
        let mut schedule: Vec<Fault> = Vec::new();
        for mut fault in planned {
            if let Some(event) = fault.when.take() {
                fault.at = self.moment_after(&event, fault.at, &schedule).unwrap_or(fault.at);
            }
            schedule.insert(schedule.partition_point(|other| other.at <= fault.at), fault);
        }
        schedule
    }

    fn random_pauses(&self) -> impl Iterator<Item = Fault> {
        let (machines, seed, length) = (self.machines(), self.seed(0), self.length());
        (0..u64::from(self.dial(Dial::Pauses))).map(move |nth| {
            let node = draw(seed, Draw::PausedNode(nth), machines.len() as u64);
            Fault {
                harm: Harm::Pause(machines[node as usize].clone()),
                at: Span::ms(draw(seed, Draw::PauseStart(nth), length.as_ms())),
                lasts: Some(Span::s(1 + draw(seed, Draw::PauseLength(nth), LONGEST_PAUSE))),
                when: None,
            }
        })
    }

    /// Finds the moment just after an event, in the run of the first customer from `start` on who has it.
    pub(super) fn moment_after(
        &self,
        (node, verb): &(String, String),
        start: Span,
        schedule: &[Fault],
    ) -> Option<Span> {
        let row = Row::new(self, schedule, &[]);
        let node = self.setup.open().names().iter().position(|name| name == node)?;
        let later = (0..self.customers()).skip_while(|nth| self.arrival(*nth) < start);
        later.take(MOST_WATCHED).find_map(|nth| {
            let (run, _) = row.play(nth);
            let mut events = run.index().events().iter();
            let (step, _) =
                events.find(|(_, event)| event.node.index() == node && event.verb.name == verb)?;
            Some(self.arrival(nth) + run.index().time(*step as usize) + Span::us(1))
        })
    }
}
