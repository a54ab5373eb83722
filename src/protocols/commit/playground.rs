//! Free play with a transfer.

use super::{SERVICE, words};
use crate::ledger::Settlement;
use crate::protocols::Role;
use crate::protocols::playground::{Deed, Further, Playground, Request, Try, waiting_customers};
use crate::text::Text;

pub(crate) static PLAYGROUND: Playground = Playground {
    arena: &super::ARENA,
    first: ("two-phase", Text::new("2PC", "2PC")),
    requests: &[
        Request {
            label: Text::new("Transfer", "转账"),
            command: "submit",
            further: Further::Counted(&words::TRANSFERS),
        },
        Request {
            label: Text::new("Read all balances", "读取全部余额"),
            command: "audit",
            further: Further::None,
        },
    ],
    tries: &[
        Try {
            text: Text::new(
                "Crash transfers once a bank has promised or done its part.",
                "等一家银行作出承诺或执行之后，让 transfers 崩溃。",
            ),
            deed: Deed::Crash,
            targets: |world| {
                let mut open = world
                    .books()
                    .payments
                    .into_iter()
                    .filter(|it| it.settlement == Settlement::Open);
                open.any(|it| !it.bookings.is_empty()).then_some(SERVICE).into_iter().collect()
            },
        },
        Try {
            text: Text::new("Lose a message from a bank.", "丢弃银行发出的一条消息。"),
            deed: Deed::LoseFrom,
            targets: |world| world.nodes_as(Role::Bank),
        },
        Try {
            text: Text::new(
                "Begin a second transfer while the first runs.",
                "第一笔转账还没结束，就发起第二笔。",
            ),
            deed: Deed::Ask,
            targets: waiting_customers,
        },
    ],
    delay: Some((
        Text::new(
            "Freeze money by a delay alone: a request arrives after its cancellation.",
            "只靠延迟冻结资金：让撤销比请求先到。",
        ),
        "run commit/tcc
         set empty-rollback ignored
         at 0s submit transfer 7
         at 6ms delay transfers -> bank-north 5s",
    )),
};
