//! The events of the lock arena, with their labels and sentences.

use faultline_kernel::text::Text;

use crate::event::Verb;

pub static VERBS: &[&Verb] = &[
    &SUBMITS,
    &ASKS,
    &ACQUIRES,
    &WAITS,
    &RELEASES,
    &OUTLIVES,
    &RENEWS,
    &LOSES,
    &KEEPS,
    &SUSPECTS,
    &ABANDONS,
    &CHARGES,
    &REFUSES,
    &DECLINES,
    &GRANTS,
    &EXPIRES,
    &DELETES,
    &ACKNOWLEDGES,
    &GIVES_UP,
    &CALLS_REDIS,
    &CALLS_BANK,
    &SLEEPS,
    &RAISES,
    &MEETS_GAP,
    &RECOGNISES,
];

pub static SUBMITS: Verb = Verb {
    name: "submits",
    label: Text::new("submits", "发起"),
    numbers: &["order"],
    says: |_| Text::new("{who} records order {order} as open", "{who}把订单 {order} 记为“待支付”"),
};

pub static ASKS: Verb = Verb {
    name: "asks",
    label: Text::new("asks", "派单"),
    numbers: &["order", "node"],
    says: |_| {
        Text::new("{who} asks {node} to pay order {order}", "{who}让 {node} 去支付订单 {order}")
    },
};

pub static ACQUIRES: Verb = Verb {
    name: "acquires",
    label: Text::new("acquires", "拿到锁"),
    numbers: &["order", "token"],
    says: |number| match number("token") {
        None => Text::new("{who} now believes it holds the lock", "{who}现在认为自己持有锁"),
        Some(_) => Text::new(
            "{who} now believes it holds the lock, with fencing token {token}",
            "{who}现在认为自己持有锁，栅栏令牌是 {token}",
        ),
    },
};

pub static WAITS: Verb = Verb {
    name: "waits",
    label: Text::new("waits", "没拿到锁"),
    numbers: &["order"],
    says: |_| Text::new("{who} does not get the lock", "{who}没有拿到锁"),
};

pub static RELEASES: Verb = Verb {
    name: "releases",
    label: Text::new("releases", "释放锁"),
    numbers: &["order"],
    says: |_| Text::new("{who} releases the lock", "{who}释放了锁"),
};

pub static OUTLIVES: Verb = Verb {
    name: "outlives",
    label: Text::new("lease ran out", "租约已过"),
    numbers: &["order"],
    says: |_| {
        Text::new(
            "{who} does not check the clock, and goes on as the holder",
            "{who}没有检查时钟，继续以持有者的身份执行",
        )
    },
};

pub(crate) static RENEWS: Verb = Verb {
    name: "renews",
    label: Text::new("renews", "续期"),
    numbers: &["order"],
    says: |_| Text::new("{who} has renewed its lease", "{who}续期成功"),
};

pub static LOSES: Verb = Verb {
    name: "loses",
    label: Text::new("loses", "失去锁"),
    numbers: &["order"],
    says: |_| Text::new("{who} learns that it no longer holds the lock", "{who}得知自己不再持有锁"),
};

pub static KEEPS: Verb = Verb {
    name: "keeps",
    label: Text::new("still the holder", "仍登记着"),
    numbers: &["order"],
    says: |_| {
        Text::new(
            "{who} had taken the lock twice, so Redis still counts it as the holder",
            "{who}加锁时重入过，所以 Redis 仍把它登记为持有者",
        )
    },
};

pub static SUSPECTS: Verb = Verb {
    name: "suspects",
    label: Text::new("lock looks stale", "认为锁失效"),
    numbers: &["order"],
    says: |_| Text::new("{who} considers the lock abandoned", "{who}认为锁已失效"),
};

pub static ABANDONS: Verb = Verb {
    name: "abandons",
    label: Text::new("abandons", "放弃"),
    numbers: &["order"],
    says: |_| Text::new("{who} gives up this attempt", "{who}放弃了这次尝试"),
};

pub static CHARGES: Verb = Verb {
    name: "charges",
    label: Text::new("charges", "扣款"),
    numbers: &["order", "times"],
    says: |number| match number("times") {
        None | Some(0 | 1) => Text::new("{who} charges order {order}", "{who}对订单 {order} 扣款"),
        Some(2) => {
            Text::new("{who} charges order {order} a second time", "{who}对订单 {order} 第二次扣款")
        }
        Some(_) => Text::new(
            "{who} charges order {order} again, {times} times by now",
            "{who}对订单 {order} 第 {times} 次扣款",
        ),
    },
};

