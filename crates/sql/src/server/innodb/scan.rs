//! InnoDB's reads: from the snapshot, or a walk along an index that locks what it meets.
//!
//! Rows lie only in indexes, so their order is open only where the plan is, or where MySQL sorts:
//! - A tie in a sort is open, as its manual says in 10.2.1.19 "LIMIT Query Optimization".
//! - A plain read without `ORDER BY` is open if two indexes that could serve it order its rows differently.
//! - A locking scan that needs no sort follows the index that the model assumes for its locks. Another row would not fit them.

use std::cmp::Ordering;

use super::Mode;
use crate::server::answer::Fault;
use crate::server::choice::{Ranks, Taking};
use crate::server::plan::{Plan, as_test};
use crate::server::rows::{Row, Spot, row_at};
use crate::server::run::{Attempt, Run, Stop, fail};
use crate::server::select::{Purpose, Scan, Visit};
use crate::tree::{Busy, Datum, Expr, Level, Op, Order, Refusal, Select, Strength, Type};

/// The result of asking for an entry's lock.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) enum Taken {
    /// The entry is gone, or was skipped.
    #[default]
    Passed,
    /// The lock is new and came at once. Read committed gives it back if the row does not match.
    Fresh,
    Kept,
}

struct Walk<'w> {
    scan: &'w Scan<'w>,
    plan: &'w Plan,
    mode: Mode,
    descends: bool,
    /// Whether a secondary index has all that a shared read needs, so the row stays unlocked.
    is_covered: bool,
}

