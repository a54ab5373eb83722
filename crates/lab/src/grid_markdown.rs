//! The whole answer about some SQL as Markdown, for a reader who has not seen the page.

use std::iter::once;

use faultline_arenas::wallet::transcript::{Told, plain_markdown};
use faultline_engine::words::{Lang, Text};

use super::sheet::{Block, File, Line, MARKDOWN, Tone};

const COPY: Text = Text::new("Copy as Markdown", "复制为 Markdown");
const SIMULATED: Text = Text::new(
    "Faultline simulated this SQL. It did not run on a real database.",
    "以下结果由 Faultline 模拟得出，SQL 没有在真实的数据库上执行。",
);
const SOURCE: Text = Text::new("The SQL file", "SQL 文件");

/// Makes the button that copies an answer. `top` has the verdict, and then the grid and its warnings.
pub(super) fn button(
    lang: Lang,
    top: &[Block],
    transcript: Option<&Told>,
    notes: &[String],
    sql: &str,
) -> Block {
    let mut parts: Vec<String> = top.iter().filter_map(part).collect();
    parts[0] = format!("**{}**\n\n{}", parts[0], SIMULATED.say(lang));
    parts.extend(transcript.map(|transcript| transcript.markdown().trim_end().to_owned()));
    parts.extend(notes.iter().map(|note| plain_markdown(note)));
    parts.push(folded(SOURCE.say(lang), sql));
    Block::Files(vec![File {
        name: "answer.md".into(),
        label: COPY.say(lang).into(),
        mime: MARKDOWN.into(),
        content: parts.join("\n\n"),
    }])
}

fn part(block: &Block) -> Option<String> {
    match block {
        Block::Text(item) if item.tone != Tone::Quiet => Some(plain_markdown(&item.text)),
        Block::Table(heads, lines) => {
            let head =
                format!("| | {} |\n|{}", heads.join(" | "), " --- |".repeat(heads.len() + 1));
            Some(once(head).chain(lines.iter().map(row)).collect::<Vec<_>>().join("\n"))
        }
        _ => None,
    }
}

fn row(line: &Line) -> String {
    let cells = once(&line.head).chain(&line.cells).map(|cell| {
        let sign = if cell.tone == Tone::Bad { "✗ " } else { "" };
        format!("{sign}{}", plain_markdown(&cell.text))
    });
    format!("| {} |", cells.collect::<Vec<_>>().join(" | "))
}

/// Wraps SQL in a collapsed section, with a code fence that is longer than any run of backticks in the SQL.
fn folded(summary: &str, sql: &str) -> String {
    let longest = sql.split(|letter| letter != '`').map(str::len).fold(2, usize::max);
    let (fence, sql) = ("`".repeat(longest + 1), sql.trim_end());
    format!("<details><summary>{summary}</summary>\n\n{fence}sql\n{sql}\n{fence}\n\n</details>\n")
}
