//! Takes the statements out of MyBatis' XML.

use super::super::lexer::is_in_word;
use super::scanner::Scanner;
use super::{Engine, Origins, Read, is_among};
use faultline_sql::tree::Refusal;

const STATEMENTS: &str = "select insert update delete";
const WRAPPERS: &str =
    "mapper script resultMap id result association collection constructor idArg arg";
const DYNAMIC: &str = "if choose when otherwise where set trim foreach bind include sql selectKey";
const ENTITIES: [(&str, &str); 5] =
    [("&lt;", "<"), ("&gt;", ">"), ("&amp;", "&"), ("&apos;", "'"), ("&quot;", "\"")];

/// Returns the name and the length of the markup that `text` begins with. A comment or a declaration has no name.
fn markup(text: &str) -> Option<(&str, usize)> {
    for (start, end) in [("<!--", "-->"), ("<?xml", "?>"), ("<!DOCTYPE", ">")] {
        if text.starts_with(start) {
            return Some(("", text.find(end)? + end.len()));
        }
    }
    let inner = text.strip_prefix("</").or(text.strip_prefix('<'))?;
    let (name, mut rest) = inner.split_at(inner.find(|letter| !is_in_word(letter))?);
    if ![STATEMENTS, WRAPPERS, DYNAMIC].iter().any(|names| is_among(name, names)) {
        return None;
    }
    loop {
        rest = rest.trim_start();
        if let Some(after) = rest.strip_prefix('>').or(rest.strip_prefix("/>")) {
            return Some((name, text.len() - after.len()));
        }
        let value =
            rest.trim_start_matches(is_in_word).trim_start().strip_prefix('=')?.trim_start();
        rest = value.strip_prefix(['"', '\''])?.split_once(&value[..1])?.1;
    }
}

fn dynamic(piece: &str, line: u32) -> Refusal {
    Refusal::new(
        "`{}` builds SQL at run time. Write the SQL that it gives for your call, or paste the log.",
        "`{}` 会在运行时拼接 SQL。请写出这次调用实际生成的 SQL，或者直接粘贴日志。",
        &[piece],
    )
    .at(line)
}

pub(super) fn statements(text: &str, engine: Engine, origins: &mut Origins) -> Read<String> {
    let (mut sql, mut scanner, mut rest, mut line) = (String::new(), Scanner::new(engine), text, 1);
    let (mut is_in_tag, mut is_in_cdata) = (false, false);
    while !rest.is_empty() {
        // Inside a statement's tag, strings are XML too.
        let is_xml = !is_in_cdata && (is_in_tag || scanner.is_in_code());
        let edge = if is_in_cdata { "]]>" } else { "<![CDATA[" };
        let length = if (is_xml || is_in_cdata) && rest.starts_with(edge) {
            is_in_cdata = !is_in_cdata;
            edge.len()
        } else if is_xml
            && let Some((entity, sign)) =
                ENTITIES.iter().find(|(entity, _)| rest.starts_with(entity))
        {
            scanner.step(sign);
            sql += sign;
            entity.len()
        } else if is_xml && let Some((name, length)) = markup(rest) {
            if is_among(name, DYNAMIC) {
                return Err(dynamic(&format!("<{name}>"), line));
            } else if is_among(name, STATEMENTS) {
                is_in_tag = !rest.starts_with("</");
                if !is_in_tag {
                    origins.unframed.push(line);
                    sql.push(';');
                }
            }
            sql.extend(rest[..length].matches('\n'));
            length
        } else if (is_in_tag || scanner.is_in_code()) && rest.starts_with("${") {
            return Err(dynamic("${…}", line));
        } else {
            let (length, _) = scanner.step(rest);
            sql += &rest[..length];
            length
        };
        line += rest[..length].matches('\n').count() as u32;
        rest = &rest[length..];
    }
    Ok(sql)
}
