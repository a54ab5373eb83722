//! Protocols that the catalog does not know are searched, printed and replayed.

use faultline::catalog::Setup;
use faultline::engine::Script;
use faultline::engine::explore::{Bounds, Outcome, Question, at_the_start, explore};
use faultline::kernel::{NodeId, Rule};
use faultline::ledger::{Cents, Score};
use faultline::protocols::actor::{Actor, Cx, Message, Seen};
use faultline::protocols::agree::one_entry::Ledger;
use faultline::protocols::cache::{Caching, Found, memcached};
use faultline::protocols::settings::Knobs;
use faultline::protocols::{Entry, Never, agree, cache};
use faultline::services::memcached::{Content, Key, Reply, Request};
use faultline::text::Text;

/// A replica that tells no other replica anything.
struct Loner;

impl Actor for Loner {
    type Memory = ();
    type Disk = Ledger;
    type Timer = Never;

    fn new_disk(&self) -> Ledger {
        Ledger(None)
    }

    fn boot(&self, _: &mut Cx<Self>) {}

    fn on_message(&self, _: &mut (), from: NodeId, message: &Message, cx: &mut Cx<Self>) -> Rule {
        if let Some(&agree::wire::Request::Deposit(deposit)) = message.get() {
            cx.save(Ledger(Some(deposit)));
            cx.disk().answer(from, deposit, cx);
        }
        Rule("on_message")
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        node.disk.report(node.id, score);
    }
}

/// A strategy in which readers and payments overwrite each other's balances.
#[derive(Debug)]
struct Overwrite;

impl Caching for Overwrite {
    fn look_up(&self, key: Key) -> Request {
        Request::Get(vec![key])
    }

    fn found(&self, _: &Reply) -> Found {
        Found::Nothing(None)
    }

    fn fill(&self, key: Key, balance: Cents, _: Option<u64>) -> Request {
        self.renew(key, balance)
    }

    fn renew(&self, key: Key, balance: Cents) -> Request {
        Request::Set(
            key,
            Content { value: memcached::cached(balance), client_flags: 0, exptime: 0 },
        )
    }
}

static LONER: Entry = Entry {
    arena: &agree::ARENA,
    id: "loner",
    gloss: Text::new("", ""),
    knobs: Knobs { switches: &[], quantities: &agree::WORKLOAD },
    sources: &[],
    open: |settings| agree::open(settings, agree::NEAR, || Loner),
};

static OVERWRITE: Entry = Entry {
    arena: &cache::ARENA,
    id: "overwrite",
    knobs: Knobs { switches: &[], quantities: &cache::WORKLOAD },
    open: |settings| cache::open(settings, Overwrite),
    ..LONER
};

static NAMESAKE: Entry = Entry { id: "raft", ..LONER };

#[test]
fn what_the_search_finds_replays_under_the_same_protocol() {
    for entry in [&LONER, &OVERWRITE, &NAMESAKE] {
        let question = Question::new(Bounds::timed(1), entry.arena.laws);
        let start = at_the_start(&Setup::of(entry), question.bounds.way);
        let outcome = explore(&start, &question).finish().outcome;
        let Outcome::Broken(found) = outcome else { panic!("{}: {outcome:?}", entry.id) };
        let script = found.script(&start, "").unwrap();
        assert!(std::ptr::eq(script.setup.entry, entry));
        assert!(script.expectations[0].line > 0);
        let text = script.to_string();
        assert_eq!(Script::parse_in(&text, &script.setup).unwrap(), script);
        let replay = Script::parse_with(&text, &[entry]).unwrap().play();
        assert_eq!((replay.error, replay.unmet), (None, Vec::new()), "{text}");
    }
}

#[test]
fn own_protocols_stand_beside_the_built_in_ones() {
    assert!(Script::parse("run agree/loner").is_err());
    assert!(Script::parse_with("run lock/redis", &[&LONER]).is_ok());
    let error = Script::parse_with("run agree/lonr", &[&LONER]).unwrap_err().to_string();
    assert!(error.contains("agree/loner"), "{error}");
}
