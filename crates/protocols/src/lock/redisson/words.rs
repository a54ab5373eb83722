use faultline_arenas::lock::{FENCING, KEY, LEASE, with_workload};
use faultline_arenas::settings::{Quantity, Switch, choice, mistake};
use faultline_kernel::text::Text;

pub(super) const RLOCK: Text = Text::new(
    "The lock that Java developers know as RLock. A hash in Redis says who holds it and how often, a watchdog \
     renews it while its holder is alive, and Redis tells those who wait when it is free.",
    "Java 开发者熟悉的 RLock。Redis 里的一个哈希记录谁持有锁、重入了几次；持有者活着时，看门狗会自动续期；锁释放时，\
     Redis 会通知等待的 worker。",
);

pub(super) const SWITCHES: [Switch; 4] = [FENCING, KEY, WATCHDOG, RENEWS_UNTIL];

pub(super) const WATCHDOG: Switch = Switch {
    name: "watchdog",
    title: Text::new("Watchdog", "看门狗"),
    gloss: Text::new(
        "Whether Redisson renews the lock for as long as its holder is alive. A call with a lease time turns \
         that off.",
        "持有者活着时，Redisson 是否自动续期。加锁时传了 leaseTime，就不会续期。",
    ),
    values: &[
        choice(
            "on",
            Text::new("on: lock()", "开：lock()"),
            Text::new(
                "The lock is renewed every third of its lease, however long the work takes.",
                "每过三分之一租约续期一次，处理再久也不会丢锁。",
            ),
        ),
        mistake(
            "off",
            Text::new("off: lock(leaseTime)", "关：lock(leaseTime)"),
            Text::new(
                "The lock ends with its lease time, even if the work is not done.",
                "leaseTime 一到锁就释放，哪怕还没处理完。",
            ),
        ),
    ],
};

pub(super) const RENEWS_UNTIL: Switch = Switch {
    name: "renews-until",
    title: Text::new("Watchdog renews until", "看门狗续期到"),
    gloss: Text::new(
        "If Redis’ reply is lost, Redisson sends its script again, and the worker holds the lock twice. One \
         unlock() then leaves a count of 1.",
        "Redis 的响应如果丢失，Redisson 会重发加锁脚本，worker 就重入了一次。之后只调用一次 unlock()，计数还剩 1。",
    ),
    values: &[
        choice(
            "unlock",
            Text::new("unlock()", "调用 unlock()"),
            Text::new(
                "Nobody renews what is left of the lock, so it expires.",
                "剩下的计数不再续期，到期后锁自动释放。",
            ),
        ),
        mistake(
            "count-0",
            Text::new("the count is 0", "计数归零"),
            Text::new(
                "As in versions before 3.10.5: the watchdog renews a lock for ever that nobody will release.",
                "3.10.5 之前的版本如此：看门狗一直续期，而这把锁再也没有人释放。",
            ),
        ),
    ],
};

pub(super) const QUANTITIES: [Quantity; 6] = with_workload([LEASE]);
