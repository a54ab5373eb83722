//! Plays the customers of one row.

use faultline_arenas::ledger::Law;
use faultline_arenas::simulation::Simulation;
use faultline_kernel::{Action, NodeId, Rng, Seed, Span, Step};

use super::dot::Answers;
use super::{Dot, Draw, Fault, FaultEffect, RushDial, RushHour, draw};
use crate::catalog::Setup;
use crate::script::{Change, changed};
use crate::{Instruction, Rule, Timeline, Trigger};

/// The step limit of a customer's run. A run that reaches it is judged in its state at that step.
const MOST_STEPS: usize = 5_000;
/// The maximum time between a customer's first request and each later one.
pub(crate) const LONGEST_GAP: Span = Span::s(10);
/// The time after a customer's arrival during which messages can be lost or delayed. After it, the rush hour is over
/// for that customer.
const UNRELIABLE_FOR: Span = Span::s(300);
/// The number of messages per late message, on average.
const LATE_ONE_IN: u64 = 10;

/// All customers under one setup.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RushRow {
    plan: RushHour,
    pub setup: Setup,
    /// The faults that happen, in the order of time.
    pub faults: Vec<Fault>,
    /// The nodes that have a fault in the schedule, but are not in this row's protocol.
    pub missing: Vec<String>,
    /// The laws, worded for this protocol. A `Dot` refers to a law by its index here.
    pub laws: Vec<Law>,
    /// The world at the start of each run.
    pub world: Simulation,
    names: Vec<String>,
    /// The customer's commands, each with the node that takes it.
    requests: Vec<(u16, NodeId)>,
}

/// A customer's request. Its times count from the start of that customer's run.
#[derive(Clone, Copy)]
pub(super) struct Request {
    pub(super) wanted: Span,
    /// The time at which the request is made. It is later than `wanted` if the node is down or paused, and `None` if
    /// the node never recovers.
    pub(super) made: Option<Span>,
    command: u16,
}

impl RushRow {
    pub(super) fn new(plan: &RushHour, schedule: &[Fault], fix: &[Change]) -> RushRow {
        let setup = changed(&plan.setup, fix);
        let world = setup.open();
        let names = world.names();
        let restart = fix.iter().find_map(|change| match change {
            Change::Restart(after) => Some(*after),
            _ => None,
        });
        let (mut faults, mut missing) = (Vec::<Fault>::new(), Vec::new());
        for mut fault in schedule.iter().cloned() {
            if matches!(fault.harm, FaultEffect::Crash(_)) {
                fault.lasts = fault.lasts.into_iter().chain(restart).min();
            }
            let nodes = fault.harm.nodes();
            // A node or link that has an active fault cannot fail again.
            let is_away = |other: &Fault| other.harm.nodes() == nodes && other.covers(fault.at);
            match nodes.iter().find(|node| !names.iter().any(|name| name == *node)) {
                Some(node) if missing.iter().any(|known| known == node) => {}
                Some(node) => missing.push((*node).to_owned()),
                None if faults.iter().any(is_away) => {}
                None => faults.push(fault.clone()),
            }
        }
        let commands = world.commands().into_iter();
        let requests = commands
            .filter(|command| world.interleaves() || command.text.starts_with("submit"))
            .map(|command| (command.nth, command.node))
            .collect();
        let laws = world.laws().iter().map(|law| world.as_broken(*law)).collect();
        let plan = RushHour { faults: Vec::new(), fix: Vec::new(), ..plan.clone() };
        RushRow { plan, setup, faults, missing, laws, world, names, requests }
    }

    /// Counts the requests of one customer.
    pub(crate) fn requests(&self) -> usize {
        self.requests.len()
    }

    /// Names the machine that gets every customer's first message, if there are others of its kind.
    pub(crate) fn first_choice(&self) -> Option<&str> {
        let mut world = self.world.clone();
        let request = Step::now(Action::Command(self.requests.first()?.0));
        let asked = world.apply(&request, &mut Rng::Least).ok()?.sent.first()?.at.to.index();
        let machines = world.machines();
        let alike = machines.iter().filter(|machine| **machine == machines[asked]).count();
        (alike > 1).then(|| self.names[asked].as_str())
    }

    /// Returns how many leading `dots` of the `earlier` row can be reused in this row. Their runs ended before the
    /// first fault in which the rows differ.
    pub fn keeps(&self, earlier: &RushRow, dots: &[Dot]) -> usize {
        if (&self.plan, &self.setup) != (&earlier.plan, &earlier.setup) {
            return 0;
        }
        let only_in = |one: &RushRow, other: &RushRow| {
            one.faults.iter().find(|fault| !other.faults.contains(fault)).map(|fault| fault.at)
        };
        let differs = only_in(self, earlier).into_iter().chain(only_in(earlier, self)).min();
        dots.iter().take_while(|dot| differs.is_none_or(|time| dot.is_over_before(time))).count()
    }

