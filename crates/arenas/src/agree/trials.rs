//! The faults that every replicated ledger is tested with. The first replica leads when the deposit is submitted.

use faultline_kernel::text::Text;

use crate::ledger::Law;
use crate::trial::{Trial, Trials};

pub(super) static TRIALS: Trials = Trials {
    title: Text::new("Every ledger, the same faults", "每一种账本，同样的故障"),
    gloss: Text::new(
        "What becomes of the deposit. Each cell is a run: select it to see what happened. Each protocol \
         comes with its recommended settings first, then with each of its common mistakes.",
        "表中是存款的结果。每一格都是一次运行，点开就能看到经过。每个协议先列推荐的设置，再列各种常见错误。",
    ),
    script: "at 0s submit deposit 1\nat 0s submit deposit 2\n",
    laws: &[
        Law::REPLICAS_NEVER_DISAGREE,
        Law::AN_ACKNOWLEDGED_DEPOSIT_SURVIVES,
        Law::A_DEPOSIT_IS_CREDITED_ONCE,
        Law::A_BALANCE_READ_IS_CURRENT,
        Law::ONE_LEADER_A_TERM,
    ],
    hides: None,
    all: &[
        Trial {
            name: "undisturbed",
            title: Text::new("nothing goes wrong", "一切正常"),
            rules: "",
        },
        Trial {
            name: "leader-dies",
            title: Text::new("leader dies", "领导者崩溃，不再恢复"),
            rules: "when replica-a appends crash replica-a",
        },
        Trial {
            name: "leader-pauses",
            title: Text::new("leader pauses 2 s", "领导者暂停 2 秒"),
            rules: "when replica-a appends pause replica-a 2s",
        },
        Trial {
            name: "follower-dies",
            title: Text::new("another replica dies", "另一个副本崩溃，不再恢复"),
            rules: "when replica-a appends crash replica-c",
        },
        Trial {
            name: "answer-lost",
            title: Text::new("the answer is lost", "响应丢失"),
            rules: "when replica-a credits drop replica-a -> gateway-a",
        },
        Trial {
            name: "all-restart",
            title: Text::new("all replicas restart", "所有副本重启"),
            rules: "when gateway-a acknowledges crash replica-a 1s\n\
                    when gateway-a acknowledges crash replica-b 1s\n\
                    when gateway-a acknowledges crash replica-c 1s",
        },
    ],
    costs: None,
};
