//! The settings that make a program's environment hostile, beyond the usual faults. A search tries them automatically.

use faultline_kernel::text::Text;

use crate::settings::{Choice, Quantity, Range, Settings, Switch, choice};

pub const ORDERS: Quantity = Quantity {
    name: "orders",
    title: Text::new("Orders", "订单数"),
    gloss: Text::new(
        "More orders show keys and markers that orders share. The second goes to another worker, the third to the first again.",
        "多个订单可以暴露订单之间共用幂等键或标记的问题。第二个订单派给另一个 worker，第三个又派给第一个。",
    ),
    range: Range::Count { default: 1, least: 1, most: 3 },
};

pub const SECOND_ORDER: Quantity = Quantity {
    name: "second-order",
    title: Text::new("Number of the second order", "第二个订单的订单号"),
    gloss: Text::new(
        "A number that begins or ends like 42 shows keys that keep only a part of it.",
        "订单号的开头或结尾与 42 相同，可以暴露只保留部分订单号的幂等键。",
    ),
    range: Range::Count { default: 43, least: 43, most: u32::MAX as u64 - 1 },
};

/// Large order numbers that collide with 42 when shortened. The first equals 42 modulo 3, 2¹⁶ and 10⁶. The second
/// equals 42 modulo 7 and 10⁸, and also begins with 42.
pub const FAR_ORDERS: [u32; 2] = [3_072_000_042, 4_200_000_042];

pub const REFUSAL: Quantity = Quantity {
    name: "refusal",
    title: Text::new("Status of a refusal", "拒绝请求的状态码"),
    gloss: Text::new(
        "From 400 on, a request that the bank does not answer gets this status from its proxy.",
        "设为 400 及以上时，银行没有响应的请求会从代理收到这个状态码。",
    ),
    range: Range::Count { default: 0, least: 0, most: 599 },
};

const fn status(name: &'static str, title: Text) -> Choice {
    let gloss = Text::new(
        "After a second, the bank’s proxy answers with this status. The bank may have charged, or may still do so.",
        "一秒后，银行前面的代理返回这个状态码。银行可能已经扣款，也可能之后才扣。",
    );
    choice(name, title, gloss)
}

pub const NO_ANSWER: Switch = Switch {
    name: "no-answer",
    title: Text::new("When no answer comes", "收不到响应时"),
    gloss: Text::new(
        "What the program sees when a request or its answer is lost or late.",
        "请求或响应丢失、迟到时，程序看到的是什么。",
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
        choice(
            "refused",
            Text::new("Redis refuses the connection", "Redis 拒绝连接"),
            Text::new(
                "Each try fails at once, as at a Redis that has stopped. Requests to the bank time out.",
                "每次尝试都立即失败，就像 Redis 已经停止。发给银行的请求仍是超时。",
            ),
        ),
    ],
};

/// Returns the status with which the bank's proxy answers in place of the bank, if it does.
pub fn failure_status(settings: &Settings) -> Option<u16> {
    let refusal = Some(settings.count_of(&REFUSAL) as u16).filter(|it| *it >= 400);
    refusal.or_else(|| settings.choice_of(&NO_ANSWER).parse().ok())
}

pub const CHANCE: Switch = Switch {
    name: "chance",
    title: Text::new("Random numbers", "随机数"),
    gloss: Text::new("What the module random returns.", "random 模块返回什么。"),
    values: &[
        choice(
            "mixed",
            Text::new("Any", "任意"),
            Text::new("From the whole range.", "取自整个范围。"),
        ),
        choice(
            "low",
            Text::new("Low", "偏小"),
            Text::new("From the low end of the range.", "取自范围的最小端。"),
        ),
        choice(
            "high",
            Text::new("High", "偏大"),
            Text::new("From the high end of the range.", "取自范围的最大端。"),
        ),
    ],
};

pub const LUCK: Quantity = Quantity {
    name: "luck",
    title: Text::new("Luck of worker-a", "worker-a 的随机数"),
    gloss: Text::new(
        "Above 0, its random numbers lie at this percentage of their range.",
        "大于 0 时，它的随机数落在范围的这个百分位。",
    ),
    range: Range::Count { default: 0, least: 0, most: 99 },
};

