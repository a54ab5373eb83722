//! Cues: conditions on the facts of a step or a world, such as `rule finish & sends DEL *`.

/// Patterns joined by ` & `. Each must match some fact; a pattern that begins with `not ` must match no fact.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Cue {
    pub(super) text: &'static str,
    /// The file, and the number of the line of code that the cue belongs to.
    pub(super) origin: (&'static str, usize),
}

impl Cue {
    pub(super) fn fits(&self, facts: &[String]) -> bool {
        capture(self.text, facts).is_some()
    }

    /// Counts the patterns that do not hold.
    pub(super) fn misses(&self, facts: &[String]) -> usize {
        self.text.split(" & ").filter(|pattern| capture(pattern, facts).is_none()).count()
    }

    /// Tells whether the cue asks for this fact.
    pub(super) fn declares(&self, fact: &str) -> bool {
        self.text.split(" & ").any(|pattern| matches(pattern, fact).is_some())
    }
}

/// Returns the text that `{}` captures, if the cue matches. The text is empty for a cue without `{}`.
pub(crate) fn capture<'a>(cue: &str, facts: &'a [String]) -> Option<&'a str> {
    let find = |pattern: &str| facts.iter().find_map(|fact| matches(pattern, fact));
    cue.split(" & ").try_fold("", |captured, pattern| match pattern.strip_prefix("not ") {
        Some(pattern) => find(pattern).is_none().then_some(captured),
        None => find(pattern).map(|found| if found.is_empty() { captured } else { found }),
    })
}

/// Matches a whole text, and returns what `{}` captures. `*` and `{}` each match as little as possible.
pub(crate) fn matches<'a>(pattern: &str, text: &'a str) -> Option<&'a str> {
    let same = pattern.chars().zip(text.chars());
    let same = same.take_while(|(wanted, found)| wanted == found && !['*', '{'].contains(wanted));
    let length = same.map(|(letter, _)| letter.len_utf8()).sum();
    let (pattern, text) = (&pattern[length..], &text[length..]);
    let Some(rest) = pattern.strip_prefix('*').or_else(|| pattern.strip_prefix("{}")) else {
        return (pattern == text).then_some("");
    };
    (0..=text.len()).find_map(|end| {
        let later = matches(rest, text.get(end..)?)?;
        Some(if pattern.starts_with('*') { later } else { &text[..end] })
    })
}