/// A way around locks that are not modelled, in English and in Chinese.
type Remedy = [&'static str; 2];

const ONE_TABLE: Remedy =
    ["Read one table, by `=` on a key.", "请只读一张表，并在键上用 `=` 查找。"];
const BY_KEY: Remedy = ["Find the rows by `=` on a key instead.", "请改为在键上用 `=` 查找。"];
const UNSORTED: Remedy = [
    "It may sort the rows or follow an index. Remove the ORDER BY; the LIMIT can stay.",
    "它可能先排序，也可能沿索引扫描。请去掉 ORDER BY，LIMIT 可以保留。",
];

fn uncertain_locks(what: &str, [en, zh]: Remedy) -> Stop {
    Stop::Refuse(Refusal::new(
        "InnoDB's locks for `{0}` depend on its query plan, and are not modelled. {1}",
        "InnoDB 对 `{0}` 加哪些锁取决于执行计划，模型不支持。{2}",
        &[what, en, zh],
    ))
}

/// Tells whether a query names no other columns than these.
fn covers(columns: &[usize], query: &Select) -> bool {
    let is_outside = &mut |part: &Expr| matches!(part, Expr::Column(nth) if !columns.contains(nth));
    !query.expressions().iter().any(|expr| expr.any(is_outside))
}

impl<'a> Run<'a> {
    /// Returns the mode in which a scan locks; `None` for a read from the snapshot.
    fn mode_of(&self, purpose: Purpose) -> Option<Mode> {
        let Purpose::Read(query) = purpose else { return Some(Mode::Exclusive) };
        let (own, command) = (self.own(), &self.sql.command);
        let locks_from = |level: Level| {
            own.level >= level
                && (level != Level::Serializable || own.is_explicit && !self.sql.is_autocommit.0)
        };
        let is_asked = query.lock.is_some();
        let (is_written, shares) = match &command.enclosing {
            None => (false, locks_from(command.action.shares_from())),
            // The enclosing statement has opened a table for each routine, in the strongest mode that the routine
            // needs. A read takes the weakest of these.
            Some(outer)
                if is_asked || outer.is_expression || own.level >= command.action.shares_from() =>
            {
                (
                    query.from.is_some_and(|table| outer.written.contains(&table)),
                    outer.shares_from.is_some_and(locks_from),
                )
            }
            Some(_) => (false, false),
        };
        if is_written || query.lock == Some(Strength::Update) {
            Some(Mode::Exclusive)
        } else {
            (is_asked || shares).then_some(Mode::Shared)
        }
    }

    pub(in crate::server) fn scan_innodb(
        &mut self,
        scan: &Scan,
        visit: Visit<'_, 'a>,
    ) -> Attempt<Ranks> {
        let (rows, is_settled) = match self.mode_of(scan.purpose) {
            Some(mode) => self.locking_scan(scan, mode, visit)?,
            None => {
                let rows = self.once(|run| {
                    let rows = run.visible(scan.table);
                    run.matching(rows, scan.filter)
                })?;
                let is_settled = scan.order.is_empty()
                    && (scan.seen.is_empty() || self.are_in_index_order(scan, &rows));
                (rows, is_settled)
            }
        };
        // A read that sorts has locked all rows by now.
        let taking = scan.taking(matches!(scan.purpose, Purpose::Write(_)));
        let taking = if is_settled { Taking { seen: Some(&[]), ..taking } } else { taking };
        let sorted = self.schema.ordered(rows, scan.order)?;
        let ranks =
            self.take_rows(sorted, taking, &mut |run, row| visit(run, row).map(|()| true))?;
        Ok(if is_settled { Ranks::new() } else { ranks })
    }

    /// Tells whether rows are in the order of every index that could find them, or that has all columns of their query.
    fn are_in_index_order(&self, scan: &Scan, rows: &[Row]) -> bool {
        let (table, Purpose::Read(query)) = (&self.schema.tables[scan.table], scan.purpose) else {
            return false;
        };
        table.indexes.iter().enumerate().all(|(nth, index)| {
            let columns = [&index.columns, table.key()].concat();
            let may_serve = nth == 0
                || scan.filter.any(&mut |part| *part == Expr::Column(columns[0]))
                || covers(&columns, query);
            let ascends = |[first, second]: &[Row; 2]| {
                columns.iter().find(|&&nth| first[nth] != second[nth]).is_some_and(|&nth| {
                    !matches!(table.columns[nth].of_type, Type::Enum(_))
                        && self.schema.compare(&first[nth], &second[nth]).is_ok_and(Ordering::is_lt)
                })
            };
            !may_serve || rows.array_windows().all(ascends)
        })
    }

    /// Locks and visits rows. Returns those that cannot be visited until all are found, and whether they are in order.
    fn locking_scan(
        &mut self,
        scan: &Scan,
        mode: Mode,
        visit: Visit<'_, 'a>,
    ) -> Attempt<(Vec<Row>, bool)> {
        let table = &self.schema.tables[scan.table];
        let mut plan = Plan::new(self.schema, scan.table, scan.filter)?;
        self.refuse_uncertain(scan, &plan)?;
        let columns = [&table.indexes[plan.index].columns, table.key()].concat();
        let sorts_by = |nth: usize| matches!(scan.order, [Order { by: Expr::Column(by), .. }] if *by == columns[nth]);
        let by_prefix = plan.depth == 1 && sorts_by(0);
        let within_prefix = plan.prefixes.len() == 1 && sorts_by(plan.depth);
        let is_reversed = scan.order.first().is_some_and(|order| order.descends);
        if by_prefix && is_reversed {
            plan.prefixes.reverse();
        }
        let is_in_order = scan.order.is_empty() || by_prefix || within_prefix;
        let (is_covered, moves_entries) = match scan.purpose {
            Purpose::Read(query) => (mode == Mode::Shared && covers(&columns, query), false),
            Purpose::Write(set) => (false, set.iter().any(|(column, _)| columns.contains(column))),
        };
        let descends = within_prefix && is_reversed && !plan.is_exact;
        let walk = Walk { scan, plan: &plan, mode, descends, is_covered };
        let mut left = scan.limit.filter(|_| is_in_order).unwrap_or(usize::MAX);
        let mut later = Vec::new();
        for prefix in &plan.prefixes {
            self.walk(&walk, prefix, &mut left, &mut |run, row| {
                if is_in_order && !moves_entries {
                    return visit(run, row);
                }
                later.push(row);
                Ok(())
            })?;
        }
        Ok((later, is_in_order))
    }

    /// Refuses a subquery that MySQL runs only once it has locked a row; the model would run it before.
    pub(in crate::server) fn refuse_late_subquery(
        &self,
        table: usize,
        filter: &Expr,
        purpose: Purpose,
    ) -> Attempt<()> {
        let indexes = &self.schema.tables[table].indexes;
        let finds_key = |it: &Expr| {
            as_test(it).is_some_and(|test| indexes.iter().any(|index| index.columns[0] == test.0))
        };
        let is_late = |it: &&Expr| it.has_column() && it.has_query() && !finds_key(it);
        if !self.is_postgres()
            && self.mode_of(purpose).is_some()
            && filter.conjuncts().iter().any(is_late)
        {
            return Err(Stop::Refuse(Refusal::new(
                "MySQL locks here, and comparing a column with a subquery is not modelled then. Read the value first, with INTO.",
                "MySQL 在这里会加锁，此时模型不支持把列和子查询做比较。请先用 INTO 把值读出来。",
                &[],
            )));
        }
        Ok(())
    }

    /// Refuses locking scans for which the model could lock more than MySQL, and so hide a race.
    fn refuse_uncertain(&self, scan: &Scan, plan: &Plan) -> Attempt<()> {
        let table = &self.schema.tables[scan.table];
        let name = |column: usize| table.columns[column].name.as_str();
        let is_indexed = |column| table.indexes.iter().any(|index| index.columns.contains(&column));
        if let Purpose::Read(query) = scan.purpose {
            let is_extreme = &mut |part: &Expr| {
                let Expr::Apply(Op::Min | Op::Max, of) = part else { return false };
                matches!(of[..], [Expr::Column(column)] if is_indexed(column))
            };
            if !query.joins.is_empty() {
                return Err(uncertain_locks("JOIN", ONE_TABLE));
            } else if query.is_correlated {
                return Err(uncertain_locks("(SELECT …)", ONE_TABLE));
            } else if query.expressions().iter().any(|expr| expr.any(is_extreme)) {
                return Err(uncertain_locks("MIN() / MAX()", BY_KEY));
            } else if let Some([Expr::Column(by), ..]) = query.group.as_deref()
                && plan.scans_everything()
                && table.indexes[1..].iter().any(|index| index.columns[0] == *by)
            {
                return Err(uncertain_locks(&format!("GROUP BY {}", name(*by)), BY_KEY));
            }
        }
        let used = &table.indexes[plan.index];
        if plan.index > 0 && !plan.bounds.is_empty() {
            return Err(uncertain_locks(
                &format!("{} < …", name(used.columns[plan.depth])),
                BY_KEY,
            ));
        }
        // These are the columns by which a cleverer plan could narrow the scan.
        let mut narrowing: Vec<usize> = used.columns.get(plan.depth).copied().into_iter().collect();
        if plan.scans_everything() {
            narrowing.extend(table.indexes.iter().map(|index| index.columns[0]));
        }
        for column in narrowing {
            let is_compared = &mut |part: &Expr| {
                let Expr::Apply(op, sides) = part else { return false };
                (op.compares() || matches!(op, Op::In | Op::IsNull | Op::Like(_)))
                    && sides[0] == Expr::Column(column)
            };
            if scan.filter.conjuncts().iter().any(|it| as_test(it).is_none() && it.any(is_compared))
            {
                return Err(uncertain_locks(
                    &format!("{} OR / NOT / IS NULL / LIKE", name(column)),
                    BY_KEY,
                ));
            }
            let first = scan.order.first().map(|order| &order.by);
            // An index has an enum in the order of its labels, and the model's in that of their texts.
            let ranks = matches!(first, Some(Expr::Apply(Op::Rank(_), of)) if of[..] == [Expr::Column(column)]);
            let sorts = ranks || first == Some(&Expr::Column(column));
            let is_followed =
                !ranks && scan.order.len() == 1 && used.columns.get(plan.depth) == Some(&column);
            if sorts && !is_followed && scan.limit.is_some() {
                return Err(uncertain_locks(
                    &format!("ORDER BY {} … LIMIT", name(column)),
                    UNSORTED,
                ));
            }
        }
        Ok(())
    }

    /// Finds the first entry after `last` that is at least on `side` of the range.
    fn ascend(
        &mut self,
        walk: &Walk,
        prefix: &[Datum],
        last: &Spot,
        side: Ordering,
    ) -> Attempt<Spot> {
        self.step(last, &|entries| {
            entries.iter().position(|it| it > last && walk.plan.side(&it.entry, prefix) >= side)
        })
    }

    fn descend(&mut self, last: &Spot) -> Attempt<Spot> {
        self.step(last, &|entries| entries.iter().rposition(|it| last.is_end() || it < last))
    }

    /// Moves to the entry that `find` picks in the index of `last`, or to the end.
    fn step(&mut self, last: &Spot, find: &dyn Fn(&[Spot]) -> Option<usize>) -> Attempt<Spot> {
        let entry: Row = self.once(|run| {
            let entries = run.server.innodb.entries(last);
            Ok(find(entries).map(|nth| entries[nth].entry.clone()).unwrap_or_default())
        })?;
        Ok(Spot { entry, ..*last })
    }

    /// Locks the range of one prefix, and visits the matching rows until none is `left` to find.
    fn walk(
        &mut self,
        walk: &Walk,
        prefix: &[Datum],
        left: &mut usize,
        visit: Visit<'_, 'a>,
    ) -> Attempt<()> {
        let (schema, &Walk { scan, plan, descends, .. }) = (self.schema, walk);
        let is_outside = |spot: &Spot| plan.side(&spot.entry, prefix).is_ne();
        // The empty entry also sorts before all others.
        let mut spot = Spot::end(scan.table, plan.index);
        if descends && *left > 0 {
            spot = self.ascend(walk, prefix, &spot, Ordering::Greater)?;
            self.once(|run| run.lock_gap(&spot))?;
            let last = self.descend(&spot)?;
            if plan.bounds.is_empty() && is_outside(&last) {
                // A search that finds nothing also locks the gap before the entry that it lands on.
                return if last.is_end() { Ok(()) } else { self.once(|run| run.lock_gap(&last)) };
            }
        }
        while *left > 0 {
            spot = if descends {
                self.descend(&spot)?
            } else {
                self.ascend(walk, prefix, &spot, Ordering::Equal)?
            };
            if descends && spot.is_end() {
                break;
            } else if !descends && is_outside(&spot) {
                return self.once(|run| run.lock_gap(&spot));
            }
            let is_on_bound = |op: Op| {
                let bound = |last: &Datum| plan.bounds.contains(&(op, last.clone()));
                !descends
                    && spot.entry.len() == prefix.len() + 1
                    && spot.entry.last().is_some_and(bound)
            };
            let with_gap = self.locks_gaps() && !plan.is_exact && !is_on_bound(Op::Ge);
            let entry_lock = self.once(|run| run.take(walk, &spot, with_gap))?;
            if entry_lock == Taken::Passed {
                continue;
            }
            let key = schema.key_at(&spot);
            let row = self.once(|run| Ok(run.current(&key)))?;
            if row.is_none_or(|row| schema.spot(scan.table, plan.index, &row) != spot) {
                // The entry is marked as deleted. The primary key cannot have a second one.
                self.give_back(walk, &[(entry_lock, &spot)])?;
                if plan.is_exact && plan.index == 0 {
                    break;
                }
                continue;
            }
            let locks_row = plan.index > 0 && !walk.is_covered;
            let row_lock =
                if locks_row { self.once(|run| run.take(walk, &key, false))? } else { Taken::Kept };
            match self.once(|run| Ok(run.current(&key)))? {
                Some(row) if row_lock != Taken::Passed && schema.holds(scan.filter, &row)? => {
                    visit(self, row)?;
                    *left -= 1;
                }
                _ => self.give_back(walk, &[(entry_lock, &spot), (row_lock, &key)])?,
            }
            if plan.is_exact || is_on_bound(Op::Le) || is_outside(&spot) {
                break;
            }
        }
        Ok(())
    }

    /// Releases the fresh locks on a row that does not match, if the level is read committed.
    fn give_back(&mut self, walk: &Walk, locks: &[(Taken, &Spot)]) -> Attempt<()> {
        if self.locks_gaps() {
            return Ok(());
        }
        self.once(|run| {
            for (_, spot) in locks.iter().filter(|lock| lock.0 == Taken::Fresh) {
                run.server.innodb.release(run.session, spot, walk.mode);
            }
            Ok(())
        })
    }

    /// Tells whether the newest version of an entry's row, committed or not, lacks the entry.
    fn is_marked_deleted(&self, spot: &Spot) -> bool {
        let key = self.schema.key_at(spot);
        let written = self.server.open.iter().find_map(|open| open.work.writes.get(&key));
        let newest = written.map_or(row_at(&self.server.rows, &key), Option::as_ref);
        newest.is_none_or(|row| self.schema.spot(spot.table, spot.index, row) != *spot)
    }

    fn take(&mut self, walk: &Walk, spot: &Spot, with_gap: bool) -> Attempt<Taken> {
        let (locks, &Walk { scan, plan, mode, .. }) = (&self.server.innodb, walk);
        let skips = matches!(scan.purpose, Purpose::Read(query) if query.busy == Busy::SkipLocked);
        if !locks.has(spot) || skips && self.must_skip(spot) {
            return Ok(Taken::Passed);
        }
        let has_waited = locks.asked.iter().any(|asked| asked.lock.session == self.session);
        if !has_waited && !locks.blockers(self.session, spot, mode).is_empty() {
            match scan.purpose {
                _ if skips => {
                    self.note_skip(spot);
                    return Ok(Taken::Passed);
                }
                Purpose::Read(query) if query.busy == Busy::NoWait => return fail(Fault::Busy, ""),
                // A semi-consistent read: the UPDATE waits only if the committed version matches.
                Purpose::Write([_, ..])
                    if !self.locks_gaps() && plan.index == 0 && !plan.is_exact =>
                {
                    match row_at(&self.server.rows, spot) {
                        Some(committed) if self.schema.holds(scan.filter, committed)? => {}
                        _ => return Ok(Taken::Passed),
                    }
                }
                _ => {}
            }
        }
        let is_fresh = !has_waited && !locks.holds(self.session, spot, mode);
        // A unique value can have more entries if this one is deleted, so the search locks its gap too.
        let may_repeat = spot.index > 0 && self.locks_gaps() && self.is_marked_deleted(spot);
        self.lock(spot, mode, with_gap || may_repeat)?;
        Ok(if is_fresh { Taken::Fresh } else { Taken::Kept })
    }
}
