//! A moment as one machine knows it.

use faultline_engine::Timeline;
use faultline_kernel::{Fate, NodeId, Span};

use super::content::Piece;
use super::past_faults::Past;
use super::{Delivery, StageState};

impl StageState {
    /// Removes what the node `own` cannot know: faults, damage, and the messages that have not reached it.
    ///
    /// If the node's next step in the `whole` run reads a message that is due now, that message is shown as unread.
    pub fn veil(&mut self, own: NodeId, whole: &Timeline) {
        let index = whole.index();
        let next = (self.step + 1..=whole.len()).find(|step| index.node(*step) == Some(own));
        self.mail.retain_mut(|envelope| {
            if envelope.at.from == own && envelope.is_under_way() {
                envelope.delivery = Delivery::Travelling;
                envelope.remaining = Span::ZERO;
                return true;
            }
            let end = index.messages().get(envelope.number as usize).and_then(|line| line.ended);
            if envelope.is_quick()
                && next.is_some_and(|step| end == Some((step as u32, Fate::Handled)))
            {
                envelope.delivery = Delivery::Unread;
                envelope.count = 1;
            }
            envelope.at.to == own && matches!(envelope.delivery, Delivery::Read | Delivery::Unread)
        });
        for piece in &mut self.nodes[own.index()].memory {
            match piece {
                Piece::Belief { remark, is_wrong, .. } if *is_wrong => {
                    *remark = None;
                    *is_wrong = false;
                }
                Piece::Task(_, but) | Piece::Copy(_, but) => *but = None,
                _ => {}
            }
        }
        self.cuts.clear();
        self.slow_wires.clear();
        self.partitions.clear();
        self.waits.clear();
        self.majorities.clear();
        self.followers.clear();
        self.marks.clear();
        self.warning = None;
        self.past = Past::default();
    }
}
