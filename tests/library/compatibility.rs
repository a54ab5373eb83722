//! Code written against earlier versions. If a change breaks it, mend the library, not this file.

use std::rc::Rc;

use faultline::catalog::{self, Setup};
use faultline::engine::explore::Bounds;
use faultline::kernel::{Dated, Delivery, Link, NodeId, Rule, Span};
use faultline::ledger::{Claim, Claimed, Score};
use faultline::protocols::actor::{Actor, Cx, Member, Message, Seen, System, score};
use faultline::protocols::program::{Call, Ending, Next, Program, call};
use faultline::protocols::settings::{Knobs, Settings};
use faultline::protocols::simulation::Simulation;
use faultline::protocols::{Never, Role};
use faultline::python::{Data, Reply};
use faultline::services::redis;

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

/// Walks a program with these replies, and lists its calls and how `pay` ends.
fn walk(text: &str, replies: Vec<Reply>) -> (Vec<String>, Option<Ending>) {
    let program = Program::of(text);
    let (mut place, mut calls, mut ended) = (program.start(), Vec::new(), None);
    for reply in [Reply::Value(Data::Int(42))].into_iter().chain(replies) {
        Next { place, ended } = program.after(&place, reply);
        calls.push(match &place.call {
            Call::Redis(request) => String::from_utf8_lossy(&request.arguments()[0]).into(),
            Call::IsPaid { order, token } => {
                format!("is_paid {:?} {token:?}", order.map(|it| it.0))
            }
            Call::Charge { key, .. } => format!("charge {key:?}"),
            Call::Sleep(time) => format!("sleep {}", time.as_ms()),
            Call::Now | Call::Unique | Call::Hostname => "value".into(),
            Call::Order => "order".into(),
        });
    }
    (calls, ended)
}

#[test]
fn a_program_is_walked_one_call_at_a_time() {
    let text = "import bank, redis, socket, time\nr = redis.Redis()\ndef pay(order):\n    \
        if r.incr(socket.gethostname()) == 1 and not bank.is_paid(order):\n        time.sleep(2)\n        \
        bank.charge(order, key='k')\n";
    let calls =
        ["value", "INCRBY", "is_paid Some(42) None", "sleep 2000", "charge Some(\"k\")", "order"];
    let ending = |last| {
        let one = call::from_redis(&redis::Reply::Integer(1));
        let unpaid = Reply::Value(Data::Bool(false));
        let (made, ended) = walk(text, vec![call::text("a"), one, unpaid, call::nothing(), last]);
        assert_eq!(made, calls);
        ended
    };
    assert_eq!(ending(call::nothing()), Some(Ending::Paid));
    for (module, class) in [("builtins", "TimeoutError"), ("bank", "Declined")] {
        let ended = ending(call::exception(module, class, "no"));
        assert!(matches!(ended, Some(Ending::Raised { error, line: 6 }) if error.contains(class)));
    }
}

#[test]
fn a_walk_takes_a_request_over_http_for_a_charge() {
    let text =
        "import requests\ndef pay(order):\n    return requests.post('http://bank/charges').ok\n";
    let declined = call::exception("bank", "Declined", "declined");
    for (reply, ending) in [(call::nothing(), Ending::Paid), (declined, Ending::NotPaid)] {
        assert_eq!(
            walk(text, vec![reply]),
            (vec!["charge None".into(), "order".into()], Some(ending))
        );
    }
}
