//! Takes the statements out of a log, and ends each with a semicolon.

use super::super::lexer::{Class, Lexeme, directive};
use super::bound::{self, Bound};
use super::log_line::{self, Line, Source, first_word};
use super::scanner::{COMMENT, Scanner};
use super::{Engine, Origins, Read, begins_like, is_among};
use faultline_sql::tree::Refusal;

/// A statement of a log. Its lines count from 0.
struct Entry {
    source: Source,
    first: usize,
    last: usize,
    /// The end of the code in the last line.
    end: usize,
    /// The code in capitals, with single spaces.
    code: String,
    is_open: bool,
    bound: Bound,
}

impl Entry {
    /// Tells whether a line without a prefix is the user's own, rather than more of this statement.
    fn ends_before(&self, line: &str) -> bool {
        let start = line.trim_start().to_uppercase();
        let word = first_word(line);
        let is_marker = start.starts_with(['-', '#']) && directive(&start).is_some();
        let is_own = is_among(word, "BEGIN COMMIT ROLLBACK SAVEPOINT RETURN CALL ELSIF ELSEIF")
            || ["IF ", "END IF", "SET :", "SET @"].iter().any(|phrase| start.starts_with(phrase))
            || is_among(word, "ELSE") && !self.code.contains("CASE ")
            || is_among(word, "INSERT UPDATE DELETE")
                && ![" FOR ", " KEY ", " DO "].iter().any(|end| self.code.ends_with(end))
            || ["BEGIN ", "COMMIT ", "ROLLBACK "].contains(&self.code.as_str());
        is_marker || is_own && !self.code.is_empty()
    }

    /// Adds a line, and returns it without the log's suffix.
    fn extend(&mut self, nth: usize, line: &str, scanner: &mut Scanner) -> String {
        let mut line = line.to_owned();
        if self.source == Source::Prisma {
            line = without_database(&without_enum_casts(&line));
        }
        let mask = scanner.clone().mask(&line);
        let suffix = match self.source {
            Source::Django => mask.find("; args="),
            Source::Rails | Source::RailsCache => mask.find("[["),
            _ => None,
        };
        if let Some(start) = suffix {
            let comment = line[start..].rfind(" --").map(|at| start + at);
            let end =
                comment.filter(|at| mask[at + 1..].starts_with(COMMENT)).unwrap_or(line.len());
            if self.source == Source::Rails {
                self.bound = bound::rails(line[start..end].trim_end_matches([';', ' ']));
            }
            line.replace_range(line[..start].trim_end().len()..end, ";");
        }
        let mask = scanner.mask(&line);
        let code = mask.trim_end();
        if !code.is_empty() {
            (self.last, self.end, self.is_open) = (nth, code.len(), !code.ends_with(';'));
            self.code.extend(code.split_whitespace().map(|word| word.to_uppercase() + " "));
        }
        line
    }

    /// Tells whether the database never got this. With both of its logs on, Hibernate prints each statement twice.
    fn is_unsent(&self, next: Option<&Entry>) -> bool {
        let repeats =
            |next: &Entry| next.source == Source::HibernateConsole && next.code == self.code;
        self.source == Source::RailsCache
            || self.source == Source::HibernateLogger
                && self.bound.is_empty()
                && next.is_some_and(repeats)
    }

    /// Tells whether a missing `BEGIN` says nothing. JDBC sends it unlogged, as did Django before 4.2.
    /// A `COMMIT` shows that there was one.
    fn is_unframed(&self) -> bool {
        matches!(self.source, Source::HibernateLogger | Source::HibernateConsole | Source::MyBatis)
            || self.source == Source::Django && self.code.contains(" FOR ")
            || self.code.starts_with("COMMIT")
    }
}

/// Turns Prisma's `CAST($1::text AS "public"."Status")` into `$1`.
fn without_enum_casts(sql: &str) -> String {
    let mut pieces = sql.split("CAST($");
    let mut plain = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let number = first_word(piece);
        let name = piece
            .strip_prefix(number)
            .and_then(|rest| rest.strip_prefix("::text AS \"public\".\""));
        match name.and_then(|name| name.split_once("\")")) {
            Some((_, rest)) => plain.extend(["$", number, rest]),
            None => plain.extend(["CAST($", piece]),
        }
    }
    plain
}

