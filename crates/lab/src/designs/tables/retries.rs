//! Ways for a shop to learn of a payment.

use faultline_engine::words::Text;
use faultline_kernel::Action;

use crate::designs::{Design, DesignTable, Fault, Strike};

pub(super) static TABLE: DesignTable = DesignTable {
    chapter: "retries",
    gloss: Text::new(
        "Alice orders, pays 3 s later, and closes the tab. Times run from her order until the shop ships.",
        "Alice 下单，3 秒后付款，然后关掉页面。耗时从下单算到商店发货。",
    ),
    request: "seed least\nset payment at-once\nat 0s submit order 42",
    ends: &["ships"],
    right: Text::new("shipped once", "发货一次"),
    declined: None,
    time: Text::new("in {}", "耗时 {}"),
    designs: &[
        Design {
            title: Text::new("Ship on every webhook", "收到回调就发货"),
            setup: "run checkout/webhooks\nset duplicates unchecked",
            advice: Text::new(
                "Only for work that is harmless to repeat.",
                "只适合重复执行也无害的操作。",
            ),
        },
        Design {
            title: Text::new("Webhook’s id in Redis", "用 Redis 给回调去重"),
            setup: "run checkout/webhooks\nset duplicates id-in-redis",
            advice: Text::new(
                "Only for work that you can afford to lose: the id may be stored without it.",
                "只适合丢了也无妨的操作：可能 id 记下了，业务却没做。",
            ),
        },
        Design {
            title: Text::new("Webhook’s id in a unique index", "用唯一索引给回调去重"),
            setup: "run checkout/webhooks\nset paid-order left-alone",
            advice: Text::new(
                "The minimum for any webhook: the id and the work commit together.",
                "处理回调的底线：id 和业务操作在同一个事务里提交。",
            ),
        },
        Design {
            title: Text::new("Unique index and reconciliation", "唯一索引 + 对账"),
            setup: "run checkout/ask-and-reconcile\nset customer closes-tab\nset recovery reconcile",
            advice: Text::new(
                "Whenever money moves: the statement shows what the webhooks missed.",
                "涉及资金就要做：回调漏掉的，对账单里都有。",
            ),
        },
        Design {
            title: Text::new(
                "Unique index, queries and reconciliation",
                "唯一索引 + 主动查单 + 对账",
            ),
            setup: "run checkout/ask-and-reconcile\nset customer closes-tab",
            advice: Text::new(
                "When the customer cannot wait until the next morning.",
                "适合用户等不到第二天的业务。",
            ),
        },
    ],
    faults: [
        Fault {
            title: Text::new("One message is lost", "丢失一条消息"),
            given: "",
            strike: Strike::AnyMessage(Action::Drop),
        },
        Fault {
            title: Text::new("The webhook comes twice", "回调送达两次"),
            given: "",
            strike: Strike::AtAnyStep("duplicate provider -> shop-b"),
        },
        Fault {
            title: Text::new("The webhook’s server crashes for 1 s", "处理回调的服务器宕机 1 秒"),
            given: "",
            strike: Strike::AtAnyStep("crash shop-b 1s"),
        },
        Fault {
            title: Text::new("Once Alice pays, no webhook arrives", "付款后，回调一直不到"),
            given: "when phone pays cut provider -> shop-a\nwhen phone pays cut provider -> shop-b",
            strike: Strike::Nothing,
        },
    ],
};
