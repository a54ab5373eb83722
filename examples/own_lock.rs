//! Defines a lock with a lease, lets the search break it, and replays the script that it finds.
//! Then turns on fencing tokens and searches again.
//!
//! Run it with `cargo run --example own_lock`.

use faultline::catalog::Setup;
use faultline::engine::Script;
use faultline::engine::explore::{Bounds, Outcome, Question, at_the_start, explore};
use faultline::kernel::{Dated, NodeId, Rule, Span};
use faultline::ledger::Law;
use faultline::protocols::actor::{Actor, Cx, Member, Message};
use faultline::protocols::lock::ledger::Fence;
use faultline::protocols::lock::{self, FENCING, IGNORED, Job, JobId, LEASE, Lock, Progress};
use faultline::protocols::settings::{Knobs, Quantity};
use faultline::protocols::wording::{MessageWords, Timed, TimerWords, Worded};
use faultline::protocols::{Entry, Role};
use faultline::text::Text;

static OWN_LOCK: Entry = Entry {
    arena: &lock::ARENA,
    id: "own",
    gloss: Text::new("A server grants one lease at a time.", "服务器同一时刻只授予一份租约。"),
    knobs: Knobs { switches: &[FENCING], quantities: &QUANTITIES },
    sources: &[],
    open: |settings| {
        let lease = settings.time_of(&LEASE);
        let client = Client { lease, fencing: settings.is_at(&FENCING, "on") };
        lock::open(settings, client, [Member::new("locks", Role::Server, Server { lease })])
    },
};

const QUANTITIES: [Quantity; 6] = lock::with_workload([LEASE]);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Packet {
    Acquire(JobId),
    Granted(JobId, u64),
    Busy(JobId),
    Release(JobId),
}

// No packet contains a time of day.
impl Dated for Packet {}

impl Worded for Packet {
    fn words(&self) -> MessageWords {
        match self {
            Packet::Acquire(job) => format!("ACQUIRE {job}").into(),
            Packet::Granted(job, token) => format!("GRANTED {job} token={token}").into(),
            Packet::Busy(job) => format!("BUSY {job}").into(),
            Packet::Release(job) => format!("RELEASE {job}").into(),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Expiry;

impl Timed for Expiry {
    fn words(&self) -> TimerWords {
        TimerWords::new(
            "expiry",
            Text::new("lease", "租约"),
            Text::new("the lease expires", "租约到期"),
        )
    }
}

struct Server {
    lease: Span,
}

/// The server's disk: a restart must neither free the lock nor repeat a token.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Grant {
    holder: Option<JobId>,
    token: u64,
}

impl Dated for Grant {}

impl Actor for Server {
    type Memory = ();
    type Disk = Grant;
    type Timer = Expiry;

    fn new_disk(&self) -> Grant {
        Grant { holder: None, token: 0 }
    }

    fn boot(&self, cx: &mut Cx<Self>) {
        if cx.disk().holder.is_some() {
            cx.set_timer(Expiry, self.lease);
        }
    }

    fn on_message(&self, _: &mut (), from: NodeId, message: &Message, cx: &mut Cx<Self>) -> Rule {
        let Grant { holder, token } = *cx.disk();
        match message.get().copied() {
            Some(Packet::Acquire(job)) if holder.is_none() => {
                cx.save(Grant { holder: Some(job), token: token + 1 });
                cx.set_timer(Expiry, self.lease);
                cx.send(from, Packet::Granted(job, token + 1));
                Rule("grant")
            }
            Some(Packet::Acquire(job)) => {
                cx.send(from, Packet::Busy(job));
                Rule("refuse")
            }
            Some(Packet::Release(job)) if holder == Some(job) => {
                cx.save(Grant { holder: None, token });
                cx.cancel_timer(Expiry);
                Rule("release")
            }
            _ => Rule("ignore"),
        }
    }

    fn on_timer(&self, _: &mut (), _: Expiry, cx: &mut Cx<Self>) -> Rule {
        cx.save(Grant { holder: None, ..*cx.disk() });
        Rule("expire")
    }
}

/// The part of the lock that runs in each worker.
#[derive(Clone, Debug)]
struct Client {
    lease: Span,
    fencing: bool,
}

impl Lock for Client {
    type Client = ();
    type Disk = ();
    type Timer = Expiry;

    fn acquire(&self, _: &mut (), job: Job, cx: &mut lock::Cx<Self>) -> (Rule, Progress) {
        // The lease counts from the request, as the reply may be late.
        cx.set_timer(Expiry, self.lease);
        cx.send(cx.server(0), Packet::Acquire(job.id));
        (Rule("acquire"), Progress::Pending)
    }

    fn release(&self, _: &mut (), job: Job, cx: &mut lock::Cx<Self>) {
        cx.send(cx.server(0), Packet::Release(job.id));
    }

    fn on_message(
        &self,
        _: &mut (),
        job: Option<Job>,
        message: &Message,
        cx: &mut lock::Cx<Self>,
    ) -> (Rule, Progress) {
        let Some(job) = job else { return IGNORED };
        match message.get().copied() {
            Some(Packet::Granted(id, token)) if id == job.id => {
                let Some(left) = cx.take_timer(Expiry) else { return IGNORED };
                let fence = self.fencing.then_some(Fence(token));
                (Rule("granted"), Progress::Granted { fence, lease: Some(left) })
            }
            Some(Packet::Busy(id)) if id == job.id => {
                cx.cancel_timer(Expiry);
                (Rule("busy"), Progress::Busy)
            }
            _ => IGNORED,
        }
    }

    fn on_timer(
        &self,
        _: &mut (),
        _: Option<Job>,
        _: Expiry,
        _: &mut lock::Cx<Self>,
    ) -> (Rule, Progress) {
        (Rule("no_reply"), Progress::Busy)
    }
}

/// Searches all runs with at most one fault, and returns one that charges the order twice.
fn find_double_charge(fencing: &str) -> Option<Script> {
    let mut setup = Setup::of(&OWN_LOCK);
    setup.settings.set(FENCING.name, fencing).expect("fencing is on or off");
    let bounds = Bounds { within: Bounds::outlasting(&setup), ..Bounds::timed(1) };
    let start = at_the_start(&setup, bounds.way);
    let question = Question::new(bounds, &[Law::AN_ORDER_IS_CHARGED_ONCE]);
    match explore(&start, &question).finish().outcome {
        Outcome::Broken(found) => Some(found.script(&start, "Charged twice").expect("it replays")),
        Outcome::Holds => None,
        Outcome::Unfinished(why) => panic!("the search gave up: {why:?}"),
    }
}

fn main() {
    let text = find_double_charge("off").expect("a fault can outlast the lease").to_string();
    println!("{text}");

    let replay = Script::parse_with(&text, &[&OWN_LOCK]).expect("a valid script").play();
    assert_eq!((replay.error, replay.unmet), (None, Vec::new()));
    println!("# Replayed: the order is charged twice, in {} steps.", replay.timeline.len());

    assert_eq!(find_double_charge("on"), None);
    println!("# With fencing tokens, no run with one fault charges twice.");
}

#[test]
fn the_search_finds_the_double_charge_and_fencing_cures_it() {
    main();
}
