//! The case of names. `tests/fidelity` gives the same statements to a real PostgreSQL.

use faultline_kernel::text::Lang;
use faultline_sql::Engine::{MySql, Postgres};
use faultline_sql::Level;
use faultline_sql_reader::read;

use super::search::verdict;
use super::{A, Console};

const CASES: &str = include_str!("../../../../tests/data/sql/names.txt");

#[test]
fn postgresql_folds_a_name_unless_it_is_in_double_quotes() {
    let (setup, cases) = CASES.split_once("\n\n").unwrap();
    let is_wrong = |case: &&str| {
        let [expected, more, sql] = case.split('|').map(str::trim).collect::<Vec<_>>()[..] else {
            panic!("{case}")
        };
        let recipe = read(&format!("{setup}\n{more};\n-- transaction: go\n{sql};"), Postgres);
        let result = recipe.and_then(|recipe| verdict(&recipe, Level::ReadCommitted, 999));
        println!("{case}: {result:?}");
        result.is_ok() != (expected == "accepted")
    };
    assert_eq!(cases.lines().filter(is_wrong).collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn the_refusal_spells_the_name_with_its_quotes() {
    let file = include_str!("../../../../tests/data/faults/passes/quoted-column.sql");
    let said = |text: &str| read(text, Postgres).unwrap_err().say(Lang::En);
    assert!(said(file).contains(r#"Write `"Wallet"`"#), "{}", said(file));
    let file = file.replace("UPDATE Wallet", r#"UPDATE "Wallet""#);
    assert!(said(&file).contains(r#"Write `"userId"`"#), "{}", said(&file));
    assert!(read(&file.replace("WHERE userId", r#"WHERE "userId""#), Postgres).is_ok());
}

#[test]
fn a_run_line_needs_no_quotes() {
    let file = r#"CREATE TABLE t (n INT);
        CREATE FUNCTION "Pay"() RETURNS void LANGUAGE sql AS $$ INSERT INTO t VALUES (1) $$;
        -- run: Pay()
        -- run: "Pay"()"#;
    assert_eq!(read(file, Postgres).unwrap().calls(), 2);
}

#[test]
fn mysql_ignores_the_case_of_a_column_in_any_quotes() {
    let setup = "CREATE TABLE t (`userId` INT); INSERT INTO t (USERID) VALUES (1)";
    let mut db = Console::new(MySql, Level::ReadCommitted, setup);
    assert_eq!(db.say(A, r#"SELECT `UserID`, "USERid" AS `N` FROM t ORDER BY n"#), "(1, 1)");
}
