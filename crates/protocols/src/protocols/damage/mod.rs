//! Damage: the nodes at which a broken law shows, and what is wrong or missing there.
//!
//! A law's guilty [`Fact`] says which payment, account or entry it is about. Each node's own part of the [`Score`] says
//! who has that, and who should have it.

mod rules;

use super::card::{Cell, Item};
use super::simulation::Simulation;
use super::wording::Phrase;
use crate::kernel::NodeId;
use crate::ledger::{Fact, Law, Payment, PaymentId, Score};

/// The damage at one node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mark {
    pub node: NodeId,
    /// Two or three words: `task 1 lost`.
    pub text: Phrase,
    pub subject: Subject,
}

/// The things on a card that a [`Mark`] is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    /// The node as a whole.
    Node,
    Account(&'static str),
    /// Every amount.
    Money,
    Payment(PaymentId),
    /// A place in the log, from 1.
    Entry(u32),
    /// What the node claims: a lock that it holds, or its doubt.
    Claim,
}

impl Subject {
    pub fn is_item(self, item: &Item) -> bool {
        match (self, item) {
            (Subject::Money, Item::Amount(..)) => true,
            (Subject::Account(owner), Item::Amount(label, _)) => *label == owner.into(),
            (Subject::Payment(id), Item::Slip(slip)) => slip.payment == Some(id),
            _ => false,
        }
    }

    pub fn is_cell(self, cell: &Cell) -> bool {
        match (self, &cell.text) {
            (Subject::Entry(index), _) => cell.index == index,
            (Subject::Payment(id), Phrase::Words(_, values)) => {
                cell.is_payment && *values == [id.into()]
            }
            _ => false,
        }
    }
}

/// Finds where a broken law shows in a world. Finds nothing if no fact is guilty any more, or if the law has no rule.
/// `forgotten` are the promises that crashes have erased, which no world remembers.
pub fn marks(
    world: &Simulation,
    law: Law,
    is_over: bool,
    forgotten: &[(NodeId, PaymentId)],
) -> Vec<Mark> {
    let Some(rule) = rules::of(law) else { return Vec::new() };
    let (score, parts) = (world.score(), world.reports());
    let guilty = |is_over| -> Vec<Fact> {
        (law.facts)(&score, is_over).into_iter().filter(Fact::is_guilty).collect()
    };
    // A run at rest can break a law before it is over.
    let facts = Some(guilty(is_over)).filter(|facts| !facts.is_empty());
    let facts = facts.unwrap_or_else(|| guilty(true));
    let mut marks = Vec::new();
    for fact in facts {
        let case = Case { world, score: &score, parts: &parts, law, fact, is_over, forgotten };
        rule(&case, &mut |node, subject, text| marks.push(Mark { node, text, subject }));
    }
    marks
}

/// A guilty fact, and the world in which it was found.
#[derive(Clone, Copy)]
struct Case<'a> {
    world: &'a Simulation,
    score: &'a Score,
    /// Each node's own part of the score.
    parts: &'a [(NodeId, Score)],
    law: Law,
    fact: Fact,
    is_over: bool,
    forgotten: &'a [(NodeId, PaymentId)],
}

impl Case<'_> {
    /// Returns the node that the fact is about.
    fn node(&self) -> NodeId {
        NodeId(self.fact.about as u8)
    }

    /// Returns the number of the payment that the fact is about.
    fn id(&self) -> PaymentId {
        PaymentId(self.fact.about as u32)
    }

    /// Finds that payment in a score.
    fn payment<'s>(&self, score: &'s Score) -> Option<&'s Payment> {
        score.books.payments.iter().find(|payment| payment.id == self.id())
    }

    /// Counts how often a score has that payment as done.
    fn times(&self, score: &Score) -> u32 {
        self.payment(score).map_or(0, Payment::times)
    }

    /// Lists the nodes that keep accounts.
    fn banks(&self) -> impl Iterator<Item = &(NodeId, Score)> {
        self.parts.iter().filter(|(_, part)| !part.books.accounts.is_empty())
    }

    /// Finds the node and the owner of the account at a place in the books.
    fn account(&self, nth: usize) -> Option<(NodeId, &'static str)> {
        let account = self.score.books.accounts.get(nth)?;
        let (bank, _) = self.banks().find(|(_, part)| part.books.accounts.contains(account))?;
        Some((*bank, account.owner))
    }
}