/// The number of random values after which they repeat. Without a limit, an endless loop that draws in every iteration
/// would never return to an earlier state.
pub const DRAWS: Quantity = Quantity {
    name: "draws",
    title: Text::new("Different random values", "不重复的随机值个数"),
    gloss: Text::new(
        "After so many, a worker’s random values come again.",
        "取完这么多个之后，worker 的随机值开始重复。",
    ),
    range: Range::Count { default: 64, least: 64, most: 1_000_000 },
};

pub const CLOCKS: Switch = Switch {
    name: "clocks",
    title: Text::new("Clocks of the workers", "各 worker 的时钟"),
    gloss: Text::new(
        "Clocks far apart show keys that contain a week, a month or another stretch of time.",
        "时钟相差很远，可以暴露带有周、月等时间段的幂等键。",
    ),
    values: &[
        choice(
            "close",
            Text::new("Close", "接近"),
            Text::new("They differ by milliseconds.", "只差几毫秒。"),
        ),
        choice(
            "apart",
            Text::new("Far apart", "相差很远"),
            Text::new("worker-b is 400 days ahead.", "worker-b 快 400 天。"),
        ),
    ],
};

pub const CARD: Switch = Switch {
    name: "card",
    title: Text::new("The customer’s card", "用户的银行卡"),
    gloss: Text::new("A declined charge is no payment.", "扣款被拒绝，就不算已付款。"),
    values: &[
        choice(
            "good",
            Text::new("Good", "正常"),
            Text::new("The bank charges it.", "银行正常扣款。"),
        ),
        choice(
            "declined",
            Text::new("Declined", "被拒绝"),
            Text::new("The bank declines the first 12 charges.", "银行拒绝前 12 次扣款。"),
        ),
    ],
};

pub const KEY_LIFE: Switch = Switch {
    name: "key-life",
    title: Text::new("Life of idempotency keys", "幂等键的有效期"),
    gloss: Text::new(
        "A retry with a forgotten key charges again.",
        "幂等键被清除后，重试会再次扣款。",
    ),
    values: &[
        choice(
            "for-ever",
            Text::new("For ever", "永久"),
            Text::new("The bank keeps every key.", "银行保留所有幂等键。"),
        ),
        choice(
            "one-day",
            Text::new("One day", "一天"),
            Text::new(
                "The bank forgets keys after 24 hours, as Stripe may.",
                "银行 24 小时后清除幂等键，Stripe 也可能如此。",
            ),
        ),
    ],
};

pub const UNPAID: Switch = Switch {
    name: "unpaid",
    title: Text::new("Status of an unpaid payment", "未付款时的状态码"),
    gloss: Text::new(
        "The bank’s answer to GET /payments/42 before the charge.",
        "扣款之前，银行如何响应 GET /payments/42。",
    ),
    values: &[
        choice(
            "404",
            Text::new("404 Not Found", "404 未找到"),
            Text::new("There is no such payment yet.", "这笔付款还不存在。"),
        ),
        choice(
            "200",
            Text::new("200 OK", "200 成功"),
            Text::new("Only the body says that it is unpaid.", "只在响应体里说明尚未付款。"),
        ),
    ],
};

pub const TIME_OF_DAY: Switch = Switch {
    name: "time-of-day",
    title: Text::new("Time of day", "当前时间"),
    gloss: Text::new(
        "A search is much quicker if the workers need no clock.",
        "如果 worker 不需要时钟，搜索会快很多。",
    ),
    values: &[
        choice(
            "auto",
            Text::new("If the text reads it", "代码里读取时才提供"),
            Text::new(
                "The workers have a clock if the program’s own file seems to read one.",
                "程序文件本身看起来会读时钟时，worker 才有时钟。",
            ),
        ),
        choice(
            "on",
            Text::new("Always", "始终提供"),
            Text::new(
                "For a program that reads it in another module.",
                "用于在其他模块里读时钟的程序。",
            ),
        ),
    ],
};

/// The error message for a program that reads the time of day in a run without a clock.
pub const HIDDEN_CLOCK: &str =
    "the time of day is read here, but this run has no clock; set time-of-day=on";
