//! Measures, wraps and shortens the texts of all pictures, without a browser.

/// The widths of Inter's letters from ` ` to `~` in hundredths of its size, at the weights 400 and 600.
#[rustfmt::skip]
const ADVANCES: [[u8; 95]; 2] = [
    [
        28, 29, 47, 64, 64, 99, 65, 30, 37, 37, 50, 66, 29, 46, 29, 36, 63, 41, 61, 62, 65, 60, 62, 57, 62, 62, 29, 30, 66, 66, 66, 51,
        97, 69, 66, 73, 72, 60, 59, 75, 75, 27, 57, 67, 57, 91, 76, 77, 64, 77, 65, 64, 65, 75, 69, 99, 69, 68, 63, 37, 36, 37, 47, 46,
        33, 56, 62, 57, 62, 59, 37, 62, 59, 25, 25, 55, 25, 88, 59, 60, 62, 62, 38, 53, 33, 59, 57, 82, 55, 57, 56, 43, 34, 43, 66,
    ],
    [
        26, 32, 53, 65, 65, 101, 67, 33, 38, 38, 54, 68, 32, 47, 32, 38, 66, 43, 63, 64, 67, 62, 64, 58, 64, 64, 32, 33, 68, 68, 68, 55,
        100, 73, 66, 74, 73, 61, 59, 75, 75, 28, 58, 71, 57, 93, 76, 77, 65, 78, 66, 65, 66, 74, 73, 102, 72, 72, 66, 38, 38, 38, 48, 47,
        35, 58, 63, 59, 63, 59, 39, 63, 62, 26, 26, 57, 26, 90, 61, 61, 63, 63, 40, 55, 36, 62, 59, 84, 57, 59, 57, 46, 36, 46, 68,
    ],
];

/// A function that gives a text's width in some font.
pub type Measure<'m> = &'m dyn Fn(&str) -> f64;

/// Tells whether a letter fills a square, as Chinese does in every font.
pub(crate) fn is_square(letter: char) -> bool {
    letter >= '\u{2e80}'
}

/// Returns a letter's width at the font size 1.
pub(crate) fn advance(letter: char, is_bold: bool) -> f64 {
    match letter {
        // A digit's width does not depend on its value, so that a countdown keeps its lines.
        '0'..='9' => 0.62,
        ' '..='~' => f64::from(ADVANCES[usize::from(is_bold)][letter as usize - 32]) / 100.0,
        '·' => 0.38,
        '→' | '…' | '×' => 0.95,
        _ if is_square(letter) => 1.0,
        _ => 0.63,
    }
}

/// Breaks a text into as few lines as `room` allows, all of similar length.
///
/// A line is wider than `room` if one word is, or if the text would need more than `most_lines`.
pub fn wrapped<'t>(
    text: &'t str,
    room: f64,
    most_lines: usize,
    width: Measure<'_>,
) -> Vec<&'t str> {
    if width(text) <= room {
        return vec![text];
    }
    let needed = filled(text, room, width).len();
    let (mut too_narrow, mut enough) = (0.0, if needed > most_lines { width(text) } else { room });
    while enough - too_narrow > 0.5 {
        let between = enough.midpoint(too_narrow);
        if filled(text, between, width).len() > needed.min(most_lines) {
            too_narrow = between;
        } else {
            enough = between;
        }
    }
    filled(text, enough, width)
}

/// Puts as many words on each line as fit. A word begins after a space or a Chinese stop, or with a Chinese letter.
pub(crate) fn filled<'t>(text: &'t str, room: f64, width: Measure<'_>) -> Vec<&'t str> {
    let begins_word = |&(at, letter): &(usize, char)| {
        let Some(before) = text[..at].chars().next_back() else { return false };
        match before {
            ' ' => letter != ' ',
            '“' | '（' => false,
            _ => letter.is_alphanumeric() && (is_square(letter) || "，。：；、".contains(before)),
        }
    };
    let (mut lines, mut line_start, mut word_start, mut used) = (Vec::new(), 0, 0, 0.0);
    for end in text.char_indices().filter(begins_word).map(|(at, _)| at).chain([text.len()]) {
        let word = &text[word_start..end];
        if word_start > line_start && used + width(word.trim_end()) > room {
            lines.push(text[line_start..word_start].trim_end());
            (line_start, used) = (word_start, 0.0);
        }
        (word_start, used) = (end, used + width(word));
    }
    lines.push(&text[line_start..]);
    lines
}

/// Cuts a text that is wider than `room`. Keeps the suffix that tells nodes apart: `memca…-b`.
pub(crate) fn shortened(text: &str, room: f64, width: Measure<'_>) -> String {
    if width(text) <= room {
        return text.to_owned();
    }
    let (start, suffix) = match text.rfind('-') {
        Some(at) if at + 2 == text.len() => text.split_at(at),
        _ => (text, ""),
    };
    let mut left = room - width("…") - width(suffix);
    let fits = |letter: &char| {
        left -= width(letter.encode_utf8(&mut [0; 4]));
        left >= 0.0
    };
    format!("{}…{suffix}", start.chars().take_while(fits).collect::<String>().trim_end())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn letters(text: &str) -> f64 {
        text.chars().count() as f64
    }

    #[test]
    fn no_word_is_left_alone_on_the_last_line() {
        let lines = wrapped("Alice is charged twice for it", 26.0, 4, &letters);
        assert_eq!(lines, ["Alice is charged", "twice for it"]);
    }

    #[test]
    fn chinese_breaks_between_letters_but_keeps_its_punctuation_with_them() {
        assert_eq!(wrapped("锁已，过“期了”", 3.0, 4, &letters), ["锁已，", "过“期", "了”"]);
        assert_eq!(wrapped("收到请求，bank", 6.0, 4, &letters), ["收到请求，", "bank"]);
    }

    #[test]
    fn a_word_stays_whole_and_a_long_text_keeps_to_its_lines() {
        assert_eq!(wrapped("a référence", 4.0, 4, &letters), ["a", "référence"]);
        assert_eq!(wrapped("a b c d e f", 1.0, 2, &letters), ["a b c", "d e f"]);
    }

    #[test]
    fn a_shortened_name_keeps_what_tells_it_apart() {
        assert_eq!(shortened("memcached-b", 8.0, &letters), "memca…-b");
    }
}
