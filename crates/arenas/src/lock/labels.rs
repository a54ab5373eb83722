//! Envelope labels that several locks share, so that the same step reads the same in each.

use faultline_kernel::phrase;
use faultline_kernel::text::Text;

use super::ledger::{Answer, Fence};
use crate::wording::Phrase;

pub const LOCK: Text = Text::new("lock?", "申请锁");
pub const UNLOCK: Text = Text::new("unlock", "释放锁");
pub const UNLOCKED: Text = Text::new("unlocked", "已释放");
pub const RENEW: Text = Text::new("renew", "续期");
pub const TOKEN: Text = Text::new("token?", "申请令牌");
pub const DELETE: Text = Text::new("delete", "删除");
pub const WATCH: Text = Text::new("watch", "监听");
pub const CONNECT: Text = Text::new("connect", "连接");
pub const CLOSED: Text = Text::new("closed", "已断开");
pub const EXPIRED: Text = Text::new("expired", "已过期");
pub const NOT_YOURS: Text = Text::new("not yours", "不是你的锁");
pub const OK: Text = Text::new("OK", "OK");
pub const NO: Text = Text::new("no", "不行");
pub const IS_PAID: Text = Text::new("paid?", "付了吗？");
pub(super) const PAID: Text = Text::new("paid", "已付");

pub fn ok_if(succeeded: bool) -> Text {
    if succeeded { OK } else { NO }
}

pub fn token(number: impl Into<Phrase>) -> Phrase {
    phrase!("token #{}", "令牌 #{}", number)
}

pub fn charge(fence: Option<Fence>) -> Phrase {
    match fence {
        Some(Fence(token)) => phrase!("charge #{}", "扣款 #{}", token),
        None => phrase!("charge", "扣款"),
    }
}

pub fn answer(answer: Answer) -> Phrase {
    Phrase::from(match answer {
        Answer::Paid(true) => PAID,
        Answer::Paid(false) => Text::new("unpaid", "未付"),
        Answer::Charged => Text::new("charged", "已扣款"),
        Answer::Stale { .. } => Text::new("too old", "令牌太旧"),
        Answer::Declined => Text::new("declined", "已拒绝"),
    })
}
