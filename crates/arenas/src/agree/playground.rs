//! Free play with a replicated ledger.

use faultline_kernel::NodeId;
use faultline_kernel::text::Text;

use super::words;
use crate::Role;
use crate::ledger::Claimed;
use crate::playground::{Deed, Further, Playground, Request, Try, claiming, waiting_customers};
use crate::settings::Settings;
use crate::simulation::Simulation;

pub(crate) static PLAYGROUND: Playground = Playground {
    arena: &super::ARENA,
    requests: &[Request {
        label: Text::new("Deposit", "存款"),
        command: "submit",
        further: Further::Added { trim },
    }],
    counted_as: Text::new("Deposits", "存款"),
    has_rush_hour: false,
    tries: &[
        Try {
            id: "cut-off-leader",
            text: Text::new(
                "Cut the leader off from the other replicas.",
                "把领导者与其他副本隔离开。",
            ),
            deed: Deed::CutOff,
            targets: leaders,
        },
        Try {
            id: "deposit-while-split",
            text: Text::new("Deposit while the network is split.", "在网络分区期间存一笔款。"),
            deed: Deed::AskDivided,
            targets: leaders,
        },
        Try {
            id: "crash-replica",
            text: Text::new("Crash a replica.", "让一个副本崩溃。"),
            deed: Deed::Crash,
            targets: replicas,
        },
        Try {
            id: "deposit-again",
            text: Text::new(
                "Deposit again while the first deposit runs.",
                "第一笔存款还没结束，就再存一笔。",
            ),
            deed: Deed::Ask,
            targets: waiting_customers,
        },
        Try {
            id: "lose-replica-message",
            text: Text::new("Lose a message from a replica.", "丢弃副本发出的一条消息。"),
            deed: Deed::LoseFrom,
            targets: replicas,
        },
    ],
};

/// Removes the gateways whose deposits are not kept, so that further deposits go on with the next number.
fn trim(settings: &mut Settings, kept: usize) {
    let gateways = settings.count_of(&words::DEPOSITS).min(kept.max(1) as u64);
    // This cannot fail: the count is at least 1, and at most its current value.
    let _ = settings.set(words::DEPOSITS.name, &gateways.to_string());
}

fn replicas(world: &Simulation) -> Vec<NodeId> {
    world.nodes_as(Role::Replica)
}

fn leaders(world: &Simulation) -> Vec<NodeId> {
    claiming(world, |it| matches!(it, Claimed::Leads(_)))
}
