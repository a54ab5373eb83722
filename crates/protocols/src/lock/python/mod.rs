//! The user's own Python worker, which runs against a simulated Redis and the bank.
//!
//! The program defines `pay(order)`. The gateway has a worker call it for each order, and asks again until it returns.
//! Returning means paid, `return False` not paid, and an exception is an error 500.
//!
//! # What is not modelled
//! Two orders at once in one worker, a second Redis or bank, and commands that overtake each other on the way
//! to Redis.
//! A program that never asks for the time runs without a clock, so that a search can merge states that differ
//! only in timing. Whatever else a program needs and does not get is a `gap`.
//!
//! A late reply is never taken for a newer one. But if you duplicate an answer of the bank, and hold the copy back for
//! sixteen answered requests, the worker takes it: see `faultline_arenas::connection`.

mod bank;
mod channels;
mod gap;
mod gateway;
mod host;
mod redis;
mod wire;
mod words;
mod worker;

use std::sync::{Arc, LazyLock};

use faultline_arenas::actor::{Member, Message, System};
use faultline_arenas::card::Machine;
use faultline_arenas::descriptor::{Descriptor, Guarantee};
use faultline_arenas::gateway::{Gateway, Submit};
use faultline_arenas::ledger::{Law, PaymentId};
use faultline_arenas::lock::wire::ERRAND;
use faultline_arenas::lock::workload::{ASK_AGAIN, BANK_TIMEOUT, WORKERS};
use faultline_arenas::lock::{ARENA, LAWS, ORDER, PRICE, worker_letter};
use faultline_arenas::program::settings::{
    CARD, CHANCE, CLOCKS, DRAWS, KEY_LIFE, LUCK, NO_ANSWER, ORDERS, REFUSAL, SECOND_ORDER,
    TIME_OF_DAY, UNPAID, failure_status,
};
use faultline_arenas::program::{Language, Program, recipes};
use faultline_arenas::settings::{Knobs, Quantity, SHORTEST_SLEEP, Settings, Switch};
use faultline_arenas::simulation::Simulation;
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_arenas::{Entry, Role};
use faultline_kernel::{Delivery, Link, NodeId, Span};

use super::redis_server::{PERSISTENCE, Persistence};
use bank::Bank;
use gateway::WaitingGateway;
use host::{FAR_AHEAD, RandomRange};
use redis::Redis;
use wire::Alarm;
use worker::Worker;

/// The numeric settings. Work time and retry delay are not among them, because the program decides those.
static QUANTITIES: [Quantity; 9] =
    [SHORTEST_SLEEP, WORKERS, ORDERS, SECOND_ORDER, ASK_AGAIN, BANK_TIMEOUT, LUCK, DRAWS, REFUSAL];
static SWITCHES: [Switch; 8] =
    [PERSISTENCE, NO_ANSWER, CHANCE, CLOCKS, CARD, KEY_LIFE, UNPAID, TIME_OF_DAY];

/// The laws for programs. The law about lock holders is omitted: it is unknown how long a program believes it holds a
/// lock.
static OWN_LAWS: [Law; 6] =
    [LAWS[0], LAWS[2], LAWS[3], LAWS[4], LAWS[5], Law::EVERY_LINE_IS_SIMULATED];

pub(crate) static ENTRIES: &[Entry] = &[Entry {
    arena: &ARENA,
    id: "python",
    gloss: words::WORKER,
    knobs: Knobs { switches: &SWITCHES, quantities: &QUANTITIES },
    sources: &["python/redis.rs", "redis_server/mod.rs", "python/bank.rs"],
    open,
}];

pub(super) static DESCRIPTORS: &[Descriptor] = &[Descriptor::of(
    "python",
    Guarantee::of(
        "As safe as your Python. The example can charge twice after a pause.",
        "是否安全取决于你的 Python；自带的示例遇到暂停可能重复扣款。",
    ),
)
.weaknesses(&[weakness(SpotFault::Pause(Span::s(40)), Machine::Worker, "")])
.running(Language::Python)
.assuming(&[words::RESETS_TAKE_A_SECOND])];

