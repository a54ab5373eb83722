//! One attempt at a statement.
//!
//! A statement that waits keeps a journal of its finished parts. When woken it starts again, and
//! [`Run::once`] answers those parts from the journal. Really scanning again would find rows that
//! InnoDB misses.

use super::answer::{Answer, Failure, Fault, Fired};
use super::innodb::Taken;
use super::rows::{Row, Rows, Spot, row_at};
use super::transaction::{Running, Transaction};
use super::triggers::Queued;
use super::unknown::Unknown;
use super::{Abort, Server};
use crate::Session;
use crate::tree::{Action, Datum, Engine, Place, Refusal, Schema, Sql};

/// The most scans and rows in one statement. Joins and correlated subqueries multiply them.
const MAX_WORK: usize = 5_000;

/// A lock that a statement waits for.
#[derive(PartialEq)]
pub(super) enum Wanted {
    /// A row, by its key.
    Row(Spot),
    /// The gap before an index entry.
    Gap(Spot),
    Advisory(String),
    Table(usize),
    /// No lock, but the choice of a row.
    Pick,
}

pub(super) struct Wait {
    pub wanted: Wanted,
    /// Sorted.
    pub holders: Vec<Session>,
}

/// A reason why a statement gets no further.
pub(super) enum Stop {
    Wait(Wait),
    Fail(Fault, String),
    Refuse(Refusal),
    Unknown(Unknown),
    Fire(Box<Fired>),
}

impl From<Refusal> for Stop {
    fn from(refusal: Refusal) -> Stop {
        Stop::Refuse(refusal)
    }
}

pub(super) type Attempt<T> = Result<T, Stop>;

pub(super) fn fail<T>(fault: Fault, subject: &str) -> Attempt<T> {
    Err(Stop::Fail(fault, subject.to_owned()))
}

/// A type that the journal can hold.
pub(super) trait Journaled: Clone + Default {
    fn into_memo(self) -> Memo;
    fn from_memo(memo: &Memo) -> Self;
}

macro_rules! memos {
    ($($variant:ident($held:ty)),*) => {
        /// The result of a finished part of a statement.
        #[derive(Clone, Debug, PartialEq, Eq, Hash)]
        pub(super) enum Memo {
            $($variant($held)),*
        }

        $(impl Journaled for $held {
            fn into_memo(self) -> Memo {
                Memo::$variant(self)
            }

            fn from_memo(memo: &Memo) -> Self {
                if let Memo::$variant(held) = memo { held.clone() } else { Self::default() }
            }
        })*
    };
}

memos!(
    Done(()),
    Flag(bool),
    Row(Row),
    Found(Option<Row>),
    List(Vec<Row>),
    Taken(Taken),
    Writes(Rows),
    Nth(usize)
);

pub(super) struct Run<'a> {
    pub server: &'a mut Server,
    pub schema: &'a Schema,
    pub sql: &'a Sql,
    pub session: Session,
    /// The transaction's place in `server.open`.
    pub place: usize,
    /// The number of journaled parts that this attempt has passed.
    parts: usize,
    work: usize,
    /// The number of ways in which this attempt could have picked its rows.
    pub outcomes: usize,
    /// The number of rows that this attempt has updated to the values that they had.
    pub unchanged: usize,
    /// The parents' columns and values that PostgreSQL looks for when the statement has written all rows.
    pub parents: Vec<(Place, Datum)>,
    pub queued: Vec<Queued>,
}

impl<'a> Run<'a> {
    pub(super) fn new(
        server: &'a mut Server,
        schema: &'a Schema,
        sql: &'a Sql,
        place: usize,
    ) -> Self {
        let session = server.open[place].session;
        Run {
            server,
            schema,
            sql,
            session,
            place,
            parts: 0,
            work: 0,
            outcomes: 1,
            unchanged: 0,
            parents: Vec::new(),
            queued: Vec::new(),
        }
    }

    pub(super) fn is_postgres(&self) -> bool {
        self.schema.engine == Engine::Postgres
    }

    pub(super) fn own(&self) -> &Transaction {
        &self.server.open[self.place]
    }

    pub(super) fn own_mut(&mut self) -> &mut Transaction {
        &mut self.server.open[self.place]
    }

    pub(super) fn running(&mut self) -> &mut Running {
        let sql = self.sql;
        self.own_mut().running.get_or_insert_with(|| Running::new(sql, &Rows::new()))
    }

    /// Returns the newest version of a row that is committed or the transaction's own.
    pub(super) fn current(&self, key: &Spot) -> Option<Row> {
        match self.own().work.writes.get(key) {
            Some(written) => written.clone(),
            None => row_at(&self.server.rows, key).cloned(),
        }
    }

    /// Does `part`, unless an earlier attempt finished it. Parts must not nest.
    pub(super) fn once<T: Journaled>(
        &mut self,
        part: impl FnOnce(&mut Self) -> Attempt<T>,
    ) -> Attempt<T> {
        let nth = self.parts;
        self.parts += 1;
        if let Some(memo) = self.running().journal.get(nth) {
            return Ok(T::from_memo(memo));
        }
        let result = part(self)?;
        self.remember(result.clone().into_memo());
        Ok(result)
    }

    fn remember(&mut self, memo: Memo) {
        self.running().journal.push(memo);
        self.server.innodb.withdraw(self.session);
    }

    pub(super) fn spend(&mut self, work: usize) -> Attempt<()> {
        self.work += work;
        if self.server.is_bounded && self.work > MAX_WORK {
            return Err(Stop::Refuse(Refusal::new(
                "This statement reads more than {} rows. Use fewer rows or joins.",
                "这条语句读取的行数超过了 {}。请减少行数或连接。",
                &[&MAX_WORK.to_string()],
            )));
        }
        Ok(())
    }

    /// Runs or aborts the statement, and ends a transaction that consists of it alone.
    pub(super) fn answer(mut self, abort: Option<Abort>) -> Result<Answer, Wait> {
        let is_get_lock =
            !self.is_postgres() && matches!(self.sql.command.action, Action::Advisory(..));
        let mut outcome = match abort {
            None => self.statement(),
            Some(Abort::Deadlock) if is_get_lock => fail(Fault::UserLockDeadlock, ""),
            Some(Abort::Deadlock) => fail(Fault::Deadlock, ""),
            Some(Abort::LockTimeout) if is_get_lock => {
                Ok(Answer::Rows(vec![vec![Datum::whole(0)]]))
            }
            Some(Abort::LockTimeout) => fail(Fault::LockTimeout, ""),
        };
        if outcome.is_ok() && !self.own().is_explicit {
            outcome = self.commit().and(outcome);
        }
        match outcome {
            Ok(answer) => Ok(answer),
            Err(Stop::Wait(wait)) => Err(wait),
            Err(Stop::Fail(fault, subject)) => {
                self.recover(fault);
                Ok(Answer::Failed(Failure { engine: self.schema.engine, fault, subject }))
            }
            Err(Stop::Fire(fired)) => {
                self.suspend();
                Ok(Answer::Fires(fired))
            }
            Err(Stop::Refuse(refusal)) => Ok(self.refuse(refusal)),
            Err(Stop::Unknown(unknown)) => Ok(self.refuse(self.refusal_for(&unknown))),
        }
    }

    fn refuse(&mut self, refusal: Refusal) -> Answer {
        self.roll_back();
        Answer::Refused(refusal.at(self.sql.line()))
    }
}
