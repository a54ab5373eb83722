//! Removes what editors, blogs and terminals add to SQL. Every line keeps its number.

use super::Engine;

/// Returns the SQL for one engine: lines that end in `-- postgres` or `-- mysql` are for that alone.
pub(super) fn cleaned(text: &str, engine: Engine) -> String {
    let text = text.replace("\r\n", "\n").replace('\r', "\n").replace(['\u{feff}', '\u{200b}'], "");
    let mut prompts: Vec<&str> = Vec::new();
    let (mut cleaned, mut follows_prompt) = (String::new(), false);
    for line in text.lines() {
        let start = line.trim();
        let typed = after_prompt(start, &mut prompts);
        follows_prompt = typed.is_some() || follows_prompt && is_output(start);
        let is_noise = start.starts_with("```")
            || start.starts_with("~~~")
            || follows_prompt && typed.is_none();
        if !is_noise {
            cleaned += for_engine(typed.unwrap_or(line), engine).trim_end();
        }
        cleaned.push('\n');
    }
    cleaned
}

/// Returns what was typed after a prompt of `mysql` or `psql`, and notes the prompt's name.
fn after_prompt<'t>(line: &'t str, seen: &mut Vec<&'t str>) -> Option<&'t str> {
    let (name, rest) = line.split_at(line.find(|it: char| !it.is_alphanumeric() && it != '_')?);
    let typed = if name == "mysql" && rest.starts_with('>') {
        &rest[1..]
    } else if name.is_empty() {
        rest.strip_prefix("->").filter(|_| seen.contains(&"mysql"))?
    } else {
        // A continuation such as `bank->` could be SQL, unless `bank=>` came before.
        let rest = rest
            .strip_prefix('=')
            .or(rest.strip_prefix(['-', '(']).filter(|_| seen.contains(&name)))?;
        rest.trim_start_matches(['*', '!'])
            .strip_prefix(['#', '>'])
            .filter(|typed| !typed.starts_with('{'))?
    };
    if !seen.contains(&name) {
        seen.push(name);
    }
    Some(typed.strip_prefix(' ').unwrap_or(typed))
}

/// Tells whether a line after a prompt is the client's answer. An answer has no semicolon.
fn is_output(line: &str) -> bool {
    const STARTS: [&str; 6] = ["Query OK", "Rows matched:", "Records:", "Empty set", "+--", "| "];
    const TAGS: [&str; 6] = ["BEGIN", "COMMIT", "ROLLBACK", "SET", "CREATE TABLE", "CREATE INDEX"];
    let without_count = line.trim_matches(|it: char| it.is_ascii_digit() || it == ' ');
    STARTS.iter().any(|start| line.starts_with(start))
        || TAGS.contains(&line)
        || without_count != line && ["INSERT", "UPDATE", "DELETE"].contains(&without_count)
        || without_count.starts_with("row in set")
        || without_count.starts_with("rows in set")
}

fn for_engine(line: &str, engine: Engine) -> &str {
    let Some((sql, comment)) = line.rsplit_once("--") else { return line };
    let owner = match comment.trim().to_lowercase().as_str() {
        "postgres" | "postgresql" => Engine::Postgres,
        "mysql" => Engine::MySql,
        _ => return line,
    };
    if owner == engine { sql } else { "" }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn clean(text: &str) -> String {
        cleaned(text, Engine::Postgres)
    }

    #[test]
    fn byte_order_marks_and_carriage_returns_go() {
        assert_eq!(clean("\u{feff}a\r\nb\rc"), "a\nb\nc\n");
    }

    #[test]
    fn markdown_fences_go() {
        assert_eq!(clean("```sql\na\n```\n~~~"), "\na\n\n\n");
    }

    #[test]
    fn prompts_and_answers_of_mysql_go() {
        let session = "mysql> SELECT a\n    -> FROM t;\n+---+\n| a |\n1 row in set (0.00 sec)\nb;";
        assert_eq!(clean(session), "SELECT a\nFROM t;\n\n\n\nb;\n");
    }

    #[test]
    fn prompts_and_answers_of_psql_go() {
        let session =
            "postgres=# BEGIN;\nBEGIN\npostgres=*# UPDATE t\npostgres-*# SET a = 1;\nUPDATE 1";
        assert_eq!(clean(session), "BEGIN;\n\nUPDATE t\nSET a = 1;\n\n");
    }

    #[test]
    fn sql_that_looks_like_a_prompt_or_an_answer_stays() {
        let sql = "BEGIN\ndata-> 'a'\n-> 'b'\nid=#{id}\n";
        assert_eq!(clean(sql), sql);
    }

    #[test]
    fn a_line_can_be_for_one_engine() {
        assert_eq!(
            clean("a; --PostgreSQL \nb; -- mysql\nc; -- not mysql"),
            "a;\n\nc; -- not mysql\n"
        );
    }
}
