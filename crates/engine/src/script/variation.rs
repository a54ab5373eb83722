//! Variations: `vary` replays a lesson's run with a change. `try[goal]` is a variation in which the learner injects one
//! fault.
//!
//! Adding a field to [`Part`](super::Part) would be a breaking change, so variations are read from the script's text.

use faultline_kernel::Action;
use faultline_kernel::text::Said;

use super::cure::{Change, Cure, change};
use super::perform::make_along;
use super::phrase::Phrase;
use super::task::moment_line;
use super::vocabulary::unknown;
use super::words::Words;
use super::{Name, Script, ScriptError, Vocabulary, parse};
use crate::catalog::Setup;
use crate::own_names::OwnNames;
use crate::replay::interference::{self, Interference};
use crate::{Instruction, Move, Rule, Timeline, Until};

/// The purpose of a variation, which its first word names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VariationUse {
    /// `vary`: a run that the presenter shows on demand.
    Aside,
    /// `vary[answer]`: a run of the hypothetical case in the preceding question.
    Answer,
    /// `vary[window]`: the last fault is tried at every step, both without and with the cure.
    Window,
    /// `try[goal]`: the learner chooses where to inject the run's last fault.
    Goal,
}

impl VariationUse {
    /// Parses the first line of a variation. Returns `None` for any other line.
    pub(super) fn read(line: &Words<'_>) -> Option<Result<VariationUse, ScriptError>> {
        Some(Ok(match (line.peek_text(), line.name()) {
            ("try", Some("goal")) => VariationUse::Goal,
            ("vary", None) => VariationUse::Aside,
            ("vary", Some("answer")) => VariationUse::Answer,
            ("vary", Some("window")) => VariationUse::Window,
            ("vary", Some(other)) => {
                let known = ["vary", "vary[answer]", "vary[window]"].map(str::to_owned);
                return Some(Err(line.fail(unknown(
                    Name::Instruction,
                    &format!("vary[{other}]"),
                    known.into_iter(),
                ))));
            }
            _ => return None,
        }))
    }

