//! The timers that the clients of most locks share.

use faultline_arenas::wording::{Timed, TimerWords, reply_timeout};
use faultline_kernel::text::Text;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Timer {
    /// Fires when a request gets no reply in time.
    ReplyTimeout,
    /// Fires when it is time to renew the lease.
    Watchdog,
    /// Runs for one lease, from the request. When the lease is granted, the client can rely on this
    /// timer's remaining time, because the server started counting later.
    SinceAsked,
    /// Fires when the cached file attributes expire.
    Attributes,
    /// Runs for one lease, from when the client first sees a version of another worker's lock.
    Watch,
    /// Fires when the client has held the lock for too long, and must stop renewing the lease.
    LetGo,
    /// Fires when another worker's lease is expected to expire.
    OtherLease,
    /// Fires when a release gets no reply in time.
    UnlockTimeout,
}

impl Timed for Timer {
    fn words(&self) -> TimerWords {
        match self {
            Timer::ReplyTimeout => reply_timeout(),
            Timer::Watchdog => TimerWords::new(
                "watchdog",
                Text::new("renews lease", "续期"),
                Text::new(
                    "A third of {it}’s lease is over, and its watchdog wakes up",
                    "{it}的租约过了三分之一，看门狗触发",
                ),
            ),
            Timer::SinceAsked => TimerWords::new(
                "since-asked",
                Text::new("requested lease over", "所申请的租约到期"),
                Text::new(
                    "The lease that {it} asked for would be over by now",
                    "{it}申请的租约此时本该到期",
                ),
            ),
            Timer::Attributes => TimerWords::new(
                "attributes",
                Text::new("cache expires", "缓存过期"),
                Text::new(
                    "{it} no longer trusts its cached attributes of the lock file",
                    "{it}缓存的锁文件属性过期",
                ),
            ),
            Timer::Watch => TimerWords::new(
                "watch",
                Text::new("lease over unchanged", "租约内无变化"),
                Text::new(
                    "{it} has seen the lock unchanged for a whole lease",
                    "{it}看到锁在整个租约时长内都没有变化",
                ),
            ),
            Timer::LetGo => TimerWords::new(
                "let-go",
                Text::new("stops renewing", "停止续期"),
                Text::new(
                    "{it} has held the lock for longer than any work should take, and stops renewing it",
                    "{it}持有锁的时间超过了任何处理应有的时长，停止续期",
                ),
            ),
            Timer::OtherLease => TimerWords::new(
                "other-lease",
                Text::new("holder’s lease over", "持有者租约到期"),
                Text::new(
                    "{it} has heard nothing until the end of the lease that it was told of",
                    "{it}得知的剩余租约已过，一直没有收到通知",
                ),
            ),
            Timer::UnlockTimeout => TimerWords::new(
                "unlock-timeout",
                Text::new("unlock time-out", "解锁超时"),
                Text::new("{it} gets no reply to its unlock()", "{it}的 unlock() 没有等到响应"),
            ),
        }
    }
}
