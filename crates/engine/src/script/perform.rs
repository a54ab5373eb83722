//! Plays a script and checks what it expects.

use std::fmt;

use faultline_arenas::ledger::{Cents, Law, Verdict};
use faultline_kernel::{Action, Fingerprint, Refusal};

use super::print::verdict_word;
use super::vocabulary::Vocabulary;
use super::{Expectation, Script};
use crate::run::instruction::{Anchor, Instruction, Move, Until};
use crate::run::timeline::{
    MOST_STEPS, MOST_UNDER_WAY, MOST_UNTIL_QUIET, MoveError, PlayError, Timeline,
};

/// The maximum number of alternatives that a [`Halt`] suggests.
const MOST_OFFERS: usize = 8;

/// The result of [`Script::play`].
pub struct Performance {
    /// The run as far as it was played, even after an error.
    pub timeline: Timeline,
    /// The run's position at the start, which is 0, and after each move.
    pub stops: Vec<usize>,
    /// The move that failed. Those after it were not tried.
    pub error: Option<Halt>,
    /// The expectations that were not met. After an error none is checked.
    pub unmet: Vec<Unmet>,
}

/// A move that could not be made, with the reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Halt {
    /// The move's index in the script, counted from 0.
    pub number: usize,
    /// The move's line in the script, or 0 if it has none.
    pub line: u32,
    /// The move in script syntax.
    pub text: String,
    /// The reason why the move failed.
    pub why: MoveError,
    /// Suggested lines to write instead.
    pub instead: Vec<String>,
}

/// An expectation that the run did not meet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unmet {
    /// The expectation's line in the script, or 0 if it has none.
    pub line: u32,
    /// The expectation in script syntax.
    pub text: String,
    /// The value that the run had instead.
    pub found: Found,
}

/// The value that a run has for an expectation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Found {
    /// The verdict on the law that the expectation names.
    Law(LawReport),
    /// The number of times that the event happened, or that the order was charged.
    Times(u32),
    /// The balance of the account that the expectation names.
    Balance(Cents),
    /// There is no such law, order or account.
    Nothing,
    /// The hash of the run's state.
    Fingerprint(Fingerprint),
}

/// A law's verdict on a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LawReport {
    /// The law that was checked.
    pub law: Law,
    /// The verdict on the run.
    pub verdict: Verdict,
    /// The step since which the law has been broken.
    pub broken_at: Option<u32>,
}

impl Script {
    /// Starts a run with the script's setup and rules, and makes no move.
    pub fn timeline(&self) -> Timeline {
        Timeline::new(self.setup.clone(), self.rules.clone())
    }

    /// Makes the script's moves, then checks its expectations.
    pub fn play(&self) -> Performance {
        self.play_along(self.timeline())
    }

    /// Plays the script on a run that is at its start. The moves follow any steps that the run has already recorded.
    pub(super) fn play_along(&self, mut timeline: Timeline) -> Performance {
        let mut stops = vec![0];
        for (number, one) in self.moves.iter().enumerate() {
            if let Err(why) = make_along(&mut timeline, &one.what) {
                let halt = Halt::new(number, one.line, &one.what, why, &timeline);
                return Performance { timeline, stops, error: Some(halt), unmet: Vec::new() };
            }
            stops.push(timeline.position());
        }
        let unmet = self.unmet(&timeline);
        Performance { timeline, stops, error: None, unmet }
    }

    /// Returns the expectations that the run does not meet at its current step.
    pub fn unmet(&self, timeline: &Timeline) -> Vec<Unmet> {
        let vocabulary = Vocabulary::of(&self.setup);
        let unmet = |found, line, expectation| Unmet {
            line,
            text: vocabulary.expectation(expectation),
            found,
        };
        self.expectations
            .iter()
            .filter_map(|one| Some(unmet(one.what.missed(timeline)?, one.line, &one.what)))
            .collect()
    }
}

