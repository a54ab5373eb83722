//! Prints a script. Reading the text gives the same script.

use std::fmt;

use faultline_arenas::ledger::Verdict;
use faultline_kernel::text::Said;
use faultline_kernel::{Action, InFlight, Jump, Span};

use super::spelling::ENDS;
use super::task::{self, said};
use super::vocabulary::Vocabulary;
use super::{Expectation, Lined, Script, log_lines, replay_line};
use crate::catalog::Setup;
use crate::run::instruction::{Anchor, Instruction, Move, Rule, Trigger, Until};

impl fmt::Display for Script {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let words = Vocabulary::of(&self.setup);
        let one_line = |text: &Said| Said {
            own: text.own.replace(['\n'], " ").replace(ENDS, " "),
            ..text.clone()
        };
        let mut head: Vec<String> = Vec::new();
        for (word, text) in [("title", &self.title), ("teaser", &self.task.teaser)] {
            if !text.own.trim().is_empty() {
                head.extend(said(word, &one_line(text)));
            }
        }
        let lines = self.task.text.iter().filter(|line| !line.own.trim().is_empty());
        head.extend(lines.flat_map(|line| said("task", line)));
        head.iter().try_for_each(|line| writeln!(f, "{line}"))?;
        if !head.is_empty() {
            writeln!(f)?;
        }
        write_setup(f, &self.setup)?;
        self.name_lines().iter().try_for_each(|line| writeln!(f, "{line}"))?;
        if let Some(law) = self.task.challenge {
            writeln!(f, "challenge {}", law.name)?;
        }
        if self.task.is_to_be_cured {
            writeln!(f, "challenge cure")?;
        }
        if self.replays_faults() {
            writeln!(f, "{}", replay_line::LINE)?;
        }
        write_part(f, words.rules(&self.rules))?;
        write_part(f, self.moves_with_texts(&words, false, &self.moves))?;
        if let Some(cure) = &self.task.cure {
            let cured = Vocabulary::of(&cure.setup(&self.setup));
            let changes = cure.changes.iter().filter(|change| **change != replay_line::MARK);
            let mut lines: Vec<String> = changes.map(|change| change.line(&words)).collect();
            lines.extend(self.moves_with_texts(&cured, true, &cure.moves));
            write_part(f, lines)?;
        }
        let expectations = self.expectations.iter();
        write_part(f, expectations.map(|line| words.expectation(&line.what)).collect())?;
        self.setup.settings.program().map_or(Ok(()), |it| write!(f, "\nprogram\n{}", it.text()))
    }
}

impl Script {
    /// Formats the moves of a run as lines, with the lesson's texts and questions between them.
    fn moves_with_texts(
        &self,
        words: &Vocabulary,
        cured: bool,
        moves: &[Lined<Move>],
    ) -> Vec<String> {
        let (mut lines, mut made) = (Vec::new(), 0);
        for part in self.task.parts.iter().filter(|part| part.cured == cured) {
            let after = part.after.clamp(made, moves.len());
            lines.extend(words.moves(&moves[made..after]));
            lines.extend(task::lines(part, words));
            made = after;
        }
        lines.extend(words.moves(&moves[made..]));
        lines
    }
}

fn write_setup(f: &mut fmt::Formatter<'_>, setup: &Setup) -> fmt::Result {
    writeln!(f, "run {}/{}", setup.entry.arena.id, setup.entry.id)?;
    for setting in setup.settings.changed() {
        writeln!(f, "set {setting}")?;
    }
    if !setup.settings.logs().is_empty() {
        f.write_str(&log_lines(setup))?;
    }
    let usual = Setup::of(setup.entry);
    if (setup.seed, &setup.draws) != (usual.seed, &usual.draws) {
        writeln!(f, "seed {}{}", setup.seed, setup.draws)?;
    }
    Ok(())
}

fn write_part(f: &mut fmt::Formatter<'_>, lines: Vec<String>) -> fmt::Result {
    if !lines.is_empty() {
        writeln!(f)?;
    }
    lines.iter().try_for_each(|line| writeln!(f, "{line}"))
}

