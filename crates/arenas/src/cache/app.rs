//! An application server: shows the balance, and takes payments from it.

use std::fmt;
use std::sync::Arc;

use faultline_kernel::services::memcached::Reply;
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Rule, Span, phrase, rule};
use litemap::LiteMap;

use super::wire::{Answer, Change, Customer, For, Query};
use super::words::PAYMENT;
use super::{Caching, Found, Habits, PRICE, Workload, event};
use crate::actor::{Actor, Cx, Message, Seen};
use crate::card::{Card, Item, Slip, Stamp};
use crate::ledger::{Cents, PaymentId, Score};
use crate::wording::{MessageWords, Phrase, Timed, TimerWords, Worded};
use crate::{Glance, Row};

/// The delay before a reader that was told to wait repeats its lookup.
const LOOK_AGAIN_AFTER: Span = Span::ms(50);
/// The time-out for a reply from the cache: the default of Dalli 5.0.
const CACHE_TIMEOUT: Span = Span::s(1);

#[derive(Debug)]
pub(super) struct App {
    pub workload: Workload,
    /// The caching strategy. With `None`, queries go to a cache that reads and writes the database itself.
    pub caching: Option<Arc<dyn Caching>>,
    pub habits: Habits,
}

/// A request that an application server handles.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Job {
    /// A request to show the balance to this reader.
    Show(u8),
    Pay(PaymentId),
}

/// The stage of a job, which says what the job is waiting for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Stage {
    /// The lookup in the cache.
    LookingUp,
    /// The delay before the next lookup, while another reader holds the lease.
    Waiting,
    /// The database read after a miss, with the lease, if any, and the cache node that granted it.
    Reading(Option<(NodeId, u64)>),
    /// The deletion of the cached balance before the debit (`order: cache-first`).
    Preparing,
    Paying,
    /// The deletion or update of the cached balance after a debit, which left this balance.
    Renewing(Cents),
    /// The database read after a cache time-out. Its result is not cached.
    Bypassing,
}

/// A reader's request for the page with the balance.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Show(pub u8);

impl Dated for Show {}

impl Worded for Show {
    fn words(&self) -> MessageWords {
        format!("show balance {}", self.0).into()
    }

    fn short(&self) -> Phrase {
        phrase!("balance?", "余额？")
    }
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Timer {
    LookAgain(Job),
    CacheTimeout(Job),
    DeleteAgain(Job),
}

impl Timed for Timer {
    fn words(&self) -> TimerWords {
        match self {
            Timer::LookAgain(job) => TimerWords::new(
                "look-again-",
                Text::new("looks again", "再次查询缓存"),
                Text::new("{it} looks into the cache again", "{it}再次查询缓存"),
            )
            .of(job)
            .set(Text::new("waits for {after}", "等待 {after}")),
            Timer::CacheTimeout(job) => TimerWords::new(
                "cache-timeout-",
                Text::new("cache time-out", "缓存超时"),
                Text::new("{it} gets no reply from the cache", "{it}没有等到缓存的响应"),
            )
            .of(job),
            Timer::DeleteAgain(job) => TimerWords::new(
                "delete-again-",
                Text::new("deletes again", "延迟双删"),
                Text::new("It is time for {it} to delete again", "到了 {it}再次删除缓存的时间"),
            )
            .of(job),
        }
    }
}

/// Formats a job as `reader 1` or `payment 1`.
impl fmt::Display for Job {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Job::Show(reader) => write!(f, "reader {reader}"),
            Job::Pay(payment) => write!(f, "payment {payment}"),
        }
    }
}

type Jobs = LiteMap<Job, Stage>;
type Context<'a, 'w> = Cx<'a, 'w, App>;

impl Actor for App {
    type Memory = Jobs;
    /// The number of cache nodes that this server knows.
    type Disk = u8;
    type Timer = Timer;

    /// Returns the number of cache nodes that are known at the start. Of several, the last joins later.
    fn new_disk(&self) -> u8 {
        self.workload.caches.saturating_sub(1).max(1)
    }

    fn boot(&self, _: &mut Context) -> Jobs {
        Jobs::new()
    }

    fn on_message(
        &self,
        jobs: &mut Jobs,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        if let Some(Show(reader)) = message.get() {
            rule!(self.look_up(jobs, Job::Show(*reader), cx))
        } else if let Some(Customer::Pay(payment)) = message.get() {
            rule!(self.on_pay(jobs, *payment, cx))
        } else if let Some(For(job, reply)) = message.get() {
            self.on_cache(jobs, (from, *job), reply, cx)
        } else if let Some(For(job, answer)) = message.get() {
            self.on_database(jobs, *job, *answer, cx)
        } else if let Some(change) = message.get() {
            rule!(self.on_change(*change, cx))
        } else {
            Rule("ignore")
        }
    }

