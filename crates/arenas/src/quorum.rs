//! Vote counts, read from the card of the node that collects the votes.

use crate::card::{Card, Item, Tally};
use crate::wording::Phrase;
use faultline_kernel::NodeId;
use faultline_kernel::text::Text;

/// The words for a count whose voters the node does not remember.
const ANONYMOUS: Text = Text::new("{}/{}, needs {}", "{}/{}，需要 {}");

pub struct Count {
    /// A plural noun for what is counted, such as `votes`.
    pub label: Phrase,
    pub yes: usize,
    pub of: usize,
    pub needed: usize,
    /// The nodes that are known to have voted yes.
    pub voters: Vec<NodeId>,
}

impl Count {
    /// Makes the item for a node that counts towards a majority, and does not remember who said yes.
    pub fn anonymous(label: Text, yes: u8, of: u8) -> Item {
        Item::fact(label, ANONYMOUS.with([yes, of, of / 2 + 1].map(Phrase::from)))
    }

    pub fn all_on(card: &Card) -> Vec<Count> {
        card.memory.iter().chain(&card.disk).filter_map(Count::shown_by).collect()
    }

    pub fn shown_by(item: &Item) -> Option<Count> {
        match item {
            Item::Tally(Tally { label, votes, needed }) => {
                let in_favour = votes.iter().filter(|(_, vote)| *vote == Some(true));
                let voters: Vec<NodeId> = in_favour.map(|(voter, _)| *voter).collect();
                let (yes, of) = (voters.len(), votes.len());
                Some(Count { label: label.clone(), yes, of, needed: *needed, voters })
            }
            Item::Fact(label, Phrase::Words(words, numbers)) if *words == ANONYMOUS => {
                let number = |at: usize| match numbers.get(at)? {
                    Phrase::Data(digits) => digits.parse().ok(),
                    _ => None,
                };
                let (yes, of, needed) = (number(0)?, number(1)?, number(2)?);
                Some(Count { label: label.clone(), yes, of, needed, voters: Vec::new() })
            }
            _ => None,
        }
    }
}
