//! Ways to move money between two banks.

use faultline_engine::words::Text;
use faultline_kernel::{Action, Span};

use crate::designs::{Design, DesignTable, Fault, Strike};

pub(super) static TABLE: DesignTable = DesignTable {
    chapter: "transactions",
    gloss: Text::new(
        "Alice sends Bob 100, from one bank to another. Times run until she has her answer; a bank may \
         finish later.",
        "Alice 跨行给 Bob 转账 100。耗时算到她收到结果为止；银行可能更晚才完成。",
    ),
    request: "seed least\nat 0s submit transfer 7",
    ends: &["acknowledges"],
    right: Text::new("transferred once", "转账一次"),
    declined: Some(Text::new("cancelled cleanly", "已完整回滚")),
    time: Text::new("answered in {}", "{}后返回"),
    designs: &[
        Design {
            title: Text::new("Debit, then credit", "先扣款，再入账"),
            setup: "run commit/debit-credit",
            advice: Text::new(
                "Never across two databases: nothing records how far the transfer got.",
                "不能跨库使用：转账进行到哪一步，没有任何记录。",
            ),
        },
        Design {
            title: Text::new("Two-phase commit", "两阶段提交（2PC）"),
            setup: "run commit/two-phase",
            advice: Text::new(
                "When both must commit or neither, and accounts may stay locked until the coordinator is back. Only \
                 readers that lock both accounts never see half.",
                "适合两边必须同时提交或同时回滚的场景，代价是协调者恢复前账户一直锁定。只有给两个账户都加锁的读，才看不到中间状态。",
            ),
        },
        Design {
            title: Text::new("Saga", "Saga"),
            setup: "run commit/saga",
            advice: Text::new(
                "For long flows across services, if steps can be undone and may be seen half-way.",
                "适合跨服务的长流程，前提是步骤可以补偿、中间状态允许被看到。",
            ),
        },
        Design {
            title: Text::new("Try, confirm, cancel", "TCC"),
            setup: "run commit/tcc",
            advice: Text::new(
                "When each service can reserve money or stock, and accounts must stay usable.",
                "适合各服务都能预留资金或库存、账户又不能被锁住的场景。",
            ),
        },
        Design {
            title: Text::new("Outbox", "本地消息表"),
            setup: "run commit/outbox",
            advice: Text::new(
                "When the second step cannot be refused, and may come later. It works with any broker.",
                "适合第二步不会被拒绝、也允许稍后完成的场景，对消息队列没有要求。",
            ),
        },
        Design {
            title: Text::new("Transactional message", "事务消息"),
            setup: "run commit/message",
            advice: Text::new(
                "The same without a relay, if your broker has half messages. The producer must be up to answer check-backs.",
                "场景同上，省去转发程序，但 broker 要支持半消息，生产者也必须在线响应回查。",
            ),
        },
        Design {
            title: Text::new("Paxos Commit", "Paxos 提交"),
            setup: "run commit/paxos-commit",
            advice: Text::new(
                "When you need two-phase commit, but cannot wait for one machine.",
                "适合需要两阶段提交、又不能等某一台机器恢复的场景。",
            ),
        },
    ],
    faults: [
        Fault {
            title: Text::new("The coordinator crashes for 30 s", "协调者宕机 30 秒"),
            given: "",
            strike: Strike::AtAnyStep("crash transfers 30s"),
        },
        Fault {
            title: Text::new("The coordinator never comes back", "协调者永久宕机"),
            given: "",
            strike: Strike::AtAnyStep("crash transfers"),
        },
        Fault {
            title: Text::new("bank-south crashes for 30 s", "bank-south 宕机 30 秒"),
            given: "",
            strike: Strike::AtAnyStep("crash bank-south 30s"),
        },
        Fault {
            title: Text::new("One message is 5 s late", "一条消息晚到 5 秒"),
            given: "",
            strike: Strike::AnyMessage(|message| Action::Delay(message, Span::s(5))),
        },
    ],
};
