//! A lock file: whoever creates it holds the lock.
//!
//! Sources: open(2), `O_EXCL` ("if this flag is specified in conjunction with `O_CREAT`, and pathname
//! already exists, then `open()` fails with the error `EEXIST`") and its note on NFS; link(2); nfs(5),
//! "Data and metadata coherence", on the attribute cache. The counter file for tokens is ours.
//!
//! # Its mistakes
//! - `mode: truncate`, found in many published scripts: `open` truncates an existing file instead of
//!   failing, so every worker believes that it has the lock.
//! - `steal: off`: if the owner dies, its file stays, and nobody ever gets the lock.
//! - `steal: unlink`: a worker that finds a file older than `stale-after` deletes it and creates its
//!   own. Checking and deleting are two steps. Two workers find the same file stale, A replaces it, and
//!   B deletes A's new file and creates its own. A release also deletes by name, whoever owns the file
//!   now.
//! - `attributes: cached` checks the age with `stat`, which an NFS client answers from its cache for
//!   `actimeo`. A lock that was renewed since still looks old.
//! - `fencing: off` trusts that a worker which got the lock still has it when it charges.
//!
//! # How to take over safely
//! `steal: next-generation` never deletes. The lock is a chain of files, `order-42.lock.1`, `.2`, …,
//! each created with `O_EXCL`, and the last one is the lock. A worker takes over a stale lock, or renews
//! its own, by creating the next file. Only one worker succeeds; the others get `EEXIST`. A worker marks
//! its file as released by giving it a second name with `link`. `watchdog: on` creates a file every third
//! of `stale-after`. It stops sixteen renewals after the work should be done, or the chain would grow for
//! as long as the bank does not answer. As with any lease, a holder that was paused past `stale-after`
//! still believes that it has the lock. Fencing tokens protect against that.
//!
//! # Fencing tokens
//! With the lock, a worker appends one byte to `order-42.fence`. The position after that byte is its
//! token, so no two tokens are equal. Of two workers that believe they hold the lock, the bank refuses
//! the one with the lower token once it has seen the other's. This needs an atomic append, which NFS lacks: see
//! open(2), `O_APPEND`.
//!
//! # What is not modelled
//! There is one file server. Its files survive a crash and then count as just written, as within the
//! grace period of an NFS server. Nobody deletes the chain's old files. The calls of one rule are sent
//! as one request, as in NFSv4's COMPOUND, and end at the first that fails. Nothing runs in between,
//! which NFS does not promise. Ages are counted by the server's clock, up to `stale-after`. After two
//! seconds without a reply a client assumes that it has no lock and opens another connection; replies
//! over the old one are lost. All connections of a client share one order of delivery.

mod client;
mod serving;
mod wire;
mod words;

use faultline_arenas::actor::{self, Member};
use faultline_arenas::card::Machine;
use faultline_arenas::descriptor::{Descriptor, Guarantee, shows};
use faultline_arenas::ledger::{Law, PaymentId};
use faultline_arenas::lock::{
    ARENA, Cx, FENCING, IGNORED, Job, Lock, Progress, WATCHDOG, longest_hold, open, released,
    third_of,
};
use faultline_arenas::settings::{Knobs, Settings};
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_arenas::{Entry, Role, Row};
use faultline_kernel::services::files::Path;
use faultline_kernel::{Rule, Span, ran};

use super::timers::Timer;
use client::{Client, stop_renewing};
use serving::Files;
use wire::{FileRequest, Handle, Message};

pub(crate) static ENTRIES: &[Entry] = &[Entry {
    arena: &ARENA,
    id: "file",
    gloss: words::GLOSS,
    knobs: Knobs { switches: &words::SWITCHES, quantities: &words::QUANTITIES },
    sources: &["file/client.rs", "file/serving.rs", "file/mod.rs"],
    open: |settings| {
        let lock = FileLock::of(settings);
        let files = Files { stale_after: lock.stale_after, ages: lock.expires() };
        open(settings, lock, [Member::new("files", Role::Server, files)])
    },
}];