pub static REFUSES: Verb = Verb {
    name: "refuses",
    label: Text::new("refuses", "拒绝旧令牌"),
    numbers: &["token", "newest"],
    says: |_| {
        Text::new(
            "{who} refuses fencing token {token}: it has already seen token {newest}",
            "{who}拒绝了栅栏令牌 {token}：它已经见过令牌 {newest}",
        )
    },
};

pub static RECOGNISES: Verb = Verb {
    name: "recognises",
    label: Text::new("knows the key", "识别出重复"),
    numbers: &["order"],
    says: |_| {
        Text::new(
            "{who} has charged order {order} with the same idempotency key, and charges nothing more",
            "{who}已经用同一个幂等键对订单 {order} 扣过款，不再扣款",
        )
    },
};

pub static DECLINES: Verb = Verb {
    name: "declines",
    label: Text::new("declines", "拒付"),
    numbers: &["order"],
    says: |_| {
        Text::new(
            "{who} declines order {order}: there is not enough money",
            "{who}拒绝对订单 {order} 扣款：余额不足",
        )
    },
};

pub static GRANTS: Verb = Verb {
    name: "grants",
    label: Text::new("grants", "登记持有者"),
    numbers: &["order", "node"],
    says: |_| Text::new("{who} grants the lock to {node}", "{who}把锁授予 {node}"),
};

pub static EXPIRES: Verb = Verb {
    name: "expires",
    label: Text::new("expires", "锁到期"),
    numbers: &["order"],
    says: |_| {
        Text::new(
            "{who} deletes the lock of order {order}, which nobody has renewed",
            "{who}删除了订单 {order} 的锁（无人续期）",
        )
    },
};

pub static DELETES: Verb = Verb {
    name: "deletes",
    label: Text::new("deletes", "删除锁"),
    numbers: &["order", "node"],
    says: |_| Text::new("{who} deletes {node}’s lock", "{who}删除了 {node} 的锁"),
};

pub static ACKNOWLEDGES: Verb = Verb {
    name: "acknowledges",
    label: Text::new("acknowledges", "通知用户"),
    numbers: &["order"],
    says: |_| {
        Text::new(
            "{who} tells the customer that order {order} is paid",
            "{who}通知用户：订单 {order} 已付款",
        )
    },
};

pub static GIVES_UP: Verb = Verb {
    name: "gives-up",
    label: Text::new("gives up", "不再重试"),
    numbers: &["order"],
    says: |_| {
        Text::new(
            "{who} gives up on order {order}: a person has to look at it",
            "{who}放弃订单 {order}，需要人工处理",
        )
    },
};

pub static CALLS_REDIS: Verb = Verb {
    name: "calls-redis",
    label: Text::new("calls Redis", "调用 Redis"),
    numbers: &["line"],
    says: |_| Text::new("{who} calls Redis in line {line}", "{who}在第 {line} 行调用 Redis"),
};

pub static CALLS_BANK: Verb = Verb {
    name: "calls-bank",
    label: Text::new("calls the bank", "调用银行"),
    numbers: &["line"],
    says: |_| Text::new("{who} calls the bank in line {line}", "{who}在第 {line} 行调用银行"),
};

pub static SLEEPS: Verb = Verb {
    name: "sleeps",
    label: Text::new("sleeps", "休眠"),
    numbers: &["line"],
    says: |_| Text::new("{who} sleeps in line {line}", "{who}在第 {line} 行休眠"),
};

pub static RAISES: Verb = Verb {
    name: "raises",
    label: Text::new("raises", "抛出异常"),
    numbers: &["line"],
    says: |_| Text::new("{who} raises an exception in line {line}", "{who}在第 {line} 行抛出异常"),
};

pub static MEETS_GAP: Verb = Verb {
    name: "cannot-tell",
    label: Text::new("not simulated", "无法模拟"),
    numbers: &["line"],
    says: |_| {
        Text::new(
            "{who} meets something in line {line} that is not simulated",
            "{who}在第 {line} 行遇到了无法模拟的操作",
        )
    },
};
