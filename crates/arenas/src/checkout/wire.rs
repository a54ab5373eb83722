//! What customer, shop, provider and database say to each other.

use faultline_kernel::text::Text;
use faultline_kernel::{Dated, phrase};
use faultline_sql::{Change, Reply, SqlError, Statement};

use super::notification::{Attempt, Notification};
use super::order::{Status, Trade, TradeNo};
use crate::wording::{MessageWords, Phrase, Worded, says};

/// A message of the customer's browser, a notification, or the answer to one of them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Http {
    Order,
    /// The address of the provider's page.
    Link(TradeNo),
    Pay(TradeNo),
    /// The result of a payment: `true` if it is paid.
    Receipt(bool, TradeNo),
    Return,
    Notify(Attempt),
    /// The shop's answer to this attempt: 200 or 500.
    Answer(Attempt, bool),
}

/// A request of the shop to the provider.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Api {
    Create(TradeNo),
    Query(TradeNo),
    Close(TradeNo),
    /// A refund. Its idempotency key is derived from the payment, so every server and every retry sends the same key.
    Refund(TradeNo),
    Statement,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Query {
    pub transaction: Transaction,
    pub statement: Statement,
}

/// A statement's relation to a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Transaction {
    None,
    Begins,
    Continues,
}

/// A request to Redis to store a notification's id, unless it is there.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct SetId(pub Notification);

/// The database's signal to a shop server that the inbox has rows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Unread;

/// The answer to an [`Api`] request, a [`Query`] or a [`SetId`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Response {
    Payment(Trade, TradeNo),
    Sql(Reply),
    IsNew(bool),
}

impl Dated for Http {}
impl Dated for Api {}
impl Dated for Query {}
impl Dated for SetId {}
impl Dated for Unread {}
impl Dated for Response {}

impl Worded for Http {
    fn words(&self) -> MessageWords {
        match *self {
            Http::Order => says!("POST /orders 42", "places order 42 at {}", "向 {} 提交订单 42"),
            Http::Link(TradeNo::First) => {
                says!("303 to the provider", "sends {} to the provider", "让 {} 跳转到支付页面")
            }
            Http::Link(no) => says!(
                "303 to the provider, payment {no}",
                "sends {} to a second payment page",
                "让 {} 跳转到第二个支付页面"
            ),
            Http::Pay(no) => {
                says!("pay 100.00 for {no}", "confirms the payment at {}", "在 {} 确认支付")
            }
            Http::Receipt(true, _) => says!("paid", "shows {} the receipt", "向 {} 显示支付成功"),
            Http::Receipt(false, _) => {
                says!("closed", "tells {} that it is too late", "告诉 {} 交易已关闭")
            }
            Http::Return => says!("GET /orders/42/thanks", "comes back to {}", "跳转回 {}"),
            Http::Notify(attempt) => MessageWords::new(
                format!("POST /webhook id={} order=42", attempt.of.id()),
                match attempt.of.trade {
                    Trade::Paid => {
                        Text::new("notifies {} that order 42 is paid", "通知 {} 订单 42 已支付")
                    }
                    Trade::Expired => Text::new(
                        "notifies {} that a payment has expired",
                        "通知 {} 一笔交易已过期",
                    ),
                    _ => Text::new(
                        "notifies {} that the payment is processing",
                        "通知 {} 订单正在支付中",
                    ),
                },
            ),
            Http::Answer(_, true) => {
                says!("200 OK", "tells {} to stop notifying", "告诉 {} 不必再通知")
            }
            Http::Answer(_, false) => {
                says!("500 error", "asks {} to notify again", "请 {} 稍后再通知")
            }
        }
    }

    fn short(&self) -> Phrase {
        match *self {
            Http::Order => phrase!("order", "下单"),
            Http::Link(TradeNo::First) => phrase!("pay here", "去支付"),
            Http::Link(no) => phrase!("pay {}", "去支付 {}", no.to_string()),
            Http::Pay(_) => phrase!("pay", "支付"),
            Http::Receipt(true, _) => phrase!("receipt", "支付成功"),
            Http::Receipt(false, _) => Trade::Closed.word().into(),
            Http::Return => phrase!("I am back", "返回商户"),
            Http::Notify(attempt) => attempt.of.label(),
            Http::Answer(_, is_taken) => if is_taken { 200 } else { 500 }.into(),
        }
    }
}

impl Worded for Api {
    fn words(&self) -> MessageWords {
        match self {
            Api::Create(no) => {
                says!("POST /payments order={no}", "creates the payment at {}", "在 {} 创建交易")
            }
            Api::Query(no) => {
                says!("GET /payments/{no}", "asks {} about the payment", "向 {} 查单")
            }
            Api::Close(no) => {
                says!("POST /payments/{no}/close", "asks {} to close the payment", "请 {} 关单")
            }
            Api::Refund(no) => {
                says!(
                    "POST /payments/{no}/refund key=refund-{no}",
                    "asks {} for a refund",
                    "向 {} 申请退款"
                )
            }
            Api::Statement => {
                says!("GET /statement", "asks {} for yesterday’s statement", "向 {} 下载昨天的账单")
            }
        }
    }