/// Makes a move. Playing up to a time also passes recorded manual steps, which [`Timeline::play`] does not foresee.
pub(super) fn make_along(run: &mut Timeline, one: &Move) -> Result<(), MoveError> {
    let end = match one {
        Move::Play(Until::For(span)) => run.now() + *span,
        Move::Play(Until::Time(time)) => *time,
        _ => return run.make(one),
    };
    run.seek(run.position().max(run.index().first_after(end) - 1));
    if run.position() < run.len() { Ok(()) } else { run.make(&Move::Play(Until::Time(end))) }
}

/// Returns every law's verdict at the current step.
///
/// A safety law counts as broken if it was ever broken. A liveness law is judged only by the current state: a run can
/// stop with an open order, which the user can still settle by undoing a fault.
pub fn judge(timeline: &Timeline) -> Vec<LawReport> {
    let here = timeline.position();
    let report = |(law, verdict)| {
        let mut breaks = timeline.index().standing_breaks(here);
        let broken_at = breaks.find(|(broken, _)| *broken == law).map(|(_, step)| *step);
        let verdict =
            if broken_at.is_some() && !law.is_of_the_end { Verdict::Broken } else { verdict };
        let broken_at = if verdict == Verdict::Broken { broken_at } else { None };
        LawReport { law, verdict, broken_at }
    };
    timeline.world().verdicts(timeline.is_over()).into_iter().map(report).collect()
}

impl Expectation {
    /// Returns the actual value if the expectation is not met, and `None` if it is.
    fn missed(&self, timeline: &Timeline) -> Option<Found> {
        match self {
            Expectation::Law(law, verdict) => {
                let report = judge(timeline).into_iter().find(|report| report.law == *law);
                match report {
                    Some(report) if report.verdict == *verdict => None,
                    Some(report) => Some(Found::Law(report)),
                    None => Some(Found::Nothing),
                }
            }
            Expectation::Happens { node, verb, times } => {
                let found = count(timeline, &Anchor { node: *node, verb, nth: 1 });
                let met = times.map_or(found > 0, |times| found == times);
                (!met).then_some(Found::Times(found))
            }
            Expectation::Charged(order, times) => {
                let orders = timeline.world().books().payments;
                match orders.into_iter().find(|line| line.id == *order) {
                    Some(line) if line.times() == *times => None,
                    Some(line) => Some(Found::Times(line.times())),
                    None => Some(Found::Nothing),
                }
            }
            Expectation::Balance(owner, amount) => {
                let accounts = timeline.world().books().accounts;
                match accounts.into_iter().find(|account| account.owner == owner) {
                    Some(account) if account.balance == *amount => None,
                    Some(account) => Some(Found::Balance(account.balance)),
                    None => Some(Found::Nothing),
                }
            }
            Expectation::Fingerprint(number) => {
                let found = timeline.fingerprint();
                (upper_bits(found) != *number).then_some(Found::Fingerprint(found))
            }
        }
    }
}

/// Returns the upper 64 bits of a fingerprint, which are the ones that are printed.
fn upper_bits(fingerprint: Fingerprint) -> u64 {
    (fingerprint.0 >> 64) as u64
}

/// Counts the events with the anchor's node and verb, up to the current step.
fn count(timeline: &Timeline, anchor: &Anchor) -> u32 {
    let events = timeline.index().events_between(1, timeline.position());
    events.iter().filter(|(_, event)| anchor.is(event)).count() as u32
}

impl Halt {
    fn new(number: usize, line: u32, one: &Move, why: MoveError, timeline: &Timeline) -> Halt {
        let vocabulary = Vocabulary::of(timeline.setup());
        let text = vocabulary.say_move(one);
        let mut instead = match one {
            Move::Give { instruction, .. } => alternatives(instruction, timeline),
            Move::Play(_) => Vec::new(),
        };
        instead.truncate(MOST_OFFERS);
        let instead = instead.iter().map(|instruction| vocabulary.say(instruction)).collect();
        let instead = match (one, why) {
            (Move::Play(Until::Happens(_)), MoveError::Play(PlayError::StandsStill)) => {
                vec!["play until quiet".to_string()]
            }
            (_, MoveError::Play(PlayError::NeverQuiet)) => vec!["play 60s".to_string()],
            (_, MoveError::Refused(Refusal::DueBefore(span))) => vec![format!("play {span}")],
            _ => instead,
        };
        Halt { number, line, text, why, instead }
    }
}

