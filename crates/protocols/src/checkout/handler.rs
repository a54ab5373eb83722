//! The shop's code: for each task, the requests that it makes, and what follows from each answer. It does no input or
//! output.
//!
//! The database is PostgreSQL at read committed. A transaction begins with its first write, or its first locking read.

use faultline_arenas::checkout::ORDER;
use faultline_arenas::checkout::notification::{Attempt, Notification};
use faultline_arenas::checkout::order::{Status, Trade, TradeNo};
use faultline_arenas::checkout::wire::Api;
use faultline_kernel::Rare;
use faultline_sql::{Change, Condition, Locking, Statement};

/// A shop's choices between mistakes and cures.
#[derive(Clone, Copy, Debug)]
pub(super) struct Shop {
    /// The deduplication key of a notification. The shop stores it under a unique key, in the work's transaction.
    pub(super) remembers: Option<fn(Notification) -> String>,
    /// Whether the shop stores a notification's id in Redis before the work.
    pub(super) uses_redis: bool,
    pub(super) completion: Completion,
    pub(super) older: Older,
    pub(super) early: Early,
    /// Whether the shop answers 200 before the work.
    pub(super) answers_first: bool,
    /// Whether the shop stores a notification in the table `inbox`, answers 200, and does the work later.
    pub(super) has_inbox: bool,
    pub(super) attempts: Attempts,
    /// Whether “expired” cancels an order whatever its status.
    pub(super) expiry_cancels: bool,
    /// Whether the shop closes the payment before it cancels the order.
    pub(super) closes: bool,
    /// Whether the shop refunds a payment for a cancelled order at once.
    pub(super) refunds: bool,
    /// Whether the job asks the provider about open orders.
    pub(super) asks: bool,
    pub(super) reconciles: bool,
}

/// The payment for an order that is submitted again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Attempts {
    OnePayment,
    /// A new payment, once the old one is closed.
    CloseOld,
    NewPayment,
}

/// The way to make an order paid.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Completion {
    /// One UPDATE, which finds the order only if it is not paid yet.
    Conditional,
    /// A SELECT of the status, then an UPDATE without a condition.
    CheckFirst,
    /// An UPDATE that also finds a paid order.
    Always,
}

/// The treatment of a notification that may be out of date.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Older {
    ForwardOnly,
    /// A query to the provider while the order's row is locked. Without the lock, the answer could be out of date too.
    AskProvider,
    Overwrites,
}

/// The moment at which a new order is committed, and the answer to a notification for an unknown order. Only
/// `CommitFirst` commits before the payment is created; the others commit at the end of the request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Early {
    CommitFirst,
    FailUnknown,
    AcceptUnknown,
}

/// A request to a shop server, or a round of the job.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Task {
    Order,
    /// The customer's return from the provider's page.
    Return,
    Notification(Attempt),
    Ask,
    Expire,
    Reconcile,
    Inbox,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Step {
    Call(Api),
    AddOrder,
    /// Inserts the notification's deduplication key into the table `events`.
    Remember,
    Read(Locking),
    Set(Status),
    /// The work between a check and its UPDATE: items, address, stock.
    Pack,
    Ship,
    Commit(Then),
    Rollback(Then),
    /// The rest of the request for an order: stock, coupons, an e-mail.
    Finish,
    Done,
    Fail,
    /// Stores the notification's id in Redis, outside any transaction.
    SetId(Notification),
    /// Adds the notification to the inbox.
    Store(Notification),
    /// Reads the inbox.
    Look,
    /// Deletes a handled notification from the inbox.
    Forget(Notification),
    /// Waits for a morning on which a reconciliation that has failed can be made up.
    CatchUp,
}

/// The step after a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Then {
    Call(Api),
    Done,
    Fail,
    Look,
}

/// The result of a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Heard {
    /// Whether a statement changed anything. A duplicate key counts as no change.
    Changed(bool),
    Order(Option<Status>),
    Payment(Trade),
    /// The first notification in the inbox.
    Stored(Option<Notification>),
}

