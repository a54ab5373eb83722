//! Free play with a replicated ledger.
//!
//! The replica that a deposit asks is a setting (`deposit-at`) and no further command, since a search gives every
//! command.

use super::words;
use crate::kernel::NodeId;
use crate::ledger::Claimed;
use crate::protocols::Role;
use crate::protocols::playground::{
    Deed, Further, Playground, Request, Try, claiming, waiting_customers,
};
use crate::protocols::settings::Settings;
use crate::protocols::simulation::Simulation;
use crate::text::Text;

pub(crate) static PLAYGROUND: Playground = Playground {
    arena: &super::ARENA,
    first: ("raft", Text::new("Raft", "Raft")),
    requests: &[Request {
        label: Text::new("Deposit at {}", "存入 {}"),
        command: "submit",
        further: Further::Routed { most: words::MOST_DEPOSITS, route },
    }],
    tries: &[
        Try {
            text: Text::new(
                "Cut the leader off from the other replicas.",
                "把领导者与其他副本隔离开。",
            ),
            deed: Deed::CutOff,
            targets: leaders,
        },
        Try {
            text: Text::new("Deposit while the network is split.", "在网络分区期间存一笔款。"),
            deed: Deed::AskDivided,
            targets: leaders,
        },
        Try {
            text: Text::new("Crash a replica.", "让一个副本崩溃。"),
            deed: Deed::Crash,
            targets: replicas,
        },
        Try {
            text: Text::new(
                "Deposit again while the first deposit runs.",
                "第一笔存款还没结束，就再存一笔。",
            ),
            deed: Deed::Ask,
            targets: waiting_customers,
        },
        Try {
            text: Text::new("Lose a message from a replica.", "丢弃副本发出的一条消息。"),
            deed: Deed::LoseFrom,
            targets: replicas,
        },
    ],
    delay: None,
};

/// Sends a deposit to a replica. Gateways without a deposit to keep leave, so that gateway-a makes the new one.
fn route(settings: &mut Settings, kept: usize, nth: usize, replica: u8) {
    let digits = (0..kept.max(nth + 1)).fold(0, |digits, deposit| {
        let asked =
            if deposit == nth { replica } else { super::first_asked(settings, deposit as u8) };
        10 * digits + u64::from(asked) + 1
    });
    let gateways = settings.count_of(&words::DEPOSITS).min(kept.max(1) as u64);
    for (quantity, count) in [(words::DEPOSIT_AT, digits), (words::DEPOSITS, gateways)] {
        // Both are within their ranges.
        let _ = settings.set(quantity.name, &count.to_string());
    }
}

fn replicas(world: &Simulation) -> Vec<NodeId> {
    world.nodes_as(Role::Replica)
}

fn leaders(world: &Simulation) -> Vec<NodeId> {
    claiming(world, |it| matches!(it, Claimed::Leads(_)))
}
