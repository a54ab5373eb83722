//! The provider's notification of a change, and the attempts to deliver it.

use faultline_kernel::phrase;
use faultline_sql::Value;

use super::order::{Trade, TradeNo};
use crate::wording::Phrase;

/// The news that a payment has a new state. Stripe calls it an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Notification {
    pub trade: Trade,
    /// Whether this is a second notification of the same change, with a different id.
    pub is_second: bool,
    pub no: TradeNo,
}

/// One HTTP request with a notification. The answer comes on the same connection, so it counts only for this attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Attempt {
    pub of: Notification,
    /// The attempt's number, from 1.
    pub number: u8,
}

impl Notification {
    /// Returns the notification's name in scripts: `paid` or `paid_2`. Names for the second payment end with `-2`.
    pub fn name(self) -> String {
        let event = if self.is_second { "_2" } else { "" };
        format!("{}{event}{}", self.trade.word().en, self.no.suffix())
    }

    /// Finds the notification that has this id in a table.
    pub fn stored_as(id: &Value) -> Option<Notification> {
        let kinds = [
            (Trade::Processing, false),
            (Trade::Paid, false),
            (Trade::Paid, true),
            (Trade::Expired, false),
        ];
        let of = |no| kinds.map(|(trade, is_second)| Notification { trade, is_second, no });
        TradeNo::ALL.into_iter().flat_map(of).find(|it| Value::from(it.id().as_str()) == *id)
    }

    /// Returns the notification's id, which is the same in every attempt.
    pub fn id(self) -> String {
        format!("evt_{}", self.name())
    }

    /// Returns the payment and its new state, which all notifications of one change share.
    pub fn object_and_type(self) -> String {
        format!("{}_{}", self.no, self.trade.word().en)
    }

    pub fn label(self) -> Phrase {
        let state = Phrase::from(self.trade.word());
        let label = if self.is_second {
            phrase!("“{}” #2", "通知“{}”#2", state)
        } else {
            phrase!("“{}”", "通知“{}”", state)
        };
        match self.no {
            TradeNo::First => label,
            no => phrase!("{} of {}", "{}（{}）", label, no.to_string()),
        }
    }
}
