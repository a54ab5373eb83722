//! The listing of `commit/xa` at two PostgreSQL servers, beside the model under the same faults.

use std::time::Duration;

use faultline::engine::Script;
use faultline::ledger::Law;

use super::{code_of, python};
use crate::sql::real_postgres::RealPostgres;
use crate::transactions::Response;
use TransferEnd::{Locked, Split, Whole};

#[derive(Clone, Copy, Debug, PartialEq)]
enum TransferEnd {
    Whole,
    Locked,
    Split,
}

const JOBS: [&str; 3] = ["none", "ends-all", "skips-running"];
/// The stories of `xa.py`, each with the model's fault and the transfer's end under each job.
const STORIES: [(&str, &str, [TransferEnd; 3]); 3] = [
    (
        "dies before its decision",
        "when bank-south promises crash transfers 1s",
        [Locked, Whole, Whole],
    ),
    (
        "dies between two commits",
        "when transfers commits drop transfers -> bank-south\nat 1s crash transfers 1s",
        [Locked, Whole, Whole],
    ),
    ("waits for a slow bank", "at 1ms pause bank-south 6s", [Whole, Split, Whole]),
];
const TABLES: &str = "DROP TABLE IF EXISTS account, answers, records;
    CREATE TABLE account AS SELECT 500 AS balance;
    CREATE TABLE answers (id INT UNIQUE, ok BOOLEAN);
    CREATE TABLE records (bank TEXT, gid TEXT)";

fn simulated(setup: &str, fault: &str) -> TransferEnd {
    let restarts = "at 7s crash bank-north 1s\nat 7s crash bank-south 1s";
    let script = format!("{setup}\nat 0s submit transfer 7\n{fault}\n{restarts}\nplay until quiet");
    let broken = Script::parse(&script).expect("a script").play().timeline.broken();
    let breaks = |wanted| broken.iter().any(|(law, _)| *law == wanted);
    match (breaks(Law::A_TRANSFER_IS_ATOMIC), breaks(Law::EVERY_TRANSFER_IS_SETTLED)) {
        (true, _) => Split,
        (_, true) => Locked,
        _ => Whole,
    }
}

/// Plays a story, crashes and restarts both banks, runs the job, and tries to lock both accounts.
fn real(banks: &mut [RealPostgres; 2], code: &str, story: &str) -> TransferEnd {
    for bank in &*banks {
        let mut wire = bank.connect();
        if let Response::Rows(left) = wire.query("SELECT gid FROM pg_prepared_xacts") {
            for gid in left.concat() {
                wire.ask(&format!("ROLLBACK PREPARED '{gid}'"));
            }
        }
        wire.ask(TABLES);
    }
    let [north, south] = banks.each_ref().map(|bank| bank.port.to_string());
    python(include_str!("xa.py"), &[&north, &south, code, story]);
    banks.iter_mut().for_each(RealPostgres::crash);
    let wires = banks.each_ref().map(RealPostgres::connect);
    python(include_str!("xa.py"), &[&north, &south, code, "recovers"]);
    let mut total = 0;
    for mut wire in wires {
        match wire.query("SELECT balance FROM account FOR UPDATE NOWAIT") {
            Response::Rows(rows) => total += rows[0][0].parse::<i32>().expect("a balance"),
            Response::Error(code) if code == "55P03" => return Locked,
            other => panic!("{other:?}"),
        }
    }
    if total == 1000 { Whole } else { Split }
}

pub(crate) fn only_a_job_that_skips_running_transactions_ends_every_transfer_whole() {
    let mut banks = [(); 2].map(|()| RealPostgres::start(Duration::from_secs(1)));
    for (story, fault, ends) in STORIES {
        for (job, end) in JOBS.into_iter().zip(ends) {
            let setup = format!("run commit/xa\nset recovery {job}");
            let found =
                (simulated(&setup, fault), real(&mut banks, &code_of("transfers", &setup), story));
            assert_eq!(found, (end, end), "the coordinator {story}, with recovery {job}");
        }
    }
}
