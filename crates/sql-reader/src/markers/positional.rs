//! Names `?`, `%s` and `$1` after their columns, so that they can be a transaction's parameters.

use super::usage::{self, Role};
use super::{Draft, Lexeme, Statement, notes};

/// Lists the places of a statement's placeholders, each with its number.
fn slots(statement: Statement) -> Vec<(usize, usize)> {
    let places = (0..statement.len()).filter(|at| statement[*at].is_positional());
    places.zip(1..).map(|(at, nth)| (at, statement[at].text.parse().unwrap_or(nth))).collect()
}

fn skips_a_number(statement: Statement) -> bool {
    let slots = slots(statement);
    slots.iter().any(|slot| slot.1 > 1 && slots.iter().all(|other| other.1 != slot.1 - 1))
}

/// Proposes a name, and tells whether it stands for a row.
fn proposal(statement: Statement, at: usize) -> Option<(String, bool)> {
    let (role, column) = usage::role(statement, at)?;
    let (column, tables) = (column?, usage::tables(statement, "UPDATE INTO FROM"));
    let name = match role {
        Role::Amount => format!("{column}_amount"),
        Role::Assigned => format!("new_{column}"),
        _ if column == "id" => format!("{}_id", tables.first()?),
        _ => column,
    };
    Some((usage::identifier(&name), role == Role::Key))
}

/// Replaces `$1` outside strings.
fn renamed(line: &str, number: usize, name: &str) -> String {
    let (mut line, old) = (line.to_owned(), format!("${number}"));
    for (at, _) in line.clone().rmatch_indices(&old) {
        let end = at + old.len();
        if line[..at].matches('\'').count().is_multiple_of(2)
            && !line[end..].starts_with(char::is_numeric)
        {
            line.replace_range(at..end, &format!(":{name}"));
        }
    }
    line
}

impl Draft {
    /// Adds `-- values:` to each statement that needs it, and returns the statements with those names in place.
    ///
    /// No driver lets a statement skip a number. If one does, the numbers count through the whole paste, and names replace them.
    pub(super) fn name_placeholders(&mut self, body: &[Statement]) -> Option<Vec<Vec<Lexeme>>> {
        let counts_through = body.iter().any(|statement| skips_a_number(statement));
        let mut names: Vec<(usize, String)> = Vec::new();
        let (mut named, mut keys, mut unnamed) = (Vec::new(), Vec::new(), 0);
        for statement in body {
            let mut lexemes = statement.to_vec();
            // A second UPDATE of a table is likely of another row, as in a transfer.
            let action =
                (statement[0].text.to_lowercase(), usage::tables(statement, "UPDATE INTO FROM"));
            for (at, number) in slots(statement) {
                if names.iter().all(|known| known.0 != number) {
                    let (stem, is_key) = proposal(statement, at).unwrap_or_else(|| {
                        unnamed += 1;
                        (format!("value{unnamed}"), false)
                    });
                    let may_repeat = !counts_through && stem.ends_with("_amount");
                    let is_free = |name: &String| {
                        !keys.contains(&(action.clone(), name.clone()))
                            && (may_repeat || names.iter().all(|known| known.1 != *name))
                    };
                    let numbered = (2..).map(|nth| format!("{stem}{nth}"));
                    let name = std::iter::once(stem.clone()).chain(numbered).find(is_free)?;
                    keys.extend(is_key.then(|| (action.clone(), name.clone())));
                    names.push((number, name));
                }
                lexemes[at].text.clone_from(&names.iter().find(|known| known.0 == number)?.1);
                if counts_through {
                    let line = self.line(lexemes[at].line)?;
                    *line = renamed(line, number, &lexemes[at].text);
                }
            }
            if !counts_through && !names.is_empty() {
                names.sort();
                let values: Vec<_> = names.drain(..).map(|(_, name)| format!(":{name}")).collect();
                self.line(statement.last()?.line)?.extend([" -- values: ", &values.join(", ")]);
                self.note(notes::PLACEHOLDERS, &[]);
            }
            named.push(lexemes);
        }
        Some(named)
    }
}
