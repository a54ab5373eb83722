//! Damage: the nodes at which a law's violation is visible, and what is wrong or missing there.
//!
//! The violating [`Fact`] identifies a payment, an account or a log entry. Each node's part of the [`Score`] shows
//! which nodes have that item, and which should have it.

mod rules;

use faultline_kernel::NodeId;

use crate::card::{Cell, Item};
use crate::ledger::{Fact, Law, Payment, PaymentId, Score};
use crate::simulation::Simulation;
use crate::wording::Phrase;

/// The damage at one node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mark {
    pub node: NodeId,
    /// A description in two or three words, such as `task 1 lost`.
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
    /// The log entry with this index, starting at 1.
    Entry(u32),
    /// The node's claim, such as holding a lock or being in doubt.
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

/// Returns marks for the nodes at which a violation of `law` is visible. Returns none if no fact violates the law any
/// more, or if the law has no marking rule.
///
/// `forgotten` lists the banks' promises that crashes have erased, because the world has no record of them.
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
    // An idle run can break a law before it is over, so fall back to checking it as if it were over.
    let facts = Some(guilty(is_over)).filter(|facts| !facts.is_empty());
    let facts = facts.unwrap_or_else(|| guilty(true));
    let mut marks = Vec::new();
    for fact in facts {
        let case = Case { world, score: &score, parts: &parts, law, fact, is_over, forgotten };
        rule(&case, &mut |node, subject, text| marks.push(Mark { node, text, subject }));
    }
    marks
}

/// A fact that violates a law, and the world in which it was found.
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

    /// Finds the fact's payment in `score`.
    fn payment<'s>(&self, score: &'s Score) -> Option<&'s Payment> {
        score.books.payments.iter().find(|payment| payment.id == self.id())
    }

    /// Returns how often the fact's payment was executed, according to `score`.
    fn times(&self, score: &Score) -> u32 {
        self.payment(score).map_or(0, Payment::times)
    }

    /// Lists the nodes that keep accounts.
    fn banks(&self) -> impl Iterator<Item = &(NodeId, Score)> {
        self.parts.iter().filter(|(_, part)| !part.books.accounts.is_empty())
    }

    /// Returns the node and the owner of the `nth` account in the books.
    fn account(&self, nth: usize) -> Option<(NodeId, &'static str)> {
        let account = self.score.books.accounts.get(nth)?;
        let (bank, _) = self.banks().find(|(_, part)| part.books.accounts.contains(account))?;
        Some((*bank, account.owner))
    }
}
