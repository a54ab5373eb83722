//! Plays a variation of the user's run, without records, for as long as one machine cannot notice.
//!
//! A node that gets an input which it also got in the user's run reuses that step's random draw. So latencies and random
//! time-outs stay as they were, and only the fault makes a difference.

use std::rc::Rc;

use faultline_arenas::event::Happening;
use faultline_arenas::simulation::{Event, Health, Simulation, StepRecord};
use faultline_kernel::{Action, InFlight, NodeId, Seed, Span, Step};

use super::facts::Facts;
use super::inputs::{Input, Inputs, Received};
use crate::catalog::{Draws, Setup};
use crate::replay::interference::{self, Source};
use crate::run::branch::Entry;
use crate::run::director::{Choice, Director};
use crate::{By, Instruction, Rule, RunFault, Timeline};

/// The number of a node's inputs in the user's run that it may miss, and still reuse the draws of the later ones.
const MOST_MISSED: usize = 16;
/// The number of steps by which a variation may be longer than twice the user's run.
const MOST_EXTRA_STEPS: usize = 500;

/// What was done to the user's run, perhaps without one fault.
pub(super) struct Origin {
    setup: Setup,
    rules: Vec<Rule>,
    by_hand: Vec<HandStep>,
    /// The number of steps that have made a fault up to the user's current step.
    fault_steps: usize,
    pub(super) lacks_a_fault: bool,
}

struct HandStep {
    step: usize,
    time: Span,
    /// The step with an input that it follows without a wait, or 0.
    cue: usize,
    instruction: Instruction,
    lasts: Option<Span>,
}

impl Origin {
    pub(super) fn of(run: &Timeline, without: Option<&RunFault>) -> Origin {
        let (index, log) = (run.index(), run.branch().log());
        let (mut rules, mut by_hand) = (Vec::new(), Vec::new());
        let list = interference::list(run, run.len()).into_iter().enumerate();
        let kept = list.filter(|(entry, _)| without.is_none_or(|fault| !fault.has_entry(*entry)));
        for made in kept.flat_map(|(_, made)| made.split()) {
            let (instruction, lasts) = (made.instructions[0].clone(), made.lasts);
            match made.source {
                Source::Rule(trigger, line) => {
                    rules.push(Rule { trigger, instruction, lasts, line })
                }
                Source::Hand(..) if instruction == Instruction::Do(Action::Elapse) => {}
                Source::Hand(steps, _) => {
                    let (step, time) = (steps.start, index.time(steps.start));
                    let mut at_once = (1..step).rev().take_while(|step| index.time(*step) == time);
                    let cue = at_once.find(|step| index.node(*step).is_some()).unwrap_or(0);
                    by_hand.push(HandStep { step, time, cue, instruction, lasts });
                }
            }
        }
        let faults = log[..run.position()].iter().filter(|entry| is_fault(entry)).count();
        let taken_away = without.map_or(0, |fault| fault.made.instructions.len());
        Origin {
            setup: run.setup().clone(),
            rules,
            by_hand,
            fault_steps: faults.saturating_sub(taken_away),
            lacks_a_fault: without.is_some(),
        }
    }
}

fn is_fault(entry: &Entry) -> bool {
    entry.by != By::Director
        && crate::run::news::is_fault_or_repair(entry.step.action)
        && !Instruction::Do(entry.step.action).is_harmless()
}

/// A step that a probe has taken.
#[derive(Clone)]
pub(super) struct Taken {
    pub(super) entry: Entry,
    draw: usize,
    /// The node that got an input.
    pub(super) node: Option<NodeId>,
    pub(super) sent: Vec<InFlight>,
    /// Whether it synced a write after it had sent a message.
    pub(super) saves_late: bool,
}

#[derive(PartialEq)]
pub(super) enum Progress {
    Stepped,
    /// The machine has got all that it has in the user's run, and nothing else.
    Arrived,
    /// The machine would notice the next step, or the lack of one.
    Noticed,
}

/// A variation of the user's run, part of the way through.
#[derive(Clone)]
pub(super) struct Probe {
    origin: Rc<Origin>,
    pub(super) world: Simulation,
    director: Director,
    pub(super) now: Span,
    /// The steps since this list was last emptied.
    pub(super) taken: Vec<Taken>,
    /// For each node, how many of its inputs in the user's run are behind it.
    passed: Vec<usize>,
    /// The latest step of the user's run that has had its counterpart.
    reached: usize,
    draw: usize,
    hand_steps: usize,
    /// The steps that have made a fault, less those of the injected one.
    fault_steps: isize,
    decisions: Vec<Event>,
}

impl Probe {
    pub(super) fn new(origin: &Rc<Origin>) -> Probe {
        let world = origin.setup.open();
        Probe {
            origin: Rc::clone(origin),
            passed: vec![0; world.world().node_ids().count()],
            world,
            director: Director::new(&origin.rules),
            now: Span::ZERO,
            taken: Vec::new(),
            reached: 0,
            draw: 0,
            hand_steps: 0,
            fault_steps: 0,
            decisions: Vec::new(),
        }
    }

