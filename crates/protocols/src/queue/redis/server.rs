//! Redis as a node. At the start of a run all workers wait at the empty list.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::Card;
use faultline_arenas::ledger::Score;
use faultline_arenas::queue::{AMOUNT, Workload, in_hand};
use faultline_arenas::{Glance, Never, Row};
use faultline_kernel::services::redis::waiting::Waiting;
use faultline_kernel::services::redis::{Calendar, Keyspace, Request};
use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, Rule, rule};

use super::super::cards;
use super::super::keepalive::{announce_restart, answer_probe};
use super::{Asked, Lists, Say, WAITING, WORKING, task};

#[derive(Clone, Copy, Debug)]
pub(super) struct Server {
    pub(super) workload: Workload,
    pub(super) lists: Lists,
}

/// A client and its connection.
type Client = (NodeId, u8);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Memory {
    keyspace: Keyspace,
    waiting: Waiting<Client>,
}

/// The keyspace that the append-only file holds, or `None` before the first start.
type Stored = Option<Keyspace>;

type Context<'a, 'w> = Cx<'a, 'w, Server>;

impl Actor for Server {
    type Memory = Memory;
    type Disk = Stored;
    type Timer = Never;

    fn new_disk(&self) -> Stored {
        None
    }

    fn boot(&self, cx: &mut Context) -> Memory {
        let stored = cx.disk().clone();
        let has_run = stored.is_some();
        let mut memory =
            Memory { keyspace: stored.unwrap_or_default(), waiting: Waiting::default() };
        cx.save(Some(memory.keyspace.clone()));
        if has_run {
            announce_restart(self.workload.workers(), cx);
        } else if let Some(request) = self.lists.request(Asked::ATask) {
            self.workload.workers().for_each(|worker| _ = memory.perform((worker, 1), &request));
        }
        memory
    }

    fn on_message(
        &self,
        memory: &mut Memory,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        match message.get() {
            Some(Say::Request(connection, request)) => {
                rule!(self.execute(memory, (from, *connection), request, cx))
            }
            _ => {
                let mut clients = memory.waiting.clients();
                answer_probe(message, |by| clients.any(|it| *it == (by.worker, by.start)), cx)
            }
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let memory = node.memory.map_or_else(Vec::new, |memory| {
            let clients = memory.waiting.clients().count();
            let clients = (clients > 0)
                .then(|| Row::new(Text::new("workers that wait", "等待任务的 worker"), clients));
            rows(&memory.keyspace).into_iter().chain(clients).collect()
        });
        let disk = node.disk.as_ref().map_or_else(Vec::new, rows);
        Glance::of(memory, disk)
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let list = |label, key: &str| {
            let items = node.disk.as_ref().and_then(|keyspace| keyspace.list(key.as_bytes()));
            cards::tasks(label, items.unwrap_or_default().iter().rev().filter_map(task))
        };
        let mut disk = vec![list(cards::WAITING, WAITING)];
        disk.extend(self.lists.reliable.then(|| list(Text::new("working", "处理中"), WORKING)));
        Card::of([], disk)
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        let lists = node.disk.iter().flat_map(|keyspace| {
            [WAITING, WORKING].into_iter().filter_map(|key| keyspace.list(key.as_bytes()))
        });
        for top_up in lists.flatten().filter_map(task) {
            score.books.payment(top_up, AMOUNT).bookings.push(in_hand(node.id));
        }
    }
}

/// Returns a row for each list, with the next task last.
fn rows(keyspace: &Keyspace) -> Vec<Row> {
    let label = |key: &[u8]| match key == WORKING.as_bytes() {
        true => Text::new("tasks that are worked on", "处理中的任务"),
        false => Text::new("waiting tasks", "等待中的任务"),
    };
    keyspace.iter().map(|(key, value)| Row::new(label(key), value)).collect()
}

impl Memory {
    fn perform(&mut self, client: Client, request: &Request) -> Vec<(Client, Say)> {
        let Memory { keyspace, waiting } = self;
        // No key here has a time to live.
        let served = waiting.perform(keyspace, &mut Calendar::default(), client, request);
        let say = |(client, reply): (Client, _)| (client, Say::Reply(client.1, reply));
        served.replies.into_iter().map(say).collect()
    }
}

impl Server {
    fn execute(&self, memory: &mut Memory, client: Client, request: &Request, cx: &mut Context) {
        // A worker that has restarted has closed its old connection.
        let old: Vec<Client> =
            memory.waiting.clients().filter(|it| it.0 == client.0).copied().collect();
        for connection in old {
            memory.waiting.give_up(&connection);
        }
        let replies = memory.perform(client, request);
        // As with `appendfsync always`, a change is durable before any reply is sent.
        if cx.disk().as_ref() != Some(&memory.keyspace) {
            cx.save(Some(memory.keyspace.clone()));
        }
        for ((node, _), reply) in replies {
            cx.send(node, reply);
        }
    }
}
