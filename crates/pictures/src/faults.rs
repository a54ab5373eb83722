//! The faults of a run as a viewer counts them: links that change together are one fault.

use faultline_arenas::simulation::Health;
use faultline_engine::run::partition::{Cut, Partition};
use faultline_engine::{By, Index, Instruction, Timeline};
use faultline_kernel::{Action, NodeId};

/// A fault, or its repair.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct ShownFault {
    /// The fault's last step.
    pub(crate) step: usize,
    /// The action of `step`. A crash in the middle of a step is stored as an ordinary crash.
    pub(crate) action: Action,
    /// The links that the fault cuts, heals, slows or speeds up.
    pub(crate) links: Vec<Cut>,
}

impl ShownFault {
    /// Finds the fault that a step completes.
    pub(crate) fn at(run: &Timeline, step: usize) -> Option<ShownFault> {
        let log = run.branch().log();
        let entry = log.get(step.checked_sub(1)?)?;
        let action = match entry.step.action {
            Action::Deliver(_) | Action::Fire { .. } | Action::Command(_) => {
                Action::Crash { node: struck(run.index(), step)?, keep: 0 }
            }
            Action::Elapse | Action::CrashSending { .. } => return None,
            // The director delays each message on a slow wire. These delays are not separate faults.
            _ if entry.by == By::Director => return None,
            action => action,
        };
        let alike = |other: usize| {
            let (kind, link) = link_change(log.get(other - 1)?.step.action)?;
            let is_at_once = run.index().time(other) == run.index().time(step);
            (is_at_once && kind == link_change(action)?.0).then_some(link)
        };
        let links = || (1..=step).rev().map_while(alike).collect();
        alike(step + 1).is_none().then(|| ShownFault { step, action, links: links() })
    }

    /// Lists the faults and repairs up to a step.
    pub(crate) fn up_to(
        run: &Timeline,
        last: usize,
    ) -> impl DoubleEndedIterator<Item = ShownFault> {
        let news = run.index().news();
        let news = &news[..news.partition_point(|(step, _)| *step as usize <= last)];
        news.iter().filter_map(|(step, _)| ShownFault::at(run, *step as usize))
    }

    /// Finds the index of the one message that the fault loses, delays or duplicates.
    pub(crate) fn message(&self, run: &Timeline) -> Option<usize> {
        match self.action {
            Action::Drop(at) | Action::Delay(at, _) | Action::Duplicate(at) if !at.is_every() => {
                Some(run.under_way(self.step - 1).number(at)? as usize)
            }
            _ => None,
        }
    }

    pub(crate) fn is_repair(&self) -> bool {
        match self.action {
            Action::Delay(at, by) => at.is_every() && by.is_zero(),
            action => matches!(action, Action::Restart(_) | Action::Resume(_) | Action::Heal(..)),
        }
    }

    /// Returns whether the fault lasts until it is repaired.
    pub(crate) fn lasts(&self) -> bool {
        matches!(self.action, Action::Crash { .. } | Action::Pause(_))
            || !self.links.is_empty() && !self.is_repair()
    }

    /// Finds the partition that the fault creates or heals.
    pub(crate) fn partition(&self, run: &Timeline) -> Option<Partition> {
        let (Action::Cut(..) | Action::Heal(..)) = self.action else { return None };
        let cuts = self.links.iter().map(|(from, to)| Instruction::Do(Action::Cut(*from, *to)));
        Partition::made_by(&cuts.collect::<Vec<_>>(), &run.world().machines())
    }

    /// Finds the step that ends the fault, at its node or on `link`.
    pub(crate) fn end(&self, run: &Timeline, link: Option<Cut>) -> Option<usize> {
        let mut later = run.branch().log()[self.step..].iter().map(|entry| entry.step.action);
        let ends = |later| match (self.action, later) {
            (Action::Crash { node, .. }, Action::Restart(other)) => node == other,
            (Action::Pause(node), Action::Resume(other) | Action::Crash { node: other, .. }) => {
                node == other
            }
            (Action::Cut(..), Action::Heal(from, to)) => link == Some((from, to)),
            (Action::Delay(..), Action::Delay(at, _)) => {
                at.is_every() && link == Some((at.from, at.to))
            }
            _ => false,
        };
        later.position(ends).map(|nth| self.step + nth + 1)
    }
}

/// Splits an action on a link into the same action with placeholder nodes, and the link.
fn link_change(action: Action) -> Option<(Action, Cut)> {
    const ANY: NodeId = NodeId(0);
    match action {
        Action::Cut(from, to) => Some((Action::Cut(ANY, ANY), (from, to))),
        Action::Heal(from, to) => Some((Action::Heal(ANY, ANY), (from, to))),
        Action::Delay(mut at, by) if at.is_every() => {
            let link = (at.from, at.to);
            at.from = ANY;
            at.to = ANY;
            Some((Action::Delay(at, by), link))
        }
        _ => None,
    }
}

/// Finds the node that went down in a step.
fn struck(index: &Index, step: usize) -> Option<NodeId> {
    let changes = index.health_changes();
    let at = changes.binary_search_by_key(&step, |(since, _)| *since as usize).ok()?;
    index.node(step).filter(|node| changes[at].1[node.index()] == Health::Down)
}
