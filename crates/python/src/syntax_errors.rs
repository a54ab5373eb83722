//! Turns the parser's first error into advice for the program's author.

use ruff_python_ast::token::{TokenKind, Tokens};
use ruff_python_parser::{ParseError, ParseErrorType};
use ruff_text_size::Ranged;

use crate::hints;

/// The spellings of other languages, each with what to do if a line that cannot be read has it.
const HABITS: [(&str, &str); 5] = [
    ("&&", "write `and` instead of `&&`"),
    ("||", "write `or` instead of `||`"),
    ("else if ", "write `elif` instead of `else if`"),
    ("print \"", "`print` needs parentheses: print(…)"),
    ("print '", "`print` needs parentheses: print(…)"),
];

/// Returns the advice, and the offset that it is about.
pub(super) fn explain(text: &str, error: &ParseError, tokens: &Tokens) -> (String, u32) {
    let offset = u32::from(error.location.start());
    let (before, rest) = text.split_at_checked(offset as usize).unwrap_or((text, ""));
    let start = before.rfind('\n').map_or(0, |end| end + 1);
    let line = text[start..].lines().next().unwrap_or_default().trim();
    let mut signs = rest.chars().take_while(|sign| *sign != '\n');
    if let Some((sign, instead)) =
        signs.find_map(|sign| Some((sign, hints::instead_of_sign(sign)?)))
    {
        return (format!("type '{instead}' instead of '{sign}'"), offset);
    }
    let why = match &error.error {
        // A string that is not closed swallows brackets.
        ParseErrorType::Lexical(_) | ParseErrorType::FStringError(_) => error.error.to_string(),
        _ if let Some(unmatched) = unmatched_bracket(text, tokens).filter(|(_, at)| *at <= offset) => {
            return unmatched;
        }
        _ if let Some((_, advice)) = HABITS.iter().find(|(habit, _)| line.contains(habit)) => {
            (*advice).into()
        }
        _ if line.starts_with("//") => "a comment begins with `#`, not with `//`".into(),
        _ if line.ends_with('{') => {
            "a Python block begins with `:` and is indented; code of another language cannot run here".into()
        }
        ParseErrorType::ExpectedToken { expected: TokenKind::Colon, found: TokenKind::Equal } => {
            "to compare, write `==` instead of `=`".into()
        }
        ParseErrorType::ExpectedToken { expected, found: TokenKind::Newline } => {
            format!("{expected} is missing at the end of the line")
        }
        ParseErrorType::ExpectedToken { expected, .. } if error.location.is_empty() => {
            format!("{expected} is missing")
        }
        ParseErrorType::ExpectedToken { expected, .. } => {
            let found = text.get(error.location.to_std_range()).unwrap_or_default();
            format!("{expected} is missing before `{}`", String::from_iter(found.chars().take(20)))
        }
        ParseErrorType::UnexpectedIndentation => "this line is indented too far".into(),
        other => other.to_string(),
    };
    (why, offset)
}

/// Finds the first bracket that has no partner. The parser notices an open one only some lines later.
fn unmatched_bracket(text: &str, tokens: &Tokens) -> Option<(String, u32)> {
    let mut open: Vec<(&str, u32)> = Vec::new();
    for token in tokens.iter() {
        let (sign, at) = (text.get(token.range().to_std_range())?, u32::from(token.start()));
        match token.kind() {
            TokenKind::Lpar | TokenKind::Lsqb | TokenKind::Lbrace => open.push((sign, at)),
            TokenKind::Rpar | TokenKind::Rsqb | TokenKind::Rbrace => match (open.pop(), sign) {
                (Some(("(", _)), ")") | (Some(("[", _)), "]") | (Some(("{", _)), "}") => {}
                (Some((opening, _)), _) => {
                    return Some((format!("`{opening}` is closed with `{sign}`"), at));
                }
                (None, _) => return Some((format!("`{sign}` closes nothing"), at)),
            },
            _ => {}
        }
    }
    open.first().map(|(sign, at)| (format!("`{sign}` is never closed"), *at))
}
