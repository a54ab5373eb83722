//! Free play with a replicated ledger.

use super::words;
use crate::kernel::NodeId;
use crate::ledger::Claimed;
use crate::protocols::Role;
use crate::protocols::playground::{
    Deed, Further, Guarantee, Playground, Request, Try, claiming, waiting_customers,
};
use crate::protocols::settings::Settings;
use crate::protocols::simulation::Simulation;
use crate::text::Text;

pub(crate) static PLAYGROUND: Playground = Playground {
    arena: &super::ARENA,
    guarantees: GUARANTEES,
    weaknesses: super::weaknesses::WEAKNESSES,
    requests: &[Request {
        label: Text::new("Deposit", "存款"),
        command: "submit",
        further: Further::Added { trim },
    }],
    counted_as: Text::new("Deposits", "存款"),
    has_rush_hour: false,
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

/// Removes the gateways whose deposits are not kept, so that further deposits go on with the next number.
fn trim(settings: &mut Settings, kept: usize) {
    let gateways = settings.count_of(&words::DEPOSITS).min(kept.max(1) as u64);
    // It is within its range.
    let _ = settings.set(words::DEPOSITS.name, &gateways.to_string());
}

fn replicas(world: &Simulation) -> Vec<NodeId> {
    world.nodes_as(Role::Replica)
}

fn leaders(world: &Simulation) -> Vec<NodeId> {
    claiming(world, |it| matches!(it, Claimed::Leads(_)))
}

const GUARANTEES: &[Guarantee] = &[
    Guarantee::none(
        "propose-accept",
        "replicas can disagree without any fault.",
        "即使没有故障，副本也可能不一致。",
    ),
    Guarantee::of(
        "paxos",
        "At most one value is ever chosen. Choosing it needs a majority.",
        "最多只会选定一个值；选定需要多数副本可用。",
    ),
    Guarantee::of(
        "multi-paxos",
        "Replicas agree on every slot of the log. Progress needs a majority.",
        "各副本对日志的每个槽位达成一致；多数副本可用才能推进。",
    ),
    Guarantee::of(
        "raft",
        "No confirmed deposit is lost, and reads are current. Progress needs a majority.",
        "已确认的存款不会丢，读到的总是最新值；多数副本可用才能推进。",
    ),
    Guarantee::of(
        "zab",
        "Replicas apply deposits in one order, across leaders. Progress needs a majority.",
        "即使更换领导者，各副本的执行顺序也一致；多数副本可用才能推进。",
    ),
    Guarantee::of(
        "primary-backup",
        "A failover loses no confirmed deposit. Reads are current if clocks keep pace.",
        "主备切换不丢已确认的存款；时钟速率正常时，读到的是最新值。",
    ),
    Guarantee::of(
        "chain-replication",
        "The whole chain has each confirmed deposit. Reads are current if clocks keep pace.",
        "已确认的存款在链上每个副本都有；时钟速率正常时，读到的是最新值。",
    ),
    Guarantee::of(
        "write-ahead-log",
        "A confirmed deposit survives a crash, but nothing works until the restart.",
        "崩溃不会丢失已确认的存款；但重启之前无法服务。",
    ),
];
