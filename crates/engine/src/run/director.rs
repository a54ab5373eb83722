//! Chooses the next step: what is due next, a slow wire's delay, or an instruction whose time has come.

use faultline_arenas::simulation::{Event, Simulation};
use faultline_kernel::{Action, NodeId, Span, Step, sorted};
use litemap::LiteMap;

use super::branch::{By, Entry};
use super::instruction::{Instruction, Rule, Trigger};
use super::slow::SlowWires;

#[derive(Clone, Debug, PartialEq, Eq)]
struct Planned {
    instruction: Instruction,
    lasts: Option<Span>,
    line: u32,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Choice {
    /// A step that needs no instruction, such as a delivery or a timer.
    Natural(Step),
    /// A rule's instruction, or the end of a fault that has a duration.
    Planned {
        wait: Span,
        instruction: Instruction,
        /// The line in the script; 0 if none.
        line: u32,
    },
}

/// The scheduler of a run, with the instructions that are still pending.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Director {
    /// The scheduled instructions, sorted by time since the start of the run, then by order of insertion.
    agenda: LiteMap<(Span, u32), Planned>,
    planned: u32,
    /// The rules that wait for an event, each with the number of times that its event has happened.
    waiting: Vec<(Rule, u32)>,
    /// The mid-step crashes that are waiting for their node to send messages.
    armed: Vec<(NodeId, Planned)>,
    pub(crate) slow: SlowWires,
}

impl Director {
    pub fn new(rules: &[Rule]) -> Director {
        let mut director = Director::default();
        for rule in rules {
            match rule.trigger {
                Trigger::At(time) => {
                    director.plan(time, rule.instruction.clone(), rule.lasts, rule.line)
                }
                Trigger::When(_) => director.waiting.push((rule.clone(), 0)),
            }
        }
        director
    }

    fn plan(&mut self, time: Span, instruction: Instruction, lasts: Option<Span>, line: u32) {
        self.agenda.insert((time, self.planned), Planned { instruction, lasts, line });
        self.planned += 1;
    }

    /// Removes the scheduled faults and the slow wires, and makes all times relative to `now`.
    #[must_use]
    pub fn undisturbed(self, now: Span) -> Director {
        let agenda = self.agenda.into_iter().filter(|(_, it)| it.instruction.is_harmless());
        let agenda = sorted::map(agenda.map(|((time, nth), it)| ((time.minus(now), nth), it)));
        let waiting = self.waiting.into_iter().filter(|(it, _)| it.instruction.is_harmless());
        Director {
            agenda,
            planned: self.planned,
            waiting: waiting.collect(),
            armed: self.armed,
            slow: SlowWires::default(),
        }
    }

    /// Lists the pending instructions with their script lines: those that wait for a time or an event, and mid-step
    /// crashes that have not happened yet.
    pub fn to_come(&self) -> impl Iterator<Item = (u32, &Instruction)> {
        let armed = self.armed.iter().map(|(_, crash)| crash);
        let agenda = self.agenda.values().chain(armed).map(|it| (it.line, &it.instruction));
        agenda.chain(self.waiting.iter().map(|(rule, _)| (rule.line, &rule.instruction)))
    }

    pub(crate) fn next_planned(&self) -> Option<Span> {
        self.agenda.keys().next().map(|(time, _)| *time)
    }

    pub fn is_idle(&self) -> bool {
        self.agenda.is_empty()
    }

    /// Returns whether no instruction is scheduled and no slow wire is about to affect `world`.
    pub(super) fn leaves_alone(&self, world: &Simulation) -> bool {
        self.is_idle() && !self.slow.will_disturb(world)
    }

    /// Chooses the next step at time `now`. Returns `None` if nothing more happens by itself.
    pub fn choose(&self, world: &Simulation, now: Span) -> Option<Choice> {
        if let Some(delay) = self.slow.next_delay(world) {
            return Some(Choice::Natural(Step::now(delay)));
        }
        let horizon = world.horizon();
        if let Some(((time, _), planned)) = self.agenda.iter().next() {
            let wait = time.minus(now);
            if horizon.is_none_or(|horizon| wait <= horizon) {
                let instruction = planned.instruction.clone();
                return Some(Choice::Planned { wait, instruction, line: planned.line });
            }
        }
        let wait = horizon?;
        let action = world.due_within(wait).first().copied().unwrap_or(Action::Elapse);
        Some(Choice::Natural(Step { wait, action }))
    }

    /// Updates the schedule after a step that was taken at time `now`.
    pub fn follow<'e>(
        &mut self,
        entry: &Entry,
        events: impl Iterator<Item = &'e Event> + Clone,
        now: Span,
    ) {
        let (lasts, line) = match entry.by {
            By::Director => (None, 0),
            By::Hand { lasts } => (lasts, 0),
            By::Rule(line) => (self.pop_agenda(), line),
        };
        let instruction = Instruction::Do(entry.step.action);
        if let Action::CrashSending { node, .. } = entry.step.action {
            self.armed.push((node, Planned { instruction, lasts, line }));
        } else if let (Some(lasts), Some(inverse)) = (lasts, instruction.inverse()) {
            self.plan(now + lasts, inverse, None, line);
        }
        self.trigger_rules(events, now);
    }

    /// Schedules the restart of a node that crashed in the middle of the last step, if the crash has a duration. If
    /// several crashes are armed for the node, the latest one applies.
    pub(crate) fn schedule_restart(&mut self, crashed: Option<NodeId>, now: Span) {
        if let Some(nth) = self.armed.iter().rposition(|(node, _)| Some(*node) == crashed)
            && let (node, Planned { lasts: Some(lasts), line, .. }) = self.armed.remove(nth)
        {
            self.plan(now + lasts, Instruction::Do(Action::Restart(node)), None, line);
        }
    }

    /// Removes the first instruction from the agenda, and returns its duration if it has one.
    fn pop_agenda(&mut self) -> Option<Span> {
        let first = *self.agenda.keys().next()?;
        self.agenda.remove(&first)?.lasts
    }

    /// Starts the rules that waited for one of these events.
    fn trigger_rules<'e>(&mut self, events: impl Iterator<Item = &'e Event> + Clone, now: Span) {
        let mut given = Vec::new();
        self.waiting.retain_mut(|(rule, seen)| {
            let Trigger::When(anchor) = rule.trigger else { return false };
            *seen += events.clone().filter(|event| anchor.is(event)).count() as u32;
            let wait = *seen < anchor.nth;
            if !wait {
                given.push(rule.clone());
            }
            wait
        });
        for rule in given {
            self.plan(now, rule.instruction, rule.lasts, rule.line);
        }
    }
}
