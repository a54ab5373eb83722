//! Random SQL over a few accounts and their ledger. The values are few, so that sessions collide.

use faultline_sql::Engine;
use rand::RngExt;
use rand_pcg::Pcg64Mcg;

pub(super) fn setup(engine: Engine) -> String {
    let serial = if engine == Engine::Postgres { "SERIAL" } else { "INT AUTO_INCREMENT" };
    format!(
        "CREATE TABLE accounts (id INT PRIMARY KEY, balance DECIMAL(6, 2) NOT NULL, CHECK (balance >= 0));
         CREATE TABLE ledger (id INT PRIMARY KEY, account INT, request INT UNIQUE, amount DECIMAL(6, 2));
         CREATE INDEX ledger_account ON ledger (account);
         CREATE TABLE owners (id INT PRIMARY KEY, name VARCHAR(8) NOT NULL);
         CREATE TABLE cards (id {serial} PRIMARY KEY, owner INT, FOREIGN KEY (owner) REFERENCES owners (id));
         INSERT INTO accounts VALUES (1, 50), (2, 50), (4, 50);
         INSERT INTO ledger VALUES (1, 1, 2, 10), (2, 2, 4, 20), (3, 4, 20, 30), (4, 8, 21, 0), (5, 9, 22, 0);
         INSERT INTO owners VALUES (1, 'Alice'), (2, 'Bob');"
    )
}

pub(super) struct Generator<'r> {
    engine: Engine,
    rng: &'r mut Pcg64Mcg,
    /// The last key that was handed out for the ledger.
    entry: u32,
    /// A word that every statement must have. Sessions that keep to one table collide more often.
    topic: &'static str,
}

impl<'r> Generator<'r> {
    pub(super) fn new(engine: Engine, rng: &'r mut Pcg64Mcg) -> Self {
        let topics = ["", "", "accounts", "accounts", "accounts", "ledger", "ledger", "owner"];
        Generator { engine, entry: 10, topic: topics[rng.random_range(0..topics.len())], rng }
    }

    fn pick<T: Clone>(&mut self, choices: &[T]) -> T {
        choices[self.rng.random_range(0..choices.len())].clone()
    }

    fn either<T>(&self, postgres: T, mysql: T) -> T {
        if self.engine == Engine::Postgres { postgres } else { mysql }
    }

    /// Makes the statements of one session: a transaction, and sometimes more around it.
    pub(super) fn script(&mut self) -> Vec<String> {
        let mut script = self.transaction();
        match self.rng.random_range(0..8) {
            0 => script.insert(0, self.statement()),
            1 => script.push(self.statement()),
            2 => script.extend(self.transaction()),
            // The lock comes first, because MySQL misses a cycle through both kinds of locks.
            3 | 4 => {
                script.insert(
                    0,
                    self.either("SELECT pg_advisory_lock(1)", "SELECT GET_LOCK('1', 600)").into(),
                );
                let place = script.len() - self.rng.random_range(0..2);
                script.insert(
                    place,
                    self.either("SELECT pg_advisory_unlock(1)", "SELECT RELEASE_LOCK('1')").into(),
                );
            }
            _ => {}
        }
        script
    }

    fn transaction(&mut self) -> Vec<String> {
        let mut body: Vec<_> = (0..self.rng.random_range(2..6)).map(|_| self.statement()).collect();
        if self.rng.random_range(0..4) == 0 {
            let from = self.rng.random_range(0..body.len());
            let end = self.pick(&["ROLLBACK TO", "ROLLBACK TO", "RELEASE"]);
            body.insert(self.rng.random_range(from..body.len()) + 1, format!("{end} SAVEPOINT s"));
            body.insert(from, "SAVEPOINT s".into());
        }
        body.insert(0, "BEGIN".into());
        body.push(self.pick(&["COMMIT", "COMMIT", "COMMIT", "COMMIT", "ROLLBACK"]).into());
        body
    }

