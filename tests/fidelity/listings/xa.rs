//! The listing of `commit/xa` at two PostgreSQL servers, beside the model under the same faults.

use std::time::Duration;

use faultline_arenas::ledger::Law;
use faultline_engine::Script;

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
    CREATE TABLE records (bank TEXT, gid TEXT, ok BOOLEAN, UNIQUE (bank, gid))";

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

/// Plays a story of `xa.py` at two databases of one server, and returns what it prints.
fn at_one_server(code: &str, story: &str) -> Vec<String> {
    let server = RealPostgres::start(Duration::from_secs(1));
    let (mut wire, port) = (server.connect(), server.port.to_string());
    wire.ask(TABLES);
    python(include_str!("xa.py"), &[&port, &port, code, story])
}

/// Plays a story with the cured listing, and with one in which `safeguard` is replaced, to show that it is needed.
fn with_and_without(story: &str, (safeguard, replacement): (&str, &str)) -> [String; 2] {
    let code = code_of("transfers", "run commit/xa");
    [&code, &code.replace(safeguard, replacement)].map(|code| at_one_server(code, story).join("; "))
}

const STORED_ABORT: (&str, &str) = ("db.insert_unique", "");

pub(crate) fn a_new_process_with_the_old_name_splits_no_transfer() {
    assert_eq!(
        with_and_without("overlaps its successor", STORED_ABORT),
        [
            "error; 0 paid: 500 500; paid; 1 paid: 400 600",
            "paid; 1 paid: 500 600; error; 1 paid: 500 600"
        ]
    );
}

pub(crate) fn the_job_waits_for_the_slow_commit_of_a_dead_process() {
    assert_eq!(
        with_and_without("dies during a slow commit", STORED_ABORT),
        ["1 paid: 400 600", "1 paid: 500 500"]
    );
}

pub(crate) fn two_databases_of_one_server_prepare_under_different_names() {
    assert_eq!(
        with_and_without("pays three times", ("@{bank.name}", "")),
        ["3 paid: 200 800", "0 paid: 500 500"]
    );
}

pub(crate) fn a_row_that_was_held_once_declines_no_later_transfer() {
    assert_eq!(
        with_and_without("meets a held row", ("lock_timeout='2s'", "lock_timeout=0")),
        ["declined, 0 waiting; paid, 0 waiting", "declined, 1 waiting; declined, 1 waiting"]
    );
}

pub(crate) fn two_busy_processes_book_exactly_what_they_answer() {
    let code = code_of("transfers", "run commit/xa");
    assert_eq!(at_one_server(&code, "races its namesake"), ["whole"]);
}
