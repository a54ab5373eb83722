//! Random expressions from the model's table, in queries, in writes and in small files. A seed decides each.

use faultline_sql::{Engine, Level, Next};
use faultline_sql_reader::{Kind, Operation, operations, read};
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use rand_pcg::Pcg64Mcg;

use super::edges::{self, Column, NUMBERS, QUOTED, ROWS};
use super::{Beside, Outcome};

/// The number of seeds, unless `SQL_RUNS` names another.
const SEEDS: u64 = 1000;

/// Conditions that the table has no row for, with operands of one kind.
const TESTS: [&str; 6] = [
    "# BETWEEN # AND #",
    "# IN (#, #)",
    "# NOT IN (#, #)",
    "# IS NULL",
    "# IS DISTINCT FROM #",
    "nullif(#, #) IS NULL",
];

struct Generator {
    engine: Engine,
    rng: Pcg64Mcg,
    rows: Vec<Operation>,
    /// The constants so far, if they are to become a transaction's arguments.
    arguments: Option<Vec<&'static str>>,
}

impl Generator {
    fn new(engine: Engine, seed: u64) -> Generator {
        let is_of_one_row = |form: &str| {
            let others = ["BY ", "count(", "sum(", "avg(", "min(", "max("];
            form.contains('#') && !others.iter().any(|other| form.contains(other))
        };
        let rows = operations(engine, is_of_one_row);
        Generator { engine, rng: Pcg64Mcg::seed_from_u64(seed), rows, arguments: None }
    }

    fn column(&mut self) -> &'static Column {
        edges::columns(self.engine).choose(&mut self.rng).expect("a column")
    }

    fn constant(&mut self, kind: Kind) -> String {
        let (numbers, times) = (&NUMBERS[..6], &QUOTED[14..]);
        let choices = match kind {
            Kind::Opaque => &["'{}'"],
            _ if self.rng.random_bool(0.1) => &QUOTED[..],
            Kind::Date | Kind::Timestamp | Kind::TimestampTz => times,
            Kind::Text | Kind::Char => &QUOTED[5..11],
            Kind::Enum(_) => &["'paid'", "'new'"],
            Kind::Uuid => &QUOTED[13..14],
            Kind::Bool => &["TRUE", "'t'", "NULL"],
            Kind::Decimal(_) => numbers,
            _ => &["0", "3", "-7", "'7'", "2147483647", "NULL"],
        };
        let constant = *choices.choose(&mut self.rng).expect("a constant");
        match &mut self.arguments {
            Some(arguments) if constant != "NULL" && !constant.ends_with('.') => {
                arguments.push(constant);
                format!(":p{}", arguments.len())
            }
            _ => format!("({constant})"),
        }
    }

    /// Writes an expression that mostly has this kind, and at times one that has to be converted.
    fn value(&mut self, kind: Kind, depth: u32) -> String {
        let kind = if self.rng.random_bool(0.15) { self.neighbour(kind) } else { kind };
        let rows: Vec<_> = self
            .rows
            .iter()
            .filter(|row| row.gives == kind)
            .map(|row| (row.form, row.takes.clone()))
            .collect();
        let columns: Vec<_> =
            edges::columns(self.engine).iter().filter(|own| own.kind == kind).collect();
        match self.rng.random_range(0..if depth == 0 { 3 } else { 10 }) {
            0 | 1 if let Some(column) = columns.choose(&mut self.rng) => column.name.to_owned(),
            3 => {
                let test = self.condition(depth - 1);
                self.filled(&format!("CASE WHEN {test} THEN # ELSE # END"), &[kind], depth)
            }
            4 if let Some(column) = columns.choose(&mut self.rng) => {
                let from = self.neighbour(kind);
                self.filled(&format!("CAST(# AS {})", column.of_type), &[from], depth)
            }
            5.. if let Some((form, takes)) = rows.choose(&mut self.rng) => {
                self.filled(&form.replace("#…", "#, #"), takes, depth)
            }
            _ => self.constant(kind),
        }
    }

    /// Picks a kind that people mix with this one.
    fn neighbour(&mut self, kind: Kind) -> Kind {
        use Kind::{
            BigInt, Char, Date, Decimal, Double, Enum, Int, SmallInt, Text, Timestamp, TimestampTz,
            Unsigned,
        };
        let families: [&[Kind]; 3] = [
            &[SmallInt, Int, BigInt, Unsigned, Decimal(0), Double],
            &[Text, Char, Enum(0)],
            &[Date, Timestamp, TimestampTz],
        ];
        let family = families.into_iter().find(|family| family.contains(&kind));
        family.and_then(|family| family.choose(&mut self.rng)).copied().unwrap_or(kind)
    }

    fn condition(&mut self, depth: u32) -> String {
        let kind = self.column().kind;
        let comparisons = ["# = #", "# <> #", "# < #", "# >= #"];
        let forms = if self.rng.random_bool(0.5) { &TESTS[..] } else { &comparisons };
        let form = forms.choose(&mut self.rng).expect("a form");
        self.filled(form, &[kind], depth + 1)
    }

    fn filled(&mut self, form: &str, takes: &[Kind], depth: u32) -> String {
        let mut pieces = form.split('#');
        let mut sql = format!("({}", pieces.next().unwrap_or_default());
        for (nth, piece) in pieces.enumerate() {
            sql += &self.value(takes[nth.min(takes.len() - 1)], depth - 1);
            sql += piece;
        }
        sql + ")"
    }

    fn id(&mut self) -> usize {
        self.rng.random_range(1..=ROWS)
    }

    /// Writes a file whose one call reads a value, decides by it, and stores it and another.
    fn file(&mut self) -> String {
        self.arguments = Some(Vec::new());
        let (read, written, [first, second]) =
            (self.column().name, self.column(), [self.id(), self.id()]);
        let (test, value) = (self.condition(0), self.value(written.kind, 2));
        let body = format!(
            "BEGIN;
            SELECT {read}, CASE WHEN {test} THEN 1 ELSE 0 END INTO :old, :holds FROM edges WHERE id = {first};
            SELECT COUNT(*) INTO :count FROM copies WHERE {read} = :old;
            IF :holds = 1 OR :count > 1 THEN UPDATE copies SET {read} = :old WHERE id = {second}; END IF;
            UPDATE edges SET {} = {value} WHERE id = {second};
            SELECT * FROM edges a JOIN copies b ON b.id = a.id WHERE a.id = {second};
            ROLLBACK;",
            written.name
        );
        let arguments = self.arguments.take().unwrap_or_default();
        let names: Vec<String> = (1..=arguments.len()).map(|nth| format!("p{nth}")).collect();
        let setup = edges::setup(self.engine);
        // A value for a column that nothing reads would be passed over.
        let never = format!(
            "-- never: none\nSELECT id FROM edges WHERE id = 0 AND {} IS NULL",
            written.name
        );
        format!(
            "{setup}\n-- transaction: go({})\n{body}\n-- run: go({})\n{never}",
            names.join(", "),
            arguments.join(", ")
        )
    }
}