    pub(super) fn facts(&self) -> Facts {
        Facts::of(&self.world, &mut self.decisions.iter())
    }

    /// Tells whether each of the origin's faults so far has happened here too.
    pub(super) fn has_all_faults(&self) -> bool {
        self.fault_steps >= self.origin.fault_steps as isize
    }

    /// Tells whether `fault` is a crash within a step that has yet to come.
    pub(super) fn awaits_crash(&self, fault: &Action) -> bool {
        matches!(fault, Action::CrashSending { node, .. } if self.is_about_to_crash(*node))
    }

    fn is_about_to_crash(&self, node: NodeId) -> bool {
        self.world.world().node(node).is_some_and(|node| node.life.is_about_to_crash())
    }

    /// Makes a fault now. Returns whether all of it was possible.
    pub(super) fn inject(
        &mut self,
        fault: &[Action],
        lasts: Option<Span>,
        inputs: &Inputs,
    ) -> bool {
        self.fault_steps -= fault.len() as isize;
        let entry = |action| Entry { step: Step::now(action), by: By::Hand { lasts } };
        fault.iter().all(|action| self.take(entry(*action), inputs).is_some())
    }

    /// Plays on as far as the user's run has come. Returns `false` if the machine notices a difference on the way.
    pub(super) fn catch_up(&mut self, inputs: &Inputs) -> bool {
        let mut steps = (0..2 * inputs.step + MOST_EXTRA_STEPS).map(|_| self.step(inputs));
        steps.find(|progress| *progress != Progress::Stepped) == Some(Progress::Arrived)
    }

    pub(super) fn step(&mut self, inputs: &Inputs) -> Progress {
        let (own, machine) = (inputs.own(), inputs.machine);
        let expected = own.get(self.passed[machine.index()]);
        if expected.is_none() && own.last().is_some_and(|last| last.step == inputs.step) {
            return Progress::Arrived;
        }
        let Some((mut entry, hand_steps)) = self.next(inputs) else {
            return if expected.is_none() { Progress::Arrived } else { Progress::Noticed };
        };
        let time = self.now + entry.step.wait;
        let input = Input::of(self.world.world(), entry.step.action);
        let input = input.filter(|(node, _)| *node == machine).map(|(_, input)| input);
        match (expected, input) {
            (None, Some(_)) if time + inputs.slack >= inputs.time => return Progress::Arrived,
            (None, Some(_)) => return Progress::Noticed,
            (None, None) => {
                let is_owed = self.reached < inputs.last_input
                    || matches!(entry.by, By::Hand { .. })
                    || matches!(entry.by, By::Rule(_)) && inputs.ends_by_rule;
                if time > inputs.time || time == inputs.time && !is_owed {
                    return Progress::Arrived;
                }
            }
            (Some(expected), _) if time > expected.time + inputs.slack => return Progress::Noticed,
            (Some(_), None) => {}
            (Some(expected), Some(_)) if !inputs.are_close(time, expected.time) => {
                return Progress::Noticed;
            }
            (Some(expected), Some(input)) if input == expected.input => {}
            (Some(expected), Some(_)) => match self.overtaking(expected, entry, inputs) {
                Some(first) => entry = first,
                None => return Progress::Noticed,
            },
        }
        self.hand_steps = hand_steps;
        self.take(entry, inputs).map_or(Progress::Noticed, |()| Progress::Stepped)
    }

    /// Returns the record of the next step, if that gives the machine an input while it has got none in the user's run.
    pub(super) fn early_input(&self, inputs: &Inputs) -> Option<StepRecord> {
        let (entry, _) = self.next(inputs)?;
        let (node, _) = Input::of(self.world.world(), entry.step.action)?;
        let time = self.now + entry.step.wait;
        let is_early =
            inputs.own().get(self.passed[inputs.machine.index()]).is_none_or(|expected| {
                time <= expected.time + inputs.slack
                    && (!inputs.are_close(time, expected.time)
                        || !matches!(expected.input, Input::Message(..)))
            });
        if node != inputs.machine || !is_early {
            return None;
        }
        self.world
            .clone()
            .apply(&entry.step, &mut self.origin.setup.seed.rng(self.draw as u64))
            .ok()
    }

