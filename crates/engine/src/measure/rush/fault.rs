//! The faults that all customers share, and their schedule.

use std::fmt;

use faultline_kernel::{Action, NodeId, Span, sorted};

use super::{Draw, RushDial, RushHour, RushRow, draw};

/// The longest random pause, in seconds: twice the usual lease.
const LONGEST_PAUSE: u64 = 60;
/// The maximum number of customers whose runs are searched for the event that a fault waits for.
const MOST_WATCHED: usize = 50;

/// The effect of a fault. Nodes are identified by name, so that the fault also applies to the second row's protocol.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FaultEffect {
    Pause(String),
    Crash(String),
    /// Cuts the link from one node to another.
    Cut(String, String),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    pub harm: FaultEffect,
    /// The fault's start, as the time since the rush hour began.
    pub at: Span,
    /// The fault's duration, or `None` if it is permanent.
    pub lasts: Option<Span>,
    /// An optional event, as a node and a verb. The fault waits for that event in the run of a customer who arrives at
    /// `at` or later.
    pub when: Option<(String, String)>,
}

impl FaultEffect {
    /// Returns the name of the affected node, or the names of both ends of the affected link.
    pub fn nodes(&self) -> Vec<&str> {
        match self {
            FaultEffect::Pause(node) | FaultEffect::Crash(node) => vec![node],
            FaultEffect::Cut(from, to) => vec![from, to],
        }
    }

    /// Returns the action that injects the fault, or `None` if one of its nodes is not in `names`.
    pub(super) fn action(&self, names: &[String]) -> Option<Action> {
        let find =
            |name: &String| Some(NodeId(names.iter().position(|known| known == name)? as u8));
        Some(match self {
            FaultEffect::Pause(node) => Action::Pause(find(node)?),
            FaultEffect::Crash(node) => Action::Crash { node: find(node)?, keep: 0 },
            FaultEffect::Cut(from, to) => Action::Cut(find(from)?, find(to)?),
        })
    }
}

impl Fault {
    pub fn ends(&self) -> Option<Span> {
        self.lasts.map(|lasts| self.at + lasts)
    }

    /// Returns whether the fault is active at `time`, including the moments of its start and end.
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
            FaultEffect::Pause(_) => "pause",
            FaultEffect::Crash(_) => "crash",
            FaultEffect::Cut(..) => "cut",
        };
        write!(f, "{word} {}", self.harm.nodes().join(" "))?;
        self.lasts.map_or(Ok(()), |lasts| write!(f, " {lasts}"))
    }
}

impl RushHour {
    /// Lists all faults, including random pauses, sorted by start time. A fault that waits for an event gets that
    /// event's time.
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
        (0..u64::from(self.dial(RushDial::Pauses))).map(move |nth| {
            let node = draw(seed, Draw::PausedNode(nth), machines.len() as u64);
            Fault {
                harm: FaultEffect::Pause(machines[node as usize].clone()),
                at: Span::ms(draw(seed, Draw::PauseStart(nth), length.as_ms())),
                lasts: Some(Span::s(1 + draw(seed, Draw::PauseLength(nth), LONGEST_PAUSE))),
                when: None,
            }
        })
    }

    /// Returns the time just after an event, in the run of the first customer who arrives at `start` or later and has
    /// that event.
    pub(super) fn moment_after(
        &self,
        (node, verb): &(String, String),
        start: Span,
        schedule: &[Fault],
    ) -> Option<Span> {
        let row = RushRow::new(self, schedule, &[]);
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
