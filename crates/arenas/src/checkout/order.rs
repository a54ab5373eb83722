//! An order's status at the shop, and its payment's state at the provider.

use std::fmt;
use std::hash::{Hash, Hasher};

use faultline_kernel::Rare;
use faultline_kernel::text::Text;
use faultline_sql::Value;

use crate::card::Stamp;

/// The column `orders.status`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Status {
    Open,
    Processing,
    Paid,
    Cancelled,
    Refunded,
}

impl Status {
    const ALL: [Status; 5] =
        [Status::Open, Status::Processing, Status::Paid, Status::Cancelled, Status::Refunded];

    /// Returns the status as a word. The database stores the English one.
    pub const fn word(self) -> Text {
        match self {
            Status::Open => Text::new("open", "待支付"),
            Status::Processing => Trade::Processing.word(),
            Status::Paid => Trade::Paid.word(),
            Status::Cancelled => Text::new("cancelled", "已取消"),
            Status::Refunded => Trade::Refunded.word(),
        }
    }

    pub fn value(self) -> Value {
        self.word().en.into()
    }

    pub fn of(value: &Value) -> Option<Status> {
        Status::ALL.into_iter().find(|status| status.value() == *value)
    }

    /// Tells whether an order may go from this status to another.
    pub fn leads_to(self, next: Status) -> bool {
        use Status::{Cancelled, Open, Paid, Processing, Refunded};
        matches!(
            (self, next),
            (Open, Processing) | (Open | Processing, Paid | Cancelled) | (Cancelled, Refunded)
        )
    }

    pub fn stamp(self) -> Stamp {
        match self {
            Status::Open | Status::Processing => Stamp::Open,
            Status::Paid => Stamp::Done,
            Status::Cancelled | Status::Refunded => Stamp::Refused,
        }
    }
}

/// The shop's number for a payment, WeChat Pay's `out_trade_no`. A second attempt at an order has one of its own.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum TradeNo {
    #[default]
    First,
    Second,
}

impl TradeNo {
    pub const ALL: [TradeNo; 2] = [TradeNo::First, TradeNo::Second];

    /// Returns the suffix that this payment adds to the order's number and to other names.
    pub fn suffix(self) -> &'static str {
        if self == TradeNo::First { "" } else { "-2" }
    }
}

impl Hash for TradeNo {
    fn hash<H: Hasher>(&self, state: &mut H) {
        Rare(self.suffix()).hash(state);
    }
}

impl fmt::Display for TradeNo {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", super::ORDER, self.suffix())
    }
}

/// The state of a payment at the provider.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Trade {
    /// The shop has not created it.
    #[default]
    Unknown,
    Unpaid,
    /// The customer has confirmed, and the money has not come yet.
    Processing,
    Paid,
    Closed,
    Refunded,
    /// Nobody has paid it in time.
    Expired,
}

impl Trade {
    pub const fn word(self) -> Text {
        match self {
            Trade::Unknown => Text::new("unknown", "不存在"),
            Trade::Unpaid => Text::new("unpaid", "未支付"),
            Trade::Processing => Text::new("processing", "支付中"),
            Trade::Paid => Text::new("paid", "已支付"),
            Trade::Closed => Text::new("closed", "已关闭"),
            Trade::Refunded => Text::new("refunded", "已退款"),
            Trade::Expired => Text::new("expired", "已过期"),
        }
    }

    pub fn stamp(self) -> Stamp {
        match self {
            Trade::Unknown | Trade::Unpaid | Trade::Processing => Stamp::Open,
            Trade::Paid => Stamp::Done,
            Trade::Closed | Trade::Refunded | Trade::Expired => Stamp::Refused,
        }
    }
}
