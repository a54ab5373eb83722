//! Ways to keep a cached balance up to date.

use faultline_engine::words::Text;

use crate::designs::{Design, DesignTable, Fault, Strike};

pub(super) static TABLE: DesignTable = DesignTable {
    chapter: "caches",
    gloss: Text::new(
        "A writer debits Alice, while a reader misses the cache and fills it. Cells say what the cache is \
         left with. Times run until the payment is confirmed.",
        "写请求给 Alice 扣款，同时读请求未命中缓存并回填。表中是缓存最终的状态。耗时算到付款得到确认为止。",
    ),
    request: "seed least\nset payments 1\nat 0s submit payment 1",
    ends: &["acknowledges"],
    right: Text::new("no old balance stays", "没有留下旧余额"),
    declined: None,
    time: Text::new("paid in {}", "付款耗时 {}"),
    designs: &[
        Design {
            title: Text::new("Delete, then write", "先删缓存，再写数据库"),
            setup: "run cache/cache-aside\nset order cache-first",
            advice: Text::new(
                "Avoid it: any read between the two brings the old value back.",
                "不建议用：两步之间只要有一次读，旧值就会被回填。",
            ),
        },
        Design {
            title: Text::new("Write, then delete", "先写数据库，再删缓存"),
            setup: "run cache/cache-aside",
            advice: Text::new(
                "The usual choice for display; add an expiry to limit how long an old value stays.",
                "展示类数据的常规做法；再加上过期时间，限制旧值停留多久。",
            ),
        },
        Design {
            title: Text::new("Delete again 2 s later", "延迟双删（2 秒）"),
            setup: "run cache/cache-aside\nset delete-again 2s",
            advice: Text::new(
                "When old values must be rarer, and readers are seldom slower than the delay.",
                "适合想进一步减少旧值、读请求又很少慢过这个延迟的场景。",
            ),
        },
        Design {
            title: Text::new("A lease to fill the cache", "凭租约回填"),
            setup: "run cache/leases",
            advice: Text::new(
                "It stops a slow reader, not a lost delete. Approve payments in the database all the same.",
                "它能挡住慢的读请求，挡不住丢失的删除。批准付款仍要以数据库为准。",
            ),
        },
    ],
    faults: [
        Fault {
            title: Text::new("The writer pauses for 0.3 s", "写请求暂停 0.3 秒"),
            given: "at 100ms show balance 1",
            strike: Strike::AtAnyStep("pause app-a 300ms"),
        },
        Fault {
            title: Text::new("The reader pauses for 1 s", "读请求暂停 1 秒"),
            given: "at 0s show balance 1",
            strike: Strike::AtAnyStep("pause app-b 1s"),
        },
        Fault {
            title: Text::new("The reader pauses for 5 s", "读请求暂停 5 秒"),
            given: "at 0s show balance 1",
            strike: Strike::AtAnyStep("pause app-b 5s"),
        },
        Fault {
            title: Text::new(
                "The writer crashes, and the gateway retries",
                "写请求的服务器崩溃，网关重试",
            ),
            given: "at 0s show balance 1",
            strike: Strike::AtAnyStep("crash app-a 1s"),
        },
    ],
};
