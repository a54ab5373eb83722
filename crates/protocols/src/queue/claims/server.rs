//! The bank's database as a node: jobs with their claims, and accounts.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Card, Item, Machine, Slip};
use faultline_arenas::ledger::{PaymentId, Score};
use faultline_arenas::queue::bank::Accounts;
use faultline_arenas::queue::worker::Token;
use faultline_arenas::queue::{AMOUNT, Workload, event, in_hand};
use faultline_arenas::{Glance, Never, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{Countdown, Dated, Deadline, Jump, NodeId, Rate, Rule, Span, rule};

use super::super::cards;
use super::wire::{Answer, Lease, Outcome, Statement};

#[derive(Clone, Copy, Debug)]
pub(super) struct Server {
    pub(super) workload: Workload,
    /// Whether statements carry the time by the workers' clocks.
    pub(super) uses_worker_clock: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Tables {
    /// Whether the workers' clocks decide when a claim expires. If so, the database's clock does not matter.
    uses_worker_clock: bool,
    jobs: Vec<Job>,
    accounts: Accounts,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Job {
    id: PaymentId,
    state: State,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum State {
    Waiting,
    /// The claim's owner and deadline. An expired claim keeps its owner until another worker claims the job.
    Claimed(Token, Deadline),
    Done,
}

impl Dated for Tables {
    fn is_dated(&self) -> bool {
        self.jobs.iter().any(|job| matches!(job.state, State::Claimed(..)))
    }

    fn each_date(&mut self, change: &mut dyn FnMut(&mut Countdown)) {
        for job in &mut self.jobs {
            if let State::Claimed(_, end) = &mut job.state {
                change(&mut end.left);
            }
        }
    }

    fn set_clock(&mut self, jump: Jump) {
        if !self.uses_worker_clock {
            self.each_date(&mut |left| *left = left.jump(jump));
        }
    }

    fn pass_time(&mut self, by: Span, rate: Rate) {
        let rate = if self.uses_worker_clock { Rate::TRUE } else { rate };
        self.each_date(&mut |left| *left = left.elapse(by, rate));
    }
}

type Context<'a, 'w> = Cx<'a, 'w, Server>;

impl Actor for Server {
    type Memory = ();
    type Disk = Tables;
    type Timer = Never;

    fn new_disk(&self) -> Tables {
        let accounts = Accounts::new(self.workload);
        Tables { uses_worker_clock: self.uses_worker_clock, jobs: Vec::new(), accounts }
    }

    fn boot(&self, _: &mut Context) {}

    fn on_message(&self, (): &mut (), from: NodeId, message: &Message, cx: &mut Context) -> Rule {
        match message.get() {
            Some(Statement::Insert(jobs)) => rule!(insert(jobs, from, cx)),
            Some(Statement::Claim(by, lease)) => rule!(claim(*by, *lease, cx)),
            Some(Statement::Extend(by, job, lease)) => rule!(extend(*by, *job, *lease, cx)),
            Some(Statement::End(by, job, checked)) => rule!(end(*by, *job, *checked, cx)),
            None => Rule("ignore"),
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let row = |job: &Job| {
            let state = match job.state {
                State::Waiting => Text::new("waiting", "等待中").into(),
                State::Claimed(by, end) if end.left.local().is_zero() => {
                    Text::new("claim of {} is over", "{} 的认领已到期").with([by.into()])
                }
                State::Claimed(by, end) => Text::new("claimed by {} for {}", "{} 已认领，剩余 {}")
                    .with([by.into(), end.left.local().into()]),
                State::Done => Text::new("done", "已完成").into(),
            };
            Row::nth(Text::new("job {}", "任务 {}"), job.id, state)
        };
        let accounts = node.disk.accounts.rows();
        Glance::of([], node.disk.jobs.iter().map(row).chain(accounts))
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let waiting = node.disk.jobs.iter().filter(|job| job.state == State::Waiting);
        let mut disk = vec![cards::tasks(cards::WAITING, waiting.map(|job| job.id))];
        for job in &node.disk.jobs {
            if let State::Claimed(by, end) = job.state {
                let claim = cards::leased(job.id, Some(by.worker), Some(end.left.local()));
                disk.push(Slip { ignores_jumps: self.uses_worker_clock, ..claim }.into());
            }
        }
        disk.extend(node.disk.accounts.items());
        Card::of(node.memory.map(|()| Item::Clock), disk)
    }

    fn machine(&self) -> Option<Machine> {
        Some(Machine::Bank)
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        node.disk.accounts.report(node.id, score);
        for job in node.disk.jobs.iter().filter(|job| job.state != State::Done) {
            score.books.payment(job.id, AMOUNT).bookings.push(in_hand(node.id));
        }
    }
}

/// Applies `change` as one transaction, which is durable before the caller replies.
fn commit<T>(change: impl FnOnce(&mut Tables) -> T, cx: &mut Context) -> T {
    let mut tables = cx.disk().clone();
    let result = change(&mut tables);
    cx.save(tables);
    result
}

fn insert(new: &[PaymentId], from: NodeId, cx: &mut Context) {
    let add = |tables: &mut Tables| {
        for id in new {
            if tables.jobs.iter().all(|job| job.id != *id) {
                tables.jobs.push(Job { id: *id, state: State::Waiting });
            }
        }
    };
    commit(add, cx);
    cx.send(from, Answer::Inserted);
}

/// Claims the first job that is waiting, or whose claim has expired.
fn claim(by: Token, lease: Lease, cx: &mut Context) {
    let take = |tables: &mut Tables| {
        let first = tables.jobs.iter_mut().position(|job| match &mut job.state {
            State::Waiting => true,
            // The previous owner may only be slow and still at work, which is why `end` must check the owner.
            State::Claimed(_, end) => lease.finds_over(end),
            State::Done => false,
        })?;
        let job = &mut tables.jobs[first];
        job.state = State::Claimed(by, lease.begin());
        Some(job.id)
    };
    let job = commit(take, cx);
    cx.send(by.worker, Answer::To(by, Outcome::Claimed(job)));
}

impl Tables {
    /// Returns the job if it is not done and `by` was the last to claim it, even if that claim has expired.
    fn claimed(&mut self, by: Token, id: PaymentId) -> Option<&mut Job> {
        let is_owned =
            |job: &&mut Job| matches!(job.state, State::Claimed(owner, _) if owner == by);
        self.jobs.iter_mut().filter(|job| job.id == id).find(is_owned)
    }
}

fn extend(by: Token, id: PaymentId, lease: Lease, cx: &mut Context) {
    let renew = |tables: &mut Tables| {
        let job = tables.claimed(by, id);
        job.map(|job| job.state = State::Claimed(by, lease.begin())).is_some()
    };
    let own = commit(renew, cx);
    cx.send(by.worker, Answer::To(by, Outcome::Extended(own)));
}

/// Credits the top-up and ends the job, or does neither.
fn end(by: Token, id: PaymentId, checked: bool, cx: &mut Context) {
    let end = |tables: &mut Tables| {
        let own = tables.claimed(by, id).is_some();
        // The check and the credit are one transaction, so only the last claimant credits the job, and only once.
        if checked && !own {
            return false;
        }
        // Mistake: without `checked`, a worker that has lost its claim gets here too, and the top-up is credited twice.
        tables.jobs.iter_mut().filter(|job| job.id == id).for_each(|job| job.state = State::Done);
        tables.accounts.credit(id, false)
    };
    let credited = commit(end, cx);
    if credited {
        cx.happens(event::CREDITS.of([id.into()]));
    }
    cx.send(by.worker, Answer::To(by, Outcome::Ended(credited)));
}
