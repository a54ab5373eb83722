//! Locked jobs with a stall check, in the words and with the defaults of BullMQ.
//!
//! Sources: BullMQ's guide, "Stalled Jobs", and its scripts `moveToActive`, `extendLock`, `moveToFinished` and
//! `moveStalledJobsToWait`, and `lock-manager.ts`, of version 6.9.0. A worker holds a lock on its job for 30 s. It
//! renews the lock after about 15 s, and from then on every 7.5 s. The lock is a key with a deadline, which also passes
//! while Redis is down. A client sends a command again if the connection is lost before its reply.
//!
//! Every 30 s the queue looks for active jobs without a lock, and requeues them as stalled. A job that has stalled
//! twice fails when a worker next takes it: "job stalled more than allowable limit".
//!
//! # Its mistakes
//! - `effect: unkeyed`: a paused worker loses its lock, and goes on when it wakes up. The manual promises
//!   "exactly once", and in the worst case "at least once".
//! - A job whose workers die twice is given up. The fix is a higher `max-stalled`, and monitoring of failed jobs.
//!
//! # What is not modelled
//! Retries of jobs that throw, priorities and delays. In BullMQ the workers' clocks start the check, not the queue's.
//! A stalled job keeps its place in the order; BullMQ pushes it back onto the wait list.

mod server;
mod words;

use faultline_arenas::actor::{Member, Message};
use faultline_arenas::card::Machine;
use faultline_arenas::descriptor::{Descriptor, Guarantee};
use faultline_arenas::ledger::PaymentId;
use faultline_arenas::queue::worker::{Context, Feed, Heard, IGNORED, Token};
use faultline_arenas::queue::{ARENA, Errand, KEYED, Nodes, QUEUE, Workload, short};
use faultline_arenas::settings::{Knobs, Settings};
use faultline_arenas::simulation::Simulation;
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_arenas::wording::{MessageWords, Phrase, Timed, TimerWords, Worded, says};
use faultline_arenas::{Entry, Role};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Rule, Span, phrase, ran, rule};

use super::keepalive::{Blocking, Keepalive, Silence};
use super::redis::REDIS_KEEPS_ALL;
use server::Queue;

pub(super) static DESCRIPTORS: &[Descriptor] = &[Descriptor::of(
    "bullmq",
    Guarantee::of(
        "With a key, no double credit. A job that stalls twice is given up.",
        "有幂等键就不会重复入账；任务停滞两次就会被放弃。",
    ),
)
.weaknesses(&[weakness(SpotFault::Pause(Span::s(120)), Machine::Worker, "non-idempotent consumer")])
.assuming(&[REDIS_KEEPS_ALL])];

pub(crate) static ENTRIES: &[Entry] = &[Entry {
    arena: &ARENA,
    id: "bullmq",
    gloss: words::LOCKED_JOBS,
    knobs: Knobs { switches: &[KEYED], quantities: &words::QUANTITIES },
    sources: &["bullmq/mod.rs", "bullmq/server.rs"],
    open,
}];

fn open(settings: &Settings) -> Simulation {
    let lock = settings.time_of(&words::LOCK);
    let check = settings.time_of(&words::CHECK);
    let queue = Queue {
        workload: Workload::of(settings),
        lock,
        check,
        max_stalls: settings.count_of(&words::STALLS) as u8,
    };
    Nodes {
        queue: Member::new("bullmq", Role::Server, queue),
        feed: Locks { lock, check },
        errand: Errand {
            enqueue: |top_ups| Message::new(Say::AddJobs(top_ups.to_vec())),
            is_queued: |message| matches!(message.get(), Some(Say::Added)),
        },
        bank: Some(settings.is_at(&KEYED, "keyed")),
        others: Vec::new(),
    }
    .open(settings)
}

/// BullMQ's scripts, and what they answer.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Say {
    /// New jobs. A job whose id is known is not added again.
    AddJobs(Vec<PaymentId>),
    Added,
    MoveToActive(Token),
    /// The worker's next job, locked with this token.
    Active(Token, PaymentId),
    ExtendLock(Token, PaymentId),
    /// A request to complete this job, and to get the next.
    MoveToFinished(Token, PaymentId),
}

impl Dated for Say {}

/// The wording leaves out the tokens.
impl Worded for Say {
    fn words(&self) -> MessageWords {
        match self {
            Say::AddJobs(jobs) => {
                let jobs: Vec<String> = jobs.iter().map(PaymentId::to_string).collect();
                MessageWords::new(
                    format!("addJobs {}", jobs.join(" ")),
                    Text::new("puts the batch into the queue at {}", "把这批任务放入 {} 的队列"),
                )
            }
            Say::Added => says!("added", "tells {} that the jobs are queued", "告诉 {} 任务已入队"),
            Say::MoveToActive(_) => says!("moveToActive", "asks {} for a job", "向 {} 取任务"),
            Say::Active(_, job) => {
                says!("active {job}", "gives {} a locked job", "把一个已锁定的任务交给 {}")
            }
            Say::ExtendLock(_, job) => {
                says!("extendLock {job}", "asks {} to renew its lock", "请 {} 续期锁")
            }
            Say::MoveToFinished(_, job) => says!(
                "moveToFinished {job}",
                "tells {} that the job is done, and asks for the next",
                "告诉 {} 任务已完成，并取下一个"
            ),
        }
    }

