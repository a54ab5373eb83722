//! A card payment with an idempotency key and an outbox: what most services do instead of two-phase commit.
//!
//! Sources: Stripe's API reference, "Idempotent requests" and "Errors". C. Richardson, "Transactional outbox",
//! "Polling publisher" and "Idempotent consumer", microservices.io. P. Helland, "Life beyond Distributed
//! Transactions", CIDR 2007.
//!
//! - [`service`]: the merchant's payment service. Its database has the order and an outbox.
//! - [`bank`]: alice's bank provides the card API. The other banks consume events.
//!
//! # The protocol
//! A card API takes part in nobody else's transaction, so every request must be safe to repeat. The service
//! charges the card with an *idempotency key*. The API stores the key, charges, and stores the result with it.
//! The same key again gets the same result, or 409 while the first charge is under way. If no answer comes, the
//! card may have been charged or not. The service repeats the request with the same key, as providers advise.
//!
//! Once the card is charged, one local transaction marks the order as paid and puts events into the outbox. A
//! *relay* publishes them until each bank has confirmed its own. A bank consumes an event once per id.
//!
//! # The mistakes
//! - `key: per-attempt`. The card is charged, and the answer is lost. The service tries again with a new key.
//! - `key-check: looked-up-first`. The API looks the key up, charges, and only then stores it. A second request
//!   comes in between, finds nothing, and charges, too.
//! - `event: after-commit`. The service commits the order, then publishes the event from memory. A crash in
//!   between loses it: alice has paid, and bob gets nothing.
//! - `event: before-commit`. The service sends the event, and commits without waiting for the bank. Its retries are
//!   still in memory, so a lost event and a crash do the same damage.
//! - `on-timeout: decline`. The service never retries, and treats a time-out as a failure. Alice is charged anyway.
//!
//! With `key-lifetime` the API forgets a key, as Stripe's API v1 may after 24 hours. A request that is repeated later
//! charges again, so a service that was down for that long must look the charge up.
//!
//! # What is not modelled
//! At Stripe, a known key with other parameters is an error, and API v1 also stores a 500 with its key. There is no
//! message broker, refund or chargeback. The card network belongs to alice's bank, and answers one charge after the
//! other. Its answer reaches the service even if that has restarted since. The service's commit never fails
//! permanently, so an event that is sent before the commit never reports a payment that did not happen.

pub(crate) mod bank;
pub(crate) mod service;
mod words;

use std::fmt;

use faultline_arenas::Entry;
use faultline_arenas::card::Machine;
use faultline_arenas::commit::{ARENA, LAWS, Nodes, Workload};
use faultline_arenas::descriptor::{Descriptor, Guarantee, shows};
use faultline_arenas::fault::Fault;
use faultline_arenas::ledger::{Cents, Law, PaymentId};
use faultline_arenas::settings::Knobs;
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_arenas::wording::{MessageWords, Phrase, Worded, says};
use faultline_kernel::{Dated, phrase};

use bank::Bank;
use service::Service;

pub(crate) static ENTRIES: &[Entry] = &[Entry {
    arena: &ARENA,
    id: "card",
    gloss: words::GLOSS,
    knobs: Knobs { switches: &words::SWITCHES, quantities: &words::QUANTITIES },
    sources: &["card/service.rs", "card/bank.rs", "local.rs"],
    open: |settings| {
        let workload = Workload::of(settings);
        let service = |transfer| Service {
            workload,
            transfer,
            keeps_key: settings.is_at(&words::KEY, "per-order"),
            has_outbox: settings.is_at(&words::EVENT, "outbox"),
            publishes_first: settings.is_at(&words::EVENT, "before-commit"),
            retries: settings.is_at(&words::ON_TIMEOUT, "retry"),
        };
        let stores_key_first = settings.is_at(&words::KEY_CHECK, "unique");
        let key_lifetime = Some(settings.time_of(&words::KEY_LIFETIME)).filter(|it| !it.is_zero());
        let bank = |customer| Bank { workload, customer, stores_key_first, key_lifetime };
        Nodes::new(workload, service, bank).open(settings, &LAWS)
    },
}];

pub(super) static DESCRIPTORS: &[Descriptor] = &[Descriptor::of(
    "card",
    Guarantee::of(
        "No double charge while the bank keeps the key, and no event is lost.",
        "只要银行还保留幂等键就不会重复扣款，事件也不会丢。",
    ),
)
.weaknesses(&[weakness(SpotFault::LostMessage, Machine::Worker, "non-idempotent retry")])
.workloads(&[
    shows("event before-commit", Law::MONEY_IS_CONSERVED).under(&[Fault::Drop, Fault::Crash])
])];

/// An idempotency key, or the id of an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct CardKey {
    order: PaymentId,
    /// The attempt's number, or 0 if all attempts share the key.
    attempt: u8,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Packet {
    Charge(CardKey, Cents),
    /// Whether the card was charged.
    Charged(CardKey, bool),
    /// A charge with this key is under way.
    Conflict(CardKey),
    /// The event that the order is paid, with the amount to credit to the payee.
    Paid(CardKey, Cents),
    Consumed(CardKey),
}

impl Dated for Packet {}

/// Formats the key as `7`, or as `7-2` with an attempt number.
impl fmt::Display for CardKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.attempt {
            0 => self.order.fmt(f),
            attempt => write!(f, "{}-{attempt}", self.order),
        }
    }
}

impl Worded for Packet {
    fn words(&self) -> MessageWords {
        match self {
            Packet::Charge(key, amount) => {
                says!(
                    "POST /charges {amount} key={key}",
                    "asks {} to charge the card",
                    "请 {} 扣款"
                )
            }
            Packet::Charged(key, true) => {
                says!(
                    "200 charged key={key}",
                    "tells {} that the card is charged",
                    "告诉 {} 扣款成功"
                )
            }
            Packet::Charged(key, false) => says!(
                "402 declined key={key}",
                "tells {} that the card is declined",
                "告诉 {} 扣款被拒绝"
            ),
            Packet::Conflict(key) => says!(
                "409 conflict key={key}",
                "tells {} that this charge is under way",
                "告诉 {} 这笔扣款正在处理"
            ),
            Packet::Paid(id, amount) => says!(
                "EVENT paid {amount} id={id}",
                "tells {} that the order is paid",
                "通知 {} 订单已支付"
            ),
            Packet::Consumed(id) => {
                says!("CONSUMED id={id}", "confirms the event to {}", "向 {} 确认已处理事件")
            }
        }
    }

    fn short(&self) -> Phrase {
        match self {
            Packet::Charge(key, _) => phrase!("charge {}", "扣款 {}", key),
            Packet::Charged(_, true) => phrase!("charged", "已扣款"),
            Packet::Charged(_, false) => phrase!("declined", "已拒绝"),
            Packet::Conflict(_) => phrase!("under way", "处理中"),
            Packet::Paid(id, _) => phrase!("event {}", "事件 {}", id),
            Packet::Consumed(_) => phrase!("got it", "收到"),
        }
    }
}
