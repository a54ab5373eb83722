//! Splits text into lexemes. Comments go, except our `-- transaction:`, `-- run:` and `-- never:`.

use super::{Read, compound, dump, identifier, refuse, unmodelled};
use faultline_sql::tree::{Engine, Refusal};

/// The name under which `ROW_COUNT()` is a variable.
pub(super) const ROW_COUNT_NAME: &str = "ROW_COUNT()";

/// The last word of a `-- run:` line whose call is meant to commit nothing, or to fail.
pub(super) const DECLINED: &str = "declined";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Section {
    Transaction,
    Run,
    Never,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Class {
    Word,
    /// A name in double or back quotes.
    Quoted(char),
    Text,
    /// Text in dollar quotes, such as a function's body.
    Body,
    Number,
    /// `:name`, `@name` or MyBatis's `#{name}`. The text of `$1` is its number, and that of `?` itself.
    Variable,
    Sign,
    /// One of our comment lines; the text is what follows its colon.
    Directive(Section),
}

#[derive(Clone, Debug)]
pub(super) struct Lexeme {
    pub class: Class,
    /// Without quotes or sigil.
    pub text: String,
    pub line: u32,
    pub follows_space: bool,
    /// Whether this is `@name` in MySQL, which the server keeps and not the application.
    pub is_user_variable: bool,
    /// The sign that a variable is quoted with: `@` if it was written so, or else `:`.
    pub sigil: char,
    /// Whether this belongs to an `INTO` or a `RETURNING` that stands for MySQL's `@name := …`.
    pub is_implied: bool,
    /// The engine whose rule for names applies.
    pub engine: Engine,
}

impl Lexeme {
    /// Tells whether this is a certain keyword or sign.
    pub(super) fn is(&self, text: &str) -> bool {
        matches!(self.class, Class::Word | Class::Sign) && self.text.eq_ignore_ascii_case(text)
    }

    pub(super) fn is_positional(&self) -> bool {
        self.class == Class::Variable && (self.text == "?" || self.text.parse::<usize>().is_ok())
    }

    pub(super) fn spelling(&self) -> String {
        match self.class {
            Class::Quoted(quote) => format!("{quote}{}{quote}", self.text),
            Class::Text => format!("'{}'", self.text.replace('\'', "''").replace('\n', " ")),
            Class::Body => "$$…$$".to_owned(),
            Class::Variable => format!("{}{}", self.sigil, self.text),
            _ => self.text.clone(),
        }
    }
}

/// Tells whether a lexeme is one of the space-separated `words`.
pub(super) fn is_any(lexeme: &Lexeme, words: &str) -> bool {
    words.split(' ').any(|word| lexeme.is(word))
}

/// Returns a word or a quoted name as the server stores it.
pub(super) fn word(lexeme: &Lexeme) -> Option<String> {
    let quote = match lexeme.class {
        Class::Word => None,
        Class::Quoted(quote) => Some(quote),
        _ => return None,
    };
    Some(identifier::stored(&lexeme.text, quote, lexeme.engine))
}

/// Returns what follows `phrase`, if the lexemes begin with its words.
pub(super) fn after<'l>(lexemes: &'l [Lexeme], phrase: &str) -> Option<&'l [Lexeme]> {
    phrase.split(' ').try_fold(lexemes, |rest, word| rest.first()?.is(word).then(|| &rest[1..]))
}

pub(super) fn is_phrase(lexemes: &[Lexeme], phrase: &str) -> bool {
    after(lexemes, phrase).is_some_and(<[Lexeme]>::is_empty)
}

/// Writes lexemes on one line.
pub(super) fn spelled(lexemes: &[Lexeme]) -> String {
    let mut text = String::new();
    for lexeme in lexemes {
        if lexeme.follows_space && !text.is_empty() {
            text.push(' ');
        }
        text += &lexeme.spelling();
    }
    text
}