    /// Returns whether a line that begins with the word `first` continues the variation.
    pub(super) fn has_line(self, first: &str) -> bool {
        matches!(
            (self, first),
            (_, "with")
                | (VariationUse::Goal, "given" | "nudge" | "because" | "judged")
                | (VariationUse::Answer, "for" | "judged")
        )
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Variation {
    pub usage: VariationUse,
    /// The number of lesson parts that precede the variation, across all runs of the script.
    pub parts_above: usize,
    /// The sentence that is shown beside the variation's run.
    pub text: Said,
    /// The text of a goal's `given` line. `reason` has the text of its `because` line.
    pub premise: Said,
    pub reason: Said,
    /// The advice that the learner gets after missing a goal twice.
    pub nudge: Said,
    /// The names of the answers whose consequence this case shows. Empty for a case that the question itself describes.
    pub answers: Vec<String>,
    /// The moment that `text` describes. For a goal, the moment that the run must reach for the learner to win.
    pub stop: Option<Until>,
    setup: Setup,
    rules: Vec<Rule>,
    /// The script's cure if the variation comes after the `cure` line, or else an empty cure.
    cure: Cure,
    with_lines: Vec<WithLine>,
    /// The whole script, if it says `replay faults`. Its first run then takes the place of `rules`.
    pub(super) replayed: Option<Script>,
}

/// A `with` line of a variation.
#[derive(Clone, Debug, PartialEq, Eq)]
enum WithLine {
    NoFaults,
    Change(Change),
}

impl WithLine {
    /// Replays all that was done to `run`, with this line's change.
    fn replay(&self, run: &Timeline) -> Timeline {
        let mut list = interference::list(run, run.len());
        let mut cure = Cure::default();
        match self {
            WithLine::NoFaults => list.retain(Interference::is_request),
            WithLine::Change(change) => {
                if let Some(last) =
                    list.iter().rposition(|made| adds_request(change, &made.instructions[0]))
                {
                    list.remove(last);
                }
                cure.changes.push(change.clone());
            }
        }
        cure.replay(run, list)
    }
}

fn is_request(instruction: &Instruction) -> bool {
    matches!(instruction, Instruction::Do(Action::Command(_)))
}

/// Tells whether `instruction` is a request that `change` makes, too.
fn adds_request(change: &Change, instruction: &Instruction) -> bool {
    let Change::Rules(added) = change else { return false };
    is_request(instruction) && added.iter().any(|rule| rule.instruction == *instruction)
}

impl Variation {
    /// Parses the variations of a script. Returns an empty list if the script has errors.
    pub fn of_script(text: &str) -> Vec<Variation> {
        parse::variations(text)
    }

    /// Creates a variation with the setup and rules of `script` as parsed so far, including any cure.
    pub(super) fn of(
        script: &Script,
        usage: VariationUse,
        parts_above: usize,
        text: Said,
    ) -> Variation {
        let Script { setup, rules, .. } = script.cured_by_rules().unwrap_or_else(|| script.clone());
        let (premise, reason, nudge, answers) = Default::default();
        Variation {
            usage,
            parts_above,
            text,
            premise,
            reason,
            nudge,
            answers,
            stop: None,
            setup,
            rules,
            cure: script.task.cure.clone().unwrap_or_default(),
            with_lines: Vec::new(),
            replayed: None,
        }
    }

    pub(super) fn set_names(&mut self, names: &OwnNames) {
        let replayed = self.replayed.iter_mut().map(|script| &mut script.setup);
        replayed.chain([&mut self.setup]).for_each(|setup| setup.names.clone_from(names));
    }

    /// Parses a line that continues the variation.
    pub(super) fn take(&mut self, words: Words<'_>) -> Result<(), ScriptError> {
        match words.peek_text() {
            "given" => self.premise = words.said(words.tail()),
            "because" => self.reason = words.said(words.tail()),
            "nudge" => self.nudge = words.said(words.tail()),
            "judged" => {
                self.stop = Some(
                    moment_line(Phrase { vocabulary: &Vocabulary::of(&self.setup), words })?.what,
                )
            }
            _ => self.change(words)?,
        }
        Ok(())
    }

    /// Parses a `for` line, which names some of the `choices` of the question above.
    pub(super) fn take_answers(
        &mut self,
        mut words: Words<'_>,
        choices: &[&str],
    ) -> Result<(), ScriptError> {
        words.take();
        loop {
            let name = words.peek_text();
            if !choices.contains(&name) {
                let known = choices.iter().map(|choice| format!("for {choice}"));
                return Err(words.fail(unknown(Name::Instruction, &format!("for {name}"), known)));
            }
            self.answers.push(name.into());
            words.take();
            if words.left() == 0 {
                return Ok(());
            }
        }
    }

    /// Applies `with no faults`, or a change in the syntax of a cure. If the change adds a request that the run already
    /// has, it replaces the last such request.
    fn change(&mut self, mut words: Words<'_>) -> Result<(), ScriptError> {
        words.take();
        if words.take_if("no") {
            if !words.take_if("faults") {
                let found = format!("with no {}", words.peek_text());
                let known = ["with no faults".to_owned()].into_iter();
                return Err(words.fail(unknown(Name::Instruction, found.trim_end(), known)));
            }
            self.rules.retain(|rule| is_request(&rule.instruction));
            self.with_lines.push(WithLine::NoFaults);
            return words.end();
        }
        let vocabulary = &Vocabulary::of(&self.setup);
        let change = change(Phrase { vocabulary, words }, &self.setup)?;
        if let Some(last) =
            self.rules.iter().rposition(|rule| adds_request(&change, &rule.instruction))
        {
            self.rules.remove(last);
        }
        self.with_lines.push(WithLine::Change(change.clone()));
        let cure = Cure { changes: vec![change], moves: Vec::new() };
        self.rules = cure.rules(&self.setup, &self.rules);
        self.setup = cure.setup(&self.setup);
        Ok(())
    }

    /// Returns the variation's run before its first step. Steps that are replayed are already recorded.
    fn start(&self) -> Timeline {
        match &self.replayed {
            Some(script) => self
                .with_lines
                .iter()
                .fold(script.replay(&self.cure), |run, line| line.replay(&run)),
            None => Timeline::new(self.setup.clone(), self.rules.clone()),
        }
    }

    /// Plays the variation until nothing more changes.
    pub fn play(&self) -> Timeline {
        let mut run = self.start();
        run.seek(run.len());
        run.play_out();
        run
    }

    /// Plays the variation up to `stop`. If that is not set or not reached, plays to the damage or to the end.
    pub fn play_to_its_point(&self) -> Timeline {
        let mut run = self.start();
        if self.stop.is_none_or(|stop| make_along(&mut run, &Move::Play(stop)).is_err()) {
            run.seek(run.len());
            run.play_out();
            run.seek(run.telling_step());
        }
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
            (one.parts_above - 1, script.lines().skip(1).collect::<Vec<_>>().join("; "))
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
            (format!("{LESSON}vary[anser] So."), "vary[answer]"),
            (
                format!(
                    "{LESSON}ask So?\nright[yes] Yes\nchoice[no] No\nvary[answer] So.\nfor yess"
                ),
                "'for yes'",
            ),
            (format!("{LESSON}vary"), "add its text"),
            (format!("{LESSON}vary So.\nwith set leese 9s"), "Did you mean 'lease'"),
        ] {
            let errors = Script::parse(&text).unwrap_err().to_string();
            assert!(errors.contains(remedy), "{errors}");
        }
    }
}
