//! The facts in which two runs can differ: money, decisions, and who holds or leads. They come from scores and events.

use faultline_arenas::Role;
use faultline_arenas::commit::event::{ABORTS, COMMITS};
use faultline_arenas::ledger::{Booked, Booking, Cents, Claimed, Law, PaymentId};
use faultline_arenas::simulation::{Event, Health, Simulation, StepRecord};
use faultline_kernel::{NodeId, sorted};

use crate::Timeline;

/// How much a fact matters, the most first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Rank {
    Money,
    Decision,
    Holder,
    Work,
}

/// A question about a run whose answer is a number. For most, that is 1 for yes and 0 for no.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Fact {
    /// How often a bank has booked this amount, as one leg of a transfer.
    Booked(PaymentId, Cents),
    /// How often a replica has credited a deposit.
    Credited(PaymentId),
    /// How often any other payment has been made. It is about no node.
    Made(PaymentId),
    /// A coordinator's decision on a transfer: 1 to commit, and -1 to abort. What a bank has decided shows in its books.
    Decided(PaymentId),
    /// Whether a node holds the lock.
    Holds,
    /// Whether a node regards itself as the leader.
    Leads,
    /// Whether a node has promised or reserved money, and waits for the decision.
    Promised,
    /// Whether a replica has stored a payment, decided or not.
    Stores(PaymentId),
    WorksOn(PaymentId),
    /// Whether a node stores or caches this balance.
    Shows(Cents),
}

pub(crate) struct Facts {
    /// The answers that are not 0, each for the node that it is about.
    answers: Vec<(Fact, NodeId, i64)>,
    /// The nodes that are down. A replica has its credits in memory, so these cannot say what they have credited.
    down: Vec<NodeId>,
}

/// A fact with other answers in two runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Difference {
    pub(crate) fact: Fact,
    pub(crate) node: NodeId,
    pub(crate) own: i64,
    pub(crate) other: i64,
}

impl Difference {
    pub(super) fn rank(&self) -> Rank {
        match self.fact {
            Fact::Booked(..) | Fact::Credited(_) | Fact::Made(_) => Rank::Money,
            Fact::Decided(_) => Rank::Decision,
            Fact::Holds | Fact::Leads => Rank::Holder,
            Fact::Promised | Fact::Stores(_) | Fact::WorksOn(_) | Fact::Shows(_) => Rank::Work,
        }
    }

    /// Tells whether both say the same, if perhaps of different nodes, as of two replicas.
    pub(super) fn is_like(&self, other: &Difference) -> bool {
        (self.fact, self.other) == (other.fact, other.other)
    }
}

impl Facts {
    /// Collects the facts at a run's current step.
    pub(crate) fn of_run(run: &Timeline) -> Facts {
        let events = run.index().events_between(1, run.position()).iter();
        let decisions = events.filter(|(step, event)| {
            Facts::is_decision(event)
                && run
                    .record(*step as usize)
                    .is_some_and(|record| Facts::leaves_a_trace(run.world(), &record))
        });
        Facts::of(run.world(), &mut decisions.map(|(_, event)| event))
    }

    /// Tells whether a decision outlives its step. It does not if the node crashes before it has synced it or told a server.
    pub(super) fn leaves_a_trace(world: &Simulation, record: &StepRecord) -> bool {
        let tells = record.sent.iter().any(|sent| world.role(sent.at.to) != Some(Role::Gateway));
        record.crashed_mid_step().is_none() || record.forced || tells
    }

    pub(super) fn is_decision(event: &Event) -> bool {
        [&COMMITS, &ABORTS].contains(&event.verb) && event.number("transfer").is_some()
    }

    pub(super) fn of(world: &Simulation, decisions: &mut dyn Iterator<Item = &Event>) -> Facts {
        let is_down = |node: &NodeId| world.health(*node) == Some(Health::Down);
        let down = world.world().node_ids().filter(is_down).collect();
        let (score, mut facts) = (world.score(), Facts { answers: Vec::new(), down });
        let has_legs = world.laws().contains(&Law::A_TRANSFER_IS_ATOMIC);
        for payment in &score.books.payments {
            for &Booking { at, amount, state } in &payment.bookings {
                let done = i64::from(state == Booked::Done);
                if has_legs {
                    *facts.answer(Fact::Booked(payment.id, amount), at) += done;
                } else if world.role(at) == Some(Role::Replica) {
                    *facts.answer(Fact::Credited(payment.id), at) += done;
                    *facts.answer(Fact::Stores(payment.id), at) = 1;
                } else {
                    *facts.answer(Fact::Made(payment.id), NodeId(0)) = payment.times().into();
                }
            }
        }
        facts.answers.retain(|(.., answer)| *answer != 0);
        for event in decisions.filter(|event| world.role(event.node) != Some(Role::Bank)) {
            let transfer = PaymentId(event.number("transfer").unwrap_or(0) as u32);
            *facts.answer(Fact::Decided(transfer), event.node) =
                if *event.verb == COMMITS { 1 } else { -1 };
        }
        for claim in &score.claims {
            let (fact, node) = match claim.kind {
                Claimed::Held | Claimed::OnRecord => (Fact::Holds, claim.whose),
                Claimed::Leads(_) if claim.lane == claim.whose => (Fact::Leads, claim.lane),
                Claimed::InDoubt | Claimed::Reserved => (Fact::Promised, claim.lane),
                Claimed::WorksOn(task) if claim.lane == claim.whose => {
                    (Fact::WorksOn(task), claim.lane)
                }
                Claimed::Shows(balance) => (Fact::Shows(balance), claim.lane),
                _ => continue,
            };
            *facts.answer(fact, node) = 1;
        }
        facts
    }

    fn answer(&mut self, fact: Fact, node: NodeId) -> &mut i64 {
        let known = self.answers.iter().rposition(|known| (known.0, known.1) == (fact, node));
        let at = known.unwrap_or_else(|| {
            self.answers.push((fact, node, 0));
            self.answers.len() - 1
        });
        &mut self.answers[at].2
    }

    pub(crate) fn get(&self, fact: Fact, node: NodeId) -> i64 {
        let known = self.answers.iter().find(|known| (known.0, known.1) == (fact, node));
        known.map_or(0, |known| known.2)
    }

    /// Lists how these facts differ from those of the user's `own` run, the weightiest first. Within a rank, what has
    /// happened comes before what has not.
    pub(super) fn differences(&self, own: &Facts) -> Vec<Difference> {
        let lacking = own.answers.iter().filter(|(fact, node, _)| self.get(*fact, *node) == 0);
        let all = self.answers.iter().chain(lacking).map(|&(fact, node, _)| Difference {
            fact,
            node,
            own: own.get(fact, node),
            other: self.get(fact, node),
        });
        let is_unknown = |difference: &Difference| {
            matches!(difference.fact, Fact::Credited(_))
                && [self, own].iter().any(|facts| facts.down.contains(&difference.node))
        };
        let mut all = Vec::from_iter(all.filter(|it| it.own != it.other && !is_unknown(it)));
        sorted::sort_by_key(&mut all, |difference| difference.rank() as usize);
        all
    }
}
