//! A worker's side of the broker.

use super::super::worker::{Context, Feed, Heard, IGNORED};
use super::super::{QUEUE, Workload, cards, event};
use super::{Delivery, Say};
use crate::kernel::{NodeId, Rule};
use crate::ledger::PaymentId;
use crate::protocols::Never;
use crate::protocols::actor::Message;
use crate::protocols::card::Item;
use crate::ran;
use crate::text::Text;

#[derive(Clone, Copy, Debug)]
pub(super) struct Consumer {
    pub(super) workload: Workload,
    pub(super) acknowledge: Acknowledge,
    /// How many tasks it may have that are not acknowledged.
    pub(super) prefetch: usize,
    /// Whether it takes tasks from others when it is idle.
    pub(super) steals: bool,
    /// Whether it enters a task as unacknowledged itself, as with Redis. Otherwise the broker does.
    pub(super) notes_tasks: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Acknowledge {
    /// Right before it runs the task.
    Early,
    /// When the task is done.
    Late,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Client {
    /// Whether the broker owes it a task.
    asked: bool,
    /// Tasks that it has, and has not begun.
    reserved: Vec<Delivery>,
    running: Option<Delivery>,
    /// Whom it has asked for a task to steal.
    asks: Option<NodeId>,
}

type Cx<'a, 'w> = Context<'a, 'w, Consumer>;

impl Consumer {
    /// Asks for one more, if it may have one more.
    fn get(&self, client: &mut Client, cx: &mut Cx) {
        let runs = client.running.is_some() && self.acknowledge == Acknowledge::Late;
        if !client.asked && client.reserved.len() + usize::from(runs) < self.prefetch {
            client.asked = true;
            cx.send(QUEUE, Say::Get);
        }
    }

    /// Begins with the next task that it has reserved, unless it is busy.
    fn next(&self, client: &mut Client, cx: &mut Cx) -> Option<PaymentId> {
        if client.running.is_none() && !client.reserved.is_empty() {
            let delivery = client.reserved.remove(0);
            client.running = Some(delivery);
            if self.acknowledge == Acknowledge::Early {
                cx.send(QUEUE, Say::Ack(delivery));
            }
            self.get(client, cx);
            return Some(delivery.task);
        }
        self.get(client, cx);
        None
    }

    fn on_delivery(&self, client: &mut Client, delivery: Delivery, cx: &mut Cx) -> Heard {
        client.reserved.push(delivery);
        self.next(client, cx).map_or(Heard::Nothing, Heard::Task)
    }

    /// Asks the worker after this one for a task to steal, until it has asked everybody.
    fn steal_after(&self, client: &mut Client, last: NodeId, cx: &mut Cx) {
        let mut others = self.workload.workers().cycle().skip_while(|it| *it != last).skip(1);
        client.asks = others.next().filter(|victim| *victim != cx.me());
        client.asks.into_iter().for_each(|victim| cx.send(victim, Say::Steal));
    }

    /// Gives away the task that it would have come to last.
    fn spare(&self, client: &mut Client, thief: NodeId, cx: &mut Cx) {
        let spared = client.reserved.pop();
        if let Some(Delivery { task, .. }) = spared {
            cx.happens(event::SPARES.of([task.into(), thief.into()]));
        }
        cx.send(thief, Say::Stolen(spared));
    }

    fn on_stolen(
        &self,
        client: &mut Client,
        from: NodeId,
        stolen: Option<Delivery>,
        cx: &mut Cx,
    ) -> Heard {
        match stolen {
            Some(delivery) => {
                client.asks = None;
                self.on_delivery(client, delivery, cx)
            }
            None => {
                self.steal_after(client, from, cx);
                Heard::Nothing
            }
        }
    }
}

impl Feed for Consumer {
    type Client = Client;
    type Timer = Never;
    type Clock = ();

    fn start(&self, _: &mut Cx) -> Client {
        Client { asked: true, ..Client::default() }
    }

    fn restart(&self, cx: &mut Cx) -> Client {
        let mut client = Client::default();
        self.get(&mut client, cx);
        client
    }

    fn on_message(
        &self,
        client: &mut Client,
        from: NodeId,
        message: &Message,
        cx: &mut Cx,
    ) -> (Rule, Heard) {
        match message.get() {
            Some(Say::Deliver(delivery)) => {
                client.asked = false;
                if self.notes_tasks {
                    cx.send(QUEUE, Say::Note(*delivery));
                }
                ran!(self.on_delivery(client, *delivery, cx))
            }
            Some(Say::Reset) => {
                client.asked = false;
                ran!(self.get(client, cx))
            }
            Some(Say::Steal) => ran!(self.spare(client, from, cx)),
            Some(Say::Stolen(stolen)) if client.asks == Some(from) => {
                ran!(self.on_stolen(client, from, *stolen, cx))
            }
            _ => IGNORED,
        }
    }

    fn finish(&self, client: &mut Client, _: PaymentId, cx: &mut Cx) -> Option<PaymentId> {
        if let Some(delivery) = client.running.take()
            && self.acknowledge == Acknowledge::Late
        {
            cx.send(QUEUE, Say::Ack(delivery));
        }
        let next = self.next(client, cx);
        if next.is_none() && self.steals {
            self.steal_after(client, cx.me(), cx);
        }
        next
    }

    fn reserved(&self, client: &Client) -> Vec<PaymentId> {
        client.reserved.iter().filter(|_| self.notes_tasks).map(|it| it.task).collect()
    }

    fn items(&self, client: &Client) -> Vec<Item> {
        let reserved =
            cards::tasks(Text::new("reserved", "已预取"), client.reserved.iter().map(|it| it.task));
        Vec::from_iter((!client.reserved.is_empty()).then_some(reserved))
    }
}
