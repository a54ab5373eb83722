//! Code written against earlier versions. If a change breaks it, mend the library, not this file.

use std::rc::Rc;

use faultline::catalog::{self, Setup};
use faultline::engine::explore::Bounds;
use faultline::kernel::{Dated, Delivery, Link, NodeId, Rule, Span};
use faultline::ledger::{Claim, Claimed, Score};
use faultline::protocols::actor::{Actor, Cx, Member, Message, Seen, System, score};
use faultline::protocols::settings::{Knobs, Settings};
use faultline::protocols::simulation::Simulation;
use faultline::protocols::{Never, Role};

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
