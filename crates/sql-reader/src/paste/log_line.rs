//! Recognises one line of the log of Django, Rails, Hibernate, Prisma, MyBatis or SQLAlchemy.

use super::super::lexer::is_in_word;
use super::bound::{self, Bound};
use super::scanner::{COMMENT, Scanner};
use super::{Engine, begins_like, is_among};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Source {
    Django,
    Rails,
    /// Rails answers these statements itself.
    RailsCache,
    HibernateLogger,
    /// Hibernate's `show_sql`.
    HibernateConsole,
    Prisma,
    MyBatis,
    SqlAlchemy,
}

pub(super) enum Line<'t> {
    /// The first line of a statement, without its prefix.
    Statement(Source, &'t str),
    Values(Bound),
    /// A line of a log that sends nothing to the database.
    Chatter,
    /// A line of a log that may send something, in an unknown format.
    Unknown,
    /// Anything that is not from a log.
    Plain,
}

const VERBS: &str = "SELECT INSERT UPDATE DELETE BEGIN START COMMIT ROLLBACK SAVEPOINT RELEASE SET WITH CALL LOCK \
    CREATE ALTER DROP MERGE REPLACE TRUNCATE";

const PREFIXES: [(&str, Source); 7] = [
    ("org.hibernate.SQL", Source::HibernateLogger),
    ("Hibernate:", Source::HibernateConsole),
    ("[Hibernate]", Source::HibernateConsole),
    ("prisma:query", Source::Prisma),
    ("Query:", Source::Prisma),
    (" Preparing:", Source::MyBatis),
    (SQLALCHEMY, Source::SqlAlchemy),
];
const SQLALCHEMY: &str = "sqlalchemy.engine.Engine";

const CHATTER: [&str; 13] = [
    "↳",
    "<==   ",
    "Duration: ",
    "prisma:info",
    "Parameters: {",
    "Processing by ",
    "Redirected to ",
    "extracted value (",
    "JDBC Connection [",
    "SqlSession [",
    "Creating a new SqlSession",
    "Initiating transaction commit",
    "REQUIRED,ISOLATION_DEFAULT",
];

/// Removes a terminal's colours. A clipboard can lose their escape character.
pub(super) fn colourless(line: &str) -> String {
    let is_bare = ["[1m", "[0m", "[34m"].iter().any(|code| line.trim_start().starts_with(code));
    let start = if is_bare { "[" } else { "\x1b[" };
    let mut pieces = line.split(start);
    let mut plain = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let rest =
            piece.trim_start_matches(|letter: char| letter.is_ascii_digit() || letter == ';');
        match rest.strip_prefix('m') {
            Some(text) if !is_bare || rest.len() < piece.len() => plain += text,
            _ => plain.extend([start, piece]),
        }
    }
    plain
}

/// Restores the spaces of a line from a web page, which has no-break spaces among its first words.
pub(super) fn plainly_spaced(line: String) -> String {
    let head = line.split(['\'', '"', '[']).next().unwrap_or_default();
    let is_from_web = head.split(' ').take(2).any(|word| word.contains('\u{a0}'));
    if is_from_web { line.replace('\u{a0}', " ") } else { line }
}

pub(super) fn first_word(text: &str) -> &str {
    text.trim_start().split(|letter| !is_in_word(letter)).next().unwrap_or_default()
}

/// Tells whether a line begins with a logger's time.
fn is_stamped(line: &str) -> bool {
    let starts = ["DEBUG", "TRACE", "INFO", "D,", "I,", " ", "["];
    let time = starts.iter().fold(line, |rest, start| rest.trim_start_matches(start));
    ["0000-00-00 00:", "0000-00-00T00:", "00:00:00", "00-00 00:"]
        .iter()
        .any(|form| begins_like(time, form))
}

/// Tells whether a line begins with SQL, which must not be taken for a prefix. Rails' `Release Load (0.1ms)` does not.
fn is_sql(code: &str) -> bool {
    let word = first_word(code);
    let rest = code.strip_prefix(word).unwrap_or_default();
    let is_model = [" Load (", " Create (", " Update (", " Destroy ("]
        .iter()
        .any(|action| rest.starts_with(action));
    !is_model
        && (is_among(word, VERBS)
            || is_among(word, "IF ELSE END RETURN FROM WHERE AND OR FOR LIMIT"))
}

