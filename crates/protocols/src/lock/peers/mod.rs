//! Locks without a server: the workers agree by messages.
//!
//! - `clock`: orders their requests.
//! - `lamport`: every worker keeps the queue of all requests.
//! - [`maekawa`]: ask a quorum; any two quorums have a member in common.
//! - `ricart_agrawala`: ask everybody; a worker that asked earlier replies later.
//!
//! There is no lease. A paused worker does not lose its lock, and a dead holder keeps it for ever.
//!
//! # What is not modelled
//! All workers know each other from the start. None joins, leaves or is declared dead, so the papers'
//! sections on that are left out. Requests are not withdrawn, and messages are not repeated.

pub(crate) mod clock;
pub(crate) mod lamport;
pub mod maekawa;
mod quorum;
pub(crate) mod ricart_agrawala;
mod words;

use std::fmt::Display;

use faultline_arenas::card::{Item, Machine, Tally};
use faultline_arenas::descriptor::{Descriptor, Guarantee};
use faultline_arenas::lock::{ARENA, Cx, Lock, cards, open, worker_letter};
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_arenas::{Entry, Role, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, Span, phrase};

use clock::Stamp;
use lamport::Lamport;
use maekawa::Maekawa;
use ricart_agrawala::RicartAgrawala;

pub static ENTRIES: &[Entry] = &[
    Entry {
        arena: &ARENA,
        id: "ricart-agrawala",
        gloss: words::RICART_AGRAWALA,
        knobs: ricart_agrawala::KNOBS,
        sources: &["peers/ricart_agrawala.rs"],
        open: |settings| open(settings, RicartAgrawala::of(settings), []),
    },
    Entry {
        arena: &ARENA,
        id: "lamport",
        gloss: words::LAMPORT,
        knobs: lamport::KNOBS,
        sources: &["peers/lamport.rs"],
        open: |settings| open(settings, Lamport::of(settings), []),
    },
    Entry {
        arena: &ARENA,
        id: "maekawa",
        gloss: words::MAEKAWA,
        knobs: maekawa::KNOBS,
        sources: &["peers/maekawa/mod.rs"],
        open: |settings| open(settings, Maekawa::of(settings), []),
    },
];

pub(super) static DESCRIPTORS: &[Descriptor] = &[
    Descriptor::of(
        "ricart-agrawala",
        Guarantee::of(
            "One holder at a time, without a server. One dead worker can block all.",
            "无需服务器，同一时刻只有一个持锁者；一个 worker 宕机就可能全部阻塞。",
        ),
    )
    .weaknesses(&[weakness(SpotFault::CrashForGood, Machine::Worker, "single point of failure")])
    .among_peers(),
    Descriptor::of(
        "lamport",
        Guarantee::of(
            "One holder at a time, if nobody crashes and no message is lost.",
            "只要没有崩溃、不丢消息，同一时刻就只有一个持锁者。",
        ),
    )
    .weaknesses(&[weakness(SpotFault::CrashForGood, Machine::Worker, "single point of failure")])
    .among_peers(),
    Descriptor::of(
        "maekawa",
        Guarantee::of(
            "One holder at a time by asking only a quorum, if nobody crashes.",
            "只需询问部分节点；只要没有崩溃，同一时刻就只有一个持锁者。",
        ),
    )
    .weaknesses(&[weakness(SpotFault::CrashForGood, Machine::Worker, "single point of failure")])
    .among_peers(),
];

/// The minimum and maximum latency between workers, which are in one data centre.
const LATENCY: (Span, Span) = (Span::us(500), Span::ms(2));

/// Returns all other workers, in order.
fn peers(cx: &Cx<impl Lock>) -> Vec<NodeId> {
    cx.nodes(Role::Worker).filter(|peer| *peer != cx.me()).collect()
}

/// Shows whose permission a worker has, while some are still `awaited`.
fn tally(asked: &[NodeId], awaited: &[NodeId], refused: &[NodeId]) -> Option<Item> {
    let vote = |peer| match awaited.contains(peer) {
        true => refused.contains(peer).then_some(false),
        false => Some(true),
    };
    let votes = asked.iter().map(|peer| (*peer, vote(peer))).collect();
    let tally = Tally { label: phrase!("replies", "响应"), votes, needed: asked.len() };
    (!awaited.is_empty()).then_some(Item::Tally(tally))
}

fn own_request(request: Option<Stamp>) -> Option<Item> {
    request.map(|own| Item::token(Text::new("my request", "我的请求"), own.number))
}

fn requests(label: Text, stamps: &[Stamp]) -> Option<Item> {
    cards::queue(label, stamps.iter().map(|it| (it.number.into(), Some(it.node))).collect())
}

/// Formats workers as a list of their letters: `(b, c)`.
fn letters(nodes: &[NodeId]) -> String {
    let letters: Vec<String> = nodes.iter().map(|node| worker_letter(*node).to_string()).collect();
    format!("({})", letters.join(", "))
}

fn listed<T: Display>(all: impl IntoIterator<Item = T>) -> String {
    all.into_iter().map(|one| one.to_string()).collect::<Vec<_>>().join(" ")
}

/// Returns a row, or `None` if the value is an empty string or an empty list.
fn row(label: Text, value: String) -> Option<Row> {
    let empty = value.is_empty() || value == "()";
    (!empty).then(|| Row::new(label, value))
}
