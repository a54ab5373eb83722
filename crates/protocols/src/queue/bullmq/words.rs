use faultline_arenas::queue::WORKLOAD;
use faultline_arenas::settings::{Quantity, Range};
use faultline_kernel::Span;
use faultline_kernel::text::Text;

pub(super) const LOCKED_JOBS: Text = Text::new(
    "A worker locks its job and renews the lock while it works. A job without a lock has stalled: another worker gets \
     it, and the second time it is given up.",
    "worker 锁定任务，并在处理期间不断续期。失去锁的任务被视为停滞：交给另一个 worker；第二次停滞则放弃。",
);

pub(super) const QUANTITIES: [Quantity; 7] = {
    let [top_ups, workers, work, slower] = WORKLOAD;
    [LOCK, CHECK, STALLS, top_ups, workers, work, slower]
};

pub(super) const LOCK: Quantity = Quantity {
    name: "lock-duration",
    title: Text::new("Lock duration", "锁的时长"),
    gloss: Text::new(
        "How long a worker’s lock on its job lasts. It is renewed after half of that, and then every quarter.",
        "worker 对任务的锁持续多久。过半时首次续期，之后每过四分之一续期一次。",
    ),
    range: Range::Time { default: Span::s(30), least: Span::ms(100), most: Span::s(3_600) },
};

pub(super) const CHECK: Quantity = Quantity {
    name: "stalled-interval",
    title: Text::new("Stall check", "停滞检查间隔"),
    gloss: Text::new(
        "How often the queue looks for active jobs without a lock.",
        "队列多久检查一次没有锁的处理中任务。",
    ),
    range: Range::Time { default: Span::s(30), least: Span::ms(100), most: Span::s(3_600) },
};

pub(super) const STALLS: Quantity = Quantity {
    name: "max-stalled",
    title: Text::new("Stalls forgiven", "允许停滞次数"),
    gloss: Text::new(
        "How often a job may stall and wait again. After that it has failed.",
        "任务停滞后最多可以重新等待几次，超过就算失败。",
    ),
    range: Range::Count { default: 1, least: 0, most: 9 },
};
