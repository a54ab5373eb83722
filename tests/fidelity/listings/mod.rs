//! The listings that people copy, on real servers.
//!
//! Needs PostgreSQL's server, `redis-server`, and a Python with psycopg and redis-py.

pub(crate) mod races;
pub(crate) mod statements;
pub(crate) mod stories;
pub(crate) mod wait;
pub(crate) mod xa;

use std::process::Command;

use faultline_engine::Script;
use faultline_engine::words::Lang;
use faultline_lessons::listings::{Listing, Listings};

use crate::installed;

/// The tables that listings speak of, without rows.
const SCHEMA: &str = include_str!("schema.sql");

/// Prints a role's code.
fn printed(role: &Listing) -> String {
    role.lines.iter().map(|line| line.text(Lang::En) + "\n").collect()
}

/// Prints the code of a machine. `setup` has the `run` and `set` lines of a script.
fn code_of(machine: &str, setup: &str) -> String {
    let setup = Script::parse(setup).expect("a setup").setup;
    let names = setup.open().names();
    let roles = Listings::of(&setup).roles;
    printed(
        roles.iter().find(|role| role.machines(&names).contains(&machine)).expect("its listing"),
    )
}

/// Runs a Python program, and returns the lines that it prints.
fn python(program: &str, arguments: &[&str]) -> Vec<String> {
    let output = Command::new(installed::python_with_libraries().expect("a Python"))
        .args(["-c", program])
        .args(arguments)
        .output()
        .expect("Python starts");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8_lossy(&output.stdout).lines().map(str::to_owned).collect()
}
