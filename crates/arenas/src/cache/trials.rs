//! The faults that every caching strategy is tested with. The balance covers two of the three payments.

use faultline_kernel::text::Text;

use crate::ledger::Law;
use crate::trial::{Column, Costs, Measure, Trial, Trials};

pub(super) static TRIALS: Trials = Trials {
    title: Text::new("Every cache, the same faults", "每一种缓存用法，同样的故障"),
    gloss: Text::new(
        "What becomes of the payments and of the cached balance. Each cell is a run: select it to see what happened. \
         Each protocol comes with its recommended settings first, then with each of its common mistakes.",
        "表中是付款和缓存余额的结果。每一格都是一次运行，点开就能看到经过。每个协议先列推荐的设置，再列各种常见错误。",
    ),
    script: "set balance 200\nset payments 3\nat 0s show balance 1\nat 0s submit payment 1\n\
             at 5ms submit payment 2\nat 5ms submit payment 3\n",
    laws: &[
        Law::NO_ACCOUNT_IS_OVERDRAWN,
        Law::AN_ACKNOWLEDGED_WRITE_SURVIVES,
        Law::A_DECLINED_PAYMENT_IS_NOT_CHARGED,
        Law::THE_CACHE_CATCHES_UP,
    ],
    hides: None,
    all: &[
        Trial {
            name: "undisturbed",
            title: Text::new("nothing goes wrong", "一切正常"),
            rules: "",
        },
        Trial {
            name: "reader-pauses",
            title: Text::new("paused with an old balance", "拿着旧余额时暂停"),
            rules: "when database reads pause app-b 3s",
        },
        Trial {
            name: "writer-pauses",
            title: Text::new("paused after the payment", "付款后暂停"),
            rules: "when database charges pause app-a 3s",
        },
        Trial {
            name: "writer-crashes",
            title: Text::new("crashes after the payment", "付款后崩溃"),
            rules: "when database charges crash app-a 1s",
        },
        Trial {
            name: "cache-crashes",
            title: Text::new("cache crashes, back in 1 s", "缓存崩溃，1 秒后恢复"),
            rules: "when gateway-a acknowledges crash {server} 1s",
        },
        Trial {
            name: "answer-lost",
            title: Text::new("database’s answer lost", "数据库的响应丢失"),
            rules: "when database charges drop database -> app-a",
        },
    ],
    costs: Some(Costs {
        title: Text::new("How often the database is asked", "查了几次数据库"),
        gloss: Text::new(
            "Measured in runs in which nine people look at one balance, and nothing goes wrong. When a cache node joins, each \
             of them looks at another balance, which was cached before.",
            "在九个人查看同一个余额、一切正常的运行中测得。最后一列中，九个人各看各的余额，这些余额在节点加入之前都已缓存。",
        ),
        varies: &["on-expiry", "place"],
        columns: &[
            Column {
                name: "empty",
                title: Text::new("the cache is empty", "缓存为空"),
                measure: Measure::Reads { expired: false },
            },
            Column {
                name: "expired",
                title: Text::new("the balance expires", "余额过期"),
                measure: Measure::Reads { expired: true },
            },
            Column {
                name: "node-joins",
                title: Text::new("a cache node joins", "加入一个缓存节点"),
                measure: Measure::Moves,
            },
        ],
    }),
};
