//! The operations on the lock and on the bank that a run's history records.

use faultline_kernel::text::Text;

use crate::call::{Call, Effect, Like, Object};

static LOCK: Object = Object {
    title: Text::new("The lock", "对锁的操作"),
    like: &[Like::Mutex, Like::Lease, Like::Tokens],
};

static BANK: Object =
    Object { title: Text::new("The bank", "对银行的操作"), like: &[Like::Register] };

pub(crate) static ACQUIRE: Call = Call {
    on: &LOCK,
    does: Effect::Acquire,
    says: Text::new("acquires the lock", "申请锁"),
    answers: &[Text::new("token {value}", "令牌 {value}")],
};

pub static RELEASE: Call = Call {
    on: &LOCK,
    does: Effect::Release,
    says: Text::new("releases the lock", "释放锁"),
    answers: &[],
};

/// The expiry of a lease. The server performs this operation by itself, without a request.
pub static EXPIRE: Call = Call {
    on: &LOCK,
    does: Effect::Expire,
    says: Text::new(
        "takes the lock back from {node}, whose lease is over",
        "收回 {node} 的锁（租约到期）",
    ),
    answers: &[],
};

pub(crate) static READ: Call = Call {
    on: &BANK,
    does: Effect::Read,
    says: Text::new("reads whether the order is paid", "查询订单是否已支付"),
    answers: &[Text::new("unpaid", "未支付"), Text::new("paid", "已支付")],
};

pub(crate) static CHARGE: Call = Call {
    on: &BANK,
    does: Effect::Write,
    says: Text::new("charges the order", "对订单扣款"),
    answers: &[],
};
