//! Envelope labels that several queues share, so that the same step reads the same in each.

use faultline_kernel::phrase;
use faultline_kernel::text::Text;

use crate::ledger::PaymentId;
use crate::wording::Phrase;

pub(super) const TASKS: Text = Text::new("tasks", "一批任务");
pub(super) const QUEUED: Text = Text::new("queued", "已入队");
pub(super) const NEXT: Text = Text::new("next?", "取任务");
pub(super) const NO_TASK: Text = Text::new("no task", "没有任务");
pub(super) const CREDITED: Text = Text::new("credited", "已入账");
pub(super) const CLOSED: Text = Text::new("closed", "已断开");
pub(super) const OK: Text = Text::new("OK", "OK");

pub(super) fn task(top_up: PaymentId) -> Phrase {
    phrase!("task {}", "任务 {}", top_up)
}

pub(super) fn credit(top_up: PaymentId) -> Phrase {
    phrase!("credit {}", "入账 {}", top_up)
}

pub(super) fn renew(top_up: PaymentId) -> Phrase {
    phrase!("renew {}", "续期 {}", top_up)
}