    fn on_timer(&self, jobs: &mut Jobs, timer: Timer, cx: &mut Context) -> Rule {
        match timer {
            Timer::LookAgain(job) => rule!(self.look_up(jobs, job, cx)),
            Timer::CacheTimeout(job) => rule!(self.on_cache_timeout(jobs, job, cx)),
            Timer::DeleteAgain(job) => rule!(self.delete_again(job, cx)),
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let jobs = node.memory.into_iter().flatten();
        let row = |(job, stage): (&Job, &Stage)| {
            let stage = match stage {
                Stage::LookingUp => Text::new("looks into the cache", "正在查询缓存"),
                Stage::Waiting => Text::new("waits for another reader", "等待另一个请求"),
                Stage::Reading(_) | Stage::Bypassing => {
                    Text::new("reads the database", "正在查询数据库")
                }
                Stage::Preparing | Stage::Renewing(_) => {
                    Text::new("renews the cache", "正在更新缓存")
                }
                Stage::Paying => Text::new("is being debited", "正在扣款"),
            };
            match job {
                Job::Show(reader) => Row::nth(Text::new("reader {}", "读请求 {}"), reader, stage),
                Job::Pay(payment) => Row::nth(PAYMENT, payment, stage),
            }
        };
        let memory: Vec<Row> = jobs.map(row).collect();
        let places = |it: &Arc<dyn Caching>| it.places(self.workload.owners(), *node.disk);
        let disk = self.caching.as_ref().map_or_else(Vec::new, places);
        let rings = |it: &Arc<dyn Caching>| it.rings(self.workload.owners(), *node.disk);
        let rings = self.caching.as_ref().map_or_else(Vec::new, rings);
        Glance { badge: None, busy: !memory.is_empty(), memory, disk, rings }
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        // The first reader looks at alice's balance.
        score.looked_at.push(self.cache(Job::Show(1), *node.disk));
        let deletes_again = |id: u8| Timer::DeleteAgain(Job::Pay(PaymentId(id.into())));
        score.under_way |= (1..=self.workload.payments).any(|id| node.is_set(&deletes_again(id)));
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let (mut memory, mut readers) = (Vec::new(), 0);
        for (job, stage) in node.memory.into_iter().flatten() {
            match job {
                Job::Show(_) => readers += 1,
                Job::Pay(payment) => {
                    let doing = match stage {
                        Stage::Paying if self.habits.decides_on_cache => {
                            phrase!("approved", "已放行")
                        }
                        Stage::Paying => phrase!("debiting", "扣款中"),
                        Stage::Renewing(_) => phrase!("debited", "已扣款"),
                        _ => phrase!("open", "处理中"),
                    };
                    memory
                        .push(Slip::new(PAYMENT.with([payment.into()]), doing, Stamp::Open).into());
                }
            }
            if let Stage::Reading(Some((_, lease))) = stage
                && self.workload.accounts == 1
            {
                memory.push(Item::token(phrase!("my lease", "我的租约"), lease));
            }
        }
        if readers > 0 {
            memory.insert(0, Item::Crowd(phrase!("readers", "读请求"), readers));
        }
        let rings = self
            .caching
            .iter()
            .flat_map(|caching| caching.rings(self.workload.owners(), *node.disk));
        memory.splice(..0, rings.take(1).map(Item::Ring));
        let card = Card::of(memory, []);
        if self.workload.caches == 1 {
            return card;
        }
        let knows = phrase!("knows {} nodes", "已知 {} 个节点", node.disk);
        card.status(knows.clone()).bar(
            Stamp::Open,
            knows,
            phrase!("{} nodes", "{} 个节点", node.disk),
        )
    }
}

impl App {
    fn on_cache(
        &self,
        jobs: &mut Jobs,
        (from, job): (NodeId, Job),
        reply: &Reply,
        cx: &mut Context,
    ) -> Rule {
        cx.cancel_timer(Timer::CacheTimeout(job));
        match (jobs.get(&job).copied(), job, &self.caching) {
            (Some(Stage::LookingUp), _, Some(caching)) => match caching.found(reply) {
                Found::Balance(balance) => rule!(self.on_balance(jobs, job, balance, cx)),
                Found::Nothing(lease) => {
                    rule!(self.read(jobs, job, lease.map(|it| (from, it)), cx))
                }
                Found::Wait => rule!(wait(jobs, job, cx)),
            },
            (Some(Stage::Preparing), Job::Pay(payment), _) => rule!(self.debit(jobs, payment, cx)),
            (Some(Stage::Renewing(balance)), Job::Pay(payment), _) => {
                let next = self.copies(job, cx).into_iter().skip_while(|copy| *copy != from).nth(1);
                match next {
                    Some(copy) => rule!(self.renew(jobs, job, Stage::Renewing(balance), copy, cx)),
                    None => self.finish(jobs, payment, cx),
                }
            }
            _ => Rule("ignore"),
        }
    }

