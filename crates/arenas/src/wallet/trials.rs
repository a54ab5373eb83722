//! The faults that every recipe is tested under, while its two calls take turns.

use faultline_kernel::text::Text;

use crate::ledger::Law;
use crate::trial::{Trial, Trials};

pub(super) static TRIALS: Trials = Trials {
    title: Text::new("Every recipe, the same faults", "每一种写法，同样的故障"),
    gloss: Text::new(
        "What becomes of two payments in PostgreSQL with read committed, in one order of their statements. Each cell is a \
         run: select it to see what happened.",
        "表中是两笔付款在 PostgreSQL 读已提交级别下、按某一种语句顺序执行的结果。每一格都是一次运行，点开就能看到经过。",
    ),
    script: "at 0s submit payment 1\nat 0s submit payment 2\n",
    laws: &[Law::NO_WALLET_IS_OVERDRAWN, Law::NO_UPDATE_IS_LOST, Law::NOTHING_IS_PAID_TWICE],
    hides: None,
    all: &[
        Trial {
            name: "undisturbed",
            title: Text::new("nothing goes wrong", "一切正常"),
            rules: "",
        },
        Trial {
            name: "server-pauses",
            title: Text::new("a server pauses for 40 s", "应用服务器暂停 40 秒"),
            rules: "at 1300ms pause app-a 40s",
        },
        Trial {
            name: "server-crashes",
            title: Text::new("a server crashes after a write", "应用服务器写入后崩溃"),
            rules: "when app-a writes crash app-a 1s",
        },
        Trial {
            name: "reply-lost",
            title: Text::new("reply to COMMIT lost", "COMMIT 的响应丢失"),
            rules: "when database commits drop database -> app-a",
        },
        Trial {
            name: "database-crashes",
            title: Text::new("database crashes, back in 1 s", "数据库崩溃，1 秒后恢复"),
            rules: "when app-a writes crash database 1s",
        },
    ],
    costs: None,
};
