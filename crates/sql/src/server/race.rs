//! Finds the anomaly in a history of statements: a call commits on the strength of a result that another has changed.
//!
//! A result is out of date if the same statement, run alone on the committed rows, gives another one after the rival's
//! commit than before it. So a sum, or a search that found nothing, counts like the read of a row.

use faultline_kernel::Rare;

use super::choice::Candidate;
use super::rows::Spot;
use super::{Answer, OBSERVER, Server};
use crate::Finding;
use crate::tree::{Action, Advisory, Expr, Recipe, Sql};

/// A statement that has been answered.
#[derive(Clone, Debug)]
pub struct Executed {
    pub call: usize,
    /// The step of the run in which the server answered.
    pub step: usize,
    pub sql: Sql,
    pub answer: Answer,
    /// The rows that it took where their order was open.
    pub picked: Vec<Candidate>,
}

/// A commit, with the rows before and after it.
#[derive(Clone)]
pub struct Committed {
    pub call: usize,
    pub step: usize,
    before: Server,
    after: Server,
}

/// The statements and commits of all calls, in their order.
#[derive(Default)]
pub struct SqlHistory {
    statements: Vec<Executed>,
    commits: Vec<Committed>,
}

/// The kind of a [`Race`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RaceKind {
    /// The write replaces the rival's change by a value that was computed from the old one.
    LostUpdate,
    /// Both calls change the same row, and the later one would not have if it had seen the earlier.
    CheckThenAct,
    /// The calls change different rows, so no write waits for the other.
    WriteSkew,
    /// A guarded write finds no row any more, and the call commits its other writes all the same.
    UncheckedRowCount,
}

/// A call that has committed although a rival had changed what it relied on.
pub struct Race {
    pub kind: RaceKind,
    /// The statement whose result the rival's commit has changed.
    pub read: Executed,
    /// The write that relies on `read`. It is `read` itself if that statement both checks and writes.
    pub write: Executed,
    pub commit: Committed,
    pub rival: Committed,
    /// The rival's last write before its commit.
    pub rival_write: Executed,
}

impl SqlHistory {
    /// Notes an answered statement, given the durable server before and after its step.
    pub fn note(&mut self, executed: Executed, before: &Server, after: &Server) {
        let Executed { call, step, .. } = executed;
        if matches!(executed.answer, Answer::Done("COMMIT", _)) {
            self.commits.push(Committed {
                call,
                step,
                before: before.clone(),
                after: after.clone(),
            });
        }
        self.statements.push(executed);
    }

    /// Finds the race of the last commit that had one.
    pub fn race(&self, recipe: &Recipe) -> Option<Race> {
        let mut commits = self.commits.iter().enumerate().rev();
        commits.find_map(|(nth, commit)| {
            let own = self.leading_to(commit);
            let rivals = self.commits[..nth].iter().rev().filter(|rival| rival.call != commit.call);
            let pairs = rivals.flat_map(|rival| own.iter().rev().map(move |read| (rival, *read)));
            let used = pairs.filter(|(_, read)| !recipe.unused_reads.contains(&read.sql.line()));
            let races = used.filter_map(|(rival, read)| {
                let (kind, write) = classified(read, &own, rival)?;
                let rival_write =
                    self.leading_to(rival).into_iter().rfind(|it| it.has_written())?;
                let [read, write, rival_write] = [read, write, rival_write].map(Executed::clone);
                let (commit, rival) = (commit.clone(), rival.clone());
                Some(Race { kind, read, write, commit, rival, rival_write })
            });
            // A guard that nobody looks at explains more than the stale read which it was meant to mend.
            races.min_by_key(|race| race.kind != RaceKind::UncheckedRowCount)
        })
    }

    /// Finds the last release of a named lock by a call, up to a step.
    pub fn advisory_unlock(&self, call: usize, step: usize) -> Option<&Executed> {
        self.statements.iter().rfind(|executed| {
            matches!(executed.sql.command.action, Action::Advisory(Advisory::Unlock, _))
                && executed.call == call
                && executed.step <= step
        })
    }

    /// Lists a call's statements up to a commit, since its last rollback.
    fn leading_to(&self, commit: &Committed) -> Vec<&Executed> {
        let own =
            self.statements.iter().filter(|it| it.call == commit.call && it.step <= commit.step);
        let mut own: Vec<_> = own.rev().take_while(|it| it.sql.keyword() != "ROLLBACK").collect();
        own.reverse();
        own
    }
}