/// Finds the end of Django's `(0.001)` or Rails' `(0.3ms)`.
fn duration(code: &str) -> Option<(usize, Source)> {
    code.match_indices('(').find_map(|(at, _)| {
        let fraction = code[at + 1..].trim_start_matches(|letter: char| letter.is_ascii_digit());
        let rails = if code[..at].contains("CACHE ") { Source::RailsCache } else { Source::Rails };
        let forms = [(".000)", Source::Django), (".0ms)", rails)];
        let (form, source) = forms.into_iter().find(|(form, _)| begins_like(fraction, form))?;
        Some((code.len() - fraction.len() + form.len(), source))
    })
}

/// Removes the place in MyBatis' code that Log4j appends.
fn without_caller(line: &str) -> &str {
    line.split("(BaseJdbcLogger.java:").next().unwrap_or(line).trim_end()
}

/// Reads a line that begins outside strings and comments. A bare `(0.001)` is SQL, unless the file `has_django`.
pub(super) fn read(line: &str, engine: Engine, has_django: bool, is_below_log: bool) -> Line<'_> {
    let line = without_caller(line.trim());
    // The dashes in the prefixes of Spring and Ruby are no comments.
    let code = if is_stamped(line) { line.to_owned() } else { Scanner::new(engine).mask(line) };
    if code.starts_with(COMMENT) || is_sql(&code) {
        return Line::Plain;
    }
    let end_of = |prefix: &str| code.find(prefix).map(|at| at + prefix.len());
    let prefixes = PREFIXES.iter().filter_map(|(prefix, source)| Some((end_of(prefix)?, *source)));
    let prefix = prefixes.chain(duration(&code)).min_by_key(|(end, _)| *end);
    // What follows the first prefix is data, whatever it looks like.
    let head = prefix.map_or(line.len(), |(end, _)| end);
    let after = |marker| end_of(marker).filter(|end| *end <= head).map(|end| &line[end..]);
    if let Some(binding) = after("binding parameter ") {
        return bound::hibernate(binding).map_or(Line::Unknown, Line::Values);
    } else if let Some(list) = after("==> Parameters:").or(after("==>  Parameters:")) {
        return Line::Values(bound::mybatis(list));
    } else if let Some(list) = after("Params: ").filter(|list| list.trim().starts_with('[')) {
        return Line::Values(bound::collection(list));
    } else if CHATTER.iter().any(|marker| after(marker).is_some())
        || ["=> true", "=> nil", "=> #<", "GET /", "POST /"]
            .iter()
            .any(|start| is_below_log && line.starts_with(start))
        || code.ends_with("prisma:query DEALLOCATE ALL")
        || begins_like(line, "Completed 000 ")
        || line.starts_with("Started ") && line.contains(" \"/") && line.contains("\" for ")
    {
        return Line::Chatter;
    } else if let Some((end, source)) = prefix {
        let sql = line[end..].trim_start_matches([' ', '\t', '\u{a0}', ':', '-', ']']);
        let may_follow = source != Source::Django
            || has_django && (is_stamped(line) || begins_like(line, "(0.000)"));
        if source == Source::SqlAlchemy && sql.starts_with('[') {
            return sql
                .split_once("] ")
                .map_or(Line::Unknown, |(_, list)| Line::Values(bound::collection(list)));
        } else if is_among(first_word(sql), VERBS)
            || may_follow && (sql.is_empty() || sql.starts_with("/*"))
        {
            return Line::Statement(source, if sql == "BEGIN (implicit)" { "BEGIN" } else { sql });
        }
    }
    let mut words = line.split(|letter| !is_in_word(letter) && letter != '.');
    if !is_stamped(line) {
        Line::Plain
    } else if prefix.is_some()
        || line.contains("ISOLATION_")
        || words.any(|word| is_among(word, VERBS))
    {
        Line::Unknown
    } else {
        Line::Chatter
    }
}
