//! Queues in Redis lists: the gateway pushes to the left, workers pop on the right.
//!
//! `redis-list` is `LPUSH` and `BRPOP`. A worker has the only copy of the task it pops: if it dies, the task is lost.
//! Sidekiq's basic fetch (`lib/sidekiq/fetch.rb`) works this way, and its acknowledgement does nothing.
//!
//! `redis-reliable` is the pattern of the Redis manual, `LMOVE`: a worker moves the task to a second list, and removes
//! it there when it is done. The **reaper** returns what stays there for too long. But slow is not dead: a worker that
//! was only slow goes on, and without an idempotency key (`effect: unkeyed`) the top-up is credited twice.
//!
//! # What is not modelled
//! Here Redis writes every change to its append-only file before it replies; the lock protocols show what it can lose
//! otherwise. Like the real Redis, it does not return the popped tasks of a worker that has lost its connection.

mod reaper;
mod server;
mod words;

use faultline_arenas::actor::{Member, Message};
use faultline_arenas::assumption::Assumption;
use faultline_arenas::card::Machine;
use faultline_arenas::descriptor::{Descriptor, Guarantee};
use faultline_arenas::ledger::PaymentId;
use faultline_arenas::queue::worker::{Context, Feed, Heard, IGNORED};
use faultline_arenas::queue::{ARENA, Errand, KEYED, Nodes, QUEUE, WORKLOAD, Workload, short};
use faultline_arenas::settings::{Knobs, Settings};
use faultline_arenas::simulation::Simulation;
use faultline_arenas::weakness::{SpotFault, Weakness, weakness};
use faultline_arenas::wording::{MessageWords, Phrase, Worded};
use faultline_arenas::{Entry, Role};
use faultline_kernel::services::redis::{Bytes, Reply, Request};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Rule, Span, phrase, ran};

use super::keepalive::{Blocking, Keepalive, Silence};
use reaper::Reaper;
use server::Server;

pub(super) const REDIS_KEEPS_ALL: Assumption = Assumption {
    with: &[],
    text: Text::new(
        "Assumes “appendfsync always”, which is not Redis’ default. Without it, a restart loses jobs. Even with it, a failover can lose them.",
        "前提：Redis 配置了 appendfsync always（默认并非如此）。否则重启就会丢任务；即使配置了，主从切换仍可能丢。",
    ),
};

pub(super) static DESCRIPTORS: &[Descriptor] = &[
    Descriptor::of(
        "redis-list",
        Guarantee::of(
            "A job is credited at most once, and can be lost if its worker dies.",
            "任务最多入账一次；worker 崩溃时可能丢失。",
        ),
    )
    .weaknesses(&[LOST_TASK])
    .assuming(&[REDIS_KEEPS_ALL]),
    Descriptor::of(
        "redis-reliable",
        Guarantee::of(
            "No job is lost. One may run twice, but its key credits it once.",
            "任务不会丢；可能重复执行，但幂等键保证只入账一次。",
        ),
    )
    .weaknesses(&[
        weakness(SpotFault::Pause(Span::s(120)), Machine::Worker, "non-idempotent consumer"),
        LOST_TASK,
    ])
    .assuming(&[REDIS_KEEPS_ALL]),
];

const LOST_TASK: Weakness =
    weakness(SpotFault::Crash(Span::s(1)), Machine::Worker, "at-most-once delivery");

pub(crate) static ENTRIES: &[Entry] = &[
    Entry {
        arena: &ARENA,
        id: "redis-list",
        gloss: words::LIST,
        knobs: Knobs { switches: &[], quantities: &WORKLOAD },
        sources: &["redis/mod.rs", "redis/server.rs"],
        open: |settings| open(settings, false, true),
    },
    Entry {
        arena: &ARENA,
        id: "redis-reliable",
        gloss: words::RELIABLE,
        knobs: Knobs { switches: &[KEYED], quantities: &words::QUANTITIES },
        sources: &["redis/mod.rs", "redis/reaper.rs", "redis/server.rs"],
        open: |settings| open(settings, true, settings.is_at(&KEYED, "keyed")),
    },
];

