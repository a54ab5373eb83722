//! The settings that make the world around a program hostile in other ways. A search tries them by itself.

use super::chance::Chance;
use super::wire::Alarm;
use crate::protocols::settings::{Choice, Quantity, Range, Settings, Switch, Value, choice};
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

const fn status(name: &'static str) -> Choice {
    let gloss = Text::new(
        "After a second, the bank’s proxy answers with this status. The bank may have charged, or may still do so.",
        "一秒后，银行前面的代理返回这个状态码。银行可能已经扣款，也可能之后才扣。",
    );
    choice(name, Text::new(name, name), gloss)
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
        status("500"),
        status("502"),
        status("503"),
        status("504"),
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

fn chosen(settings: &Settings, switch: &Switch) -> &'static str {
    match settings.get(switch.name) {
        Some(Value::Choice(choice)) => choice.name,
        _ => switch.values[0].name,
    }
}

/// Returns what comes before the program's own time-out, if anything does.
pub(super) fn no_answer(settings: &Settings) -> Option<Alarm> {
    match chosen(settings, &NO_ANSWER) {
        "reset" => Some(Alarm::Reset),
        status => status.parse().ok().map(Alarm::ServerError),
    }
}

pub(super) fn chance(settings: &Settings) -> Chance {
    match chosen(settings, &CHANCE) {
        "low" => Chance { from: 0.0, width: 0.001 },
        "high" => Chance { from: 0.999, width: 0.001 },
        _ => Chance { from: 0.0, width: 1.0 },
    }
}
