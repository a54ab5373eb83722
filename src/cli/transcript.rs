//! A run of SQL in columns, one for each call.
//!
//! A line has text in one column only, and results are comments. So whole lines can be pasted into a session.

use faultline_arenas::wallet::transcript::{Passage, Told};
use faultline_sql::spelling::split;
use serde::Serialize;

use super::columns::{padded, width};

/// The width of all columns together, unless their heads need more.
const WIDTH: usize = 116;
const GAP: usize = 2;

/// The `transcript` of `--json`.
#[derive(Serialize)]
pub(super) struct TranscriptReport {
    #[serde(flatten)]
    transcript: Told,
    markdown: String,
}

impl TranscriptReport {
    pub(super) fn of(transcript: Told) -> TranscriptReport {
        TranscriptReport { markdown: transcript.markdown(), transcript }
    }

    pub(super) fn lines(&self) -> Vec<String> {
        let Told { heading, start, calls, steps, findings, notes } = &self.transcript;
        let widest_head = calls.iter().map(|call| width(call)).max().unwrap_or(0);
        let most = (WIDTH / calls.len() - GAP).max(widest_head);
        let mut body = Vec::new();
        for step in steps {
            let lines = step.exchange.lines().flat_map(|line| wrapped(&line, most));
            body.extend(lines.map(|line| (step.call - 1, line)));
        }
        let room = body.iter().map(|(_, line)| width(line)).fold(widest_head, usize::max).min(most);
        let across = |cells: &[String]| {
            let line: String = cells.iter().map(|cell| padded(cell, room + GAP)).collect();
            format!("  {}", line.trim_end())
        };
        let mut lines = vec![heading.clone()];
        lines.extend(passage(start));
        lines.extend([String::new(), across(calls), across(&vec!["-".repeat(room); calls.len()])]);
        lines.extend(
            body.iter().map(|(nth, line)| format!("  {}{line}", " ".repeat(nth * (room + GAP)))),
        );
        for part in [findings.iter().flat_map(passage).collect(), notes.clone()] {
            lines.extend((!part.is_empty()).then(String::new));
            lines.extend(part);
        }
        lines
    }
}

fn passage(Passage { text, exchange }: &Passage) -> Vec<String> {
    let code = exchange.lines().flat_map(|line| wrapped(&line, WIDTH));
    std::iter::once(text.clone()).chain(code.map(|line| format!("  {line}"))).collect()
}

/// Breaks a statement or a comment between words. Quoted text stays whole, however long it is.
fn wrapped(text: &str, room: usize) -> Vec<String> {
    let (first, further, text) = match text.strip_prefix("-- ") {
        Some(comment) => ("-- ", "--   ", comment),
        None => ("", "  ", text),
    };
    let words = split(text, ' ', false);
    let begins_clause = |word: &str| {
        ["FROM", "WHERE", "SET", "VALUES", "AND", "GROUP", "HAVING", "ORDER", "RETURNING"]
            .iter()
            .any(|keyword| first.is_empty() && word.eq_ignore_ascii_case(keyword))
    };
    let mut lines: Vec<String> = Vec::new();
    for clause in words
        .chunk_by(|word, next| !begins_clause(next) && (first.is_empty() || !word.ends_with(',')))
    {
        let whole = clause.join(" ");
        let pieces = if further.len() + width(&whole) <= room { &[&*whole][..] } else { clause };
        for piece in pieces {
            match lines.last_mut() {
                Some(line) if width(line) + width(piece) < room => *line += &format!(" {piece}"),
                Some(_) => lines.push(format!("{further}{piece}")),
                None => lines.push(format!("{first}{piece}")),
            }
        }
    }
    lines
}
