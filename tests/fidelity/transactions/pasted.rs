//! Placeholders against real prepared statements, and the clauses that only ORMs write.

use faultline_sql::{Answer, Engine, Level, Next, Session};
use faultline_sql_reader::read;

use super::real::Real;
use super::recipes::{Source, compare};

const SETUP: &str = "CREATE TABLE t (id INT PRIMARY KEY, v NUMERIC(12, 2), note VARCHAR(40));
    INSERT INTO t VALUES (1, 100, 'a'), (2, 50, 'b');";

/// A statement, its values in SQL, and the same in Prisma's log.
const CASES: [(&str, &str, &str); 5] = [
    ("UPDATE t SET v = v-$1 WHERE id = $2", "-5.25, 1", "[-5.25,1]"),
    ("UPDATE t SET v = v * $1 WHERE id IN ($2,$3)", "1 + 2, 2, 9", "[3,2,9]"),
    (
        "UPDATE t SET v = $1, note = $2 WHERE id = $3",
        "'20.005', 'it''s ?', 2",
        r#"["20.005","it's ?",2]"#,
    ),
    ("INSERT INTO t VALUES ($1, $2, '? %s')", "3, 20", "[3,0.2e2]"),
    ("DELETE FROM t WHERE note = $1 OR v < $2", "NULL, 60", "[null,60]"),
];
const ROWS: &str = "SELECT id, v, note FROM t ORDER BY id";

fn file(body: &str) -> String {
    format!(
        "{SETUP}\n-- transaction: go\n{body}\n-- run: go()\n-- run: go()\n-- never: debt\nSELECT * FROM t WHERE v < 0;"
    )
}

fn rows_in_model(body: &str, engine: Engine) -> Vec<Vec<String>> {
    let recipe = read(&file(&format!("{body}\n{ROWS};")), engine).expect(body);
    let (mut server, mut call) = (recipe.server(Level::ALL[0]).unwrap(), recipe.call(0));
    loop {
        let Next::Send(batch) = call.next(&recipe) else { panic!("{body} fails") };
        let mut answers: Vec<_> =
            batch.iter().filter_map(|sql| server.execute(Session(0), sql)).collect();
        match answers.pop().unwrap() {
            Answer::Rows(rows) => {
                let unquoted = |value: String| value.trim_matches('\'').replace("''", "'");
                return rows
                    .iter()
                    .map(|row| row.iter().map(ToString::to_string).map(unquoted).collect())
                    .collect();
            }
            answer => call.hear(&recipe, &answer),
        }
    }
}

fn rows_when_prepared(real: &mut Real, sql: &str, values: &str) -> Vec<Vec<String>> {
    real.reset(SETUP, Level::ALL[0]);
    if real.engine == Engine::Postgres {
        real.ask(&format!("PREPARE pasted AS {sql}"));
        real.ask(&format!("EXECUTE pasted ({values})"));
    } else {
        let variables = ["@a", "@b", "@c"][..values.split(", ").count()].join(", ");
        real.ask(&format!("PREPARE pasted FROM \"{sql}\""));
        real.ask(&format!("SELECT {values} INTO {variables}"));
        real.ask(&format!("EXECUTE pasted USING {variables}"));
    }
    real.ask("DEALLOCATE PREPARE pasted");
    real.ask(ROWS)
}

fn compare_all(engine: Engine, reads: &[&str]) {
    let real = &mut Real::start(engine);
    for (sql, values, logged) in CASES {
        let numbers: &[&str] = if engine == Engine::MySql { &["$1", "$2", "$3"] } else { &[] };
        let sql = numbers.iter().fold(sql.to_owned(), |sql, number| sql.replace(number, "?"));
        let expected = rows_when_prepared(real, &sql, values);
        for body in
            [format!("{sql}; -- values: {values}"), format!("Query: {sql}\nParams: {logged}")]
        {
            assert_eq!(rows_in_model(&body, engine), expected, "{body}");
        }
    }
    for select in reads {
        let text = file(&format!(
            "BEGIN; {select}; UPDATE t SET v = v - 80 WHERE (id = 1 AND 1=1); COMMIT;"
        ));
        for level in Level::ALL {
            compare(real, &read(&text, engine).unwrap(), &Source::of(&text, engine), level)
                .unwrap();
        }
    }
}

pub(crate) fn pasted_statements_run_as_in_postgresql() {
    let prisma = r#"SELECT "public"."t"."v" FROM "public"."t" WHERE ("public"."t"."id" = 1 AND 1=1) LIMIT '1' OFFSET '0' FOR UPDATE"#;
    compare_all(
        Engine::Postgres,
        &[
            prisma,
            "SELECT v FROM t ORDER BY id OFFSET 0 ROWS FETCH FIRST 1 ROWS ONLY FOR NO KEY UPDATE OF t",
        ],
    );
}

pub(crate) fn pasted_statements_run_as_in_mysql() {
    let prisma = "SELECT `t`.`v` FROM `t` WHERE (`t`.`id` = 1 AND 1=1) LIMIT 1 OFFSET 0 FOR UPDATE";
    compare_all(Engine::MySql, &[prisma, "SELECT v FROM t ORDER BY id LIMIT 0, 1 FOR UPDATE OF t"]);
}
