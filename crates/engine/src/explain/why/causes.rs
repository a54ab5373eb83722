//! Finds the earlier steps that each step depends on, from the step records alone. The relation is happened-before
//! (Lamport 1978, "Time, Clocks, and the Ordering of Events in a Distributed System"), extended by timers and faults.

use faultline_arenas::simulation::StepRecord;
use faultline_arenas::wording::Phrase;
use faultline_kernel::{Action, Fate, NodeId, TimerChange, sorted};
use litemap::LiteMap;

use crate::run::branch::By;
use crate::run::instruction::{Instruction, Trigger};
use crate::run::timeline::Timeline;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Tie {
    /// Both steps happened at the same node.
    Node,
    /// The earlier step sent the message that the later one received or lost.
    Message,
    /// The earlier step started the timer.
    Timer,
    /// The earlier step is a fault that affected the later one: the crash or cut that lost the
    /// message, the delay of the message, or the cut that is now healed.
    Fault,
    /// The earlier step lost a message to or from this node, so no reply came before the node's timer fired.
    Silence,
    /// The later step is a crash, which destroyed what the earlier one had written: it was not on disk yet.
    Loss,
    /// The later step's rule waited for the earlier one.
    Rule,
}

/// The direct causes of each step, each with the kind of dependency.
pub struct Causes {
    of: Vec<Vec<(u32, Tie)>>,
}

impl Causes {
    /// Finds the causes of the first `steps` steps of the current branch.
    pub fn of(timeline: &Timeline, steps: usize) -> Causes {
        let mut scan = Scan::default();
        let records =
            (1..=steps as u32).map_while(|step| Some((step, timeline.record(step as usize)?)));
        let of = records.map(|(step, record)| scan.step(timeline, step, &record)).collect();
        Causes { of }
    }

    /// Returns the direct causes of `step`, earliest first. Steps count from 1.
    pub fn direct(&self, step: u32) -> &[(u32, Tie)] {
        let at = (step as usize).checked_sub(1);
        at.and_then(|at| self.of.get(at)).map_or(&[], Vec::as_slice)
    }

    /// Returns the steps in `of` and all their direct and indirect causes, in order. `follow` receives the later step
    /// and the kind of each dependency, and decides whether to follow it.
    pub fn past(&self, of: &[u32], follow: impl Fn(u32, Tie) -> bool) -> Vec<u32> {
        let mut seen = vec![false; self.of.len() + 1];
        for step in of {
            if let Some(seen) = seen.get_mut(*step as usize) {
                *seen = true;
            }
        }
        for step in (1..seen.len() as u32).rev() {
            if seen[step as usize] {
                for (cause, _) in self.direct(step).iter().filter(|(_, tie)| follow(step, *tie)) {
                    seen[*cause as usize] = true;
                }
            }
        }
        (1..seen.len() as u32).filter(|step| seen[*step as usize]).collect()
    }
}

#[derive(Default)]
struct Scan {
    nodes: LiteMap<NodeId, u32>,
    /// The step that started each running timer.
    timers: LiteMap<(NodeId, String), u32>,
    crashes: LiteMap<NodeId, u32>,
    cuts: LiteMap<(NodeId, NodeId), u32>,
    heals: LiteMap<(NodeId, NodeId), u32>,
    slow_wires: LiteMap<(NodeId, NodeId), u32>,
    /// The step that last wrote each line of a disk.
    writes: Vec<((NodeId, Phrase), u32)>,
    /// The step that last delayed each message, by the message's index.
    delays: LiteMap<u32, u32>,
    /// The step, sender and receiver of each lost message.
    lost: Vec<(u32, NodeId, NodeId)>,
}

impl Scan {
    fn step(&mut self, timeline: &Timeline, step: u32, record: &StepRecord) -> Vec<(u32, Tie)> {
        let mut ties: Vec<(u32, Tie)> = Vec::new();
        // Arming a crash is not a step of the node, which notices nothing until the crash happens.
        if !matches!(record.step.action, Action::CrashSending { .. }) {
            let at_node = record.node.and_then(|node| self.nodes.insert(node, step));
            ties.extend(at_node.map(|last| (last, Tie::Node)));
        }
        ties.extend(triggered(timeline, step).map(|event| (event, Tie::Rule)));
        self.message(timeline, step, record, &mut ties);
        self.fault(step, record, &mut ties);
        self.timer(step, record, &mut ties);
        self.disk(step, record, &mut ties);
        sorted::sort(&mut ties);
        ties.dedup();
        ties
    }