    /// Falls back to the database if a lookup times out. Any other job is dropped, and a payment's gateway retries.
    fn on_cache_timeout(&self, jobs: &mut Jobs, job: Job, cx: &mut Context) {
        if jobs.remove(&job) == Some(Stage::LookingUp) {
            jobs.insert(job, Stage::Bypassing);
            self.query(job, Query::Balance(self.workload.owner(job)), cx);
        }
    }

    fn on_database(&self, jobs: &mut Jobs, job: Job, reply: Answer, cx: &mut Context) -> Rule {
        if self.caching.is_none() {
            cx.cancel_timer(Timer::CacheTimeout(job));
        }
        match (jobs.get(&job).copied(), job, reply) {
            (Some(Stage::Bypassing), _, Answer::Balance(balance)) => {
                rule!(self.on_balance(jobs, job, balance, cx))
            }
            (Some(Stage::Reading(lease)), _, Answer::Balance(balance)) => {
                if let Some(caching) = &self.caching {
                    // The fill goes to the node that granted the lease: another node may have issued the same number.
                    let (giver, lease) = lease.unzip();
                    let request = caching.fill(self.workload.key(job), balance, lease);
                    cx.send(giver.unwrap_or(self.cache(job, *cx.disk())), For(job, request));
                }
                rule!(self.on_balance(jobs, job, balance, cx))
            }
            (Some(Stage::Paying), Job::Pay(payment), Answer::NotCovered) => {
                rule!(answer(jobs, payment, Customer::Declined, cx))
            }
            (Some(Stage::Paying), Job::Pay(payment), Answer::Known(_))
                if self.habits.forgets_on_retry =>
            {
                // Mistake: the first attempt may have stopped between the debit and the deletion. Answering at once
                // leaves the old balance in the cache.
                rule!(answer(jobs, payment, Customer::Paid, cx))
            }
            // A late answer to a repeated read is not the answer to the debit.
            (Some(Stage::Paying), Job::Pay(payment), Answer::Debited(_) | Answer::Known(_)) => {
                // The cache is renewed before the answer, also for a duplicate. If this server crashes or the request
                // is lost, the gateway has no answer, and its retry repeats the renewal.
                match self.renewal(reply).zip(self.copies(job, cx).first()) {
                    Some((stage, copy)) => rule!(self.renew(jobs, job, stage, *copy, cx)),
                    None => self.finish(jobs, payment, cx),
                }
            }
            _ => Rule("ignore"),
        }
    }

    fn on_pay(&self, jobs: &mut Jobs, payment: PaymentId, cx: &mut Context) {
        let job = Job::Pay(payment);
        match &self.caching {
            // Mistake: the cached balance decides, so two concurrent payments can both be approved.
            Some(_) if self.habits.decides_on_cache => self.look_up(jobs, job, cx),
            // Mistake: a reader that misses between this deletion and the debit caches the old balance again.
            Some(_) if self.habits.cache_first => {
                self.renew(jobs, job, Stage::Preparing, self.cache(job, *cx.disk()), cx);
            }
            _ => self.debit(jobs, payment, cx),
        }
    }

    fn look_up(&self, jobs: &mut Jobs, job: Job, cx: &mut Context) {
        if let Some(caching) = &self.caching {
            jobs.insert(job, Stage::LookingUp);
            let request = caching.look_up(self.workload.key(job));
            cx.send(self.cache(job, *cx.disk()), For(job, request));
            cx.set_timer(Timer::CacheTimeout(job), CACHE_TIMEOUT);
        } else {
            self.read(jobs, job, None, cx);
        }
    }

    fn read(&self, jobs: &mut Jobs, job: Job, lease: Option<(NodeId, u64)>, cx: &mut Context) {
        jobs.insert(job, Stage::Reading(lease));
        self.query(job, Query::Balance(self.workload.owner(job)), cx);
    }

