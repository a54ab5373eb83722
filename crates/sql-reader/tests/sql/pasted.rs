//! Statements as applications have them: with placeholders, in MyBatis' XML, and in logs.

use faultline_kernel::text::Lang;
use faultline_sql::{Engine, Level, Next, Server};
use faultline_sql_reader::{read, read_statement};
use proptest::prelude::*;
use proptest::sample::{Index, select};
use proptest::test_runner::RngSeed;

use super::{A, file};

const LOGS: [&str; 6] = ["django", "rails", "hibernate", "prisma", "mybatis", "sqlalchemy"];

fn log(name: &str) -> String {
    String::from_utf8(file(&format!("tests/data/sql/pasted/{name}.sql"))).unwrap()
}

/// Runs the first call alone. Returns each statement's line and text.
fn run(text: &str, engine: Engine) -> (Vec<(u32, String)>, Server) {
    let recipe = read(text, engine).unwrap_or_else(|refusal| panic!("{refusal:?} in {text}"));
    let (mut server, mut call, mut sent) =
        (recipe.server(Level::ALL[0]).unwrap(), recipe.call(0), Vec::new());
    while let Next::Send(batch) = call.next(&recipe) {
        sent.extend(batch.iter().map(|sql| (sql.line(), sql.to_string())));
        let mut answers: Vec<_> = batch.iter().filter_map(|sql| server.execute(A, sql)).collect();
        call.hear(&recipe, &answers.pop().unwrap());
    }
    (sent, server)
}

/// Makes a file in which `body` begins in line 3.
fn with_body(body: &str) -> String {
    format!(
        "CREATE TABLE t (id INT PRIMARY KEY, v INT, s INT, note TEXT, at TIMESTAMP); INSERT INTO t (id, v, s) VALUES (1, 100, 7);
-- transaction: go(amount, order_id)
{body}
-- run: go(80, 1)
-- never: negative
SELECT * FROM t WHERE v < 0;"
    )
}

#[track_caller]
fn assert_sends(body: &str, expected: &str) {
    for engine in Engine::ALL {
        let sent = run(&with_body(body), engine).0.into_iter().map(|(_, sql)| sql);
        let sent: Vec<_> = sent.filter(|sql| sql != "BEGIN" && sql != "COMMIT").collect();
        assert_eq!(sent.join("; "), expected);
    }
}

#[track_caller]
fn assert_refused(body: &str, line: u32, words: &str) {
    let refusal = read(&with_body(body), Engine::Postgres).expect_err(body);
    assert!(refusal.line == line && refusal.say(Lang::En).contains(words), "{refusal:?}");
}

#[test]
fn each_log_sends_four_statements_from_their_own_lines_and_stores_its_values() {
    for (text, engine) in
        LOGS.into_iter().flat_map(|name| Engine::ALL.map(|engine| (log(name), engine)))
    {
        let (sent, mut server) = run(&text, engine);
        assert_eq!(sent.len(), 4, "{sent:?}");
        for ((line, sql), verb) in sent.iter().zip(["BEGIN", "SELECT", "UPDATE", "COMMIT"]) {
            assert!(sql.to_uppercase().starts_with(verb), "{sql}");
            assert!(
                text.lines().nth(*line as usize - 1).unwrap().to_uppercase().contains(verb),
                "{sql}"
            );
        }
        let query = "SELECT balance FROM accounts WHERE note = 'it''s $1, ok?' AND updated_at = '2025-03-01 10:00:00'";
        let query = read_statement(&read(&text, engine).unwrap(), query).unwrap();
        assert!(server.execute(A, &query).unwrap().to_string().contains("20.00"), "{sent:?}");
    }
}

#[test]
fn a_log_reads_the_same_from_windows_a_terminal_or_a_web_page() {
    for text in LOGS.map(log) {
        let sent = |text: &str| run(text, Engine::Postgres).0;
        for (plain, copied) in
            [("\n", " \r\n"), ("CREATE", "\x1b[32mCREATE\x1b[0m"), (" ", "\u{a0}")]
        {
            assert_eq!(sent(&text.replace(plain, copied)), sent(&text));
        }
    }
}

#[test]
fn one_statement_takes_the_arguments_in_every_spelling() {
    for (amount, id) in [
        ("$1", "$2"),
        ("?", "?"),
        ("?1", "?2"),
        ("%s", "%s"),
        ("%(amount)s", "%(order_id)s"),
        ("#{amount,jdbcType=DECIMAL}", "#{ order.id, jdbcType=BIGINT }"),
    ] {
        assert_sends(
            &format!("UPDATE t SET v = v - {amount} WHERE id = {id};"),
            "UPDATE t SET v = v - 80 WHERE id = 1",
        );
    }
}

#[test]
fn positions_restart_in_each_statement() {
    assert_sends(
        "SELECT v INTO :v FROM t WHERE id = $1; -- values: :order_id
        IF :v > 0 THEN UPDATE t SET v = 2 * $2, s = $1 WHERE id = $1; END IF; -- values: 1, :v - :amount",
        "SELECT v FROM t WHERE id = 1; UPDATE t SET v = 2 * (100 - 80), s = 1 WHERE id = 1",
    );
}

#[test]
fn a_comment_wins_over_the_log() {
    assert_sends(
        r#"T Update (0.1ms)  UPDATE t SET v = $1  [["v", 20]] -- values: :amount"#,
        "UPDATE t SET v = 80",
    );
}

#[test]
fn an_expression_can_replace_a_numbered_placeholder_in_a_log() {
    let log = |id| format!("Query: UPDATE t SET v = :amount WHERE id = {id}\nParams: [20,1]");
    assert_sends(&log("$2"), "UPDATE t SET v = 80 WHERE id = 1");
    assert_refused(&log("?"), 3, "It has 1, and gets 2");
}

