//! Hands lexemes to `sqlparser`, after rewriting the locking clauses that it does not know.

use sqlparser::ast;
use sqlparser::dialect::{Dialect, GenericDialect, PostgreSqlDialect};
use sqlparser::parser::{Parser, ParserError, ParserOptions};
use sqlparser::tokenizer::{Location, Token, TokenWithSpan, Whitespace};

use super::lexer::{Class, Lexeme, after, spelled, unreadable};
use super::{Read, only_in, unmodelled};
use faultline_sql::tree::{Engine, MAX_NESTING, Refusal};

/// The table in `FOR UPDATE OF` and `FOR SHARE OF` that stands for PostgreSQL's weaker lock.
pub(super) const WEAKER: &str = "\0";

/// The most lexemes on one path into an expression. A chain of operators makes a deep tree.
const MAX_CHAIN: usize = 160;
const MAX_RECURSION: usize = 2 * MAX_NESTING + 6;

pub(super) fn too_deep() -> Refusal {
    Refusal::new(
        "This is too deeply nested; the limit is {} levels. Split it up.",
        "这里嵌套太深，最多 {} 层。请拆开来写。",
        &[&MAX_NESTING.to_string()],
    )
}

pub(super) fn too_long() -> Refusal {
    Refusal::new(
        "This expression is too long; the limit is {} words and signs without a comma, and fewer if it repeats its operands. Use `IN (…)` for a chain of OR, or split it up.",
        "这个表达式太长：两个逗号之间最多 {} 个词和符号，操作数被重复使用时更少。一连串 OR 请改用 `IN (…)`，或者拆开来写。",
        &[&MAX_CHAIN.to_string()],
    )
}

/// Bounds the depth of the tree before it is built, so that no recursion over it overflows.
fn check_depth(lexemes: &[Lexeme]) -> Read<()> {
    /// The lexemes since the last comma, the deepest group among them, and the deepest item so far.
    #[derive(Default)]
    struct Group {
        chain: usize,
        inner: usize,
        deepest: usize,
    }
    let (mut outer, mut group) = (Vec::new(), Group::default());
    for lexeme in lexemes {
        if lexeme.is("(") || lexeme.is("[") {
            outer.push(std::mem::take(&mut group));
        } else if lexeme.is(",") && !outer.is_empty() {
            (group.chain, group.inner) = (0, 0);
        } else if lexeme.is(")") || lexeme.is("]") {
            let depth = std::mem::replace(&mut group, outer.pop().unwrap_or_default()).deepest;
            group.inner = group.inner.max(depth);
        } else if lexeme.is(",") {
            group = Group::default();
        } else if !lexeme.is(".") && !lexeme.is("") {
            group.chain += 1;
        }
        group.deepest = group.deepest.max(group.chain + group.inner);
        if outer.len() > MAX_NESTING {
            return Err(too_deep().at(lexeme.line));
        } else if group.deepest > MAX_CHAIN {
            return Err(too_long().at(lexeme.line));
        }
    }
    Ok(())
}

fn token(lexeme: &Lexeme) -> Read<Token> {
    let text = lexeme.text.as_str();
    Ok(match (lexeme.class, text) {
        // Set operations chain across commas, beyond what `check_depth` sees.
        _ if ["UNION", "EXCEPT", "INTERSECT", "MINUS"].iter().any(|word| lexeme.is(word)) => {
            return unmodelled(text);
        }
        (Class::Word, _) => Token::make_word(text, None),
        (Class::Quoted(quote), _) => Token::make_word(text, Some(quote)),
        (Class::Text, _) => Token::SingleQuotedString(text.to_owned()),
        (Class::Number, _) => Token::Number(text.to_owned(), false),
        (Class::Variable, _) => Token::Placeholder(lexeme.spelling()),
        // What is left of a value that has a stand-in.
        (Class::Sign, "") => Token::Whitespace(Whitespace::Space),
        (Class::Sign, "(") => Token::LParen,
        (Class::Sign, ")") => Token::RParen,
        (Class::Sign, ",") => Token::Comma,
        (Class::Sign, ".") => Token::Period,
        (Class::Sign, "=") => Token::Eq,
        (Class::Sign, "<>" | "!=") => Token::Neq,
        (Class::Sign, "<") => Token::Lt,
        (Class::Sign, "<=") => Token::LtEq,
        (Class::Sign, "<=>") => Token::Spaceship,
        (Class::Sign, ">") => Token::Gt,
        (Class::Sign, ">=") => Token::GtEq,
        (Class::Sign, "+") => Token::Plus,
        (Class::Sign, "-") => Token::Minus,
        (Class::Sign, "*") => Token::Mul,
        (Class::Sign, "/") => Token::Div,
        (Class::Sign, "%") => Token::Mod,
        (Class::Sign, "||") => Token::StringConcat,
        (Class::Sign, "=>") => Token::RArrow,
        (Class::Sign, "::") => Token::DoubleColon,
        _ => return unmodelled(text),
    })
}

