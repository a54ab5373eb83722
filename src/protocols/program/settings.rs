//! The settings that make the world around a program hostile in other ways. A search tries them by itself.

use crate::protocols::settings::{Choice, Quantity, Range, Switch, choice};
use crate::text::Text;

pub(crate) const ORDERS: Quantity = Quantity {
    name: "orders",
    title: Text::new("Orders", "订单数"),
    gloss: Text::new(
        "More orders show keys and markers that orders share. The second goes to another worker, the third to the first again.",
        "多个订单可以暴露订单之间共用幂等键或标记的问题。第二个订单派给另一个 worker，第三个又派给第一个。",
    ),
    range: Range::Count { default: 1, least: 1, most: 3 },
};

const fn status(name: &'static str, title: Text) -> Choice {
    let gloss = Text::new(
        "After a second, the bank’s proxy answers with this status. The bank may have charged, or may still do so.",
        "一秒后，银行前面的代理返回这个状态码。银行可能已经扣款，也可能之后才扣。",
    );
    choice(name, title, gloss)
}

pub(crate) const NO_ANSWER: Switch = Switch {
    name: "no-answer",
    title: Text::new("When no answer comes", "收不到答复时"),
    gloss: Text::new(
        "What the program sees when a request or its answer is lost or late.",
        "请求或答复丢失、迟到时，程序看到的是什么。",
    ),
    values: &[
        choice(
            "time-out",
            Text::new("Its own time-out", "自己的超时"),
            Text::new(
                "It waits as long as it has asked to, or for ever.",
                "按程序设定的超时等待；没有设定就一直等。",
            ),
        ),
        choice(
            "reset",
            Text::new("A connection reset", "连接被重置"),
            Text::new(
                "After a second, the connection to Redis or the bank is reset.",
                "一秒后，到 Redis 或银行的连接被重置。",
            ),
        ),
        status("500", Text::new("Error 500", "500 错误")),
        status("502", Text::new("Error 502", "502 错误")),
        status("503", Text::new("Error 503", "503 错误")),
        status("504", Text::new("Error 504", "504 错误")),
        status("429", Text::new("Error 429", "429 错误")),
    ],
};

pub(crate) const CHANCE: Switch = Switch {
    name: "chance",
    title: Text::new("Random numbers", "随机数"),
    gloss: Text::new(
        "What the module random returns. No two draws are the same.",
        "random 模块返回什么。每次的值都不相同。",
    ),
    values: &[
        choice(
            "mixed",
            Text::new("Any", "任意"),
            Text::new("From the whole range.", "取自整个范围。"),
        ),
        choice(
            "low",
            Text::new("Low", "偏小"),
            Text::new("From the lowest thousandth of the range.", "取自范围最小的千分之一。"),
        ),
        choice(
            "high",
            Text::new("High", "偏大"),
            Text::new("From the highest thousandth of the range.", "取自范围最大的千分之一。"),
        ),
    ],
};

pub(crate) const LUCK: Quantity = Quantity {
    name: "luck",
    title: Text::new("Luck of worker-a", "worker-a 的随机数"),
    gloss: Text::new(
        "Above 0, its random numbers lie at this percentage of their range.",
        "大于 0 时，它的随机数落在范围的这个百分位。",
    ),
    range: Range::Count { default: 0, least: 0, most: 99 },
};