/// Splits at semicolons, of which the last may be missing. A routine or a trigger stays whole.
pub(super) fn statements(lexemes: &[Lexeme]) -> Vec<&[Lexeme]> {
    let (mut statements, mut rest) = (Vec::new(), lexemes);
    while !rest.is_empty() {
        let (statement, later) = rest.split_at(compound::statement_length(rest));
        statements.extend((!statement.is_empty()).then_some(statement));
        rest = later.get(1..).unwrap_or_default();
    }
    statements
}

/// Maps full-width forms and curly quotes to ASCII.
pub(super) fn plain(letter: char) -> char {
    match letter {
        '\u{ff01}'..='\u{ff5e}' => char::from((letter as u32 - 0xfee0) as u8),
        '‘' | '’' => '\'',
        '“' | '”' => '"',
        '−' => '-',
        _ => letter,
    }
}

pub(super) fn is_in_word(letter: char) -> bool {
    letter.is_alphanumeric() || letter == '_'
}

/// Recognises a directive in a comment. A call without its colon counts, lest it be lost.
pub(super) fn directive(comment: &str) -> Option<(Section, &str)> {
    let comment = comment.trim_start_matches(['-', '#']).trim();
    let (word, rest) = comment.split_at(comment.find(|it: char| !it.is_ascii_alphabetic())?);
    let section = match word.to_ascii_lowercase().as_str() {
        "transaction" => Section::Transaction,
        "run" => Section::Run,
        "never" => Section::Never,
        _ => return None,
    };
    let name = rest.trim_start();
    let is_call = name.len() < rest.len()
        && name.starts_with(is_in_word)
        && name.trim_start_matches(is_in_word).starts_with(['(', '（'])
        && name.trim_end_matches(DECLINED).trim_end().ends_with([')', '）']);
    Some((section, name.strip_prefix([':', '：']).or(is_call.then_some(name))?.trim()))
}

/// Splits the lexemes of a `-- run:` line into the call, and whether it is marked as [declined](DECLINED).
pub(super) fn marked_call(line: &[Lexeme]) -> (&[Lexeme], bool) {
    let end = line.iter().rposition(|lexeme| !lexeme.is(";")).map_or(0, |last| last + 1);
    match &line[..end] {
        [call @ .., mark] if mark.is(DECLINED) && !call.is_empty() => (call, true),
        _ => (line, false),
    }
}

struct Lexer<'t> {
    rest: &'t str,
    engine: Engine,
    is_in_statement: bool,
    /// The end of a statement, as MySQL's `DELIMITER` has set it.
    delimiter: &'t str,
    /// Whether the text is inside `/*!40101 … */`, which MySQL runs.
    is_versioned: bool,
}

impl<'t> Lexer<'t> {
    fn peek(&self, nth: usize) -> char {
        self.rest.chars().nth(nth).map_or('\0', plain)
    }

    fn next(&mut self) -> Option<char> {
        let letter = self.rest.chars().next()?;
        self.rest = &self.rest[letter.len_utf8()..];
        Some(letter)
    }

