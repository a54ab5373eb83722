//! Ways to debit one balance.

use faultline_engine::words::Text;

use crate::designs::{Design, DesignTable, Fault, Strike};

pub(super) static TABLE: DesignTable = DesignTable {
    chapter: "balance",
    gloss: Text::new(
        "Alice has 100. One request pays 70, while a rival request pays 80. Times run until the request for \
         70 has its result; a server takes about 0.5 s for each statement.",
        "Alice 有 100。一个请求要付 70，另一个并发请求要付 80。耗时算到付 70 的请求有结果为止；服务器每条语句约用 0.5 秒。",
    ),
    request: "at 200ms submit payment 2",
    ends: &["app-b pays", "app-b declines", "app-b fails"],
    right: Text::new("no overdraft", "没有透支"),
    declined: None,
    time: Text::new("answered in {}", "{}后返回"),
    designs: &[
        Design {
            title: Text::new("Check, then debit", "先查余额，再扣款"),
            setup: "run wallet/check-then-debit",
            advice: Text::new(
                "Never for money: the check is out of date by the time of the debit.",
                "不能用于资金：扣款时，查到的余额可能已经过时。",
            ),
        },
        Design {
            title: Text::new("The check in the UPDATE", "把条件写进 UPDATE"),
            setup: "run wallet/guarded-update",
            advice: Text::new(
                "The first choice when the rule is about one row.",
                "规则只涉及一行时的首选。",
            ),
        },
        Design {
            title: Text::new("Pessimistic: FOR UPDATE", "悲观锁：FOR UPDATE"),
            setup: "run wallet/for-update",
            advice: Text::new(
                "When your code decides between read and write, and conflicts are common.",
                "适合读写之间要由代码做判断、冲突又多的场景。",
            ),
        },
        Design {
            title: Text::new("Optimistic: a version column", "乐观锁：版本号"),
            setup: "run wallet/version-column",
            advice: Text::new(
                "When conflicts are rare: reading blocks nobody, but the loser must try again.",
                "适合冲突少的场景：读不阻塞别人，但失败的一方要重试。",
            ),
        },
        Design {
            title: Text::new("Serializable", "可串行化"),
            setup: "run wallet/check-then-debit\nset isolation serializable",
            advice: Text::new(
                "When the rule spans several rows, and your code retries aborted transactions.",
                "适合规则涉及多行的场景，代码要能重试被回滚的事务。",
            ),
        },
    ],
    faults: [
        Fault {
            title: Text::new("The rival comes at the worst moment", "并发请求在最坏的时刻到达"),
            given: "",
            strike: Strike::AtAnyStep("submit payment 1"),
        },
        Fault {
            title: Text::new(
                "The rival pauses for 30 s after its first statement",
                "并发请求在第一条语句后暂停 30 秒",
            ),
            given: "at 0s submit payment 1\nat 500ms pause app-a 30s",
            strike: Strike::Nothing,
        },
        Fault {
            title: Text::new(
                "The rival pauses for 30 s at the worst moment",
                "并发请求在最坏的时刻暂停 30 秒",
            ),
            given: "at 0s submit payment 1",
            strike: Strike::AtAnyStep("pause app-a 30s"),
        },
        Fault {
            title: Text::new("The rival’s server crashes for 1 s", "并发请求的服务器宕机 1 秒"),
            given: "at 0s submit payment 1",
            strike: Strike::AtAnyStep("crash app-a 1s"),
        },
    ],
};