    /// Shows the balance to a reader, or decides a payment on it (`decide-on: cache`).
    fn on_balance(&self, jobs: &mut Jobs, job: Job, balance: Cents, cx: &mut Context) {
        match job {
            Job::Show(_) => {
                jobs.remove(&job);
                cx.happens(event::balance(&event::SHOWS, balance));
            }
            // Mistake: the balance is checked before the payment's id, so the retry of a debited payment can be
            // declined.
            Job::Pay(payment) if balance < PRICE => answer(jobs, payment, Customer::Declined, cx),
            Job::Pay(payment) => self.debit(jobs, payment, cx),
        }
    }

    fn debit(&self, jobs: &mut Jobs, payment: PaymentId, cx: &mut Context) {
        let job = Job::Pay(payment);
        jobs.insert(job, Stage::Paying);
        let checks = !self.habits.decides_on_cache;
        self.query(job, Query::Debit { payment, checks }, cx);
    }

    /// Returns the stage after a debit, if the cached balance must be renewed.
    fn renewal(&self, reply: Answer) -> Option<Stage> {
        match reply {
            _ if !self.habits.renews => None,
            Answer::Debited(balance) | Answer::Known(balance) => Some(Stage::Renewing(balance)),
            Answer::Balance(_) | Answer::NotCovered => None,
        }
    }

    fn renew(&self, jobs: &mut Jobs, job: Job, stage: Stage, copy: NodeId, cx: &mut Context) {
        let Some(caching) = &self.caching else { return };
        let request = match stage {
            Stage::Renewing(balance) => caching.renew(self.workload.key(job), balance),
            _ => caching.invalidate(self.workload.key(job)),
        };
        jobs.insert(job, stage);
        cx.send(copy, For(job, request));
        cx.set_timer(Timer::CacheTimeout(job), CACHE_TIMEOUT);
    }

    /// Answers “paid”. The customer does not wait for a second deletion.
    fn finish(&self, jobs: &mut Jobs, payment: PaymentId, cx: &mut Context) -> Rule {
        if !self.habits.deletes_again.is_zero() {
            cx.set_timer(Timer::DeleteAgain(Job::Pay(payment)), self.habits.deletes_again);
        }
        rule!(answer(jobs, payment, Customer::Paid, cx))
    }

    /// Deletes what a slow reader may have stored since the payment. Nobody waits for the reply.
    fn delete_again(&self, job: Job, cx: &mut Context) {
        if let Some(caching) = &self.caching {
            let request = caching.invalidate(self.workload.key(job));
            cx.send(self.cache(job, *cx.disk()), For(job, request));
        }
    }

    fn on_change(&self, change: Change, cx: &mut Context) {
        let leaves = u8::from(change == Change::Leaves);
        cx.write(|known| *known = self.workload.caches - leaves);
        cx.sync();
    }

    /// Returns the cache node for a job's key, among the first `known` nodes.
    fn cache(&self, job: Job, known: u8) -> NodeId {
        let node = |it: &Arc<dyn Caching>| it.node(&self.workload.key(job), known);
        self.workload.cache(self.caching.as_ref().map_or(0, node))
    }

    /// Lists the cache nodes on which a payment renews the balance, one after the other.
    fn copies(&self, job: Job, cx: &Context) -> Vec<NodeId> {
        let copies = |it: &Arc<dyn Caching>| it.copies(&self.workload.key(job), *cx.disk());
        let copies = self.caching.iter().flat_map(copies);
        copies.map(|nth| self.workload.cache(nth)).collect()
    }

    /// Sends a query to the database, or to the write-through or write-behind cache in front of it.
    fn query(&self, job: Job, query: Query, cx: &mut Context) {
        if self.caching.is_some() {
            cx.cancel_timer(Timer::CacheTimeout(job));
            cx.send(self.workload.bank(), For(job, query));
        } else {
            cx.set_timer(Timer::CacheTimeout(job), CACHE_TIMEOUT);
            cx.send(self.workload.cache(0), For(job, query));
        }
    }
}

fn wait(jobs: &mut Jobs, job: Job, cx: &mut Context) {
    jobs.insert(job, Stage::Waiting);
    cx.set_timer(Timer::LookAgain(job), LOOK_AGAIN_AFTER);
}

fn answer(
    jobs: &mut Jobs,
    payment: PaymentId,
    answer: fn(PaymentId) -> Customer,
    cx: &mut Context,
) {
    jobs.remove(&Job::Pay(payment));
    cx.send(Workload::gateway(payment), answer(payment));
}
