//! Respells the operators and literals that only uncomputed values may have, so that `sqlparser` reads them.

use super::super::lexer::{Class, Lexeme, blank, is_any};
use faultline_sql::tree::Engine;

const POSTGRES: &str = "-> ->> #> #>> @> <@ && @@ ~ ~* !~ !~* ~~ !~~ ~~* !~~* ^ & | << >> <->";
const MYSQL: &str = "-> ->> <=> && ^ & | << >>";
/// The words that a quoted literal may follow, and that `sqlparser` does not know there.
const PREFIXES: &str = "b x n _binary _utf8 _utf8mb3 _utf8mb4 _latin1 _ascii inet cidr point money";

/// Writes each such operator as `||`, since only its two operands matter. Every lexeme keeps its place.
pub(crate) fn with_plain_operators(value: &[Lexeme], engine: Engine) -> Vec<Lexeme> {
    let (mut plain, is_mysql) = (value.to_vec(), engine == Engine::MySql);
    for nth in 0..plain.len() {
        let (first, next) = (&plain[nth], value.get(nth + 1));
        let is_word_operator =
            is_mysql && (first.is("DIV") || first.is("MOD") && !next.is_some_and(|to| to.is("(")));
        let length = operator_length(&plain[nth..], if is_mysql { MYSQL } else { POSTGRES });
        if let Some(length) = length.or(is_word_operator.then_some(1)) {
            blank(&mut plain[nth..][..length]);
            plain[nth].text = "||".to_owned();
        } else if let Some(text) = next
            && text.class == Class::Text
        {
            // PostgreSQL joins two literals only across a line break.
            let is_joined = first.class == Class::Text && (is_mysql || first.line < text.line);
            if is_joined || is_any(first, PREFIXES) {
                blank(&mut plain[nth..=nth]);
            }
        }
    }
    plain
}

/// Counts the lexemes of the longest of `operators` that `rest` begins with.
fn operator_length(rest: &[Lexeme], operators: &str) -> Option<usize> {
    let (mut spelling, mut longest) = (String::new(), None);
    for (nth, sign) in rest.iter().enumerate().take(4) {
        if sign.class != Class::Sign || sign.is("") || nth > 0 && sign.follows_space {
            break;
        }
        spelling += &sign.text;
        if operators.split(' ').any(|operator| operator == spelling) {
            longest = Some(nth + 1);
        }
    }
    longest
}
