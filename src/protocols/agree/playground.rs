//! Free play with a replicated ledger.

use super::words;
use crate::kernel::NodeId;
use crate::ledger::Claimed;
use crate::protocols::Role;
use crate::protocols::playground::{Deed, Playground, Request, Try, claiming, waiting_customers};
use crate::protocols::simulation::Simulation;
use crate::text::Text;

pub(crate) static PLAYGROUND: Playground = Playground {
    arena: &super::ARENA,
    first: ("raft", Text::new("Raft", "Raft")),
    requests: &[Request {
        label: Text::new("Deposit at {}", "存入 {}"),
        command: "submit",
        count: Some(&words::DEPOSITS),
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
};

fn replicas(world: &Simulation) -> Vec<NodeId> {
    world.nodes_as(Role::Replica)
}

fn leaders(world: &Simulation) -> Vec<NodeId> {
    claiming(world, |it| matches!(it, Claimed::Leads(_)))
}
