//! Turns SQL into a [`Recipe`]. `recipes/parsed.txt` holds the built-in files already parsed, so the page loads the
//! parser only for other SQL.

use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use faultline_sql::{Engine, Recipe, Refusal};

use crate::program::{Language, note_awaited};

/// A file of `recipes/`.
pub struct File {
    pub name: &'static str,
    pub text: &'static str,
    /// The parsed recipe for PostgreSQL and for MySQL, in the format of [`Recipe::to_bytes`].
    #[cfg_attr(
        not(any(test, target_arch = "wasm32")),
        expect(dead_code, reason = "only the page lacks the parser")
    )]
    read: [&'static [u8]; 2],
}

pub static FILES: &[File] = include!(concat!(env!("OUT_DIR"), "/recipes.rs"));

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
    if engine == Engine::MySql && FILES.iter().any(|file| file.text == text) {
        return text.replace("IF NOT FOUND", "IF ROW_COUNT() = 0");
    }
    text.to_owned()
}

#[cfg(not(target_arch = "wasm32"))]
fn parse(text: &str, engine: Engine) -> Option<Result<Recipe, Refusal>> {
    Some(faultline_sql_reader::read(&in_dialect(text, engine), engine))
}

#[cfg(target_arch = "wasm32")]
fn parse(text: &str, engine: Engine) -> Option<Result<Recipe, Refusal>> {
    match FILES.iter().find(|file| file.text == text) {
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

#[cfg(test)]
mod tests {
    use std::{env, fs};

    use super::*;

    fn parsed(file: &File) -> [Vec<u8>; 2] {
        Engine::ALL.map(|engine| Recipe::to_bytes(&parse(file.text, engine).unwrap()))
    }

    #[test]
    fn a_listing_tests_the_row_count_as_its_engine_does() {
        let listing =
            |text, engine| format!("{:?}", parse(text, engine).unwrap().unwrap().listing(0));
        for File { name, text, .. } in FILES {
            let [postgres, mysql] = Engine::ALL.map(|engine| listing(text, engine));
            assert!(!postgres.contains("ROW_COUNT") && !mysql.contains("FOUND"), "{name}");
            assert_eq!(postgres.contains("NOT FOUND"), mysql.contains("ROW_COUNT() = 0"), "{name}");
        }
    }

    #[test]
    fn the_page_has_every_recipe_as_it_is_parsed_today() {
        if env::var_os("UPDATE_GOLDEN").is_some() {
            let lines = FILES.iter().map(|file| {
                let [postgres, mysql] = parsed(file).map(|bytes| bytes.escape_ascii().to_string());
                format!("{} [b\"{postgres}\", b\"{mysql}\"]\n", file.name)
            });
            let path = "src/wallet/recipes/parsed.txt";
            return fs::write(path, lines.collect::<String>()).unwrap();
        }
        for file in FILES {
            let remedy = "UPDATE_GOLDEN=1 cargo test --lib parsed_today";
            assert!(parsed(file) == file.read, "{} is out of date: run `{remedy}`", file.name);
            for (bytes, engine) in file.read.into_iter().zip(Engine::ALL) {
                assert_eq!(Recipe::from_bytes(bytes), parse(file.text, engine), "{}", file.name);
            }
        }
    }
}
