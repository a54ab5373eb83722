//! The protocols of [the arena Checkout](faultline_arenas::checkout).
//!
//! `handler` has the shop's code with all its mistakes, and `provider` the sources of the provider's rules.

mod customer;
mod database;
mod handler;
mod nodes;
mod provider;
mod redis;
mod server;
mod shops;
mod words;

use faultline_arenas::checkout::ARENA;

use crate::protocols;

protocols! {
    shops = ("webhooks", "Payment webhooks", "支付回调"),
        ("ask-and-reconcile", "Notifications, queries and reconciliation", "回调、查单与对账");
}
