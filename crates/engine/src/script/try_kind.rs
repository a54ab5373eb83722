//! Reads the word in `try[next]`, `try[hold]` and `try[lease]`. It says which step the learner must take, and how.

use super::error::{Name, ScriptError};
use super::vocabulary::unknown;
use super::words::{Line, Words};
use super::{Part, sequel};
use crate::catalog::Setup;

/// The kind of move that a `try` asks for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum TryKind {
    /// The learner injects the next fault or, if there is none, chooses the order of the remaining statements.
    #[default]
    Plain,
    /// The run's very next step, such as a request or the end of a pause.
    Next,
    /// The next fault, which lasts for as long as a button is held.
    Hold,
    /// The learner takes no step, but drags the lease's duration and sees how the run then ends.
    Lease,
}

impl TryKind {
    /// The name of the setting that [`TryKind::Lease`] changes.
    pub const LEASE: &str = "lease";

    /// Finds the kind of `try` for each of the `parts` that were parsed from `text`. It is not stored in [`Part`], as a
    /// new field would be a breaking change.
    pub fn of_script(text: &str, parts: &[Part]) -> Vec<TryKind> {
        let runs = sequel::split(text);
        let lines = runs.iter().flat_map(|run| &run.lines).map(Line::words);
        let mut tries =
            lines.filter(|line| line.peek_text() == "try" && line.name() != Some("goal"));
        let kind = |part: &Part| {
            if part.exercise.is_empty() { None } else { TryKind::read(&tries.next()?).ok() }
        };
        parts.iter().map(kind).map(Option::unwrap_or_default).collect()
    }

    /// Returns an error for an unknown kind, or for `try[lease]` if the protocol has no lease.
    pub(super) fn check(line: &Words<'_>, setup: &Setup) -> Result<(), ScriptError> {
        if TryKind::read(line)? == TryKind::Lease && !setup.settings.offers(TryKind::LEASE) {
            let known = setup.settings.iter().map(|setting| setting.name.to_owned());
            return Err(line.fail(unknown(Name::Setting, TryKind::LEASE, known)));
        }
        Ok(())
    }

    fn read(line: &Words<'_>) -> Result<TryKind, ScriptError> {
        match line.name() {
            None => Ok(TryKind::Plain),
            Some("next") => Ok(TryKind::Next),
            Some("hold") => Ok(TryKind::Hold),
            Some(TryKind::LEASE) => Ok(TryKind::Lease),
            Some(other) => {
                let known =
                    ["try", "try[next]", "try[hold]", "try[lease]", "try[goal]"].map(str::to_owned);
                Err(line.fail(unknown(
                    Name::Instruction,
                    &format!("try[{other}]"),
                    known.into_iter(),
                )))
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Script;

    #[test]
    fn a_kind_belongs_to_its_part_and_an_unknown_one_is_refused() {
        let text = "run lock/none\nsay One.\nTry【Next】Send it.\nsay Two.\nsay Three.\ntry[hold] Freeze it.";
        let parts = Script::parse(text).unwrap().task.parts;
        assert_eq!(parts[0].exercise.own, "Send it.");
        assert_eq!(
            TryKind::of_script(text, &parts),
            [TryKind::Next, TryKind::Plain, TryKind::Hold]
        );
        let refusal = Script::parse(&text.replace("hold", "hodl")).unwrap_err().to_string();
        assert!(refusal.contains("try[hold]"), "{refusal}");
    }

    #[test]
    fn only_a_protocol_with_a_lease_lets_one_be_dragged() {
        let parse = |run: &str| Script::parse(&format!("run {run}\nsay One.\ntry[lease] Drag it."));
        assert!(parse("lock/redis").is_ok());
        let refusal = parse("commit/two-phase").unwrap_err().to_string();
        assert!(refusal.contains("lease"), "{refusal}");
    }
}
