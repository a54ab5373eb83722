//! Transactions: their beginning and end, their savepoints, and what an error does to them.

use faultline_kernel::Rare;
use litemap::LiteMap;

use super::answer::{Answer, Fault};
use super::choice::Choice;
use super::modes::Timeouts;
use super::postgres::{Deferred, Overtaken};
use super::rows::{Rows, Spot};
use super::run::{Attempt, Memo, Run, Stop, fail};
use super::skips::Skips;
use super::triggers::Suspended;
use super::writers::Writers;
use super::{Server, Unhashed};
use crate::Session;
use crate::tree::{Action, Engine, Kept, Level, Refusal, Sql, Strength, TableLock};

/// The state of a session that outlasts its transactions.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Connection {
    pub session: Session,
    pub level: Option<Level>,
    /// MySQL's `SET TRANSACTION`, which is for the next transaction alone.
    pub next_level: Option<Level>,
    pub next_is_read_only: Rare<bool>,
    pub last_insert_id: i128,
    /// In milliseconds; 0 unless the session has set one.
    pub lock_timeout: Rare<u32>,
    /// Sorted, with a name as often as it was locked.
    pub advisory: Vec<String>,
}

impl Connection {
    pub(super) fn new(session: Session) -> Connection {
        Connection {
            session,
            level: None,
            next_level: None,
            next_is_read_only: Rare(false),
            last_insert_id: 0,
            lock_timeout: Rare(0),
            advisory: Vec::new(),
        }
    }
}

/// The part of a transaction that a rollback to a savepoint restores. InnoDB restores only the first three.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Work {
    pub writes: Rows,
    /// The steps of the call that have changed a row.
    pub steps: Unhashed<Vec<usize>>,
    /// The transaction's session, once it has written.
    pub writer: Writers,
    pub skips: Skips,
    /// The last versions of rows that were deleted, even if their keys are in use again.
    pub deleted: Rows,
    /// The rows that were deleted without an update before.
    pub vanished: Vec<Spot>,
    pub row_locks: LiteMap<Spot, Strength>,
    /// The rows that were written under `FOR UPDATE`'s lock. A lock taken afterwards does not count.
    pub keys_updated: Vec<Spot>,
    pub deferred: Deferred,
    pub timeouts: Rare<Timeouts>,
    pub advisory: Vec<String>,
    /// PostgreSQL's table locks, sorted.
    pub tables: Rare<Vec<TableLock>>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Savepoint {
    name: String,
    work: Work,
    /// The number of versions that a serializable transaction had written.
    versions: usize,
    has_queried: bool,
    /// The number of statements that were suspended.
    depth: Rare<usize>,
}

/// A statement that has begun.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Running {
    pub sql: Sql,
    pub journal: Vec<Memo>,
    /// The transaction's writes before the statement.
    before: Rows,
    /// The keys that the statement has written in PostgreSQL.
    pub written: Vec<Spot>,
    /// A row that PostgreSQL has stored, and the first index that still lacks it.
    pub entering: Option<(Spot, usize)>,
    /// The advisory lock that the statement has queued for.
    pub wants: Option<String>,
    /// The table lock that the statement has queued for.
    pub wants_table: Rare<Option<TableLock>>,
    /// The rows among which the statement waits for a pick. They follow from its journal.
    pub choice: Unhashed<Option<Choice>>,
}

