//! The order of rows, where SQL leaves it open: without `ORDER BY`, in a tie, and under `ORDER BY random()`. The statement
//! stops, and the caller picks a row.
//!
//! It stops only where the order can change something, and rows that look alike to the statement count as one:
//! - [`Run::take_rows`] asks which rows of a tie get within a `LIMIT`. They are then locked in the order of their keys.
//! - [`Run::arrange`] asks which row is the first for `INTO`, the last for `@name := …`, or the next for a cursor.
//!
//! PostgreSQL reads rows where they happen to lie, and every update moves them, so there any order is possible. InnoDB
//! keeps rows only in indexes: `innodb/scan.rs` says what that leaves open.

use std::collections::VecDeque;
use std::ops::Range;

use super::answer::{Answer, listed};
use super::rows::{Row, Spot};
use super::run::{Attempt, Memo, Run, Stop, Wait, Wanted};
use super::{Server, Session};
use crate::tree::{Datum, Kept, MAX_ROWS, Order, Refusal, Schema, Strength};

/// The most outcomes of one statement: as many as `LIMIT 1` can have. They grow with the factorial of the rows.
const MAX_OUTCOMES: usize = MAX_ROWS;

/// Rows in their order, each after its sort keys.
pub(super) type Sorted = VecDeque<(Vec<Datum>, Row)>;

/// A number for each row that was taken, which it shares with those that it ties with. Empty if their order is settled.
pub(super) type Ranks = Vec<usize>;

/// The receiver of the rows. It tells whether a row counts towards the limit.
type Take<'t, 'a> = &'t mut dyn FnMut(&mut Run<'a>, Row) -> Attempt<bool>;

/// The way in which a statement takes some sorted rows.
#[derive(Clone, Copy, Default)]
pub(super) struct Taking<'t> {
    /// `None` for the rows of a result.
    pub table: Option<usize>,
    pub order: &'t [Order],
    pub limit: Option<usize>,
    /// The columns that tell rows apart. `None` if a lock or a write does.
    pub seen: Option<&'t [usize]>,
    /// The lock of PostgreSQL's `SKIP LOCKED`.
    pub skips: Option<Strength>,
}

impl Taking<'_> {
    fn is_random(&self) -> bool {
        self.order.last().is_some_and(Order::is_random)
    }

    /// Lists the places of the rows that differ from all before them in `range`.
    fn distinct(&self, rows: &[Row], range: Range<usize>) -> Vec<usize> {
        let Some(seen) = self.seen else { return range.collect() };
        let mut places: Vec<usize> = Vec::new();
        for place in range {
            let differs = |&other: &usize| seen.iter().any(|&n| rows[other][n] != rows[place][n]);
            if places.iter().all(differs) {
                places.push(place);
            }
        }
        places
    }

    /// Returns a bound on the number of sequences of `length` rows that differ.
    fn sequences(&self, rows: &[Row], length: usize) -> usize {
        let kinds = self.distinct(rows, 0..rows.len()).len();
        (0..length).map(|taken| kinds.min(rows.len() - taken)).fold(1, usize::saturating_mul)
    }
}

/// Counts the subsets of a size, as far as the limit on outcomes needs it.
fn subsets(all: usize, size: usize) -> usize {
    (0..size.min(all - size))
        .fold(1, |count, taken| (count * (all - taken) / (taken + 1)).min(MAX_OUTCOMES + 1))
}

/// The rows among which a statement waits for a pick.
#[derive(Clone, Debug)]
pub(super) struct Choice {
    table: Option<usize>,
    /// The place that the row gets in a cursor's tie, or else 0.
    place: usize,
    rows: Vec<Row>,
}

impl Choice {
    /// Returns the marks by which another run finds the same rows. No index has their number, so none is taken for a skip.
    fn spots(&self, schema: &Schema) -> Vec<Spot> {
        let entry =
            |row: &Row| self.table.map_or(row.clone(), |table| schema.key(table, row).entry);
        let spot = |row| Spot { table: self.place, index: usize::MAX, entry: entry(row) };
        self.rows.iter().map(spot).collect()
    }

    fn name(&self, schema: &Schema, row: &[Datum]) -> String {
        match self.table.map(|table| &schema.tables[table]) {
            None => format!("({})", listed(row)),
            Some(table) if table.has_hidden_key => table.name_row(&row[..table.shown()]),
            Some(table) => {
                let cell = |&key: &usize| format!("{} {}", table.columns[key].name, row[key]);
                let key: Vec<String> = table.key().iter().map(cell).collect();
                format!("{} ({})", table.name, key.join(", "))
            }
        }
    }
}