impl Vocabulary {
    /// Formats an instruction without its duration, such as `pause worker-a`.
    pub fn say(&self, instruction: &Instruction) -> String {
        match instruction {
            Instruction::Do(action) => self.action(action),
            Instruction::Fire { node, timer } => format!("fire {} {timer}", self.name(*node)),
        }
    }

    pub fn action(&self, action: &Action) -> String {
        let name = |node: &_| self.name(*node);
        match action {
            Action::Elapse => "elapse".into(),
            Action::Deliver(at) => format!("deliver {}", self.in_flight(*at)),
            Action::Drop(at) => format!("drop {}", self.in_flight(*at)),
            Action::Duplicate(at) => format!("duplicate {}", self.in_flight(*at)),
            Action::Delay(at, by) if at.is_every() => {
                format!("slow {} -> {} {by}", name(&at.from), name(&at.to))
            }
            Action::Delay(at, by) => format!("delay {} {by}", self.in_flight(*at)),
            Action::Fire { node, timer } => {
                format!("fire {} #{}", name(node), u32::from(*timer) + 1)
            }
            Action::Command(nth) => {
                let command = self.all_commands().find(|(known, _)| known == nth);
                let numbered = || format!("command #{}", u32::from(*nth) + 1);
                command.map_or_else(numbered, |(_, text)| text.clone())
            }
            Action::Crash { node, keep: 0 } => format!("crash {}", name(node)),
            Action::Crash { node, keep } => format!("crash {} keeping {keep}", name(node)),
            Action::CrashSending { node, sends: Action::SAVING } => {
                format!("crash {} saving", name(node))
            }
            Action::CrashSending { node, sends } => {
                format!("crash {} sending {sends}", name(node))
            }
            Action::Restart(node) => format!("restart {}", name(node)),
            Action::Pause(node) => format!("pause {}", name(node)),
            Action::Resume(node) => format!("resume {}", name(node)),
            Action::Jump(node, Jump::Forward(by)) => format!("jump {} +{by}", name(node)),
            Action::Jump(node, Jump::Back(by)) => format!("jump {} -{by}", name(node)),
            Action::Skew(node, rate) => format!("skew {} {}", name(node), rate.as_permille()),
            Action::Cut(from, to) => format!("cut {} -> {}", name(from), name(to)),
            Action::Heal(from, to) => format!("heal {} -> {}", name(from), name(to)),
        }
    }

    /// Formats the position of a message, such as `worker-a -> bank #2`.
    pub(crate) fn in_flight(&self, at: InFlight) -> String {
        let link = format!("{} -> {}", self.name(at.from), self.name(at.to));
        if at.nth == 0 { link } else { format!("{link} #{}", u32::from(at.nth) + 1) }
    }

    /// Formats an instruction with its duration. Uses `<->` if `both_ways` is set.
    fn instruction_line(
        &self,
        instruction: &Instruction,
        lasts: Option<Span>,
        both_ways: bool,
    ) -> String {
        let mut line = self.say(instruction);
        if both_ways {
            line = line.replace(" -> ", " <-> ");
        }
        match lasts {
            Some(lasts) if instruction.slow().is_some() => format!("{line} for {lasts}"),
            Some(lasts) => format!("{line} {lasts}"),
            None => line,
        }
    }

    pub(super) fn rules(&self, rules: &[Rule]) -> Vec<String> {
        let back = |one: &Rule, other: &Rule| {
            one.trigger == other.trigger
                && one.lasts == other.lasts
                && is_reverse(&one.instruction, &other.instruction)
        };
        let line = |rule: &Rule, both_ways| {
            let instruction = self.instruction_line(&rule.instruction, rule.lasts, both_ways);
            match rule.trigger {
                Trigger::At(time) => format!("at {time} {instruction}"),
                Trigger::When(anchor) => format!("when {} {instruction}", self.anchor(&anchor)),
            }
        };
        fold_pairs(rules, back, line)
    }

