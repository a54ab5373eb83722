//! Puts a shop among its customer, its provider and its stores.

use faultline_arenas::Role;
use faultline_arenas::actor::{Member, Message, System};
use faultline_arenas::checkout::{CUSTOMER, LAWS, ORDER};
use faultline_arenas::gateway::Submit;
use faultline_arenas::settings::Settings;
use faultline_arenas::simulation::Simulation;
use faultline_kernel::text::Text;
use faultline_kernel::{Delivery, Link, Span};

use super::customer::Customer;
use super::database::ShopDatabase;
use super::handler::{Attempts, Shop, Task};
use super::provider::Provider;
use super::server::Server;
use super::{redis, words};

/// The delay after which the job asks the provider about an order that is still open.
const ASK_AFTER: Span = Span::s(60);
/// The delay after which the job reads the statement: the next morning, after the last notification.
const RECONCILE_AFTER: Span = Span::s(25 * 3600);

/// Builds a simulation of a shop. With `returns`, the customer comes back to the shop after paying.
pub(super) fn open(settings: &Settings, shop: Shop, returns: bool) -> Simulation {
    let rounds = [
        shop.asks.then_some((Task::Ask, ASK_AFTER)),
        Some((Task::Expire, settings.time_of(&words::EXPIRY))),
        shop.reconciles.then_some((Task::Reconcile, RECONCILE_AFTER)),
    ];
    let server = |rounds| Server { shop, rounds };
    let customer = Customer {
        pays_after: settings.time_of(&words::PAYS_AFTER),
        returns,
        abandons: settings.is_at(&words::TWO_PAGES, "pays-the-later"),
    };
    let provider = Provider {
        takes_two_steps: settings.is_at(&words::PAYMENT, "in-two-steps"),
        makes_two_events: settings.is_at(&words::EVENTS, "two"),
        expires: shop.attempts != Attempts::OnePayment,
    };
    let mut members = vec![
        Member::new("phone", Role::Gateway, customer),
        Member::new("provider", Role::Bank, provider),
        Member::new("shop-a", Role::Worker, server(Vec::new())),
        Member::new("shop-b", Role::Worker, server(Vec::new())),
        Member::new("database", Role::Bank, ShopDatabase { has_inbox: shop.has_inbox }),
        Member::new("job", Role::Server, server(rounds.into_iter().flatten().collect())),
    ];
    members.extend(shop.uses_redis.then(|| Member::new("redis", Role::Server, redis::Redis)));
    let commands = vec![(CUSTOMER, Message::new(Submit(Text::new("order", "订单"), ORDER)))];
    let system = System::new(settings, &LAWS, members, commands, |from, to| {
        if [from, to].iter().any(|end| end.name == "database" || end.name == "redis") {
            Link { delivery: Delivery::Fifo, latency: (Span::ms(1), Span::ms(2)) }
        } else {
            Link { delivery: Delivery::Unordered, latency: (Span::ms(20), Span::ms(40)) }
        }
    });
    Simulation::new(system.repeating())
}