impl Running {
    pub(super) fn new(sql: &Sql, before: &Rows) -> Running {
        let (sql, before) = (sql.clone(), before.clone());
        Running {
            sql,
            journal: Vec::new(),
            before,
            written: Vec::new(),
            entering: None,
            wants: None,
            wants_table: Rare(None),
            choice: Unhashed(None),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Transaction {
    pub session: Session,
    pub level: Level,
    /// Whether it began with `BEGIN`.
    pub is_explicit: bool,
    pub is_read_only: Rare<bool>,
    /// Whether PostgreSQL accepts only a rollback.
    has_failed: bool,
    /// Whether PostgreSQL has run a query, which fixes the level; in MySQL, whether InnoDB takes part.
    pub has_queried: bool,
    pub snapshot: Option<Rows>,
    /// The rows that others have committed since PostgreSQL took the snapshot.
    pub overtaken: Overtaken,
    pub work: Work,
    savepoints: Vec<Savepoint>,
    pub running: Option<Running>,
    /// The statements whose triggers are running, from the outermost.
    pub suspended: Rare<Vec<Suspended>>,
    /// The [group](crate::tree::Command::snapshot_group) of the last statement.
    pub snapshot_group: Rare<usize>,
}

impl Transaction {
    pub(super) fn new(session: Session, level: Level) -> Transaction {
        Transaction {
            session,
            level,
            is_explicit: false,
            is_read_only: Rare(false),
            has_failed: false,
            has_queried: false,
            snapshot: None,
            overtaken: Overtaken::default(),
            work: Work::default(),
            savepoints: Vec::new(),
            running: None,
            suspended: Rare::default(),
            snapshot_group: Rare(0),
        }
    }

    pub(super) fn drop_snapshot(&mut self) {
        (self.snapshot, self.overtaken) = (None, Overtaken::default());
    }
}

impl Server {
    /// Tells whether PostgreSQL accepts only a rollback from the session.
    pub(crate) fn has_failed(&self, session: Session) -> bool {
        self.place(session).is_some_and(|place| self.open[place].has_failed)
    }

    /// Leaves a session in a failed transaction, after an error that the caller has found.
    pub(crate) fn fail(&mut self, session: Session) {
        self.disconnect(session);
        let failed = Transaction {
            is_explicit: true,
            has_failed: true,
            ..Transaction::new(session, self.level)
        };
        self.open.insert(self.open.partition_point(|open| open.session < session), failed);
    }

    /// Commits or discards a transaction's work, and releases its locks.
    pub(super) fn end(&mut self, place: usize, commits: bool) {
        let transaction = &mut self.open[place];
        let (session, work) = (transaction.session, std::mem::take(&mut transaction.work));
        transaction.drop_snapshot();
        transaction.savepoints.clear();
        transaction.suspended.0.clear();
        if commits {
            self.writers.add(work.writer);
            self.skips.add(&work.skips);
        }
        for (key, row) in work.writes.iter().filter(|_| commits) {
            match row {
                Some(_) => self.rows.insert(key.clone(), row.clone()),
                None => self.rows.remove(key),
            };
        }
        if self.engine() == Engine::MySql {
            return self.release_index_locks(session);
        }
        self.dependencies.end(session, commits);
        for other in self.open.iter_mut().filter(|_| commits) {
            if other.snapshot.is_some() {
                other.overtaken.note(&work);
            }
            for (_, overtaken) in other.suspended.0.iter_mut().flat_map(|outer| &mut outer.view) {
                overtaken.note(&work);
            }
        }
    }

    pub(super) fn connection(&mut self, session: Session) -> &mut Connection {
        let connections = &mut self.connections;
        let place = connections.partition_point(|known| known.session < session);
        if connections.get(place).is_none_or(|known| known.session != session) {
            connections.insert(place, Connection::new(session));
        }
        &mut connections[place]
    }
}

impl Run<'_> {
    pub(super) fn connection(&mut self) -> &mut Connection {
        self.server.connection(self.session)
    }

    /// Takes a newer snapshot for the rest of the statement, if the level is read committed.
    pub(super) fn renew_snapshot(&mut self) -> Attempt<()> {
        self.once(|run| {
            if run.own().level == Level::ReadCommitted {
                run.own_mut().drop_snapshot();
                run.take_snapshot();
            }
            Ok(())
        })
    }

    pub(super) fn take_snapshot(&mut self) {
        if self.own().snapshot.is_none() {
            self.own_mut().snapshot = Some(self.server.rows.clone());
        }
    }

    pub(super) fn statement(&mut self) -> Attempt<Answer> {
        let action = &self.sql.command.action;
        let has_failed = self.own().has_failed;
        match action {
            Action::Commit if !has_failed => {
                self.check_deferred()?;
                self.own_mut().is_explicit = false;
            }
            Action::Commit | Action::Rollback => {
                self.roll_back();
                return Ok(Answer::Done("ROLLBACK", None));
            }
            Action::RollbackTo(name) => {
                let nth = self.savepoint(name)?;
                self.restore(nth);
                self.own_mut().has_failed = false;
            }
            _ if has_failed => return fail(Fault::Aborted, ""),
            Action::Begin { level, takes_snapshot, is_read_only } => {
                self.begin(*level, *takes_snapshot)?;
                self.own_mut().is_read_only.update(*is_read_only);
            }
            Action::SetTransaction { level, is_read_only } => {
                self.set_transaction(*level, *is_read_only)?
            }
            Action::SetLockTimeout { millis, is_local } => {
                self.set_lock_timeout(*millis, *is_local)
            }
            Action::SetSession(level) => {
                let connection = self.connection();
                (connection.level, connection.next_level) = (Some(*level), None);
            }
            Action::Savepoint(_) if !self.own().is_explicit => {
                return Err(Refusal::new(
                    "SAVEPOINT needs BEGIN before it.",
                    "SAVEPOINT 之前需要 BEGIN。",
                    &[],
                )
                .into());
            }
            Action::Savepoint(name) => {
                let (is_postgres, versions) =
                    (self.is_postgres(), self.server.dependencies.versions(self.session));
                let own = self.own_mut();
                own.savepoints.retain(|older| is_postgres || older.name != *name);
                own.savepoints.push(Savepoint {
                    name: name.clone(),
                    work: own.work.clone(),
                    versions,
                    has_queried: own.has_queried,
                    depth: Rare(own.suspended.0.len()),
                });
            }
            Action::Release(name) => {
                let nth = self.savepoint(name)?;
                self.own_mut().savepoints.truncate(nth);
            }
            Action::LockTables { locks, waits } => self.lock_tables(locks, *waits)?,
            Action::Advisory(call, name) => {
                self.start_query(false)?;
                return Ok(Answer::Rows(vec![vec![self.advisory(*call, name)?]]));
            }
            Action::Select(select) => {
                let has_query = select.expressions().iter().any(|it| it.has_query());
                self.start_query(select.from.is_some() || has_query)?;
                let command = &self.sql.command;
                let rows = self.select(select, &[], None, command.kept)?;
                if rows.len() > 1 && command.sets_user_variables && command.kept != Kept::Last {
                    return fail(Fault::ManyRowsInto, "");
                }
                return Ok(Answer::Rows(rows.iter().map(|row| row.to_vec()).collect()));
            }
            Action::Insert(insert) => {
                self.start_query(true)?;
                return self.insert(insert);
            }
            Action::Change(change) => {
                self.start_query(true)?;
                return self.change(change);
            }
        }
        Ok(Answer::Done(self.sql.keyword(), None))
    }

    /// Takes PostgreSQL's snapshot. Only read committed takes it after the wait for a table. InnoDB takes its own at
    /// the first plain read.
    fn start_query(&mut self, uses_table: bool) -> Attempt<()> {
        if self.is_postgres() {
            if self.own().snapshot.is_none() && self.own().level == Level::Serializable {
                let is_read_only = self.own().is_read_only.0;
                self.server.dependencies.begin(self.session, is_read_only);
            }
            if self.own().level != Level::ReadCommitted {
                self.take_snapshot();
            }
            self.own_mut().has_queried = true;
            self.open_tables()?;
            self.take_snapshot();
        } else if uses_table {
            self.use_up_modes();
            self.own_mut().has_queried = true;
        }
        self.check_read_only()
    }

    /// Ends the effect of MySQL's `SET TRANSACTION` on later transactions.
    fn use_up_modes(&mut self) {
        let connection = self.connection();
        (connection.next_level, connection.next_is_read_only.0) = (None, false);
    }

    fn begin(&mut self, level: Option<Level>, takes_snapshot: bool) -> Attempt<()> {
        if self.own().is_explicit {
            return Err(Stop::Refuse(Refusal::new(
                "A transaction is already open here. End it before the next BEGIN.",
                "这里已经有一个未结束的事务。请先结束它，再执行 BEGIN。",
                &[],
            )));
        }
        self.use_up_modes();
        let own = self.own_mut();
        (own.is_explicit, own.level) = (true, level.unwrap_or(own.level));
        own.has_queried = takes_snapshot;
        if takes_snapshot && own.level == Level::RepeatableRead {
            self.take_snapshot();
        }
        Ok(())
    }

    /// Refuses a misplaced `SET TRANSACTION`: if every call failed at it, the recipe would look safe.
    fn set_transaction(&mut self, level: Option<Level>, is_read_only: Option<bool>) -> Attempt<()> {
        let own = self.own();
        match (self.is_postgres(), own.is_explicit) {
            (true, true) if !own.has_queried && own.savepoints.is_empty() => {
                let own = self.own_mut();
                own.level = level.unwrap_or(own.level);
                own.is_read_only.update(is_read_only);
            }
            (false, false) => {
                let connection = self.connection();
                connection.next_level = level.or(connection.next_level);
                connection.next_is_read_only.update(is_read_only);
            }
            _ => {
                return Err(Stop::Refuse(Refusal::new(
                    "SET TRANSACTION works only right after BEGIN in PostgreSQL, and only before BEGIN in MySQL.",
                    "SET TRANSACTION 在 PostgreSQL 中必须紧跟 BEGIN，在 MySQL 中必须写在 BEGIN 之前。",
                    &[],
                )));
            }
        }
        Ok(())
    }

    fn savepoint(&self, name: &str) -> Attempt<usize> {
        let found = self.own().savepoints.iter().rposition(|savepoint| savepoint.name == name);
        found.map_or_else(|| fail(Fault::NoSavepoint, name), Ok)
    }

    /// Returns to a savepoint. PostgreSQL releases the later locks; InnoDB keeps them.
    fn restore(&mut self, nth: usize) {
        let Savepoint { work, versions, has_queried, depth, .. } =
            self.own().savepoints[nth].clone();
        self.own_mut().suspended.0.truncate(depth.0);
        self.own_mut().savepoints.truncate(nth + 1);
        if self.is_postgres() {
            self.own_mut().work = work;
            self.server.dependencies.forget_versions(self.session, versions);
        } else if has_queried {
            self.own_mut().work.steps = work.steps;
            self.own_mut().work.writer = work.writer;
            self.undo(work.writes);
        } else {
            // InnoDB does not know a savepoint from before its first statement, and rolls back fully.
            let savepoints = std::mem::take(&mut self.own_mut().savepoints);
            self.server.end(self.place, false);
            (self.own_mut().savepoints, self.own_mut().has_queried) = (savepoints, false);
        }
    }

    pub(super) fn commit(&mut self) -> Attempt<()> {
        self.server.dependencies.check(self.session)?;
        if let Some(millis) = self.own().work.timeouts.0.after_commit {
            self.connection().lock_timeout.0 = millis;
        }
        self.server.end(self.place, true);
        Ok(())
    }

    pub(super) fn roll_back(&mut self) {
        self.own_mut().is_explicit = false;
        self.server.end(self.place, false);
    }

    /// Cleans up after an error. PostgreSQL aborts the transaction; MySQL mostly only the statement.
    pub(super) fn recover(&mut self, fault: Fault) {
        let is_last = !self.own().is_explicit || matches!(self.sql.command.action, Action::Commit);
        if is_last || !self.is_postgres() && fault == Fault::Deadlock {
            self.roll_back();
        } else if self.is_postgres() {
            match self.own().savepoints.len().checked_sub(1) {
                Some(last) => self.restore(last),
                None => self.server.end(self.place, false),
            }
            self.own_mut().has_failed = true;
        } else {
            self.server.innodb.withdraw(self.session);
            let before = std::mem::take(&mut self.running().before);
            self.undo(before);
        }
    }
}
