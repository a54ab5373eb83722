//! The statements whose names differ in case. `crates/sql-reader/tests` checks that the model accepts the same.

use faultline_sql::{Engine, Level, Session};

use super::real::{Real, Response};

pub(crate) fn names_keep_their_case_as_in_postgresql() {
    let (setup, cases) = include_str!("../../data/sql/names.txt").split_once("\n\n").unwrap();
    let mut real = Real::start(Engine::Postgres);
    for case in cases.lines() {
        let (expected, sql) = case.split_once(" |").unwrap();
        real.reset(setup, Level::ReadCommitted);
        let reply = real.send(Session(0), &sql.replace('|', ";")).remove(&Session(0));
        let is_unknown = matches!(&reply, Some(Response::Error(code)) if code.starts_with("42"));
        assert_eq!(is_unknown, expected == "rejected", "{case}: {reply:?}");
    }
}
