//! The playground of the Commit arena.

use faultline_kernel::text::Text;

use super::{GATEWAY, SERVICE, words};
use crate::Role;
use crate::ledger::Settlement;
use crate::playground::{Deed, Further, Playground, REQUESTS, Request, Try, waiting_customers};

pub(crate) static PLAYGROUND: Playground = Playground {
    arena: &super::ARENA,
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
        Request {
            label: Text::new("Send it again", "再发一次"),
            command: "submit transfer 7",
            further: Further::Retry,
        },
    ],
    counted_as: REQUESTS,
    has_rush_hour: true,
    tries: &[
        Try {
            id: "crash-service",
            text: Text::new(
                "Once a bank has promised or moved money, crash the machine that asked it to.",
                "等一家银行作出承诺或记账之后，让发起请求的那台机器崩溃。",
            ),
            deed: Deed::Crash,
            targets: |world| {
                let mut open = world
                    .books()
                    .payments
                    .into_iter()
                    .filter(|it| it.settlement == Settlement::Open);
                let has_begun = open
                    .any(|transfer| transfer.bookings.iter().any(|booking| booking.at != GATEWAY));
                has_begun.then_some(SERVICE).into_iter().collect()
            },
        },
        Try {
            id: "lose-bank-message",
            text: Text::new("Lose a message from a bank.", "丢弃银行发出的一条消息。"),
            deed: Deed::LoseFrom,
            targets: |world| world.nodes_as(Role::Bank),
        },
        Try {
            id: "second-transfer",
            text: Text::new(
                "Begin a second transfer while the first runs.",
                "第一笔转账还没结束，就发起第二笔。",
            ),
            deed: Deed::Ask,
            targets: |world| {
                let has_second = world.world().protocol().settings.offers(words::TRANSFERS.name);
                if has_second { waiting_customers(world) } else { Vec::new() }
            },
        },
        // Only three are offered, so this one appears where there is no second transfer.
        Try {
            id: "pause-bank",
            text: Text::new(
                "Pause a bank, so that it answers late.",
                "暂停一家银行，让它的响应迟到。",
            ),
            deed: Deed::Pause,
            targets: |world| world.nodes_as(Role::Bank),
        },
    ],
};
