//! Redis as a node, for a shop that keeps the ids of notifications there. The keys never expire, but a crash empties
//! it.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Card, Item, Machine};
use faultline_arenas::checkout::notification::Notification;
use faultline_arenas::checkout::wire::{Response, SetId};
use faultline_arenas::connection::{self, Ticket};
use faultline_arenas::{Glance, Never, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, Rule, phrase, rule};

pub(super) struct Redis;

/// The notifications whose ids are set, sorted.
type Ids = Vec<Notification>;
type Context<'a, 'w> = Cx<'a, 'w, Redis>;

impl Actor for Redis {
    type Memory = Ids;
    type Disk = ();
    type Timer = Never;

    fn new_disk(&self) {}

    fn boot(&self, _: &mut Context) -> Ids {
        Ids::new()
    }

    fn on_message(&self, ids: &mut Ids, from: NodeId, message: &Message, cx: &mut Context) -> Rule {
        let Some((ticket, SetId(id))) = connection::read(message) else { return Rule("ignore") };
        rule!(set_if_new(ids, *id, from, ticket, cx))
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let row = |seen: &Notification| {
            Row::new(Text::new("event", "回调记录"), format!("('{}')", seen.id()))
        };
        Glance::of(node.memory.into_iter().flatten().map(row), [])
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let ids = node.memory.into_iter().flatten().map(|seen| (seen.id().into(), None));
        Card::of([Item::Queue(phrase!("ids", "回调 ID"), ids.collect())], [])
    }

    fn machine(&self) -> Option<Machine> {
        Some(Machine::Cache)
    }
}

/// Executes `SET … NX`. The key stays even if the shop's transaction rolls back.
fn set_if_new(
    ids: &mut Ids,
    id: Notification,
    shop: NodeId,
    ticket: Option<Ticket>,
    cx: &mut Context,
) {
    let found = ids.binary_search(&id);
    if let Err(place) = found {
        ids.insert(place, id);
    }
    connection::send(shop, ticket, Response::IsNew(found.is_err()), cx);
}
