//! Turns statements as applications have them into plain SQL. Every line keeps its number.
//!
//! The text passes through `terminal`, `log`, `mapper` and `placeholders`. On the lexemes, `arguments` binds
//! the placeholders that are left, and `gaps` finds what the application did but the paste does not show.

mod arguments;
mod bound;
mod gaps;
mod log;
mod log_line;
mod mapper;
mod placeholders;
mod scanner;
mod terminal;

use super::Read;
use super::lexer::Lexeme;
use faultline_sql::tree::Engine;

/// The lines that did not come as plain SQL.
#[derive(Default)]
pub(super) struct Origins {
    /// Statements of a log.
    logged: Vec<u32>,
    /// Statements whose source does not show `BEGIN` and `COMMIT`.
    unframed: Vec<u32>,
    placeholders: Vec<u32>,
    /// Comments `-- values:` that a statement has taken.
    values: Vec<u32>,
    /// Comments `-- values:` that belong to no placeholders.
    stray_values: Vec<u32>,
}

impl Origins {
    /// Tells whether a statement comes from a log or a mapper.
    pub(super) fn is_from_application(&self, statement: &[Lexeme]) -> bool {
        statement.iter().any(|lexeme| {
            self.logged.contains(&lexeme.line) || self.unframed.contains(&lexeme.line)
        })
    }

    /// Does the part of the cleaning that needs lexemes.
    pub(super) fn complete(&self, lexemes: &mut [Lexeme], engine: Engine) -> Read<()> {
        log::shorten_stored_times(lexemes, &self.logged);
        arguments::bind(lexemes, self, engine)
    }
}

/// Returns the plain SQL for one engine.
pub(super) fn cleaned(text: &str, engine: Engine) -> Read<(String, Origins)> {
    let mut origins = Origins::default();
    let (text, bound) = log::statements(&terminal::cleaned(text, engine), engine, &mut origins)?;
    let text = mapper::statements(&text, engine, &mut origins)?;
    Ok((placeholders::filled(&text, &bound, engine, &mut origins)?, origins))
}

fn is_among(word: &str, words: &str) -> bool {
    words.split(' ').any(|known| known.eq_ignore_ascii_case(word))
}

/// Tells whether `text` begins like `form`, in which 0 stands for any digit.
fn begins_like(text: &str, form: &str) -> bool {
    let fits = |(byte, form): (u8, u8)| byte == form || form == b'0' && byte.is_ascii_digit();
    text.len() >= form.len() && text.bytes().zip(form.bytes()).all(fits)
}
