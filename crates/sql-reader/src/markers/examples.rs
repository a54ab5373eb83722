//! Chooses the arguments of two calls so that they meet: the same row, all that it holds, and new keys that differ.

use super::super::ddl::IgnoredReference;
use super::super::lexer::word;
use super::usage::{self, Role};
use super::{Class, Lexeme, Recipe, Statement};
use faultline_sql::tree::{Action, Datum, Expr, Op, Source, Type};

pub(super) struct Argument {
    pub name: String,
    /// The literal in each call.
    pub values: [String; 2],
}

/// A table and one of its columns.
type Place = (usize, usize);

/// Chooses values for parameters, each with its declared type if it has one. In `body` they are lexemes of `class`.
pub(super) fn arguments(
    parameters: &[(String, String)],
    class: Class,
    body: &[Statement],
    recipe: &Recipe,
    ignored: &[IgnoredReference],
) -> Vec<Argument> {
    let mut keys: Vec<Place> = Vec::new();
    let argument = |(name, declared): &(String, String)| {
        let values = match best_use(name, class, body, recipe) {
            Some((role, Some(place))) => {
                // A second key of one column is another row, as in a transfer.
                let row = keys.iter().filter(|key| **key == place).count();
                keys.extend((role == Role::Key).then_some(place));
                values(recipe, role, place, row)
            }
            _ if declared.contains("char") || declared.contains("text") => twice("'a'"),
            _ if declared.contains("bool") => twice("TRUE"),
            Some((Role::Assigned | Role::Inserted(_), None)) => ["1".into(), "2".into()],
            _ => twice("1"),
        };
        Argument { name: name.clone(), values }
    };
    let mut arguments: Vec<_> = parameters.iter().map(argument).collect();
    let places: Vec<_> =
        parameters.iter().map(|(name, _)| best_use(name, class, body, recipe)?.1).collect();
    // A foreign key gets the value of its parent's key. A table's second gets the second, as in a transfer.
    let mut links = Vec::new();
    for (child, place) in places.iter().enumerate() {
        let Some(place) = *place else { continue };
        let Some(key) = parent_key(recipe, ignored, place).filter(|key| key.0 != place.0) else {
            continue;
        };
        let earlier = links.iter().filter(|link| **link == (place.0, key)).count();
        links.push((place.0, key));
        if let Some(parent) = (0..places.len()).filter(|nth| places[*nth] == Some(key)).nth(earlier)
        {
            arguments[child].values = arguments[parent].values.clone();
        }
    }
    arguments
}

/// Finds the key that a column refers to, even if the server does not enforce that.
fn parent_key(
    recipe: &Recipe,
    ignored: &[IgnoredReference],
    (table, column): Place,
) -> Option<Place> {
    let tables = &recipe.schema.tables;
    let table = &tables[table];
    if let Some(enforced) = table.foreign_keys.iter().find(|key| key.column == column) {
        return Some(recipe.schema.referenced(enforced));
    }
    let name = &table.columns[column].name;
    let key = ignored.iter().find(|key| key.table == table.name && key.column == *name)?;
    let parent = tables.iter().position(|parent| parent.name == key.parent)?;
    Some((parent, *tables[parent].key().first()?))
}

fn twice(value: &str) -> [String; 2] {
    [value.to_owned(), value.to_owned()]
}

/// Follows a variable back to the column that it was read from. Any other name, such as a record's field, may be a column's own.
fn origin(value: &Lexeme, body: &[Statement], recipe: &Recipe) -> Option<Place> {
    let tables = &recipe.schema.tables;
    let column = |statement: Statement, name: &Lexeme| {
        usage::tables(statement, "UPDATE FROM JOIN").iter().find_map(|table| {
            let table = tables.iter().position(|known| known.name == *table)?;
            let mut columns = tables[table].columns.iter();
            Some((table, columns.position(|known| Some(&known.name) == word(name).as_ref())?))
        })
    };
    let read = body.iter().find_map(|statement| {
        usage::source(statement, value)?.iter().find_map(|name| column(statement, name))
    });
    read.or_else(|| body.iter().find_map(|statement| column(statement, value)))
}