    /// Plays a customer's run to its end.
    pub fn play(&self, nth: usize) -> (Timeline, Dot) {
        let (arrival, seed) = (self.plan.arrival(nth), self.plan.seed(nth + 1));
        let requests = self.requests_from(arrival, seed);
        let rules = requests.iter().filter_map(|request| {
            let instruction = Instruction::Do(Action::Command(request.command));
            Some(Rule { trigger: Trigger::At(request.made?), instruction, lasts: None, line: 0 })
        });
        let mut run = Timeline::new(Setup { seed, ..self.setup.clone() }, rules.collect());
        run.limit(MOST_STEPS);
        let is_to_come = |fault: &&Fault| fault.ends().is_none_or(|end| end > arrival);
        let mut faults = self.faults.iter().filter(is_to_come).peekable();
        let mut answers = Answers::to(&requests);
        loop {
            let (now, is_quiet) = (arrival + run.now(), run.is_quiet());
            let is_next = |fault: &&Fault| {
                fault.at <= now
                    || !is_quiet && run.next_in().is_none_or(|due| fault.at <= now + due)
            };
            if let Some(fault) = faults.next_if(is_next) {
                let lasts = fault.ends().map(|end| end.minus(now.max(fault.at)));
                give(&mut run, fault.at.minus(now), fault.harm.action(&self.names), lasts);
            } else if is_quiet || run.step().is_err() {
                break;
            } else {
                answers.note(&run);
                self.disturb_messages(&mut run);
            }
        }
        run.limit(usize::MAX);
        let dot = Dot::of(&run, arrival, &answers);
        (run, dot)
    }

    /// Schedules a customer's requests. A request to a crashed or paused node is made as soon as the node recovers.
    fn requests_from(&self, arrival: Span, seed: Seed) -> Vec<Request> {
        let request = |(nth, &(command, node)): (u64, &(u16, NodeId))| {
            let gap = if nth == 0 { 0 } else { draw(seed, Draw::Gap(nth), LONGEST_GAP.as_ms()) };
            let name = self.names[node.index()].as_str();
            let mut outages = self.faults.iter().filter(|fault| fault.harm.nodes() == [name]);
            let made = outages.try_fold(arrival + Span::ms(gap), |time, outage| {
                if outage.covers(time) { Some(outage.ends()? + Span::ms(1)) } else { Some(time) }
            });
            Request { wanted: Span::ms(gap), made: made.map(|time| time.minus(arrival)), command }
        };
        (0..).zip(&self.requests).map(request).collect()
    }

    /// Loses or delays some of the messages that the last step has sent.
    fn disturb_messages(&self, run: &mut Timeline) {
        let [loss, delay] =
            [RushDial::Loss, RushDial::Delay].map(|dial| u64::from(self.plan.dial(dial)));
        if loss + delay == 0 || run.now() > UNRELIABLE_FOR {
            return;
        }
        let seed = run.setup().seed;
        for number in run.index().sent_between(run.len(), run.len()) {
            let message = name_of_message(run, number);
            let place = || {
                let mut places = run.world().world().network().flights().map(|(place, _)| place);
                places.find(|place| run.index().under_way().number(*place) == Some(number as u32))
            };
            let action = if draw(seed, Draw::Loss(message), 100) < loss {
                place().map(Action::Drop)
            } else if delay > 0 && draw(seed, Draw::IsLate(message), LATE_ONE_IN) == 0 {
                let by = Span::ms(1 + draw(seed, Draw::Delay(message), 1000 * delay));
                place().map(|place| Action::Delay(place, by))
            } else {
                None
            };
            give(run, Span::ZERO, action, None);
        }
    }
}

/// Identifies a message by its link and its sequence number on that link, so that both rows lose the same messages as
/// long as their runs agree.
fn name_of_message(run: &Timeline, number: usize) -> u64 {
    let messages = run.index().messages();
    let link = (messages[number].from, messages[number].to);
    let before = messages[..number].iter().filter(|other| (other.from, other.to) == link).count();
    u64::from(link.0.0) << 32 | u64::from(link.1.0) << 24 | before as u64
}

fn give(run: &mut Timeline, wait: Span, action: Option<Action>, lasts: Option<Span>) {
    let Some(action) = action else { return };
    let given = run.give(wait, &Instruction::Do(action), lasts);
    debug_assert!(given.is_ok(), "a row has only faults that can happen: {action:?}, {given:?}");
}
