//! What the nodes say to the broker and to the database.

use faultline_arenas::ledger::PaymentId;
use faultline_arenas::wording::{MessageWords, Phrase, Worded, says};
use faultline_kernel::{Dated, phrase};

/// A message to or from the broker.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum BrokerPacket {
    Send(PaymentId),
    SendHalf(PaymentId),
    SendOk,
    /// The result of the local transaction, which gets no reply.
    End(EndTransaction),
    Check(PaymentId),
    Deliver(PaymentId),
    Consumed(PaymentId),
}

/// The producer's decision on a half message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct EndTransaction {
    pub(super) transfer: PaymentId,
    pub(super) commits: bool,
    /// Whether this answers a check-back.
    pub(super) is_from_check: bool,
}

/// A committed row of the table `transfers`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum TransferRow {
    /// Written in the same transaction as the debit.
    Done,
    /// Written by a check-back, so that the transfer can never commit.
    Marker,
}

/// A statement to the payer's database, or its reply.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum TransferSql {
    /// Begins a transaction and inserts the transfer's row.
    Insert(PaymentId),
    Inserted,
    /// The reply to `Insert` if the key is taken.
    Duplicate(TransferRow),
    /// Debits the payer, and commits.
    Debit(PaymentId),
    /// The reply to `Debit`: whether the transaction has committed.
    Ended(bool),
    /// The reply to `Debit` if a crash or a time-out has rolled the transaction back.
    NoTransaction,
    Select(PaymentId),
    /// Inserts a marker unless the key is taken, and then selects the row.
    Mark(PaymentId),
    Found(PaymentId, Option<TransferRow>),
}

impl Dated for BrokerPacket {}
impl Dated for TransferSql {}

impl Worded for BrokerPacket {
    fn words(&self) -> MessageWords {
        match *self {
            BrokerPacket::Send(id) => {
                says!("SEND transfer={id}", "sends {} the message", "把消息发给 {}")
            }
            BrokerPacket::SendHalf(id) => {
                says!("SEND_HALF transfer={id}", "sends {} a half message", "把半消息发给 {}")
            }
            BrokerPacket::SendOk => {
                says!("SEND_OK", "tells {} that the message is stored", "告诉 {} 消息已保存")
            }
            BrokerPacket::End(EndTransaction { transfer, commits, is_from_check }) => {
                let origin = if is_from_check { " from-check" } else { "" };
                if commits {
                    says!(
                        "END_TRANSACTION commit transfer={transfer}{origin}",
                        "tells {} to deliver the message",
                        "通知 {} 投递消息"
                    )
                } else {
                    says!(
                        "END_TRANSACTION rollback transfer={transfer}{origin}",
                        "tells {} to drop the message",
                        "通知 {} 丢弃消息"
                    )
                }
            }
            BrokerPacket::Check(id) => says!(
                "CHECK_TRANSACTION_STATE transfer={id}",
                "asks {} what became of the transaction",
                "向 {} 回查事务状态"
            ),
            BrokerPacket::Deliver(id) => {
                says!("MESSAGE transfer={id}", "delivers the message to {}", "把消息投递给 {}")
            }
            BrokerPacket::Consumed(id) => says!(
                "CONSUME_SUCCESS transfer={id}",
                "confirms the message to {}",
                "向 {} 确认消息已消费"
            ),
        }
    }

    fn short(&self) -> Phrase {
        match self {
            BrokerPacket::Send(_) | BrokerPacket::Deliver(_) => phrase!("message", "消息"),
            BrokerPacket::SendHalf(_) => phrase!("half message", "半消息"),
            BrokerPacket::SendOk => phrase!("stored", "已保存"),
            BrokerPacket::End(end) if end.commits => phrase!("deliver it", "可以投递"),
            BrokerPacket::End(_) => phrase!("drop it", "丢弃消息"),
            BrokerPacket::Check(_) => phrase!("committed?", "回查"),
            BrokerPacket::Consumed(_) => phrase!("got it", "收到"),
        }
    }
}

impl Worded for TransferSql {
    fn words(&self) -> MessageWords {
        match *self {
            TransferSql::Insert(id) => says!(
                "BEGIN; INSERT INTO transfers id={id}",
                "asks {} to insert the transfer’s row",
                "请 {} 插入转账记录"
            ),
            TransferSql::Inserted => {
                says!("INSERTED", "tells {} that the row is inserted", "告诉 {} 记录已插入")
            }
            TransferSql::Duplicate(TransferRow::Done) => says!(
                "DUPLICATE state=done",
                "tells {} that the transfer is done already",
                "告诉 {} 这笔转账已经完成"
            ),
            TransferSql::Duplicate(TransferRow::Marker) => says!(
                "DUPLICATE state=aborted",
                "tells {} that a marker bars the transfer",
                "告诉 {} 这笔转账已被回滚标记拦下"
            ),
            TransferSql::Debit(id) => says!(
                "UPDATE accounts; COMMIT transfer={id}",
                "asks {} to debit alice, and to commit",
                "请 {} 扣 alice 的款并提交"
            ),
            TransferSql::Ended(true) => {
                says!("COMMIT", "tells {} that it has committed", "告诉 {} 已提交")
            }
            TransferSql::Ended(false) => {
                says!("ROLLBACK", "tells {} that alice cannot pay", "告诉 {} alice 余额不足")
            }
            TransferSql::NoTransaction => says!(
                "ERROR no transaction",
                "tells {} that the transaction was rolled back",
                "告诉 {} 事务已被回滚"
            ),
            TransferSql::Select(id) => says!(
                "SELECT FROM transfers id={id}",
                "asks {} for the transfer’s row",
                "向 {} 查询转账记录"
            ),
            TransferSql::Mark(id) => says!(
                "INSERT marker; SELECT FROM transfers id={id}",
                "asks {} to insert a marker unless the row exists",
                "请 {} 在没有记录时插入回滚标记"
            ),
            TransferSql::Found(id, None) => {
                says!("NO ROW id={id}", "tells {} that there is no row", "告诉 {} 查不到记录")
            }
            TransferSql::Found(id, Some(TransferRow::Done)) => says!(
                "ROW id={id} state=done",
                "tells {} that the transfer has committed",
                "告诉 {} 转账已提交"
            ),
            TransferSql::Found(id, Some(TransferRow::Marker)) => says!(
                "ROW id={id} state=aborted",
                "tells {} that the marker is in place",
                "告诉 {} 回滚标记已写入"
            ),
        }
    }

    fn short(&self) -> Phrase {
        match self {
            TransferSql::Insert(_) => phrase!("insert row", "插入记录"),
            TransferSql::Inserted => phrase!("inserted", "已插入"),
            TransferSql::Duplicate(_) => phrase!("key taken", "主键冲突"),
            TransferSql::Debit(_) => "COMMIT".into(),
            TransferSql::Ended(true) | TransferSql::Found(_, Some(TransferRow::Done)) => {
                phrase!("committed", "已提交")
            }
            TransferSql::Ended(false) | TransferSql::NoTransaction => {
                phrase!("rolled back", "已回滚")
            }
            TransferSql::Select(_) => phrase!("row?", "有记录吗？"),
            TransferSql::Mark(_) => phrase!("insert marker", "插入标记"),
            TransferSql::Found(_, None) => phrase!("no row", "没有记录"),
            TransferSql::Found(_, Some(TransferRow::Marker)) => phrase!("marked", "已标记"),
        }
    }
}
