use faultline_kernel::Span;
use faultline_kernel::text::Text;

use crate::settings::{Quantity, Range, Switch, choice, mistake};

/// The arena's quantities: the numbers of top-ups and workers, the time that a task takes, and how much slower the
/// first worker is.
pub const WORKLOAD: [Quantity; 4] = [TOP_UPS, WORKERS, WORK, SLOWER];

pub(super) const TOP_UPS: Quantity = Quantity {
    name: "top-ups",
    title: Text::new("Top-ups", "充值笔数"),
    gloss: Text::new(
        "How many top-ups are in the batch, each for another customer.",
        "这一批有多少笔充值，每笔属于不同的用户。",
    ),
    range: Range::Count { default: 3, least: 1, most: 9 },
};

pub(super) const WORKERS: Quantity = Quantity {
    name: "workers",
    title: Text::new("Workers", "worker 数量"),
    gloss: Text::new("How many workers share the batch.", "有多少个 worker 一起处理这批充值。"),
    range: Range::Count { default: 2, least: 2, most: 6 },
};

pub(super) const WORK: Quantity = Quantity {
    name: "work",
    title: Text::new("Work", "处理时长"),
    gloss: Text::new(
        "How long a worker checks a top-up before it asks the bank to credit it.",
        "worker 请银行入账之前，检查一笔充值需要多久。",
    ),
    range: Range::Time { default: Span::s(1), least: Span::ms(1), most: Span::s(7_200) },
};

pub(super) const SLOWER: Quantity = Quantity {
    name: "slower",
    title: Text::new("Slow worker", "慢 worker"),
    gloss: Text::new(
        "How many times longer worker-a takes than the others.",
        "worker-a 花的时间是其他 worker 的多少倍。",
    ),
    range: Range::Count { default: 1, least: 1, most: 100 },
};

pub const KEYED: Switch = Switch {
    name: "effect",
    title: Text::new("Credit at the bank", "银行入账"),
    gloss: Text::new(
        "Whether a worker sends the top-up’s number as idempotency key when it asks the bank for the credit.",
        "worker 请银行入账时，是否带上充值编号作为幂等键。",
    ),
    values: &[
        choice(
            "keyed",
            Text::new("with a key", "带幂等键"),
            Text::new(
                "The bank credits a key once. A task may run twice, its effect does not.",
                "同一个键银行只入账一次。任务可以执行两次，副作用只发生一次。",
            ),
        ),
        mistake(
            "unkeyed",
            Text::new("without a key", "不带幂等键"),
            Text::new(
                "The bank credits every request. A task that runs twice is credited twice.",
                "银行对每个请求都入账。任务执行两次，就入账两次。",
            ),
        ),
    ],
};
