//! The queue: BullMQ's scripts on its lists and sets in Redis. Each script runs as one atomic step.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Card, Slip, Stamp};
use faultline_arenas::ledger::{PaymentId, Score, Settlement};
use faultline_arenas::queue::{AMOUNT, Workload, event, in_hand, short};
use faultline_arenas::wording::{Timed, TimerWords};
use faultline_arenas::{Glance, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{Clock, Countdown, Dated, NodeId, Rule, Span, rule};

use super::super::cards;
use super::super::keepalive::{announce_restart, answer_probe};
use super::{Say, Token};

#[derive(Clone, Copy, Debug)]
pub(super) struct Queue {
    pub(super) workload: Workload,
    /// `lockDuration`.
    pub(super) lock: Span,
    /// `stalledInterval`.
    pub(super) check: Span,
    /// `maxStalledCount`.
    pub(super) max_stalls: u8,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum State {
    Waiting,
    /// A job that a worker has taken, with its lock's token and time to live. `None` once the lock has expired.
    Active(Option<(Token, Countdown)>),
    Completed,
    Failed,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Job {
    id: PaymentId,
    state: State,
    /// Whether the job was active at the last stall check, and its lock has not been renewed since.
    stalled: bool,
    stalls: u8,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Jobs {
    has_run: bool,
    /// The jobs, in the order in which they are handed out.
    all: Vec<Job>,
}

impl Dated for Jobs {
    fn is_dated(&self) -> bool {
        self.all.iter().any(|job| matches!(job.state, State::Active(Some(_))))
    }

    fn each_date(&mut self, change: &mut dyn FnMut(&mut Countdown)) {
        for job in &mut self.all {
            if let State::Active(Some((_, left))) = &mut job.state {
                change(left);
            }
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Timer {
    /// A lock's time to live.
    Lock(PaymentId),
    StalledCheck,
}

impl Timed for Timer {
    fn words(&self) -> TimerWords {
        match self {
            Timer::Lock(job) => TimerWords::new(
                "lock-of-",
                Text::new("lock of {} expires", "{} 的锁过期"),
                Text::new("The lock of job {} expires at {it}", "任务 {} 的锁在 {it}过期"),
            )
            .of(job),
            Timer::StalledCheck => TimerWords::new(
                "stalled-check",
                Text::new("stall check", "停滞检查"),
                Text::new("{it} looks for stalled jobs", "{it}检查停滞的任务"),
            ),
        }
    }
}

/// Workers that wait for a job, the longest waiting first.
type Idle = Vec<Token>;
type Context<'a, 'w> = Cx<'a, 'w, Queue>;

impl Actor for Queue {
    type Memory = Idle;
    type Disk = Jobs;
    type Timer = Timer;

    fn new_disk(&self) -> Jobs {
        Jobs::default()
    }

    fn boot(&self, cx: &mut Context) -> Idle {
        cx.set_timer(Timer::StalledCheck, self.check);
        if !cx.disk().has_run {
            cx.write(|jobs| jobs.has_run = true);
            cx.sync();
            return self.workload.workers().map(|worker| Token { worker, start: 1 }).collect();
        }
        announce_restart(self.workload.workers(), cx);
        for job in cx.disk().all.clone() {
            if let State::Active(Some((_, left))) = job.state {
                cx.set_timer(Timer::Lock(job.id), left.local());
            }
        }
        Idle::new()
    }

    fn on_message(
        &self,
        idle: &mut Idle,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        match message.get() {
            Some(Say::AddJobs(jobs)) => rule!(self.add_jobs(idle, from, jobs, cx)),
            Some(Say::MoveToActive(token)) => rule!(self.move_to_active(idle, *token, cx)),
            Some(Say::ExtendLock(token, job)) => rule!(self.extend_lock(*token, *job, cx)),
            Some(Say::MoveToFinished(token, job)) => {
                rule!(self.move_to_finished(idle, *token, *job, cx))
            }
            _ => answer_probe(message, |token| idle.contains(&token), cx),
        }
    }

    fn on_timer(&self, idle: &mut Idle, timer: Timer, cx: &mut Context) -> Rule {
        match timer {
            Timer::Lock(job) => rule!(expire_lock(job, cx)),
            Timer::StalledCheck => rule!(self.move_stalled_jobs_to_wait(idle, cx)),
        }
    }

    fn clock(&self, timer: &Timer) -> Clock {
        if let Timer::Lock(_) = timer { Clock::Wall } else { Clock::Monotonic }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let row = |job: &Job| {
            let state = match job.state {
                State::Waiting => Text::new("waiting", "等待中"),
                State::Active(Some(_)) => Text::new("active, locked", "处理中，已锁定"),
                State::Active(None) => Text::new("active, lock expired", "处理中，锁已过期"),
                State::Completed => Text::new("completed", "已完成"),
                State::Failed => {
                    Text::new("failed: stalled more than allowable limit", "失败：停滞次数超过上限")
                }
            };
            Row::nth(Text::new("job {}", "任务 {}"), job.id, state)
        };
        Glance::of([], node.disk.all.iter().map(row))
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let waiting = node.disk.all.iter().filter(|job| job.state == State::Waiting);
        let mut disk = vec![cards::tasks(cards::WAITING, waiting.map(|job| job.id))];
        for &Job { id, state, .. } in &node.disk.all {
            disk.push(match state {
                State::Active(lock) => {
                    cards::leased(id, lock.map(|it| it.0.worker), node.remaining(&Timer::Lock(id)))
                        .into()
                }
                State::Failed => {
                    Slip::new(short::task(id), Text::new("failed", "失败"), Stamp::Wrong).into()
                }
                State::Waiting | State::Completed => continue,
            });
        }
        Card::of([], disk)
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        for job in &node.disk.all {
            let top_up = score.books.payment(job.id, AMOUNT);
            match job.state {
                State::Waiting | State::Active(_) => top_up.bookings.push(in_hand(node.id)),
                State::Failed => top_up.settlement = Settlement::GivenUp,
                State::Completed => {}
            }
        }
    }
}

fn write<T>(change: impl FnOnce(&mut Jobs) -> T, cx: &mut Context) -> T {
    let mut jobs = cx.disk().clone();
    let result = change(&mut jobs);
    cx.save(jobs);
    result
}

impl Jobs {
    /// Returns the job if `token` holds its lock.
    fn locked(&mut self, token: Token, id: PaymentId) -> Option<&mut Job> {
        let is_owned =
            |job: &Job| matches!(job.state, State::Active(Some((owner, _))) if owner == token);
        self.all.iter_mut().find(|job| job.id == id && is_owned(job))
    }
}

impl Queue {
    fn locked_by(&self, token: Token) -> State {
        State::Active(Some((token, Countdown::of(self.lock))))
    }

    fn add_jobs(&self, idle: &mut Idle, from: NodeId, new: &[PaymentId], cx: &mut Context) {
        let add = |jobs: &mut Jobs| {
            for id in new {
                if jobs.all.iter().all(|job| job.id != *id) {
                    jobs.all.push(Job {
                        id: *id,
                        state: State::Waiting,
                        stalled: false,
                        stalls: 0,
                    });
                }
            }
        };
        write(add, cx);
        cx.send(from, Say::Added);
        self.hand_out(idle, cx);
    }

    /// Gives the worker the next job, or makes it wait for one.
    fn move_to_active(&self, idle: &mut Idle, token: Token, cx: &mut Context) {
        idle.retain(|waiting| waiting.worker != token.worker);
        idle.push(token);
        self.hand_out(idle, cx);
    }

    fn hand_out(&self, idle: &mut Idle, cx: &mut Context) {
        while let Some(&token) = idle.first() {
            let lock_next = |jobs: &mut Jobs| {
                let next = jobs.all.iter_mut().find(|job| job.state == State::Waiting)?;
                let fails = next.stalls > self.max_stalls;
                next.state = if fails { State::Failed } else { self.locked_by(token) };
                Some((next.id, fails))
            };
            let Some((job, fails)) = write(lock_next, cx) else { return };
            if fails {
                // The job has stalled too often. It fails without running, and the worker gets the next one.
                cx.happens(event::GIVES_UP.of([job.into()]));
                continue;
            }
            idle.remove(0);
            cx.set_timer(Timer::Lock(job), self.lock);
            cx.send(token.worker, Say::Active(token, job));
        }
    }

    /// Renews a job's lock, if `token` still holds it.
    fn extend_lock(&self, token: Token, id: PaymentId, cx: &mut Context) {
        let renew = |jobs: &mut Jobs| {
            let job = jobs.locked(token, id);
            job.map(|job| (job.stalled, job.state) = (false, self.locked_by(token))).is_some()
        };
        if write(renew, cx) {
            cx.set_timer(Timer::Lock(id), self.lock);
        }
    }

    /// Completes a job if `token` still holds its lock, and gives the worker the next one.
    fn move_to_finished(&self, idle: &mut Idle, token: Token, id: PaymentId, cx: &mut Context) {
        let finish = |jobs: &mut Jobs| {
            // Without the lock, BullMQ refuses: "Missing lock for job". That does not undo the worker's credit.
            jobs.locked(token, id).map(|job| job.state = State::Completed).is_some()
        };
        if write(finish, cx) {
            cx.cancel_timer(Timer::Lock(id));
        }
        self.move_to_active(idle, token, cx);
    }

    /// Requeues the jobs that were active at the last check and have no lock.
    fn move_stalled_jobs_to_wait(&self, idle: &mut Idle, cx: &mut Context) {
        cx.set_timer(Timer::StalledCheck, self.check);
        let check = |jobs: &mut Jobs| {
            let mut stalled = Vec::new();
            for job in &mut jobs.all {
                // An expired lock does not prove that the worker is dead. A paused one goes on, and the job runs twice.
                if job.stalled && job.state == State::Active(None) {
                    job.stalls = job.stalls.saturating_add(1);
                    job.state = State::Waiting;
                    stalled.push(job.id);
                }
                job.stalled = matches!(job.state, State::Active(_));
            }
            stalled
        };
        for job in write(check, cx) {
            cx.happens(event::RETURNS.of([job.into()]));
        }
        self.hand_out(idle, cx);
    }
}

fn expire_lock(id: PaymentId, cx: &mut Context) {
    let expire = |jobs: &mut Jobs| {
        let active = |job: &&mut Job| job.id == id && matches!(job.state, State::Active(_));
        jobs.all.iter_mut().filter(active).for_each(|job| job.state = State::Active(None));
    };
    write(expire, cx);
}
