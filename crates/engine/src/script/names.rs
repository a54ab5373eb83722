//! The names in `say[lease]`, `ask[holder]` and `choice[nobody]`. Addresses, sessions and votes use them, so a lesson
//! can gain parts and reorder its choices.
//!
//! Names change nothing about the run, so a [`Script`](super::Script) does not hold them. They are read from its text.

use super::error::{ErrorKind, ScriptError, Want};
use super::words::{Line, Words};
use super::{Part, sequel};

/// The names of a part, its question, and its written choices. An unnamed item uses its number, counted from 1.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PartNames {
    pub part: String,
    pub question: String,
    pub choices: Vec<String>,
}

impl PartNames {
    /// Names each of the `parts` that were read from `text`.
    pub fn of_script(text: &str, parts: &[Part]) -> Vec<PartNames> {
        let runs = sequel::split(text);
        // The nth `say` line belongs to the nth part that has a text. The same holds for questions and choices.
        let [mut says, mut asks, mut choices] =
            [NamedItem::Part, NamedItem::Question, NamedItem::Choice].map(|kind| {
                let of_kind = runs
                    .iter()
                    .flat_map(|run| &run.lines)
                    .map(Line::words)
                    .filter(move |line| NamedItem::of(line.peek_text()) == Some(kind));
                of_kind.map(|line| line.name())
            });
        let or_number = |name: Option<Option<&str>>, number: usize| {
            name.flatten().map_or_else(|| number.to_string(), str::to_owned)
        };
        // A question that has moved may have kept the number of another one's place.
        let kept = Vec::from_iter(asks.clone().flatten());
        let mut question =
            |number: usize, is_asked: bool| match is_asked.then(|| asks.next()).flatten().flatten()
            {
                Some(name) => name.to_owned(),
                None if kept.contains(&number.to_string().as_str()) => format!("at-{number}"),
                None => number.to_string(),
            };
        let named = |(number, part): (usize, &Part)| {
            let written = part.question.as_ref().map_or(0, |question| question.choices.len());
            PartNames {
                part: or_number(if part.text.is_empty() { None } else { says.next() }, number),
                question: question(number, part.question.is_some()),
                choices: (1..=written).map(|number| or_number(choices.next(), number)).collect(),
            }
        };
        (1..).zip(parts).map(named).collect()
    }
}

/// The kind of item that a name in brackets identifies.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum NamedItem {
    Part,
    Question,
    Choice,
    Fix,
}

impl NamedItem {
    pub(super) fn of(first_word: &str) -> Option<NamedItem> {
        match first_word {
            "say" => Some(NamedItem::Part),
            "ask" => Some(NamedItem::Question),
            "choice" | "right" => Some(NamedItem::Choice),
            "fix" => Some(NamedItem::Fix),
            _ => None,
        }
    }
}

/// The names that earlier lines have taken, each with its line.
#[derive(Default)]
pub(super) struct Taken<'t>(Vec<(NamedItem, &'t str, u32)>);

impl<'t> Taken<'t> {
    /// Reserves the line's name, if it has one. The name must be unused, be safe in a URL, and begin with a letter.
    /// A question may also keep the number that it had without a name.
    pub(super) fn take(&mut self, line: &Words<'t>) -> Result<(), ScriptError> {
        let kind = NamedItem::of(line.peek_text());
        if kind == Some(NamedItem::Question) {
            self.0.retain(|(kind, ..)| *kind != NamedItem::Choice);
        }
        let Some((kind, name)) = kind.zip(line.name()) else { return Ok(()) };
        let is_plain = name.chars().all(|letter| letter.is_ascii_alphanumeric() || letter == '-');
        let is_kept_number = kind == NamedItem::Question && name.parse::<usize>().is_ok();
        if !is_plain || !name.starts_with(char::is_alphabetic) && !is_kept_number {
            return Err(
                line.fail(ErrorKind::Expected { want: Want::Title, found: format!("[{name}]") })
            );
        }
        if let Some(&(.., first)) = self.0.iter().find(|taken| (taken.0, taken.1) == (kind, name)) {
            return Err(line.fail(ErrorKind::Repeated { what: format!("[{name}]"), first }));
        }
        self.0.push((kind, name, line.line));
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Script;

    fn names(lines: &str) -> Result<Vec<String>, String> {
        let text = format!("run lock/none\n{lines}");
        let script = Script::parse(&text).map_err(|errors| errors.to_string())?;
        let describe = |names: &PartNames| {
            format!("{}/{}/{}", names.part, names.question, names.choices.join(","))
        };
        Ok(PartNames::of_script(&text, &script.task.parts).iter().map(describe).collect())
    }

    #[test]
    fn whatever_has_no_name_goes_by_its_number() {
        let lines = "ask[times] charges\nsay One.\nSay【Lease】二。\nask Why?\nchoice Because\nright[luck] Luck";
        assert_eq!(names(lines).unwrap(), ["1/times/", "2/2/", "lease/3/1,luck"]);
    }

    #[test]
    fn a_question_that_has_kept_its_number_shares_it_with_no_other() {
        assert_eq!(names("ask charges\nsay One.\nask[1] total").unwrap(), ["1/at-1/", "2/1/"]);
    }

    #[test]
    fn names_change_no_text_and_brackets_in_a_text_are_no_name() {
        let read = |lines: &str| Script::parse(&format!("run lock/none\n{lines}")).unwrap();
        assert_eq!(
            read("say[a]\n  One.\nzh 一。\nask[b] balance alice How much?\nsay[c]: [Two]"),
            read("say\n  One.\nzh 一。\nask balance alice How much?\nsay [Two]")
        );
        assert_eq!(names("say [aside] One.\nsay:[aside] Two.").unwrap(), ["1/1/", "2/2/"]);
    }

    #[test]
    fn a_name_is_given_once_but_each_question_has_its_own_choices() {
        assert_eq!(
            names("say[lease] One.\nsay[lease] Two.").unwrap_err(),
            "line 3, columns 1-10: line 2 already has the name [lease]; choose another"
        );
        assert!(names("ask[paid] charges\nask[paid] total").is_err());
        assert!(names("ask Paid?\nchoice[yes] Yes\nright[yes] Twice").is_err());
        assert!(
            names("say[paid] So.\nask[paid] Paid?\nchoice[yes] Yes\nask Shipped?\nright[yes] Yes")
                .is_ok()
        );
    }

    #[test]
    fn a_name_fits_into_an_address_and_is_no_number() {
        for name in ["", "3", "two words", "a/b", "租约"] {
            let refusal = names(&format!("say[{name}] One.")).unwrap_err();
            assert!(refusal.contains(&format!("[{name}] is not a valid name")), "{refusal}");
        }
    }
}
