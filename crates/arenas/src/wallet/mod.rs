//! Arena Wallet: payments from one wallet at the same time, written in SQL.
//!
//! Each **application server** makes one call of a transaction, over a connection of its own, to one **database**:
//! PostgreSQL or MySQL. If the transaction takes an external lock, there is a **Redis**, too. A protocol is a file of
//! SQL, a [`Recipe`]: tables, transactions, their calls, and queries that must never find a row.
//!
//! A server waits a moment before each statement. The learner acts as the scheduler by ending those waits by hand, and
//! a search ends them in every order.
//!
//! The database waits too, where a real one could wake or end any of several sessions. All these waits are timers, so
//! the learner's buttons, `own_code::grid` and the search with faults choose who runs next in the same way.
//!
//! # What is not modelled
//! A call that the database refuses, such as after a deadlock, is not repeated. There is no pool of connections, and a
//! server that connects again ends its old session.

mod app;
pub mod books;
pub mod coverage;
mod database;
pub mod event;
pub mod ids;
mod laws;
pub mod observer;
pub mod own;
pub(super) mod playground;
mod redis;
mod serial;
pub mod source;
pub mod transcript;
mod trials;
pub mod unnoticed;
mod unread;
mod view;
mod wire;
pub mod words;

use std::sync::Arc;

use faultline_kernel::text::Text;
use faultline_kernel::{Delivery, Link, NodeId, Span};
pub use faultline_sql::{Anomaly, Contention, Refusal};
use faultline_sql::{Engine, Level, Recipe, SerialOrders};

use crate::actor::{Member, Message, System, World};
use crate::gateway::Submit;
use crate::ledger::{Booked, Cents, Law, Payment, PaymentId, Settlement};
use crate::settings::Settings;
use crate::simulation::Simulation;
use crate::{Arena, Outcome, Role};
use app::App;
use books::Books;
use database::Database;

pub use database::PICK;
pub use laws::LAWS;
pub use own::{begins_call, call_names};
pub use serial::{SERIAL_CHECK, anomaly, reported_contention, serial_doubt};
pub use source::{OWN, connect, text_of};
pub use words::{ENGINE, ISOLATION, ROW_COUNT};

pub static ARENA: Arena = Arena {
    id: "wallet",
    title: Text::new("Wallet: two payments at once, in SQL", "钱包：用 SQL 同时处理两笔付款"),
    laws: &LAWS,
    verbs: &event::VERBS,
    payment: Text::new("Payment {id}", "付款 #{id}"),
    account: Text::new("{owner}", "{owner}"),
    bars: Text::new(
        "A bar shows the committed balance in the database.",
        "横条表示数据库中已提交的余额。",
    ),
    outcome,
    trials: &trials::TRIALS,
    sources: &["database.rs", "redis.rs"],
};

/// The maximum number of calls in a recipe.
const MOST_CALLS: usize = 4;

const PAYMENT: Text = Text::new("payment", "付款");

/// Describes the outcome of a call.
fn outcome(payment: &Payment) -> Outcome {
    let has_failed = payment.booked(Booked::Refused).next().is_some();
    let text = match payment.settlement {
        Settlement::Acknowledged => Text::new("committed", "已提交"),
        Settlement::Declined if has_failed => Text::new("failed with an error", "因错误回滚"),
        Settlement::Declined => Text::new("declined", "已拒绝"),
        Settlement::GivenUp | Settlement::Failed => Text::new("has an unknown result", "结果未知"),
        Settlement::Open if payment.times() > 0 => Text::new("committed", "已提交"),
        Settlement::Open => Text::new("under way", "进行中"),
        Settlement::NotSubmitted => Text::new("not done", "未完成"),
    };
    Outcome { text, is_bad: false }
}

/// The layout of the node ids: one application server for each call, then the database, then Redis.
#[derive(Clone, Copy, Debug)]
struct Cast {
    calls: u8,
}

impl Cast {
    fn database(self) -> NodeId {
        NodeId(self.calls)
    }

    fn redis(self) -> NodeId {
        NodeId(self.calls + 1)
    }
}

fn app_name(app: NodeId) -> String {
    format!("app-{}", char::from(b'a' + app.0))
}

fn payment_of(app: NodeId) -> PaymentId {
    PaymentId(u32::from(app.0) + 1)
}

fn engine(settings: &Settings) -> Engine {
    if settings.choice_of(&ENGINE) == "mysql" { Engine::MySql } else { Engine::Postgres }
}

fn level(settings: &Settings) -> Level {
    match settings.choice_of(&ISOLATION) {
        "repeatable-read" => Level::RepeatableRead,
        "serializable" => Level::Serializable,
        _ => Level::ReadCommitted,
    }
}

