use faultline_arenas::commit::WORKLOAD;
use faultline_arenas::commit::words::AFTER_COMMIT;
use faultline_arenas::settings::{Quantity, Range, Switch, choice, mistake};
use faultline_kernel::Span;
use faultline_kernel::text::Text;

pub(super) const GLOSS: Text = Text::new(
    "The service asks for the charge, always with the same key, until it has an answer. Then it publishes an \
     event, and bob’s bank credits him.",
    "转账服务用同一个幂等键反复请求扣款，直到得到结果；然后发出事件，由 bank-south 入账。",
);

pub(super) const SWITCHES: [Switch; 4] = [KEY, KEY_CHECK, EVENT, ON_TIMEOUT];

pub(super) const KEY: Switch = Switch {
    name: "key",
    title: Text::new("Idempotency key", "幂等键"),
    gloss: Text::new(
        "By its key, the card API recognises a request that it has seen before.",
        "扣款接口靠幂等键识别重复的请求。",
    ),
    values: &[
        choice(
            "per-order",
            Text::new("one per order", "每个订单一个"),
            Text::new(
                "A repeated request gets the result of the first.",
                "重试时，得到的是第一次请求的结果。",
            ),
        ),
        mistake(
            "per-attempt",
            Text::new("one per attempt", "每次请求一个"),
            Text::new(
                "If the answer is lost, the next attempt charges again.",
                "如果响应丢失，下一次请求会再扣一次款。",
            ),
        ),
    ],
};

pub(super) const KEY_CHECK: Switch = Switch {
    name: "key-check",
    title: Text::new("Key check", "幂等校验"),
    gloss: Text::new(
        "When the card API stores a key that it does not know yet.",
        "扣款接口什么时候保存新的幂等键。",
    ),
    values: &[
        choice(
            "unique",
            Text::new("stored, then charged", "先占用，再扣款"),
            Text::new(
                "The key is unique: a second request gets 409 while the first is under way.",
                "靠唯一约束占用幂等键：第一个请求处理期间，第二个请求得到 409。",
            ),
        ),
        mistake(
            "looked-up-first",
            Text::new("looked up, charged, then stored", "先查询，扣款后才保存"),
            Text::new(
                "Two requests at once both find nothing, and both charge.",
                "两个并发请求都查不到记录，于是各扣一次款。",
            ),
        ),
    ],
};

pub(super) const EVENT: Switch = Switch {
    name: "event",
    title: Text::new("Event", "事件"),
    gloss: Text::new(
        "Where the event for bank-south waits until it is published.",
        "通知 bank-south 入账的事件，发送之前保存在哪里。",
    ),
    values: &[
        choice(
            "outbox",
            Text::new("in the outbox", "本地消息表"),
            Text::new(
                "The transaction that marks the order as paid stores it, too, so no crash loses it.",
                "它与订单的“已支付”状态在同一个事务里写入，崩溃也不会丢。",
            ),
        ),
        AFTER_COMMIT,
        mistake(
            "before-commit",
            Text::new("in memory, sent before the commit", "放在内存，提交前发送"),
            Text::new(
                "The commit does not wait for the bank. If the event is lost and the service crashes, nobody sends it again.",
                "提交时不等银行确认。如果事件丢失，服务又崩溃，就没有人重发了。",
            ),
        ),
    ],
};

pub(super) const ON_TIMEOUT: Switch = Switch {
    name: "on-timeout",
    title: Text::new("No answer", "扣款超时"),
    gloss: Text::new(
        "What the service does about a charge without an answer, after 2 s or a restart.",
        "等了 2 秒或重启之后，扣款仍然没有结果，服务怎么处理。",
    ),
    values: &[
        choice(
            "retry",
            Text::new("retry", "重试"),
            Text::new("It asks until it knows the result.", "一直重试，直到得到结果。"),
        ),
        mistake(
            "decline",
            Text::new("never retry", "不重试"),
            Text::new(
                "Alice is told that the payment has failed, although the charge may have gone through.",
                "告诉 alice 付款失败，但可能已经扣了款。",
            ),
        ),
    ],
};

pub(super) const QUANTITIES: [Quantity; 5] = {
    let [banks, transfers, funds, ask_again] = WORKLOAD;
    [KEY_LIFETIME, banks, transfers, funds, ask_again]
};

pub(super) const KEY_LIFETIME: Quantity = Quantity {
    name: "key-lifetime",
    title: Text::new("Keys expire after", "幂等键有效期"),
    gloss: Text::new(
        "After this time the card API forgets a key, and a repeated request is a new charge. With 0s it never does. \
         Stripe keeps keys for 24 hours (86400s) in API v1, and for 30 days in v2.",
        "超过这个时间，扣款接口就会忘掉幂等键，重复的请求会变成一笔新的扣款。0s 表示永不过期。Stripe API v1 保留 24 小\
         时（86400s），v2 保留 30 天。",
    ),
    range: Range::Time { default: Span::ZERO, least: Span::ZERO, most: Span::s(2_592_000) },
};
