//! The names that a script can use in one setup.

use faultline_arenas::ledger::{Law, PaymentId};
use faultline_kernel::{Action, NodeId};

use super::error::{ErrorKind, Name};
use super::task::{About, questions};
use crate::catalog::Setup;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Vocabulary {
    pub nodes: Vec<String>,
    pub verbs: Vec<&'static str>,
    /// The commands of the workload: the requests that customers can make.
    pub commands: Vec<String>,
    /// The commands beyond the workload, which can be given repeatedly.
    pub(super) further: Vec<String>,
    pub laws: &'static [Law],
    pub orders: Vec<PaymentId>,
    pub accounts: Vec<String>,
    pub(super) questions: Vec<(String, About)>,
}

impl Vocabulary {
    pub fn of(setup: &Setup) -> Vocabulary {
        let world = setup.open();
        let books = world.books();
        let verbs: Vec<_> = setup.entry.arena.verbs.iter().map(|verb| verb.name).collect();
        Vocabulary {
            nodes: world.names(),
            questions: questions(&world, &verbs),
            verbs,
            commands: world.commands().into_iter().map(|command| command.text).collect(),
            further: world.further_commands().into_iter().map(|command| command.text).collect(),
            laws: world.laws(),
            orders: books.payments.iter().map(|order| order.id).collect(),
            accounts: books.accounts.iter().map(|account| account.owner.to_string()).collect(),
        }
    }

    /// Returns the name of `node`, or its number if it has no name.
    pub fn name(&self, node: NodeId) -> String {
        self.nodes.get(node.index()).cloned().unwrap_or_else(|| node.to_string())
    }

    pub(super) fn node(&self, word: &str) -> Result<NodeId, ErrorKind> {
        let found = (0..).zip(&self.nodes).find(|(_, name)| *name == word);
        found
            .map(|(id, _)| NodeId(id))
            .ok_or_else(|| unknown(Name::Node, word, self.nodes.iter().cloned()))
    }

    pub(super) fn verb(&self, word: &str) -> Result<&'static str, ErrorKind> {
        let found = self.verbs.iter().find(|verb| **verb == word);
        found.copied().ok_or_else(|| {
            unknown(Name::Verb, word, self.verbs.iter().map(|verb| verb.to_string()))
        })
    }

    pub(super) fn command(&self, text: &str) -> Option<u16> {
        self.all_commands().find(|(_, command)| *command == text).map(|(nth, _)| nth)
    }

    /// Lists the commands of the workload and the further ones, with their numbers.
    pub(super) fn all_commands(&self) -> impl Iterator<Item = (u16, &String)> + Clone {
        (0..).zip(&self.commands).chain((Action::FIRST_FURTHER..).zip(&self.further))
    }

    pub(super) fn law(&self, word: &str) -> Result<Law, ErrorKind> {
        find_law(self.laws, word)
    }

    pub(super) fn order(&self, word: &str) -> Result<PaymentId, ErrorKind> {
        let found = self.orders.iter().find(|order| order.to_string() == word);
        found
            .copied()
            .ok_or_else(|| unknown(Name::Order, word, self.orders.iter().map(PaymentId::to_string)))
    }

    pub(super) fn account(&self, word: &str) -> Result<String, ErrorKind> {
        let found = self.accounts.iter().find(|owner| *owner == word);
        found.cloned().ok_or_else(|| unknown(Name::Account, word, self.accounts.iter().cloned()))
    }
}

/// Finds a law by its name, which may be written with `_` or `-`.
pub(super) fn find_law(laws: &[Law], word: &str) -> Result<Law, ErrorKind> {
    let word = &word.replace('-', "_");
    let found = laws.iter().find(|law| law.name == word);
    found
        .copied()
        .ok_or_else(|| unknown(Name::Law, word, laws.iter().map(|law| law.name.to_string())))
}

pub(super) fn unknown(name: Name, word: &str, known: impl Iterator<Item = String>) -> ErrorKind {
    let known: Vec<String> = known.collect();
    let nearest = nearest(word, known.iter().map(String::as_str)).map(str::to_string);
    ErrorKind::Unknown { name, word: word.to_string(), known, nearest }
}

/// Returns the known name that is most similar to `word`, if they differ in at most one character or a third of the
/// name's characters.
pub fn nearest<'k>(word: &str, known: impl Iterator<Item = &'k str>) -> Option<&'k str> {
    /// The maximum length of a word to compare. A longer word is not a typo, and comparing it is slow.
    const LONGEST: usize = 64;
    if word.chars().nth(LONGEST).is_some() {
        return None;
    }
    let scored = known.map(|name| (strsim::levenshtein(word, name), name));
    let (distance, name) = scored.min_by_key(|(distance, _)| *distance)?;
    (distance <= (name.chars().count() / 3).max(1)).then_some(name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_slip_finds_its_name() {
        let names = ["gateway", "worker-a", "worker-b", "bank"];
        assert_eq!(nearest("workr-b", names.into_iter()), Some("worker-b"));
        assert_eq!(nearest("Bank", names.into_iter()), Some("bank"));
        assert_eq!(nearest("zookeeper", names.into_iter()), None);
        assert_eq!(nearest(&"x".repeat(100_000), names.into_iter()), None);
    }
}
