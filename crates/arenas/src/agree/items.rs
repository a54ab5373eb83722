//! Items and words that the cards of several protocols share.

use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, phrase};

use super::wire::Request;
use super::words::DEPOSIT;
use crate::card::{Cell, Item, Tally};
pub use crate::wording::HEARTBEAT;
use crate::wording::Phrase;

pub const FOLLOWER: Text = Text::new("follower", "跟随者");
pub const PROMISES: Text = Text::new("promises", "承诺");
pub const ACCEPTED: Text = Text::new("accepted", "已接受");
pub const GOT_IT: Text = Text::new("got it", "ACK");

/// Names an entry of a log. One without a request is a no-op.
pub fn entry(request: Option<Request>) -> Phrase {
    match request {
        Some(Request::Deposit(deposit)) => DEPOSIT.with([deposit.into()]),
        Some(Request::Balance(_)) => phrase!("read", "查询"),
        None => phrase!("no-op", "空操作"),
    }
}

/// Labels a message that carries an entry.
pub fn plus(entry: Phrase) -> Phrase {
    phrase!("+ {}", "+ {}", entry)
}

/// Makes a cell without a term.
pub fn cell(index: usize, request: Option<Request>, is_committed: bool) -> Cell {
    let is_payment = matches!(request, Some(Request::Deposit(_)));
    Cell { index: index as u32, term: None, text: entry(request), is_payment, is_committed }
}

/// Builds the tally of a majority vote. It shows no refusals, since replicas remember only who has said yes.
pub fn majority(
    label: Text,
    voters: impl IntoIterator<Item = NodeId>,
    said_yes: &dyn Fn(&NodeId) -> bool,
) -> Item {
    let votes: Vec<_> = voters.into_iter().map(|it| (it, said_yes(&it).then_some(true))).collect();
    Item::Tally(Tally { label: label.into(), needed: votes.len() / 2 + 1, votes })
}
