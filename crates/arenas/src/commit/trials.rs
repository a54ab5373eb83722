//! The faults with which every commit protocol is tested. At 9 ms the first bank has answered, and the second bank's
//! answer has not arrived. At 11 ms both banks have voted, and the coordinator's next message is under way.

use faultline_kernel::text::Text;

use crate::ledger::Law;
use crate::trial::{Column, Costs, Measure, Trial, Trials};

pub(super) static TRIALS: Trials = Trials {
    title: Text::new("Every protocol, the same faults", "每一种协议，同样的故障"),
    gloss: Text::new(
        "What becomes of the transfer. Each cell is a run: select it to see what happened. Each protocol \
         comes with its recommended settings first, then with each of its common mistakes.",
        "表中是转账的结果。每一格都是一次运行，点开就能看到经过。每个协议先列推荐的设置，再列各种常见错误。",
    ),
    script: "at 0s submit transfer 7\n",
    laws: &[
        Law::A_TRANSFER_IS_ATOMIC,
        Law::A_TRANSFER_HAPPENS_ONCE,
        Law::MONEY_IS_CONSERVED,
        Law::NO_ACCOUNT_IS_OVERDRAWN,
    ],
    hides: None,
    all: &[
        Trial {
            name: "undisturbed",
            title: Text::new("nothing goes wrong", "一切正常"),
            rules: "",
        },
        Trial {
            name: "service-crashes",
            title: Text::new("service crashes, back in 30 s", "转账服务崩溃，30 秒后恢复"),
            rules: "at 9ms crash transfers 30s",
        },
        Trial {
            name: "service-gone",
            title: Text::new("service never comes back", "转账服务再也没有恢复"),
            rules: "at 9ms crash transfers",
        },
        Trial {
            name: "bank-crashes",
            title: Text::new("a bank crashes, back in 30 s", "一家银行崩溃，30 秒后恢复"),
            rules: "at 11ms crash bank-south 30s",
        },
        Trial {
            name: "bank-cut-off",
            title: Text::new("a bank cut off 30 s", "一家银行断网 30 秒"),
            rules: "at 11ms cut bank-south <-> {others} 30s",
        },
        Trial {
            name: "request-doubled",
            title: Text::new("customer’s request arrives twice", "用户的请求重复到达"),
            rules: "when gateway asks duplicate gateway -> transfers",
        },
    ],
    costs: Some(Costs {
        title: Text::new("What a transfer costs", "一笔转账的代价"),
        gloss: Text::new(
            "Measured in runs with N = 2 to 7 banks, and nothing going wrong. Gray and Lamport (2006, §5) count \
             3N − 1 messages, 4 delays and N + 1 forced writes for two-phase commit; for Paxos Commit with \
             three acceptors 4N, 5 and N + 2. They leave out acknowledgements and what banks force to disk \
             after the decision, let an acceptor write once for all banks, and have banks tell only two of the three \
             acceptors. Here they tell all, so that one may be down.",
            "在 N = 2 到 7 家银行、一切正常的运行中测得。Gray 和 Lamport（2006，第 5 节）的计算结果是：两阶段提交\
             需要 3N − 1 条消息、4 次消息延迟、N + 1 次强制落盘；三个接受者的 Paxos Commit 需要 4N、5、N + 2。\
             他们没有计入确认消息和银行得知决定之后的落盘，并假定每个接受者只为所有银行落盘一次，银行也只通知三个接受者中的两个。\
             这里银行会通知全部接受者，这样其中一个宕机也无妨。",
        ),
        varies: &["presume"],
        columns: &[
            Column {
                name: "messages",
                title: Text::new("messages", "消息数"),
                measure: Measure::Messages,
            },
            Column {
                name: "delays",
                title: Text::new("messages one after the other", "消息延迟次数"),
                measure: Measure::Delays,
            },
            Column {
                name: "forced-writes",
                title: Text::new("forced writes to disk", "强制落盘次数"),
                measure: Measure::ForcedWrites,
            },
            Column {
                name: "locked",
                title: Text::new("account locked for up to", "账户最长锁定时间"),
                measure: Measure::Locked,
            },
        ],
    }),
};
