//! Retries a release that gets no reply: the client asks the monitor for the master, and releases the lock there.

use faultline_arenas::lock::{Cx, Job, REPLY_TIMEOUT};

use super::{FailoverLock, MONITOR, get_master};
use crate::lock::redis_server::{Ask, Call, Message, delete_own};
use crate::lock::timers::Timer;

/// The maximum number of times that a client asks the monitor, before it lets the lock expire.
const MOST_TRIES: u8 = 4;

/// A release that no master has confirmed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Unconfirmed {
    job: Job,
    tries: u8,
}

impl Unconfirmed {
    pub(super) fn begin(job: Job, cx: &mut Cx<FailoverLock>) -> Unconfirmed {
        cx.set_timer(Timer::UnlockTimeout, REPLY_TIMEOUT);
        Unconfirmed { job, tries: 0 }
    }

    /// Tells whether a reply is about this release.
    pub(super) fn is(self, call: Call) -> bool {
        (call.job, call.ask) == (self.job.id, Ask::Release)
    }

    fn call(self) -> Call {
        Call { job: self.job.id, connection: self.tries, ask: Ask::Release }
    }
}

/// Asks the monitor for the current master, because the release was not confirmed. Gives up after `MOST_TRIES`.
pub(super) fn on_unlock_timeout(release: &mut Option<Unconfirmed>, cx: &mut Cx<FailoverLock>) {
    *release = release.filter(|it| it.tries < MOST_TRIES);
    if let Some(release) = release {
        release.tries += 1;
        cx.send(
            cx.server(MONITOR),
            Message::Request { call: release.call(), request: get_master() },
        );
        cx.set_timer(Timer::UnlockTimeout, REPLY_TIMEOUT);
    }
}

/// Deletes the lock at this master, if it is still the client's own.
pub(super) fn release_again(release: Unconfirmed, master: u8, cx: &mut Cx<FailoverLock>) {
    let request = delete_own(release.job);
    cx.send(cx.server(master), Message::Request { call: release.call(), request });
}