    fn take_while(&mut self, test: impl Fn(char) -> bool) -> &'t str {
        let taken;
        (taken, self.rest) =
            self.rest.split_at(self.rest.find(|it| !test(it)).unwrap_or(self.rest.len()));
        taken
    }

    fn word(&mut self) -> String {
        self.take_while(is_in_word).chars().map(plain).collect()
    }

    /// Reads a string or a quoted name. Within straight quotes, curly ones are only text.
    fn quoted(&mut self) -> Read<String> {
        let is_mysql = self.engine == Engine::MySql;
        let has_escapes = !self.take_while(char::is_alphabetic).is_empty() || is_mysql;
        let opening = self.next().unwrap_or('\'');
        let closes = |it: char| it == opening || !opening.is_ascii() && plain(it) == plain(opening);
        let mut text = String::new();
        while let Some(letter) = self.next() {
            if closes(letter) && !self.rest.starts_with(closes) {
                return Ok(text);
            }
            text.push(match letter {
                _ if closes(letter) => self.next().map_or(letter, plain),
                // MySQL keeps this backslash, for `LIKE`.
                '\\' if is_mysql && self.rest.starts_with(['%', '_']) => letter,
                '\\' if has_escapes && opening != '`' => match self.next() {
                    Some('n') => '\n',
                    Some('r') => '\r',
                    Some('t') => '\t',
                    Some('b') => '\u{8}',
                    Some('0') if is_mysql => '\0',
                    Some('Z') if is_mysql => '\u{1a}',
                    Some('f') if !is_mysql => '\u{c}',
                    Some('v') if !is_mysql => '\u{b}',
                    Some(escaped @ ('\\' | '\'' | '"')) => escaped,
                    other => return unmodelled(format!("\\{}", other.unwrap_or(' '))),
                },
                _ => letter,
            });
        }
        refuse(
            "The quote {} is never closed. Close it.",
            "引号 {} 没有闭合。请补上另一半。",
            &[&opening.to_string()],
        )
    }

    fn block_comment(&mut self) -> Read<()> {
        match self.rest.get(2..).and_then(|rest| rest.split_once("*/")) {
            Some((comment, _)) if self.engine == Engine::MySql && dump::is_run(comment) => {
                (self.rest, self.is_versioned) = (&self.rest["/*!40101".len()..], true);
                Ok(())
            }
            // MySQL runs these, except MariaDB's mark for its own client.
            Some((comment, _))
                if comment.starts_with(['!', '+']) && !comment.starts_with("!999999") =>
            {
                unmodelled(format!("/*{comment}*/"))
            }
            Some((comment, _)) if self.engine == Engine::Postgres && comment.contains("/*") => {
                refuse(
                    "PostgreSQL nests comments, which is not modelled. Remove the inner /*.",
                    "PostgreSQL 的注释可以嵌套，模型不支持。请删掉里面的 /*。",
                    &[],
                )
            }
            Some((_, rest)) => {
                self.rest = rest;
                Ok(())
            }
            None => refuse(
                "The comment /* is never closed. Add */.",
                "注释 /* 没有闭合。请加上 */。",
                &[],
            ),
        }
    }

    /// Reads a lexeme, or passes a space or a comment.
    fn lexeme(&mut self) -> Read<Option<(Class, String)>> {
        if let Some(rest) = self.rest.strip_prefix(self.delimiter) {
            self.rest = rest;
            return Ok(Some((Class::Sign, ";".to_owned())));
        } else if !self.is_in_statement
            && let Some(change) = compound::delimiter(self.rest)
        {
            (self.delimiter, self.rest) = change;
            return Ok(None);
        } else if let Some((body, rest)) = compound::dollar_quoted(self.rest)? {
            self.rest = rest;
            return Ok(Some((Class::Body, body.to_owned())));
        }
        Ok(Some(match (self.peek(0), self.peek(1)) {
            (space, _) if space.is_whitespace() => {
                self.next();
                return Ok(None);
            }
            ('*', '/') if self.is_versioned => {
                (_, _, self.is_versioned) = (self.next(), self.next(), false);
                return Ok(None);
            }
            ('E' | 'e', '\'') if self.engine == Engine::Postgres => (Class::Text, self.quoted()?),
            ('#', '>') if self.engine == Engine::Postgres && self.is_in_statement => {
                (Class::Sign, self.take_while(|sign| "#>".contains(plain(sign))).to_owned())
            }
            ('/', '*') => return self.block_comment().map(|()| None),
            ('#', '{') => {
                let name =
                    self.take_while(|it| it != '}' && it != '\n').trim_start_matches(['#', '{']);
                self.rest = self.rest.strip_prefix('}').unwrap_or(self.rest);
                // As in `#{order.id,jdbcType=BIGINT}`.
                let path = name.split([',', ':']).next().unwrap_or(name);
                (Class::Variable, path.trim().replace('.', "_").to_lowercase())
            }
            // Blogs turn both `--` and a minus into a dash, so inside a statement a dash is unclear.
            (first @ ('#' | '–' | '—'), _) | (first @ '-', '-') => {
                // In PostgreSQL, `#` is an operator.
                let is_comment = first == '-' || first == '#' && self.engine == Engine::MySql;
                self.next();
                match directive(self.take_while(|it| it != '\n')) {
                    Some((section, text)) => (Class::Directive(section), text.to_owned()),
                    None if is_comment || !self.is_in_statement => return Ok(None),
                    None => return unreadable(&first.to_string()),
                }
            }
            ('\'', _) => (Class::Text, self.quoted()?),
            (quote @ ('"' | '`'), _) => (Class::Quoted(quote), self.quoted()?),
            (sigil @ (':' | '@'), letter) if letter.is_alphabetic() || letter == '_' => {
                self.next();
                // MySQL's names of variables may have dots and dollars.
                let name =
                    self.take_while(|it| is_in_word(it) || sigil == '@' && ".$".contains(it));
                (Class::Variable, name.chars().map(plain).collect::<String>().to_lowercase())
            }
            ('.', '.') => (Class::Sign, self.take_while(|it| plain(it) == '.').to_owned()),
            ('0'..='9', _) | ('.', '0'..='9') => {
                // Two dots stand between the bounds of a `FOR`.
                let start = self.rest;
                let whole = self.take_while(|it| is_in_word(it) || it == '.');
                let number;
                (number, self.rest) = start.split_at(whole.find("..").unwrap_or(whole.len()));
                (Class::Number, number.chars().map(plain).collect())
            }
            (letter, _) if is_in_word(letter) => (Class::Word, self.word()),
            ('?', _) | ('$', '0'..='9') => {
                self.next();
                let number = self.take_while(|digit| digit.is_ascii_digit());
                (Class::Variable, if number.is_empty() { "?" } else { number }.to_owned())
            }
            (first, second) => {
                let pair = String::from_iter([first, second]);
                let is_pair =
                    ["<>", "!=", "<=", ">=", "||", "::", ":=", "->", "=>"].contains(&pair.as_str());
                let sign = match is_pair {
                    true if pair == "<=" && self.peek(2) == '>' => "<=>".to_owned(),
                    true => pair,
                    false => first.to_string(),
                };
                sign.chars().for_each(|_| _ = self.next());
                // PostgreSQL reads these with the sign after them as one operator, which it lacks.
                let (next, is_greedy) = (self.peek(0), ["!=", "%", "||"].contains(&sign.as_str()));
                if self.engine == Engine::Postgres
                    && is_greedy
                    && "+-".contains(next)
                    && self.peek(1) != '-'
                {
                    return unreadable(&format!("{sign}{next}"));
                }
                (Class::Sign, sign)
            }
        }))
    }
}

