//! Turns SQL into a [`Recipe`]. The built-in files were read when this program was built, so the page loads the parser only
//! for other SQL.

use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use crate::protocols::program::{Language, note_awaited};
use crate::sql::{Engine, Recipe, Refusal};

/// A file of `recipes/`.
pub struct File {
    pub name: &'static str,
    pub text: &'static str,
    /// For PostgreSQL and for MySQL, as [`Recipe::to_bytes`] writes it.
    read: [&'static [u8]; 2],
}

pub static FILES: &[File] = include!(concat!(env!("OUT_DIR"), "/recipes.rs"));

/// Reads a text for an engine, to the bytes of its recipe. `None` while the parser has not been loaded.
type Parser = fn(&str, Engine) -> Option<Vec<u8>>;
type Read = Result<Arc<Recipe>, Refusal>;

static PARSER: OnceLock<Parser> = OnceLock::new();

/// The number of readings that are kept. A script opens its protocol again and again.
const MOST_KEPT: usize = 32;

/// Has SQL read by a parser that is not part of this program.
pub fn connect(parser: Parser) {
    let _ = PARSER.set(parser);
}

fn parse(text: &str, engine: Engine) -> Option<Result<Recipe, Refusal>> {
    if let Some(file) = FILES.iter().find(|file| file.text == text) {
        return Recipe::from_bytes(file.read[engine as usize]);
    }
    if cfg!(target_arch = "wasm32") {
        Recipe::from_bytes(&PARSER.get()?(text, engine)?)
    } else {
        Some(crate::sql::read(text, engine))
    }
}

/// Tells whether any SQL can be read now.
pub(crate) fn can_read() -> bool {
    parse("", Engine::Postgres).is_some()
}

/// Reads SQL for an engine. `None` if that takes a parser which has not been loaded.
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