    fn statement(&mut self) -> String {
        let (id, amount) =
            (self.pick(&[1, 1, 2, 2, 3]), self.pick(&["10", "30.25", "50", "0.005"]));
        let request = self.rng.random_range(3..7);
        let choices = match self.rng.random_range(0..11) {
            0..3 => self.reads(id, amount, request),
            3..6 => self.changes(id, amount),
            6..8 => self.inserts(id, amount, request),
            8 => self.with_subqueries(id, amount),
            9 => self.about_owners(id),
            _ => self.advisory_locks(id),
        };
        Some(self.pick(&choices))
            .filter(|it| it.contains(self.topic))
            .unwrap_or_else(|| self.statement())
    }

    fn reads(&mut self, id: u32, amount: &str, request: u32) -> Vec<String> {
        let lock = self.pick(&["", "", " FOR UPDATE", " FOR SHARE"]);
        // For a LIMIT by `id`, PostgreSQL's planner prefers the primary key to the model's choice.
        let (first, latest) = self.either(("balance, id", "amount DESC, id"), ("id", "id DESC"));
        vec![
            format!("SELECT balance FROM accounts WHERE id = {id}{lock}"),
            format!("SELECT a.balance * 1.5 AS gross FROM accounts a WHERE a.id = {id} FOR UPDATE"),
            format!("SELECT balance FROM accounts WHERE id = {id} FOR UPDATE NOWAIT"),
            format!("SELECT * FROM accounts WHERE id >= {id} ORDER BY id{lock}"),
            format!("SELECT * FROM accounts WHERE id IN ({id}, 2) ORDER BY id{lock}"),
            format!("SELECT * FROM accounts ORDER BY {first} LIMIT 1 FOR UPDATE SKIP LOCKED"),
            format!(
                "SELECT SUM(balance), COUNT(CASE WHEN balance > {amount} THEN 1 END) FROM accounts"
            ),
            format!("SELECT COALESCE(SUM(amount), 0) AS total FROM ledger WHERE account = {id}"),
            format!("SELECT amount FROM ledger WHERE account = {id}{lock}"),
            format!(
                "SELECT amount FROM ledger WHERE account = {id} ORDER BY {latest} LIMIT 1{lock}"
            ),
            format!("SELECT amount FROM ledger WHERE request = {request}{lock}"),
            format!(
                "SELECT account, SUM(amount) AS total FROM ledger GROUP BY account HAVING SUM(amount) > {amount} ORDER BY total DESC, account"
            ),
            format!(
                "SELECT a.balance, l.amount FROM accounts a JOIN ledger l ON l.account = a.id WHERE a.id = {id}"
            ),
            format!(
                "SELECT a.id, COUNT(l.id) FROM accounts AS a LEFT JOIN ledger AS l ON l.account = a.id WHERE a.id = {id} GROUP BY a.id"
            ),
        ]
    }

    fn changes(&mut self, id: u32, amount: &str) -> Vec<String> {
        let returning = self.either(" RETURNING balance", "");
        vec![
            format!("UPDATE accounts SET balance = {amount} WHERE id = {id}"),
            format!("UPDATE accounts SET balance = balance - {amount} WHERE id = {id}"),
            format!("UPDATE accounts SET balance = balance * 1.015 WHERE id = {id}{returning}"),
            format!(
                "UPDATE accounts a SET balance = a.balance - {amount} WHERE a.id = {id} AND a.balance >= {amount}"
            ),
            format!(
                "UPDATE accounts SET balance = CASE WHEN balance >= {amount} THEN balance - {amount} ELSE balance END WHERE id = {id}"
            ),
            format!("UPDATE accounts SET balance = balance + 1 WHERE balance >= {amount}"),
            format!("UPDATE ledger SET account = {} WHERE id = {id}", self.rng.random_range(1..5)),
            format!("DELETE FROM accounts WHERE id = {}", id.min(2)),
            format!("DELETE FROM ledger WHERE account = {id}"),
        ]
    }