    /// Chooses the next step as a timeline would, with the user's manual steps at their times. Also returns how many of
    /// those are behind then; one that is impossible here is passed over.
    fn next(&self, inputs: &Inputs) -> Option<(Entry, usize)> {
        let possible = |instruction: &Instruction| {
            let action = instruction.resolve(&self.world).ok()?;
            self.world.world().may(&action).ok().map(|()| action)
        };
        let chosen = self.director.choose(&self.world, self.now).map(|choice| match choice {
            Choice::Natural(step) => Entry { step, by: By::Director },
            Choice::Planned { wait, instruction, line } => {
                let action = possible(&instruction).unwrap_or(Action::Elapse);
                Entry { step: Step { wait, action }, by: By::Rule(line) }
            }
        });
        let then = chosen.map(|entry| self.now + entry.step.wait);
        let mut behind = self.hand_steps;
        while let Some(hand) = self.origin.by_hand.get(behind)
            && hand.step <= inputs.step
            && then.is_none_or(|then| {
                then > hand.time || then == hand.time && self.reached >= hand.cue
            })
        {
            behind += 1;
            if let Some(action) = possible(&hand.instruction) {
                let step = Step { wait: hand.time.minus(self.now), action };
                return Some((Entry { step, by: By::Hand { lasts: hand.lasts } }, behind));
            }
        }
        Some((chosen?, behind))
    }

    /// Returns the step that gives the machine its expected input ahead of `due`, if only latency has put it behind.
    fn overtaking(&self, expected: &Received, due: Entry, inputs: &Inputs) -> Option<Entry> {
        let world = self.world.world();
        let is_expected = |action: &Action| {
            Input::of(world, *action)
                .is_some_and(|(node, input)| node == inputs.machine && input == expected.input)
        };
        let soon = world.due_within(due.step.wait + inputs.slack);
        let action = soon.into_iter().find(is_expected).filter(|_| due.by == By::Director)?;
        Some(Entry { step: Step { action, ..due.step }, by: By::Hand { lasts: None } })
    }

    /// Takes a step as a timeline would. Returns `None` if it is impossible.
    fn take(&mut self, entry: Entry, inputs: &Inputs) -> Option<()> {
        let action = entry.step.action;
        let input = Input::of(self.world.world(), action);
        self.draw += 1;
        if let Some((node, input)) = &input {
            let passed = &mut self.passed[node.index()];
            let ahead = inputs.by_node[node.index()][*passed..].iter().take(MOST_MISSED);
            if let Some((missed, same)) = ahead.enumerate().find(|(_, got)| got.input == *input) {
                *passed += missed + 1;
                (self.draw, self.reached) = (same.draw, self.reached.max(same.step));
            }
        }
        let rng = || self.origin.setup.seed.rng(self.draw as u64 - 1);
        let record = |world: &Simulation| world.clone().apply(&entry.step, &mut rng()).ok();
        if self.director.slow.is_concerned_by(action) {
            self.director.slow.follow(&record(&self.world)?);
        }
        let node = input.map(|(node, _)| node);
        let leaves_a_trace = node.is_none_or(|node| !self.is_about_to_crash(node))
            || Facts::leaves_a_trace(&self.world, &record(&self.world)?);
        let outcome = self.world.advance(&entry.step, &mut rng()).ok()?;
        let events = outcome.events.into_iter().filter_map(|happening| match happening {
            Happening::Event(event) => {
                Some(Event { node: node?, verb: event.verb, numbers: event.numbers })
            }
            Happening::Call(_) => None,
        });
        let events: Vec<Event> = events.collect();
        self.now = self.now + entry.step.wait;
        self.director.follow(&entry, events.iter(), self.now);
        let has_crashed = |node: &NodeId| self.world.health(*node) == Some(Health::Down);
        self.director.schedule_restart(outcome.rule.and(node).filter(has_crashed), self.now);
        self.decisions
            .extend(events.into_iter().filter(|event| leaves_a_trace && Facts::is_decision(event)));
        self.fault_steps += isize::from(is_fault(&entry));
        let sent = outcome.sent.iter().map(|sent| sent.at).collect();
        let saves_late = outcome.saves_after_sending;
        self.taken.push(Taken { entry, draw: self.draw, node, sent, saves_late });
        Some(())
    }

    /// Plays the probe's steps, after the `shared` ones, as a run that can be shown, shared and played on.
    pub(super) fn timeline(&self, shared: &[Taken], inputs: &Inputs) -> Timeline {
        let steps = || shared.iter().chain(&self.taken);
        let mut setup = Setup { draws: Draws::default(), ..self.origin.setup.clone() };
        for (step, taken) in (1..).zip(steps()) {
            if taken.node.is_some() && setup.seed != Seed::Least {
                setup.draws.set(step, taken.draw as u32);
            }
        }
        let mut run = Timeline::new(setup, self.origin.rules.clone());
        for Taken { entry: Entry { step, by }, .. } in steps() {
            let is_taken = match by {
                By::Hand { lasts } => {
                    run.give(step.wait, &Instruction::Do(step.action), *lasts).is_ok()
                }
                _ => run.step().is_ok(),
            };
            debug_assert!(is_taken, "a step that was taken can be taken again");
        }
        debug_assert!(*run.world() == self.world, "a probe plays as a timeline does");
        if !inputs.are_close(run.now(), inputs.time) {
            let silence = inputs.time.minus(run.now());
            let wait = run.next_in().map_or(silence, |next| next.min(silence));
            let _ = run.give(wait, &Instruction::Do(Action::Elapse), None);
        }
        run
    }
}
