//! Refuses the writes that a type may reject without the model knowing. Such a type can be the guard against a race.

use super::super::super::domains::{forbids_null, has_constraint, limits_values, may_reject};
use super::super::super::stores::stores;
use super::Read;
use super::catalog::Catalog;
use super::draft::Field;
use super::lexer::{Lexeme, is_any};
use super::phrase::{begins, has, name};
use faultline_sql::tree::{Action, Expr, Op, Place, Recipe, Refusal, Select, Source, Type};

/// Checks each value that a race can change. For a constant in a domain, the answer states that it is taken to fit.
pub(crate) fn guards(setup: &[&[Lexeme]], used: &[&[Lexeme]], recipe: &mut Recipe) -> Read<()> {
    let (catalog, mut assumed) = (&Catalog::of(setup, recipe.engine()), Vec::new());
    for command in recipe.commands() {
        for (value, place) in stored(&command.action) {
            let table = &recipe.schema.tables[place.0];
            let Some(draft) = catalog.table(&table.name) else { continue };
            let Some(field) = catalog.tables[draft].fields.get(place.1) else { continue };
            let is_limited = if table.columns[place.1].of_type == Type::Opaque {
                !is_plain_text(field) && limits_values(setup, &field.of_type)
            } else {
                matches!(value, Expr::Apply(Op::StandIn(_), _)) && field.has("UNSIGNED")
            };
            let column = recipe.schema.name_of(place);
            if is_limited && can_vary(value) {
                return Err(may_reject(&column, &field.of_type).at(command.line));
            } else if has_constraint(setup, &field.of_type) && !assumed.contains(&column) {
                assumed.push(column);
            }
        }
    }
    recipe.passed_over.extend((!assumed.is_empty()).then(|| {
        Refusal::new(
            "Assumed: the fixed values for {} meet the constraints of their domains.",
            "假设：写入 {} 的固定值满足其 DOMAIN 的约束。",
            &[&assumed.join(", ")],
        )
    }));
    check_filled_columns(catalog, setup, used, recipe)?;
    check_omitted_domains(catalog, setup, used)?;
    used.iter().try_for_each(|statement| check_casts(catalog, setup, statement))
}

/// Tells whether a column is text, and is passed over only for its default or its collation.
fn is_plain_text(field: &Field) -> bool {
    begins(&field.of_type, "VARCHAR|CHAR|CHARACTER") && !has(&field.of_type, "[|ARRAY")
}

fn can_vary(value: &Expr) -> bool {
    value.any(&mut |part| !matches!(part, Expr::Value(_) | Expr::Apply(..)))
}

/// Lists the values that a statement stores, also by `INSERT … SELECT`.
fn stored(action: &Action) -> Vec<(&Expr, Place)> {
    let own = action.expressions().into_iter();
    let mut all: Vec<_> = own.filter_map(|(value, place)| Some((value, place?))).collect();
    if let Action::Insert(insert) = action
        && let Source::Select(query) = &insert.source
    {
        let places = insert.columns.iter().map(|column| (insert.table, *column));
        all.extend(query.items.iter().zip(places));
    }
    all
}

/// Checks the generated columns of the tables that are written, and the columns that their triggers set.
fn check_filled_columns(
    catalog: &Catalog,
    setup: &[&[Lexeme]],
    used: &[&[Lexeme]],
    recipe: &Recipe,
) -> Read<()> {
    for (table, (draft, usage)) in catalog.tables.iter().zip(catalog.usages(used)).enumerate() {
        if usage.inserts.is_empty() && usage.assigned.is_empty() {
            continue;
        }
        let triggers = catalog.triggers();
        let set: Vec<String> = triggers
            .filter(|trigger| trigger.table == table && trigger.fires(catalog, &usage))
            .flat_map(|trigger| trigger.only_sets(catalog).unwrap_or_default())
            .collect();
        let is_filled = |field: &&Field| field.has("AS (") || set.contains(&field.name.text);
        for field in draft.fields.iter().filter(is_filled) {
            let column = format!("{}.{}", draft.name, field.name.text);
            // All readings of the clock count as the same anyway.
            let is_time = begins(&field.of_type, "TIMESTAMP|TIMESTAMPTZ|DATETIME");
            if has_constraint(setup, &field.of_type) || field.has("UNSIGNED") {
                return Err(may_reject(&column, &field.of_type).at(field.name.line));
            } else if let Some(line) = returning_line(recipe, &column).filter(|_| !is_time) {
                return Err(Refusal::new(
                    "This call only reads, and returns `{}`, which the model does not compute. Select the columns that it comes from in its place.",
                    "这次调用只读数据，而它返回的 `{}` 模型并不计算。请改为查询它所依据的那些列。",
                    &[&column],
                )
                .at(line));
            }
        }
    }
    Ok(())
}

/// Finds a query that hands a column whose values are not computed to its caller.
fn returning_line(recipe: &Recipe, column: &str) -> Option<u32> {
    let schema = &recipe.schema;
    let returns = |query: &&Select| {
        let places = query
            .tables()
            .flat_map(|table| (0..schema.tables[table].columns.len()).map(move |nth| (table, nth)));
        places.enumerate().any(|(cell, place @ (table, nth))| {
            schema.tables[table].columns[nth].of_type == Type::Opaque
                && schema.name_of(place) == column
                && query.items.iter().any(|item| item.any(&mut |part| *part == Expr::Column(cell)))
        })
    };
    let mut results = recipe.commands().filter(|command| command.is_returned);
    results.find(|command| command.action.queries().iter().any(returns)).map(|command| command.line)
}

/// Refuses an insert that leaves a column to a domain with `NOT NULL`.
fn check_omitted_domains(catalog: &Catalog, setup: &[&[Lexeme]], used: &[&[Lexeme]]) -> Read<()> {
    for (draft, usage) in catalog.tables.iter().zip(catalog.usages(used)) {
        for field in draft.fields.iter().filter(|field| field.option("DEFAULT").is_none()) {
            let omits =
                |given: &Vec<String>| !given.is_empty() && !given.contains(&field.name.text);
            if usage.inserts.iter().any(omits) && forbids_null(setup, &field.of_type) {
                let column = format!("{}.{}", draft.name, field.name.text);
                return Err(may_reject(&column, &field.of_type).at(field.name.line));
            }
        }
    }
    Ok(())
}

fn check_casts(catalog: &Catalog, setup: &[&[Lexeme]], statement: &[Lexeme]) -> Read<()> {
    for store in stores(statement, |name| catalog.columns_of(name)) {
        for cast in store.value.split(|word| is_any(word, ":: AS")).skip(1) {
            let of_type = &cast[..name(cast).map_or(0, |(_, rest)| cast.len() - rest.len())];
            if has_constraint(setup, of_type) {
                let column = format!("{}.{}", catalog.tables[store.table].name, store.column);
                return Err(may_reject(&column, of_type).at(cast[0].line));
            }
        }
    }
    Ok(())
}
