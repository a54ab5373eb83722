//! Envelope labels that several queues share, so that the same step reads the same in each.

use faultline_kernel::phrase;
use faultline_kernel::text::Text;

use crate::ledger::PaymentId;
use crate::wording::Phrase;

pub const TASKS: Text = Text::new("tasks", "一批任务");
pub const QUEUED: Text = Text::new("queued", "已入队");
pub const NEXT: Text = Text::new("next?", "取任务");
pub const NO_TASK: Text = Text::new("no task", "没有任务");
pub const CREDITED: Text = Text::new("credited", "已入账");
pub const CLOSED: Text = Text::new("closed", "已断开");
pub const OK: Text = Text::new("OK", "OK");

pub fn task(top_up: PaymentId) -> Phrase {
    phrase!("task {}", "任务 {}", top_up)
}

pub fn credit(top_up: PaymentId) -> Phrase {
    phrase!("credit {}", "入账 {}", top_up)
}

pub fn renew(top_up: PaymentId) -> Phrase {
    phrase!("renew {}", "续期 {}", top_up)
}
