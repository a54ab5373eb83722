//! Finds what a message of a run says, and what it replies to.

use faultline_arenas::simulation::Sent;
use faultline_kernel::Fate;

use super::index::MessageLine;
use super::timeline::Timeline;

impl Timeline {
    /// Returns the message that a node has sent: `message` itself, or the original of a duplicate.
    pub(crate) fn original(&self, mut message: MessageLine) -> Option<MessageLine> {
        while message.nth_send.is_none() {
            let copied = message.sent as usize;
            let (original, _) = self.record(copied)?.moved?;
            message =
                self.index().messages()[self.under_way(copied - 1).number(original)? as usize];
        }
        Some(message)
    }

    /// Returns the texts of a message, or of its original if it is a duplicate.
    pub fn sent(&self, message: MessageLine) -> Option<Sent> {
        let message = self.original(message)?;
        self.record(message.sent as usize)?.sent.get(usize::from(message.nth_send?)).cloned()
    }

    /// Returns the last message that the sender of `message` had handled from its receiver. For a reply, that is the
    /// request.
    pub fn answered_by(&self, message: MessageLine) -> Option<Sent> {
        let index = self.index();
        let earlier = index.arrivals_between(1, self.original(message)?.sent as usize).iter();
        let request =
            earlier.map(|(_, number)| index.messages()[*number as usize]).rfind(|other| {
                (other.from, other.to) == (message.to, message.from)
                    && matches!(other.ended, Some((_, Fate::Handled)))
            })?;
        self.sent(request)
    }
}
