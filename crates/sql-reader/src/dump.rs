//! The lines that only dumps have: psql's commands, and the data of `COPY`. Every line keeps its number.

use super::Read;
use faultline_sql::tree::{Engine, Refusal};

/// The commands of psql that change no table.
const IDLE_COMMANDS: [&str; 7] =
    ["restrict", "unrestrict", "connect", "c", "echo", "set", "timing"];

/// Returns the table and the columns of `COPY … FROM stdin;`.
fn copy_target(line: &str) -> Option<&str> {
    let rest = line.trim().strip_prefix("COPY ")?;
    rest.strip_suffix(" FROM stdin;").or(rest.strip_suffix(" FROM STDIN;"))
}

/// Recognises a line that a tool writes for one engine alone.
fn owner(line: &str) -> Option<Engine> {
    let is_postgres = line.starts_with("SELECT pg_catalog.set_config(")
        || line.starts_with("SET standard_conforming_strings")
        || line.starts_with("ALTER TABLE \"") && line.ends_with("DEFERRABLE INITIALLY DEFERRED;")
        || copy_target(line).is_some();
    let engine = if line.starts_with("/*!40") {
        Some(Engine::MySql)
    } else {
        is_postgres.then_some(Engine::Postgres)
    };
    engine.filter(|_| line.ends_with(';'))
}

/// Refuses a dump of the other engine, in one sentence.
pub(super) fn check_engine(text: &str, engine: Engine) -> Read<()> {
    let found =
        (1..).zip(text.lines()).find_map(|(number, line)| Some((number, owner(line.trim())?)));
    let Some((line, owner)) = found.filter(|(_, owner)| *owner != engine) else { return Ok(()) };
    let refusal = Refusal::new(
        "This schema was written for {0}. Choose {0} as the engine.",
        "这份表结构是为 {0} 生成的。请把数据库选为 {0}。",
        &[owner.name()],
    );
    Err(refusal.at(line).leaving_out(Refusal::new(
        "{} is left out, as line {} shows that the schema was written for {}.",
        "没有给出 {} 的结果，因为从第 {} 行可以看出，这份表结构是为 {} 生成的。",
        &[engine.name(), &line.to_string(), owner.name()],
    )))
}

/// Turns each `COPY` into an `INSERT`, and removes psql's commands.
pub(super) fn as_sql(text: &str) -> Read<String> {
    let (mut sql, mut lines) = (String::new(), (1..).zip(text.lines()));
    while let Some((number, line)) = lines.next() {
        let command = line.strip_prefix('\\').and_then(|rest| rest.split_whitespace().next());
        if let Some(target) = copy_target(line) {
            let Some(count) = lines.clone().position(|(_, line)| line.trim() == "\\.") else {
                return Err(Refusal::new(
                    "The data of this COPY must end with a line `\\.`.",
                    "这条 COPY 的数据必须以一行 `\\.` 结束。",
                    &[],
                )
                .at(number));
            };
            let rows: Vec<String> = lines.by_ref().take(count).map(|(_, line)| row(line)).collect();
            if count > 0 {
                sql += &format!("INSERT INTO {target} VALUES\n{};", rows.join(",\n"));
            }
            lines.next();
            sql.push('\n');
        } else if !command.is_some_and(|command| IDLE_COMMANDS.contains(&command)) {
            sql += line;
        }
        sql.push('\n');
    }
    Ok(sql)
}

fn row(line: &str) -> String {
    let value = |field: &str| match field {
        "\\N" => "NULL".to_owned(),
        _ => format!("E'{}'", field.replace('\'', "''")),
    };
    format!("({})", line.split('\t').map(value).collect::<Vec<_>>().join(", "))
}

/// Splits a time into its whole seconds and their fraction, without the zone.
pub(super) fn dumped_time(text: &str) -> Option<(&str, &str)> {
    let (seconds, rest) = text.split_at_checked("0000-00-00 00:00:00".len())?;
    let fraction = rest.split(['+', '-']).next()?.trim_end_matches(['0', '.']);
    (!rest.contains(char::is_alphabetic)).then_some((seconds, fraction))
}

/// Tells whether MySQL 8.4 runs a comment that begins with a version, such as `!40101 SET …`.
pub(super) fn is_run(comment: &str) -> bool {
    let version = comment.strip_prefix('!').and_then(|rest| rest.get(..5)?.parse::<u32>().ok());
    version.is_some_and(|version| version <= 80400)
}
