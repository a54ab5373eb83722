//! Stops a statement whose result would rest on a comparison that is not known, and names the column.

use faultline_kernel::text::Short;

use super::plan::as_test;
use super::rows::overlaid;
use super::run::{Attempt, Run, Stop};
use super::select::Scan;
use crate::tree::{Comparer, Datum, Likeness, Op, Refusal};

/// A fact that a statement needs, and that the model lacks.
pub(super) enum Unknown {
    /// The order of two texts.
    Order(Box<[Datum; 2]>),
    /// The value behind a stand-in.
    Value(Datum),
}

impl Unknown {
    pub(super) fn refusal(&self, column: Option<String>) -> Refusal {
        let [en, zh] = column
            .map(|name| [format!(" in `{name}`"), format!(" `{name}` 中")])
            .unwrap_or_default();
        match self {
            Unknown::Order(texts) => {
                let [a, b] = texts.each_ref().map(|text| Short(&text.to_string()).to_string());
                Refusal::new(
                    "The server’s locale or collation decides the order of {2} and {3}{0}, so the model cannot tell. Use texts of lower-case letters and digits, or sort by a number.",
                    "模型无法判断{1} {2} 和 {3} 的先后，这取决于数据库的区域设置或排序规则。请改用只含小写字母和数字的文本，或者按数字排序。",
                    &[&en, &zh, &a, &b],
                )
            }
            Unknown::Value(_) => Refusal::new(
                "This statement’s result depends on a value{0} that the model does not compute. Store it with a plain type and plainer SQL.",
                "这条语句的结果取决于{1}一个模型不计算的值。请改用基本类型和更简单的 SQL 写入它。",
                &[&en, &zh],
            ),
        }
    }

    fn values(&self) -> &[Datum] {
        match self {
            Unknown::Order(texts) => &texts[..],
            Unknown::Value(value) => std::slice::from_ref(value),
        }
    }
}

impl Run<'_> {
    /// Refuses the statement for a column that it names, and that holds one of the values.
    pub(super) fn refusal_for(&self, unknown: &Unknown) -> Refusal {
        let sql = self.sql.to_string().to_lowercase();
        let is_named =
            |name: &String| name.rsplit('.').take(2).all(|part| sql.contains(&part.to_lowercase()));
        let versions = [&self.server.rows, &self.own().work.writes].into_iter();
        let mut rows = versions.chain(&self.own().snapshot).flat_map(|rows| rows.iter());
        unknown.refusal(rows.find_map(|(key, row)| {
            let row = row.as_ref()?;
            let columns = (0..row.len()).filter(|&column| unknown.values().contains(&row[column]));
            columns.map(|column| self.schema.name_of((key.table, column))).find(is_named)
        }))
    }

    /// Checks the order of the texts that a scan may take from an index without comparing them.
    pub(super) fn check_text_order(&self, scan: &Scan) -> Attempt<()> {
        let rows = || overlaid(&self.server.rows, &self.own().work.writes, scan.table);
        for (column, op, bounds) in scan.filter.conjuncts().into_iter().filter_map(as_test) {
            if !matches!(op, Op::Eq | Op::In)
                && let Ok(bound @ Datum::Text(_)) = self.schema.value(&bounds[0], &[], &[])
            {
                for row in rows() {
                    self.schema.compare(&row[column], &bound)?;
                }
            }
        }
        if !self.is_postgres() && !scan.order.is_empty() {
            let matching = self.matching(rows(), scan.filter).unwrap_or_default();
            if let Err(stop @ Stop::Unknown(_)) = self.schema.ordered(matching, scan.order) {
                return Err(stop);
            }
        }
        Ok(())
    }

    /// Refuses an update that may or may not change its row. MySQL's count would tell.
    pub(super) fn check_change(&self, table: usize, old: &[Datum], new: &[Datum]) -> Attempt<()> {
        let formulas = &self.sql.command.action.formulas();
        let comparer = Comparer { schema: self.schema, formulas };
        let mut changed = (0..old.len()).filter(|&column| old[column] != new[column]);
        let is_certain = |column: usize| {
            let values = [&old[column], &new[column]];
            let likeness = comparer.stored((table, column), values, &mut |a, b, _| a == b);
            likeness == Likeness::Different || new[column].is_reading()
        };
        if !changed.clone().any(is_certain)
            && let Some(column) = changed.next()
        {
            let name = self.schema.name_of((table, column));
            return Err(Unknown::Value(new[column].clone()).refusal(Some(name)).into());
        }
        Ok(())
    }
}