/// Makes a token of SQL that is only checked, and so may have arrays and text in dollar quotes.
fn any_token(lexeme: &Lexeme) -> Read<Token> {
    match lexeme.class {
        Class::Body => Ok(Token::SingleQuotedString(String::new())),
        _ if lexeme.is("[") => Ok(Token::LBracket),
        _ if lexeme.is("]") => Ok(Token::RBracket),
        _ => token(lexeme),
    }
}

type MakeToken = fn(&Lexeme) -> Read<Token>;

/// Makes tokens whose column is their lexeme's place, from 1.
fn tokens(lexemes: &[Lexeme], engine: Engine, token: MakeToken) -> Read<Vec<TokenWithSpan>> {
    const REWRITTEN: [(&str, Engine, &str); 3] = [
        ("FOR NO KEY UPDATE", Engine::Postgres, "FOR UPDATE OF \0"),
        ("FOR KEY SHARE", Engine::Postgres, "FOR SHARE OF \0"),
        ("LOCK IN SHARE MODE", Engine::MySql, "FOR SHARE"),
    ];
    let (mut tokens, mut rest) = (Vec::new(), lexemes);
    while let Some(first) = rest.first() {
        let place = Location::new(first.line.into(), (lexemes.len() - rest.len() + 1) as u64);
        let mut push = |token| tokens.push(TokenWithSpan::at(token, place, place));
        match REWRITTEN.iter().find_map(|rule| Some((rule, after(rest, rule.0)?))) {
            Some(((phrase, owner, words), later)) => {
                only_in(*owner, engine, phrase).map_err(|refusal| refusal.at(first.line))?;
                words.split(' ').for_each(|word| push(Token::make_word(word, None)));
                // A locking read has one table, so naming it adds nothing.
                let earlier = &lexemes[..lexemes.len() - rest.len()];
                rest = match after(later, "OF") {
                    Some([table, later @ ..])
                        if earlier.iter().any(|name| name.text == table.text) =>
                    {
                        later
                    }
                    _ => later,
                };
            }
            None => {
                push(token(first).map_err(|refusal| refusal.at(first.line))?);
                rest = &rest[1..];
            }
        }
    }
    Ok(tokens)
}

fn parse<T>(
    lexemes: &[Lexeme],
    engine: Engine,
    token: MakeToken,
    rule: fn(&mut Parser) -> Result<T, ParserError>,
) -> Read<T> {
    check_depth(lexemes)?;
    // The generic dialect has all that is modelled, except `INSERT INTO t AS alias`.
    let has_alias = engine == Engine::Postgres
        && matches!(after(lexemes, "INSERT INTO"), Some([_, next, ..]) if next.is("AS"));
    let dialect: &dyn Dialect = if has_alias { &PostgreSqlDialect {} } else { &GenericDialect };
    let mut parser = Parser::new(dialect)
        .with_recursion_limit(MAX_RECURSION)
        .with_options(ParserOptions::new().with_trailing_commas(false))
        .with_tokens_with_locations(tokens(lexemes, engine, token)?);
    let column = match rule(&mut parser) {
        Ok(tree) if parser.peek_token_ref().token == Token::EOF => return Ok(tree),
        Ok(_) => Some(parser.peek_token_ref().span.start.column as usize),
        Err(ParserError::RecursionLimitExceeded) => return Err(too_deep()),
        Err(error) => {
            error.to_string().rsplit_once("Column: ").and_then(|(_, column)| column.parse().ok())
        }
    };
    let near = &lexemes[column.unwrap_or(usize::MAX).min(lexemes.len()).saturating_sub(1)..];
    let line = near.first().map_or(0, |lexeme| lexeme.line);
    unreadable(&spelled(&near[..near.len().min(4)])).map_err(|refusal| refusal.at(line))
}

pub(super) fn statement(lexemes: &[Lexeme], engine: Engine) -> Read<ast::Statement> {
    parse(lexemes, engine, token, |parser| parser.parse_statement())
}

pub(super) fn expression(lexemes: &[Lexeme], engine: Engine) -> Read<ast::Expr> {
    parse(lexemes, engine, token, |parser| parser.parse_expr())
}

pub(super) fn any_statement(lexemes: &[Lexeme], engine: Engine) -> Read<ast::Statement> {
    parse(lexemes, engine, any_token, |parser| parser.parse_statement())
}

pub(super) fn any_expression(lexemes: &[Lexeme], engine: Engine) -> Read<ast::Expr> {
    parse(lexemes, engine, any_token, |parser| parser.parse_expr())
}
