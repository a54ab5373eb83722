//! The `Lock` of redis-py, at the model and at a real server.
//!
//! Needs Python with its package `redis`.

use std::process::Command;

use super::real_server::RealServer;
use super::serve;
use crate::common::server::skip;

const SCRIPT: &str = include_str!("lock.py");

#[test]
fn the_lock_of_the_python_client_works_as_at_redis() {
    // A system's packages belong to its own Python, which need not be the first one.
    let interpreters = ["python3", "/usr/bin/python3"];
    let has_client = |python: &&str| run(python, &["import redis"]).is_some();
    let Some(python) = interpreters.into_iter().find(has_client) else {
        return skip("redis-py");
    };
    let session = |port: u16| run(python, &[SCRIPT, &port.to_string()]).expect("no exception");
    let modelled = session(serve());
    assert!(modelled.starts_with("acquire: True, 5 s left"), "{modelled}");
    if let Some(server) = RealServer::start() {
        assert_eq!(modelled, session(server.port));
    }
}

/// What a program prints, if it succeeds.
fn run(python: &str, program: &[&str]) -> Option<String> {
    let output = Command::new(python).arg("-c").args(program).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).into_owned())
}