pub(super) fn compare(mut both: Beside) {
    let seeds = std::env::var("SQL_RUNS").map_or(SEEDS, |runs| runs.parse().expect("a number"));
    let (mut answers, mut files) = (0, 0);
    for seed in 0..seeds {
        let mut random = Generator::new(both.engine(), seed);
        let column = random.column();
        let (value, test, id) = (random.value(column.kind, 3), random.condition(1), random.id());
        let stored = format!("SELECT {} FROM copies WHERE id = {id}", column.name);
        let outcomes = [
            both.compare(&format!("SELECT {value} FROM edges WHERE id = {id}")),
            both.compare(&format!(
                "SELECT id FROM copies WHERE {} ORDER BY id",
                random.condition(0)
            )),
            both.compare(&format!("SELECT {test} FROM edges WHERE id = {id}")),
            both.compare_write(
                &format!("UPDATE copies SET {} = {value} WHERE id = {id}", column.name),
                &stored,
            ),
        ];
        answers += outcomes.iter().filter(|outcome| **outcome == Outcome::Same).count() as u64;
        if seed.is_multiple_of(4) {
            files += u64::from(run_file(&mut both, &random.file()));
        }
    }
    println!(
        "{}: {answers} of {} statements and {files} of {} files ran",
        both.engine().name(),
        4 * seeds,
        seeds / 4
    );
    both.assert_no_difference();
    assert!(
        answers > seeds && files > seeds / 20,
        "the model refuses too much for this to be a test"
    );
}

/// Sends a file's call to both sides, as the answer would print it. Tells whether it came to its end.
fn run_file(both: &mut Beside, text: &str) -> bool {
    let Ok(recipe) = read(text, both.engine()) else { return false };
    both.model = recipe.server(Level::ReadCommitted).expect("rows that the model stores");
    let mut call = recipe.call(0);
    while let Next::Send(batch) = call.next(&recipe) {
        let mut answers: Vec<_> =
            batch.iter().map(|sql| both.send(sql, &sql.to_string()).1).collect();
        call.hear(&recipe, &answers.pop().expect("a statement"));
    }
    both.real.ask("ROLLBACK");
    both.model = both.recipe.server(Level::ReadCommitted).expect("rows that the model stores");
    matches!(call.next(&recipe), Next::End(_))
}
