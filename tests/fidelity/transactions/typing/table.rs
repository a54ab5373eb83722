//! Every form of the model's table with every pair of operands, and every cast and assignment.

use std::collections::BTreeSet;

use faultline_sql::Engine;
use faultline_sql_reader::{Kind, operations};

use super::edges::{self, NUMBERS, QUOTED, ROWS};
use super::{Beside, Outcome};

/// The forms that SQL defines by those of the table, or that take any operand.
const DERIVED: [&str; 18] = [
    "# AND #",
    "# OR #",
    "NOT #",
    "+#",
    "# IS NULL",
    "# IS NOT TRUE",
    "# IS FALSE",
    "# IS DISTINCT FROM #",
    "# <=> #",
    "# IN (#)",
    "# NOT LIKE # ESCAPE 'a'",
    "nullif(#, #)",
    "count(#)",
    "round(#, 6)",
    "CASE # WHEN # THEN 1 ELSE 0 END",
    "CASE WHEN # THEN 1 ELSE 0 END",
    "CASE WHEN 1 = 0 THEN # ELSE # END",
    "if(1 = 1, #, #)",
];
const SORTS: [&str; 3] =
    ["ORDER BY # DESC", "ORDER BY # NULLS FIRST", "ORDER BY # DESC NULLS LAST"];
const MYSQL_CASTS: [&str; 2] = ["SIGNED", "DATETIME"];

/// A constant, or an expression in which `@` stands for a table's alias.
struct Operand {
    sql: String,
    /// `None` for a constant.
    kind: Option<Kind>,
}

fn operands(engine: Engine) -> Vec<Operand> {
    let columns = edges::columns(engine).iter();
    let mut all: Vec<_> = columns
        .map(|own| Operand { sql: format!("@.{}", own.name), kind: Some(own.kind) })
        .collect();
    if engine == Engine::Postgres {
        all.push(Operand { sql: "round(@.whole)".into(), kind: Some(Kind::Double) });
    } else {
        // MySQL computes a quotient with more places than it shows.
        all.push(Operand { sql: "(@.whole / 3)".into(), kind: Some(Kind::Decimal(0)) });
    }
    let constants = NUMBERS.iter().chain(&QUOTED).chain(&["NULL", "TRUE"]);
    all.extend(constants.map(|sql| Operand { sql: format!("({sql})"), kind: None }));
    all
}

pub(super) fn compare(mut both: Beside) {
    let (engine, operands) = (both.engine(), operands(both.engine()));
    let rows = operations(engine, |_| true);
    let mut forms: BTreeSet<String> = rows.iter().map(|row| row.form.to_owned()).collect();
    forms.extend(DERIVED.into_iter().chain(SORTS).map(str::to_owned));
    let types = edges::columns(engine).iter().map(|own| own.of_type).chain(MYSQL_CASTS);
    forms.extend(types.map(|of_type| format!("CAST(# AS {of_type})")));

    let mut answered = Vec::new();
    for form in &forms {
        let written = form.replace("#…", "#, #");
        let mut lists: Vec<Vec<&Operand>> = vec![Vec::new()];
        for _ in written.matches('#') {
            let longer = |list: &Vec<_>| {
                operands.iter().map(|next| [&list[..], &[next]].concat()).collect::<Vec<_>>()
            };
            lists = lists.iter().flat_map(longer).collect();
        }
        // Two constants meet only if both are among a few.
        let is_few = |operand: &&Operand| {
            ["(3)", "(2.50)", "('7')", "('a')", "(NULL)"].contains(&&*operand.sql)
        };
        lists.retain(|list| {
            list.len() < 2 || list.iter().any(|own| own.kind.is_some()) || list.iter().all(is_few)
        });
        for list in lists {
            if compare_form(&mut both, &written, &list) {
                answered.push((form, list));
            }
        }
    }
    compare_assignments(&mut both, &operands);

    for row in rows.iter().filter(|row| !row.is_refused()) {
        let has_own_kinds = |list: &[&Operand]| {
            let wanted = row.takes.iter().chain(row.takes.last()).copied().map(Some);
            list.iter().zip(wanted).all(|(operand, wanted)| operand.kind == wanted)
        };
        let found = answered.iter().find(|(form, list)| *form == row.form && has_own_kinds(list));
        let Some((_, list)) = found else { panic!("{} never ran with {:?}", row.form, row.takes) };
        if engine == Engine::Postgres && !row.form.contains(" BY ") {
            compare_type(&mut both, &filled(&row.form.replace("#…", "#, #"), list), row.gives);
        }
    }
    println!(
        "{}: {} rows, and {} forms with their operands",
        engine.name(),
        rows.len(),
        answered.len()
    );
    both.assert_no_difference();
}

