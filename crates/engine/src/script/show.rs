//! Reads lines such as `show timeline`, which override the default picture for the lesson part above them.

use std::fmt;

use super::words::{Line, Words};
use super::{Part, sequel};

/// The picture or the code that a lesson's part needs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Show {
    /// The stage alone.
    Stage,
    /// A few lines of code beside the stage: those around the first line that contains this text, or else those that
    /// matter at the current step.
    Code(String),
    /// The timeline instead of the stage.
    Timeline,
    /// The stage, hiding everything that the named machine cannot know.
    Only(String),
    /// The runs that the named machine cannot tell apart, instead of the stage.
    Alike(String),
    /// The run's operations as bars, with the verdict on linearizability, instead of the stage.
    History,
    /// The figure of Why? instead of the stage, or the timeline if no law is broken.
    Why,
    /// No picture: the part is a slide of plain text.
    Text,
}

/// Prints what follows the word `show`.
impl fmt::Display for Show {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (what, text) = match self {
            Show::Stage => ("stage", ""),
            Show::Code(text) => ("code", &**text),
            Show::Timeline => ("timeline", ""),
            Show::Only(name) => ("only", &**name),
            Show::Alike(name) => ("alike", &**name),
            Show::History => ("history", ""),
            Show::Why => ("why", ""),
            Show::Text => ("text", ""),
        };
        f.write_str([what, text].join(" ").trim_end())
    }
}

impl Show {
    /// Finds the `show` line for each of the `parts` that were parsed from `text`. It is not stored in [`Part`], as a
    /// new field would be a breaking change.
    pub fn of_script(text: &str, parts: &[Part]) -> Vec<Option<Show>> {
        let mut of_says = Vec::new();
        for line in sequel::split(text).iter().flat_map(|run| &run.lines).map(Line::words) {
            if line.peek_text() == "say" {
                of_says.push(None);
            } else if let (Some(show), Some(last)) = (Show::read(&line), of_says.last_mut()) {
                *last = Some(show);
            }
        }
        let mut of_says = of_says.into_iter();
        parts.iter().map(|part| if part.text.is_empty() { None } else { of_says.next()? }).collect()
    }

    /// Parses a `show` line. Returns `None` for other lines, including customers' commands such as `show balance 1`.
    pub(super) fn read(line: &Words<'_>) -> Option<Show> {
        if line.peek_text() != "show" {
            return None;
        }
        let said = line.tail().split(" #").next()?.trim();
        let (what, text) = said.split_once(char::is_whitespace).unwrap_or((said, ""));
        match (what.to_lowercase().as_str(), text.trim().trim_matches('`')) {
            ("stage", "") => Some(Show::Stage),
            ("timeline", "") => Some(Show::Timeline),
            ("history", "") => Some(Show::History),
            ("why", "") => Some(Show::Why),
            ("text", "") => Some(Show::Text),
            ("only", name) => Some(Show::Only(name.to_lowercase())),
            ("alike", name) => Some(Show::Alike(name.to_lowercase())),
            ("code", text) => Some(Show::Code(text.to_owned())),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Script;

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
        assert!(shows("say One.\nshow timelin").is_err());
        assert!(shows("say One.\nshow only bnak").unwrap_err().contains("bank"));
    }

    #[test]
    fn a_customers_command_is_no_choice() {
        let script = Script::parse("run cache/leases\nsay One.\nshow balance 1").unwrap();
        assert_eq!(script.moves.len(), 1);
    }
}
