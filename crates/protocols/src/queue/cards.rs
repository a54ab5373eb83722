//! Parts of cards that several queues share.

use faultline_arenas::card::{Item, Slip, Stamp};
use faultline_arenas::ledger::PaymentId;
use faultline_arenas::queue::short;
use faultline_arenas::wording::Phrase;
use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, Span, phrase};

pub(super) const WAITING: Text = Text::new("waiting", "等待中");

/// Names a task in a list, where its bare number would read as a count.
pub(super) fn ticket(number: Phrase) -> Phrase {
    phrase!("#{}", "#{}", number)
}

/// Lists tasks that belong to no worker, the next one first.
pub(super) fn tasks(label: Text, tasks: impl Iterator<Item = PaymentId>) -> Item {
    Item::Queue(label.into(), tasks.map(|task| (ticket(task.into()), None)).collect())
}

/// Shows a task with its lease, which may have expired.
pub(super) fn leased(task: PaymentId, worker: Option<NodeId>, left: Option<Span>) -> Slip {
    let is_over = worker.is_none() || left == Some(Span::ZERO);
    let state =
        if is_over { Text::new("expired", "已过期") } else { Text::new("taken", "已认领") };
    Slip::new(short::task(task), state, Stamp::Open).by(worker).lasting(left.filter(|_| !is_over))
}
