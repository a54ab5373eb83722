//! The playground of the Commit arena.

use super::{SERVICE, words};
use crate::ledger::Settlement;
use crate::protocols::Role;
use crate::protocols::playground::{
    Deed, Further, Guarantee, Playground, REQUESTS, Request, Try, waiting_customers,
};
use crate::text::Text;

pub(crate) static PLAYGROUND: Playground = Playground {
    arena: &super::ARENA,
    guarantees: GUARANTEES,
    weaknesses: super::weaknesses::WEAKNESSES,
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
            label: Text::new("Click again", "再点一次"),
            command: "submit transfer 7",
            further: Further::Retry,
        },
    ],
    counted_as: REQUESTS,
    has_rush_hour: true,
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
};

const GUARANTEES: &[Guarantee] = &[
    Guarantee::none(
        "debit-credit",
        "a crash can leave half a transfer, and a retry repeats it.",
        "崩溃可能让转账只做一半，重试又会重复转账。",
    ),
    Guarantee::none(
        "verify-update",
        "two transfers can spend the same money.",
        "两笔转账可能花掉同一笔钱。",
    ),
    Guarantee::of(
        "two-phase",
        "All banks commit or none, but a dead coordinator can block them.",
        "各银行要么都提交，要么都不提交；但协调者宕机可能造成阻塞。",
    ),
    Guarantee::of(
        "three-phase",
        "A dead coordinator alone blocks nobody, but a partition can split the transfer.",
        "仅协调者宕机不会阻塞；但网络分区可能让转账只做一半。",
    ),
    Guarantee::of(
        "paxos-commit",
        "All banks commit or none, and a majority of coordinators is enough to decide.",
        "各银行要么都提交，要么都不提交；多数协调者可用就能作出决定。",
    ),
    Guarantee::of(
        "tcc",
        "Confirmed or cancelled everywhere once all nodes are up, but without isolation.",
        "节点恢复后，最终全部确认或全部取消；中间状态对外可见。",
    ),
    Guarantee::of(
        "seata-at",
        "All or nothing once all nodes are up, if every writer takes the global lock.",
        "只要写入都走全局锁，节点恢复后最终全部提交或全部回滚。",
    ),
    Guarantee::of(
        "saga",
        "Completed or compensated once all nodes are up, but without isolation.",
        "节点恢复后，最终全部完成或全部补偿；中间状态对外可见。",
    ),
    Guarantee::of(
        "saga-choreographed",
        "Completed or compensated once all banks are up, without a coordinator.",
        "无需协调者；银行恢复后，最终全部完成或全部补偿。",
    ),
    Guarantee::of(
        "card",
        "No double charge while the bank keeps the key, and no event is lost.",
        "只要银行还保留幂等键就不会重复扣款，事件也不会丢。",
    ),
    Guarantee::of(
        "outbox",
        "Every debit gets its credit, later but only once, when the banks are up.",
        "只要银行可用，每笔扣款最终都会入账，且只入账一次。",
    ),
    Guarantee::of(
        "percolator",
        "All rows commit or none, and no reader sees half a transfer, even after a crash.",
        "即使客户端崩溃，各行也是要么都提交、要么都不提交，读不到中间状态。",
    ),
    Guarantee::of(
        "xa",
        "All banks commit or none. Locks stay until the coordinator’s recovery job runs.",
        "各银行要么都提交，要么都不提交；遗留的锁要等协调者的恢复任务来释放。",
    ),
];
