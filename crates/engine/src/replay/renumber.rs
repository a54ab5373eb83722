//! Translates instructions to another setup, whose nodes and commands have different numbers. They are matched by name.

use faultline_arenas::Role;
use faultline_arenas::card::Machine;
use faultline_arenas::simulation::Simulation;
use faultline_kernel::{Action, InFlight, NodeId};

use crate::run::partition::Partition;
use crate::{Anchor, Instruction, Rule, Trigger};

#[derive(Clone, Debug)]
pub(crate) struct Renumbering {
    nodes: Vec<Option<NodeId>>,
    /// The old and the new number of each command that both setups have.
    commands: Vec<(u16, u16)>,
    /// The kinds of the machines in the old setup and in the new setup.
    machines: [Vec<Machine>; 2],
}

impl Renumbering {
    pub(crate) fn between(old: &Simulation, new: &Simulation) -> Renumbering {
        let all = |world: &Simulation| [world.commands(), world.further_commands()].concat();
        let (names, commands) = (new.names(), all(new));
        let node = |name| names.iter().position(|it| *it == name).map(|at| NodeId(at as u8));
        let command = |text| commands.iter().find(|it| it.text == text).map(|it| it.nth);
        Renumbering {
            machines: [old.machines().to_vec(), new.machines().to_vec()],
            nodes: old.names().into_iter().map(node).collect(),
            commands: all(old)
                .into_iter()
                .filter_map(|it| Some((it.nth, command(it.text)?)))
                .collect(),
        }
    }

    /// Pairs the servers that have no match by name, in order. For example, `redis` may replace `zookeeper`.
    pub(crate) fn match_servers(&mut self, old: &Simulation, new: &Simulation) {
        let mut free = new.nodes_as(Role::Server);
        free.retain(|it| !self.nodes.contains(&Some(*it)));
        let mut free = free.into_iter();
        for server in old.nodes_as(Role::Server) {
            let found = &mut self.nodes[server.index()];
            *found = found.or_else(|| free.next());
        }
    }

    pub(crate) fn node(&self, old: NodeId) -> Option<NodeId> {
        self.nodes.get(old.index()).copied().flatten()
    }

    fn message(&self, at: InFlight) -> Option<InFlight> {
        Some(InFlight { from: self.node(at.from)?, to: self.node(at.to)?, nth: at.nth })
    }

    /// Translates an instruction. Returns `None` if its node or command does not exist in the new setup.
    pub(crate) fn instruction(&self, instruction: &Instruction) -> Option<Instruction> {
        Some(match instruction {
            Instruction::Do(action) => Instruction::Do(self.action(*action)?),
            Instruction::Fire { node, timer } => {
                Instruction::Fire { node: self.node(*node)?, timer: timer.clone() }
            }
        })
    }

    /// Translates the instructions of one fault or repair. A partition grows by the machines that the new setup adds:
    /// they join its larger side, so that a machine that was cut off stays cut off.
    pub(crate) fn instructions(&self, instructions: &[Instruction]) -> Vec<Option<Instruction>> {
        let mut all: Vec<_> = instructions.iter().map(|one| self.instruction(one)).collect();
        let change = match instructions {
            [Instruction::Do(Action::Cut(..)), _, ..] => Action::Cut,
            [Instruction::Do(Action::Heal(..)), _, ..] => Action::Heal,
            _ => return all,
        };
        let Some(Partition([near, _])) = Partition::made_by(instructions, &self.machines[0]) else {
            return all;
        };
        let is_added = |node: NodeId| !self.nodes.contains(&Some(node));
        for node in near.into_iter().filter_map(|node| self.node(node)) {
            let wall = Partition::around(node, &self.machines[1]);
            let added = wall.cuts().filter(|(from, to)| is_added(*from) || is_added(*to));
            all.extend(added.map(|(from, to)| Some(Instruction::Do(change(from, to)))));
        }
        all
    }

    pub(crate) fn trigger(&self, trigger: Trigger) -> Option<Trigger> {
        Some(match trigger {
            Trigger::When(anchor) => {
                Trigger::When(Anchor { node: self.node(anchor.node)?, ..anchor })
            }
            at => at,
        })
    }

    pub(crate) fn rule(&self, rule: &Rule) -> Option<Rule> {
        Some(Rule {
            trigger: self.trigger(rule.trigger)?,
            instruction: self.instruction(&rule.instruction)?,
            ..rule.clone()
        })
    }

    fn action(&self, action: Action) -> Option<Action> {
        Some(match action {
            Action::Elapse => action,
            Action::Command(nth) => {
                Action::Command(self.commands.iter().find(|(old, _)| *old == nth)?.1)
            }
            Action::Deliver(at) => Action::Deliver(self.message(at)?),
            Action::Drop(at) => Action::Drop(self.message(at)?),
            Action::Duplicate(at) => Action::Duplicate(self.message(at)?),
            Action::Delay(at, by) => Action::Delay(self.message(at)?, by),
            Action::Fire { node, timer } => Action::Fire { node: self.node(node)?, timer },
            Action::Crash { node, keep } => Action::Crash { node: self.node(node)?, keep },
            Action::CrashSending { node, sends } => {
                Action::CrashSending { node: self.node(node)?, sends }
            }
            Action::Restart(node) => Action::Restart(self.node(node)?),
            Action::Pause(node) => Action::Pause(self.node(node)?),
            Action::Resume(node) => Action::Resume(self.node(node)?),
            Action::Jump(node, jump) => Action::Jump(self.node(node)?, jump),
            Action::Skew(node, rate) => Action::Skew(self.node(node)?, rate),
            Action::Cut(from, to) => Action::Cut(self.node(from)?, self.node(to)?),
            Action::Heal(from, to) => Action::Heal(self.node(from)?, self.node(to)?),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn world(text: &str) -> Simulation {
        crate::Script::parse(text).unwrap().setup.open()
    }

    #[test]
    fn a_node_is_found_by_its_name() {
        let to = Renumbering::between(&world("run lock/redis"), &world("run lock/none"));
        let pause = |node| Instruction::Do(Action::Pause(NodeId(node)));
        assert_eq!(to.instruction(&pause(4)), Some(pause(3)));
        assert_eq!(to.instruction(&pause(3)), None, "there is no redis");
        assert_eq!(to.instruction(&pause(9)), None);
    }

    #[test]
    fn a_command_is_found_by_its_words() {
        let (two, one) = (
            world("run cache/cache-aside\nset payments 2"),
            world("run cache/cache-aside\nset payments 1"),
        );
        let (to, command) =
            (Renumbering::between(&two, &one), |nth| Instruction::Do(Action::Command(nth)));
        assert_eq!(to.instruction(&command(2)), Some(command(1)), "show balance 1");
        assert_eq!(to.instruction(&command(1)), None, "there is no second payment");
    }
}
