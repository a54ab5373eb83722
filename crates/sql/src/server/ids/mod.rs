//! Generated ids that nothing observes.
//!
//! A shared counter gives each order of inserts its own ids, and so its own states. If the SQL cannot tell which row got
//! which id, a search lets each session draw from its own series, and those states become one. `UUID()` always works so.
//!
//! `flow` finds from the text where ids are copied to, and whether their size or order matters. InnoDB's gap locks show
//! the order too. They arise in many ways, so a search [watches for them](UnobservedIds::are_observed_in).

mod classes;
mod flow;
mod planned;

use super::{Counter, Server, Session};
use crate::tree::{MAX_CALLS, Recipe};
use classes::Place;
pub(crate) use planned::Draw;
pub(super) use planned::IdPlan;

/// More ids than the statements of one file can draw.
const ROOM: i128 = 1 << 30;

/// A column whose new ids the SQL only copies and tests for equality.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnobservedIds {
    table: usize,
    column: usize,
    /// The tables that have these ids in an index.
    indexed_in: Vec<usize>,
}

impl UnobservedIds {
    /// Tells whether a gap lock makes it matter where an id falls.
    pub fn are_observed_in(&self, server: &Server) -> bool {
        server.innodb.gaps().any(|gap| self.indexed_in.contains(&gap.table))
    }
}

impl Server {
    /// Lists the ids that a recipe does not observe. The server must have run its setup and nothing else.
    pub fn unobserved_ids(&self, recipe: &Recipe) -> Vec<UnobservedIds> {
        let (mut classes, drawn) = flow::follow(recipe);
        for (key, row) in self.rows.iter() {
            for (column, value) in row.iter().flat_map(|row| row.iter().enumerate()) {
                classes.join(Place::Column(key.table, column), Place::of(value));
            }
        }
        let mut unobserved = Vec::new();
        for &(table, column) in &drawn {
            let (own, last) = (Place::Column(table, column), self.last_drawn(table, column));
            let class = classes.of(own);
            let is_harmless = |place: &Place| match *place {
                Place::Observed => false,
                Place::Constant(value) => value <= last,
                Place::Range { min, max } => {
                    min <= last.saturating_add(1) && last.saturating_add(ROOM) < max
                }
                Place::Column(table, column) => *place == own || !drawn.contains(&(table, column)),
                Place::Null | Place::Variable(..) => true,
            };
            let has_index = |table: &usize| {
                let mut columns =
                    self.schema.tables[*table].indexes.iter().flat_map(|index| &index.columns);
                columns.any(|column| class.contains(&Place::Column(*table, *column)))
            };
            if class.iter().all(is_harmless) {
                let indexed_in = (0..self.schema.tables.len()).filter(has_index).collect();
                unobserved.push(UnobservedIds { table, column, indexed_in });
            }
        }
        unobserved
    }

    /// Gives each call's session its own series of these ids.
    pub fn number_by_session(&mut self, ids: &UnobservedIds) {
        let first = self.last_drawn(ids.table, ids.column) + 1;
        for nth in 0..MAX_CALLS as u32 {
            let counter = Counter::NextOwn(ids.table, ids.column, Session(nth));
            self.counters.insert(counter, first + i128::from(nth));
        }
    }

    /// Draws the next id of a column.
    pub(super) fn draw_id(&mut self, table: usize, column: usize, session: Session) -> i128 {
        let own = Counter::NextOwn(table, column, session);
        if let Some(&id) = self.counters.get(&own) {
            self.counters.insert(own, id + MAX_CALLS as i128);
            return id;
        }
        let last = self.last_drawn(table, column);
        let mut id = last.saturating_add(1);
        if let Some(plan) = &mut self.id_plan.0
            && column < self.schema.tables[table].shown()
        {
            id = plan.draw(Draw { table, session, id });
        }
        self.counters.insert(Counter::Serial(table, column), id.max(last));
        id
    }

    pub(super) fn last_drawn(&self, table: usize, column: usize) -> i128 {
        let serial =
            self.schema.tables[table].serial.as_ref().filter(|serial| serial.column == column);
        let before_first = serial.map_or(0, |serial| serial.start - 1);
        self.counters.get(&Counter::Serial(table, column)).copied().unwrap_or(before_first)
    }
}
