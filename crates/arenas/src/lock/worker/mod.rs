//! A worker: lock, read, work, charge, unlock. Each is a step of its own, so that a pause can fall
//! between any two. That gap is where payments break.

mod release;
mod view;

use faultline_kernel::text::Text;
use faultline_kernel::{Countdown, Dated, NodeId, Rule, Span, rule};

use super::call::{ACQUIRE, CHARGE, READ};
use super::wire::{Reply, Request};
use super::{Cx, Job, JobId, Lock, Progress, Workload, event};
use crate::actor::{Actor, Message, Seen};
use crate::card::Card;
use crate::ledger::{Claim, Claimed, PaymentId, Score};
use crate::lock::ledger::{Answer, Fence};
use crate::remark::Remark;
use crate::simulation::StepRecord;
use crate::wording::{Timed, TimerWords, bank_timeout};
use crate::{Glance, Role};
use release::AfterRelease;

/// The maximum number of tries for the lock in one attempt. The worker then gives up until the gateway asks again.
const MOST_TRIES: u8 = 8;

#[derive(Clone, Debug)]
pub struct Worker<L> {
    pub lock: L,
    pub workload: Workload,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Memory<C> {
    task: Option<CurrentJob>,
    client: C,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Disk<K> {
    jobs: u32,
    /// The durable state of the lock's client.
    pub kept: K,
}

impl<K: Dated> Dated for Disk<K> {
    fn is_dated(&self) -> bool {
        self.kept.is_dated()
    }

    fn each_date(&mut self, change: &mut dyn FnMut(&mut Countdown)) {
        self.kept.each_date(change);
    }
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer<T> {
    Work,
    Retry,
    Lock(T),
    BankTimeout,
    LeaseEnds,
}

impl<T> From<T> for Timer<T> {
    fn from(timer: T) -> Self {
        Timer::Lock(timer)
    }
}

impl<T: Timed> Timed for Timer<T> {
    fn words(&self) -> TimerWords {
        match self {
            Timer::Work => TimerWords::new(
                "work",
                Text::new("work done", "工作完成"),
                Text::new("{it} has done its work", "{it}处理完毕"),
            )
            .set(Text::new("starts its work, which takes {after}", "开始处理订单，需要 {after}")),
            Timer::Retry => TimerWords::new(
                "retry",
                Text::new("next try", "再次申请锁"),
                Text::new("{it} tries again", "{it}再次申请锁"),
            )
            .set(Text::new("will try again in {after}", "将在 {after}后再试")),
            Timer::Lock(timer) => timer.words(),
            Timer::BankTimeout => bank_timeout(),
            Timer::LeaseEnds => TimerWords::new(
                "lease-ends",
                Text::new("lease over", "租约到期"),
                Text::new("{it}’s lease is over", "{it}的租约到期"),
            )
            .ends_lease(),
        }
    }
}

impl<L: Lock> Actor for Worker<L> {
    type Memory = Memory<L::Client>;
    type Disk = Disk<L::Disk>;
    type Timer = Timer<L::Timer>;

    fn new_disk(&self) -> Disk<L::Disk> {
        Disk { jobs: 0, kept: L::Disk::default() }
    }

    fn boot(&self, cx: &mut Cx<'_, '_, L>) -> Memory<L::Client> {
        Memory { task: None, client: self.lock.boot(&cx.disk().kept) }
    }

    fn on_message(
        &self,
        memory: &mut Memory<L::Client>,
        _: NodeId,
        message: &Message,
        cx: &mut Cx<'_, '_, L>,
    ) -> Rule {
        if let Some(Request::Pay(order)) = message.get() {
            self.on_pay(memory, *order, cx)
        } else if let Some(Reply { job, answer }) = message.get() {
            self.on_answer(memory, *job, *answer, cx)
        } else {
            let job = memory.task.map(|task| task.job);
            let (rule, progress) = self.lock.on_message(&mut memory.client, job, message, cx);
            self.handle_lock_answer(memory, progress, cx);
            rule
        }
    }

    fn on_timer(
        &self,
        memory: &mut Memory<L::Client>,
        timer: Timer<L::Timer>,
        cx: &mut Cx<'_, '_, L>,
    ) -> Rule {
        match timer {
            Timer::Lock(timer) => {
                let job = memory.task.map(|task| task.job);
                let (rule, progress) = self.lock.on_timer(&mut memory.client, job, timer, cx);
                self.apply_progress(memory, progress, cx);
                rule
            }
            Timer::Work => self.on_work_done(memory, cx),
            Timer::Retry => self.try_again(memory, cx),
            Timer::BankTimeout => rule!(self.on_bank_timeout(memory, cx)),
            Timer::LeaseEnds => rule!(self.on_lease_ends(memory, cx)),
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        self.glance_at(node)
    }

    fn remark(&self, _: &Seen<'_, Self>, step: &StepRecord) -> Option<Remark> {
        view::clock_check(step)
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        self.card_of(node)
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        let Some(Memory {
            task: Some(CurrentJob { phase: Phase::Holding { hold, .. }, .. }), ..
        }) = node.memory
        else {
            return;
        };
        let claim = |kind| Claim { lane: node.id, kind, whose: node.id };
        score.claims.push(claim(Claimed::Believed));
        if !hold.leased || node.has_time_left(&Timer::LeaseEnds) {
            score.claims.push(claim(Claimed::Held));
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct CurrentJob {
    job: Job,
    phase: Phase,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Phase {
    /// The worker has requested the lock, and waits for the result.
    Acquiring { tries: u8 },
    /// Someone else has the lock; the worker will ask again.
    Waiting { tries: u8 },
    /// The worker believes that it holds the lock.
    Holding { doing: Activity, hold: Hold },
    /// The worker is done, and checks that it still holds the lock before releasing it.
    Releasing(AfterRelease),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Activity {
    Reading,
    Working,
    Charging,
    /// The worker checks that it still holds the lock, between the work and the charge.
    Checking,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Hold {
    fence: Option<Fence>,
    leased: bool,
}

impl<L: Lock> Worker<L> {
    /// Starts on an order, unless the worker is busy.
    fn on_pay(
        &self,
        memory: &mut Memory<L::Client>,
        order: PaymentId,
        cx: &mut Cx<'_, '_, L>,
    ) -> Rule {
        if memory.task.is_some() {
            return Rule("on_pay_while_busy");
        }
        let mut number = 0;
        cx.write(|disk| {
            disk.jobs += 1;
            number = disk.jobs;
        });
        // The attempt's number is on disk before it is used. A number reused after a crash would repeat a lock's value
        // and a per-attempt idempotency key.
        cx.sync();
        self.acquire(memory, Job { id: JobId { worker: cx.me(), number }, order }, 1, cx)
    }

    /// Requests the lock, and returns the rule that the lock's client ran.
    fn acquire(
        &self,
        memory: &mut Memory<L::Client>,
        job: Job,
        tries: u8,
        cx: &mut Cx<'_, '_, L>,
    ) -> Rule {
        memory.task = Some(CurrentJob { job, phase: Phase::Acquiring { tries } });
        cx.happens(ACQUIRE.asked(nth_try(job, tries), vec![]));
        let (rule, progress) = self.lock.acquire(&mut memory.client, job, cx);
        self.handle_lock_answer(memory, progress, cx);
        rule
    }

    /// Requests the lock again after the retry delay.
    fn try_again(&self, memory: &mut Memory<L::Client>, cx: &mut Cx<'_, '_, L>) -> Rule {
        match memory.task {
            Some(CurrentJob { job, phase: Phase::Waiting { tries } }) => {
                self.acquire(memory, job, tries + 1, cx)
            }
            _ => Rule("ignore"),
        }
    }

    /// Handles the lock's answer, and records a refusal in the history. Time-outs bypass this function:
    /// they are not refusals, since the worker may hold the lock without knowing.
    fn handle_lock_answer(
        &self,
        memory: &mut Memory<L::Client>,
        progress: Progress,
        cx: &mut Cx<'_, '_, L>,
    ) {
        if let (Progress::Busy, Some(CurrentJob { job, phase: Phase::Acquiring { tries } })) =
            (progress, memory.task)
        {
            cx.happens(ACQUIRE.refused(nth_try(job, tries)));
        }
        self.apply_progress(memory, progress, cx);
    }

    /// Advances the current attempt according to the `progress` that the lock's client reported.
    fn apply_progress(
        &self,
        memory: &mut Memory<L::Client>,
        progress: Progress,
        cx: &mut Cx<'_, '_, L>,
    ) {
        let Some(task) = &mut memory.task else { return };
        let Job { id, order } = task.job;
        match (progress, task.phase) {
            (Progress::Granted { fence, lease }, Phase::Acquiring { tries }) => {
                let token = fence.map(|fence| fence.0 as i64).into_iter().collect();
                cx.happens(ACQUIRE.done(nth_try(task.job, tries), token));
                let hold = Hold { fence, leased: lease.is_some() };
                task.phase = Phase::Holding { doing: Activity::Reading, hold };
                if let Some(lease) = lease {
                    cx.set_timer(Timer::LeaseEnds, lease);
                }
                cx.happens(match fence {
                    None => event::ACQUIRES.of([order.into()]),
                    Some(fence) => event::ACQUIRES.of([order.into(), fence.into()]),
                });
                cx.happens(READ.asked(id.number, vec![]));
                // With fencing, this read shows the bank the new token, so it refuses earlier holders from then on.
                cx.send(bank(cx), Request::Read { order, job: id, fence });
                cx.set_timer(Timer::BankTimeout, self.workload.bank_timeout);
            }
            (Progress::Busy, Phase::Acquiring { tries }) if tries < MOST_TRIES => {
                task.phase = Phase::Waiting { tries };
                let retry = self.workload.retry.as_us();
                let wait = cx.draw(Span::us(retry - retry / 4), Span::us(retry + retry / 4));
                cx.set_timer(Timer::Retry, wait);
                cx.happens(event::WAITS.of([order.into()]));
            }
            (Progress::Busy, Phase::Acquiring { .. }) => {
                memory.task = None;
                cx.happens(event::ABANDONS.of([order.into()]));
            }
            (Progress::Renewed(lease), Phase::Holding { .. }) => {
                cx.set_timer(Timer::LeaseEnds, lease);
                cx.happens(event::RENEWS.of([order.into()]));
            }
            // The check only narrows the gap: the lock can be lost before the charge reaches the bank.
            (Progress::Granted { .. }, Phase::Holding { doing: Activity::Checking, .. }) => {
                self.charge(memory, cx);
            }
            (Progress::Lost | Progress::Busy, Phase::Holding { doing: Activity::Checking, .. }) => {
                self.abandon(memory, cx);
            }
            // Mistake: with `release: get-then-delete`, the lock can change hands between this reply and the `DEL`.
            (Progress::Granted { .. }, Phase::Releasing(ending)) => {
                self.release(memory, ending, cx)
            }
            (Progress::Lost | Progress::Busy, Phase::Releasing(ending)) => {
                self.end(memory, ending, cx)
            }
            // The work goes on without the lock. Only the bank's token or key check can prevent a second charge.
            (Progress::Lost, Phase::Holding { .. }) => cx.happens(event::LOSES.of([order.into()])),
            (Progress::Revoked, Phase::Holding { doing, .. }) if doing != Activity::Charging => {
                self.start_over(memory, cx);
            }
            _ => {}
        }
    }

    fn on_answer(
        &self,
        memory: &mut Memory<L::Client>,
        job: JobId,
        answer: Answer,
        cx: &mut Cx<'_, '_, L>,
    ) -> Rule {
        match memory.task {
            Some(CurrentJob { job: mine, phase: Phase::Holding { doing, .. } })
                if mine.id == job =>
            {
                cx.happens(match (answer, doing) {
                    (Answer::Paid(paid), _) => READ.done(job.number, vec![paid.into()]),
                    (Answer::Charged, _) => CHARGE.done(job.number, vec![]),
                    (_, Activity::Charging) => CHARGE.refused(job.number),
                    _ => READ.refused(job.number),
                });
                match (doing, answer) {
                    (Activity::Reading, Answer::Paid(false)) => rule!(self.work(memory, cx)),
                    (Activity::Reading, Answer::Paid(true))
                    | (Activity::Charging, Answer::Charged) => {
                        rule!(self.finish(memory, cx))
                    }
                    // A newer holder may have charged, so the worker must take the lock and read again.
                    (_, Answer::Stale { .. }) => rule!(self.start_over(memory, cx)),
                    (_, Answer::Declined) => rule!(self.abandon(memory, cx)),
                    _ => Rule("ignore"),
                }
            }
            _ => Rule("ignore"),
        }
    }

    /// Starts the work that comes before the charge, now that the bank has reported the order as unpaid.
    fn work(&self, memory: &mut Memory<L::Client>, cx: &mut Cx<'_, '_, L>) {
        set_activity(memory, Activity::Working);
        cx.cancel_timer(Timer::BankTimeout);
        cx.set_timer(Timer::Work, self.workload.work);
    }

    /// Charges, unless the lock's client first asks whether it still has the lock.
    fn on_work_done(&self, memory: &mut Memory<L::Client>, cx: &mut Cx<'_, '_, L>) -> Rule {
        if let Some(task) = memory.task
            && self.lock.check_before_charge(&mut memory.client, task.job, cx)
        {
            set_activity(memory, Activity::Checking);
            return Rule("on_work_done");
        }
        rule!(self.charge(memory, cx))
    }

    /// Asks the bank to charge the order. The worker cannot be sure that it still holds the lock.
    fn charge(&self, memory: &mut Memory<L::Client>, cx: &mut Cx<'_, '_, L>) {
        let Some(CurrentJob { job, phase: Phase::Holding { hold, .. } }) = memory.task else {
            return;
        };
        set_activity(memory, Activity::Charging);
        let Job { id, order } = job;
        cx.happens(CHARGE.asked(id.number, vec![1]));
        cx.send(bank(cx), Request::Charge { order, job: id, fence: hold.fence });
        cx.set_timer(Timer::BankTimeout, self.workload.bank_timeout);
    }

    /// Releases the lock, and tells the gateway that the order is paid.
    fn finish(&self, memory: &mut Memory<L::Client>, cx: &mut Cx<'_, '_, L>) {
        self.give_back(memory, AfterRelease::Paid, cx);
    }

    /// Releases whatever the worker may still hold, and begins a new attempt. The lock is lost: the bank
    /// has seen a newer token, or another worker has priority.
    fn start_over(&self, memory: &mut Memory<L::Client>, cx: &mut Cx<'_, '_, L>) {
        self.give_back(memory, AfterRelease::StartOver, cx);
    }

    /// Gives up this attempt. The gateway will ask again.
    fn abandon(&self, memory: &mut Memory<L::Client>, cx: &mut Cx<'_, '_, L>) {
        self.give_back(memory, AfterRelease::Abandon, cx);
    }

    /// Handles a time-out of the bank. Repeats a charge with the same idempotency key. Gives up a read,
    /// and releases the lock as a `finally` block would.
    fn on_bank_timeout(&self, memory: &mut Memory<L::Client>, cx: &mut Cx<'_, '_, L>) {
        match memory.task {
            Some(CurrentJob {
                phase: Phase::Holding { doing: Activity::Charging, .. }, ..
            }) => {
                // The charge may have been booked. A new attempt could get a new key, so repeat this one.
                self.charge(memory, cx);
            }
            _ => self.abandon(memory, cx),
        }
    }

    /// Reports that the lease has expired. The worker continues, because it does not check the clock.
    /// Even if it did, it could be paused right after the check.
    fn on_lease_ends(&self, memory: &mut Memory<L::Client>, cx: &mut Cx<'_, '_, L>) {
        if let Some(CurrentJob { job, phase: Phase::Holding { .. } }) = memory.task {
            cx.happens(event::OUTLIVES.of([job.order.into()]));
        }
    }
}

/// Returns a number that is unique among all of a worker's tries for the lock.
fn nth_try(job: Job, tries: u8) -> u64 {
    u64::from(job.id.number) << 8 | u64::from(tries)
}

fn bank(cx: &Cx<impl Lock>) -> NodeId {
    cx.nodes(Role::Bank).next().expect("there is a bank")
}

fn set_activity<C>(memory: &mut Memory<C>, now: Activity) {
    if let Some(CurrentJob { phase: Phase::Holding { doing, .. }, .. }) = &mut memory.task {
        *doing = now;
    }
}
