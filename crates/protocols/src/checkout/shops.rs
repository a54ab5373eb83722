//! Two shops with the same code. The first has nothing but notifications, so each of its mistakes does damage at once.
//! In the second, one cure often covers for the lack of another.

use faultline_arenas::Entry;
use faultline_arenas::card::Machine;
use faultline_arenas::checkout::ARENA;
use faultline_arenas::checkout::notification::Notification;
use faultline_arenas::descriptor::{Descriptor, Guarantee, shows};
use faultline_arenas::fault::Fault;
use faultline_arenas::ledger::Law;
use faultline_arenas::settings::{Knobs, Settings};
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_kernel::Span;
use faultline_kernel::text::Text;

use super::handler::{Attempts, Completion, Early, Older, Shop};
use super::nodes::open;
use super::words::{
    ANSWER, ATTEMPTS, CANCEL, COMPLETE, CUSTOMER, DUPLICATES, EARLY, EVENTS, EXPIRED, EXPIRY,
    OLDER, ONE_EVENT_A_PAYMENT, PAID_ORDER, PAYMENT, PAYS_AFTER, RECOVERY, TWO_PAGES,
};

pub(super) static ENTRIES: &[Entry] = &[
    Entry {
        arena: &ARENA,
        id: "webhooks",
        gloss: Text::new(
            "The shop ships whenever a notification says “paid”. It never asks whether an order is paid, so it knows only what it is told.",
            "只要回调说“已支付”，商户就发货。它从不主动查单，回调没说的事就不知道。",
        ),
        knobs: Knobs {
            switches: &[
                DUPLICATES, PAID_ORDER, OLDER, EARLY, ANSWER, CANCEL, PAYMENT, EVENTS, ATTEMPTS,
                EXPIRED, TWO_PAGES,
            ],
            quantities: &[PAYS_AFTER, EXPIRY],
        },
        sources: &["handler.rs", "server.rs"],
        open: |settings| {
            let completion = match settings.choice_of(&PAID_ORDER) {
                "left-alone" => Completion::Conditional,
                _ => Completion::Always,
            };
            open(
                settings,
                Shop { completion, asks: false, reconciles: false, ..shop(settings) },
                false,
            )
        },
    },
    Entry {
        arena: &ARENA,
        id: "ask-and-reconcile",
        gloss: Text::new(
            "Four ways lead to “paid”: the notification, the customer’s return, a query for open orders, and the day’s statement. \
             Only one of them may ship.",
            "得知“已支付”有四条路：回调、用户返回商户页面、主动查单、次日对账。发货的只能有一条。",
        ),
        knobs: Knobs {
            switches: &[
                DUPLICATES, COMPLETE, OLDER, EARLY, ANSWER, CANCEL, RECOVERY, PAYMENT, EVENTS,
                CUSTOMER,
            ],
            quantities: &[PAYS_AFTER, EXPIRY],
        },
        sources: &["handler.rs", "server.rs"],
        open: |settings| open(settings, shop(settings), settings.is_at(&CUSTOMER, "returns")),
    },
];