/// Removes the name of MySQL's database, which Prisma puts before every table.
fn without_database(sql: &str) -> String {
    let table = ["UPDATE `", "INTO `", "FROM `"].iter().find_map(|start| sql.split_once(start));
    match table.and_then(|(_, name)| name.split_once('`')) {
        Some((database, rest)) if rest.starts_with(".`") => {
            [" ", "(", ","].iter().fold(sql.to_owned(), |sql, before| {
                sql.replace(&format!("{before}`{database}`."), before)
            })
        }
        _ => sql.to_owned(),
    }
}

/// Cuts the times that logged statements store, such as `updated_at`, to the model's whole seconds.
/// A time in a condition stays, because its fraction can decide.
pub(super) fn shorten_stored_times(lexemes: &mut [Lexeme], logged: &[u32]) {
    const FORMS: [&str; 2] = ["0000-00-00 00:00:00", "0000-00-00T00:00:00"];
    let mut is_stored = false;
    for lexeme in lexemes.iter_mut().filter(|lexeme| logged.contains(&lexeme.line)) {
        is_stored |= lexeme.is("SET") || lexeme.is("VALUES");
        is_stored &= !["WHERE", "WHEN", ";"].iter().any(|word| lexeme.is(word));
        if is_stored
            && lexeme.class == Class::Text
            && FORMS.iter().any(|form| begins_like(&lexeme.text, form))
        {
            let zone = lexeme.text[FORMS[0].len()..]
                .trim_start_matches(|letter: char| letter == '.' || letter.is_ascii_digit());
            if ["", "Z", " UTC", "+00:00"].contains(&zone) {
                lexeme.text.truncate(FORMS[0].len());
            }
        }
    }
}

fn unknown_line(nth: usize) -> Refusal {
    Refusal::new(
        "This line of the log cannot be read. Keep only its SQL, with a `;` at the end, or remove it.",
        "无法识别这行日志。请只保留其中的 SQL 并以 `;` 结尾，或者删掉这一行。",
        &[],
    )
    .at(nth as u32 + 1)
}

/// Returns the SQL, and each statement's bound values under the number of its last line.
pub(super) fn statements(
    text: &str,
    engine: Engine,
    origins: &mut Origins,
) -> Read<(String, Vec<(u32, Bound)>)> {
    let (mut lines, entries) = entries(text, engine)?;
    let (mut entries, mut bound) = (entries.into_iter().peekable(), Vec::new());
    while let Some(entry) = entries.next() {
        if entry.is_unsent(entries.peek()) {
            lines[entry.first..=entry.last].fill(String::new());
            continue;
        } else if !entry.code.ends_with("; ") {
            lines[entry.last].insert(entry.end, ';');
        }
        let line = entry.last as u32 + 1;
        origins.logged.extend(entry.first as u32 + 1..=line);
        origins.unframed.extend(entry.is_unframed().then_some(line));
        bound.extend((!entry.bound.is_empty()).then_some((line, entry.bound)));
    }
    Ok((lines.join("\n") + "\n", bound))
}

fn entries(text: &str, engine: Engine) -> Read<(Vec<String>, Vec<Entry>)> {
    let (mut lines, mut entries) = (Vec::new(), Vec::<Entry>::new());
    let (mut scanner, has_django) = (Scanner::new(engine), text.contains("; args="));
    for (nth, line) in text.lines().enumerate() {
        let colourless = log_line::plainly_spaced(log_line::colourless(line));
        let mut found = Line::Plain;
        if scanner.is_in_code() {
            found = log_line::read(&colourless, engine, has_django, !entries.is_empty());
            if let Some(entry) = entries.last_mut() {
                entry.is_open &= matches!(found, Line::Plain) && !entry.ends_before(&colourless);
            }
        }
        lines.push(match (found, entries.last_mut()) {
            (Line::Statement(source, sql), _) => {
                let (code, bound) = Default::default();
                let mut entry =
                    Entry { source, first: nth, last: nth, end: 0, code, is_open: true, bound };
                let sql = entry.extend(nth, sql, &mut scanner);
                entries.push(entry);
                sql
            }
            (Line::Values(values), Some(entry)) => {
                entry.bound.extend(values);
                String::new()
            }
            (Line::Chatter, _) => String::new(),
            (Line::Values(_) | Line::Unknown, _) => return Err(unknown_line(nth)),
            (Line::Plain, Some(entry)) if entry.is_open => {
                entry.extend(nth, &colourless, &mut scanner)
            }
            (Line::Plain, _) => {
                let is_coloured = scanner.mask(line).contains('\x1b');
                if is_coloured { colourless.clone() } else { line.to_owned() }
            }
        });
    }
    Ok((lines, entries))
}
