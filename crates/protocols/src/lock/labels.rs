//! Envelope labels that several locks share, so that the same step reads the same in each.

use faultline_kernel::phrase;
use faultline_kernel::text::Text;

use super::ledger::{Answer, Fence};
use crate::wording::Phrase;

pub(super) const LOCK: Text = Text::new("lock?", "申请锁");
pub(super) const UNLOCK: Text = Text::new("unlock", "释放锁");
pub(super) const UNLOCKED: Text = Text::new("unlocked", "已释放");
pub(super) const RENEW: Text = Text::new("renew", "续期");
pub(super) const TOKEN: Text = Text::new("token?", "申请令牌");
pub(super) const DELETE: Text = Text::new("delete", "删除");
pub(super) const WATCH: Text = Text::new("watch", "监听");
pub(super) const CONNECT: Text = Text::new("connect", "连接");
pub(super) const CLOSED: Text = Text::new("closed", "已断开");
pub(super) const EXPIRED: Text = Text::new("expired", "已过期");
pub(super) const NOT_YOURS: Text = Text::new("not yours", "不是你的锁");
pub(super) const OK: Text = Text::new("OK", "OK");
pub(super) const NO: Text = Text::new("no", "不行");
pub(super) const IS_PAID: Text = Text::new("paid?", "付了吗？");
pub(super) const PAID: Text = Text::new("paid", "已付");

pub(super) fn ok_if(succeeded: bool) -> Text {
    if succeeded { OK } else { NO }
}

pub(super) fn token(number: impl Into<Phrase>) -> Phrase {
    phrase!("token #{}", "令牌 #{}", number)
}

pub(super) fn charge(fence: Option<Fence>) -> Phrase {
    match fence {
        Some(Fence(token)) => phrase!("charge #{}", "扣款 #{}", token),
        None => phrase!("charge", "扣款"),
    }
}

pub(super) fn answer(answer: Answer) -> Phrase {
    Phrase::from(match answer {
        Answer::Paid(true) => PAID,
        Answer::Paid(false) => Text::new("unpaid", "未付"),
        Answer::Charged => Text::new("charged", "已扣款"),
        Answer::Stale { .. } => Text::new("too old", "令牌太旧"),
        Answer::Declined => Text::new("declined", "已拒绝"),
    })
}
