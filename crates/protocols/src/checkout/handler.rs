//! The shop's code: for each task, the requests that it makes, and what follows from each answer. It does no input or output.
//!
//! The database is PostgreSQL at read committed. A transaction begins with its first write, or its first locking read.

use faultline_kernel::Rare;
use faultline_sql::{Change, Condition, Locking, Statement};

use super::ORDER;
use super::notification::{Attempt, Notification};
use super::order::{Status, Trade, TradeNo};
use super::wire::Api;

/// A shop's choices between mistakes and cures.
#[derive(Clone, Copy, Debug)]
pub(super) struct Shop {
    /// The part of a notification that it stores under a unique key, in the transaction of the work.
    pub(super) remembers: Option<fn(Notification) -> String>,
    /// Whether it stores a notification's id in Redis, before the work.
    pub(super) uses_redis: bool,
    pub(super) completion: Completion,
    pub(super) older: Older,
    pub(super) early: Early,
    /// Whether it answers 200 before the work.
    pub(super) answers_first: bool,
    /// Whether it only stores a notification before the 200, and works from the table.
    pub(super) has_inbox: bool,
    pub(super) attempts: Attempts,
    /// Whether “expired” cancels an order whatever its status.
    pub(super) expiry_cancels: bool,
    /// Whether it closes the payment before it cancels the order.
    pub(super) closes: bool,
    /// Whether it refunds a payment for a cancelled order at once.
    pub(super) refunds: bool,
    /// Whether it asks the provider about open orders.
    pub(super) asks: bool,
    pub(super) reconciles: bool,
}

/// The payment for an order that is submitted again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Attempts {
    OnePayment,
    /// A new one, once the old one is closed.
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
    /// It locks the order's row, and then asks. Without the lock, the answer could be out of date as well.
    AskProvider,
    Overwrites,
}

/// The moment at which a new order is committed. All but the first commit it at the end of the request.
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
    /// The customer is back from the provider's page.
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
    /// Stores what identifies the notification.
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
    /// Whether a statement has had its effect. A key that exists already is no effect.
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
    /// The provider's last word on the payment.
    pub(super) trade: Trade,
    pub(super) in_transaction: bool,
    /// The notification that it has taken from the inbox.
    pub(super) taken: Rare<Option<Notification>>,
}

impl Work {
    /// Returns the notification that it handles.
    pub(super) fn notification(self) -> Option<Notification> {
        if let Task::Notification(attempt) = self.task { Some(attempt.of) } else { self.taken.0 }
    }

    /// Returns the payment that it is about.
    fn no(self) -> TradeNo {
        self.notification().map_or(TradeNo::First, |of| of.no)
    }

    /// Commits, if there is anything to commit.
    fn done(self) -> Step {
        if self.in_transaction { Step::Commit(Then::Done) } else { Step::Done }
    }

    /// Undoes what it has written to the database. If the notification's id is there, the next attempt counts as new.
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
            Some(_) => Step::Remember,
            None if self.uses_redis => Step::SetId(of),
            None => self.believe(of.trade),
        }
    }

    /// Goes on after the step that has just ended. A notification leaves the inbox only when its work is done.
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
                Attempts::NewPayment => Api::Create(TradeNo::Second),
            })),
            (Step::AddOrder, _) if commits_first => Step::Commit(Then::Call(create)),
            (Step::AddOrder, _) => Step::Call(create),
            (Step::Remember | Step::SetId(_), Heard::Changed(false)) => work.undo(Then::Done),
            (Step::Remember | Step::SetId(_), _) => self.believe(work.trade),
            (Step::Pack, _) => Step::Set(Status::Paid),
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

    /// Begins to write down what the provider has said.
    fn believe(self, trade: Trade) -> Step {
        match trade {
            Trade::Paid if self.completion == Completion::CheckFirst => Step::Read(Locking::No),
            Trade::Paid => Step::Set(Status::Paid),
            Trade::Expired => Step::Set(Status::Cancelled),
            _ if self.older == Older::AskProvider => Step::Read(Locking::ForUpdate),
            _ => Step::Set(Status::Processing),
        }
    }

    /// Decides about an order that the provider has the money for.
    fn on_paid_order(self, work: Work, status: Option<Status>) -> Step {
        let refund = work.undo(Then::Call(Api::Refund(work.no())));
        match status {
            Some(Status::Open | Status::Processing)
                if self.completion == Completion::CheckFirst =>
            {
                Step::Pack
            }
            Some(Status::Open | Status::Processing) => Step::Set(Status::Paid),
            Some(Status::Cancelled) | None if work.task == Task::Reconcile => refund,
            Some(Status::Cancelled) if self.refunds => refund,
            None if self.early != Early::AcceptUnknown => work.undo(Then::Fail),
            _ => work.done(),
        }
    }

    /// Decides about an order that is not known to be paid.
    fn on_order(self, work: Work, status: Status) -> Step {
        let query = Step::Call(Api::Query(work.no()));
        match (work.task, status) {
            (_, Status::Cancelled | Status::Refunded) => work.done(),
            _ if work.notification().is_some() => query,
            (Task::Expire, Status::Open) if self.closes => Step::Call(Api::Close(TradeNo::First)),
            (Task::Expire, Status::Open) => Step::Set(Status::Cancelled),
            (_, Status::Open | Status::Processing) if self.asks => query,
            _ => work.done(),
        }
    }

    fn on_payment(self, work: Work, api: Api, trade: Trade) -> Step {
        let is_notified = work.notification().is_some();
        match (api, trade) {
            (Api::Create(_), _) if work.in_transaction => Step::Finish,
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
            (Api::Close(_), Trade::Paid) if self.asks => self.believe(trade),
            (Api::Query(_), Trade::Processing) if is_notified => Step::Set(Status::Processing),
            // After a notification that is out of date, “paid” has its own.
            (Api::Query(_), Trade::Paid) if !is_notified => self.believe(trade),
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
            | Step::Done
            | Step::Fail => return None,
        })
    }

    /// Returns the condition on the old status of an UPDATE to `new`.
    fn guard(self, new: Status) -> Option<Condition> {
        let old: &[Status] = match (new, self.completion) {
            (Status::Paid, Completion::Conditional) => &[Status::Open, Status::Processing],
            (Status::Paid, Completion::Always) => &[Status::Open, Status::Processing, Status::Paid],
            (Status::Paid, Completion::CheckFirst) => return None,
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
