//! A lock that counts its holds, with several owners: who gets it, and who is told that it is free.

use faultline_kernel::services::redis::channels::Channels;
use faultline_kernel::services::redis::{Bytes, Calendar, Keyspace, Reply, Request, Script};
use rand::{RngExt, SeedableRng};
use rand_pcg::Pcg64Mcg;

use super::real_server::{RealServer, Wire};
use super::{SEED, unix_ms};

const CLIENTS: usize = 3;
const STEPS: usize = 6_000;
const LEASE_MS: i64 = 100_000;
const KEYS: [&str; 2] = ["lock", "channel"];

fn script(script: Script, owner: &str) -> Request {
    let keys = script.key_count() as usize;
    let arguments = [owner.into(), Bytes::from(LEASE_MS)];
    Request::eval(script, &KEYS.map(Bytes::from)[..keys], &arguments)
}

/// The clocks of the two servers differ a little.
fn without_time(reply: Reply) -> Reply {
    match reply {
        Reply::Integer(left) if left > LEASE_MS / 2 => Reply::Integer(LEASE_MS),
        Reply::Array(items) => Reply::Array(items.into_iter().map(without_time).collect()),
        other => other,
    }
}

pub(crate) fn a_lock_with_a_count_is_taken_and_announced_as_at_redis() {
    let server = RealServer::start();
    let connect = |_| Wire::connect(server.port);
    // A connection that has subscribed can ask for nothing else.
    let (mut askers, mut listeners) = ([0; CLIENTS].map(connect), [0; CLIENTS].map(connect));
    let mut rng = Pcg64Mcg::seed_from_u64(SEED);
    let (mut keyspace, mut channels) = (Keyspace::default(), Channels::default());
    let (mut calendar, mut told) = (Calendar::default(), 0);
    for step in 0..STEPS {
        let client = rng.random_range(0..CLIENTS);
        let command = ["SUBSCRIBE", "UNSUBSCRIBE"][rng.random_range(0..2)];
        if rng.random_range(0..5) == 0 {
            let request = Request::new([command, KEYS[1]]);
            let (real, _) = listeners[client].ask(&request);
            assert_eq!(channels.answer(client, &request), Some(real), "step {step}: {request}");
            continue;
        }
        let scripts =
            [[Script::Lock, Script::FencedLock, Script::Renew], [Script::Unlock; 3]].concat();
        let request = script(scripts[rng.random_range(0..scripts.len())], &client.to_string());
        calendar.set_now(unix_ms());
        let (modelled, effects) = keyspace.perform(&mut calendar, &request);
        let (real, _) = askers[client].ask(&request);
        assert_eq!(without_time(modelled), without_time(real), "step {step}: {request}");
        for (subscriber, message) in channels.deliver(&effects) {
            assert_eq!(listeners[subscriber].hear().0, message, "step {step}: {request}");
            told += 1;
        }
    }
    assert!(told > STEPS / 20, "only {told} messages");
}