/// Puts the operands into a form, the first with the alias `a` and the second with `b`.
fn filled(form: &str, list: &[&Operand]) -> String {
    let aliased =
        list.iter().zip(["a", "b"]).map(|(operand, alias)| operand.sql.replace('@', alias));
    aliased.fold(form.to_owned(), |sql, operand| sql.replacen('#', &operand, 1))
}

/// Runs a form on all rows, or on one after another if some fail. Tells whether the model gave any value.
fn compare_form(both: &mut Beside, form: &str, list: &[&Operand]) -> bool {
    let sql = filled(form, list);
    let is_aggregate =
        ["count(", "sum(", "avg(", "min(", "max("].iter().any(|name| form.starts_with(name));
    let query = |a: &str, b: &str| match form {
        _ if form.starts_with("ORDER BY") => {
            format!("SELECT id FROM edges a WHERE id {a} OR id {b} {sql}, id")
        }
        "GROUP BY #" => {
            format!("SELECT MIN(id), COUNT(*) FROM edges a WHERE id {a} OR id {b} {sql} ORDER BY 1")
        }
        _ if is_aggregate => format!("SELECT {sql} FROM edges a WHERE id {a} OR id {b} OR id = 2"),
        _ => format!(
            "SELECT {sql} FROM edges a JOIN edges b ON b.id {b} WHERE a.id {a} ORDER BY a.id, b.id"
        ),
    };
    let is_of_rows = is_aggregate || form.contains(" BY ");
    if form.contains(" BY ") && list[0].kind.is_none() {
        return false;
    }
    let varies =
        [0, 1].map(|nth| is_of_rows || list.get(nth).is_some_and(|operand| operand.kind.is_some()));
    let [all_a, all_b] = varies.map(|varies| if varies { "> 0" } else { "= 1" });
    let known = both.differences.len();
    match both.compare(&query(all_a, all_b)) {
        Outcome::Unread => return false,
        Outcome::Same if !is_of_rows => return true,
        _ => {}
    }
    let [rows_a, rows_b] = varies.map(|varies| if varies { ROWS } else { 1 });
    let mut has_value = false;
    for (a, b) in (1..=rows_a).flat_map(|a| (1..=rows_b).map(move |b| (a, b))) {
        match both.compare(&query(&format!("= {a}"), &format!("= {b}"))) {
            Outcome::Same => has_value |= a < ROWS && b < ROWS,
            Outcome::Different => {
                // One pair of rows shows it best.
                both.differences.drain(known..both.differences.len() - 1);
                return true;
            }
            _ => {}
        }
    }
    has_value
}

/// Stores each operand in each column.
fn compare_assignments(both: &mut Beside, operands: &[Operand]) {
    for (column, operand) in edges::columns(both.engine())
        .iter()
        .flat_map(|own| operands.iter().map(move |operand| (own.name, operand)))
    {
        // A whole file has its constants for JSON checked, which `slips` compares.
        if column == "data" && operand.sql.starts_with("('") && operand.sql != "('{}')" {
            continue;
        }
        for id in 1..=if operand.kind.is_some() { ROWS } else { 1 } {
            let write = format!(
                "UPDATE edges SET {column} = {} WHERE id = {id}",
                operand.sql.replace("@.", "")
            );
            if both.compare_write(&write, &format!("SELECT {column} FROM edges WHERE id = {id}"))
                == Outcome::Unread
            {
                break;
            }
        }
    }
}

/// Asks PostgreSQL for the type of a row's result.
fn compare_type(both: &mut Beside, sql: &str, kind: Kind) {
    let name = match kind {
        Kind::SmallInt => "smallint",
        Kind::Int => "integer",
        Kind::BigInt => "bigint",
        Kind::Decimal(_) => "numeric",
        Kind::Double => "double precision",
        Kind::Bool => "boolean",
        Kind::Text => "text",
        Kind::Char => "character",
        Kind::Uuid => "uuid",
        Kind::Enum(_) => "states",
        Kind::Date => "date",
        Kind::Timestamp => "timestamp without time zone",
        Kind::TimestampTz => "timestamp with time zone",
        Kind::Opaque => "jsonb",
        Kind::Unsigned | Kind::Quoted | Kind::Null | Kind::Any => panic!("{sql} gives {kind:?}"),
    };
    let real = both
        .real
        .ask(&format!("SELECT pg_typeof({sql}) FROM edges a, edges b WHERE a.id = 2 AND b.id = 2"));
    if real[0][0] != name {
        both.differences.push(format!("{sql} is {}, and not {name}", real[0][0]));
    }
}
