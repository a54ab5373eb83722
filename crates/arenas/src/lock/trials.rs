//! The faults that every lock is tested with. `worker-a` asks for the lock first, and so gets it.

use faultline_kernel::text::Text;

use crate::ledger::Law;
use crate::trial::{Column, Costs, Measure, Trial, Trials};

pub static TRIALS: Trials = Trials {
    title: Text::new("Every lock, the same faults", "每一种锁，同样的故障"),
    gloss: Text::new(
        "How often the order is charged. Each cell is a run: select it to see what happened. The gateway \
         asks a second worker after 10 s, and the work takes 20 s, so two workers always compete. Each \
         protocol comes with its recommended settings first, then without fencing tokens, then with each \
         of its common mistakes. The optimistic version gets stuck even without a fault: each worker raises the \
         version before the other one is done.",
        "表中是订单被扣款的次数。每一格都是一次运行，点开就能看到经过。网关 10 秒后改派第二个 worker，而处理需要 \
         20 秒，所以总有两个 worker 在竞争。每个协议先列推荐的设置，再列去掉栅栏令牌以及换成各种常见错误的情况。\
         乐观版本号即使没有故障也会卡住：一个 worker 还没做完，另一个就抬高了版本号。",
    ),
    script: "set ask-again 10s\nset retry 500ms\nset work 20s\nat 0s submit order 42\n",
    laws: &[Law::AN_ORDER_IS_CHARGED_ONCE],
    hides: Some("fencing"),
    all: &[
        Trial {
            name: "undisturbed",
            title: Text::new("nothing goes wrong", "一切正常"),
            rules: "",
        },
        // The pause is longer than any default lease.
        Trial {
            name: "holder-pauses",
            title: Text::new("holder paused 40 s", "持有者暂停 40 秒"),
            rules: "when worker-a acquires pause worker-a 40s",
        },
        Trial {
            name: "holder-crashes",
            title: Text::new("holder crashes", "持有者崩溃"),
            rules: "when worker-a acquires crash worker-a 60s",
        },
        Trial {
            name: "server-crashes",
            title: Text::new("server crashes, back in 1 s", "服务器崩溃，1 秒后恢复"),
            rules: "when worker-a acquires crash {server} 1s",
        },
        // The first server crashes before it has replicated the lock to the next one.
        Trial {
            name: "fails-over",
            title: Text::new(
                "first server down 30 s, next takes over",
                "首台服务器宕机 30 秒，由下一台接替",
            ),
            rules: "at 0s cut {server} -> {next} 20s\nwhen worker-a acquires crash {server} 30s",
        },
        Trial {
            name: "clock-jumps",
            title: Text::new("server’s clock +40 s", "服务器时钟拨快 40 秒"),
            rules: "when worker-a acquires jump {server} +40s",
        },
        Trial {
            name: "holder-cut-off",
            title: Text::new("holder cut off 40 s", "持有者断网 40 秒"),
            rules: "when worker-a acquires cut worker-a <-> {partner} 40s",
        },
        Trial {
            name: "reply-lost",
            title: Text::new("bank’s reply lost", "银行的响应丢失"),
            rules: "when bank charges drop bank -> worker-a",
        },
        Trial {
            name: "request-doubled",
            title: Text::new("payment request duplicated", "付款请求重复送达"),
            rules: "when gateway asks duplicate gateway -> worker-a",
        },
    ],
    costs: Some(Costs {
        title: Text::new("The cost of getting the lock", "获取锁的代价"),
        gloss: Text::new(
            "Measured with recommended settings, and nothing going wrong.",
            "按推荐设置、一切正常时测得。",
        ),
        varies: &[],
        columns: &[
            Column {
                name: "uncontended",
                title: Text::new("without contention", "没有竞争时"),
                measure: Measure::Lock { contended: false },
            },
            Column {
                name: "contended",
                title: Text::new("with contention, from its release", "有竞争时，从释放锁算起"),
                measure: Measure::Lock { contended: true },
            },
        ],
    }),
};