/// A task in progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Work {
    pub(super) task: Task,
    pub(super) step: Step,
    /// The payment's state, as the provider last reported it.
    pub(super) trade: Trade,
    pub(super) in_transaction: bool,
    /// The notification that the task has read from the inbox.
    pub(super) taken: Rare<Option<Notification>>,
}

impl Work {
    /// Returns the notification that the task handles.
    pub(super) fn notification(self) -> Option<Notification> {
        if let Task::Notification(attempt) = self.task { Some(attempt.of) } else { self.taken.0 }
    }

    /// Returns the number of the payment that the task is about.
    fn trade_no(self) -> TradeNo {
        self.notification().map_or(TradeNo::First, |of| of.no)
    }

    /// Commits, if there is anything to commit.
    fn done(self) -> Step {
        if self.in_transaction { Step::Commit(Then::Done) } else { Step::Done }
    }

    /// Rolls back the open transaction, if any. That also removes its deduplication key, so a retry counts as new.
    fn undo(self, then: Then) -> Step {
        if self.in_transaction { Step::Rollback(then) } else { then.into() }
    }
}

impl From<Then> for Step {
    fn from(then: Then) -> Step {
        match then {
            Then::Call(api) => Step::Call(api),
            Then::Done => Step::Done,
            Then::Fail => Step::Fail,
            Then::Look => Step::Look,
        }
    }
}

impl Shop {
    pub(super) fn begin(self, task: Task) -> Work {
        let (step, trade) = match task {
            Task::Order => (Step::AddOrder, Trade::Unknown),
            Task::Notification(Attempt { of, .. }) if self.has_inbox => (Step::Store(of), of.trade),
            Task::Notification(Attempt { of, .. }) => (self.handle(of), of.trade),
            Task::Inbox => (Step::Look, Trade::Unknown),
            Task::Return => (Step::Call(Api::Query(TradeNo::First)), Trade::Unknown),
            Task::Ask | Task::Expire => (Step::Read(Locking::No), Trade::Unknown),
            Task::Reconcile => (Step::Call(Api::Statement), Trade::Unknown),
        };
        Work { task, step, trade, in_transaction: false, taken: Rare(None) }
    }

    /// Returns the first step of the work for a notification.
    fn handle(self, of: Notification) -> Step {
        match self.remembers {
            // The key and the work commit together, so a crash keeps both or neither.
            Some(_) => Step::Remember,
            // Mistake: the id is set outside the transaction. If the work fails, the retry is skipped as a duplicate.
            // If Redis loses the id, the notification is handled twice.
            None if self.uses_redis => Step::SetId(of),
            // Mistake: nothing detects a duplicate, so only a conditional UPDATE can prevent a second parcel.
            None => self.record_state(of.trade),
        }
    }

    /// Advances a task past the step that has just ended.
    pub(super) fn after(self, work: Work, heard: Heard) -> Work {
        let step = match (work.step, heard) {
            (Step::Store(_), Heard::Changed(true)) => Step::Commit(Then::Done),
            (Step::Store(_), _) => work.undo(Then::Done),
            (Step::Look, Heard::Stored(Some(of))) => {
                return Work {
                    step: self.handle(of),
                    trade: of.trade,
                    taken: Rare(Some(of)),
                    ..work
                };
            }
            (Step::Forget(_), _) => Step::Commit(Then::Look),
            _ => self.next(work, heard),
        };
        match (step, work.taken.0) {
            // A notification leaves the inbox only after its work, so after a crash it is handled again.
            (Step::Done, Some(of)) => Work { step: Step::Forget(of), ..self.begin(Task::Inbox) },
            _ => Work { step, ..work },
        }
    }