/// Builds a simulation of the SQL in `text`. If the SQL cannot be parsed, the nodes only report that.
pub fn open(settings: &Settings, text: &str, laws: &'static [Law], books: Books) -> Simulation {
    let read = source::recipe(text, engine(settings));
    let recipe = read.iter().flatten().next().map(Arc::as_ref);
    let laws = serial::laws_with_check(settings, recipe).unwrap_or(laws);
    let (laws, calls) = match recipe {
        Some(recipe) if books.accounts.is_empty() => (own::laws(laws, recipe), call_names(recipe)),
        _ => (laws, Vec::new()),
    };
    let labelled = read.iter().flatten().next().cloned();
    let members = match read {
        Some(Ok(recipe)) => members(settings, &recipe, laws, books).unwrap_or_else(unread::members),
        Some(Err(refusal)) => unread::members(refusal),
        None => unread::members(None),
    };
    let apps = (0..).map(NodeId).zip(&members).filter(|(_, it)| it.role == Role::Worker);
    let commands =
        apps.map(|(app, _)| (app, Message::new(Submit(PAYMENT, payment_of(app))))).collect();
    let link = Link { delivery: Delivery::Fifo, latency: (Span::ZERO, Span::ms(4)) };
    let mut system = System::new(settings, laws, members, commands, |_, _| link).interleaving();
    system.calls = calls;
    system.labels = Some(Arc::new(move |message, to| wire::label(labelled.as_ref()?, message, to)));
    Simulation::new(system)
}

fn members(
    settings: &Settings,
    recipe: &Arc<Recipe>,
    laws: &'static [Law],
    books: Books,
) -> Result<Vec<Member>, Refusal> {
    let cast = Cast { calls: recipe.calls() as u8 };
    let lease = settings.time_of(&words::LEASE);
    let is_checked = laws.contains(&Law::A_SERIAL_ORDER_GIVES_THE_RESULT);
    let app = |nth| {
        let app = App {
            recipe: Arc::clone(recipe),
            level: level(settings),
            cast,
            amount: books.amount(recipe.title(usize::from(nth))).unwrap_or(Cents(0)),
            retries: settings.is_at(&words::NO_REPLY, "call-again"),
            reply_timeout: settings.time_of(&words::REPLY_TIMEOUT),
            lease,
            is_checked,
        };
        Member::new(app_name(NodeId(nth)), Role::Worker, app)
    };
    let start = recipe
        .server(level(settings))?
        .counting_matched(settings.is_at(&ROW_COUNT, "matched"))
        .noting_writers(is_checked);
    let database = Database {
        serial_orders: is_checked
            .then(|| Arc::new(SerialOrders::new(Arc::clone(recipe), start.clone()))),
        start,
        recipe: Arc::clone(recipe),
        engine: engine(settings),
        level: level(settings),
        idle_timeout: settings.time_of(&words::IDLE_TIMEOUT),
        laws,
        books,
    };
    let mut members: Vec<Member> = (0..cast.calls).map(app).collect();
    members.push(Member::new("database", Role::Bank, database));
    members
        .extend(recipe.locks_in_redis().then(|| Member::new("redis", Role::Server, redis::Redis)));
    Ok(members)
}

/// Parses a protocol's SQL for the selected engine. Returns `None` if it is refused or the parser is not loaded.
pub fn recipe_of(id: &str, settings: &Settings) -> Option<Arc<Recipe>> {
    source::recipe(text_of(id, settings), engine(settings))?.ok()
}

/// Lists the nodes' disks that have the type `T`.
fn disks<T: 'static>(world: &World) -> impl Iterator<Item = &T> {
    world.nodes().filter_map(|(_, node)| node.disk.read().get())
}

/// Finds the reason why a world's SQL cannot be simulated, either from the start or from this point on.
pub fn refusal(world: &World) -> Option<&Refusal> {
    statement_refusal(world).or_else(|| serial_doubt(world))
}

/// Finds the refusal of the file or of a statement, without running the serial check.
pub fn statement_refusal(world: &World) -> Option<&Refusal> {
    let mut all = (disks::<unread::Unread>(world).map(|it| &it.0))
        .chain(disks::<app::Request>(world).map(|it| &it.refusal))
        .chain(disks::<database::Stored>(world).map(|it| &it.refusal));
    all.find_map(Option::as_ref)
}

/// Finds the worst error of a race that ends a call, or has ended one.
pub fn contention(world: &World) -> Option<Contention> {
    let running = coverage::memories::<Option<app::Running>>(world);
    let ending = running.filter_map(|(_, running)| Some(running.as_ref()?.call.failure()?.code()));
    let ended = disks::<app::Request>(world).filter_map(|request| request.error);
    ending.chain(ended).filter_map(Contention::of).max()
}

/// Lists the names of the `never` queries that find a committed row.
pub fn found(world: &World) -> impl Iterator<Item = &String> {
    disks::<database::Stored>(world).flat_map(|it| &it.found)
}

/// Lists the application servers that have committed a change.
pub fn writers(world: &World) -> impl Iterator<Item = NodeId> {
    disks::<database::Stored>(world).flat_map(|it| it.writers.iter().copied())
}
