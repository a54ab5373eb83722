//! Ways to keep one ledger on several machines.

use faultline_engine::words::Text;

use crate::designs::{Design, DesignTable, Fault, Strike};

pub(super) static TABLE: DesignTable = DesignTable {
    chapter: "consensus",
    gloss: Text::new(
        "Alice deposits 100, and then reads her balance. Times run until she sees it. “Leader” also means \
         the primary.",
        "Alice 存入 100，然后查询余额。耗时算到她看到余额为止。“领导者”也指主节点。",
    ),
    request: "seed least\nset deposits 1\nat 20ms submit deposit 1",
    ends: &["sees"],
    right: Text::new("right balance", "余额正确"),
    declined: None,
    time: Text::new("in {}", "耗时 {}"),
    designs: &[
        Design {
            title: Text::new("A backup takes over after a time-out", "主备：超时就切换"),
            setup: "run agree/primary-backup\nset failover by-time-out",
            advice: Text::new(
                "Only if something switches the old primary off first.",
                "只有能先确保旧主节点宕机时才可以用。",
            ),
        },
        Design {
            title: Text::new("A witness grants the primary a lease", "主备：见证节点发放租约"),
            setup: "run agree/primary-backup",
            advice: Text::new(
                "When two copies are enough, and you can trust the clocks’ rates.",
                "适合两份数据就够、时钟速率又可信的场景。",
            ),
        },
        Design {
            title: Text::new("Raft: the leader reads alone", "Raft：领导者直接读"),
            setup: "run agree/raft\nset reads leader-alone",
            advice: Text::new(
                "When writes must be safe, but a read may be out of date.",
                "适合写入必须可靠、读到旧数据可以接受的场景。",
            ),
        },
        Design {
            title: Text::new("Raft: reads under a lease", "Raft：租约读"),
            setup: "run agree/raft\nset reads lease",
            advice: Text::new(
                "When reads must be current and fast, and you can trust the clocks’ rates.",
                "适合读要既新又快、时钟速率又可信的场景。",
            ),
        },
        Design {
            title: Text::new("Raft: reads ask a majority", "Raft：读之前询问多数派"),
            setup: "run agree/raft",
            advice: Text::new(
                "The first choice for money: one more round trip, and no trust in clocks.",
                "涉及资金时的首选：多一次往返，但不依赖时钟。",
            ),
        },
        Design {
            title: Text::new("Multi-Paxos: reads go through the log", "Multi-Paxos：读也走日志"),
            setup: "run agree/multi-paxos",
            advice: Text::new(
                "As safe as Raft. Raft elects only a replica whose log is up to date; here any may lead, and must \
                 first fill its log’s holes.",
                "和 Raft 一样安全。Raft 只选日志足够新的副本当领导者；这里谁都能当选，但要先补齐日志空洞。",
            ),
        },
    ],
    faults: [
        Fault {
            title: Text::new("The leader dies", "领导者永久宕机"),
            given: "",
            strike: Strike::AtAnyStep("crash replica-a"),
        },
        Fault {
            title: Text::new("The leader pauses for 0.6 s", "领导者暂停 0.6 秒"),
            given: "",
            strike: Strike::AtAnyStep("pause replica-a 600ms"),
        },
        Fault {
            title: Text::new("The leader is cut off for 2 s", "领导者被隔离 2 秒"),
            given: "",
            strike: Strike::AtAnyStep(
                "cut replica-a <-> replica-b 2s\ncut replica-a <-> replica-c 2s\ncut replica-a <-> witness 2s",
            ),
        },
        Fault {
            title: Text::new(
                "The leader is cut off, and its clock is ten times slower",
                "领导者被隔离，且时钟速率降到十分之一",
            ),
            given: "",
            strike: Strike::AtAnyStep(
                "skew replica-a 100 2s\n\
                 cut replica-a <-> replica-b 2s\n\
                 cut replica-a <-> replica-c 2s\n\
                 cut replica-a <-> witness 2s",
            ),
        },
    ],
};
