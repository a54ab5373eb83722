//! The one rule for when two spellings name the same table, column, alias, constraint, type, routine, trigger or variable.
//!
//! PostgreSQL folds the ASCII letters of a name to lower case, unless it is in double quotes: see its manual, 4.1.1
//! "Identifiers and Key Words". MySQL ignores case. Whether it does so for tables depends on the server's file system, and
//! the model accepts what any server does.

use faultline_kernel::text::Short;
use sqlparser::ast;

use faultline_sql::tree::{Engine, Refusal};

/// The length to which PostgreSQL cuts a name.
pub(super) const MAX_NAME_BYTES: usize = 63;

/// Returns the one form of all spellings of a name.
pub(super) fn stored(text: &str, quote: Option<char>, engine: Engine) -> String {
    let cut = &text[..text.floor_char_boundary(MAX_NAME_BYTES)];
    match (engine, quote) {
        (Engine::MySql, _) => text.to_lowercase(),
        (Engine::Postgres, Some('"')) => cut.to_owned(),
        (Engine::Postgres, _) => cut.to_ascii_lowercase(),
    }
}

/// Does the same for a parsed name.
pub(super) fn stored_name(name: &ast::Ident, engine: Engine) -> String {
    stored(&name.value, name.quote_style, engine)
}

/// Makes a parsed name of a stored one.
pub(super) fn exactly(name: &str) -> ast::Ident {
    ast::Ident::with_quote('"', name)
}

/// Explains why a stored name is not found, if it differs from a known one only in case.
pub(super) fn in_other_case<'k>(
    name: &str,
    known: impl IntoIterator<Item = &'k str>,
) -> Option<Refusal> {
    let meant =
        known.into_iter().find(|known| known.eq_ignore_ascii_case(name) && *known != name)?;
    let parts: Vec<String> = meant.split('.').map(|part| format!("\"{part}\"")).collect();
    Some(Refusal::new(
        "PostgreSQL looks for `{0}` here, and finds only `{1}`: a name keeps its capitals only in double quotes. Write `{2}`.",
        "PostgreSQL 在这里查找的是 `{0}`，但只有 `{1}`：名字只有加上双引号才会保留大写字母。请写成 `{2}`。",
        &[&Short(name).to_string(), meant, &parts.join(".")],
    ))
}