/// A row that an [undecided](Server::undecided) statement may take.
#[derive(Clone, Debug)]
pub struct Candidate {
    /// Such as `lots (id 2)`.
    pub name: String,
    /// The line of the statement.
    pub line: u32,
    pub is_random: bool,
    spot: Spot,
}

impl Server {
    fn choice(&self) -> Option<(Session, &Choice)> {
        self.open
            .iter()
            .find_map(|own| Some((own.session, own.running.as_ref()?.choice.0.as_ref()?)))
    }

    /// Finds a session whose statement waits for a [pick](Server::pick), and counts the rows that it may take.
    pub fn undecided(&self) -> Option<(Session, usize)> {
        self.choice().map(|(session, choice)| (session, choice.rows.len()))
    }

    /// Lists those rows.
    pub fn candidates(&self) -> Vec<Candidate> {
        let Some((session, choice)) = self.choice() else { return Vec::new() };
        let running = self.place(session).and_then(|place| self.open[place].running.as_ref());
        let (line, is_random) =
            running.map_or((0, false), |running| (running.sql.line(), running.sql.is_random()));
        let candidate = |(row, spot): (&Row, Spot)| Candidate {
            name: choice.name(&self.schema, row),
            line,
            is_random,
            spot,
        };
        choice.rows.iter().zip(choice.spots(&self.schema)).map(candidate).collect()
    }

    /// Lets an [undecided](Server::undecided) statement take its `nth` row. Returns `None` if it waits again.
    pub fn pick(&mut self, session: Session, nth: usize) -> Option<Answer> {
        let place = self.place(session)?;
        let running = self.open[place].running.as_mut()?;
        running.choice.0.take_if(|choice| nth < choice.rows.len())?;
        running.journal.push(Memo::Nth(nth));
        self.resume(session)
    }

    /// Makes all picks of the statement that has just given `answer`. `pick` gets the number of rows.
    pub fn decide(
        &mut self,
        mut answer: Option<Answer>,
        pick: &mut dyn FnMut(&Server, usize) -> usize,
    ) -> Option<Answer> {
        while answer.is_none()
            && let Some((session, rows)) = self.undecided()
        {
            answer = self.pick(session, pick(self, rows));
        }
        answer
    }

    /// Makes those picks in every way. Lists each server with its answer, which is `None` if it waits for a lock.
    pub fn outcomes(self, answer: Option<Answer>) -> Vec<(Server, Option<Answer>)> {
        let Some((session, rows)) = self.undecided().filter(|_| answer.is_none()) else {
            return vec![(self, answer)];
        };
        let after = |nth| {
            let mut server = self.clone();
            let answer = server.pick(session, nth);
            server.outcomes(answer)
        };
        (0..rows).flat_map(after).collect()
    }

    /// Finds the first row on offer that is one of `picked`.
    pub(super) fn place_among(&self, picked: &[Candidate]) -> Option<usize> {
        let is_picked = |spot: &Spot| picked.iter().any(|candidate| candidate.spot == *spot);
        self.choice()?.1.spots(&self.schema).iter().position(is_picked)
    }
}

impl<'a> Run<'a> {
    /// Hands sorted rows to `take`, up to the limit.
    pub(super) fn take_rows(
        &mut self,
        mut sorted: Sorted,
        taking: Taking,
        take: Take<'_, 'a>,
    ) -> Attempt<Ranks> {
        let (limit, outcomes) = (taking.limit.unwrap_or(usize::MAX), self.outcomes);
        let mut ranks = Ranks::new();
        while ranks.len() < limit
            && let Some((keys, first)) = sorted.pop_front()
        {
            let (mut tie, rank) = (vec![first], ranks.len());
            while let Some((next, _)) = sorted.front()
                && self.schema.same_rows(&keys, next)?
            {
                tie.extend(sorted.pop_front().map(|(_, row)| row));
            }
            while ranks.len() < limit && !tie.is_empty() {
                // Only a race makes a row drop out, so the choice of its substitute does not multiply the outcomes.
                if tie.len() > limit - ranks.len() {
                    self.outcomes = outcomes;
                }
                for row in self.some_of(&mut tie, limit - ranks.len(), taking)? {
                    if take(self, row)? {
                        ranks.push(rank);
                    }
                }
            }
        }
        Ok(if taking.is_random() { Ranks::new() } else { ranks })
    }