const WAITING: &str = "topups";
const WORKING: &str = "working";

fn open(settings: &Settings, reliable: bool, keyed: bool) -> Simulation {
    let dead_after = settings.time_of(&words::DEAD_AFTER);
    let lists = Lists { reliable, dead_after };
    let reaper = reliable.then(|| Member::new("reaper", Role::Server, Reaper { dead_after }));
    let server = Server { workload: Workload::of(settings), lists };
    Nodes {
        queue: Member::new("redis", Role::Server, server),
        feed: lists,
        errand: Errand {
            enqueue: |top_ups| Message::new(Say::Request(0, push("LPUSH", top_ups))),
            is_queued: |message| matches!(message.get(), Some(Say::Reply(..))),
        },
        bank: Some(keyed),
        others: reaper.into_iter().collect(),
    }
    .open(settings)
}

/// Builds the request that adds tasks to the waiting list.
fn push(command: &str, top_ups: &[PaymentId]) -> Request {
    let tasks = top_ups.iter().map(PaymentId::to_string);
    Request::new([command.to_owned(), WAITING.to_owned()].into_iter().chain(tasks))
}

/// Builds the request that removes a task from the working list.
fn remove(task: PaymentId) -> Request {
    Request::words(&format!("LREM {WORKING} 1 {task}"))
}

fn task(item: &Bytes) -> Option<PaymentId> {
    std::str::from_utf8(item).ok()?.parse().ok().map(PaymentId)
}

/// A Redis request or reply, with the number of the client's connection.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Say {
    Request(u8, Request),
    Reply(u8, Reply),
}

impl Dated for Say {}

impl Worded for Say {
    fn words(&self) -> MessageWords {
        match self {
            Say::Request(_, request) => MessageWords::of(request, means(request)),
            Say::Reply(_, reply) => {
                let text = reply.to_string().replace('\n', " ");
                let is_task = matches!(reply, Reply::Array(items) if items.len() == 2);
                let gives = Text::new("gives {} a task", "把一个任务交给 {}");
                MessageWords::of(text, is_task.then_some(gives))
            }
        }
    }

    fn short(&self) -> Phrase {
        Phrase::from(match self {
            Say::Request(_, request) => match request.arguments() {
                [command, .., last] => match &**command {
                    b"LPUSH" => short::TASKS,
                    b"RPUSH" => return phrase!("put back {}", "放回 {}", last),
                    b"LREM" => return phrase!("remove {}", "删除 {}", last),
                    b"LRANGE" => Text::new("working?", "哪些在处理？"),
                    _ => short::NEXT,
                },
                _ => short::NEXT,
            },
            Say::Reply(_, reply) => return short_reply(reply),
        })
    }
}

fn means(request: &Request) -> Option<Text> {
    Some(match &**request.arguments().first()? {
        b"LPUSH" => Text::new("puts the batch into the queue at {}", "把这批任务放入 {} 的队列"),
        b"RPUSH" => Text::new("puts the task back into the queue at {}", "把任务放回 {} 的队列"),
        b"BRPOP" | b"BLMOVE" => Text::new("asks {} for the next task", "向 {} 取下一个任务"),
        b"LREM" => Text::new("tells {} to remove the task", "让 {} 删除这个任务"),
        b"LRANGE" => Text::new("asks {} what is worked on", "向 {} 查询处理中的任务"),
        _ => return None,
    })
}

fn short_reply(reply: &Reply) -> Phrase {
    let task_in = |reply: &Reply| reply.as_bulk().and_then(task);
    let taken = match reply {
        Reply::Array(items) => match &items[..] {
            // `BRPOP` names the list before the task.
            [list, item] if task_in(list).is_none() => item,
            _ => return phrase!("{} working", "{} 个处理中", items.len()),
        },
        reply => reply,
    };
    task_in(taken).map_or(short::OK.into(), short::task)
}