pub(super) fn unreadable<T>(near: &str) -> Read<T> {
    refuse(
        "The SQL cannot be read at `{}`. Check the spelling, and the comma or semicolon before it.",
        "SQL 在 `{}` 处无法解析。请检查拼写，以及前面是否漏了逗号或分号。",
        &[&faultline_kernel::text::Short(near).to_string()],
    )
}

/// Refuses SQL at the start of `rest`.
pub(super) fn unexpected<T>(rest: &[Lexeme]) -> Read<T> {
    let Some(first) = rest.first() else { return unreadable("END") };
    unreadable(&spelled(&rest[..rest.len().min(4)])).map_err(|refusal| refusal.at(first.line))
}

/// Turns lexemes into spaces, so that the others keep their places.
pub(super) fn blank(lexemes: &mut [Lexeme]) {
    for lexeme in lexemes {
        (lexeme.class, lexeme.text) = (Class::Sign, String::new());
    }
}

/// Makes `SET name` of MySQL's `SET @@name`, `SET @@session.name` and `SET SESSION autocommit`.
fn respell_setting(lexemes: &mut Vec<Lexeme>) {
    let [.., set, scope, name] = &lexemes[..] else { return };
    let text = match name.text.split_once('.') {
        Some(("session" | "local", own)) => own,
        _ => &name.text,
    };
    let is_own = scope.is("@") && name.class == Class::Variable && !text.contains('.')
        || is_any(scope, "SESSION LOCAL") && name.is("autocommit");
    if set.is("SET") && is_own {
        let plain = Lexeme {
            class: Class::Word,
            text: text.to_owned(),
            is_user_variable: false,
            ..scope.clone()
        };
        lexemes.splice(lexemes.len() - 2.., [plain]);
    }
}