    /// Adds to `ties` the step that sent this step's message, and the faults that affected the message.
    fn message(
        &mut self,
        timeline: &Timeline,
        step: u32,
        record: &StepRecord,
        ties: &mut Vec<(u32, Tie)>,
    ) {
        let index = timeline.index();
        let sent = |number: u32| index.messages().get(number as usize).map(|line| line.sent);
        if let Some((from, _)) = record.moved
            && let Some(number) = timeline.under_way(step as usize - 1).number(from)
        {
            ties.extend(sent(number).map(|sent| (sent, Tie::Message)));
            if matches!(record.step.action, Action::Delay(..)) {
                self.delays.insert(number, step);
            }
            if timeline.branch().log()[step as usize - 1].by == By::Director {
                let slowed = self.slow_wires.get(&(from.from, from.to));
                ties.extend(slowed.map(|slowed| (*slowed, Tie::Fault)));
            }
        }
        let Some(arrived) = &record.arrived else { return };
        let (from, to) = (arrived.at.from, arrived.at.to);
        for (_, number) in index.arrivals_between(step as usize, step as usize) {
            let began = sent(*number);
            ties.extend(began.map(|sent| (sent, Tie::Message)));
            ties.extend(self.delays.get(number).map(|delay| (*delay, Tie::Fault)));
            // A FIFO link keeps its messages while it is cut.
            let healed = self.heals.get(&(from, to)).filter(|healed| Some(**healed) > began);
            ties.extend(healed.map(|healed| (*healed, Tie::Fault)));
        }
        let fault = match arrived.fate {
            Fate::NobodyThere => self.crashes.get(&to),
            Fate::AtACut => self.cuts.get(&(from, to)),
            Fate::Handled | Fate::Dropped => None,
        };
        ties.extend(fault.map(|fault| (*fault, Tie::Fault)));
        if arrived.fate != Fate::Handled {
            self.lost.push((step, from, to));
        }
    }

    fn fault(&mut self, step: u32, record: &StepRecord, ties: &mut Vec<(u32, Tie)>) {
        if let Some(node) = record.crashed_mid_step() {
            ties.extend(self.crashes.insert(node, step).map(|fault| (fault, Tie::Fault)));
            self.timers.retain(|(of, _), _| *of != node);
            self.lost.extend(record.unsent.iter().map(|unsent| (step, node, unsent.to)));
        }
        match record.step.action {
            Action::Crash { node, .. } => {
                self.crashes.insert(node, step);
                self.timers.retain(|(of, _), _| *of != node);
            }
            Action::CrashSending { node, .. } => {
                self.crashes.insert(node, step);
            }
            Action::Delay(at, _) if at.is_every() => {
                self.slow_wires.insert((at.from, at.to), step);
            }
            Action::Cut(from, to) => {
                self.cuts.insert((from, to), step);
            }
            Action::Heal(from, to) => {
                ties.extend(self.cuts.get(&(from, to)).map(|cut| (*cut, Tie::Fault)));
                self.heals.insert((from, to), step);
            }
            _ => {}
        }
    }

    /// Adds to `ties` the writes that a crash destroyed. Records any other change of a disk as a write.
    fn disk(&mut self, step: u32, record: &StepRecord, ties: &mut Vec<(u32, Tie)>) {
        let Some(node) = record.node else { return };
        let is_crash = matches!(record.step.action, Action::Crash { .. });
        for change in record.changes.iter().filter(|change| change.on_disk) {
            let line = (node, change.label.clone());
            let known = self.writes.iter().position(|(written, _)| *written == line);
            let last = known.map(|at| self.writes.swap_remove(at).1);
            if is_crash {
                ties.extend(last.map(|write| (write, Tie::Loss)));
            } else {
                self.writes.push((line, step));
            }
        }
    }

    /// Adds to `ties` the step that started the fired timer, and the steps that have since lost a message to or from
    /// its node. Also records the timers that this step sets or cancels.
    fn timer(&mut self, step: u32, record: &StepRecord, ties: &mut Vec<(u32, Tie)>) {
        let Some(node) = record.node else { return };
        if let Some(fired) = &record.fired
            && let Some(set) = self.timers.remove(&(node, fired.name.clone()))
        {
            ties.push((set, Tie::Timer));
            let meanwhile = self.lost.iter().rev().take_while(|(lost, ..)| *lost > set);
            let own = meanwhile.filter(|(_, from, to)| [*from, *to].contains(&node));
            ties.extend(own.map(|(lost, ..)| (*lost, Tie::Silence)));
        }
        for (timer, change) in &record.timers {
            let key = (node, timer.name.clone());
            match change {
                TimerChange::Set(_) => self.timers.insert(key, step),
                TimerChange::Cancelled => self.timers.remove(&key),
            };
        }
    }
}

/// Returns the step whose event triggered the rule that `step` executed.
fn triggered(timeline: &Timeline, step: u32) -> Option<u32> {
    let rule = timeline.rules().get(rule_of(timeline, step)?)?;
    let Trigger::When(anchor) = rule.trigger else { return None };
    let events = timeline.index().events_between(1, step as usize);
    let mut these = events.iter().filter(|(_, event)| anchor.is(event));
    these.nth((anchor.nth as usize).checked_sub(1)?).map(|(at, _)| *at)
}

/// Returns the index of the rule that `step` executed. The automatic end of a timed fault has no rule.
pub(super) fn rule_of(timeline: &Timeline, step: u32) -> Option<usize> {
    let at = (step as usize).checked_sub(1)?;
    let entry = timeline.branch().log().get(at)?;
    let By::Rule(line) = entry.by else { return None };
    let record = timeline.record(step as usize)?;
    let is_its_instruction = |instruction: &Instruction| match instruction {
        Instruction::Do(action) => *action == entry.step.action,
        Instruction::Fire { node, timer } => {
            record.node == Some(*node)
                && record.fired.as_ref().is_some_and(|fired| fired.name.eq_ignore_ascii_case(timer))
        }
    };
    timeline
        .rules()
        .iter()
        .position(|rule| rule.line == line && is_its_instruction(&rule.instruction))
}
