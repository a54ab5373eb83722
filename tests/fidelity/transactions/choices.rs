//! What the model leaves open or passes over: the row that a tie or a random order takes, and policies.

use std::collections::BTreeSet;

use faultline_sql::{Answer, Engine, Level, Next, Session};
use faultline_sql_reader::{read, read_setup, read_statement};

use super::real::{Real, Response};

const TAKER: Session = Session(0);
const RIVAL: Session = Session(1);
const PRIZES: &str = "CREATE TABLE prizes (id INT PRIMARY KEY, tier INT NOT NULL);
INSERT INTO prizes VALUES (1, 1), (2, 1), (3, 2), (4, 1);";
const HOLD: &str = "SELECT id FROM prizes WHERE id = 4 FOR UPDATE";
const FREE: &str = "SELECT id FROM prizes FOR UPDATE SKIP LOCKED";
const DRAWS: [&str; 5] = [
    "SELECT id FROM prizes ORDER BY RANDOM() LIMIT 1",
    "SELECT id FROM prizes ORDER BY tier, RANDOM() LIMIT 2",
    "SELECT id FROM prizes ORDER BY RANDOM() LIMIT 1 FOR UPDATE SKIP LOCKED",
    "SELECT * FROM prizes WHERE id < 3 ORDER BY RANDOM() LIMIT 1 FOR SHARE",
    "SELECT a.id FROM prizes a JOIN prizes b ON b.id = a.tier WHERE b.tier = 1 ORDER BY RANDOM() LIMIT 1",
];
/// Enough to miss one of six outcomes in one of a billion runs.
const TRIES: usize = 125;

/// The rows that a draw returns, and those that it leaves unlocked.
type Outcome = [Vec<String>; 2];

pub(crate) fn a_random_order_takes_the_rows_that_postgresql_takes() {
    compare_draws(Engine::Postgres, "random()");
}

pub(crate) fn a_random_order_takes_the_rows_that_mysql_takes() {
    compare_draws(Engine::MySql, "RAND()");
}

fn compare_draws(engine: Engine, random: &str) {
    let mut real = Real::start(engine);
    for draw in DRAWS.map(|draw| draw.replace("RANDOM()", random)) {
        real.reset(PRIZES, Level::ReadCommitted);
        let theirs: BTreeSet<Outcome> = (0..TRIES).map(|_| real_draw(&mut real, &draw)).collect();
        assert_eq!(our_draws(engine, PRIZES, &draw), theirs, "{draw}");
    }
}

const TIES: [&str; 7] = [
    "SELECT id FROM prizes LIMIT 1",
    "SELECT id FROM prizes WHERE tier > 0 LIMIT 1",
    "SELECT id FROM prizes ORDER BY tier LIMIT 1",
    "SELECT id FROM prizes LIMIT 1 FOR UPDATE SKIP LOCKED",
    "SELECT tier FROM prizes WHERE id < 4 LIMIT 2 FOR SHARE SKIP LOCKED",
    "SELECT (SELECT id FROM prizes ORDER BY tier LIMIT 1)",
    "SELECT a.id FROM prizes a JOIN prizes b ON b.id = a.tier WHERE b.tier = 1 LIMIT 1",
];

/// Every row of the model is PostgreSQL's for some order of the inserts.
pub(crate) fn a_tie_may_give_any_row_that_postgresql_takes() {
    let mut real = Real::start(Engine::Postgres);
    for draw in TIES {
        assert_eq!(
            our_draws(Engine::Postgres, PRIZES, draw),
            real_ties(&mut real, "", draw),
            "{draw}"
        );
    }
}

/// MySQL takes one of the model's rows, in any order of the inserts, and also through an index that reverses two of them.
pub(crate) fn a_tie_may_give_any_row_that_mysql_takes() {
    const INDEX: &str =
        "UPDATE prizes SET tier = 3 WHERE id = 1; CREATE INDEX by_tier ON prizes (tier);";
    let mut real = Real::start(Engine::MySql);
    let plain = TIES.iter().filter(|draw| !draw.contains("FOR "));
    for (more, draw) in TIES.iter().map(|draw| ("", draw)).chain(plain.map(|draw| (INDEX, draw))) {
        let ours = our_draws(Engine::MySql, &format!("{PRIZES}{more}"), draw);
        let theirs = real_ties(&mut real, more, draw);
        assert!(theirs.is_subset(&ours), "{more} {draw}: {theirs:?}, the model {ours:?}");
    }
}

/// Collects a draw's outcomes over all orders in which the rows can be stored.
fn real_ties(real: &mut Real, more: &str, draw: &str) -> BTreeSet<Outcome> {
    const ROWS: [&str; 4] = ["(1, 1)", "(2, 1)", "(3, 2)", "(4, 1)"];
    let mut outcomes = BTreeSet::new();
    for nth in 0..24 {
        let mut rows = ROWS.to_vec();
        let order = [nth / 6, nth / 2 % 3, nth % 2, 0].map(|place| rows.remove(place));
        real.reset(
            &(PRIZES.replace(&ROWS.join(", "), &order.join(", ")) + more),
            Level::ReadCommitted,
        );
        outcomes.insert(real_draw(real, draw));
    }
    outcomes
}

