//! Numbers the messages in flight.

use faultline_kernel::{InFlight, NodeId};
use litemap::LiteMap;

/// The messages in flight: for each link, the indices of its messages in order. A world does not number its messages,
/// so this tracks them through the step records.
#[derive(Clone, Debug, Default)]
pub struct UnderWay {
    links: LiteMap<(NodeId, NodeId), Vec<u32>>,
    begun: u32,
}

/// A change of the messages on a link.
#[derive(Clone, Copy, Debug)]
pub(super) enum Traffic {
    /// A new message enters at this position, and gets the next index.
    Began(InFlight),
    Moved(InFlight, InFlight),
    Ended(InFlight),
}

impl UnderWay {
    /// Returns the index in [`Index::messages`](super::Index::messages) of the message at position `at`.
    pub fn number(&self, at: InFlight) -> Option<u32> {
        self.links.get(&(at.from, at.to))?.get(usize::from(at.nth)).copied()
    }

    pub fn len(&self) -> usize {
        self.links.values().map(Vec::len).sum()
    }

    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    pub(super) fn follow(&mut self, traffic: Traffic) {
        match traffic {
            Traffic::Began(at) => {
                self.insert(at, self.begun);
                self.begun += 1;
            }
            Traffic::Moved(from, to) => {
                self.take(from).into_iter().for_each(|number| self.insert(to, number))
            }
            Traffic::Ended(at) => _ = self.take(at),
        }
    }

    fn insert(&mut self, at: InFlight, number: u32) {
        let queue = self.links.entry((at.from, at.to)).or_default();
        queue.insert(usize::from(at.nth).min(queue.len()), number);
    }

    fn take(&mut self, at: InFlight) -> Option<u32> {
        let queue = self.links.get_mut(&(at.from, at.to))?;
        let nth = usize::from(at.nth);
        (nth < queue.len()).then(|| queue.remove(nth))
    }
}
