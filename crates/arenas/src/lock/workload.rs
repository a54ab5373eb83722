//! The workload's settings, and those that several locks share.

use faultline_kernel::Span;
use faultline_kernel::text::Text;

use crate::settings::{Quantity, Range, Settings, Switch, choice, mistake};

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Workload {
    pub workers: u8,
    /// The time between reading that an order is unpaid and charging it.
    pub work: Span,
    /// The time between two tries for the lock, give or take a quarter.
    pub retry: Span,
    /// The time until the gateway asks the next worker.
    pub ask_again: Span,
    /// The time a worker waits for the bank.
    pub bank_timeout: Span,
}

impl Workload {
    pub fn of(settings: &Settings) -> Workload {
        Workload {
            workers: settings.count_of(&WORKERS) as u8,
            work: settings.time_of(&WORK),
            retry: settings.time_of(&RETRY),
            ask_again: settings.time_of(&ASK_AGAIN),
            bank_timeout: settings.time_of(&BANK_TIMEOUT),
        }
    }
}

/// Returns a lock's `own` quantities, followed by those of the workload.
pub const fn with_workload<const OWN: usize, const ALL: usize>(
    own: [Quantity; OWN],
) -> [Quantity; ALL] {
    assert!(ALL == OWN + WORKLOAD.len());
    let mut all = [WORKLOAD[0]; ALL];
    let mut at = 0;
    while at < ALL {
        all[at] = if at < OWN { own[at] } else { WORKLOAD[at - OWN] };
        at += 1;
    }
    all
}

/// The number of renewals that a watchdog still makes after the work should have finished.
const LAST_RENEWALS: u64 = 16;

/// Returns how long a watchdog keeps renewing a lease, for locks whose renewals change stored data, such
/// as a version number or a chain of files.
///
/// Without this limit, every renewal would create a new state while the bank is unreachable, and no
/// search would end. The numbers cannot wrap around instead: a worker that was paused for a whole cycle
/// would mistake a live lock for the abandoned one that it saw.
pub fn longest_hold(settings: &Settings, between_renewals: Span) -> Span {
    settings.time_of(&WORK) + Span::us(between_renewals.as_us() * LAST_RENEWALS)
}

/// Returns the interval between renewals: a third of the lease.
pub const fn third_of(lease: Span) -> Span {
    Span::us(lease.as_us() / 3)
}

/// How long a client waits for a server's reply.
pub const REPLY_TIMEOUT: Span = Span::s(2);

/// The arena's quantities: the number of workers, their time to work, and the times to retry, to ask again and to wait
/// for the bank. [`with_workload`] adds a lock's own.
pub const WORKLOAD: [Quantity; 5] = [WORKERS, WORK, RETRY, ASK_AGAIN, BANK_TIMEOUT];

pub const WORKERS: Quantity = Quantity {
    name: "workers",
    title: Text::new("Workers", "worker 数量"),
    gloss: Text::new(
        "How many workers the gateway can ask to pay the order.",
        "网关可以派给多少个 worker 去支付这个订单。",
    ),
    range: Range::Count { default: 2, least: 2, most: 6 },
};

pub const WORK: Quantity = Quantity {
    name: "work",
    title: Text::new("Work", "处理时长"),
    gloss: Text::new(
        "How long a worker works between reading that the order is unpaid and charging it, for \
         a fraud check, say.",
        "worker 从查到订单未付到发起扣款，中间处理多久，比如做风控检查。",
    ),
    range: Range::Time { default: Span::s(2), least: Span::ms(1), most: Span::s(600) },
};

const RETRY: Quantity = Quantity {
    name: "retry",
    title: Text::new("Retry", "重试间隔"),
    gloss: Text::new(
        "How long a worker waits before it asks for the lock again, give or take a quarter.",
        "worker 没拿到锁时，隔多久再次申请，上下浮动四分之一。",
    ),
    range: Range::Time { default: Span::s(5), least: Span::ms(100), most: Span::s(600) },
};

