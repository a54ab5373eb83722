//! The facts about each step of a run that clues are matched against. They are written only when a clue asks for them.

use std::cell::OnceCell;

use faultline_arenas::ledger::Claimed;
use faultline_arenas::simulation::{Health, Simulation, StepRecord};
use faultline_engine::Timeline;
use faultline_kernel::{Action, Fate, NodeId};

use crate::listings::facts;

/// The number of consecutive worlds that are rebuilt together. Clues look at neighbouring steps.
const BLOCK: usize = 64;

/// The first words of the facts that a step's record has. All other facts need the world.
const STEP_WORDS: &str = "at rule boots gets from fires sends to sets cancels event with syncs writes notes drops \
    crashes unsent pauses resumes clock cuts loses delays duplicates";

/// The facts of a run up to one step.
pub struct CueFacts<'a> {
    run: &'a Timeline,
    pub(super) names: Vec<String>,
    /// The steps of the faults without which the law breaks too. They have no facts, so no clue can blame them.
    spare: Vec<usize>,
    of_steps: Vec<OnceCell<Vec<String>>>,
    of_worlds: Vec<OnceCell<Vec<String>>>,
    worlds: Vec<OnceCell<Vec<Simulation>>>,
}

impl<'a> CueFacts<'a> {
    pub fn new(run: &'a Timeline, last: usize, spare: Vec<usize>) -> CueFacts<'a> {
        CueFacts {
            run,
            names: run.world().names(),
            spare,
            of_steps: vec![OnceCell::new(); last + 1],
            of_worlds: vec![OnceCell::new(); last + 1],
            worlds: vec![OnceCell::new(); last / BLOCK + 1],
        }
    }

    pub(super) fn has_crash_within(&self, step: usize) -> bool {
        self.run.index().crashed_in(step).is_some()
    }

    pub(super) fn last(&self) -> usize {
        self.of_steps.len() - 1
    }

    /// Returns the facts among which a pattern can match at a step.
    pub(super) fn for_pattern(&self, pattern: &str, step: usize) -> &[String] {
        let word = pattern.split(' ').next();
        if STEP_WORDS.split(' ').any(|known| Some(known) == word) {
            self.of_step(step)
        } else {
            self.of_world(step)
        }
    }

    /// Lists what happened in a step.
    pub(crate) fn of_step(&self, step: usize) -> &[String] {
        self.of_steps[step].get_or_init(|| {
            let Some(record) = self.run.record(step) else { return Vec::new() };
            let mut facts = facts::of_step(&record, &self.names);
            facts.extend(record.node.map(|node| format!("at {}", self.name(node))));
            let numbers = record.events.iter().flat_map(|event| &event.numbers);
            facts.extend(numbers.map(|(name, number)| format!("with {name} = {number}")));
            if !self.spare.contains(&step) {
                facts.extend(self.faults(step, &record));
            }
            facts
        })
    }

    fn faults(&self, step: usize, record: &StepRecord) -> Vec<String> {
        let wire = |verb: String, from: NodeId, to: NodeId| {
            vec![verb, format!("from {}", self.name(from)), format!("to {}", self.name(to))]
        };
        if record.crashed_mid_step().is_some() {
            let unsent = record.unsent.iter().map(|unsent| format!("unsent {}", unsent.words.wire));
            return unsent.chain(["crashes".into()]).collect();
        }
        if let Some(lost) = record.arrived.as_ref().filter(|arrival| arrival.fate != Fate::Handled)
        {
            return wire(format!("loses {}", lost.text), lost.at.from, lost.at.to);
        }
        match record.step.action {
            Action::Crash { .. } => vec!["crashes".into()],
            Action::Pause(_) => vec!["pauses".into()],
            Action::Resume(_) => vec!["resumes".into()],
            Action::Jump(..) => vec!["clock jumps".into()],
            Action::Skew(..) => vec!["clock drifts".into()],
            Action::Cut(from, to) => wire("cuts".into(), from, to),
            Action::Delay(at, _) | Action::Duplicate(at) => {
                let is_delay = matches!(record.step.action, Action::Delay(..));
                let number = self.run.under_way(step - 1).number(at);
                let text = number.and_then(|number| self.text_of(number)).unwrap_or_default();
                let verb = if is_delay { "delays" } else { "duplicates" };
                wire(format!("{verb} {text}"), at.from, at.to)
            }
            _ => Vec::new(),
        }
    }

    fn text_of(&self, message: u32) -> Option<String> {
        let line = self.run.index().messages().get(message as usize)?;
        let record = self.run.record(line.sent as usize)?;
        Some(record.sent.get(usize::from(line.nth_send?))?.text.clone())
    }

    /// Lists the state of the step's machine before and after the step, and then that of every machine after it.
    pub(crate) fn of_world(&self, step: usize) -> &[String] {
        self.of_worlds[step].get_or_init(|| {
            let (world, mut facts) = (self.world(step), Vec::new());
            if let Some(node) = self.run.index().node(step) {
                facts = facts::of_node(world, node);
                let before = facts::of_node(self.world(step - 1), node);
                facts.extend(before.iter().map(|fact| match fact.strip_prefix("is ") {
                    Some(phase) => format!("was {phase}"),
                    None => fact.replacen("has", "had", 1),
                }));
            }
            facts.extend(facts::of_world(world, &self.names, self.run.index().claims(step)));
            for node in world.world().node_ids() {
                if world.health(node) == Some(Health::Paused) {
                    facts.push(format!("{} is paused", self.name(node)));
                }
            }
            for (from, to) in world.cuts() {
                facts.push(format!("{} cannot reach {}", self.name(from), self.name(to)));
            }
            facts.extend(self.claims(step));
            facts
        })
    }

    fn claims(&self, step: usize) -> impl Iterator<Item = String> {
        self.run.index().claims(step).iter().filter_map(|claim| {
            let (node, whose) = (self.name(claim.lane), self.name(claim.whose));
            Some(match claim.kind {
                Claimed::Believed => format!("{whose} believes"),
                Claimed::Held => format!("{whose} holds"),
                Claimed::InDoubt | Claimed::Reserved | Claimed::Undoable => {
                    format!("{node} awaits {whose}")
                }
                Claimed::WorksOn(task) => format!("{node} works on {}", task.0),
                Claimed::Leads(term) if node == whose => format!("{node} leads {term}"),
                Claimed::Shows(balance) => format!("{node} shows {balance}"),
                _ => return None,
            })
        })
    }

    fn world(&self, step: usize) -> &Simulation {
        let (branch, first) = (self.run.branch(), step / BLOCK * BLOCK);
        let block = self.worlds[step / BLOCK].get_or_init(|| {
            let mut worlds = vec![branch.world(first)];
            for step in first..self.last().min(first + BLOCK - 1) {
                let mut next = worlds[step - first].clone();
                branch.replay(&mut next, step, step + 1);
                worlds.push(next);
            }
            worlds
        });
        &block[step - first]
    }

    fn name(&self, node: NodeId) -> &str {
        &self.names[node.index()]
    }
}
