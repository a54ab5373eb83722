use faultline_arenas::lock::{FENCING, KEY, LEASE, with_workload};
use faultline_arenas::settings::{Quantity, Switch, choice, mistake};
use faultline_kernel::text::Text;

pub(super) const GLOSS: Text = Text::new(
    "Every worker puts a key with a lease into etcd. The key with the lowest create revision has \
     the lock; every other worker watches the key before its own. If a lease is not renewed, its \
     key is deleted, even if the worker has not noticed.",
    "每个 worker 在 etcd 里写入一个带租约的键。create revision 最小的键持有锁，其他 worker 各自监\
     听前一个键。租约没有续期，键就被删除，哪怕 worker 还没察觉。",
);

pub(super) const SWITCHES: [Switch; 4] = [FENCING, KEY, WATCH_FROM, AFTER_WAITING];

pub(super) const WATCH_FROM: Switch = Switch {
    name: "watch-from",
    title: Text::new("Watch from", "从哪里开始监听"),
    gloss: Text::new(
        "From when on etcd reports changes of the key before its own to a waiting worker.",
        "etcd 从什么时候起，把前一个键的变化通知等待的 worker。",
    ),
    values: &[
        choice(
            "seen",
            Text::new("the revision it saw", "读到的修订号"),
            Text::new(
                "From the revision that the worker read: etcd also reports what happened since.",
                "从 worker 读到的修订号起：其间发生的变化，etcd 也会补发通知。",
            ),
        ),
        mistake(
            "now",
            Text::new("from now on", "从现在起"),
            Text::new(
                "If the key is deleted between the read and the watch, the worker waits for ever.",
                "键如果在读取之后、监听之前被删除，worker 就会一直等下去。",
            ),
        ),
    ],
};

pub(super) const AFTER_WAITING: Switch = Switch {
    name: "after-waiting",
    title: Text::new("After waiting", "等到之后"),
    gloss: Text::new(
        "What a worker does when no key is before its own any more. Its own may be gone as well: if its lease \
         expired while it waited, etcd has deleted it.",
        "前面已经没有键时，worker 怎么做。它自己的键可能也不在了：等待期间租约如果过期，etcd 就会删除它。",
    ),
    values: &[
        choice(
            "checked",
            Text::new("checks its own key", "先检查自己的键"),
            Text::new(
                "If its key is gone, the worker queues again.",
                "自己的键如果不在了，worker 就重新排队。",
            ),
        ),
        mistake(
            "unchecked",
            Text::new("goes ahead", "直接继续"),
            Text::new(
                "A worker whose lease expired while it waited works beside the real holder. Without fencing both \
                 charge.",
                "等待期间租约已过期的 worker，会和真正的持有者同时工作。没有栅栏令牌时，两边都会扣款。",
            ),
        ),
    ],
};

pub(super) const QUANTITIES: [Quantity; 6] = with_workload([LEASE]);
