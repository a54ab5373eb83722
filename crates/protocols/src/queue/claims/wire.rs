//! What workers and the bank's database say to each other.

use std::fmt;

use faultline_arenas::ledger::PaymentId;
use faultline_arenas::queue::worker::Token;
use faultline_arenas::queue::{AMOUNT, bank, short};
use faultline_arenas::wording::{MessageWords, Phrase, Worded, says};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, Deadline, Offset, Span};

/// A request to the database. Each runs as one transaction.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Statement {
    /// Adds jobs. A job that exists already stays as it is.
    Insert(Vec<PaymentId>),
    /// Claims the first job that is waiting, or whose claim has expired.
    Claim(Token, Lease),
    /// Extends a claim, if the worker still owns it.
    Extend(Token, PaymentId, Lease),
    /// Credits the top-up and ends the job. With the flag set, does so only if the worker still owns the claim.
    End(Token, PaymentId, bool),
}

/// The length of a claim, and the clock that measures it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Lease {
    pub(super) length: Span,
    /// The error of the worker's clock, or `None` if the database reads its own.
    pub(super) clock: Option<Offset>,
}

impl Lease {
    /// Returns the end of a claim that begins now.
    pub(super) fn begin(self) -> Deadline {
        Deadline::after(self.length, self.clock.unwrap_or_default())
    }

    /// Tells whether the claim has expired by the worker's clock, or by the database's if `clock` is `None`. Extends a
    /// running `claim` if that clock is the slowest to read it so far.
    pub(super) fn finds_over(self, claim: &mut Deadline) -> bool {
        claim.read(self.clock.unwrap_or_default()).is_zero()
    }

    /// Returns the SQL for the current time: the database's function, or a parameter from the worker.
    fn now(self) -> &'static str {
        if self.clock.is_some() { ":now" } else { "now()" }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Answer {
    Inserted,
    To(Token, Outcome),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Outcome {
    Claimed(Option<PaymentId>),
    /// Whether the worker still owned the claim, and so extended it.
    Extended(bool),
    /// Whether the statement ended the job and credited the top-up.
    Ended(bool),
}

impl Dated for Statement {}
impl Dated for Answer {}

impl fmt::Display for Statement {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Statement::Insert(jobs) => {
                let rows: Vec<String> = jobs.iter().map(|job| format!("({job})")).collect();
                write!(f, "INSERT INTO jobs VALUES {} ON CONFLICT DO NOTHING", rows.join(", "))
            }
            Statement::Claim(by, lease) => {
                let (now, length) = (lease.now(), lease.length);
                write!(
                    f,
                    "UPDATE jobs SET claimed_by = '{by}', claimed_until = {now} + '{length}' "
                )?;
                write!(f, "WHERE NOT done AND claimed_until <= {now} LIMIT 1")
            }
            Statement::Extend(by, job, lease) => {
                let (now, length) = (lease.now(), lease.length);
                write!(f, "UPDATE jobs SET claimed_until = {now} + '{length}' ")?;
                write!(f, "WHERE id = {job} AND claimed_by = '{by}'")
            }
            Statement::End(by, job, checked) => {
                let credit = "UPDATE accounts SET balance = balance +";
                let (owner, amount) = (bank::owner(*job), AMOUNT.0);
                let end = format!("UPDATE jobs SET done = true WHERE id = {job}");
                if *checked {
                    write!(
                        f,
                        "WITH mine AS ({end} AND claimed_by = '{by}' AND NOT done RETURNING id) "
                    )?;
                    write!(f, "{credit} {amount} FROM mine WHERE owner = '{owner}'")
                } else {
                    write!(f, "{end}; {credit} {amount} WHERE owner = '{owner}'")
                }
            }
        }
    }
}

impl Worded for Statement {
    fn words(&self) -> MessageWords {
        let means = match self {
            Statement::Insert(_) => {
                Text::new("puts the batch into the jobs table at {}", "把这批任务写入 {} 的任务表")
            }
            Statement::Claim(_, Lease { clock: None, .. }) => {
                Text::new("asks {} for the first free job", "向 {} 认领第一个空闲任务")
            }
            Statement::Claim(..) => Text::new(
                "asks {} for the first job that is free by the worker’s clock",
                "按自己的时钟，向 {} 认领第一个空闲任务",
            ),
            Statement::Extend(..) => Text::new("asks {} to extend its claim", "请 {} 延长认领"),
            Statement::End(_, _, true) => Text::new(
                "tells {} to credit the top-up and end the job, if the worker still has it",
                "让 {} 入账并结束任务，前提是任务仍归自己",
            ),
            Statement::End(_, _, false) => {
                Text::new("tells {} to credit the top-up and end the job", "让 {} 入账并结束任务")
            }
        };
        MessageWords::new(self.to_string(), means)
    }

    fn short(&self) -> Phrase {
        match self {
            Statement::Insert(_) => short::TASKS.into(),
            Statement::Claim(..) => short::NEXT.into(),
            Statement::Extend(_, job, _) => short::renew(*job),
            Statement::End(_, job, _) => short::credit(*job),
        }
    }
}

impl Worded for Answer {
    fn words(&self) -> MessageWords {
        match self {
            Answer::Inserted => {
                says!("INSERT", "tells {} that the jobs are there", "告诉 {} 任务已写入")
            }
            Answer::To(_, Outcome::Claimed(Some(job))) => {
                says!(
                    "UPDATE 1 ({job})",
                    "gives {} the job that it has claimed",
                    "把认领到的任务交给 {}"
                )
            }
            Answer::To(_, Outcome::Claimed(None)) => {
                says!("UPDATE 0", "tells {} that no job is free", "告诉 {} 没有空闲的任务")
            }
            Answer::To(_, Outcome::Extended(true) | Outcome::Ended(true)) => {
                says!("UPDATE 1", "tells {} that it is done", "告诉 {} 已执行")
            }
            Answer::To(_, Outcome::Extended(false) | Outcome::Ended(false)) => {
                says!("UPDATE 0", "tells {} that it has lost the job", "告诉 {} 任务已经不归它了")
            }
        }
    }

    fn short(&self) -> Phrase {
        let Answer::To(_, outcome) = self else { return short::QUEUED.into() };
        Phrase::from(match outcome {
            Outcome::Claimed(Some(job)) => return short::task(*job),
            Outcome::Claimed(None) => short::NO_TASK,
            Outcome::Extended(true) => short::OK,
            Outcome::Ended(true) => short::CREDITED,
            Outcome::Extended(false) | Outcome::Ended(false) => Text::new("not yours", "已不归你"),
        })
    }
}
