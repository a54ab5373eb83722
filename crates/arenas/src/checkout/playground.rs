//! Free play with a shop and its provider.

use faultline_kernel::NodeId;
use faultline_kernel::text::Text;

use super::SHOPS;
use super::order::Trade;
use super::wire::Http;
use crate::playground::{Deed, Further, Playground, REQUESTS, Request, Try};
use crate::simulation::Simulation;

pub(crate) static PLAYGROUND: Playground = Playground {
    arena: &super::ARENA,
    requests: &[Request {
        label: Text::new("Order for 100.00", "下单 100.00"),
        command: "submit",
        further: Further::Retry,
    }],
    counted_as: REQUESTS,
    has_rush_hour: true,
    tries: &[
        Try {
            id: "lose-acknowledgement",
            text: Text::new(
                "Lose the shop’s 200 for “paid”.",
                "丢弃商户对“已支付”回调的 200 应答。",
            ),
            deed: Deed::LoseFrom,
            targets: |world| {
                senders(
                    world,
                    |sent| matches!(sent, Http::Answer(attempt, true) if attempt.of.trade == Trade::Paid),
                )
            },
        },
        Try {
            id: "lose-notification",
            text: Text::new("Lose the notification “processing”.", "丢弃“支付中”回调。"),
            deed: Deed::LoseFrom,
            targets: |world| {
                senders(
                    world,
                    |sent| matches!(sent, Http::Notify(attempt) if attempt.of.trade == Trade::Processing),
                )
            },
        },
        Try {
            id: "crash-shop",
            text: Text::new(
                "Crash the server that handles “paid”.",
                "让正在处理“已支付”回调的服务器崩溃。",
            ),
            deed: Deed::Crash,
            targets: |world| {
                let is_busy = |shop: &NodeId| world.node(*shop).is_some_and(|it| it.busy);
                let is_paid = world.books().payments.iter().any(super::laws::is_paid);
                SHOPS.into_iter().filter(|shop| is_paid && is_busy(shop)).collect()
            },
        },
    ],
};

/// Lists the senders of the messages in flight that match `is_of_kind`.
fn senders(world: &Simulation, is_of_kind: fn(&Http) -> bool) -> Vec<NodeId> {
    let flights = world.world().network().flights();
    flights
        .filter(|(_, flight)| flight.message.get().is_some_and(is_of_kind))
        .map(|(at, _)| at.from)
        .collect()
}
