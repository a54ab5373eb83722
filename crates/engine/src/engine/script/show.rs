//! The line `show timeline`: what the part above it calls in, in place of the rule's choice.

use super::error::{ErrorKind, Name, ScriptError};
use super::vocabulary::unknown;
use super::words::{Line, Words};
use super::{Part, sequel};

/// The picture or the code that a lesson's part needs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Show {
    /// The stage alone.
    Stage,
    /// A few lines beside the stage: around the first that has this text, or else those that matter now.
    Code(String),
    /// The timeline in the stage's place.
    Timeline,
}

impl Show {
    /// Finds the choice for each of the `parts` that were read from `text`. A [`Part`] cannot gain a field.
    pub fn of_script(text: &str, parts: &[Part]) -> Vec<Option<Show>> {
        let mut of_says = Vec::new();
        for line in sequel::split(text).iter().flat_map(|run| &run.lines).map(Line::words) {
            match (line.peek_text(), of_says.last_mut()) {
                ("say", _) => of_says.push(None),
                ("show", Some(last)) => *last = Show::read(&line, true).ok(),
                _ => {}
            }
        }
        let mut of_says = of_says.into_iter();
        parts.iter().map(|part| if part.text.is_empty() { None } else { of_says.next()? }).collect()
    }

    pub(super) fn read(line: &Words<'_>, follows_say: bool) -> Result<Show, ScriptError> {
        if !follows_say {
            return Err(line.fail(ErrorKind::Follows { line: "say" }));
        }
        let said = line.tail().split(" #").next().unwrap_or_default().trim();
        let (what, text) = said.split_once(char::is_whitespace).unwrap_or((said, ""));
        match (what.to_lowercase().as_str(), text.trim().trim_matches('`')) {
            ("stage", "") => Ok(Show::Stage),
            ("timeline", "") => Ok(Show::Timeline),
            ("code", text) => Ok(Show::Code(text.to_owned())),
            _ => {
                let known = ["stage", "code", "timeline"].map(|what| format!("show {what}"));
                Err(line.fail(unknown(
                    Name::Instruction,
                    &format!("show {said}"),
                    known.into_iter(),
                )))
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::engine::Script;

    fn shows(lines: &str) -> Result<Vec<Option<Show>>, String> {
        let text = format!("run lock/none\n{lines}");
        let script = Script::parse(&text).map_err(|errors| errors.to_string())?;
        Ok(Show::of_script(&text, &script.task.parts))
    }

    #[test]
    fn a_choice_belongs_to_the_part_above_it() {
        let lines =
            "ask charges\nsay One.\nShow Timeline\nsay Two.\nsay Three.\nshow code `key=uuid4()`";
        let code = Show::Code("key=uuid4()".into());
        assert_eq!(shows(lines).unwrap(), [None, Some(Show::Timeline), None, Some(code)]);
    }

    #[test]
    fn a_choice_needs_a_part_and_a_known_word() {
        assert!(shows("show code").unwrap_err().contains("say"));
        assert!(shows("say One.\nshow timelin").unwrap_err().contains("show timeline"));
    }
}
