//! The classic failures of shops, and their fixes.

use crate::kernel::Span;
use crate::protocols::card::Machine::{Phone, Worker};
use crate::protocols::weakness::SpotFault::{Crash, LostMessage, SecondRequest};
use crate::protocols::weakness::{Remedy, Weakness, weakness};

pub(super) const WEAKNESSES: &[Weakness] = &[
    weakness(
        &["webhooks"],
        (LostMessage, Worker),
        &[
            Remedy::set("duplicates", "unchecked", "unique-id"),
            Remedy::set("duplicates", "unchecked", "id-in-redis"),
            Remedy::set("paid-order", "shipped-again", "left-alone"),
        ],
    ),
    weakness(
        &["webhooks"],
        (Crash(Span::s(1)), Worker),
        &[Remedy::set("answer", "first", "after-commit"), Remedy::set("answer", "first", "inbox")],
    ),
    weakness(
        &["webhooks"],
        (SecondRequest, Phone),
        &[
            Remedy::set("attempts", "new-payment", "one-payment"),
            Remedy::set("attempts", "new-payment", "close-old"),
        ],
    ),
    weakness(
        &["ask-and-reconcile"],
        (LostMessage, Worker),
        &[
            Remedy::set("older", "overwrites", "forward-only"),
            Remedy::set("older", "overwrites", "ask-provider"),
        ],
    ),
];