pub(super) static DESCRIPTORS: &[Descriptor] = &[Descriptor::of(
    "file",
    Guarantee::of(
        "With fencing tokens, no double charge, even if a stale file is taken over.",
        "有栅栏令牌，即使过期的锁文件被接管，也不会重复扣款。",
    ),
)
.weaknesses(&[
    weakness(SpotFault::Pause(Span::s(40)), Machine::Worker, "stale lock holder"),
    weakness(SpotFault::CrashForGood, Machine::Worker, "stale lock file"),
])
.workloads(&[shows("attributes cached", Law::AN_ORDER_IS_CHARGED_ONCE).with(&[
    "steal unlink",
    "fencing off",
    "watchdog on",
    "work 60s",
    "ask-again 25s",
    "bank-timeout 90s",
])])
.assuming(&[words::ATOMIC_APPEND])];

/// What a worker does about a file whose owner may be dead.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Steal {
    /// Creates the next file of the chain.
    NextGeneration,
    /// Deletes the lock file, and creates it again.
    Unlink,
    Off,
}

#[derive(Clone, Debug)]
struct FileLock {
    /// Whether creating the file fails if it exists.
    exclusive: bool,
    steal: Steal,
    /// Whether file attributes may come from the client's cache.
    cached: bool,
    fencing: bool,
    watchdog: bool,
    stale_after: Span,
    /// How long a holder keeps renewing its lock, if each renewal adds a file to the chain.
    longest_hold: Span,
    actimeo: Span,
}

impl FileLock {
    pub(crate) fn of(settings: &Settings) -> FileLock {
        let stale_after = settings.time_of(&words::STALE_AFTER);
        FileLock {
            exclusive: settings.is_at(&words::MODE, "excl"),
            steal: if settings.is_at(&words::STEAL, "next-generation") {
                Steal::NextGeneration
            } else if settings.is_at(&words::STEAL, "unlink") {
                Steal::Unlink
            } else {
                Steal::Off
            },
            cached: settings.is_at(&words::ATTRIBUTES, "cached"),
            fencing: settings.is_at(&FENCING, "on"),
            watchdog: settings.is_at(&WATCHDOG, "on"),
            stale_after,
            longest_hold: longest_hold(settings, third_of(stale_after)),
            actimeo: settings.time_of(&words::ACTIMEO),
        }
    }
}

impl FileLock {
    /// Returns whether other workers may take over a stale lock.
    fn expires(&self) -> bool {
        self.exclusive && self.steal != Steal::Off
    }

    fn chained(&self) -> bool {
        self.exclusive && self.steal == Steal::NextGeneration
    }

    fn path(&self, order: PaymentId, generation: u32) -> Option<Path> {
        Path::new(&if self.chained() {
            format!("order-{order}.lock.{generation}")
        } else {
            format!("order-{order}.lock")
        })
    }
}

impl Lock for FileLock {
    type Client = Client;
    type Disk = ();
    type Timer = Timer;

    fn acquire(&self, client: &mut Client, job: Job, cx: &mut Cx<Self>) -> (Rule, Progress) {
        self.begin(client, job, cx)
    }

    fn release(&self, client: &mut Client, job: Job, cx: &mut Cx<Self>) {
        self.give_back(client, job, cx);
    }

    fn on_message(
        &self,
        client: &mut Client,
        job: Option<Job>,
        message: &actor::Message,
        cx: &mut Cx<Self>,
    ) -> (Rule, Progress) {
        match (message.get(), job) {
            (
                Some(Message::Reply {
                    handle: Handle { job, ask: FileRequest::Release, .. },
                    answers,
                }),
                _,
            ) => released(job.number, answers.iter().all(Result::is_ok), cx),
            (Some(Message::Reply { handle, answers }), Some(job))
                if client.expects(*handle, job) =>
            {
                self.on_reply(client, job, handle.ask, answers, cx)
            }
            _ => IGNORED,
        }
    }

    fn on_timer(
        &self,
        client: &mut Client,
        job: Option<Job>,
        timer: Timer,
        cx: &mut Cx<Self>,
    ) -> (Rule, Progress) {
        match (timer, job) {
            (Timer::ReplyTimeout, _) => ran!(self.on_reply_timeout(client, cx)),
            (Timer::Watchdog, Some(job)) => ran!(self.renew(client, job, cx)),
            (Timer::LetGo, _) => ran!(stop_renewing(cx)),
            (Timer::Attributes, _) => ran!(client.forget_attributes()),
            _ => IGNORED,
        }
    }

    fn glance(&self, client: &Client) -> Vec<Row> {
        client.glance()
    }
}
