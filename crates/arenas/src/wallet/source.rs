//! Turns SQL into a [`Recipe`]. The built-in files come already parsed, so the page loads the parser only for other SQL.

use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use faultline_sql::{Engine, Recipe, Refusal};

use super::ARENA;
use crate::built_in::BuiltIn;
use crate::program::{Language, note_awaited};
use crate::settings::Settings;

/// A built-in protocol's SQL.
pub struct File {
    pub name: &'static str,
    pub text: &'static str,
    /// The parsed recipe for PostgreSQL and for MySQL, in the format of [`Recipe::to_bytes`].
    pub read: [&'static [u8]; 2],
}

/// The name of the protocol that runs the user's own SQL.
pub const OWN: &str = "sql";

pub fn files() -> &'static [File] {
    BuiltIn::get().recipes
}

/// Returns the SQL that a protocol of this arena runs. The user's own begins as that of the first protocol.
pub fn text_of<'s>(id: &str, settings: &'s Settings) -> &'s str {
    let file = |name: &str| files().iter().find(|file| file.name == name).map(|file| file.text);
    match settings.program() {
        Some(program) => program.text(),
        None => file(id).or_else(|| file(ARENA.names().first()?.id)).unwrap_or_default(),
    }
}

/// A function that parses SQL for an engine into a recipe's bytes. It returns `None` until the parser is loaded.
type Parser = fn(&str, Engine) -> Option<Vec<u8>>;
type Read = Result<Arc<Recipe>, Refusal>;

static PARSER: OnceLock<Parser> = OnceLock::new();

/// The number of parse results that are cached. A script opens its protocol many times.
const MOST_KEPT: usize = 32;

/// Registers an external SQL parser, for builds that do not include one.
pub fn connect(parser: Parser) {
    let _ = PARSER.set(parser);
}

/// Translates a built-in file into the dialect of `engine`, and returns other SQL unchanged. A separate line for MySQL
/// in the file would shift the line numbers that scripts refer to.
#[cfg(not(target_arch = "wasm32"))]
fn in_dialect(text: &str, engine: Engine) -> String {
    if engine == Engine::MySql && files().iter().any(|file| file.text == text) {
        return text.replace("IF NOT FOUND", "IF ROW_COUNT() = 0");
    }
    text.to_owned()
}

#[cfg(not(target_arch = "wasm32"))]
pub fn parse(text: &str, engine: Engine) -> Option<Result<Recipe, Refusal>> {
    Some(faultline_sql_reader::read(&in_dialect(text, engine), engine))
}

#[cfg(target_arch = "wasm32")]
pub fn parse(text: &str, engine: Engine) -> Option<Result<Recipe, Refusal>> {
    match files().iter().find(|file| file.text == text) {
        Some(file) => Recipe::from_bytes(file.read[engine as usize]),
        None => Recipe::from_bytes(&PARSER.get()?(text, engine)?),
    }
}

/// Tells whether the parser is loaded. Without it, only the built-in files can be read.
pub(crate) fn can_read() -> bool {
    parse("", Engine::Postgres).is_some()
}

/// Parses SQL for an engine, with a cache. Returns `None` if the parser is needed but not loaded.
pub(super) fn recipe(text: &str, engine: Engine) -> Option<Read> {
    static KEPT: Mutex<Vec<(String, Engine, Read)>> = Mutex::new(Vec::new());
    let mut kept = KEPT.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some((.., read)) = kept.iter().find(|it| it.1 == engine && it.0 == text) {
        return Some(read.clone());
    }
    let read = parse(text, engine).map(|read| read.map(Arc::new));
    note_awaited(Language::Sql, read.is_none());
    kept.truncate(MOST_KEPT - 1);
    kept.insert(0, (text.to_owned(), engine, read.clone()?));
    read
}
