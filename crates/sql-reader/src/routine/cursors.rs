//! MySQL's cursors, and the query of PL/pgSQL's `FOR`. Opening one reads all its rows into variables, as MySQL does.
//! PostgreSQL may read them later, but from the same snapshot, so only a query that locks could tell.

use super::super::kind::Kind;
use super::super::lexer::Lexeme;
use super::super::lower::uneven_into;
use super::builder::Builder;
use super::condition::{ANY_WARNING, NOT_FOUND};
use super::loops::MAX_TURNS;
use super::nesting::has_effect;
use super::phrase::Phrase;
use super::sql::number;
use super::{Read, unmodelled};
use faultline_sql::tree::{Expr, Kept, Op, ROW_COUNT, Refusal, Step};

#[derive(Clone)]
pub(super) struct Cursor {
    /// Its place among those of its routine.
    pub number: usize,
    pub name: String,
    pub query: Vec<Lexeme>,
    pub kept: Kept,
}

/// The variables of a cursor.
#[derive(Clone)]
pub(super) struct Opened {
    number: usize,
    labels: Vec<String>,
    /// The columns of one row after another.
    cells: Vec<usize>,
    /// The number of rows; NULL while the cursor is closed.
    rows: usize,
    fetched: usize,
}

fn test(op: Op, slot: usize, other: Expr) -> Expr {
    Expr::Apply(op, vec![Expr::Variable(slot), other])
}

impl Opened {
    fn is_closed(&self) -> Expr {
        Expr::Apply(Op::IsNull, vec![Expr::Variable(self.rows)])
    }

    /// Returns a column of the next row, or NULL after the last.
    fn next(&self, column: usize) -> Expr {
        let cells = self.cells.iter().skip(column).step_by(self.labels.len());
        let branches = (0..).zip(cells).flat_map(|(nth, cell)| {
            [test(Op::Eq, self.fetched, number(nth)), Expr::Variable(*cell)]
        });
        Expr::Apply(Op::Case, branches.chain([Expr::NULL]).collect())
    }
}

impl Builder<'_> {
    pub(super) fn open(&mut self, cursor: &Cursor) -> Read<()> {
        self.with_calls(&cursor.query, true, |builder, query| builder.open_plain(cursor, query))
    }

    fn open_plain(&mut self, cursor: &Cursor, query: Phrase) -> Read<()> {
        let (mut command, kinds) = self.lowered(query)?;
        command.kept = cursor.kept;
        // In PostgreSQL, only a function locks its first rows all at once.
        let is_lazy = self.is_postgres() && !self.context.is_in_statement;
        if kinds.is_empty() || is_lazy && has_effect(&command.action) {
            return unmodelled("PROCEDURE … FOR … IN SELECT … FOR UPDATE");
        }
        let opened = match self.opened(cursor.number) {
            Ok(opened) => opened,
            Err(_) => {
                let (name, labels) = (&cursor.name, self.labels_of(query, &command.action)?);
                let mut cells = Vec::new();
                for row in 1..=MAX_TURNS {
                    cells
                        .extend(labels.iter().map(|it| self.hidden(format!("{name}[{row}].{it}"))));
                }
                let [rows, fetched] =
                    ["rows", "fetched"].map(|role| self.hidden(format!("({role} of {name})")));
                self.cursors.push(Opened { number: cursor.number, labels, cells, rows, fetched });
                self.opened(cursor.number)?
            }
        };
        if !self.is_postgres() {
            let is_open = Expr::Apply(Op::Not, vec![opened.is_closed()]);
            self.refuse_if(is_open, Refusal::unmodelled("OPEN …; OPEN"));
        }
        self.send(command, &kinds.repeat(MAX_TURNS), opened.cells)?;
        let too_many = Refusal::new(
            "This loop or cursor has more than {} rows, which is not modelled. Use fewer rows.",
            "这个循环或游标的结果超过 {} 行，模型不支持。请减少行数。",
            &[&MAX_TURNS.to_string()],
        );
        self.refuse_if(test(Op::Gt, ROW_COUNT, number(MAX_TURNS as i128)), too_many);
        self.assign(opened.rows, (Expr::Variable(ROW_COUNT), Kind::BigInt))?;
        self.assign(opened.fetched, (number(0), Kind::BigInt))
    }

    fn opened(&self, number: usize) -> Read<Opened> {
        let known = self.cursors.iter().find(|opened| opened.number == number);
        known.map_or_else(|| unmodelled("FETCH / CLOSE … OPEN"), |opened| Ok(opened.clone()))
    }

    /// Takes the next row. Without one, a `FOR` leaves the block with the `label`, and MySQL raises `NOT FOUND`.
    pub(super) fn fetch_row(
        &mut self,
        cursor: usize,
        into: &[String],
        label: Option<&str>,
    ) -> Read<()> {
        let opened = self.opened(cursor)?;
        let slots = self.targets(into, |_| Ok(opened.labels.clone()))?;
        if slots.len() != opened.labels.len() {
            return Err(uneven_into(slots.len(), opened.labels.len()));
        }
        self.refuse_if(opened.is_closed(), Refusal::unmodelled("CLOSE … FETCH"));
        let is_over = test(Op::Ge, opened.fetched, Expr::Variable(opened.rows));
        if let Some(label) = label {
            // After its last turn the variables keep that row. Without any turn they become NULL.
            let goes_on = self.unless(is_over);
            let had_rows = self.unless(test(Op::Eq, opened.rows, number(0)));
            slots.iter().for_each(|slot| self.push(Step::Assign(*slot, Expr::NULL)));
            self.land(&[had_rows]);
            self.leave(label)?;
            self.land(&[goes_on]);
        } else if self.catches().iter().any(|(condition, ..)| condition.rank == ANY_WARNING) {
            // Here the missing row is an error, which that handler does not get.
            return unmodelled("FETCH + SQLWARNING");
        } else {
            self.raise_if(is_over, NOT_FOUND)?;
        }
        for (column, slot) in slots.into_iter().enumerate() {
            self.assign(slot, (opened.next(column), self.names.variables[opened.cells[column]].1))?;
        }
        self.assign(opened.fetched, (test(Op::Add, opened.fetched, number(1)), Kind::BigInt))
    }

    pub(super) fn close(&mut self, cursor: usize) -> Read<()> {
        let opened = self.opened(cursor)?;
        self.refuse_if(opened.is_closed(), Refusal::unmodelled("CLOSE … CLOSE"));
        self.push(Step::Assign(opened.rows, Expr::NULL));
        Ok(())
    }
}
