//! A `REFERENCES` beside its column, which MySQL 8.4 accepts and ignores.

use super::draft::Constraint;
use super::{Catalog, Engine, Lexeme, Refusal};

pub(crate) struct IgnoredReference {
    pub table: String,
    pub column: String,
    pub parent: String,
}

impl IgnoredReference {
    /// Lists those that would bind the statements in `used`, unless a `FOREIGN KEY` repeats them.
    pub(crate) fn all(setup: &[&[Lexeme]], used: &[&[Lexeme]], engine: Engine) -> Vec<Self> {
        let mut all = Vec::new();
        if engine != Engine::MySql {
            return all;
        }
        let catalog = Catalog::of(setup, engine);
        let usages = catalog.usages(used);
        let link = |key: &Constraint| Some((key.columns().pop()?, key.parent()?.0));
        for (table, draft) in catalog.tables.iter().enumerate() {
            for key in &draft.constraints {
                if let Some((column, parent)) = link(key)
                    && catalog.binds(table, key, &usages)
                    && draft
                        .constraints
                        .iter()
                        .all(|other| other.is_inline || link(other) != link(key))
                {
                    all.push(Self { table: draft.name.clone(), column, parent });
                }
            }
        }
        all
    }

    pub(crate) fn sentence(&self) -> Refusal {
        Refusal::new(
            "MySQL 8.4 ignores the inline `REFERENCES` of `{0}.{1}`, and so does its model. To enforce it, add `FOREIGN KEY ({1}) REFERENCES {2} (…)` to the table.",
            "MySQL 8.4 会忽略写在列 `{0}.{1}` 后面的 `REFERENCES`，它的模型也一样。要让外键生效，请在表里加上 `FOREIGN KEY ({1}) REFERENCES {2} (…)`。",
            &[&self.table, &self.column, &self.parent],
        )
    }
}