    fn moves(&self, moves: &[Lined<Move>]) -> Vec<String> {
        let back = |one: &Lined<Move>, other: &Lined<Move>| match (&one.what, &other.what) {
            (
                Move::Give { instruction, lasts, .. },
                Move::Give { wait, instruction: other, lasts: lasts_too },
            ) => wait.is_zero() && lasts == lasts_too && is_reverse(instruction, other),
            _ => false,
        };
        fold_pairs(moves, back, |line, both_ways| match &line.what {
            Move::Play(until) => self.play(until),
            Move::Give { wait, instruction: Instruction::Do(Action::Elapse), .. } => {
                format!("elapse {wait}")
            }
            Move::Give { wait, instruction, lasts } => {
                let instruction = self.instruction_line(instruction, *lasts, both_ways);
                if wait.is_zero() { instruction } else { format!("+{wait} {instruction}") }
            }
        })
    }

    pub fn say_move(&self, one: &Move) -> String {
        self.moves(&[Lined { line: 0, what: one.clone() }]).concat()
    }

    fn play(&self, until: &Until) -> String {
        match until {
            Until::Steps(1) => "play 1 step".into(),
            Until::Steps(steps) => format!("play {steps} steps"),
            Until::For(span) => format!("play {span}"),
            Until::Time(time) => format!("play until {time}"),
            Until::Happens(anchor) => format!("play until {}", self.anchor(anchor)),
            Until::Quiet => "play until quiet".into(),
        }
    }

    /// Formats a reference to an event, such as `worker-a acquires #2`.
    pub fn anchor(&self, anchor: &Anchor) -> String {
        let event = format!("{} {}", self.name(anchor.node), anchor.verb);
        if anchor.nth == 1 { event } else { format!("{event} #{}", anchor.nth) }
    }

    pub fn expectation(&self, expectation: &Expectation) -> String {
        match expectation {
            Expectation::Law(law, verdict) => {
                format!("expect {} {}", law.name, verdict_word(*verdict))
            }
            Expectation::Happens { node, verb, times: None } => {
                format!("expect {} {verb}", self.name(*node))
            }
            Expectation::Happens { node, verb, times: Some(times) } => {
                format!("expect {} {verb} {}", self.name(*node), times_words(*times))
            }
            Expectation::Charged(order, times) => {
                format!("expect order {order} charged {}", times_words(*times))
            }
            Expectation::Balance(owner, amount) => format!("expect balance {owner} {amount}"),
            Expectation::Fingerprint(number) => format!("expect fingerprint {number:016x}"),
        }
    }
}

/// Returns whether two instructions make the same change to opposite directions of a link.
fn is_reverse(one: &Instruction, other: &Instruction) -> bool {
    match (one, other) {
        (Instruction::Do(Action::Cut(a, b)), Instruction::Do(Action::Cut(c, d)))
        | (Instruction::Do(Action::Heal(a, b)), Instruction::Do(Action::Heal(c, d))) => {
            a == d && b == c
        }
        _ => one.slow().zip(other.slow()).is_some_and(|(there, back)| {
            (there.from, there.to, there.by) == (back.to, back.from, back.by)
        }),
    }
}

/// Prints neighbours that form a pair as one line.
fn fold_pairs<T>(
    items: &[T],
    are_pair: impl Fn(&T, &T) -> bool,
    line: impl Fn(&T, bool) -> String,
) -> Vec<String> {
    let mut lines = Vec::new();
    let mut rest = items;
    while let Some((one, behind)) = rest.split_first() {
        let pair = behind.first().is_some_and(|other| are_pair(one, other));
        lines.push(line(one, pair));
        rest = &behind[usize::from(pair)..];
    }
    lines
}

pub(super) const fn verdict_word(verdict: Verdict) -> &'static str {
    match verdict {
        Verdict::Holds => "holds",
        Verdict::Broken => "broken",
        Verdict::Undecided => "undecided",
    }
}

fn times_words(times: u32) -> String {
    if times == 1 { "1 time".into() } else { format!("{times} times") }
}
