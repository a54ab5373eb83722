//! The texts that stand in for values that are not computed.

use super::{Datum, Expr, Op, Recipe};

const OPENING: &str = "‹line ";

impl Datum {
    /// Writes a value that is not modelled, from its line and its inputs. Equal parts give equal texts.
    pub(crate) fn stand_in(parts: &[String]) -> Datum {
        Datum::Text(format!("{OPENING}{}›", parts.join(", ")))
    }

    pub(crate) fn is_stand_in(&self) -> bool {
        matches!(self, Datum::Text(text) if text.starts_with(OPENING))
    }

    /// Forgets the order in which stand-ins were built on one another. Other values stay.
    pub(crate) fn in_any_order(&self) -> Datum {
        match self {
            Datum::Text(text) if text.matches(OPENING).count() > 1 => {
                let mut words: Vec<&str> = text.split([' ', ',', '›']).collect();
                words.sort();
                Datum::Text(words.join(" "))
            }
            _ => self.clone(),
        }
    }
}

impl Recipe {
    /// Names the columns that get a stand-in.
    pub(crate) fn uncomputed_columns(&self) -> Vec<String> {
        let mut names = Vec::new();
        for (value, place) in self.commands().flat_map(|command| command.action.expressions()) {
            if let (Expr::Apply(Op::StandIn, _), Some((table, column))) = (value, place) {
                let table = &self.schema.tables[table];
                names.push(format!("{}.{}", table.name, table.columns[column].name));
            }
        }
        names.sort();
        names.dedup();
        names
    }
}
