//! `vary`: a lesson's run once more with a change, for a trainer to show on demand.
//!
//! A [`Part`](super::Part) cannot gain a field, so variations are read from the script's text.

use super::cure::{Change, Cure, change};
use super::phrase::Phrase;
use super::words::Words;
use super::{Script, ScriptError, Vocabulary, parse};
use crate::catalog::Setup;
use crate::engine::{Instruction, Rule, Timeline};
use crate::kernel::Action;
use crate::text::Said;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Variation {
    /// The place of its part among those of all runs, from 0.
    pub part: usize,
    /// The sentence that stands beside its run.
    pub text: Said,
    setup: Setup,
    rules: Vec<Rule>,
}

impl Variation {
    /// Reads the variations of a script. One with mistakes has none.
    pub fn of_script(text: &str) -> Vec<Variation> {
        // Most scripts need not be parsed again.
        if text.to_lowercase().contains("vary") { parse::variations(text) } else { Vec::new() }
    }

    /// Begins with the setup and the rules of the run that a script has come to.
    pub(super) fn of(script: &Script, part: usize, text: Said) -> Variation {
        let Script { setup, rules, .. } = script.cured().unwrap_or_else(|| script.clone());
        Variation { part, text, setup, rules }
    }

    /// Applies `with no faults`, or a change as a cure has it. A request that the run has already is moved.
    pub(super) fn change(&mut self, mut words: Words<'_>) -> Result<(), ScriptError> {
        let is_request =
            |rule: &Rule| matches!(rule.instruction, Instruction::Do(Action::Command(_)));
        words.take();
        if words.take_if("no") && words.take_if("faults") {
            self.rules.retain(is_request);
            return words.end();
        }
        let vocabulary = &Vocabulary::of(&self.setup);
        let change = change(Phrase { vocabulary, words }, &self.setup)?;
        if let Change::Rules(more) = &change {
            let is_given = |rule: &Rule| more.iter().any(|new| new.instruction == rule.instruction);
            self.rules.retain(|rule| !(is_request(rule) && is_given(rule)));
        }
        let cure = Cure { changes: vec![change], moves: Vec::new() };
        self.rules = cure.rules(&self.setup, &self.rules);
        self.setup = cure.setup(&self.setup);
        Ok(())
    }

    /// Plays it until nothing more changes.
    pub fn play(&self) -> Timeline {
        let mut run = Timeline::new(self.setup.clone(), self.rules.clone());
        run.play_out();
        run
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const LESSON: &str = "run lock/redis\nset fencing off\nat 0s submit order 42\n\
        when worker-a acquires pause worker-a 40s\nsay One.\nsay Two.\n";

    fn variations(lines: &str) -> Vec<(usize, String)> {
        let text = format!("{LESSON}{lines}");
        assert_eq!(Script::parse(&text).err(), None);
        let printed = |one: Variation| {
            let script = Script::new(one.setup, one.rules, Vec::new()).to_string();
            (one.part, script.lines().skip(1).collect::<Vec<_>>().join("; "))
        };
        Variation::of_script(&text).into_iter().map(printed).collect()
    }

    #[test]
    fn a_variation_changes_the_run_of_the_part_above_it() {
        let lines = "vary Later.\nzh 晚一点。\nwith no faults\nwith at 5s submit order 42\n\
            cure set fencing on\nsay Three.\nvary Longer.\nwith set lease 9s\n\
            goal an_order_is_charged_once\nattack 1\nfix A\nwith set lease 1s\nfix B\nwith set lease 2s";
        let longer =
            "set lease 9s; ; at 0s submit order 42; when worker-a acquires pause worker-a 40s";
        let expected = [(1, "set fencing off; ; at 5s submit order 42".into()), (2, longer.into())];
        assert_eq!(variations(lines), expected);
        assert_eq!(variations("then run lock/none\nsay Three.\nvary So.\nwith no faults")[0].0, 2);
    }

    #[test]
    fn a_variation_needs_a_part_a_text_and_changes_that_fit() {
        for (text, remedy) in [
            ("run lock/none\nvary So.".to_owned(), "begins with 'say'"),
            (format!("{LESSON}vary"), "add its text"),
            (format!("{LESSON}vary So.\nwith set leese 9s"), "Did you mean 'lease'"),
        ] {
            let errors = Script::parse(&text).unwrap_err().to_string();
            assert!(errors.contains(remedy), "{errors}");
        }
    }
}
