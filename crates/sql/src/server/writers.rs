//! The server's part in the serial check: who has committed a write, and which rows and ids are left.

use std::hash::{Hash, Hasher};

use super::Server;
use super::run::Run;
use crate::tree::{Datum, Expr};

/// A bit for each session that has written. `None` is not hashed, so runs without the check keep their fingerprints.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Writers(Option<u8>);

impl Hash for Writers {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.0.iter().for_each(|bits| bits.hash(state));
    }
}

impl Writers {
    pub(super) fn are_noted(self) -> bool {
        self.0.is_some()
    }

    pub(super) fn add(&mut self, others: Writers) {
        self.0 = self.0.map(|bits| bits | others.0.unwrap_or(0));
    }
}

impl Server {
    /// Chooses whether the server notes which of its first eight sessions commit a write.
    pub fn noting_writers(self, notes: bool) -> Server {
        Server { writers: Writers(notes.then_some(0)), ..self }
    }

    /// Returns a bit for each session that has committed a write, even of the values that the row had.
    pub fn writers(&self) -> u8 {
        self.writers.0.unwrap_or(0)
    }

    /// Lists the committed rows, each after the number of its table.
    pub(crate) fn committed_rows(&self) -> Vec<(usize, Vec<Datum>)> {
        let mut rows = Vec::new();
        for (key, row) in self.rows.iter() {
            let shown = self.schema.tables[key.table].shown();
            rows.extend(row.as_ref().map(|row| (key.table, row[..shown].to_vec())));
        }
        rows
    }

    /// Returns a table's serial column, and the last number that was drawn for it.
    pub(crate) fn last_id(&self, table: usize) -> Option<(usize, i128)> {
        let serial = self.schema.tables[table].serial.as_ref()?;
        Some((serial.column, self.last_drawn(table, serial.column)))
    }
}

impl Run<'_> {
    pub(super) fn note_writer(&mut self) {
        let own = self.server.writers.0.and(1_u8.checked_shl(self.session.0));
        self.own_mut().work.writer = Writers(own);
    }

    /// Notes an update that leaves its row as it was. The second sale of the last item is one, so it counts as a write.
    ///
    /// It does not if MySQL tells the call so, or if it only locks: `SET id = id`, `SET key = EXCLUDED.key`.
    pub(super) fn note_same_values(&mut self, table: usize, set: &[(usize, Expr)]) {
        let table = &self.schema.tables[table];
        let only_locks = set.iter().all(|(column, value)| {
            let Expr::Column(from) = value else { return false };
            let mut keys = table.indexes.iter().filter(|index| index.is_unique);
            from == column
                || *from == table.columns.len() + column
                    && keys.any(|key| key.columns.contains(column))
        });
        let is_told =
            !self.is_postgres() && !self.server.counts_matched.0 && self.sql.command.is_counted;
        if !only_locks && !is_told {
            self.note_writer();
        }
    }
}