    fn next(self, work: Work, heard: Heard) -> Step {
        let (commits_first, create) =
            (self.early == Early::CommitFirst, Api::Create(TradeNo::First));
        match (work.step, heard) {
            (Step::AddOrder, Heard::Changed(false)) => work.undo(Then::Call(match self.attempts {
                Attempts::OnePayment => create,
                Attempts::CloseOld => Api::Close(TradeNo::First),
                // Mistake: the first payment stays payable, so the customer can pay both.
                Attempts::NewPayment => Api::Create(TradeNo::Second),
            })),
            // The order is committed before its payment exists, so every notification finds the order.
            (Step::AddOrder, _) if commits_first => Step::Commit(Then::Call(create)),
            // Mistake: the customer can pay before the commit, and a crash then leaves a payment without an order.
            (Step::AddOrder, _) => Step::Call(create),
            (Step::Remember | Step::SetId(_), Heard::Changed(false)) => work.undo(Then::Done),
            (Step::Remember | Step::SetId(_), _) => self.record_state(work.trade),
            (Step::Pack, _) => Step::Set(Status::Paid),
            // Only a task whose UPDATE matched the row ships, and it adds the parcel in the same transaction.
            (Step::Set(Status::Paid), Heard::Changed(true)) => Step::Ship,
            (Step::Set(Status::Paid), _) => Step::Read(Locking::No),
            (Step::Read(_), Heard::Order(status)) if work.trade == Trade::Paid => {
                self.on_paid_order(work, status)
            }
            (Step::Read(_), Heard::Order(Some(status))) => self.on_order(work, status),
            (Step::Call(api), Heard::Payment(trade)) => self.on_payment(work, api, trade),
            (Step::Commit(then) | Step::Rollback(then), _) => then.into(),
            _ => work.done(),
        }
    }

    /// Returns the first step that records a payment's state in the order.
    fn record_state(self, trade: Trade) -> Step {
        match trade {
            // Mistake: this read takes no lock, so two servers can both find the order unpaid, and both ship.
            Trade::Paid if self.completion == Completion::CheckFirst => Step::Read(Locking::No),
            Trade::Paid => Step::Set(Status::Paid),
            Trade::Expired => Step::Set(Status::Cancelled),
            _ if self.older == Older::AskProvider => Step::Read(Locking::ForUpdate),
            _ => Step::Set(Status::Processing),
        }
    }

    /// Returns the next step for an order whose payment the provider reports as paid.
    fn on_paid_order(self, work: Work, status: Option<Status>) -> Step {
        let refund = work.undo(Then::Call(Api::Refund(work.trade_no())));
        match status {
            Some(Status::Open | Status::Processing)
                if self.completion == Completion::CheckFirst =>
            {
                Step::Pack
            }
            Some(Status::Open | Status::Processing) => Step::Set(Status::Paid),
            Some(Status::Cancelled) | None if work.task == Task::Reconcile => refund,
            Some(Status::Cancelled) if self.refunds => refund,
            // The order may not be committed yet. Failing answers 500, so the provider sends the notification again.
            None if self.early != Early::AcceptUnknown => work.undo(Then::Fail),
            // Mistake: `early: accept-unknown` ends here without an order, and `cancel: shop-only` with a cancelled
            // one. The payment counts as handled, with no parcel and no refund. A paid or refunded order ends here too.
            _ => work.done(),
        }
    }

    /// Returns the next step for an order whose payment is not known to be paid.
    fn on_order(self, work: Work, status: Status) -> Step {
        let query = Step::Call(Api::Query(work.trade_no()));
        match (work.task, status) {
            (_, Status::Cancelled | Status::Refunded) => work.done(),
            _ if work.notification().is_some() => query,
            // The payment is closed first, so the provider decides the race between paying and cancelling.
            (Task::Expire, Status::Open) if self.closes => Step::Call(Api::Close(TradeNo::First)),
            // Mistake: with `cancel: shop-only`, the payment stays payable, and only reconciliation would refund it.
            // `refund-late` cancels here too, but refunds when it learns of the payment.
            (Task::Expire, Status::Open) => Step::Set(Status::Cancelled),
            (_, Status::Open | Status::Processing) if self.asks => query,
            _ => work.done(),
        }
    }