/// The feed that takes tasks from Redis lists.
#[derive(Clone, Copy, Debug)]
struct Lists {
    /// Whether a task stays in a second list while it is worked on.
    reliable: bool,
    /// The time between two of the reaper's checks.
    dead_after: Span,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Client {
    asked: Asked,
    keepalive: Keepalive,
}

/// What a worker has asked Redis for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Asked {
    ATask,
    /// The removal of this finished task from the working list.
    Removal(PaymentId),
    Nothing,
}

impl Lists {
    fn request(self, asked: Asked) -> Option<Request> {
        match asked {
            Asked::ATask if self.reliable => {
                // One atomic move: the task is always in one of the lists, so the worker's crash cannot lose it.
                Some(Request::words(&format!("BLMOVE {WAITING} {WORKING} RIGHT LEFT 0")))
            }
            // `BRPOP` deletes the only copy. If the reply is lost or the worker crashes, the task is lost.
            Asked::ATask => Some(Request::words(&format!("BRPOP {WAITING} 0"))),
            Asked::Removal(done) => Some(remove(done)),
            Asked::Nothing => None,
        }
    }

    fn ask(self, client: &mut Client, asked: Asked, cx: &mut Context<Lists>) {
        client.asked = asked;
        match self.request(asked) {
            Some(request) => {
                cx.send(QUEUE, Say::Request(cx.disk().starts, request));
                client.keepalive.start_waiting(&self, cx);
            }
            None => client.keepalive.stop_waiting(cx),
        }
    }

    fn on_reply(self, client: &mut Client, reply: &Reply, cx: &mut Context<Lists>) -> Heard {
        let item = match reply {
            // `BRPOP` replies with the list's name, then the task.
            Reply::Array(items) => items.last().and_then(Reply::as_bulk),
            reply => reply.as_bulk(),
        };
        self.ask(client, if item.is_some() { Asked::Nothing } else { Asked::ATask }, cx);
        item.and_then(task).map_or(Heard::Nothing, Heard::Task)
    }
}

impl Blocking for Lists {
    fn longest_silence(&self) -> Span {
        self.dead_after
    }
}

impl Feed for Lists {
    type Client = Client;
    type Timer = Silence;
    type Clock = ();

    fn start(&self, cx: &mut Context<Self>) -> Client {
        let mut client = Client { asked: Asked::ATask, keepalive: Keepalive::default() };
        client.keepalive.start_waiting(self, cx);
        client
    }

    fn restart(&self, cx: &mut Context<Self>) -> Client {
        let mut client = Client { asked: Asked::Nothing, keepalive: Keepalive::default() };
        self.ask(&mut client, Asked::ATask, cx);
        client
    }

    fn on_message(
        &self,
        client: &mut Client,
        _: NodeId,
        message: &Message,
        cx: &mut Context<Self>,
    ) -> (Rule, Heard) {
        match (message.get(), client.asked) {
            (_, Asked::Nothing) => IGNORED,
            (Some(Say::Reply(connection, reply)), _) if *connection == cx.disk().starts => {
                ran!(self.on_reply(client, reply, cx))
            }
            (_, asked) if client.keepalive.is_reset(message, cx) => {
                ran!(self.ask(client, asked, cx))
            }
            _ => client.keepalive.on_restart(self, message, cx),
        }
    }

    fn finish(
        &self,
        client: &mut Client,
        task: PaymentId,
        cx: &mut Context<Self>,
    ) -> Option<PaymentId> {
        // A reliable queue removes the task only after the credit, so a crash before that repeats the task.
        self.ask(client, if self.reliable { Asked::Removal(task) } else { Asked::ATask }, cx);
        None
    }

    fn on_timer(
        &self,
        client: &mut Client,
        silence: Silence,
        cx: &mut Context<Self>,
    ) -> (Rule, Heard) {
        ran!(client.keepalive.probe(self, silence, cx))
    }
}