    fn short(&self) -> Phrase {
        match self {
            Api::Create(TradeNo::First) => phrase!("create", "创建交易"),
            Api::Create(no) => phrase!("create {}", "创建交易 {}", no.to_string()),
            Api::Query(_) => phrase!("paid?", "查单"),
            Api::Close(_) => phrase!("close", "关单"),
            Api::Refund(_) => phrase!("refund", "退款"),
            Api::Statement => phrase!("statement?", "下载账单"),
        }
    }
}

impl Query {
    /// Returns the query's label, and a description of what it does.
    fn texts(&self) -> (Phrase, Text) {
        match &self.statement {
            Statement::Insert("orders", _) => (
                phrase!("add order", "写入订单"),
                Text::new("adds the order at {}", "向 {} 写入订单"),
            ),
            Statement::Insert("events", _) => (
                phrase!("add id", "记录回调"),
                Text::new("records the notification at {}", "向 {} 写入回调记录"),
            ),
            Statement::Insert("inbox", _) => (
                phrase!("to inbox", "存入收件箱"),
                Text::new("stores the notification at {}", "把回调存入 {} 的收件箱"),
            ),
            Statement::Select("inbox", ..) => (
                phrase!("inbox?", "查收件箱"),
                Text::new("asks {} for stored notifications", "向 {} 查询待处理的回调"),
            ),
            Statement::Delete(..) => (
                phrase!("handled", "已处理"),
                Text::new("deletes the handled notification at {}", "从 {} 删除已处理的回调"),
            ),
            Statement::Insert(..) => (
                phrase!("add parcel", "写入包裹"),
                Text::new("adds a parcel at {}", "向 {} 写入一个包裹"),
            ),
            Statement::Update(_, changes, _) => {
                let status = match &changes[..] {
                    [Change::To(_, value)] => Status::of(value),
                    _ => None,
                };
                let word = Phrase::from(status.unwrap_or(Status::Open).word());
                (
                    phrase!("set {}", "改为{}", word),
                    Text::new("changes the order’s status at {}", "在 {} 更新订单状态"),
                )
            }
            Statement::Commit => {
                ("COMMIT".into(), Text::new("tells {} to commit", "让 {} 提交事务"))
            }
            Statement::Rollback => {
                ("ROLLBACK".into(), Text::new("tells {} to roll back", "让 {} 回滚事务"))
            }
            _ => (
                phrase!("status?", "查状态"),
                Text::new("asks {} for the order’s status", "向 {} 查询订单状态"),
            ),
        }
    }
}

impl Worded for Query {
    fn words(&self) -> MessageWords {
        let begin = if self.transaction == Transaction::Begins { "BEGIN; " } else { "" };
        MessageWords::new(format!("{begin}{}", self.statement), self.texts().1)
    }

    fn short(&self) -> Phrase {
        self.texts().0
    }
}

impl Worded for SetId {
    fn words(&self) -> MessageWords {
        let id = self.0.id();
        says!("SET {id} 1 NX", "records the notification at {}", "向 {} 写入回调记录")
    }

    fn short(&self) -> Phrase {
        phrase!("add id", "记录回调")
    }
}

impl Worded for Unread {
    fn words(&self) -> MessageWords {
        says!("NOTIFY inbox", "tells {} that the inbox has work", "告诉 {} 收件箱里还有回调")
    }

    fn short(&self) -> Phrase {
        phrase!("inbox", "收件箱")
    }
}

impl Worded for Response {
    fn words(&self) -> MessageWords {
        match self {
            Response::Payment(trade, no) => MessageWords::new(
                format!("payment {no} is {}", trade.word().en),
                Text::new("tells {} the payment’s state", "把交易状态告诉 {}"),
            ),
            Response::Sql(reply) => reply.to_string().into(),
            Response::IsNew(true) => {
                says!("OK", "tells {} that the id is new", "告诉 {} 这个 ID 是新的")
            }
            Response::IsNew(false) => {
                says!("(nil)", "tells {} that it has the id already", "告诉 {} 这个 ID 已经存在")
            }
        }
    }

    fn short(&self) -> Phrase {
        match self {
            Response::Payment(trade, _) => trade.word().into(),
            Response::Sql(Reply::Rows(rows)) => {
                let stored = rows.first().and_then(|row| Notification::stored_as(&row[0]));
                let status = rows.first().and_then(|row| Status::of(row.get(1)?));
                let status = status.map_or(Text::new("no row", "没有这一行"), Status::word);
                stored.map_or(status.into(), Notification::label)
            }
            Response::Sql(Reply::Done(_, Some(0))) => phrase!("no match", "没有匹配"),
            Response::Sql(Reply::Done(..)) | Response::IsNew(true) => "OK".into(),
            Response::IsNew(false) => phrase!("exists", "已存在"),
            Response::Sql(Reply::Error(SqlError::UniqueViolation(_))) => {
                phrase!("duplicate", "主键重复")
            }
            Response::Sql(Reply::Error(_)) => phrase!("closed", "已断开"),
        }
    }
}
