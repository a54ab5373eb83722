//! Turns code that was pasted from a blog, a chat or a console into the file that its author had.
//!
//! Lines keep their numbers, and strings their contents. Each step acts only on something that valid Python cannot
//! contain, so a valid file means what it meant.

mod scanner;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use std::ops::Range;

use scanner::{Place, Scanner, places};

/// Removes Markdown, invisible letters, line numbers, prompts and a common indent.
pub(crate) fn clean(text: &str) -> String {
    // Python reads every kind of line break as `\n`, in strings too.
    let text = text.replace("\r\n", "\n").replace('\r', "\n");
    let mut lines: Vec<String> = text.split('\n').map(str::to_owned).collect();
    for block in keep_code_blocks(&mut lines) {
        let lines = &mut lines[block];
        replace_odd_spaces(lines);
        remove_line_numbers(lines);
        remove_prompts(lines);
        remove_indent(lines);
    }
    lines.join("\n")
}

/// Blanks everything but the Python between Markdown's fences, and returns where that is. Text without fences is one block.
fn keep_code_blocks(lines: &mut [String]) -> Vec<Range<usize>> {
    let fences = fences(lines);
    let blocks = fences.chunks(2).map(|pair| {
        let end = pair.get(1).map_or(lines.len(), |(at, _)| *at);
        (pair[0].1, pair[0].0 + 1..end)
    });
    let has_text = |block: &Range<usize>| !lines[block.clone()].iter().all(|line| is_blank(line));
    let blocks: Vec<_> = blocks.filter(|(_, block)| has_text(block)).collect();
    let likeliest = blocks.iter().map(|(label, _)| *label).min();
    let chosen = blocks.into_iter().filter(|(label, _)| Some(*label) == likeliest);
    let mut code: Vec<_> = chosen.map(|(_, block)| block).collect();
    if code.is_empty() {
        // No fence was copied, or only the closing one.
        code.push(0..fences.first().map_or(lines.len(), |(at, _)| *at));
    }
    let mut prose = 0;
    for block in &code {
        lines[prose..block.start].fill(String::new());
        prose = block.end;
    }
    lines[prose..].fill(String::new());
    code
}

/// The language that a fence names, the likeliest to be the program first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Label {
    Python,
    None,
    Other,
}

/// Finds the lines that begin with three backticks outside a string.
fn fences(lines: &[String]) -> Vec<(usize, Label)> {
    let mut scanner = Scanner::default();
    let mut fences = Vec::new();
    for (at, line) in lines.iter().enumerate() {
        let fence = line.trim_start_matches(is_unseen).strip_prefix("```");
        let Some(rest) = fence.filter(|_| scanner.place() != Place::String) else {
            scanner.read(line, |_, _| ());
            continue;
        };
        let label = match rest.trim_start_matches('`').to_ascii_lowercase() {
            name if name.contains("py") => Label::Python,
            name if is_blank(&name) => Label::None,
            _ => Label::Other,
        };
        fences.push((at, label));
        scanner = Scanner::default();
    }
    fences
}

/// Makes wide and no-break spaces plain, and drops letters without width. Strings and comments keep theirs.
fn replace_odd_spaces(lines: &mut [String]) {
    let mut scanner = Scanner::default();
    for line in lines {
        let mut plain = String::new();
        scanner.read(line, |letter, is_code| match letter {
            _ if !is_code || letter.is_ascii() => plain.push(letter),
            '\u{3000}' => plain.push_str("  "),
            _ if letter.is_whitespace() => plain.push(' '),
            // The two joiners can be part of a name.
            '\u{200c}' | '\u{200d}' if plain.ends_with(scanner::is_in_name) => plain.push(letter),
            _ if is_unseen(letter) => {}
            _ => plain.push(letter),
        });
        *line = plain;
    }
}

/// Removes a gutter, if every line has the next number and one of them stands before `def`, `import` or a prompt.
fn remove_line_numbers(lines: &mut [String]) {
    let numbered = lines.iter().enumerate().filter(|(_, line)| !is_blank(line));
    let numbered = numbered.map(|(at, line)| Some((at, split_number(line)?)));
    let Some(numbered) = numbered.collect::<Option<Vec<_>>>() else { return };
    let counts_up = numbered.windows(2).all(|pair| pair[0].1.0.checked_add(1) == Some(pair[1].1.0));
    let places = places(lines);
    let is_no_python = numbered.iter().any(|&(at, (_, code))| {
        let begins_with = |word| code.trim_start().starts_with(word);
        places[at] != Place::String && ["def ", "import ", ">>> "].into_iter().any(begins_with)
    });
    if !counts_up || !is_no_python {
        return;
    }
    let has_space = numbered.iter().all(|(_, (_, code))| after_space(code).is_some());
    let bare = |code| after_space(code).filter(|_| has_space).unwrap_or(code).to_owned();
    let bare: Vec<_> = numbered.into_iter().map(|(at, (_, code))| (at, bare(code))).collect();
    for (at, code) in bare {
        lines[at] = code;
    }
}

/// Splits `12 code`, `12: code`, `12. code` or `12 | code`.
fn split_number(line: &str) -> Option<(u32, &str)> {
    let line = line.trim_start();
    let rest = line.trim_start_matches(|letter: char| letter.is_ascii_digit());
    let number = line[..line.len() - rest.len()].parse().ok()?;
    let marked = [":", ".", "|", " |", " │"].into_iter().find_map(|mark| rest.strip_prefix(mark));
    Some((number, marked.unwrap_or(rest)))
}

/// Keeps what was typed into a console, and blanks what the console printed.
fn remove_prompts(lines: &mut [String]) {
    fn after<'a>(prompt: &str, line: &'a str) -> Option<&'a str> {
        after_space(line.trim_start().strip_prefix(prompt)?)
    }
    let first = lines.iter().find(|line| !is_blank(line));
    if first.is_none_or(|line| after(">>>", line).is_none()) {
        return;
    }
    let mut is_typing = false;
    for line in lines {
        let typed = after(">>>", line).or(after("...", line).filter(|_| is_typing));
        is_typing = typed.is_some() || is_typing && is_blank(line);
        *line = typed.unwrap_or_default().to_owned();
    }
}

/// Removes the indent that all statements share.
fn remove_indent(lines: &mut [String]) {
    let places = places(lines);
    let indents = lines.iter().zip(&places).filter_map(|(line, place)| {
        let code = line.trim_start_matches([' ', '\t']);
        let counts = *place == Place::Statement && !is_blank(code) && !code.starts_with('#');
        // After a form feed, Python counts the indent anew.
        counts.then(|| if code.starts_with('\x0c') { "" } else { &line[..line.len() - code.len()] })
    });
    let shared = indents.reduce(|shared, indent| {
        &shared[..shared.bytes().zip(indent.bytes()).take_while(|(a, b)| a == b).count()]
    });
    let shared = shared.unwrap_or_default().to_owned();
    for (line, place) in lines.iter_mut().zip(places) {
        if place != Place::String && line.starts_with(&shared) {
            line.drain(..shared.len());
        }
    }
}

/// Skips the one space after a prompt or a number. An empty line needs none.
fn after_space(text: &str) -> Option<&str> {
    text.strip_prefix(char::is_whitespace).or(text.is_empty().then_some(text))
}

fn is_blank(line: &str) -> bool {
    line.chars().all(is_unseen)
}

/// Whether a letter is a space or has no width, as the byte order mark and the soft hyphen.
fn is_unseen(letter: char) -> bool {
    letter.is_whitespace()
        || matches!(letter, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}')
}
