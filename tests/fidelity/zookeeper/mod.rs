//! Compares the modelled ZooKeeper with a real one, packet by packet, except for dates.
//!
//! Needs Java and Debian's `libzookeeper-java`.

use std::thread;
use std::time::{Duration, Instant};

use faultline_kernel::services::zookeeper::{ConnectionId, Request, SetWatches, ToServer, Zxid};
use rand::{RngExt, SeedableRng};
use rand_pcg::Pcg64Mcg;

mod comparison;
mod conversations;
mod jute;
mod random_requests;
mod real_server;

use comparison::Comparison;
use random_requests::Generator;
use real_server::{RealServer, TICK};

/// The seed, unless `ZOOKEEPER_FIDELITY_SEED` names another.
const SEED: u64 = 1;
const STEPS: usize = 30_000;
/// Longer than any test.
const LONG_MS: u32 = 600_000;

/// What random requests must have covered.
const MET: [&str; 27] = [
    "BadArguments",
    "BadVersion",
    "Children",
    "Closed",
    "Connected",
    "Data",
    "Done",
    "Expired",
    "HangUp",
    "NoChildrenForEphemerals",
    "NoNode",
    "NodeChildrenChanged",
    "NodeCreated",
    "NodeDataChanged",
    "NodeDeleted",
    "NodeExists",
    "NotEmpty",
    "Pong",
    "Stat",
    "Synced",
    "WatchesSet",
    "multi Checked",
    "multi Created",
    "multi Deleted",
    "multi Failed",
    "multi RolledBack",
    "multi Set",
];

/// Sessions come and go, lose their connections and reconnect, and send random requests.
pub(crate) fn random_requests_are_answered_as_zookeeper_answers() {
    let server = RealServer::start();
    let seed = std::env::var("ZOOKEEPER_FIDELITY_SEED")
        .map_or(SEED, |seed| seed.parse().expect("a number"));
    let mut rng = Pcg64Mcg::seed_from_u64(seed);
    let mut both = Comparison::with(&server, LONG_MS);
    for number in 0..STEPS {
        step(&mut both, &mut rng)
            .unwrap_or_else(|difference| panic!("seed {seed}, step {number}: {difference}"));
    }
    for connection in both.connections() {
        both.ask(connection, &ToServer::Ping).unwrap_or_else(|difference| panic!("{difference}"));
    }
    for name in MET {
        assert!(both.compared.contains_key(name), "{name} among {:?}", both.compared);
    }
    println!("compared: {:?}", both.compared);
}

fn step(both: &mut Comparison, rng: &mut Pcg64Mcg) -> Result<(), String> {
    let open = both.connections();
    let connection = open.get(rng.random_range(0..open.len().max(1))).copied();
    match (connection, rng.random_range(0..300)) {
        (None, _) | (_, 0..3) if open.len() < 5 => both.connect(None, LONG_MS).map(drop),
        (_, 2) => {
            let over = both.ended.last().copied();
            over.map_or(Ok(()), |session| both.connect(Some(session), LONG_MS).map(drop))
        }
        (Some(old), 3) => {
            let session = both.session(old);
            both.disconnect(old)?;
            both.connect(Some(session), LONG_MS).map(drop)
        }
        (Some(old), 4) => {
            let session = both.session(old);
            both.connect(Some(session), LONG_MS).map(drop)
        }
        (Some(connection), 5) => {
            both.ended.push(both.session(connection));
            both.ask(connection, &request(0, Request::Close))
        }
        (Some(connection), 6..9) => both.ask(connection, &ToServer::Ping),
        (Some(_), 9) => {
            let ahead = Zxid(both.model.state().zxid().0 + 5);
            both.connect_having_seen(None, LONG_MS, ahead).map(drop)
        }
        (Some(connection), xid) => {
            let state = both.model.state().clone();
            let asked = Generator { rng, state: &state }.request();
            both.ask(connection, &request(xid, asked))
        }
        (None, _) => Ok(()),
    }
}

fn request(xid: i32, request: Request) -> ToServer {
    ToServer::Request { xid, request }
}

pub(crate) fn conversations_are_answered_as_zookeeper_answers() {
    let server = RealServer::start();
    let mut both = Comparison::with(&server, LONG_MS);
    for (title, lines) in conversations::ALL {
        hold(&mut both, lines).unwrap_or_else(|difference| panic!("{title}: {difference}"));
    }
}

