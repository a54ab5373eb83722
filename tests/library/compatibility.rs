//! Code written against earlier versions. If a change breaks it, mend the library, not this file.

use std::rc::Rc;

use faultline::catalog::{self, Setup};
use faultline::engine::explore::Bounds;
use faultline::kernel::{Dated, Delivery, Link, NodeId, Rule, Span};
use faultline::lab::filled::Drawing;
use faultline::lab::sheet::{Block, Field, Kind, Sheet};
use faultline::lab::{Command, ask, html};
use faultline::ledger::{Claim, Claimed, Score};
use faultline::protocols::actor::{Actor, Cx, Member, Message, Seen, System, score};
use faultline::protocols::settings::{Knobs, Settings};
use faultline::protocols::simulation::Simulation;
use faultline::protocols::{Never, Role};
use faultline::python::{self, Data, Paused, call};
use faultline::services::redis::{Bytes, Calendar, Keyspace, Reply, Request, Value, lua};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Holder(NodeId);

impl Dated for Holder {}

/// Defines an actor that reports what is on its disk.
macro_rules! actor {
    ($name:ident { $($first_disk:item)? }) => {
        struct $name;

        impl Actor for $name {
            type Memory = ();
            type Disk = Holder;
            type Timer = Never;

            $($first_disk)?

            fn boot(&self, _: &mut Cx<Self>) {}

            fn on_message(&self, _: &mut (), _: NodeId, _: &Message, _: &mut Cx<Self>) -> Rule {
                Rule("ignore")
            }

            fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
                let (lane, whose) = (node.id, node.disk.0);
                score.claims.push(Claim { lane, kind: Claimed::OnRecord, whose });
            }
        }
    };
}

actor!(For51a66f4 { fn format(&self) -> Holder { Holder(NodeId(1)) } });
actor!(For5543016 { fn new_disk(&self) -> Holder { Holder(NodeId(0)) } });
actor!(WithNeither {});

#[test]
fn an_actor_gets_its_disk_from_format_or_from_new_disk() {
    let members = vec![
        Member::new("a", Role::Server, For51a66f4),
        Member::new("b", Role::Server, For5543016),
    ];
    let settings = Settings::defaults(Knobs { switches: &[], quantities: &[] });
    let link = Link { delivery: Delivery::Fifo, latency: (Span::ms(1), Span::ms(1)) };
    let simulation = Simulation::new(System::new(&settings, &[], members, Vec::new(), |_, _| link));
    let holders: Vec<_> =
        score(simulation.world()).claims.iter().map(|claim| claim.whose).collect();
    assert_eq!(holders, [NodeId(1), NodeId(0)]);
    assert_eq!(For51a66f4.new_disk(), For51a66f4.format());
    assert_eq!(For5543016.new_disk(), For5543016.format());
}

#[test]
#[should_panic(expected = "WithNeither must implement Actor::new_disk")]
fn an_actor_with_neither_is_told_so() {
    WithNeither.new_disk();
}

#[test]
fn outlasting_takes_settings_or_a_setup() {
    let mut setup = Setup::of(catalog::find("lock", "redis").unwrap());
    setup.settings.set("lease", "50s").unwrap();
    assert_eq!(Bounds::outlasting(&setup.settings), Span::s(100));
    assert_eq!(Bounds::outlasting(&setup), Span::s(100));
    assert_eq!(Bounds::outlasting(&Rc::new(setup)), Span::s(100));
}

fn keyspace_after(lines: &[&str]) -> Keyspace {
    let (mut keyspace, mut calendar) = (Keyspace::default(), Calendar::default());
    for line in lines {
        assert!(!keyspace.execute(&mut calendar, &Request::words(line)).is_error(), "{line}");
    }
    keyspace
}

#[test]
fn a_value_of_redis_has_three_variants_and_a_hash_holds_numbers() {
    let keyspace = keyspace_after(&["SET a xy", "RPUSH b x y z", "HINCRBY c owner 4"]);
    let sizes = keyspace.iter().map(|(_, value)| match value {
        Value::String(text) => text.len() as i64,
        Value::List(items) => items.len() as i64,
        Value::Hash(fields) => fields.iter().map(|(_, number)| number).sum(),
    });
    assert_eq!(sizes.collect::<Vec<_>>(), [2, 3, 4]);
    let counters: Option<&[(Bytes, i64)]> = keyspace.hash(b"c");
    assert_eq!(counters, Some(&[("owner".into(), 4)][..]));
}