fn our_draws(engine: Engine, setup: &str, draw: &str) -> BTreeSet<Outcome> {
    let recipe = read_setup(setup, engine).unwrap();
    let statement = |text: &str| read_statement(&recipe, text).expect(text);
    let mut server = recipe.server(Level::ReadCommitted).unwrap();
    server.execute_all(RIVAL, &["BEGIN", HOLD].map(statement));
    let answer = server.execute_all(TAKER, &["BEGIN", draw].map(statement));
    let answered = server.outcomes(answer).into_iter().filter(|(_, answer)| answer.is_some());
    let outcomes =
        answered.map(|(mut server, answer)| [answer, server.execute(RIVAL, &statement(FREE))]);
    outcomes.map(|answers| sorted(draw, answers.map(values))).collect()
}

/// Sorts the values whose order no statement asks for.
fn sorted(draw: &str, [mut taken, mut free]: Outcome) -> Outcome {
    if !draw.contains("ORDER BY") {
        taken.sort();
    }
    free.sort();
    [taken, free]
}

fn real_draw(real: &mut Real, draw: &str) -> Outcome {
    let mut ask = |session, sql| match real.send(session, sql).remove(&session).expect(sql) {
        Response::Rows(rows) => rows.concat(),
        _ => Vec::new(),
    };
    for (session, sql) in [(RIVAL, "BEGIN"), (RIVAL, HOLD), (TAKER, "BEGIN")] {
        ask(session, sql);
    }
    let outcome = [ask(TAKER, draw), ask(RIVAL, FREE)];
    for session in [TAKER, RIVAL] {
        ask(session, "ROLLBACK");
    }
    sorted(draw, outcome)
}

fn values(answer: Option<Answer>) -> Vec<String> {
    let Some(Answer::Rows(rows)) = answer else { panic!("{answer:?}") };
    rows.iter().flatten().map(ToString::to_string).collect()
}

const PURSES: &str = "CREATE TABLE purses (id INT PRIMARY KEY, coins INT NOT NULL);
INSERT INTO purses VALUES (1, 100);
CREATE FUNCTION take() RETURNS void LANGUAGE sql AS $$ UPDATE purses SET coins = coins - 1 $$;
CREATE FUNCTION spend() RETURNS void LANGUAGE plpgsql RIGHTS AS $$ BEGIN PERFORM take(); END $$;
ALTER TABLE purses OWNER TO keeper; ALTER FUNCTION spend() OWNER TO keeper;
CREATE POLICY none ON purses USING (coins < 0);
";
const ENABLE: &str = "ALTER TABLE purses ENABLE ROW LEVEL SECURITY;";

/// The model reads a file exactly if a role without privileges gets past its policies.
pub(crate) fn policies_are_passed_over_only_where_they_bind_nobody() {
    let mut real = Real::start(Engine::Postgres);
    real.ask("CREATE ROLE keeper; CREATE ROLE guest");
    for rights in ["SECURITY DEFINER", "SECURITY INVOKER"] {
        for more in [
            "",
            "ALTER TABLE purses DISABLE ROW LEVEL SECURITY;",
            "ALTER TABLE purses FORCE ROW LEVEL SECURITY;",
            "ALTER TABLE purses FORCE ROW LEVEL SECURITY; ALTER TABLE purses NO FORCE ROW LEVEL SECURITY;",
            "ALTER FUNCTION spend() OWNER TO guest;",
            "CREATE POLICY open ON purses FOR ALL USING (true) WITH CHECK (true);",
            "CREATE POLICY open ON purses FOR SELECT USING (true);",
            "CREATE POLICY open ON purses USING (true);\nDROP POLICY open ON purses;",
            "CREATE POLICY open ON purses USING (true); CREATE POLICY shut ON purses AS RESTRICTIVE USING (false);",
        ] {
            let setup = format!("{}{ENABLE}\n{more}", PURSES.replace("RIGHTS", rights));
            real.reset(&setup, Level::ReadCommitted);
            real.ask("GRANT ALL ON SCHEMA public TO PUBLIC; GRANT ALL ON purses TO PUBLIC");
            real.ask("SET ROLE guest; SELECT spend(); RESET ROLE");
            let is_bound = real.ask("SELECT coins FROM purses") == [["100"]];
            match read(&format!("{setup}\n-- run: spend()"), Engine::Postgres) {
                Ok(recipe) => assert!(
                    !is_bound && matches!(recipe.call(0).next(&recipe), Next::Send(_)),
                    "{setup}"
                ),
                Err(refusal) => assert!(is_bound, "{setup}: {refusal:?}"),
            }
        }
    }
}