/// Finds the use that says most about a parameter. A routine's `$2` is a variable with the parameter's name.
fn best_use(
    name: &str,
    class: Class,
    body: &[Statement],
    recipe: &Recipe,
) -> Option<(Role, Option<Place>)> {
    let tables = &recipe.schema.tables;
    let is_it = |lexeme: &Lexeme| {
        (lexeme.class == class || lexeme.class == Class::Variable && !lexeme.is_user_variable)
            && lexeme.text.eq_ignore_ascii_case(name)
    };
    let direct = |statement: Statement, at: usize| {
        let (role, column) = usage::role(statement, at)?;
        let place = usage::tables(statement, "UPDATE INTO FROM JOIN").iter().find_map(|table| {
            let table = tables.iter().position(|known| known.name == *table)?;
            let mut columns = tables[table].columns.iter();
            let column = match (&column, role) {
                (None, Role::Inserted(place)) if place < columns.len() => place,
                _ => columns.position(|known| Some(&known.name) == column.as_ref())?,
            };
            Some((table, column))
        });
        Some((role, place))
    };
    let followed = |statement: Statement, at: usize| {
        Some((Role::Amount, Some(origin(usage::counterpart(statement, at)?, body, recipe)?)))
    };
    body.iter()
        .flat_map(|statement| (0..statement.len()).map(move |at| (statement, at)))
        .filter(|(statement, at)| is_it(&statement[*at]))
        .flat_map(|(statement, at)| [direct(statement, at), followed(statement, at)])
        .flatten()
        .min_by_key(|(role, place)| (place.is_none(), *role))
}

fn values(recipe: &Recipe, role: Role, place: Place, row: usize) -> [String; 2] {
    let table = &recipe.schema.tables[place.0];
    let (of_type, own) = (&table.columns[place.1].of_type, stored(recipe, place));
    let existing =
        parent_key(recipe, &[], place).map(|key| stored(recipe, key)).unwrap_or_default();
    match role {
        Role::Key => twice(own.get(row).or(existing.get(row)).unwrap_or(&invented(of_type, row))),
        Role::Amount => {
            let held = own.iter().find(|value| value.parse().is_ok_and(|amount: f64| amount > 0.0));
            let date = own.iter().find(|value| value.starts_with('\''));
            twice(held.or(date).unwrap_or(&invented(of_type, 0)))
        }
        _ if !existing.is_empty() => twice(&existing[0]),
        Role::Assigned | Role::Inserted(_) => {
            let all = (0..own.len() + 2).map(|nth| invented(of_type, nth));
            let mut fresh = all.filter(|value| !own.contains(value));
            [0, 1].map(|nth| fresh.next().unwrap_or_else(|| invented(of_type, nth)))
        }
    }
}

fn invented(of_type: &Type, nth: usize) -> String {
    match of_type {
        Type::Bool => "TRUE".into(),
        Type::Integer { .. } | Type::Decimal { .. } => (nth + 1).to_string(),
        Type::Text { .. } | Type::Char { .. } => {
            format!("'{}'", char::from(b'a' + (nth % 26) as u8))
        }
        Type::Enum(labels) => {
            Datum::Text(labels.iter().cycle().nth(nth).cloned().unwrap_or_default()).literal()
        }
        Type::Timestamp { .. } => "'2025-01-01 12:00:00'".into(),
        Type::Date => "'2025-01-01'".into(),
        Type::Uuid => format!("'00000000-0000-4000-8000-{:012}'", nth + 1),
        Type::Opaque => "'{}'".into(),
    }
}

/// Lists the constants and generated ids that the setup inserts into a column.
fn stored(recipe: &Recipe, (table, column): Place) -> Vec<String> {
    let (mut values, default) = (Vec::new(), &recipe.schema.tables[table].columns[column].default);
    let serial =
        recipe.schema.tables[table].serial.as_ref().filter(|serial| serial.column == column);
    let (mut next, follows) =
        (serial.map(|serial| serial.start), serial.is_some_and(|serial| serial.follows));
    for command in &recipe.setup {
        if let Action::Insert(insert) = &command.action
            && let Source::Values(rows) = &insert.source
            && insert.table == table
        {
            let place = insert.columns.iter().position(|given| *given == column);
            for row in rows {
                let given =
                    constant(place.and_then(|place| row.get(place)?.as_ref()).unwrap_or(default));
                let given = given.filter(|id| !follows || id != "0");
                let moves_counter = follows || given.is_none();
                let value = given.or(next.map(|id| id.to_string()));
                if moves_counter && let Some(Ok(id)) = value.as_deref().map(str::parse::<i128>) {
                    next = next.map(|next| next.max(id.saturating_add(1)));
                }
                values.extend(value);
            }
        }
    }
    values
}

fn constant(expr: &Expr) -> Option<String> {
    match expr {
        Expr::Value(Datum::Null) => None,
        Expr::Value(value) => Some(value.literal()).filter(|literal| !literal.contains('\n')),
        Expr::Apply(Op::Cast(..), inner) => constant(inner.first()?),
        _ => None,
    }
}
