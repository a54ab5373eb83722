//! Clients that wait for a list: who is served, with what, and what is written of it.

use std::time::{Duration, Instant};

use faultline_kernel::services::redis::waiting::Waiting;
use faultline_kernel::services::redis::{Calendar, Keyspace, Reply, Request};
use rand::RngExt;
use rand::SeedableRng;
use rand_pcg::Pcg64Mcg;

use super::real_server::{RealServer, Wire};
use super::{SEED, serve};
use faultline_kernel::services::redis::append_only::read;

const CLIENTS: usize = 5;
const STEPS: usize = 6_000;
const LISTS: [&str; 3] = ["topups", "working", "failed"];
const FILE: &str = "appendonlydir/appendonly.aof.1.incr.aof";

fn random_request(rng: &mut Pcg64Mcg) -> Request {
    let mut pick = |words: &[&'static str]| words[rng.random_range(0..words.len())];
    let (one, other) = (pick(&LISTS), pick(&LISTS));
    let (item, ends) = (pick(&["1", "2", "3"]), ["LEFT", "RIGHT"]);
    match pick(&["pop", "pop", "pop", "move", "move", "push", "push", "push", "more", "set"]) {
        "pop" => Request::new([pick(&["BRPOP", "blpop"]), one, other, "0"]),
        "move" if item == "1" => Request::new(["BRPOPLPUSH", one, other, "0"]),
        "move" => Request::new(["BLMOVE", one, other, pick(&ends), pick(&ends), "0"]),
        "push" => Request::new([pick(&["LPUSH", "RPUSH"]), one, item]),
        "more" => Request::new([pick(&["LPUSH", "RPUSH"]), one, item, "4", "5"]),
        _ => Request::new([pick(&["DEL", "LLEN", "GET"]), one]),
    }
}

/// Until the server has as many waiting clients as the model. Another connection's requests would otherwise
/// overtake the one that waits.
fn await_as_many_blocked(control: &mut Wire, expected: usize) {
    let line = format!("blocked_clients:{expected}\r\n");
    let deadline = Instant::now() + Duration::from_secs(20);
    while !control.ask(&Request::words("INFO clients")).0.to_string().contains(line.trim()) {
        assert!(Instant::now() < deadline, "not {expected} wait");
    }
}

pub(crate) fn who_waits_for_a_list_is_served_as_redis_serves() {
    let options = ["--appendonly", "yes", "--appendfsync", "no"];
    let server = RealServer::start_with(&options);
    let mut control = Wire::connect(server.port);
    let mut wires: Vec<Wire> = (0..CLIENTS).map(|_| Wire::connect(server.port)).collect();
    let mut rng = Pcg64Mcg::seed_from_u64(SEED);
    let (mut keyspace, mut waiting) = (Keyspace::default(), Waiting::default());
    let (mut told, mut served_later) = (Vec::new(), 0);
    for step in 0..STEPS {
        let free: Vec<usize> =
            (0..CLIENTS).filter(|it| waiting.clients().all(|waits| waits != it)).collect();
        let client = free[rng.random_range(0..free.len())];
        let request = random_request(&mut rng);
        let served = if rng.random_range(0..8) == 0 {
            let requests = [0; 4].map(|_| random_request(&mut rng));
            wires[client].ask(&Request::words("MULTI"));
            requests.iter().for_each(|request| drop(wires[client].ask(request)));
            wires[client].say(&Request::words("EXEC"));
            waiting.transact(&mut keyspace, &mut Calendar::default(), client, &requests)
        } else if free.len() == 1 && request.arguments()[0].to_ascii_uppercase().starts_with(b"B") {
            // One client is always left to fill the lists.
            continue;
        } else {
            wires[client].say(&request);
            waiting.perform(&mut keyspace, &mut Calendar::default(), client, &request)
        };
        for (to, reply) in &served.replies {
            let (real, _) = wires[*to].hear();
            assert_eq!(*reply, real, "step {step}: {request}, to client {to}");
        }
        served_later += served.replies.iter().filter(|(to, _)| *to != client).count();
        told.extend(served.effects.into_iter().filter(|effects| !effects.is_empty()));
        await_as_many_blocked(&mut control, waiting.clients().count());
    }
    assert!(served_later > STEPS / 30, "only {served_later} had waited");
    let (real, _) = read(&server.read_file(FILE)).expect("a file without damage");
    let flat = |all: &[faultline_kernel::services::redis::Effects]| {
        all.iter().flat_map(|it| it.0.iter().map(ToString::to_string)).collect::<Vec<_>>()
    };
    assert_eq!(flat(&told), flat(&real));
}

pub(crate) fn a_list_is_waited_for_at_the_model() {
    wait_for_a_list(serve());
}

pub(crate) fn a_list_is_waited_for_at_redis() {
    let server = RealServer::start();
    wait_for_a_list(server.port);
}

/// Plays a queue's worker, a second one that gives up, and one that hangs up while it waits.
fn wait_for_a_list(port: u16) {
    let [mut shop, mut worker, mut hasty, mut gone] = [0; 4].map(|_| Wire::connect(port));
    gone.say(&Request::words("BRPOP topups 0"));
    std::thread::sleep(Duration::from_millis(60));
    drop(gone);
    std::thread::sleep(Duration::from_millis(60));
    worker.say(&Request::words("BRPOP topups 0"));
    assert_eq!(hasty.ask(&Request::words("BRPOP topups 0.05")).0, Reply::NoArray);
    assert_eq!(shop.ask(&Request::words("LPUSH topups 1 2")).0, Reply::Integer(2));
    let heard = worker.hear().0;
    assert_eq!(heard, Reply::Array(vec![Reply::bulk("topups"), Reply::bulk("1")]));
    assert_eq!(shop.ask(&Request::words("LLEN topups")).0, Reply::Integer(1));
}