/// Tells how `read` has raced with a rival's commit, and which of the call's `own` statements relies on it.
fn classified<'a>(
    read: &'a Executed,
    own: &[&'a Executed],
    rival: &Committed,
) -> Option<(RaceKind, &'a Executed)> {
    let is_query = matches!(read.sql.command.action, Action::Select(_));
    if !is_query && !read.sql.writes() {
        return None;
    }
    let (before, after) = (rival.before.alone(read)?.0, rival.after.alone(read)?.0);
    if before == after {
        return None;
    }
    // MySQL does not count a row that has the new value already, though that write may be the lost update.
    let has_matched = |write: &&Executed| {
        write.has_written()
            || write.sql.writes()
                && rival.after.alone(write).is_some_and(|(answer, _)| has_rows(&answer))
    };
    let mut writes = own.iter().copied().filter(has_matched);
    if read.answer == after && matches!(after, Answer::Done(_, Some(0))) {
        let next = writes.clone().find(|write| write.step > read.step).or(writes.next_back())?;
        return (!read.sql.command.is_counted).then_some((RaceKind::UncheckedRowCount, next));
    }
    // A query may have seen the call's own writes, and then equals neither result.
    let is_stale =
        read.answer == before || is_query && read.step < rival.step && read.answer != after;
    if !is_stale {
        return None;
    }
    let theirs = rival.before.changed_in(&rival.after);
    let is_on_shared_row = |write: &&Executed| {
        let ours = rival.before.alone(write).map(|(_, end)| rival.before.changed_in(&end));
        ours.is_some_and(|ours| ours.iter().any(|spot| theirs.contains(spot)))
    };
    let mut later = writes.clone().filter(|write| write.step >= read.step);
    let mut on_shared_rows = later.clone().filter(is_on_shared_row);
    if let Some(write) = on_shared_rows.clone().find(|write| write.overwrites()) {
        Some((RaceKind::LostUpdate, write))
    } else if let Some(write) = on_shared_rows.next() {
        Some((RaceKind::CheckThenAct, write))
    } else {
        Some((RaceKind::WriteSkew, later.next().or(writes.next_back())?))
    }
}

fn has_rows(answer: &Answer) -> bool {
    match answer {
        Answer::Done(_, count) => *count != Some(0),
        Answer::Rows(rows) => !rows.is_empty(),
        Answer::Failed(_) | Answer::Refused(_) | Answer::Fires(_) => false,
    }
}

impl Server {
    /// Runs a statement by itself on the committed rows, counting the rows that it matches, and picking the same if it can.
    /// Returns its answer, and the server after it.
    fn alone(&self, Executed { sql, picked, .. }: &Executed) -> Option<(Answer, Server)> {
        let mut server = self.durable();
        server.counts_matched.0 = true;
        let sql = Sql { returned: Rare(None), ..sql.clone() };
        let answer = server.execute(OBSERVER, &sql);
        let answer = server.decide(answer, &mut |now, _| now.place_among(picked).unwrap_or(0))?;
        Some((answer, server))
    }

    /// Lists the committed rows that are different in `later`.
    fn changed_in(&self, later: &Server) -> Vec<Spot> {
        let all = later.rows.keys().chain(self.rows.keys());
        all.filter(|spot| self.rows.get(*spot) != later.rows.get(*spot)).cloned().collect()
    }
}

impl Executed {
    /// Says what a query has found, unless its values say that.
    pub fn finding(&self) -> Option<Finding> {
        let Answer::Rows(rows) = &self.answer else { return None };
        let Some(row) = rows.first() else { return Some(Finding::Row(false)) };
        Finding::of(&self.sql.command, row)
    }

    fn has_written(&self) -> bool {
        self.sql.writes() && has_rows(&self.answer)
    }

    /// Tells whether an `UPDATE` sets a column from the call's variables, whatever the row holds by then.
    fn overwrites(&self) -> bool {
        let Action::Change(change) = &self.sql.command.action else { return false };
        change.set.iter().any(|(_, value)| {
            !value.has_column() && value.any(&mut |part| matches!(part, Expr::Variable(_)))
        })
    }
}

impl Committed {
    /// Names the rows that the commit has inserted or changed, such as `accounts (id 1, balance 30)`.
    pub fn new_rows(&self) -> Vec<String> {
        let old = self.before.committed_rows();
        let new = self.after.committed_rows().into_iter().filter(|row| !old.contains(row));
        new.map(|(table, values)| self.after.schema.tables[table].name_row(&values)).collect()
    }
}
