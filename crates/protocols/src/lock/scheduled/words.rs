//! The settings of a scheduled job, and what is not modelled.

use faultline_arenas::settings::{Quantity, Range, Switch, choice, mistake};
use faultline_kernel::Span;
use faultline_kernel::text::Text;

pub(super) const GLOSS: Text = Text::new(
    "Every server fires the same job at 10:00, by its own clock. One gets a lock in the database, and the others leave the tick to it.",
    "每台服务器都按自己的时钟在 10:00 触发同一个任务。一台拿到数据库里的锁，其余的跳过这次调度。",
);

pub(super) const GUARD: Switch = Switch {
    name: "guard",
    title: Text::new("Guard", "防重方式"),
    gloss: Text::new(
        "A lock says that a job is running. A key says that a tick has been taken.",
        "锁表示任务正在执行，唯一键表示这次调度已被认领。",
    ),
    values: &[
        choice(
            "shedlock",
            Text::new("A lock with an expiry", "会到期的锁"),
            Text::new(
                "As in ShedLock. A server that fires after the lock has ended runs the tick again.",
                "ShedLock 的做法。锁到期之后才触发的服务器，会把这次调度再执行一遍。",
            ),
        ),
        choice(
            "tick-key",
            Text::new("A unique key for each tick", "每次调度一个唯一键"),
            Text::new(
                "The key names the planned time, and is never released. But if its owner fails, the tick never runs.",
                "键里带着计划执行的时间，而且从不释放。但如果抢到键的实例失败，这次调度就不会再执行。",
            ),
        ),
        mistake(
            "none",
            Text::new("None", "没有"),
            Text::new(
                "Every server runs every tick. That goes well only while there is one server.",
                "每台服务器都会执行每一次调度。只有一台服务器时才不出问题。",
            ),
        ),
    ],
};

pub(super) const HOLD: Switch = Switch {
    name: "hold",
    title: Text::new("When the job is done", "任务完成之后"),
    gloss: Text::new(
        "A quick job can be done before a server with a slow clock fires.",
        "任务很快的话，时钟慢的服务器还没触发，它就已经做完了。",
    ),
    values: &[
        choice(
            "at-least",
            Text::new("Keep the lock for a minimum time", "锁至少保持一段时间"),
            Text::new(
                "ShedLock’s lockAtLeastFor. It must be longer than the clocks differ.",
                "即 ShedLock 的 lockAtLeastFor，要大于各台机器的时钟偏差。",
            ),
        ),
        mistake(
            "until-done",
            Text::new("Unlock at once", "立即解锁"),
            Text::new(
                "The late server finds the lock free. To see it, put a clock 5s behind.",
                "晚触发的服务器发现锁是空闲的。把一台的时钟调慢 5s 就能看到。",
            ),
        ),
    ],
};

pub(super) const CLOCK: Switch = Switch {
    name: "clock",
    title: Text::new("The lock’s clock", "锁用谁的时钟"),
    gloss: Text::new(
        "Whose “now” says whether the lock has ended.",
        "判断锁是否到期时，以谁的“现在”为准。",
    ),
    values: &[
        choice(
            "database",
            Text::new("The database’s", "数据库的"),
            Text::new(
                "ShedLock’s usingDbTime(). Each server still fires by its own clock.",
                "即 ShedLock 的 usingDbTime()。各台服务器仍按自己的时钟触发。",
            ),
        ),
        mistake(
            "own",
            Text::new("Each server’s own", "各台服务器自己的"),
            Text::new(
                "A server whose clock was set ahead takes a lock that is still held.",
                "时钟被拨快的服务器，会抢走别人还持有的锁。",
            ),
        ),
    ],
};

pub(super) const AT_LEAST: Quantity = Quantity {
    name: "at-least",
    title: Text::new("Lock at least for", "最短持有时间"),
    gloss: Text::new(
        "How long after its start a job that is done keeps the lock.",
        "任务即使已经做完，锁也要从开始算起保持这么久。",
    ),
    range: Range::Time { default: Span::s(30), least: Span::s(1), most: Span::s(30) },
};

pub(super) const AT_MOST: Quantity = Quantity {
    name: "at-most",
    title: Text::new("Lock at most for", "最长持有时间"),
    gloss: Text::new(
        "When the lock ends although the job is not done, as its server may be dead.",
        "任务没做完，锁过这么久也会到期，因为服务器可能已经崩溃。",
    ),
    range: Range::Time { default: Span::s(60), least: Span::s(30), most: Span::s(600) },
};

pub(super) const BEHIND: Quantity = Quantity {
    name: "behind",
    title: Text::new("worker-b’s clock is behind by", "worker-b 的时钟慢了"),
    gloss: Text::new("It fires that much later than the others.", "它会比别的服务器晚这么久触发。"),
    range: Range::Time { default: Span::ZERO, least: Span::ZERO, most: Span::s(600) },
};
