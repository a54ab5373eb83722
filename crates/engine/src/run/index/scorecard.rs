//! The score of a run's last step, and what the laws say of it.
//!
//! A score lists every payment, so computing it after every step would take quadratic time. Most steps of a long run
//! are heartbeats, which change only timers and the network. The score is kept across those.

use faultline_arenas::actor::{System, score_with_basis};
use faultline_arenas::ledger::{Law, Score};
use faultline_arenas::simulation::Simulation;
use faultline_kernel::{Countdown, NodeOf};

/// A law's judgement of a score, before it is known whether the run is over.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Breach {
    None,
    IfOver,
    Certain,
}

impl Breach {
    fn of(law: &Law, score: &Score) -> Breach {
        let mut breach = Breach::Certain;
        let is_over = || {
            breach = Breach::IfOver;
            true
        };
        if law.is_broken(score, is_over) { breach } else { Breach::None }
    }
}

#[derive(Clone, Debug)]
struct Judgement {
    /// The value of [`Score::under_way`] that was judged.
    under_way: bool,
    /// The breaches, in the order of the laws.
    breaches: Vec<Breach>,
}

#[derive(Clone, Debug)]
pub(crate) struct Scorecard {
    pub(crate) score: Score,
    /// The nodes that reported the score. Empty if it must be computed again after the next step.
    nodes: Vec<NodeOf<System>>,
    /// The judgements of these nodes, without and with messages in flight.
    judgements: [Option<Judgement>; 2],
}

impl Scorecard {
    pub(crate) fn new(score: Score) -> Scorecard {
        Scorecard { score, nodes: Vec::new(), judgements: [None, None] }
    }

    /// Scores `world`. Returns the breach of each of its laws, and the previous score if more than
    /// [`Score::under_way`] has changed.
    pub(crate) fn follow(&mut self, world: &Simulation) -> (Vec<Breach>, Option<Score>) {
        let nodes = || world.world().nodes().map(|(_, node)| node);
        if self.nodes.is_empty() || !nodes().zip(&self.nodes).all(reports_alike) {
            self.nodes = nodes().cloned().collect();
            self.judgements = [None, None];
        }
        let slot = usize::from(world.world().network().flights().next().is_some());
        if let Some(known) = &self.judgements[slot] {
            self.score.under_way = known.under_way;
            return (known.breaches.clone(), None);
        }
        let (score, is_of_nodes_alone) = score_with_basis(world.world());
        let breaches: Vec<_> = world.laws().iter().map(|law| Breach::of(law, &score)).collect();
        let under_way = score.under_way;
        self.score.under_way = under_way;
        let before = (score != self.score).then(|| std::mem::replace(&mut self.score, score));
        if before.is_some() {
            self.judgements = [None, None];
        }
        self.judgements[slot] = Some(Judgement { under_way, breaches: breaches.clone() });
        if !is_of_nodes_alone {
            self.nodes.clear();
        }
        (breaches, before)
    }
}

/// Tells whether two states of a node have the same disk, memory and timers, of which the same ones are due.
fn reports_alike((one, other): (&NodeOf<System>, &NodeOf<System>)) -> bool {
    let is_due = |left: &Countdown| left.local().is_zero();
    one.disk.read() == other.disk.read()
        && match (one.life.process(), other.life.process()) {
            (Some(one), Some(other)) => {
                one.memory == other.memory
                    && one.timers.keys().eq(other.timers.keys())
                    && one.timers.values().map(is_due).eq(other.timers.values().map(is_due))
            }
            (one, other) => one.is_none() && other.is_none(),
        }
}