pub(super) static DESCRIPTORS: &[Descriptor] = &[
Descriptor::of("webhooks", Guarantee::of("A paid order ships once, but only if a notification gets through.", "已支付的订单只发一次货；但回调一直不到就会掉单。"))
.weaknesses(&[weakness(SpotFault::LostMessage, Machine::Worker, "non-idempotent webhook"), weakness(SpotFault::Crash(Span::s(1)), Machine::Worker, "early acknowledgement"), weakness(SpotFault::SecondRequest, Machine::Phone, "duplicate payment")]).assuming(&[ONE_EVENT_A_PAYMENT]).workloads(&[
        shows("cancel shop-only", Law::A_PAID_ORDER_IS_SHIPPED_OR_REFUNDED)
            .with(&["pays-after 30m"]),
        shows("attempts new-payment", Law::A_PURCHASE_IS_PAID_ONCE).after(TWO_CLICKS),
        shows("expired cancels", Law::A_STATUS_NEVER_GOES_BACK)
            .with(&["attempts new-payment", "two-pages pays-the-later"])
            .after(TWO_CLICKS),
    ]),
// This shop's cures overlap, so a mistake shows only if the other cures are off.
    Descriptor::of("ask-and-reconcile", Guarantee::of("A paid order ships once even without a notification, if the shop can ask the provider.", "只要能向支付平台查单，收不到回调也会发货，且只发一次。"))
.weaknesses(&[weakness(SpotFault::LostMessage, Machine::Worker, "out-of-order notifications")]).workloads(&[
        shows("duplicates unchecked", Law::AN_ORDER_IS_SHIPPED_ONCE)
            .with(&["complete check-first", "customer closes-tab", "recovery none"])
            .under(&[Fault::Pause]),
        shows("duplicates id-in-redis", Law::A_PAID_ORDER_IS_SHIPPED_OR_REFUNDED)
            .with(&["customer closes-tab", "recovery none"])
            .under(&[Fault::Crash])
            .of(&["shop-b"]),
        shows("early accept-unknown", Law::A_PAID_ORDER_IS_SHIPPED_OR_REFUNDED)
            .with(&["customer closes-tab", "recovery none"]),
        shows("early fail-unknown", Law::A_PAID_ORDER_IS_SHIPPED_OR_REFUNDED)
            .with(&["recovery none"])
            .under(&[Fault::Crash])
            .of(&["shop-a"]),
        shows("answer first", Law::A_PAID_ORDER_IS_SHIPPED_OR_REFUNDED)
            .with(&["customer closes-tab", "recovery none"])
            .under(&[Fault::Crash])
            .of(&["shop-b"]),
        shows("cancel shop-only", Law::A_PAID_ORDER_IS_SHIPPED_OR_REFUNDED)
            .with(&["recovery none", "pays-after 30m"]),
        shows("recovery none", Law::A_PAID_ORDER_IS_SHIPPED_OR_REFUNDED)
            .under(&[Fault::Cut, Fault::Cut]),
    ])];

const TWO_CLICKS: &str = "at 0s submit order 42\nat 200ms submit order 42\nplay until 1s";

fn shop(settings: &Settings) -> Shop {
    Shop {
        remembers: match settings.choice_of(&DUPLICATES) {
            "unique-id" => Some(Notification::id),
            "object-and-type" => Some(Notification::object_and_type),
            _ => None,
        },
        uses_redis: settings.is_at(&DUPLICATES, "id-in-redis"),
        completion: match settings.choice_of(&COMPLETE) {
            "check-first" => Completion::CheckFirst,
            _ => Completion::Conditional,
        },
        older: match settings.choice_of(&OLDER) {
            "overwrites" => Older::Overwrites,
            "ask-provider" => Older::AskProvider,
            _ => Older::ForwardOnly,
        },
        early: match settings.choice_of(&EARLY) {
            "accept-unknown" => Early::AcceptUnknown,
            "fail-unknown" => Early::FailUnknown,
            _ => Early::CommitFirst,
        },
        answers_first: settings.is_at(&ANSWER, "first"),
        has_inbox: settings.is_at(&ANSWER, "inbox"),
        attempts: match settings.choice_of(&ATTEMPTS) {
            "close-old" => Attempts::CloseOld,
            "new-payment" => Attempts::NewPayment,
            _ => Attempts::OnePayment,
        },
        expiry_cancels: settings.is_at(&EXPIRED, "cancels"),
        closes: settings.is_at(&CANCEL, "close-first"),
        refunds: !settings.is_at(&CANCEL, "shop-only"),
        // Mistake: `recovery: none` turns both off, so the job never finds a payment whose notifications all failed.
        asks: settings.is_at(&RECOVERY, "ask"),
        reconciles: !settings.is_at(&RECOVERY, "none"),
    }
}
