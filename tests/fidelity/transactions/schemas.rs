//! Definitions as dumps and ORMs write them. The real server gets all of them, also those that the model passes over.

use faultline_sql::{Engine, Level};
use faultline_sql_reader::read;

use super::Real;
use super::recipes::{Source, compare};

const DEFERRED: &str = include_str!("../../data/sql/schemas/deferred.sql");

const POSTGRES: &str = "
    CREATE TABLE accounts (id integer NOT NULL);
    ALTER TABLE accounts ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (SEQUENCE NAME accounts_id_seq START WITH 1 CACHE 1);
    CREATE TABLE payouts (id integer NOT NULL, payee integer, kind character varying(9), ip inet,
        CONSTRAINT known CHECK (((kind)::text = ANY ((ARRAY['card'::character varying, 'cheque'::character varying])::text[]))),
        CONSTRAINT short CHECK ((char_length((kind)::text) < 5)));
    CREATE SEQUENCE payouts_id_seq START WITH 1 INCREMENT BY 1 NO MAXVALUE CACHE 1;
    ALTER SEQUENCE payouts_id_seq OWNED BY payouts.id;
    ALTER TABLE ONLY payouts ALTER COLUMN id SET DEFAULT nextval('payouts_id_seq'::regclass);
    INSERT INTO payouts VALUES (3, 1, 'card', NULL);
    INSERT INTO accounts OVERRIDING SYSTEM VALUE VALUES (1);
    SELECT pg_catalog.setval('payouts_id_seq', 7, true);
    ALTER TABLE ONLY accounts ADD CONSTRAINT accounts_pkey PRIMARY KEY (id);
    ALTER TABLE ONLY payouts ADD PRIMARY KEY (id), ADD FOREIGN KEY (payee) REFERENCES accounts(id);";

const MYSQL: &str = "
    /*!40014 SET FOREIGN_KEY_CHECKS=0 */;
    CREATE TABLE `payouts` (`id` int NOT NULL AUTO_INCREMENT, `payee` int, `kind` varchar(9), `risk` double,
        PRIMARY KEY (`id`), CONSTRAINT `paid` FOREIGN KEY (`payee`) REFERENCES `accounts` (`id`),
        CONSTRAINT `known` CHECK ((`kind` in (_utf8mb4'card',_utf8mb4'cheque'))),
        CONSTRAINT `short` CHECK ((char_length(`kind`) < 5))) ENGINE=InnoDB AUTO_INCREMENT=8;
    INSERT INTO `payouts` VALUES (3,1,'card',NULL);
    CREATE TABLE `accounts` (`id` int NOT NULL, PRIMARY KEY (`id`));
    INSERT INTO `accounts` VALUES (1);
    /*!40014 SET FOREIGN_KEY_CHECKS=1 */;";

#[track_caller]
fn agree(real: &mut Real, text: &str, level: Level, code: &str) {
    let recipe = read(text, real.engine).unwrap();
    let compared = compare(real, &recipe, &Source::of(text, real.engine), level);
    let (_, found) = compared.unwrap_or_else(|difference| panic!("{difference}"));
    assert!(found.contains(code), "{found:?} in {text}");
}

/// Inserts a good row, and then one that fails a constraint.
fn constraints_agree(real: &mut Real, setup: &str, check: &str, foreign_key: &str) {
    for (values, code) in [("1, 'cash'", check), ("1, 'cheque'", check), ("2, 'card'", foreign_key)]
    {
        let text = format!(
            "{setup}
            -- transaction: pay
            INSERT INTO payouts (payee, kind) VALUES (1, 'card');
            INSERT INTO payouts (payee, kind) VALUES ({values});
            -- run: pay()
            -- never: late
            SELECT id FROM payouts WHERE id > 8;"
        );
        agree(real, &text, Level::ReadCommitted, code);
    }
}

pub(crate) fn dumped_schemas_run_as_in_postgresql() {
    const LOCK: &str = "SELECT id FROM accounts WHERE id = :payer FOR UPDATE;";
    const INSERT: &str = "INSERT INTO payouts VALUES (:payer, :other, 0);";
    let real = &mut Real::start(Engine::Postgres);
    constraints_agree(real, POSTGRES, "23514", "23503");
    agree(real, DEFERRED, Level::ReadCommitted, "40P01");
    let twice = "UPDATE payouts SET n = n + 1 WHERE id = 10 + :payer;".repeat(2);
    agree(real, &DEFERRED.replace(INSERT, &twice), Level::ReadCommitted, "40P01");
    let immediate = DEFERRED.replace("DEFERRABLE INITIALLY DEFERRED", "");
    agree(real, &immediate.replace(INSERT, &twice), Level::ReadCommitted, "40P01");
    // Both calls refer to the account that the first one adds.
    let late = DEFERRED.replace(LOCK, "").replace(
        INSERT,
        "INSERT INTO payouts VALUES (:payer, 3, 0); INSERT INTO accounts VALUES (2 + :payer);",
    );
    Level::ALL.into_iter().for_each(|level| agree(real, &late, level, "23503"));
}

pub(crate) fn dumped_schemas_run_as_in_mysql() {
    constraints_agree(&mut Real::start(Engine::MySql), MYSQL, "3819", "1452");
}
