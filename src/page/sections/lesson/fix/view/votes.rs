//! A class's votes on the cards.

use yew::prelude::*;

use super::CardContext;
use crate::class::screen::Phase;
use crate::page::sections::lesson::view::question::{bar, hands_field};

impl CardContext<'_> {
    /// Draws the field for a fix's hands, or its votes once voting is over.
    pub(super) fn votes(&self, nth: usize, title: &str) -> Option<Html> {
        let tally = &self.props.tally;
        let votes = match self.props.phase? {
            Phase::Open if self.props.counts_hands => {
                hands_field(self.lang, title, nth, &tally.hands.counts)
            }
            Phase::Counted | Phase::Answered if tally.voters() > 0 => {
                let count = *tally.votes.get(nth)?;
                html! { <>{ bar(count, tally.voters()) }<b>{ count }</b></> }
            }
            _ => return None,
        };
        Some(html! { <div class="fix-votes">{ votes }</div> })
    }
}