#[test]
fn no_value_is_guessed() {
    assert_refused("UPDATE t SET v = :amount, s = ? WHERE id = ?;", 3, "need values");
    let write = "UPDATE t SET v = v - $1 WHERE id = $2;";
    assert_refused(&format!("SELECT v FROM t\nWHERE id = $1;\n{write}"), 4, "`-- values: :id`");
    assert_refused(&format!("-- values: 5, 1\n{write}"), 4, "`-- values: :value1, :id`");
    assert_refused(&format!("{write} -- values: 5"), 3, "It has 2, and gets 1");
    assert_refused(&format!("{write} -- values: v - 80, 1"), 3, "`v - 80` is not a value");
    assert_refused("DELETE FROM t WHERE id = ? AND v > ?;", 3, "need values");
    assert_refused("DELETE FROM t WHERE v = $0;", 3, "need values");
    assert_refused(
        r#"(0.1ms) UPDATE t SET note = $1  [["note", "[FILTERED]"]]"#,
        3,
        "placeholder 1",
    );
    let batch = "\nbinding parameter (1:INTEGER) <- [1]".repeat(2);
    assert_refused(
        &format!("Hibernate: delete from t where id=?{batch}"),
        3,
        "It has 1, and gets 2",
    );
}

#[test]
fn what_a_log_leaves_open_is_refused() {
    assert_refused(
        "Query: BEGIN\nQuery: BEGIN\nQuery: DELETE FROM t\nQuery: COMMIT",
        4,
        "one connection",
    );
    assert_refused("Query: SELECT v FROM t\nQuery: DELETE FROM t\nQuery: COMMIT", 3, "`BEGIN;`");
    assert_refused(
        "Hibernate: select v from t for update\nHibernate: update t set v=1",
        3,
        "`BEGIN;`",
    );
    assert_refused(
        "DELETE FROM t;\n2025-03-01 10:00:00 LOG: UPDATE t SET v = 1",
        4,
        "line of the log",
    );
    assert_refused(
        "(0.001) UPDATE t SET v = 1 WHERE at < '2025-03-01 10:00:00.5'",
        3,
        "10:00:00.5",
    );
}

#[test]
fn own_lines_can_stand_between_those_of_a_log() {
    assert_sends(
        "prisma:query SELECT v INTO :v FROM t\nIF :v < 0 THEN\nprisma:query DELETE FROM t\nELSE\n\
        prisma:query UPDATE t SET v = v-$1\nParams: [-5]\nEND IF;",
        "SELECT v FROM t; UPDATE t SET v = v-(-5)",
    );
}

#[test]
fn a_mapper_loses_its_xml() {
    assert_sends(
        r#"BEGIN; <mapper namespace="bank.Accounts"> <!-- Alice's funds? -->
        <select id="funds"
                resultType="int">SELECT v FROM t WHERE v &gt;= #{amount} AND note &lt;&gt; 'a&amp;b'</select>
        <update id="debit">
            UPDATE t SET <![CDATA[ note = '&lt;' WHERE v < 200 ]]>
        </update></mapper> COMMIT;"#,
        "SELECT v FROM t WHERE v >= 80 AND note <> 'a&b'; UPDATE t SET note = '&lt;' WHERE v < 200",
    );
    assert_refused("DELETE FROM t\n<if test=\"id > 0\">WHERE id = 1</if>", 4, "`<if>`");
    assert_refused("DELETE FROM ${table}", 3, "`${…}`");
}

#[test]
fn sql_that_only_looks_pasted_stays() {
    for sql in [
        "UPDATE t SET note = '? $1 %s %(a)s #{a} ${a} &lt; <![CDATA[ <if> ; args=() -- values: 1'",
        "UPDATE t SET note = 'a\nHibernate: delete from t\n2025-03-01 10:00:00 b'",
        "UPDATE t SET\nnote = 'prisma:query DELETE FROM t'",
        "SELECT v %s, (v)%s, v %(s)s FROM t WHERE v <id OR v >\n(0.001)",
    ] {
        assert_sends(sql, &sql.replace('\n', " "));
    }
    assert_sends(
        "-- Hibernate: delete from t where id=?\n/* it's\n(0.1ms) DELETE FROM t */ SELECT v FROM t; -- values: any?",
        "SELECT v FROM t",
    );
}

const PIECES: &str = "|?|$1|$0|%s|%(|%(a)s|#{|'|\"|‘|\\|好|，|;|,|[|]|[[|(|)|\n|/*|--|$$|\x1b[|e99|-- values: 1,|-- values:|\
    <![CDATA[|]]>|&lt;|<update id=\"a\">|</update>|<!--|\nHibernate:\n|\nParams: [|\n(0.001) ";

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, rng_seed: RngSeed::Fixed(14), ..ProptestConfig::default() })]

    #[test]
    fn a_damaged_log_is_read_or_refused_within_its_lines(
        name in select(&LOGS[..]),
        edits in prop::collection::vec((any::<Index>(), select(PIECES.split('|').collect::<Vec<_>>())), 1..4),
        engine in select(&Engine::ALL[..]),
    ) {
        let text = log(name);
        let mut words: Vec<&str> = text.split_inclusive([' ', '\n', '[', '"']).collect();
        for (place, piece) in edits {
            *place.get_mut(&mut words) = piece;
        }
        if let Err(refusal) = read(&words.concat(), engine) {
            prop_assert!(refusal.line as usize <= words.concat().lines().count());
        }
    }
}