/// Plays a conversation of the sessions `a`, `b` and `c`.
fn hold(both: &mut Comparison, lines: &str) -> Result<(), String> {
    let mut speakers = Vec::new();
    for _ in 0..3 {
        speakers.push(both.connect(None, LONG_MS)?);
    }
    for line in lines.lines().map(str::trim).filter(|line| !line.is_empty()) {
        let (name, command) = line.split_once(": ").expect("a speaker before a colon");
        let speaker = ["a", "b", "c"].iter().position(|speaker| *speaker == name).expect("a name");
        if command == "reconnect" {
            let session = both.session(speakers[speaker]);
            both.disconnect(speakers[speaker])?;
            speakers[speaker] = both.connect(Some(session), LONG_MS)?;
        } else {
            both.ask(speakers[speaker], &request(7, Request::parse(command)?))?;
        }
    }
    for connection in speakers {
        if both.model.session_of(connection).is_some() {
            both.ask(connection, &request(8, Request::Close))?;
        }
    }
    Ok(())
}

/// Real time: a silent session ends, a pinging one does not, a lost connection is not an end.
pub(crate) fn sessions_live_as_long_as_zookeepers() {
    let server = RealServer::start();
    let mut both = Comparison::with(&server, LONG_MS);
    lives(&mut both).unwrap_or_else(|difference| panic!("{difference}"));
}

/// ZooKeeper's clock cannot be stopped. If the machine stalls for two thirds of this, a session expires too early.
const TIMEOUT: Duration = Duration::from_millis(3_000);
/// By then a silent session has surely expired: ZooKeeper checks once a tick.
const SURELY: Duration = TIMEOUT.saturating_add(TICK.saturating_mul(3));

fn lives(both: &mut Comparison) -> Result<(), String> {
    let timeout_ms = TIMEOUT.as_millis() as u32;
    let watcher = ConnectionId(0);
    let [silent, pinging, lost] = [
        both.connect(None, timeout_ms)?,
        both.connect(None, timeout_ms)?,
        both.connect(None, timeout_ms)?,
    ];
    for (connection, node) in [(silent, "/silent"), (pinging, "/pinging"), (lost, "/lost")] {
        ask(both, connection, &format!("create -e {node}"))?;
        ask(both, watcher, &format!("stat -w {node}"))?;
    }
    ask(both, lost, "get -w /pinging")?;
    let [silent_session, lost_session] = [silent, lost].map(|connection| both.session(connection));
    both.disconnect(lost)?;

    // The lost session reconnects in time: its node is still there, but its watch has to be set again.
    ping_for(both, &[pinging], TIMEOUT / 3)?;
    ask(both, watcher, "stat /silent")?;
    let again = both.connect(Some(lost_session), timeout_ms)?;
    ask(both, again, "stat /lost")?;
    ask(both, pinging, "set /pinging x")?;
    let watches =
        SetWatches { since: Zxid(1), data: vec!["/pinging".into()], ..SetWatches::default() };
    both.ask(again, &request(2, Request::SetWatches(watches)))?;

    // The silent session expires after its time-out, and is told so when it reconnects. The others
    // stay.
    ping_for(both, &[pinging, again], SURELY)?;
    both.expire(silent_session);
    both.hear(watcher)?;
    both.hear(silent)?;
    ask(both, watcher, "ls /")?;
    both.connect(Some(silent_session), timeout_ms)?;

    // Nor does a session outlive its time-out without a connection.
    both.disconnect(again)?;
    ping_for(both, &[pinging], SURELY)?;
    both.expire(lost_session);
    both.hear(watcher)?;
    both.connect(Some(lost_session), timeout_ms)?;
    ask(both, watcher, "stat /pinging")
}

fn ask(both: &mut Comparison, connection: ConnectionId, line: &str) -> Result<(), String> {
    both.ask(connection, &request(1, Request::parse(line)?))
}

/// Waits while only these connections send heartbeats.
fn ping_for(both: &mut Comparison, alive: &[ConnectionId], time: Duration) -> Result<(), String> {
    let began = Instant::now();
    while began.elapsed() < time {
        for connection in alive {
            both.ask(*connection, &ToServer::Ping)?;
        }
        thread::sleep(TICK);
    }
    Ok(())
}