/// Lists instructions of the same kind as `instruction` that are possible at the current step.
fn alternatives(instruction: &Instruction, timeline: &Timeline) -> Vec<Instruction> {
    let world = timeline.world();
    match instruction {
        Instruction::Fire { node, .. } | Instruction::Do(Action::Fire { node, .. }) => {
            let timers = world.node(*node).map_or_else(Vec::new, |node| node.timers);
            timers
                .into_iter()
                .map(|timer| Instruction::Fire { node: *node, timer: timer.name })
                .collect()
        }
        Instruction::Do(Action::Command(_)) => {
            let open = world.commands().into_iter().filter(|command| !command.given);
            open.map(|command| Instruction::Do(Action::Command(command.nth))).collect()
        }
        Instruction::Do(action) => {
            let others = world.flights().into_iter().filter_map(|flight| {
                Some(match *action {
                    Action::Deliver(_) => {
                        flight.deliverable.ok()?;
                        Action::Deliver(flight.at)
                    }
                    Action::Drop(_) => Action::Drop(flight.at),
                    Action::Duplicate(_) if !flight.fifo => Action::Duplicate(flight.at),
                    Action::Delay(_, by) => Action::Delay(flight.at, by),
                    _ => return None,
                })
            });
            others.map(Instruction::Do).collect()
        }
    }
}

impl fmt::Display for Halt {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.line > 0 {
            write!(f, "line {}: ", self.line)?;
        }
        write!(f, "'{}' is not possible: ", self.text)?;
        match self.why {
            MoveError::Refused(Refusal::NoSuchCommand(Action::FIRST_FURTHER..)) => {
                f.write_str("the run has reached its limit of further requests")?;
            }
            MoveError::Refused(Refusal::NoSuchCommand(_)) => {
                let request = self.text.rsplit("submit ").next().unwrap_or_default();
                write!(f, "{request} can be submitted only once")?;
            }
            MoveError::Refused(refusal) => write!(f, "{refusal}")?,
            MoveError::Play(PlayError::StandsStill) => {
                f.write_str("the run ends before that")?;
            }
            MoveError::Play(PlayError::TooLong) => {
                write!(f, "the run has reached the limit of {MOST_STEPS} steps")?;
            }
            MoveError::Play(PlayError::NeverQuiet) => {
                write!(f, "the run still goes on after {MOST_UNTIL_QUIET} steps")?;
            }
            MoveError::Play(PlayError::TooManyMessages) => {
                write!(f, "the run has reached the limit of {MOST_UNDER_WAY} messages in flight")?
            }
        }
        if self.instead.is_empty() {
            f.write_str("; change the line or remove it")
        } else {
            write!(f, "; possible here: {}", self.instead.join(", "))
        }
    }
}

impl fmt::Display for Found {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Found::Law(report) => write!(f, "{report}"),
            Found::Times(1) => f.write_str("1 time"),
            Found::Times(times) => write!(f, "{times} times"),
            Found::Balance(amount) => write!(f, "a balance of {amount}"),
            Found::Nothing => f.write_str("no such law, order or account"),
            Found::Fingerprint(found) => write!(
                f,
                "fingerprint {found}, so this is not the run that the script was made from; \
                 after an upgrade, see docs/upgrading.md#fingerprints"
            ),
        }
    }
}

impl fmt::Display for LawReport {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.law.name, verdict_word(self.verdict))?;
        match self.broken_at {
            Some(step) => write!(f, " at step {step}"),
            None => Ok(()),
        }
    }
}
