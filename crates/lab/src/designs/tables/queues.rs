//! Ways to hand a job to a worker.

use faultline_engine::words::Text;
use faultline_kernel::Action;

use crate::designs::{Design, DesignTable, Fault, Strike};

pub(super) static TABLE: DesignTable = DesignTable {
    chapter: "queues",
    gloss: Text::new(
        "One of two workers credits a top-up, which takes 1 s of work. Times run until the money is in the \
         account.",
        "两个 worker 中的一个为一笔充值入账，处理需要 1 秒。耗时算到充值到账为止。",
    ),
    request: "seed least\nset top-ups 1\nat 0s submit top-ups",
    ends: &["credits"],
    right: Text::new("credited once", "入账一次"),
    declined: None,
    time: Text::new("in {}", "耗时 {}"),
    designs: &[
        Design {
            title: Text::new("At most once: BRPOP", "至多一次：BRPOP"),
            setup: "run queue/redis-list",
            advice: Text::new(
                "For jobs that you can afford to lose, such as warming a cache.",
                "适合丢了也无妨的任务，比如缓存预热。",
            ),
        },
        Design {
            title: Text::new("At least once: a second list", "至少一次：处理中列表"),
            setup: "run queue/redis-reliable\nset effect unkeyed",
            advice: Text::new(
                "For jobs that are harmless to repeat, such as making a thumbnail.",
                "适合重复执行也无害的任务，比如生成缩略图。",
            ),
        },
        Design {
            title: Text::new("At least once, with a key", "至少一次 + 幂等键"),
            setup: "run queue/redis-reliable",
            advice: Text::new(
                "For jobs that call another system. If they move money, record them in the database, too.",
                "适合要调用其他系统的任务。涉及资金时，任务还要在数据库里留一条记录。",
            ),
        },
        Design {
            title: Text::new("A job table, in one transaction", "任务表，与业务同一个事务"),
            setup: "run queue/jobs-table",
            advice: Text::new(
                "For short jobs within one database: this one ends a transaction that idles for 60 s.",
                "适合同一个数据库内的短任务：这里的事务空闲 60 秒就会被终止。",
            ),
        },
    ],
    faults: [
        Fault {
            title: Text::new("A worker crashes for 1 s", "一个 worker 宕机 1 秒"),
            given: "",
            strike: Strike::AtAnyStep("crash worker-a 1s"),
        },
        Fault {
            title: Text::new("A worker pauses for 90 s", "一个 worker 暂停 90 秒"),
            given: "",
            strike: Strike::AtAnyStep("pause worker-a 90s"),
        },
        Fault {
            title: Text::new("The work takes 90 s", "任务处理长达 90 秒"),
            given: "set work 90s",
            strike: Strike::Nothing,
        },
        Fault {
            title: Text::new("One message is lost", "丢失一条消息"),
            given: "",
            strike: Strike::AnyMessage(Action::Drop),
        },
    ],
};