    fn on_payment(self, work: Work, api: Api, trade: Trade) -> Step {
        let is_notified = work.notification().is_some();
        match (api, trade) {
            (Api::Create(_), _) if work.in_transaction => Step::Finish,
            // The second payment is created only once the first cannot be paid, so at most one is paid.
            (Api::Close(_), Trade::Closed | Trade::Expired) if work.task == Task::Order => {
                Step::Call(Api::Create(TradeNo::Second))
            }
            // The old payment is paid, or the first request has yet to create it.
            (Api::Close(old), _) if work.task == Task::Order => Step::Call(Api::Create(old)),
            (Api::Close(no), Trade::Closed | Trade::Expired | Trade::Unknown) => {
                if no == TradeNo::First && self.attempts != Attempts::OnePayment {
                    Step::Call(Api::Close(TradeNo::Second))
                } else {
                    Step::Set(Status::Cancelled)
                }
            }
            (Api::Close(_), Trade::Paid) if self.asks => self.record_state(trade),
            (Api::Query(_), Trade::Processing) if is_notified => Step::Set(Status::Processing),
            // An outdated notification does not complete the order, because “paid” has its own notification.
            (Api::Query(_), Trade::Paid) if !is_notified => self.record_state(trade),
            (Api::Statement, Trade::Paid) => Step::Read(Locking::No),
            (Api::Refund(_), _) => Step::Set(Status::Refunded),
            _ => work.done(),
        }
    }

    /// Returns the SQL of a step, if it has any.
    pub(super) fn statement(self, work: Work) -> Option<Statement> {
        let id = i64::from(ORDER.0);
        let mut order = vec![Condition::Is("id", id.into())];
        Some(match work.step {
            Step::AddOrder => Statement::Insert("orders", vec![id.into(), Status::Open.value()]),
            Step::Remember => {
                let key = self.remembers?(work.notification()?);
                Statement::Insert("events", vec![key.as_str().into()])
            }
            Step::Store(of) => Statement::Insert("inbox", vec![of.id().as_str().into()]),
            Step::Look => Statement::Select("inbox", Vec::new(), Locking::No),
            Step::Forget(of) => {
                Statement::Delete("inbox", vec![Condition::Is("id", of.id().as_str().into())])
            }
            Step::Read(locking) => Statement::Select("orders", order, locking),
            Step::Set(status) => {
                let is_expiry = work.notification().is_some_and(|of| of.trade == Trade::Expired);
                // Mistake: `expired: cancels` drops the guard, so an abandoned payment can cancel a paid order.
                order.extend(self.guard(status).filter(|_| !(is_expiry && self.expiry_cancels)));
                Statement::Update("orders", vec![Change::To("status", status.value())], order)
            }
            Step::Ship => Statement::Insert("parcels", vec![id.into()]),
            Step::Commit(_) => Statement::Commit,
            Step::Rollback(_) => Statement::Rollback,
            Step::Call(_)
            | Step::SetId(_)
            | Step::Pack
            | Step::Finish
            | Step::CatchUp
            | Step::Done
            | Step::Fail => return None,
        })
    }

    /// Returns the condition on the old status of an UPDATE to `new`.
    fn guard(self, new: Status) -> Option<Condition> {
        let old: &[Status] = match (new, self.completion) {
            // The UPDATE checks the status under the row lock, so only one of several concurrent tasks matches.
            (Status::Paid, Completion::Conditional) => &[Status::Open, Status::Processing],
            // Mistake: a paid order matches too, so any “paid” that passes deduplication ships again.
            (Status::Paid, Completion::Always) => &[Status::Open, Status::Processing, Status::Paid],
            // Mistake: the status may have changed since it was read, and the UPDATE overwrites it.
            (Status::Paid, Completion::CheckFirst) => return None,
            // Mistake: with `older: overwrites`, a late “processing” replaces “paid” or “cancelled”. `ask-provider`
            // needs no guard: it holds the row lock, and the provider has just confirmed the state.
            (Status::Processing, _) if self.older != Older::ForwardOnly => return None,
            (Status::Refunded, _) => &[Status::Cancelled],
            _ => &[Status::Open],
        };
        Some(match old {
            [only] => Condition::Is("status", only.value()),
            _ => Condition::In("status", old.iter().map(|it| it.value()).collect()),
        })
    }
}
