//! A bank's promise beside PostgreSQL's prepared transactions.

use faultline_arenas::commit::database::Database;
use faultline_engine::script::Script;
use faultline_kernel::NodeId;
use faultline_kernel::text::Text;
use faultline_sql::{Reply, Value};

use super::DEADLOCK_TIMEOUT;
use super::real_postgres::{RealPostgres, Wire};

/// What a customer and an administrator see, as PostgreSQL prints it.
#[derive(Debug, PartialEq, Eq)]
struct Seen {
    balance: String,
    in_doubt: String,
    is_locked: bool,
}

const BANK: NodeId = NodeId(2);

/// Three moments of a run: the bank has promised, it is back after a crash, it has heard the decision.
fn in_our_bank(rules: &str) -> Vec<Seen> {
    let text = format!("run commit/two-phase\nat 0s submit transfer 7\n{rules}play until quiet\n");
    let run = Script::parse(&text).expect("a script").play().timeline;
    let moments = (1..=run.len()).filter(|step| {
        let record = run.record(*step).expect("a step of the run");
        let rules = [Some("on_prepare"), Some("boot"), Some("on_decision")];
        record.node == Some(BANK) && rules.contains(&record.rule)
    });
    let see = |step| {
        let world = run.branch().world(step);
        let node = world.world().node(BANK).expect("a bank");
        let database: &Database = node.disk.read().get().expect("a bank that can promise");
        let in_doubt = database.in_doubt().map(|txn| txn.to_string().as_str().into());
        Seen {
            balance: rows([database.balance.0.into()]),
            in_doubt: rows(in_doubt),
            is_locked: world.node(BANK).is_some_and(|node| {
                let locked = Text::new("locked", "已锁定").into();
                node.glance.memory.iter().any(|row| row.value == locked)
            }),
        }
    };
    moments.take(3).map(see).collect()
}

fn rows(values: impl IntoIterator<Item = Value>) -> String {
    Reply::Rows(values.into_iter().map(|value| vec![value]).collect()).to_string()
}

/// The same moments in PostgreSQL.
fn in_postgresql(server: &mut RealPostgres, decision: &str) -> Vec<Seen> {
    let see = |mut wire: Wire| Seen {
        balance: wire.ask("SELECT balance FROM accounts"),
        in_doubt: wire.ask("SELECT gid FROM pg_prepared_xacts"),
        is_locked: wire.ask("SELECT FROM accounts FOR UPDATE NOWAIT").starts_with("ERROR 55P03"),
    };
    let mut wire = server.connect();
    for (statement, reply) in [
        ("CREATE TABLE accounts (balance bigint)", "CREATE TABLE"),
        ("INSERT INTO accounts VALUES (100000)", "INSERT 0 1"),
        ("BEGIN", "BEGIN"),
        ("UPDATE accounts SET balance = balance - 10000", "UPDATE 1"),
        ("PREPARE TRANSACTION '7.1'", "PREPARE TRANSACTION"),
    ] {
        assert_eq!(wire.ask(statement), reply);
    }
    let promised = see(server.connect());
    server.crash();
    let back = see(server.connect());
    let mut wire = server.connect();
    assert_eq!(wire.ask(&format!("{decision} PREPARED '7.1'")), format!("{decision} PREPARED"));
    let decided = see(server.connect());
    wire.ask("DROP TABLE accounts");
    vec![promised, back, decided]
}

pub(crate) fn a_promise_outlives_a_crash_as_in_postgresql() {
    let mut server = RealPostgres::start(DEADLOCK_TIMEOUT);
    let crash = "when bank-north promises crash bank-north 1s\n";
    let undecided = format!("{crash}when bank-north promises crash transfers 1s\n");
    for (rules, decision) in [(crash, "COMMIT"), (&undecided, "ROLLBACK")] {
        let real = in_postgresql(&mut server, decision);
        assert_eq!(real.iter().map(|seen| seen.is_locked).collect::<Vec<_>>(), [true, true, false]);
        assert_eq!(in_our_bank(rules), real, "{decision}");
    }
}
