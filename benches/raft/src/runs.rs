//! Random runs of `agree/raft`.

use faultline_arenas::actor::{System, World};
use faultline_engine::catalog::{self, Setup};
use faultline_kernel::{Action, NodeId, Outcome, Rng, Seed, Span, Step};
use rand::RngExt;
use rand_pcg::Pcg32;

const STEPS: u64 = 240;
const DEPOSITS: u8 = 3;

/// For so many steps one replica is cut off, then another. So logs come to differ.
const CUT_OFF: u64 = 60;

/// Three to five replicas, which are the first nodes after the phone.
pub fn play(run: u64, mut look: impl FnMut(u8, (&World, Outcome<System>))) {
    let replicas = 3 + (run % 3) as u8;
    let mut world = open(replicas);
    let mut dice = Pcg32::new(run, 7);
    let mut alone = None;
    for deposit in 0..DEPOSITS {
        surely(&mut world, Action::Command(deposit.into()));
        // No answer ever arrives, so the customer asks again, and each request becomes an entry.
        for replica in 1..=replicas {
            surely(&mut world, Action::Cut(NodeId(replica), NodeId(replicas + 1 + deposit)));
        }
    }
    for nth in 0..STEPS {
        if nth % CUT_OFF == 0 {
            around(&mut world, replicas, alone, Action::Heal);
            alone = Some(NodeId(dice.random_range(1..=replicas)));
            around(&mut world, replicas, alone, Action::Cut);
        }
        let fault = fault(&world, replicas, &mut dice);
        let rng = &mut Seed::Number(run).rng(nth);
        let done = fault.and_then(|fault| world.apply(&Step::now(fault), rng).ok());
        if let Some(outcome) = done.or_else(|| go_on(&mut world, rng)) {
            look(replicas, (&world, outcome));
        }
    }
}

fn open(replicas: u8) -> World {
    let mut setup = Setup::of(catalog::find("agree", "raft").expect("a protocol of ours"));
    let replicas = replicas.to_string();
    let settings = [
        ("replicas", &*replicas),
        ("deposits", "3"),
        ("ask-again", "300ms"),
        ("sessions", "off"),
        ("transfers", "2"),
    ];
    for (name, value) in settings {
        setup.settings.set(name, value).expect("a setting of ours");
    }
    setup.open().world().clone()
}

/// Does it to every link between this replica and the others.
fn around(
    world: &mut World,
    replicas: u8,
    replica: Option<NodeId>,
    action: fn(NodeId, NodeId) -> Action,
) {
    let Some(it) = replica else { return };
    for other in (1..=replicas).map(NodeId).filter(|other| *other != it) {
        for action in [action(it, other), action(other, it)] {
            surely(world, action);
        }
    }
}

fn surely(world: &mut World, action: Action) {
    world.apply(&Step::now(action), &mut Rng::Least).expect("it is possible then");
}

/// What is due next.
fn go_on(world: &mut World, rng: &mut Rng) -> Option<Outcome<System>> {
    let wait = world.horizon()?;
    let action = world.due_within(wait).first().copied().unwrap_or(Action::Elapse);
    world.apply(&Step { wait, action }, rng).ok()
}

/// Seldom one, and it may be impossible now.
fn fault(world: &World, replicas: u8, dice: &mut Pcg32) -> Option<Action> {
    let node = NodeId(dice.random_range(1..=replicas));
    let flights: Vec<_> = world.network().flights().map(|(at, _)| at).collect();
    let flight = flights.get(dice.random_range(0..=flights.len() as u64) as usize).copied();
    Some(match dice.random_range(0..60u8) {
        0 => Action::Drop(flight?),
        1 => Action::Duplicate(flight?),
        2..5 => Action::Delay(flight?, Span::ms(dice.random_range(1..100))),
        5 => Action::Crash { node, keep: 0 },
        6..10 => Action::Restart(node),
        // Another leader is asked for.
        10..12 => Action::Command(u16::from(DEPOSITS) + dice.random_range(0..2)),
        _ => return None,
    })
}