/// The default program, used if the user supplies none.
static EXAMPLE: LazyLock<Arc<Program>> = LazyLock::new(|| Program::of(recipes::ALL[0].text));

fn open(settings: &Settings) -> Simulation {
    let workers = settings.count_of(&WORKERS) as u8;
    let (redis, bank) = (NodeId(1 + workers), NodeId(2 + workers));
    let order = |nth: u8| match nth {
        0 => ORDER,
        _ => PaymentId(settings.count_of(&SECOND_ORDER) as u32 + u32::from(nth - 1)),
    };
    let gateway = |name: String, nth: u8| {
        let asks = (0..workers).map(|turn| NodeId(1 + (turn + nth % 2) % workers)).collect();
        let (payment, patience) = (order(nth), settings.time_of(&ASK_AGAIN));
        let gateway = Gateway {
            payment,
            amount: PRICE,
            asks,
            patience,
            errand: &ERRAND,
            call: None,
            tells: None,
        };
        Member::new(name, Role::Gateway, WaitingGateway(gateway))
    };
    let submit = |at, order| (NodeId(at), Message::new(Submit(ERRAND.noun, order)));
    let (mut members, mut commands) = (vec![gateway("gateway".into(), 0)], vec![submit(0, ORDER)]);
    let program = settings.program().unwrap_or_else(|| &EXAMPLE);
    members.extend((1..=workers).map(|id| {
        let worker = Worker {
            program: Arc::clone(program),
            redis,
            bank,
            bank_timeout: settings.time_of(&BANK_TIMEOUT),
            shortest_sleep: settings.time_of(&SHORTEST_SLEEP),
            no_answer: no_answer(settings),
            finds_unpaid: settings.choice_of(&UNPAID) == "200",
            chance: chance(settings, id),
            knows_time_of_day: settings.choice_of(&TIME_OF_DAY) == "on" || program.reads_clock(),
            ahead: if id == 2 && settings.choice_of(&CLOCKS) == "apart" { FAR_AHEAD } else { 0.0 },
        };
        Member::new(format!("worker-{}", worker_letter(NodeId(id))), Role::Worker, worker)
    }));
    let persistence = Persistence::of(settings);
    let has_clock = program.expires_at_dates();
    members.push(Member::new("redis", Role::Server, Redis { persistence, has_clock }));
    let declines = settings.choice_of(&CARD) == "declined";
    let forgets = settings.choice_of(&KEY_LIFE) == "one-day";
    members.push(Member::new("bank", Role::Bank, Bank { declines, forgets }));
    for nth in 1..settings.count_of(&ORDERS) as u8 {
        members.push(gateway(format!("gateway-{}", nth + 1), nth));
        commands.push(submit(bank.0 + nth, order(nth)));
    }
    let system = System::new(settings, &OWN_LAWS, members, commands, |from, to| {
        if from.role == Role::Server || to.role == Role::Server {
            Link { delivery: Delivery::Fifo, latency: (Span::us(500), Span::ms(2)) }
        } else {
            Link { delivery: Delivery::Unordered, latency: (Span::ms(5), Span::ms(20)) }
        }
    });
    Simulation::new(system.repeating())
}

/// Returns the error that ends an unanswered request before the program's own time-out, if one is configured.
fn no_answer(settings: &Settings) -> Option<Alarm> {
    let of_connection = match settings.choice_of(&NO_ANSWER) {
        "reset" => Some(Alarm::Reset),
        "refused" => Some(Alarm::Refused),
        _ => None,
    };
    failure_status(settings).map(Alarm::ServerError).or(of_connection)
}

fn chance(settings: &Settings, worker: u8) -> RandomRange {
    let luck = settings.count_of(&LUCK) as f64 / 100.0;
    let (from, width) = match settings.choice_of(&CHANCE) {
        _ if worker == 1 && luck > 0.0 => (luck, 0.001),
        "low" => (0.0, 1e-12),
        "high" => (1.0 - 2e-12, 1e-12),
        _ => (0.0, 1.0),
    };
    RandomRange { from, width, draws: settings.count_of(&DRAWS) as u32 }
}