    fn inserts(&mut self, id: u32, amount: &str, request: u32) -> Vec<String> {
        self.entry += 1;
        let values = format!("{}, {id}, {request}, {amount}", self.entry);
        let entry = format!("INTO ledger VALUES ({values})");
        let upsert = |key| {
            self.either(
                format!("ON CONFLICT ({key}) DO UPDATE SET"),
                "ON DUPLICATE KEY UPDATE".into(),
            )
        };
        let proposed = self.either("excluded.amount", "VALUES(amount)");
        vec![
            format!("INSERT {entry}"),
            self.either(
                format!("INSERT {entry} ON CONFLICT DO NOTHING"),
                format!("INSERT IGNORE {entry}"),
            ),
            format!("INSERT {entry} {} amount = ledger.amount + {proposed}", upsert("request")),
            format!(
                "INSERT INTO ledger SELECT {values} FROM accounts WHERE id = {id} AND balance >= {amount}"
            ),
            format!("INSERT INTO accounts VALUES ({}, {amount})", id + 1),
            format!(
                "INSERT INTO accounts VALUES ({}, {amount}) {} balance = accounts.balance + {amount}",
                id + 1,
                upsert("id")
            ),
        ]
    }

    fn with_subqueries(&mut self, id: u32, amount: &str) -> Vec<String> {
        self.entry += 1;
        let sum = format!("(SELECT COALESCE(SUM(amount), 0) FROM ledger WHERE account = {id})");
        let entry = format!("{}, {id}, NULL", self.entry);
        // For an EXISTS, PostgreSQL's planner prefers the table to an index that is not unique.
        let found = self.either("request = 3".into(), format!("account = {id}"));
        let upsert = self.either("ON CONFLICT (id) DO UPDATE SET", "ON DUPLICATE KEY UPDATE");
        vec![
            format!("UPDATE accounts SET balance = {sum} WHERE id = {id}"),
            format!(
                "UPDATE accounts SET balance = balance + 1 WHERE id = {id} AND balance >= {sum}"
            ),
            format!(
                "UPDATE accounts SET balance = balance + 1 WHERE id = {id} AND {sum} >= {amount}"
            ),
            format!(
                "UPDATE accounts SET balance = 0 WHERE id = {id} AND NOT EXISTS (SELECT 1 FROM ledger WHERE request = 3)"
            ),
            format!("DELETE FROM accounts WHERE id = {} AND {sum} = 0", id.min(2)),
            format!("INSERT INTO accounts VALUES ({}, 0) {upsert} balance = {sum}", id + 1),
            format!(
                "INSERT INTO ledger VALUES ({entry}, (SELECT balance FROM accounts WHERE id = {id}))"
            ),
            format!("INSERT INTO ledger SELECT {entry}, -{amount} WHERE {sum} >= {amount}"),
            format!(
                "INSERT INTO ledger SELECT {entry}, 1 WHERE NOT EXISTS (SELECT 1 FROM ledger WHERE {found})"
            ),
            format!("SELECT balance - {sum} FROM accounts WHERE id = {id} FOR UPDATE"),
        ]
    }

    fn about_owners(&mut self, id: u32) -> Vec<String> {
        let locks: &[_] =
            self.either(&["UPDATE", "NO KEY UPDATE", "SHARE", "KEY SHARE"], &["UPDATE", "SHARE"]);
        vec![
            format!("INSERT INTO cards (owner) VALUES ({id})"),
            format!("INSERT INTO cards (owner) VALUES ({id}), (1)"),
            "INSERT INTO owners VALUES (3, 'Carol')".into(),
            format!("UPDATE owners SET name = 'Dave' WHERE id = {id}"),
            format!("SELECT name FROM owners WHERE id = {id} FOR {}", self.pick(locks)),
        ]
    }

    fn advisory_locks(&self, id: u32) -> Vec<String> {
        let postgres =
            ["pg_advisory_xact_lock", "pg_try_advisory_xact_lock", "pg_try_advisory_lock"];
        self.either(
            postgres.map(|function| format!("SELECT {function}({id})")).into(),
            vec![format!("SELECT GET_LOCK('{id}', 0)"), format!("SELECT RELEASE_LOCK('{id}')")],
        )
    }
}
