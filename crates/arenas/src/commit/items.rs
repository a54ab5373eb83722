//! Items and words that the cards of several protocols share.

use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, phrase};

use super::{CUSTOMERS, FIRST_BANK, Workload};
use crate::card::{Item, Slip, Stamp, Tally};
use crate::ledger::{Booked, Cents, PaymentId};
use crate::wording::Phrase;

pub const COORDINATOR: Text = Text::new("coordinator", "协调者");
pub const ORCHESTRATOR: Text = Text::new("orchestrator", "编排者");
pub const VOTES: Text = Text::new("votes", "投票");
pub const ACKS: Text = Text::new("acks", "响应");
pub const SPENT: Text = Text::new("spent", "已花掉");
pub const TOTAL: Text = Text::new("total", "总额");
pub const IN_OUTBOX: Text = Text::new("in outbox", "在消息表中");

/// Creates the slip that shows a transfer's status or its booked amount.
pub fn transfer(id: PaymentId, value: impl Into<Phrase>, stamp: Stamp) -> Item {
    Slip::new(phrase!("transfer {}", "转账 #{}", id), value, stamp).about(id).into()
}

pub fn under_way(id: PaymentId) -> Item {
    transfer(id, phrase!("under way", "进行中"), Stamp::Open)
}

/// Makes the slip of an event that is still to be published.
pub fn event(id: PaymentId, is_in_outbox: bool) -> Item {
    let place = if is_in_outbox { IN_OUTBOX } else { Text::new("to send", "待发送") };
    Slip::new(phrase!("event {}", "事件 {}", id), place, Stamp::Open).into()
}

/// Names the phase that a coordinator is in, by its number and its message.
pub fn phase(number: u8, message: impl Into<Phrase>) -> Item {
    Item::fact(phrase!("phase {}", "阶段 {}", number), message)
}

/// Creates a tally that needs a yes from every bank. Each bank that is not in `missing` has said yes.
pub fn answers(label: Text, workload: Workload, missing: &[NodeId]) -> Item {
    let vote = |bank| (bank, (!missing.contains(&bank)).then_some(true));
    let votes = workload.banks().map(vote).collect();
    Item::Tally(Tally { label: label.into(), votes, needed: workload.banks.into() })
}

pub fn balance_read(bank: NodeId, balance: Cents) -> Item {
    Item::fact(phrase!("read {}", "读到 {}", customer(bank)), balance)
}

pub fn customer(bank: NodeId) -> &'static str {
    CUSTOMERS[usize::from(bank.0 - FIRST_BANK)]
}

/// Labels a request to change an account.
pub fn debit_or_credit(amount: Cents) -> Phrase {
    if amount < Cents(0) { phrase!("debit", "扣款") } else { phrase!("credit", "入账") }
}

/// Makes the slip of a bank's promise, or of its outcome. `number` tells several transfers apart.
pub(super) fn promise(
    number: Option<PaymentId>,
    (amount, state): (Cents, Booked),
    is_repeated: bool,
) -> Slip {
    let (mut label, stamp) = match state {
        Booked::Pending => (phrase!("promised", "已承诺"), Stamp::Tentative),
        Booked::Refused => (phrase!("aborted", "已回滚"), Stamp::Refused),
        Booked::Done => {
            (phrase!("committed", "已提交"), if is_repeated { Stamp::Wrong } else { Stamp::Done })
        }
    };
    if let Some(number) = number {
        label = phrase!("{}: {}", "{}：{}", number, label);
    }
    // A bank that has voted no has logged no amount.
    let value: Phrase = if amount == Cents(0) { "".into() } else { amount.into() };
    Slip::new(label, value, stamp)
}
