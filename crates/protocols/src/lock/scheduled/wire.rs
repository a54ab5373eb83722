//! The messages between a worker and the database.

use faultline_arenas::lock::JobId;
use faultline_arenas::wording::{MessageWords, Phrase, Worded, says};
use faultline_kernel::{Dated, Span, phrase};

use super::clock::Time;

/// The current time in a statement: the worker's time, or `None` to use the database's clock.
pub(super) type Now = Option<Time>;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Statement {
    Lock { now: Now, at_most: Span },
    Unlock { now: Now, at_least: Span },
    AddTick,
    Orders,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Query(pub(super) JobId, pub(super) Statement);

/// The database's reply: the query, and whether it found or changed a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Rows(pub(super) Query, pub(super) bool);

impl Dated for Query {}
impl Dated for Rows {}

impl Worded for Query {
    fn words(&self) -> MessageWords {
        let sql = |now: Now| now.map_or("now()".to_owned(), |now| format!("'{now}'"));
        match self.1 {
            Statement::Lock { now, at_most } => {
                let now = sql(now);
                says!(
                    "UPDATE shedlock SET lock_until = {now} + {at_most} WHERE lock_until <= {now}",
                    "asks {} for the job’s lock",
                    "向 {} 申请任务的锁"
                )
            }
            Statement::Unlock { now, at_least } => {
                let now = sql(now);
                says!(
                    "UPDATE shedlock SET lock_until = greatest({now}, locked_at + {at_least}) WHERE locked_by = me",
                    "unlocks at {}",
                    "在 {} 解锁"
                )
            }
            Statement::AddTick => says!(
                "INSERT INTO ticks VALUES ('10:00') ON CONFLICT DO NOTHING",
                "claims the tick at {}",
                "在 {} 认领这次调度"
            ),
            Statement::Orders => {
                says!("SELECT * FROM orders", "asks {} whom to charge", "向 {} 查询要扣款的订单")
            }
        }
    }

    fn short(&self) -> Phrase {
        match self.1 {
            Statement::Lock { .. } => phrase!("lock", "加锁"),
            Statement::Unlock { .. } => phrase!("unlock", "解锁"),
            Statement::AddTick => phrase!("10:00 is mine", "认领 10:00"),
            Statement::Orders => phrase!("orders?", "查订单"),
        }
    }
}

impl Worded for Rows {
    fn words(&self) -> MessageWords {
        let tag = match self.0.1 {
            Statement::Lock { .. } | Statement::Unlock { .. } => "UPDATE",
            Statement::AddTick => "INSERT 0",
            Statement::Orders => "SELECT",
        };
        format!("{tag} {}", u8::from(self.1)).into()
    }

    fn short(&self) -> Phrase {
        match (self.0.1, self.1) {
            (Statement::Orders, true) => phrase!("order 42", "订单 42"),
            (Statement::Orders, false) => phrase!("no row", "没有这一行"),
            (_, true) => "OK".into(),
            (_, false) => phrase!("taken", "已被占用"),
        }
    }
}
