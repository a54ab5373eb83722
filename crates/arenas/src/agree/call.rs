//! The operations on the ledger: a deposit, and a read of the balance.

use faultline_kernel::text::Text;

use crate::call::{Call, Effect, Like, Object};

static LEDGER: Object =
    Object { title: Text::new("The ledger", "对账本的操作"), like: &[Like::Account] };

pub(super) static DEPOSIT: Call = Call {
    on: &LEDGER,
    does: Effect::Add,
    says: Text::new("asks for the deposit", "请求存款"),
    answers: &[],
};

pub(super) static READ: Call = Call {
    on: &LEDGER,
    does: Effect::Read,
    says: Text::new("reads the balance", "读取余额"),
    answers: &[Text::new("{money}", "{money}")],
};
