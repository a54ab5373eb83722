//! The `Lock` of redis-py, at the model and at a real server.
//!
//! Needs Python with its package `redis`.

use std::process::Command;

use super::real_server::RealServer;
use super::serve;
use crate::installed;

pub(crate) fn the_lock_of_the_python_client_works_at_the_model() {
    let modelled = session(serve());
    assert!(modelled.starts_with("acquire: True, 5 s left"), "{modelled}");
}

pub(crate) fn the_lock_of_the_python_client_works_as_at_redis() {
    let server = RealServer::start();
    assert_eq!(session(serve()), session(server.port));
}

/// Runs `lock.py` against a port, and returns what it prints.
fn session(port: u16) -> String {
    let output = Command::new(installed::redis_py().expect("redis-py is installed"))
        .args(["-c", include_str!("lock.py"), &port.to_string()])
        .output()
        .expect("Python starts");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8_lossy(&output.stdout).into_owned()
}
