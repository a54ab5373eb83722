//! Reads the parts of a line: nodes, times, events, instructions.

use faultline_kernel::{Action, InFlight, Jump, NodeId, Rate, Span};

use super::error::{ErrorKind, Name, ScriptError, Want};
use super::vocabulary::{Vocabulary, unknown};
use super::words::{Word, Words};
use crate::run::instruction::{Anchor, Instruction};
use crate::run::slow::Slow;

/// The first words of instructions, except commands of the protocol.
pub(super) const INSTRUCTIONS: [&str; 15] = [
    "deliver",
    "drop",
    "duplicate",
    "delay",
    "slow",
    "fire",
    "crash",
    "restart",
    "pause",
    "resume",
    "jump",
    "skew",
    "cut",
    "heal",
    "elapse",
];

pub(super) struct ParsedInstructions {
    /// The line's instruction, or two if it changes both directions of a link.
    pub(super) instructions: Vec<Instruction>,
    /// The time after which the instructions are undone automatically.
    pub(super) lasts: Option<Span>,
}

pub(super) struct Phrase<'v, 't> {
    pub(super) vocabulary: &'v Vocabulary,
    pub(super) words: Words<'t>,
}

pub(super) type ParseResult<T> = Result<T, ScriptError>;

impl<'t> Phrase<'_, 't> {
    pub(super) fn span(&mut self) -> ParseResult<Span> {
        let word = self.words.word(Want::Time)?;
        word.text.parse().map_err(|why| self.words.fail_back(ErrorKind::Time(why)))
    }

    /// Reads a time, unless the line ends here.
    fn lasts(&mut self) -> ParseResult<Option<Span>> {
        if self.words.peek().is_some() { self.span().map(Some) } else { Ok(None) }
    }

    pub(super) fn node(&mut self) -> ParseResult<NodeId> {
        let word = self.words.word(Want::Node)?;
        self.vocabulary.node(word.text).map_err(|kind| {
            // Without blanks, `a->b` is one word.
            if word.text.contains("->") {
                self.words.expected_back(Want::Arrow)
            } else {
                self.words.fail_back(kind)
            }
        })
    }

    pub(super) fn verb(&mut self) -> ParseResult<&'static str> {
        let word = self.words.word(Want::Verb)?;
        self.vocabulary.verb(word.text).map_err(|kind| self.words.fail_back(kind))
    }

    pub(super) fn number(&mut self, least: u64, most: u64) -> ParseResult<u64> {
        let word = self.words.word(Want::Number)?;
        self.bounded(&word, word.text, least, most)
    }

    fn bounded(&self, word: &Word<'_>, digits: &str, least: u64, most: u64) -> ParseResult<u64> {
        let number = digits.parse().ok().filter(|number| (least..=most).contains(number));
        number.ok_or_else(|| {
            let kind = ErrorKind::Number { word: word.text.to_string(), least, most };
            self.words.fail_at(word.columns.clone(), kind)
        })
    }

    /// Reads `#2`, if it is there.
    fn ordinal(&mut self, most: u64) -> ParseResult<Option<u64>> {
        let Some(word) = self.words.peek() else { return Ok(None) };
        let Some(digits) = word.text.strip_prefix('#') else { return Ok(None) };
        let number = self.bounded(&word, digits, 1, most)?;
        self.words.take();
        Ok(Some(number))
    }

    /// Reads `worker-a acquires #2`.
    pub(super) fn anchor(&mut self) -> ParseResult<Anchor> {
        let node = self.node()?;
        let verb = self.verb()?;
        let nth = self.ordinal(u64::from(u32::MAX))?.unwrap_or(1);
        Ok(Anchor { node, verb, nth: u32::try_from(nth).unwrap_or(u32::MAX) })
    }

    /// Reads `worker-a -> bank #2`.
    fn in_flight(&mut self) -> ParseResult<InFlight> {
        let from = self.node()?;
        if !self.words.take_if("->") {
            return Err(self.words.expected(Want::Arrow));
        }
        let to = self.node()?;
        let nth = self.ordinal(u64::from(u16::MAX))?.unwrap_or(1) - 1;
        Ok(InFlight { from, to, nth: u16::try_from(nth).unwrap_or(u16::MAX) })
    }

    /// Reads the rest of a line as an instruction.
    pub(super) fn instruction(&mut self) -> ParseResult<ParsedInstructions> {
        let first = self.words.peek_text();
        if !INSTRUCTIONS.contains(&first) {
            return self.command();
        }
        self.words.take();
        let parsed = match first {
            "cut" | "heal" => self.link(first == "cut")?,
            "slow" => self.slow()?,
            "crash" => self.crash()?,
            "pause" => ParsedInstructions {
                instructions: vec![Instruction::Do(Action::Pause(self.node()?))],
                lasts: self.lasts()?,
            },
            "skew" => self.skew()?,
            "fire" => once(self.timer()?),
            _ => once(Instruction::Do(self.plain(first)?)),
        };
        self.words.end()?;
        Ok(parsed)
    }

    fn plain(&mut self, first: &str) -> ParseResult<Action> {
        Ok(match first {
            "deliver" => Action::Deliver(self.in_flight()?),
            "drop" => Action::Drop(self.in_flight()?),
            "duplicate" => Action::Duplicate(self.in_flight()?),
            "delay" => Action::Delay(self.in_flight()?, self.span()?),
            "restart" => Action::Restart(self.node()?),
            "resume" => Action::Resume(self.node()?),
            "jump" => Action::Jump(self.node()?, self.jump()?),
            _ => Action::Elapse,
        })
    }

    /// Reads a command of the protocol, which takes the rest of the line.
    fn command(&mut self) -> ParseResult<ParsedInstructions> {
        let start = self.words.clone();
        let Some((text, columns)) = self.words.rest() else {
            return Err(self.words.expected(Want::Instruction));
        };
        if let Some(nth) = self.vocabulary.command(&text) {
            return Ok(once(Instruction::Do(Action::Command(nth))));
        }
        let commands = &self.vocabulary.commands;
        let first = start.peek_text();
        let is_command = commands.iter().any(|known| known.split(' ').next() == Some(first));
        let known = INSTRUCTIONS
            .iter()
            .map(|instruction| instruction.to_string())
            .chain(commands.iter().cloned());
        Err(if is_command {
            let all = self.vocabulary.all_commands().map(|(_, command)| command.clone());
            self.words.fail_at(columns, unknown(Name::Instruction, &text, all))
        } else {
            start.fail(unknown(Name::Instruction, first, known))
        })
    }

    /// Reads `a -> b` or `a <-> b`.
    fn directions(&mut self) -> ParseResult<impl Iterator<Item = (NodeId, NodeId)> + use<>> {
        let from = self.node()?;
        let both = self.words.take_if("<->");
        if !both && !self.words.take_if("->") {
            return Err(self.words.expected(Want::AnyArrow));
        }
        let to = self.node()?;
        Ok(std::iter::once((from, to)).chain(both.then_some((to, from))))
    }

    /// Reads `a -> b 40s for 2m`.
    fn slow(&mut self) -> ParseResult<ParsedInstructions> {
        let (directions, by) = (self.directions()?, self.span()?);
        let slow = directions.map(|(from, to)| Instruction::Do(Slow { from, to, by }.action()));
        let lasts = if self.words.take_if("for") { Some(self.span()?) } else { self.lasts()? };
        Ok(ParsedInstructions { instructions: slow.collect(), lasts })
    }

    fn link(&mut self, cut: bool) -> ParseResult<ParsedInstructions> {
        let one_way = |(from, to)| {
            Instruction::Do(if cut { Action::Cut(from, to) } else { Action::Heal(from, to) })
        };
        let instructions = self.directions()?.map(one_way).collect();
        Ok(ParsedInstructions { instructions, lasts: if cut { self.lasts()? } else { None } })
    }

    fn crash(&mut self) -> ParseResult<ParsedInstructions> {
        let node = self.node()?;
        let crash = if self.words.take_if("sending") {
            // The highest count is reserved, but scripts that name it must still parse.
            Action::CrashSending { node, sends: self.count()?.min(Action::SAVING - 1) }
        } else if self.words.take_if("saving") {
            Action::CrashSending { node, sends: Action::SAVING }
        } else if self.words.take_if("keeping") {
            Action::Crash { node, keep: self.count()? }
        } else {
            Action::Crash { node, keep: 0 }
        };
        Ok(ParsedInstructions { instructions: vec![Instruction::Do(crash)], lasts: self.lasts()? })
    }

    fn count(&mut self) -> ParseResult<u16> {
        let count = self.number(0, u64::from(u16::MAX))?;
        Ok(u16::try_from(count).unwrap_or(u16::MAX))
    }

    fn skew(&mut self) -> ParseResult<ParsedInstructions> {
        let node = self.node()?;
        let permille = self.number(100, 10_000)?;
        let rate = u16::try_from(permille).ok().and_then(Rate::permille).unwrap_or(Rate::TRUE);
        Ok(ParsedInstructions {
            instructions: vec![Instruction::Do(Action::Skew(node, rate))],
            lasts: self.lasts()?,
        })
    }

    /// Reads a node and one of its timers, by name or by number.
    fn timer(&mut self) -> ParseResult<Instruction> {
        let node = self.node()?;
        if let Some(nth) = self.ordinal(u64::from(u16::MAX))? {
            let timer = u16::try_from(nth - 1).unwrap_or(u16::MAX);
            return Ok(Instruction::Do(Action::Fire { node, timer }));
        }
        let (timer, _) = self.words.rest().ok_or_else(|| self.words.expected(Want::Timer))?;
        Ok(Instruction::Fire { node, timer })
    }

    fn jump(&mut self) -> ParseResult<Jump> {
        let word = self.words.word(Want::SignedTime)?;
        let (sign, span) = word.text.split_at_checked(1).unwrap_or(("", ""));
        let jump = match sign {
            "+" => Jump::Forward,
            "-" => Jump::Back,
            _ => return Err(self.words.expected_back(Want::SignedTime)),
        };
        span.parse().map(jump).map_err(|why| self.words.fail_back(ErrorKind::Time(why)))
    }
}

fn once(instruction: Instruction) -> ParsedInstructions {
    ParsedInstructions { instructions: vec![instruction], lasts: None }
}