pub(super) fn lexemes(text: &str, engine: Engine) -> Read<Vec<Lexeme>> {
    let mut lexer =
        Lexer { rest: text, engine, is_in_statement: false, delimiter: ";", is_versioned: false };
    let (mut lexemes, mut line, mut follows_space) = (Vec::<Lexeme>::new(), 1, false);
    while !lexer.rest.is_empty() {
        let before = lexer.rest;
        let found = lexer.lexeme().map_err(|refusal: Refusal| refusal.at(line))?;
        let is_space = found.is_none();
        let sigil = if before.starts_with(['@', '＠']) { '@' } else { ':' };
        let is_user_variable = engine == Engine::MySql && sigil == '@';
        let lexeme = |(class, text)| Lexeme {
            class,
            text,
            line,
            follows_space,
            is_user_variable,
            sigil,
            is_implied: false,
            engine,
        };
        lexemes.extend(found.map(lexeme));
        if let [.., name, open, close] = &mut lexemes[..]
            && name.is("ROW_COUNT")
            && open.is("(")
            && close.is(")")
        {
            (name.class, name.text) = (Class::Variable, ROW_COUNT_NAME.to_owned());
            lexemes.truncate(lexemes.len() - 2);
        }
        // Elsewhere in MySQL, `:=` is another spelling of the `=` in a `SET`.
        if let [.., target, sign] = &mut lexemes[..]
            && engine == Engine::MySql
            && sign.is(":=")
            && target.class != Class::Variable
        {
            sign.text = "=".to_owned();
        }
        compound::split_label(&mut lexemes);
        respell_setting(&mut lexemes);
        follows_space = is_space;
        let ends_statement = |it: &Lexeme| it.is(";") || matches!(it.class, Class::Directive(_));
        lexer.is_in_statement = !lexemes.last().is_none_or(ends_statement);
        line += before[..before.len() - lexer.rest.len()].matches('\n').count() as u32;
    }
    Ok(lexemes)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn respelled(text: &str) -> String {
        spelled(&lexemes(text, Engine::MySql).unwrap())
    }

    #[test]
    fn unusual_spaces_separate() {
        assert_eq!(respelled("a\u{a0}b\u{3000}c"), "a b c");
    }

    #[test]
    fn full_width_signs_are_plain_outside_strings() {
        assert_eq!(respelled("f（1，'好，'）；"), "f(1,'好，');");
    }

    #[test]
    fn curly_quotes_quote() {
        assert_eq!(respelled("‘paid’ “a” 'it’s'"), "'paid' \"a\" 'it’s'");
    }

    #[test]
    fn comments_go() {
        assert_eq!(respelled("a # b\nc /* d\n; */ e -- f\n#{G}"), "a c e :g");
    }

    #[test]
    fn strings_hide_semicolons_and_dashes() {
        let found = lexemes("a 'b; -- c''d\\'' ; e", Engine::MySql).unwrap();
        assert_eq!(statements(&found).len(), 2);
        assert_eq!(found[1].text, "b; -- c'd'");
    }

    #[test]
    fn directives_may_be_loose() {
        for line in ["-- run: f(1)", "--RUN :f(1) ", "  #  Run：f(1)", "– run: f(1)", "-- run f(1)"]
        {
            let found = &lexemes(line, Engine::Postgres).unwrap()[0];
            assert_eq!(
                (found.class, found.text.as_str()),
                (Class::Directive(Section::Run), "f(1)")
            );
        }
        assert_eq!(respelled("-- run this first\n-- Transaction 1: Alice"), "");
    }

    #[test]
    fn a_dash_between_statements_is_a_comment() {
        assert_eq!(respelled("— first\na; – then\n— last\nb"), "a; b");
    }

    #[test]
    fn a_variable_of_mysql_may_have_dots() {
        assert_eq!(lexemes("@payer.funds-1", Engine::MySql).unwrap()[0].text, "payer.funds");
    }

    #[test]
    fn a_dash_for_a_minus_is_no_comment() {
        assert_eq!(lexemes("\nbalance – 100", Engine::Postgres).unwrap_err().line, 2);
    }
}
