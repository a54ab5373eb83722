//! Every SQL statement in a listing is one that PostgreSQL runs.

use std::collections::BTreeSet;
use std::time::Duration;

use faultline_engine::catalog::{self, Setup};
use faultline_lessons::listings::Listings;

use super::{SCHEMA, printed};
use crate::sql::real_postgres::RealPostgres;
use crate::transactions::Response;

const VERBS: [&str; 9] =
    ["SELECT", "UPDATE", "INSERT", "DELETE", "CREATE", "SET", "BEGIN", "COMMIT", "ROLLBACK"];

/// Lists the strings of some code that are SQL. Strings in a row are one, also with Java's `+` between them.
pub(super) fn statements(code: &str) -> Vec<String> {
    let code = code.replace("\"\"\"", "\"");
    let pieces: Vec<&str> = code.split('"').collect();
    let mut strings: Vec<String> = Vec::new();
    for pair in pieces.as_chunks::<2>().0 {
        let is_continued = pair[0]
            .lines()
            .all(|line| ["", "+"].contains(&line.trim()) || line.trim().starts_with('#'));
        match strings.last_mut() {
            Some(last) if is_continued => last.push_str(pair[1]),
            _ => strings.push(pair[1].into()),
        }
    }
    strings.retain(|string| {
        string.split_whitespace().next().is_some_and(|verb| VERBS.contains(&verb))
    });
    strings
}

/// Puts a value in the place of each `:name` and `?`.
fn with_values(statement: &str) -> String {
    let statement = statement.replace('?', "1").replace(":now", "now()");
    let mut pieces = statement.split(':');
    let start = pieces.next().unwrap_or_default().to_owned();
    let is_name = |letter: char| letter.is_ascii_lowercase() || "._".contains(letter);
    // The server takes the type of a quoted value from its place.
    pieces.fold(start, |filled, rest| filled + "'1'" + rest.trim_start_matches(is_name))
}

/// Lists each protocol with its defaults, and with each value of each switch.
fn setups() -> Vec<Setup> {
    let mut setups = Vec::new();
    for entry in catalog::all() {
        setups.push(Setup::of(entry));
        for switch in entry.knobs.switches {
            for value in &switch.values[1..] {
                let mut setup = Setup::of(entry);
                setup.settings.set(switch.name, value.name).expect("its own value");
                setups.push(setup);
            }
        }
    }
    setups
}

pub(crate) fn the_sql_of_every_listing_runs_in_postgresql() {
    let roles = setups().into_iter().flat_map(|setup| Listings::of(&setup).roles);
    // A wallet's own SQL has line numbers, and `transactions` runs it.
    let roles = roles.filter(|role| role.lines.iter().all(|line| line.number.is_none()));
    let programs: BTreeSet<Vec<String>> = roles.map(|role| statements(&printed(&role))).collect();
    let server = RealPostgres::start(Duration::from_secs(1));
    let mut refused = Vec::new();
    for program in &programs {
        let mut wire = server.connect();
        assert_eq!(wire.query(SCHEMA), Response::Count(0));
        for statement in program {
            if let Response::Error(code) = wire.query(&with_values(statement)) {
                refused.push(format!("{code}: {statement}"));
            }
        }
    }
    assert!(refused.is_empty(), "{refused:#?}");
    let all: BTreeSet<&String> = programs.iter().flatten().collect();
    assert!(all.len() >= 30 && all.iter().any(|sql| sql.ends_with("RETURNING *")), "{all:#?}");
}