    fn short(&self) -> Phrase {
        Phrase::from(match self {
            Say::AddJobs(_) => short::TASKS,
            Say::Added => short::QUEUED,
            Say::MoveToActive(_) => short::NEXT,
            Say::Active(_, job) => return short::task(*job),
            Say::ExtendLock(_, job) => return short::renew(*job),
            Say::MoveToFinished(_, job) => return phrase!("done {}", "完成 {}", job),
        })
    }
}

/// The feed that locks each job, and renews the lock during the work.
#[derive(Clone, Copy, Debug)]
struct Locks {
    /// `lockDuration`.
    lock: Span,
    /// `stalledInterval`.
    check: Span,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Client {
    job: Job,
    keepalive: Keepalive,
}

/// A worker's state.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Job {
    /// The worker waits for its next job. The value is the job that it has just reported as done, if any.
    Awaited(Option<PaymentId>),
    Active(PaymentId),
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Timer {
    Renew,
    Silence(Silence),
}

impl From<Silence> for Timer {
    fn from(silence: Silence) -> Timer {
        Timer::Silence(silence)
    }
}

impl Timed for Timer {
    fn words(&self) -> TimerWords {
        match self {
            Timer::Renew => TimerWords::new(
                "extend-lock",
                Text::new("renews lock", "续期锁"),
                Text::new("It is time for {it} to renew its lock", "{it}到了续期锁的时候"),
            ),
            Timer::Silence(silence) => silence.words(),
        }
    }
}

impl Locks {
    /// Asks for the next job, and ends the one that is `done`.
    fn ask(self, client: &mut Client, done: Option<PaymentId>, cx: &mut Context<Self>) {
        let token = Token::of(cx);
        client.job = Job::Awaited(done);
        cx.send(
            QUEUE,
            done.map_or(Say::MoveToActive(token), |job| Say::MoveToFinished(token, job)),
        );
        client.keepalive.start_waiting(&self, cx);
    }

    fn on_active(self, client: &mut Client, next: PaymentId, cx: &mut Context<Self>) {
        client.job = Job::Active(next);
        client.keepalive.stop_waiting(cx);
        cx.set_timer(Timer::Renew, Span::us(self.lock.as_us() / 2));
    }

    /// Renews the lock without waiting for a reply. A worker that has lost its lock goes on, as in BullMQ.
    fn renew(self, job: PaymentId, cx: &mut Context<Self>) {
        cx.send(QUEUE, Say::ExtendLock(Token::of(cx), job));
        cx.set_timer(Timer::Renew, Span::us(self.lock.as_us() / 4));
    }
}

impl Blocking for Locks {
    fn longest_silence(&self) -> Span {
        self.check
    }
}

impl Feed for Locks {
    type Client = Client;
    type Timer = Timer;
    type Clock = ();

    fn start(&self, cx: &mut Context<Self>) -> Client {
        let mut client = Client { job: Job::Awaited(None), keepalive: Keepalive::default() };
        client.keepalive.start_waiting(self, cx);
        client
    }

    fn restart(&self, cx: &mut Context<Self>) -> Client {
        cx.send(QUEUE, Say::MoveToActive(Token::of(cx)));
        self.start(cx)
    }

    fn on_message(
        &self,
        client: &mut Client,
        _: NodeId,
        message: &Message,
        cx: &mut Context<Self>,
    ) -> (Rule, Heard) {
        let Job::Awaited(done) = client.job else { return IGNORED };
        match message.get() {
            Some(Say::Active(token, next)) if *token == Token::of(cx) => {
                (rule!(self.on_active(client, *next, cx)), Heard::Task(*next))
            }
            _ if client.keepalive.is_reset(message, cx) => ran!(self.ask(client, done, cx)),
            _ => client.keepalive.on_restart(self, message, cx),
        }
    }

    fn finish(
        &self,
        client: &mut Client,
        done: PaymentId,
        cx: &mut Context<Self>,
    ) -> Option<PaymentId> {
        cx.cancel_timer(Timer::Renew);
        // The job is completed only after the credit, so a crash before this line makes it stall instead of vanish.
        self.ask(client, Some(done), cx);
        None
    }

    fn on_timer(&self, client: &mut Client, timer: Timer, cx: &mut Context<Self>) -> (Rule, Heard) {
        match (timer, client.job) {
            (Timer::Renew, Job::Active(job)) => ran!(self.renew(job, cx)),
            (Timer::Renew, Job::Awaited(_)) => IGNORED,
            (Timer::Silence(silence), _) => ran!(client.keepalive.probe(self, silence, cx)),
        }
    }
}