pub const ASK_AGAIN: Quantity = Quantity {
    name: "ask-again",
    title: Text::new("Ask again", "再次派单间隔"),
    gloss: Text::new(
        "How long the gateway waits for a payment before it asks the next worker.",
        "网关多久没收到支付成功的消息，就改派下一个 worker。",
    ),
    range: Range::Time { default: Span::s(10), least: Span::ms(100), most: Span::s(600) },
};

pub const BANK_TIMEOUT: Quantity = Quantity {
    name: "bank-timeout",
    title: Text::new("Bank time-out", "银行超时"),
    gloss: Text::new(
        "How long a worker waits for the bank. Then it repeats a charge with the same \
         idempotency key, or gives up a query.",
        "worker 等银行响应多久。超时后，扣款用同一个幂等键重发，查询则放弃。",
    ),
    range: Range::Time { default: Span::s(10), least: Span::ms(100), most: Span::s(600) },
};

/// The switch `fencing`: whether grants carry a growing token that the bank checks. It is `on` by default.
pub const FENCING: Switch = Switch {
    name: "fencing",
    title: Text::new("Fencing tokens", "栅栏令牌"),
    gloss: Text::new(
        "Whether every grant of the lock comes with a growing number, and the bank refuses any \
         number older than one it has seen.",
        "每次授予锁时是否附带一个递增的编号，由银行拒绝比已见过的更旧的编号。",
    ),
    values: &[
        choice(
            "on",
            Text::new("on", "开"),
            Text::new(
                "The bank compares tokens, and turns away a worker that slept through its \
                 lease.",
                "银行比较令牌：worker 如果暂停到租约过期，它的扣款会被拒绝。",
            ),
        ),
        mistake(
            "off",
            Text::new("off", "关"),
            Text::new(
                "The bank trusts every request. A worker that slept through its lease still \
                 charges.",
                "银行来者不拒：worker 即使暂停到租约过期，照样能扣款。",
            ),
        ),
    ],
};

pub const KEY: Switch = Switch {
    name: "key",
    title: Text::new("Idempotency key", "幂等键"),
    gloss: Text::new(
        "The bank charges once for each key. What matters is which requests share one.",
        "同一个幂等键，银行只扣一次款。关键在于哪些请求共用一个键。",
    ),
    values: &[
        choice(
            "per-attempt",
            Text::new("one per attempt", "每次尝试一个"),
            Text::new(
                "Two workers look like two payments. Only a lock keeps the bank from charging twice.",
                "两个 worker 在银行看来就是两笔付款，只能靠锁来防止重复扣款。",
            ),
        ),
        choice(
            "per-order",
            Text::new("one per order", "每个订单一个"),
            Text::new(
                "The bank charges an order once, whoever asks. A lock then only saves work.",
                "不管谁来请求，一个订单只扣一次款。锁只是用来避免重复劳动。",
            ),
        ),
    ],
};

pub const WATCHDOG: Switch = Switch {
    name: "watchdog",
    title: Text::new("Watchdog", "看门狗"),
    gloss: Text::new(
        "Whether a worker’s client renews the lease every third of it, as Redisson does.",
        "worker 的客户端是否像 Redisson 那样，每过三分之一租约就续期一次。",
    ),
    values: &[
        choice(
            "off",
            Text::new("off", "关"),
            Text::new(
                "The lease must be longer than the work can ever take.",
                "租约必须比工作可能花的最长时间还长。",
            ),
        ),
        choice(
            "on",
            Text::new("on", "开"),
            Text::new(
                "Slow work keeps its lock. A paused worker renews nothing and still loses it.",
                "工作慢也不会丢锁。但暂停的 worker 无法续期，照样会失去锁。",
            ),
        ),
    ],
};

/// The quantity `lease`: how long a grant lasts, from 1 s to 600 s. It is 30 s by default.
pub const LEASE: Quantity = Quantity {
    name: "lease",
    title: Text::new("Lease", "租约时长"),
    gloss: Text::new(
        "How long a worker may keep the lock before others can have it, so that a dead holder \
         does not block them for ever.",
        "锁最多持有多久，之后别人就能拿到。这样持有者崩溃后，不会一直阻塞别人。",
    ),
    range: Range::Time { default: Span::s(30), least: Span::s(1), most: Span::s(600) },
};