    /// Removes the rows to take next from a tie. At most `count` of them count towards the limit.
    fn some_of(&mut self, tie: &mut Vec<Row>, count: usize, taking: Taking) -> Attempt<Vec<Row>> {
        if taking.is_random() {
            let nth = self.choose(tie, &Vec::from_iter(0..tie.len()), taking.table, 0)?;
            return Ok(vec![tie.remove(nth)]);
        } else if tie.len() <= count {
            return Ok(std::mem::take(tie));
        } else if let (Some(table), Some(strength)) = (taking.table, taking.skips) {
            let locked: Vec<Row> = self.once(|run| {
                Ok(tie.iter().filter(|row| run.is_skipped(table, row, strength)).cloned().collect())
            })?;
            if !locked.is_empty() {
                tie.retain(|row| !locked.contains(row));
                return Ok(locked);
            }
        }
        let outcomes = subsets(tie.len(), count).min(taking.sequences(tie, count));
        if !self.may_choose(outcomes, tie, taking)? {
            return Ok(tie.drain(..count).collect());
        }
        // Each row comes after the one before, so that a set is reached in only one way.
        let (mut rows, mut from) = (Vec::new(), 0);
        for later in (0..count).rev() {
            let places = taking.distinct(tie, from..tie.len() - later);
            from = self.choose(tie, &places, taking.table, 0)?;
            rows.push(tie.remove(from));
        }
        Ok(rows)
    }

    /// Orders the ties among the rows that were taken, as far as the call can tell.
    pub(super) fn arrange(
        &mut self,
        rows: &mut [Row],
        ranks: &[usize],
        kept: Kept,
        taking: Taking,
    ) -> Attempt<()> {
        let (all, mut end) = (rows.len(), 0);
        for length in ranks[..all.min(ranks.len())].chunk_by(usize::eq).map(<[usize]>::len) {
            let tie = &mut rows[end..][..length];
            end += length;
            let places = match kept {
                Kept::First if end == length => 1,
                Kept::Last if end == all => 1,
                Kept::Sequence => length - 1,
                _ => continue,
            };
            if !self.may_choose(taking.sequences(tie, places), tie, taking)? {
                continue;
            } else if kept == Kept::Last {
                tie.reverse();
            }
            for place in 0..places {
                let places = taking.distinct(tie, place..length);
                let nth = self.choose(tie, &places, taking.table, place)?;
                tie[place..=nth].rotate_right(1);
            }
            if kept == Kept::Last {
                tie.reverse();
            }
        }
        Ok(())
    }

    /// Tells whether there is something to choose, and few enough outcomes to try them all.
    ///
    /// With too many, one run keeps the order of the keys, and a second is refused. So harm is still found, but not safety.
    fn may_choose(&mut self, outcomes: usize, tie: &[Row], taking: Taking) -> Attempt<bool> {
        // The protocols' own statements take rows by their keys.
        if outcomes < 2 || self.outcomes > MAX_OUTCOMES || !self.server.is_bounded {
            return Ok(false);
        }
        self.outcomes = self.outcomes.saturating_mul(outcomes);
        if self.outcomes <= MAX_OUTCOMES {
            return Ok(true);
        } else if self.choose(tie, &[0, 1], taking.table, 0)? == 0 {
            return Ok(false);
        }
        Err(Stop::Refuse(Refusal::new(
            "SQL leaves the order of these rows open, and more than {} orders can matter. End the ORDER BY with a unique key, or use fewer rows.",
            "SQL 没有规定这些行的先后，可能影响结果的顺序超过 {} 种。请在 ORDER BY 末尾加上唯一键，或减少行数。",
            &[&MAX_OUTCOMES.to_string()],
        )))
    }

    /// Returns one of the `places` in a tie. A serial order takes the row of the run that it follows, if it is there.
    fn choose(
        &mut self,
        tie: &[Row],
        places: &[usize],
        table: Option<usize>,
        place: usize,
    ) -> Attempt<usize> {
        let rows = places.iter().map(|&nth| tie[nth].clone()).collect();
        let choice = Choice { table, place, rows };
        let mut spots = choice.spots(self.schema);
        let nth = self.once(|run| match run.forced_pick(&spots) {
            None if spots.len() > 1 => {
                run.running().choice.0 = Some(choice);
                Err(Stop::Wait(Wait { wanted: Wanted::Pick, holders: Vec::new() }))
            }
            forced => Ok(forced.unwrap_or(0)),
        })?;
        self.note_row(spots.swap_remove(nth));
        Ok(places[nth])
    }
}
