//! The lock with `WAIT`, on a Redis whose replica is frozen.

use super::{code_of, python};
use crate::redis::real_server::RealServer;

/// The same lock with two calls, each of which takes any connection from the pool.
const TWO_CALLS: &str = "
def pay(order):
  while True:
    redis = sentinel.master_for('lock')
    if redis.set(k, me, nx=True, ex=30) and redis.wait(1, timeout=1000): break
    sleep(1)
  bank.is_paid(order)
";

/// Tells what a worker does with a lock that the replica does not have.
fn with_a_frozen_replica(code: &str) -> Vec<String> {
    let master = RealServer::start_with(&["--repl-diskless-sync-delay", "0"]);
    let port = master.port.to_string();
    let replica = RealServer::start_with(&["--replicaof", "127.0.0.1", &port]);
    python(include_str!("wait.py"), &[&port, &replica.port.to_string(), code])
}

pub(crate) fn wait_confirms_a_lock_only_on_the_same_connection() {
    assert_eq!(with_a_frozen_replica(TWO_CALLS), ["goes on"]);
    let listing = code_of("worker-a", "run lock/redis-failover\nset fencing off");
    assert_eq!(with_a_frozen_replica(&listing), ["tries again"]);
}
