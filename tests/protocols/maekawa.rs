//! Maekawa's rules by themselves, over links that keep the order, in every order of events: whether
//! two ever have the lock, and whether those who wait can come to wait for each other.
//!
//! Searches of worlds cannot judge that: an adversary that may hold a message back may hold it back
//! until the gateway gives up, whatever the lock.

use std::collections::BTreeMap;

use faultline_arenas::settings::Settings;
use faultline_checker::{Checker, Expectation, Model, Property, Verdict};
use faultline_engine::catalog;
use faultline_kernel::NodeId;
use faultline_protocols::lock::peers::maekawa::{Client, Maekawa, Message};

/// Workers of which each may want the lock once.
#[derive(Clone)]
struct Quorums {
    rules: Maekawa,
    workers: u8,
    /// Who wants it.
    wanting: u8,
}

/// What all of them remember, and what is under way between them.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct State {
    clients: Vec<Client>,
    /// Who has asked already.
    asked: Vec<bool>,
    links: BTreeMap<(NodeId, NodeId), Vec<Message>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Action {
    Want(NodeId),
    GiveBack(NodeId),
    Deliver(NodeId, NodeId),
}

const ONE: &str = "at most one has the lock";
const NEVER_STUCK: &str = "nobody waits for ever";

fn at(node: NodeId) -> usize {
    node.index() - 1
}

impl Quorums {
    fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (1..=self.workers).map(NodeId)
    }
}

impl Model for Quorums {
    type State = State;
    type Action = Action;

    fn initial_states(&self) -> Vec<State> {
        let clients = vec![Client::default(); self.workers.into()];
        let asked = self.nodes().map(|node| node.0 > self.wanting).collect();
        vec![State { clients, asked, links: BTreeMap::new() }]
    }

    fn actions(&self, state: &State, actions: &mut Vec<Action>) {
        for node in self.nodes() {
            if !state.asked[at(node)] {
                actions.push(Action::Want(node));
            }
            if state.clients[at(node)].has_lock() {
                actions.push(Action::GiveBack(node));
            }
        }
        actions.extend(state.links.keys().map(|(from, to)| Action::Deliver(*from, *to)));
    }

    fn next_state(&self, state: &State, action: &Action) -> Option<State> {
        let mut next = state.clone();
        let (me, said) = match *action {
            Action::Want(me) => {
                next.asked[at(me)] = true;
                (me, self.rules.want(&mut next.clients[at(me)], me))
            }
            Action::GiveBack(me) => (me, self.rules.give_back(&mut next.clients[at(me)], me)),
            Action::Deliver(from, me) => {
                let link = next.links.get_mut(&(from, me))?;
                let message = link.remove(0);
                if link.is_empty() {
                    next.links.remove(&(from, me));
                }
                (me, self.rules.hear(&mut next.clients[at(me)], me, message))
            }
        };
        for (to, message) in said {
            next.links.entry((me, to)).or_default().push(message);
        }
        Some(next)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![
            Property {
                name: ONE,
                expectation: Expectation::Always,
                holds: |_, state| state.clients.iter().filter(|it| it.has_lock()).count() <= 1,
            },
            Property {
                name: NEVER_STUCK,
                expectation: Expectation::Always,
                holds: |_, state| {
                    let moves =
                        !state.links.is_empty() || state.clients.iter().any(Client::has_lock);
                    moves || !state.clients.iter().any(Client::wants)
                },
            },
        ]
    }
}

/// What became of the search.
#[derive(Debug, PartialEq, Eq)]
enum Finds {
    /// All was searched: never two have the lock, and never does everybody wait.
    Nothing,
    /// Some wait for each other, after so many events at the least.
    AWaitAfter(usize),
}

/// Searches every order of events, with exact counts.
fn search(workers: u8, wanting: u8, set: &[(&str, &str)]) -> (Finds, u64, u64) {
    let knobs = catalog::find("lock", "maekawa").expect("it is in the catalog").knobs;
    let mut settings = Settings::defaults(knobs);
    settings.set("workers", &workers.to_string()).expect("so many there may be");
    for (name, value) in set {
        settings.set(name, value).expect("the setting exists");
    }
    let model = Quorums { rules: Maekawa::of(&settings), workers, wanting };
    let report = Checker::new(model).run();
    let one = report.verdict(ONE).expect("it is claimed");
    let finds = match report.verdict(NEVER_STUCK).expect("it is claimed") {
        Verdict::Holds => Finds::Nothing,
        Verdict::Broken(found) => Finds::AWaitAfter(found.path().expect("a run").len()),
        _ => panic!("the search did not end"),
    };
    assert!(!matches!(one, Verdict::Broken(_)), "two have the lock");
    assert!(finds != Finds::Nothing || matches!(one, Verdict::Holds));
    (finds, report.statistics.distinct, report.statistics.generated)
}

#[test]
fn nobody_waits_for_ever_and_never_two_have_the_lock() {
    assert_eq!(search(2, 2, &[]), (Finds::Nothing, 49, 64));
    assert_eq!(search(3, 3, &[]), (Finds::Nothing, 570, 1_150));
    assert_eq!(search(5, 3, &[]), (Finds::Nothing, 10_525, 37_172));
    assert_eq!(search(6, 3, &[]), (Finds::Nothing, 8_547, 29_310));
}

#[test]
fn where_nobody_asks_back_three_wait_in_a_ring() {
    let off = [("inquire", "off")];
    assert_eq!(search(3, 3, &off), (Finds::AWaitAfter(7), 126, 219));
}

/// Among three, no member is in more than two quorums, and nobody is displaced.
#[test]
#[ignore = "thorough"]
fn as_published_in_1985_some_of_four_wait_for_each_other() {
    let published = [("failed", "to-newcomers")];
    assert_eq!(search(3, 3, &published), (Finds::Nothing, 570, 1_150));
    assert_eq!(search(4, 4, &published), (Finds::AWaitAfter(14), 57_697, 183_222));
    assert_eq!(search(4, 4, &[]), (Finds::Nothing, 276_752, 1_044_747));
}
