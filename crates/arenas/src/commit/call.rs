//! The calls on the accounts of all banks, which are treated as one shared object.

use faultline_kernel::phrase;
use faultline_kernel::text::Text;

use super::{FIRST_BANK, items};
use crate::actor::{Actor, Cx};
use crate::call::{Call, Effect, Like, Object, What};
use crate::ledger::{Cents, PaymentId};
use crate::remark::Remark;
use crate::simulation::StepRecord;

static ACCOUNTS: Object =
    Object { title: Text::new("The accounts", "对账户的操作"), like: &[Like::Accounts] };

pub(super) static TRANSFER: Call = Call {
    on: &ACCOUNTS,
    does: Effect::Add,
    says: Text::new("asks for the transfer", "请求转账"),
    answers: &[],
};

static SPEND: Call = Call {
    on: &ACCOUNTS,
    does: Effect::Add,
    says: Text::new("lets its customer spend the money", "的用户花掉收到的钱"),
    answers: &[],
};

pub static AUDIT: Call = Call {
    on: &ACCOUNTS,
    does: Effect::Read,
    says: Text::new("reads all balances", "读取所有余额"),
    answers: &[Text::new("{money}", "{money}")],
};

/// Returns a remark if a customer spends money in the step that credits it, as the balance then shows no change.
pub fn spending(step: &StepRecord) -> Option<Remark> {
    let spend = step.calls.iter().find(|passing| *passing.call == SPEND)?;
    let What::Asked(parts) = &spend.what else { return None };
    let credit = format!("{} +{}", items::customer(step.node?), Cents(-*parts.last()?));
    Some(Remark::passing(credit.into(), phrase!("spent at once", "随即花掉")))
}

/// Records that this bank's customer spends the money received from `transfer`.
pub fn spend<A: Actor>(transfer: PaymentId, amount: Cents, cx: &mut Cx<'_, '_, A>) {
    let mut parts = vec![0; usize::from(cx.me().0 - FIRST_BANK)];
    parts.push(-amount.0);
    cx.happens(SPEND.asked(transfer, parts));
    cx.happens(SPEND.done(transfer, vec![]));
}
