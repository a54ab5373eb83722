//! The timestamp oracle: every timestamp is larger than all before it, even after a crash.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Card, Item};
use faultline_arenas::{Glance, Never, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, Rule, phrase, rule};

use super::Timestamp;
use super::wire::{Packet, Purpose};

#[derive(Clone, Copy, Debug)]
pub(super) struct Oracle;

type Context<'a, 'w> = Cx<'a, 'w, Oracle>;

impl Actor for Oracle {
    type Memory = ();
    /// The last timestamp issued.
    type Disk = Timestamp;
    type Timer = Never;

    fn new_disk(&self) -> Timestamp {
        Timestamp::default()
    }

    fn boot(&self, _: &mut Context) {}

    fn on_message(&self, (): &mut (), from: NodeId, message: &Message, cx: &mut Context) -> Rule {
        match message.get() {
            Some(Packet::GetTimestamp(purpose)) => {
                rule!(self.get_timestamp(from, *purpose, cx))
            }
            _ => Rule("ignore"),
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        Glance::of([], [Row::new(Text::new("last timestamp", "最近发出的时间戳"), node.disk)])
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        Card::of([], [Item::token(phrase!("last timestamp", "最新时间戳"), node.disk)])
    }
}

impl Oracle {
    fn get_timestamp(&self, from: NodeId, purpose: Purpose, cx: &mut Context) {
        cx.write(|last| last.0 += 1);
        cx.sync();
        let timestamp = *cx.disk();
        cx.send(from, Packet::Timestamp(purpose, timestamp));
    }
}
