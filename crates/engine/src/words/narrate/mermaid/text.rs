//! Escapes and wraps text, so that Mermaid shows it literally in a label.

use unicode_width::UnicodeWidthStr;

/// The length limit of a label. A longer text is truncated, and ends with an ellipsis.
const MOST_CHARACTERS: usize = 300;
/// The characters that begin a statement, a comment, a directive, markup or a formula in Mermaid.
const SYNTAX: &str = ";#%<>&$`\\";
/// The words after which Mermaid parses a colon as syntax, even inside a label.
const KEYWORDS: [&str; 3] = ["wrap", "style", "classdef"];

pub(super) fn one_line(text: &str) -> String {
    wrapped(text, usize::MAX)
}

/// Escapes a text, and breaks it into lines of about `columns`. A Chinese character takes two.
pub(super) fn wrapped(text: &str, columns: usize) -> String {
    let text = shortened(text);
    let hides_colons = KEYWORDS.iter().any(|word| text.to_ascii_lowercase().contains(word));
    let (mut label, mut column) = (String::new(), 0);
    for word in text.split_inclusive([' ', '，', '：', '；', '、']) {
        let width = word.width();
        if column > 0 && column + width > columns {
            label = format!("{}<br/>", label.trim_end());
            column = 0;
        }
        column += width;
        for letter in word.chars() {
            if SYNTAX.contains(letter) || letter == ':' && hides_colons {
                label += &format!("#{};", u32::from(letter));
            } else {
                label.push(letter);
            }
        }
    }
    // Mermaid has no empty labels.
    if label.is_empty() { "#32;".into() } else { label }
}

fn shortened(text: &str) -> String {
    let text = text.replace(char::is_control, " ").split_whitespace().collect::<Vec<_>>().join(" ");
    match text.char_indices().nth(MOST_CHARACTERS) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text,
    }
}
