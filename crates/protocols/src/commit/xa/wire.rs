//! The coordinator's statements, and a database's replies.

use faultline_arenas::commit::database::{Decision, Transaction};
use faultline_arenas::commit::words::ASK_FOR_VOTE;
use faultline_arenas::ledger::Cents;
use faultline_arenas::wording::{MessageWords, Phrase, Worded, says};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, phrase};

use super::recovery::Findings;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum XaMessage {
    Prepare(Transaction, Cents),
    Prepared(Transaction, bool),
    End(Transaction, Decision),
    /// The reply to `End`. The flag is whether the prepared transaction existed.
    Ended(Transaction, bool),
    /// A query for prepared transactions. The job's second query carries its findings, and the reply returns them. A
    /// real job would match the reply by its connection.
    List(Option<Findings>),
    Listed(Option<Findings>, Option<Transaction>),
}

impl Dated for XaMessage {}

fn verb(decision: Decision) -> &'static str {
    if decision == Decision::Commit { "COMMIT" } else { "ROLLBACK" }
}

impl Worded for XaMessage {
    fn words(&self) -> MessageWords {
        match *self {
            Self::Prepare(txn, amount) => MessageWords::new(
                format!("UPDATE {amount}; PREPARE TRANSACTION '{txn}'"),
                ASK_FOR_VOTE,
            ),
            Self::Prepared(txn, true) => {
                says!("PREPARED '{txn}'", "votes YES to {}", "向 {} 投赞成票")
            }
            Self::Prepared(txn, false) => {
                says!("ERROR 23514 '{txn}'", "votes NO to {}", "向 {} 投反对票")
            }
            Self::End(txn, decision) => {
                MessageWords::new(format!("{} PREPARED '{txn}'", verb(decision)), decision.told())
            }
            Self::Ended(txn, true) => {
                says!("OK '{txn}'", "confirms the decision to {}", "向 {} 确认收到决定")
            }
            Self::Ended(txn, false) => says!(
                "ERROR 42704 '{txn}'",
                "tells {} that it has no such transaction",
                "告诉 {} 没有这个事务"
            ),
            Self::List(_) => says!(
                "SELECT gid FROM pg_prepared_xacts",
                "asks {} for its prepared transactions",
                "查询 {} 的 prepared 事务"
            ),
            Self::Listed(_, Some(txn)) => says!(
                "('{txn}')",
                "tells {} that one transaction is prepared",
                "告诉 {} 有一个 prepared 事务"
            ),
            Self::Listed(_, None) => {
                says!("(0 rows)", "tells {} that nothing is prepared", "告诉 {} 没有 prepared 事务")
            }
        }
    }

    fn short(&self) -> Phrase {
        match *self {
            Self::Prepare(txn, _) => format!("PREPARE {txn}").into(),
            Self::Prepared(_, true) => "YES".into(),
            Self::Prepared(_, false) => "NO".into(),
            Self::End(txn, decision) => format!("{} {txn}", verb(decision)).into(),
            Self::Ended(_, true) => "OK".into(),
            Self::Ended(txn, false) => phrase!("no {} here", "没有 {}", txn),
            Self::List(_) => phrase!("prepared?", "有未决的？"),
            Self::Listed(_, Some(txn)) => phrase!("I have {}", "有 {}", txn),
            Self::Listed(_, None) => phrase!("none", "没有"),
        }
    }

    fn phase(&self) -> Option<Text> {
        match self {
            Self::Prepare(..) => Some(Text::new("Phase 1: vote", "第一阶段：投票")),
            Self::End(..) => Some(Text::new("Phase 2: decide", "第二阶段：执行决定")),
            _ => None,
        }
    }

    fn as_vote(&self) -> Option<bool> {
        matches!(self, Self::Prepared(_, true)).then_some(true)
    }
}