#[test]
fn sets_and_hashes_of_texts_have_methods_of_their_own() {
    let keyspace = keyspace_after(&["HSET h owner a", "SADD s y x"]);
    assert_eq!(keyspace.fields(b"h"), Some(vec![("owner".into(), "a".into())]));
    assert_eq!(keyspace.members(b"s"), Some(&["x".into(), "y".into()][..]));
    assert_eq!((keyspace.hash(b"h"), keyspace.list(b"h"), keyspace.list(b"s")), (None, None, None));
    assert_eq!(keyspace.iter().count(), keyspace.len());
    let counters = keyspace_after(&["HSET h owner a n 1", "HDEL h owner"]);
    assert_eq!(counters, keyspace_after(&["HINCRBY h n 1"]));
}

#[test]
fn lua_answers_with_the_next_command_or_the_end() {
    let next = |replies| {
        let (script, none) = (Reply::bulk("return redis.call('ping')"), Reply::Array(Vec::new()));
        let task = Reply::Array(vec![script, none.clone(), none, Reply::Array(replies)]);
        let interpreter: lua::Interpreter = lua::answer;
        interpreter(&task.to_resp()).unwrap()
    };
    assert_eq!(next(Vec::new()), b"*2\r\n:1\r\n*1\r\n$4\r\nping\r\n");
    assert_eq!(next(vec![Reply::Integer(7)]), b"*2\r\n:0\r\n:7\r\n");
}

#[test]
fn python_reads_what_it_writes_and_runs_an_order() {
    let replies = [python::Reply::Value(Data::Int(42))];
    let request = call::write_request("def pay(order): return order + 1", &replies);
    let (text, replies) = call::read_request(&request).unwrap();
    let paused = python::run(text, &replies);
    let _: &Option<call::Call> = &paused.call;
    assert_eq!(paused.ended, Some(python::Ending::Returned(Data::Int(43))));
    assert_eq!(Paused::read(&paused.write()), Some(paused));
}

#[test]
fn a_reply_can_raise_an_exception_in_python() {
    let text = "import redis\ndef pay(order):\n try: redis.Redis().get('k')\n \
                except (redis.ResponseError, KeyError) as error: return error.args[0]";
    for (module, class) in [("redis", "ResponseError"), ("builtins", "KeyError")] {
        let raise =
            python::Reply::Raise { module: module.into(), class: class.into(), text: "no".into() };
        let paused = python::run(text, &[python::Reply::Value(Data::Int(42)), raise]);
        assert_eq!(paused.ended, Some(python::Ending::Returned(Data::Str("no".into()))));
    }
}

#[test]
fn a_context_is_sync() {
    fn is_sync<T: Sync>() {}
    is_sync::<Cx<For5543016>>();
}

#[test]
fn a_command_can_be_given_in_words() {
    assert_eq!(Command::from(ask::PAUSE), Command::Pause);
    assert!(ask::is_aside(ask::LEAVE));
}

#[test]
fn a_sheet_is_drawn_as_html() {
    let drawn = html::draw(&Sheet::new("Title").with(Block::Heading("a < b".into())));
    assert_eq!(drawn.title, "Title");
    assert_eq!(drawn.parts, ["<h3>a &lt; b</h3>"]);
}

#[test]
fn a_changed_field_is_drawn_with_its_old_value_once() {
    let sheet = |value: &str| {
        let (name, label) = ("faults".into(), String::new());
        Sheet::new("").asking([Field { name, label, kind: Kind::Number(2), value: value.into() }])
    };
    let mut drawing = Drawing::default();
    assert_eq!(drawing.of(sheet("1")), sheet("1"));
    drawing.is_told(&[("faults".into(), "2".into())]);
    assert_eq!(drawing.of(sheet("2")), sheet("1"));
    drawing.is_told(&[]);
    assert_eq!(drawing.of(sheet("2")), sheet("2"));
}
