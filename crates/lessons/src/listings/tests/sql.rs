//! SQL as its own listing: the lines that run, and the values that stop being true.

use faultline_arenas::program::Program;
use faultline_engine::run::turns;
use faultline_engine::{Script, Timeline};
use faultline_kernel::NodeId;

use crate::listings::Tracker;

const A: NodeId = NodeId(0);
const B: NodeId = NodeId(1);

/// Two payments whose statements run by hand.
struct Race(Timeline, Tracker);

impl Race {
    fn script(setup: &str) -> Script {
        let both = "at 0s submit payment 1\nat 0s submit payment 2\nplay 2 steps";
        Script::parse(&format!("run wallet/{setup}\n{both}")).unwrap()
    }

    fn of(setup: &str) -> Race {
        Race::playing(&Race::script(setup))
    }

    /// Starts a transaction that begins on line 4, over two items.
    fn own(transaction: &str) -> Race {
        let mut script = Race::script("sql");
        script.setup.settings.bring(Program::of(&format!(
            "CREATE TABLE stock (id INT PRIMARY KEY, n INT);\nINSERT INTO stock VALUES (1, 5), (2, 5);\n\
             -- transaction: buy()\n{transaction}\n-- run: buy()\n-- run: buy()\n\
             -- never: oversold\nSELECT * FROM stock WHERE n < 0;"
        )));
        Race::playing(&script)
    }

    fn playing(script: &Script) -> Race {
        let run = script.play().timeline;
        let tracker = Tracker::new(&run);
        Race(run, tracker)
    }

    /// Lets each server in `order` run a statement. Returns the numbers of the lines that ran.
    fn run(&mut self, order: &[NodeId]) -> Vec<u32> {
        let first = self.0.len() + 1;
        order.iter().for_each(|app| turns::take_turn(&mut self.0, *app).unwrap());
        self.1.follow(&self.0, usize::MAX, usize::MAX);
        let ran = (first..=self.0.len()).flat_map(|step| self.1.lines_at(step));
        ran.map(|id| self.number(id.line)).collect()
    }

    fn number(&self, line: usize) -> u32 {
        self.1.listings().roles[0].lines[line].number.unwrap()
    }

    fn code(&self, line: usize) -> &str {
        self.1.listings().roles[0].lines[line].code.trim()
    }

    fn badge(&self, app: NodeId) -> u32 {
        self.number(self.1.position(app, self.0.len()).line.unwrap())
    }

    /// Runs more statements, and then describes the values of both servers.
    fn values_after(&mut self, order: &[NodeId]) -> [String; 2] {
        self.run(order);
        [A, B].map(|app| {
            let mut told = Vec::new();
            for reading in &self.1.position(app, self.0.len()).readings {
                told.push(format!("{} {}", reading.name, reading.value));
                told.extend(
                    reading.is_stale.then(|| format!("but {}", reading.truth.as_ref().unwrap())),
                );
            }
            told.join(", ")
        })
    }
}

#[test]
fn a_balance_goes_stale_by_the_other_servers_commit_alone() {
    let mut race = Race::of("check-then-debit");
    assert_eq!(race.values_after(&[A, B, A, A]), ["balance 100", "balance 100"]);
    assert_eq!(race.values_after(&[A]), ["balance 100", "balance 100, but 20"]);
    assert_eq!(race.values_after(&[B, B, B]), ["balance 100", "balance 100, but 20"]);
}

#[test]
fn a_sum_from_an_old_snapshot_is_stale_on_arrival() {
    for (engine, sum) in [("postgres", "balance 100, but 20"), ("mysql", "balance 20")] {
        let mut race =
            Race::of(&format!("lock-then-sum\nset isolation repeatable-read\nset engine {engine}"));
        assert_eq!(race.values_after(&[A, B, A, A, A, B]), ["balance 100", sum]);
    }
}

#[test]
fn a_locked_balance_stays_true_and_a_missing_row_does_not() {
    for engine in ["postgres", "mysql"] {
        let race = |recipe| Race::of(&format!("{recipe}\nset engine {engine}"));
        assert_eq!(
            race("for-update").values_after(&[A, B, A, A, A]),
            ["balance 100", "balance 20"]
        );
        assert_eq!(
            race("check-then-insert").values_after(&[A, B, A, A, A]),
            ["seen NULL", "seen NULL, but 1"]
        );
    }
}

#[test]
fn own_writes_and_skipped_rows_make_no_value_stale() {
    let mut race = Race::own(
        "BEGIN; SELECT id INTO :id FROM stock ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED;
         UPDATE stock SET n = n - 1 WHERE id = :id; SELECT n INTO :n FROM stock WHERE id = :id; COMMIT;",
    );
    assert_eq!(race.values_after(&[A, B, A, B, A, B]), ["id 1, n 4", "id 2, n 4"]);
}

#[test]
fn a_statement_runs_with_all_its_lines_and_keeps_the_badge_while_it_waits() {
    let mut race = Race::of("guarded-update");
    assert_eq!((race.run(&[A]), race.badge(A)), (vec![7, 8, 9, 10], 11));
    assert_eq!((race.run(&[B]), race.badge(B)), (vec![7, 8, 9], 8));
    assert_eq!((race.run(&[A]), race.badge(B)), (vec![11], 8));
    assert_eq!(race.values_after(&[A]), ["ROW_COUNT 1", "ROW_COUNT 0"]);
    assert_eq!(race.badge(B), 10);
}

#[test]
fn only_the_branch_that_is_taken_runs() {
    let mut race = Race::own(
        "SELECT n INTO :n FROM stock WHERE id = 1;
         IF :n > 0 THEN
           -- One is sold.
           SET :n = :n - 1;
         ELSE
           SET :n = 0;
         END IF;
         RETURN;",
    );
    assert_eq!((race.run(&[A]), race.badge(A)), (vec![4, 5, 7, 11], 11));
    assert_eq!(race.values_after(&[]), ["n 4", ""]);
}

#[test]
fn the_java_of_a_locked_transaction_follows_its_sql() {
    for (recipe, last_lines) in [
        ("unlock-before-commit", ["lock.unlock();", "}"]),
        ("unlock-after-commit", ["tx -> debit(amount));", "lock.unlock();"]),
    ] {
        let Race(mut run, mut tracker) = Race::of(recipe);
        while turns::take_turn(&mut run, A).is_ok() {}
        tracker.follow(&run, usize::MAX, usize::MAX);
        let ran: Vec<_> = (1..=run.len()).flat_map(|step| tracker.lines_at(step)).collect();
        let race = Race(run, tracker);
        let mut ran: Vec<&str> = ran.iter().map(|id| race.code(id.line)).collect();
        ran.dedup();
        assert!(
            ran.contains(&"long balance = jdbc.queryForObject(") && ran.ends_with(&last_lines),
            "{ran:?}"
        );
    }
}
